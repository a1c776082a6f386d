//! Bytes: bodies, tickets and attributes.

use core::fmt::Write;

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use bytes::Bytes;
use serde_json::Value;
use throng_wire::{Attributes, AttributesRef, Code, EventKind};

use crate::Error;
use crate::field::object::{Reader, Writer};
use crate::field::simple;

simple! {
    // Discovery writes its tickets in the alphabet for URLs, so both alphabets are read.
    Bytes: |bytes, out| out.text(&STANDARD.encode(bytes)), |value, name| {
        let text = value.as_str().map(|text| text.trim_end_matches('=').replace('-', "+").replace('_', "/"));
        let bytes = text.and_then(|text| STANDARD_NO_PAD.decode(text).ok());
        bytes.map(Bytes::from).ok_or_else(|| Error::must_be(name, "a string of base64"))
    };
    Attributes: |attributes, out| write_attributes(attributes.as_ref(), out), |value, name| read_attributes(value, name);
}

/// Writes attributes and body. A message or an edit is `text` unless escapes could more than double its length.
pub(crate) fn write_content(kind: EventKind, attributes: AttributesRef<'_>, body: &[u8], out: &mut Writer) {
    write_attributes(attributes, out.key("attributes"));
    let is_plain = body.iter().all(|byte| *byte >= b' ' || b"\t\n\r".contains(byte));
    match str::from_utf8(body) {
        Ok(text) if is_plain && matches!(kind, EventKind::MESSAGE | EventKind::EDIT) => {
            out.key("text").text(text)
        }
        _ => out.key("data").text(&STANDARD.encode(body)),
    }
}

/// Reads attributes and body.
pub(crate) fn read_content(from: &mut Reader<'_>) -> Result<(Attributes, Bytes), Error> {
    let attributes = from.or("attributes", Attributes::NONE)?;
    match (from.get::<Option<&str>>("text")?, from.get::<Option<Bytes>>("data")?) {
        (Some(_), Some(_)) => Err(Error::must_be("data", "left out if there is a text")),
        (Some(text), None) => Ok((attributes, Bytes::copy_from_slice(text.as_bytes()))),
        (None, data) => Ok((attributes, data.unwrap_or_default())),
    }
}

fn write_attributes(attributes: AttributesRef<'_>, out: &mut Writer) {
    out.object(|out| {
        for (id, value) in attributes.iter() {
            let mut hex = String::new();
            value.iter().for_each(|byte| write!(hex, "{byte:02x}").expect("a string grows"));
            out.key(&id.to_string()).text(&hex);
        }
    });
}

fn read_attributes(value: &Value, name: &str) -> Result<Attributes, Error> {
    let attribute = |(id, value): (&String, &Value)| Some((id.parse::<u16>().ok()?, unhex(value.as_str()?)?));
    let all: Option<Vec<_>> = value.as_object().and_then(|object| object.iter().map(attribute).collect());
    let all =
        all.ok_or_else(|| Error::must_be(name, "an object with numbers as keys and bytes in hexadecimal"))?;
    Attributes::new(all.iter().map(|(id, value)| (*id, &value[..])))
        .map_err(|error| Error::new(Code::LIMIT, format!("field {name}: {error}")))
}

fn unhex(text: &str) -> Option<Vec<u8>> {
    let (pairs, []) = text.as_bytes().as_chunks::<2>() else { return None };
    let digit = |digit: u8| char::from(digit).to_digit(16);
    pairs.iter().map(|&[high, low]| Some((digit(high)? * 16 + digit(low)?) as u8)).collect()
}
