//! Leading shards: proposing what is queued, and cleaning up when leadership is lost.

use throng_storage_core::groups::{ProposalId, ProposeError, ReadId};
use throng_storage_core::state::StateRead;
use throng_wire::code::Code;
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::link::{Refusal, ToGateway};

use super::Router;
use super::queue::{Read, Waiter};
use crate::limits::{LEADER_CHANGE_MAX, RETRY, UNAVAILABLE_RETRY_MS};
use crate::loops::LoopMessage;

impl<S: StateRead> Router<S> {
    /// A shard's leader as reported to gateways. This node is reported only once it serves the shard.
    pub(super) fn leads(&self, shard: ShardId) -> (ShardId, Option<NodeId>, u64) {
        let role = self.leaders.role(shard);
        let leader = role.leader.filter(|&leader| leader != self.config.node || role.is_serving);
        (shard, leader, role.term)
    }

    /// Whether a shard has a leader, or is probably just changing it. Every transfer and election leaves a shard without
    /// a leader for a moment, and clients only wait a little longer.
    pub fn is_available(&self, shard: ShardId) -> bool {
        let role = self.leaders.role(shard);
        role.leader.is_some() || role.leader_lost_at.is_some_and(|at| self.now < at + LEADER_CHANGE_MAX)
    }

    /// Proposes entries and requests read indexes for all busy queues; returns true if there was anything to do.
    pub(super) fn propose_all(&mut self) -> bool {
        let mut worked = false;
        for shard in core::mem::take(&mut self.busy) {
            worked |= self.propose(shard);
            worked |= self.ask(shard);
            // Commands that still wait are checked again when an entry is applied, when a read index is ready, or at
            // this time.
            if let Some(until) = self.queue(shard).gathers_until() {
                self.gathering.insert(shard);
                self.gather_at = Some(self.gather_at.map_or(until, |other| other.min(until)));
            }
        }
        worked
    }

    fn propose(&mut self, shard: ShardId) -> bool {
        let (now, wall) = (self.now, self.wall);
        let mut worked = false;
        while let Some(sealed) = self.queue(shard).next_entry(now, wall) {
            match self.groups.propose(now, shard, sealed.payload.clone()) {
                Ok(id) => {
                    self.queue(shard).proposed(now, id, sealed.waiters);
                    worked = true;
                }
                Err(ProposeError::Busy) => {
                    self.queue(shard).put_back(sealed);
                    self.block(shard);
                    return worked;
                }
                Err(ProposeError::NotLeader { .. }) => {
                    self.queue(shard).put_back(sealed);
                    self.refuse_queued(shard);
                    return worked;
                }
            }
        }
        worked
    }

    fn ask(&mut self, shard: ShardId) -> bool {
        if !self.queue(shard).wants_round() {
            return false;
        }
        match self.groups.read_index(self.now, shard) {
            Ok(id) => {
                self.queue(shard).asked(id);
                true
            }
            Err(ProposeError::Busy) => {
                self.block(shard);
                false
            }
            Err(ProposeError::NotLeader { .. }) => {
                self.refuse_queued(shard);
                false
            }
        }
    }

    /// Stores this node's limits for channels in a shard that has other ones. Called before commands that depend on them,
    /// so that an idle shard has no additional entries.
    pub(super) fn store_limits(&mut self, shard: ShardId) {
        let limits = self.config.groups.within_range();
        let is_stored = self.machines.shard(shard).limits == Some(limits);
        let wanted = Some((self.leaders.role(shard).term, limits));
        if !is_stored && self.queue(shard).limits != wanted && self.queue(shard).has_room() {
            self.queue(shard).limits = wanted;
            self.push(shard, Waiter::NoOne, |entry| entry.limit(&limits));
        }
    }

    /// Retries a shard a little later because its Raft group had no room for it.
    fn block(&mut self, shard: ShardId) {
        self.blocked.insert(shard);
        self.retry_at.get_or_insert(self.now + RETRY);
    }

    /// Handles a change of a shard's leader or of whether this node serves it.
    pub(super) fn role(&mut self, shard: ShardId, leader: Option<NodeId>, term: u64, serving: bool) {
        let before = self.leaders.change(self.now, shard, leader, term, serving);
        if self.is_meta(shard) {
            return; // no gateway asks for the metadata group
        }
        let (cx, is_unchanged) = (&context!(self), before.is_serving && serving && before.term == term);
        if before.is_serving && !is_unchanged {
            self.outputs.forget_shard(shard);
            self.presence.handle_shard_lost(shard);
            self.receipts.handle_shard_lost(cx, shard);
            self.notifications.handle_shard_lost(cx, shard);
            self.exchange.handle_shard_lost(shard);
        }
        if serving && !is_unchanged {
            let known_from = self.presence.handle_shard_gained(self.now, shard);
            self.notifications.handle_shard_gained(known_from, shard);
            self.exchange.handle_shard_gained(cx, shard);
            self.continue_closing(shard);
        }
        if leader.is_some() && (before.leader, before.term) != (leader, term) {
            self.exchange.handle_leader_moved(self.now, shard);
        }
        match serving {
            true => self.meta.schedule(shard, self.now),
            false => self.refuse_queued(shard),
        }
        let (_, leader, term) = self.leads(shard);
        self.outputs.send_to_all(&ToGateway::Leads { shards: vec![(shard, leader, term)] });
        self.tell_siblings(|_| LoopMessage::Leader { shard, leader, term });
    }

    /// Answers the waiters of lost proposals and reads. The outcome is unknown, so they retry with the same id.
    pub(super) fn lost(&mut self, shard: ShardId, proposals: &[ProposalId], reads: &[ReadId]) {
        for id in proposals {
            let proposal = self.queue(shard).take_proposal(*id);
            for waiter in proposal.into_iter().flat_map(|proposal| proposal.waiters) {
                self.abandon(&waiter, None);
            }
            self.busy.insert(shard);
        }
        for id in reads {
            let reads = self.queue(shard).take_round(*id);
            self.refuse_reads(shard, reads);
            self.busy.insert(shard);
        }
    }

    /// Refuses commands that were never proposed, so that their senders ask the leader.
    fn refuse_queued(&mut self, shard: ShardId) {
        let leader = self.leaders.other(shard);
        for waiter in self.queue(shard).take_queued() {
            self.abandon(&waiter, leader);
        }
        let reads = self.queue(shard).take_reads();
        self.refuse_reads(shard, reads);
    }

    fn refuse_reads(&mut self, shard: ShardId, reads: Vec<Read>) {
        let leader = self.leaders.other(shard);
        for read in reads {
            match read {
                Read::Request { link, request } => {
                    self.outputs.reply(&link, request.id, Err(unavailable(leader)))
                }
                Read::Barrier { ask } => self.operated(ask, Err(unavailable(leader))),
                Read::Unsubscribe { .. } => {}
            }
        }
    }

    fn abandon(&mut self, waiter: &Waiter, leader: Option<NodeId>) {
        match waiter {
            Waiter::Request { link, id, counted_as, .. } => {
                self.in_flight.end(counted_as);
                self.outputs.reply(link, *id, Err(unavailable(leader)));
            }
            // The sender repeats unanswered updates.
            Waiter::Inbox(_) | Waiter::Clear { .. } | Waiter::NoOne => {}
            Waiter::News { shard, .. } => self.exchange.forget_news(*shard),
            Waiter::Read { shard, number } => {
                let read = self.queue(*shard).take_logged_read(*number);
                self.refuse_reads(*shard, vec![read]);
            }
            Waiter::Pushed { key } => self.notifications.handle_not_closed(*key),
            Waiter::Closing { shard } => self.queue(*shard).is_closing = false,
            Waiter::Retention => self.retainer.finished(),
            Waiter::Operator { ask } => self.operated(*ask, Err(unavailable(leader))),
        }
    }
}

/// The refusal when this node cannot answer. If it names a `leader`, nothing was proposed here; otherwise the outcome
/// is unknown.
pub(super) fn unavailable(leader: Option<NodeId>) -> Refusal {
    let retry_after_ms = if leader.is_some() { 0 } else { UNAVAILABLE_RETRY_MS };
    Refusal { code: Code::UNAVAILABLE, retry_after_ms, leader }
}
