//! The role of this node in a group, and how it changes.
//!
//! ```text
//!                    a leader's message to a newer id
//!   Passive ───────────────────────────────────────────► Fresh ──── snapshot ────► Member
//!      ▲   (never a member, or removed)      ▲  no history, no log, no vote           │
//!      └──────────── its removal is applied ─┼───────────────────────────────────────┘
//!                                            └──── a message to a newer id: it was removed in the meantime
//! ```
//!
//! Each transition creates a new raft node and a new log ([`Mark::reset`]). The new log is durable before any message
//! is sent under the new id.

use bytes::Bytes;
use raft::eraftpb::{Message, MessageType};
use raft::{INVALID_ID, RaftState};
use throng_wire::ids::NodeId;
use throng_wire::peer::RaftMessage;

use super::{Group, Reset};
use crate::entry::{Conf, HardState, Mark, PeerId};
use crate::groups::beats::Beat;
use crate::groups::convert;
use crate::groups::guard::{self, Refusal};
use crate::groups::limits;
use crate::groups::persists::{Pending, Persists};
use crate::groups::terms::Terms;

/// The context of a heartbeat that informs a replica of its removal.
const GONE: &[u8] = b"throng: gone";

/// The role of this node in a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::groups) enum Standing {
    /// The replica takes part in the group.
    Member,
    /// The replica has an id and waits for its first snapshot. Without one, it does not know which members the first
    /// log entries start from.
    Fresh,
    /// The replica does not take part, and its raft node is never stepped.
    Passive,
}

impl Group {
    /// Accepts a message for this replica, or for a newer replica that this node has to create.
    pub(super) fn address(&mut self, message: &RaftMessage, persists: &mut Persists) -> Result<(), Refusal> {
        let to = PeerId(message.to);
        let kind = convert::message_kind(message.kind).ok_or(Refusal::Kind)?;
        if self.lineage.is_carried {
            return Err(Refusal::Stale);
        }
        if to == self.members.peer() && self.standing != Standing::Passive {
            if self.is_stranger(PeerId(message.from)) {
                self.say_gone(message, kind);
                return Err(Refusal::Stranger);
            }
            if kind == MessageType::MsgHeartbeat && message.context == GONE {
                guard::check_fields(message, kind)?;
                self.handle_removal(PeerId(message.from).node(), persists);
                return Err(Refusal::Stranger);
            }
            return Ok(());
        }
        guard::check_fields(message, kind)?;
        self.answer_as_removed(message, to, kind);
        if self.was_mine(to) && self.is_stranger(PeerId(message.from)) {
            // The sender still uses the id that this node had before it left and rejoined.
            self.say_gone(message, kind);
        }
        // A leader has applied the entry that added this replica. Other senders cannot know the new id.
        let leads =
            matches!(kind, MessageType::MsgAppend | MessageType::MsgHeartbeat | MessageType::MsgSnapshot);
        // A voter that has missed a split, or lost its disk, is a member already, and may be needed to elect a leader.
        let is_forgotten =
            self.is_unborn() && to.node() == self.kit.config.node || self.is_doubtful() && self.is_newer(to);
        if !(leads && self.is_newer(to) || is_forgotten) {
            return Err(Refusal::Stranger);
        }
        if self.lineage.is_pinned {
            return Err(Refusal::Stale);
        }
        self.become_fresh(to, persists);
        Ok(())
    }

    /// Whether this node may have forgotten votes or entries in this group, under any id.
    fn is_doubtful(&self) -> bool {
        self.is_suspect() || self.standing == Standing::Passive && self.lineage.begins_as_suspect
    }

    /// Whether an id belongs to a newer replica of this node than the current one.
    pub(super) fn is_newer(&self, peer: PeerId) -> bool {
        peer.node() == self.kit.config.node && peer.incarnation() > self.members.peer().incarnation()
    }

    /// Whether an id belongs to an earlier replica of this node.
    pub(super) fn was_mine(&self, peer: PeerId) -> bool {
        peer.node() == self.kit.config.node && peer.incarnation() < self.members.peer().incarnation()
    }

    /// Whether a replica is not a member, judging by the entries applied here. An id contains the index of the entry
    /// that added the replica, so a replica that was added later is not mistaken for a removed one.
    pub(super) fn is_stranger(&self, peer: PeerId) -> bool {
        let conf = self.members.conf();
        !conf.is_empty()
            && !conf.contains(peer.0)
            && peer.incarnation() <= self.applied.max(self.members.base())
    }

    /// Informs a removed replica that asks for votes. It has missed its removal, and the group no longer replicates to
    /// it.
    fn say_gone(&mut self, message: &RaftMessage, kind: MessageType) {
        if matches!(kind, MessageType::MsgRequestPreVote | MessageType::MsgRequestVote) {
            self.say_gone_to(message.from);
        }
    }

    /// Answers a vote request on a removed replica. It has no vote, but it knows that entries up to its own removal are
    /// committed. This matters if a crash made the remaining members forget that the end of a joint configuration,
    /// which is in their logs, is committed: without this answer they would wait for votes from removed replicas.
    fn answer_as_removed(&mut self, message: &RaftMessage, to: PeerId, kind: MessageType) {
        let asks = matches!(kind, MessageType::MsgRequestPreVote | MessageType::MsgRequestVote);
        let (index, term) = self.left;
        // Index 1 is a placeholder for replicas that knew of no committed entry ([`Self::become_passive`]).
        if asks && to == self.members.peer() && self.standing == Standing::Passive && index > 1 {
            let leader = to;
            let follower = PeerId(message.from);
            self.removed_answer = Some(Beat { shard: self.shard, term, commit: index, leader, follower });
        }
    }

    /// Informs a replica that it was removed. Any member does this, not only the leader, because a removed learner asks
    /// the voters that it knows, and the current leader may not be one of them.
    pub(super) fn say_gone_to(&mut self, to: u64) {
        if self.standing == Standing::Member && !self.is_resetting() {
            self.raw.raft.msgs.push(Message {
                msg_type: MessageType::MsgHeartbeat,
                from: self.members.peer().0,
                to,
                term: self.raw.raft.term,
                context: Bytes::from_static(GONE),
                ..Default::default()
            });
        }
    }

    /// Handles the information that this replica was removed. The sender has applied the removal, so it is committed
    /// and holds in every term. Since it cannot be undone, it is accepted only from nodes that are members according to
    /// this replica's own applied state, or to which the metadata assigns the group.
    fn handle_removal(&mut self, from: NodeId, persists: &mut Persists) {
        let is_known = !self.members.on(from).is_empty() || self.assigned.contains(&from);
        if is_known && self.standing != Standing::Passive && !self.is_resetting() && !self.lineage.is_pinned {
            self.become_passive(persists);
        }
    }

    /// Whether this node waits for a copy: it has an id without one, or has lost a group that is assigned to it.
    pub(in crate::groups) fn lacks_copy(&self) -> bool {
        let is_assigned = self.assigned.contains(&self.kit.config.node);
        self.standing == Standing::Fresh
            || self.kit.config.has_lost_disk && self.standing == Standing::Passive && is_assigned
    }

    pub(in crate::groups) fn assign(&mut self, nodes: &[NodeId]) {
        self.assigned = nodes.to_vec();
    }

    /// Counts a tick, and returns the nodes that this replica should ask now whether it was removed. All members that it
    /// knows may have been replaced, and its last entries would then keep the node's log from shrinking forever. Their
    /// ids are unknown, so each stands for its node's first replica.
    pub(super) fn successors_to_ask(&mut self) -> Vec<PeerId> {
        let is_orphan = self.raw.raft.leader_id == INVALID_ID
            && self.standing != Standing::Passive
            && !self.assigned.contains(&self.kit.config.node);
        self.orphan_ticks = if is_orphan { self.orphan_ticks + 1 } else { 0 };
        if self.orphan_ticks < limits::LEARNER_PATIENCE * self.kit.config.election_ticks
            || self.is_resetting()
        {
            return Vec::new();
        }
        self.orphan_ticks = 0;
        self.assigned.iter().filter_map(|node| PeerId::new(*node, 0)).collect()
    }

    /// Becomes a new member without history.
    fn become_fresh(&mut self, peer: PeerId, persists: &mut Persists) {
        let is_suspect = self.is_doubtful();
        let mark =
            Mark { peer: peer.0, replica: limits::NO_REPLICA, reset: true, is_suspect, ..Mark::default() };
        self.standing = Standing::Fresh;
        self.begin_life(mark, HardState::default(), persists);
        if is_suspect {
            self.suspect(true);
        }
    }

    /// Stops being a member. The id stays on record so that it is never reused. A suspicion stays too: the node may have
    /// forgotten a newer replica.
    pub(super) fn become_passive(&mut self, persists: &mut Persists) {
        self.lineage.begins_as_suspect = self.is_suspect();
        let peer = self.members.peer().0;
        // No entries follow, so the exact index does not matter. It must not be 0, which would mean a new replica.
        let mark = Mark {
            index: self.applied.max(1),
            term: self.log().terms().term(self.applied).unwrap_or(0).max(1),
            peer,
            replica: limits::NO_REPLICA,
            conf: Conf::default(),
            reset: true,
            is_suspect: self.is_suspect(),
        };
        self.standing = Standing::Passive;
        self.left = (mark.index, mark.term);
        let state = self.saved;
        self.begin_life(mark, state, persists);
    }

    /// Whether this replica has applied its own removal and has no work left.
    pub(in crate::groups) fn has_left(&self) -> bool {
        self.standing == Standing::Member
            && !self.is_resetting()
            && !self.members.conf().contains(self.members.peer().0)
            && !self.lineage.is_pinned
            && self.applied == self.handed
            && self.applied == self.raw.raft.raft_log.applied
            && self.outstanding == 0
            && !self.raw.has_ready()
    }

    /// Replaces the raft node and discards the old one's pending output.
    fn begin_life(&mut self, mark: Mark, saved: HardState, persists: &mut Persists) {
        let raw = self.kit.raw_node(
            self.shard,
            PeerId(mark.peer),
            RaftState::default(),
            Terms::new(0, 0),
            Vec::new(),
            0,
        );
        self.raw = raw.expect("raft took this configuration at the start");
        self.life += 1;
        self.members.reset(&Mark { index: 0, conf: Conf::default(), ..mark.clone() });
        self.handed = 0;
        self.applied = 0;
        self.flushed = 0;
        self.last_number = 0;
        self.barrier = 0;
        self.campaigns = 0;
        self.failed = 0;
        self.term_number = None;
        self.transfers.clear();
        self.hand_over = None;
        self.suspicion = None;
        self.restored = None;
        self.saved = saved;
        // The first messages of the new raft node wait until the mark is durable.
        let pending = Pending { shard: self.shard, life: self.life, number: 0 };
        self.last_token = persists.add(pending, Some(saved), Some(mark.clone()), Vec::new());
        self.outstanding = 1;
        self.reset = Some(Reset { number: 0, mark });
        self.members_changed();
        self.touched();
    }

    /// Completes the restart of the log once its `Ready` is durable.
    pub(super) fn reset_durable(&mut self, number: u64) {
        let Some(reset) = self.reset.take_if(|reset| reset.number <= number) else { return };
        if reset.number > 0 {
            self.applied = reset.mark.index;
            self.flushed = reset.mark.index;
            self.raw.advance_apply_to(self.applied);
        }
        self.origin = Mark { reset: false, ..reset.mark.clone() };
        self.restored = Some(reset.mark);
    }
}
