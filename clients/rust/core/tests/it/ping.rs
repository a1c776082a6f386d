//! PINGs of the application.

use std::time::Duration;

use throng_client_core::ClientEvent;

use crate::world::{STREAM, World};

#[test]
fn only_a_client_that_pings_reports_pongs() {
    let mut world = World::new(STREAM, 1);
    assert_eq!(world.client.ping(world.now), None, "there is no session yet");
    world.run_for(Duration::from_secs(60));
    assert_eq!(world.count(|event| matches!(event, ClientEvent::Pong { .. })), 0);
    let nonce = world.client.ping(world.now).expect("a session");
    world.run_for(Duration::from_secs(1));
    assert_eq!(world.count(|event| *event == ClientEvent::Pong { nonce }), 1);
}
