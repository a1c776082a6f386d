//! The body of each kind of event.

use bytes::{Bytes, BytesMut};
use throng_wire::event::{Membership, Restriction, Standing};
use throng_wire::frame::CallUpdate;
use throng_wire::{Attributes, AttributesRef, EventKind, Reaction, varint};

use super::settings;
use crate::Error;
use crate::field::object::{Fields, Reader, Writer, fields};

fields! {
    Membership { user, member }
    Standing { member: flat, role, restriction: flat }
    Reaction<'a> { emoji as "text", is_added as "added" = true }
    CallUpdate { call as "target", status, participants, seconds }
}

impl<'a> Fields<'a> for Restriction {
    fn write(&self, out: &mut Writer) {
        match self {
            Self::None => out,
            Self::Muted(until) => out.put("muted_until", until),
            Self::Banned(until) => out.put("banned_until", until),
        };
    }

    fn read(from: &mut Reader<'a>) -> Result<Self, Error> {
        match (from.get("muted_until")?, from.get("banned_until")?) {
            (None, None) => Ok(Self::None),
            (Some(until), None) => Ok(Self::Muted(until)),
            (None, Some(until)) => Ok(Self::Banned(until)),
            _ => Err(Error::must_be("muted_until", "left out if there is banned_until")),
        }
    }
}

pub(super) fn write(kind: EventKind, body: &[u8], out: &mut Writer) {
    if write_words(kind, body, out).is_none() {
        out.put("data", &Bytes::copy_from_slice(body));
    }
}

/// Returns `None` if no words stand for these bytes.
fn write_words(kind: EventKind, body: &[u8], out: &mut Writer) -> Option<()> {
    match (kind, body) {
        (EventKind::MESSAGE | EventKind::EDIT, _) => write_opaque(body, out),
        (EventKind::JOINED | EventKind::LEFT | EventKind::ACCEPTED, _) => {
            Membership::decode(body)?.write(out)
        }
        (EventKind::ROLE, _) => Standing::decode(body).filter(|it| it.encode() == body)?.write(out),
        (EventKind::CALL, _) => CallUpdate::decode(body).filter(|it| it.encode() == body)?.write(out),
        (EventKind::REACTION, _) => Reaction::decode(body).ok()?.write(out),
        (EventKind::PIN, [added @ (0 | 1)]) => _ = out.put("added", &(*added == 1)),
        (EventKind::SETTINGS, _) => {
            let changes = AttributesRef::decode(body).ok()?;
            settings::write(changes, out.key("settings"));
        }
        (EventKind::COMMIT, mut rest) => {
            out.put("key_epoch", &varint::decode(&mut rest).ok().filter(|_| rest.is_empty())?);
        }
        (EventKind::DELETE | EventKind::CLOSED | EventKind::DEVICES, []) => {}
        _ => return None,
    }
    Some(())
}

pub(super) fn read(kind: EventKind, from: &mut Reader<'_>) -> Result<Bytes, Error> {
    Ok(match kind {
        _ if from.value("data").is_some() => read_opaque(from)?,
        EventKind::JOINED | EventKind::LEFT | EventKind::ACCEPTED => Membership::read(from)?.encode(),
        EventKind::ROLE => Standing::read(from)?.encode(),
        EventKind::CALL => CallUpdate::read(from)?.encode(),
        EventKind::REACTION => Reaction::read(from)?.encode(),
        EventKind::PIN => vec![u8::from(from.or("added", true)?)].into(),
        EventKind::SETTINGS => {
            Bytes::copy_from_slice(from.get::<Attributes>("settings")?.as_ref().as_bytes())
        }
        EventKind::COMMIT => {
            let mut body = BytesMut::new();
            varint::encode(from.get("key_epoch")?, &mut body);
            body.freeze()
        }
        _ => read_opaque(from)?,
    })
}

/// Writes bytes that only clients understand. They are `text` unless escapes could more than double their length.
pub(super) fn write_opaque(body: &[u8], out: &mut Writer) {
    let is_plain = body.iter().all(|byte| *byte >= b' ' || b"\t\n\r".contains(byte));
    match str::from_utf8(body) {
        Ok(text) if is_plain => out.put("text", &text),
        _ => out.put("data", &Bytes::copy_from_slice(body)),
    };
}

pub(super) fn read_opaque(from: &mut Reader<'_>) -> Result<Bytes, Error> {
    match (from.get::<Option<&str>>("text")?, from.get::<Option<Bytes>>("data")?) {
        (Some(_), Some(_)) => Err(Error::must_be("data", "left out if there is a text")),
        (Some(text), None) => Ok(Bytes::copy_from_slice(text.as_bytes())),
        (None, data) => Ok(data.unwrap_or_default()),
    }
}
