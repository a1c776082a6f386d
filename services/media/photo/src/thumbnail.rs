//! Decodes a photo, and makes its small forms.

use std::io::Cursor;

use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::{PngDecoder, PngEncoder};
use image::error::{LimitError, LimitErrorKind};
use image::metadata::Orientation;
use image::{
    AnimationDecoder, DynamicImage, ImageDecoder, ImageEncoder, ImageError, ImageReader, ImageResult, Limits,
    imageops,
};

use crate::limits::{
    DECODER_BYTES, PIXELS_MAX, PLACEHOLDER_SOURCE_MAX, PROFILE_BYTES_MAX, SMALL_MAX, THUMBNAIL_FREE_BYTES,
    THUMBNAIL_MAX,
};

const JPEG_QUALITY: u8 = 80;

#[derive(Default)]
pub(crate) struct Made {
    /// The size of the photo after rotation.
    pub(crate) width: u32,
    pub(crate) height: u32,
    /// A ThumbHash.
    pub(crate) placeholder: Vec<u8>,
    /// An upright JPEG, or a PNG if the photo is transparent.
    pub(crate) thumbnail: Vec<u8>,
}

fn open(photo: &[u8]) -> ImageResult<impl ImageDecoder> {
    let mut reader = ImageReader::new(Cursor::new(photo)).with_guessed_format()?;
    reader.limits(limits());
    reader.into_decoder()
}

fn limits() -> Limits {
    let mut limits = Limits::default();
    limits.max_alloc = Some(DECODER_BYTES);
    limits
}

/// Decodes what browsers show first. An animated PNG may have another picture for programs that cannot animate.
fn first_picture(photo: &[u8], decoder: impl ImageDecoder) -> ImageResult<DynamicImage> {
    let header = png::Decoder::new(Cursor::new(photo)).read_info().ok();
    if !header.is_some_and(|it| it.info().animation_control.is_some() && it.info().frame_control.is_none()) {
        return DynamicImage::from_decoder(decoder);
    }
    match PngDecoder::with_limits(Cursor::new(photo), limits())?.apng()?.into_frames().next() {
        Some(frame) => Ok(frame?.into_buffer().into()),
        None => DynamicImage::from_decoder(decoder),
    }
}

/// Reads only the header. Browsers show a photo with broken metadata, so that is no error.
pub(crate) fn orientation(photo: &[u8]) -> Orientation {
    // Chromium does not turn a WebP. Without its orientation, it looks the same as its thumbnail in all browsers.
    if image::guess_format(photo).is_ok_and(|format| format == image::ImageFormat::WebP) {
        return Orientation::NoTransforms;
    }
    open(photo).and_then(|mut decoder| decoder.orientation()).unwrap_or(Orientation::NoTransforms)
}

pub(crate) fn make(photo: &[u8]) -> ImageResult<Made> {
    make_within(photo, THUMBNAIL_MAX, photo.len().max(THUMBNAIL_FREE_BYTES))
}

pub(crate) fn make_small(photo: &[u8]) -> ImageResult<Made> {
    make_within(photo, SMALL_MAX, THUMBNAIL_FREE_BYTES)
}

fn make_within(photo: &[u8], size_max: (u32, u32), bytes_max: usize) -> ImageResult<Made> {
    let mut decoder = open(photo)?;
    let (width, height) = decoder.dimensions();
    if !(1..=PIXELS_MAX).contains(&(u64::from(width) * u64::from(height))) {
        return Err(ImageError::Limits(LimitError::from_kind(LimitErrorKind::DimensionError)));
    }
    let orientation = orientation(photo);
    let profile = decoder.icc_profile().ok().flatten();
    let turned = |(width, height)| if orientation.to_exif() > 4 { (height, width) } else { (width, height) };
    let mut small = shrink(first_picture(photo, decoder)?, turned(size_max));
    small.apply_orientation(orientation);
    if let Some(gamma) = unusual_gamma(photo).filter(|_| profile.is_none()) {
        small = to_srgb(small, gamma);
    }
    let mut thumbnail = encode(&small, profile.clone())?;
    while thumbnail.len() > bytes_max {
        small = small.thumbnail(small.width().div_ceil(2), small.height().div_ceil(2));
        thumbnail = encode(&small, profile.clone())?;
    }
    let tiny = shrink(small, (PLACEHOLDER_SOURCE_MAX, PLACEHOLDER_SOURCE_MAX)).into_rgba8();
    let placeholder = thumbhash::rgba_to_thumb_hash(tiny.width() as usize, tiny.height() as usize, &tiny);
    let (width, height) = turned((width, height));
    Ok(Made { width, height, placeholder, thumbnail })
}

/// Makes a picture fit into a size, and keeps its proportions.
fn shrink(picture: DynamicImage, (width, height): (u32, u32)) -> DynamicImage {
    let share = |side: u32, of: u32| f64::from(side) / f64::from(of);
    let scale = share(width, picture.width()).min(share(height, picture.height()));
    if scale >= 1.0 {
        return picture;
    }
    let [width, height] =
        [picture.width(), picture.height()].map(|side| (f64::from(side) * scale).round().max(1.0) as u32);
    // The generic function is compiled as a part of this crate, which every build optimises fully. The method is
    // compiled with `image`, and takes ten times as long in the quick build.
    match picture {
        DynamicImage::ImageRgb8(pixels) => imageops::thumbnail(&pixels, width, height).into(),
        DynamicImage::ImageRgba8(pixels) => imageops::thumbnail(&pixels, width, height).into(),
        rare => rare.thumbnail_exact(width, height),
    }
}

/// Returns the gamma of a PNG, unless it is about that of sRGB (PNG §11.3.2.2). Browsers apply it.
fn unusual_gamma(photo: &[u8]) -> Option<f64> {
    // `image` 0.25.10 has a function for it, which never returns one.
    let reader = png::Decoder::new(Cursor::new(photo)).read_info().ok()?;
    let gamma = f64::from(reader.info().gamma()?.into_value());
    (gamma > 0.0 && (gamma * 2.2 - 1.0).abs() > 0.05).then_some(gamma)
}

/// The curve is that of IEC 61966-2-1.
fn to_srgb(picture: DynamicImage, gamma: f64) -> DynamicImage {
    let curve: [u8; 256] = std::array::from_fn(|sample| {
        let light = (sample as f64 / 255.0).powf(1.0 / gamma);
        let encoded =
            if light <= 0.003_130_8 { 12.92 * light } else { 1.055 * light.powf(1.0 / 2.4) - 0.055 };
        (encoded * 255.0).round() as u8
    });
    let mut pixels = picture.into_rgba8();
    for sample in pixels.pixels_mut().flat_map(|pixel| &mut pixel.0[..3]) {
        *sample = curve[usize::from(*sample)];
    }
    pixels.into()
}

fn encode(picture: &DynamicImage, profile: Option<Vec<u8>>) -> ImageResult<Vec<u8>> {
    // The thumbnail is RGB, so the profile of a grey or CMYK photo does not apply (ICC.1:2022 §7.2.6).
    let profile = profile.filter(|it| it.len() <= PROFILE_BYTES_MAX && it.get(16..20) == Some(b"RGB "));
    let pixels = picture.to_rgba8();
    let mut out = Vec::new();
    match pixels.pixels().any(|pixel| pixel[3] < u8::MAX) {
        true => write(PngEncoder::new(&mut out), &pixels.into(), profile)?,
        false => {
            write(JpegEncoder::new_with_quality(&mut out, JPEG_QUALITY), &picture.to_rgb8().into(), profile)?
        }
    }
    Ok(out)
}

fn write(
    mut encoder: impl ImageEncoder,
    picture: &DynamicImage,
    profile: Option<Vec<u8>>,
) -> ImageResult<()> {
    if let Some(profile) = profile {
        encoder.set_icc_profile(profile).map_err(ImageError::Unsupported)?;
    }
    encoder.write_image(picture.as_bytes(), picture.width(), picture.height(), picture.color().into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_webp_is_not_turned() {
        let mut photo = Vec::new();
        let mut encoder = image::codecs::webp::WebPEncoder::new_lossless(&mut photo);
        encoder.set_exif_metadata(crate::metadata::exif(Orientation::Rotate90).into()).expect("supported");
        encoder.write_image(&[0; 8], 4, 2, image::ExtendedColorType::L8).expect("written");
        assert_eq!(open(&photo).and_then(|mut it| it.orientation()).ok(), Some(Orientation::Rotate90));
        assert_eq!(make(&photo).map(|made| (made.width, made.height)).ok(), Some((4, 2)));
    }

    #[test]
    fn the_thumbnail_of_an_animated_png_is_its_first_frame_and_not_its_fallback() {
        let mut photo = Vec::new();
        let mut encoder = png::Encoder::new(&mut photo, 8, 8);
        encoder.set_animated(1, 0).and_then(|()| encoder.set_sep_def_img(true)).expect("animated");
        let mut writer = encoder.write_header().expect("written");
        for grey in [0, 200] {
            writer.write_image_data(&[grey; 64]).expect("written");
        }
        writer.finish().expect("written");
        let thumbnail =
            image::load_from_memory(&make(&photo).expect("decoded").thumbnail).expect("a picture");
        assert!(thumbnail.to_luma8()[(4, 4)][0].abs_diff(200) <= 2);
    }
}
