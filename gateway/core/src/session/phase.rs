//! The life of a session.
//!
//! ```text
//!            upgrade          HELLO       AUTH              token good                shard agrees
//!  connect ─► Upgrade ─► Hello ─────► Auth ──► Verifying ────────────► Registering ────────────► Open
//!                │          │           │          │                        │                     │
//!                └──────────┴───────────┴──────────┴────── any close ───────┴─────────────────────┴─► Closing ─► gone
//! ```
//!
//! A QUIC stream starts in `Hello`. [`react`] alone decides how a session reacts to a frame or a deadline.
//! `tests/table.rs` prints its complete table.

use throng_wire::frame::Frame;
use throng_wire::{Code, frame};

/// The phase of a session's life.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Waiting for the HTTP upgrade (WebSocket only).
    Upgrade,
    /// Waiting for HELLO.
    Hello,
    /// Waiting for AUTH.
    Auth,
    /// Waiting for the driver to verify the token.
    Verifying,
    /// Waiting for the user's shard, which knows whether the token was revoked.
    Registering,
    /// Authenticated.
    Open,
    /// CLOSE is queued and input is ignored.
    Closing,
}

/// An event in a session's life.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    /// HELLO arrived.
    Hello,
    /// AUTH arrived.
    Auth,
    /// A request, PUBLISH, READ or UNSUBSCRIBE arrived.
    Operation,
    /// PING or PONG arrived.
    Liveness,
    /// CLOSE arrived.
    Close,
    /// A frame that only servers may send arrived.
    WrongSide,
    /// A frame of an unknown type arrived.
    Unknown,
    /// A request of an unknown type arrived.
    UnknownRequest,
    /// The driver has verified the token.
    Verified,
    /// The user's shard has registered the session.
    Registered,
    /// The deadline of the phase has passed. In `Open` it is the token's expiry.
    Deadline,
    /// Nothing has arrived for longer than the heartbeat interval allows.
    Silence,
    /// Nothing has arrived for another interval after the client was sent a ping.
    NoAnswer,
    /// The gateway is draining.
    Drain,
}

/// The reaction of a session to an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Handle the input and change to this phase.
    Go(Phase),
    /// Handle the input and stay in the phase.
    Stay,
    /// Ignore the input.
    Skip,
    /// Answer with ERROR.
    Refuse(Code),
    /// Close the session with this code.
    Close(Code),
    /// Drop the transport.
    Cut,
}

/// Returns the reaction to an input in a phase. This is the complete transition table.
pub const fn react(phase: Phase, input: Input) -> Step {
    use Input as I;
    use Phase as P;
    match (phase, input) {
        (P::Closing, I::Deadline) => Step::Cut,
        (P::Closing, _) => Step::Skip,
        (_, I::Close) => Step::Close(Code::NORMAL),
        (_, I::WrongSide) => Step::Close(Code::PROTOCOL), // SPEC W-TYPE-4
        (_, I::Unknown) => Step::Skip,                    // SPEC W-TYPE-3

        (P::Upgrade | P::Hello | P::Auth | P::Verifying, I::Deadline) => Step::Close(Code::HANDSHAKE_TIMEOUT),
        (P::Registering, I::Deadline) => Step::Close(Code::UNAVAILABLE), // SPEC W-AUTH-5
        (P::Upgrade | P::Hello | P::Auth | P::Verifying | P::Registering, I::Drain) => {
            Step::Close(Code::GOING_AWAY)
        }
        (P::Upgrade | P::Hello | P::Auth | P::Verifying | P::Registering, I::Silence | I::NoAnswer) => {
            Step::Skip
        }
        (
            P::Upgrade | P::Hello | P::Auth | P::Verifying | P::Registering,
            I::Operation | I::Liveness | I::UnknownRequest,
        ) => Step::Close(Code::AUTH_REQUIRED),

        (P::Hello, I::Hello) => Step::Go(P::Auth),
        (P::Auth, I::Auth) => Step::Go(P::Verifying),
        (P::Verifying, I::Verified) => Step::Go(P::Registering),
        (P::Registering, I::Registered) => Step::Go(P::Open),
        (P::Verifying | P::Registering | P::Open, I::Auth) => Step::Close(Code::ALREADY_AUTHENTICATED),
        (_, I::Hello | I::Auth) => Step::Close(Code::PROTOCOL),
        (_, I::Verified | I::Registered) => Step::Skip,

        (P::Open, I::Operation | I::Liveness | I::Silence | I::Drain) => Step::Stay,
        (P::Open, I::UnknownRequest) => Step::Refuse(Code::UNSUPPORTED), // SPEC W-TYPE-3
        (P::Open, I::Deadline) => Step::Close(Code::TOKEN_EXPIRED),
        (P::Open, I::NoAnswer) => Step::Close(Code::HEARTBEAT_TIMEOUT), // SPEC W-HB-2
    }
}

impl Input {
    /// All inputs, in the order of the table.
    pub const ALL: [Self; 14] = [
        Self::Hello,
        Self::Auth,
        Self::Operation,
        Self::Liveness,
        Self::Close,
        Self::WrongSide,
        Self::Unknown,
        Self::UnknownRequest,
        Self::Verified,
        Self::Registered,
        Self::Deadline,
        Self::Silence,
        Self::NoAnswer,
        Self::Drain,
    ];

    /// Returns the input that a known frame stands for.
    pub fn of(frame: &Frame<'_>) -> Self {
        match frame {
            Frame::Hello(_) => Self::Hello,
            Frame::Auth(_) => Self::Auth,
            Frame::Ping(_) | Frame::Pong(_) => Self::Liveness,
            Frame::Close(_) => Self::Close,
            _ if frame.sender() == frame::Sender::Server => Self::WrongSide,
            _ => Self::Operation,
        }
    }

    /// Returns the input that an unknown frame stands for.
    pub fn of_unknown(unknown: &frame::Unknown) -> Self {
        if unknown.request.is_some() { Self::UnknownRequest } else { Self::Unknown }
    }
}

impl Phase {
    /// All phases, in the order of the table.
    pub const ALL: [Self; 7] = [
        Self::Upgrade,
        Self::Hello,
        Self::Auth,
        Self::Verifying,
        Self::Registering,
        Self::Open,
        Self::Closing,
    ];
}
