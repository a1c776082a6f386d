//! The metadata in the tables of a video. Phones write the position into `udta` or `meta`, and action cameras record it in a track.

use std::ops::Range;

use bytes::Buf;

use super::boxes::IsoBox;
use super::{Blanks, unremovable};
use crate::Error;
use crate::limits::VIDEO_BLANKS_MAX;

/// Adds the metadata of a `moov` box to the blanks, and returns whether it has a track with pictures.
pub(super) fn scan(movie: &IsoBox, tables: &[u8], blanks: &mut Blanks) -> Result<bool, Error> {
    let has_fragments = movie.find(tables, &[b"mvex"]).is_some();
    let mut has_pictures = false;
    for (child, contents) in movie.children(tables) {
        // A handler has its version and four unused bytes before its type (§8.4.3).
        let handler = child.find(contents, &[b"mdia", b"hdlr"]).and_then(|handler| handler.get(8..12));
        match (&child.kind, handler) {
            (b"udta" | b"meta" | b"uuid" | b"free" | b"skip", _) => blanks.free(&child)?,
            (b"trak", Some(b"meta" | b"camm")) => {
                // The tables do not list the samples of fragments.
                let chunks = chunks(&child, contents).filter(|_| !has_fragments).ok_or_else(unremovable)?;
                chunks.into_iter().try_for_each(|chunk| blanks.add(chunk, b""))?;
                blanks.free(&child)?;
            }
            (b"trak", _) => {
                has_pictures |= handler == Some(b"vide");
                let mut notes =
                    child.children(contents).filter(|(it, _)| matches!(&it.kind, b"udta" | b"meta"));
                notes.try_for_each(|(note, _)| blanks.free(&note))?;
            }
            _ => {}
        }
    }
    Ok(has_pictures)
}

/// Returns where the samples of a track are in the file (§8.7.3 to §8.7.5). `None` if its tables are damaged or too long.
fn chunks(track: &IsoBox, contents: &[u8]) -> Option<Vec<Range<u64>>> {
    // Each table begins with its version.
    let table = |kind: &[u8; 4]| track.find(contents, &[b"mdia", b"minf", b"stbl", kind])?.get(4..);
    let (mut offsets, offset_bytes) =
        table(b"stco").map(|it| (it, 4)).or_else(|| Some((table(b"co64")?, 8)))?;
    let count = offsets.try_get_u32().ok().filter(|count| *count as usize <= VIDEO_BLANKS_MAX)?;
    let mut runs = table(b"stsc")?.get(4..)?;
    let mut sizes = table(b"stsz")?;
    let common_size = sizes.try_get_u32().ok()?;
    sizes = sizes.get(4..)?;
    let mut samples = 0;
    let mut all = Vec::new();
    for chunk in 1..=count {
        // A run names its first chunk, the samples in each of its chunks, and their format.
        if runs.starts_with(&chunk.to_be_bytes()) {
            samples = runs.split_off(..12)?.get(4..)?.get_u32();
        }
        let length = match common_size {
            0 => (0..samples).map(|_| sizes.try_get_u32().ok().map(u64::from)).sum::<Option<u64>>()?,
            _ => u64::from(samples) * u64::from(common_size),
        };
        let start = offsets.try_get_uint(offset_bytes).ok()?;
        all.push(start..start.checked_add(length)?);
    }
    Some(all)
}
