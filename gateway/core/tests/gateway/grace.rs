//! Sessions of accounts whose tokens cannot be renewed (SPEC W-AUTH-8).

use std::time::Duration;

use throng_gateway_core::{SessionKey, Transport};
use throng_wire::frame::{Auth, Frame, Hello};

use crate::harness::{World, publish};

const MINUTE: Duration = Duration::from_secs(60);

/// Sends a token that is valid for this time.
pub(crate) fn greet(world: &mut World, left_ms: u64) -> SessionKey {
    let token = world.token("alice", left_ms);
    let key = world.connect(Transport::Stream);
    let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "" });
    world.send_all(key, &[hello, Frame::Auth(Auth { token: &token, ticket: &[], is_invisible: false })]);
    key
}

/// Opens a session whose token expires in 2 seconds, and then begins a grace of two minutes.
fn outage(is_account: bool) -> (World, SessionKey) {
    let mut world = World::new();
    world.is_account = is_account;
    let key = greet(&mut world, 2_000);
    assert_eq!(world.received(key), ["WELCOME throng"]);
    world.gateway.handle_grace(2 * MINUTE);
    (world, key)
}

#[test]
fn a_session_of_an_account_outlasts_its_token_by_the_grace_and_no_longer() {
    let (mut world, key) = outage(true);
    world.router.add(1, &["alice"]);
    world.pass_alive(key, 2 * MINUTE);
    world.send(key, publish(1, 1, "still here"));
    assert_eq!(world.received(key), ["EXPIRING in 0 s", "ACK 1 is 1"]);
    world.pass(Duration::from_millis(2_300));
    assert_eq!(world.received(key), ["CLOSE TOKEN_EXPIRED"]);
}

#[test]
fn an_overdue_session_closes_soon_after_the_grace_has_ended() {
    let (mut world, key) = outage(true);
    world.pass_alive(key, MINUTE);
    assert_eq!(world.received(key), ["EXPIRING in 0 s"]);
    world.gateway.handle_grace(Duration::ZERO);
    world.pass(Duration::from_secs(11));
    assert_eq!(world.received(key), ["CLOSE TOKEN_EXPIRED"]);
}

#[test]
fn other_tokens_and_new_sessions_get_no_grace() {
    let (mut world, key) = outage(false);
    world.pass(Duration::from_millis(2_300));
    assert_eq!(world.received(key), ["EXPIRING in 0 s", "CLOSE TOKEN_EXPIRED"]);
    world.is_account = true;
    let late = greet(&mut world, 0);
    assert_eq!(world.received(late), ["CLOSE TOKEN_EXPIRED"]);
}
