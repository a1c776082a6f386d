//! Removes all from a photo that is not needed to show it. The pixels are not encoded again.

use bytes::Bytes;
use image::metadata::Orientation;
use img_parts::jpeg::{JpegSegment, markers};
use img_parts::{DynImage, ImageEXIF};

/// The chunks of pixels, colours and animation (PNG, third edition, §11; RFC 9649 §2.7).
const PNG_CHUNKS: [&[u8; 4]; 14] = [
    b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"cHRM", b"gAMA", b"iCCP", b"sBIT", b"sRGB", b"cICP",
    b"acTL", b"fcTL", b"fdAT",
];
const WEBP_CHUNKS: [&[u8; 4]; 7] = [b"VP8 ", b"VP8L", b"VP8X", b"ALPH", b"ANIM", b"ANMF", b"ICCP"];

const END_OF_JPEG: [u8; 2] = [markers::P, markers::EOI];

/// Returns the photo with its orientation as the only metadata. A GIF, which has no EXIF data, is returned as it is.
pub(crate) fn remove(photo: Bytes, orientation: Orientation) -> Result<Bytes, img_parts::Error> {
    let Some(mut parts) = DynImage::from_bytes(photo.clone())? else { return Ok(photo) };
    let mut scan_bytes = 0;
    match &mut parts {
        DynImage::Jpeg(jpeg) => {
            jpeg.segments_mut().retain(is_needed);
            scan_bytes = jpeg.segments().last().map_or(0, |scan| scan.len_with_entropy() - scan.len());
        }
        DynImage::Png(png) => png.chunks_mut().retain(|chunk| PNG_CHUNKS.contains(&&chunk.kind())),
        DynImage::WebP(webp) => webp.chunks_mut().retain(|chunk| WEBP_CHUNKS.contains(&&chunk.id())),
    }
    parts.set_exif((orientation != Orientation::NoTransforms).then(|| exif(orientation)));
    let mut photo = parts.encoder().bytes();
    // Phones append further pictures and videos to a JPEG, with their own metadata.
    let scan = photo.len().saturating_sub(scan_bytes);
    if let Some(end) = photo[scan..].windows(END_OF_JPEG.len()).position(|bytes| bytes == END_OF_JPEG) {
        photo.truncate(scan + end + END_OF_JPEG.len());
    }
    Ok(photo)
}

fn is_needed(segment: &JpegSegment) -> bool {
    match segment.marker() {
        // With more than 14 bytes, it has a thumbnail, which may show what was cropped.
        markers::APP0 => segment.contents().starts_with(b"JFIF\0") && segment.contents().len() <= 14,
        markers::APP2 => segment.contents().starts_with(b"ICC_PROFILE\0"),
        markers::APP14 => segment.contents().starts_with(b"Adobe"),
        markers::APP1..=markers::APP15 | markers::COM => false,
        _ => true,
    }
}

/// Returns EXIF data with one entry (CIPA DC-008 §4.6.2).
fn exif(orientation: Orientation) -> Bytes {
    let (header, count) = (b"MM\0\x2a\0\0\0\x08", [0, 1]);
    let entry = [0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation.to_exif(), 0, 0];
    [&header[..], &count, &entry, &[0; 4]].concat().into()
}
