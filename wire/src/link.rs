//! Messages between gateways and routers, and among routers. Within a process they are passed through a queue; between
//! processes they travel as [`crate::peer`] frames.
//!
//! ```text
//!  gateway ── ToRouter ──► router (one link per gateway and node; batched)
//!  gateway ◄─ ToGateway ── router (in shard order: replies, deliveries, hints)
//! ```

use core::net::SocketAddr;

use bytes::Bytes;

use crate::attempt::Attempt;
use crate::attributes::Attributes;
use crate::change::EventChange;
use crate::code::Code;
use crate::event::{Event, EventKind};
use crate::frame::{
    ChannelClass, FlagChange, Freshness, Mark, Measure, Member, MemberList, Mention, Progress, Selection,
    SyncEntry, UserPresence,
};
use crate::ids::*;
use crate::push::PushSubscription;
use crate::revocation::Revocation;
use crate::timing::Timing;

/// Identifies a session at its gateway: the loop's index and the slab key. Opaque to the router.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SessionRef(pub u64);

/// Identifies one gateway loop in the cluster. The number is drawn at random when the loop starts, so a restarted
/// gateway has a new one. Each gateway loop has its own links.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct GatewayId(pub u64);

/// Gateway to router.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ToRouter {
    /// An operation of an authenticated user; answered by exactly one [`ToGateway::Reply`] unless the link breaks.
    Request(Request),
    /// The gateway has no more sessions subscribed to the channel.
    Unsubscribe {
        /// The channel.
        channel: ChannelId,
    },
    /// A session ended; sent to the shard of its user.
    Unregister {
        /// The user's tenant.
        tenant: Tenant,
        /// The user.
        user: UserId,
        /// The session.
        session: SessionRef,
        /// Whether the user ended it, by CLOSE or a logout. Otherwise the user is likely to return soon.
        is_final: bool,
    },
    /// A user is typing in a channel, or has stopped. The router ignores users who are not members.
    Typing {
        /// The user's tenant.
        tenant: Tenant,
        /// The user.
        user: UserId,
        /// The channel.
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
    /// The tenant of the user.
    pub tenant: Tenant,
    /// The requesting user.
    pub user: UserId,
    /// The requesting device.
    pub device: DeviceId,
    /// Whether users whom the operation adds to a channel are only invited (SPEC W-CON-1).
    pub needs_consent: bool,
    /// The operation.
    pub op: Op,
}

/// A list of other people that a user keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PeopleList {
    /// Chats that these people begin are accepted at once.
    Contacts,
    /// Chats that these people begin are never shown.
    Blocked,
}

/// Operations. `Sync`, `Inbox`, `Mentions`, `Read`, `Flag`, `Watch`, `Register`, `CheckToken`, `LogOut`, `Push`,
/// `Quiet`, `HideReads`, `SetListed`, `People` and `Requests` go to the shard of the user, `Reader` and `HidePresence` to
/// that of the user they name, and all others to that of the channel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op {
    /// PUBLISH.
    Publish {
        /// The target channel.
        channel: ChannelId,
        /// The id that the client gave the send.
        client_msg_id: ClientMsgId,
        /// How this attempt relates to the device's other sends.
        attempt: Attempt,
        /// The kind of event.
        kind: EventKind,
        /// The part of the content that servers may read.
        attributes: Attributes,
        /// The content.
        body: Bytes,
    },
    /// CREATE, and OPEN with class `Direct`.
    Create {
        /// The id of the channel.
        channel: ChannelId,
        /// The class.
        class: ChannelClass,
        /// The first members, without the requesting user.
        members: Vec<UserId>,
    },
    /// JOIN; `user` is never nil here.
    Join {
        /// The channel.
        channel: ChannelId,
        /// The user to add.
        user: UserId,
    },
    /// LEAVE; `user` is never nil here.
    Leave {
        /// The channel.
        channel: ChannelId,
        /// The user to remove.
        user: UserId,
    },
    /// MEMBERS.
    Members {
        /// The channel.
        channel: ChannelId,
        /// Cursor.
        after: MemberNo,
        /// Maximum number of members.
        limit: u16,
        /// Which users to list.
        list: MemberList,
    },
    /// DESCRIBE.
    Describe {
        /// The channel.
        channel: ChannelId,
    },
    /// CONFIGURE.
    Configure {
        /// The channel.
        channel: ChannelId,
        /// The changes, in the form of [`crate::Setting::write_all`].
        changes: Attributes,
    },
    /// MODERATE; `user` is never nil here.
    Moderate {
        /// The channel.
        channel: ChannelId,
        /// The user to change.
        user: UserId,
        /// The change.
        measure: Measure,
    },
    /// FETCH.
    Fetch {
        /// The channel.
        channel: ChannelId,
        /// Cursor.
        after: Seq,
        /// Epoch of the cursor.
        epoch: Epoch,
        /// Maximum number of events.
        limit: u16,
        /// How fresh the answer must be.
        freshness: Freshness,
        /// Whether to return messages as they are now.
        is_current: bool,
    },
    /// LIST.
    List {
        /// The channel.
        channel: ChannelId,
        /// Which events.
        selection: Selection,
        /// Maximum number of events.
        limit: u16,
    },
    /// SUBSCRIBE: check the user's permission and subscribe this gateway to the channel.
    Subscribe {
        /// The channel.
        channel: ChannelId,
        /// Cursor.
        after: Seq,
        /// Epoch of the cursor.
        epoch: Epoch,
    },
    /// SYNC.
    Sync {
        /// Inbox cursor.
        after: UserSeq,
        /// Epoch of the cursor.
        epoch: Epoch,
        /// Maximum number of entries.
        limit: u16,
    },
    /// List the user's channels by their newest event, newest first. Answered by [`Answer::Synced`].
    Inbox {
        /// Return rows whose newest event arrived before this position of the inbox.
        before: UserSeq,
        /// Maximum number of entries.
        limit: u16,
    },
    /// MENTIONS.
    Mentions {
        /// Return mentions with lower numbers; 0 to begin with the newest.
        before: u64,
        /// Maximum number of mentions.
        limit: u16,
    },
    /// The members of a channel whose marks are shown (SPEC W-SEEN-1), for requests without a session.
    Readers {
        /// The channel.
        channel: ChannelId,
    },
    /// How far another member has read a channel, for requests without a session. The gateway has checked that the
    /// requesting user is a member.
    Reader {
        /// The member.
        user: UserId,
        /// The channel.
        channel: ChannelId,
    },
    /// READ.
    Read {
        /// The channel.
        channel: ChannelId,
        /// How far the user has read.
        mark: Mark,
        /// Whether the events have only arrived on the device.
        is_arrival: bool,
    },
    /// FLAG.
    Flag {
        /// The channel.
        channel: ChannelId,
        /// What to change.
        change: FlagChange,
    },
    /// PRESENCE: which of these users the requesting user may watch.
    Watch {
        /// The users, at most [`crate::limits::WATCHED_USERS_MAX`].
        users: Vec<UserId>,
    },
    /// ONLINE: which of these users are online.
    Online {
        /// The channel of which the requesting user and the others are members.
        channel: ChannelId,
        /// The users, at most [`crate::limits::ONLINE_USERS_MAX`].
        users: Vec<UserId>,
    },
    /// Register a session for hints and logouts, and its user as online. Sent for a new session, and again after a
    /// broken link or a leader change. A revoked token is TOKEN_INVALID, and a user with too many sessions LIMIT.
    Register {
        /// The session.
        session: SessionRef,
        /// Whether the user appears offline to others while this session exists.
        is_invisible: bool,
        /// When the session's token was issued, Unix seconds.
        issued_s: u32,
    },
    /// Check the token of a request without a session. The answer is [`Answer::Flagged`], or TOKEN_INVALID if the token
    /// was revoked.
    CheckToken {
        /// When the token was issued, Unix seconds.
        issued_s: u32,
    },
    /// Revoke tokens of the user. Their sessions and the push subscriptions of their devices end.
    LogOut {
        /// The tokens.
        revocation: Revocation,
        /// Longest time for which one of these tokens is still valid, seconds.
        tokens_s: u32,
    },
    /// Set where the requesting device gets push notifications.
    Push {
        /// The subscription; `None` to get no more notifications.
        subscription: Option<PushSubscription>,
        /// When the token of the request was issued, Unix seconds.
        issued_s: u32,
    },
    /// Send the user no push notifications before a time. The answer is [`Answer::Flagged`].
    Quiet {
        /// The end of the quiet time; 0 ends it at once.
        until: ServerTs,
    },
    /// Choose whether others see what the user reads, and the user what others read.
    HideReads {
        /// Whether to hide it.
        is_hidden: bool,
    },
    /// Hide the requesting user from the watch lists of a blocked user, or end that. The answer is [`Answer::Blocked`].
    HidePresence {
        /// The blocked user.
        user: UserId,
        /// Whether the requesting user is hidden.
        is_hidden: bool,
    },
    /// Add someone to a list of the user, or remove them. The answer is [`Answer::Flagged`].
    SetListed {
        /// The list to change.
        list: PeopleList,
        /// The other user.
        user: UserId,
        /// Whether to add or to remove.
        is_listed: bool,
    },
    /// Read a list of the user. The answer is [`Answer::People`].
    People {
        /// The list to read.
        list: PeopleList,
    },
    /// List the user's open requests, newest first. The answer is [`Answer::Synced`].
    Requests,
    /// Block a user in the direct channel with the requesting user, or lift the block.
    Block {
        /// The direct channel. It need not exist yet.
        channel: ChannelId,
        /// The user to block.
        user: UserId,
        /// Whether to block the user or to lift the block.
        is_blocked: bool,
    },
}

/// Router to gateway. Messages about a channel are in the order of the shard's events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ToGateway {
    /// The answer to a request.
    Reply(Reply),
    /// How long the messages whose replies follow have spent at this node.
    Timing(Timing),
    /// An event of a channel to which this gateway is subscribed. For [`EventKind::LEFT`], the gateway drops the named
    /// user's sessions from its list *before* it distributes the event (contract C7).
    Deliver {
        /// The channel.
        channel: ChannelId,
        /// The event, including its origin.
        event: Event,
        /// The sender; only this user's own sessions receive the origin.
        sender: UserId,
    },
    /// Some deliveries of this channel were dropped. Its sessions receive LAGGED.
    Lagged {
        /// The channel.
        channel: ChannelId,
        /// Its head.
        head: Seq,
    },
    /// The channel has a new event that not all members may read. Its sessions receive LAGGED, and fetch the event (SPEC
    /// W-SET-9).
    Withheld {
        /// The channel.
        channel: ChannelId,
        /// The number of the event.
        seq: Seq,
    },
    /// An inbox row of a registered user moved.
    Hint {
        /// The session.
        session: SessionRef,
        /// The channel.
        channel: ChannelId,
        /// Its head.
        head: Seq,
        /// The row's position in the inbox.
        user_seq: UserSeq,
    },
    /// A device of a registered user has read a channel, or changed its flags.
    ReadUpdate {
        /// The session.
        session: SessionRef,
        /// The channel's row in the inbox.
        entry: SyncEntry,
    },
    /// The members who are typing in a channel to which this gateway is subscribed.
    Typing {
        /// The channel.
        channel: ChannelId,
        /// By rising member number, at most [`crate::limits::TYPING_MEMBERS_MAX`].
        members: Vec<(UserId, MemberNo)>,
    },
    /// Members of a channel to which this gateway is subscribed have received or read further.
    SeenBy {
        /// The channel.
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
    /// A registered user has chosen whether others see what the user reads. If not, the session does not see it of
    /// them.
    ReadsHidden {
        /// The session.
        session: SessionRef,
        /// Whether it is hidden.
        is_hidden: bool,
    },
    /// All who have blocked a registered user. The session sees neither their presence, nor their typing or marks.
    Blockers {
        /// The session.
        session: SessionRef,
        /// At most [`crate::limits::BLOCKERS_MAX`] users, who need not be on its watch list.
        users: Vec<UserId>,
    },
    /// Tokens of a registered user were revoked. If the session has one of them, it ends.
    LoggedOut {
        /// The session.
        session: SessionRef,
        /// The tokens.
        revocation: Revocation,
    },
    /// A session of another device has taken the place of a registered one, which ends (SPEC W-AUTH-6).
    Evicted {
        /// The session.
        session: SessionRef,
    },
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
    /// The code.
    pub code: Code,
    /// Delay before a retry, milliseconds.
    pub retry_after_ms: u32,
    /// With [`Code::UNAVAILABLE`]: the node that leads the shard. If present, nothing was proposed here.
    pub leader: Option<NodeId>,
}

/// The result of a successful request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The send is durable.
    Published {
        /// The sequence number.
        seq: Seq,
        /// The time stamp.
        ts: ServerTs,
        /// Whether an earlier attempt had stored the send.
        duplicate: bool,
    },
    /// The state of a channel after Create, Join, Leave, Configure or Moderate.
    Channel {
        /// Class.
        class: ChannelClass,
        /// Head.
        head: Seq,
        /// Number of the member that the request concerned.
        member: MemberNo,
    },
    /// Members.
    Members {
        /// Whether more follow.
        more: bool,
        /// The members.
        members: Vec<Member>,
    },
    /// The settings of a channel, and the state of the requesting member.
    Settings {
        /// Class.
        class: ChannelClass,
        /// Head.
        head: Seq,
        /// The requesting user.
        member: Member,
        /// The settings, in the form of [`crate::ChannelSettings::write`].
        settings: Attributes,
    },
    /// A range of events.
    Page {
        /// Newest event that this user may read.
        head: Seq,
        /// Number of messages before these events.
        messages: u64,
        /// The events; only the requesting user's own events include `origin`.
        events: Vec<Event>,
        /// What later events have changed in them, in the same order.
        changes: Vec<EventChange>,
    },
    /// Selected events, in the order of the selection.
    Listed {
        /// Whether more follow.
        more: bool,
        /// Newest event of the channel.
        head: Seq,
        /// The events; only the requesting user's own events include `origin`.
        events: Vec<Event>,
        /// What later events have changed in them, in the same order.
        changes: Vec<EventChange>,
    },
    /// The channel's cursor cannot be continued.
    ResetChannel {
        /// Current epoch.
        epoch: Epoch,
        /// Oldest event.
        floor: Seq,
        /// Newest event.
        head: Seq,
    },
    /// The subscription begins at this point of the stream.
    Subscribed {
        /// Head.
        head: Seq,
        /// Number of messages up to the head.
        messages: u64,
        /// The user's member number.
        member: MemberNo,
    },
    /// Inbox rows, the answer to Sync and Inbox.
    Synced {
        /// Cursor after these, for the same operation.
        cursor: UserSeq,
        /// Whether more follow.
        more: bool,
        /// The rows.
        entries: Vec<SyncEntry>,
    },
    /// The inbox cursor cannot be continued.
    ResetInbox {
        /// Current epoch.
        epoch: Epoch,
        /// Newest position.
        user_seq: UserSeq,
    },
    /// Messages that mention the user, newest first.
    Mentions {
        /// Whether there are older ones.
        more: bool,
        /// The mentions.
        mentions: Vec<Mention>,
    },
    /// How far a member has got; always 0 in open channels.
    Reader {
        /// The marks.
        progress: Progress,
    },
    /// The mark was handled. [`ToGateway::ReadUpdate`] shows a read mark to all sessions of the user.
    Read,
    /// The flag or choice is stored. [`ToGateway::ReadUpdate`] or [`ToGateway::ReadsHidden`] reports it to all sessions
    /// of the user.
    Flagged,
    /// The users whom the requesting user may watch.
    Watched {
        /// Those of the request, without the others.
        users: Vec<UserId>,
    },
    /// A list of the user.
    People {
        /// At most [`crate::limits::PEOPLE_LIST_MAX`] users, in the order of their ids.
        users: Vec<UserId>,
    },
    /// The presence of members.
    Online {
        /// The users of the request, in its order. The status of those who may not be seen is unknown.
        users: Vec<UserPresence>,
    },
    /// The session is registered.
    Registered {
        /// Newest position of the inbox.
        user_seq: UserSeq,
        /// Whether the user hides what the user reads, as in [`ToGateway::ReadsHidden`].
        hides_reads: bool,
    },
    /// The devices are logged out. [`ToGateway::LoggedOut`] ends their sessions.
    LoggedOut,
    /// The push subscription is stored.
    PushSet,
    /// The block is stored, or lifted.
    Blocked,
}

impl Op {
    /// The slot that determines the shard for the operation of `user`.
    pub fn slot(&self, user: &UserId) -> Slot {
        match self {
            Self::Publish { channel, .. }
            | Self::Create { channel, .. }
            | Self::Join { channel, .. }
            | Self::Leave { channel, .. }
            | Self::Members { channel, .. }
            | Self::Describe { channel }
            | Self::Readers { channel }
            | Self::Configure { channel, .. }
            | Self::Moderate { channel, .. }
            | Self::Fetch { channel, .. }
            | Self::List { channel, .. }
            | Self::Subscribe { channel, .. }
            | Self::Online { channel, .. }
            | Self::Block { channel, .. } => channel.slot(),
            Self::Reader { user: named, .. } | Self::HidePresence { user: named, .. } => named.slot(),
            Self::Sync { .. }
            | Self::Inbox { .. }
            | Self::Mentions { .. }
            | Self::Read { .. }
            | Self::Flag { .. }
            | Self::Watch { .. }
            | Self::Register { .. }
            | Self::CheckToken { .. }
            | Self::LogOut { .. }
            | Self::Push { .. }
            | Self::Quiet { .. }
            | Self::SetListed { .. }
            | Self::People { .. }
            | Self::Requests
            | Self::HideReads { .. } => user.slot(),
        }
    }
}
