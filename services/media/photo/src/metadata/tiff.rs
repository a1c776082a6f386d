//! TIFF 6.0, and raw photos that are built on it, such as DNG. A raw converter needs much of their metadata, so only what can
//! name a place is overwritten.

use std::ops::Range;

use crate::limits::TIFF_PAGES_MAX;

/// The tag of the directory with the position (CIPA DC-008 §4.6.3).
const GPS: usize = 0x8825;

/// The tags of XMP, IPTC and Photoshop's resources.
const NOTES: [usize; 3] = [700, 33_723, 34_377];

const ENTRY_BYTES: usize = 12;

struct Tiff<'a>(&'a [u8]);

/// Returns the file without a position. `None` if it is malformed.
pub(super) fn clean(photo: &[u8]) -> Option<Vec<u8>> {
    let tiff = Tiff(photo);
    let mut out = photo.to_vec();
    let mut page = tiff.number(4, 4)?;
    for _ in 0..TIFF_PAGES_MAX {
        let entries = tiff.entries(page)?;
        for entry in entries.clone().step_by(ENTRY_BYTES) {
            let tag = tiff.number(entry, 2)?;
            if NOTES.contains(&tag) {
                out.get_mut(tiff.value(entry)?)?.fill(0);
            } else if let (GPS, directory @ 1..) = (tag, tiff.number(entry + 8, 4)?) {
                let entries = tiff.entries(directory)?;
                for entry in entries.clone().step_by(ENTRY_BYTES) {
                    out.get_mut(tiff.value(entry)?)?.fill(0);
                }
                out.get_mut(directory..entries.end)?.fill(0);
            }
        }
        page = tiff.number(entries.end, 4)?;
        if page == 0 {
            clear_previews(&mut out);
            return Some(out);
        }
    }
    None
}

/// Overwrites the EXIF and XMP segments of the JPEG pictures that raw photos have in many places.
fn clear_previews(photo: &mut [u8]) {
    let mut at = 0;
    while let Some(rest) = photo.get_mut(at..) {
        at += 1;
        if let [0xff, 0xe1, high, low, contents @ ..] = rest
            && (contents.starts_with(b"Exif\0\0") || contents.starts_with(b"http://ns.adobe.com/"))
        {
            let length = usize::from(u16::from_be_bytes([*high, *low])).saturating_sub(2).min(contents.len());
            contents[..length].fill(0);
        }
    }
}

impl Tiff<'_> {
    fn number(&self, at: usize, bytes: usize) -> Option<usize> {
        let field = self.0.get(at..at + bytes)?.iter();
        let add = |sum: usize, byte: &u8| sum << 8 | usize::from(*byte);
        Some(if self.0.starts_with(b"MM") { field.fold(0, add) } else { field.rfold(0, add) })
    }

    /// Where the entries of a directory are.
    fn entries(&self, directory: usize) -> Option<Range<usize>> {
        Some(directory + 2..directory + 2 + ENTRY_BYTES * self.number(directory, 2)?)
    }

    /// Where the value of an entry is. Up to four bytes are in the entry itself.
    fn value(&self, entry: usize) -> Option<Range<usize>> {
        let each = *[0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4].get(self.number(entry + 2, 2)?)?;
        let bytes = each * self.number(entry + 4, 4)?;
        let start = if bytes <= 4 { entry + 8 } else { self.number(entry + 8, 4)? };
        Some(start..start + bytes)
    }
}
