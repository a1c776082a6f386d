//! Removes all from a photo that is not needed to show it. The pixels are not encoded again.

use bytes::Bytes;
use image::metadata::Orientation;
use img_parts::jpeg::markers;
use img_parts::{DynImage, Error, ImageEXIF};

/// The chunks of pixels, colours and animation (PNG, third edition, §11; RFC 9649 §2.7).
const PNG_CHUNKS: [&[u8; 4]; 14] = [
    b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"cHRM", b"gAMA", b"iCCP", b"sBIT", b"sRGB", b"cICP",
    b"acTL", b"fcTL", b"fdAT",
];
const WEBP_CHUNKS: [&[u8; 4]; 7] = [b"VP8 ", b"VP8L", b"VP8X", b"ALPH", b"ANIM", b"ANMF", b"ICCP"];

/// Returns the photo with its orientation as the only metadata.
pub(crate) fn remove(photo: Bytes, orientation: Orientation) -> Result<Bytes, Error> {
    let exif = (orientation != Orientation::NoTransforms).then(|| exif(orientation));
    if photo.starts_with(b"GIF") {
        return of_gif(&photo).map(Bytes::from).ok_or(Error::Truncated);
    }
    if let Some(segments) = photo.strip_prefix(&[markers::P, markers::SOI]) {
        return Ok(of_jpeg(segments, exif).into());
    }
    let mut parts = DynImage::from_bytes(photo)?.ok_or(Error::WrongSignature)?;
    match &mut parts {
        DynImage::Png(png) => png.chunks_mut().retain(|chunk| PNG_CHUNKS.contains(&&chunk.kind())),
        DynImage::WebP(webp) => webp.chunks_mut().retain(|chunk| WEBP_CHUNKS.contains(&&chunk.id())),
        DynImage::Jpeg(_) => return Err(Error::WrongSignature),
    }
    parts.set_exif(exif);
    Ok(parts.encoder().bytes())
}

/// Copies the segments that are needed, up to the end of the picture (ITU-T T.81 §B.1.1). `img-parts` reads none after the
/// first scan, but metadata may be there too, and phones append further pictures and videos.
fn of_jpeg(mut rest: &[u8], exif: Option<Bytes>) -> Vec<u8> {
    let mut out = vec![markers::P, markers::SOI];
    if let Some(exif) = exif {
        out.extend([&[markers::P, markers::APP1, 0, 8 + exif.len() as u8][..], b"Exif\0\0", &exif].concat());
    }
    let begins_segment =
        |pair: &[u8]| pair[0] == markers::P && !matches!(pair[1], 0 | 1 | 0xd0..=0xd8 | 0xff);
    let mut is_in_scan = false;
    loop {
        let before;
        (before, rest) = rest.split_at(rest.windows(2).position(begins_segment).unwrap_or(rest.len()));
        out.extend(if is_in_scan { before } else { &[] });
        let &[_, marker, high, low, ..] = rest else { break };
        let length = 2 + usize::from(u16::from_be_bytes([high, low])).max(2);
        let Some((segment, after)) = rest.split_at_checked(length).filter(|_| marker != markers::EOI) else {
            break;
        };
        out.extend(if is_needed(marker, &segment[4..]) { segment } else { &[] });
        rest = after;
        is_in_scan = marker == markers::SOS;
    }
    out.extend([markers::P, markers::EOI]);
    out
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

/// Copies the frames, their timing, the loop count and the colour profile (GIF89a §18 to §27). `None` if a block is cut off.
fn of_gif(photo: &[u8]) -> Option<Vec<u8>> {
    let colours = |flags: u8| if flags & 0x80 == 0 { 0 } else { 6 << (flags & 7) };
    let (head, mut rest) = photo.split_at_checked(13 + colours(*photo.get(10)?))?;
    let mut out = head.to_vec();
    loop {
        let (mut length, is_needed) = match rest {
            [0x2c, frame @ ..] => (11 + colours(*frame.get(8)?), true),
            [0x21, 0xff, 11, name @ ..] => {
                (2, name.starts_with(b"NETSCAPE2.0") || name.starts_with(b"ICCRGBG1"))
            }
            [0x21, label, ..] => (2, *label == 0xf9),
            _ => return Some([&out[..], &[0x3b]].concat()),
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
fn exif(orientation: Orientation) -> Bytes {
    let header = b"MM\0\x2a\0\0\0\x08";
    let count = [0, 1];
    let entry = [0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation.to_exif(), 0, 0];
    [&header[..], &count, &entry, &[0; 4]].concat().into()
}
