//! Messages between routers: rows from the replicated outbox of a channel's shard to users' shards, and commands for
//! the leader of the metadata group.

use bytes::Bytes;

use super::packed::notices;
use crate::error::DecodeError;
use crate::frame::channel::Known;
use crate::frame::fields::{Reader, Writer};
use crate::frame::layout::{AtMost, Form, Opaque, layout, simple};
use crate::frame::{ChannelClass, Mark, Progress, Signaled, UserPresence};
use crate::ids::{ChannelId, DeviceId, NodeId, Seq, ServerTs, ShardId, Tenant, UserId};
use crate::limits::{
    MENTION_SENDERS_MAX, MENTIONS_MAX, MENTIONS_OF_ALL_MAX, META_BYTES_MAX, ONLINE_USERS_MAX, OWN_RUNS_MAX,
    PEER_DECISIONS_MAX, PEER_ROWS_MAX, RETRACTIONS_MAX, SILENT_RUNS_MAX, THREAD_REPLIES_WEIGHT_MAX,
};

layout! {
    /// An inbox row. The highest head wins, so repeated updates are harmless.
    pub struct InboxRow {
        /// The channel's tenant; a user has a separate inbox in each tenant.
        tenant: Tenant,
        /// The owner of the inbox.
        user: UserId,
        /// The channel that moved.
        channel: ChannelId,
        /// Its newest event.
        head: Seq,
        /// Number of messages in the channel.
        messages: u64,
        /// Set until the inbox has confirmed that the owner joined, and as long as the owner or the peer is invited.
        joined: Option<Joined>,
        /// Whether `head` is the event by which the owner left.
        has_left: bool,
        /// Whether the channel is large from now on: its events move this row only if they concern the owner.
        is_large: bool,
        /// The owner's messages since the head that the inbox last confirmed, in rising order, at most [`OWN_RUNS_MAX`].
        own: Vec<OwnRun> as Runs<OWN_RUNS_MAX>,
        /// Messages of others since that head that mention the owner, in the same form.
        mentions: Vec<OwnRun> as Runs<OWN_RUNS_MAX>,
        /// Set only in the first of the consecutive rows of a channel, and only if it is not empty.
        shared: Option<Box<Shared>>,
    }

    /// The part of an inbox update that applies to all rows of a channel.
    #[derive(Default)]
    pub struct Shared {
        /// Messages that mention everyone in a large channel, with their senders. At most [`MENTIONS_OF_ALL_MAX`].
        mentions: Vec<(Seq, UserId)> as AtMost<MENTIONS_OF_ALL_MAX>,
        /// The senders of the newest messages among the mentions and retractions. At most [`MENTION_SENDERS_MAX`].
        senders: Vec<(Seq, UserId)> as AtMost<MENTION_SENDERS_MAX>,
        /// The newest silent or deleted messages, in rising order. At most [`SILENT_RUNS_MAX`] runs.
        silent: Vec<OwnRun> as Runs<SILENT_RUNS_MAX>,
        /// Mentions whose messages were deleted. At most [`RETRACTIONS_MAX`].
        retractions: Vec<Retraction> as AtMost<RETRACTIONS_MAX>,
        /// Replies in threads that users of the shard follow, in rising order.
        replies: Vec<ThreadReply> as AtMost<THREAD_REPLIES_WEIGHT_MAX>,
    }

    /// A reply in a thread. Each inbox decides whether it concerns its owner (SPEC W-THR-4).
    pub struct ThreadReply {
        /// The message that the thread begins with, and its sender.
        first: Seq,
        author: UserId,
        /// The reply, and its number in the thread.
        reply: Mark,
        sender: UserId,
        /// Whether it is also a message of the chat, where its mentions count instead.
        is_in_chat: bool,
        is_silent: bool,
        mentions_all: bool,
        /// The users of the shard whom it mentions.
        mentioned: Vec<UserId> as AtMost<MENTIONS_MAX>,
        /// In the first reply, those whom the first message mentions. In a direct channel, always its members.
        invited: Vec<UserId> as AtMost<MENTIONS_MAX>,
    }

    /// The end of a mention: its message was deleted.
    #[derive(Copy)]
    pub struct Retraction {
        /// The deleted message.
        message: Seq,
        /// The event that deleted it.
        by: Seq,
        /// The mentioned user or, with `is_everyone`, the sender of the message.
        user: UserId,
        /// Whether the message mentioned everyone except `user`.
        is_everyone: bool,
    }

    /// What an inbox learns about a channel when its owner joins.
    #[derive(Copy)]
    pub struct Joined {
        class: ChannelClass as Known,
        /// The other user of a direct channel, or the owner of the inbox for the self channel. Nil for other classes.
        peer: UserId,
        /// The JOINED event, where the owner begins to read.
        mark: Mark,
        /// The user who added the owner; the owner itself if it joined on its own.
        by: UserId,
        /// Whose consent the channel is waiting for.
        admission: Admission,
    }

    /// A user's decision, on its way from the user's shard to a shard that enforces it. Repeating it is harmless.
    #[derive(Copy)]
    pub struct Decision {
        tenant: Tenant,
        /// The user who has decided.
        user: UserId,
        subject: Subject,
        /// The channel to which the user was added, or the direct channel with `other`.
        channel: ChannelId,
        /// The person whom a block is about. Nil for an invitation.
        other: UserId,
        /// The head that the inbox knew. The decision does not apply if the user was added again after it. 0 for a block.
        head: Seq,
        /// False if the user leaves the channel, or has blocked `other`.
        is_accepted: bool,
    }

    /// Messages that one user sent, or that mention the user, in a row, without any other event between them. If a list
    /// of runs is too long, its two oldest are merged; then `count` is lower than the number of events in the run.
    #[derive(Copy)]
    pub struct OwnRun {
        /// The first message.
        first: Seq,
        /// The last message.
        last: Seq,
        /// Number of messages, at least 1.
        count: u64,
    }

    /// How far a user has got in a channel.
    #[derive(Copy)]
    pub struct ReaderMark {
        tenant: Tenant,
        user: UserId,
        channel: ChannelId,
        /// The user's marks; 0 in a question, and before the first event.
        progress: Progress,
    }

    /// The newest event of a large channel.
    #[derive(Default)]
    pub struct ChannelHead {
        channel: ChannelId,
        /// Its newest event; 0 in a question.
        seq: Seq,
        /// Number of messages up to there.
        messages: u64,
        /// Time of the event.
        ts: ServerTs,
        /// The newest silent or deleted messages, in rising order. At most [`SILENT_RUNS_MAX`] runs.
        silent: Vec<OwnRun> as Runs<SILENT_RUNS_MAX>,
    }
}

/// The thing that a [`Decision`] accepts or refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// Being a member of the channel. It goes to the channel's shard.
    Invitation,
    /// The other person's events in the direct channel. It goes to the channel's shard.
    Messages,
    /// Being watched by the other person. It goes to that person's shard.
    Watching,
    /// The user's present devices, for which an encrypted channel needs a commit. It goes to the channel's shard.
    Devices,
}

impl Subject {
    /// The number in peer messages, log entries and rows.
    pub fn number(self) -> u8 {
        self as u8
    }

    /// Returns `None` for an unknown number.
    pub fn from_number(number: u8) -> Option<Self> {
        [Self::Invitation, Self::Messages, Self::Watching, Self::Devices].get(usize::from(number)).copied()
    }
}

impl Decision {
    /// Returns the decisions that make up a block, or its end.
    pub fn of_block(tenant: Tenant, user: UserId, other: UserId, is_blocked: bool) -> [Self; 3] {
        let [plain, encrypted] = ChannelId::of_pair(tenant, user, other);
        let head = Seq(0);
        let is_accepted = !is_blocked;
        [(Subject::Messages, plain), (Subject::Messages, encrypted), (Subject::Watching, plain)]
            .map(|(subject, channel)| Self { tenant, user, subject, channel, other, head, is_accepted })
    }

    /// Returns the shard that enforces it.
    pub fn dest(&self, shards: u32) -> ShardId {
        match self.subject {
            Subject::Invitation | Subject::Messages | Subject::Devices => {
                ShardId::of_channel(&self.channel, shards)
            }
            Subject::Watching => ShardId::of_user(&self.other, shards),
        }
    }
}

/// Whose consent a channel is waiting for, from the point of view of one member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Admission {
    /// The member has accepted, or did not have to.
    #[default]
    Complete,
    /// The member is invited.
    Invited,
    /// The member is invited to a channel that it had left.
    InvitedBack,
    /// The other user of the direct channel is invited.
    PeerInvited,
}

impl Admission {
    /// Whether the member's own consent is missing.
    pub fn is_invited(self) -> bool {
        matches!(self, Self::Invited | Self::InvitedBack)
    }

    /// The number in peer messages, log entries and rows.
    pub fn number(self) -> u8 {
        self as u8
    }

    /// The admission with this number.
    pub fn from_number(number: u8) -> Option<Self> {
        [Self::Complete, Self::Invited, Self::InvitedBack, Self::PeerInvited]
            .get(usize::from(number))
            .copied()
    }
}

/// Messages between routers: between the leaders of two shards, or between a node and the leader of the metadata group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RouterMessage {
    /// Store these rows.
    InboxUpdate {
        /// The channels' shard.
        from_shard: ShardId,
        /// The users' shard.
        to_shard: ShardId,
        /// Ticket, echoed in the answer.
        batch: u64,
        rows: Vec<InboxRow>,
        /// Decisions of users of `from_shard` that `to_shard` enforces, at most [`PEER_DECISIONS_MAX`].
        decisions: Vec<Decision>,
    },
    /// The rows of `batch` are committed; the sender clears them from its outbox.
    InboxStored {
        /// The channels' shard.
        to_shard: ShardId,
        /// The users' shard.
        from_shard: ShardId,
        /// The ticket.
        batch: u64,
    },
    /// Marks of readers for the shard of their channels, or questions for the shard of the users, which sends the marks
    /// to the shards of the channels. They may be lost.
    Readers {
        /// The receiving shard.
        to_shard: ShardId,
        /// Whether the sender wants to know the marks.
        is_question: bool,
        /// The readers, at most [`PEER_ROWS_MAX`].
        marks: Vec<ReaderMark>,
    },
    /// Heads of large channels for a shard with members of theirs, questions for the shard of the channels, or answers to
    /// them, which name that shard. They may be lost.
    Heads {
        to_shard: ShardId,
        /// Whether the sender wants to know the heads.
        is_question: bool,
        /// The channels, at most [`PEER_ROWS_MAX`].
        heads: Vec<ChannelHead>,
    },
    /// Asks a node which of these users of one shard are online. It answers without users unless it leads the shard.
    WhoIsOnline {
        /// Echoed in the answer.
        ticket: u64,
        /// The users' tenant.
        tenant: Tenant,
        /// The user who asks. Those who have blocked this one are unknown.
        viewer: UserId,
        /// The users, at most [`ONLINE_USERS_MAX`].
        users: Vec<UserId>,
    },
    /// The answer.
    Online {
        ticket: u64,
        /// Those of whom the node knows something.
        users: Vec<UserPresence>,
    },
    /// A signal that the shard of its channel has checked, for the shard of a recipient. It may be lost.
    Signal {
        tenant: Tenant,
        /// The recipient.
        user: UserId,
        /// As in [`crate::frame::Signal`].
        device: DeviceId,
        /// Whether it is the ring of a call.
        is_ring: bool,
        signal: Signaled,
    },
    /// Reports a shard's leader, in answer to a message that only the leader can handle.
    LeaderIs {
        shard: ShardId,
        /// The leader known to the sender.
        leader: NodeId,
    },
    /// A command for the metadata group, at most [`META_BYTES_MAX`] bytes in the machine's encoding.
    Meta {
        /// Echoed in the answer.
        ticket: u64,
        command: Bytes,
    },
    /// The result of a command, in the machine's encoding.
    MetaAnswer {
        /// The ticket of the command.
        ticket: u64,
        /// The outcome.
        answer: Bytes,
    },
}

impl InboxRow {
    /// A row that only says that a large channel has moved.
    pub fn of_large((tenant, user): (Tenant, UserId), channel: ChannelId, to: Mark) -> Self {
        let joined = None;
        let own = Vec::new();
        let mentions = Vec::new();
        let Mark { seq: head, messages } = to;
        Self {
            tenant,
            user,
            channel,
            head,
            messages,
            joined,
            has_left: false,
            is_large: true,
            own,
            mentions,
            shared: None,
        }
    }
}

impl ThreadReply {
    /// Its size in units of at most 27 bytes.
    pub fn weight(&self) -> usize {
        3 + self.mentioned.len() + self.invited.len()
    }

    /// The person who makes a user follow the thread with this reply, if anyone does.
    pub fn cause_to_follow(&self, user: &UserId) -> Option<UserId> {
        let is_author = self.reply.messages == 1 && self.author == *user;
        match self.sender == *user || is_author || self.mentioned.contains(user) {
            true => Some(self.sender),
            false => self.invited.contains(user).then_some(self.author),
        }
    }
}

impl OwnRun {
    /// Whether the numbers can belong to a run.
    pub fn is_valid(&self) -> bool {
        let len = (self.last.0).checked_sub(self.first.0).and_then(|distance| distance.checked_add(1));
        self.first > Seq(0) && len.is_some_and(|len| (1..=len).contains(&self.count))
    }
}

notices! {
    RouterMessage,
    1 InboxUpdate {
        from_shard, to_shard, batch as Fixed, rows as AtMost<PEER_ROWS_MAX>,
        decisions as AtMost<PEER_DECISIONS_MAX>
    }
    2 InboxStored { to_shard, from_shard, batch as Fixed }
    3 Readers { to_shard, is_question, marks as AtMost<PEER_ROWS_MAX> }
    4 Heads { to_shard, is_question, heads as AtMost<PEER_ROWS_MAX> }
    5 WhoIsOnline { ticket as Fixed, tenant, viewer, users as AtMost<ONLINE_USERS_MAX> }
    6 Online { ticket as Fixed, users as AtMost<ONLINE_USERS_MAX> }
    7 LeaderIs { shard, leader }
    8 Meta { ticket as Fixed, command as Opaque<META_BYTES_MAX> }
    9 MetaAnswer { ticket as Fixed, answer as Opaque<META_BYTES_MAX> }
    10 Signal { tenant, user, device, is_ring, signal }
}

simple! {
    Subject: 1, |subject, out| out.byte(subject.number()), |fields| {
        Subject::from_number(fields.byte()?).ok_or(DecodeError::BadValue("subject"))
    };
    Admission: 1, |admission, out| out.byte(admission.number()), |fields| {
        Admission::from_number(fields.byte()?).ok_or(DecodeError::BadValue("admission"))
    };
    Box<Shared>: 4, |shared, out| Shared::write(shared, out), |fields| Shared::read(0, fields).map(Box::new);
}

/// At most `MAX` valid runs, in rising order.
struct Runs<const MAX: usize>;

impl<const MAX: usize> Form<Vec<OwnRun>> for Runs<MAX> {
    fn write(runs: &Vec<OwnRun>, out: &mut impl Writer) {
        AtMost::<MAX>::write(runs, out);
    }

    fn read(flags: u8, fields: &mut Reader<'_>, name: &'static str) -> Result<Vec<OwnRun>, DecodeError> {
        let runs: Vec<OwnRun> = AtMost::<MAX>::read(flags, fields, name)?;
        let rise = runs.is_sorted_by(|before, after| before.last < after.first);
        if rise && runs.iter().all(OwnRun::is_valid) { Ok(runs) } else { Err(DecodeError::BadValue(name)) }
    }
}

/// All 64 bits of a number that may be random.
struct Fixed;

impl Form<u64> for Fixed {
    fn write(number: &u64, out: &mut impl Writer) {
        out.u64(*number);
    }

    fn read(_flags: u8, fields: &mut Reader<'_>, _name: &'static str) -> Result<u64, DecodeError> {
        fields.u64()
    }
}
