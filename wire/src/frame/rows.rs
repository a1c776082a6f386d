//! The types and functions that are derived from the rows of the table of requests.

use bytes::{Bytes, BytesMut};

use super::fields::{Counter, Reader};
use super::{Answer, Fetch, Freshness, History, Op, Publish, Published};
use crate::allowance::{Price, writes};
use crate::code::Code;
use crate::error::DecodeError;
use crate::ids::ChannelId;

/// The first number that no frame of a client has.
pub(super) const INTERNAL: u8 = 0x80;

/// A request, and the type of its answer.
pub trait Ask: Into<Op> {
    /// A `Result` if the request has a cursor, which may no longer be valid.
    type Answer: Expected;
}

/// The answer to some requests.
pub trait Expected: Sized + Send + 'static {
    /// Whether the answer is of this type.
    fn is(answer: &Answer) -> bool;

    /// `None` if the answer is of another type, which is a bug of its sender.
    fn take(answer: Answer) -> Option<Self>;
}

impl<A: Expected, B: Expected> Expected for Result<A, B> {
    fn is(answer: &Answer) -> bool {
        A::is(answer) || B::is(answer)
    }

    fn take(answer: Answer) -> Option<Self> {
        if A::is(&answer) { A::take(answer).map(Ok) } else { B::take(answer).map(Err) }
    }
}

/// Who may send a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Callers {
    /// Clients in a frame, and services such as the one for HTTP.
    Anyone,
    /// Clients only, because the gateway needs their session for it.
    Sessions,
    /// Gateways and services.
    Servers,
    /// Gateways only, for one of their sessions.
    Gateways,
}

impl Callers {
    /// Whether the request is a frame.
    pub const fn has_clients(self) -> bool {
        matches!(self, Self::Anyone | Self::Sessions)
    }

    /// Whether the request can be made without a session.
    pub fn has_services(self) -> bool {
        matches!(self, Self::Anyone | Self::Servers)
    }
}

/// How a shard handles a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpKind {
    /// It is answered from applied state.
    Read,
    /// It goes through the log.
    Command,
}

/// The properties of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpInfo {
    /// The type of its frame, or a number from 0x80 on.
    pub number: u8,
    /// Its name in SPEC.md, if it is a frame.
    pub name: &'static str,
    pub callers: Callers,
    pub kind: OpKind,
    pub price: Price,
    /// The most bytes that lists and texts take in the frame that answers it; `usize::MAX` if they may fill the frame.
    pub answer_bytes: usize,
}

/// PUBLISH has no row, because it has no request id and its own code everywhere.
pub(super) const PUBLISH: OpInfo = OpInfo {
    number: 0x03,
    name: "PUBLISH",
    callers: Callers::Servers,
    kind: OpKind::Command,
    price: Publish::PRICE,
    answer_bytes: 0,
};

impl Publish<'_> {
    /// The row of an event has about 100 bytes in addition to its content.
    pub const PRICE: Price = writes(1).storing(100);
}

impl From<Publish<'_>> for Op {
    fn from(Publish { channel, client_msg_id, attempt, kind, attributes, body }: Publish<'_>) -> Self {
        let attributes = attributes.into();
        let body = Bytes::copy_from_slice(body);
        Self::Publish { channel, client_msg_id, attempt, kind, attributes, body }
    }
}

impl Ask for Publish<'_> {
    type Answer = Published;
}

/// Derives [`Op`]. The shard is that of the caller, or of the slot or id in the named field.
macro_rules! requests {
    (@slot $request:ident $caller:ident caller) => {{ let _ = $request; $caller.slot() }};
    (@slot $request:ident $caller:ident slot) => { $request.slot };
    (@slot $request:ident $caller:ident $field:ident) => { $request.$field.slot() };
    ($($number:literal $name:ident $text:literal $callers:ident $shard:tt $kind:ident $price:expr, $answer:ty, $bytes:expr;)*) => {
        /// Any request.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Op {
            /// A [`Publish`] that owns its content.
            Publish {
                channel: $crate::ChannelId,
                client_msg_id: $crate::ClientMsgId,
                attempt: $crate::Attempt,
                kind: $crate::EventKind,
                attributes: $crate::Attributes,
                body: bytes::Bytes,
            },
            $($name($name),)*
        }

        $(
            impl From<$name> for Op {
                fn from(request: $name) -> Self { Self::$name(request) }
            }

            impl Ask for $name {
                type Answer = $answer;
            }

            impl $name {
                const INFO: OpInfo = OpInfo {
                    number: $number,
                    name: $text,
                    callers: Callers::$callers,
                    kind: OpKind::$kind,
                    price: $price,
                    answer_bytes: $bytes,
                };
            }

            const _: () = assert!(Callers::$callers.has_clients() == ($number < rows::INTERNAL));
            const _: () = assert!(Callers::$callers.has_clients() == ($price.units > 0));
        )*

        impl Op {
            /// All rows.
            pub const ALL: &[OpInfo] = &[$($name::INFO,)*];

            /// The row of this request.
            pub fn info(&self) -> &'static OpInfo {
                match self { Self::Publish { .. } => &rows::PUBLISH, $(Self::$name(_) => &$name::INFO,)* }
            }

            /// The slot that determines the shard.
            pub fn slot(&self, caller: &$crate::UserId) -> $crate::Slot {
                match self {
                    Self::Publish { channel, .. } => channel.slot(),
                    $(Self::$name(request) => requests!(@slot request caller $shard),)*
                }
            }

            /// Whether an answer has the type that belongs to this request.
            pub fn expects(&self, answer: &Answer) -> bool {
                match self {
                    Self::Publish { .. } => Published::is(answer),
                    $(Self::$name(_) => <$answer>::is(answer),)*
                }
            }

            pub(crate) fn flags(&self) -> u8 {
                match self { Self::Publish { .. } => 0, $(Self::$name(request) => layout::Layout::flags(request),)* }
            }

            /// Writes the fields, except for those of a send, which travels in its own form.
            pub(crate) fn write(&self, out: &mut impl fields::Writer) {
                match self { Self::Publish { .. } => {} $(Self::$name(request) => layout::Layout::write(request, out),)* }
            }

            /// The decoder of a number.
            pub(crate) fn reader(number: u8) -> Option<codec::Decoder<Self>> {
                match number {
                    $($number => Some(|flags, fields| codec::read(flags, fields).map(Self::$name)),)*
                    _ => None,
                }
            }
        }
    };
}
pub(super) use requests;

/// Derives [`Answer`].
macro_rules! answers {
    ($($number:literal $name:ident $text:literal;)*) => {
        /// The result of any successful request.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Answer { $($name($name),)* }

        $(
            impl From<$name> for Answer {
                fn from(answer: $name) -> Self { Self::$name(answer) }
            }

            impl Expected for $name {
                fn is(answer: &Answer) -> bool { matches!(answer, Answer::$name(_)) }

                fn take(answer: Answer) -> Option<Self> {
                    if let Answer::$name(answer) = answer { Some(answer) } else { None }
                }
            }
        )*

        impl Answer {
            pub(super) const ALL: &[(u8, &str)] = &[$(($number, $text),)*];

            /// Its number, and its name in SPEC.md if it is a frame.
            pub(crate) fn id(&self) -> (u8, &'static str) {
                match self { $(Self::$name(_) => ($number, $text),)* }
            }

            pub(crate) fn flags(&self) -> u8 {
                match self { $(Self::$name(answer) => layout::Layout::flags(answer),)* }
            }

            pub(crate) fn write(&self, out: &mut impl fields::Writer) {
                match self { $(Self::$name(answer) => layout::Layout::write(answer, out),)* }
            }

            /// The decoder of a number.
            pub(crate) fn reader(number: u8) -> Option<codec::Decoder<Self>> {
                match number {
                    $($number => Some(|flags, fields| codec::read(flags, fields).map(Self::$name)),)*
                    _ => None,
                }
            }
        }
    };
}
pub(super) use answers;

impl Op {
    /// Checks the limits that a decoder checks, for a request that was not decoded from a frame.
    ///
    /// # Errors
    /// The code that such a frame would get.
    pub fn check(&self) -> Result<(), Code> {
        let Some(read) = Self::reader(self.info().number) else { return Ok(()) };
        let mut fields = BytesMut::new();
        self.write(&mut fields);
        read(self.flags(), Reader::new(&fields)).map(drop).map_err(DecodeError::code)
    }

    /// The channel of a read that states how fresh its answer must be (contract C6), and that freshness.
    pub fn freshness(&self) -> Option<(ChannelId, Freshness)> {
        match *self {
            Self::Fetch(Fetch { channel, freshness, .. })
            | Self::History(History { channel, freshness, .. }) => Some((channel, freshness)),
            _ => None,
        }
    }

    /// The size of its fields between nodes, in bytes; for a send, the size of its content.
    pub fn size(&self) -> usize {
        match self {
            Self::Publish { attributes, body, .. } => attributes.as_ref().as_bytes().len() + body.len(),
            _ => Counter::of(|out| self.write(out)),
        }
    }
}

impl Answer {
    /// The size of its fields, in bytes.
    pub fn size(&self) -> usize {
        Counter::of(|out| self.write(out))
    }
}
