//! Forms, mainly of the type `multipart/form-data` (RFC 7578), as `curl -F` and HTML forms send them.

use std::borrow::Cow;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use crate::limits::FORM_FIELDS_MAX;

/// A field of a form.
#[derive(Debug, PartialEq, Eq)]
pub struct Field<'a> {
    pub name: String,
    /// Only files have one.
    pub file_name: Option<String>,
    pub value: Cow<'a, [u8]>,
}

/// Returns the fields, or `None` if the body is not a whole form, has more than [`FORM_FIELDS_MAX`], or has one in an unknown
/// encoding. The boundary is taken from the first line, because programs often state a wrong content type.
pub fn fields(body: &[u8]) -> Option<Vec<Field<'_>>> {
    let (first, mut rest) = split(body.trim_ascii_start(), b"\r\n")?;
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
            file_name: file_name(&head),
            value: decoded(&head, value)?,
        });
        if after.starts_with(b"--") {
            return Some(fields);
        }
        rest = after.strip_prefix(b"\r\n")?;
    }
    None
}

/// Returns a field of a body of the type `application/x-www-form-urlencoded`, whose bytes may be in any encoding.
pub fn encoded_field<'a>(body: &[u8], name: &str) -> Option<Cow<'a, [u8]>> {
    let mut pairs = body.split(|byte| *byte == b'&');
    let value = pairs.find_map(|pair| pair.strip_prefix(name.as_bytes())?.strip_prefix(b"="))?;
    let spaced = Vec::from_iter(value.iter().map(|&byte| if byte == b'+' { b' ' } else { byte }));
    Some(percent_encoding::percent_decode(&spaced).collect())
}

/// RFC 7578 §4.7 deprecates transfer encodings, but Ansible sends files in base64.
fn decoded<'a>(head: &str, value: &'a [u8]) -> Option<Cow<'a, [u8]>> {
    let head = head.to_ascii_lowercase();
    match head.lines().find_map(|line| line.strip_prefix("content-transfer-encoding:")).map(str::trim) {
        None | Some("7bit" | "8bit" | "binary") => Some(value.into()),
        Some("base64") => {
            let digits = Vec::from_iter(value.iter().copied().filter(|byte| !byte.is_ascii_whitespace()));
            STANDARD.decode(digits).ok().map(Cow::from)
        }
        Some(_) => None,
    }
}

/// .NET writes `filename*` (RFC 8187). Other programs may percent-encode `filename` (RFC 7578 §4.2), and browsers do so for `"`.
fn file_name(head: &str) -> Option<String> {
    let extended =
        parameter(head, "filename*").and_then(|value| Some(value.splitn(3, '\'').nth(2)?.to_owned()));
    let name = extended.or_else(|| parameter(head, "filename"))?;
    Some(percent_decoded(&name).unwrap_or_else(|| name.replace("%22", "\"")))
}

/// Returns `None` unless every `%` begins an escape and the result is UTF-8.
fn percent_decoded(text: &str) -> Option<String> {
    let mut parts = text.split('%');
    let mut bytes = Vec::from(parts.next()?);
    for part in parts {
        let (digits, rest) = part.split_at_checked(2).filter(|_| !part.starts_with('+'))?;
        bytes.push(u8::from_str_radix(digits, 16).ok()?);
        bytes.extend(rest.bytes());
    }
    String::from_utf8(bytes).ok()
}

/// A parameter of Content-Disposition.
fn parameter(head: &str, name: &str) -> Option<String> {
    let line = head.lines().find(|line| line.to_ascii_lowercase().starts_with("content-disposition:"))?;
    let (_, rest) =
        line.split_once(&format!("; {name}=")).or_else(|| line.split_once(&format!(";{name}=")))?;
    let Some(quoted) = rest.strip_prefix('"') else { return Some(rest.split(';').next()?.trim().to_owned()) };
    // Only some programs escape with a backslash, so a name may also end with one.
    let mut ends = quoted.match_indices('"').map(|(at, _)| at);
    let end = ends.find(|at| !quoted[..*at].ends_with('\\')).or_else(|| quoted.rfind('"'))?;
    Some(quoted[..end].replace("\\\"", "\""))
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
        let note = Field { name: "note".into(), file_name: None, value: b"hi".into() };
        let file =
            Field { name: "file".into(), file_name: Some("a;\"b".into()), value: b"\r\n--\xff".into() };
        assert_eq!(fields(FORM), Some(vec![note, file]));
    }

    #[test]
    fn a_value_is_decoded_or_refused() {
        let value = |encoding: &str| {
            let head =
                format!("Content-Transfer-Encoding: {encoding}\r\nContent-Disposition: form-data; name=a");
            Some(
                fields(format!("\r\n--X\r\n{head}\r\n\r\naG\r\nk=\r\n--X--").as_bytes())?
                    .pop()?
                    .value
                    .into_owned(),
            )
        };
        let expected = [Some(b"hi".to_vec()), Some(b"aG\r\nk=".to_vec()), None];
        assert_eq!(["BASE64", "binary", "quoted-printable"].map(value), expected);
    }

    #[test]
    fn names_of_files_are_read_as_common_programs_write_them() {
        for (parameters, name) in [
            ("filename=\"=?utf-8?B?5aSpLnR4dA==?=\"; filename*=utf-8''%E5%A4%A9.txt", "天.txt"),
            ("filename=\"Q1%20%E5%A4%A9.txt\"", "Q1 天.txt"),
            (r#"filename="27\" monitor.txt""#, "27\" monitor.txt"),
            (r#"filename="100% %22sure%22\""#, "100% \"sure\"\\"),
        ] {
            assert_eq!(
                file_name(&format!("Content-Disposition: form-data; {parameters}")).as_deref(),
                Some(name)
            );
        }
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
