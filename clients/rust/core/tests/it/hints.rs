//! Typing and presence (SPEC §17).

use std::time::Duration;

use throng_client_core::{ClientEvent, Config, SavedState, Start};
use throng_wire::frame::{Frame, PresenceStatus, PresenceUpdate, TypingUpdate, UserPresence};
use throng_wire::{MemberNo, ServerTs, UserId};

use crate::world::{STREAM, World, channel};

const SECOND: Duration = Duration::from_secs(1);

/// A client that is subscribed to channel 1.
fn subscribed() -> World {
    let config = Config { inbox: false, ..Config::default() };
    let mut world = World::with(STREAM, 1, SavedState::default(), config);
    world.client.subscribe(world.now, channel(1), Start::After(Default::default())).expect("room");
    world.run_for(SECOND);
    world
}

/// How often the server has received this frame since the last call.
fn received(world: &mut World, name: &str) -> usize {
    std::mem::take(&mut world.server.log).iter().filter(|other| *other == name).count()
}

fn list(world: &mut World, members: &[u32]) {
    let members = members.iter().map(|&member| MemberNo(member)).collect();
    world.server.send(&Frame::TypingUpdate(TypingUpdate { channel: channel(1), members }));
    world.run_for(SECOND / 10);
}

/// The lists of typing members that the client has reported since the last call.
fn lists(world: &mut World) -> Vec<Vec<u32>> {
    let lists = std::mem::take(&mut world.events).into_iter().filter_map(|event| match event {
        ClientEvent::Typing { members, .. } => Some(members.iter().map(|member| member.0).collect()),
        _ => None,
    });
    lists.collect()
}

/// SPEC W-TYP-2.
#[test]
fn keystrokes_become_one_frame_every_three_seconds() {
    let mut world = subscribed();
    received(&mut world, "TYPING");
    for _ in 0..100 {
        world.client.typing(world.now, channel(1));
        world.run_for(SECOND / 10);
    }
    assert_eq!(received(&mut world, "TYPING"), 4, "in ten seconds");
    world.client.publish(world.now, channel(1), "x").expect("room");
    world.client.stop_typing(world.now, channel(1));
    world.run_for(SECOND / 10);
    assert_eq!(received(&mut world, "TYPING"), 0, "the message has ended the typing");
    world.client.typing(world.now, channel(1));
    world.client.stop_typing(world.now, channel(1));
    world.run_for(SECOND / 10);
    assert_eq!(received(&mut world, "TYPING"), 2);
}

/// SPEC W-TYP-5.
#[test]
fn a_list_of_typing_members_is_reported_when_it_changes_and_forgotten_when_it_is_old() {
    let mut world = subscribed();
    list(&mut world, &[1, 2]);
    list(&mut world, &[1, 2]);
    assert_eq!(lists(&mut world), [[1, 2]]);
    world.server.append(channel(1), "from member 1");
    world.run_for(SECOND);
    assert_eq!(lists(&mut world), [[2]]);
    world.run_for(10 * SECOND);
    assert_eq!(lists(&mut world), [[0; 0]; 0]);
    world.run_for(2 * SECOND);
    assert_eq!(lists(&mut world), [[0; 0]]);
}

/// SPEC W-PRES-1, W-PRES-5.
#[test]
fn the_watch_list_survives_reconnects_and_unknown_states_are_not_reported() {
    let mut world = subscribed();
    let bob = UserId([2; 16]);
    let carol = UserId([3; 16]);
    received(&mut world, "PRESENCE");
    world.client.watch(world.now, vec![bob, carol]).expect("two");
    world.run_for(SECOND);
    assert_eq!(received(&mut world, "PRESENCE"), 1);
    let state = |user, status| UserPresence { user, status, last_active_at: ServerTs(7) };
    let users = vec![state(bob, PresenceStatus::Online), state(carol, PresenceStatus::Unknown)];
    world.server.send(&Frame::PresenceUpdate(PresenceUpdate { request: None, users }));
    world.run_for(SECOND);
    let reported = |event: &ClientEvent| matches!(event, ClientEvent::Presence(_));
    let reports: Vec<_> = world.events.iter().filter(|event| reported(event)).cloned().collect();
    assert_eq!(reports, [ClientEvent::Presence(state(bob, PresenceStatus::Online))]);
    world.cut();
    world.run_for(5 * SECOND);
    assert_eq!(received(&mut world, "PRESENCE"), 1, "on the new connection");
    assert!(world.client.watch(world.now, vec![bob; 201]).is_err());
}

/// SPEC W-PRES-4.
#[test]
fn an_invisible_user_stays_invisible_on_the_next_connection() {
    let mut world = subscribed();
    world.client.set_invisible(world.now, true);
    world.run_for(SECOND);
    assert_eq!(world.server.invisible, [false, true], "in AUTH and PRESENCE");
    world.cut();
    world.run_for(5 * SECOND);
    assert_eq!(world.server.invisible, [false, true, true], "in the second AUTH");
}
