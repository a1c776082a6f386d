//! The JSON form of frames (`throng.v1.json`, SPEC §19): one object per frame, for people and their tools.
//!
//! `frames.rs` names the fields of each frame once, for both directions. It builds the structs of `throng_wire`, so a
//! field that is added there does not compile until it has a JSON form, and a new request fails the test of the vectors.
//! Every message passes through the binary decoder, so both forms have the same limits.

mod content;
mod field;
mod frames;
mod lenient;
mod limits;
mod variants;

use bytes::Bytes;
use field::object::{Reader, Writer};
pub use lenient::parse;
use limits::{DEPTH_MAX, VALUES_MAX};
use serde_json::Value;
use throng_wire::frame::ErrorScope;
use throng_wire::limits::TEXT_MAX;
use throng_wire::{ClientMsgId, Code, Epoch, Frame, RequestId, varint};

/// Why a text is not a frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The code that its sender gets.
    pub code: Code,
    /// A sentence that names the mistake, at most [`TEXT_MAX`] bytes.
    pub detail: String,
    /// The request or the send that the text names, or else the session.
    pub scope: ErrorScope,
}

impl Error {
    fn new(code: Code, mut detail: String) -> Self {
        detail.truncate(detail.floor_char_boundary(TEXT_MAX));
        Self { code, detail, scope: ErrorScope::Session }
    }

    /// A field is missing, or does not have this form.
    fn must_be(name: &str, form: &str) -> Self {
        Self::new(Code::PROTOCOL, format!("field {name} must be {form}"))
    }
}

/// Writes a frame as one line of JSON.
pub fn write(frame: &Frame<'_>) -> String {
    let mut out = Writer::default();
    out.object(|out| {
        out.key("type").text(frame.type_name());
        frames::write(frame, out);
    });
    out.finish()
}

/// Translates one object into the payload of a valid binary frame. `epoch` is the default for fields of that name.
///
/// # Errors
/// [`Error`] if the text is not a frame, or is above a limit.
pub fn read(text: &[u8], epoch: Epoch) -> Result<Bytes, Error> {
    check_size(text)?;
    let value = parse(&String::from_utf8_lossy(text));
    let value = value.map_err(|error| Error::new(Code::PROTOCOL, format!("not JSON: {error}")))?;
    payload(&value, epoch).map_err(|error| Error { scope: scope(&value).unwrap_or(error.scope), ..error })
}

/// The request or the send that waits for the answer to a message.
fn scope(message: &Value) -> Option<ErrorScope> {
    let number = |name| field::number(&message[name]);
    if message["type"] != "PUBLISH" {
        return Some(ErrorScope::Request(RequestId(number("request")?)));
    }
    Some(ErrorScope::Publish(
        message["channel"].as_str()?.parse().ok()?,
        ClientMsgId(number("client_msg_id")?),
    ))
}

fn payload(value: &Value, epoch: Epoch) -> Result<Bytes, Error> {
    let mut from = Reader::of(value, "a message", epoch)?;
    let frame = frames::read(from.get("type")?, &mut from)?;
    from.finish()?;
    let mut fields = &frame[..];
    varint::decode(&mut fields).expect("a frame begins with its length");
    Frame::decode(fields).map_err(|error| Error::new(error.code(), error.to_string()))?;
    Ok(frame.slice_ref(fields))
}

/// Checks the limits on nesting and on the number of values, before anything is allocated.
fn check_size(text: &[u8]) -> Result<(), Error> {
    let mut depth = 0usize;
    let mut values = 0;
    let mut is_string = false;
    let mut bytes = text.iter();
    while let Some(byte) = bytes.next() {
        match (is_string, byte) {
            (_, b'"') => is_string = !is_string,
            (true, b'\\') => _ = bytes.next(),
            (false, b'[' | b'{') => (depth, values) = (depth + 1, values + 1),
            (false, b']' | b'}') => depth = depth.saturating_sub(1),
            (false, b',') => values += 1,
            _ => {}
        }
        if depth > DEPTH_MAX || values > VALUES_MAX {
            let detail = format!("a message has at most {DEPTH_MAX} levels and {VALUES_MAX} values");
            return Err(Error::new(Code::LIMIT, detail));
        }
    }
    Ok(())
}
