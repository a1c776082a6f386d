//! Summaries of reactions (SPEC §9), and of receipts and presence (SPEC §11).

use std::time::Duration;

use throng_gateway_core::SessionKey;
use throng_wire::frame::{Audience, Frame, Presence, ReadCount, Subscribe};
use throng_wire::link::{ToGateway, ToRouter};
use throng_wire::{Content, Epoch, Reaction, RequestId, Seq};

use crate::harness::{NODE, World, channel, user};

/// Alice and bob accept digests, and carol does not. The channel has one message.
fn three() -> (World, [SessionKey; 3]) {
    let mut world = World::new();
    let names = ["alice", "bob", "carol"];
    world.router.add(1, &names);
    let keys = names.map(|name| {
        let key = world.login(name);
        let wants_digests = name != "carol";
        let subscribe = Subscribe { channel: channel(1), after: Seq(0), epoch: Epoch(1), wants_digests };
        world.send(key, Frame::Request(RequestId(1), subscribe.into()));
        key
    });
    world.event(1, "x");
    keys.iter().for_each(|key| drop(world.received(*key)));
    (world, keys)
}

fn react(world: &mut World, name: &str, emoji: &str, is_added: bool, count: u32) {
    let Content { kind, attributes, body } = Content::reaction(Seq(1), Reaction { is_added, emoji });
    let ToGateway::Deliver { channel, mut event, .. } = world.router.event(1, kind, body, None) else {
        panic!()
    };
    event.attributes = attributes;
    world.router_says(NODE, ToGateway::Counted { channel, seq: event.seq, count });
    world.router_says(NODE, ToGateway::Deliver { channel, event, sender: user(name) });
}

/// SPEC W-DIG-1, W-DIG-4.
#[test]
fn a_batch_of_reactions_makes_one_digest() {
    let (mut world, [alice, _, carol]) = three();
    for count in 1..=600 {
        react(&mut world, "dave", "👍", true, count);
        world.pass(Duration::from_micros(100));
    }
    world.pass(Duration::from_millis(40));
    assert_eq!(world.received(alice), ["DIGEST 1..601 #601:1👍=600 None"]);
    assert_eq!(world.received(carol).len(), 600);
}

/// SPEC W-DIG-4.
#[test]
fn a_reaction_ahead_of_a_message_of_its_sender_makes_no_digest() {
    let (mut world, [alice, bob, carol]) = three();
    react(&mut world, "bob", "👍", true, 1);
    world.send(bob, crate::harness::publish(1, 2, "y"));
    world.pass(Duration::from_secs(1));
    let frames = world.received(alice);
    assert_eq!(names(&frames), ["DELIVER", "DELIVER"]);
    assert_eq!(frames, world.received(carol));
}

/// SPEC W-DIG-2, W-DIG-4.
#[test]
fn a_digest_comes_before_the_next_event_and_shows_users_their_own_reactions() {
    let (mut world, [alice, bob, _]) = three();
    react(&mut world, "dave", "👍", true, 1);
    world.pass(Duration::from_millis(100));
    [alice, bob].into_iter().for_each(|key| assert_eq!(world.received(key).len(), 1));
    react(&mut world, "alice", "❤", true, 1);
    react(&mut world, "bob", "👍", true, 2);
    react(&mut world, "alice", "❤\u{fe0f}", false, 0);
    assert_eq!(world.received(alice), [""; 0]);
    world.event(1, "y");
    let alice = world.received(alice);
    let bob = world.received(bob);
    assert_eq!(alice[0], "DIGEST 2..5 #4:1👍=2 None #5:1❤=0 Removed");
    assert_eq!(bob[0], "DIGEST 2..5 #4:1👍=2 Added #5:1❤=0 None");
    assert!(alice.len() == 2 && alice[1].starts_with("DELIVER"), "{alice:?}");
}

/// Contracts C4 and C7: the lost event may have removed the subscriber.
#[test]
fn a_digest_ends_where_the_stream_broke() {
    let (mut world, [alice, ..]) = three();
    react(&mut world, "dave", "👍", true, 1);
    world.pass(Duration::from_millis(100));
    world.received(alice);
    react(&mut world, "erin", "👍", true, 2);
    world.is_answering = false;
    world.router_says(NODE, ToGateway::Lagged { channel: channel(1), head: Seq(4) });
    react(&mut world, "fred", "👍", true, 3);
    world.pass(Duration::from_secs(2));
    assert_eq!(world.received(alice), ["DIGEST 2..3 #3:1👍=2 None"]);
}

/// Contract C4.
#[test]
fn an_owed_digest_comes_before_a_newer_lagged() {
    let (mut world, [alice, ..]) = three();
    react(&mut world, "dave", "👍", true, 1);
    world.router.heads.insert(channel(1), Seq(4));
    world.router_says(NODE, ToGateway::Lagged { channel: channel(1), head: Seq(4) });
    world.pass(Duration::from_secs(2));
    let frames = world.received(alice);
    assert_eq!(frames[0], "DIGEST 1..2 #2:1👍=1 None");
    assert!(frames.len() == 2 && frames[1].starts_with("LAGGED"), "{frames:?}");
}

/// SPEC W-DIG-1.
#[test]
fn no_digest_follows_a_subscribe_that_did_not_ask() {
    let (mut world, [alice, bob, _]) = three();
    react(&mut world, "dave", "👍", true, 1);
    world.subscribe(alice, 2, 1);
    react(&mut world, "erin", "👍", true, 2);
    world.pass(Duration::from_secs(2));
    assert_eq!(names(&world.received(alice)), ["DIGEST", "SUBSCRIBED", "DELIVER"]);
    assert_eq!(world.received(bob), ["DIGEST 1..3 #3:1👍=2 None"]);
}

fn names(frames: &[String]) -> Vec<&str> {
    frames.iter().filter_map(|frame| frame.split(' ').next()).collect()
}

/// SPEC W-AUD-1, W-AUD-2, W-AUD-3.
#[test]
fn a_gateway_counts_visible_subscribers_and_passes_on_new_summaries() {
    let (mut world, [alice, bob, carol]) = three();
    let second = world.login("alice");
    world.subscribe(second, 1, 1);
    world.send(
        carol,
        Frame::Presence(Presence { request: RequestId(2), is_invisible: true, users: Vec::new() }),
    );
    world.received(carol);
    let (&session, _) = world.router.registered.iter().find(|(_, it)| **it == user("bob")).expect("online");
    world.router_says(NODE, ToGateway::ReadsHidden { session, is_hidden: true });
    world.is_answering = false;
    for is_news in [false, true] {
        let reads = vec![ReadCount { seq: Seq(1), count: 7 }];
        let summary = Audience { channel: channel(1), members: 900, online: 9, reads };
        world.router_says(NODE, ToGateway::Audience { summary, is_news });
        assert_eq!(world.asked(), [(NODE, ToRouter::Audience { channel: channel(1), online: 2 })]);
    }
    assert_eq!(world.received(alice), ["AUDIENCE 9 of 900, 1 reads"]);
    assert_eq!(world.received(bob), ["AUDIENCE 9 of 900, 0 reads"]);
    assert_eq!(world.received(carol), [""; 0]);
}
