//! Sessions that renew their tokens.

use std::collections::BTreeSet;
use std::time::Duration;

use throng_gateway_core::{Denial, SessionKey};
use throng_wire::frame::{CheckToken, Done, Frame, Ping, Register, Renew};
use throng_wire::link::{Op, Refusal};
use throng_wire::{Code, RequestId, Tenant};

use crate::grace::greet;
use crate::harness::{NODE, World};
use crate::logout::logged_out;

/// Fifteen minutes and the tolerance.
const LIFE_MS: u64 = 930_000;

const SECOND: Duration = Duration::from_secs(1);

/// Opens a session of Alice's device 1 with a token from second 100. Later tokens are from second 200.
fn session() -> (World, SessionKey) {
    let mut world = World::new();
    world.issued_s = 100;
    world.is_account = true;
    let key = greet(&mut world, LIFE_MS);
    assert_eq!(world.received(key), ["WELCOME throng"]);
    world.issued_s = 200;
    (world, key)
}

fn send(world: &mut World, key: SessionKey, token: &[u8]) -> Vec<String> {
    world.send(key, Frame::Renew(Renew { request: RequestId(9), token }));
    world.received(key)
}

fn renew(world: &mut World, key: SessionKey) -> Vec<String> {
    world.next_device = 1;
    let token = world.token("alice", LIFE_MS);
    send(world, key, &token)
}

/// Sends RENEW while no shard answers. Returns the id of the gateway's request.
fn renew_slowly(world: &mut World, key: SessionKey) -> u64 {
    world.is_answering = false;
    assert_eq!(renew(world, key), [""; 0]);
    let requests = world.requests();
    let [(_, request)] = &requests[..] else { panic!("{requests:?}") };
    assert_eq!(request.op, Op::CheckToken(CheckToken { issued_s: 100 }));
    request.id
}

fn refusal(code: Code) -> Refusal {
    Refusal::new(code, 0)
}

/// SPEC W-RENEW-1, W-RENEW-2.
#[test]
fn a_session_outlasts_three_tokens_and_ends_with_the_fourth() {
    let (mut world, key) = session();
    for _ in 0..3 {
        world.pass_alive(key, 670 * SECOND);
        assert_eq!(world.received(key), [""; 0]);
        world.pass_alive(key, 200 * SECOND);
        assert!(matches!(&world.received(key)[..], [frame] if frame.starts_with("EXPIRING")));
        world.issued_s += 900;
        assert_eq!(renew(&mut world, key), ["RENEWED 9"]);
    }
    world.pass_alive(key, 932 * SECOND);
    assert_eq!(world.received(key)[1..], ["CLOSE TOKEN_EXPIRED"]);
    assert_eq!(world.gateway.counters().tokens_renewed, 3);
}

/// SPEC W-RENEW-1.
#[test]
fn sessions_that_began_together_are_warned_at_different_times() {
    let mut world = World::new();
    let keys: Vec<_> = (0..50).map(|_| greet(&mut world, LIFE_MS)).collect();
    for _ in 0..225 {
        world.pass(4 * SECOND);
        keys.iter().for_each(|key| world.send(*key, Frame::Ping(Ping { wants_answer: false, nonce: 0 })));
    }
    let warnings: BTreeSet<_> = keys.iter().map(|key| world.received(*key).remove(1)).collect();
    assert!(warnings.len() > 25, "{warnings:?}");
}

/// SPEC W-RENEW-1.
#[test]
fn the_same_token_again_brings_no_second_warning() {
    let (mut world, key) = session();
    world.next_device = 1;
    let token = world.token("alice", 40_000);
    assert_eq!(send(&mut world, key, &token), ["RENEWED 9"]);
    world.pass_alive(key, 10 * SECOND);
    assert_eq!(send(&mut world, key, &token), ["EXPIRING in 30 s", "RENEWED 9"]);
    world.pass_alive(key, 31 * SECOND);
    assert_eq!(world.received(key), ["CLOSE TOKEN_EXPIRED"]);
}

/// SPEC W-RENEW-3.
#[test]
fn a_bad_older_or_foreign_token_is_refused_and_the_session_keeps_its_own() {
    let (mut world, key) = session();
    let mut tokens = vec![(world.bad_token(Denial::TokenSignature), Denial::TokenSignature)];
    for (tenant, name, device, issued_s, denial) in [
        (0, "bob", 1, 200, Denial::TokenOwner),
        (0, "alice", 2, 200, Denial::TokenOwner),
        (7, "alice", 1, 200, Denial::TokenOwner),
        (0, "alice", 1, 99, Denial::TokenOlder),
    ] {
        world.tenant = Tenant(tenant);
        world.next_device = device;
        world.issued_s = issued_s;
        tokens.push((world.token(name, 10 * LIFE_MS), denial));
    }
    for (token, denial) in tokens {
        let before = world.gateway.counters().denials.0[denial as usize];
        assert_eq!(send(&mut world, key, &token), ["ERROR TOKEN_INVALID for 9"]);
        assert_eq!(world.gateway.counters().denials.0[denial as usize], before + 1);
    }
    world.pass_alive(key, 929 * SECOND);
    assert_eq!(world.closed, []);
    world.pass_alive(key, 2 * SECOND);
    assert_eq!(world.closed, [(key, Code::TOKEN_EXPIRED)]);
}

/// SPEC W-RENEW-4.
#[test]
fn a_logout_ends_the_session_before_during_and_after_a_renewal() {
    // The gateway has missed a logout, and the new token is from after it.
    let (mut world, key) = session();
    let id = renew_slowly(&mut world, key);
    world.reply(NODE, id, Err(refusal(Code::TOKEN_INVALID)));
    assert_eq!(world.received(key), ["CLOSE TOKEN_INVALID"]);

    let (mut world, key) = session();
    let id = renew_slowly(&mut world, key);
    world.router_says(NODE, logged_out(key, None, 150));
    world.reply(NODE, id, Ok(Done.into()));
    assert_eq!(world.received(key), ["CLOSE TOKEN_INVALID"]);

    let (mut world, key) = session();
    assert_eq!(renew(&mut world, key), ["RENEWED 9"]);
    world.router_says(NODE, logged_out(key, Some(&[1]), 201));
    assert_eq!(world.received(key), ["CLOSE TOKEN_INVALID"]);
}

/// SPEC W-RENEW-2.
#[test]
fn a_new_leader_checks_the_new_token() {
    let (mut world, key) = session();
    assert_eq!(renew(&mut world, key), ["RENEWED 9"]);
    world.is_answering = false;
    world.lead_all(NODE, 2);
    let (_, request) = world.requests().remove(0);
    assert!(matches!(request.op, Op::Register(Register { issued_s: 200, .. })), "{request:?}");
    world.reply(NODE, request.id, Err(refusal(Code::TOKEN_INVALID)));
    assert_eq!(world.received(key), ["CLOSE TOKEN_INVALID"]);
}

/// SPEC W-RENEW-4.
#[test]
fn without_its_shard_a_session_gets_no_more_time() {
    let (mut world, key) = session();
    world.pass_alive(key, 600 * SECOND);
    renew_slowly(&mut world, key);
    world.gateway.handle_router_down(world.now, NODE);
    assert_eq!(renew(&mut world, key), ["ERROR UNAVAILABLE for 9"; 2]);
    world.pass_alive(key, 331 * SECOND);
    assert_eq!(world.closed, [(key, Code::TOKEN_EXPIRED)]);
}

/// SPEC W-AUTH-8.
#[test]
fn a_session_that_has_outlasted_its_token_can_renew_it() {
    let (mut world, key) = session();
    world.gateway.handle_grace(600 * SECOND);
    world.pass_alive(key, 1_000 * SECOND);
    assert_eq!(renew(&mut world, key)[1..], ["RENEWED 9"]);
    world.gateway.handle_grace(Duration::ZERO);
    world.pass_alive(key, 900 * SECOND);
    assert_eq!(world.closed, []);
}

/// SPEC W-RENEW-5.
#[test]
fn a_session_causes_few_signature_checks() {
    let (mut world, key) = session();
    world.is_checking = false;
    assert_eq!(renew(&mut world, key), [""; 0]);
    assert_eq!(renew(&mut world, key), ["ERROR BUSY for 9"]);
    world.check_all();
    (0..100).for_each(|_| drop(send(&mut world, key, b"forged")));
    assert_eq!(world.gateway.counters().denials.0[Denial::TokenSignature as usize], 4);
    assert_eq!(renew(&mut world, key), ["ERROR RATE_LIMITED for 9 in 4000 ms"]);
    world.pass_alive(key, 4 * SECOND);
    assert_eq!(renew(&mut world, key), ["RENEWED 9"]);
}

/// SPEC W-RENEW-5.
#[test]
fn hostile_sessions_do_not_keep_another_from_renewing() {
    let (mut world, key) = session();
    let hostile: Vec<_> = (0..4_000).map(|_| world.login("mallory")).collect();
    for _ in 0..5 {
        hostile.iter().for_each(|key| drop(send(&mut world, *key, b"forged")));
    }
    assert_eq!(world.gateway.counters().denials.0[Denial::TokenSignature as usize], 16_384);
    assert_eq!(renew(&mut world, key), ["RENEWED 9"]);
}
