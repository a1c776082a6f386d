//! Sessions with revoked tokens, and sessions that their shard does not register.

use std::time::Duration;

use throng_gateway_core::{Denial, SessionKey, Transport};
use throng_wire::frame::{Register, Registered};
use throng_wire::link::{Answer, Op, Refusal, SessionRef, ToGateway, ToRouter};
use throng_wire::{Code, DeviceId, Revocation, UserSeq};

use crate::harness::{NODE, OTHER, World, publish};

pub(crate) fn logged_out(key: SessionKey, devices: Option<&[u64]>, issued_before_s: u32) -> ToGateway {
    let devices = devices.map(|devices| devices.iter().copied().map(DeviceId).collect());
    ToGateway::LoggedOut {
        session: SessionRef(key.to_u64()),
        revocation: Revocation { devices, issued_before_s },
    }
}

/// Sends a valid token while no shard answers.
fn authenticate(world: &mut World) -> SessionKey {
    world.is_answering = false;
    let key = world.connect(Transport::Stream);
    world.log_in(key, "alice");
    key
}

/// Takes the only request, which must be a registration, and returns its id.
fn registration(world: &mut World) -> u64 {
    let requests = world.requests();
    let [(_, request)] = &requests[..] else { panic!("{requests:?}") };
    assert!(
        matches!(request.op, Op::Register(Register { issued_s, .. }) if issued_s == world.issued_s),
        "{request:?}"
    );
    request.id
}

fn refuse_registration(world: &mut World, code: Code) {
    let id = registration(world);
    world.reply(NODE, id, Err(Refusal::new(code, 0)));
}

/// SPEC W-AUTH-4.
#[test]
fn the_sessions_of_a_device_end_when_it_is_logged_out() {
    let mut world = World::new();
    let laptop = world.login_websocket("alice");
    let phone = world.login("alice"); // devices 1 and 2
    world.router.add(1, &["alice"]);
    for session in [laptop, phone] {
        world.router_says(NODE, logged_out(session, Some(&[7, 1]), 1));
    }
    assert_eq!(world.received(laptop), ["CLOSE TOKEN_INVALID"]);
    assert_eq!(world.clients[&laptop].websocket_close, Some(Code::TOKEN_INVALID.websocket()));
    assert_eq!(world.closed, [(laptop, Code::TOKEN_INVALID)]);
    assert!(!world.router.registered.contains_key(&SessionRef(laptop.to_u64())));
    world.send(phone, publish(1, 1, "still here"));
    assert_eq!(world.received(phone), ["ACK 1 is 1"]);
    // The session may have ended while the message was in flight.
    world.disconnect(laptop);
    world.router_says(NODE, logged_out(laptop, Some(&[1]), 1));
}

/// SPEC W-AUTH-4.
#[test]
fn a_revocation_spares_sessions_with_newer_tokens() {
    let mut world = World::new();
    world.issued_s = 99;
    let old = world.login("alice");
    world.issued_s = 100;
    let new = world.login("alice");
    for session in [old, new] {
        world.router_says(NODE, logged_out(session, None, 100));
    }
    assert_eq!(world.closed, [(old, Code::TOKEN_INVALID)]);
}

/// SPEC W-AUTH-5.
#[test]
fn no_frame_is_carried_out_before_the_shard_has_registered_the_session() {
    let mut world = World::new();
    let key = authenticate(&mut world);
    registration(&mut world);
    world.send(key, publish(1, 1, "too early"));
    assert_eq!(world.received(key), ["CLOSE AUTH_REQUIRED"]);
    assert_eq!(world.requests(), []);
}

/// SPEC W-AUTH-4, W-AUTH-6.
#[test]
fn a_session_that_its_shard_refuses_ends_whether_it_is_new_or_renewed() {
    for (code, denial) in [(Code::TOKEN_INVALID, Denial::LoggedOut), (Code::LIMIT, Denial::UserSessions)] {
        let mut world = World::new();
        world.issued_s = 7;
        let renewed = world.login("alice");
        world.is_answering = false;
        world.lead_all(NODE, 2);
        refuse_registration(&mut world, code);
        let new = authenticate(&mut world);
        refuse_registration(&mut world, code);
        for key in [renewed, new] {
            assert_eq!(world.received(key), [format!("CLOSE {}", denial.code())]);
        }
        assert_eq!(world.denied, [(denial, 0)]);
        assert!(world.denied_who.1.starts_with("user "), "{:?}", world.denied_who);
    }
}

#[test]
fn the_log_has_the_address_of_a_client_with_a_revoked_token() {
    let mut world = World::new();
    authenticate(&mut world);
    refuse_registration(&mut world, Code::TOKEN_INVALID);
    assert!(world.denied_who.0 && world.denied_who.1.starts_with("user "), "{:?}", world.denied_who);
}

/// SPEC W-AUTH-5.
#[test]
fn a_new_session_waits_for_its_shard_until_the_handshake_times_out() {
    let mut world = World::new();
    let patient = authenticate(&mut world);
    refuse_registration(&mut world, Code::UNAVAILABLE);
    world.pass(Duration::from_secs(1));
    assert!(world.received(patient).is_empty());
    world.answer_all();
    assert_eq!(world.received(patient), ["WELCOME throng"]);

    world.gateway.handle_router_down(world.now, NODE);
    let late = authenticate(&mut world);
    world.pass_alive(patient, Duration::from_secs(16));
    assert_eq!(world.closed, [(late, Code::UNAVAILABLE)]);
    assert_eq!(world.received(late), ["CLOSE UNAVAILABLE"]);
}

#[test]
fn a_registration_that_outlives_its_session_is_removed() {
    let mut world = World::new();
    world.gateway.handle_router_up(world.now, OTHER);
    let key = authenticate(&mut world);
    let id = registration(&mut world);
    world.reply(
        NODE,
        id,
        Err(Refusal {
            code: Code::UNAVAILABLE,
            retry_after_ms: 0,
            leader: Some(OTHER),
            limit: None,
            cause: None,
        }),
    );
    let id = registration(&mut world);
    world.disconnect(key);
    world.reply(OTHER, id, Ok(Answer::Registered(Registered { user_seq: UserSeq(0), hides_reads: false })));
    let asked = world.asked();
    assert!(matches!(asked[..], [.., (OTHER, ToRouter::Unregister { .. })]), "{asked:?}");
}

/// SPEC W-AUTH-6.
#[test]
fn a_session_that_has_lost_its_place_ends() {
    let mut world = World::new();
    let evicted = world.login("alice");
    let other = world.login("alice");
    for _ in 0..2 {
        world.router_says(NODE, ToGateway::Evicted { session: SessionRef(evicted.to_u64()) });
    }
    assert_eq!(world.received(evicted), ["CLOSE OVERLOADED"]);
    assert!(world.received(other).is_empty());
}
