//! Leaders of the shards, and links to nodes.

use std::collections::BTreeSet;

use throng_wire::{NodeId, ShardId, Slot};

use crate::limits::NODES_MAX;

/// The shard map, built from the reports of the routers.
#[derive(Debug)]
pub(crate) struct Routes {
    shards: Vec<Route>,
    links: BTreeSet<NodeId>,
    /// A node that leads a shard, but to which there is no link.
    unreached: Option<NodeId>,
    /// Such a node that a linked node still follows. It is alive, so other gateways may reach it.
    missed: Option<NodeId>,
}

/// The leader of one shard, if known.
#[derive(Clone, Debug)]
struct Route {
    leader: Option<NodeId>,
    /// The term of the newest leader.
    term: u64,
    /// The linked nodes whose latest report names this leader and term.
    witnesses: Vec<NodeId>,
    /// Incremented whenever the soft state at the shard's leader may be lost: after a new leader or term, or a broken
    /// link. Registrations of an older generation have to be renewed. 0 is never a current generation.
    generation: u32,
    /// How often changes of presence may have been lost on the link of another loop.
    presence_gaps: u32,
}

impl Routes {
    pub(crate) fn new(shards: u32) -> Self {
        let unknown = Route { leader: None, term: 0, witnesses: Vec::new(), generation: 1, presence_gaps: 0 };
        Self { shards: vec![unknown; shards as usize], links: BTreeSet::new(), unreached: None, missed: None }
    }

    /// Returns the shard of a slot.
    pub(crate) fn shard(&self, slot: Slot) -> ShardId {
        ShardId::of_slot(slot, self.shards.len() as u32)
    }

    /// Returns the shard's leader if it is known and its link is up.
    pub(crate) fn leader(&self, shard: ShardId) -> Option<NodeId> {
        self.shards[shard.0 as usize].leader.filter(|leader| self.links.contains(leader))
    }

    /// See [`Route::generation`].
    pub(crate) fn generation(&self, shard: ShardId) -> u32 {
        self.shards[shard.0 as usize].generation
    }

    /// Like [`Self::generation`], but it also changes with [`Self::note_presence_gap`].
    pub(crate) fn presence_generation(&self, shard: ShardId) -> u32 {
        self.generation(shard).wrapping_add(self.shards[shard.0 as usize].presence_gaps)
    }

    pub(crate) fn note_presence_gap(&mut self, node: NodeId) {
        for route in self.shards.iter_mut().filter(|route| route.leader == Some(node)) {
            route.presence_gaps = route.presence_gaps.wrapping_add(1);
        }
    }

    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.links.contains(&node)
    }

    /// Whether there is no link but that to `home`, which leads no shard.
    pub(crate) fn reaches_only(&self, home: Option<NodeId>) -> bool {
        self.links.iter().all(|node| Some(*node) == home)
            && self.shards.iter().all(|route| route.leader.is_none() || route.leader != home)
    }

    /// Whether there is a link to the leader of at least one shard. A node that has restarted does not take back what its
    /// last process led, so a leader counts only while a linked node still names it.
    pub(crate) fn reaches_leader(&self) -> bool {
        let is_linked = |route: &Route| route.leader.is_some_and(|leader| self.is_up(leader));
        self.shards.iter().any(|route| is_linked(route) && !route.witnesses.is_empty())
    }

    /// Handles a report about a shard from node `from`; returns whether anything changed. The leader with the newest
    /// term wins, and only the leader itself can report that it has stepped down. A newer term without a leader proves
    /// nothing: a replica that was removed may keep starting elections forever.
    pub(crate) fn learn(&mut self, from: NodeId, shard: ShardId, leader: Option<NodeId>, term: u64) -> bool {
        let Some(route) = self.shards.get_mut(shard.0 as usize) else { return false };
        let is_news = match leader {
            Some(_) => term > route.term || (term == route.term && route.leader.is_none()),
            None => term >= route.term && route.leader == Some(from),
        };
        if is_news {
            route.leader = leader;
            if leader.is_some() {
                route.term = term;
            }
            route.witnesses.clear();
            route.renew();
        }
        route.witnesses.retain(|witness| *witness != from);
        if leader.is_some() && (leader, term) == (route.leader, route.term) && self.links.contains(&from) {
            route.witnesses.push(from);
        }
        if self.unreached.is_some() || leader.is_some_and(|leader| !self.is_up(leader)) {
            self.find_unreached();
        }
        is_news
    }

    /// Records that a link is up.
    pub(crate) fn link_up(&mut self, node: NodeId) {
        if self.links.len() < NODES_MAX {
            self.links.insert(node);
        }
        self.find_unreached();
    }

    /// Records that a link is down. The node's soft state for this gateway is lost.
    pub(crate) fn link_down(&mut self, node: NodeId) {
        self.links.remove(&node);
        for route in &mut self.shards {
            route.witnesses.retain(|witness| *witness != node);
            if route.leader == Some(node) {
                route.renew();
            }
        }
        self.find_unreached();
    }

    fn find_unreached(&mut self) {
        let unlinked = |route: &Route| route.leader.filter(|leader| !self.links.contains(leader));
        self.unreached = self.shards.iter().find_map(unlinked);
        self.missed = self.shards.iter().filter(|route| !route.witnesses.is_empty()).find_map(unlinked);
    }

    pub(crate) fn unreached(&self) -> Option<NodeId> {
        self.unreached
    }

    pub(crate) fn missed(&self) -> Option<NodeId> {
        self.missed
    }
}

impl Route {
    fn renew(&mut self) {
        self.generation = self.generation.checked_add(1).unwrap_or(1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHARD: ShardId = ShardId(1);
    const A: NodeId = NodeId(1);
    const B: NodeId = NodeId(2);

    #[test]
    fn the_newest_term_wins_and_only_the_leader_resigns_within_a_term() {
        let mut routes = Routes::new(4);
        routes.link_up(A);
        routes.link_up(B);
        assert!(routes.learn(B, SHARD, Some(A), 5));
        assert!(!routes.learn(A, SHARD, Some(A), 5));
        assert!(!routes.learn(B, SHARD, Some(B), 4));
        assert!(!routes.learn(B, SHARD, None, 5));
        assert_eq!(routes.leader(SHARD), Some(A));
        assert!(routes.learn(A, SHARD, None, 5));
        assert_eq!(routes.leader(SHARD), None);
        assert!(routes.learn(B, SHARD, Some(B), 6));
        assert_eq!(routes.leader(SHARD), Some(B));
        assert!(!routes.learn(B, ShardId(4), Some(B), 9), "no such shard");
    }

    #[test]
    fn a_term_without_a_leader_does_not_hide_the_known_leader() {
        let mut routes = Routes::new(4);
        routes.link_up(A);
        routes.link_up(B);
        assert!(routes.learn(A, SHARD, Some(A), 2));
        assert!(!routes.learn(B, SHARD, None, 7), "a removed node campaigns without success");
        assert_eq!(routes.leader(SHARD), Some(A));
        assert!(routes.learn(A, SHARD, None, 7), "the leader itself reports that it stepped down");
        assert!(routes.learn(B, SHARD, Some(B), 3));
        assert_eq!(routes.leader(SHARD), Some(B));
    }

    #[test]
    fn a_leader_without_a_link_is_reported_until_it_is_linked_or_replaced() {
        let mut routes = Routes::new(4);
        routes.link_up(A);
        routes.learn(A, SHARD, Some(B), 1);
        assert_eq!(routes.unreached(), Some(B));
        routes.link_up(B);
        assert_eq!(routes.unreached(), None);
        routes.link_down(B);
        assert_eq!(routes.unreached(), Some(B));
        routes.learn(A, SHARD, Some(A), 2);
        assert_eq!(routes.unreached(), None);
    }

    #[test]
    fn a_leader_is_missed_only_while_a_linked_node_follows_it() {
        let mut routes = Routes::new(4);
        routes.link_up(A);
        routes.link_up(B);
        routes.learn(B, SHARD, Some(B), 1);
        routes.link_down(B);
        assert_eq!(routes.missed(), None, "it may be dead");
        routes.learn(A, SHARD, Some(B), 1);
        assert_eq!(routes.missed(), Some(B));
        routes.learn(A, SHARD, None, 1);
        assert_eq!(routes.missed(), None, "an election has begun");
        routes.learn(A, SHARD, Some(B), 2);
        assert_eq!(routes.missed(), Some(B));
        routes.link_down(A);
        assert_eq!(routes.missed(), None);
    }

    #[test]
    fn a_leader_that_has_restarted_is_not_reached_until_it_leads_again() {
        let mut routes = Routes::new(4);
        routes.link_up(A);
        assert!(!routes.reaches_leader());
        routes.learn(A, SHARD, Some(A), 5);
        assert!(routes.reaches_leader());
        routes.link_down(A);
        routes.link_up(A);
        routes.learn(A, SHARD, None, 0);
        assert!(!routes.reaches_leader());
        routes.learn(A, SHARD, Some(A), 6);
        assert!(routes.reaches_leader());
    }

    #[test]
    fn every_loss_of_soft_state_raises_the_generation() {
        let mut routes = Routes::new(4);
        routes.link_up(A);
        routes.learn(A, SHARD, Some(A), 5);
        let first = routes.generation(SHARD);
        routes.link_down(A);
        assert_eq!((routes.leader(SHARD), routes.generation(SHARD)), (None, first + 1));
        routes.link_up(A);
        assert_eq!((routes.leader(SHARD), routes.generation(SHARD)), (Some(A), first + 1));
        routes.learn(A, SHARD, Some(A), 6);
        assert_eq!(routes.generation(SHARD), first + 2);
        assert_eq!(routes.generation(ShardId(0)), 1);
    }
}
