//! Outputs of the client machine.

use core::fmt;
use std::sync::Arc;

use bytes::Bytes;
use throng_base::Instant;
use throng_wire::code::ClientRule;
use throng_wire::frame::{Answer, Progress, SyncEntry, UserPresence};
use throng_wire::{
    Cause, ChannelId, ClientMsgId, Code, DeviceId, Epoch, Event, MemberNo, RequestId, Seq, ServerTs, UserId,
};

use crate::endpoint::Endpoint;

/// An effect for the driver to carry out. Effects must be carried out in order.
#[derive(Clone, Debug, PartialEq)]
pub enum Output {
    /// Open a transport to this endpoint, then call `handle_connected` or `handle_disconnected`. At most one
    /// transport exists at a time, apart from that of [`Output::Second`].
    Connect {
        /// Server to connect to. Its scheme selects the transport.
        endpoint: Arc<Endpoint>,
    },
    /// There are bytes in `outgoing`. Write them, then call `sent`.
    Write,
    /// Write the remaining bytes of `outgoing`, then close the transport. Do not pass on any more of its bytes, and
    /// do not call `handle_disconnected`.
    Disconnect,
    /// An effect on the second transport. Only used with [`crate::Config::overlap`].
    Second(Second),
    /// Report this event to the application.
    Event(ClientEvent),
}

/// An effect on the second transport, which exists while the client moves to another server. Its inputs are the
/// methods with `second` in their names.
#[derive(Clone, Debug, PartialEq)]
pub enum Second {
    /// Open the transport, then call `handle_second_connected` or `handle_second_disconnected`.
    Connect {
        /// Server to connect to.
        endpoint: Arc<Endpoint>,
    },
    /// There are bytes in `second_outgoing`. Write them, then call `second_sent`.
    Write,
    /// Exchange the two transports: the second becomes that of the session. The machine has already exchanged
    /// `outgoing` and `second_outgoing`.
    Swap,
    /// Write these bytes, then close the transport. Do not pass on any more of its bytes, and do not call
    /// `handle_second_disconnected`.
    Disconnect {
        /// The rest of `second_outgoing`, followed by CLOSE if there was a session.
        last_bytes: Bytes,
    },
}

/// An event for the application.
#[derive(Clone, Debug, PartialEq)]
pub enum ClientEvent {
    /// A session is established. If there was no `Disconnected` before it, the client has moved to another server.
    Connected(Session),
    /// The session, or an attempt to establish one, has ended. The client tries again at `retry_at`.
    Disconnected {
        /// Why it ended.
        reason: Reason,
        /// When the client connects again.
        retry_at: Instant,
    },
    /// The server refused the token, and the client waits for `set_token` before it connects again. If another server
    /// refuses the token during a move, the current session continues, and this event is repeated when it ends.
    TokenRefused {
        /// Why the token was refused.
        code: Code,
        /// The cause and the remedy, in English. It is empty over polls, and after a refusal during a move.
        detail: String,
    },
    /// The session's token is about to expire, and the client has no other. Pass a new one to `set_token`, and the session
    /// continues without reconnecting. The event is repeated every few seconds until the server has accepted one.
    TokenExpiring {
        /// Time until the server closes the session.
        expires_in: core::time::Duration,
    },
    /// The session has a new token.
    TokenRenewed,
    /// The client has ended and will not connect again.
    Closed {
        /// Why it ended.
        reason: Reason,
    },
    /// A message is durable under its final number (contract C2).
    Acked {
        /// Channel that the message was sent to.
        channel: ChannelId,
        /// Id that [`crate::Client::publish`] returned.
        client_msg_id: ClientMsgId,
        /// Number of the message in the channel.
        seq: Seq,
        /// Server timestamp of the message.
        ts: ServerTs,
        /// True if an earlier attempt had already stored the message.
        duplicate: bool,
    },
    /// An answer to `repeat`, or a further answer to a send that was repeated after a time-out. If the first answer was
    /// [`ClientEvent::SendFailed`], the message is stored nevertheless (SPEC W-PUB-15).
    RepeatAcked {
        /// Channel that the message was sent to.
        channel: ChannelId,
        /// Id that [`crate::Client::publish`] returned.
        client_msg_id: ClientMsgId,
        /// Number of the message, which must be the same as in an earlier ACK.
        seq: Seq,
    },
    /// A send was permanently refused and removed from the outbox.
    SendFailed {
        /// Channel that the message was sent to.
        channel: ChannelId,
        /// Id that [`crate::Client::publish`] returned.
        client_msg_id: ClientMsgId,
        /// Why it was refused. After [`Code::UNKNOWN_OUTCOME`], the message may still be in the history.
        code: Code,
        /// A sentence that explains the refusal and its remedy (SPEC W-ERR-6).
        detail: String,
    },
    /// The next event of a subscribed channel.
    Delivered {
        /// Channel of the event.
        channel: ChannelId,
        /// The event itself.
        event: Event,
        /// Number of messages in the channel up to and including this event. Pass it to [`crate::Client::mark_read`].
        messages: u64,
        /// Whether a later event had erased the body before this client fetched it. The new body of an edited message
        /// follows with its newest edit.
        state: throng_wire::ContentState,
    },
    /// A subscription is active, for the first time or again after a reconnect.
    Subscribed {
        /// Subscribed channel.
        channel: ChannelId,
        /// Number of the newest event at this point.
        head: Seq,
        /// Number of messages in the channel up to `head`.
        messages: u64,
        /// The user's member number in the channel.
        member: MemberNo,
    },
    /// A subscription ended permanently.
    SubscriptionEnded {
        /// Channel of the subscription.
        channel: ChannelId,
        /// Why it ended.
        code: Code,
        /// A sentence that explains the cause and its remedy (SPEC W-ERR-6).
        detail: String,
    },
    /// The history cannot be continued from the cursor. Events before `floor` are no longer available, and the
    /// subscription continues at `floor`. If the epoch changed, this is a new history (contract C5).
    Reset {
        /// Channel of the subscription.
        channel: ChannelId,
        /// Epoch of the events that follow.
        epoch: Epoch,
        /// Number of the next event.
        floor: Seq,
        /// Number of the newest event.
        head: Seq,
    },
    /// The inbox cannot be continued from the cursor and starts over. Discard everything known about unread counts.
    InboxReset {
        /// Epoch of the inbox entries that follow.
        epoch: Epoch,
    },
    /// A channel of this user has new events, or a device of the user has read more of it or changed its flags.
    /// [`SyncEntry::unread`] is the new unread count. Entries may arrive out of order: keep the one with the highest
    /// `user_seq`.
    Inbox(SyncEntry),
    /// The server reported new events in a channel without a subscription. [`crate::Client::sync`] gets its unread
    /// count.
    Moved {
        /// Channel with new events.
        channel: ChannelId,
        /// Number of its newest event.
        head: Seq,
    },
    /// The server pushed an event against the rules. The client repairs this, so only tests and monitoring need it.
    Irregular {
        /// Subscribed channel.
        channel: ChannelId,
        /// Number of the event.
        seq: Seq,
        /// Which rule was broken.
        irregularity: Irregularity,
    },
    /// The next events of a subscribed channel are reactions, and this takes their place. The cursor was at `after`, and is
    /// now at `last`. See [`crate::Config::digests`].
    Digest(throng_wire::frame::Digest),
    /// The members who are typing in a subscribed channel have changed.
    Typing {
        /// Subscribed channel.
        channel: ChannelId,
        /// All members who are typing, in rising order. The user's own number may be among them.
        members: Vec<MemberNo>,
    },
    /// Members of a subscribed channel have received or read further. After subscribing to a direct channel or a group
    /// of up to 100 members, this reports all members. Marks never fall: keep the highest of each member.
    SeenBy {
        /// Subscribed channel.
        channel: ChannelId,
        /// Members with the newest events that each of them has received and read. The user's own number may be among
        /// them.
        marks: Vec<(MemberNo, Progress)>,
    },
    /// How many members of a subscribed channel have it open and have read it. See [`crate::Config::digests`].
    Audience(throng_wire::frame::Audience),
    /// A member has sent a signal to this device. It needs no subscription.
    Signal(throng_wire::frame::Signaled),
    /// The presence of a watched user, when it is first known and after each change. See [`crate::Client::watch`]. For
    /// a user who is online, `last_active_at` is the time of the report.
    Presence(UserPresence),
    /// The answer to a request.
    Answered {
        /// Id that [`crate::Client::request`] returned.
        request: RequestId,
        /// The answer, or why the request failed.
        result: Result<Answer, RequestError>,
    },
    /// A PONG arrived. This is only reported after the first call of [`crate::Client::ping`].
    Pong {
        /// Nonce of the newest PING that it answers.
        nonce: u64,
    },
    /// The server reported an error that affects the whole session. The session continues.
    ServerError {
        /// Code of the error.
        code: Code,
        /// Human-readable description.
        detail: String,
    },
}

/// A DELIVER that violates the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Irregularity {
    /// The event before it was neither pushed nor announced by LAGGED (SPEC W-SUB-1, W-LAG-1).
    AfterGap,
    /// It repeats the previous DELIVER (SPEC W-DEL-2).
    Repeated,
    /// It has a lower number than an earlier DELIVER (SPEC W-DEL-2).
    Late,
}

/// Details of a session, from WELCOME.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    /// Name of the server.
    pub server: String,
    /// The authenticated user.
    pub user: UserId,
    /// The authenticated device.
    pub device: DeviceId,
    /// Size limit for message bodies, in bytes.
    pub body_max: usize,
    /// Number of frames per second that the server accepts from the session in the long run, if it has a limit.
    pub rate_max: Option<u32>,
    /// Current history epoch.
    pub epoch: Epoch,
    /// Server time when the session started, in Unix milliseconds.
    pub time_ms: u64,
}

/// Why a request failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RequestError {
    /// The server refused the request permanently. The text says what was wrong, and what to change (SPEC W-ERR-6).
    #[error("refused: {0}: {1}")]
    Refused(Code, String),
    /// No final answer arrived before the deadline.
    #[error("no answer in time")]
    Timeout,
    /// The client was closed before the answer arrived.
    #[error("the client is closed")]
    Closed,
}

impl From<Cause> for RequestError {
    fn from(cause: Cause) -> Self {
        Self::Refused(cause.code(), cause.sentence().into())
    }
}

/// Why a session, or an attempt to establish one, ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The transport failed, with the driver's description.
    Transport(String),
    /// WELCOME did not arrive in time.
    ConnectTimeout,
    /// The server was silent for too long and did not answer a PING.
    Silent,
    /// The server closed the session with a code.
    Closed {
        /// Code from CLOSE.
        code: Code,
        /// The action that the server requests.
        rule: ClientRule,
        /// Human-readable description.
        text: String,
    },
    /// The server refused the WebSocket upgrade with this HTTP status, or 0 if its reply was invalid.
    Upgrade(u16),
    /// The server violated the protocol.
    Protocol(String),
    /// The server asked the client to move to another server, and the client does so.
    GoAway,
    /// The application has paused the client, which connects again only after [`crate::Client::resume`].
    Paused,
    /// The application closed the client.
    Local,
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Transport(text) => write!(f, "transport failed: {text}"),
            Self::ConnectTimeout => f.write_str("the handshake timed out"),
            Self::Silent => f.write_str("server stopped responding"),
            Self::Closed { code, text, .. } if text.is_empty() => write!(f, "closed by server: {code}"),
            Self::Closed { code, text, .. } => write!(f, "closed by server: {code} ({text})"),
            Self::Upgrade(status) => write!(f, "WebSocket upgrade refused: status {status}"),
            Self::Protocol(text) => write!(f, "server violated the protocol: {text}"),
            Self::GoAway => f.write_str("server asked the client to move to another server"),
            Self::Paused => f.write_str("paused by the application"),
            Self::Local => f.write_str("closed by the application"),
        }
    }
}
