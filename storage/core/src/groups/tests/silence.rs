//! Tests silent nodes and the heartbeats of idle groups.

use core::time::Duration;
use std::collections::BTreeSet;

use throng_wire::ids::{NodeId, ShardId};

use super::world::{Weather, World};
use crate::groups::beats::Side;
use crate::groups::{GroupsConfig, GroupsOutput};

const SECOND: Duration = Duration::from_secs(1);
const SHARD: ShardId = ShardId(0);

/// Allows one write at a time, so that everything waiting is merged into the next one, as in the real log.
fn merging(config: &mut GroupsConfig) {
    config.balance = false;
    config.persists_in_flight_max = 1;
}

fn world(shards: u32) -> (World, usize) {
    let mut world = World::tuned(3, shards, 7, Weather::calm(), merging);
    let all = |world: &World| (0..shards).all(|shard| world.serving(ShardId(shard)).is_some());
    world.until("leadership", 2 * SECOND, all);
    let leader = world.serving(SHARD).expect("a leader");
    world.propose(leader, SHARD);
    world.run(SECOND);
    (world, leader)
}

fn silent(world: &mut World, node: usize, of: usize, silence: Duration) {
    world.input(node, |groups, now| groups.handle_peer_silent(now, NodeId(of as u64 + 1), silence));
}

fn term(world: &World, node: usize) -> u64 {
    world.nodes[node].groups.as_ref().expect("it runs").term(SHARD)
}

#[test]
fn an_unreachable_leader_is_replaced_soon() {
    let (mut world, leader) = world(1);
    let others = [1, 2].map(|n| (leader + n) % 3);
    world.isolate(leader);
    others.iter().for_each(|node| silent(&mut world, *node, leader, Duration::MAX));
    let since = world.now;
    let followed = |world: &World| others.iter().any(|node| world.serving(SHARD) == Some(*node));
    world.until("another leader", Duration::from_millis(280), followed);
    assert!(world.now.since(since) < Duration::from_millis(280), "without the hint it takes 300 ms and more");
}

#[test]
fn a_leader_that_cannot_reach_a_majority_steps_down() {
    let (mut world, leader) = world(1);
    let others = [1, 2].map(|n| (leader + n) % 3);
    silent(&mut world, leader, others[0], Duration::from_millis(250));
    assert_eq!((world.serving(SHARD), world.stats(leader).let_go), (Some(leader), 0));
    silent(&mut world, leader, others[1], Duration::from_millis(250));
    assert_eq!((world.serving(SHARD), world.stats(leader).let_go), (None, 1));
    world.until("a leader", 2 * SECOND, |world| world.serving(SHARD).is_some());
}

#[test]
fn a_follower_that_is_cut_off_does_not_depose_the_leader() {
    let (mut world, leader) = world(1);
    let follower = (leader + 1) % 3;
    let before = term(&world, leader);
    world.cut(leader, follower);
    world.cut(follower, leader);
    silent(&mut world, follower, leader, Duration::from_millis(250));
    world.run(5 * SECOND);
    assert_eq!(world.serving(SHARD), Some(leader));
    assert!(world.stats(follower).campaigns > 3, "its elections fail");
    world.heal();
    world.run(2 * SECOND);
    assert_eq!(term(&world, leader), before, "the returning node does not start an election");
}

/// Two consecutive syncs take longer than the election time-out. A candidate that retries too early interrupts the
/// election that was about to succeed.
#[test]
fn groups_elect_leaders_even_if_disks_are_slower_than_elections() {
    for seed in 0..6 {
        let weather = Weather { disk_delay: Duration::from_millis(1_200), ..Weather::calm() };
        let mut world = World::tuned(3, 16, seed, weather, merging);
        let all = |world: &World| (0..16).all(|shard| world.serving(ShardId(shard)).is_some());
        world.until("leadership", 45 * SECOND, all); // 24 seeds took 12 to 33 s
        let begun: u64 = (0..3).map(|node| world.stats(node).campaigns).sum();
        assert!(begun < 16 * 3 * 20, "seed {seed}: {begun} elections");
    }
}

/// Slow disks must not depose a leader, because followers confirm that they are alive without waiting for their writes.
#[test]
fn a_leader_outlasts_syncs_that_are_slower_than_elections() {
    let (mut world, leader) = world(4);
    let elections = |world: &World| (0..3).map(|node| world.stats(node).campaigns).sum::<u64>();
    let before = (term(&world, leader), elections(&world));
    world.weather.disk_delay = Duration::from_millis(1_500);
    for _ in 0..100 {
        (0..4).for_each(|shard| _ = world.propose(leader, ShardId(shard)));
        world.run(Duration::from_millis(100));
    }
    assert_eq!((world.serving(SHARD), (term(&world, leader), elections(&world))), (Some(leader), before));
}

#[test]
fn idle_groups_share_one_heartbeat_and_hold_no_elections() {
    let (mut world, leader) = world(30);
    let before = term(&world, leader);
    world.run(10 * SECOND);
    let whole = world.recent.iter().filter(|message| Side::of(message.kind).is_none()).count();
    assert!(!world.recent.is_empty(), "leaders are heard");
    assert_eq!(whole, 0, "of the newest {} messages, none is raft's", world.recent.len());
    assert_eq!(term(&world, leader), before);
    for node in 0..3 {
        assert_eq!(world.stats(node).beats_unanswered, 0);
    }
}

#[test]
fn a_follower_gets_missing_entries_after_the_next_heartbeats() {
    let (mut world, leader) = world(1);
    let follower = (leader + 1) % 3;
    let before = term(&world, leader);
    for turn in 0..40 {
        world.propose(leader, SHARD);
        // Sometimes the entry is lost in transit, and sometimes only the news of its commit.
        world.run(Duration::from_micros(turn * 25));
        world.cut(leader, follower);
        world.run(Duration::from_millis(60));
        world.heal();
        world.until("agreement", Duration::from_millis(150), World::is_even);
    }
    assert_eq!(term(&world, leader), before);
}

#[test]
fn groups_that_were_elected_in_different_ticks_send_their_heartbeats_together() {
    let (mut world, leader) = world(30);
    let groups = world.nodes[leader].groups.as_mut().expect("it runs");
    let end = groups.poll_timeout().expect("it ticks") + Duration::from_millis(160);
    let mut sends = 0;
    while let Some(due) = groups.poll_timeout().filter(|due| *due < end) {
        groups.handle_timeout(due);
        let outputs = core::iter::from_fn(|| groups.poll_output());
        sends += outputs.filter(|output| matches!(output, GroupsOutput::Send { .. })).count();
    }
    assert_eq!(sends, 4 * 2, "four heartbeats for each of two nodes");
}

#[test]
fn a_node_wakes_up_only_for_heartbeats_until_an_election_is_near() {
    let (mut world, leader) = world(1);
    let follower = (leader + 1) % 3;
    let timers_in_200_ms = |world: &mut World| {
        let timers = (0..40).map(|_| {
            world.run(Duration::from_millis(5));
            world.nodes[follower].groups.as_ref().expect("it runs").poll_timeout()
        });
        timers.collect::<BTreeSet<_>>().len()
    };
    let calm = timers_in_200_ms(&mut world);
    assert!(calm <= 6, "{calm} timers");
    world.isolate(follower);
    world.run(Duration::from_millis(260));
    let alone = timers_in_200_ms(&mut world);
    assert!(alone >= 10, "{alone} timers");
}
