//! Spreads leadership over the nodes. Each group has a preferred node, and a leader hands over to it once that node is
//! alive, caught up and stable, one group at a time.

use std::collections::BTreeMap;

use core::time::Duration;

use throng_base::Instant;
use throng_wire::ids::{NodeId, ShardId};

use super::config::GroupsConfig;
use super::group::Group;
use super::limits;
use crate::entry::PeerId;

#[derive(Clone, Copy, Debug, Default)]
struct Peer {
    /// When the node was last heard from, or `None` while its link is down.
    heard: Option<Instant>,
    /// Since when it has been heard from without interruption.
    since: Instant,
}

/// Tracks which other nodes are alive, and the last leadership move.
#[derive(Debug)]
pub(super) struct Balance {
    node: NodeId,
    peers: BTreeMap<NodeId, Peer>,
    /// A node that is silent for this long counts as gone.
    silence: Duration,
    next: Instant,
    /// The last move, until its outcome is known.
    moving: Option<(ShardId, NodeId, Instant)>,
    /// Nodes that did not accept a leadership, with the time until which they are not offered another.
    avoided: BTreeMap<NodeId, Instant>,
}

impl Balance {
    pub(super) fn new(config: &GroupsConfig, now: Instant) -> Self {
        Self {
            node: config.node,
            peers: BTreeMap::new(),
            silence: config.tick * config.election_ticks as u32,
            next: now + limits::BALANCE_EVERY,
            moving: None,
            avoided: BTreeMap::new(),
        }
    }

    /// Records a sign of life. Returns false if `node` cannot be another node of the cluster.
    pub(super) fn record_sign_of_life(&mut self, node: NodeId, now: Instant) -> bool {
        let fits = node != self.node && PeerId::new(node, 0).is_some();
        if !fits || !self.peers.contains_key(&node) && self.peers.len() >= limits::NODES_MAX {
            return false;
        }
        let silence = self.silence;
        let peer = self.peers.entry(node).or_default();
        if peer.heard.is_none_or(|heard| now.since(heard) > silence) {
            peer.since = now;
        }
        peer.heard = Some(now);
        true
    }

    pub(super) fn down(&mut self, node: NodeId) {
        if let Some(peer) = self.peers.get_mut(&node) {
            peer.heard = None;
        }
    }

    /// Whether a node has been heard from since its link last broke or fell silent.
    pub(super) fn talks(&self, node: NodeId) -> bool {
        self.peers.get(&node).is_some_and(|peer| peer.heard.is_some())
    }

    /// How long a node has been alive.
    pub(super) fn alive_for(&self, node: NodeId, now: Instant) -> Option<Duration> {
        let peer = self.peers.get(&node)?;
        let heard = peer.heard?;
        (now.since(heard) <= self.silence).then(|| now.since(peer.since))
    }

    /// The live node that is least behind in a group that this node leads.
    pub(super) fn successor(&self, group: &Group, now: Instant) -> Option<NodeId> {
        let others = group.members().voter_nodes().into_iter().filter(|node| *node != self.node);
        let alive = others.filter(|node| self.alive_for(*node, now).is_some());
        alive.filter_map(|node| Some((group.lag(node)?, node))).min().map(|(_, node)| node)
    }

    /// The next leadership to hand over for balance. There is at most one per interval.
    pub(super) fn next_move(&mut self, groups: &[Group], now: Instant) -> Option<(ShardId, NodeId)> {
        if now < self.next {
            return None;
        }
        self.next = now + limits::BALANCE_EVERY;
        if self.is_moving(groups, now) {
            return None;
        }
        self.avoided.retain(|_, until| *until > now);
        let found = (0..groups.len() as u32).map(ShardId).find_map(|shard| {
            let group = &groups[shard.0 as usize];
            let to = preferred(group.place(), &group.members().voter_nodes())?;
            self.should_move(group, to, now).then_some((shard, to))
        });
        self.moving = found.map(|(shard, to)| (shard, to, now + limits::BALANCE_MOVED));
        found
    }

    /// Whether the outcome of the last move is still unknown. A node that did not accept a leadership is avoided for a
    /// while, because every offer blocks writes to a shard.
    fn is_moving(&mut self, groups: &[Group], now: Instant) -> bool {
        let Some((shard, to, until)) = self.moving else { return false };
        if groups[shard.0 as usize].is_leader() && now < until {
            return true;
        }
        if groups[shard.0 as usize].is_leader() {
            self.avoided.insert(to, now + limits::BALANCE_AVOID);
        }
        self.moving = None;
        false
    }

    fn should_move(&self, group: &Group, to: NodeId, now: Instant) -> bool {
        let stable = |since: Duration| since >= limits::BALANCE_AFTER;
        to != self.node
            && !self.avoided.contains_key(&to)
            && group.is_serving()
            && !group.is_handing_over()
            && group.led_since().is_some_and(|since| stable(now.since(since)))
            && self.alive_for(to, now).is_some_and(stable)
            && group.lag(to).is_some_and(|lag| lag <= limits::BALANCE_LAG_MAX)
    }
}

/// The node that should lead a group. Consecutive groups prefer consecutive voters.
pub(super) fn preferred(place: usize, voters: &[NodeId]) -> Option<NodeId> {
    voters.get(place % voters.len().max(1)).copied()
}
