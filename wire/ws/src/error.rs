//! Errors in a peer's bytes that end the connection.

/// A violation of RFC 6455 or of one of our limits. [`Self::close_code`] maps it to a close code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.reason())]
pub enum ProtocolError {
    /// RSV1, RSV2 or RSV3 is set although no extension was negotiated (§5.2).
    ReservedBit,
    /// Opcodes 3–7 and 11–15 are reserved (§5.2).
    ReservedOpcode,
    /// A client's frame is not masked (§5.1).
    Unmasked,
    /// A server's frame is masked (§5.1).
    Masked,
    /// A control frame without FIN (§5.5).
    FragmentedControl,
    /// A control frame above 125 bytes (§5.5).
    OversizedControl,
    /// A length in more bytes than it needs, or with its top bit set (§5.2).
    BadLength,
    /// A continuation without a message to continue (§5.4).
    UnexpectedContinuation,
    /// A new message before the end of the previous one (§5.4).
    ExpectedContinuation,
    /// A close frame with one byte of payload (§5.5.1).
    TruncatedCloseCode,
    /// A close code that must not be sent (§7.4).
    BadCloseCode(u16),
    /// Text or a close reason is not UTF-8 (§8.1).
    BadUtf8,
    /// The message is above the limit. This is detected in the header, before any payload is accepted.
    TooLarge,
    /// The message has too many empty fragments.
    EmptyFragments,
}

impl ProtocolError {
    /// Returns the close code for the peer (§7.4.1).
    pub fn close_code(self) -> u16 {
        match self {
            Self::BadUtf8 => 1007,
            Self::EmptyFragments => 1008,
            Self::TooLarge => 1009,
            Self::ReservedBit
            | Self::ReservedOpcode
            | Self::Unmasked
            | Self::Masked
            | Self::FragmentedControl
            | Self::OversizedControl
            | Self::BadLength
            | Self::UnexpectedContinuation
            | Self::ExpectedContinuation
            | Self::TruncatedCloseCode
            | Self::BadCloseCode(_) => 1002,
        }
    }

    /// Returns the reason for the close frame, as text.
    pub fn reason(self) -> &'static str {
        match self {
            Self::ReservedBit => "reserved bit set",
            Self::ReservedOpcode => "reserved opcode",
            Self::Unmasked => "client frame is not masked",
            Self::Masked => "server frame is masked",
            Self::FragmentedControl => "control frame is fragmented",
            Self::OversizedControl => "control frame above 125 bytes",
            Self::BadLength => "length not in its shortest form",
            Self::UnexpectedContinuation => "continuation without a message",
            Self::ExpectedContinuation => "new message before the last one ended",
            Self::TruncatedCloseCode => "close code of one byte",
            Self::BadCloseCode(_) => "invalid close code",
            Self::BadUtf8 => "not UTF-8",
            Self::TooLarge => "message too large",
            Self::EmptyFragments => "too many empty fragments",
        }
    }
}
