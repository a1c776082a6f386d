//! Handles replicas whose log ended in damage. Such a replica may have lost its last vote, its last entries or even a
//! term, and this is indistinguishable from a write that a crash interrupted. It becomes a suspect: it follows the
//! leader, but its votes and acknowledgements do not count until a leader has cleared it. `docs/internals/raft.md`
//! explains why this is safe.
//!
//! ```text
//!  suspect                                  leader
//!  sends no acknowledgements
//!  CLEAR_REQUEST life ────────────────────► disregards its acknowledgements, appends an empty entry
//!  CLEAR_REQUEST life ────────────────────► that entry is committed, without the suspect
//!  is cleared ◄──────────────────── RELEASE life, term
//! ```
//!
//! A suspect's votes carry the random number of its current life. They count only if *all* voters grant theirs. This
//! lets a group elect a leader after all of its voters lost power at once, and that leader then clears the suspects
//! that voted for it. That does not apply if a majority has lost its disks, because it may have committed entries that
//! no other voter has.

use std::collections::BTreeMap;

use bytes::Bytes;
use raft::eraftpb::{Entry, Message, MessageType};
use raft::{INVALID_ID, StateRole};
use throng_base::Rng;
use throng_base::planted::{Bug, is_planted};
use throng_wire::ids::NodeId;
use throng_wire::peer::RaftMessage;

use super::splits::SuspicionChange;
use super::{Group, Standing};
use crate::entry::{Mark, PeerId};
use crate::groups::convert;
use crate::groups::guard::Refusal;
use crate::groups::limits;
use crate::groups::output::GroupsStats;
use crate::groups::persists::Persists;

/// Message kinds that raft does not know, in addition to those in `beats.rs`.
const CLEAR_REQUEST: u32 = 1_002;
const RELEASE: u32 = 1_003;

/// A bit of a suspect's life.
const HAS_LOG: u64 = 1;

/// The messages between suspects and leaders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::groups) enum ClearMessage {
    /// A suspect asks to be cleared.
    Request,
    /// A leader has cleared the suspect.
    Release,
}

impl ClearMessage {
    /// The meaning of a message kind, or `None` if it is neither of these.
    pub(in crate::groups) fn of(kind: u32) -> Option<Self> {
        match kind {
            CLEAR_REQUEST => Some(Self::Request),
            RELEASE => Some(Self::Release),
            _ => None,
        }
    }
}

/// The state of a replica that is a suspect.
#[derive(Clone, Copy, Debug)]
pub(super) struct Suspicion {
    /// Identifies everything sent since this replica last became a suspect. It is not 0 and has at most 63 bits. It lacks
    /// [`HAS_LOG`] if the replica knows that it has lost its whole log.
    life: u64,
    /// Whether the replica may have voted before. A term that it only learns from a rejection does not change this.
    has_voted: bool,
    /// Whether the suspicion is recorded in the log.
    is_noted: bool,
    /// Ticks since the replica last asked to be cleared.
    elapsed: usize,
}

/// The votes granted in the current election.
#[derive(Debug, Default)]
pub(super) struct Ballot {
    /// The term, whether it is a pre-vote, and the number of the attempt.
    election: (u64, bool, u32),
    /// By voter: 0, or the life of a suspect.
    grants: BTreeMap<u64, u64>,
    /// The suspects that granted the preceding pre-vote, by voter.
    heard: BTreeMap<u64, u64>,
}

/// A leader's record of suspects.
#[derive(Debug, Default)]
pub(super) struct Clearances {
    term: u64,
    /// By replica. Only members are listed.
    cases: BTreeMap<u64, Case>,
    /// How often this replica has become a suspect, and how often it was cleared.
    suspects: u64,
    released: u64,
}

#[derive(Clone, Copy, Debug)]
struct Case {
    life: u64,
    /// The suspect is cleared once this index is committed.
    at: u64,
}

impl Group {
    pub(in crate::groups) fn is_suspect(&self) -> bool {
        self.suspicion.is_some()
    }

    /// Sets the suspicion found during recovery: the end of the log was damaged, or an earlier suspicion was on record.
    pub(in crate::groups) fn suspected(mut self, is_suspect: bool, is_noted: bool) -> Self {
        if (is_suspect || is_noted) && self.standing != Standing::Passive {
            self.suspect(is_noted);
        }
        if self.standing == Standing::Passive {
            self.lineage.begins_as_suspect = is_suspect && self.is_unborn() || is_noted;
            self.origin.is_suspect = is_noted;
        }
        self
    }

    pub(super) fn suspect(&mut self, is_noted: bool) {
        if is_planted(Bug::VoteAfterDamage) {
            return;
        }
        self.clearances.suspects += 1;
        let mut rng = Rng::new(self.kit.life).fork(u64::from(self.shard.0)).fork(self.clearances.suspects);
        // A founder that has lost its disk may not know it, but then has only fresh replicas of the later groups.
        let is_lost = self.kit.config.has_lost_disk || self.standing == Standing::Fresh;
        let has_log = !is_lost || self.last_index() > 0;
        let life = (rng.fork(self.kit.config.node.0).next_u64() >> 2 | 1) << 1 | u64::from(has_log);
        self.suspicion = Some(Suspicion { life, has_voted: self.raw.raft.term > 0, is_noted, elapsed: 0 });
        self.lineage.change = Some(SuspicionChange::Suspected);
        self.touched();
    }

    /// Makes this replica a suspect, after a leader's message has shown that it lost entries it had acknowledged.
    pub(super) fn become_suspect(&mut self, persists: &mut Persists) {
        if self.standing != Standing::Passive && !self.is_resetting() && !self.is_suspect() {
            // Earlier votes and acknowledgements from others were for a replica that still had those entries.
            let term = self.raw.raft.term;
            self.raw.raft.become_follower(term, INVALID_ID);
            self.suspect(false);
            self.note_suspicion(persists);
        }
    }

    /// Records the suspicion in the log, if it is not there yet. At the next start, the end of the log may look
    /// undamaged.
    pub(in crate::groups) fn note_suspicion(&mut self, persists: &mut Persists) {
        self.note_unborn_suspicion(self.lineage.begins_as_suspect, persists);
        let Some(suspicion) = self.suspicion.as_mut().filter(|suspicion| !suspicion.is_noted) else { return };
        suspicion.is_noted = true;
        self.write_mark(true, persists);
    }

    fn write_mark(&mut self, is_suspect: bool, persists: &mut Persists) {
        // This leaves the start of the log unchanged.
        let mark = Mark { is_suspect, reset: false, ..self.origin.clone() };
        self.save_apart(None, Some(mark), persists);
    }

    /// Clears this replica, because what it lost can no longer matter. It is safe to act on this before it is durable:
    /// after a crash, the replica is simply a suspect again. It cannot have lost entries above `last`.
    fn clear(&mut self, last: u64, persists: &mut Persists) {
        self.lineage.change = Some(SuspicionChange::Cleared(last));
        self.suspicion = None;
        self.clearances.released += 1;
        self.write_mark(false, persists);
        self.touched();
    }

    /// Clears this replica on an operator's request. Returns false if it is not a suspect or its log is about to
    /// restart.
    pub(in crate::groups) fn force_clear(&mut self, persists: &mut Persists) -> bool {
        let may = self.is_suspect() && !self.is_resetting();
        if may {
            self.clear(0, persists);
        }
        may
    }

    /// Clears a suspect that has become leader, since that takes the votes of all voters.
    pub(super) fn lead_without_suspicion(&mut self, persists: &mut Persists) {
        if self.is_suspect() && self.is_leader() {
            self.clear(self.raw.raft.raft_log.last_index(), persists);
        }
    }

    pub(super) fn count_suspicion(&self, stats: &mut GroupsStats) {
        stats.suspects += self.clearances.suspects;
        stats.released += self.clearances.released;
    }

    // The suspect's side.

    /// Adjusts a message to what this replica may have lost, and learns from it how much that is.
    pub(super) fn read_as_suspect(&mut self, message: &mut RaftMessage) {
        let Some(suspicion) = &mut self.suspicion else { return };
        suspicion.has_voted |= self.raw.raft.vote != INVALID_ID;
        match convert::message_kind(message.kind) {
            // The commit index relies on acknowledgements from before the loss. The rest of the heartbeat is true, and
            // may be the only way to find the leader: a replica without a log knows no members that it could ask.
            Some(MessageType::MsgHeartbeat) if !is_planted(Bug::SuspectIgnoresLeader) => message.commit = 0,
            // The first leader needed the votes of all founders, so a replica that knows of no vote has forgotten one.
            Some(MessageType::MsgRequestPreVote)
                if message.index > 0 && !suspicion.has_voted && self.standing == Standing::Member =>
            {
                suspicion.life &= !HAS_LOG;
            }
            _ => {}
        }
    }

    /// Filters what raft sent after the first `said` messages. A suspect's acknowledgements and heartbeat answers are
    /// dropped, and its votes are marked.
    pub(super) fn mute(&mut self, said: usize) {
        let Some(Suspicion { life, .. }) = self.suspicion else { return };
        let new = self.raw.raft.msgs.split_off(said);
        let counts = |kind: MessageType| {
            matches!(kind, MessageType::MsgAppendResponse | MessageType::MsgHeartbeatResponse)
        };
        self.raw.raft.msgs.extend(new.into_iter().filter(|message| !counts(message.msg_type)).map(
            |mut message| {
                if convert::is_vote(message.msg_type) {
                    message.priority = life as i64;
                }
                message
            },
        ));
    }

    /// Marks a suspect's vote requests with its life too. In an earlier life it may have sent requests in the same term
    /// with a longer log.
    pub(super) fn mark_requests(&self, messages: &mut [Message]) {
        let Some(Suspicion { life, .. }) = self.suspicion else { return };
        for request in messages.iter_mut().filter(|message| convert::is_vote_request(message.msg_type)) {
            request.priority = life as i64;
        }
    }

    /// Once per heartbeat, a suspect asks the leader to clear it, or all voters if it knows no leader. A learner that
    /// has not heard from a leader for a long time sends the same request with life 0: it cannot campaign, and it may
    /// have been removed.
    pub(in crate::groups) fn clear_requests(&mut self) -> Vec<(NodeId, RaftMessage)> {
        let every = self.kit.config.heartbeat_ticks;
        let is_forsaken = self.is_forsaken();
        let suspect = match self.suspicion.as_mut() {
            None if is_forsaken => {
                self.raw.raft.leader_id = INVALID_ID;
                self.touched();
                0
            }
            None => return Vec::new(),
            Some(suspicion) => {
                suspicion.elapsed += 1;
                if suspicion.elapsed < every {
                    return Vec::new();
                }
                suspicion.elapsed = 0;
                suspicion.life
            }
        };
        let me = self.members.peer().0;
        let raft = &self.raw.raft;
        let to: Vec<u64> = match raft.leader_id {
            INVALID_ID => self.members.conf().all_voters().filter(|peer| *peer != me).collect(),
            leader if leader == me => Vec::new(), // elected in this turn, which also clears it
            leader => vec![leader],
        };
        let shard = self.shard;
        let term = raft.term;
        let request = |to: u64| RaftMessage {
            shard,
            kind: CLEAR_REQUEST,
            from: me,
            to,
            term,
            suspect,
            ..RaftMessage::default()
        };
        to.into_iter().map(|to| (PeerId(to).node(), request(to))).collect()
    }

    /// Returns the requests with life 0 by which a replica asks unknown members whether it was removed.
    pub(in crate::groups) fn removal_questions(&mut self) -> Vec<(NodeId, RaftMessage)> {
        let shard = self.shard;
        let from = self.members.peer().0;
        let term = self.raw.raft.term;
        let request = |to: PeerId| RaftMessage {
            shard,
            kind: CLEAR_REQUEST,
            from,
            to: to.0,
            term,
            ..RaftMessage::default()
        };
        self.successors_to_ask().into_iter().map(|to| (to.node(), request(to))).collect()
    }

    /// Whether this learner should look for its leader. This happens once per election time-out, after the first few.
    fn is_forsaken(&self) -> bool {
        let raft = &self.raw.raft;
        let every = self.kit.config.election_ticks;
        // This runs for every group in every tick, so the rarest condition comes first.
        raft.election_elapsed >= limits::LEARNER_PATIENCE * every
            && raft.election_elapsed.is_multiple_of(every)
            && raft.state == StateRole::Follower
            && self.standing == Standing::Member
            && !self.is_resetting()
            && !self.members.conf().is_voter(self.members.peer().0)
    }

    /// Handles a leader's message that clears this replica. It then counts as having voted for that leader, so it
    /// cannot vote for another one in the same term, even if it has lost an earlier vote.
    pub(in crate::groups) fn handle_release(
        &mut self,
        message: &RaftMessage,
        persists: &mut Persists,
    ) -> Result<(), Refusal> {
        let is_ours = PeerId(message.to) == self.members.peer() && self.standing != Standing::Passive;
        if !is_ours || self.is_stranger(PeerId(message.from)) {
            return Err(Refusal::Stranger);
        }
        if message.term == 0 || message.term > limits::TERM_MAX {
            return Err(Refusal::Malformed);
        }
        let is_meant = self.suspicion.is_some_and(|suspicion| suspicion.life == message.suspect);
        let raft = &mut self.raw.raft;
        let contradicts =
            message.term == raft.term && raft.leader_id != INVALID_ID && raft.leader_id != message.from;
        if !is_meant || message.term < raft.term || contradicts || raft.state == StateRole::Leader {
            return Err(Refusal::Stale);
        }
        if self.is_resetting() {
            return Err(Refusal::Stale); // The suspect will ask again.
        }
        let raft = &mut self.raw.raft;
        raft.become_follower(message.term, message.from);
        raft.vote = message.from;
        self.clear(message.index, persists);
        Ok(())
    }

    // The leader's side.

    /// Handles a suspect's request to be cleared. Returns the answer, if it is available yet. Everything the suspect
    /// acknowledged before is disregarded, because it may have lost it.
    pub(in crate::groups) fn handle_clear_request(
        &mut self,
        message: &RaftMessage,
    ) -> Result<Option<RaftMessage>, Refusal> {
        let from = message.from;
        let life = message.suspect;
        let is_ours = PeerId(message.to) == self.members.peer();
        if (is_ours || self.was_mine(PeerId(message.to))) && self.is_stranger(PeerId(from)) {
            self.say_gone_to(from);
            return Err(Refusal::Stranger);
        }
        if !is_ours || self.standing != Standing::Member {
            return Err(Refusal::Stranger);
        }
        if message.term > limits::TERM_MAX {
            return Err(Refusal::Malformed);
        }
        if life == 0
            || !self.is_leader()
            || self.raw.raft.prs().get(from).is_none()
            || from == self.raw.raft.id
        {
            return Ok(None);
        }
        let term = self.raw.raft.term;
        if message.term > term {
            // As with any message from a newer term. Otherwise the suspect would never follow this leader.
            self.raw.raft.become_follower(message.term, INVALID_ID);
            self.touched();
            return Ok(None);
        }
        if self.clearances.term != term {
            self.clearances.term = term;
            self.clearances.cases = BTreeMap::new();
        }
        let known = self.clearances.cases.get(&from).filter(|case| case.life == life);
        let Some(case) = known else {
            self.open_case(from, life);
            return Ok(None);
        };
        if self.raw.raft.raft_log.committed < case.at {
            return Ok(None);
        }
        self.resume(from);
        Ok(Some(RaftMessage {
            shard: self.shard,
            kind: RELEASE,
            from: message.to,
            to: from,
            term,
            index: self.raw.raft.raft_log.last_index(),
            suspect: life,
            ..RaftMessage::default()
        }))
    }

    /// Disregards everything that a replica acknowledged, and appends the entry whose commit clears it.
    fn open_case(&mut self, from: u64, life: u64) {
        self.transfers.remove(&PeerId(from));
        let raft = &mut self.raw.raft;
        if !raft.append_entry(&mut [Entry::default()]) {
            return; // Too many entries are uncommitted. The suspect will ask again.
        }
        let at = raft.raft_log.last_index();
        if let Some(progress) = raft.mut_prs().get_mut(from) {
            progress.become_probe();
            progress.matched = 0;
            progress.next_idx = at;
        }
        raft.bcast_append();
        self.clearances.cases.retain(|peer, _| self.raw.raft.prs().get(*peer).is_some());
        self.clearances.cases.insert(from, Case { life, at });
        self.touched();
    }

    /// Resends the entries that the replica received but did not acknowledge while it was a suspect.
    fn resume(&mut self, to: u64) {
        let raft = &mut self.raw.raft;
        if let Some(progress) = raft.mut_prs().get_mut(to)
            && progress.state == raft::ProgressState::Probe
        {
            progress.resume();
            raft.send_append(to);
        }
        self.touched();
    }

    // The voter's and the candidate's side.

    /// Marks votes with the life of the suspect that asked for them.
    pub(super) fn mark_votes(&mut self, said: usize, asked_by: u64) {
        if asked_by == 0 {
            return;
        }
        let new = self.raw.raft.msgs.iter_mut().skip(said);
        for vote in new.filter(|message| convert::is_vote(message.msg_type)) {
            vote.context = Bytes::copy_from_slice(&asked_by.to_be_bytes());
        }
    }

    /// Whether raft should see a message now. Votes from suspects, and all votes for a suspect, are held back until all
    /// voters have granted theirs.
    pub(super) fn weigh(&mut self, message: &RaftMessage) -> bool {
        let raft = &self.raw.raft;
        let is_pre = match (raft.state, convert::message_kind(message.kind)) {
            _ if message.reject => return true,
            (StateRole::PreCandidate, Some(MessageType::MsgRequestPreVoteResponse)) => true,
            (StateRole::Candidate, Some(MessageType::MsgRequestVoteResponse)) => false,
            (_, Some(kind)) if convert::is_vote(kind) => return message.suspect == 0,
            _ => return true,
        };
        if !self.members.conf().is_voter(message.from) || !is_pre && message.term != raft.term {
            return message.suspect == 0;
        }
        if let Some(Suspicion { life, .. }) = self.suspicion
            && message.context[..] != life.to_be_bytes()
        {
            return false;
        }
        self.ballot.enter((raft.term, is_pre, self.campaigns));
        let is_known = self.ballot.heard.get(&message.from) == Some(&message.suspect);
        if message.suspect != 0 && !is_pre && !is_known {
            return false; // It may have become a suspect after the other voters had voted.
        }
        self.ballot.grants.insert(message.from, message.suspect);
        let by_suspects = self.is_suspect() || self.ballot.grants.values().any(|life| *life != 0);
        if by_suspects && self.is_unanimous() && !self.is_majority_lost() {
            self.win(is_pre);
            return false;
        }
        message.suspect == 0 && !self.is_suspect()
    }

    fn is_unanimous(&self) -> bool {
        let me = self.members.peer().0;
        self.members.conf().all_voters().all(|voter| voter == me || self.ballot.grants.contains_key(&voter))
    }

    /// Whether the voters that have lost their logs could have committed an entry among themselves.
    fn is_majority_lost(&self) -> bool {
        let conf = self.members.conf();
        let has_lost_log = |voter: &&u64| {
            self.ballot.grants.get(voter).is_some_and(|life| *life != 0 && life & HAS_LOG == 0)
        };
        let is_lost = |voters: &[u64]| 2 * voters.iter().filter(has_lost_log).count() > voters.len();
        is_lost(&conf.voters) || is_lost(&conf.voters_outgoing)
    }

    /// Passes the votes to raft after all voters have granted theirs.
    fn win(&mut self, is_pre: bool) {
        let (msg_type, ahead) = match is_pre {
            true => (MessageType::MsgRequestPreVoteResponse, 1),
            false => (MessageType::MsgRequestVoteResponse, 0),
        };
        let term = self.raw.raft.term;
        let to = self.raw.raft.id;
        let state = self.raw.raft.state;
        for &from in self.ballot.grants.keys() {
            if self.raw.raft.state != state {
                break;
            }
            let vote = Message { msg_type, from, to, term: term + ahead, ..Default::default() };
            let _ = self.raw.step(vote);
        }
        if self.is_leader() {
            let suspects = self.ballot.grants.iter().filter(|(_, life)| **life != 0);
            let cases = suspects.map(|(peer, life)| (*peer, Case { life: *life, at: 0 }));
            self.clearances.term = self.raw.raft.term;
            self.clearances.cases = cases.collect();
        }
    }
}

impl Ballot {
    /// Restarts the count if this is a new election.
    fn enter(&mut self, election: (u64, bool, u32)) {
        let (term, is_pre, _) = election;
        if self.election == election {
            return;
        }
        let follows = self.election.1 && !is_pre && self.election.0 + 1 == term;
        let grants = std::mem::take(&mut self.grants);
        self.heard = if follows { grants } else { BTreeMap::new() };
        self.heard.retain(|_, life| *life != 0);
        self.election = election;
    }
}
