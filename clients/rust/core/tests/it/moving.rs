//! Make before break: a client leaves a draining server only after another server has accepted it.

use std::time::Duration;

use bytes::Bytes;
use throng_base::Instant;
use throng_client_core::{ClientEvent, Config, Cursor, SavedState, Start};
use throng_wire::Code;
use throng_wire::frame::{Close, Frame, Goaway};

use crate::world::{STREAM, WEBSOCKET, World, channel};

const SECOND: Duration = Duration::from_secs(1);

/// A client with a subscription, whose driver supports two connections.
fn subscribed(url: &str, seed: u64) -> World {
    let config = Config { overlap: true, ..Config::default() };
    let mut world = World::with(url, seed, SavedState::default(), config);
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    world.run_until("the subscription", SECOND, |world| {
        world.count(|event| matches!(event, ClientEvent::Subscribed { .. })) == 1
    });
    world
}

fn go_away(world: &mut World, after_ms: u32, endpoints: Vec<&str>) {
    world.server.send(&Frame::Goaway(Goaway { after_ms, endpoints, ticket: b"" }));
}

fn disconnects(world: &World) -> usize {
    world.count(|event| matches!(event, ClientEvent::Disconnected { .. }))
}

/// SPEC W-GO-1, W-GO-2.
#[test]
fn a_client_that_moves_always_has_a_session_and_gets_every_event_in_time() {
    for seed in 0..50 {
        let mut world = subscribed(if seed % 2 == 0 { STREAM } else { WEBSOCKET }, seed);
        world.run_for(SECOND);
        go_away(&mut world, 1_000, vec!["quic://other"]);
        // One event per millisecond, and occasionally a send from this client.
        let mut longest = Duration::ZERO;
        let mut seen_at = world.now;
        let mut sent = 0;
        for ms in 0..1_500 {
            world.server.append(channel(1), "x");
            if ms % 10 == 0 {
                world.client.publish(world.now, channel(1), Bytes::from_static(b"own")).expect("room");
                world.drain();
                sent += 1;
            }
            let before = world.events.len();
            world.run_for(Duration::from_millis(1));
            assert!(world.client.is_open(), "seed {seed}: there is always a session");
            if world.events[before..].iter().any(|event| matches!(event, ClientEvent::Delivered { .. })) {
                longest = longest.max(world.now - seen_at);
                seen_at = world.now;
            }
        }
        world.run_for(SECOND);
        let head = world.server.head(channel(1)).0;
        assert_eq!(world.delivered(channel(1)), (1..=head).collect::<Vec<_>>(), "seed {seed}");
        assert_eq!(head, 1_500 + sent, "seed {seed}: every send is stored once");
        assert_eq!((world.client.unanswered_sends(), disconnects(&world)), (0, 0), "seed {seed}");
        assert!(longest <= Duration::from_millis(25), "seed {seed}: no event for {longest:?}");
        assert!(world.connects[1].starts_with("quic://other"), "seed {seed}");
        assert!(!world.has_second(), "seed {seed}: the old server was left");
    }
}

/// SPEC W-DEL-2 applies to each session.
#[test]
fn events_that_both_servers_push_during_a_move_are_not_irregular() {
    for seed in 0..20 {
        let mut world = subscribed(STREAM, seed);
        for n in 2..=8 {
            world.client.subscribe(world.now, channel(n), Start::After(Cursor::default())).expect("room");
        }
        world.run_for(SECOND);
        go_away(&mut world, 200, vec!["quic://other"]);
        for _ in 0..500 {
            (1..=8).for_each(|n| world.server.append(channel(n), "x"));
            world.run_for(Duration::from_millis(1));
        }
        assert_eq!(world.count(|event| matches!(event, ClientEvent::Irregular { .. })), 0, "seed {seed}");
        assert_eq!(world.connects.len(), 2, "seed {seed}");
    }
}

/// SPEC W-GO-2.
#[test]
fn clients_spread_their_moves_over_the_notice_period() {
    let mut moved: Vec<Duration> = Vec::new();
    for seed in 0..200 {
        let mut world = subscribed(STREAM, seed);
        go_away(&mut world, 10_000, vec![]);
        let began = world.now;
        world.run_until("the move", Duration::from_secs(10), |world| world.connects.len() == 2);
        moved.push(world.now - began);
    }
    for quarter in 0..3u32 {
        let within = Duration::from_millis(2_500) * quarter..Duration::from_millis(2_500) * (quarter + 1);
        let count = moved.iter().filter(|at| within.contains(at)).count();
        assert!((40..=95).contains(&count), "{count} of 200 in {within:?}");
    }
}

#[test]
fn an_unreachable_server_does_no_harm_until_the_old_one_closes() {
    let mut world = subscribed(STREAM, 3);
    world.reachable = false;
    go_away(&mut world, 1_000, vec!["quic://dead"]);
    let until = world.now + SECOND;
    while world.now < until {
        world.server.append(channel(1), "x");
        world.run_for(Duration::from_millis(50));
        assert!(world.client.is_open());
    }
    assert!(world.connects.len() > 2, "it tries again: {:?}", world.connects);
    assert_eq!(world.connects[1], "quic://dead:4400");
    assert_eq!(world.connects[2], "quic://server:4400", "a failed endpoint is not retried forever");
    world.run_for(Duration::from_millis(20));
    assert_eq!(world.delivered(channel(1)).len(), 20);
    world.server.send(&Frame::Close(Close {
        code: Code::GOING_AWAY,
        rule: Code::GOING_AWAY.rule(),
        retry_after_ms: 0,
        reason: "",
    }));
    world.run_for(Duration::from_millis(50));
    assert_eq!(disconnects(&world), 1);
    world.reachable = true;
    world.server.append(channel(1), "after it");
    world.run_until("the last one", Duration::from_secs(20), |world| world.delivered(channel(1)).len() == 21);
}

#[test]
fn the_client_leaves_the_old_server_whatever_the_new_one_answers() {
    let mut world = subscribed(STREAM, 4);
    go_away(&mut world, 0, vec![]);
    world.run_until("the move", SECOND, |world| world.connects.len() == 2);
    world.server.mood.refuse = 1_000_000;
    let moved: Instant = world.now;
    world.run_until("the end", Duration::from_secs(6), |world| !world.has_second());
    assert!(
        world.now - moved >= Duration::from_secs(4),
        "the old server was used as long as that might help"
    );
    world.server.mood.refuse = 0;
    world.server.append(channel(1), "x");
    world.run_until("delivery", Duration::from_secs(5), |world| world.delivered(channel(1)) == [1]);
}

#[test]
fn after_an_early_close_the_client_makes_one_connect_and_not_two() {
    for seed in 0..50 {
        let mut world = subscribed(if seed % 2 == 0 { STREAM } else { WEBSOCKET }, seed);
        go_away(&mut world, 0, vec![]);
        world.run_until("the move", SECOND, |world| world.connects.len() == 2);
        // Any time between the connect and WELCOME.
        let until = Duration::from_millis(world.rng.below(20));
        world.run_for(until);
        if world.count(|event| matches!(event, ClientEvent::Connected(_))) == 1 {
            let close = Close {
                code: Code::GOING_AWAY,
                rule: Code::GOING_AWAY.rule(),
                retry_after_ms: 0,
                reason: "",
            };
            world.server.send(&Frame::Close(close));
        }
        world.server.append(channel(1), "x");
        world.run_until("delivery", SECOND, |world| world.delivered(channel(1)) == [1]);
        world.run_for(SECOND);
        assert_eq!(world.connects.len(), 2, "seed {seed}");
    }
}

/// The second transport shows the new token, or the old one just before the new one is set.
#[test]
fn a_token_that_expires_during_a_move_causes_neither_a_failed_move_nor_a_token_request() {
    for seed in 0..50 {
        let mut world = subscribed(if seed % 2 == 0 { STREAM } else { WEBSOCKET }, seed);
        if seed % 4 < 2 {
            world.client.set_token(world.now, Bytes::from_static(b"fresh"));
        }
        go_away(&mut world, 0, vec![]);
        world.run_until("the move", SECOND, |world| world.connects.len() == 2);
        let until = Duration::from_millis(world.rng.below(20));
        world.run_for(until);
        world.client.set_token(world.now, Bytes::from_static(b"fresh"));
        if world.count(|event| matches!(event, ClientEvent::Connected(_))) == 1 {
            let close = Close {
                code: Code::TOKEN_EXPIRED,
                rule: Code::TOKEN_EXPIRED.rule(),
                retry_after_ms: 0,
                reason: "",
            };
            world.server.send(&Frame::Close(close));
        }
        world.server.append(channel(1), "x");
        world.run_until("delivery", SECOND, |world| world.delivered(channel(1)) == [1]);
        world.run_for(SECOND);
        assert_eq!(world.connects.len(), 2, "seed {seed}");
        assert_eq!(world.count(|event| matches!(event, ClientEvent::TokenRefused { .. })), 0, "seed {seed}");
    }
}

fn refusals(world: &World) -> usize {
    world.count(|event| matches!(event, ClientEvent::TokenRefused { .. }))
}

/// A client with a session, whose token was refused by the next server.
fn refused(seed: u64) -> World {
    let mut world = subscribed(if seed.is_multiple_of(2) { STREAM } else { WEBSOCKET }, seed);
    world.server.refuse_login = Some(Code::TOKEN_INVALID);
    go_away(&mut world, 1_000, vec![]);
    world.run_until("the refusal", 2 * SECOND, |world| refusals(world) == 1);
    go_away(&mut world, 1_000, vec![]);
    world.run_for(60 * SECOND);
    assert_eq!(world.server.tokens.len(), 2, "the same token is not shown again");
    assert_eq!((refusals(&world), disconnects(&world)), (1, 0), "the session goes on");
    world.server.append(channel(1), "x");
    world.run_until("delivery", SECOND, |world| world.delivered(channel(1)) == [1]);
    world
}

/// SPEC W-ERR-2.
#[test]
fn a_token_refused_by_the_next_server_is_reported_once_and_the_move_waits_for_another() {
    for seed in 0..10 {
        let mut world = refused(seed);
        world.server.refuse_login = None;
        world.client.set_token(world.now, Bytes::from_static(b"better"));
        world.run_until("the move", SECOND, |world| world.server.tokens.len() == 3 && !world.has_second());
        assert_eq!(world.server.tokens[2], "better");
        assert_eq!((refusals(&world), disconnects(&world)), (1, 0));
    }
}

/// SPEC W-ERR-2.
#[test]
fn after_a_refused_token_a_lost_session_is_not_replaced_until_there_is_a_new_token() {
    let mut world = refused(5);
    world.server.send(&Frame::Close(Close {
        code: Code::GOING_AWAY,
        rule: Code::GOING_AWAY.rule(),
        retry_after_ms: 0,
        reason: "",
    }));
    world.run_for(60 * SECOND);
    assert_eq!(
        (world.server.tokens.len(), refusals(&world)),
        (2, 2),
        "the second one reports that there is no session"
    );
    world.server.refuse_login = None;
    world.client.set_token(world.now, Bytes::from_static(b"better"));
    world.run_until("the next session", SECOND, |world| world.client.is_open());
}

/// SPEC W-CLOSE-2.
#[test]
fn an_overloaded_server_is_not_retried_before_the_delay_it_requested() {
    let mut world = subscribed(STREAM, 6);
    world.server.refuse_login = Some(Code::OVERLOADED);
    world.server.retry_after_ms = 5_000;
    go_away(&mut world, 0, vec![]);
    world.run_until("the refusal", SECOND, |world| world.server.tokens.len() == 2);
    let refused_at = world.now;
    world.server.refuse_login = None;
    world.run_until("the move", 6 * SECOND, |world| world.server.tokens.len() == 3);
    assert!(world.now - refused_at >= 5 * SECOND);
    assert_eq!(disconnects(&world), 0);
}

#[test]
fn a_client_whose_server_is_silent_moves_to_another_without_a_disconnect() {
    for seed in 0..100 {
        let mut world = subscribed(if seed % 2 == 0 { STREAM } else { WEBSOCKET }, seed);
        world.run_for(SECOND * seed as u32 / 10);
        world.server.append(channel(1), "before");
        world.run_for(SECOND / 10);
        world.stall(60 * SECOND);
        let is_idle = seed % 4 < 2;
        if is_idle {
            world.server.append(channel(1), "after");
        } else {
            world.client.publish(world.now, channel(1), Bytes::from_static(b"own")).expect("room");
        }
        let limit = if is_idle { 10 * SECOND } else { 3 * SECOND };
        world.run_until("it has caught up", limit, |world| world.delivered(channel(1)) == [1, 2]);
        assert_eq!(disconnects(&world), 0, "seed {seed}");
    }
}

#[test]
fn a_client_keeps_a_server_that_answers_late_and_gets_used_to_it() {
    let mut world = subscribed(STREAM, 1);
    world.reachable = false;
    let has_tried_others = [(); 6].map(|()| {
        let tried = send_with_a_late_ack(&mut world);
        let connects = world.connects.len();
        world.run_for(30 * SECOND);
        assert_eq!((world.connects.len(), world.has_second(), disconnects(&world)), (connects, false, 0));
        !tried.is_empty()
    });
    assert_eq!(has_tried_others, [true, true, false, false, false, false]);
}

/// Sends while the server's answers take 4 s. Returns the endpoints that the client has tried meanwhile.
fn send_with_a_late_ack(world: &mut World) -> Vec<String> {
    let before = world.connects.len();
    world.stall(4 * SECOND);
    world.client.publish(world.now, channel(1), Bytes::from_static(b"own")).expect("room");
    world.run_until("the ack", 5 * SECOND, |world| world.client.unanswered_sends() == 0);
    world.connects[before..].to_vec()
}

#[test]
fn after_a_minute_of_prompt_answers_a_client_is_alert_again_and_begins_with_another_server() {
    let mut world = subscribed("quic://one,quic://two", 1);
    world.reachable = false;
    for round in 0..20 {
        let tried = send_with_a_late_ack(&mut world);
        assert!(tried.first().is_some_and(|first| *first != world.connects[0]), "round {round}: {tried:?}");
        world.run_for(70 * SECOND);
    }
}

#[test]
fn a_client_stops_moving_if_every_server_answers_late() {
    let mut world = subscribed("quic://one,quic://two", 1);
    let moves = [(); 4].map(|()| {
        let tried = send_with_a_late_ack(&mut world);
        world.run_for(10 * SECOND);
        tried.len()
    });
    assert_eq!((moves, disconnects(&world)), ([1, 1, 0, 0], 0));
}
