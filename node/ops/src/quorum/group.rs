//! Judges the replicas of one shard.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::Fault;
use super::replica::Replica;
use crate::status::{BUSY_DISK, RouterView};

/// The nodes that have answered.
type Routers<'a> = BTreeMap<u64, &'a RouterView>;

/// The replicas of one shard, or of the metadata.
#[derive(Clone, Debug, Default)]
pub(super) struct Group {
    /// The nodes in any of the electorates.
    pub(super) voters: BTreeMap<u64, Option<Fault>>,
    /// The sets of which a decision needs a majority: two during a joint change, and none if no replica has answered.
    electorates: Vec<BTreeSet<u64>>,
    /// The nodes that should hold the shard, and whether each has answered.
    assigned: BTreeMap<u64, bool>,
}

impl Group {
    pub(super) fn new(shard: usize, routers: &Routers<'_>, assigned: &[u64]) -> Self {
        let assigned = assigned.iter().map(|node| (*node, routers.contains_key(node))).collect();
        let mut group = Self { assigned, ..Self::default() };
        let replicas: Vec<Replica<'_>> =
            routers.iter().filter_map(|(node, router)| Replica::of(*node, router, shard)).collect();
        // Voters change at apply, so the replica that has applied most has the present ones.
        let informed = replicas.iter().filter(|replica| !replica.voters.is_empty());
        let Some(newest) = informed.max_by_key(|replica| (replica.applied, replica.lagging.is_some())) else {
            return group;
        };
        let leaders = replicas.iter().filter(|replica| replica.is_leader);
        let leader = leaders.max_by_key(|replica| (replica.term, replica.applied));
        for voters in [newest.voters, newest.outgoing].into_iter().filter(|voters| !voters.is_empty()) {
            group.electorates.push(voters.iter().copied().collect());
        }
        for &node in group.electorates.iter().flatten() {
            let replica = replicas.iter().find(|replica| replica.node == node);
            let fault = match (routers.get(&node), replica) {
                (None, _) => Some(Fault::Silent),
                (Some(router), _) if router.store.suspects.contains(&(shard as u32)) => Some(Fault::Suspect),
                (Some(_), None) => Some(Fault::Absent),
                (Some(router), _) if router.busy.iter().any(|why| why == BUSY_DISK) => Some(Fault::DiskFull),
                (Some(router), _) if router.is_stalled => Some(Fault::DiskHangs),
                (Some(_), Some(replica)) => replica.is_behind(newest, leader).then_some(Fault::Behind),
            };
            group.voters.insert(node, fault);
        }
        let leader = leader.map(|replica| replica.node);
        group.check_links(routers, leader);
        group.explain_suspects(routers, leader);
        group
    }

    /// Takes voters out of the count until the rest all have links to each other, so that any of them could lead. It keeps
    /// those with the most links, and among them the leader. A missing link is also why a replica falls behind.
    fn check_links(&mut self, routers: &Routers<'_>, leader: Option<u64>) {
        let running = self.voters.iter().filter(|(_, fault)| matches!(fault, None | Some(Fault::Behind)));
        let mut nodes: Vec<u64> = running.map(|(node, _)| *node).collect();
        let links = |node: u64| self.voters.keys().filter(|other| are_linked(routers, node, **other)).count();
        nodes.sort_by_key(|node| Reverse((links(*node), Some(*node) == leader)));
        let mut kept: Vec<u64> = Vec::new();
        for node in nodes {
            if let Some(other) = kept.iter().find(|other| !are_linked(routers, node, **other)) {
                self.voters.insert(node, Some(Fault::Unlinked(*other)));
            } else if self.can_vote(node) {
                kept.push(node);
            }
        }
    }

    /// A suspect is cleared by a leader that commits an entry without it.
    fn explain_suspects(&mut self, routers: &Routers<'_>, leader: Option<u64>) {
        let has_majority = self.has_majority(|_| true);
        for (node, fault) in self.voters.iter_mut().filter(|(_, fault)| **fault == Some(Fault::Suspect)) {
            *fault = Some(match leader {
                None if !has_majority => Fault::SuspectWithoutMajority,
                Some(leader) if !are_linked(routers, *node, leader) => Fault::SuspectWithoutLink(leader),
                _ => Fault::Suspect,
            });
        }
    }

    fn can_vote(&self, node: u64) -> bool {
        self.voters.get(&node) == Some(&None)
    }

    fn has_majority(&self, is_left: impl Fn(u64) -> bool) -> bool {
        let counts = |node: &&u64| self.can_vote(**node) && is_left(**node);
        let has_majority = |voters: &BTreeSet<u64>| 2 * voters.iter().filter(counts).count() > voters.len();
        !self.electorates.is_empty() && self.electorates.iter().all(has_majority)
    }

    /// The group may switch to the assigned nodes at any moment, so a majority of those must be left too.
    pub(super) fn survives(&self, is_left: impl Fn(u64) -> bool) -> bool {
        let left = self.assigned.iter().filter(|(node, answers)| **answers && is_left(**node)).count();
        (self.assigned.is_empty() || 2 * left > self.assigned.len()) && self.has_majority(is_left)
    }

    /// Returns the voters that cannot vote. A copy in transit is missing only if the shard has too few replicas without
    /// it, so a move between healthy nodes is no fault.
    pub(super) fn missing(&self) -> impl Iterator<Item = (u64, Fault)> {
        let is_short = self.voters.values().filter(|fault| fault.is_none()).count() < self.assigned.len();
        let awaited =
            self.assigned.iter().filter(move |(node, _)| is_short && !self.voters.contains_key(node));
        let awaited =
            awaited.map(|(node, answers)| (*node, if *answers { Fault::Arriving } else { Fault::Silent }));
        self.voters.iter().filter_map(|(node, fault)| Some((*node, (*fault)?))).chain(awaited)
    }
}

/// Whether each of two nodes reports a link to the other.
fn are_linked(routers: &Routers<'_>, one: u64, other: u64) -> bool {
    let reaches = |from: u64, to: u64| routers.get(&from).is_some_and(|router| router.links_up.contains(&to));
    reaches(one, other) && reaches(other, one)
}
