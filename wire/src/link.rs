//! Messages between gateways and routers, and among routers. Within a process they are passed through a queue; between
//! processes they travel as [`crate::peer`] frames.
//!
//! ```text
//!  gateway ── ToRouter ──► router (one link per gateway and node; batched)
//!  gateway ◄─ ToGateway ── router (in shard order: replies, deliveries, hints)
//! ```

use core::net::SocketAddr;

use crate::allowance::Limit;
use crate::cause::Cause;
use crate::code::Code;
use crate::discovery::GatewayReport;
use crate::event::Event;
pub use crate::frame::{Answer, Op, PeopleList, SessionRef};
use crate::frame::{Audience, Progress, Signaled, SyncEntry, UserPresence};
pub use crate::ids::GatewayId;
use crate::ids::*;
use crate::push::{PushNotice, PushReport};
use crate::revocation::Revocation;
use crate::timing::Timing;

/// Gateway to router.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ToRouter {
    /// An operation of an authenticated user; answered by exactly one [`ToGateway::Reply`] unless the link breaks.
    Request(Request),
    /// The gateway has no more sessions subscribed to the channel.
    Unsubscribe { channel: ChannelId },
    /// A session ended; sent to the shard of its user.
    Unregister {
        tenant: Tenant,
        user: UserId,
        session: SessionRef,
        /// Whether the user ended it, by CLOSE or a logout. Otherwise the user is likely to return soon.
        is_final: bool,
    },
    /// The sender is not a gateway, but a process that offers to send this node's push notifications.
    PushOffer,
    /// The outcome of a [`ToGateway::Push`].
    Push { report: PushReport },
    /// A user is typing in a channel, or has stopped. The router ignores users who are not members.
    Typing {
        tenant: Tenant,
        user: UserId,
        channel: ChannelId,
        /// Whether the user has stopped without sending a message.
        has_stopped: bool,
    },
    /// The gateway's sessions watch these users; answered by [`ToGateway::Presence`] for those whose shard this node
    /// leads. The gateway has checked the permissions ([`Op::Watch`]).
    Presence {
        /// The users' tenant.
        tenant: Tenant,
        /// The users, at most [`crate::limits::PEER_PRESENCES_MAX`].
        users: Vec<UserId>,
    },
    /// Gateways that name the same process pass changes of presence on to each other, so only one of them needs them. That
    /// one gets [`ToGateway::SharedPresence`]. A node of version 0.1 skips this, and sends the changes to each.
    SharePresence {
        /// The id of the process's first loop.
        process: GatewayId,
    },
    /// Answers [`ToGateway::Audience`] with the number of users who have the channel open at this gateway.
    Audience { channel: ChannelId, online: u32 },
    /// Renews the lease of a gateway process. One loop sends it for the whole process.
    Report {
        /// `None` from a process that accepts no sessions.
        report: Option<Box<GatewayReport>>,
        /// Whether to answer with [`ToGateway::Gateways`].
        wants_list: bool,
    },
    /// A message that only newer programs know. A request is answered with [`Code::UNSUPPORTED`]; a notice is skipped.
    Unknown {
        /// The request's id; 0 for a notice.
        id: u64,
    },
}

impl ToRouter {
    /// Whether this is a message from a client to a channel.
    pub fn is_send(&self) -> bool {
        matches!(self, Self::Request(Request { op: Op::Publish { .. }, .. }))
    }
}

/// One operation, authenticated by the gateway.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// Drawn by the gateway, unique on its link and never 0. The reply echoes it.
    pub id: u64,
    pub tenant: Tenant,
    /// The requesting user.
    pub user: UserId,
    /// The requesting device.
    pub device: DeviceId,
    /// Whether users whom the operation adds to a channel are only invited (SPEC W-CON-1).
    pub needs_consent: bool,
    /// Whether a backend acts for the user.
    pub is_of_backend: bool,
    /// The factor of the user's budgets, if an administrator has granted larger ones.
    pub grant: Option<core::num::NonZeroU8>,
    /// The operation.
    pub op: Op,
}

/// Router to gateway. Messages about a channel are in the order of the shard's events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ToGateway {
    /// The answer to a request.
    Reply(Reply),
    /// How long the messages whose replies follow have spent at this node.
    Timing(Timing),
    /// An event of a channel to which this gateway is subscribed. For [`crate::EventKind::LEFT`], the gateway drops the named
    /// user's sessions from its list *before* it distributes the event (contract C7).
    Deliver {
        channel: ChannelId,
        /// The event, including its origin.
        event: Event,
        /// The sender; only this user's own sessions receive the origin.
        sender: UserId,
    },
    /// Some deliveries of this channel were dropped. Its sessions receive LAGGED.
    Lagged { channel: ChannelId, head: Seq },
    /// The channel has a new event that not all members may read. Its sessions receive LAGGED, and fetch the event (SPEC
    /// W-SET-9).
    Withheld {
        channel: ChannelId,
        /// The number of the event.
        seq: Seq,
    },
    /// The next delivery is a reaction in a large channel, and leaves this number of its emoji. Without this message, it is
    /// not summarised.
    Counted { channel: ChannelId, seq: Seq, count: u32 },
    /// Asks for [`ToRouter::Audience`]. If the summary `is_news`, it goes to the subscribers.
    Audience { summary: Audience, is_news: bool },
    /// An inbox row of a registered user moved.
    Hint {
        session: SessionRef,
        channel: ChannelId,
        head: Seq,
        /// The row's position in the inbox.
        user_seq: UserSeq,
    },
    /// A device of a registered user has read a channel, or changed its flags.
    ReadUpdate {
        session: SessionRef,
        /// The channel's row in the inbox.
        entry: SyncEntry,
    },
    /// The members who are typing in a channel to which this gateway is subscribed.
    Typing {
        channel: ChannelId,
        /// By rising member number, at most [`crate::limits::TYPING_MEMBERS_MAX`].
        members: Vec<(UserId, MemberNo)>,
    },
    /// Members of a channel to which this gateway is subscribed have received or read further.
    SeenBy {
        channel: ChannelId,
        /// How far they have got, at most [`crate::limits::READERS_MAX`].
        marks: Vec<(UserId, (MemberNo, Progress))>,
    },
    /// The presence of users, whether sessions of this gateway watch them or not.
    Presence {
        /// The users' tenant.
        tenant: Tenant,
        /// The users, at most [`crate::limits::PEER_PRESENCES_MAX`].
        users: Vec<UserPresence>,
    },
    /// Changes of presence for all gateways of a process ([`ToRouter::SharePresence`]).
    SharedPresence {
        /// The users' tenant.
        tenant: Tenant,
        /// The users, at most [`crate::limits::PEER_PRESENCES_MAX`].
        users: Vec<UserPresence>,
    },
    /// The link that carried [`ToGateway::SharedPresence`] has ended, so all gateways of the process may have missed changes.
    PresenceGap,
    /// A registered user has chosen whether others see what the user reads. If not, the session does not see it of
    /// them.
    ReadsHidden {
        session: SessionRef,
        /// Whether it is hidden.
        is_hidden: bool,
    },
    /// All who have blocked a registered user. The session sees neither their presence, nor their typing or marks.
    Blockers {
        session: SessionRef,
        /// At most [`crate::limits::BLOCKERS_MAX`] users, who need not be on its watch list.
        users: Vec<UserId>,
    },
    /// Tokens of a registered user were revoked. If the session has one of them, it ends.
    LoggedOut {
        session: SessionRef,
        /// The tokens.
        revocation: Revocation,
    },
    /// A session of another device has taken the place of a registered one, which ends (SPEC W-AUTH-6).
    Evicted { session: SessionRef },
    /// A signal for a registered session. It may be dropped.
    Signal { session: SessionRef, signal: Signaled },
    /// Work for the process whose [`ToRouter::PushOffer`] this node has taken. It ends with the link.
    Push { notice: PushNotice },
    /// Leaders of shards. Sent on connect and after every change.
    Leads {
        /// Shard, the leader known to this node (`None` if unknown), and the term.
        shards: Vec<(ShardId, Option<NodeId>, u64)>,
    },
    /// The nodes of the cluster. Sent on connect and after every change; a gateway keeps a link to each node.
    Nodes {
        /// Node and peer address, at most [`crate::limits::PEER_NODES_MAX`].
        nodes: Vec<(NodeId, SocketAddr)>,
    },
    /// The gateways that have a lease at this node.
    Gateways {
        /// At most [`crate::limits::GATEWAYS_MAX`].
        gateways: Vec<GatewayReport>,
    },
    /// A message that only newer programs know. It is counted and skipped.
    Unknown,
}

/// The answer to a [`Request`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// From the request.
    pub id: u64,
    /// The result of the request.
    pub result: Result<Answer, Refusal>,
}

/// Why a request failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub code: Code,
    /// Delay before a retry, milliseconds.
    pub retry_after_ms: u32,
    /// With [`Code::UNAVAILABLE`]: the node that leads the shard. If present, nothing was proposed here.
    pub leader: Option<NodeId>,
    /// With [`Code::RATE_LIMITED`]: the limit that was reached.
    pub limit: Option<Limit>,
    /// The exact cause, if the code has several.
    pub cause: Option<Cause>,
}

impl From<Cause> for Refusal {
    fn from(cause: Cause) -> Self {
        Self { cause: Some(cause), ..Self::new(cause.code(), 0) }
    }
}

impl Refusal {
    /// A refusal that names no leader, limit or cause.
    pub const fn new(code: Code, retry_after_ms: u32) -> Self {
        Self { code, retry_after_ms, leader: None, limit: None, cause: None }
    }

    /// RATE_LIMITED, with the time until the limit lets the request pass.
    pub fn over(limit: Limit, wait: core::time::Duration) -> Self {
        let retry_after_ms = u32::try_from(wait.as_nanos().div_ceil(1_000_000)).unwrap_or(u32::MAX);
        Self { limit: Some(limit), ..Self::new(Code::RATE_LIMITED, retry_after_ms) }
    }
}
