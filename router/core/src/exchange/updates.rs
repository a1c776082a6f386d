//! Moves outbox rows from channels' shards to users' shards.
//!
//! ```text
//!   channel shard's leader                        user shard's leader
//!   outbox row ─ linger ─► InboxUpdate(ticket) ──────► command ─► log ─► applied
//!   row cleared ◄─ applied ◄─ log ◄─ OutboxClear ◄──── InboxStored(ticket)
//! ```
//!
//! The decisions of users travel to the shards that enforce them in the same messages.
//!
//! Each pair of shards has at most one ticket in flight. Tickets are soft state: an unanswered update is sent again,
//! and a new leader starts from the outbox rows, which are replicated.

use std::collections::{BTreeMap, BTreeSet};

use throng_base::planted::{Bug, is_planted};
use throng_base::{Instant, Rng};
use throng_storage_core::state::StateRead;
use throng_wire::ids::{ChannelId, NodeId, Seq, ShardId};
use throng_wire::peer::{Decision, RouterMessage};

use super::{Exchange, Output};
use crate::context::Context;
use crate::entry::{InboxUpdate, OutboxClear};
use crate::fatal::Fatal;
use crate::limits::{INBOX_UPDATE_ROWS_MAX, OUTBOX_BATCH_ROWS, OUTBOX_DRAINS_PER_TURN, RETRY};
use crate::machines::Outgoing;

/// An update in flight from one shard to another.
#[derive(Debug)]
struct Ticket {
    batch: u64,
    channels: Vec<(ChannelId, Seq)>,
    decisions: Vec<Decision>,
    resend_at: Instant,
    is_clearing: bool,
}

/// The state of one pair of shards.
#[derive(Debug, Default)]
struct Lane {
    /// The last channel that was sent; the next batch starts after it.
    after: ChannelId,
    ticket: Option<Ticket>,
    /// Number of consecutive tickets that were not confirmed.
    misses: u32,
}

/// When a shard's outbox was last drained, and when it is drained next.
#[derive(Clone, Copy, Debug, Default)]
struct Drains {
    last: Option<Instant>,
    next: Option<Instant>,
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
}

impl Updates {
    pub(super) fn new(shards: u32, seed: u64) -> Self {
        let next_batch = Rng::new(seed).fork(u64::from_be_bytes(*b"tickets\0")).next_u64() >> 2;
        let drains = vec![Drains::default(); shards as usize];
        Self { lanes: BTreeMap::new(), drains, due: BTreeSet::new(), next_batch }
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

    fn ticket(&mut self, from: ShardId, dest: ShardId, batch: u64) -> Option<&mut Ticket> {
        self.lanes.get_mut(&(from, dest))?.ticket.as_mut().filter(|ticket| ticket.batch == batch)
    }
}

impl Exchange {
    /// Schedules a drain if an entry has added outbox rows, after a delay that lets more rows join them.
    pub(crate) fn handle_applied(&mut self, cx: &mut Context<'_, impl StateRead>, shard: ShardId) {
        if cx.machines.take_outbox_grown(shard) && cx.leaders.serves(shard) {
            self.drain_soon(cx.now, shard);
        }
    }

    /// Sends waiting updates again after a shard's leader turned out to be a different node. It waits a little, because
    /// two nodes with outdated information may name each other.
    pub(crate) fn handle_leader_moved(&mut self, now: Instant, dest: ShardId) {
        let lanes = self.updates.lanes.iter_mut().filter(|((_, to), _)| *to == dest);
        let waiting =
            lanes.filter(|(_, lane)| lane.ticket.as_ref().is_some_and(|ticket| !ticket.is_clearing));
        let from: Vec<ShardId> = waiting
            .map(|((from, _), lane)| {
                (lane.ticket, lane.after) = (None, ChannelId::default());
                lane.misses = lane.misses.wrapping_add(1);
                *from
            })
            .collect();
        let at = now + self.pace.linger;
        from.into_iter().for_each(|shard| self.updates.plan(shard, at));
    }

    /// Handles rows for users of a shard that this node may lead. If it does not lead the shard or has no room, the
    /// sender repeats them.
    pub(crate) fn handle_update(
        &mut self,
        cx: &Context<'_, impl StateRead>,
        (node, batch): (NodeId, u64),
        shard: ShardId,
        update: InboxUpdate,
        decisions: Vec<Decision>,
    ) {
        if update.from.0 >= cx.shards() || shard.0 >= cx.shards() || update.rows.len() > INBOX_UPDATE_ROWS_MAX
        {
            return;
        }
        if cx.leaders.serves(shard) {
            if is_planted(Bug::InboxReportedEarly) {
                self.send(
                    node,
                    RouterMessage::InboxStored { to_shard: update.from, from_shard: shard, batch },
                );
            }
            self.outputs.push_back(Output::Store { shard, node, batch, decisions, update });
        } else if let Some(leader) = cx.leaders.other(shard) {
            self.send(node, RouterMessage::LeaderIs { shard, leader });
        }
    }

    /// Handles the confirmation that a user shard has stored a ticket's rows, which can now be cleared.
    pub(crate) fn handle_stored(&mut self, now: Instant, from: ShardId, dest: ShardId, batch: u64) {
        let Some(ticket) = self.updates.ticket(from, dest, batch).filter(|ticket| !ticket.is_clearing) else {
            return;
        };
        (ticket.is_clearing, ticket.resend_at) = (true, now + self.pace.resend);
        let clear = OutboxClear { dest, rows: core::mem::take(&mut ticket.channels) };
        let decisions = core::mem::take(&mut ticket.decisions);
        self.outputs.push_back(Output::Clear { shard: from, batch, decisions, clear });
    }

    /// Frees the lane after a ticket's rows were cleared.
    pub(crate) fn handle_cleared(
        &mut self,
        cx: &Context<'_, impl StateRead>,
        from: ShardId,
        dest: ShardId,
        batch: u64,
    ) {
        if self.updates.ticket(from, dest, batch).is_none() {
            return;
        }
        if cx.machines.shard(from).outbox.has(dest) {
            let lane = self.updates.lanes.get_mut(&(from, dest)).expect("it has the ticket");
            (lane.ticket, lane.misses) = (None, 0);
        } else {
            self.updates.lanes.remove(&(from, dest));
        }
        self.drain_soon_unless_empty(cx, from);
    }

    /// Schedules a drain for remaining rows, when this node begins to serve a shard or a lane becomes free.
    pub(super) fn drain_soon_unless_empty(&mut self, cx: &Context<'_, impl StateRead>, shard: ShardId) {
        if !cx.machines.shard(shard).outbox.is_empty() {
            self.drain_soon(cx.now, shard);
        }
    }

    fn drain_soon(&mut self, now: Instant, shard: ShardId) {
        let linger = now + self.pace.linger;
        let pause = self.updates.drains[shard.0 as usize].last.map_or(linger, |at| at + self.pace.pause);
        self.updates.plan(shard, linger.max(pause));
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
        let dests: Vec<ShardId> = cx.machines.shard(from).outbox.dests().collect();
        let mut again: Option<Instant> = None;
        for dest in dests {
            let at = self.drain_lane(cx, from, dest)?;
            again = Some(again.map_or(at, |known| known.min(at)));
        }
        if let Some(at) = again {
            self.updates.plan(from, at);
        }
        Ok(())
    }

    /// Sends the next batch of a lane if it is free; returns when to try again.
    fn drain_lane(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        from: ShardId,
        dest: ShardId,
    ) -> Result<Instant, Fatal> {
        let now = cx.now;
        let lane = self.updates.lanes.entry((from, dest)).or_default();
        if let Some(ticket) = lane.ticket.as_ref().filter(|ticket| ticket.resend_at > now) {
            return Ok(ticket.resend_at);
        }
        let was_missed = lane.ticket.take().is_some();
        lane.misses = lane.misses.wrapping_add(u32::from(was_missed));
        let (after, misses) = (lane.after, lane.misses);
        if was_missed {
            cx.leaders.forget_hint(dest);
        }
        let Some(node) = cx.node_for(dest, misses) else {
            return Ok(now + self.pace.linger + RETRY);
        };
        let Outgoing { rows, channels, .. } = cx.machines.outgoing(from, dest, after)?;
        let decisions = cx.machines.unsent_decisions(from, dest);
        if channels.is_empty() && decisions.is_empty() {
            return Ok(now + self.pace.resend);
        }
        let last = channels.last().map_or(after, |&(last, _)| last);
        // A full batch means that there is a backlog, so no pause follows it.
        self.updates.drains[from.0 as usize].last = Some(now).filter(|_| rows.len() < OUTBOX_BATCH_ROWS);
        let batch = self.updates.next_batch;
        self.updates.next_batch = (batch + 1) & (u64::MAX >> 2);
        let resend_at = now + self.pace.resend;
        let ticket = Ticket { batch, channels, decisions: decisions.clone(), resend_at, is_clearing: false };
        self.updates.lanes.insert((from, dest), Lane { after: last, ticket: Some(ticket), misses });
        self.send(
            node,
            RouterMessage::InboxUpdate { from_shard: from, to_shard: dest, batch, rows, decisions },
        );
        Ok(resend_at)
    }
}
