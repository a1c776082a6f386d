//! Operators learn how long messages took, who reads slowly and who was disconnected.

use std::time::Duration;

use throng_gateway_core::limits::{CLOSES_PER_CODE_MAX, RETRIES_KEPT_FOR};
use throng_gateway_core::{PROBE_TENANT, SessionKey};
use throng_wire::frame::Published;
use throng_wire::link::{Answer, Refusal, ToGateway};
use throng_wire::{Code, Seq, ServerTs, Timing};

use crate::harness::{NODE, OTHER, World, channel, publish, user};

const STORED: Answer = Answer::Published(Published { seq: Seq(2), ts: ServerTs(1), duplicate: false });

/// Returns a world in which Alice has sent messages that are not answered yet, and the ids of their requests.
fn with_sends(count: u64) -> (World, Vec<u64>) {
    let mut world = World::new();
    world.router.add(1, &["alice"]);
    let key = world.login("alice");
    world.is_answering = false;
    (1..=count).for_each(|id| world.send(key, publish(1, id, "x")));
    let ids = world.requests().iter().map(|(_, request)| request.id).collect();
    (world, ids)
}

#[test]
fn an_acknowledged_message_is_reported_with_its_sender_and_its_start() {
    let (mut world, ids) = with_sends(1);
    let sent_at = world.now;
    world.pass(Duration::from_millis(30));
    assert_eq!(world.sent, []);
    world.reply(NODE, ids[0], Ok(STORED));
    let [report] = world.sent[..] else { panic!("{:?}", world.sent) };
    assert_eq!((report.since, report.node, report.refusal), (sent_at, NODE, None));
    assert_eq!((report.user, report.channel), (user("alice"), channel(1)));
}

#[test]
fn a_timing_describes_as_many_replies_as_it_says_including_refusals() {
    let (mut world, ids) = with_sends(4);
    world.router_says(NODE, ToGateway::Timing(Timing { sends: 3, quorum: 700, ..Timing::default() }));
    world.router_says(OTHER, ToGateway::Timing(Timing { sends: 1, quorum: 9, ..Timing::default() }));
    let refusal = Refusal::new(Code::RATE_LIMITED, 0);
    for (id, result) in ids.into_iter().zip([Ok(STORED), Err(refusal), Ok(STORED), Ok(STORED)]) {
        world.reply(NODE, id, result);
    }
    let seen = world.sent.iter().map(|report| (report.timing.map(|timing| timing.quorum), report.refusal));
    let expected = [(Some(700), None), (None, Some(Code::RATE_LIMITED)), (Some(700), None), (None, None)];
    assert_eq!(seen.collect::<Vec<_>>(), expected);
    assert_eq!(world.gateway.counters().refused_sends(Code::RATE_LIMITED), 1);
}

#[test]
fn a_message_on_a_broken_link_is_reported_with_the_node_that_did_not_answer() {
    let (mut world, _) = with_sends(1);
    world.gateway.handle_router_down(world.now, NODE);
    world.pump();
    let [report] = world.sent[..] else { panic!("{:?}", world.sent) };
    assert_eq!((report.node, report.refusal), (NODE, Some(Code::UNAVAILABLE)));
}

/// Sends a message and answers it.
fn attempt(world: &mut World, key: SessionKey, id: u64, result: Result<Answer, Code>) {
    world.is_answering = false;
    world.send(key, publish(1, id, "x"));
    let (_, request) = world.requests().pop().expect("it was passed on");
    world.reply(NODE, request.id, result.map_err(|code| Refusal::new(code, 0)));
}

/// Returns the acknowledged messages, the failed ones, and those of them that a retry has stored.
fn counts(world: &World) -> [u64; 3] {
    let counters = world.gateway.counters();
    [counters.acked, counters.failed, counters.retried]
}

#[test]
fn a_message_counts_once_and_from_its_first_attempt() {
    let mut world = World::new();
    let key = world.login("alice");
    let first_attempt = world.now;
    for _ in 0..3 {
        attempt(&mut world, key, 1, Err(Code::BUSY));
        world.pass(Duration::from_millis(100));
    }
    attempt(&mut world, key, 2, Err(Code::FORBIDDEN));
    assert_eq!((counts(&world), world.gateway.counters().refused_sends(Code::BUSY)), ([0, 1, 0], 3));
    attempt(&mut world, key, 1, Ok(STORED));
    assert_eq!(world.sent.last().map(|report| report.since), Some(first_attempt));
    let repeated = Answer::Published(Published { seq: Seq(2), ts: ServerTs(1), duplicate: true });
    attempt(&mut world, key, 1, Ok(repeated));
    assert_eq!((counts(&world), world.sent.len()), ([1, 1, 1], 5));
}

#[test]
fn a_message_that_is_refused_for_minutes_counts_again() {
    let mut world = World::new();
    let key = world.login("alice");
    attempt(&mut world, key, 1, Err(Code::UNAVAILABLE));
    world.is_answering = true;
    world.pass_alive(key, RETRIES_KEPT_FOR + Duration::from_secs(1));
    attempt(&mut world, key, 1, Err(Code::UNAVAILABLE));
    assert_eq!(counts(&world), [0, 2, 0]);
}

#[test]
fn a_probe_is_labelled_and_counts_as_no_message() {
    let mut world = World::new();
    world.tenant = PROBE_TENANT;
    let key = world.login("probe");
    for (id, result) in (1..).zip([Ok(STORED), Err(Code::UNCHANGED), Err(Code::BUSY)]) {
        attempt(&mut world, key, id, result);
    }
    let seen: Vec<_> = world.sent.iter().map(|report| (report.is_probe, report.refusal)).collect();
    assert_eq!(seen, [(true, None), (true, None), (true, Some(Code::BUSY))]);
    assert_eq!((counts(&world), world.gateway.counters().refused_sends(Code::UNCHANGED)), ([0; 3], 0));
}

#[test]
fn many_lost_connections_do_not_hide_a_close_with_another_code() {
    let mut world = World::new();
    for _ in 0..100 {
        let key = world.login("alice");
        world.disconnect(key);
    }
    let bob = world.login("bob");
    world.bytes(bob, &[0xff; 16]); // not a frame
    let closed = world.gateway.take_closed();
    let (lost, others): (Vec<_>, Vec<_>) = closed.into_iter().partition(|closed| closed.code.is_none());
    assert_eq!((lost.len(), world.gateway.counters().lost), (CLOSES_PER_CODE_MAX, 100));
    assert_eq!(others.iter().map(|closed| closed.user).collect::<Vec<_>>(), [user("bob")]);
    assert_eq!(world.gateway.take_closed(), []);
}

#[test]
fn only_a_session_that_does_not_read_has_a_backlog() {
    let mut world = World::new();
    world.router.add(1, &["slow", "quick"]);
    let [slow, _]: [SessionKey; 2] = ["slow", "quick"].map(|name| {
        let key = world.login(name);
        world.subscribe(key, 1, 1);
        key
    });
    world.stuck.insert(slow);
    for _ in 0..3 {
        world.pass(Duration::from_millis(500));
        world.event(1, "hello");
    }
    let [backlog] = world.gateway.take_backlogs()[..] else { panic!("one session is behind") };
    assert_eq!((backlog.user, backlog.waited), (user("slow"), Duration::from_millis(900)));
    assert_eq!(backlog.queued, world.gateway.queue_len(slow));
}
