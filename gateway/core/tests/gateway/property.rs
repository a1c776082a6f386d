//! Properties that hold for arbitrary input.

use proptest::prelude::*;
use throng_gateway_core::{Phase, Transport};
use throng_wire::frame::{Auth, Frame, Hello, Ping, Subscribe};
use throng_wire::{Epoch, RequestId, Seq};
use throng_ws::Opcode;

use crate::harness::{UPGRADE, World, channel, masked, publish};

/// Returns a complete conversation of one client, as bytes of its transport.
fn conversation(world: &mut World, transport: Transport) -> Vec<u8> {
    let token = world.token("alice", 60_000);
    let subscribe = Subscribe { channel: channel(1), after: Seq(0), epoch: Epoch(1), wants_digests: false };
    let long = "second ".repeat(100);
    let frames = [
        Frame::Hello(Hello { version_min: 1, version_max: 1, client: "test" }),
        Frame::Auth(Auth { token: &token, ticket: &[], is_invisible: false }),
        Frame::Request(RequestId(1), subscribe.into()),
        publish(1, 1, "first"),
        Frame::Ping(Ping { wants_answer: true, nonce: 5 }),
        publish(1, 2, &long),
        publish(2, 3, "not a member"),
        publish(1, 4, "last"),
    ];
    let mut bytes = Vec::new();
    if transport == Transport::WebSocket {
        bytes.extend_from_slice(UPGRADE.as_bytes());
    }
    for frame in frames {
        match transport {
            Transport::Stream => bytes.extend_from_slice(&frame.encoded()),
            Transport::WebSocket | Transport::Json => {
                bytes.extend_from_slice(&masked(Opcode::Binary, true, &frame.encoded()))
            }
        }
    }
    bytes
}

/// Returns what the client sees if its bytes arrive in pieces of these sizes. AUTH is answered before the next piece,
/// as for a client that waits for WELCOME, so no piece spans the end of AUTH.
fn seen(transport: Transport, sizes: &[usize]) -> Vec<String> {
    let mut world = World::new();
    world.router.add(1, &["alice"]);
    let bytes = conversation(&mut world, transport);
    let key = world.connect(transport);
    let flight = flight_len(transport);
    let mut at = 0;
    let mut sizes = sizes.iter().cycle();
    while at < bytes.len() {
        let size = *sizes.next().expect("a cycle");
        let end = if at < flight { (at + size).min(flight) } else { (at + size).min(bytes.len()) };
        world.bytes(key, &bytes[at..end]);
        at = end;
    }
    // PONG overtakes a router's answers if PING arrived in the same piece, so its position varies.
    let mut received = world.received(key);
    received.retain(|frame| frame != "PONG 5");
    received.push("PONG 5".to_owned());
    received
}

/// Returns the number of bytes up to the end of AUTH. The token has the same length in every world.
fn flight_len(transport: Transport) -> usize {
    let mut world = World::new();
    let token = world.token("alice", 60_000);
    let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "test" }).encoded().len();
    let auth = Frame::Auth(Auth { token: &token, ticket: &[], is_invisible: false }).encoded().len();
    match transport {
        Transport::Stream => hello + auth,
        Transport::WebSocket | Transport::Json => UPGRADE.len() + hello + auth + 2 * 6,
    }
}

/// Sorts answers before events. Their order depends on when the transport accepts bytes (SPEC W-DEL-3).
fn by_kind(mut frames: Vec<String>) -> Vec<String> {
    frames.sort_by_key(|frame| frame.starts_with("DELIVER"));
    frames
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn chunking_changes_nothing(sizes in prop::collection::vec(1usize..200, 1..20)) {
        let stream = by_kind(seen(Transport::Stream, &[usize::MAX >> 1]));
        prop_assert_eq!(stream.len(), 10, "{:?}", stream);
        prop_assert_eq!(&by_kind(seen(Transport::Stream, &sizes)), &stream);
        prop_assert_eq!(&by_kind(seen(Transport::WebSocket, &sizes)), &stream);
    }

    #[test]
    fn garbage_never_panics_and_closes_the_session(
        pieces in prop::collection::vec(prop::collection::vec(any::<u8>(), 0..300), 1..10),
        start in 0usize..4,
    ) {
        let mut world = World::new();
        let key = match start {
            0 => world.connect(Transport::Stream),
            1 => world.connect(Transport::WebSocket),
            2 => world.login("alice"),
            _ => world.login_websocket("alice"),
        };
        for piece in &pieces {
            world.bytes(key, piece);
        }
        world.pass(std::time::Duration::from_secs(20));
        prop_assert_eq!(world.gateway.phase(key), Some(Phase::Closing));
        world.disconnect(key);
        prop_assert_eq!(world.gateway.queued_bytes(), 0);
    }
}

#[test]
fn frames_with_a_flipped_byte_never_panic() {
    for transport in [Transport::Stream, Transport::WebSocket] {
        let flight = flight_len(transport);
        for bit in 0..8 * conversation(&mut World::new(), transport).len() {
            let mut world = World::new();
            world.router.add(1, &["alice"]);
            let mut bytes = conversation(&mut world, transport);
            bytes[bit / 8] ^= 1 << (bit % 8);
            let key = world.connect(transport);
            world.bytes(key, &bytes[..flight]);
            world.bytes(key, &bytes[flight..]);
            world.disconnect(key);
            assert_eq!((world.gateway.session_count(), world.gateway.channel_count()), (0, 0), "bit {bit}");
        }
    }
}
