//! One Raft group on this node: turns raft's decisions into records, messages and committed entries.
//!
//! ```text
//!   step / tick / propose ─► raft ─► Ready ─┬─ messages ────────────────► batches (leader: at once)
//!                                           ├─ entries + hard state ────► open group commit ─► durable()
//!                                           ├─ persisted messages ──────► held until that commit is durable
//!                                           └─ committed entries ───────► Committed ─► applied()
//! ```
//!
//! A group replaces its raft node when its replica gets a new id (`standing.rs`). Membership is in `members.rs`,
//! truncation in `truncate.rs`, snapshots in `snapshots.rs`, and the handling of damaged logs in `suspicion.rs`.

mod liveness;
mod members;
mod snapshots;
mod splits;
mod standing;
mod suspicion;
mod truncate;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use bytes::Bytes;
use raft::eraftpb::{self, Message, MessageType};
use raft::{RaftState, RawNode, Ready, StateRole};
use throng_base::Instant;
use throng_base::planted::{Bug, is_planted};
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::RaftMessage;

use super::beats::{Beat, Beats};
use super::config::{GroupsConfig, LogRead, RecoverError};
use super::convert;
use super::guard::{self, ElectionTimeouts, Occasion, Refusal};
use super::limits;
use super::output::{Committed, GroupsOutput, GroupsStats, PersistToken, ProposalId, ProposeError, ReadId};
use super::peer_batches::PeerBatches;
use super::persists::{Pending, Persists};
use super::proposals::Proposals;
use super::raft_log::GroupLog;
use super::reads::Reads;
use super::terms::Terms;
use crate::entry::{Entry, HardState, Mark, PeerId};

pub(super) use members::Members;
use snapshots::Transfer;
use splits::Lineage;
pub(super) use standing::Standing;
pub(super) use suspicion::ClearMessage;
use suspicion::{Ballot, Clearances, Suspicion};

/// The destinations for a group's outputs during one turn.
pub(super) struct Turn<'a> {
    pub(super) now: Instant,
    pub(super) persists: &'a mut Persists,
    pub(super) batches: &'a mut PeerBatches,
    pub(super) commits: &'a mut Beats,
    pub(super) outputs: &'a mut VecDeque<GroupsOutput>,
}

/// The group's leadership, as last reported.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Role {
    leader: Option<NodeId>,
    /// The leader's term, or 0 without a leader. Elections without a winner are not reported.
    term: u64,
    serving: bool,
}

/// A planned leadership transfer. New proposals are refused, and the transfer starts once the open ones are answered.
#[derive(Clone, Copy, Debug)]
struct HandOver {
    to: PeerId,
    until: Instant,
}

/// The inputs that the raft nodes of all groups are built from.
pub(super) struct Kit {
    pub(super) config: GroupsConfig,
    pub(super) seed: u64,
    /// A seed that differs at every start.
    pub(super) life: u64,
    pub(super) older: Arc<dyn LogRead>,
}

impl Kit {
    /// A raft node with a log.
    pub(super) fn raw_node(
        &self,
        shard: ShardId,
        peer: PeerId,
        initial: RaftState,
        terms: Terms,
        tail: Vec<Entry>,
        applied: u64,
    ) -> Result<RawNode<GroupLog>, RecoverError> {
        let mut log = GroupLog::new(shard, initial, terms, self.older.clone());
        let tail: Vec<_> = tail.into_iter().map(convert::entry_to_raft).collect();
        log.append(&tail);
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        // Raft needs an id even if this node is not a member. No message is ever sent under it.
        let peer = if peer == PeerId::NONE { PeerId(self.config.node.0) } else { peer };
        RawNode::new(&guard::raft_config(&self.config, peer, applied), log, &logger)
            .map_err(|_| RecoverError::Config("raft refuses the configuration"))
    }
}

/// A restart of the log at a new index. It takes effect in memory at once, and on disk when its mark is durable.
#[derive(Clone, Debug)]
struct Reset {
    /// The `Ready` that contained it, or 0 if it came with a new raft node.
    number: u64,
    mark: Mark,
}

/// One group.
pub(super) struct Group {
    shard: ShardId,
    kit: Arc<Kit>,
    raw: RawNode<GroupLog>,
    /// The number of raft nodes that the group had before this one.
    life: u32,
    standing: Standing,
    members: Members,
    pub(super) lineage: Lineage,
    /// The last index that the flushed state has applied.
    flushed: u64,
    /// A log restart that is not durable yet.
    reset: Option<Reset>,
    /// A log restart that is durable but not reported yet.
    restored: Option<Mark>,
    /// The copy that holds the rows of the snapshot that raft is about to install.
    incoming: u32,
    /// Outgoing snapshots.
    transfers: BTreeMap<PeerId, Transfer>,
    /// Set if this replica may have lost votes or entries.
    suspicion: Option<Suspicion>,
    /// A durable starting point of the log, from which a mark can be written at any time.
    origin: Mark,
    ballot: Ballot,
    clearances: Clearances,
    timeouts: ElectionTimeouts,
    /// Elections started since a leader was last known. This spreads out further attempts.
    campaigns: u32,
    /// How many of these reached the voting stage without electing a leader.
    failed: u32,
    was_candidate: bool,
    proposals: Proposals,
    reads: Reads,
    /// The hard state in the newest record, durable or not.
    saved: HardState,
    /// The number of `Ready`s in group commits that are not durable yet.
    outstanding: u32,
    /// The group commit that contains the newest of them.
    last_token: PersistToken,
    /// The newest `Ready`.
    last_number: u64,
    /// The `Ready` that wrote the current term or vote, until it is durable.
    term_number: Option<u64>,
    /// The newest `Ready` that replaced entries of an older one. Durability of an older `Ready` says nothing about the
    /// entries that raft holds now, so older ones are not reported to raft individually.
    barrier: u64,
    /// The last index that was handed out.
    handed: u64,
    applied: u64,
    role: Role,
    led_since: Option<Instant>,
    hand_over: Option<HandOver>,
    /// The followers that have answered since this leader's last heartbeat.
    answered: Vec<u64>,
    /// The highest commit index that was announced to the followers.
    told: u64,
    /// The last entry this replica knew to be committed when it left the group, by index and term; 0 before that.
    left: (u64, u64),
    /// A removed replica's reply to a vote request: what it knows to be committed.
    removed_answer: Option<Beat>,
    /// The nodes that should hold this group according to the cluster's metadata. Empty if that is not known.
    assigned: Vec<NodeId>,
    /// Ticks for which this replica has had no leader while it was not on one of those nodes.
    orphan_ticks: usize,
}

impl Group {
    /// Creates a group around a recovered raft node.
    pub(super) fn new(
        shard: ShardId,
        kit: Arc<Kit>,
        raw: RawNode<GroupLog>,
        standing: Standing,
        members: Members,
        saved: HardState,
    ) -> Self {
        let applied = raw.raft.raft_log.applied;
        let timeouts = ElectionTimeouts::new(kit.seed, shard, &kit.config);
        let proposals_max = kit.config.proposals_max;
        let origin = Mark {
            index: members.base(),
            term: raw.store().terms().term(members.base()).unwrap_or(0),
            peer: members.peer().0,
            replica: members.replica(),
            conf: members.first_conf().clone(),
            ..Mark::default()
        };
        let mut group = Self {
            shard,
            kit,
            raw,
            life: 0,
            standing,
            members,
            lineage: Lineage::new(shard),
            flushed: applied,
            reset: None,
            restored: None,
            incoming: 0,
            transfers: BTreeMap::new(),
            suspicion: None,
            origin,
            ballot: Ballot::default(),
            clearances: Clearances::default(),
            timeouts,
            campaigns: 0,
            failed: 0,
            was_candidate: false,
            proposals: Proposals::new(proposals_max),
            reads: Reads::default(),
            saved,
            outstanding: 0,
            last_token: PersistToken(0),
            last_number: 0,
            term_number: None,
            barrier: 0,
            handed: applied,
            applied,
            role: Role::default(),
            led_since: None,
            hand_over: None,
            answered: Vec::new(),
            told: 0,
            left: (0, 0),
            removed_answer: None,
            assigned: Vec::new(),
            orphan_ticks: 0,
        };
        group.members_changed();
        group.touched();
        group
    }

    /// Sets the last committed entry for a replica that has already left the group.
    pub(super) fn left(mut self, index: u64, term: u64) -> Self {
        self.left = (index, term);
        self
    }

    /// Must run after every call into raft, because raft may have drawn a new election time-out, which this overwrites.
    fn touched(&mut self) {
        let is_candidate = self.raw.raft.state == StateRole::Candidate;
        let failed = core::mem::replace(&mut self.was_candidate, is_candidate) && !is_candidate;
        self.failed = self.failed.saturating_add(u32::from(failed));
        if self.raw.raft.leader_id != 0 {
            self.campaigns = 0;
            self.failed = 0;
        }
        let term = self.raw.raft.term;
        let campaigns = self.campaigns;
        let failed = self.failed;
        let mut ticks = self.timeouts.ticks(Occasion { term, campaigns, failed, leader: self.leader() });
        if self.is_suspect() {
            ticks += self.kit.config.election_ticks; // Let healthy voters try first: they need only a majority.
        }
        self.raw.raft.set_randomized_election_timeout(ticks);
    }

    // Accessors.

    pub(super) fn is_leader(&self) -> bool {
        self.raw.raft.state == StateRole::Leader
    }

    fn leading_term(&self) -> Option<u64> {
        self.is_leader().then_some(self.raw.raft.term)
    }

    pub(super) fn leader(&self) -> Option<NodeId> {
        (self.raw.raft.leader_id != 0).then(|| PeerId(self.raw.raft.leader_id).node())
    }

    pub(super) fn term(&self) -> u64 {
        self.raw.raft.term
    }

    /// Whether this node leads and has applied an entry from its own term.
    pub(super) fn is_serving(&self) -> bool {
        self.is_leader() && self.raw.store().terms().term(self.applied) == Some(self.raw.raft.term)
    }

    pub(super) fn led_since(&self) -> Option<Instant> {
        self.led_since
    }

    pub(super) fn is_handing_over(&self) -> bool {
        self.hand_over.is_some() || self.raw.raft.lead_transferee.is_some()
    }

    /// How many entries the voter on a node is known to lack, or `None` if it is not known to be replicating.
    pub(super) fn lag(&self, node: NodeId) -> Option<u64> {
        self.lag_of(self.raw.raft.prs().get(self.members.voter_on(node)?.0)?)
    }

    /// How many entries the slowest member has not confirmed. Only a leader knows; other replicas return 0. A member
    /// that has not answered this leader yet does not count, because its position is unknown.
    pub(super) fn slowest_lag(&self) -> u64 {
        let members = self.raw.raft.prs().iter().filter(|_| self.is_leader());
        let slowest = members.map(|(_, progress)| progress.matched).filter(|matched| *matched > 0).min();
        slowest.map_or(0, |matched| self.raw.raft.raft_log.last_index().saturating_sub(matched))
    }

    pub(super) fn last_index(&self) -> u64 {
        self.raw.raft.raft_log.last_index()
    }

    /// The nodes whose member has not confirmed this entry. Only a leader knows.
    pub(super) fn unconfirmed(&self, index: u64) -> impl Iterator<Item = NodeId> {
        let members = self.raw.raft.prs().iter().filter(|_| self.is_leader());
        members.filter(move |(_, progress)| progress.matched < index).map(|(peer, _)| PeerId(*peer).node())
    }

    /// How many entries a member is known to lack. Raft only switches a follower from probing to replicating with the
    /// next entry, which may never come in an idle group. So a probed follower that has everything counts as up to
    /// date.
    fn lag_of(&self, progress: &raft::Progress) -> Option<u64> {
        let lag = self.raw.raft.raft_log.last_index() - progress.matched;
        match progress.state {
            raft::ProgressState::Replicate => Some(lag),
            raft::ProgressState::Probe => (lag == 0).then_some(0),
            raft::ProgressState::Snapshot => None,
        }
    }

    pub(super) fn log(&self) -> &GroupLog {
        self.raw.store()
    }

    /// Evicts applied entries from memory.
    pub(super) fn evict(&mut self, want: usize) -> usize {
        let applied = self.applied;
        self.raw.mut_store().evict(applied, want)
    }

    /// Evicts the entries that had been applied at the previous call. Returns the number of bytes freed.
    pub(super) fn evict_old(&mut self) -> usize {
        let applied = self.applied;
        self.raw.mut_store().evict_old(applied)
    }

    fn unapplied(&self) -> u64 {
        self.raw.raft.raft_log.committed - self.applied
    }

    /// Whether everything that raft has decided on this replica is durable.
    fn is_all_durable(&self) -> bool {
        let raft = &self.raw.raft;
        self.outstanding == 0
            && raft.raft_log.unstable_entries().is_empty()
            && (raft.term, raft.vote) == (self.saved.term, self.saved.vote)
    }

    // Inputs. Those that return a bool report whether there may be something to collect.

    /// Starts an election immediately.
    pub(super) fn campaign(&mut self) {
        self.campaigns += 1;
        // An error means that raft is not ready to campaign. The election time-out will try again.
        let _ = self.raw.campaign();
        self.touched();
    }

    /// Handles a message from another node.
    pub(super) fn step(&mut self, mut message: RaftMessage, persists: &mut Persists) -> Result<(), Refusal> {
        self.address(&message, persists)?;
        self.read_as_suspect(&mut message);
        self.agree_on_start(&message);
        let waits = self.standing == Standing::Fresh;
        let settled = self.is_all_durable();
        let resetting = self.is_resetting();
        let suspect = self.is_suspect();
        let condition = guard::Condition { settled, resetting, waits, suspect };
        if let Err(refusal) = guard::check(&self.raw.raft, &mut message, condition) {
            if refusal == Refusal::BeyondLog {
                self.become_suspect(persists);
            }
            return Err(refusal);
        }
        if !self.weigh(&message) {
            self.touched();
            return Ok(());
        }
        let asked_by = message.suspect;
        let message = convert::message_to_raft(message).ok_or(Refusal::Malformed)?;
        let asks_for_vote = convert::is_vote_request(message.get_msg_type());
        let mut message = message;
        if is_planted(Bug::VoteForStaleLog) && asks_for_vote {
            message.index = u64::MAX;
            message.log_term = u64::MAX;
        }
        if is_planted(Bug::VoteTwice) && message.get_msg_type() == MessageType::MsgRequestVote {
            self.raw.raft.vote = 0;
        }
        if matches!(
            message.get_msg_type(),
            MessageType::MsgHeartbeatResponse | MessageType::MsgAppendResponse
        ) && message.term == self.raw.raft.term
        {
            self.note_answer(message.from);
        }
        let said = self.raw.raft.msgs.len();
        // Raft returns errors for messages that it ignores, such as unsolicited votes or peers without progress.
        let _ = self.raw.step(message);
        self.mark_votes(said, asked_by);
        self.mute(said);
        self.touched();
        Ok(())
    }

    pub(super) fn propose(&mut self, payload: Bytes, id: ProposalId) -> Result<(), ProposeError> {
        if !self.is_leader() {
            return Err(ProposeError::NotLeader { leader: self.leader() });
        }
        if self.is_handing_over() || self.proposals.is_full() || self.unapplied() > limits::UNAPPLIED_MAX {
            return Err(ProposeError::Busy);
        }
        let entry = eraftpb::Entry { data: payload, ..Default::default() };
        let message = Message {
            msg_type: MessageType::MsgPropose,
            from: self.raw.raft.id,
            entries: vec![entry].into(),
            ..Default::default()
        };
        let appended = self.raw.raft.step(message);
        self.touched();
        appended.map_err(|_| ProposeError::Busy)?; // Too many entries are uncommitted.
        self.proposals.add(self.raw.raft.raft_log.last_index(), self.raw.raft.term, id);
        Ok(())
    }

    pub(super) fn read(&mut self, id: ReadId) -> Result<(), ProposeError> {
        match self.leading_term() {
            None => Err(ProposeError::NotLeader { leader: self.leader() }),
            Some(term) if self.reads.add(id, term) => Ok(()),
            Some(_) => Err(ProposeError::Busy),
        }
    }

    /// Handles a broken link to a node. Messages in flight to it are probably lost, and so is a snapshot.
    pub(super) fn unreachable(&mut self, node: NodeId) {
        if !self.is_leader() {
            return;
        }
        for peer in self.members.on(node) {
            self.raw.report_unreachable(peer.0);
            self.end_transfer(peer, false);
        }
        self.touched();
    }

    /// Hands leadership to `to` as soon as the open proposals are answered, or at `until` at the latest. Returns false
    /// if this replica does not lead, is already handing over, or the other node has no vote.
    pub(super) fn begin_hand_over(&mut self, to: NodeId, until: Instant) -> bool {
        if !self.is_leader() || self.is_handing_over() {
            return false;
        }
        let Some(to) = self.members.voter_on(to) else { return false };
        self.hand_over = Some(HandOver { to, until });
        true
    }

    /// Reports that a `Ready` of this group is durable.
    pub(super) fn durable(&mut self, life: u32, number: u64) {
        if life != self.life {
            return; // It belongs to an earlier raft node.
        }
        assert!(self.outstanding > 0, "each Ready becomes durable once");
        assert!(number <= self.last_number, "this Ready was taken before");
        self.outstanding -= 1;
        self.term_number.take_if(|term| *term <= number);
        if number < self.barrier {
            return; // The barrier's own commit is in flight and covers this one.
        }
        // If nothing is outstanding, the later `Ready`s, which had nothing to write, are done as well.
        let number = if self.outstanding == 0 { self.last_number } else { number };
        self.raw.on_persist_ready(number);
        self.reset_durable(number);
        if is_planted(Bug::AckBeforeQuorum) && self.is_leader() {
            let persisted = self.raw.raft.raft_log.persisted;
            self.raw.raft.raft_log.commit_to(persisted);
        }
        self.touched();
    }

    /// Whether the log is restarting, so that reports about applied entries refer to the old log.
    fn is_resetting(&self) -> bool {
        self.reset.is_some() || self.restored.is_some()
    }

    /// Reports that the state machines have applied the log through `index`.
    pub(super) fn applied(&mut self, index: u64, outputs: &mut VecDeque<GroupsOutput>) {
        if self.is_resetting() {
            return;
        }
        assert!(index <= self.handed, "only what was handed out can be applied");
        if index <= self.applied {
            return;
        }
        self.applied = index;
        self.raw.advance_apply_to(index);
        self.touched();
        self.report_ready_reads(outputs);
        self.report_role(outputs);
    }

    // Outputs.

    /// Collects everything that is ready. Returns whether there is more.
    pub(super) fn collect(&mut self, turn: &mut Turn<'_>) -> bool {
        if self.lineage.is_carried {
            return false;
        }
        if let Some(mark) = self.restored.take() {
            turn.outputs.push_back(GroupsOutput::Restored { shard: self.shard, mark });
        }
        self.lead_without_suspicion(turn.persists);
        self.begin_reads();
        self.continue_hand_over(turn.now);
        self.continue_members(turn.now);
        let mut carried = Vec::new();
        for _ in 0..limits::READIES_PER_TURN_MAX {
            if !self.raw.has_ready() {
                break;
            }
            self.take_ready(turn, &mut carried);
        }
        self.announce_commit(&carried, turn.commits);
        if let Some(beat) = self.removed_answer.take() {
            turn.commits.add(beat.follower.node(), beat);
        }
        self.begin_transfers(turn.now, turn.outputs);
        if let Some(error) = self.raw.mut_store().take_failure() {
            turn.outputs.push_back(GroupsOutput::Unreadable { shard: self.shard, error });
        }
        self.report_lost(turn.outputs);
        self.report_ready_reads(turn.outputs);
        self.led_since = if self.is_leader() { self.led_since.or(Some(turn.now)) } else { None };
        self.report_role(turn.outputs);
        if self.has_left() {
            self.become_passive(turn.persists);
        }
        self.raw.has_ready() || self.can_read()
    }

    /// Whether a read round can start. Raft silently drops reads until the leader has committed an entry in its term.
    fn can_read(&self) -> bool {
        self.reads.wants_round() && self.is_leader() && self.raw.raft.commit_to_current_term()
    }

    fn begin_reads(&mut self) {
        if self.can_read() {
            let context = self.reads.begin_round();
            self.raw.read_index(context.to_vec());
            self.touched();
        }
    }

    fn continue_hand_over(&mut self, now: Instant) {
        if !self.is_leader() {
            self.hand_over = None;
        }
        let Some(HandOver { to, until }) = self.hand_over else { return };
        if self.proposals.is_empty() || now >= until {
            self.hand_over = None;
            self.raw.transfer_leader(to.0);
            self.touched();
        }
    }

    /// Processes one `Ready`. Adds the peers whose messages already carry the newest commit index to `carried`.
    fn take_ready(&mut self, turn: &mut Turn<'_>, carried: &mut Vec<u64>) {
        let mut ready = self.raw.ready();
        self.last_number = ready.number();
        let mut messages = ready.take_messages();
        self.save(&mut ready, turn.persists);
        let commit = self.raw.raft.raft_log.committed;
        self.mark_requests(&mut messages);
        for message in messages {
            if message.get_msg_type() == MessageType::MsgAppend && message.commit == commit {
                carried.push(message.to);
            }
            // A sole voter becomes leader before its term is durable. If it sent these messages now and then crashed,
            // it could lead the same term again and reuse indexes for different entries that its learners already hold.
            match self.term_number {
                None => turn.batches.add(self.shard, message),
                Some(_) => turn.persists.hold(self.last_token, self.shard, message),
            }
        }
        let mut messages = ready.take_persisted_messages();
        self.mark_requests(&mut messages);
        for message in messages {
            // These messages may refer to anything up to this `Ready`, so they wait until all of it is durable.
            match self.outstanding {
                _ if is_planted(Bug::HardStateAfterSend) => turn.batches.add(self.shard, message),
                _ if self.is_sign_of_life(&message) => turn.batches.add(self.shard, message),
                0 => turn.batches.add(self.shard, message),
                _ => turn.persists.hold(self.last_token, self.shard, message),
            }
        }
        self.hand_out(ready.take_committed_entries(), turn.outputs);
        for state in ready.take_read_states() {
            self.reads.round_done(&state.request_ctx, state.index);
        }
        self.raw.advance_append_async(ready);
        if self.outstanding == 0 {
            self.raw.on_persist_ready(self.last_number);
        }
        self.touched();
    }

    /// Whether a message only confirms that this replica follows a leader in a durable term. Such a message does not
    /// depend on any entries, so it need not wait for them. If it did, a leader whose followers have slow disks would
    /// step down, because raft counts recent answers, and the next election would take just as long.
    fn is_sign_of_life(&self, message: &Message) -> bool {
        message.get_msg_type() == MessageType::MsgHeartbeatResponse
            && self.term_number.is_none()
            && !self.is_resetting()
    }

    /// Adds everything that must be durable to the open group commit, and keeps in memory what raft will read. A change
    /// of only the commit index is written with the group's next record, unless it commits a change of members: an idle
    /// replica that forgot its promotion in a crash could not replace the voters before it.
    fn save(&mut self, ready: &mut Ready, persists: &mut Persists) {
        let entries = ready.take_entries();
        let changes_members = |entry: &eraftpb::Entry| {
            entry.entry_type == eraftpb::EntryType::EntryConfChangeV2 && entry.index > self.saved.commit
        };
        if !ready.must_sync() && !ready.committed_entries().iter().any(changes_members) {
            assert!(entries.is_empty(), "entries must always be synced");
            return;
        }
        let mark = self.take_snapshot(ready);
        let replaced = self.raw.mut_store().append(&entries);
        if replaced && self.outstanding > 0 {
            self.barrier = self.last_number;
        }
        let state = convert::hard_state_from_raft(&self.raw.raft.hard_state());
        assert!(state.term >= self.saved.term && state.commit >= self.saved.commit, "hard state never falls");
        let changed = (state != self.saved || mark.is_some()).then_some(state);
        if (state.term, state.vote) != (self.saved.term, self.saved.vote) {
            self.term_number = Some(self.last_number);
        }
        self.saved = state;
        let entries: Vec<Entry> = entries.iter().map(convert::entry_from_raft).collect();
        let pending = Pending { shard: self.shard, life: self.life, number: self.last_number };
        self.last_token = persists.add(pending, changed, mark, entries);
        self.outstanding += 1;
    }

    fn hand_out(&mut self, entries: Vec<eraftpb::Entry>, outputs: &mut VecDeque<GroupsOutput>) {
        if entries.is_empty() {
            return;
        }
        assert_eq!(entries[0].index, self.handed + 1, "committed entries come without gaps");
        self.handed += entries.len() as u64;
        let committed = entries.into_iter().map(|entry| Committed {
            kind: convert::entry_kind_from_raft(entry.entry_type),
            index: entry.index,
            term: entry.term,
            proposal: self.proposals.committed(entry.index, entry.term),
            payload: entry.data,
        });
        outputs.push_back(GroupsOutput::Committed { shard: self.shard, entries: committed.collect() });
    }

    fn report_lost(&mut self, outputs: &mut VecDeque<GroupsOutput>) {
        let term = self.leading_term();
        let proposals = self.proposals.lost(term);
        let reads = self.reads.lost(term);
        if !proposals.is_empty() || !reads.is_empty() {
            outputs.push_back(GroupsOutput::Lost { shard: self.shard, proposals, reads });
        }
    }

    fn report_ready_reads(&mut self, outputs: &mut VecDeque<GroupsOutput>) {
        while let Some((index, read)) = self.reads.pop_ready(self.applied) {
            outputs.push_back(GroupsOutput::ReadReady { shard: self.shard, read, index });
        }
    }

    fn report_role(&mut self, outputs: &mut VecDeque<GroupsOutput>) {
        let leader = self.leader();
        let term = if leader.is_some() { self.term() } else { 0 };
        let role = Role { leader, term, serving: self.is_serving() };
        if role != self.role {
            self.role = role;
            let Role { leader, serving, .. } = role;
            outputs.push_back(GroupsOutput::Role { shard: self.shard, leader, term: self.term(), serving });
        }
    }

    /// Adds this group's counters to `stats`.
    pub(super) fn add_stats(&self, stats: &mut GroupsStats) {
        stats.tail_bytes += self.log().bytes() as u64;
        stats.log_reads += self.log().reads();
        self.count_suspicion(stats);
    }
}
