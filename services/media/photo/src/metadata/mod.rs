//! Removes all from a picture that is not needed to show it. The pixels are neither decoded nor encoded again.

mod heif;
mod tiff;

use bytes::Bytes;
use image::metadata::Orientation;
use img_parts::jpeg::markers;
use img_parts::{DynImage, ImageEXIF};

/// The chunks of pixels, colours and animation (PNG, third edition, §11; RFC 9649 §2.7).
const PNG_CHUNKS: [&[u8; 4]; 14] = [
    b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"cHRM", b"gAMA", b"iCCP", b"sBIT", b"sRGB", b"cICP",
    b"acTL", b"fcTL", b"fdAT",
];
const WEBP_CHUNKS: [&[u8; 4]; 7] = [b"VP8 ", b"VP8L", b"VP8X", b"ALPH", b"ANIM", b"ANMF", b"ICCP"];

/// What EXIF, XMP and texts begin with or are called, in any of the formats.
const SIGNATURES: [&[u8]; 10] =
    [b"Exif", b"eXIf", b"EXIF", b"II*\0", b"MM\0*", b"ns.adobe.com", b"xml ", b"tEXt", b"zTXt", b"iTXt"];

/// A picture without a position.
pub(crate) struct Cleaned {
    pub(crate) bytes: Bytes,
    /// False if its structure is damaged or unknown. Decoders then disagree about what it shows.
    pub(crate) is_sound: bool,
}

/// Returns the picture with its orientation as the only metadata. `None` if metadata may be in a part that cannot be read.
pub(crate) fn remove(photo: &Bytes, orientation: Orientation) -> Option<Cleaned> {
    let exif = (orientation != Orientation::NoTransforms).then(|| exif(orientation));
    let sound = match &photo[..] {
        [markers::P, markers::SOI, segments @ ..] => return of_jpeg(segments, exif),
        [b'G', b'I', b'F', ..] => of_gif(photo).map(Bytes::from),
        [b'I', b'I', 42, 0, ..] | [b'M', b'M', 0, 42, ..] => tiff::clean(photo).map(Bytes::from),
        [_, _, _, _, b'f', b't', b'y', b'p', ..] => heif::clean(photo).map(Bytes::from),
        _ => of_chunks(photo.clone(), exif),
    };
    let unchanged = || (!may_have_metadata(photo)).then(|| Cleaned { bytes: photo.clone(), is_sound: false });
    sound.map(|bytes| Cleaned { bytes, is_sound: true }).or_else(unchanged)
}

fn may_have_metadata(bytes: &[u8]) -> bool {
    (0..bytes.len()).any(|at| SIGNATURES.iter().any(|signature| bytes[at..].starts_with(signature)))
}

/// A motion photo ends with an MP4, which has a position of its own.
fn has_video(bytes: &[u8]) -> bool {
    bytes.windows(4).any(|kind| kind == b"ftyp")
}

fn of_chunks(photo: Bytes, exif: Option<Bytes>) -> Option<Bytes> {
    let mut parts = DynImage::from_bytes(photo).ok()??;
    match &mut parts {
        DynImage::Png(png) => png.chunks_mut().retain(|chunk| PNG_CHUNKS.contains(&&chunk.kind())),
        DynImage::WebP(webp) => webp.chunks_mut().retain(|chunk| WEBP_CHUNKS.contains(&&chunk.id())),
        DynImage::Jpeg(_) => return None,
    }
    parts.set_exif(exif);
    Some(parts.encoder().bytes())
}

/// Copies the segments that are needed, up to the end of the picture (ITU-T T.81 §B.1.1). `img-parts` reads none after the
/// first scan, but metadata may be there too, and phones append further pictures and videos.
///
/// Damage can look like a marker in the middle of a scan. The pixels after it must not be lost, so everything from the first
/// scan on is then kept as it is.
fn of_jpeg(mut rest: &[u8], exif: Option<Bytes>) -> Option<Cleaned> {
    let mut out = vec![markers::P, markers::SOI];
    if let Some(exif) = exif {
        out.extend([&[markers::P, markers::APP1, 0, 8 + exif.len() as u8][..], b"Exif\0\0", &exif].concat());
    }
    let begins_segment =
        |pair: &[u8]| pair[0] == markers::P && !matches!(pair[1], 0 | 1 | 0xd0..=0xd8 | 0xff);
    let mut is_in_scan = false;
    // The length of the output before the first scan, and the input from there on.
    let mut scans: Option<(usize, &[u8])> = None;
    let is_sound = loop {
        let before;
        (before, rest) = rest.split_at(rest.windows(2).position(begins_segment).unwrap_or(rest.len()));
        if is_in_scan {
            out.extend(before);
        } else if scans.is_some() && before.iter().any(|byte| !matches!(byte, 0 | 0xff)) {
            break false;
        }
        let (marker, length) = match *rest {
            [_, markers::EOI, ..] => break true,
            [_, marker, high, low, ..] if marker >= markers::SOF0 || scans.is_none() => {
                (marker, 2 + usize::from(u16::from_be_bytes([high, low])).max(2))
            }
            _ => break false,
        };
        is_in_scan = marker == markers::SOS;
        scans = scans.or(is_in_scan.then_some((out.len(), rest)));
        let Some((segment, after)) = rest.split_at_checked(length) else { break false };
        out.extend(if is_needed(marker, &segment[4..]) { segment } else { &[] });
        rest = after;
    };
    if is_sound {
        out.extend([markers::P, markers::EOI]);
    } else {
        let (length, tail) = Some(scans.unwrap_or((out.len(), rest)))
            .filter(|it| !may_have_metadata(it.1) && !has_video(it.1))?;
        out.splice(length.., tail.iter().copied());
    }
    Some(Cleaned { bytes: out.into(), is_sound })
}

fn is_needed(marker: u8, contents: &[u8]) -> bool {
    match marker {
        // With more than 14 bytes, it has a thumbnail, which may show what was cropped.
        markers::APP0 => contents.starts_with(b"JFIF\0") && contents.len() <= 14,
        markers::APP2 => contents.starts_with(b"ICC_PROFILE\0"),
        markers::APP14 => contents.starts_with(b"Adobe"),
        markers::APP1..=markers::APP15 | markers::COM => false,
        _ => true,
    }
}

/// Copies the frames, their timing, the loop count and the colour profile (GIF89a §18 to §27). `None` if a block is cut off
/// or unknown, if there is no frame, or if decoders disagree about one: it is larger than the picture, or begins with codes of more
/// than 8 bits.
fn of_gif(photo: &[u8]) -> Option<Vec<u8>> {
    let colours = |flags: u8| if flags & 0x80 == 0 { 0 } else { 6 << (flags & 7) };
    let number = |bytes: &[u8], at: usize| u32::from(u16::from_le_bytes([bytes[at], bytes[at + 1]]));
    let (head, mut rest) = photo.split_at_checked(13 + colours(*photo.get(10)?))?;
    let mut out = head.to_vec();
    let mut has_frame = false;
    loop {
        let (mut length, is_needed) = match rest {
            [0x2c, frame @ ..] => {
                has_frame = true;
                let table = colours(*frame.get(8)?);
                let fits = |at| number(frame, at) + number(frame, at + 4) <= number(head, 6 + at);
                (*frame.get(9 + table)? <= 8 && fits(0) && fits(2)).then_some((11 + table, true))?
            }
            [0x21, 0xff, 11, name @ ..] => {
                (2, name.starts_with(b"NETSCAPE2.0") || name.starts_with(b"ICCRGBG1"))
            }
            [0x21, label, ..] => (2, *label == 0xf9),
            [] | [0x3b, ..] if has_frame => return Some([&out[..], &[0x3b]].concat()),
            _ => return None,
        };
        while let size @ 1.. = *rest.get(length)? {
            length += 1 + usize::from(size);
        }
        let block;
        (block, rest) = rest.split_at(length + 1);
        out.extend(if is_needed { block } else { &[] });
    }
}

/// Returns EXIF data with one entry (CIPA DC-008 §4.6.2).
pub(crate) fn exif(orientation: Orientation) -> Bytes {
    let header = b"MM\0\x2a\0\0\0\x08";
    let count = [0, 1];
    let entry = [0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation.to_exif(), 0, 0];
    [&header[..], &count, &entry, &[0; 4]].concat().into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_only_begins_like_a_gif_keeps_every_byte() {
        let frame = b",\0\0\0\0\x01\0\x01\0\0\x08\x01?\0";
        let stray = [&b"GIF89a\x01\0\x01\0\0\0\0"[..], frame, b"\0", frame, b";"].concat();
        for file in [&b"GIF89a is the name of a format"[..], b"GIF89a (1989); it has frames", &stray] {
            let cleaned =
                remove(&Bytes::copy_from_slice(file), Orientation::NoTransforms).expect("no metadata");
            assert_eq!((&cleaned.bytes[..], cleaned.is_sound), (file, false));
        }
    }

    #[test]
    fn a_gif_about_which_decoders_disagree_is_not_sound() {
        let is_sound = |[width, code_bits]: [u8; 2]| {
            let head = b"GIF89a\x01\0\x01\0\0\0\0,\0\0\0\0";
            let photo = [&head[..], &[width, 0, 1, 0, 0, code_bits], b"\x01?\0;"].concat();
            remove(&photo.into(), Orientation::NoTransforms).map(|cleaned| cleaned.is_sound)
        };
        assert_eq!([[1, 8], [1, 9], [2, 8]].map(is_sound), [true, false, false].map(Some));
    }
}
