//! Decoding errors.

use crate::code::Code;

/// Why bytes could not be decoded. The sender is always at fault, and receives [`DecodeError::code`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    /// A field extends beyond the end of its frame (SPEC W-FIELD-1).
    #[error("a field reaches beyond the end of the frame")]
    Truncated,
    /// A frame shorter than its type and flags (SPEC W-FRAME-2).
    #[error("a frame without type and flags")]
    ShortFrame,
    /// Type 0, which is never assigned (SPEC W-FRAME-3).
    #[error("frame type 0")]
    TypeZero,
    /// A frame above the frame limit (SPEC W-FRAME-4).
    #[error("a frame of {length} bytes is above the limit")]
    FrameTooLarge {
        /// The value of the length field.
        length: u64,
    },
    /// A varint that takes more bytes than necessary (SPEC W-VAR-2).
    #[error("a varint is not in its shortest form")]
    NotShortest,
    /// A flag that the frame type does not have (SPEC W-FRAME-6).
    #[error("unknown flags {0:#04x}")]
    BadFlags(u8),
    /// The value of a field is out of range; the name is the one in SPEC.md (SPEC W-FIELD-2).
    #[error("field {0} is out of range")]
    BadValue(&'static str),
    /// A list, text or count exceeds this limit; the name is the one in SPEC.md (SPEC W-FIELD-4).
    #[error("field {0} is outside its limit of {1}; stay within it, or use several requests")]
    OverLimit(&'static str, usize),
    /// A text field is not UTF-8 (SPEC W-FIELD-3).
    #[error("a text field is not UTF-8")]
    BadUtf8,
    /// A peer frame's protobuf message is malformed.
    #[error("a malformed protobuf message")]
    Protobuf,
    /// A peer message has a variant that only newer programs know. The receiver answers or skips the message and keeps
    /// the link open.
    #[error("field {0} holds a variant that this program does not know")]
    Unknown(&'static str),
}

impl DecodeError {
    /// The code to send in ERROR or CLOSE. All callers derive it here.
    pub fn code(self) -> Code {
        match self {
            Self::Truncated
            | Self::ShortFrame
            | Self::TypeZero
            | Self::NotShortest
            | Self::BadFlags(_)
            | Self::BadValue(_)
            | Self::Protobuf => Code::PROTOCOL,
            Self::Unknown(_) => Code::UNSUPPORTED,
            Self::FrameTooLarge { .. } => Code::FRAME_TOO_LARGE,
            Self::OverLimit(..) => Code::LIMIT,
            Self::BadUtf8 => Code::BAD_UTF8,
        }
    }
}
