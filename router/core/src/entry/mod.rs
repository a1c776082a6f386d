//! The format of the router's Raft log entries: a header and many commands.
//!
//! ```text
//!   version: u8 │ ts_ms: u64 │ count: u32 │ command × count
//!                                            └─ tag: u8 │ fields
//! ```
//!
//! A replica stops when it reads an unknown version or tag. If it skipped a command that another replica applies, the
//! two would differ forever.

mod build;
mod consent;
mod read;

pub use build::EntryBuilder;
pub use consent::SetListed;
pub use read::EntryReader;

use bytes::Bytes;
use throng_wire::attributes::{APPLICATION_ATTRIBUTE_MIN, REPLY_TO, THREAD};
use throng_wire::event::EventKind;
use throng_wire::frame::{ChannelClass, FlagChange, Mark, Measure};
use throng_wire::ids::{ChannelId, ClientMsgId, DeviceId, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::peer::{InboxRow, InvitationReply, OwnRun};
use throng_wire::push::{PushKey, PushSubscription};
use throng_wire::{Attempt, Attributes, AttributesRef, Setting};

use crate::fatal::Fatal;
use crate::group_limits::GroupLimits;
use crate::meta::Versions;
use crate::salt::Salt;

/// Version of the replicated machines: the newest that this program can apply. Raise it when the effect of a command at
/// apply changes.
///
/// An entry carries the lowest version whose machines apply it in the same way as this one. That follows from its
/// commands and, where it matters, from their content ([`since_content`]). Nodes of two versions can therefore share a
/// cluster: commands that only the newer version knows are not proposed before all nodes run it
/// ([`crate::meta::Meta::is_open`]).
pub const VERSION: u8 = 6;

/// The first version. It has all commands except those that [`since`] names.
pub const FIRST_VERSION: u8 = 1;

/// The version that introduced retention and holds.
pub(crate) const RETENTION_VERSION: u8 = 2;

/// The version that introduced edits, deletions and reactions, and attributes that the protocol defines.
const CHANGES_VERSION: u8 = 3;

/// The version that introduced settings, roles, mutes and bans.
pub(crate) const SETTINGS_VERSION: u8 = 4;

/// The version that introduced limits set by operators, and large channels in inboxes.
pub(crate) const LARGE_VERSION: u8 = 5;

/// The version that introduced marks of what has arrived on a user's devices, and a way to hide what the user reads.
pub(crate) const RECEIPTS_VERSION: u8 = 5;

/// The version that introduced pins and threads, and checks the events that messages name.
const LISTS_VERSION: u8 = 5;

/// The version that hides presence from blocked users.
pub(crate) const BLOCKERS_VERSION: u8 = 6;

/// The version that introduced quiet times.
pub(crate) const QUIET_VERSION: u8 = 6;

/// The version whose entries count a mention of everyone in a large channel. Older entries store it without counting.
pub(crate) const EVERYONE_VERSION: u8 = 6;

/// The version that introduced silent messages.
const SILENT_VERSION: u8 = 6;

/// The version that can hide the history of a channel from new members.
const HIDDEN_HISTORY_VERSION: u8 = 6;

/// The first version that knows all of these settings. An older one would refuse the change at apply.
pub(crate) fn since_settings(changes: AttributesRef<'_>) -> u8 {
    let hides_history = changes.iter().any(|(id, _)| id == Setting::HIDE_HISTORY);
    if hides_history { HIDDEN_HISTORY_VERSION } else { SETTINGS_VERSION }
}

/// The first version that treats a send of this kind with these attributes as this program does; `None` if this program
/// does not know them. A newer program may store such a send, and a replica that refused it would differ from then on.
pub(crate) fn since_content(kind: EventKind, attributes: AttributesRef<'_>) -> Option<u8> {
    let are_applications = || attributes.iter().all(|(id, _)| id >= APPLICATION_ATTRIBUTE_MIN);
    let since = match kind {
        EventKind::MESSAGE if are_applications() => Some(FIRST_VERSION),
        EventKind::JOINED | EventKind::LEFT => Some(FIRST_VERSION), // refused at apply: only the server creates them
        _ if !attributes.are_supported() => None,
        EventKind::MESSAGE if attributes.iter().any(|(id, _)| matches!(id, THREAD | REPLY_TO)) => {
            Some(LISTS_VERSION)
        }
        EventKind::PIN => Some(LISTS_VERSION),
        EventKind::MESSAGE | EventKind::EDIT | EventKind::DELETE | EventKind::REACTION => {
            Some(CHANGES_VERSION)
        }
        _ => None,
    };
    since.map(|since| if attributes.is_silent() { since.max(SILENT_VERSION) } else { since })
}

/// The version that introduced a command; `None` if this program does not know it.
fn since(tag: u8) -> Option<u8> {
    match tag {
        tag::NOOP
        | tag::PUBLISH
        | tag::CREATE
        | tag::JOIN
        | tag::LEAVE
        | tag::INBOX_UPDATE
        | tag::OUTBOX_CLEAR
        | tag::READ
        | tag::SEEN
        | tag::LOG_OUT
        | tag::PUSH
        | tag::PUSHED
        | tag::PUSH_GONE
        | tag::BLOCK
        | tag::UNBLOCK
        | tag::CREATE_INVITING
        | tag::INVITE
        | tag::SET_LISTED
        | tag::REPLIES
        | tag::REPLIES_STORED
        | tag::FLAG => Some(FIRST_VERSION),
        tag::RETAIN | tag::HOLD => Some(RETENTION_VERSION),
        tag::CONFIGURE | tag::MODERATE => Some(SETTINGS_VERSION),
        tag::LIMIT | tag::MOVE_AHEAD => Some(LARGE_VERSION),
        tag::RECEIVED | tag::HIDE_READS => Some(RECEIPTS_VERSION),
        tag::HIDE_PRESENCE => Some(BLOCKERS_VERSION),
        tag::QUIET => Some(QUIET_VERSION),
        tag::MOVE_AHEAD_SILENT => Some(SILENT_VERSION),
        _ => None,
    }
}

/// Checks that a program whose newest version is `newest` may apply an entry, or use rows, of this version.
///
/// # Errors
/// [`Fatal::Version`], which tells the operator what to install.
pub(crate) fn check_version(version: u8, newest: u8) -> Result<(), Fatal> {
    let speaks = Versions { oldest: FIRST_VERSION, newest };
    if version > newest { Err(Fatal::Version { open: version, speaks }) } else { Ok(()) }
}

/// Bytes before the first command.
pub const HEADER_LEN: usize = 1 + 8 + 4;

/// One command of an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Changes nothing.
    Noop,
    /// A send.
    Publish(Publish),
    /// Makes a channel.
    Create(Create),
    /// Adds `user` to a channel.
    Join(Change),
    /// Adds `user` to a channel as an invited member.
    Invite(Change),
    /// Sent to a channel shard: users have accepted or declined.
    Replies(Vec<InvitationReply>),
    /// Sent to a user shard: the channels' shard has applied these replies.
    RepliesStored(Vec<InvitationReply>),
    /// Changes a user's contacts or blocks.
    SetListed(SetListed),
    /// Removes `user` from a channel.
    Leave(Change),
    /// Changes settings of a channel.
    Configure(Configure),
    /// Changes the role of a member, mutes or bans.
    Moderate(Moderate),
    /// Blocks `user` in the direct channel with `actor`.
    Block(Change),
    /// Lifts that block.
    Unblock(Change),
    /// Raises the read mark of a user.
    Read(Read),
    /// Changes a flag of a channel in a user's inbox.
    Flag(Flag),
    /// Logs out devices of a user.
    LogOut(LogOut),
    /// Sent to a user shard: inbox rows that moved because of another shard's channels.
    InboxUpdate(InboxUpdate),
    /// Sent to a channel shard: a user shard has stored these rows.
    OutboxClear(OutboxClear),
    /// Raises a channel's floor.
    Retain(Retain),
    /// Sets or lifts a legal hold.
    Hold(Hold),
    /// Stores when users were last online.
    Seen(Seen),
    /// Stores which events have arrived on the devices of users.
    Received(Received),
    /// Chooses whether others see what a user reads.
    HideReads(HideReads),
    /// Hides a user from the watch lists of a blocked user, or ends that.
    HidePresence(HidePresence),
    /// Sets the time before which a user gets no notifications.
    Quiet(Quiet),
    /// Sets or ends the push subscription of a device.
    Push(Push),
    /// Closes a notification that was sent or dropped.
    Pushed(Pushed),
    /// Ends a push subscription that its provider does not know any more.
    PushGone(PushGone),
    /// Sets how many members the channels of this shard may have, and which of them are large.
    Limit(GroupLimits),
    /// Moves rows of a large channel in inboxes.
    MoveAhead(MoveAhead),
}

/// Moves the rows of a large channel in the inboxes of some users of one shard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoveAhead {
    /// The channel.
    pub channel: ChannelId,
    /// Its newest event, and the number of messages up to there.
    pub head: Mark,
    /// The time of that event, by which lists of chats are sorted.
    pub ts: ServerTs,
    /// The users.
    pub users: Vec<(Tenant, UserId)>,
    /// The newest silent messages of the channel.
    pub silent: Vec<OwnRun>,
}

/// Sets or ends the push subscription of a device. The command goes to the shard of the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Push {
    /// The user's tenant.
    pub tenant: Tenant,
    /// The user.
    pub user: UserId,
    /// The device.
    pub device: DeviceId,
    /// When the token of the request was issued, Unix seconds.
    pub issued_s: u32,
    /// Its subscription; `None` to end it.
    pub subscription: Option<PushSubscription>,
}

/// Sets the time before which a user gets no notifications. The command goes to the shard of the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quiet {
    /// The user's tenant.
    pub tenant: Tenant,
    /// The user who does not want to be disturbed.
    pub user: UserId,
    /// The end of the quiet time; 0 ends it at once.
    pub until: ServerTs,
}

/// Closes a notification, unless a newer message has arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pushed {
    /// The user and the channel.
    pub key: PushKey,
    /// The event that the notification named.
    pub seq: Seq,
}

/// Ends a push subscription, unless the device has a newer one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PushGone {
    /// The user's tenant.
    pub tenant: Tenant,
    /// The user.
    pub user: UserId,
    /// The device.
    pub device: DeviceId,
    /// Address of the subscription.
    pub address: String,
}

/// When users of one shard were last online.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seen {
    /// Tenant, user and time.
    pub users: Vec<(Tenant, UserId, ServerTs)>,
}

/// A user chooses whether others see what the user reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HideReads {
    /// The user's tenant.
    pub tenant: Tenant,
    /// The user.
    pub user: UserId,
    /// Whether to hide it.
    pub is_hidden: bool,
}

/// The copy of a block for the shard of the blocked user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HidePresence {
    /// The tenant of both users.
    pub tenant: Tenant,
    /// The blocked user.
    pub user: UserId,
    /// The user whose presence is hidden.
    pub blocker: UserId,
    /// False if the block is lifted.
    pub is_hidden: bool,
}

/// The newest event of a channel that has arrived on a device of a user.
pub type Receipt = (Tenant, UserId, ChannelId, Seq);

/// Events that have arrived on the devices of users of one shard.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Received {
    /// One mark for each user and channel.
    pub marks: Vec<Receipt>,
}

/// A send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Publish {
    /// The target channel.
    pub channel: ChannelId,
    /// The sender's tenant.
    pub tenant: Tenant,
    /// The sender.
    pub user: UserId,
    /// The sender's device.
    pub device: DeviceId,
    /// The id the client gave the send.
    pub client_msg_id: ClientMsgId,
    /// Position among the device's other open sends.
    pub attempt: Attempt,
    /// The kind of event.
    pub kind: EventKind,
    /// Salt that is hashed with the content.
    pub salt: Salt,
    /// The part of the content that servers may read.
    pub attributes: Attributes,
    /// The content.
    pub body: Bytes,
}

impl Publish {
    /// See [`since_content`]. The pattern names all fields, so adding one forces its author to decide whether older
    /// replicas would treat the send differently.
    fn since(&self) -> Option<u8> {
        let Self {
            channel: _,
            tenant: _,
            user: _,
            device: _,
            client_msg_id: _,
            attempt: _,
            kind,
            salt: _,
            attributes,
            body: _,
        } = self;
        since_content(*kind, attributes.as_ref())
    }
}

/// Creates a channel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Create {
    /// The id of the new channel.
    pub channel: ChannelId,
    /// The tenant that will own the channel.
    pub tenant: Tenant,
    /// The user who creates it.
    pub user: UserId,
    /// The class.
    pub class: ChannelClass,
    /// The initial members, without `user`.
    pub members: Vec<UserId>,
    /// Whether these members are only invited.
    pub needs_consent: bool,
}

/// A change of membership, or of a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// The channel.
    pub channel: ChannelId,
    /// The tenant of the request.
    pub tenant: Tenant,
    /// The user who requests the change.
    pub actor: UserId,
    /// The user who is added, removed or blocked.
    pub user: UserId,
}

/// A change of a channel's settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Configure {
    /// The channel.
    pub channel: ChannelId,
    /// The tenant of the request.
    pub tenant: Tenant,
    /// The user who requests the change.
    pub user: UserId,
    /// Salt that is hashed with the changes.
    pub salt: Salt,
    /// The changes, in the form of [`throng_wire::Setting::write_all`].
    pub changes: Attributes,
}

/// A change of a member's role or restriction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moderate {
    /// The channel.
    pub channel: ChannelId,
    /// The tenant of the request.
    pub tenant: Tenant,
    /// The user who requests the change.
    pub actor: UserId,
    /// The user to change.
    pub user: UserId,
    /// The change.
    pub measure: Measure,
}

/// The user has read a channel. The command goes to the shard of the user, not to that of the channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Read {
    /// The user's tenant.
    pub tenant: Tenant,
    /// The user.
    pub user: UserId,
    /// The channel.
    pub channel: ChannelId,
    /// How far the user has read.
    pub mark: Mark,
}

/// The user has changed a flag of a channel. The command goes to the shard of the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flag {
    /// The user's tenant.
    pub tenant: Tenant,
    /// The user.
    pub user: UserId,
    /// The channel.
    pub channel: ChannelId,
    /// What to change.
    pub change: FlagChange,
}

/// Tokens of a user are revoked. The command goes to the shard of the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogOut {
    /// The user's tenant.
    pub tenant: Tenant,
    /// The user.
    pub user: UserId,
    /// The tokens.
    pub revocation: throng_wire::Revocation,
    /// Longest time for which one of these tokens is still valid, seconds.
    pub tokens_s: u32,
}

/// Inbox rows that moved in one shard's channels, for users of one other shard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboxUpdate {
    /// The shard of the channels.
    pub from: ShardId,
    /// The rows.
    pub rows: Vec<InboxRow>,
}

/// Confirms that a user shard has stored rows of these channels.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutboxClear {
    /// The user shard.
    pub dest: ShardId,
    /// The channels, each with the head that the user shard has stored.
    pub rows: Vec<(ChannelId, Seq)>,
}

/// Raises the floor of a channel and deletes the events below it. It adds no event and sends no notification; a cursor
/// below the floor is answered with RESET.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retain {
    /// The channel.
    pub channel: ChannelId,
    /// The oldest event to keep. At apply, the floor rises by at most [`crate::limits::RETAIN_EVENTS_MAX`] events,
    /// never past `head + 1`, and it never falls.
    pub floor: Seq,
}

/// Sets or lifts the legal hold of a channel: while it is held, its floor does not rise, and its messages cannot be
/// edited or deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hold {
    /// The channel.
    pub channel: ChannelId,
    /// Whether to set or lift the hold.
    pub is_held: bool,
}

/// Why an entry cannot be applied. The replica stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryError {
    /// The entry was written by a newer version.
    Version(u8),
    /// This version does not know the command.
    UnknownCommand(u8),
    /// A send whose kind or attribute the entry's version does not know.
    UnknownContent,
    /// The bytes do not parse.
    Corrupt(&'static str),
}

impl core::fmt::Display for EntryError {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self {
            Self::Version(version) => {
                write!(f, "entry of machine version {version}, this machine has {VERSION}")
            }
            Self::UnknownCommand(tag) => write!(f, "unknown command {tag} in an entry"),
            Self::UnknownContent => f.write_str("unknown event kind or attribute in an entry"),
            Self::Corrupt(field) => write!(f, "entry does not parse at {field}"),
        }
    }
}

impl std::error::Error for EntryError {}

/// Command tags. A number is never reused.
mod tag {
    pub(super) const NOOP: u8 = 0;
    // 1 was a send without an attempt.
    pub(super) const PUBLISH: u8 = 9;
    pub(super) const CREATE: u8 = 2;
    pub(super) const JOIN: u8 = 3;
    pub(super) const LEAVE: u8 = 4;
    pub(super) const INBOX_UPDATE: u8 = 5;
    pub(super) const OUTBOX_CLEAR: u8 = 6;
    pub(super) const RETAIN: u8 = 7;
    pub(super) const HOLD: u8 = 8;
    pub(super) const READ: u8 = 10;
    pub(super) const LOG_OUT: u8 = 11;
    pub(super) const SEEN: u8 = 20;
    pub(super) const PUSH: u8 = 30;
    pub(super) const PUSHED: u8 = 31;
    pub(super) const PUSH_GONE: u8 = 32;
    pub(super) const RECEIVED: u8 = 33;
    pub(super) const HIDE_READS: u8 = 34;
    pub(super) const CONFIGURE: u8 = 24;
    pub(super) const MODERATE: u8 = 25;
    pub(super) const BLOCK: u8 = 36;
    pub(super) const UNBLOCK: u8 = 37;
    pub(super) const FLAG: u8 = 38;
    pub(super) const LIMIT: u8 = 26;
    pub(super) const MOVE_AHEAD: u8 = 27;
    pub(super) const HIDE_PRESENCE: u8 = 39;
    pub(super) const QUIET: u8 = 40;
    pub(super) const MOVE_AHEAD_SILENT: u8 = 41;
    pub(super) const CREATE_INVITING: u8 = 50;
    pub(super) const INVITE: u8 = 51;
    pub(super) const SET_LISTED: u8 = 52;
    pub(super) const REPLIES: u8 = 53;
    pub(super) const REPLIES_STORED: u8 = 54;
}

/// Flags of a row in an inbox update: the fields it has.
const ROW_JOINED: u8 = 1;
const ROW_LEFT: u8 = 2;
const ROW_OWN: u8 = 4;
const ROW_MENTIONS: u8 = 8;
const ROW_LARGE: u8 = 16;
const ROW_SHARED: u8 = 32;

/// Flag of a row in an inbox update: it has tenant and channel of the row before it, and omits them.
const ROW_SAME_CHANNEL: u8 = 64;

/// Kinds of measures in a moderation.
const MEASURE_ROLE: u8 = 0;
const MEASURE_MUTE: u8 = 1;
const MEASURE_BAN: u8 = 2;

/// The byte of a class in entries and rows.
pub(crate) fn class_byte(class: ChannelClass) -> u8 {
    match class {
        ChannelClass::Direct => 0,
        ChannelClass::Group => 1,
        ChannelClass::Open => 2,
    }
}

/// The class of a byte.
pub(crate) fn class_of(byte: u8) -> Option<ChannelClass> {
    match byte {
        0 => Some(ChannelClass::Direct),
        1 => Some(ChannelClass::Group),
        2 => Some(ChannelClass::Open),
        _ => None,
    }
}

#[cfg(test)]
#[path = "tests.rs"]
mod tests;
