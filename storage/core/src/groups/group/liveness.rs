//! Timing in a group: ticks, heartbeats and their answers, and silent nodes.

use raft::StateRole;
use raft::eraftpb::{Message, MessageType};
use throng_base::Instant;
use throng_wire::ids::NodeId;

use super::{Group, Standing};
use crate::entry::{MEMBERS_MAX, PeerId};
use crate::groups::beats::{Beat, Beats};

impl Group {
    /// Handles one tick. Returns whether an election began, and whether there is something to collect. `beats` is given
    /// if heartbeats are due, and takes those that need no raft message.
    pub(in crate::groups) fn tick(&mut self, now: Instant, beats: Option<&mut Beats>) -> (bool, bool) {
        if self.standing == Standing::Fresh {
            // It never campaigns, but after a missed split its vote may be needed, so the leader's lease has to end.
            self.raw.raft.election_elapsed += 1;
            let raft = &mut self.raw.raft;
            if raft.leader_id != raft::INVALID_ID && raft.election_elapsed > 2 * raft.election_timeout() {
                raft.leader_id = raft::INVALID_ID;
                return (false, true);
            }
        }
        if self.standing != Standing::Member || self.lineage.is_carried {
            return (false, false);
        }
        if self.is_resetting() {
            // Without this, raft would look for unapplied entries below the new start of the log before it campaigns.
            self.raw.raft.election_elapsed = 0;
        }
        let leads = self.is_leader();
        let beats_in_full = leads && beats.is_some_and(|beats| self.beat(beats));
        let busy = self.tick_raft(leads) | self.check_transfers(now) | beats_in_full;
        let campaigned =
            busy && matches!(self.raw.raft.state, StateRole::PreCandidate | StateRole::Candidate);
        if campaigned {
            self.campaigns = self.campaigns.saturating_add(1);
        }
        if campaigned && self.raw.raft.state == StateRole::PreCandidate {
            // Replicas with a live leader ignore pre-votes, and asking again is cheap, so wait only half the time-out.
            self.raw.raft.election_elapsed = self.raw.raft.election_timeout() / 2;
        }
        if busy {
            self.touched();
        }
        (campaigned, busy || self.hand_over.is_some() || self.members.conf().is_joint())
    }

    /// Whether this replica leads, or has heard of its leader so recently that no election is near.
    pub(in crate::groups) fn is_calm(&self) -> bool {
        let raft = &self.raw.raft;
        let follows =
            raft.leader_id != raft::INVALID_ID && raft.election_elapsed < raft.election_timeout() / 2;
        self.standing != Standing::Member || self.is_leader() || follows
    }

    /// Runs raft's own timers. Returns whether there is something to collect. A leader's raft heartbeats are dropped
    /// here, because [`Self::beat`] already sends them more often.
    fn tick_raft(&mut self, leads: bool) -> bool {
        let said = self.raw.raft.msgs.len();
        let busy = self.raw.tick();
        if !leads || !self.is_leader() {
            return busy;
        }
        let messages = &mut self.raw.raft.msgs;
        messages.extract_if(said.., |message| message.msg_type == MessageType::MsgHeartbeat).for_each(drop);
        messages.len() > said
    }

    /// Sends the leader's heartbeat: the short form if that is enough for every follower, otherwise raft's own.
    /// Returns whether raft's was used.
    fn beat(&mut self, beats: &mut Beats) -> bool {
        let is_short = self.is_quiet();
        self.answered.clear();
        if !is_short {
            let id = self.raw.raft.id;
            let message = Message { msg_type: MessageType::MsgBeat, from: id, ..Default::default() };
            let _ = self.raw.raft.step(message); // Cannot fail on a leader.
            return true;
        }
        let raft = &self.raw.raft;
        for (&id, _) in raft.prs().iter().filter(|(id, _)| **id != raft.id) {
            let leader = PeerId(raft.id);
            let follower = PeerId(id);
            let term = raft.term;
            let commit = raft.raft_log.committed;
            beats.add(follower.node(), Beat { shard: self.shard, term, commit, leader, follower });
        }
        false
    }

    /// Whether every follower is up to date and has answered the last heartbeat, and no read is waiting.
    fn is_quiet(&self) -> bool {
        let raft = &self.raw.raft;
        let last = raft.raft_log.last_index();
        let is_even = |(id, progress): (&u64, &raft::Progress)| {
            *id == raft.id
                || progress.state != raft::ProgressState::Snapshot
                    && progress.matched == last
                    && !progress.paused
                    && progress.pending_request_snapshot == 0
                    && self.answered.contains(id)
        };
        raft.raft_log.committed == last
            && raft.read_only.pending_read_count() == 0
            && raft.lead_transferee.is_none()
            && raft.prs().iter().all(is_even)
    }

    /// Handles a short heartbeat. Returns true if this replica agrees with all of it and should answer.
    pub(in crate::groups) fn handle_heartbeat(&mut self, beat: &Beat) -> bool {
        let fits = self.standing == Standing::Member && !self.is_resetting() && !self.is_suspect();
        let raft = &mut self.raw.raft;
        let fits = fits
            && raft.state == StateRole::Follower
            && beat.follower.0 == raft.id
            && beat.leader.0 == raft.leader_id
            && beat.term == raft.term
            && beat.commit == raft.raft_log.committed;
        if fits {
            raft.election_elapsed = 0;
        }
        fits
    }

    /// Announces the commit index to followers, except those that raft's own messages already told in this turn.
    pub(super) fn announce_commit(&mut self, carried: &[u64], commits: &mut Beats) {
        let raft = &self.raw.raft;
        let commit = raft.raft_log.committed;
        if raft.state != StateRole::Leader || commit <= self.told {
            return;
        }
        self.told = commit;
        let Ok(term) = raft.raft_log.term(commit) else { return };
        for (&id, _) in raft.prs().iter().filter(|(id, _)| **id != raft.id && !carried.contains(id)) {
            let leader = PeerId(raft.id);
            let follower = PeerId(id);
            commits.add(follower.node(), Beat { shard: self.shard, term, commit, leader, follower });
        }
    }

    /// Handles an announcement that an entry is committed, given by index and term. If this log has the same entry,
    /// both logs agree up to there (Raft's log matching property). A committed entry stays committed, so the sender's
    /// role does not matter. Returns whether the commit index advanced.
    pub(in crate::groups) fn handle_commit(&mut self, beat: &Beat) -> bool {
        let fits = self.standing == Standing::Member && !self.is_resetting();
        let raft = &mut self.raw.raft;
        let is_new = fits
            && beat.follower.0 == raft.id
            && beat.commit > raft.raft_log.committed
            && raft.raft_log.term(beat.commit).is_ok_and(|term| term == beat.term);
        if is_new {
            raft.raft_log.commit_to(beat.commit);
            self.touched();
        }
        is_new
    }

    /// Handles the answer to a short heartbeat.
    pub(in crate::groups) fn handle_heartbeat_answer(&mut self, beat: &Beat) {
        let raft = &mut self.raw.raft;
        if raft.state == StateRole::Leader && beat.leader.0 == raft.id && beat.term == raft.term {
            if let Some(progress) = raft.mut_prs().get_mut(beat.follower.0) {
                progress.recent_active = true;
            }
            self.note_answer(beat.follower.0);
        }
    }

    /// Records that a follower has answered in this term.
    pub(super) fn note_answer(&mut self, peer: u64) {
        if !self.answered.contains(&peer) && self.answered.len() < 2 * MEMBERS_MAX {
            self.answered.push(peer);
        }
    }

    /// Handles a node that has not responded for some ticks. If it leads this group, that time counts towards the next
    /// election. If this replica leads and can no longer reach a majority of voters, it steps down at once. Returns
    /// whether it stepped down.
    pub(in crate::groups) fn silent(
        &mut self,
        node: NodeId,
        ticks: usize,
        talks: impl Fn(NodeId) -> bool,
    ) -> bool {
        if self.standing != Standing::Member {
            return false;
        }
        let me = self.members.peer().0;
        match self.raw.raft.state {
            StateRole::Follower if self.leader() == Some(node) => {
                // Advance at most to the base election time-out, so that this replica's own election stays in its
                // staggered slot.
                let raft = &mut self.raw.raft;
                raft.election_elapsed = raft.election_elapsed.max(ticks.min(raft.election_timeout()));
                false
            }
            StateRole::Leader => {
                let conf = self.members.conf();
                let majority = |voters: &[u64]| {
                    let there = voters.iter().filter(|peer| **peer == me || talks(PeerId(**peer).node()));
                    voters.is_empty() || there.count() * 2 > voters.len()
                };
                if majority(&conf.voters) && majority(&conf.voters_outgoing) {
                    return false;
                }
                let term = self.raw.raft.term;
                self.raw.raft.become_follower(term, raft::INVALID_ID);
                self.touched();
                true
            }
            StateRole::Follower | StateRole::Candidate | StateRole::PreCandidate => false,
        }
    }
}
