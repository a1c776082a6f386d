//! The head of an HTTP/1.1 message: start line and header fields (RFC 9112 §2–5). It is parsed strictly and without
//! copying.

use crate::limits::{HEAD_MAX, HEADER_FIELDS_MAX};

/// A head in which all lines are well-formed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Head<'a> {
    /// The start line.
    pub(crate) start: &'a str,
    /// The field lines, each with its CRLF. Values may contain bytes above 0x7f, which are legal (RFC 9110 §5.5) and
    /// occur in cookies and User-Agents.
    fields: &'a [u8],
    /// Length in bytes, including the empty line.
    pub(crate) len: usize,
}

/// The reason why a head cannot be parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HeadError {
    /// The head exceeds [`HEAD_MAX`] bytes or [`HEADER_FIELDS_MAX`] fields.
    TooLarge,
    /// The head is not well-formed HTTP.
    Malformed,
    /// A field that may occur only once is repeated, or its value is not valid UTF-8.
    Repeated,
}

impl<'a> Head<'a> {
    /// Parses a head; returns `None` if it is incomplete.
    pub(crate) fn parse(input: &'a [u8]) -> Result<Option<Self>, HeadError> {
        let window = &input[..input.len().min(HEAD_MAX)];
        let Some(end) = window.windows(4).position(|four| four == END) else {
            check_beginning(window)?;
            return if input.len() >= HEAD_MAX { Err(HeadError::TooLarge) } else { Ok(None) };
        };
        let (start, fields) = split_line(&window[..end + 2]).ok_or(HeadError::Malformed)?;
        check_text(start)?;
        let start = core::str::from_utf8(start).map_err(|_| HeadError::Malformed)?;
        let head = Self { start, fields, len: end + 4 };
        let mut count = 0;
        for line in head.lines() {
            let (name, value) = split_field(line).ok_or(HeadError::Malformed)?;
            if !is_token(name) {
                return Err(HeadError::Malformed);
            }
            check_text(value)?;
            count += 1;
            if count > HEADER_FIELDS_MAX {
                return Err(HeadError::TooLarge);
            }
        }
        Ok(Some(head))
    }

    /// Returns the values of all fields with this name, in order.
    pub(crate) fn values(&self, name: &'static str) -> impl Iterator<Item = &'a [u8]> + use<'a> {
        let fields = self.lines().filter_map(split_field);
        fields
            .filter(move |(field, _)| field.eq_ignore_ascii_case(name.as_bytes()))
            .map(|(_, value)| trim(value))
    }

    /// Returns the value of a field that may occur only once, or `None` if it is absent. It is an error if the field is
    /// repeated or not valid UTF-8.
    pub(crate) fn value(&self, name: &'static str) -> Result<Option<&'a str>, HeadError> {
        let mut values = self.values(name);
        match (values.next(), values.next()) {
            (first, None) => first.map(core::str::from_utf8).transpose().map_err(|_| HeadError::Repeated),
            _ => Err(HeadError::Repeated),
        }
    }

    /// Returns the elements of a comma-separated field, with repeated fields joined (RFC 9110 §5.6.1). Elements that
    /// are not valid UTF-8 are left out, since none of those we need can be among them.
    pub(crate) fn elements(&self, name: &'static str) -> impl Iterator<Item = &'a str> + use<'a> {
        let elements = self.values(name).flat_map(|value| value.split(|&byte| byte == b',')).map(trim);
        elements
            .filter(|element| !element.is_empty())
            .filter_map(|element| core::str::from_utf8(element).ok())
    }

    /// Returns whether a comma-separated field contains this element, ignoring case.
    pub(crate) fn has_element(&self, name: &'static str, element: &str) -> bool {
        self.elements(name).any(|candidate| candidate.eq_ignore_ascii_case(element))
    }

    fn lines(&self) -> impl Iterator<Item = &'a [u8]> + use<'a> {
        let mut rest = self.fields;
        core::iter::from_fn(move || {
            let (line, next) = split_line(rest)?;
            rest = next;
            Some(line)
        })
    }
}

/// Returns whether a head may be complete, given that no end was found in its first `known` bytes. This avoids
/// searching a head that arrives byte by byte from the start each time.
pub fn may_end_after(input: &[u8], known: usize) -> bool {
    // The first bytes always have to be parsed, so that input that is not HTTP is refused early.
    let is_new = known < BEGINNING || input.len() >= HEAD_MAX;
    is_new || input[known.saturating_sub(END.len() - 1)..].windows(END.len()).any(|four| four == END)
}

/// The end of a head: the last line's CRLF and an empty line.
const END: &[u8] = b"\r\n\r\n";

/// Number of bytes that are checked early to detect input that is not HTTP.
const BEGINNING: usize = 64;

/// Returns the first line without its CRLF, and the rest.
fn split_line(text: &[u8]) -> Option<(&[u8], &[u8])> {
    let end = text.windows(2).position(|two| two == b"\r\n")?;
    Some((&text[..end], &text[end + 2..]))
}

/// Splits a field line at its colon. The caller checks that the name is a token, which rules out a space before the
/// colon and folded lines (RFC 9112 §5).
fn split_field(line: &[u8]) -> Option<(&[u8], &[u8])> {
    let colon = line.iter().position(|&byte| byte == b':')?;
    Some((&line[..colon], &line[colon + 1..]))
}

/// Returns whether this is a token (RFC 9110 §5.6.2).
fn is_token(text: &[u8]) -> bool {
    let is_token = |byte: &u8| byte.is_ascii_alphanumeric() || b"!#$%&'*+-.^_`|~".contains(byte);
    !text.is_empty() && text.iter().all(is_token)
}

/// Refuses control characters except the tab, and with them any lone CR or LF.
fn check_text(text: &[u8]) -> Result<(), HeadError> {
    let clean = text.iter().all(|&byte| byte == b'\t' || (byte >= b' ' && byte != 0x7f));
    if clean { Ok(()) } else { Err(HeadError::Malformed) }
}

fn trim(text: &[u8]) -> &[u8] {
    let is_text = |byte: &u8| !b" \t".contains(byte);
    let begin = text.iter().position(is_text).unwrap_or(text.len());
    let end = text.iter().rposition(is_text).map_or(begin, |last| last + 1);
    &text[begin..end]
}

/// Refuses input that is not HTTP immediately, rather than after the longest possible head or a timeout. A start line
/// consists of printable ASCII.
fn check_beginning(window: &[u8]) -> Result<(), HeadError> {
    let line = window.iter().take(BEGINNING).take_while(|byte| **byte != b'\r');
    let clean = line.into_iter().all(|byte| (b' '..0x7f).contains(byte));
    if clean { Ok(()) } else { Err(HeadError::Malformed) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Result<Option<Head<'_>>, HeadError> {
        Head::parse(text.as_bytes())
    }

    #[test]
    fn fields_are_found_whatever_their_case_and_lists_are_joined() {
        let head = parse("GET / HTTP/1.1\r\nA: 1 \r\nlist: x,, y\r\nLIST:\tz\r\n\r\nrest")
            .expect("legal")
            .expect("whole");
        assert_eq!((head.start, head.len), ("GET / HTTP/1.1", 47));
        assert_eq!(head.value("a"), Ok(Some("1")));
        assert_eq!(head.value("b"), Ok(None));
        assert_eq!(head.value("list"), Err(HeadError::Repeated));
        assert_eq!(head.elements("list").collect::<Vec<_>>(), ["x", "y", "z"]);
        assert!(head.has_element("list", "Y") && !head.has_element("list", ""));
    }

    #[test]
    fn malformed_lines() {
        for field in [
            "no colon",
            ": empty name",
            "na me: x",
            "name : x",
            " folded: x",
            "a: b\0",
            "a: b\nc: d",
            "a: b\rc",
        ] {
            let text = format!("GET / HTTP/1.1\r\n{field}\r\n\r\n");
            assert_eq!(parse(&text).map(|_| ()), Err(HeadError::Malformed), "{field:?}");
        }
        // A TLS ClientHello, and a line that ends with only an LF.
        assert_eq!(Head::parse(&[0x16, 3, 1]).map(|_| ()), Err(HeadError::Malformed));
        assert_eq!(parse("GET / HTTP/1.1\nHost: x\n\n").map(|_| ()), Err(HeadError::Malformed));
    }

    #[test]
    fn values_may_contain_letters_outside_ascii() {
        let head =
            Head::parse(b"GET / HTTP/1.1\r\nCookie: name=J\xf6rg\r\nlist: x, \xff, y\r\nHost: a\r\n\r\n");
        let head = head.expect("legal").expect("complete");
        assert_eq!(head.values("cookie").collect::<Vec<_>>(), [b"name=J\xf6rg"]);
        assert_eq!(head.elements("list").collect::<Vec<_>>(), ["x", "y"]);
        assert_eq!((head.value("host"), head.value("cookie")), (Ok(Some("a")), Err(HeadError::Repeated)));
    }

    #[test]
    fn the_end_of_a_head_is_found_wherever_it_is_split() {
        let text = format!("GET / HTTP/1.1\r\na: {}\r\n\r\n", "x".repeat(2 * BEGINNING)).into_bytes();
        for known in 0..text.len() {
            assert!(may_end_after(&text, known), "{known}");
            let ended_before = known < BEGINNING;
            assert_eq!(may_end_after(&text[..text.len() - 1], known), ended_before, "{known}");
        }
    }

    #[test]
    fn incomplete_until_the_empty_line() {
        let text = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
        for cut in 0..text.len() {
            assert!(matches!(parse(&text[..cut]), Ok(None)), "{cut}");
        }
    }

    #[test]
    fn size_and_count_are_limited() {
        let long = format!("GET / HTTP/1.1\r\na: {}", "x".repeat(HEAD_MAX));
        assert_eq!(parse(&long).map(|_| ()), Err(HeadError::TooLarge));
        let fields = |count| format!("GET / HTTP/1.1\r\n{}\r\n", "a: b\r\n".repeat(count));
        assert!(matches!(parse(&fields(HEADER_FIELDS_MAX)), Ok(Some(_))));
        assert_eq!(parse(&fields(HEADER_FIELDS_MAX + 1)).map(|_| ()), Err(HeadError::TooLarge));
    }
}
