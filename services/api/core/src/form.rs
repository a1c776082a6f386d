//! Bodies of the type `multipart/form-data` (RFC 7578), as `curl -F` and HTML forms send them.

use crate::limits::FORM_FIELDS_MAX;

/// A field of a form.
#[derive(Debug, PartialEq, Eq)]
pub struct Field<'a> {
    pub name: String,
    /// Only files have one.
    pub file_name: Option<String>,
    pub value: &'a [u8],
}

/// Returns the fields, or `None` if the body is not a whole form or has more than [`FORM_FIELDS_MAX`]. The boundary is taken from
/// the first line, because programs often state a wrong content type.
pub fn fields(body: &[u8]) -> Option<Vec<Field<'_>>> {
    let (first, mut rest) = split(body, b"\r\n")?;
    // RFC 2046 §5.1.1: a boundary has at most 70 characters.
    let boundary =
        [b"\r\n", Some(first).filter(|line| line.starts_with(b"--") && line.len() <= 72)?].concat();
    let mut fields = Vec::new();
    while fields.len() < FORM_FIELDS_MAX {
        let (part, after) = split(rest, &boundary)?;
        let (head, value) = split(part, b"\r\n\r\n")?;
        let head = String::from_utf8_lossy(head);
        fields.push(Field {
            name: parameter(&head, "name")?,
            file_name: parameter(&head, "filename"),
            value,
        });
        if after.starts_with(b"--") {
            return Some(fields);
        }
        rest = after.strip_prefix(b"\r\n")?;
    }
    None
}

/// A parameter of Content-Disposition. Browsers and curl write a quotation mark in it as `%22`.
fn parameter(head: &str, name: &str) -> Option<String> {
    let line = head.lines().find(|line| line.to_ascii_lowercase().starts_with("content-disposition:"))?;
    let (_, rest) =
        line.split_once(&format!("; {name}=")).or_else(|| line.split_once(&format!(";{name}=")))?;
    let value = match rest.strip_prefix('"') {
        Some(quoted) => quoted.split_once('"')?.0,
        None => rest.split(';').next()?.trim(),
    };
    Some(value.replace("%22", "\""))
}

/// Splits at the first mark, which begins with `\r`.
fn split<'a>(bytes: &'a [u8], mark: &[u8]) -> Option<(&'a [u8], &'a [u8])> {
    let at = bytes.windows(mark.len()).position(|window| window[0] == b'\r' && window == mark)?;
    Some((&bytes[..at], &bytes[at + mark.len()..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    const FORM: &[u8] = b"--X\r\nContent-Disposition: form-data; name=note\r\n\r\nhi\r\n\
        --X\r\ncontent-disposition: form-data; name=\"file\"; filename=\"a;%22b\"\r\nContent-Type: a/b\r\n\r\n\r\n--\xff\r\n--X--\r\n";

    #[test]
    fn values_keep_every_byte() {
        let note = Field { name: "note".into(), file_name: None, value: b"hi" };
        let file = Field { name: "file".into(), file_name: Some("a;\"b".into()), value: b"\r\n--\xff" };
        assert_eq!(fields(FORM), Some(vec![note, file]));
    }

    #[test]
    fn a_form_that_is_cut_or_endless_is_refused() {
        for length in 0..FORM.len() - 2 {
            assert_eq!(fields(&FORM[..length]), None, "{length}");
        }
        let form =
            |count| "--X\r\nContent-Disposition: form-data; name=a\r\n\r\n\r\n".repeat(count) + "--X--";
        assert!(fields(form(FORM_FIELDS_MAX).as_bytes()).is_some());
        assert_eq!(fields(form(FORM_FIELDS_MAX + 1).as_bytes()), None);
    }
}
