use super::*;
use crate::status::{BUSY_DISK, GroupView};

/// Four linked nodes. Nodes 1 to 3 hold one Raft group with two shards, and the metadata. Node 1 leads both.
struct Scene {
    routers: BTreeMap<u64, RouterView>,
    map: Vec<Vec<u64>>,
}

fn router(node: u64, voters: &[u64]) -> RouterView {
    let group = |first: u32| GroupView { first, voters: voters.to_vec(), ..GroupView::default() };
    RouterView {
        shards: 2,
        shard_members: vec![voters.to_vec(); 2],
        shard_voters: vec![voters.to_vec(); 2],
        shard_groups: vec![0, 0],
        shard_leader_term_applied: vec![(1, 1, 10_000); 2],
        metadata_leader: 1,
        metadata_applied: 5,
        links_up: (1..=4).filter(|other| *other != node).collect(),
        groups: Some([0, 2].into_iter().filter(|_| voters.contains(&node)).map(group).collect()),
        ..RouterView::default()
    }
}

impl Scene {
    fn new() -> Self {
        Self {
            routers: (1..=4).map(|node| (node, router(node, &[1, 2, 3]))).collect(),
            map: vec![vec![1, 2, 3]; 2],
        }
    }

    fn with(mut self, node: u64, change: impl FnOnce(&mut RouterView)) -> Self {
        change(self.routers.get_mut(&node).expect("it answers"));
        self
    }

    /// Changes the group of the shards, as a node reports it.
    fn with_group(self, node: u64, change: impl FnOnce(&mut GroupView)) -> Self {
        self.with(node, |router| change(&mut router.groups.as_mut().expect("this version")[0]))
    }

    fn applied(self, node: u64, index: u64) -> Self {
        self.with(node, |router| router.shard_leader_term_applied = vec![(1, 1, index); 2])
    }

    fn without(mut self, node: u64) -> Self {
        self.routers.remove(&node);
        self
    }

    fn census(&self) -> Census {
        Census::new(&self.routers.iter().map(|(node, router)| (*node, router)).collect(), &self.map)
    }

    fn faults(&self) -> Vec<(u64, Fault)> {
        self.census().missing().iter().map(|missing| (missing.node, missing.fault)).collect()
    }

    /// Returns the nodes whose failure would stop a shard.
    fn needed(&self) -> Vec<u64> {
        let census = self.census();
        self.routers.keys().copied().filter(|lost| !census.shards_survive(|node| node != *lost)).collect()
    }
}

#[test]
fn three_working_replicas_survive_any_failure() {
    assert_eq!((Scene::new().faults(), Scene::new().needed()), (vec![], vec![]));
    assert!(!Census::default().shards_survive(|_| true), "nothing is known");
}

#[test]
fn a_replica_that_cannot_vote_makes_the_other_two_necessary() {
    let third = |change: fn(&mut RouterView)| Scene::new().with(3, change);
    for (scene, fault) in [
        (Scene::new().without(3), Fault::Silent),
        (third(|router| router.store.suspects = vec![0, 1]), Fault::Suspect),
        (third(|router| router.groups = Some(Vec::new())), Fault::Absent),
        (third(|router| router.busy = vec![BUSY_DISK.to_owned()]), Fault::DiskFull),
        (third(|router| router.is_stalled = true), Fault::DiskHangs),
        (third(|router| router.links_up = vec![1, 4]), Fault::Unlinked(2)),
        (Scene::new().applied(3, 9_999).with_group(1, |group| group.lagging = vec![3]), Fault::Behind),
        (Scene::new().applied(3, 0), Fault::Behind),
    ] {
        assert_eq!((scene.faults(), scene.needed()), (vec![(3, fault)], vec![1, 2]));
        assert!(Fault::LABELS.contains(&fault.label()));
    }
}

#[test]
fn a_replica_that_keeps_up_counts_although_its_report_is_older() {
    assert_eq!(Scene::new().applied(3, 1).faults(), []);
}

#[test]
fn a_node_that_is_cut_off_is_blamed_even_if_it_has_led() {
    let scene = Scene::new().with(1, |router| router.links_up.clear());
    assert_eq!(scene.faults(), [(1, Fault::Unlinked(2))]);
}

#[test]
fn a_suspect_is_named_with_the_reason_why_it_is_not_cleared() {
    let suspect = || Scene::new().with(3, |router| router.store.suspects = vec![0, 1, 2]);
    let unlinked = suspect().with(1, |router| router.links_up = vec![2, 4]);
    assert_eq!(unlinked.faults(), [(3, Fault::SuspectWithoutLink(1))]);
    assert_eq!(
        suspect().without(1).census().missing()[0].to_string(),
        "node 3 has suspect replicas that cannot be cleared until a majority of intact replicas runs \
         (shards 0-1 and the metadata)"
    );
}

#[test]
fn a_joint_change_needs_both_majorities() {
    let mut scene = Scene::new().without(3).applied(1, 10_001).with(4, |it| *it = router(4, &[1, 2, 4]));
    scene.map = vec![vec![1, 2, 4]; 2];
    let scene = scene.with_group(1, |group| group.voters = vec![1, 2, 4]);
    assert!(scene.needed().is_empty());
    assert_eq!(scene.with_group(1, |group| group.outgoing = vec![1, 2, 3]).needed(), [1, 2]);
}

#[test]
fn a_copy_in_transit_does_not_count_and_is_missing_only_if_it_is_needed() {
    let moving = || Scene { map: vec![vec![1, 2, 4]; 2], ..Scene::new() };
    assert_eq!((moving().faults(), moving().needed()), (vec![], vec![]));
    let replacing = moving().without(3);
    assert_eq!(replacing.faults(), [(3, Fault::Silent), (4, Fault::Arriving)]);
    assert_eq!(replacing.needed(), [1, 2]);
    assert_eq!(moving().without(4).needed(), [1, 2], "node 4 may have caught up before it died");
}

#[test]
fn a_replica_that_has_missed_a_split_is_behind() {
    let split = |router: &mut RouterView| {
        router.shard_groups = vec![0, 1];
        let groups = router.groups.as_mut().expect("this version");
        groups.insert(1, GroupView { first: 1, ..groups[0].clone() });
    };
    let missing = Scene::new().with(1, split).with(2, split).applied(3, 9_999).census().missing();
    assert_eq!(missing[0].to_string(), "node 3 has replicas that are still catching up (shard 1)");
}

#[test]
fn the_metadata_needs_its_own_majority() {
    let census = Scene::new().with(3, |router| router.store.suspects = vec![2]).census();
    assert!(census.shards_survive(|node| node != 1));
    assert!(!census.metadata_survives(|node| node != 1) && census.metadata_survives(|node| node != 3));
}

#[test]
fn nodes_of_the_first_release_are_judged_by_what_they_report() {
    let old = || (1..=3).fold(Scene::new(), |scene, node| scene.with(node, |router| router.groups = None));
    assert_eq!((old().faults(), old().needed()), (vec![], vec![]));
    assert_eq!(old().with(2, |router| router.store.suspects = vec![1]).faults(), [(2, Fault::Suspect)]);
    assert_eq!(old().applied(2, 9_000).faults(), []);
    assert_eq!(old().applied(2, 5_000).faults(), [(2, Fault::Behind)]);
    // Node 4 has no replica, and may be an outgoing voter.
    let changing =
        old().applied(1, 10_001).with(1, |router| router.shard_members = vec![vec![1, 2, 3, 4]; 2]);
    assert_eq!(changing.needed(), [1, 2, 3]);
}

#[test]
fn single_copies_are_counted_by_node() {
    let scene =
        Scene { routers: [1, 2].map(|node| (node, router(node, &[1]))).into(), map: vec![vec![1]; 2] };
    assert_eq!((scene.census().single_copies(), scene.needed()), ([(1, 2)].into(), vec![1]));
    assert!(Scene::new().census().single_copies().is_empty());
}
