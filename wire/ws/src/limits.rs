//! Limits of the WebSocket layer and how they were derived.

/// Longest payload of a control frame (RFC 6455 §5.5).
pub const CONTROL_PAYLOAD_MAX: usize = 125;

/// Longest frame header, in bytes: 2, 8 for the extended length, and 4 for the mask (RFC 6455 §5.2).
pub const HEADER_MAX: usize = 2 + 8 + 4;

/// Maximum number of bytes that a caller has to keep for an incomplete header or control frame. A control frame has no
/// extended length, so its header has at most 6 bytes.
pub const TAIL_MAX: usize = 2 + 4 + CONTROL_PAYLOAD_MAX;

/// Longest reason in a close frame: the payload without the code.
pub const CLOSE_REASON_MAX: usize = CONTROL_PAYLOAD_MAX - 2;

/// Longest HTTP head in a handshake, including its empty line: the same as nginx's default, four lines of 8 KiB. Single
/// sign-on may set cookies of 9 KB and more.
pub const HEAD_MAX: usize = 32 * 1024;

/// Maximum number of empty fragments in a message, not counting the last. Other fragments are limited by the size of
/// the message, but a flood of empty ones would cost the receiver more than the sender.
pub const EMPTY_FRAGMENTS_MAX: u8 = 32;

/// Maximum number of header fields in a handshake. A browser sends about 20, and each proxy adds some.
pub const HEADER_FIELDS_MAX: usize = 128;

const _: () = assert!(TAIL_MAX > HEADER_MAX, "an incomplete header fits the tail");
