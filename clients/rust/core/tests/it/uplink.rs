//! Large messages on slow uplinks.

use std::time::Duration;

use throng_client_core::{ClientEvent, Reason};
use throng_wire::UserId;
use throng_wire::frame::{Op, Open};

use crate::scenarios::{connected, publish};
use crate::world::{STREAM, Uplink, WEBSOCKET, World};

const SECOND: Duration = Duration::from_secs(1);
const MINUTE: Duration = Duration::from_secs(60);

fn is_silent(event: &ClientEvent) -> bool {
    matches!(event, ClientEvent::Disconnected { reason: Reason::Silent, .. })
}

/// A client that sends 64 KiB at 5 KB/s. Bytes that fit into the kernel's buffer look sent to the machine.
fn sending_slowly(url: &str, seed: u64, buffer: usize) -> World {
    let mut world = connected(url, seed);
    world.run_for(SECOND);
    world.uplink = Some(Uplink { bytes_per_ms: 5, buffer });
    publish(&mut world, 1, &"x".repeat(64 * 1024));
    world
}

fn publishes(world: &World) -> usize {
    world.server.log.iter().filter(|name| *name == "PUBLISH").count()
}

#[test]
fn a_large_send_on_a_slow_uplink_goes_out_once() {
    for (url, buffer) in [(STREAM, 10), (STREAM, 32 * 1024), (WEBSOCKET, 32 * 1024), (STREAM, 128 * 1024)] {
        let mut world = sending_slowly(url, 43, buffer);
        let request = Op::Open(Open { peer: UserId::NIL, is_encrypted: false });
        world.client.request(world.now, request).expect("room");
        world.drain();
        world.run_until("the ack", 14 * SECOND, |world| world.client.unanswered_sends() == 0);
        world.run_for(MINUTE);
        assert_eq!(world.connects.len(), 1, "with {buffer} bytes in the kernel");
        assert_eq!(publishes(&world), 1, "with {buffer} bytes in the kernel");
        assert_eq!(world.server.log.iter().filter(|name| *name == "OPEN").count(), 1);
    }
}

#[test]
fn large_sends_without_a_pause_go_out_once_each() {
    let mut world = sending_slowly(STREAM, 44, 64 * 1024);
    for _ in 0..9 {
        publish(&mut world, 1, &"x".repeat(64 * 1024));
    }
    world.run_until("the acks", 3 * MINUTE, |world| world.client.unanswered_sends() == 0);
    assert_eq!((world.connects.len(), publishes(&world)), (1, 10));
}

/// A shard that changes its leader may forget a request, while everything else continues.
#[test]
fn a_send_without_an_answer_is_repeated_while_others_go_out() {
    let mut world = sending_slowly(STREAM, 45, 32 * 1024);
    world.run_for(12 * SECOND);
    world.server.mood.drop_answer = 1_000_000;
    world.run_until("the first", 2 * SECOND, |world| publishes(world) == 1);
    world.server.mood.drop_answer = 0;
    let forgotten_at = world.now;
    let is_acked = |event: &ClientEvent| matches!(event, ClientEvent::Acked { duplicate: true, .. });
    while world.count(is_acked) == 0 {
        assert!(world.now - forgotten_at < MINUTE, "{:?}", world.server.log);
        publish(&mut world, 2, &"x".repeat(4 * 1024));
        world.run_for(SECOND);
    }
    assert_eq!(world.connects.len(), 1);
}

/// The same, but with everything arriving at once: the client neither waits longer than necessary nor repeats what
/// was answered.
#[test]
fn a_send_without_an_answer_is_repeated_in_time_on_a_fast_uplink() {
    for busy in [false, true] {
        let mut world = connected(STREAM, 49);
        world.run_for(SECOND);
        world.server.mood.drop_answer = 1_000_000;
        publish(&mut world, 1, "x");
        world.run_until("the first", SECOND, |world| publishes(world) == 1);
        world.server.mood.drop_answer = 0;
        let forgotten_at = world.now;
        let mut others = 0;
        while world.client.unanswered_sends() > 0 {
            assert!(world.now - forgotten_at < 11 * SECOND, "{:?}", world.server.log);
            if busy && world.client.unanswered_sends() == 1 {
                publish(&mut world, 2, &"x".repeat(64 * 1024));
                others += 1;
            }
            world.run_for(SECOND / 20);
        }
        assert!(world.now - forgotten_at >= 10 * SECOND);
        assert_eq!((world.connects.len(), publishes(&world)), (1, 2 + others));
    }
}

/// Detection takes the usual 7 s, plus the time that the slowest uplink needs for the bytes that may be on their way.
#[test]
fn a_server_that_dies_during_a_large_send_is_detected_in_time() {
    for (buffer, limit_s) in [(1024, 10), (32 * 1024, 16), (128 * 1024, 21)] {
        for seconds in 0..13 {
            let mut world = sending_slowly(STREAM, 46, buffer);
            world.run_for(seconds * SECOND);
            world.server.dead = true;
            let limit = Duration::from_millis(limit_s * 1000 + 100);
            world.run_until("silence is noticed", limit, |world| world.count(is_silent) == 1);
        }
    }
}

/// Bytes whose answer has arrived are no longer on their way.
#[test]
fn a_server_that_dies_after_a_large_send_is_detected_as_soon_as_any_other() {
    let mut world = connected(STREAM, 47);
    publish(&mut world, 1, &"x".repeat(64 * 1024));
    world.run_until("the ack", SECOND, |world| world.client.unanswered_sends() == 0);
    world.server.dead = true;
    publish(&mut world, 1, "x");
    world.run_until("silence is noticed", Duration::from_millis(7100), |world| world.count(is_silent) == 1);
}

/// An answer shows that the question arrived, so a busy client detects a dead server as fast as an idle one.
#[test]
fn a_server_that_dies_under_steady_traffic_is_detected_as_soon_as_any_other() {
    let mut world = connected(STREAM, 50);
    world.delay_max_ms = 150;
    for _ in 0..300 {
        publish(&mut world, 1, &"x".repeat(4 * 1024));
        world.run_for(SECOND / 10);
    }
    world.server.dead = true;
    world.run_until("silence is noticed", 8 * SECOND, |world| world.count(is_silent) == 1);
}

/// The kernel also accepts bytes for a dead server.
#[test]
fn a_server_that_dies_is_detected_however_much_is_sent_to_it() {
    let mut world = connected(STREAM, 48);
    world.run_for(SECOND);
    world.server.dead = true;
    let died_at = world.now;
    while world.count(is_silent) == 0 {
        assert!(world.now - died_at < Duration::from_millis(7200));
        publish(&mut world, 1, &"x".repeat(200));
        world.run_for(SECOND / 10);
    }
}
