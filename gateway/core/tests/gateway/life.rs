//! A session from HELLO to its end.

use std::time::Duration;

use throng_gateway_core::{Denial, Gateway, GatewayConfig, Phase, Rate, SessionKey, Transport};
use throng_wire::allowance::Allowances;
use throng_wire::frame::{Auth, Close, Frame, Hello, Ping, Pong, Register, Split, Unsubscribe, split};
use throng_wire::link::{Op, SessionRef, ToRouter};
use throng_wire::{Code, Epoch, Reach, Tenant};
use throng_ws::Opcode;

use crate::harness::{LOCALHOST, NODE, SHARDS, UPGRADE, WALL_MS, World, channel, masked, publish, user};

/// Loops are created on one thread and run on another.
const fn _is_send<T: Send>() {}
const _: () = _is_send::<Gateway>();

#[test]
fn hello_and_auth_in_one_flight_are_answered_by_welcome() {
    let config = GatewayConfig { server: "here".to_owned(), epoch: Epoch(3), ..GatewayConfig::default() };
    let mut world = World::with(GatewayConfig { shards: SHARDS, ..config });
    world.is_checking = false;
    let key = world.connect(Transport::Stream);
    world.stuck.insert(key); // the test reads the bytes itself
    let gateway = &mut world.gateway;
    let now = world.now;
    let mut flight = Frame::Hello(Hello { version_min: 1, version_max: 9, client: "x" }).encoded().to_vec();
    flight.extend_from_slice(
        &Frame::Auth(Auth { token: b"t", ticket: b"unknown", is_invisible: false }).encoded(),
    );
    gateway.handle_bytes(now, key, &mut flight);
    let claims = throng_gateway_core::Claims {
        tenant: Tenant(0),
        user: user("alice"),
        device: throng_wire::DeviceId(5),
        expires_ms: WALL_MS + 1_000,
        issued_s: 0,
        is_account: false,
        reach: Reach::Usual,
    };
    gateway.handle_authenticated(now, key, Ok(claims), &[]);
    world.pump();
    let mut bytes = Vec::new();
    world.gateway.pull(now, key, &mut bytes, usize::MAX);
    let Ok(Split::Frame { payload, consumed }) = split(&bytes, 4_096) else { panic!("a frame") };
    let Ok(Some(Frame::Welcome(welcome))) = Frame::decode(&bytes[payload]) else { panic!("WELCOME") };
    assert_eq!(consumed, bytes.len());
    assert_eq!((welcome.version, welcome.version_max, welcome.server), (1, 1, "here"));
    assert_eq!((welcome.user, welcome.device, welcome.epoch), (user("alice"), claims.device, Epoch(3)));
    assert_eq!((welcome.heartbeat_ms, welcome.inflight_max, welcome.time_ms), (5_000, 16, WALL_MS));
    assert_eq!((welcome.requests_max, welcome.subscriptions_max, welcome.rate), (64, 1_024, 0)); // SPEC W-LIM-3
    assert_eq!((welcome.body_max, welcome.frame_max), (65_536, 65_536 + 4_096));
}

#[test]
fn a_session_is_registered_before_its_first_request_and_unregistered_at_its_end() {
    let mut world = World::new();
    world.is_answering = false;
    world.tenant = Tenant(7);
    let key = world.connect(Transport::Stream);
    world.log_in(key, "alice");
    let session = SessionRef(key.to_u64());
    let [(NODE, request)] = &world.requests()[..] else { panic!("one request") };
    assert_eq!(
        (request.tenant, &request.op),
        (Tenant(7), &Op::Register(Register { session, is_invisible: false, issued_s: 0 }))
    );
    world.disconnect(key);
    let gone = ToRouter::Unregister { tenant: Tenant(7), user: user("alice"), session, is_final: false };
    assert_eq!(world.asked(), [(NODE, gone)]);
    assert_eq!(world.gateway.session_count(), 0);
}

/// SPEC W-AUTH-2.
#[test]
fn tokens_that_are_refused_or_expire_close_with_their_code() {
    let mut world = World::new();
    for denial in [Denial::TokenSignature, Denial::TokenExpired] {
        let token = world.bad_token(denial);
        let key = world.connect(Transport::Stream);
        let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "" });
        world.send_all(key, &[hello, Frame::Auth(Auth { token: &token, ticket: &[], is_invisible: false })]);
        assert_eq!(world.received(key), [format!("CLOSE {}", denial.code())]);
    }
    let token = world.token("alice", 0);
    let key = world.connect(Transport::Stream);
    let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "" });
    world.send_all(key, &[hello, Frame::Auth(Auth { token: &token, ticket: &[], is_invisible: false })]);
    assert_eq!(world.received(key), ["CLOSE TOKEN_EXPIRED"]);
    let token = world.token("alice", 2_000);
    let key = world.connect(Transport::Stream);
    let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "" });
    world.send_all(key, &[hello, Frame::Auth(Auth { token: &token, ticket: &[], is_invisible: false })]);
    assert_eq!(world.received(key), ["WELCOME throng"]);
    world.pass_alive(key, Duration::from_millis(1_900));
    assert_eq!(world.received(key), ["EXPIRING in 0 s"]);
    world.pass(Duration::from_millis(400));
    assert_eq!(world.received(key), ["CLOSE TOKEN_EXPIRED"]);
}

#[test]
fn clients_without_a_common_version_are_refused() {
    let mut world = World::new();
    let key = world.connect(Transport::Stream);
    world.send(key, Frame::Hello(Hello { version_min: 2, version_max: 7, client: "from the future" }));
    assert_eq!(world.received(key), ["CLOSE VERSION"]);
}

#[test]
fn hello_and_auth_have_a_deadline() {
    let mut world = World::new();
    let key = world.connect(Transport::Stream);
    world.pass(Duration::from_millis(14_900));
    world.send(key, Frame::Hello(Hello { version_min: 1, version_max: 1, client: "" }));
    assert_eq!(world.received(key), [""; 0]);
    world.pass(Duration::from_millis(400));
    assert_eq!(world.received(key), ["CLOSE HANDSHAKE_TIMEOUT"]);
    assert_eq!(world.closed, [(key, Code::HANDSHAKE_TIMEOUT)]);
}

/// SPEC W-HB-2.
#[test]
fn a_silent_client_is_pinged_before_it_is_closed() {
    let mut world = World::new();
    let stream = world.login("a");
    let websocket = world.login_websocket("b");
    world.pass(Duration::from_millis(9_900));
    assert_eq!((world.received(stream), world.clients[&websocket].pings), (vec![], 0));
    world.pass(Duration::from_millis(400));
    assert_eq!(world.received(stream), ["PING for an answer"]);
    assert_eq!(world.clients[&websocket].pings, 1);
    world.pass(Duration::from_millis(4_500));
    assert_eq!(world.closed, []);
    world.pass(Duration::from_millis(800));
    for key in [stream, websocket] {
        assert_eq!(world.received(key), ["CLOSE HEARTBEAT_TIMEOUT"]);
    }
}

/// SPEC W-HB-2.
#[test]
fn silence_does_not_count_while_the_gateway_drops_packets() {
    let mut world = World::new();
    let pinged = world.login("a");
    world.pass(Duration::from_secs(6));
    let silent = world.login("b");
    world.pass(Duration::from_secs(6));
    assert_eq!(world.received(pinged), ["PING for an answer"]);
    for _ in 0..30 {
        world.gateway.handle_dropped_packets(world.now);
        world.pass(Duration::from_secs(1));
    }
    assert_eq!((world.received(pinged), world.received(silent)), (vec![], vec![]));
    world.pass(Duration::from_secs(15));
    for key in [pinged, silent] {
        assert_eq!(world.received(key), ["PING for an answer", "CLOSE HEARTBEAT_TIMEOUT"]);
    }
}

/// SPEC W-HB-2, W-WS-5: a hidden page in a browser does no more than this.
#[test]
fn a_client_that_only_answers_pings_keeps_its_session() {
    let mut world = World::new();
    let stream = world.login("a");
    let websocket = world.login_websocket("b");
    for pings in 1..=20 {
        world.pass(Duration::from_millis(10_400));
        assert_eq!(world.received(stream), ["PING for an answer"]);
        assert_eq!(world.clients[&websocket].pings, pings);
        world.send(stream, Frame::Pong(Pong { nonce: 0 }));
        world.bytes(websocket, &masked(Opcode::Pong, true, b""));
    }
    assert_eq!(world.closed, []);
}

#[test]
fn a_client_that_sends_in_time_is_not_pinged() {
    let mut world = World::new();
    let key = world.login_websocket("a");
    for _ in 0..20 {
        world.pass(Duration::from_secs(5));
        world.send(key, Frame::Ping(Ping { wants_answer: false, nonce: 0 }));
    }
    assert_eq!((world.clients[&key].pings, &world.closed[..]), (0, &[][..]));
}

/// The clients' PINGs are still in the sockets of a gateway that was suspended.
#[test]
fn a_resumed_gateway_reads_before_it_closes_silent_sessions() {
    let mut world = World::new();
    let key = world.login_websocket("a");
    world.now += Duration::from_secs(60);
    world.pass(Duration::from_secs(1));
    assert_eq!((world.clients[&key].pings, &world.closed[..]), (1, &[][..]));
    world.send(key, Frame::Ping(Ping { wants_answer: false, nonce: 0 }));
    world.pass(Duration::from_secs(9));
    assert_eq!((world.clients[&key].pings, &world.closed[..]), (1, &[][..]));
}

/// SPEC W-HB-2: the time that a client waits for the check of its token does not count as silence.
#[test]
fn silence_counts_from_welcome() {
    let mut world = World::new();
    world.is_checking = false;
    let key = world.connect(Transport::Stream);
    world.log_in(key, "alice");
    world.pass(Duration::from_secs(12));
    world.check_all();
    assert_eq!(world.received(key), ["WELCOME throng"]);
    world.pass(Duration::from_millis(9_900));
    assert_eq!(world.received(key), [""; 0]);
    world.pass(Duration::from_millis(400));
    assert_eq!(world.received(key), ["PING for an answer"]);
}

#[test]
fn ping_is_answered_on_request() {
    let mut world = World::new();
    let key = world.login_websocket("alice");
    world.send(key, Frame::Ping(Ping { wants_answer: true, nonce: 42 }));
    world.send(key, Frame::Ping(Ping { wants_answer: false, nonce: 43 }));
    world.send(key, Frame::Pong(Pong { nonce: 44 }));
    world.bytes(key, &masked(Opcode::Ping, true, b"hello"));
    assert_eq!(world.received(key), ["PONG 42"]);
    assert_eq!(world.clients[&key].pongs, [b"hello"]);
}

#[test]
fn a_clients_close_is_answered_by_close() {
    let mut world = World::new();
    let key = world.login_websocket("alice");
    world.send_all(
        key,
        &[
            Frame::Close(Close {
                code: Code::NORMAL,
                rule: Code::NORMAL.rule(),
                retry_after_ms: 0,
                reason: "bye",
            }),
            publish(1, 1, "too late"),
        ],
    );
    assert_eq!(world.received(key), ["CLOSE NORMAL"]);
    assert_eq!(world.clients[&key].websocket_close, Some(1000));
    assert_eq!(world.closed, [(key, Code::NORMAL)]);
    assert_eq!(world.gateway.phase(key), Some(Phase::Closing));
    assert!(world.router.registered.is_empty());

    // SPEC W-WS-6: codes that a browser can send, and the one it sends by itself when the user leaves the page.
    for code in [1000, 4000 + Code::PROTOCOL.0, 1001] {
        let abrupt = world.login_websocket("bob");
        world.bytes(abrupt, &masked(Opcode::Close, true, &code.to_be_bytes()));
        assert_eq!(world.clients[&abrupt].websocket_close, Some(code)); // RFC 6455 §5.5.1: echoed
        assert_eq!(world.received(abrupt), [""; 0]);
        assert_eq!(world.closed.last(), Some(&(abrupt, Code::NORMAL)));
    }

    let ended = world.login("carol");
    world.gateway.handle_end(world.now, ended);
    world.pump();
    assert_eq!(world.received(ended), ["CLOSE NORMAL"]); // SPEC W-QUIC-4
}

#[test]
fn a_closing_session_that_does_not_read_is_disconnected() {
    let mut world = World::new();
    let key = world.login("alice");
    world.stuck.insert(key);
    world.send(
        key,
        Frame::Close(Close { code: Code::NORMAL, rule: Code::NORMAL.rule(), retry_after_ms: 0, reason: "" }),
    );
    world.pass(Duration::from_secs(1));
    assert!(world.aborted.is_empty());
    world.pass(Duration::from_millis(1_400));
    assert_eq!(world.aborted, [key]);
    world.disconnect(key);
    world.pass(Duration::from_secs(60));
    assert_eq!((world.gateway.session_count(), world.gateway.queued_bytes()), (0, 0));
    assert_eq!(world.gateway.poll_timeout(), None);
}

#[test]
fn sessions_without_a_token_are_limited_and_the_oldest_is_evicted() {
    let config = GatewayConfig {
        shards: SHARDS,
        unauthenticated_max: 3,
        unauthenticated_per_ip: 2,
        sessions_max: 4,
        ..GatewayConfig::default()
    };
    let mut world = World::with(config);
    let now = world.now;
    let connect = |world: &mut World, n: u8| {
        world.gateway.handle_connect(now, Transport::Stream, [127, 0, 0, n].into())
    };
    let first = world.connect(Transport::Stream);
    let second = world.connect(Transport::Stream);
    assert_eq!(connect(&mut world, 1), Err(Code::OVERLOADED), "two from this address");
    assert!(connect(&mut world, 2).is_ok());
    world.pump();
    assert_eq!(world.aborted, []);
    assert!(connect(&mut world, 3).is_ok());
    world.pump();
    assert_eq!(world.aborted, [first]);
    world.disconnect(first);
    world.log_in(second, "alice");
    assert_eq!(world.received(second), ["WELCOME throng"]);
    assert!(connect(&mut world, 1).is_ok(), "authenticated sessions do not count");
    assert_eq!(connect(&mut world, 4), Err(Code::OVERLOADED), "the slab is full");
    world.pump();
    assert_eq!((world.aborted.len(), world.gateway.counters().refused), (1, 2));
}

/// If no other limit applies, unauthenticated sessions can take all places, but only for a short time.
#[test]
fn a_full_gateway_evicts_slow_handshakes() {
    let mut world =
        World::with(GatewayConfig { shards: SHARDS, sessions_max: 3, ..GatewayConfig::default() });
    let connect = |world: &mut World| world.gateway.handle_connect(world.now, Transport::Stream, LOCALHOST);
    let alice = world.login("alice");
    let half_open = [(); 2].map(|()| world.connect(Transport::Stream));
    world.pass_alive(alice, Duration::from_millis(4_900));
    assert_eq!(connect(&mut world), Err(Code::OVERLOADED), "their handshakes may still succeed");
    world.pass_alive(alice, Duration::from_millis(300));
    // Newcomers are accepted immediately, before the driver has dropped the evicted sessions.
    let newcomers = [(); 2].map(|()| world.connect(Transport::Stream));
    assert_eq!(connect(&mut world), Err(Code::OVERLOADED));
    world.pump();
    assert_eq!(world.aborted, half_open);
    half_open.iter().for_each(|key| world.disconnect(*key));
    for key in newcomers {
        world.log_in(key, "bob");
        assert_eq!(world.received(key), ["WELCOME throng"]);
    }
    world.pass_alive(alice, Duration::from_millis(5_200));
    assert_eq!(connect(&mut world), Err(Code::OVERLOADED), "an authenticated session is never evicted");
    assert_eq!(world.gateway.session_count(), 3);
}

#[test]
fn a_full_gateway_drops_a_closed_session_for_a_newcomer() {
    let mut world =
        World::with(GatewayConfig { shards: SHARDS, sessions_max: 2, ..GatewayConfig::default() });
    world.login("alice");
    let refused = world.connect(Transport::Stream);
    world.gateway.handle_denial(world.now, refused, Denial::LoggedOut, "");
    let newcomer = world.connect(Transport::Stream);
    world.pump();
    assert_eq!(world.aborted, [refused]);
    assert_eq!(world.gateway.handle_connect(world.now, Transport::Stream, LOCALHOST), Err(Code::OVERLOADED));
    world.disconnect(refused);
    world.log_in(newcomer, "bob");
    assert_eq!(world.received(newcomer), ["WELCOME throng"]);
}

/// Ten half-open connections arrive every millisecond. Honest clients need 5 ms to authenticate.
#[test]
fn a_flood_of_half_open_sessions_does_not_keep_clients_out() {
    let config = GatewayConfig { shards: SHARDS, unauthenticated_max: 100, ..GatewayConfig::default() };
    let mut world = World::with(config);
    let mut greeting: Vec<(SessionKey, u32)> = Vec::new();
    let mut welcome = 0;
    for ms in 0..1_000u32 {
        world.pass(Duration::from_millis(1));
        for n in 0..10 {
            let peer = std::net::Ipv4Addr::from(0x0a00_0000 + ms * 10 + n);
            world.gateway.handle_connect(world.now, Transport::WebSocket, peer.into()).expect("room");
        }
        world.pump();
        for key in std::mem::take(&mut world.aborted) {
            world.disconnect(key);
        }
        if ms % 10 == 0 {
            greeting.push((world.connect(Transport::Stream), ms));
        }
        while let Some(&(key, _)) = greeting.first().filter(|(_, since)| since + 5 <= ms) {
            greeting.remove(0);
            world.log_in(key, "honest");
            welcome += world.received(key).len();
        }
    }
    assert_eq!(welcome, 100);
    assert!(world.gateway.session_count() <= 100 + welcome + 10);
}

/// There is one deadline for the upgrade and one for authentication, however slowly a client sends.
#[test]
fn bytes_that_trickle_in_do_not_extend_a_deadline() {
    let mut world = World::new();
    let upgrading = world.connect(Transport::WebSocket);
    let greeting = world.connect(Transport::Stream);
    let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: &"x".repeat(200) }).encoded();
    for at in 0..160 {
        world.bytes(upgrading, &UPGRADE.as_bytes()[at..=at]);
        world.bytes(greeting, &hello[at..=at]);
        world.pass(Duration::from_millis(100));
    }
    let mut closed = world.closed.clone();
    closed.sort();
    assert_eq!(closed, [(upgrading, Code::HANDSHAKE_TIMEOUT), (greeting, Code::HANDSHAKE_TIMEOUT)]);
}

/// The sessions of a flood time out together, and honest sessions are served in between.
#[test]
fn simultaneous_deadlines_are_spread_over_the_next_tick() {
    let mut world = World::new();
    let crowd: Vec<_> = (0..1_000).map(|_| world.connect(Transport::Stream)).collect();
    let mut most = 0;
    let mut before = 0;
    for _ in 0..16_000 {
        world.pass(Duration::from_millis(1));
        most = most.max(world.closed.len() - before);
        before = world.closed.len();
    }
    assert_eq!(world.closed.len(), crowd.len());
    assert!(most <= 20, "{most} at once");
}

#[test]
fn frames_above_the_rate_are_refused_and_finally_close_the_session() {
    let rate = Some(Rate { per_second: 10, burst: 5 });
    let mut world = World::with(GatewayConfig { shards: SHARDS, rate, ..GatewayConfig::default() });
    world.router.add(1, &["alice"]);
    let key = world.login("alice"); // uses two frames of the burst
    for id in 1..=4 {
        world.send(key, publish(1, id, "x"));
    }
    assert_eq!(
        world.received(key),
        ["ACK 1 is 1", "ACK 2 is 2", "ACK 3 is 3", "ERROR RATE_LIMITED for send 4 in 300 ms"]
    );
    world.pass(Duration::from_millis(300)); // the retry delay it was sent
    world.send(key, publish(1, 4, "x"));
    assert_eq!(world.received(key), ["ACK 4 is 4"]);
    for id in 5..=12 {
        world.send(key, publish(1, id, "x"));
    }
    assert_eq!(world.received(key).last().map(String::as_str), Some("CLOSE RATE_LIMITED"));
    assert_eq!(world.denied, [(Denial::FrameRate, 0)], "the operator learns of it");
}

fn allowances(burst: u32) -> Allowances {
    let rate = Some(throng_base::Rate::per_second(10, burst));
    Allowances { reads: rate, writes: rate, signals: rate }
}

/// SPEC W-LIM-5.
#[test]
fn reads_and_signals_do_not_use_up_the_writes_and_a_grant_multiplies_them() {
    let mut world =
        World::with(GatewayConfig { shards: SHARDS, allowances: allowances(40), ..GatewayConfig::default() });
    world.router.add(1, &["alice"]);
    let key = world.login("alice");
    let count =
        |world: &mut World, name| world.received(key).iter().filter(|it| it.starts_with(name)).count();
    (1..=50).for_each(|request| world.subscribe(key, request, 1));
    assert_eq!(count(&mut world, "SUBSCRIBED"), 30);
    (1..=50).for_each(|seq| world.send(key, crate::harness::read(1, seq)));
    (1..=50).for_each(|id| world.send(key, publish(1, id, "x")));
    assert_eq!(count(&mut world, "ACK"), 30);

    world.gateway.handle_grants([((Tenant(0), user("alice")), 2.try_into().expect("not 0"))].into());
    (31..=80).for_each(|id| world.send(key, publish(1, id, "x")));
    assert_eq!(count(&mut world, "ACK"), 50);
}

#[test]
fn many_sessions_of_one_user_share_a_rate_and_others_have_their_own() {
    let allowances = allowances(12);
    let mut world = World::with(GatewayConfig { shards: SHARDS, allowances, ..GatewayConfig::default() });
    world.router.add(1, &["alice", "bob"]);
    let [first, second, other] = ["alice", "alice", "bob"].map(|user| world.login(user));
    for id in 1..=6 {
        world.send(first, publish(1, id, "x"));
    }
    let acks = |from: u64| (from..from + 6).map(|at| format!("ACK {} is {at}", at)).collect::<Vec<_>>();
    assert_eq!(world.received(first), acks(1));
    for id in 7..=13 {
        world.send(second, publish(1, id, "x"));
    }
    let received = world.received(second);
    assert_eq!(received[..6], acks(7));
    assert_eq!(received[6], "ERROR RATE_LIMITED for send 13 in 1000 ms");
    world.send(other, publish(1, 14, "x"));
    assert_eq!(world.received(other), ["ACK 14 is 13"]);
    // Other sessions cannot use up what an idle session needs to stay connected (SPEC W-HB-3).
    world.send(first, Frame::Ping(Ping { wants_answer: true, nonce: 7 }));
    assert_eq!(world.received(first), ["PONG 7"]);
    world.pass(Duration::from_millis(1000)); // the retry delay it was sent
    world.send(second, publish(1, 13, "x"));
    assert_eq!(world.received(second), ["ACK 13 is 14"]);
}

#[test]
fn one_device_cannot_use_up_the_rate_of_its_user() {
    let allowances = allowances(12);
    let mut world = World::with(GatewayConfig { shards: SHARDS, allowances, ..GatewayConfig::default() });
    world.router.add(1, &["alice"]);
    for id in 1..=20 {
        world.next_device = 7;
        let stolen = world.login("alice");
        world.send(stolen, publish(1, id, "x"));
    }
    let own = world.login("alice");
    world.send(own, publish(1, 1, "x"));
    assert_eq!(world.received(own), ["ACK 1 is 10"]);
}

#[test]
fn users_with_the_same_id_in_different_tenants_have_their_own_rates() {
    let allowances = allowances(3);
    let mut world = World::with(GatewayConfig { shards: SHARDS, allowances, ..GatewayConfig::default() });
    world.router.add(1, &["alice"]);
    let greedy = world.login("alice");
    world.tenant = Tenant(7);
    let other = world.login("alice");
    (1..=4).for_each(|id| world.send(greedy, publish(1, id, "x")));
    let received = world.received(greedy);
    assert!(received[3].starts_with("ERROR RATE_LIMITED"), "{received:?}");
    world.send(other, publish(1, 9, "x"));
    assert_eq!(world.received(other), ["ACK 9 is 4"]);
}

/// A client that reconnects subscribes to all its channels at once, however low its rate is.
#[test]
fn resubscribing_to_many_channels_is_within_the_rate() {
    let rate = Some(Rate { per_second: 2, burst: 10 });
    let mut world = World::with(GatewayConfig { shards: SHARDS, rate, ..GatewayConfig::default() });
    (1..=100).for_each(|channel| world.router.add(channel, &["alice"]));
    let key = world.login("alice");
    for channel in 1..=100 {
        world.subscribe(key, channel.into(), channel);
    }
    let answers = world.received(key);
    assert_eq!(answers.len(), 100);
    assert!(answers.iter().all(|answer| answer.starts_with("SUBSCRIBED")), "{answers:?}");
}

/// An UNSUBSCRIBE that ends a subscription is free, like the SUBSCRIBE that started it. Any other is charged.
#[test]
fn unsubscribing_from_many_channels_is_within_the_rate() {
    let rate = Some(Rate { per_second: 2, burst: 10 });
    let mut world = World::with(GatewayConfig { shards: SHARDS, rate, ..GatewayConfig::default() });
    (1..=100).for_each(|channel| world.router.add(channel, &["alice"]));
    let key = world.login("alice");
    (1..=100).for_each(|channel| world.subscribe(key, channel.into(), channel));
    world.received(key);
    let unsubscribe = |n| Frame::Unsubscribe(Unsubscribe { channel: channel(n) });
    (1..=100).for_each(|channel| world.send(key, unsubscribe(channel)));
    world.send(key, publish(1, 1, "x"));
    assert_eq!(world.received(key), ["ACK 1 is 1"]);
    (0..20).for_each(|_| world.send(key, unsubscribe(1)));
    assert_eq!(world.received(key), ["CLOSE RATE_LIMITED"]);
}

#[test]
fn websocket_pings_count_as_frames() {
    let rate = Some(Rate { per_second: 2, burst: 10 });
    let mut world = World::with(GatewayConfig { shards: SHARDS, rate, ..GatewayConfig::default() });
    for opcode in [Opcode::Ping, Opcode::Pong] {
        let key = world.login_websocket("alice"); // costs two frames
        (0..18).for_each(|_| world.bytes(key, &masked(opcode, true, b"")));
        assert_eq!(world.closed, []);
        world.bytes(key, &masked(opcode, true, b""));
        assert_eq!(world.closed, [(key, Code::RATE_LIMITED)]);
        world.closed.clear();
    }
}

#[test]
fn the_total_of_incomplete_frames_is_limited() {
    let config = GatewayConfig { shards: SHARDS, partial_total: 10_000, ..GatewayConfig::default() };
    let mut world = World::with(config);
    let keys = [world.login("a"), world.login_websocket("b"), world.login("c")];
    let begun = [[0x80, 1, 0, 0].as_slice(), &[7; 4_000]].concat(); // 4,004 bytes of a frame of 64 KiB
    for key in keys {
        match key == keys[1] {
            true => world.bytes(
                key,
                &masked(Opcode::Binary, true, &[begun.as_slice(), &[7; 61_536]].concat())[..14 + 4_004],
            ),
            false => world.bytes(key, &begun),
        }
    }
    assert_eq!(world.closed, [(keys[2], Code::OVERLOADED)]);
    assert_eq!(world.gateway.partial_bytes(), 8_008);
    world.disconnect(keys[2]);
    world.pass(Duration::from_secs(17));
    assert_eq!(world.closed.len(), 3);
    keys[..2].iter().for_each(|key| world.disconnect(*key));
    assert_eq!(world.gateway.partial_bytes(), 0);
}

#[test]
fn half_sent_upgrades_do_not_close_authenticated_sessions() {
    let partial_total = 10_000;
    let strangers_partial_total = 10_000;
    let mut world = World::with(GatewayConfig {
        shards: SHARDS,
        partial_total,
        strangers_partial_total,
        ..GatewayConfig::default()
    });
    let half = format!("GET /v1/ws HTTP/1.1\r\nCookie: {}", "x".repeat(6_000));
    let strangers = [(); 2].map(|()| world.connect(Transport::WebSocket));
    strangers.iter().for_each(|key| world.bytes(*key, half.as_bytes()));
    assert_eq!(world.closed, [(strangers[1], Code::OVERLOADED)]);

    let begun = [[0x80, 1, 0, 0].as_slice(), &[7; 6_000]].concat(); // 6,004 bytes of a frame of 64 KiB
    let alice = world.login("alice");
    world.bytes(alice, &begun);
    assert_eq!(world.closed.len(), 1, "each kind has its own total");
    let bob = world.login("bob");
    world.bytes(bob, &begun);
    assert_eq!(world.closed[1..], [(bob, Code::OVERLOADED)]);

    [strangers[0], strangers[1], alice, bob].into_iter().for_each(|key| world.disconnect(key));
    assert_eq!(world.gateway.partial_bytes(), 0);
}

#[test]
fn a_late_token_check_has_no_effect() {
    let mut world = World::new();
    let key = world.login("alice");
    world.gateway.handle_authenticated(world.now, key, Err(Denial::TokenSignature), &[]);
    world.pump();
    assert_eq!(world.received(key), [""; 0]);
    world.disconnect(key);
    world.gateway.handle_authenticated(world.now, key, Err(Denial::TokenSignature), &[]);
    world.gateway.handle_bytes(world.now, key, &mut [1, 2, 3]);
    world.pump();
}
