//! The frame types that are neither a request with an id nor its answer, one row each. A test compares the table in
//! SPEC.md with [`frame_types`].

use super::codec::{FrameType, read};
use super::fields::{Reader, Writer};
use super::layout::Layout;
use super::rows::INTERNAL;
use super::*;
use crate::error::DecodeError;
use crate::ids::RequestId;

/// Who sends a frame type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Sender {
    /// Clients only.
    Client,
    /// Servers only.
    Server,
    Both,
}

macro_rules! frames {
    ($($number:literal $variant:ident $name:literal $sender:ident $type:ty;)*) => {
        /// Any frame.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Frame<'a> {
            /// A request whose [`Callers`] include clients.
            Request(RequestId, Op),
            /// The answer to such a request, unless it is ERROR or RESET; see [`Frame::answer`].
            Answer(RequestId, Answer),
            $($variant($type),)*
        }

        const OTHER_TYPES: &[FrameType] = &[$(FrameType { number: $number, name: $name, sender: Sender::$sender },)*];

        impl<'a> Frame<'a> {
            fn frame_type(&self) -> FrameType {
                match self {
                    Self::Request(_, op) => request_type(op.info()),
                    Self::Answer(_, answer) => answer_type(&answer.id()),
                    $(Self::$variant(_) => FrameType { number: $number, name: $name, sender: Sender::$sender },)*
                }
            }

            pub(super) fn flags(&self) -> u8 {
                match self {
                    Self::Request(_, op) => op.flags(),
                    Self::Answer(_, answer) => answer.flags(),
                    $(Self::$variant(frame) => Layout::flags(frame),)*
                }
            }

            pub(super) fn write(&self, out: &mut impl Writer) {
                match self {
                    Self::Request(request, op) => { request.write(out); op.write(out) }
                    Self::Answer(request, answer) => { request.write(out); answer.write(out) }
                    $(Self::$variant(frame) => Layout::write(frame, out),)*
                }
            }

            pub(super) fn read(type_: u8, flags: u8, fields: Reader<'a>) -> Result<Option<Self>, DecodeError> {
                match type_ {
                    $($number => Ok(Some(Self::$variant(read(flags, fields)?))),)*
                    INTERNAL.. => Ok(None),
                    _ => Self::read_numbered(type_, flags, fields),
                }
            }
        }
    };
}

frames! {
    0x01 Hello          "HELLO"           Client  Hello<'a>;
    0x02 Auth           "AUTH"            Client  Auth<'a>;
    0x03 Publish        "PUBLISH"         Client  Publish<'a>;
    0x04 Unsubscribe    "UNSUBSCRIBE"     Client  Unsubscribe;
    0x05 Read           "READ"            Client  Read;
    0x06 Typing         "TYPING"          Client  Typing;
    0x08 Ping           "PING"            Both    Ping;
    0x09 Pong           "PONG"            Both    Pong;
    0x0a Close          "CLOSE"           Both    Close<'a>;
    0x18 Presence       "PRESENCE"        Client  Presence;
    0x21 Renew          "RENEW"           Client  Renew<'a>;
    0x40 Welcome        "WELCOME"         Server  Welcome<'a>;
    0x41 Ack            "ACK"             Server  Ack;
    0x42 Error          "ERROR"           Server  ErrorFrame<'a>;
    0x43 Deliver        "DELIVER"         Server  Deliver<'a>;
    0x44 Lagged         "LAGGED"          Server  Lagged;
    0x45 Reset          "RESET"           Server  Reset;
    0x46 Goaway         "GOAWAY"          Server  Goaway<'a>;
    0x47 ReadUpdate     "READ_UPDATE"     Server  ReadUpdate;
    0x48 TypingUpdate   "TYPING_UPDATE"   Server  TypingUpdate;
    0x49 Expiring       "EXPIRING"        Server  Expiring;
    0x4a Digest         "DIGEST"          Server  Digest;
    0x4b Audience       "AUDIENCE"        Server  Audience;
    0x4c Signaled       "SIGNALED"        Server  Signaled;
    0x58 PresenceUpdate "PRESENCE_UPDATE" Server  PresenceUpdate;
    0x5e SeenBy         "SEEN_BY"         Server  SeenBy;
    0x61 Renewed        "RENEWED"         Server  Renewed;
}

/// Numbers reserved for features that this version does not have. Like any unknown type, they are skipped or, in the
/// request range, refused.
pub const RESERVED_TYPES: &[FrameType] = &[FrameType { number: 0x7b, name: "JSON", sender: Sender::Both }];

/// All frame types of this version, by number.
pub fn frame_types() -> Vec<FrameType> {
    let numbered = Op::ALL.iter().map(request_type).chain(Answer::ALL.iter().map(answer_type));
    let mut types: Vec<_> =
        numbered.filter(|row| row.number < INTERNAL).chain(OTHER_TYPES.iter().copied()).collect();
    types.sort_by_key(|row| row.number);
    types
}

fn request_type(&OpInfo { number, name, .. }: &OpInfo) -> FrameType {
    FrameType { number, name, sender: Sender::Client }
}

fn answer_type(&(number, name): &(u8, &'static str)) -> FrameType {
    FrameType { number, name, sender: Sender::Server }
}

impl Frame<'_> {
    /// The frame that carries the answer to a client's request.
    pub fn answer(request: RequestId, answer: Answer) -> Self {
        match answer {
            Answer::ResetChannel(reset) => Self::Reset(Reset::Channel(request, reset)),
            Answer::ResetInbox(reset) => Self::Reset(Reset::Inbox(request, reset)),
            answer => Self::Answer(request, answer),
        }
    }

    /// The type's number.
    pub fn type_number(&self) -> u8 {
        self.frame_type().number
    }

    /// The type's name in SPEC.md.
    pub fn type_name(&self) -> &'static str {
        self.frame_type().name
    }

    /// Who may send the frame. A frame from the wrong side is answered with `PROTOCOL` (SPEC W-TYPE-4).
    pub fn sender(&self) -> Sender {
        self.frame_type().sender
    }

    /// The request id of a request (SPEC W-TYPE-2).
    pub fn request(&self) -> Option<RequestId> {
        match self {
            Self::Request(request, _) | Self::Presence(Presence { request, .. }) => Some(*request),
            Self::Renew(renew) => Some(renew.request),
            _ => None,
        }
    }

    fn read_numbered(type_: u8, flags: u8, mut fields: Reader<'_>) -> Result<Option<Self>, DecodeError> {
        Ok(match (Op::reader(type_), Answer::reader(type_)) {
            (Some(read), _) => Some(Self::Request(fields.request()?, read(flags, fields)?)),
            (_, Some(read)) => Some(Self::Answer(fields.request()?, read(flags, fields)?)),
            (None, None) => None,
        })
    }
}
