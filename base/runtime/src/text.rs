//! Turns the files and bodies that people supply into text, however their editor or shell has saved them, and
//! helps with the messages about them.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use crate::limits::TEXT_FILE_BYTES_MAX;

/// Why bytes are not text. The message does not quote them, because they may be a secret.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotText {
    #[error("line {0} is not valid UTF-8; save it as UTF-8")]
    Encoding(usize),
    #[error(
        "line {0} has a NUL byte, as in a binary file or in UTF-16 without a byte order mark; save it as UTF-8"
    )]
    Nul(usize),
}

/// Decodes UTF-8, or the UTF-16 that a byte order mark announces, and drops the mark. Invalid bytes become U+FFFD, and the
/// flag is true if there were any.
pub fn decode_lossy(bytes: &[u8]) -> (Cow<'_, str>, bool) {
    let (text, _, has_errors) = encoding_rs::UTF_8.decode(bytes);
    (text, has_errors)
}

/// Decodes like [`decode_lossy`], but loses nothing.
///
/// # Errors
/// [`NotText`] with the first line that is not text.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, NotText> {
    let (text, has_errors) = decode_lossy(bytes);
    if let Some(at) = text.find('\0') {
        return Err(NotText::Nul(line_at(&text, at).0));
    }
    if has_errors {
        let at = text.find(char::REPLACEMENT_CHARACTER).unwrap_or_default();
        return Err(NotText::Encoding(line_at(&text, at).0));
    }
    Ok(text)
}

/// Reads a source to its end.
///
/// # Errors
/// It cannot be read, or has more than `bytes_max`.
pub fn read_bytes(source: impl Read, bytes_max: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    if source.take(bytes_max.saturating_add(1)).read_to_end(&mut bytes)? as u64 > bytes_max {
        let why = format!("it is larger than {bytes_max} bytes");
        return Err(io::Error::new(io::ErrorKind::FileTooLarge, why));
    }
    Ok(bytes)
}

/// Reads a source to its end, as text.
///
/// # Errors
/// Those of [`read_bytes`] and [`decode`].
pub fn read_from(source: impl Read, bytes_max: u64) -> io::Result<String> {
    let bytes = read_bytes(source, bytes_max)?;
    decode(&bytes).map(Cow::into_owned).map_err(|why| io::Error::new(io::ErrorKind::InvalidData, why))
}

/// Reads a file of up to [`TEXT_FILE_BYTES_MAX`].
///
/// # Errors
/// Those of [`read_from`]. The message does not name the file.
pub fn read(path: &Path) -> io::Result<String> {
    read_from(File::open(path)?, TEXT_FILE_BYTES_MAX)
}

/// Reads a file that holds one value, such as a secret, without the spaces and blank lines around it.
///
/// # Errors
/// Those of [`read`].
pub fn read_value(path: &Path) -> io::Result<String> {
    Ok(read(path)?.trim().to_owned())
}

/// Returns the line that has the byte at `offset`, with its number, counted from 1.
pub fn line_at(text: &str, offset: usize) -> (usize, &str) {
    let before = text.bytes().take(offset).filter(|byte| *byte == b'\n').count();
    (before + 1, text.lines().nth(before).unwrap_or_default())
}

/// Returns the end of a parser's message about a line. It names a character that is invisible or passes for another, as
/// word processors and web pages supply them. It is empty if there is none.
pub fn hint_at_lookalike(line: &str) -> String {
    let hint = |letter: char| {
        let name = match letter {
            '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => "an invisible character; delete it",
            '‘' | '’' | '‚' | '“' | '”' | '„' => "a typographic quote; type a straight one",
            '–' | '—' | '−' => "a typographic dash; type a hyphen",
            _ if letter.is_whitespace() && !letter.is_ascii() => "a no-break or wide space; type a plain one",
            _ => return None,
        };
        Some(format!("; the line has U+{:04X}, {name}", u32::from(letter)))
    };
    line.chars().find_map(hint).unwrap_or_default()
}

/// Hides the credentials of the URLs in a message, which ends up in the logs of services and timers.
pub fn without_passwords(message: &str) -> String {
    let hide = |word: &str| {
        let (shown, hidden) = match word.split_once("password=") {
            Some((before, _)) => (before, "password=(hidden)"),
            None => (word, ""),
        };
        let parts =
            shown.split_once("://").and_then(|(scheme, rest)| Some((scheme, rest.rsplit_once('@')?.1)));
        match parts {
            Some((scheme, place)) => format!("{scheme}://(hidden)@{place}{hidden}"),
            None => format!("{shown}{hidden}"),
        }
    };
    let line = |line: &str| line.split(' ').map(hide).collect::<Vec<_>>().join(" ");
    message.split('\n').map(line).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_byte_order_mark_chooses_the_encoding_and_is_dropped() {
        for bytes in [&b"G\xc3\xbc"[..], b"\xef\xbb\xbfG\xc3\xbc", b"\xff\xfeG\0\xfc\0", b"\xfe\xff\0G\0\xfc"]
        {
            assert_eq!(decode(bytes).as_deref(), Ok("Gü"));
        }
    }

    #[test]
    fn another_encoding_is_refused_with_its_line() {
        assert_eq!(decode(b"a\r\nG\xfc"), Err(NotText::Encoding(2)));
        assert_eq!(decode(b"a\0b\0"), Err(NotText::Nul(1)));
        assert_eq!(decode(b"\xff\xfe\0\0a\0\0\0"), Err(NotText::Nul(1)));
    }

    #[test]
    fn an_endless_source_is_refused() {
        assert_eq!(read_from(&b"abcd"[..], 4).expect("it fits"), "abcd");
        let error = read_from(io::repeat(b'a'), 4).expect_err("too long");
        assert_eq!(error.kind(), io::ErrorKind::FileTooLarge);
    }
}
