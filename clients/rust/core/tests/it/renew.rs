//! A session gets a new token without reconnecting (SPEC W-RENEW-6).

use std::time::Duration;

use bytes::Bytes;
use throng_client_core::ClientEvent;
use throng_wire::frame::{Expiring, Frame};

use crate::server::Mood;
use crate::world::{STREAM, World};

const WHILE: Duration = Duration::from_secs(60);

fn expire(world: &mut World) {
    world.run_until("a session", WHILE, |world| world.client.is_open());
    world.server.send(&Frame::Expiring(Expiring { expires_in_ms: 200_000 }));
    world.run_for(WHILE);
}

/// How often the client has asked for a token, sent RENEW and reported success.
fn counts(world: &World) -> (usize, usize, usize) {
    let asked = world.count(|event| matches!(event, ClientEvent::TokenExpiring { .. }));
    let sent = world.server.log.iter().filter(|name| *name == "RENEW").count();
    (asked, sent, world.count(|event| *event == ClientEvent::TokenRenewed))
}

#[test]
fn a_client_asks_for_tokens_until_the_server_accepts_one() {
    let mut world = World::new(STREAM, 1);
    expire(&mut world);
    let (asked, ..) = counts(&world);
    assert!((2..=60).contains(&asked), "{asked}");
    world.client.set_token(world.now, Bytes::from_static(b"bad"));
    world.run_for(WHILE);
    assert!(matches!(counts(&world), (more, 1, 0) if more > asked));

    world.server.mood = Mood { refuse: u32::MAX, ..Mood::default() };
    world.client.set_token(world.now, Bytes::from_static(b"good"));
    world.run_for(WHILE);
    world.server.mood = Mood::default();
    world.run_for(WHILE);
    let done = counts(&world);
    assert!(matches!(done, (_, 4.., 1)), "{done:?}");
    world.run_for(WHILE);
    assert_eq!((counts(&world), world.connects.len()), (done, 1));
}

#[test]
fn a_token_that_was_set_early_is_used_without_asking_and_only_once() {
    let mut world = World::new(STREAM, 1);
    world.run_for(WHILE);
    world.client.set_token(world.now, Bytes::from_static(b"good"));
    expire(&mut world);
    assert_eq!(counts(&world), (0, 1, 1));
    expire(&mut world);
    assert!(matches!(counts(&world), (1.., 1, 1)));
}
