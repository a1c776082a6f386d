//! Slow readers: their queues are bounded, they get LAGGED, and in the end they are closed. Other sessions do not wait.

use std::collections::BTreeSet;
use std::time::Duration;

use throng_base::Rng;
use throng_gateway_core::{GatewayConfig, SessionKey, Transport};
use throng_wire::frame::{Fetch, Frame, Freshness, Op, Page, Ping};
use throng_wire::link::{Answer, SessionRef, ToGateway};
use throng_wire::{Attributes, Code, Epoch, Event, EventKind, MemberNo, RequestId, Seq, ServerTs, UserSeq};
use throng_ws::Opcode;

use crate::harness::{NODE, SHARDS, UPGRADE, World, channel, masked, publish, read};

fn scene(config: GatewayConfig) -> (World, SessionKey, SessionKey) {
    let mut world = World::with(GatewayConfig { shards: SHARDS, ..config });
    world.router.add(1, &["slow", "quick"]);
    let slow = world.login_websocket("slow");
    let quick = world.login_websocket("quick");
    for key in [slow, quick] {
        world.subscribe(key, 1, 1);
        world.received(key);
    }
    (world, slow, quick)
}

#[test]
fn deliveries_above_the_budget_are_dropped_and_announced_once() {
    let (mut world, slow, quick) = scene(GatewayConfig::default());
    world.stuck.insert(slow);
    let text = "x".repeat(1_000);
    for _ in 0..200 {
        world.event(1, &text);
    }
    assert_eq!(world.received(quick).len(), 200);
    let waiting = world.gateway.queue_len(slow);
    assert!(waiting <= 64 * 1024);
    // A little space is not enough to send a LAGGED whose head would soon be out of date.
    assert_eq!(world.gateway.pull(world.now, slow, &mut Vec::new(), 0), 0);
    world.read_some(slow, 100);
    assert_eq!(world.gateway.queue_len(slow), waiting - 100);
    world.unstick(slow);
    let received = world.received(slow);
    let kept = received.len() - 1;
    assert!(kept > 55, "{kept} of 64 KiB");
    assert!(received[kept - 1].starts_with(&format!("DELIVER 1.{kept} ")), "in order, without a gap");
    assert_eq!(received[kept], "LAGGED 1.200"); // SPEC W-LAG-1
    world.event(1, "again");
    assert_eq!(world.received(slow), ["DELIVER 1.201 again"]);
    assert_eq!(world.gateway.counters().deliveries_dropped, 200 - kept as u64);
    assert_eq!(world.gateway.queued_bytes(), 0);
}

#[test]
fn lagged_comes_before_the_next_delivery_of_its_channel() {
    let (mut world, slow, _) = scene(GatewayConfig::default());
    world.stuck.insert(slow);
    let text = "x".repeat(30_000);
    for _ in 0..4 {
        world.event(1, &text);
    }
    // There is space for small events, but the third and fourth are owed as LAGGED.
    world.event(1, "small");
    world.unstick(slow);
    let heads: Vec<String> =
        world.received(slow).iter().map(|frame| frame.chars().take(11).collect()).collect();
    assert_eq!(heads, ["DELIVER 1.1", "DELIVER 1.2", "LAGGED 1.5"]);
}

/// A session that is subscribed to `count` channels and does not read, and whose queue is full.
fn stuck_in(count: u8) -> (World, SessionKey) {
    let mut world = World::with(GatewayConfig { shards: SHARDS, queue_bytes: 4_096, ..Default::default() });
    (1..=count).for_each(|n| world.router.add(n, &["slow"]));
    let slow = world.login("slow");
    for n in 1..=count {
        world.subscribe(slow, u64::from(n), n);
        world.received(slow);
    }
    world.stuck.insert(slow);
    world.event(1, &"x".repeat(4_000));
    (world, slow)
}

fn lagged(world: &mut World, slow: SessionKey) -> BTreeSet<String> {
    world.unstick(slow);
    world.received(slow).into_iter().filter(|frame| frame.starts_with("LAGGED")).collect()
}

#[test]
fn every_channel_with_a_dropped_delivery_is_named_however_many_there_are() {
    // SPEC W-LAG-1. The LAGGED frames alone would fill this queue several times.
    let (mut world, slow) = stuck_in(200);
    (2..=200).for_each(|n| world.event(n, "dropped"));
    assert_eq!(lagged(&mut world, slow), (2..=200).map(|n| format!("LAGGED {n}.1")).collect());
    assert_eq!(world.gateway.queued_bytes(), 0);
}

#[test]
fn a_read_mark_does_not_replace_the_heads_that_are_owed() {
    let (mut world, slow) = stuck_in(2);
    let other = world.login("slow");
    world.event(2, "dropped");
    world.send(other, read(1, 1));
    let inbox = format!("LAGGED all {}", world.router.user_seq);
    assert_eq!(lagged(&mut world, slow), [inbox, "LAGGED 2.1".into()].into());
}

#[test]
fn above_sixteen_hints_one_lagged_for_the_inbox_replaces_the_others() {
    let (mut world, slow) = stuck_in(1);
    for n in 101..=150 {
        let session = SessionRef(slow.to_u64());
        let user_seq = UserSeq(u64::from(n));
        world.router_says(NODE, ToGateway::Hint { session, channel: channel(n), head: Seq(1), user_seq });
    }
    let hints = (101..=116).map(|n| format!("LAGGED {n}.1"));
    assert_eq!(lagged(&mut world, slow), hints.chain(["LAGGED all 150".into()]).collect());
}

#[test]
fn answers_are_never_dropped() {
    let (mut world, slow, _) = scene(GatewayConfig::default());
    world.stuck.insert(slow);
    for _ in 0..100 {
        world.event(1, &"x".repeat(1_000));
    }
    for id in 1..=50 {
        world.send(slow, publish(1, id, "x"));
    }
    world.unstick(slow);
    let acks = world.received(slow).into_iter().filter(|frame| frame.starts_with("ACK")).count();
    assert_eq!(acks, 50);
}

#[test]
fn an_ack_does_not_wait_behind_deliveries() {
    let (mut world, slow, _) = scene(GatewayConfig::default());
    world.stuck.insert(slow);
    for _ in 0..50 {
        world.event(1, &"x".repeat(1_000));
    }
    world.read_some(slow, 100);
    world.send(slow, publish(1, 7, "mine"));
    world.send(slow, Frame::Ping(Ping { wants_answer: true, nonce: 9 }));
    world.read_some(slow, 1_100);
    let heads: Vec<String> =
        world.received(slow).iter().map(|frame| frame.chars().take(11).collect()).collect();
    assert_eq!(heads, ["DELIVER 1.1", "ACK 7 is 51", "PONG 9"], "after the frame that had begun");
    world.unstick(slow);
    let rest = world.received(slow);
    assert!(rest.len() == 50 && rest[0].starts_with("DELIVER 1.2 ") && rest[49].starts_with("DELIVER 1.51 "));
}

#[test]
fn requests_for_pages_wait_until_the_client_reads() {
    let (mut world, slow, _) = scene(GatewayConfig::default());
    world.stuck.insert(slow);
    world.is_answering = false;
    let fetch = |request| {
        Frame::Request(
            RequestId(request),
            Op::Fetch(Fetch {
                channel: channel(1),
                after: Seq(0),
                epoch: Epoch(1),
                limit: 200,
                freshness: Freshness::Stale,
                is_current: false,
            }),
        )
    };
    let page = || {
        let body: bytes::Bytes = vec![b'x'; 60_000].into();
        let sender = MemberNo(1);
        let ts = ServerTs(1);
        let kind = EventKind::MESSAGE;
        let event = Event { seq: Seq(1), kind, sender, ts, origin: None, attributes: Attributes::NONE, body };
        Answer::Page(Page {
            channel: channel(1),
            messages: 0,
            head: Seq(1),
            events: vec![event],
            changes: vec![],
        })
    };
    for request in 1..=12 {
        world.send(slow, fetch(request));
    }
    let mut answered = 0;
    while answered < 12 {
        let requests = world.requests();
        if requests.is_empty() {
            assert!(world.gateway.queue_len(slow) > 200_000);
            world.unstick(slow);
            world.stuck.insert(slow);
        }
        for (node, request) in requests {
            answered += 1;
            world.reply(node, request.id, Ok(page()));
            assert!(
                world.gateway.queue_len(slow) <= 64 * 1024 + 256 * 1024,
                "bounded for any number of requests"
            );
        }
    }
    world.unstick(slow);
    assert_eq!(world.received(slow).len(), 12);
    assert!(world.closed.is_empty());
}

#[test]
fn a_client_that_does_not_read_for_ten_seconds_is_closed() {
    let (mut world, slow, quick) = scene(GatewayConfig::default());
    world.stuck.insert(slow);
    world.event(1, "unread");
    for _ in 0..10 {
        world.pass(Duration::from_secs(1));
        for key in [slow, quick] {
            world.send(key, Frame::Ping(Ping { wants_answer: false, nonce: 0 }));
        }
    }
    assert!(world.closed.is_empty());
    world.pass(Duration::from_millis(400));
    assert_eq!(world.closed, [(slow, Code::SLOW_CONSUMER)]);
    assert!(world.gateway.queue_len(slow) < 50, "the backlog is freed; CLOSE waits for its chance");
    world.unstick(slow);
    assert_eq!(world.received(slow), ["CLOSE SLOW_CONSUMER"]);
    world.event(1, "for the others");
    assert_eq!(world.received(quick).len(), 2);
}

#[test]
fn a_reader_that_takes_a_little_at_a_time_is_not_closed() {
    let (mut world, slow, quick) = scene(GatewayConfig::default());
    world.stuck.insert(slow);
    for _ in 0..20 {
        world.event(1, &"x".repeat(1_000));
    }
    // The client stays 6 s behind for 18 s.
    let mut out = Vec::new();
    for _ in 0..60 {
        world.pass(Duration::from_millis(300));
        world.event(1, &"x".repeat(1_000));
        world.gateway.pull(world.now, slow, &mut out, 1_040);
        for key in [slow, quick] {
            world.send(key, Frame::Ping(Ping { wants_answer: false, nonce: 0 }));
        }
    }
    assert!(world.closed.is_empty());
}

#[test]
fn a_client_that_requests_more_than_it_reads_is_closed() {
    let (mut world, slow, _) = scene(GatewayConfig::default());
    world.stuck.insert(slow);
    let mut pings = 0;
    while world.closed.is_empty() {
        world.send(slow, Frame::Ping(Ping { wants_answer: true, nonce: 1 }));
        pings += 1;
        assert!(pings < 100_000, "bounded");
        assert!(world.gateway.queue_len(slow) < 360 * 1024);
    }
    assert_eq!(world.closed, [(slow, Code::SLOW_CONSUMER)]);
}

/// An empty pong is two bytes on the wire, but takes forty times as much memory while it is queued.
#[test]
fn an_unauthenticated_client_that_pings_without_reading_is_closed_early() {
    let mut world = World::new();
    let key = world.connect(Transport::WebSocket);
    world.bytes(key, UPGRADE.as_bytes());
    world.stuck.insert(key);
    let mut pings = 0;
    while world.closed.is_empty() {
        world.bytes(key, &masked(Opcode::Ping, true, b""));
        pings += 1;
        assert!(pings < 1_000, "bounded");
    }
    assert_eq!(world.closed, [(key, Code::SLOW_CONSUMER)]);
}

#[test]
fn the_loops_budget_is_enforced_on_lagging_sessions_only() {
    let config = GatewayConfig { queued_total: 200_000, ..GatewayConfig::default() };
    let mut world = World::with(GatewayConfig { shards: SHARDS, ..config });
    let names: Vec<String> = (0..20).map(|n| format!("user {n}")).collect();
    world.router.add(1, &names.iter().map(String::as_str).collect::<Vec<_>>());
    let keys: Vec<SessionKey> = names.iter().map(|name| world.login(name)).collect();
    for key in &keys {
        world.subscribe(*key, 1, 1);
    }
    world.stuck.extend(&keys[..19]);
    for _ in 0..50 {
        world.event(1, &"x".repeat(1_000));
        assert!(world.gateway.queued_bytes() <= 200_000);
    }
    assert_eq!(world.received(keys[19]).len(), 51);
}

/// However a client reads, its event numbers ascend, and a LAGGED announces every gap before the next delivery.
#[test]
fn every_gap_is_announced() {
    for seed in 0..50 {
        let mut rng = Rng::new(seed);
        let (mut world, slow, _) = scene(GatewayConfig { queue_bytes: 4_096, ..GatewayConfig::default() });
        for _ in 0..300 {
            match rng.below(10) {
                0 => {
                    world.stuck.insert(slow);
                }
                1 => world.unstick(slow),
                _ => world.event(1, &"x".repeat(rng.below(1_500) as usize)),
            }
        }
        world.unstick(slow);
        let mut known = 0;
        for frame in world.received(slow) {
            if let Some(head) = frame.strip_prefix("LAGGED 1.") {
                known = head.parse().expect("a number");
            } else {
                let rest = frame.strip_prefix("DELIVER 1.").expect("nothing else is sent");
                let seq: u64 = rest.split(' ').next().and_then(|seq| seq.parse().ok()).expect("a number");
                assert_eq!(seq, known + 1, "seed {seed}");
                known = seq;
            }
        }
        assert_eq!(known, world.router.head(1).0, "seed {seed}");
    }
}

#[test]
fn a_slow_session_syncs_its_inbox_instead_of_getting_read_updates() {
    // SPEC W-READ-2
    let (mut world, slow, _) = scene(GatewayConfig::default());
    let other = world.login("slow");
    world.received(slow);
    world.stuck.insert(slow);
    for _ in 0..40 {
        world.event(1, &"x".repeat(1_000));
    }
    world.send(other, read(1, 7));
    world.unstick(slow);
    let user_seq = world.router.user_seq;
    assert_eq!(world.received(slow).last(), Some(&format!("LAGGED all {user_seq}")));
    assert_eq!(world.received(other), ["READ_UPDATE 1.7"]);
}
