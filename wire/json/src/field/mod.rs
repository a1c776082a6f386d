//! The values of fields: numbers, ids, texts, words and lists.

pub(crate) mod object;

use serde_json::Value;
use throng_wire::attributes::File;
use throng_wire::code::{CODES, ClientRule};
use throng_wire::frame::*;
use throng_wire::kinds::KINDS;
use throng_wire::*;

use crate::Error;
use crate::field::object::{Fields, Reader, Writer};
use crate::limits::EXACT_MAX;

/// The value of one field.
pub(crate) trait Field<'a>: Sized {
    fn write(&self, out: &mut Writer);

    /// `name` is the field's name in errors.
    fn read(value: &'a Value, name: &str) -> Result<Self, Error>;

    /// Whether the field is left out.
    fn is_absent(&self) -> bool {
        false
    }

    /// The value of a field that is left out; `None` if that is a mistake.
    fn absent() -> Option<Self> {
        None
    }
}

/// Reads a whole number that a varint can hold. A larger one than [`EXACT_MAX`] must be a string, because its sender may
/// have rounded it otherwise.
pub(crate) fn number(value: &Value) -> Option<u64> {
    match value {
        Value::String(digits) if digits.bytes().all(|digit| digit.is_ascii_digit()) => {
            digits.parse().ok().filter(|number| *number <= varint::MAX)
        }
        _ => value.as_u64().filter(|number| *number <= EXACT_MAX),
    }
}

/// Reads a number up to `max`.
fn number_to(max: u64, value: &Value, name: &str) -> Result<u64, Error> {
    let hint = if max > EXACT_MAX { ", as a string from 2^53 on" } else { "" };
    let wrong = || Error::must_be(name, &format!("a whole number from 0 to {max}{hint}"));
    number(value).filter(|number| *number <= max).ok_or_else(wrong)
}

/// Derives [`Field`] from how to write a value and how to read one.
macro_rules! simple {
    ($($type:ty: |$this:ident, $out:ident| $write:expr, |$value:ident, $name:ident| $read:expr;)*) => {$(
        impl<'a> $crate::field::Field<'a> for $type {
            fn write(&self, $out: &mut $crate::field::object::Writer) {
                let $this = self;
                $write
            }

            fn read($value: &'a serde_json::Value, $name: &str) -> Result<Self, $crate::Error> {
                $read
            }
        }
    )*};
}
pub(crate) use simple;

simple! {
    u64: |number, out| if *number > EXACT_MAX { out.text(&number.to_string()) } else { out.raw(number) },
        |value, name| number_to(varint::MAX, value, name);
    u32: |number, out| out.raw(number), |value, name| Ok(number_to(u32::MAX.into(), value, name)? as u32);
    u16: |number, out| out.raw(number), |value, name| Ok(number_to(u16::MAX.into(), value, name)? as u16);
    u8: |number, out| out.raw(number), |value, name| Ok(number_to(u8::MAX.into(), value, name)? as u8);
    ServerTs: |ts, out| out.raw(ts), |value, name| number_to((1 << 48) - 1, value, name).map(ServerTs);
    bool: |flag, out| out.raw(flag), |value, name| value.as_bool().ok_or_else(|| Error::must_be(name, "true or false"));
    &'a str: |text, out| out.text(text), |value, name| value.as_str().ok_or_else(|| Error::must_be(name, "a string"));
    Box<str>: |text, out| out.text(text), |value, name| <&str>::read(value, name).map(Box::from);
}

simple! {
    KeyPackage: |package, out| Field::write(&package.data, out), |value, name| Field::read(value, name).map(|data| Self { data });
    Segment: |segment, out| Field::write(&segment.data, out), |value, name| Field::read(value, name).map(|data| Self { data });
}

/// A time in a request, which a client may have given in the wrong unit (SPEC W-JSON-9).
pub(crate) struct GivenTime(pub(crate) ServerTs);

simple! {
    GivenTime: |time, out| Field::write(&time.0, out), |value, name| {
        let time = ServerTs::checked(name, Field::read(value, name)?);
        time.map(Self).map_err(|wrong| Error::new(Code::LIMIT, wrong.to_string()))
    };
}

macro_rules! numbers {
    ($($type:ident)*) => {
        simple! { $($type: |number, out| Field::write(&number.0, out), |value, name| Field::read(value, name).map($type);)* }
    };
}
numbers!(Seq UserSeq Epoch RequestId ClientMsgId MemberNo);

// Those of a later version have no name, and are written as numbers.
simple! {
    EventKind: |kind, out| match kind.rules() {
        Some(rules) => out.text(rules.name),
        None => out.raw(kind.0),
    }, |value, name| {
        let named = KINDS.iter().find(|rules| *value == rules.name).map(|rules| rules.kind);
        let kind = named.or_else(|| u8::read(value, name).ok().map(Self));
        kind.ok_or_else(|| Error::must_be(name, "one of: message, edit, delete, reaction, pin"))
    };
    Code: |code, out| match code.info() {
        Some(info) => out.text(info.label),
        None => out.raw(code.0),
    }, |value, name| {
        let named = CODES.iter().find(|info| *value == info.label).map(|info| info.code);
        let code = named.or_else(|| Field::read(value, name).ok().map(Self));
        code.ok_or_else(|| Error::must_be(name, "the label of a code, such as normal"))
    };
}

macro_rules! ids {
    ($($type:ident $digits:literal)*) => {
        simple! { $($type: |id, out| out.raw(format_args!("\"{id}\"")), |value, name| {
            let id = value.as_str().and_then(|text| text.parse().ok());
            id.ok_or_else(|| Error::must_be(name, concat!($digits, " hexadecimal digits in lower case")))
        };)* }
    };
}
ids!(ChannelId 32 UserId 32 BlobId 32 DeviceId 16);

/// Derives [`Field`] for enums that are written as words.
macro_rules! words {
    ($($type:ident { $($variant:ident $word:literal),* })*) => {
        simple! { $($type: |word, out| out.text(match word { $($type::$variant => $word,)* }), |value, name| {
            match value.as_str() {
                $(Some($word) => Ok($type::$variant),)*
                _ => Err(Error::must_be(name, &format!("one of: {}", [$($word),*].join(", ")))),
            }
        };)* }
    };
}

words! {
    ChannelClass { Direct "direct", Group "group", Open "open" }
    Role { Reader "reader", Member "member", Admin "admin", Owner "owner" }
    MemberList { Present "present", Banned "banned", All "all" }
    PresenceStatus { Unknown "unknown", Online "online", Offline "offline" }
    CallAction { Start "start", Join "join", Leave "leave" }
    CallStatus { Ongoing "ongoing", Ended "ended", Missed "missed", Declined "declined", Lost "lost" }
    NotifyLevel { All "all", Mentions "mentions", None "none", Every "every" }
    OwnReaction { None "none", Added "added", Removed "removed" }
    ContentState { Sent "sent", Edited "edited", Erased "erased" }
    ClientRule { Retry "retry", Resume "resume", Reauthenticate "reauthenticate", GiveUp "give up" }
}

/// Derives [`Field`] for values that are nested objects.
macro_rules! objects {
    ($($type:ty),*) => {
        simple! { $($type: |object, out| out.object(|out| Fields::write(object, out)), |value, name| {
            let mut from = Reader::of(value, name, Epoch(0))?;
            let object = Fields::read(&mut from)?;
            from.finish().map(|()| object)
        };)* }
    };
}
objects!(Origin, Event, EventChange, ReactionCount, SyncEntry, Member, Mention, UserPresence, Tally, File);
objects!((MemberNo, Progress), (PresenceStatus, ServerTs), ReadCount, Participant, EnrolledDevice, KeyHolder);

impl<'a, T: Field<'a>> Field<'a> for Option<T> {
    fn write(&self, out: &mut Writer) {
        self.iter().for_each(|value| value.write(out));
    }

    fn read(value: &'a Value, name: &str) -> Result<Self, Error> {
        T::read(value, name).map(Some)
    }

    fn is_absent(&self) -> bool {
        self.is_none()
    }

    fn absent() -> Option<Self> {
        Some(None)
    }
}

impl<'a, T: Field<'a>> Field<'a> for Vec<T> {
    fn write(&self, out: &mut Writer) {
        out.raw('[');
        for item in self {
            out.separate();
            item.write(out);
        }
        out.raw(']');
    }

    fn read(value: &'a Value, name: &str) -> Result<Self, Error> {
        let items = value.as_array().ok_or_else(|| Error::must_be(name, "a list"))?;
        items.iter().map(|item| T::read(item, name)).collect()
    }

    fn absent() -> Option<Self> {
        Some(Vec::new())
    }
}
