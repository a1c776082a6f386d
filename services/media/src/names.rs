//! Names and media types of files. Both come from users, and end up in headers.

use std::fmt::Write;

use crate::limits::NAME_BYTES_MAX;

pub(crate) const UNKNOWN_TYPE: &str = "application/octet-stream";

/// The formats of photos. Every further decoder would be a further target.
pub(crate) const PHOTO_TYPES: [&str; 4] = ["image/jpeg", "image/png", "image/gif", "image/webp"];

/// The other formats of cameras. Their pixels are not decoded, but they lose their position too.
const CAMERA_TYPES: [&str; 5] = ["image/heif", "image/avif", "image/tiff", "image/x-canon-cr2", "image/jxl"];

/// Whether an upload of this type loses its position unless it is sent as a file.
pub fn is_picture(media_type: &str) -> bool {
    PHOTO_TYPES.contains(&media_type) || CAMERA_TYPES.contains(&media_type)
}

/// Other types that browsers show or play, and that cannot contain scripts.
const PLAYED_TYPES: [&str; 12] = [
    "image/avif",
    "audio/aac",
    "audio/m4a",
    "audio/mp4",
    "audio/mpeg",
    "audio/ogg",
    "audio/webm",
    "audio/x-flac",
    "audio/x-wav",
    "video/mp4",
    "video/quicktime",
    "video/webm",
];

/// Length of an extension that a shortened name keeps, in bytes.
const EXTENSION_BYTES_MAX: usize = 16;

/// Returns a name without folders, and without characters that control a terminal or the direction of text. A long one
/// loses its middle. Returns `None` if nothing is left.
pub fn file_name(given: &str) -> Option<String> {
    let is_hidden = |letter: char| {
        letter.is_control() || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    let name = given.rsplit(['/', '\\']).next()?.replace(is_hidden, "");
    let name = name.trim();
    let dot = name.rfind('.').filter(|dot| name.len() - dot <= EXTENSION_BYTES_MAX);
    let (stem, extension) = name.split_at(dot.unwrap_or(name.len()));
    let stem = &stem[..stem.floor_char_boundary(NAME_BYTES_MAX - extension.len())];
    name.contains(|letter| letter != '.').then(|| format!("{stem}{extension}"))
}

/// Recognises the media type of a file by its first bytes.
pub(crate) fn sniff(first: &[u8]) -> &'static str {
    // `infer` knows the general brands of HEIF only together with `heic` or `avif`.
    let is_heif = matches!(first.get(4..12), Some(b"ftypmif1" | b"ftypmsf1" | b"ftypheix" | b"ftyphevc"));
    let found = infer::get(first).map(|kind| kind.mime_type()).filter(|found| is_certain(found, first));
    found.unwrap_or(if is_heif { "image/heif" } else { UNKNOWN_TYPE })
}

/// `infer` looks at only two to four bytes of some pictures. Other files may begin so too, and must not be converted.
fn is_certain(media_type: &str, first: &[u8]) -> bool {
    match media_type {
        "image/gif" => first.starts_with(b"GIF87a") || first.starts_with(b"GIF89a"),
        "image/webp" => first.starts_with(b"RIFF"),
        "image/jxl" => !first.starts_with(&[0xff, 0x0a]), // this form has no metadata
        _ => true,
    }
}

/// Returns the type under which a file is served. It is the stated one only if that is harmless for any bytes.
pub fn served_type(stated: Option<&str>) -> &'static str {
    let stated = stated.and_then(|stated| stated.split(';').next());
    PHOTO_TYPES.into_iter().chain(PLAYED_TYPES).find(|known| Some(*known) == stated).unwrap_or(UNKNOWN_TYPE)
}

/// Returns the value of `Content-Disposition` (RFC 6266 §4, RFC 8187 §3.2).
pub fn disposition(served_type: &str, name: Option<&str>) -> String {
    let mut value = String::from(if served_type == UNKNOWN_TYPE { "attachment" } else { "inline" });
    if let Some(name) = name.and_then(file_name) {
        // curl knows only the first form, which has no escapes that all clients read alike (RFC 6266 appendix D).
        let is_plain = |letter: char| letter.is_ascii_alphanumeric() || " ()+,-.@_".contains(letter);
        let plain = name.replace(|letter| !is_plain(letter), "_");
        write!(value, "; filename=\"{plain}\"; filename*=UTF-8''").expect("a string has room");
        for byte in name.bytes() {
            match byte.is_ascii_alphanumeric() || b"-._".contains(&byte) {
                true => value.push(byte.into()),
                false => write!(value, "%{byte:02X}").expect("a string has room"),
            }
        }
    }
    value
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_has_no_folder_and_hides_nothing() {
        for (given, name) in
            [("../../etc/passwd", "passwd"), ("C:\\a\\b.txt", "b.txt"), ("a\u{202e}gpj\n.exe", "agpj.exe")]
        {
            assert_eq!(file_name(given).as_deref(), Some(name));
        }
        assert_eq!(["", "..", "a/", " \0"].map(file_name), [const { None }; 4]);
        assert_eq!(file_name(&format!("{}.pdf", "写".repeat(99))), Some(format!("{}.pdf", "写".repeat(41))));
    }

    #[test]
    fn a_text_is_not_taken_for_a_picture() {
        for text in ["GIFT,PRICE\nsocks,3\n", "Format: WEBP or PNG\n"] {
            assert_eq!(sniff(text.as_bytes()), UNKNOWN_TYPE, "{text}");
        }
    }

    #[test]
    fn only_pictures_sound_and_video_are_shown() {
        assert_eq!(served_type(Some("audio/webm;codecs=opus")), "audio/webm");
        for stated in [None, Some("text/html"), Some("image/svg+xml"), Some("image/png, text/html")] {
            assert_eq!(
                disposition(served_type(stated), Some("ä\".html")),
                "attachment; filename=\"__.html\"; filename*=UTF-8''%C3%A4%22.html"
            );
        }
    }
}
