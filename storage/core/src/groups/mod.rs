//! All Raft groups of one node, as a single state machine without I/O.
//!
//! ```text
//!                     ┌───────────────────────────── RaftGroups ─────────────────────────────┐
//!   propose ─────────►│ group 0 ┐                                                        │
//!   read_index ──────►│ group 1 ├─ one open group commit ─► Persist ──► the log: write, sync
//!   handle_peer ─────►│   …     ├─ one batch per node ────► Send                │        │
//!   handle_timeout ──►│ group n ┘                          Committed, ReadReady, Lost, Role
//!   handle_persisted ◄┼───────────────────────────────────────────────────────┘        │
//!                     └─────────────────────────────────────────────────────────────────┘
//! ```
//!
//! **Calling.** Feed any bounded number of inputs, then drain [`RaftGroups::poll_output`] until it returns `None`. Only
//! groups that an input touched are processed. Start the outputs in the order in which they are returned. The group
//! commit comes first, so the disk writes while messages travel and a leader's followers write in parallel with it
//! (thesis §10.2.1).
//!
//! **Persist before send.** A message that depends on a write is only returned after [`RaftGroups::handle_persisted`]
//! has reported that write, so the driver cannot send it too early.
//!
//! **Group commit.** While the log is busy, everything that becomes ready is collected in one open group commit, with
//! at most one record per group. A few group commits may be in flight, and they complete in order.
//!
//! **Proposals.** Each proposal ends exactly once, in [`GroupsOutput::Committed`] or in [`GroupsOutput::Lost`]. It is
//! lost as soon as this node leaves the term in which it proposed. The entry may still commit, but it then carries no
//! proposal id.
//!
//! **Truncation.** [`RaftGroups::handle_flushed`] reports which entries a restart no longer needs. Entries that
//! followers might need are kept within a budget; a follower that is further behind gets a snapshot
//! (`group/truncate.rs`, `group/snapshots.rs`).
//!
//! **Membership.** Call [`RaftGroups::propose_conf`] on the leader, and [`RaftGroups::apply_conf`] on every replica
//! when it reaches the entry (`group/members.rs`). A node that is not a member of a group keeps a passive replica,
//! which costs nothing and is activated when a leader's message names a new replica on this node (`group/standing.rs`).
//!
//! **Splits.** A group may carry several shards, and then has the number of the first one (`splits.rs`).
//!
//! **Suspects.** A replica whose log ended in damage may have lost votes and entries. It follows the leader, but its
//! votes and acknowledgements do not count until a leader clears it (`group/suspicion.rs`).
//!
//! `RaftGroups` has no leases and does not forward proposals or reads to the leader. The guards that raft 0.7.0 needs
//! are in `guard.rs`.

mod balance;
mod beats;
mod conf_change;
mod config;
mod convert;
mod group;
mod guard;
pub mod limits;
mod liveness;
mod members;
mod output;
mod peer_batches;
mod persists;
mod progress;
mod proposals;
mod raft_log;
mod reads;
mod recover;
mod splits;
mod terms;
#[cfg(test)]
mod tests;

use std::collections::VecDeque;
use std::sync::Arc;

use bytes::Bytes;
use raft::eraftpb::MessageType;
use throng_base::Instant;
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::RaftBatch;

pub use beats::{answers_heartbeats, split_by_shard};
pub use config::{GroupsConfig, LogRead, LogReadError, NoLog, RecoverError, RecoveredGroup, TermRun};
pub use output::{
    ApplyConfError, Committed, ConfStep, GroupsOutput, GroupsStats, PersistToken, ProposalId,
    ProposeConfError, ProposeError, ReadId, SnapshotMeta,
};
pub use progress::Hindrance;

use crate::entry::{PeerId, Record};
use balance::Balance;
use beats::{Beats, Side};
use group::{ClearMessage, Group, Kit, Turn};
use guard::Refusal;
use peer_batches::PeerBatches;
use persists::Persists;

/// All Raft groups of one node. See the [module](self) for the calling order.
pub struct RaftGroups {
    config: GroupsConfig,
    /// Indexed by shard.
    groups: Vec<Group>,
    /// Groups to process in the next turn, without duplicates.
    dirty: Vec<ShardId>,
    is_dirty: Vec<bool>,
    persists: Persists,
    batches: PeerBatches,
    outputs: VecDeque<GroupsOutput>,
    balance: Balance,
    beats: Beats,
    commits: Beats,
    holds_commits: bool,
    holds_writes: bool,
    next_tick: Instant,
    /// Ticks that pass before the one with the next heartbeats. All groups share it, so that they share a message.
    ticks_before_beat: usize,
    /// Whether the last tick found no election near. The ticks before the next heartbeats then need no timer.
    is_calm: bool,
    /// The latest time that an input carried.
    now: Instant,
    next_id: u64,
    /// Bytes of entries in memory, over all groups.
    tail_bytes: usize,
    /// The next group to evict entries from.
    evict_next: usize,
    /// When old entries are evicted next.
    next_aging: Instant,
    retired: bool,
    /// Set while this node prefers not to lead: the next time it tries to hand over its leaderships.
    reluctant: Option<Instant>,
    stats: GroupsStats,
}

impl RaftGroups {
    /// Builds all groups from the state found on disk. Groups without a log may be left out. If this node is a group's
    /// only voter, it leads that group at once.
    ///
    /// # Errors
    /// [`RecoverError`] if a group's recovered state is impossible; the node must not start.
    pub fn new(
        config: GroupsConfig,
        seed: u64,
        now: Instant,
        groups: Vec<RecoveredGroup>,
        log: Box<dyn LogRead>,
    ) -> Result<Self, RecoverError> {
        if let Some(why) = config.fault() {
            return Err(RecoverError::Config(why));
        }
        let found = by_shard(groups, config.shards)?;
        let life = seed ^ now.0.rotate_left(32);
        let kit = Arc::new(Kit { config: config.clone(), seed, life, older: Arc::from(log) });
        let groups =
            found.into_iter().map(|found| recover::group(&kit, found)).collect::<Result<Vec<Group>, _>>()?;
        let mut groups = Self {
            dirty: Vec::with_capacity(groups.len()),
            is_dirty: vec![false; groups.len()],
            persists: Persists::new(config.shards, config.persists_in_flight_max),
            batches: PeerBatches::default(),
            outputs: VecDeque::new(),
            balance: Balance::new(&config, now),
            beats: Beats::default(),
            commits: Beats::default(),
            holds_commits: false,
            holds_writes: false,
            next_tick: now + config.tick,
            ticks_before_beat: 0,
            is_calm: false,
            now,
            next_id: 1,
            tail_bytes: groups.iter().map(|group| group.log().bytes()).sum(),
            evict_next: 0,
            next_aging: now + config.tail_age,
            retired: false,
            reluctant: None,
            stats: GroupsStats::default(),
            groups,
            config,
        };
        groups.begin();
        Ok(groups)
    }

    fn begin(&mut self) {
        for shard in 0..self.config.shards {
            // The very first group commit must record which replicas are suspects, because it overwrites the damaged
            // end of the log.
            self.groups[shard as usize].note_suspicion(&mut self.persists);
            if self.groups[shard as usize].is_alone() {
                self.stats.campaigns += 1;
                self.groups[shard as usize].campaign();
            }
            self.touch(ShardId(shard)); // There may be committed entries to apply again.
        }
    }

    /// The records that say which replicas are suspects, before the first input. If several `RaftGroups` share a log,
    /// write those of all of them as one job first: any commit overwrites the damage that made them suspects.
    pub fn suspicions(&self) -> &[Record] {
        self.persists.open_records()
    }

    fn touch(&mut self, shard: ShardId) {
        let is_dirty = &mut self.is_dirty[shard.0 as usize];
        if !*is_dirty {
            *is_dirty = true;
            self.dirty.push(shard);
        }
    }

    fn group(&self, shard: ShardId) -> &Group {
        &self.groups[shard.0 as usize]
    }

    fn group_mut(&mut self, shard: ShardId) -> &mut Group {
        &mut self.groups[shard.0 as usize]
    }

    /// Runs a change that may affect how much of the log the group holds in memory, and updates the total.
    fn change<R>(&mut self, shard: ShardId, change: impl FnOnce(&mut Group, &mut Persists) -> R) -> R {
        let group = &mut self.groups[shard.0 as usize];
        let before = group.log().bytes();
        let result = change(group, &mut self.persists);
        self.tail_bytes = self.tail_bytes + group.log().bytes() - before;
        result
    }

    fn advance(&mut self, now: Instant) {
        self.now = self.now.max(now);
    }

    fn next_id(&mut self) -> u64 {
        self.next_id += 1;
        self.next_id - 1
    }

    /// Proposes an entry. Batch many commands into each entry.
    ///
    /// # Errors
    /// [`ProposeError`]; nothing was proposed.
    ///
    /// # Panics
    /// If the payload is empty (which marks a new leader's first entry) or longer than [`limits::ENTRY_BYTES_MAX`], or
    /// if the shard does not exist.
    pub fn propose(
        &mut self,
        now: Instant,
        shard: ShardId,
        payload: Bytes,
    ) -> Result<ProposalId, ProposeError> {
        assert!(!payload.is_empty(), "an empty entry says nothing");
        assert!(payload.len() <= limits::ENTRY_BYTES_MAX, "the caller cuts entries");
        self.advance(now);
        let id = ProposalId(self.next_id());
        self.group_mut(shard).propose(payload, id)?;
        self.touch(shard);
        Ok(id)
    }

    /// Requests a linearizable read. [`GroupsOutput::ReadReady`] follows once everything acknowledged before this call
    /// is applied on this node.
    ///
    /// # Errors
    /// [`ProposeError`]; no read was started.
    pub fn read_index(&mut self, now: Instant, shard: ShardId) -> Result<ReadId, ProposeError> {
        self.advance(now);
        let id = ReadId(self.next_id());
        self.group_mut(shard).read(id)?;
        self.touch(shard);
        Ok(id)
    }

    /// Handles messages from another node. Invalid ones are dropped and counted.
    pub fn handle_peer(&mut self, now: Instant, from: NodeId, batch: RaftBatch) {
        self.catch_up(now);
        if !self.balance.record_sign_of_life(from, now) {
            self.stats.dropped_stranger += batch.messages.len() as u64;
            return;
        }
        for message in batch.messages {
            let shard = message.shard;
            if let Some(side) = Side::of(message.kind) {
                self.handle_beats(from, side, &message);
            } else if shard.0 >= self.config.shards {
                self.stats.dropped_shard += 1;
            } else if PeerId(message.from).node() != from {
                self.stats.dropped_stranger += 1;
            } else if let Some(kind) = ClearMessage::of(message.kind) {
                self.handle_clear_message(shard, kind, &message);
            } else if self.reluctant.is_some() && message.kind == MessageType::MsgTimeoutNow as u32 {
                self.stats.dropped_stale += 1;
            } else if let Err(refusal) = self.change(shard, |group, persists| group.step(message, persists)) {
                refusal.count(&mut self.stats);
                self.pass_on_suspicion(shard);
                if matches!(refusal, Refusal::Stranger | Refusal::Stale) {
                    self.touch(shard); // The message may have changed the group, or have an answer.
                }
            } else {
                self.touch(shard);
            }
        }
    }

    /// Reports that a group commit is durable, along with all earlier ones.
    ///
    /// # Panics
    /// If the group commit was never handed out.
    pub fn handle_persisted(&mut self, now: Instant, token: PersistToken) {
        self.advance(now);
        while let Some(commit) = self.persists.pop_durable(token) {
            for pending in commit.pending {
                self.group_mut(pending.shard).durable(pending.life, pending.number);
                self.touch(pending.shard);
            }
            for (shard, message) in commit.messages {
                self.batches.add(shard, message);
            }
        }
    }

    /// Reports that the state machines of a shard have applied its log through `index`.
    ///
    /// # Panics
    /// If the entry was not handed out in [`GroupsOutput::Committed`].
    pub fn handle_applied(&mut self, now: Instant, shard: ShardId, index: u64) {
        self.advance(now);
        self.groups[shard.0 as usize].applied(index, &mut self.outputs);
        self.pass_on_suspicion(shard);
        if self.group(shard).has_left() {
            self.touch(shard);
        }
    }

    /// When to call [`Self::handle_timeout`] next.
    pub fn poll_timeout(&self) -> Option<Instant> {
        let skipped = if self.is_calm { self.ticks_before_beat as u32 } else { 0 };
        Some(self.next_tick + self.config.tick * skipped.min(limits::TICKS_AT_ONCE_MAX - 1))
    }

    /// Ticks all groups. They share one timer so that their heartbeats are sent together.
    pub fn handle_timeout(&mut self, now: Instant) {
        self.advance(now);
        if now < self.next_tick {
            return;
        }
        let tick = self.config.tick;
        let due = 1 + now.since(self.next_tick).as_nanos() / tick.as_nanos();
        let due = u32::try_from(due).unwrap_or(u32::MAX);
        self.next_tick =
            (self.next_tick + tick.saturating_mul(due)).max(now + core::time::Duration::from_nanos(1));
        let stalled = self.is_stalled();
        for _ in 0..due.min(limits::TICKS_AT_ONCE_MAX) {
            self.tick(stalled);
        }
        self.announce_commits(); // Followers do not answer a heartbeat with another commit index.
        for (node, beats) in self.beats.take(Side::Leader, self.config.node) {
            self.batches.add_message(node, beats);
        }
        if stalled || self.retired {
            self.give_away();
        } else if let Some(at) = self.reluctant {
            if at <= now {
                self.reluctant = Some(now + limits::RELUCTANT_EVERY);
                self.give_away();
            }
        } else if self.config.balance
            && let Some((shard, to)) = self.balance.next_move(&self.groups, now)
        {
            self.begin_hand_over(shard, to);
        }
    }

    /// Whether a group commit has taken longer than [`limits::PERSIST_STALL`]. A stalled node hands over its
    /// leaderships, and its driver should stop it.
    pub fn is_stalled(&self) -> bool {
        self.persists.oldest_issued().is_some_and(|issued| self.now.since(issued) >= limits::PERSIST_STALL)
    }

    /// Prepares to stop: hands over all leaderships and stops campaigning. The node is ready to stop when
    /// [`Self::leads_any`] returns false; the caller should limit how long it waits.
    pub fn retire(&mut self, now: Instant) {
        self.advance(now);
        self.retired = true;
        self.give_away();
    }

    /// Sets whether this node prefers not to lead because it is running out of space. A reluctant node hands over its
    /// leaderships, retrying every few seconds, and declines leaderships that others offer. It still campaigns where a
    /// leader is missing, so shards have leaders even if all nodes are reluctant.
    pub fn set_reluctant(&mut self, now: Instant, is_reluctant: bool) {
        self.advance(now);
        match (is_reluctant, self.reluctant) {
            (true, None) => {
                self.reluctant = Some(now + limits::RELUCTANT_EVERY);
                self.give_away();
            }
            (false, Some(_)) => self.reluctant = None,
            _ => {}
        }
    }

    fn give_away(&mut self) {
        for shard in (0..self.config.shards).map(ShardId) {
            let group = self.group(shard);
            if group.is_leader()
                && let Some(to) = self.balance.successor(group, self.now)
            {
                self.begin_hand_over(shard, to);
            }
        }
    }

    /// Hands leadership of a shard to another node as soon as the open proposals are answered; until then new proposals
    /// are `Busy`. Returns false and does nothing if this node does not lead the shard, is already handing it over, or
    /// the other node has no vote. If the other node does not respond, this node keeps the leadership.
    pub fn transfer_leader(&mut self, now: Instant, shard: ShardId, to: NodeId) -> bool {
        self.advance(now);
        self.begin_hand_over(shard, to)
    }

    fn begin_hand_over(&mut self, shard: ShardId, to: NodeId) -> bool {
        let until = self.now + limits::DRAIN_MAX;
        let begun = self.group_mut(shard).begin_hand_over(to, until);
        if begun {
            self.stats.transfers += 1;
            self.touch(shard);
        }
        begun
    }

    /// Returns the next output for the driver to carry out.
    pub fn poll_output(&mut self) -> Option<GroupsOutput> {
        if self.outputs.is_empty() {
            self.collect();
        }
        self.outputs.pop_front()
    }

    /// Runs one turn: combines everything that is ready in the touched groups into one group commit, one batch per
    /// node, and events.
    fn collect(&mut self) {
        let mut events = VecDeque::new();
        let dirty = std::mem::take(&mut self.dirty);
        for &shard in &dirty {
            self.is_dirty[shard.0 as usize] = false;
            self.collect_group(shard, &mut events);
        }
        if self.dirty.is_empty() {
            self.dirty = dirty;
            self.dirty.clear(); // Keeps the allocation.
        }
        if !self.holds_writes
            && let Some(persist) = self.persists.issue(self.now)
        {
            self.stats.persists += 1;
            self.outputs.push_back(persist);
        }
        // These follow the entries that they commit.
        if !self.holds_commits {
            self.announce_commits();
        }
        self.batches.flush(&mut self.outputs);
        self.outputs.append(&mut events);
        self.evict();
    }

    /// Sets whether followers learn of commits only later, because the caller is about to send them more entries.
    pub fn hold_commits(&mut self, holds: bool) {
        self.holds_commits = holds;
    }

    /// Sets whether the open group commit stays open, because the caller expects more entries in a moment.
    pub fn hold_writes(&mut self, holds: bool) {
        self.holds_writes = holds;
    }

    fn announce_commits(&mut self) {
        for (node, commits) in self.commits.take(Side::Commit, self.config.node) {
            self.batches.add_message(node, commits);
        }
    }

    fn collect_group(&mut self, shard: ShardId, outputs: &mut VecDeque<GroupsOutput>) {
        let group = &mut self.groups[shard.0 as usize];
        let persists = &mut self.persists;
        let batches = &mut self.batches;
        let commits = &mut self.commits;
        let mut turn = Turn { now: self.now, persists, batches, commits, outputs };
        let before = group.log().bytes();
        let more = group.collect(&mut turn);
        self.tail_bytes = self.tail_bytes + group.log().bytes() - before;
        if more {
            self.touch(shard);
        }
    }

    /// Evicts old entries, and keeps the others within their budget, taking groups in turn. It frees an extra eighth so
    /// that this runs rarely.
    fn evict(&mut self) {
        if self.now >= self.next_aging {
            self.next_aging = self.now + self.config.tail_age;
            self.tail_bytes -= self.groups.iter_mut().map(Group::evict_old).sum::<usize>();
        }
        if self.tail_bytes <= self.config.tail_bytes_max {
            return;
        }
        let goal = self.config.tail_bytes_max - self.config.tail_bytes_max / 8;
        for _ in 0..self.groups.len() {
            if self.tail_bytes <= goal {
                break;
            }
            self.tail_bytes -= self.groups[self.evict_next].evict(self.tail_bytes - goal);
            self.evict_next = (self.evict_next + 1) % self.groups.len();
        }
    }

    /// Whether this node leads the shard and has applied an entry from its own term.
    pub fn is_serving(&self, shard: ShardId) -> bool {
        self.group(shard).is_serving()
    }

    /// Whether this node's replica of the shard may have lost votes or entries. Its votes and acknowledgements do not
    /// count until a leader has cleared it.
    pub fn is_suspect(&self, shard: ShardId) -> bool {
        self.group(shard).is_suspect()
    }

    /// Whether this node leads any shard.
    pub fn leads_any(&self) -> bool {
        self.groups.iter().any(Group::is_leader)
    }

    /// The shard's leader, if this node knows it.
    pub fn leader(&self, shard: ShardId) -> Option<NodeId> {
        self.group(shard).leader()
    }

    /// The newest term this node has seen in the shard.
    pub fn term(&self, shard: ShardId) -> u64 {
        self.group(shard).term()
    }

    /// How many entries the slowest replica of the shard has not confirmed, or 0 if this node does not lead it.
    pub fn lag(&self, shard: ShardId) -> u64 {
        self.group(shard).slowest_lag()
    }

    /// Counters since the start.
    pub fn stats(&self) -> GroupsStats {
        let mut stats = self.stats;
        self.groups.iter().for_each(|group| group.add_stats(&mut stats));
        stats
    }
}

/// Arranges the recovered groups by shard and adds an empty one for each shard that has none.
fn by_shard(groups: Vec<RecoveredGroup>, shards: u32) -> Result<Vec<RecoveredGroup>, RecoverError> {
    let mut found: Vec<Option<RecoveredGroup>> = Vec::new();
    found.resize_with(shards as usize, || None);
    for group in groups {
        let shard = group.shard;
        let place = found.get_mut(shard.0 as usize).ok_or(RecoverError::UnknownShard(shard))?;
        if place.replace(group).is_some() {
            return Err(RecoverError::Twice(shard));
        }
    }
    let empty = |(shard, group): (usize, Option<RecoveredGroup>)| {
        group.unwrap_or_else(|| RecoveredGroup::empty(ShardId(shard as u32)))
    };
    Ok(found.into_iter().enumerate().map(empty).collect())
}
