//! Reads files with keys and certificates.

use std::io;
use std::path::Path;

/// Reads a file in PEM or DER format. UTF-16 is refused with that cause, because a decoder would be in every app.
pub(crate) fn read(path: &Path) -> io::Result<Vec<u8>> {
    let bytes = std::fs::read(path)?;
    match bytes[..] {
        // A byte order mark, or an ASCII character in two bytes.
        [0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] | [1..=0x7f, 0, ..] => {
            Err(io::Error::new(io::ErrorKind::InvalidData, "it is in UTF-16; save it as UTF-8"))
        }
        _ => Ok(bytes),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf_16_is_named_with_and_without_a_byte_order_mark() {
        let path = std::env::temp_dir().join(format!("throng-client-{}-utf-16.pem", std::process::id()));
        for text in ["\u{feff}-----BEGIN", "-----BEGIN"] {
            for order in [u16::to_le_bytes, u16::to_be_bytes] {
                std::fs::write(&path, text.encode_utf16().flat_map(order).collect::<Vec<_>>())
                    .expect("written");
                assert!(read(&path).is_err_and(|error| error.to_string().contains("UTF-16")));
            }
        }
        std::fs::remove_file(path).expect("removed");
    }
}
