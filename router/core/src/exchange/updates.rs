//! Sends outbox rows from channels' shards to users' shards.
//!
//! ```text
//!   channel shard's leader                        user shard's leader (`news.rs`)
//!   outbox row ─ linger ─► InboxUpdate(ticket) ──────► tick ─► log ─► applied
//!   row cleared ◄─ applied ◄─ log ◄─ OutboxClear ◄──── InboxStored(ticket)
//! ```
//!
//! The decisions of users travel to the shards that enforce them in the same messages.
//!
//! A pair of shards can have several [plain](is_plain) tickets, each of which repeats what is not cleared in its channels.
//! Any other ticket blocks the lane until it is cleared. Tickets are soft state: an unanswered update is sent again, and a
//! new leader starts from the outbox rows, which are replicated.

use std::collections::{BTreeMap, BTreeSet};

use throng_base::{Instant, Rng};
use throng_storage_core::state::StateRead;
use throng_wire::ids::{ChannelId, MemberNo, Seq, ShardId};
use throng_wire::peer::{Decision, InboxRow, RouterMessage};

use super::patience::Patience;
use super::{Exchange, Output};
use crate::context::Context;
use crate::entry::OutboxClear;
use crate::fatal::Fatal;
use crate::limits::{
    INBOX_TICK, LOAD_ROUNDS, OUTBOX_BATCH_ROWS, OUTBOX_DRAIN_PAUSE, OUTBOX_DRAIN_ROWS,
    OUTBOX_DRAINS_PER_TURN, OUTBOX_TICKETS_MAX, PLAIN_RUNS, PLAIN_SENDERS, RETRY,
};
use crate::machines::{Machines, Outgoing, Pass};

/// Whether an update only moves the heads of small channels. Joins, leaves, mentions, deletions, replies in threads,
/// decisions and backlogs are not plain, and never wait for a tick.
pub(super) fn is_plain(rows: &[InboxRow], decisions: &[Decision]) -> bool {
    let only_moves = |row: &InboxRow| {
        !(row.joined.is_some() || row.has_left || row.is_large)
            && row.mentions.is_empty()
            && row.own.len() < PLAIN_RUNS
            && row.shared.is_none()
    };
    decisions.is_empty()
        && rows.len() < OUTBOX_BATCH_ROWS
        && rows.iter().all(only_moves)
        && rows.iter().filter(|row| !row.own.is_empty()).count() < PLAIN_SENDERS
}

/// The entries of a plain update may be proposed a tick later.
fn due_at(now: Instant, is_plain: bool) -> Instant {
    if is_plain { now + INBOX_TICK } else { now }
}

/// An update in flight from one shard to another.
#[derive(Debug)]
struct Ticket {
    batch: u64,
    channels: Vec<(ChannelId, Seq)>,
    /// How the lane's passes go on once this ticket is cleared.
    passes: Vec<(ChannelId, Option<Pass>)>,
    pages: Vec<(ChannelId, Seq, Vec<MemberNo>)>,
    decisions: Vec<Decision>,
    /// When an idle cluster would have confirmed it, or cleared it.
    due_at: Instant,
    is_plain: bool,
    is_clearing: bool,
}

/// The state of one pair of shards. Invariant: each channel with a row in the outbox is in `unsent` or in `sent`.
#[derive(Debug, Default)]
struct Lane {
    unsent: BTreeSet<ChannelId>,
    /// The channels of the tickets, each with its newest one.
    sent: BTreeMap<ChannelId, u64>,
    /// The channels that are being sent in pages. A new leader begins again with the first one.
    passes: BTreeMap<ChannelId, Pass>,
    /// The last channel that was sent.
    after: ChannelId,
    /// Oldest first. Invariant: at most [`OUTBOX_TICKETS_MAX`].
    tickets: Vec<Ticket>,
    /// Number of consecutive attempts that were not confirmed.
    misses: u32,
    /// The batch and the due time of the latest tickets that were given up. At most [`OUTBOX_TICKETS_MAX`].
    given_up: Vec<(u64, Instant)>,
    /// Unsent channels whose rows were not in the cache. The next update has only these.
    cold: Vec<ChannelId>,
    /// The rounds of loads for them, and whether one is in flight.
    rounds: u8,
    is_loading: bool,
}

impl Lane {
    fn is_blocked(&self) -> bool {
        self.is_loading
            || self.tickets.len() >= OUTBOX_TICKETS_MAX
            || self.tickets.iter().any(|ticket| !ticket.is_plain || !ticket.passes.is_empty())
    }

    /// Takes the unsent channels in turn, so that busy ones cannot starve the others.
    fn take_next(&mut self) -> Option<ChannelId> {
        let mut above = self.unsent.range(self.after..).filter(|channel| **channel != self.after);
        self.after = *above.next().or_else(|| self.unsent.first())?;
        self.unsent.take(&self.after)
    }

    /// Collects the rows of the next update. Channels that need the disk stay unsent.
    fn collect(
        &mut self,
        machines: &mut Machines<impl StateRead>,
        shards: (ShardId, ShardId),
    ) -> Result<Outgoing, Fatal> {
        let passes = core::mem::take(&mut self.passes);
        let may_wait = self.rounds >= LOAD_ROUNDS;
        let next = || match self.rounds {
            0 => self.take_next(),
            _ => self.unsent.take(&self.cold.pop()?),
        };
        let mut outgoing = machines.outgoing(shards, core::iter::from_fn(next), &passes, may_wait)?;
        self.passes = passes;
        self.cold = core::mem::take(&mut outgoing.cold);
        self.unsent.extend(&self.cold);
        self.is_loading = !self.cold.is_empty();
        self.rounds = if self.is_loading { self.rounds + 1 } else { 0 };
        Ok(outgoing)
    }

    /// Drops tickets, and returns whether there were any. Their channels that still `have_rows` are sent again.
    fn end(&mut self, has_ended: impl Fn(&Ticket) -> bool, have_rows: impl Fn(ChannelId) -> bool) -> bool {
        let mut has_any = false;
        for ticket in self.tickets.extract_if(.., |ticket| has_ended(ticket)) {
            has_any = true;
            for (channel, _) in ticket.channels {
                if self.sent.get(&channel) == Some(&ticket.batch) {
                    self.sent.remove(&channel);
                    self.unsent.extend(have_rows(channel).then_some(channel));
                }
            }
        }
        has_any
    }

    /// Drops tickets that will not be confirmed; returns whether there were any.
    fn give_up(&mut self, is_lost: impl Fn(&Ticket) -> bool) -> bool {
        self.given_up.extend(self.tickets.iter().filter(|it| is_lost(it)).map(|it| (it.batch, it.due_at)));
        self.given_up.drain(..self.given_up.len().saturating_sub(OUTBOX_TICKETS_MAX));
        let was_missed = self.end(is_lost, |_| true);
        self.misses = self.misses.wrapping_add(u32::from(was_missed));
        was_missed
    }

    fn due_at(&self) -> Option<Instant> {
        self.tickets.iter().map(|ticket| ticket.due_at).min()
    }

    /// Counts the time that the answer to a ticket has taken.
    fn observe(&mut self, now: Instant, batch: u64, patience: &mut Patience) {
        let late = self.given_up.extract_if(.., |(given_up, _)| *given_up == batch).map(|(_, due_at)| due_at);
        let timely = self.tickets.iter().filter(|ticket| ticket.batch == batch).map(|ticket| ticket.due_at);
        late.chain(timely).for_each(|due_at| patience.observe(now, due_at));
    }
}

/// When a shard's outbox was last drained, and when it is drained next.
#[derive(Clone, Copy, Debug, Default)]
struct Drains {
    last: Option<Instant>,
    next: Option<Instant>,
    /// The destination at which the last drain had to stop, or 0.
    first: u32,
}

/// All outgoing inbox updates of this node.
#[derive(Debug)]
pub(super) struct Updates {
    /// By (channels' shard, users' shard).
    lanes: BTreeMap<(ShardId, ShardId), Lane>,
    /// By shard.
    drains: Vec<Drains>,
    /// Shards by the time of their next drain. Invariant: it matches `drains`.
    due: BTreeSet<(Instant, ShardId)>,
    /// Starts at a random number, so that an answer to a ticket from before a restart cannot clear another ticket's
    /// rows.
    next_batch: u64,
    patience: Patience,
}

impl Updates {
    pub(super) fn new(shards: u32, seed: u64) -> Self {
        let next_batch = Rng::new(seed).fork(u64::from_be_bytes(*b"tickets\0")).next_u64() >> 2;
        let drains = vec![Drains::default(); shards as usize];
        Self {
            lanes: BTreeMap::new(),
            drains,
            due: BTreeSet::new(),
            next_batch,
            patience: Patience::default(),
        }
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.due.first().map(|&(at, _)| at)
    }

    /// Drops everything about a shard that this node no longer serves.
    pub(super) fn forget(&mut self, shard: ShardId) {
        self.lanes.retain(|&(from, _), _| from != shard);
        self.due.retain(|&(_, due)| due != shard);
        self.drains[shard.0 as usize].next = None;
    }

    /// Schedules a drain of a shard's outbox at this time, unless an earlier one is planned.
    fn plan(&mut self, shard: ShardId, at: Instant) {
        let next = &mut self.drains[shard.0 as usize].next;
        if next.is_some_and(|planned| planned <= at) {
            return;
        }
        if let Some(planned) = next.replace(at) {
            self.due.remove(&(planned, shard));
        }
        self.due.insert((at, shard));
    }
}

impl Exchange {
    /// Schedules a drain if an entry has added to the outbox, after a delay that lets more rows join.
    pub(crate) fn handle_applied(&mut self, cx: &Context<'_, impl StateRead>, shard: ShardId) {
        if cx.leaders.serves(shard) {
            self.send_soon(cx, shard, cx.machines.shard(shard).outbox.grown.iter().copied());
        }
    }

    /// Schedules a drain for these rows of a shard, and for its decisions.
    pub(super) fn send_soon(
        &mut self,
        cx: &Context<'_, impl StateRead>,
        from: ShardId,
        rows: impl Iterator<Item = (ShardId, ChannelId)>,
    ) {
        let mut is_due = cx.machines.shard(from).outbox.decisions.dests().next().is_some();
        for (dest, channel) in rows {
            self.updates.lanes.entry((from, dest)).or_default().unsent.insert(channel);
            is_due = true;
        }
        if is_due {
            self.drain_soon(cx.now, from);
        }
    }

    /// Sends waiting updates again after a shard's leader turned out to be a different node. It waits a little, because
    /// two nodes with outdated information may name each other.
    pub(crate) fn handle_leader_moved(&mut self, now: Instant, dest: ShardId) {
        let lanes = self.updates.lanes.iter_mut().filter(|((_, to), _)| *to == dest);
        let missed =
            lanes.filter_map(|((from, _), lane)| lane.give_up(|ticket| !ticket.is_clearing).then_some(*from));
        for from in missed.collect::<Vec<_>>() {
            self.updates.plan(from, now + self.pace.linger);
        }
    }

    /// Stops waiting for slow confirmations, because those on a broken link are lost. A node is often slow before it dies, and
    /// new leaders are announced only to the replicas of their shards.
    pub(crate) fn handle_peer_down(&mut self, now: Instant) {
        self.updates.patience = Patience::default();
        for from in BTreeSet::from_iter(self.updates.lanes.keys().map(|(from, _)| *from)) {
            self.drain_soon(now, from);
        }
    }

    /// Handles the confirmation that a user shard has stored a ticket's rows, which can now be cleared.
    pub(crate) fn handle_stored(&mut self, now: Instant, from: ShardId, dest: ShardId, batch: u64) {
        let Some(lane) = self.updates.lanes.get_mut(&(from, dest)) else { return };
        lane.observe(now, batch, &mut self.updates.patience);
        let Some(ticket) =
            lane.tickets.iter_mut().find(|ticket| ticket.batch == batch && !ticket.is_clearing)
        else {
            return;
        };
        let is_plain = ticket.is_plain;
        ticket.is_clearing = true;
        ticket.due_at = due_at(now, is_plain);
        let clear =
            OutboxClear { dest, rows: ticket.channels.clone(), pages: core::mem::take(&mut ticket.pages) };
        let decisions = core::mem::take(&mut ticket.decisions);
        lane.misses = 0;
        self.outputs.push_back(Output::Clear { shard: from, batch, decisions, clear, is_plain });
    }

    /// Drops a ticket after its rows were cleared.
    pub(crate) fn handle_cleared(
        &mut self,
        cx: &Context<'_, impl StateRead>,
        from: ShardId,
        dest: ShardId,
        batch: u64,
    ) {
        let Some(lane) = self.updates.lanes.get_mut(&(from, dest)) else { return };
        lane.observe(cx.now, batch, &mut self.updates.patience);
        let outbox = &cx.machines.shard(from).outbox;
        for ticket in lane.tickets.iter().filter(|ticket| ticket.batch == batch) {
            for &(channel, rest) in &ticket.passes {
                lane.passes.remove(&channel);
                lane.passes.extend(rest.map(|rest| (channel, rest)));
            }
        }
        lane.passes.retain(|channel, _| outbox.row(dest, *channel).is_some());
        lane.end(|ticket| ticket.batch == batch, |channel| outbox.row(dest, channel).is_some());
        if !lane.unsent.is_empty() {
            self.drain_soon(cx.now, from);
        } else if lane.tickets.is_empty() {
            self.updates.lanes.remove(&(from, dest));
        }
    }

    /// Lets a lane that has waited for loads go on at this time.
    pub(crate) fn handle_loaded(&mut self, at: Instant, (from, dest): (ShardId, ShardId)) {
        if let Some(lane) = self.updates.lanes.get_mut(&(from, dest)) {
            lane.is_loading = false;
            self.updates.plan(from, at);
        }
    }

    fn drain_soon(&mut self, now: Instant, shard: ShardId) {
        let linger = now + self.pace.linger;
        let pause = self.updates.drains[shard.0 as usize].last.map_or(linger, |at| at + self.pace.pause);
        // Rounded down, so that the outboxes of all shards share their turn and their packets.
        let at = linger.max(pause).0;
        self.updates.plan(shard, Instant(at - at % (self.pace.linger.as_nanos() as u64).max(1)));
    }

    /// Drains the outboxes that are due.
    pub(super) fn drain_due(&mut self, cx: &mut Context<'_, impl StateRead>) -> Result<(), Fatal> {
        for _ in 0..OUTBOX_DRAINS_PER_TURN {
            let Some(&(_, shard)) = self.updates.due.first().filter(|(at, _)| *at <= cx.now) else { break };
            self.updates.due.pop_first();
            self.updates.drains[shard.0 as usize].next = None;
            self.drain(cx, shard)?;
        }
        Ok(())
    }

    fn drain(&mut self, cx: &mut Context<'_, impl StateRead>, from: ShardId) -> Result<(), Fatal> {
        if !cx.leaders.serves(from) {
            return Ok(());
        }
        let patience = self.updates.patience.at(cx.now).max(self.pace.resend);
        let lanes = (from, ShardId(0))..=(from, ShardId(u32::MAX));
        let mut dests: BTreeSet<ShardId> = cx.machines.shard(from).outbox.decisions.dests().collect();
        for (&(_, dest), lane) in self.updates.lanes.range_mut(lanes.clone()) {
            if lane.give_up(|ticket| ticket.due_at + patience <= cx.now) {
                cx.leaders.forget_hint(dest);
            }
            dests.extend((!lane.unsent.is_empty()).then_some(dest));
        }
        let first = ShardId(core::mem::take(&mut self.updates.drains[from.0 as usize].first));
        let mut rows = 0;
        for &dest in dests.range(first..).chain(dests.range(..first)) {
            if rows >= OUTBOX_DRAIN_ROWS {
                self.updates.drains[from.0 as usize].first = dest.0;
                self.updates.plan(from, cx.now + OUTBOX_DRAIN_PAUSE);
                break;
            }
            if self.drain_lane(cx, from, dest, &mut rows)? {
                self.updates.plan(from, cx.now + self.pace.linger + RETRY);
            }
        }
        if let Some(at) = self.updates.lanes.range(lanes).filter_map(|(_, lane)| lane.due_at()).min() {
            self.updates.plan(from, at + patience);
        }
        Ok(())
    }

    /// Sends the next batch of a lane if it is free; returns whether it has more to send soon.
    fn drain_lane(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        from: ShardId,
        dest: ShardId,
        sent_rows: &mut usize,
    ) -> Result<bool, Fatal> {
        let lane = self.updates.lanes.entry((from, dest)).or_default();
        if lane.is_blocked() {
            return Ok(false);
        }
        let Some(node) = cx.node_for(dest, lane.misses) else { return Ok(true) };
        let Outgoing { rows, channels, passes, pages, misses, .. } =
            lane.collect(cx.machines, (from, dest))?;
        if lane.is_loading {
            self.outputs.push_back(Output::Load { lane: (from, dest), misses });
        }
        let decisions = cx.machines.unsent_decisions(from, dest);
        if channels.is_empty() && decisions.is_empty() {
            return Ok(!lane.is_loading && !lane.unsent.is_empty());
        }
        *sent_rows += rows.len();
        // After a batch that leaves a backlog, there is no pause.
        self.updates.drains[from.0 as usize].last =
            (lane.unsent.is_empty() && passes.is_empty()).then_some(cx.now);
        let batch = self.updates.next_batch;
        self.updates.next_batch = (batch + 1) & (u64::MAX >> 2);
        let is_plain = is_plain(&rows, &decisions);
        lane.sent.extend(channels.iter().map(|(channel, _)| (*channel, batch)));
        let ticket = Ticket {
            batch,
            channels,
            passes,
            pages,
            decisions: decisions.clone(),
            due_at: due_at(cx.now, is_plain),
            is_plain,
            is_clearing: false,
        };
        lane.tickets.push(ticket);
        let has_more = is_plain && !lane.unsent.is_empty();
        self.send(
            node,
            RouterMessage::InboxUpdate { from_shard: from, to_shard: dest, batch, rows, decisions },
        );
        Ok(has_more)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_channel_does_not_starve_the_others() {
        let channel = |n| ChannelId([n; 16]);
        let mut lane = Lane { unsent: [1, 2, 3].map(channel).into(), ..Lane::default() };
        let mut take = || {
            lane.unsent.insert(channel(1));
            lane.take_next()
        };
        assert_eq!([take(), take(), take(), take()], [1, 2, 3, 1].map(|n| Some(channel(n))));
    }
}
