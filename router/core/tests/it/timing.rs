//! The router reports how long messages waited at each step.

use std::time::Duration;

use throng_router_core::SendTimes;
use throng_wire::ids::ShardId;

use crate::harness::{channel, user};
use crate::world::{World, publish};

fn times(propose_ms: u64, local_sync_ms: u64, quorum_ms: u64) -> SendTimes {
    let [propose, local_sync, quorum] = [propose_ms, local_sync_ms, quorum_ms].map(Duration::from_millis);
    SendTimes { sends: 1, propose, local_sync, quorum }
}

#[test]
fn a_message_waits_for_the_entry_before_it_and_for_the_disk() {
    let mut world = World::new(1, 1);
    world.group(channel(1), &[1, 2]);
    world.node(1).times.clear();
    world.node(1).log_hangs = true;
    world.ask(1, user(1), publish(channel(1), 1, "first"));
    world.run();
    world.pass_ms(1);
    world.ask(1, user(2), publish(channel(1), 1, "second"));
    world.pass_ms(2);
    assert_eq!(world.node(1).times, []);
    world.node(1).log_hangs = false;
    world.run();
    assert_eq!(world.node(1).times, [times(0, 3, 0), times(2, 0, 0)]);
}

#[test]
fn messages_that_arrive_and_are_applied_together_are_reported_together() {
    let mut world = World::new(1, 1);
    world.group(channel(1), &[1, 2]);
    world.node(1).times.clear();
    for id in 1..=5 {
        world.ask(1, user(1), publish(channel(1), id, "x"));
    }
    world.run();
    assert_eq!(world.node(1).times, [SendTimes { sends: 5, ..times(0, 0, 0) }]);
}

#[test]
fn the_wait_for_other_nodes_is_reported_separately() {
    let mut world = World::new(3, 1);
    world.group(channel(1), &[1, 2]);
    let leader = world.leader(ShardId(0));
    let others: Vec<u64> = (1..=3).filter(|node| *node != leader).collect();
    let mut waits = |hanging: &[u64], id| {
        world.node(leader).times.clear();
        hanging.iter().for_each(|&node| world.node(node).log_hangs = true);
        world.ask(leader, user(1), publish(channel(1), id, "x"));
        world.run();
        world.pass_ms(4);
        hanging.iter().for_each(|&node| world.node(node).log_hangs = false);
        world.run();
        world.node(leader).times.clone()
    };
    assert_eq!(waits(&others, 1), [times(0, 0, 4)]);
    assert_eq!(waits(&[leader], 2), [times(0, 4, 0)], "a leader applies only what it has on disk");
    assert_eq!(waits(&[leader, others[0]], 3), [times(0, 4, 0)]);
}
