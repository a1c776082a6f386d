//! Inbox rows that a channel's shard sends to users' shards.

use std::collections::{BTreeMap, BTreeSet};

use throng_base::Key;
use throng_storage_core::state::{Miss, StateRead};
use throng_wire::ids::{ChannelId, MemberNo, Seq, ShardId, UserId};
use throng_wire::limits::{MENTION_SENDERS_MAX, PEER_DECISIONS_MAX};
use throng_wire::peer::{Admission, Decision, InboxRow, OwnRun, Retraction, Shared, ThreadReply};

use super::Machines;
use crate::channel::outbox::{Personal, Row};
use crate::channel::{Channel, Disk, Entry, MemberRecord};
use crate::fatal::Fatal;
use crate::limits::{OUTBOX_BATCH_ROWS, OUTBOX_PAGE_MEMBERS, OWN_RUNS_BATCH, OWN_RUNS_PER_CHANNEL_MAX};
use crate::runs::{Runs, certain};
use crate::state::read_all;

/// Inbox rows, and their channels with the heads that the rows report.
pub type Unsent = (Vec<InboxRow>, Vec<(ChannelId, Seq)>);

/// The rows for one shard that are unsent now.
#[derive(Debug, Default)]
pub(crate) struct Outgoing {
    pub(crate) rows: Vec<InboxRow>,
    /// The channels of these rows, each with the event through which the update completes the inboxes; 0 if more pages follow.
    pub(crate) channels: Vec<(ChannelId, Seq)>,
    /// The channels of which these rows are one page, each with what remains after it.
    pub(crate) passes: Vec<(ChannelId, Option<Pass>)>,
    /// The same channels, each with its head and those members of the page who have personal news.
    pub(crate) pages: Vec<(ChannelId, Seq, Vec<MemberNo>)>,
    /// The channels that were left out because these reads missed the cache.
    pub(crate) cold: Vec<ChannelId>,
    pub(crate) misses: Vec<Miss>,
    /// Number of runs of own messages and mentions in all rows.
    runs: usize,
}

/// Progress through a channel that has more unsent rows for a shard than one update takes. Each page has the news of its
/// own time, so after the last one, all inboxes have at least that of the first one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pass {
    /// The head at the first page.
    head: Seq,
    next: Next,
}

#[derive(Clone, Copy, Debug)]
enum Next {
    /// First come the members whom events for all reach.
    Reached(Entry),
    /// Then come all with personal news, because a member may have left before its page.
    Single(MemberNo),
}

/// The members of one page, and where the next one begins.
fn page(
    (channel, disk): (&Channel, Disk<'_>),
    (dest, unsent): (ShardId, &Row),
    from: Option<Next>,
) -> Result<(Vec<MemberNo>, Option<Next>), Fatal> {
    let (mut members, next) = match from {
        None if unsent.all_from.is_some() => channel.members.reached(disk, Some(dest), None)?,
        Some(Next::Reached(entry)) => channel.members.reached(disk, Some(dest), Some(entry))?,
        None | Some(Next::Single(_)) => (Vec::new(), None),
    };
    if let Some(entry) = next {
        return Ok((members, Some(Next::Reached(entry))));
    }
    let first = if let Some(Next::Single(first)) = from { first } else { MemberNo(0) };
    let reached = members.len();
    for (&member, _) in unsent.members.range(first..) {
        if members[..reached].binary_search(&member).is_ok() {
            continue;
        }
        if members.len() == OUTBOX_PAGE_MEMBERS {
            return Ok((members, Some(Next::Single(member))));
        }
        members.push(member);
    }
    Ok((members, None))
}

impl<S: StateRead> Machines<S> {
    /// Collects the unsent rows of `from` for `dest`, and takes only as many `channels` as fit. It continues `passes`. A
    /// batch exceeds [`OUTBOX_BATCH_ROWS`] by at most one page of a channel.
    pub(crate) fn outgoing(
        &mut self,
        (from, dest): (ShardId, ShardId),
        mut channels: impl Iterator<Item = ChannelId>,
        passes: &BTreeMap<ChannelId, Pass>,
        may_wait: bool,
    ) -> Result<Outgoing, Fatal> {
        let mut outgoing = Outgoing::default();
        while outgoing.rows.len().max(outgoing.channels.len()).max(outgoing.misses.len()) < OUTBOX_BATCH_ROWS
            && outgoing.runs < OWN_RUNS_BATCH
            && let Some(channel) = channels.next()
        {
            if !may_wait {
                self.begin_attempt();
            }
            let added = self.find_channel(&channel).and_then(|key| {
                let key = key.ok_or(Fatal::CorruptRow("outbox: no such channel"))?;
                let Some(row) = self.shard(from).outbox.row(dest, channel) else { return Ok(()) };
                self.add_rows(key, (dest, row), passes.get(&channel).copied(), &mut outgoing)
            });
            if let Err(misses) = self.end_attempt(added)? {
                outgoing.cold.push(channel);
                outgoing.misses.extend(misses);
            }
        }
        Ok(outgoing)
    }

    /// Returns what a shard would send to another one now, starting with its lowest channel: rows of all pages, and their
    /// channels with the heads they report. `None` if nothing is unsent. For tests and tools.
    ///
    /// # Errors
    /// [`Fatal`] if the state store cannot be read.
    pub fn unsent(&mut self, from: ShardId, dest: ShardId) -> Result<Option<Unsent>, Fatal> {
        let keys = self.shard(from).outbox.keys().filter(|(to, _)| *to == dest);
        let unsent: Vec<_> = keys.map(|(_, channel)| channel).collect();
        let Outgoing { mut rows, mut channels, mut passes, .. } =
            self.outgoing((from, dest), unsent.into_iter(), &BTreeMap::new(), true)?;
        while let Some((id, Some(pass))) = passes.pop() {
            let page = self.outgoing((from, dest), [id].into_iter(), &[(id, pass)].into(), true)?;
            rows.extend(page.rows);
            channels.retain(|(other, _)| *other != id);
            channels.extend(page.channels);
            passes.extend(page.passes.into_iter().filter(|(_, rest)| rest.is_some()));
        }
        Ok((!channels.is_empty()).then_some((rows, channels)))
    }

    /// Returns the decisions of users that a shard would send to another one now.
    pub fn unsent_decisions(&self, from: ShardId, dest: ShardId) -> Vec<Decision> {
        self.shard(from).outbox.decisions.unsent(dest).take(PEER_DECISIONS_MAX).collect()
    }

    /// Adds nothing if a read fails.
    fn add_rows(
        &self,
        key: Key,
        (dest, unsent): (ShardId, &Row),
        pass: Option<Pass>,
        outgoing: &mut Outgoing,
    ) -> Result<(), Fatal> {
        let (channel, disk) = self.on_disk(key);
        let (members, next) = page((channel, disk), (dest, unsent), pass.map(|pass| pass.next))?;
        let mut runs = RunBudget::new(members.iter().filter_map(|member| unsent.members.get(member)));
        let row_of =
            |member: &MemberRecord| row(disk, channel, member, unsent.members.get(&member.number), &mut runs);
        let mut rows = read_all(channel.members.all_given(disk, &members)?.iter().map(row_of))?;
        let shared = Shared {
            mentions: unsent.mentions.clone(),
            senders: self.senders((channel, disk), &rows, &unsent.retractions)?,
            silent: silent(channel, unsent),
            retractions: unsent.retractions.clone(),
            replies: unsent.replies.to_vec(),
        };
        if let Some(row) = rows.first_mut().filter(|_| shared != Shared::default()) {
            let Shared { mentions, senders, silent, retractions, replies } = &shared;
            outgoing.runs += replies.iter().map(ThreadReply::weight).sum::<usize>();
            outgoing.runs += mentions.len() + senders.len() + silent.len() + 2 * retractions.len();
            row.shared = Some(Box::new(shared));
        }
        outgoing.runs += runs.taken;
        outgoing.rows.append(&mut rows);
        let head = pass.map_or(channel.head, |pass| pass.head);
        outgoing.channels.push((channel.id, if next.is_some() { Seq(0) } else { head }));
        if pass.is_some() || next.is_some() {
            outgoing.passes.push((channel.id, next.map(|next| Pass { head, next })));
            let personal = members.into_iter().filter(|member| unsent.members.contains_key(member));
            outgoing.pages.push((channel.id, channel.head, personal.collect()));
        }
        Ok(())
    }

    /// The senders of the newest messages that these rows count or retract as mentions. Only the users' shard knows whether
    /// they are blocked.
    fn senders(
        &self,
        (channel, disk): (&Channel, Disk<'_>),
        rows: &[InboxRow],
        retractions: &[Retraction],
    ) -> Result<Vec<(Seq, UserId)>, Fatal> {
        let runs = rows.iter().flat_map(|row| &row.mentions);
        let counted = runs.flat_map(|run| certain(run).rev().take(MENTION_SENDERS_MAX)).map(Seq);
        let messages = counted.chain(retractions.iter().map(|one| one.message));
        let messages: BTreeSet<Seq> = messages.filter(|seq| *seq >= channel.floor).collect();
        let sender = |seq| match channel.is_frozen(&self.state, disk.1, seq)? {
            true => Ok(None),
            false => Ok(Some((
                seq,
                channel.user_of(disk, channel.stored(&self.state, disk.1, seq)?.event.sender)?,
            ))),
        };
        Ok(read_all(messages.into_iter().rev().take(MENTION_SENDERS_MAX).map(sender))?
            .into_iter()
            .flatten()
            .collect())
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
pub(super) fn complete_row(
    disk: Disk<'_>,
    channel: &Channel,
    member: &MemberRecord,
    personal: &Personal,
) -> Result<InboxRow, Fatal> {
    row(disk, channel, member, Some(personal), &mut RunBudget { is_short: false, taken: 0 })
}

/// The inbox row of a present or former member.
fn row(
    disk: Disk<'_>,
    channel: &Channel,
    record: &MemberRecord,
    personal: Option<&Personal>,
    runs: &mut RunBudget,
) -> Result<InboxRow, Fatal> {
    // A former member's row ends at its LEFT event (contract C7).
    let (head, messages) =
        record.left.map_or((channel.head, channel.messages), |left| (left.seq, left.messages));
    // A row that the inbox has evicted must not return as an accepted chat.
    let names_join = personal.is_some_and(|personal| personal.joined.is_some())
        || channel.admission_of(record) != Admission::Complete
        || (channel.is_large && channel.is_opened());
    Ok(InboxRow {
        tenant: channel.tenant,
        user: record.user,
        channel: channel.id,
        head,
        messages,
        joined: names_join.then(|| channel.joined_of(disk, record)).transpose()?,
        has_left: record.left.is_some(),
        is_large: channel.is_large && record.is_present(),
        own: personal.map_or(Vec::new(), |personal| runs.take(&personal.own)),
        mentions: personal.map_or(Vec::new(), |personal| runs.take(&personal.mentions)),
        shared: None,
    })
}

/// Limits the runs of own messages and mentions that one channel adds to an update.
struct RunBudget {
    /// Whether there are too many to send all.
    is_short: bool,
    taken: usize,
}

impl RunBudget {
    fn new<'a>(page: impl Iterator<Item = &'a Personal>) -> Self {
        let runs = |personal: &Personal| personal.own.runs().len() + personal.mentions.runs().len();
        let runs: usize = page.map(runs).sum();
        Self { is_short: runs > OWN_RUNS_PER_CHANNEL_MAX, taken: 0 }
    }

    fn take(&mut self, messages: &Runs) -> Vec<OwnRun> {
        let runs =
            if self.is_short { messages.as_one().into_iter().collect() } else { messages.runs().to_vec() };
        self.taken += runs.len();
        runs
    }
}
