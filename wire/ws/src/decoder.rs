//! Decoding of frames.

use core::ops::Range;

use crate::limits::{CONTROL_PAYLOAD_MAX, EMPTY_FRAGMENTS_MAX};
use crate::utf8::Utf8;
use crate::{Opcode, ProtocolError, apply_mask, close};

/// The side that the decoder is on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Reads a client's masked frames.
    Server,
    /// Reads a server's unmasked frames.
    Client,
}

/// Limits on what a peer may send. They are passed to every call, so that a million decoders can share one copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Longest message in bytes, including all its fragments. The number of fragments is not limited.
    pub message_max: u32,
}

impl Limits {
    /// Allows messages of up to `message_max` bytes.
    pub const fn new(message_max: u32) -> Self {
        Self { message_max }
    }
}

/// The kind of message that a piece belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    /// UTF-8, validated up to this piece.
    Text,
    /// Binary data.
    Binary,
}

/// A decoded item. Ranges refer to the input, which is unmasked in place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item {
    /// A piece of a message: the part of the current frame that is in the input. Text may be split inside a character.
    Data {
        /// The kind of message.
        kind: Kind,
        /// The piece. It is empty only if its frame is.
        payload: Range<usize>,
        /// Whether this piece completes the message.
        end: bool,
    },
    /// A ping. Answer it with a pong that has the same payload (§5.5.2).
    Ping(Range<usize>),
    /// A pong, which may be unsolicited.
    Pong(Range<usize>),
    /// The peer's last frame. Answer it once, then close the connection (§5.5.1). Later input is ignored.
    Close {
        /// The close code, if there is one. Only codes that may be sent are accepted.
        code: Option<u16>,
        /// The reason, which is valid UTF-8.
        reason: Range<usize>,
    },
}

/// Decodes a peer's bytes into [`Item`]s and unmasks them in place.
///
/// ```text
///            data header, ≥ 1 byte or empty             last byte of a frame with FIN
///  Idle ────────────────────────────────► InFrame ──────────────────────────────────► Idle
///   │ ▲                                      │  ▲
///   │ └──────── ping, pong ─────┐            ▼  │ continuation header
///   │                           └──── BetweenFrames (same controls)
///   └── close (from Idle or BetweenFrames) ──► Closed
/// ```
///
/// The state is InFrame if `remaining` > 0, and BetweenFrames if only `IN_MESSAGE` is set.
#[derive(Clone, Debug)]
pub struct Decoder {
    /// Key of the current data frame, rotated to its next byte.
    key: [u8; 4],
    /// Payload bytes of the current data frame that have not arrived yet.
    remaining: u32,
    /// Length of the current message so far, according to its frame headers. Invariant: ≤ `message_max` of the limits.
    message_len: u32,
    /// Number of empty frames in the current message so far.
    empty: u8,
    /// UTF-8 state of the current text message.
    utf8: Utf8,
    flags: u8,
}

const _: () = assert!(size_of::<Decoder>() == 16, "every session holds one");

/// Frames must be masked (the role is `Server`).
const MASKED: u8 = 1;
/// The current frame is the last of its message.
const FIN: u8 = 2;
/// A message has started and not ended.
const IN_MESSAGE: u8 = 4;
/// That message is text.
const TEXT: u8 = 8;
/// A close frame has arrived.
const CLOSED: u8 = 16;

/// A frame header that has passed all checks that do not depend on the decoder's state.
struct Head {
    fin: bool,
    opcode: Opcode,
    /// Payload length. For data frames, it has not been compared with the limits yet.
    payload_len: u64,
    key: [u8; 4],
    /// Offset of the payload; `None` if the key is incomplete.
    payload_at: Option<usize>,
}

impl Decoder {
    /// Creates a decoder for a connection after its handshake.
    pub fn new(role: Role) -> Self {
        let flags = match role {
            Role::Server => MASKED,
            Role::Client => 0,
        };
        Self { key: [0; 4], remaining: 0, message_len: 0, empty: 0, utf8: Utf8::default(), flags }
    }

    /// Returns whether the peer has sent its close frame. Everything after it must be ignored (§5.5.1).
    pub fn is_closed(&self) -> bool {
        self.flags & CLOSED != 0
    }

    /// Decodes the next item at the front of `input` and returns it with the number of bytes used. Returns `None` if
    /// `input` does not contain a complete header, a complete control frame or, after a data header, at least one byte
    /// of payload. In that case, call it again with the same bytes followed by more. At most
    /// [`crate::limits::TAIL_MAX`] bytes are ever left over.
    ///
    /// # Errors
    /// The peer violated the protocol or a limit: send the error's close code and close the connection. Invalid text
    /// fails at its first invalid byte, and a message that is too large fails at its header.
    pub fn decode(
        &mut self,
        input: &mut [u8],
        limits: &Limits,
    ) -> Result<Option<(usize, Item)>, ProtocolError> {
        if self.is_closed() {
            return Ok(None);
        }
        if self.remaining > 0 {
            return if input.is_empty() { Ok(None) } else { self.piece(input, 0).map(Some) };
        }
        let Some(head) = self.parse_head(input)? else { return Ok(None) };
        if head.opcode.is_control() {
            return self.control(input, &head);
        }
        self.check_data(&head, limits)?;
        match head.payload_at {
            Some(at) if head.payload_len == 0 || input.len() > at => {
                self.begin_frame(&head);
                self.piece(input, at).map(Some)
            }
            _ => Ok(None),
        }
    }

    /// Parses a header, which may lack its masking key. Returns `None` if the length is incomplete.
    fn parse_head(&self, input: &[u8]) -> Result<Option<Head>, ProtocolError> {
        let &[first, second, ref rest @ ..] = input else { return Ok(None) };
        if first & 0x70 != 0 {
            return Err(ProtocolError::ReservedBit);
        }
        let opcode = Opcode::from_u8(first & 0x0f).ok_or(ProtocolError::ReservedOpcode)?;
        let fin = first & 0x80 != 0;
        let masked = second & 0x80 != 0;
        match (masked, self.flags & MASKED != 0) {
            (false, true) => return Err(ProtocolError::Unmasked),
            (true, false) => return Err(ProtocolError::Masked),
            _ => {}
        }
        let short_len = second & 0x7f;
        if opcode.is_control() {
            if !fin {
                return Err(ProtocolError::FragmentedControl);
            }
            if usize::from(short_len) > CONTROL_PAYLOAD_MAX {
                return Err(ProtocolError::OversizedControl);
            }
        }
        let Some((payload_len, length_bytes)) = parse_len(short_len, rest)? else { return Ok(None) };
        let key_at = 2 + length_bytes;
        let (key, payload_at) = match input.get(key_at..).and_then(|rest| rest.first_chunk::<4>()) {
            _ if !masked => ([0; 4], Some(key_at)),
            Some(key) => (*key, Some(key_at + 4)),
            None => ([0; 4], None),
        };
        Ok(Some(Head { fin, opcode, payload_len, key, payload_at }))
    }

    /// Checks the rules for data frames that depend on the current message, before any payload is used.
    fn check_data(&self, head: &Head, limits: &Limits) -> Result<(), ProtocolError> {
        let continues = head.opcode == Opcode::Continuation;
        match (continues, self.flags & IN_MESSAGE != 0) {
            (true, false) => return Err(ProtocolError::UnexpectedContinuation),
            (false, true) => return Err(ProtocolError::ExpectedContinuation),
            _ => {}
        }
        let before = if continues { self.message_len } else { 0 };
        if head.payload_len > u64::from(limits.message_max.saturating_sub(before)) {
            return Err(ProtocolError::TooLarge);
        }
        if continues && head.payload_len == 0 && !head.fin && self.empty >= EMPTY_FRAGMENTS_MAX {
            return Err(ProtocolError::EmptyFragments);
        }
        Ok(())
    }

    /// Starts a data frame that has passed [`Self::check_data`].
    fn begin_frame(&mut self, head: &Head) {
        let payload_len = u32::try_from(head.payload_len).expect("checked against message_max, a u32");
        if head.opcode != Opcode::Continuation {
            self.message_len = 0;
            self.empty = 0;
            self.utf8 = Utf8::default();
            self.flags &= !TEXT;
            self.flags |= IN_MESSAGE | if head.opcode == Opcode::Text { TEXT } else { 0 };
        }
        self.flags = if head.fin { self.flags | FIN } else { self.flags & !FIN };
        self.message_len += payload_len;
        self.empty = self.empty.saturating_add(u8::from(payload_len == 0));
        self.remaining = payload_len;
        self.key = head.key;
    }

    /// Returns the part of the current data frame that is in `input`, starting at `at`.
    fn piece(&mut self, input: &mut [u8], at: usize) -> Result<(usize, Item), ProtocolError> {
        assert!(self.flags & IN_MESSAGE != 0);
        let len = (input.len() - at).min(self.remaining as usize);
        let payload = at..at + len;
        if self.flags & MASKED != 0 {
            self.key = apply_mask(&mut input[payload.clone()], self.key);
        }
        self.remaining -= len as u32;
        let end = self.remaining == 0 && self.flags & FIN != 0;
        let kind = if self.flags & TEXT != 0 { Kind::Text } else { Kind::Binary };
        if kind == Kind::Text {
            self.utf8 = self.utf8.feed(&input[payload.clone()]).ok_or(ProtocolError::BadUtf8)?;
            if end && self.utf8 != Utf8::Boundary {
                return Err(ProtocolError::BadUtf8);
            }
        }
        if end {
            self.flags &= !IN_MESSAGE;
        }
        Ok((payload.end, Item::Data { kind, payload, end }))
    }

    /// Returns a control frame once it is complete.
    fn control(&mut self, input: &mut [u8], head: &Head) -> Result<Option<(usize, Item)>, ProtocolError> {
        let Some(at) = head.payload_at else { return Ok(None) };
        let payload = at..at + head.payload_len as usize;
        if input.len() < payload.end {
            return Ok(None);
        }
        if self.flags & MASKED != 0 {
            let _ = apply_mask(&mut input[payload.clone()], head.key);
        }
        let consumed = payload.end;
        let item = match head.opcode {
            Opcode::Ping => Item::Ping(payload),
            Opcode::Pong => Item::Pong(payload),
            _ => {
                let code = close::parse(&input[payload.clone()])?;
                self.flags |= CLOSED;
                Item::Close { code, reason: payload.start + code.map_or(0, |_| 2)..payload.end }
            }
        };
        Ok(Some((consumed, item)))
    }
}

/// Returns the payload length and the number of extra bytes that encode it; `None` if they are incomplete (§5.2).
fn parse_len(short_len: u8, rest: &[u8]) -> Result<Option<(u64, usize)>, ProtocolError> {
    let (len, bytes, least) = match short_len {
        126 => match rest.first_chunk::<2>() {
            Some(len) => (u64::from(u16::from_be_bytes(*len)), 2, 126),
            None => return Ok(None),
        },
        127 => match rest.first_chunk::<8>() {
            Some(len) => (u64::from_be_bytes(*len), 8, 1 << 16),
            None => return Ok(None),
        },
        len => (u64::from(len), 0, 0),
    };
    // The length must be in its shortest form, and the most significant bit must be 0.
    if len < least || len >> 63 != 0 {
        return Err(ProtocolError::BadLength);
    }
    Ok(Some((len, bytes)))
}
