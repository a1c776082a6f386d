//! Which sessions begin here, and which are asked to move.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use throng_gateway_core::{Denial, GatewayConfig, Placement, Rate};
use throng_wire::Code;

use crate::harness::{LOCALHOST, SHARDS, World};

fn place(world: &mut World, mark: Option<u64>, has_room_nearby: bool) {
    world.gateway.handle_placement(Arc::new(Placement {
        listen: (LOCALHOST, 4400).into(),
        mark,
        is_at_mark: false,
        refers_in_drain: false,
        others: Vec::new(),
        region: Vec::new(),
        has_room_nearby,
        origins: Arc::default(),
    }));
}

#[test]
fn polls_stop_at_the_mark_before_the_next_report_unless_they_only_change_their_token() {
    let mut world = World::new();
    place(&mut world, Some(3), false);
    let answers =
        [false, false, false, true].map(|is_successor| world.attach(LOCALHOST, is_successor, 1).err());
    assert_eq!(answers, [None, None, Some(Code::OVERLOADED), None]);
    assert_eq!(world.denied, [(Denial::AtMark, 0)]);
}

#[test]
fn a_session_for_polls_counts_as_a_connect_of_its_address() {
    let connects_per_ip = Some(Rate { per_second: 1, burst: 2 });
    let mut world =
        World::with(GatewayConfig { shards: SHARDS, connects_per_ip, ..GatewayConfig::default() });
    let answers = [1, 1, 1, 2].map(|host| world.attach(IpAddr::from([192, 0, 2, host]), false, 0).err());
    assert_eq!(answers, [None, None, Some(Code::OVERLOADED), None]);
    assert_eq!(world.denied, [(Denial::AddressRate, 0)]);
}

#[test]
fn the_maximum_age_moves_only_sockets_and_only_if_another_gateway_has_room() {
    let age = Duration::from_secs(4);
    let mut world =
        World::with(GatewayConfig { shards: SHARDS, max_age: Some(age), ..GatewayConfig::default() });
    let socket = world.login("alice");
    let poll = world.attach(LOCALHOST, false, 0).expect("room");
    place(&mut world, None, false);
    world.pass_alive(socket, 2 * age);
    assert_eq!(world.received(socket), [""; 0]);
    place(&mut world, None, true);
    world.pass_alive(socket, 2 * age);
    assert_eq!(world.received(socket), ["GOAWAY in 2000 to []", "CLOSE GOING_AWAY"]);
    assert_eq!(world.received(poll), [""; 0]);
}
