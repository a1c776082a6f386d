//! Messages between routers: rows from the replicated outbox of a channel's shard to users' shards, and commands for
//! the leader of the metadata group.

use bytes::Bytes;

use super::proto;
use super::shared::class;
use crate::error::DecodeError;
use crate::frame::{ChannelClass, Mark, Progress, UserPresence};
use crate::ids::{ChannelId, NodeId, Seq, ServerTs, ShardId, Tenant, UserId};
use crate::limits::{
    MENTION_SENDERS_MAX, MENTIONS_OF_ALL_MAX, META_BYTES_MAX, ONLINE_USERS_MAX, OWN_RUNS_MAX,
    PEER_REPLIES_MAX, PEER_ROWS_MAX, RETRACTIONS_MAX, SILENT_RUNS_MAX,
};

/// An inbox row. The highest head wins, so repeated updates are harmless.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboxRow {
    /// The channel's tenant; a user has a separate inbox in each tenant.
    pub tenant: Tenant,
    /// The owner of the inbox.
    pub user: UserId,
    /// The channel that moved.
    pub channel: ChannelId,
    /// Its newest event.
    pub head: Seq,
    /// Number of messages in the channel.
    pub messages: u64,
    /// Set until the inbox has confirmed that the owner joined, and as long as the owner or the peer is invited.
    pub joined: Option<Joined>,
    /// Whether `head` is the event by which the owner left.
    pub has_left: bool,
    /// Whether the channel is large from now on: its events move this row only if they concern the owner.
    pub is_large: bool,
    /// The owner's messages since the head that the inbox last confirmed, in rising order, at most [`OWN_RUNS_MAX`].
    pub own: Vec<OwnRun>,
    /// Messages of others since that head that mention the owner, in the same form.
    pub mentions: Vec<OwnRun>,
    /// Set only in the first of the consecutive rows of a channel, and only if it is not empty.
    pub shared: Option<Box<Shared>>,
}

/// The part of an inbox update that applies to all rows of a channel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shared {
    /// Messages that mention everyone in a large channel, with their senders. At most [`MENTIONS_OF_ALL_MAX`].
    pub mentions: Vec<(Seq, UserId)>,
    /// The senders of the newest messages among the mentions and retractions. At most [`MENTION_SENDERS_MAX`].
    pub senders: Vec<(Seq, UserId)>,
    /// The newest silent or deleted messages, in rising order. At most [`SILENT_RUNS_MAX`] runs.
    pub silent: Vec<OwnRun>,
    /// Mentions whose messages were deleted. At most [`RETRACTIONS_MAX`].
    pub retractions: Vec<Retraction>,
}

/// The end of a mention: its message was deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retraction {
    /// The deleted message.
    pub message: Seq,
    /// The event that deleted it.
    pub by: Seq,
    /// The mentioned user or, with `is_everyone`, the sender of the message.
    pub user: UserId,
    /// Whether the message mentioned everyone except `user`.
    pub is_everyone: bool,
}

/// What an inbox learns about a channel when its owner joins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Joined {
    pub class: ChannelClass,
    /// The other user of a direct channel, or the owner of the inbox for the self channel. Nil for other classes.
    pub peer: UserId,
    /// The JOINED event, where the owner begins to read.
    pub mark: Mark,
    /// The user who added the owner; the owner itself if it joined on its own.
    pub by: UserId,
    /// Whose consent the channel is waiting for.
    pub admission: Admission,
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

/// The decision of a user's shard about a channel to which the user was added. Repeating it is harmless.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvitationReply {
    /// The channel's tenant.
    pub tenant: Tenant,
    /// The user who was added.
    pub user: UserId,
    pub channel: ChannelId,
    /// The head that the inbox knew. The reply does not apply if the user was added again after it.
    pub head: Seq,
    /// Whether the user stays. Otherwise the user leaves the channel.
    pub is_accepted: bool,
}

/// Messages that one user sent, or that mention the user, in a row, without any other event between them. If a list of
/// runs is too long, its two oldest are merged; then `count` is lower than the number of events from `first` to `last`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OwnRun {
    /// The first message.
    pub first: Seq,
    /// The last message.
    pub last: Seq,
    /// Number of messages, at least 1.
    pub count: u64,
}

/// How far a user has got in a channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReaderMark {
    pub tenant: Tenant,
    pub user: UserId,
    pub channel: ChannelId,
    /// The user's marks; 0 in a question, and before the first event.
    pub progress: Progress,
}

/// The newest event of a large channel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChannelHead {
    pub channel: ChannelId,
    /// Its newest event; 0 in a question.
    pub seq: Seq,
    /// Number of messages up to there.
    pub messages: u64,
    /// Time of the event.
    pub ts: ServerTs,
    /// The newest silent or deleted messages, in rising order. At most [`SILENT_RUNS_MAX`] runs.
    pub silent: Vec<OwnRun>,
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
        /// Replies of users of `from_shard` to channels of `to_shard`, at most [`PEER_REPLIES_MAX`].
        replies: Vec<InvitationReply>,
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
    /// Asks a node which of these users are online. It answers for the shards that it leads.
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
        let (joined, own, mentions) = (None, Vec::new(), Vec::new());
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

impl OwnRun {
    /// Whether the numbers can belong to a run.
    pub fn is_valid(&self) -> bool {
        let len = (self.last.0).checked_sub(self.first.0).and_then(|distance| distance.checked_add(1));
        self.first > Seq(0) && len.is_some_and(|len| (1..=len).contains(&self.count))
    }
}

impl From<&RouterMessage> for proto::Router {
    fn from(message: &RouterMessage) -> Self {
        let (from_shard, to_shard, batch) = match message {
            RouterMessage::InboxUpdate { from_shard, to_shard, batch, .. }
            | RouterMessage::InboxStored { from_shard, to_shard, batch } => {
                (from_shard.0, to_shard.0, *batch)
            }
            RouterMessage::LeaderIs { shard, .. } => (0, shard.0, 0),
            RouterMessage::Readers { to_shard, .. } | RouterMessage::Heads { to_shard, .. } => {
                (0, to_shard.0, 0)
            }
            RouterMessage::Meta { ticket, .. }
            | RouterMessage::MetaAnswer { ticket, .. }
            | RouterMessage::WhoIsOnline { ticket, .. }
            | RouterMessage::Online { ticket, .. } => (0, 0, *ticket),
        };
        let what = match message {
            RouterMessage::InboxUpdate { rows, replies, .. } => {
                let rows = rows.iter().map(proto::InboxRow::from).collect();
                let replies = replies.iter().map(proto::InvitationReply::from).collect();
                proto::RouterWhat::InboxUpdate(proto::InboxRows { rows, replies })
            }
            RouterMessage::InboxStored { .. } => proto::RouterWhat::InboxStored(proto::Empty {}),
            RouterMessage::LeaderIs { leader, .. } => proto::RouterWhat::LeaderIs(leader.0),
            RouterMessage::Readers { is_question, marks, .. } => {
                let marks = marks.iter().map(proto::ReaderMark::from).collect();
                proto::RouterWhat::Readers(proto::ReaderMarks { is_question: *is_question, marks })
            }
            RouterMessage::Heads { is_question, heads, .. } => {
                let heads = heads.iter().map(proto::ChannelHead::from).collect();
                proto::RouterWhat::Heads(proto::ChannelHeads { is_question: *is_question, heads })
            }
            RouterMessage::WhoIsOnline { tenant, viewer, users, .. } => {
                let users = users.iter().map(|user| user.0.into()).collect();
                let (tenant, viewer) = (tenant.0, viewer.0.into());
                proto::RouterWhat::WhoIsOnline(proto::WhoIsOnline { tenant, viewer, users })
            }
            RouterMessage::Online { users, .. } => {
                let users = users.iter().map(proto::Presence::from).collect();
                proto::RouterWhat::Online(proto::Presences { tenant: 0, users })
            }
            RouterMessage::Meta { command, .. } => proto::RouterWhat::Meta(command.clone()),
            RouterMessage::MetaAnswer { answer, .. } => proto::RouterWhat::MetaAnswer(answer.clone()),
        };
        Self { from_shard, to_shard, batch, what: Some(what) }
    }
}

impl From<&ChannelHead> for proto::ChannelHead {
    fn from(head: &ChannelHead) -> Self {
        let &ChannelHead { channel, seq, messages, ts, ref silent } = head;
        let silent = silent.iter().map(proto::OwnRun::from).collect();
        Self { channel: channel.0.into(), seq: seq.0, messages, ts: ts.0, silent }
    }
}

impl TryFrom<proto::ChannelHead> for ChannelHead {
    type Error = DecodeError;

    fn try_from(head: proto::ChannelHead) -> Result<Self, DecodeError> {
        Ok(Self {
            channel: ChannelId(head.channel.into()),
            seq: proto::seq(head.seq)?,
            messages: proto::number(head.messages, "messages")?,
            ts: ServerTs(proto::number(head.ts, "ts")?),
            silent: runs(head.silent, SILENT_RUNS_MAX)?,
        })
    }
}

impl From<&ReaderMark> for proto::ReaderMark {
    fn from(mark: &ReaderMark) -> Self {
        let &ReaderMark { tenant, user, channel, progress } = mark;
        Self { tenant: tenant.0, user: user.0.into(), channel: channel.0.into(), progress: progress.into() }
    }
}

impl TryFrom<proto::ReaderMark> for ReaderMark {
    type Error = DecodeError;

    fn try_from(mark: proto::ReaderMark) -> Result<Self, DecodeError> {
        let (tenant, user) = (Tenant(mark.tenant), UserId(mark.user.into()));
        let channel = ChannelId(mark.channel.into());
        Ok(Self { tenant, user, channel, progress: mark.progress.try_into()? })
    }
}

impl From<&InvitationReply> for proto::InvitationReply {
    fn from(reply: &InvitationReply) -> Self {
        let &InvitationReply { tenant, user, channel, head, is_accepted } = reply;
        Self { tenant: tenant.0, user: user.0.into(), channel: channel.0.into(), head: head.0, is_accepted }
    }
}

impl TryFrom<proto::InvitationReply> for InvitationReply {
    type Error = DecodeError;

    fn try_from(reply: proto::InvitationReply) -> Result<Self, DecodeError> {
        Ok(Self {
            tenant: Tenant(reply.tenant),
            user: UserId(reply.user.into()),
            channel: ChannelId(reply.channel.into()),
            head: proto::seq(reply.head)?,
            is_accepted: reply.is_accepted,
        })
    }
}

impl From<&InboxRow> for proto::InboxRow {
    fn from(row: &InboxRow) -> Self {
        Self {
            tenant: row.tenant.0,
            user: row.user.0.into(),
            channel: row.channel.0.into(),
            head: row.head.0,
            messages: row.messages,
            joined: row.joined.map(|joined| proto::Joined {
                class: joined.class.number().into(),
                peer: (joined.peer != UserId::NIL).then(|| joined.peer.0.into()),
                mark: joined.mark.into(),
                by: joined.by.0.into(),
                admission: joined.admission.number().into(),
            }),
            has_left: row.has_left,
            is_large: row.is_large,
            own: row.own.iter().map(proto::OwnRun::from).collect(),
            mentions: row.mentions.iter().map(proto::OwnRun::from).collect(),
            shared: row.shared.as_deref().map(|shared| Box::new(shared.into())),
        }
    }
}

impl From<&Shared> for proto::Shared {
    fn from(shared: &Shared) -> Self {
        let mention = |(seq, sender): &(Seq, UserId)| proto::SentBy { seq: seq.0, sender: sender.0.into() };
        let retraction = |&Retraction { message, by, user, is_everyone }: &Retraction| proto::Retraction {
            message: message.0,
            by: by.0,
            user: user.0.into(),
            is_everyone,
        };
        Self {
            mentions: shared.mentions.iter().map(mention).collect(),
            senders: shared.senders.iter().map(mention).collect(),
            silent: shared.silent.iter().map(proto::OwnRun::from).collect(),
            retractions: shared.retractions.iter().map(retraction).collect(),
        }
    }
}

impl TryFrom<proto::Shared> for Shared {
    type Error = DecodeError;

    fn try_from(shared: proto::Shared) -> Result<Self, DecodeError> {
        let mention = |mention: proto::SentBy| Ok((proto::seq(mention.seq)?, UserId(mention.sender.into())));
        let mentions = proto::list(shared.mentions, MENTIONS_OF_ALL_MAX, "mentions", mention)?;
        let senders = proto::list(shared.senders, MENTION_SENDERS_MAX, "senders", mention)?;
        let retractions = proto::list(shared.retractions, RETRACTIONS_MAX, "retractions", |one| {
            let (message, by) = (proto::seq(one.message)?, proto::seq(one.by)?);
            Ok(Retraction { message, by, user: UserId(one.user.into()), is_everyone: one.is_everyone })
        })?;
        Ok(Self { mentions, senders, silent: runs(shared.silent, SILENT_RUNS_MAX)?, retractions })
    }
}

impl From<&OwnRun> for proto::OwnRun {
    fn from(run: &OwnRun) -> Self {
        Self { first: run.first.0, last: run.last.0, count: run.count }
    }
}

impl TryFrom<proto::Router> for RouterMessage {
    type Error = DecodeError;

    fn try_from(message: proto::Router) -> Result<Self, DecodeError> {
        let (from_shard, to_shard) = (proto::shard(message.from_shard)?, proto::shard(message.to_shard)?);
        let batch = message.batch;
        Ok(match message.what.ok_or(DecodeError::Unknown("what"))? {
            proto::RouterWhat::InboxUpdate(update) => Self::InboxUpdate {
                from_shard,
                to_shard,
                batch,
                rows: proto::list(update.rows, PEER_ROWS_MAX, "rows", InboxRow::try_from)?,
                replies: proto::list(update.replies, PEER_REPLIES_MAX, "replies", InvitationReply::try_from)?,
            },
            proto::RouterWhat::InboxStored(_) => Self::InboxStored { to_shard, from_shard, batch },
            proto::RouterWhat::LeaderIs(leader) => Self::LeaderIs { shard: to_shard, leader: NodeId(leader) },
            proto::RouterWhat::Readers(readers) => Self::Readers {
                to_shard,
                is_question: readers.is_question,
                marks: proto::list(readers.marks, PEER_ROWS_MAX, "marks", ReaderMark::try_from)?,
            },
            proto::RouterWhat::Heads(known) => Self::Heads {
                to_shard,
                is_question: known.is_question,
                heads: proto::list(known.heads, PEER_ROWS_MAX, "heads", ChannelHead::try_from)?,
            },
            proto::RouterWhat::WhoIsOnline(asked) => Self::WhoIsOnline {
                ticket: batch,
                tenant: Tenant(asked.tenant),
                viewer: UserId(asked.viewer.into()),
                users: proto::list(asked.users, ONLINE_USERS_MAX, "users", |id| Ok(UserId(id.into())))?,
            },
            proto::RouterWhat::Online(list) => Self::Online {
                ticket: batch,
                users: proto::list(list.users, ONLINE_USERS_MAX, "users", UserPresence::try_from)?,
            },
            proto::RouterWhat::Meta(command) => {
                Self::Meta { ticket: batch, command: small(command, "meta")? }
            }
            proto::RouterWhat::MetaAnswer(answer) => {
                Self::MetaAnswer { ticket: batch, answer: small(answer, "answer")? }
            }
        })
    }
}

fn runs(runs: Vec<proto::OwnRun>, max: usize) -> Result<Vec<OwnRun>, DecodeError> {
    let runs = proto::list(runs, max, "own", OwnRun::try_from)?;
    let rise = runs.is_sorted_by(|before, after| before.last < after.first);
    if rise { Ok(runs) } else { Err(DecodeError::BadValue("own")) }
}

fn small(bytes: Bytes, name: &'static str) -> Result<Bytes, DecodeError> {
    if bytes.len() > META_BYTES_MAX { Err(DecodeError::OverLimit(name)) } else { Ok(bytes) }
}

impl TryFrom<proto::InboxRow> for InboxRow {
    type Error = DecodeError;

    fn try_from(row: proto::InboxRow) -> Result<Self, DecodeError> {
        Ok(Self {
            tenant: Tenant(row.tenant),
            user: UserId(row.user.into()),
            channel: ChannelId(row.channel.into()),
            head: proto::seq(row.head)?,
            messages: proto::number(row.messages, "messages")?,
            joined: row.joined.map(Joined::try_from).transpose()?,
            has_left: row.has_left,
            is_large: row.is_large,
            own: runs(row.own, OWN_RUNS_MAX)?,
            mentions: runs(row.mentions, OWN_RUNS_MAX)?,
            shared: row.shared.map(|shared| Shared::try_from(*shared).map(Box::new)).transpose()?,
        })
    }
}

impl TryFrom<proto::Joined> for Joined {
    type Error = DecodeError;

    fn try_from(joined: proto::Joined) -> Result<Self, DecodeError> {
        Ok(Self {
            class: class(joined.class)?,
            peer: joined.peer.map_or(UserId::NIL, |peer| UserId(peer.into())),
            mark: joined.mark.try_into()?,
            by: UserId(joined.by.into()),
            admission: (u8::try_from(joined.admission).ok().and_then(Admission::from_number))
                .ok_or(DecodeError::BadValue("admission"))?,
        })
    }
}

impl TryFrom<proto::OwnRun> for OwnRun {
    type Error = DecodeError;

    fn try_from(run: proto::OwnRun) -> Result<Self, DecodeError> {
        let run = Self { first: proto::seq(run.first)?, last: proto::seq(run.last)?, count: run.count };
        if run.is_valid() { Ok(run) } else { Err(DecodeError::BadValue("own")) }
    }
}
