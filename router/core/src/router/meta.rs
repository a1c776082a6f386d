//! The metadata group on a node: forwards commands to the group's leader, and moves the groups that this node leads
//! towards the members in the map.
//!
//! ```text
//!   handle_meta ─┬─ this node leads ─────────────────► proposed ─► applied ─► MetaDone
//!                └─ another does ─► Meta(ticket) ══════► its handle_meta …  ══► MetaAnswer ─► MetaDone
//!
//!   every 200 ms   own row is out of date ─────────► Register
//!                  leader of the group ───────────► Found, its own members, joining nodes that follow become active
//!                  leader of a shard, unsettled ──► a split, or placement::next_step: one membership change
//! ```
//!
//! Moves are not stored anywhere: the current leader compares the actual members with the desired ones and takes the
//! next step.

use core::net::SocketAddr;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use throng_base::Instant;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::groups::{ConfStep, ProposalId};
use throng_storage_core::state::StateRead;
use throng_wire::ids::{NodeId, ServerTs, ShardId};
use throng_wire::link::ToGateway;
use throng_wire::peer::RouterMessage;

use super::{Output, Router};
use crate::entry::HISTORY_VERSION;
use crate::fatal::Fatal;
use crate::limits::{
    EARLY_GROUP_MEMBERS_MAX, META_ANSWER_MAX, META_EVERY, META_SOON, META_WAITING_MAX, RECONCILE_MOVES_MAX,
    RECONCILE_SHARDS,
};
use crate::loops::LoopMessage;
use crate::machines::Applied;
use crate::meta::placement::{NextStep, next_step};
use crate::meta::{
    Meta, MetaCommand, MetaDone, MetaError, NodeState, Registration, read_answer, read_entry, write_answer,
    write_entry,
};

/// The sender of a metadata command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Waiter {
    /// A caller of [`Router::handle_meta`].
    Caller(u64),
    /// Another node.
    Node(NodeId, u64),
    /// No one: the next comparison shows whether the command worked.
    Nobody,
}

/// A node's work on the metadata.
#[derive(Debug, Default)]
pub(super) struct MetaTasks {
    /// Commands that this node proposed as leader, oldest first.
    proposed: VecDeque<(ProposalId, Waiter)>,
    /// Commands sent to the leader, by caller, with the deadline for the answer.
    asked: BTreeMap<u64, Instant>,
    /// Time of the next comparison.
    at: Instant,
    /// Shards whose members may differ from those in the map.
    unsettled: BTreeSet<ShardId>,
    /// The unsettled shards that are getting a new replica.
    moving: BTreeSet<ShardId>,
    /// The shard to check next.
    next: ShardId,
    /// The last list of nodes that was announced.
    announced: Vec<(NodeId, SocketAddr)>,
    /// The epoch of the map from which `unsettled` was filled.
    epoch: u64,
}

impl MetaTasks {
    /// Schedules the next step of a shard whose members or leader changed.
    pub(super) fn schedule(&mut self, shard: ShardId, now: Instant) {
        self.unsettled.insert(shard);
        self.at = self.at.min(now + META_SOON);
    }

    fn has_room(&self) -> bool {
        self.proposed.len() + self.asked.len() < META_WAITING_MAX
    }
}

impl<S: StateRead> Router<S> {
    /// The metadata group, whose number follows those of the shards; `None` without one.
    fn meta_shard(&self) -> Option<ShardId> {
        self.machines.meta().map(|_| ShardId(self.config.shards))
    }

    pub(super) fn is_meta(&self, shard: ShardId) -> bool {
        self.meta_shard() == Some(shard)
    }

    /// Whether commands of this machine version may be proposed, because every node can apply them.
    pub(super) fn allows(&self, version: u8) -> bool {
        self.machines.meta().is_none_or(|meta| meta.is_open(version)) || is_planted(Bug::VersionNotAwaited)
    }

    /// Whether this loop has the group: that of a shard, or the metadata group.
    pub(super) fn has_group(&self, shard: ShardId) -> bool {
        (shard.0 < self.config.shards || self.is_meta(shard)) && self.owns(shard)
    }

    /// Completes this node's peer address where the configuration leaves the port or the IP address open. Returns the
    /// address that the node announces.
    pub fn complete_peer_address(&mut self, found: SocketAddr) -> Option<SocketAddr> {
        let node = self.config.node;
        let own = self.config.founders.iter_mut().filter(|(founder, _)| *founder == node);
        let mine = own.map(|(_, registration)| registration).chain(&mut self.config.me);
        mine.for_each(|me| me.complete(found));
        self.config.me.as_ref().map(|me| me.peer)
    }

    /// The nodes of the cluster with their peer addresses; empty before the cluster is founded.
    pub fn nodes(&self) -> Vec<(NodeId, SocketAddr)> {
        let members = self.machines.meta().into_iter().flat_map(Meta::members);
        members.map(|node| (node.id, node.peer)).collect()
    }

    /// The highest number ever assigned to a node; 0 before the cluster is founded.
    pub fn last_node(&self) -> NodeId {
        self.machines.meta().map_or(NodeId(0), Meta::last_node)
    }

    /// See [`Meta::founded`].
    pub fn founded(&self) -> Option<ServerTs> {
        self.machines.meta().and_then(Meta::founded)
    }

    /// Whether this node's registry is being kept up to date, because it has a leader or the only vote. Only the first
    /// loop knows.
    pub fn has_current_registry(&self) -> bool {
        self.meta_shard()
            .is_some_and(|shard| self.leaders.role(shard).leader.is_some() || self.groups.is_alone(shard))
    }

    /// Sends a command to the metadata group. [`Output::MetaDone`] with the ticket follows within seconds.
    pub fn handle_meta(&mut self, now: Instant, ticket: u64, command: &MetaCommand) {
        self.advance(now);
        let unavailable = Output::MetaDone { ticket, result: Err(MetaError::Unavailable) };
        let Some(shard) = self.meta_shard().filter(|_| !self.is_stopped && self.meta.has_room()) else {
            return self.output(unavailable);
        };
        if self.serves(shard) {
            return self.propose_meta(shard, command, Waiter::Caller(ticket));
        }
        let Some(leader) = self.leaders.other(shard) else { return self.output(unavailable) };
        self.meta.asked.insert(ticket, self.now + META_ANSWER_MAX);
        let command = write_entry(core::slice::from_ref(command), self.wall);
        self.send_router(leader, RouterMessage::Meta { ticket, command });
    }

    fn propose_meta(&mut self, shard: ShardId, command: &MetaCommand, waiter: Waiter) {
        let payload = write_entry(core::slice::from_ref(command), self.wall);
        match self.groups.propose(self.now, shard, payload) {
            Ok(id) => self.meta.proposed.push_back((id, waiter)),
            Err(_) => self.answer_meta(waiter, Err(MetaError::Unavailable)),
        }
    }

    fn answer_meta(&mut self, waiter: Waiter, result: Result<MetaDone, MetaError>) {
        match waiter {
            Waiter::Caller(ticket) => self.output(Output::MetaDone { ticket, result }),
            Waiter::Node(node, ticket) => {
                let answer = write_answer(&result);
                self.send_router(node, RouterMessage::MetaAnswer { ticket, answer });
            }
            Waiter::Nobody => {}
        }
    }

    /// Handles a command that another node sent to the leader.
    pub(super) fn meta_asked(&mut self, node: NodeId, ticket: u64, command: &[u8]) {
        let waiter = Waiter::Node(node, ticket);
        let command = read_entry(command).ok().and_then(|(_, mut commands)| match commands.len() {
            1 => commands.pop(),
            _ => None,
        });
        match (command, self.meta_shard()) {
            (Some(command), Some(shard)) if self.serves(shard) && self.meta.has_room() => {
                self.propose_meta(shard, &command, waiter);
            }
            _ => self.answer_meta(waiter, Err(MetaError::Unavailable)),
        }
    }

    /// Handles the leader's answer.
    pub(super) fn meta_answered(&mut self, ticket: u64, answer: &[u8]) {
        if let Some(result) = read_answer(answer)
            && self.meta.asked.remove(&ticket).is_some()
        {
            self.output(Output::MetaDone { ticket, result });
        }
    }

    /// Handles a node's report of which node leads a shard.
    pub(super) fn leader_is(&mut self, shard: ShardId, leader: NodeId) {
        if shard.0 < self.config.shards && self.leaders.set_hint(shard, leader) {
            self.exchange.handle_leader_moved(self.now, shard);
        }
    }

    /// Applies an entry of the metadata group.
    pub(super) fn apply_meta(
        &mut self,
        at: Applied,
        payload: &bytes::Bytes,
        proposal: Option<ProposalId>,
    ) -> Result<(), Fatal> {
        let results = self.machines.apply_metadata(at, payload)?;
        let waiter = proposal.and_then(|id| {
            let place = self.meta.proposed.iter().position(|(known, _)| *known == id)?;
            self.meta.proposed.remove(place).map(|(_, waiter)| waiter)
        });
        if let (Some(waiter), Some(result)) = (waiter, results.first()) {
            self.answer_meta(waiter, result.map_err(MetaError::Refused));
        }
        self.meta_changed();
        Ok(())
    }

    /// Updates everything that depends on the metadata after it may have changed.
    pub(super) fn meta_changed(&mut self) {
        let Some(meta) = self.machines.meta().filter(|meta| meta.epoch() > 0) else { return };
        let speaks = self.config.me.as_ref().map(|me| me.speaks);
        if let Some(speaks) = speaks.filter(|speaks| !speaks.includes(meta.version())) {
            return self.stop(Fatal::Version { open: meta.version(), speaks });
        }
        self.meta.at = self.meta.at.min(self.now + META_SOON);
        if self.meta.epoch != meta.epoch() {
            self.meta.epoch = meta.epoch();
            self.meta.unsettled.extend(self.own_shards());
            for shard in self.own_shards() {
                self.groups.handle_assignment(shard, meta.replicas(shard));
            }
        }
        if self.is_first() {
            let meta = |router: &Self| Box::new(router.machines.meta().expect("seen above").clone());
            self.tell_siblings(|router| LoopMessage::Metadata(meta(router)));
        }
        let nodes = self.nodes();
        if self.meta.announced != nodes {
            self.meta.announced.clone_from(&nodes);
            if let Some(message) = self.nodes_message() {
                self.outputs.send_to_all(&message);
            }
            self.output(Output::Nodes { nodes });
        }
    }

    /// The list of nodes that gateways get when they connect; `None` before the cluster is founded. Only the first
    /// loop sends it.
    pub(super) fn nodes_message(&self) -> Option<ToGateway> {
        let nodes = self.meta.announced.clone();
        (self.is_first() && !nodes.is_empty()).then_some(ToGateway::Nodes { nodes })
    }

    /// Handles lost proposals, whose outcome is unknown.
    pub(super) fn meta_lost(&mut self, proposals: &[ProposalId]) {
        let (lost, kept): (VecDeque<_>, VecDeque<_>) =
            core::mem::take(&mut self.meta.proposed).into_iter().partition(|(id, _)| proposals.contains(id));
        self.meta.proposed = kept;
        for (_, waiter) in lost {
            self.answer_meta(waiter, Err(MetaError::Unavailable));
        }
    }

    /// When [`Self::meta_due`] must be called next.
    pub(super) fn meta_timeout(&self) -> Option<Instant> {
        self.meta_shard().map(|_| self.meta.at)
    }

    /// Compares the actual state with the metadata.
    pub(super) fn meta_due(&mut self) {
        let Some(shard) = self.meta_shard().filter(|_| self.meta.at <= self.now) else { return };
        self.meta.at = self.now + META_EVERY;
        let now = self.now;
        let late: Vec<u64> =
            self.meta.asked.iter().filter(|(_, until)| **until <= now).map(|(ticket, _)| *ticket).collect();
        for ticket in late {
            self.meta.asked.remove(&ticket);
            self.output(Output::MetaDone { ticket, result: Err(MetaError::Unavailable) });
        }
        if self.serves(shard) {
            self.lead_meta(shard);
            self.meta.moving.remove(&shard); // copies of the metadata are small
        }
        if self.is_first() {
            self.say_who_i_am(shard);
        }
        self.reconcile_some();
    }

    /// Takes the next step, if any, that the leader of the metadata group is responsible for.
    fn lead_meta(&mut self, shard: ShardId) {
        if !self.meta.proposed.is_empty() {
            return;
        }
        let Some(meta) = self.machines.meta() else { return };
        if meta.epoch() == 0 {
            if !self.config.founders.is_empty() {
                let founding = MetaCommand::Found(self.config.founders.clone());
                self.propose_meta(shard, &founding, Waiter::Nobody);
            }
            return;
        }
        if let Some(version) = meta.version_spoken_by_all().filter(|version| !meta.is_open(*version)) {
            return self.propose_meta(shard, &MetaCommand::OpenVersion(version), Waiter::Nobody);
        }
        let (voters, followers) = meta.own_replicas();
        let conf = self.groups.conf(shard);
        // A node becomes active once it follows the group: then it knows the other nodes, and they know it.
        let joining = meta.members().filter(|node| node.state == NodeState::Joining);
        let follows = joining.map(|node| node.id).find(|node| {
            let mut peers = conf.members().map(throng_storage_core::entry::PeerId);
            peers.any(|peer| peer.node() == *node && self.groups.keeps_up(shard, peer))
        });
        if let Some(node) = follows {
            let command = MetaCommand::SetState { node, state: NodeState::Active };
            return self.propose_meta(shard, &command, Waiter::Nobody);
        }
        let may_add = conf.members().count() < EARLY_GROUP_MEMBERS_MAX || self.allows(HISTORY_VERSION);
        self.take_step(shard, &voters, &followers, may_add);
    }

    /// Updates this node's row if its addresses or versions have changed since it last ran.
    fn say_who_i_am(&mut self, shard: ShardId) {
        let (Some(me), Some(meta)) = (&self.config.me, self.machines.meta()) else { return };
        let id = self.config.node;
        let Some(row) = meta.node(id).filter(|row| row.state != NodeState::Gone) else { return };
        let mut node = Registration { join: row.join, ..me.clone() }; // the id may have been lost with a disk
        node.complete(row.peer); // a node that does not know its IP address yet keeps the one in its row
        if row.registration() == node || !self.meta.has_room() {
            return;
        }
        let command = MetaCommand::Register { number: Some(id), node };
        if self.serves(shard) {
            if self.meta.proposed.is_empty() {
                self.propose_meta(shard, &command, Waiter::Nobody);
            }
        } else if let Some(leader) = self.leaders.other(shard) {
            // No one waits for the answer: the row shows the result.
            let command = write_entry(&[command], self.wall);
            self.send_router(leader, RouterMessage::Meta { ticket: u64::MAX, command });
        }
    }

    /// Moves some of the shards that this node leads one step towards the map, in turn.
    fn reconcile_some(&mut self) {
        let unsettled = &self.meta.unsettled;
        let from = self.meta.next;
        let turn: Vec<ShardId> =
            unsettled.range(from..).chain(unsettled.range(..from)).take(RECONCILE_SHARDS).copied().collect();
        for shard in turn {
            self.meta.next = ShardId(shard.0 + 1);
            if self.is_moving(shard) {
                self.meta.moving.insert(shard);
            }
            let may_add = self.meta.moving.len() < self.config.share_of(RECONCILE_MOVES_MAX)
                || self.meta.moving.contains(&shard);
            let wanted = self.machines.meta().map(|meta| meta.replicas(shard).to_vec()).unwrap_or_default();
            // The loops of another node may be too narrow for a group that has yet to split.
            let is_narrow = !self.is_too_wide(shard);
            let is_settled = !self.groups.is_serving(shard)
                || !self.propose_split(shard)
                    && self.take_step(shard, &wanted, &[], may_add && is_narrow)
                    && is_narrow;
            if is_settled {
                self.meta.unsettled.remove(&shard);
                self.meta.moving.remove(&shard);
            }
        }
    }

    /// Whether this node leads the shard and a new replica of it is catching up.
    fn is_moving(&self, shard: ShardId) -> bool {
        self.serves(shard) && !self.groups.conf(shard).learners.is_empty()
    }

    /// Takes the next step of a group that this node leads; returns true if no step is left.
    fn take_step(&mut self, shard: ShardId, wanted: &[NodeId], followers: &[NodeId], may_add: bool) -> bool {
        let conf = self.groups.conf(shard);
        let leader = self.groups.peer(shard);
        match next_step(&conf, wanted, followers, leader, |peer| self.groups.keeps_up(shard, peer)) {
            NextStep::Settled => return true,
            NextStep::Wait => {}
            NextStep::Propose(steps) => {
                let adds = steps.iter().any(|step| matches!(step, ConfStep::AddLearner(_)));
                // A refused step is tried again later.
                let is_due = !adds || may_add;
                let is_proposed = is_due && self.groups.propose_conf(self.now, shard, steps).is_ok();
                if adds && is_proposed {
                    self.meta.moving.insert(shard);
                }
            }
            NextStep::HandOver(node) => {
                // If the node cannot take over now, it is asked again later.
                let _ = self.groups.transfer_leader(self.now, shard, node);
            }
        }
        false
    }
}

impl crate::meta::NodeRow {
    /// The registration that produces this row.
    fn registration(&self) -> Registration {
        let Self { join, peer, client, ops, zone, certificate, speaks, .. } = self.clone();
        Registration { join, peer, client, ops, zone, certificate, speaks }
    }
}
