//! Liveness of all groups together: ticks, heartbeats of idle groups, broken links and silent nodes.

use throng_base::Instant;
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::RaftMessage;

use super::RaftGroups;
use super::beats::{self, Side};
use super::group::ClearMessage;
use crate::entry::PeerId;

impl RaftGroups {
    pub(super) fn tick(&mut self, stalled: bool) {
        let is_beat = self.ticks_before_beat == 0;
        self.ticks_before_beat =
            self.ticks_before_beat.checked_sub(1).unwrap_or(self.config.heartbeat_ticks - 1);
        self.is_calm = !stalled && !self.retired;
        for shard in (0..self.config.shards).map(ShardId) {
            // A node that cannot write or is about to stop must not campaign.
            if (stalled || self.retired) && !self.group(shard).is_leader() {
                continue;
            }
            let now = self.now;
            let beats = is_beat.then_some(&mut self.beats);
            let (campaigned, busy) = self.groups[shard.0 as usize].tick(now, beats);
            self.stats.campaigns += u64::from(campaigned);
            let group = &mut self.groups[shard.0 as usize];
            self.is_calm &= !busy && group.is_calm();
            for (node, request) in group.clear_requests().into_iter().chain(group.removal_questions()) {
                self.batches.add_message(node, request);
                self.touch(shard);
            }
            if busy {
                self.touch(shard);
            }
        }
    }

    /// Runs the ticks for which a calm node did not wake up. They must precede an input that sets an election timer, or
    /// they would count as time after it.
    pub(super) fn catch_up(&mut self, now: Instant) {
        self.advance(now);
        if self.is_calm {
            self.handle_timeout(now);
        }
    }

    /// Handles a suspect's request to be cleared, or a leader's answer to it.
    pub(super) fn handle_clear_message(&mut self, shard: ShardId, kind: ClearMessage, message: &RaftMessage) {
        let heard = match kind {
            ClearMessage::Request => self.group_mut(shard).handle_clear_request(message),
            ClearMessage::Release => {
                let released = self.change(shard, |group, persists| group.handle_release(message, persists));
                released.map(|()| None)
            }
        };
        match heard {
            Ok(Some(answer)) => self.batches.add_message(PeerId(message.from).node(), answer),
            Ok(None) => (),
            Err(refusal) => refusal.count(&mut self.stats),
        }
        self.pass_on_suspicion(shard);
        self.touch(shard);
    }

    /// Clears a suspect on an operator's word that the damaged end of its log was only an unfinished, unsynced write.
    /// The replica counts again, so a group can elect a leader even if other nodes never return. If the operator is
    /// wrong, acknowledged data can be lost. Returns false if the replica is not a suspect.
    pub fn force_clear(&mut self, now: Instant, shard: ShardId) -> bool {
        self.advance(now);
        let is_cleared = self.change(shard, |group, persists| group.force_clear(persists));
        self.pass_on_suspicion(shard);
        self.touch(shard);
        is_cleared
    }

    /// Handles heartbeats of idle groups, the answers to them, and commit announcements.
    pub(super) fn handle_beats(&mut self, from: NodeId, side: Side, message: &RaftMessage) {
        for beat in beats::read(side, &message.context, from, self.config.node, self.config.shards) {
            let Some(beat) = beat else {
                self.stats.dropped_malformed += 1;
                break;
            };
            let group = &mut self.groups[beat.shard.0 as usize];
            match side {
                Side::Leader if group.handle_heartbeat(&beat) => self.beats.add(from, beat),
                Side::Leader => self.stats.beats_unanswered += 1,
                Side::Follower => group.handle_heartbeat_answer(&beat),
                Side::Commit if group.handle_commit(&beat) => self.touch(beat.shard),
                Side::Commit => {}
            }
        }
        for (node, answers) in self.beats.take(Side::Follower, self.config.node) {
            self.batches.add_message(node, answers);
        }
    }

    /// Handles a broken link to a node. Messages in flight to it are probably lost.
    pub fn handle_peer_down(&mut self, now: Instant, node: NodeId) {
        self.advance(now);
        self.balance.down(node);
        for shard in (0..self.config.shards).map(ShardId) {
            self.group_mut(shard).unreachable(node);
            self.touch(shard);
        }
    }

    /// Reports that a node has not responded for `silence`, or that there is no connection to it
    /// ([`core::time::Duration::MAX`]). In groups that it leads, this time counts towards the next election. In groups
    /// that this node leads, it steps down if it can no longer reach a majority. The driver must discard messages from
    /// that node until it responds again. Otherwise a link that works in only one direction could keep a leader in
    /// place whose followers cannot answer it.
    pub fn handle_peer_silent(&mut self, now: Instant, node: NodeId, silence: core::time::Duration) {
        self.catch_up(now);
        self.is_calm = false;
        self.balance.down(node);
        let ticks = silence.as_nanos() / self.config.tick.as_nanos();
        let ticks = usize::try_from(ticks).unwrap_or(usize::MAX);
        for shard in (0..self.config.shards).map(ShardId) {
            let balance = &self.balance;
            if self.groups[shard.0 as usize].silent(node, ticks, |node| balance.talks(node)) {
                self.stats.let_go += 1;
                self.touch(shard);
            }
        }
    }
}
