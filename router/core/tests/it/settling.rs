//! A router reports its pending work until it has settled.

use std::collections::BTreeSet;

use throng_router_core::meta::MetaCommand;
use throng_router_core::{Pending, Settling};
use throng_storage_core::groups::limits::NO_REPLICA;
use throng_wire::ids::{NodeId, ShardId};

use crate::harness::{channel, user};
use crate::world::*;

impl World {
    fn pending(&mut self, node: u64, settling: &mut Settling) -> BTreeSet<Pending> {
        self.node(node).router.check_settling(settling);
        settling.pending().keys().copied().collect()
    }

    /// Lets time pass until none of these nodes has anything pending. Returns all that was pending on the way.
    fn settle(&mut self, nodes: &[u64]) -> BTreeSet<Pending> {
        let mut seen = BTreeSet::new();
        for _ in 0..3_000 {
            let before = nodes.iter().flat_map(|node| self.pending(*node, &mut Settling::default()));
            let pending: Vec<Pending> = before.collect();
            if pending.is_empty() {
                return seen;
            }
            seen.extend(pending);
            self.pass_ms(20);
        }
        panic!("the nodes never settle: {seen:?}");
    }
}

#[test]
fn a_busy_channel_settles_although_its_outbox_is_never_empty() {
    let mut world = World::new(1, 16);
    world.group(channel(1), &[1, 2]);
    world.settle(&[1]);
    let shard = world.shard_of(&channel(1));
    let dest = ShardId::of_user(&user(2), 16);
    let mut settling = Settling::default();
    let mut seen = BTreeSet::new();
    let has_settled = (1..200).any(|id| {
        world.publish(channel(1), user(1), id, "x").expect("a member");
        let pending = world.pending(1, &mut settling);
        let unsent = world.node(1).router.machines().unsent(shard, dest).expect("readable");
        assert!(unsent.is_some(), "the newest message is not in the inbox yet");
        world.pass_ms(50);
        seen.extend(pending.iter().copied());
        pending.is_empty()
    });
    assert!(has_settled && seen == [Pending::InboxUpdates].into(), "{seen:?}");
    assert_eq!(Vec::from_iter(settling.feeds().keys().filter(|other| **other == shard)), [&shard]);
}

#[test]
fn a_block_is_pending_until_it_has_reached_the_chat() {
    let mut world = World::new(1, 16);
    world.settle(&[1]);
    world.call(user(1), set_blocked(user(2), true)).expect("stored");
    assert!(world.settle(&[1]).contains(&Pending::Decisions));
}

#[test]
fn a_removed_replica_is_pending_until_its_node_has_dropped_it() {
    let mut world = World::new(3, 4);
    assert!(world.settle(&[1, 2, 3]).contains(&Pending::NoMetadata));
    world.meta(1, &MetaCommand::Balance { replicas: 1 }).expect("accepted");
    assert!(world.settle(&[1, 2, 3]).contains(&Pending::RemovedReplica));
    for shard in (0..4).map(ShardId) {
        let holders = (1..=3).filter(|node| world.node(*node).router.machines().replica(shard) != NO_REPLICA);
        assert_eq!(holders.count(), 1);
    }
}

#[test]
fn a_node_that_was_cut_off_is_pending_until_it_has_caught_up_and_leads_again() {
    let mut world = World::with_balanced_leaders(3, 4);
    world.group(channel(1), &[1, 2]);
    world.settle(&[1, 2, 3]);
    let shard = world.shard_of(&channel(1));
    let preferred = world.leader(shard);
    world.cut_off.insert(NodeId(preferred));
    world.pass_ms(5_000);
    world.publish(channel(1), user(1), 1, "x").expect("a majority is left");
    let deputy = world.leader(shard);
    let pending = world.pending(deputy, &mut Settling::default());
    assert!(
        pending.is_superset(&[Pending::Transfer, Pending::Unconfirmed(NodeId(preferred))].into()),
        "{pending:?}"
    );
    world.cut_off.clear();
    world.settle(&[1, 2, 3]);
    assert_eq!(world.leader(shard), preferred);
}
