//! The heartbeat interval of a gateway with many sessions.

use std::time::Duration;

use throng_gateway_core::{GatewayConfig, Heartbeat, SessionKey};
use throng_wire::frame::{Frame, Ping};
use throng_wire::link::ToRouter;

use crate::harness::{SHARDS, World};

const SECOND: Duration = Duration::from_secs(1);

/// Returns a loop of which each session stands for 2,000 in the gateway, with the first 30 of them.
fn crowded(presence_grace_s: u32) -> (World, Vec<SessionKey>) {
    with(Heartbeat::Growing { loops: 2_000, presence_grace: presence_grace_s * SECOND })
}

fn with(heartbeat: Heartbeat) -> (World, Vec<SessionKey>) {
    let mut world = World::with(GatewayConfig { shards: SHARDS, heartbeat, ..GatewayConfig::default() });
    let keys = (0..30).map(|number| world.login(&format!("user{number}"))).collect();
    (world, keys)
}

fn intervals_s((world, keys): &(World, Vec<SessionKey>)) -> Vec<u32> {
    keys.iter().map(|key| world.clients[key].heartbeat_ms / 1_000).collect()
}

/// Lets time pass, and returns for each session that has ended whether its user is offline at once.
fn ended_within(world: &mut World, time: Duration) -> Vec<bool> {
    world.is_answering = false;
    world.pass(time);
    let is_final = |(_, message)| match message {
        ToRouter::Unregister { is_final, .. } => Some(is_final),
        _ => None,
    };
    world.asked().into_iter().filter_map(is_final).collect()
}

#[test]
fn the_interval_grows_with_the_sessions_unless_it_is_set() {
    assert_eq!(intervals_s(&crowded(15)), Vec::from_iter((1..=30).map(|sessions| sessions.clamp(5, 25))));
    assert_eq!(intervals_s(&with(Heartbeat::Fixed(7 * SECOND))), [7; 30]);
}

/// SPEC W-HB-2, W-PRES-3.
#[test]
fn a_silent_user_is_offline_after_30_seconds_with_any_interval() {
    let (mut world, keys) = crowded(15);
    assert_eq!(ended_within(&mut world, 16 * SECOND), [false; 5], "their grace period follows");
    assert_eq!(ended_within(&mut world, 8 * SECOND), [false; 0]);
    assert_eq!(world.received(keys[29]), [""; 0]);
    assert_eq!(ended_within(&mut world, 5 * SECOND), [false; 0]);
    assert_eq!(world.received(keys[29]), ["PING for an answer"]);
    assert_eq!(ended_within(&mut world, 2 * SECOND), [true; 25]);
}

#[test]
fn a_longer_grace_period_and_that_of_a_broken_connection_are_kept() {
    assert_eq!(ended_within(&mut crowded(60).0, 31 * SECOND), [false; 30]);

    let (mut world, keys) = crowded(15);
    world.is_answering = false;
    world.disconnect(keys[29]);
    assert_eq!(ended_within(&mut world, SECOND), [false]);
}

/// SPEC W-HB-1.
#[test]
fn a_client_that_keeps_the_longest_interval_is_left_alone() {
    let (mut world, keys) = crowded(15);
    for _ in 0..20 {
        world.pass(25 * SECOND);
        world.send(keys[29], Frame::Ping(Ping { wants_answer: false, nonce: 0 }));
    }
    assert_eq!(world.received(keys[29]), [""; 0]);
}
