//! Leading shards: proposing what the desks have queued, and cleaning up when leadership is lost.

use throng_base::planted::{Bug, is_planted};
use throng_storage_core::groups::{ProposalId, ProposeError, ReadId};
use throng_storage_core::state::StateRead;
use throng_wire::code::Code;
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::link::Refusal;

use super::queue::{Read, Waiter};
use super::{RETRY, Router};
use crate::limits::{LEADER_CHANGE_MAX, UNAVAILABLE_RETRY_MS};

impl<S: StateRead> Router<S> {
    /// A shard's leader as reported to gateways. This node is reported only once it serves the shard.
    pub(super) fn leads(&self, shard: ShardId) -> (ShardId, Option<NodeId>, u64) {
        let desk = &self.desks[shard.0 as usize];
        let leader = desk.leader.filter(|&leader| leader != self.config.node || desk.is_serving);
        (shard, leader, desk.term)
    }

    /// Whether a shard has a leader, or is probably just changing it. Every transfer and election leaves a shard without
    /// a leader for a moment, and clients only wait a little longer.
    pub fn is_available(&self, shard: ShardId) -> bool {
        let desk = &self.desks[shard.0 as usize];
        desk.leader.is_some() || desk.leader_lost_at.is_some_and(|at| self.now < at + LEADER_CHANGE_MAX)
    }

    /// Proposes entries and requests read indexes for all busy desks; returns true if there was anything to do.
    pub(super) fn propose_all(&mut self) -> bool {
        let mut worked = false;
        for shard in core::mem::take(&mut self.busy) {
            worked |= self.propose(shard);
            worked |= self.ask(shard);
            // Commands that still wait are checked again when an entry is applied, when a read index is ready, or at
            // this time.
            if let Some(until) = self.desk(shard).gathers_until() {
                self.gathering.insert(shard);
                self.gather_at = Some(self.gather_at.map_or(until, |other| other.min(until)));
            }
        }
        worked
    }

    fn propose(&mut self, shard: ShardId) -> bool {
        let (now, wall) = (self.now, self.wall);
        let mut worked = false;
        while let Some(sealed) = self.desk(shard).next_entry(now, wall) {
            match self.groups.propose(now, shard, sealed.payload.clone()) {
                Ok(id) => {
                    self.desk(shard).proposed(now, id, sealed.waiters);
                    worked = true;
                }
                Err(ProposeError::Busy) => {
                    self.desk(shard).put_back(sealed);
                    self.block(shard);
                    return worked;
                }
                Err(ProposeError::NotLeader { .. }) => {
                    self.desk(shard).put_back(sealed);
                    self.refuse_queued(shard);
                    return worked;
                }
            }
        }
        worked
    }

    fn ask(&mut self, shard: ShardId) -> bool {
        if !self.desk(shard).wants_round() {
            return false;
        }
        match self.groups.read_index(self.now, shard) {
            Ok(id) => {
                self.desk(shard).asked(id);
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

    /// Retries a shard a little later because its Raft group had no room for it.
    fn block(&mut self, shard: ShardId) {
        self.blocked.insert(shard);
        self.retry_at.get_or_insert(self.now + RETRY);
    }

    /// Handles a change of a shard's leader or of whether this node serves it.
    pub(super) fn role(&mut self, shard: ShardId, leader: Option<NodeId>, term: u64, serving: bool) {
        let now = self.now;
        let desk = self.desk(shard);
        let before = (desk.is_serving, desk.term);
        if desk.leader.is_some() && leader.is_none() {
            desk.leader_lost_at = Some(now);
        }
        (desk.leader, desk.term, desk.is_serving) = (leader, term, serving);
        if self.is_meta(shard) {
            return; // no gateway asks for the metadata group
        }
        if serving {
            self.meta.schedule(shard, now);
        }
        if leader.is_some() {
            self.meta.forget_hint(shard);
        }
        if before.0 && (!serving || before.1 != term) {
            self.outputs.forget_shard(shard);
            self.post.forget_shard(shard);
            self.desk(shard).post_at = None;
        }
        if serving && before != (true, term) {
            self.outputs.begin_shard(shard);
            self.ask_for_followed(shard);
        }
        if !serving {
            self.refuse_queued(shard);
        }
        if serving && !is_planted(Bug::OutboxLostAtLeaderChange) {
            self.post_soon_unless_empty(shard);
        }
        let (shard, leader, term) = self.leads(shard);
        self.outputs.announce_leader(shard, leader, term);
    }

    /// Answers the waiters of lost proposals and reads. The outcome is unknown, so they retry with the same id.
    pub(super) fn lost(&mut self, shard: ShardId, proposals: &[ProposalId], reads: &[ReadId]) {
        for id in proposals {
            let proposal = self.desk(shard).take_proposal(*id);
            for waiter in proposal.into_iter().flat_map(|proposal| proposal.waiters) {
                self.abandon(&waiter, None);
            }
            self.busy.insert(shard);
        }
        for id in reads {
            let reads = self.desk(shard).take_round(*id);
            self.refuse_reads(shard, reads);
            self.busy.insert(shard);
        }
    }

    /// Refuses commands that were never proposed, so that their senders ask the leader.
    fn refuse_queued(&mut self, shard: ShardId) {
        let leader = self.other_leader(shard);
        for waiter in self.desk(shard).take_queued() {
            self.abandon(&waiter, leader);
        }
        let reads = self.desk(shard).take_reads();
        self.refuse_reads(shard, reads);
    }

    fn refuse_reads(&mut self, shard: ShardId, reads: Vec<Read>) {
        let leader = self.other_leader(shard);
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
            Waiter::Request { link, id, flight, .. } => {
                self.flights.end(flight);
                self.outputs.reply(link, *id, Err(unavailable(leader)));
            }
            // The sender repeats unanswered updates.
            Waiter::Inbox { .. } | Waiter::Clear { .. } | Waiter::NoOne => {}
            Waiter::Pushed { key } => self.outputs.push.not_logged(*key),
            Waiter::Retention => self.retainer.finished(),
            Waiter::Operator { ask } => self.operated(*ask, Err(unavailable(leader))),
        }
    }

    /// The leader to redirect clients to, if it is another node.
    pub(super) fn other_leader(&self, shard: ShardId) -> Option<NodeId> {
        self.desks[shard.0 as usize].leader.filter(|&leader| leader != self.config.node)
    }
}

/// The refusal when this node cannot answer. If it names a `leader`, nothing was proposed here; otherwise the outcome
/// is unknown.
pub(super) fn unavailable(leader: Option<NodeId>) -> Refusal {
    let retry_after_ms = if leader.is_some() { 0 } else { UNAVAILABLE_RETRY_MS };
    Refusal { code: Code::UNAVAILABLE, retry_after_ms, leader }
}
