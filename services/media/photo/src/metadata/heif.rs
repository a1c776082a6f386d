//! HEIC and AVIF (ISO/IEC 23008-12). Their tables have offsets into the file, so metadata is overwritten where it is. The
//! orientation is a property of the picture, and not a part of EXIF.

use std::ops::Range;

/// An EXIF item without entries: the offset of its TIFF header, that header, and an empty directory (§A.2.1).
const NO_EXIF: &[u8] = b"\0\0\0\0MM\0\x2a\0\0\0\x08\0\0\0\0\0\0";

/// A box of ISO/IEC 14496-12 §4.2.
struct IsoBox {
    kind: [u8; 4],
    /// Where it begins in the file.
    start: usize,
    contents: Range<usize>,
}

/// Reads numbers in big-endian order.
struct Fields<'a>(&'a [u8]);

impl Fields<'_> {
    fn number(&mut self, bytes: usize) -> Option<usize> {
        let field = self.0.split_off(..bytes)?;
        field.iter().try_fold(0_usize, |sum, byte| sum.checked_mul(256)?.checked_add((*byte).into()))
    }

    /// Reads the header of a full box, and returns its version.
    fn version(&mut self) -> Option<usize> {
        Some(self.number(4)? >> 24)
    }
}

/// Returns the file without EXIF, XMP, and what phones append, such as the video of a motion photo. `None` if it is malformed.
pub(super) fn clean(photo: &[u8]) -> Option<Vec<u8>> {
    let top = boxes(photo, 0..photo.len());
    let named = |kind: &'static [u8; 4]| top.iter().filter(move |it| it.kind == *kind);
    let mut out = photo.get(..top.last()?.contents.end)?.to_vec();
    let meta = &named(b"meta").next()?.contents;
    let tables = boxes(photo, meta.start + 4..meta.end);
    let table = |kind: &[u8; 4]| Some(tables.iter().find(|it| it.kind == *kind)?.contents.clone());
    let metadata = metadata_items(photo, table(b"iinf")?)?;
    for (item, extent) in extents(&photo[table(b"iloc")?], table(b"idat"))? {
        // This also notices a file whose pixels are cut off.
        let bytes = out.get_mut(extent)?;
        match metadata.iter().find(|(id, _)| *id == item) {
            Some((_, true)) => {
                bytes.fill(0);
                bytes.iter_mut().zip(NO_EXIF).for_each(|(byte, empty)| *byte = *empty);
            }
            Some((_, false)) => bytes.fill(b' '),
            None => {}
        }
    }
    let of_movie = named(b"moov").flat_map(|movie| boxes(photo, movie.contents.clone()));
    let notes = Vec::from_iter(of_movie.filter(|it| matches!(&it.kind, b"udta" | b"meta")));
    let others = top.iter().filter(|it| !matches!(&it.kind, b"ftyp" | b"meta" | b"mdat" | b"moov"));
    for IsoBox { start, contents, .. } in others.chain(&notes) {
        out[start + 4..start + 8].copy_from_slice(b"free");
        out[contents.clone()].fill(0);
    }
    Some(out)
}

/// Returns the boxes in a part of the file, up to the first that does not fit.
fn boxes(photo: &[u8], mut within: Range<usize>) -> Vec<IsoBox> {
    let mut next = || {
        let start = within.start;
        let mut fields = Fields(photo.get(within.clone())?);
        let size = fields.number(4)?;
        let kind = (fields.number(4)? as u32).to_be_bytes();
        let (header, size) = match size {
            0 => (8, within.len()),
            1 => (16, fields.number(8)?),
            _ => (8, size),
        };
        within.start += Some(size).filter(|size| (header..=within.len()).contains(size))?;
        Some(IsoBox { kind, start, contents: start + header..within.start })
    };
    std::iter::from_fn(&mut next).collect()
}

/// Returns the ids of the items with metadata, and whether each is EXIF (14496-12 §8.11.6).
fn metadata_items(photo: &[u8], table: Range<usize>) -> Option<Vec<(usize, bool)>> {
    let mut fields = Fields(&photo[table.clone()]);
    let count_bytes = if fields.version()? == 0 { 2 } else { 4 };
    let count = fields.number(count_bytes)?;
    let entries =
        Some(boxes(photo, table.start + 4 + count_bytes..table.end)).filter(|all| all.len() == count)?;
    let mut items = Vec::new();
    for entry in entries {
        let mut fields = Fields(&photo[entry.contents]);
        let version = fields.version().filter(|version| *version >= 2)?;
        let id = fields.number(if version == 2 { 2 } else { 4 })?;
        match fields.0.get(2..6)? {
            b"Exif" => items.push((id, true)),
            b"mime" | b"uri " => items.push((id, false)),
            _ => {}
        }
    }
    Some(items)
}

/// Returns the places of all items in the file (14496-12 §8.11.3). `own` is where the table `idat` has its bytes.
fn extents(table: &[u8], own: Option<Range<usize>>) -> Option<Vec<(usize, Range<usize>)>> {
    let mut fields = Fields(table);
    let version = fields.version()?;
    let sizes = fields.number(2)?;
    let [offset_bytes, length_bytes, base_bytes, index_bytes] =
        [12, 8, 4, 0].map(|shift| sizes >> shift & 15);
    let id_bytes = if version < 2 { 2 } else { 4 };
    let mut all = Vec::new();
    for _ in 0..fields.number(id_bytes)? {
        let item = fields.number(id_bytes)?;
        let origin = match if version == 0 { 0 } else { fields.number(2)? & 15 } {
            0 => 0,
            1 => own.as_ref()?.start,
            _ => return None,
        };
        fields.number(2)?; // the file that has the item
        let base = fields.number(base_bytes)?.checked_add(origin)?;
        for _ in 0..fields.number(2)? {
            fields.number(if version == 0 { 0 } else { index_bytes })?;
            let start = fields.number(offset_bytes)?.checked_add(base)?;
            // A length of 0 stands for the whole file, which no camera writes.
            let length = fields.number(length_bytes).filter(|length| *length > 0)?;
            all.push((item, start..start.checked_add(length)?));
        }
    }
    Some(all)
}
