//! Typing and presence (SPEC §17).

use std::time::Duration;

use throng_gateway_core::{SessionKey, Transport};
use throng_wire::frame::{
    Close, Frame, Presence, PresenceStatus, Progress, Register, Typing, UserPresence, Watch,
};
use throng_wire::limits::WATCHED_USERS_MAX;
use throng_wire::link::{Op, Refusal, SessionRef, ToGateway, ToRouter};
use throng_wire::{Code, MemberNo, RequestId, Seq, ServerTs, Tenant, UserId};

use crate::harness::{NODE, World, channel, user};

/// More than the quarter of a queue above which hints are dropped.
const LONG: usize = 20_000;

fn typing(n: u8) -> Frame<'static> {
    Frame::Typing(Typing { channel: channel(n), has_stopped: false })
}

fn watch(request: u64, names: &[&str], is_invisible: bool) -> Frame<'static> {
    let users = names.iter().map(|name| user(name)).collect();
    Frame::Presence(Presence { request: RequestId(request), is_invisible, users })
}

/// A router's report about a user.
fn report(name: &str, status: PresenceStatus) -> ToGateway {
    let user = UserPresence { user: user(name), status, last_active_at: ServerTs(5) };
    ToGateway::Presence { tenant: Tenant(0), users: vec![user] }
}

/// Sessions of alice and bob, who are both in channel 1. Only bob is subscribed.
fn two() -> (World, SessionKey, SessionKey) {
    let mut world = World::new();
    world.router.add(1, &["alice", "bob"]);
    let alice = world.login("alice");
    let bob = world.login("bob");
    world.subscribe(bob, 1, 1);
    world.received(bob);
    (world, alice, bob)
}

/// SPEC W-TYP-1, W-TYP-3.
#[test]
fn typing_goes_from_subscribers_to_subscribers() {
    let (mut world, alice, bob) = two();
    world.is_answering = false;
    world.send(alice, typing(1));
    assert_eq!(world.asked(), [], "alice is a member, but not subscribed");
    world.send(bob, typing(1));
    let tenant = Tenant(0);
    let user = user("bob");
    let channel = channel(1);
    assert_eq!(world.asked(), [(NODE, ToRouter::Typing { tenant, user, channel, has_stopped: false })]);
    world.router_says(
        NODE,
        ToGateway::Typing { channel, members: vec![(user, MemberNo(1)), (user, MemberNo(2))] },
    );
    assert_eq!(world.received(bob), ["TYPING_UPDATE 1 [1, 2]"]);
    assert_eq!(world.received(alice), [""; 0]);
}

/// SPEC W-SEEN-5.
#[test]
fn those_who_hide_what_they_read_do_not_see_it_of_others() {
    let (mut world, alice, bob) = two();
    world.subscribe(alice, 2, 1);
    world.received(alice);
    let mark = (MemberNo(1), Progress { read: Seq(3), received: Seq(5) });
    let seen = || ToGateway::SeenBy { channel: channel(1), marks: vec![(user("alice"), mark)] };
    let session = SessionRef(bob.to_u64());
    for (is_hidden, expected) in [(true, "SEEN_BY 1 1:0/5"), (false, "SEEN_BY 1 1:3/5")] {
        world.router_says(NODE, ToGateway::ReadsHidden { session, is_hidden });
        world.router_says(NODE, seen());
        assert_eq!(
            (world.received(alice), world.received(bob)),
            (vec!["SEEN_BY 1 1:3/5".into()], vec![expected.into()])
        );
    }
}

/// SPEC W-BLK-4.
#[test]
fn a_blocked_user_sees_neither_typing_nor_marks_of_the_one_who_has_blocked() {
    let (mut world, alice, bob) = two();
    world.subscribe(alice, 2, 1);
    world.received(alice);
    let carol = (user("carol"), MemberNo(3));
    let dave = (user("dave"), MemberNo(4));
    let mut seen = |blockers: &[UserId], members: &[(UserId, MemberNo)]| {
        world.router_says(
            NODE,
            ToGateway::Blockers { session: SessionRef(bob.to_u64()), users: blockers.into() },
        );
        world.router_says(NODE, ToGateway::Typing { channel: channel(1), members: members.into() });
        let progress = Progress { read: Seq(1), received: Seq(2) };
        let marks = members.iter().map(|(user, member)| (*user, (*member, progress))).collect();
        world.router_says(NODE, ToGateway::SeenBy { channel: channel(1), marks });
        assert_eq!(world.received(alice).len(), 2, "others see everything");
        world.received(bob)
    };
    assert_eq!(seen(&[carol.0], &[carol, dave]), ["TYPING_UPDATE 1 [4]", "SEEN_BY 1 4:1/2"]);
    assert_eq!(seen(&[carol.0], &[carol]), [""; 0]);
    assert_eq!(seen(&[], &[carol]), ["TYPING_UPDATE 1 [3]", "SEEN_BY 1 3:1/2"], "the block was lifted");
}

/// SPEC W-BLK-4.
#[test]
fn a_block_also_holds_for_a_session_that_begins_after_it() {
    let (mut world, _, _) = two();
    world.is_answering = false;
    let bob = world.connect(Transport::Stream);
    world.log_in(bob, "bob");
    let session = SessionRef(bob.to_u64());
    let users = vec![user("carol")];
    world.router_says(NODE, ToGateway::Blockers { session, users });
    world.answer_all();
    world.subscribe(bob, 1, 1);
    world.received(bob);
    let members = vec![(user("carol"), MemberNo(3)), (user("dave"), MemberNo(4))];
    world.router_says(NODE, ToGateway::Typing { channel: channel(1), members });
    assert_eq!(world.received(bob), ["TYPING_UPDATE 1 [4]"]);
}

/// SPEC W-TYP-5.
#[test]
fn typing_is_dropped_for_a_session_that_is_behind() {
    let (mut world, _, bob) = two();
    world.stuck.insert(bob);
    world.event(1, &"x".repeat(LONG));
    world.router_says(
        NODE,
        ToGateway::Typing { channel: channel(1), members: vec![(user("alice"), MemberNo(1))] },
    );
    world.event(1, "y");
    world.unstick(bob);
    let received = world.received(bob);
    assert!(received.iter().all(|frame| frame.starts_with("DELIVER")) && received.len() == 2, "{received:?}");
}

/// SPEC W-PRES-1, W-PRES-2.
#[test]
fn a_session_gets_the_first_states_and_then_the_changes_of_its_watch_list() {
    let (mut world, alice, bob) = two();
    world.send(alice, watch(7, &["bob", "stranger", "carol", "bob"], false));
    let first = ["PRESENCE_UPDATE 7: Unknown Unknown Unknown", "PRESENCE_UPDATE: Offline Online"];
    assert_eq!(world.received(alice), first, "the stranger stays unknown");
    world.router_says(NODE, report("carol", PresenceStatus::Online));
    assert_eq!(world.received(alice), ["PRESENCE_UPDATE: Online"]);
    world.router_says(NODE, report("carol", PresenceStatus::Online));
    world.router_says(NODE, report("bob", PresenceStatus::Unknown)); // SPEC W-PRES-5
    world.router_says(NODE, report("stranger", PresenceStatus::Online));
    world.router_says(NODE, report("alice", PresenceStatus::Offline));
    assert_eq!((world.received(alice).len(), world.received(bob).len()), (0, 0));

    world.send(bob, watch(8, &["carol"], false));
    assert_eq!(world.received(bob), ["PRESENCE_UPDATE 8: Online"], "this loop knows it already");
    world.send(alice, watch(9, &[], false));
    assert_eq!(world.received(alice), ["PRESENCE_UPDATE 9:"]);
    world.router_says(NODE, report("carol", PresenceStatus::Offline));
    assert_eq!((world.received(alice).len(), world.received(bob).len()), (0, 1));
}

/// SPEC W-PRES-9.
#[test]
fn a_block_removes_a_user_from_an_active_watch_list() {
    let (mut world, alice, bob) = two();
    world.send(alice, watch(7, &["bob", "carol"], false));
    world.send(bob, watch(7, &["carol"], false));
    world.router_says(NODE, report("carol", PresenceStatus::Online));
    world.received(alice);
    world.received(bob);
    let session = SessionRef(alice.to_u64());
    let users = vec![user("carol"), user("stranger")];
    world.router_says(NODE, ToGateway::Blockers { session, users });
    assert_eq!(world.received(alice), ["PRESENCE_UPDATE: Offline"]);
    world.router_says(NODE, report("carol", PresenceStatus::Offline));
    world.router_says(NODE, report("carol", PresenceStatus::Online));
    assert_eq!((world.received(alice).len(), world.received(bob).len()), (0, 2));
    world.router_says(NODE, report("bob", PresenceStatus::Offline));
    assert_eq!(world.received(alice), ["PRESENCE_UPDATE: Offline"], "the rest of the list stays");
}

/// SPEC W-PRES-6.
#[test]
fn lost_changes_are_repaired() {
    let (mut world, alice, _) = two();
    world.send(alice, watch(7, &["bob", "carol"], false));
    world.subscribe(alice, 8, 1);
    world.received(alice);
    world.stuck.insert(alice);
    world.event(1, &"x".repeat(LONG));
    world.router_says(NODE, report("carol", PresenceStatus::Online));
    world.unstick(alice);
    assert_eq!(world.received(alice).len(), 1, "the event, but not the change");
    world.pass_alive(alice, Duration::from_secs(10));
    // First everything that the loop knows. Then it asks for carol, who has no session.
    assert_eq!(world.received(alice), ["PRESENCE_UPDATE: Online Online", "PRESENCE_UPDATE: Offline"]);
}

#[test]
fn an_answer_does_not_undo_a_shared_change_that_has_overtaken_it() {
    let (mut world, alice, _) = two();
    world.send(alice, watch(7, &["carol"], false));
    world.received(alice);
    let carol =
        UserPresence { user: user("carol"), status: PresenceStatus::Online, last_active_at: ServerTs(6) };
    world.router_says(NODE, ToGateway::SharedPresence { tenant: Tenant(0), users: vec![carol] });
    world.router_says(NODE, report("carol", PresenceStatus::Offline));
    assert_eq!(world.received(alice), ["PRESENCE_UPDATE: Online"]);
    world.pass_alive(alice, Duration::from_secs(4));
    assert_eq!(world.received(alice), ["PRESENCE_UPDATE: Offline"], "the answer to a later question counts");
}

#[test]
fn watched_users_are_asked_for_again_after_a_change_of_leader_or_a_gap() {
    let (mut world, alice, _) = two();
    let users: Vec<UserId> = (1..=WATCHED_USERS_MAX as u128).map(|n| UserId(n.to_be_bytes())).collect();
    let presence = Presence { request: RequestId(7), is_invisible: false, users };
    world.send(alice, Frame::Presence(presence));
    world.is_answering = false;
    let asked = |world: &mut World| -> usize {
        world.pass_alive(alice, Duration::from_secs(3));
        let users = world.asked().into_iter().map(|(_, message)| match message {
            ToRouter::Presence { users, .. } => users.len(),
            _ => 0,
        });
        users.sum()
    };
    assert!(asked(&mut world) < 10, "a few each time");
    world.lead_all(NODE, 2);
    assert_eq!(asked(&mut world), WATCHED_USERS_MAX);

    world.is_answering = true;
    world.pass_alive(alice, Duration::from_secs(3));
    world.is_answering = false;
    assert!(asked(&mut world) < 10, "all were answered");
    world.router_says(NODE, ToGateway::PresenceGap);
    assert_eq!(asked(&mut world), WATCHED_USERS_MAX);
}

/// SPEC W-PRES-4.
#[test]
fn a_session_is_registered_again_when_its_user_becomes_invisible() {
    let (mut world, alice, _) = two();
    world.is_answering = false;
    world.send(alice, watch(7, &[], true));
    let session = SessionRef(alice.to_u64());
    let ops: Vec<Op> = world.requests().into_iter().map(|(_, request)| request.op).collect();
    assert_eq!(
        ops,
        [
            Op::Register(Register { session, is_invisible: true, issued_s: 0 }),
            Op::Watch(Watch { users: vec![] })
        ]
    );
    world.send(alice, watch(8, &[], true));
    assert_eq!(world.requests().len(), 1, "nothing changes");
}

/// SPEC W-PRES-3.
#[test]
fn the_shard_learns_whether_the_user_ended_the_session() {
    let cases = [(Transport::Stream, true), (Transport::WebSocket, true), (Transport::Stream, false)];
    for (transport, is_final) in cases {
        let mut world = World::new();
        let key = match transport {
            Transport::Stream => world.login("alice"),
            Transport::WebSocket | Transport::Json => world.login_websocket("alice"),
        };
        world.is_answering = false;
        if is_final {
            let code = Code::NORMAL;
            let rule = Code::NORMAL.rule();
            world.send(key, Frame::Close(Close { code, rule, retry_after_ms: 0, reason: "" }));
        } else {
            world.disconnect(key);
        }
        let session = SessionRef(key.to_u64());
        let gone = ToRouter::Unregister { tenant: Tenant(0), user: user("alice"), session, is_final };
        assert_eq!(world.asked(), [(NODE, gone)]);
    }
}

/// The shard registers a session before it reads the inbox, so it may know one whose registration failed.
#[test]
fn the_shard_learns_of_the_end_of_a_session_whose_registration_failed() {
    let mut world = World::new();
    world.is_answering = false;
    let key = world.connect(Transport::Stream);
    world.log_in(key, "alice");
    let register = world.requests().into_iter().find(|(_, request)| matches!(request.op, Op::Register(_)));
    let (_, register) = register.expect("every session is registered");
    world.reply(NODE, register.id, Err(Refusal::new(Code::BUSY, 50)));
    world.disconnect(key);
    let session = SessionRef(key.to_u64());
    let gone = ToRouter::Unregister { tenant: Tenant(0), user: user("alice"), session, is_final: false };
    assert_eq!(world.asked(), [(NODE, gone)]);
}

#[test]
fn a_session_that_ends_leaves_no_watch_list() {
    let (mut world, alice, _) = two();
    let before = world.gateway.holdings().subscriptions;
    world.send(alice, watch(7, &["bob", "carol"], false));
    assert!(world.gateway.holdings().subscriptions > before);
    world.disconnect(alice);
    assert_eq!(world.gateway.holdings().subscriptions, before);
}
