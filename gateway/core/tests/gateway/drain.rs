//! Draining without a reconnect storm.

use std::collections::BTreeMap;
use std::time::Duration;

use throng_base::Rng;
use throng_gateway_core::{DrainPlan, SessionKey, Transport};
use throng_wire::Code;
use throng_wire::frame::{Frame, Ping};

use crate::harness::{LOCALHOST, World, publish};

fn plan(per_second: u32, after_ms: u64) -> DrainPlan {
    DrainPlan { per_second, after: Duration::from_millis(after_ms), endpoints: Vec::new() }
}

/// When each session got GOAWAY and when it was closed, in milliseconds since the start.
#[derive(Default)]
struct Seen {
    told: BTreeMap<SessionKey, u64>,
    closed: BTreeMap<SessionKey, u64>,
}

/// Records a drain in steps of a millisecond. Sometimes the loop is busy and a step comes late.
fn watch(world: &mut World, keys: &[SessionKey], ms: u64, rng: &mut Rng) -> Seen {
    let mut seen = Seen::default();
    let begin = world.now;
    while world.now < begin + Duration::from_millis(ms) {
        let busy = if rng.chance(2_000) { rng.below(120) } else { 1 };
        world.now += Duration::from_millis(busy);
        world.gateway.handle_timeout(world.now);
        world.pump();
        let at = (world.now - begin).as_millis() as u64;
        for key in keys {
            for frame in world.received(*key) {
                let list = if frame == "CLOSE GOING_AWAY" { &mut seen.closed } else { &mut seen.told };
                assert!(list.insert(*key, at).is_none(), "each session is notified once: {frame}");
            }
        }
        // Frames of clients must not change the pace.
        let key = keys[rng.below(keys.len() as u64) as usize];
        world.send(key, Frame::Ping(Ping { wants_answer: false, nonce: 0 }));
    }
    seen
}

/// Returns the highest number of moments within one second.
fn most_in_a_second(moments: &BTreeMap<SessionKey, u64>) -> usize {
    let mut moments: Vec<u64> = moments.values().copied().collect();
    moments.sort_unstable();
    let within = |from: &u64| moments.iter().filter(|at| (*from..from + 1_000).contains(at)).count();
    moments.iter().map(within).max().unwrap_or(0)
}

#[test]
fn goaways_and_closes_stay_within_the_rate_and_every_session_has_its_notice() {
    for (seed, rate, sessions) in [(1, 100, 250), (2, 7, 20), (3, 333, 700)] {
        let mut world = World::new();
        let mut rng = Rng::new(seed);
        let keys: Vec<SessionKey> = (0..sessions).map(|n| world.login(&format!("user {n}"))).collect();
        world.gateway.handle_drain(world.now, plan(rate, 1_500));
        let seen = watch(&mut world, &keys, 6_000, &mut rng);
        assert_eq!((seen.told.len(), seen.closed.len()), (sessions, sessions), "rate {rate}");
        for moments in [&seen.told, &seen.closed] {
            let most = most_in_a_second(moments);
            assert!(most <= rate as usize && most * 10 >= rate as usize * 8, "{most} at a rate of {rate}");
        }
        assert!(keys.iter().all(|key| seen.closed[key] >= seen.told[key] + 1_500), "rate {rate}");
        assert_eq!(world.gateway.counters().sent_away, sessions as u64);
    }
}

#[test]
fn sessions_work_until_they_are_closed_and_new_ones_are_refused() {
    let mut world = World::new();
    world.router.add(1, &["alice"]);
    let alice = world.login("alice");
    let waiting = world.connect(Transport::Stream);
    world.gateway.handle_drain(world.now, plan(1_000, 3_000));
    world.pump();
    assert_eq!(world.received(alice), ["GOAWAY in 3000 to []"]);
    assert_eq!(world.received(waiting), ["CLOSE GOING_AWAY"]);
    // SPEC W-GO-1: the session works as before until it is closed.
    world.send(alice, publish(1, 1, "still"));
    assert_eq!(world.received(alice), ["ACK 1 is 1"]);
    let refused = world.gateway.handle_connect(world.now, Transport::Stream, LOCALHOST);
    assert_eq!((refused, world.gateway.is_draining()), (Err(Code::GOING_AWAY), true));
    world.pass(Duration::from_millis(2_999));
    assert_eq!(world.received(alice), Vec::<String>::new());
    world.pass(Duration::from_millis(1));
    assert_eq!(world.received(alice), ["CLOSE GOING_AWAY"]);
    world.disconnect(alice);
    world.disconnect(waiting);
    assert_eq!(world.gateway.session_count(), 0);
}

#[test]
fn sessions_are_spread_over_the_endpoints_and_a_later_plan_applies_to_the_rest() {
    let mut world = World::new();
    let keys: Vec<SessionKey> = (0..40).map(|n| world.login(&format!("user {n}"))).collect();
    let endpoints = |names: &[&str]| names.iter().map(|name| format!("quic://{name}")).collect();
    let first = DrainPlan { endpoints: endpoints(&["a", "b"]), ..plan(400, 2_000) };
    world.gateway.handle_drain(world.now, first);
    world.pump();
    let second = DrainPlan { endpoints: endpoints(&["c"]), ..plan(400, 1_000) };
    world.gateway.handle_drain(world.now, second);
    world.pass(Duration::from_millis(50));
    let told: Vec<String> = keys.iter().flat_map(|key| world.received(*key)).collect();
    let count = |text: &str| told.iter().filter(|frame| *frame == text).count();
    assert_eq!(count(r#"GOAWAY in 2000 to ["quic://a", "quic://b"]"#), 10);
    assert_eq!(count(r#"GOAWAY in 2000 to ["quic://b", "quic://a"]"#), 10);
    assert_eq!(count(r#"GOAWAY in 1000 to ["quic://c"]"#), 20);
}

/// SPEC W-GO-4.
#[test]
fn each_transport_gets_its_own_endpoints() {
    let mut world = World::new();
    let sessions = [world.login("alice"), world.login_websocket("bob")];
    let endpoints = ["wss://a:4400/v1/ws", "quic://b:4400", "ws://c:4400/v1/ws"].map(str::to_owned);
    world.gateway.handle_drain(world.now, DrainPlan { endpoints: endpoints.to_vec(), ..plan(400, 2_000) });
    world.pump();
    let [alice, bob] = sessions.map(|key| world.received(key));
    assert_eq!(alice, [r#"GOAWAY in 2000 to ["quic://b:4400"]"#]);
    assert_eq!(bob, [r#"GOAWAY in 2000 to ["ws://c:4400/v1/ws", "wss://a:4400/v1/ws"]"#]);
}

#[test]
fn an_undone_drain_closes_no_session_and_new_ones_are_accepted() {
    let mut world = World::new();
    let alice = world.login("alice");
    world.gateway.handle_drain(world.now, plan(1_000, 3_000));
    world.pump();
    assert_eq!(world.received(alice), ["GOAWAY in 3000 to []"]);
    world.gateway.handle_undrain();
    world.pass_alive(alice, Duration::from_millis(4_000));
    assert_eq!(world.received(alice), Vec::<String>::new());
    assert!(!world.gateway.is_draining());
    let bob = world.login("bob");
    world.gateway.handle_drain(world.now, plan(1_000, 1_000));
    world.pump();
    for key in [alice, bob] {
        assert_eq!(
            world.received(key),
            ["GOAWAY in 1000 to []"],
            "a later drain starts from the first session"
        );
    }
}

#[test]
fn a_later_plan_shortens_the_notice_of_every_session() {
    let mut world = World::new();
    let keys: Vec<SessionKey> = (0..30).map(|n| world.login(&format!("user {n}"))).collect();
    world.gateway.handle_drain(world.now, plan(400, 600_000));
    let last = *keys.last().expect("thirty");
    world.pass_alive(last, Duration::from_millis(200));
    world.gateway.handle_drain(world.now, plan(400, 1_000));
    world.pass_alive(last, Duration::from_millis(1_200));
    assert!(
        keys.iter().all(|key| world.received(*key).last().is_some_and(|last| last == "CLOSE GOING_AWAY"))
    );
}

#[test]
fn draining_a_loop_without_sessions_sets_no_timer() {
    let mut world = World::new();
    world.gateway.handle_drain(world.now, plan(1, 60_000));
    assert_eq!(world.gateway.poll_timeout(), None);
}
