//! The content of events, in the words of the HTTP interface (SPEC W-JSON-4, W-JSON-8).
//!
//! A value is written in words only if they stand for exactly its bytes. All others are written in base64, so that nothing
//! is lost of what a later version or a faulty client has sent.

mod attributes;
mod body;
mod settings;

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use bytes::Bytes;
use serde_json::Value;
use throng_wire::attributes::AttributesError;
use throng_wire::{Attributes, AttributesRef, Code, EventKind};

use crate::Error;
use crate::field::object::{Fields, Reader, Writer};
use crate::field::{Field, simple};

simple! {
    // Discovery writes its tickets in the alphabet for URLs, so both alphabets are read.
    Bytes: |bytes, out| out.text(&STANDARD.encode(bytes)), |value, name| {
        let text = value.as_str().map(|text| text.trim_end_matches('=').replace('-', "+").replace('_', "/"));
        let bytes = text.and_then(|text| STANDARD_NO_PAD.decode(text).ok());
        bytes.map(Bytes::from).ok_or_else(|| Error::must_be(name, "a string of base64"))
    };
}

/// The body of a signal.
impl<'a> Fields<'a> for Bytes {
    fn write(&self, out: &mut Writer) {
        body::write_opaque(self, out);
    }

    fn read(from: &mut Reader<'a>) -> Result<Self, Error> {
        body::read_opaque(from)
    }
}

/// Writes attributes and body.
pub(crate) fn write_content(kind: EventKind, attributes: AttributesRef<'_>, body: &[u8], out: &mut Writer) {
    // In the event of a call, `target` belongs to the body.
    if kind == EventKind::CALL {
        write_numbered(&Vec::from_iter(attributes.iter()), out);
    } else {
        attributes::write(attributes, out);
    }
    body::write(kind, body, out);
}

/// Reads attributes and body.
pub(crate) fn read_content(kind: EventKind, from: &mut Reader<'_>) -> Result<(Attributes, Bytes), Error> {
    let named = if kind == EventKind::CALL { Attributes::NONE } else { attributes::read(from)? };
    Ok((with_numbered(&named, from)?, body::read(kind, from)?))
}

/// Writes the attributes or settings that have no name, as `attributes`.
fn write_numbered(all: &[(u16, &[u8])], out: &mut Writer) {
    if !all.is_empty() {
        out.key("attributes").object(|out| {
            all.iter().for_each(|(id, value)| out.key(&id.to_string()).text(&STANDARD.encode(value)));
        });
    }
}

/// Adds the field `attributes` to those that have a name.
fn with_numbered(named: &Attributes, from: &mut Reader<'_>) -> Result<Attributes, Error> {
    let one = |(id, value): (&String, &Value)| {
        Some((id.parse::<u16>().ok()?, <Bytes as Field>::read(value, id).ok()?))
    };
    let Some(value) = from.value("attributes") else { return Ok(named.clone()) };
    let all: Option<Vec<_>> = value.as_object().and_then(|object| object.iter().map(one).collect());
    let all = all
        .ok_or_else(|| Error::must_be("attributes", "an object with numbers as keys and base64 as values"))?;
    Ok(Attributes::new(named.as_ref().iter().chain(all.iter().map(|(id, value)| (*id, &value[..]))))?)
}

impl From<AttributesError> for Error {
    fn from(error: AttributesError) -> Self {
        Self::new(Code::LIMIT, format!("attributes: {error}"))
    }
}
