//! Logged-out devices.

use throng_wire::code::Code;
use throng_wire::ids::*;
use throng_wire::link::*;

use crate::harness::user;
use crate::world::*;

/// Registers a session of a device; returns the code of a refusal.
fn register(world: &mut World, device: u64, session: u64) -> Option<Code> {
    world.device = DeviceId(device);
    let registered = world.call(user(1), Op::Register { session: SessionRef(session), is_invisible: false });
    registered.err().map(|refusal| refusal.code)
}

fn log_out(world: &mut World, devices: &[u64], tokens_s: u32) -> Result<Answer, Refusal> {
    let devices = devices.iter().copied().map(DeviceId).collect();
    world.call(user(1), Op::LogOut { devices, tokens_s })
}

/// SPEC W-AUTH-4.
#[test]
fn a_logout_reaches_all_sessions_and_refuses_new_ones_until_the_tokens_expire() {
    let mut world = World::new(1, 4);
    assert_eq!((register(&mut world, 1, 5), register(&mut world, 2, 6)), (None, None));
    world.take_heard(1, GATEWAY);
    assert_eq!(log_out(&mut world, &[1, 3], 20), Ok(Answer::LoggedOut));
    let message = |session| ToGateway::LoggedOut {
        session: SessionRef(session),
        devices: vec![DeviceId(1), DeviceId(3)],
    };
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
    let devices = vec![DeviceId(1)];
    world.ask(leader, user(1), Op::LogOut { devices: devices.clone(), tokens_s: 900 });
    world.run();
    world.pass_ms(5_000);
    let heard = world.take_heard(leader, GATEWAY);
    assert!(heard.contains(&ToGateway::LoggedOut { session: SessionRef(5), devices }), "{heard:?}");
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
    assert_eq!(log_out(&mut world, &devices[1..], 9), Ok(Answer::LoggedOut));
}
