//! One behaviour per test.

use std::time::Duration;

use bytes::Bytes;
use throng_base::Instant;
use throng_client_core::{CURRENT_EPOCH, ClientEvent, Cursor, Reason, RequestError, Start};
use throng_wire::code::ClientRule;
use throng_wire::frame::{
    Answer, Close, ErrorFrame, ErrorScope, Fetch, Frame, Freshness, Goaway, Lagged, Mark, Op, Open, Ping,
    ResetChannel,
};
use throng_wire::{Attributes, ClientMsgId, Code, Content, Epoch, Seq, UserId, UserSeq};

use crate::world::{STREAM, Uplink, WEBSOCKET, World, channel};

const SECOND: Duration = Duration::from_secs(1);
const MINUTE: Duration = Duration::from_secs(60);

pub(crate) fn connected(url: &str, seed: u64) -> World {
    let mut world = World::new(url, seed);
    world.run_until("connect", SECOND, |world| world.client.is_open());
    world
}

pub(crate) fn publish(world: &mut World, n: u8, body: &str) -> ClientMsgId {
    let id =
        world.client.publish(world.now, channel(n), Bytes::copy_from_slice(body.as_bytes())).expect("room");
    world.drain();
    id
}

fn close(world: &mut World, code: Code) {
    world.server.send(&Frame::Close(Close { code, rule: code.rule(), retry_after_ms: 0, reason: "" }));
}

#[test]
fn a_client_connects_in_one_flight_and_requests_its_inbox() {
    for url in [STREAM, WEBSOCKET] {
        let mut world = connected(url, 1);
        world.run_for(SECOND);
        assert_eq!(world.server.log, ["HELLO", "AUTH", "SYNC"]);
        assert!(matches!(&world.events[0], ClientEvent::Connected(session) if session.server == "fake"));
    }
}

#[test]
fn a_send_is_acknowledged_and_delivered_through_the_subscription() {
    for url in [STREAM, WEBSOCKET] {
        let mut world = connected(url, 2);
        world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
        let id = publish(&mut world, 1, "hello");
        world.run_until("delivery", SECOND, |world| world.delivered(channel(1)) == [1]);
        let acked = |event: &ClientEvent| matches!(event, ClientEvent::Acked { client_msg_id, seq: Seq(1), .. } if *client_msg_id == id);
        assert_eq!(world.count(acked), 1);
        assert_eq!(world.client.unanswered_sends(), 0);
    }
}

#[test]
fn sends_made_offline_go_out_in_order_once_connected() {
    let mut world = World::new(STREAM, 3);
    world.reachable = false;
    (0..100).for_each(|n| {
        publish(&mut world, 1, &n.to_string());
    });
    world.run_for(MINUTE);
    world.reachable = true;
    world.run_until("acks", MINUTE, |world| world.client.unanswered_sends() == 0);
    let bodies = world.server.channels[&channel(1)].events.iter().map(|event| event.body.clone());
    assert!(bodies.eq((0..100).map(|n: u32| n.to_string())));
}

/// SPEC W-LIM-3.
#[test]
fn a_session_never_has_more_open_requests_than_every_server_accepts() {
    let mut world = connected(STREAM, 40);
    world.run_for(SECOND);
    world.server.log.clear();
    world.server.mood.drop_answer = 1_000_000;
    for n in 0..200u8 {
        publish(&mut world, n % 12 + 1, "body");
    }
    for _ in 0..60 {
        let request = Op::Open(Open { peer: UserId::NIL, is_encrypted: false });
        world.client.request(world.now, request).expect("room");
        world.drain();
    }
    world.run_for(SECOND);
    assert_eq!(world.server.log.len(), 64, "the others wait for an answer: {:?}", world.server.log);
    world.server.mood.drop_answer = 0;
    let is_done = |world: &mut World| {
        world.client.unanswered_sends() == 0
            && world.count(|event| matches!(event, ClientEvent::Answered { .. })) == 60
    };
    world.run_until("the rest", MINUTE, is_done);
}

/// SPEC W-LIM-3.
#[test]
fn requests_leave_room_for_sends() {
    let mut world = connected(STREAM, 41);
    world.run_for(SECOND);
    world.server.log.clear();
    world.server.mood.drop_answer = 1_000_000;
    for _ in 0..64 {
        world
            .client
            .request(world.now, Op::Open(Open { peer: UserId::NIL, is_encrypted: false }))
            .expect("room");
        world.drain();
    }
    for _ in 0..16 {
        publish(&mut world, 1, "body");
    }
    world.run_for(SECOND);
    let sends = world.server.log.iter().filter(|name| name.starts_with("PUBLISH")).count();
    assert_eq!((sends, world.server.log.len()), (16, 64), "{:?}", world.server.log);
}

#[test]
fn a_request_behind_a_full_transport_waits_without_spinning() {
    let mut world = connected(STREAM, 42);
    world.run_for(SECOND);
    world.uplink = Some(Uplink { bytes_per_ms: 100, buffer: 200 });
    let body = "x".repeat(64 * 1024);
    (0..5).for_each(|_| {
        publish(&mut world, 1, &body);
    });
    world.client.request(world.now, Op::Open(Open { peer: UserId::NIL, is_encrypted: false })).expect("room");
    world.drain();
    let is_answered = |event: &ClientEvent| matches!(event, ClientEvent::Answered { result: Ok(_), .. });
    world.run_until("the answer", MINUTE, |world| world.count(is_answered) == 1);
    world.run_until("the acks", MINUTE, |world| world.client.unanswered_sends() == 0);
    assert_eq!(world.connects.len(), 1);
}

/// SPEC W-CLOSE-2.
#[test]
fn reconnects_are_spread_and_bounded() {
    let mut world = World::new(STREAM, 4);
    world.reachable = false;
    world.run_for(MINUTE * 10);
    let tries = world.connects.len();
    assert!((60..400).contains(&tries), "10 s at most, 5 s on average: {tries}");
}

#[test]
fn endpoints_are_tried_in_turn() {
    let mut world = World::new("quic://a,quic://b", 5);
    world.reachable = false;
    world.run_until("three tries", MINUTE, |world| world.connects.len() == 3);
    assert_ne!(world.connects[0], world.connects[1]);
    assert_eq!(world.connects[0], world.connects[2]);
}

#[test]
fn a_dropped_push_is_fetched() {
    let mut world = connected(STREAM, 6);
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    world.run_for(SECOND);
    world.server.mood.drop_push = 500_000;
    (0..300).for_each(|n| world.server.append(channel(1), &n.to_string()));
    world.run_until("all of them", MINUTE, |world| world.delivered(channel(1)).len() == 300);
    assert_eq!(world.delivered(channel(1)), (1..=300).collect::<Vec<_>>());
}

/// SPEC W-DEL-4.
#[test]
fn a_subscription_resumes_from_its_cursor_after_a_lost_connection() {
    let mut world = connected(WEBSOCKET, 7);
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    world.server.append(channel(1), "seen");
    world.run_until("the first", SECOND, |world| world.delivered(channel(1)) == [1]);
    world.reachable = false;
    world.cut();
    (0..500).for_each(|_| world.server.append(channel(1), "missed"));
    world.run_for(SECOND);
    world.reachable = true;
    world.run_until("the rest", MINUTE, |world| world.delivered(channel(1)).len() == 501);
    assert_eq!(world.delivered(channel(1)), (1..=501).collect::<Vec<_>>());
}

#[test]
fn start_at_head_skips_history_once() {
    let mut world = connected(STREAM, 8);
    (0..10).for_each(|_| world.server.append(channel(1), "old"));
    world.client.subscribe(world.now, channel(1), Start::Head).expect("room");
    world.run_for(SECOND);
    world.server.append(channel(1), "new");
    world.run_until("the new one", SECOND, |world| world.delivered(channel(1)) == [11]);
    world.cut();
    world.server.append(channel(1), "while away");
    world.run_until("the one while away", MINUTE, |world| world.delivered(channel(1)) == [11, 12]);
}

#[test]
fn a_reset_is_reported_and_the_feed_continues_at_the_floor() {
    let mut world = connected(STREAM, 9);
    (0..20).for_each(|_| world.server.append(channel(1), "x"));
    world.server.channels.get_mut(&channel(1)).expect("there").floor = 14;
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::after(Seq(3)))).expect("room");
    world.run_until("the rest", MINUTE, |world| world.delivered(channel(1)).len() == 6);
    assert_eq!(world.delivered(channel(1)), (15..=20).collect::<Vec<_>>());
    let reset = ClientEvent::Reset { channel: channel(1), epoch: Epoch(1), floor: Seq(15), head: Seq(20) };
    assert_eq!(world.count(|event| *event == reset), 1);
}

fn fetch(world: &mut World, after: u64, freshness: Freshness) {
    let cursor = Cursor::after(Seq(after));
    let request = Op::Fetch(Fetch {
        channel: channel(1),
        after: cursor.after,
        epoch: cursor.epoch.unwrap_or(CURRENT_EPOCH),
        limit: 10,
        freshness,
        is_current: false,
    });
    world.client.request(world.now, request).expect("room");
    world.drain();
}

/// SPEC W-RST-2.
#[test]
fn reading_below_the_floor_does_not_move_a_subscription() {
    let mut world = connected(STREAM, 27);
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    (0..20).for_each(|_| world.server.append(channel(1), "x"));
    world.run_until("all of them", SECOND, |world| world.delivered(channel(1)).len() == 20);
    world.server.channels.get_mut(&channel(1)).expect("there").floor = 14;
    for (n, freshness) in [(1, Freshness::Linearizable), (2, Freshness::Stale)] {
        fetch(&mut world, 0, freshness);
        let is_reset = |event: &ClientEvent| {
            let ClientEvent::Answered { result: Ok(answer), .. } = event else { return false };
            matches!(answer, Answer::ResetChannel(ResetChannel { epoch: Epoch(1), floor: Seq(15), .. }))
        };
        world.run_until("the answer", SECOND, |world| world.count(is_reset) == n);
        world.server.append(channel(1), "x");
        world.run_for(SECOND);
    }
    assert_eq!(world.delivered(channel(1)), (1..=22).collect::<Vec<_>>());
    assert_eq!(world.count(|event| matches!(event, ClientEvent::Reset { .. })), 0);
}

/// SPEC W-RST-3.
#[test]
fn a_subscription_ended_by_the_server_is_renewed_from_its_cursor() {
    let mut world = connected(STREAM, 28);
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    (0..20).for_each(|_| world.server.append(channel(1), "x"));
    world.run_until("all of them", SECOND, |world| world.delivered(channel(1)).len() == 20);
    world.server.end_subscription(channel(1));
    world.server.append(channel(1), "x");
    world.run_until("the next one", SECOND, |world| world.delivered(channel(1)).len() == 21);
    assert_eq!(world.delivered(channel(1)), (1..=21).collect::<Vec<_>>());
}

#[test]
fn a_new_epoch_starts_the_channel_over() {
    let mut world = connected(STREAM, 10);
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    (0..3).for_each(|_| world.server.append(channel(1), "x"));
    world.run_until("three", MINUTE, |world| world.delivered(channel(1)) == [1, 2, 3]);
    world.server.epoch = Epoch(2);
    world.cut();
    world.run_until("three again", MINUTE, |world| world.delivered(channel(1)) == [1, 2, 3, 1, 2, 3]);
    assert_eq!(world.client.saved_state().cursors[0].1.epoch, Some(Epoch(2)));
}

/// SPEC W-RST-4.
#[test]
fn a_new_epoch_ends_the_marks_and_sends_that_name_events() {
    for (epoch, is_restored) in [(Epoch(1), false), (Epoch(2), true)] {
        let mut world = connected(STREAM, 54);
        (0..3).for_each(|_| world.server.append(channel(1), "x"));
        world.client.pause(world.now);
        mark_read(&mut world, 1, 3);
        for content in [Content::deletion(Seq(3)), Content::from("plain")] {
            world.client.publish(world.now, channel(1), content).expect("room");
        }
        world.server.epoch = epoch;
        world.client.resume(world.now);
        world.run_for(10 * SECOND);
        let failed = world.count(|it| matches!(it, ClientEvent::SendFailed { code: Code::STALE_EPOCH, .. }));
        let stored = world.count(|it| matches!(it, ClientEvent::Acked { .. }));
        let expected = if is_restored { (1, 1, 0) } else { (0, 2, 1) };
        assert_eq!((failed, stored, reads(&world)), expected);
        assert_eq!(world.client.saved_state().epoch, Some(epoch));
    }
}

#[test]
fn lagged_all_syncs_the_inbox_and_repairs_the_channels() {
    let mut world = connected(STREAM, 11);
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    world.run_for(SECOND);
    world.server.mood.drop_push = 1_000_000;
    (0..5).for_each(|_| world.server.append(channel(1), "x"));
    world.server.take_output();
    world.server.send(&Frame::Lagged(Lagged::All { user_seq: UserSeq(5) }));
    world.run_until("repair", MINUTE, |world| world.delivered(channel(1)).len() == 5);
    assert_eq!(world.client.saved_state().user_seq, UserSeq(5));
}

#[test]
fn a_user_without_room_is_not_flooded_and_misses_nothing() {
    let mut world = connected(STREAM, 12);
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    world.client.set_room(world.now, channel(1), 0);
    (0..1000).for_each(|_| world.server.append(channel(1), "x"));
    world.run_for(SECOND);
    assert_eq!(world.delivered(channel(1)), []);
    for taken in (100..=1000).step_by(100) {
        world.client.set_room(world.now, channel(1), 100);
        world.drain();
        world.run_for(SECOND);
        assert_eq!(world.delivered(channel(1)).len(), taken);
    }
    assert_eq!(world.delivered(channel(1)), (1..=1000).collect::<Vec<_>>());
}

/// SPEC W-ERR-1.
#[test]
fn requests_are_repeated_until_answered_and_fail_at_their_deadline() {
    let mut world = connected(STREAM, 13);
    world.server.mood.refuse = 900_000;
    let request = world
        .client
        .request(world.now, Op::Open(Open { peer: UserId::NIL, is_encrypted: false }))
        .expect("room");
    world.drain();
    let answered = |world: &World| world.count(|event| matches!(event, ClientEvent::Answered { .. }));
    world.run_until("an answer", MINUTE, |world| answered(world) == 1);
    assert!(matches!(
        world.events.last(),
        Some(ClientEvent::Answered { request: id, result: Ok(Answer::Channel(_)) }) if *id == request
    ));
    world.server.mood.refuse = 1_000_000;
    world.client.request(world.now, Op::Open(Open { peer: UserId::NIL, is_encrypted: false })).expect("room");
    world.drain();
    world.run_until("a failure", MINUTE, |world| answered(world) == 2);
    let timeout = ClientEvent::Answered {
        request: throng_wire::RequestId(request.0 + 1),
        result: Err(RequestError::Timeout),
    };
    assert_eq!(world.events.last(), Some(&timeout), "{:?}", world.events.last());
}

#[test]
fn an_idle_session_sends_heartbeats_and_checks_that_the_server_is_alive() {
    let mut world = connected(WEBSOCKET, 14);
    world.run_for(MINUTE);
    let pings = world.server.log.iter().filter(|name| *name == "PING").count();
    assert!((12..=24).contains(&pings), "one every 5 s: {pings}");
    assert!(world.client.is_open());
    assert_eq!(world.connects.len(), 1);
}

/// SPEC W-HB-1.
#[test]
fn heartbeats_of_clients_that_sent_at_the_same_time_are_spread() {
    let together = Instant::from_millis(3000);
    let mut beats = vec![Vec::new(); 5];
    for seed in 0..200 {
        let mut world = connected(STREAM, seed);
        world.run_for(together - world.now);
        publish(&mut world, 1, "x");
        world.run_until("the ack", SECOND, |world| world.client.unanswered_sends() == 0);
        for beat in &mut beats {
            world.server.log.clear();
            world.run_until("a heartbeat", 5 * SECOND, |world| world.server.log == ["PING"]);
            beat.push(world.now - together);
        }
    }
    for (n, beat) in beats.iter().enumerate() {
        let within =
            |from: Duration| beat.iter().filter(|at| (from..from + SECOND / 10).contains(at)).count();
        let most = beat.iter().map(|&from| within(from)).max();
        assert!(most <= Some(50), "heartbeat {n}: {most:?} of 200 clients within 100 ms");
    }
}

#[test]
fn the_client_leaves_a_silent_server() {
    let mut world = connected(STREAM, 15);
    world.server.silent = true;
    let silent =
        |event: &ClientEvent| matches!(event, ClientEvent::Disconnected { reason: Reason::Silent, .. });
    world.run_until("silence is noticed", Duration::from_secs(16), |world| world.count(silent) == 1);
}

#[test]
fn the_client_leaves_a_dead_server_sooner_if_an_answer_is_due() {
    let mut world = connected(STREAM, 24);
    world.run_for(MINUTE);
    world.server.dead = true;
    publish(&mut world, 1, "x");
    let silent =
        |event: &ClientEvent| matches!(event, ClientEvent::Disconnected { reason: Reason::Silent, .. });
    world.run_until("silence is noticed", Duration::from_millis(7100), |world| world.count(silent) == 1);
    world.server.dead = false;
    world.run_until("the ack", SECOND, |world| world.client.unanswered_sends() == 0);
}

#[test]
fn a_slow_answer_does_not_end_the_session() {
    let mut world = connected(STREAM, 25);
    world.server.mood.refuse = 1_000_000;
    publish(&mut world, 1, "x");
    world.run_for(MINUTE);
    assert_eq!(world.connects.len(), 1, "the server answers PINGs meanwhile");
}

#[test]
fn a_ping_that_requests_an_answer_gets_one() {
    let mut world = connected(STREAM, 16);
    world.server.send(&Frame::Ping(Ping { wants_answer: true, nonce: 7 }));
    world.server.send(&Frame::Ping(Ping { wants_answer: false, nonce: 8 }));
    world.run_for(SECOND);
    assert_eq!(world.server.log.iter().filter(|name| *name == "PONG").count(), 1);
}

#[test]
fn a_refused_token_pauses_the_client_until_there_is_a_new_one() {
    let mut world = World::new(STREAM, 17);
    world.server.refuse_login = Some(Code::TOKEN_EXPIRED);
    let refused = ClientEvent::TokenRefused { code: Code::TOKEN_EXPIRED, detail: "no".into() };
    world.run_until("refusal", SECOND, |world| world.events.contains(&refused));
    world.run_for(MINUTE);
    assert_eq!(world.connects.len(), 1, "a second attempt with the same token is useless");
    world.server.refuse_login = None;
    world.client.set_token(world.now, Bytes::from_static(b"token"));
    world.run_until("connect", SECOND, |world| world.client.is_open());
}

#[test]
fn a_token_that_was_replaced_in_time_is_not_requested_again() {
    for url in [STREAM, WEBSOCKET] {
        let mut world = connected(url, 26);
        world.run_for(SECOND);
        world.client.set_token(world.now, Bytes::from_static(b"fresh"));
        world.run_for(SECOND);
        assert_eq!(world.connects.len(), 1, "the session lasts as long as the server allows");
        close(&mut world, Code::TOKEN_EXPIRED);
        world.run_until("the end", SECOND, |world| !world.client.is_open());
        world.run_until("the next session", SECOND, |world| world.client.is_open());
        assert_eq!(world.server.tokens, ["token", "fresh"]);
        assert_eq!(world.count(|event| matches!(event, ClientEvent::TokenRefused { .. })), 0);
        close(&mut world, Code::TOKEN_EXPIRED);
        world.run_for(MINUTE);
        assert_eq!(world.count(|event| matches!(event, ClientEvent::TokenRefused { .. })), 1);
        assert_eq!(world.server.tokens.len(), 2, "this one was shown");
    }
}

/// SPEC W-ERR-2.
#[test]
fn give_up_codes_end_the_client_and_resume_codes_do_not() {
    let mut world = World::new(STREAM, 18);
    world.server.refuse_login = Some(Code::VERSION);
    world.run_until("the end", SECOND, |world| world.client.is_done());
    let mut world = World::new(STREAM, 18);
    world.server.refuse_login = Some(Code::OVERLOADED);
    world.run_until("three tries", MINUTE, |world| world.connects.len() == 3);
}

/// SPEC W-GO-3.
#[test]
fn goaway_moves_the_session_to_the_given_endpoint() {
    let mut world = connected(STREAM, 19);
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    world.server.send(&Frame::Goaway(Goaway {
        after_ms: 2000,
        endpoints: vec!["ws://in.the.clear:1", "wss://127.0.0.1:1", "wss://other:1"],
        ticket: b"t",
    }));
    world.run_until("the move", Duration::from_secs(2), |world| world.connects.len() == 2);
    assert_eq!(
        world.connects[1], "wss://other:1/v1/ws",
        "a token that was sent encrypted is never sent in plaintext"
    );
    assert!(world.server.log.contains(&"CLOSE".into()));
    world.server.append(channel(1), "x");
    world.run_until("delivery", SECOND, |world| world.delivered(channel(1)) == [1]);
}

#[test]
fn closing_sends_close_and_saves_unanswered_sends() {
    let mut world = connected(WEBSOCKET, 20);
    world.server.mood.refuse = 1_000_000;
    publish(&mut world, 1, "unheard");
    world.run_for(SECOND);
    world.client.close(world.now);
    world.drain();
    assert!(world.client.is_done() && world.client.poll_timeout().is_none());
    assert_eq!(world.server.log.last().map(String::as_str), Some("CLOSE"));
    let saved = world.client.saved_state();
    assert_eq!(
        (saved.sends.len(), saved.sends[0].client_msg_id, saved.next_client_msg_id),
        (1, ClientMsgId(1), ClientMsgId(2))
    );
}

#[test]
fn closing_is_possible_at_any_time() {
    for url in [STREAM, WEBSOCKET] {
        for ms in 0..60 {
            let mut world = World::new(url, ms);
            world.run_for(Duration::from_millis(ms));
            world.client.close(world.now);
            world.drain();
            assert!(world.client.is_done() && world.client.poll_timeout().is_none());
            let closed = ClientEvent::Closed { reason: Reason::Local };
            assert_eq!(world.count(|event| *event == closed), 1);
        }
    }
}

/// No input from a server may make the machine panic. At worst, the machine disconnects.
#[test]
fn garbage_from_the_server_ends_the_connection_and_nothing_else() {
    for seed in 0..300 {
        let url = if seed % 2 == 0 { STREAM } else { WEBSOCKET };
        let mut world = connected(url, seed);
        world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
        publish(&mut world, 1, "x");
        for _ in 0..20 {
            let mut bytes: Vec<u8> =
                (0..world.rng.between(1, 64)).map(|_| world.rng.next_u64() as u8).collect();
            if world.rng.chance(700_000) {
                // A frame with a valid start: length, type, no flags.
                let frame_type = world.rng.below(0x40) as u8;
                bytes.splice(0..0, [bytes.len() as u8 + 2, frame_type, 0]);
                if url == WEBSOCKET {
                    bytes.splice(0..0, [0x82, bytes.len() as u8]);
                }
            }
            world.client.handle_bytes(world.now, &mut bytes);
            world.drain();
            world.run_for(Duration::from_millis(20));
        }
    }
}

/// SPEC W-ATT-4, W-FETCH-5.
#[test]
fn events_with_unknown_attributes_are_delivered_and_counted() {
    let mut world = connected(STREAM, 22);
    let sent = Attributes::new([(33, &b"later"[..]), (64, b"ours")]).expect("short");
    publish(&mut world, 1, "one");
    let body = Bytes::from_static(b"two");
    let content = Content { attributes: sent.clone(), body, ..Content::default() };
    world.client.publish(world.now, channel(1), content).expect("room");
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    world.drain();
    world.run_until("two events", SECOND, |world| world.delivered(channel(1)).len() == 2);
    publish(&mut world, 1, "three");
    world.run_until("the third", SECOND, |world| world.delivered(channel(1)).len() == 3);
    let handed = world.events.iter().filter_map(|event| match event {
        ClientEvent::Delivered { event, messages, .. } => Some((event.attributes.clone(), *messages)),
        _ => None,
    });
    let handed: Vec<_> = handed.collect();
    assert_eq!(handed, [(Attributes::NONE, 1), (sent, 2), (Attributes::NONE, 3)]);
}

/// SPEC W-FETCH-6.
#[test]
fn events_that_were_erased_before_they_were_fetched_are_marked() {
    let mut world = connected(STREAM, 23);
    ["one", "two", "three"].iter().for_each(|text| world.server.append(channel(1), text));
    world.server.channels.entry(channel(1)).or_default().erased.insert(Seq(2));
    world.client.subscribe(world.now, channel(1), Start::After(Cursor::default())).expect("room");
    world.drain();
    world.run_until("three events", SECOND, |world| world.delivered(channel(1)).len() == 3);
    let handed = world.events.iter().filter_map(|event| match event {
        ClientEvent::Delivered { event, state, .. } => {
            Some((event.body.is_empty(), *state == throng_wire::ContentState::Erased))
        }
        _ => None,
    });
    assert_eq!(handed.collect::<Vec<_>>(), [(false, false), (true, true), (false, false)]);
}

/// SPEC W-PUB-3.
#[test]
fn a_repeated_send_gets_the_original_number() {
    let mut world = connected(STREAM, 21);
    let id = publish(&mut world, 1, "once");
    world.run_until("the ack", SECOND, |world| world.client.unanswered_sends() == 0);
    assert!(world.client.repeat(world.now, channel(1), id, "once"));
    world.drain();
    let repeated = ClientEvent::RepeatAcked { channel: channel(1), client_msg_id: id, seq: Seq(1) };
    world.run_until("the second answer", SECOND, |world| world.events.contains(&repeated));
    assert_eq!(world.server.head(channel(1)), Seq(1));
}

/// A copy that is sent before its turn would be stored ahead of earlier sends.
#[test]
fn a_send_that_waits_for_its_turn_is_not_repeated() {
    let mut world = connected(STREAM, 21);
    let body = Bytes::from_static(b"x");
    let publish =
        |world: &mut World| world.client.publish(world.now, channel(1), body.clone()).expect("room");
    let ids: Vec<_> = (0..17).map(|_| publish(&mut world)).collect();
    assert!(world.client.repeat(world.now, channel(1), ids[15], body.clone()), "it is in flight");
    assert!(!world.client.repeat(world.now, channel(1), ids[16], body.clone()), "it is not in flight");
}

#[test]
fn the_outbox_has_a_limit() {
    let mut world = World::new(STREAM, 22);
    world.reachable = false;
    let body = Bytes::from_static(b"x");
    let accepted =
        (0..10_000).take_while(|_| world.client.publish(world.now, channel(1), body.clone()).is_ok()).count();
    assert_eq!(accepted, throng_client_core::limits::OUTBOX_SENDS_MAX);
}

#[test]
fn a_thousand_subscriptions_are_made_with_sixty_four_in_flight() {
    let mut world = connected(STREAM, 23);
    for n in 0..1000u32 {
        let mut id = channel(9);
        id.0[..4].copy_from_slice(&n.to_be_bytes());
        world.client.subscribe(world.now, id, Start::After(Cursor::default())).expect("room");
        world.drain();
    }
    let subscribed = |event: &ClientEvent| matches!(event, ClientEvent::Subscribed { .. });
    world.run_until("all of them", MINUTE, |world| world.count(subscribed) == 1000);
}

/// SPEC W-ERR-2: clients retry no earlier than `retry_after_ms`, and not all at the same time.
#[test]
fn subscriptions_above_the_rate_are_retried_after_the_delay_and_spread() {
    let mut world = connected(STREAM, 43);
    world.run_for(SECOND);
    world.delay_max_ms = 0;
    world.server.mood.refuse = 1_000_000;
    world.server.retry_after_ms = 1_000;
    world.server.log.clear();
    for n in 1..=100 {
        world.client.subscribe(world.now, channel(n), Start::Head).expect("room");
    }
    world.drain();
    let asked_at = world.now;
    world.run_for(Duration::from_millis(999));
    assert_eq!(world.server.log.len(), 100, "each tries once before its delay is over");
    world.server.mood.refuse = 0;
    let mut moments = Vec::new();
    while world.server.log.len() < 200 {
        let before = world.server.log.len();
        world.run_for(Duration::from_millis(1));
        moments.push(world.server.log.len() - before);
        assert!(world.now - asked_at < 2 * SECOND, "{moments:?}");
    }
    assert!(moments.iter().all(|&asked| asked <= 10), "of 100 in each millisecond: {moments:?}");
}

#[test]
fn an_idle_machine_is_small() {
    assert!(size_of::<throng_client_core::Client>() <= 900, "{}", size_of::<throng_client_core::Client>());
}

/// SPEC W-ERR-2.
#[test]
fn a_refusal_with_an_unknown_code_is_handled_by_its_rule() {
    const LATER: Code = Code(999);
    let mut world = connected(STREAM, 41);
    let refused = |world: &mut World, rule| {
        let id = publish(world, 1, "hello");
        let scope = ErrorScope::Publish(channel(1), id);
        let error = ErrorFrame { scope, code: LATER, rule, retry_after_ms: 0, detail: "why" };
        world.server.send(&Frame::Error(error)); // before the server answers the send itself
        id
    };
    let acked = |world: &World, id: ClientMsgId| {
        world.count(|event| matches!(event, ClientEvent::Acked { client_msg_id, .. } if *client_msg_id == id))
    };

    let given_up = refused(&mut world, ClientRule::GiveUp);
    world.run_for(SECOND);
    let failed = ClientEvent::SendFailed {
        channel: channel(1),
        client_msg_id: given_up,
        code: LATER,
        detail: "why".into(),
    };
    assert_eq!((world.count(|event| *event == failed), acked(&world, given_up)), (1, 0));

    for rule in [ClientRule::Retry, ClientRule::Resume] {
        let id = refused(&mut world, rule);
        world.run_until("the answer", MINUTE, |world| acked(world, id) == 1);
    }

    let id = refused(&mut world, ClientRule::Reauthenticate);
    let parked = ClientEvent::TokenRefused { code: LATER, detail: "why".into() };
    world.run_until("the request for a token", SECOND, |world| world.count(|event| *event == parked) == 1);
    world.client.set_token(world.now, Bytes::from_static(b"new token"));
    world.run_until("the answer", MINUTE, |world| acked(world, id) == 1);

    let close = Close { code: LATER, rule: ClientRule::GiveUp, retry_after_ms: 0, reason: "" };
    world.server.send(&Frame::Close(close));
    world.run_until("the end", SECOND, |world| world.client.is_done());
}

fn mark_read(world: &mut World, n: u8, seq: u64) {
    let mark = Mark { seq: Seq(seq), messages: seq };
    world.client.mark_read(world.now, channel(n), mark).expect("room");
    world.drain();
}

fn reads(world: &World) -> usize {
    world.server.log.iter().filter(|name| *name == "READ").count()
}

/// SPEC W-READ-4.
#[test]
fn a_read_mark_is_repeated_until_the_inbox_shows_it() {
    let mut world = connected(STREAM, 50);
    (0..3).for_each(|_| world.server.append(channel(1), "x"));
    world.run_for(SECOND);
    world.server.mood.drop_answer = 1_000_000;
    mark_read(&mut world, 1, 2);
    world.run_for(SECOND);
    assert_eq!(reads(&world), 1);
    world.server.mood.drop_answer = 0;
    world.run_for(6 * SECOND);
    let shown = |event: &ClientEvent| match event {
        ClientEvent::Inbox(entry) => (entry.read.seq, entry.unread()) == (Seq(2), 1),
        _ => false,
    };
    assert_eq!((reads(&world), world.count(shown)), (2, 1));
    world.run_for(5 * MINUTE);
    assert_eq!(reads(&world), 2, "nothing is left to repeat");
}

/// SPEC W-READ-4.
#[test]
fn read_marks_of_a_second_share_a_frame() {
    let mut world = connected(STREAM, 51);
    (0..50).for_each(|_| world.server.append(channel(1), "x"));
    world.run_for(SECOND);
    for seq in 1..=50 {
        mark_read(&mut world, 1, seq);
    }
    world.run_for(3 * SECOND);
    assert_eq!((reads(&world), world.server.marks[&channel(1)].seq), (2, Seq(50)));
}

#[test]
fn a_read_mark_that_waits_for_its_second_is_sent_before_a_pause_or_the_end() {
    for end in [throng_client_core::Client::pause, throng_client_core::Client::close] {
        let mut world = connected(STREAM, 53);
        (0..2).for_each(|_| world.server.append(channel(1), "x"));
        world.run_for(SECOND);
        (1..=2).for_each(|seq| mark_read(&mut world, 1, seq));
        end(&mut world.client, world.now);
        world.drain();
        world.run_for(SECOND);
        assert_eq!(world.server.marks[&channel(1)].seq, Seq(2));
    }
}

#[test]
fn read_marks_survive_a_restart_and_a_lost_connection() {
    let mut world = World::new(STREAM, 52);
    world.reachable = false;
    mark_read(&mut world, 1, 7);
    mark_read(&mut world, 1, 5);
    let mark = Mark { seq: Seq(7), messages: 7 };
    assert_eq!(world.client.saved_state().marks, [(channel(1), mark)]);
    world.reachable = true;
    world.run_until("the mark", MINUTE, |world| world.server.marks.get(&channel(1)) == Some(&mark));
    world.run_for(SECOND);
    assert_eq!(world.client.saved_state().marks, []);
}
