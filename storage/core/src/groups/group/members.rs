//! Membership changes by joint consensus. The leader proposes them, and each replica applies them when it reaches the
//! entry.
//!
//! Changing one vote takes one entry. Larger changes take two: the first enters the joint configuration, and the second
//! leaves it; the leader proposes the second as soon as the first is applied. A leader that is about to lose its vote
//! hands over first. Otherwise it would have to commit the rest of the change without counting itself, and raft 0.7.0
//! panics if a leader is not a member.

use std::collections::{BTreeSet, VecDeque};

use raft::eraftpb::{self, EntryType};
use throng_base::Instant;
use throng_base::planted::{Bug, is_planted};
use throng_wire::ids::NodeId;

use super::{Group, Standing};
use crate::entry::{Conf, MEMBERS_MAX, Mark, PeerId};
use crate::groups::conf_change::{self, Change};
use crate::groups::convert;
use crate::groups::limits;
use crate::groups::output::{ApplyConfError, ConfStep, ProposalId, ProposeConfError};

/// The group's members, and their history as far back as the log may still be truncated.
#[derive(Clone, Debug)]
pub(in crate::groups) struct Members {
    peer: PeerId,
    replica: u32,
    /// The members from each index on, in ascending order. The first item is the start of the log.
    history: VecDeque<(u64, Conf)>,
    /// Below this index, it is unknown when the members changed from the first item to the second.
    exact_from: u64,
}

impl Members {
    /// Builds the history from a mark, and from the members that the state stored for `applied`.
    pub(in crate::groups) fn new(mark: &Mark, applied: u64, conf: Option<Conf>) -> Self {
        let mut members = Self {
            peer: PeerId(mark.peer),
            replica: mark.replica,
            history: VecDeque::from([(mark.index, mark.conf.clone())]),
            exact_from: 0,
        };
        if let Some(conf) = conf {
            // Even if the members are the same at both ends, they may have differed in between.
            members.exact_from = applied;
            if conf != mark.conf {
                members.history.push_back((applied, conf));
            }
        }
        members
    }

    /// Restarts the history at a mark.
    pub(super) fn reset(&mut self, mark: &Mark) {
        *self = Self::new(mark, mark.index, None);
    }

    /// The id of this node's newest replica.
    pub(in crate::groups) fn peer(&self) -> PeerId {
        self.peer
    }

    pub(super) fn replica(&self) -> u32 {
        self.replica
    }

    /// The members as of the last applied entry.
    pub(in crate::groups) fn conf(&self) -> &Conf {
        &self.history.back().expect("it holds the beginning at least").1
    }

    /// The last index that was dropped from the log.
    pub(super) fn base(&self) -> u64 {
        self.history[0].0
    }

    /// The members at the start of the log.
    pub(super) fn first_conf(&self) -> &Conf {
        &self.history[0].1
    }

    /// The index of the last membership change, or the start of the log.
    fn changed_at(&self) -> u64 {
        self.history.back().expect("it holds the beginning at least").0
    }

    fn change(&mut self, index: u64, conf: Conf) {
        self.history.push_back((index, conf));
    }

    /// The members as of an entry, or `None` if they are unknown.
    pub(super) fn conf_at(&self, index: u64) -> Option<&Conf> {
        if index < self.exact_from || index < self.base() {
            return None;
        }
        self.history.iter().rev().find(|(from, _)| *from <= index).map(|(_, conf)| conf)
    }

    /// Drops the history through `index`, whose members must be known.
    pub(super) fn forget(&mut self, index: u64) {
        let conf = self.conf_at(index).expect("the caller asked").clone();
        self.history.retain(|(from, _)| *from > index);
        self.history.push_front((index, conf));
    }

    /// All members on a node. A removed replica and its successor may overlap.
    pub(super) fn on(&self, node: NodeId) -> BTreeSet<PeerId> {
        self.conf().members().map(PeerId).filter(|peer| peer.node() == node).collect()
    }

    /// The voter on a node, not counting outgoing voters.
    pub(in crate::groups) fn voter_on(&self, node: NodeId) -> Option<PeerId> {
        self.conf().voters.iter().copied().map(PeerId).find(|peer| peer.node() == node)
    }

    /// The nodes with a vote in ascending order, not counting outgoing voters.
    pub(in crate::groups) fn voter_nodes(&self) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = self.conf().voters.iter().map(|peer| PeerId(*peer).node()).collect();
        nodes.sort_unstable();
        nodes
    }

    /// Whether this replica is the only voter.
    fn is_alone(&self) -> bool {
        self.conf().voters == [self.peer.0] && !self.conf().is_joint()
    }
}

impl Group {
    pub(in crate::groups) fn members(&self) -> &Members {
        &self.members
    }

    /// Whether this node is the group's only voter.
    pub(in crate::groups) fn is_alone(&self) -> bool {
        self.standing == Standing::Member && self.members.is_alone()
    }

    /// Updates everything that depends on the members.
    pub(super) fn members_changed(&mut self) {
        let voters = self.members.voter_nodes();
        self.timeouts.set_voters(&voters, self.place());
        let added = |peer: u64| PeerId(peer).incarnation() > 0;
        let hides_start = self.members.conf().members().any(added);
        self.raw.mut_store().hides_start = hides_start;
    }

    /// Proposes a membership change.
    pub(in crate::groups) fn propose_conf(
        &mut self,
        steps: &[ConfStep],
        id: ProposalId,
        now: Instant,
        successor: Option<NodeId>,
    ) -> Result<(), ProposeConfError> {
        if !self.is_leader() {
            return Err(ProposeConfError::NotLeader { leader: self.leader() });
        }
        if !self.is_serving() || self.is_handing_over() || self.proposals.is_full() {
            return Err(ProposeConfError::Busy);
        }
        if self.raw.raft.has_pending_conf() || self.members.conf().is_joint() {
            return Err(ProposeConfError::Busy);
        }
        let changes = self.changes(steps)?;
        let me = self.members.peer();
        if changes.iter().any(|change| change.peer() == me) {
            // The caller can retry once another node leads.
            if let Some(to) = successor {
                self.begin_hand_over(to, now + limits::DRAIN_MAX);
            }
            return Err(ProposeConfError::Busy);
        }
        self.append_conf(&changes).map_err(|_| ProposeConfError::Busy)?;
        self.proposals.add(self.raw.raft.raft_log.last_index(), self.raw.raft.term, id);
        Ok(())
    }

    /// Translates the steps into changes of the current members.
    fn changes(&self, steps: &[ConfStep]) -> Result<Vec<Change>, ProposeConfError> {
        let refused = |why| Err(ProposeConfError::Refused(why));
        let conf = self.members.conf();
        if steps.is_empty() || steps.len() > limits::CONF_STEPS_MAX {
            return refused("a change has 1 to 15 steps");
        }
        let mut next = conf.clone();
        let mut changes = Vec::new();
        for step in steps {
            let change = self.change(*step, &next)?;
            let peer = change.peer().0;
            if changes.iter().any(|earlier: &Change| earlier.peer().0 == peer) {
                return refused("two steps concern the same replica");
            }
            next.voters.retain(|voter| *voter != peer);
            next.learners.retain(|learner| *learner != peer);
            match change {
                Change::Voter(_) => next.voters.push(peer),
                Change::Learner(_) => next.learners.push(peer),
                Change::Gone(_) => (),
            }
            changes.push(change);
        }
        if next.voters.is_empty() {
            return refused("no voter would be left");
        }
        if next.voters.len() > limits::VOTERS_MAX || next.learners.len() > MEMBERS_MAX {
            return refused("too many members");
        }
        Ok(changes)
    }

    fn change(&self, step: ConfStep, next: &Conf) -> Result<Change, ProposeConfError> {
        let refused = |why| Err(ProposeConfError::Refused(why));
        let conf = self.members.conf();
        match step {
            ConfStep::AddLearner(node) => {
                // This also applies if the same change removes the old replica. Its vote is needed until the change
                // ends, and a node drops its old replica as soon as it learns of a newer one.
                if next.members().chain(conf.members()).any(|peer| PeerId(peer).node() == node) {
                    return refused("the node already has a replica");
                }
                match PeerId::new(node, self.raw.raft.raft_log.last_index() + 1) {
                    Some(peer) => Ok(Change::Learner(peer)),
                    None => refused("a node id or the log's length is out of range"),
                }
            }
            ConfStep::Promote(peer) if !conf.learners.contains(&peer.0) => {
                refused("only learners can be promoted")
            }
            ConfStep::Promote(peer) if !self.keeps_up(peer) => Err(ProposeConfError::Busy),
            ConfStep::Promote(peer) => Ok(Change::Voter(peer)),
            ConfStep::Demote(peer) if !conf.voters.contains(&peer.0) => refused("only voters can be demoted"),
            ConfStep::Demote(peer) => Ok(Change::Learner(peer)),
            ConfStep::Remove(peer) if !conf.contains(peer.0) => refused("the replica is not a member"),
            ConfStep::Remove(peer) => Ok(Change::Gone(peer)),
        }
    }

    /// Whether a learner is close enough to the end of the log that its vote would not slow the group down.
    pub(in crate::groups) fn keeps_up(&self, peer: PeerId) -> bool {
        let Some(progress) = self.raw.raft.prs().get(peer.0) else { return false };
        self.lag_of(progress).is_some_and(|lag| lag <= limits::PROMOTE_LAG_MAX)
    }

    /// Appends a change as raft's leader would, but without the protobuf encoding that raft expects.
    fn append_conf(&mut self, changes: &[Change]) -> Result<(), ()> {
        let entry = eraftpb::Entry {
            entry_type: EntryType::EntryConfChangeV2,
            data: conf_change::encode(changes).into(),
            ..Default::default()
        };
        let raft = &mut self.raw.raft;
        if !raft.append_entry(&mut [entry]) {
            return Err(()); // Too many entries are uncommitted.
        }
        raft.pending_conf_index = raft.raft_log.last_index();
        raft.bcast_append();
        self.touched();
        Ok(())
    }

    /// Ends a joint change once it is applied, and makes sure that the next leader has a vote.
    pub(super) fn continue_members(&mut self, now: Instant) {
        if !self.is_leader() || !self.members.conf().is_joint() || self.raw.raft.has_pending_conf() {
            return;
        }
        let stays = self.members.conf().voters.contains(&self.members.peer().0);
        let patience = |since: Instant| now.since(since) < limits::LEAVE_PATIENCE;
        if !stays && self.led_since.is_some_and(patience) {
            if !self.is_handing_over()
                && let Some(to) = self.best_voter()
            {
                self.begin_hand_over(to, now + limits::DRAIN_MAX);
            }
            return;
        }
        if !self.is_handing_over() {
            let _ = self.append_conf(&[]); // If too many entries are uncommitted, the next tick tries again.
        }
    }

    /// The other voter that is least behind.
    fn best_voter(&self) -> Option<NodeId> {
        let me = self.kit.config.node;
        let nodes = self.members.voter_nodes().into_iter().filter(|node| *node != me);
        nodes.filter_map(|node| Some((self.lag(node)?, node))).min().map(|(_, node)| node)
    }

    /// Applies a committed change. It must be called exactly once for each change.
    pub(in crate::groups) fn apply_conf(
        &mut self,
        index: u64,
        payload: &[u8],
    ) -> Result<Conf, ApplyConfError> {
        if self.is_resetting() {
            return Ok(self.members.conf().clone()); // The entry belongs to the log before a restart.
        }
        let applied = self.applied.max(self.members.changed_at());
        if index <= applied || index > self.handed {
            return Err(ApplyConfError::Order { index, applied });
        }
        let changes = conf_change::decode(payload).map_err(ApplyConfError::Bytes)?;
        if is_planted(Bug::ConfChangeTwice) {
            let _ = self.raw.apply_conf_change(&conf_change::to_raft(&changes));
        }
        let state = self.raw.apply_conf_change(&conf_change::to_raft(&changes));
        let conf =
            convert::conf_from_raft(&state.map_err(|error| ApplyConfError::Members(error.to_string()))?);
        self.members.change(index, conf.clone());
        self.members_changed();
        self.transfers.retain(|peer, _| conf.contains(peer.0));
        if self.is_leader() && !conf.is_voter(self.members.peer().0) {
            // Otherwise raft would stay leader and panic at the next commit.
            let term = self.raw.raft.term;
            self.raw.raft.become_follower(term, raft::INVALID_ID);
        }
        self.touched();
        Ok(conf)
    }
}
