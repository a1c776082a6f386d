//! Logged-out devices.

use throng_wire::Revocation;
use throng_wire::code::Code;
use throng_wire::frame::{CheckToken, Done, LogOut, Push, Register};
use throng_wire::ids::*;
use throng_wire::link::*;

use crate::harness::user;
use crate::world::*;

/// Registers a session of a device; returns the code of a refusal.
fn register(world: &mut World, device: u64, session: u64) -> Option<Code> {
    world.device = DeviceId(device);
    let registered = world.call(
        user(1),
        Op::Register(Register { session: SessionRef(session), is_invisible: false, issued_s: 0 }),
    );
    registered.err().map(|refusal| refusal.code)
}

/// Revokes the tokens that these devices got at time 0.
pub(crate) fn of_devices(devices: &[u64]) -> Revocation {
    Revocation { devices: Some(devices.iter().copied().map(DeviceId).collect()), issued_before_s: 1 }
}

fn log_out(world: &mut World, devices: &[u64], tokens_s: u32) -> Result<Answer, Refusal> {
    world.call(user(1), Op::LogOut(LogOut { revocation: of_devices(devices), tokens_s }))
}

/// SPEC W-AUTH-4.
#[test]
fn a_logout_reaches_all_sessions_and_refuses_new_ones_until_the_tokens_expire() {
    let mut world = World::new(1, 4);
    assert_eq!((register(&mut world, 1, 5), register(&mut world, 2, 6)), (None, None));
    world.take_heard(1, GATEWAY);
    assert_eq!(log_out(&mut world, &[1, 3], 20), Ok(Answer::Done(Done)));
    let message =
        |session| ToGateway::LoggedOut { session: SessionRef(session), revocation: of_devices(&[1, 3]) };
    assert_eq!(world.take_heard(1, GATEWAY), [message(5), message(6)], "gateways know whose session it is");

    let sessions = world.node(1).router.stats().sessions;
    assert_eq!(register(&mut world, 1, 7), Some(Code::TOKEN_INVALID));
    assert_eq!(world.node(1).router.stats().sessions, sessions, "it gets no hints");
    assert_eq!(register(&mut world, 2, 8), None);
    for flush_first in [false, true] {
        if flush_first {
            world.pass_ms(3_000);
        }
        world.restart(NodeId(1));
        assert_eq!(register(&mut world, 3, 9), Some(Code::TOKEN_INVALID));
    }
    world.pass_ms(20_000);
    assert_eq!(register(&mut world, 1, 10), None);
}

#[test]
fn a_logout_ends_the_sessions_of_the_device_within_five_seconds() {
    let mut world = World::new(3, 1);
    assert_eq!((register(&mut world, 1, 5), register(&mut world, 2, 6)), (None, None));
    let leader = world.leader(ShardId(0));
    world.cut_off.insert(NodeId(leader % 3 + 1)); // a follower that is down must not delay it
    let revocation = of_devices(&[1]);
    world.ask(leader, user(1), Op::LogOut(LogOut { revocation: revocation.clone(), tokens_s: 900 }));
    world.run();
    world.pass_ms(5_000);
    let heard = world.take_heard(leader, GATEWAY);
    assert!(heard.contains(&ToGateway::LoggedOut { session: SessionRef(5), revocation }), "{heard:?}");
}

#[test]
fn a_new_leader_knows_who_is_logged_out() {
    let mut world = World::new(3, 1);
    log_out(&mut world, &[1], 900).expect("the shard has a leader");
    let leader = world.leader(ShardId(0));
    world.cut_off.insert(NodeId(leader));
    assert_eq!(register(&mut world, 1, 5), Some(Code::TOKEN_INVALID));
    assert_eq!(register(&mut world, 2, 5), None);
}

#[test]
fn one_request_logs_out_a_limited_number_of_devices() {
    let mut world = World::new(1, 1);
    let devices: Vec<u64> = (0..=throng_wire::limits::LOG_OUT_DEVICES_MAX as u64).collect();
    assert_eq!(log_out(&mut world, &devices, 9).map_err(|refusal| refusal.code), Err(Code::LIMIT));
    assert_eq!(log_out(&mut world, &devices[1..], 9), Ok(Answer::Done(Done)));
}

/// SPEC W-AUTH-4.
#[test]
fn a_revocation_refuses_the_older_tokens_of_its_devices_in_every_operation_that_names_a_token() {
    for devices in [None, Some(vec![DeviceId(1)])] {
        let mut world = World::new(1, 4);
        let revocation = Revocation { devices: devices.clone(), issued_before_s: 100 };
        world
            .call(user(1), Op::LogOut(LogOut { revocation, tokens_s: 900 }))
            .expect("the shard has a leader");
        for (who, device, issued_s, is_revoked) in
            [(1, 1, 99, true), (1, 1, 100, false), (1, 2, 99, devices.is_none()), (2, 1, 99, false)]
        {
            world.device = DeviceId(device);
            for op in [
                Op::Register(Register { session: SessionRef(device), is_invisible: false, issued_s }),
                Op::CheckToken(CheckToken { issued_s }),
                Op::Push(Push { subscription: None, issued_s }),
            ] {
                let code = world.call(user(who), op.clone()).err().map(|refusal| refusal.code);
                assert_eq!(code, is_revoked.then_some(Code::TOKEN_INVALID), "{who} on {device}: {op:?}");
            }
        }
    }
}

/// SPEC W-AUTH-6.
#[test]
fn revoked_tokens_do_not_count_towards_the_sessions_of_their_user() {
    let mut world = World::new(3, 1);
    log_out(&mut world, &[1], 900).expect("the shard has a leader");
    let leader = world.leader(ShardId(0));
    let most = throng_router_core::limits::SESSIONS_PER_USER_MAX as u64;
    world.device = DeviceId(1);
    for session in 0..most {
        let session = SessionRef(1_000 + session);
        world.ask(leader, user(1), Op::Register(Register { session, is_invisible: false, issued_s: 0 }));
    }
    assert_eq!(world.node(leader).router.stats().sessions, 0, "while the requests are in flight");
    assert!((0..most).all(|session| register(&mut world, 2, session).is_none()));
    assert_eq!(register(&mut world, 2, most), Some(Code::LIMIT));
}

/// SPEC W-AUTH-6.
#[test]
fn a_device_that_has_all_sessions_of_its_user_has_to_share_them() {
    let mut world = World::new(1, 1);
    let most = throng_router_core::limits::SESSIONS_PER_USER_MAX as u64;
    assert!((0..most).all(|session| register(&mut world, 1, session).is_none()));
    for number in 0..most / 2 {
        assert_eq!(register(&mut world, 2, most + number), None);
        assert_eq!(world.take_heard(1, GATEWAY), [ToGateway::Evicted { session: SessionRef(number) }]);
        assert_eq!(register(&mut world, 1, number), Some(Code::LIMIT), "it cannot take its place back");
    }
    assert_eq!(register(&mut world, 2, 999), Some(Code::LIMIT), "both have half");
    assert_eq!(register(&mut world, 3, 999), None);
    assert_eq!(world.node(1).router.stats().sessions as u64, most);
}
