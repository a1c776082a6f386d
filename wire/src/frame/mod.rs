//! Frames between clients and gateways (SPEC.md).
//!
//! ```text
//!   length: varint │ type: u8 │ flags: u8 │ fields …
//!                  └──────── length bytes ─────────┘
//! ```
//!
//! Decoding borrows from the input. The length of a list is checked before its items are collected.

mod auth;
mod channel;
mod codec;
mod control;
mod deliver;
mod event;
mod fetch;
mod fields;
mod flag;
mod list;
mod members;
mod mentions;
mod online;
mod presence;
mod publish;
mod read;
mod seen_by;
mod settings;
mod split;
mod subscribe;
mod sync;
mod table;
mod typing;

pub use auth::{Auth, Hello, Welcome};
pub use channel::{Channel, ChannelClass, Create, Join, Leave, Open};
pub use codec::{FLAG_EXTENSION, FrameType, REQUEST_TYPES, Unknown, request_of};
pub use control::{Close, ErrorFrame, ErrorScope, Goaway, Ping, Pong};
pub use deliver::{Deliver, Lagged, Reset};
pub use fetch::{Fetch, Freshness, Page, PageEvent};
pub use flag::{Flag, FlagChange, Flagged, InboxFlags, NotifyLevel};
pub use list::{List, Listed, Selection};
pub use members::{Member, MemberList, Members, MembersPage, Role};
pub use mentions::{Mention, Mentions, MentionsPage};
pub use online::{Online, OnlineList};
pub use presence::{Presence, PresenceStatus, PresenceUpdate, UserPresence};
pub use publish::{Ack, Publish};
pub use read::{Mark, Read, ReadUpdate};
pub use seen_by::{Progress, SeenBy};
pub use settings::{Configure, Describe, Measure, Moderate, Settings};
pub use split::{Split, split};
pub use subscribe::{Subscribe, Subscribed, Unsubscribe};
pub use sync::{Consent, Sync, SyncEntry, Synced};
pub use table::{FRAME_TYPES, RESERVED_TYPES, Sender};
pub use typing::{Typing, TypingUpdate};

/// A frame. Clients send frames marked `C`, servers those marked `S`, and both those marked `B`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Frame<'a> {
    /// C: first frame, version range.
    Hello(Hello<'a>),
    /// C: token.
    Auth(Auth<'a>),
    /// S: first frame, with limits and session data.
    Welcome(Welcome<'a>),
    /// C: a send.
    Publish(Publish<'a>),
    /// S: the send is durable and has a sequence number.
    Ack(Ack),
    /// S: a request or send failed.
    Error(ErrorFrame<'a>),
    /// S: an event of a subscribed channel.
    Deliver(Deliver<'a>),
    /// S: the client may have missed events; fetch or sync.
    Lagged(Lagged),
    /// S: a cursor is no longer valid; start over from the given head.
    Reset(Reset),
    /// C: read a range of events.
    Fetch(Fetch),
    /// S: a range of events.
    Page(Page<'a>),
    /// C: list pinned messages, those of a thread, or events from a time on.
    List(List),
    /// S: the selected events.
    Listed(Listed<'a>),
    /// C: list the channels that moved.
    Sync(Sync),
    /// S: the channels that moved.
    Synced(Synced),
    /// C: the user has read a channel up to an event.
    Read(Read),
    /// S: a device of the user has read a channel.
    ReadUpdate(ReadUpdate),
    /// C: change how a channel appears in the user's list of chats.
    Flag(Flag),
    /// S: answer to FLAG.
    Flagged(Flagged),
    /// C: list messages that mention the user.
    Mentions(Mentions),
    /// S: a part of that list.
    MentionsPage(MentionsPage),
    /// S: how far members of a channel have read.
    SeenBy(SeenBy),
    /// C: create a group or open channel.
    Create(Create),
    /// C: open the direct (or self) channel with a user.
    Open(Open),
    /// C: add a member, or join.
    Join(Join),
    /// C: remove a member, or leave.
    Leave(Leave),
    /// S: answer to CREATE, OPEN, JOIN, LEAVE, CONFIGURE and MODERATE.
    Channel(Channel),
    /// C: list members.
    Members(Members),
    /// S: a list of members.
    MembersPage(MembersPage),
    /// C: get the settings of a channel.
    Describe(Describe),
    /// S: the settings of a channel.
    Settings(Settings),
    /// C: change settings of a channel.
    Configure(Configure),
    /// C: change the role of a member, mute or ban.
    Moderate(Moderate),
    /// C: push events of a channel to this session.
    Subscribe(Subscribe),
    /// S: events are pushed from here on.
    Subscribed(Subscribed),
    /// C: stop pushing.
    Unsubscribe(Unsubscribe),
    /// C: the user is typing in a channel.
    Typing(Typing),
    /// S: the members who are typing in a channel.
    TypingUpdate(TypingUpdate),
    /// C: watch the presence of users.
    Presence(Presence),
    /// S: the presence of watched users.
    PresenceUpdate(PresenceUpdate),
    /// C: ask once which members of a channel are online.
    Online(Online),
    /// S: who is online.
    OnlineList(OnlineList),
    /// B: shows that the sender is alive; answered only on request.
    Ping(Ping),
    /// B: answer to PING.
    Pong(Pong),
    /// S: connect to another server soon.
    Goaway(Goaway<'a>),
    /// B: last frame.
    Close(Close<'a>),
}
