//! Photos: thumbnails, orientation, metadata, and pictures that are meant to harm.

use std::io::Cursor;

use image::codecs::png::{CompressionType, FilterType, PngEncoder};
use image::metadata::Orientation;
use image::{DynamicImage, GenericImageView, ImageDecoder, ImageFormat, ImageReader, Rgba, RgbaImage};
use serde_json::json;

use super::{Chat, get};

pub(super) const SECRET: &[u8] = b"48.8584 N, 2.2945 E";

pub(super) fn encoded(picture: &DynamicImage, format: ImageFormat) -> Vec<u8> {
    let mut bytes = Cursor::new(Vec::new());
    picture.write_to(&mut bytes, format).expect("it can be encoded");
    bytes.into_inner()
}

/// A picture whose left half is white, and whose right half is black and transparent.
pub(super) fn halves(width: u32, height: u32) -> DynamicImage {
    RgbaImage::from_fn(width, height, |x, _| Rgba([if x < width / 2 { 255 } else { 0 }; 4])).into()
}

/// A JPEG that has to be turned clockwise, with a position in its EXIF data, its XMP data, a comment after its scan, and
/// after its end.
pub(super) fn from_a_phone() -> Vec<u8> {
    let plain = encoded(&halves(640, 32).into_rgb8().into(), ImageFormat::Jpeg);
    let exif = b"Exif\0\0MM\0\x2a\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
    let segment = |marker: u8, start: &[u8]| {
        [&[0xff, marker, 0, (2 + start.len() + SECRET.len()) as u8], start, SECRET].concat()
    };
    let (scan, end) = plain[2..].split_at(plain.len() - 4);
    let late = [segment(0xfe, b"\xff\xd9"), segment(0xe1, b"http://ns.adobe.com/xap/1.0/\0")];
    [&plain[..2], &segment(0xe1, exif), scan, &late.concat(), end, SECRET].concat()
}

pub(super) fn has_secret(bytes: &[u8]) -> bool {
    bytes.windows(SECRET.len()).any(|window| window == SECRET)
}

#[test]
fn a_photo_loses_its_position_and_stays_upright_unless_it_is_sent_as_a_file() {
    let mut chat = Chat::start();
    let photo = from_a_phone();
    let file = chat.upload("name=a.jpg", &photo).json(201);
    assert_eq!(
        [&file["type"], &file["width"], &file["height"]],
        [&json!("image/jpeg"), &json!(32), &json!(640)]
    );
    let message = chat.send(&file);
    let link = chat.link(&message);
    let [original, thumbnail] = ["url", "thumbnail_url"].map(|name| get(&chat.node, &link[name], &[]));
    assert!(!has_secret(&original.body) && !has_secret(&thumbnail.body));
    assert_eq!(file["size"], original.body.len());
    let reader = ImageReader::with_format(Cursor::new(&original.body), ImageFormat::Jpeg);
    assert_eq!(reader.into_decoder().expect("a JPEG").orientation().ok(), Some(Orientation::Rotate90));
    let [before, after] = [&photo, &original.body].map(|it| image::load_from_memory(it).expect("a JPEG"));
    assert!(before == after);
    let small = image::load_from_memory(&thumbnail.body).expect("a picture");
    assert_eq!((thumbnail.header("content-type"), small.dimensions()), ("image/jpeg", (28, 560)));
    assert!(small.get_pixel(0, 0)[0] > 200 && small.get_pixel(0, 559)[0] < 50, "the white half is on top");

    let file = chat.upload("as_file=true", &photo).json(201);
    let message = chat.send(&file);
    let link = chat.link(&message);
    assert!(link["thumbnail_url"].is_null() && get(&chat.node, &link["url"], &[]).body == photo);
}

#[test]
fn transparent_pictures_of_each_format_get_a_transparent_thumbnail() {
    let mut chat = Chat::start();
    for format in [ImageFormat::Png, ImageFormat::Gif, ImageFormat::WebP] {
        let file = chat.upload("", &encoded(&halves(8, 4), format)).json(201);
        assert!(file["type"] == format.to_mime_type() && file["placeholder"].is_string(), "{file}");
        let message = chat.send(&file);
        let link = chat.link(&message);
        for url in [&link["url"], &link["thumbnail_url"]] {
            let picture = image::load_from_memory(&get(&chat.node, url, &[]).body).expect("a picture");
            assert_eq!((picture.get_pixel(0, 0)[3], picture.get_pixel(7, 0)[3]), (255, 0), "{format:?}");
        }
    }
}

/// Uploads and sends a picture that gets no thumbnail, and returns what the receivers get.
fn kept_as_file(chat: &mut Chat, picture: &[u8]) -> Vec<u8> {
    let file = chat.upload("", picture).json(201);
    assert!(file["placeholder"].is_null() && file["notice"].to_string().contains("as a file"), "{file}");
    let message = chat.send(&file);
    let link = chat.link(&message);
    assert!(link["thumbnail_url"].is_null());
    get(&chat.node, &link["url"], &[]).body
}

/// The photo of a phone without what follows its scan, with damage that looks like a marker near the end of the scan.
fn damaged(marker: &[u8]) -> Vec<u8> {
    let mut photo = from_a_phone();
    let comment = photo.windows(2).rposition(|pair| pair == [0xff, 0xfe]).expect("it has one");
    photo.splice(comment.., [marker, b"the last rows\xff\xd9"].concat());
    photo
}

#[test]
fn damaged_photos_and_bombs_are_kept_as_files_with_all_their_pixels_and_without_a_position() {
    let mut chat = Chat::start();
    let mut bomb = encoded(&halves(8, 4), ImageFormat::Gif);
    bomb[6..10].fill(0xff); // 65,535 × 65,535 pixels
    let png = encoded(&halves(8, 4), ImageFormat::Png);
    let jpeg = encoded(&halves(256, 256), ImageFormat::Jpeg);
    for picture in [&bomb[..], &png[..40], &jpeg[..jpeg.len() - 200]] {
        assert_eq!(kept_as_file(&mut chat, picture), picture);
    }
    for marker in [b"\xff\x5c\0\x02", b"\xff\xe3\x12\x34", b"\xff\xe3\0\x04"] {
        let stored = kept_as_file(&mut chat, &damaged(marker));
        assert!(!has_secret(&stored) && stored.ends_with(b"the last rows\xff\xd9"), "{marker:?}");
    }
}

#[test]
fn a_picture_whose_position_cannot_be_removed_is_refused_and_leaves_nothing() {
    let chat = Chat::start();
    let with_appendix = [damaged(b"\xff\x5c"), from_a_phone()].concat();
    let with_video = [&damaged(b"\xff\x5c")[..], b"\0\0\0\x18ftypmp42", SECRET].concat();
    let heic = heic();
    for picture in [&with_appendix[..], &with_video, &heic[..heic.len() - 60], &tiff()[..40]] {
        let detail = chat.upload("", picture).json(422)["detail"].to_string();
        assert!(detail.contains("position cannot be removed") && detail.contains("as a file"), "{detail}");
    }
    assert_eq!(chat.node.metric("throng_files_total{outcome=\"bad_photo\"}").expect("exported"), 4);
    chat.await_blobs(&[]);
}

const PIXELS: &[u8] = b"coded pixels";

/// A HEIC file with three items: the picture, and a position in EXIF and in XMP. A video with a position follows.
fn heic() -> Vec<u8> {
    let boxed =
        |kind: &[u8], contents: &[u8]| [&(8 + contents.len() as u32).to_be_bytes(), kind, contents].concat();
    let items: [(u8, &[u8], &[u8]); 3] = [(1, b"hvc1", PIXELS), (2, b"Exif", SECRET), (3, b"mime", SECRET)];
    let head = |mut offset: u16| {
        let mut names = vec![0, 0, 0, 0, 0, 3];
        let mut places = vec![0, 0, 0, 0, 0x44, 0, 0, 3];
        for (id, kind, bytes) in items {
            names.extend(boxed(b"infe", &[&[2, 0, 0, 0, 0, id, 0, 0], kind, b"\0"].concat()));
            let [high, low] = offset.to_be_bytes();
            places.extend([0, id, 0, 0, 0, 1, 0, 0, high, low, 0, 0, 0, bytes.len() as u8]);
            offset += bytes.len() as u16;
        }
        let tables = [vec![0; 4], boxed(b"iinf", &names), boxed(b"iloc", &places)].concat();
        [boxed(b"ftyp", b"heic\0\0\0\0mif1heic"), boxed(b"meta", &tables)].concat()
    };
    let data = boxed(b"mdat", &items.map(|item| item.2).concat());
    [head(head(0).len() as u16 + 8), data, boxed(b"mpvd", SECRET), SECRET.to_vec()].concat()
}

/// A TIFF file with a directory for its position at byte 26, whose one value is at byte 44.
fn tiff() -> Vec<u8> {
    let page = [0, 1, 0x88, 0x25, 0, 4, 0, 0, 0, 1, 0, 0, 0, 26, 0, 0, 0, 0];
    let position = [0, 1, 0, 0x1c, 0, 2, 0, 0, 0, SECRET.len() as u8, 0, 0, 0, 44, 0, 0, 0, 0];
    [b"MM\0\x2a\0\0\0\x08", &page[..], &position, SECRET, PIXELS].concat()
}

#[test]
fn heic_and_tiff_lose_their_position_and_keep_their_pixels_in_place() {
    let mut chat = Chat::start();
    let mut heif = heic();
    heif[8..24].copy_from_slice(b"mif1\0\0\0\0mif1heix");
    let preview = [&[0xff, 0xd8, 0xff, 0xe1, 0, 8 + SECRET.len() as u8][..], b"Exif\0\0", SECRET].concat();
    for picture in [heic(), heif, tiff(), [tiff(), preview].concat()] {
        let stored = kept_as_file(&mut chat, &picture);
        let place = |bytes: &[u8]| bytes.windows(PIXELS.len()).position(|window| window == PIXELS);
        assert!(!has_secret(&stored) && place(&stored) == place(&picture));
        let file = chat.upload("as_file=true", &picture).json(201);
        assert!(file["notice"].is_null() && file["size"] == picture.len(), "{file}");
    }
}

#[test]
fn a_gif_loses_its_comments_and_a_small_photo_cannot_have_a_large_thumbnail() {
    let mut chat = Chat::start();
    let mut gif = encoded(&halves(8, 4), ImageFormat::Gif);
    gif.pop(); // its trailer
    gif.extend([&[0x21, 0xfe, SECRET.len() as u8], SECRET, &[0, 0x3b], SECRET].concat());
    // PNG compresses rows that repeat at this distance, and JPEG does not.
    let mut rng = throng_base::Rng::new(1);
    let noise: Vec<u8> = (0..600).map(|_| rng.below(2) as u8 * 255).collect();
    let noise = image::GrayImage::from_fn(300, 300, |x, y| image::Luma([noise[(x + y % 2 * 300) as usize]]));
    let mut png = Vec::new();
    let encoder = PngEncoder::new_with_quality(&mut png, CompressionType::Best, FilterType::NoFilter);
    DynamicImage::from(noise).write_with_encoder(encoder).expect("it can be encoded");
    let [gif, png] = [gif, png].map(|photo| {
        let file = chat.upload("", &photo).json(201);
        let message = chat.send(&file);
        chat.link(&message)
    });
    assert!(!has_secret(&get(&chat.node, &gif["url"], &[]).body));
    let thumbnail = get(&chat.node, &png["thumbnail_url"], &[]).body;
    assert!(
        thumbnail.len() <= 32 * 1024 && image::load_from_memory(&thumbnail).expect("a picture").width() < 300
    );
}

#[test]
fn the_thumbnail_of_a_png_with_linear_samples_is_as_bright_as_the_png() {
    let mut chat = Chat::start();
    let mut png = encoded(&image::GrayImage::from_pixel(8, 8, [128].into()).into(), ImageFormat::Png);
    png.splice(33..33, *b"\0\0\0\x04gAMA\0\x01\x86\xa0\x31\xe8\x96\x5f"); // 1.0, after the header
    let file = chat.upload("", &png).json(201);
    let message = chat.send(&file);
    let url = chat.link(&message)["thumbnail_url"].take();
    let thumbnail = image::load_from_memory(&get(&chat.node, &url, &[]).body).expect("a picture");
    assert!(thumbnail.get_pixel(4, 4)[0].abs_diff(188) <= 2);
}

#[test]
fn the_decoder_is_confined_before_it_reads_a_photo() {
    let mut child = crate::rig::program()
        .arg("convert-photo")
        .stdin(std::process::Stdio::piped())
        .spawn()
        .expect("started");
    crate::rig::wait("the filter is installed", || {
        let status = std::fs::read_to_string(format!("/proc/{}/status", child.id())).ok()?;
        (status.contains("NoNewPrivs:\t1") && status.contains("Seccomp:\t2")).then_some(())
    });
    let damaged = b"Exif\0\0, and nothing that could be parsed";
    std::io::Write::write_all(&mut child.stdin.take().expect("piped"), damaged).expect("written");
    assert_eq!(child.wait().expect("it ends with its input").code(), Some(1), "it can still report an error");
}

#[test]
fn photos_are_charged_for_their_time_and_other_files_are_not() {
    let chat = Chat::with_allowance("photo_ms");
    assert!((0..5).all(|_| chat.upload("as_file=true", &from_a_phone()).status == 201));
    let refusal = (0..5).map(|_| chat.upload("", &from_a_phone())).find(|reply| reply.status != 201);
    assert_eq!(refusal.expect("it is used up").json(429)["limit"], "allowances.photo_ms");
}
