//! An app in the background has no connection, and loses nothing.

use std::time::Duration;

use throng_client_core::{ClientEvent, Start};

use crate::world::{STREAM, World, channel};

const WHILE: Duration = Duration::from_secs(600);

#[test]
fn a_paused_client_stays_away_and_sends_each_message_once_when_it_resumes() {
    for seed in 0..20 {
        let mut world = World::new(STREAM, seed);
        world.client.subscribe(world.now, channel(1), Start::After(Default::default())).expect("room");
        world.client.publish(world.now, channel(1), "before").expect("room");
        world.run_for(Duration::from_millis(10 * seed)); // any stage of the connection
        world.client.pause(world.now);
        world.client.publish(world.now, channel(1), "meanwhile").expect("room");
        world.drain();
        let connects = world.connects.len();
        world.client.set_token(world.now, "good".into());
        world.run_for(WHILE);
        assert_eq!((world.connects.len(), world.client.is_open()), (connects, false), "seed {seed}");

        world.client.resume(world.now);
        world.run_for(Duration::from_secs(2));
        assert_eq!(world.count(|event| matches!(event, ClientEvent::Acked { .. })), 2, "seed {seed}");
        assert_eq!(world.delivered(channel(1)), [1, 2], "seed {seed}");
    }
}
