//! Messages between gateways and routers.

use bytes::Bytes;

use super::{Empty, Id};

/// A request of a user, or a notice. The fields of the operation are part of the message itself, without nesting,
/// because every PUBLISH takes this form.
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct ToRouter {
    #[prost(uint64, tag = "1")]
    pub(crate) id: u64,
    #[prost(message, required, tag = "2")]
    pub(crate) user: Id,
    #[prost(fixed64, tag = "3")]
    pub(crate) device: u64,
    #[prost(uint32, tag = "4")]
    pub(crate) tenant: u32,
    #[prost(bool, tag = "5")]
    pub(crate) needs_consent: bool,
    #[prost(
        oneof = "RouterOp",
        tags = "10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 34, 42, 43, 44, 45, 53, 59, 60, 74, 76, 78, 80, 81, 82, 83"
    )]
    pub(crate) op: Option<RouterOp>,
}

#[derive(Clone, PartialEq, prost::Oneof)]
pub(crate) enum RouterOp {
    #[prost(message, tag = "10")]
    Publish(Publish),
    #[prost(message, tag = "11")]
    Create(Create),
    #[prost(message, tag = "12")]
    Join(ChannelUser),
    #[prost(message, tag = "13")]
    Leave(ChannelUser),
    #[prost(message, tag = "14")]
    Members(Members),
    #[prost(message, tag = "15")]
    Fetch(Fetch),
    #[prost(message, tag = "16")]
    Subscribe(Subscribe),
    #[prost(message, tag = "17")]
    Sync(Sync),
    #[prost(message, tag = "18")]
    Register(Register),
    #[prost(message, tag = "19")]
    Read(Read),
    /// The channel.
    #[prost(message, tag = "20")]
    Unsubscribe(Id),
    #[prost(message, tag = "21")]
    Unregister(Unregister),
    #[prost(message, tag = "22")]
    Watch(Users),
    #[prost(message, tag = "23")]
    Typing(Typing),
    #[prost(message, tag = "24")]
    Presence(Users),
    #[prost(message, tag = "25")]
    LogOut(LogOut),
    /// When the token was issued.
    #[prost(uint32, tag = "60")]
    CheckToken(u32),
    #[prost(message, tag = "26")]
    Inbox(Inbox),
    /// The channel.
    #[prost(message, tag = "27")]
    Describe(Id),
    #[prost(message, tag = "28")]
    Configure(Configure),
    #[prost(message, tag = "29")]
    Moderate(Moderate),
    #[prost(message, tag = "34")]
    Push(Push),
    #[prost(message, tag = "42")]
    Block(Block),
    #[prost(message, tag = "43")]
    Flag(Flag),
    #[prost(message, tag = "44")]
    Mentions(Inbox),
    #[prost(message, tag = "45")]
    Reader(ChannelUser),
    #[prost(message, tag = "53")]
    Online(ChannelUsers),
    #[prost(message, tag = "74")]
    HideReads(HideReads),
    #[prost(message, tag = "76")]
    HidePresence(HidePresence),
    /// The end of the quiet time.
    #[prost(uint64, tag = "78")]
    Quiet(u64),
    #[prost(message, tag = "59")]
    List(List),
    #[prost(message, tag = "80")]
    SetListed(SetListed),
    /// Whether the list is that of blocked people.
    #[prost(bool, tag = "81")]
    People(bool),
    #[prost(message, tag = "82")]
    Requests(Empty),
    #[prost(message, tag = "83")]
    Readers(Id),
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct SetListed {
    #[prost(bool, tag = "1")]
    pub(crate) is_block: bool,
    #[prost(message, required, tag = "2")]
    pub(crate) user: Id,
    #[prost(bool, tag = "3")]
    pub(crate) is_listed: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct ChannelUsers {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(message, repeated, tag = "2")]
    pub(crate) users: Vec<Id>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct HideReads {
    #[prost(bool, tag = "1")]
    pub(crate) is_hidden: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct HidePresence {
    #[prost(message, required, tag = "1")]
    pub(crate) user: Id,
    #[prost(bool, tag = "2")]
    pub(crate) is_hidden: bool,
}

/// A push subscription. Without an address, the device gets no more notifications. Without a key, the address belongs
/// to a provider behind the operator's webhook.
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Push {
    #[prost(string, tag = "1")]
    pub(crate) address: String,
    #[prost(bytes = "vec", tag = "2")]
    pub(crate) p256dh: Vec<u8>,
    #[prost(bytes = "vec", tag = "3")]
    pub(crate) auth: Vec<u8>,
    #[prost(uint32, tag = "4")]
    pub(crate) issued_s: u32,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Register {
    #[prost(fixed64, tag = "1")]
    pub(crate) session: u64,
    #[prost(bool, tag = "2")]
    pub(crate) is_invisible: bool,
    #[prost(uint32, tag = "3")]
    pub(crate) issued_s: u32,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Unregister {
    #[prost(fixed64, tag = "1")]
    pub(crate) session: u64,
    #[prost(bool, tag = "2")]
    pub(crate) is_final: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Users {
    #[prost(message, repeated, tag = "1")]
    pub(crate) users: Vec<Id>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Typing {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(bool, tag = "2")]
    pub(crate) has_stopped: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Publish {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(uint64, tag = "2")]
    pub(crate) client_msg_id: u64,
    #[prost(uint32, tag = "3")]
    pub(crate) kind: u32,
    #[prost(bytes = "bytes", tag = "4")]
    pub(crate) body: Bytes,
    /// Distances as in [`crate::Attempt::distances`].
    #[prost(uint64, tag = "5")]
    pub(crate) oldest: u64,
    #[prost(uint64, tag = "6")]
    pub(crate) after: u64,
    #[prost(bool, tag = "7")]
    pub(crate) is_retry: bool,
    #[prost(bytes = "vec", tag = "8")]
    pub(crate) attributes: Vec<u8>,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Create {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(uint32, tag = "2")]
    pub(crate) class: u32,
    #[prost(message, repeated, tag = "3")]
    pub(crate) members: Vec<Id>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct ChannelUser {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(message, required, tag = "2")]
    pub(crate) user: Id,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Members {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(uint32, tag = "2")]
    pub(crate) after: u32,
    #[prost(uint32, tag = "3")]
    pub(crate) limit: u32,
    #[prost(bool, tag = "4")]
    pub(crate) banned: bool,
    /// Older routers ignore it, and list the present members.
    #[prost(bool, tag = "5")]
    pub(crate) former: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Configure {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(bytes = "vec", tag = "2")]
    pub(crate) changes: Vec<u8>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Moderate {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(message, required, tag = "2")]
    pub(crate) user: Id,
    #[prost(oneof = "Measure", tags = "3, 4, 5")]
    pub(crate) measure: Option<Measure>,
}

#[derive(Clone, Copy, PartialEq, prost::Oneof)]
pub(crate) enum Measure {
    #[prost(uint32, tag = "3")]
    Role(u32),
    /// The end of a mute.
    #[prost(uint64, tag = "4")]
    Mute(u64),
    /// The end of a ban.
    #[prost(uint64, tag = "5")]
    Ban(u64),
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Fetch {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(uint64, tag = "2")]
    pub(crate) after: u64,
    #[prost(uint64, tag = "3")]
    pub(crate) epoch: u64,
    #[prost(uint32, tag = "4")]
    pub(crate) limit: u32,
    #[prost(oneof = "Freshness", tags = "5, 6, 7")]
    pub(crate) freshness: Option<Freshness>,
    #[prost(bool, tag = "8")]
    pub(crate) is_current: bool,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct List {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(uint32, tag = "2")]
    pub(crate) limit: u32,
    /// Only events below this one; 0 for all.
    #[prost(uint64, tag = "3")]
    pub(crate) before: u64,
    #[prost(oneof = "Selection", tags = "4, 5, 6")]
    pub(crate) selection: Option<Selection>,
}

#[derive(Clone, Copy, PartialEq, prost::Oneof)]
pub(crate) enum Selection {
    #[prost(message, tag = "4")]
    Pinned(Empty),
    /// The first message of the thread.
    #[prost(uint64, tag = "5")]
    Thread(u64),
    /// Unix milliseconds.
    #[prost(uint64, tag = "6")]
    Since(u64),
}

#[derive(Clone, Copy, PartialEq, prost::Oneof)]
pub(crate) enum Freshness {
    #[prost(message, tag = "5")]
    Stale(Empty),
    #[prost(uint64, tag = "6")]
    AtLeast(u64),
    #[prost(message, tag = "7")]
    Linearizable(Empty),
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Subscribe {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(uint64, tag = "2")]
    pub(crate) after: u64,
    #[prost(uint64, tag = "3")]
    pub(crate) epoch: u64,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Sync {
    #[prost(uint64, tag = "1")]
    pub(crate) after: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) epoch: u64,
    #[prost(uint32, tag = "3")]
    pub(crate) limit: u32,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Read {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(message, required, tag = "2")]
    pub(crate) mark: Mark,
    #[prost(bool, tag = "3")]
    pub(crate) is_arrival: bool,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Flag {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    /// Numbers as in FLAG.
    #[prost(uint32, tag = "2")]
    pub(crate) flag: u32,
    #[prost(uint64, tag = "3")]
    pub(crate) value: u64,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Inbox {
    #[prost(uint64, tag = "1")]
    pub(crate) before: u64,
    #[prost(uint32, tag = "2")]
    pub(crate) limit: u32,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Revocation {
    #[prost(fixed64, repeated, tag = "1")]
    pub(crate) devices: Vec<u64>,
    #[prost(bool, tag = "2")]
    pub(crate) is_for_all: bool,
    #[prost(uint32, tag = "3")]
    pub(crate) issued_before_s: u32,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct LogOut {
    #[prost(message, required, tag = "1")]
    pub(crate) revocation: Revocation,
    #[prost(uint32, tag = "2")]
    pub(crate) tokens_s: u32,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Block {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(message, required, tag = "2")]
    pub(crate) user: Id,
    #[prost(bool, tag = "3")]
    pub(crate) is_blocked: bool,
}

/// A position in a channel, and the number of messages up to it.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Mark {
    #[prost(uint64, tag = "1")]
    pub(crate) seq: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) messages: u64,
}

/// An answer (`id` names the request) or a pushed message. It is not nested for the same reason as [`ToRouter`].
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct ToGateway {
    #[prost(uint64, tag = "1")]
    pub(crate) id: u64,
    #[prost(
        oneof = "GatewayWhat",
        tags = "2, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 46, 50, 55, 56, 57, 58, 60, 66, 75, 77, 78, 80, 81"
    )]
    pub(crate) what: Option<GatewayWhat>,
}

#[derive(Clone, PartialEq, prost::Oneof)]
pub(crate) enum GatewayWhat {
    #[prost(message, tag = "2")]
    Refusal(Refusal),
    #[prost(message, tag = "10")]
    Published(Published),
    #[prost(message, tag = "11")]
    Channel(Channel),
    #[prost(message, tag = "12")]
    Members(MembersPage),
    #[prost(message, tag = "13")]
    Page(Page),
    #[prost(message, tag = "14")]
    ResetChannel(ResetChannel),
    #[prost(message, tag = "15")]
    Subscribed(Subscribed),
    #[prost(message, tag = "16")]
    Synced(Synced),
    #[prost(message, tag = "17")]
    ResetInbox(ResetInbox),
    #[prost(message, tag = "18")]
    Registered(Registered),
    /// A read mark was handled.
    #[prost(message, tag = "19")]
    Read(Empty),
    #[prost(message, tag = "20")]
    Watched(Users),
    /// Devices were logged out.
    #[prost(message, tag = "21")]
    DevicesLoggedOut(Empty),
    /// A block was stored or lifted.
    #[prost(message, tag = "50")]
    Blocked(Empty),
    #[prost(message, tag = "80")]
    People(Users),
    #[prost(message, tag = "30")]
    Deliver(Deliver),
    #[prost(message, tag = "31")]
    Lagged(Lagged),
    #[prost(message, tag = "32")]
    Hint(Hint),
    #[prost(message, tag = "33")]
    Leads(Leads),
    #[prost(message, tag = "34")]
    Nodes(Nodes),
    #[prost(message, tag = "35")]
    ReadUpdate(ReadUpdate),
    #[prost(message, tag = "36")]
    Typing(TypingMembers),
    #[prost(message, tag = "37")]
    Presence(Presences),
    #[prost(message, tag = "38")]
    LoggedOut(LoggedOut),
    #[prost(message, tag = "39")]
    Settings(Settings),
    /// A push subscription was stored.
    #[prost(message, tag = "46")]
    PushSet(Empty),
    /// The answer to `Flag`.
    #[prost(message, tag = "55")]
    Flagged(Empty),
    #[prost(message, tag = "56")]
    SeenBy(SeenBy),
    #[prost(message, tag = "57")]
    Mentions(MentionsPage),
    /// How far a member has got.
    #[prost(message, tag = "58")]
    Reader(Progress),
    #[prost(message, tag = "75")]
    ReadsHidden(ReadsHidden),
    #[prost(message, tag = "77")]
    Blockers(Blockers),
    #[prost(message, tag = "60")]
    Listed(Listed),
    #[prost(message, tag = "66")]
    Online(Presences),
    #[prost(message, tag = "78")]
    Timing(Timing),
    /// The session.
    #[prost(fixed64, tag = "81")]
    Evicted(u64),
}

/// Times are in microseconds.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Timing {
    #[prost(uint32, tag = "1")]
    pub(crate) sends: u32,
    #[prost(uint32, tag = "2")]
    pub(crate) propose: u32,
    #[prost(uint32, tag = "3")]
    pub(crate) local_sync: u32,
    #[prost(uint32, tag = "4")]
    pub(crate) quorum: u32,
    #[prost(uint32, tag = "5")]
    pub(crate) apply: u32,
    #[prost(uint32, tag = "6")]
    pub(crate) fan_out: u32,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Registered {
    /// Newest position of the inbox.
    #[prost(uint64, tag = "1")]
    pub(crate) user_seq: u64,
    #[prost(bool, tag = "2")]
    pub(crate) hides_reads: bool,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct ReadsHidden {
    #[prost(fixed64, tag = "1")]
    pub(crate) session: u64,
    #[prost(bool, tag = "2")]
    pub(crate) is_hidden: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Blockers {
    #[prost(fixed64, tag = "1")]
    pub(crate) session: u64,
    #[prost(message, required, tag = "2")]
    pub(crate) users: Users,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Listed {
    #[prost(bool, tag = "1")]
    pub(crate) more: bool,
    #[prost(uint64, tag = "2")]
    pub(crate) head: u64,
    #[prost(message, repeated, tag = "3")]
    pub(crate) events: Vec<Event>,
    #[prost(message, repeated, tag = "4")]
    pub(crate) changes: Vec<EventChange>,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct TypingMembers {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(message, repeated, tag = "2")]
    pub(crate) members: Vec<Typist>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Typist {
    #[prost(uint32, tag = "1")]
    pub(crate) member: u32,
    #[prost(message, required, tag = "2")]
    pub(crate) user: Id,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct MentionsPage {
    #[prost(bool, tag = "1")]
    pub(crate) more: bool,
    #[prost(message, repeated, tag = "2")]
    pub(crate) mentions: Vec<Mention>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Mention {
    #[prost(uint64, tag = "1")]
    pub(crate) number: u64,
    #[prost(message, required, tag = "2")]
    pub(crate) channel: Id,
    #[prost(uint64, tag = "3")]
    pub(crate) seq: u64,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct SeenBy {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(message, repeated, tag = "2")]
    pub(crate) marks: Vec<MemberMark>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct MemberMark {
    #[prost(message, required, tag = "3")]
    pub(crate) user: Id,
    #[prost(uint32, tag = "1")]
    pub(crate) member: u32,
    #[prost(message, required, tag = "2")]
    pub(crate) progress: Progress,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Progress {
    #[prost(uint64, tag = "1")]
    pub(crate) read: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) received: u64,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Presences {
    #[prost(uint32, tag = "1")]
    pub(crate) tenant: u32,
    #[prost(message, repeated, tag = "2")]
    pub(crate) users: Vec<Presence>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Presence {
    #[prost(message, required, tag = "1")]
    pub(crate) user: Id,
    #[prost(uint32, tag = "2")]
    pub(crate) status: u32,
    #[prost(uint64, tag = "3")]
    pub(crate) last_active_at: u64,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Refusal {
    #[prost(uint32, tag = "1")]
    pub(crate) code: u32,
    #[prost(uint32, tag = "2")]
    pub(crate) retry_after_ms: u32,
    #[prost(uint64, optional, tag = "3")]
    pub(crate) leader: Option<u64>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Published {
    #[prost(uint64, tag = "1")]
    pub(crate) seq: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) ts: u64,
    #[prost(bool, tag = "3")]
    pub(crate) duplicate: bool,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Channel {
    #[prost(uint32, tag = "1")]
    pub(crate) class: u32,
    #[prost(uint64, tag = "2")]
    pub(crate) head: u64,
    #[prost(uint32, tag = "3")]
    pub(crate) member: u32,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct MembersPage {
    #[prost(bool, tag = "1")]
    pub(crate) more: bool,
    #[prost(message, repeated, tag = "2")]
    pub(crate) members: Vec<Member>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Member {
    #[prost(uint32, tag = "1")]
    pub(crate) member: u32,
    #[prost(message, required, tag = "2")]
    pub(crate) user: Id,
    #[prost(uint32, tag = "3")]
    pub(crate) role: u32,
    #[prost(uint64, tag = "4")]
    pub(crate) until: u64,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Settings {
    #[prost(uint32, tag = "1")]
    pub(crate) class: u32,
    #[prost(uint64, tag = "2")]
    pub(crate) head: u64,
    #[prost(message, required, tag = "3")]
    pub(crate) member: Member,
    #[prost(bytes = "vec", tag = "4")]
    pub(crate) settings: Vec<u8>,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Page {
    #[prost(uint64, tag = "1")]
    pub(crate) head: u64,
    #[prost(message, repeated, tag = "2")]
    pub(crate) events: Vec<Event>,
    #[prost(uint64, tag = "3")]
    pub(crate) messages: u64,
    #[prost(message, repeated, tag = "4")]
    pub(crate) changes: Vec<EventChange>,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct EventChange {
    #[prost(uint64, tag = "1")]
    pub(crate) seq: u64,
    #[prost(uint32, tag = "2")]
    pub(crate) state: u32,
    #[prost(uint64, tag = "3")]
    pub(crate) by: u64,
    #[prost(message, repeated, tag = "4")]
    pub(crate) reactions: Vec<ReactionCount>,
    #[prost(uint32, tag = "5")]
    pub(crate) replies: u32,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct ReactionCount {
    #[prost(string, tag = "1")]
    pub(crate) emoji: String,
    #[prost(uint32, tag = "2")]
    pub(crate) count: u32,
    #[prost(bool, tag = "3")]
    pub(crate) is_own: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Event {
    #[prost(uint64, tag = "1")]
    pub(crate) seq: u64,
    #[prost(uint32, tag = "2")]
    pub(crate) kind: u32,
    #[prost(uint32, tag = "3")]
    pub(crate) sender: u32,
    #[prost(uint64, tag = "4")]
    pub(crate) ts: u64,
    #[prost(message, optional, tag = "5")]
    pub(crate) origin: Option<Origin>,
    #[prost(bytes = "bytes", tag = "6")]
    pub(crate) body: Bytes,
    #[prost(bytes = "vec", tag = "7")]
    pub(crate) attributes: Vec<u8>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Origin {
    #[prost(fixed64, tag = "1")]
    pub(crate) device: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) client_msg_id: u64,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct ResetChannel {
    #[prost(uint64, tag = "1")]
    pub(crate) epoch: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) floor: u64,
    #[prost(uint64, tag = "3")]
    pub(crate) head: u64,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Subscribed {
    #[prost(uint64, tag = "1")]
    pub(crate) head: u64,
    #[prost(uint32, tag = "2")]
    pub(crate) member: u32,
    #[prost(uint64, tag = "3")]
    pub(crate) messages: u64,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Synced {
    #[prost(uint64, tag = "1")]
    pub(crate) cursor: u64,
    #[prost(bool, tag = "2")]
    pub(crate) more: bool,
    #[prost(message, repeated, tag = "3")]
    pub(crate) entries: Vec<SyncEntry>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct SyncEntry {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(uint64, tag = "2")]
    pub(crate) head: u64,
    #[prost(uint64, tag = "3")]
    pub(crate) messages: u64,
    #[prost(uint64, tag = "4")]
    pub(crate) user_seq: u64,
    #[prost(uint32, tag = "5")]
    pub(crate) class: u32,
    /// Only in entries of direct channels.
    #[prost(message, optional, tag = "6")]
    pub(crate) peer: Option<Id>,
    #[prost(bool, tag = "7")]
    pub(crate) has_left: bool,
    #[prost(message, required, tag = "8")]
    pub(crate) read: Mark,
    #[prost(uint64, tag = "9")]
    pub(crate) own: u64,
    #[prost(uint64, tag = "27")]
    pub(crate) mentions: u64,
    /// Bits as in an entry of SYNCED.
    #[prost(uint32, tag = "25")]
    pub(crate) flags: u32,
    #[prost(uint64, tag = "26")]
    pub(crate) muted_until: u64,
    #[prost(bool, tag = "48")]
    pub(crate) is_large: bool,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct ReadUpdate {
    #[prost(fixed64, tag = "1")]
    pub(crate) session: u64,
    #[prost(message, required, tag = "2")]
    pub(crate) entry: SyncEntry,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct LoggedOut {
    #[prost(fixed64, tag = "1")]
    pub(crate) session: u64,
    #[prost(message, required, tag = "2")]
    pub(crate) revocation: Revocation,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct ResetInbox {
    #[prost(uint64, tag = "1")]
    pub(crate) epoch: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) user_seq: u64,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Deliver {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(message, required, tag = "2")]
    pub(crate) sender: Id,
    #[prost(message, required, tag = "3")]
    pub(crate) event: Event,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Lagged {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(uint64, tag = "2")]
    pub(crate) head: u64,
    /// Only the event `head` is missing. Older gateways ignore this, and renew the channel's subscriptions.
    #[prost(bool, tag = "3")]
    pub(crate) is_withheld: bool,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Hint {
    #[prost(fixed64, tag = "1")]
    pub(crate) session: u64,
    #[prost(message, required, tag = "2")]
    pub(crate) channel: Id,
    #[prost(uint64, tag = "3")]
    pub(crate) head: u64,
    #[prost(uint64, tag = "4")]
    pub(crate) user_seq: u64,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Leads {
    #[prost(message, repeated, tag = "1")]
    pub(crate) shards: Vec<Lead>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Lead {
    #[prost(uint32, tag = "1")]
    pub(crate) shard: u32,
    #[prost(uint64, optional, tag = "2")]
    pub(crate) leader: Option<u64>,
    #[prost(uint64, tag = "3")]
    pub(crate) term: u64,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Nodes {
    #[prost(message, repeated, tag = "1")]
    pub(crate) nodes: Vec<NodeAddress>,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct NodeAddress {
    #[prost(uint64, tag = "1")]
    pub(crate) node: u64,
    /// IP address and port as text.
    #[prost(string, tag = "2")]
    pub(crate) address: String,
}
