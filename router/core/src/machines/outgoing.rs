//! Inbox rows that a channel's shard sends to users' shards.

use std::collections::BTreeSet;

use throng_base::Key;
use throng_storage_core::state::StateRead;
use throng_wire::ids::{ChannelId, MemberNo, Seq, ShardId, UserId};
use throng_wire::limits::{MENTION_SENDERS_MAX, PEER_DECISIONS_MAX};
use throng_wire::peer::{Admission, Decision, InboxRow, OwnRun, Retraction, Shared, ThreadReply};

use super::Machines;
use crate::channel::Channel;
use crate::channel::outbox::{Personal, Row};
use crate::fatal::Fatal;
use crate::limits::{OUTBOX_BATCH_ROWS, OWN_RUNS_BATCH, OWN_RUNS_PER_CHANNEL_MAX};
use crate::runs::{Runs, certain};

/// Inbox rows, and their channels with the heads that the rows report.
pub type Unsent = (Vec<InboxRow>, Vec<(ChannelId, Seq)>);

/// The rows for one shard that are unsent now.
#[derive(Debug, Default)]
pub(crate) struct Outgoing {
    pub(crate) rows: Vec<InboxRow>,
    /// The channels of these rows, each with the head that the rows report.
    pub(crate) channels: Vec<(ChannelId, Seq)>,
    /// Number of runs of own messages and mentions in all rows.
    runs: usize,
}

impl<S: StateRead> Machines<S> {
    /// Collects the unsent rows of `from` for `dest`, and takes only as many `channels` as fit. A channel's rows are never
    /// split, so a batch exceeds [`OUTBOX_BATCH_ROWS`] by at most one channel.
    pub(crate) fn outgoing(
        &mut self,
        from: ShardId,
        dest: ShardId,
        mut channels: impl Iterator<Item = ChannelId>,
    ) -> Result<Outgoing, Fatal> {
        let mut outgoing = Outgoing::default();
        while outgoing.rows.len().max(outgoing.channels.len()) < OUTBOX_BATCH_ROWS
            && outgoing.runs < OWN_RUNS_BATCH
            && let Some(channel) = channels.next()
        {
            let Some(key) = self.find_channel(&channel)? else {
                return Err(Fatal::CorruptRow("outbox: no such channel"));
            };
            if let Some(row) = self.shard(from).outbox.row(dest, channel) {
                self.add_rows(key, (from, dest), row, &mut outgoing)?;
            }
        }
        Ok(outgoing)
    }

    /// Returns what a shard would send to another one now, starting with its lowest channel: rows, and their channels
    /// with the heads they report. `None` if nothing is unsent. For tests and tools.
    ///
    /// # Errors
    /// [`Fatal`] if the state store cannot be read.
    pub fn unsent(&mut self, from: ShardId, dest: ShardId) -> Result<Option<Unsent>, Fatal> {
        let keys = self.shard(from).outbox.keys().filter(|(to, _)| *to == dest);
        let unsent: Vec<_> = keys.map(|(_, channel)| channel).collect();
        let Outgoing { rows, channels, .. } = self.outgoing(from, dest, unsent.into_iter())?;
        Ok((!channels.is_empty()).then_some((rows, channels)))
    }

    /// Returns the decisions of users that a shard would send to another one now.
    pub fn unsent_decisions(&self, from: ShardId, dest: ShardId) -> Vec<Decision> {
        self.shard(from).outbox.decisions.unsent(dest).take(PEER_DECISIONS_MAX).collect()
    }

    fn add_rows(
        &self,
        key: Key,
        (from, dest): (ShardId, ShardId),
        unsent: &Row,
        outgoing: &mut Outgoing,
    ) -> Result<(), Fatal> {
        let channel = self.channels.get(key).expect("it was found");
        let mut runs = RunBudget::new(unsent);
        let first = outgoing.rows.len();
        let present = channel.members.iter_present().filter(|_| unsent.all_from.is_some());
        let at_dest =
            present.filter(|(_, record)| channel.reaches(record) && channel.dest_of(&record.user) == dest);
        let of_all = at_dest.map(|(member, _)| (member, unsent.members.get(&member)));
        outgoing.rows.extend(of_all.map(|(member, personal)| row(channel, member, personal, &mut runs)));
        let is_covered = |member| unsent.all_from.is_some() && channel.reaches(channel.members.given(member));
        let single = unsent.members.iter().filter(|(member, _)| !is_covered(**member));
        outgoing
            .rows
            .extend(single.map(|(member, personal)| row(channel, *member, Some(personal), &mut runs)));
        outgoing.runs += runs.taken;
        let shared = Shared {
            mentions: unsent.mentions.clone(),
            senders: self.senders(from, channel, &outgoing.rows[first..], &unsent.retractions)?,
            silent: silent(channel, unsent),
            retractions: unsent.retractions.clone(),
            replies: unsent.replies.clone(),
        };
        if let Some(row) = outgoing.rows.get_mut(first).filter(|_| shared != Shared::default()) {
            let Shared { mentions, senders, silent, retractions, replies } = &shared;
            outgoing.runs += replies.iter().map(ThreadReply::weight).sum::<usize>();
            outgoing.runs += mentions.len() + senders.len() + silent.len() + 2 * retractions.len();
            row.shared = Some(Box::new(shared));
        }
        outgoing.channels.push((channel.id, channel.head));
        Ok(())
    }

    /// The senders of the newest messages that these rows count or retract as mentions. Only the users' shard knows whether
    /// they are blocked.
    fn senders(
        &self,
        shard: ShardId,
        channel: &Channel,
        rows: &[InboxRow],
        retractions: &[Retraction],
    ) -> Result<Vec<(Seq, UserId)>, Fatal> {
        let runs = rows.iter().flat_map(|row| &row.mentions);
        let counted = runs.flat_map(|run| certain(run).rev().take(MENTION_SENDERS_MAX)).map(Seq);
        let messages = counted.chain(retractions.iter().map(|one| one.message));
        let messages: BTreeSet<Seq> = messages.filter(|seq| *seq >= channel.floor).collect();
        let replica = self.shard(shard).replica;
        let sender =
            |seq| Ok((seq, channel.user_of(channel.stored(&self.state, replica, seq)?.event.sender)));
        messages.into_iter().rev().take(MENTION_SENDERS_MAX).map(sender).collect()
    }
}

/// The silent or deleted messages that may be new to the inboxes. Rows of a large channel can be behind by any number of
/// events, and a deletion can be about a message of any age.
fn silent(channel: &Channel, unsent: &Row) -> Vec<OwnRun> {
    let from =
        unsent.all_from.filter(|from| !channel.is_large && channel.last_deletion < *from).unwrap_or_default();
    channel.silent.runs().iter().filter(|run| run.last >= from).copied().collect()
}

/// The inbox row of a present or former member, with all its own messages and mentions.
pub(super) fn complete_row(channel: &Channel, member: MemberNo, personal: &Personal) -> InboxRow {
    row(channel, member, Some(personal), &mut RunBudget { is_short: false, taken: 0 })
}

/// The inbox row of a present or former member.
fn row(channel: &Channel, member: MemberNo, personal: Option<&Personal>, runs: &mut RunBudget) -> InboxRow {
    let record = channel.members.given(member);
    // A former member's row ends at its LEFT event (contract C7).
    let (head, messages) =
        record.left.map_or((channel.head, channel.messages), |left| (left.seq, left.messages));
    // A row that the inbox has evicted must not return as an accepted chat.
    let names_join = personal.is_some_and(|personal| personal.joined.is_some())
        || channel.admission_of(member) != Admission::Complete;
    InboxRow {
        tenant: channel.tenant,
        user: record.user,
        channel: channel.id,
        head,
        messages,
        joined: names_join.then(|| channel.joined_of(member)),
        has_left: record.left.is_some(),
        is_large: channel.is_large && record.is_present(),
        own: personal.map_or(Vec::new(), |personal| runs.take(&personal.own)),
        mentions: personal.map_or(Vec::new(), |personal| runs.take(&personal.mentions)),
        shared: None,
    }
}

/// Limits the runs of own messages and mentions that one channel adds to an update.
struct RunBudget {
    /// Whether there are too many to send all.
    is_short: bool,
    taken: usize,
}

impl RunBudget {
    fn new(unsent: &Row) -> Self {
        let runs = |personal: &Personal| personal.own.runs().len() + personal.mentions.runs().len();
        let runs: usize = unsent.members.values().map(runs).sum();
        Self { is_short: runs > OWN_RUNS_PER_CHANNEL_MAX, taken: 0 }
    }

    fn take(&mut self, messages: &Runs) -> Vec<OwnRun> {
        let runs = if self.is_short {
            messages.as_one().filter(|_| self.taken < OWN_RUNS_PER_CHANNEL_MAX).into_iter().collect()
        } else {
            messages.runs().to_vec()
        };
        self.taken += runs.len();
        runs
    }
}
