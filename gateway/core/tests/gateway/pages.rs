//! FETCHes of a busy channel share one request to the router.

use std::time::Duration;

use bytes::Bytes;
use throng_gateway_core::SessionKey;
use throng_wire::frame::{Fetch, Frame, Freshness, History, HistoryPage, Page, SharedPage};
use throng_wire::link::{Op, Refusal, ToGateway};
use throng_wire::{
    Attributes, ClientMsgId, Code, DeviceId, Epoch, Event, EventKind, MemberNo, Origin, RequestId, Seq,
    ServerTs,
};

use crate::harness::{NODE, World, channel, user};

/// A gateway whose router answers only by hand, and sessions that are subscribed to channel 1 with its 3 events.
fn crowd(names: &[&str]) -> (World, Vec<SessionKey>) {
    let mut world = World::new();
    world.router.add(1, names);
    world.router.heads.insert(channel(1), Seq(3));
    let keys: Vec<_> = names.iter().map(|name| world.login(name)).collect();
    for &key in &keys {
        world.subscribe(key, 1, 1);
        assert_eq!(world.received(key), ["SUBSCRIBED 1 at 3"]);
    }
    world.is_answering = false;
    (world, keys)
}

fn fetch_with(world: &mut World, key: SessionKey, freshness: Freshness) {
    let fetch =
        Fetch { channel: channel(1), after: Seq(0), epoch: Epoch(1), limit: 50, freshness, is_current: true };
    world.send(key, Frame::Request(RequestId(2), fetch.into()));
}

fn fetch(world: &mut World, keys: &[SessionKey]) {
    keys.iter().for_each(|key| fetch_with(world, *key, Freshness::AtLeast(Seq(3))));
}

/// Takes the names of the requests to the router, and the id of the last one for a shared page.
fn asked(world: &mut World) -> (Vec<&'static str>, u64) {
    let requests = world.requests();
    let shared = requests.iter().rfind(|(_, request)| matches!(request.op, Op::SharePage(_)));
    (
        requests.iter().map(|(_, request)| request.op.info().name).collect(),
        shared.map_or(0, |(_, one)| one.id),
    )
}

fn answer(world: &mut World, id: u64, head: u64, excluded: &[&str]) {
    answer_after(world, id, 0, head, excluded);
}

fn answer_after(world: &mut World, id: u64, after: u64, head: u64, excluded: &[&str]) {
    answer_with(world, id, (after + 1..=head).map(message).collect(), excluded);
}

fn message(seq: u64) -> Event {
    Event {
        seq: Seq(seq),
        kind: EventKind::MESSAGE,
        sender: MemberNo(1),
        ts: ServerTs(1),
        origin: None,
        attributes: Attributes::NONE,
        body: Bytes::new(),
    }
}

/// Answers with consecutive events that end at the head. All events before them are messages.
fn answer_with(world: &mut World, id: u64, events: Vec<Event>, excluded: &[&str]) {
    let after = events[0].seq.0 - 1;
    let head = after + events.len() as u64;
    let page =
        Box::new(Page { channel: channel(1), head: Seq(head), messages: after, events, changes: Vec::new() });
    let excluded = excluded.iter().map(|name| user(name)).collect();
    world.reply(
        NODE,
        id,
        Ok(SharedPage { page, senders: Vec::new(), reactors: Vec::new(), excluded }.into()),
    );
}

/// Like [`crowd`], but the first session's FETCH was forwarded, and those of all others wait for the request with this id.
fn waiting(names: &[&str]) -> (World, Vec<SessionKey>, u64) {
    let (mut world, keys) = crowd(names);
    fetch(&mut world, &keys);
    let (requests, id) = asked(&mut world);
    assert_eq!(requests, ["FETCH", "SHARE_PAGE"]);
    (world, keys, id)
}

const PAGE: [&str; 1] = ["PAGE 2 of 3 events to 3"];

#[test]
fn a_thousand_sessions_that_open_a_channel_cause_one_read() {
    let (mut world, keys) = crowd(&["alice"; 1_000]);
    fetch(&mut world, &keys[..500]);
    let (requests, id) = asked(&mut world);
    assert_eq!(requests, ["SHARE_PAGE"]);
    answer(&mut world, id, 3, &[]);
    fetch(&mut world, &keys[500..]);
    assert_eq!(world.requests(), []);
    keys.iter().for_each(|key| assert_eq!(world.received(*key), PAGE));
    assert_eq!((world.gateway.counters().pages_shared, world.router.renewed), (1_000, 1_000));

    // The answers have released their space, and the page is forgotten soon.
    (0..100).for_each(|_| fetch(&mut world, &keys[1..2]));
    assert_eq!(world.received(keys[1]), [PAGE[0]; 100]);
    world.pass(Duration::from_millis(1_100));
    fetch(&mut world, &keys[1..2]);
    assert_eq!(asked(&mut world).0, ["SHARE_PAGE"]);
}

#[test]
fn only_confirmed_subscribers_share_and_never_a_linearizable_or_newer_read() {
    let (mut world, keys, id) = waiting(&["alice", "bob"]);
    answer(&mut world, id, 3, &[]);
    fetch_with(&mut world, keys[1], Freshness::Linearizable);
    fetch_with(&mut world, keys[1], Freshness::AtLeast(Seq(4)));
    assert_eq!(asked(&mut world).0, ["FETCH"; 2]);

    world.is_answering = true;
    let stranger = world.login("mallory");
    world.is_answering = false;
    fetch(&mut world, &[stranger]);
    world.subscribe(stranger, 1, 1);
    fetch(&mut world, &[stranger]);
    assert_eq!(asked(&mut world).0, ["FETCH", "SUBSCRIBE", "FETCH"]);

    // After a change of leader, every subscription has to be confirmed again.
    world.lead_all(NODE, 2);
    world.requests();
    fetch(&mut world, &keys[..1]);
    assert_eq!(asked(&mut world).0, ["FETCH"]);
}

/// Contract C7.
#[test]
fn a_member_who_is_removed_while_waiting_gets_nothing_from_the_page() {
    let (mut world, keys, id) = waiting(&["alice", "bob", "carol"]);
    let left = world.router.leave(1, "carol");
    world.router_says(NODE, left);
    world.event(1, "secret");
    answer(&mut world, id, 5, &[]);
    assert_eq!(world.received(keys[1])[2..], ["PAGE 2 of 5 events to 5"]);
    assert_eq!(world.received(keys[2]), ["DELIVER 1.4 kind 2"]);
    assert_eq!(asked(&mut world).0, ["FETCH"]);
}

/// Contract C7: the events that the gateway has not received may include a removal.
#[test]
fn a_page_that_is_ahead_of_the_stream_is_not_shared() {
    let (mut world, keys, id) = waiting(&["alice", "bob", "carol"]);
    answer(&mut world, id, 5, &[]);
    assert_eq!((world.received(keys[2]), asked(&mut world).0), (vec![], vec!["FETCH"; 2]));
}

/// SPEC W-CHG-5.
#[test]
fn a_page_is_read_again_after_a_deletion() {
    let (mut world, keys, id) = waiting(&["alice", "bob", "carol"]);
    answer(&mut world, id, 3, &[]);
    let deletion = world.router.event(1, EventKind::DELETE, Bytes::new(), None);
    world.router_says(NODE, deletion);
    world.received(keys[2]);
    fetch(&mut world, &keys[1..]);
    assert_eq!((world.received(keys[2]), asked(&mut world).0), (vec![], vec!["SHARE_PAGE"]));
}

/// SPEC W-SET-8.
#[test]
fn a_member_from_whom_history_is_hidden_asks_alone() {
    let (mut world, keys, id) = waiting(&["alice", "bob", "carol"]);
    answer(&mut world, id, 3, &["carol"]);
    fetch(&mut world, &keys[2..]);
    assert_eq!(world.received(keys[1]), PAGE);
    assert_eq!((world.received(keys[2]), asked(&mut world).0), (vec![], vec!["FETCH"; 2]));
}

#[test]
fn if_the_shared_read_fails_each_session_gets_its_own_answer() {
    let (mut world, keys, id) = waiting(&["alice", "bob", "carol", "dave"]);
    world.disconnect(keys[1]);
    world.reply(NODE, id, Err(Refusal::new(Code::NOT_FOUND, 0)));
    assert_eq!(asked(&mut world).0, ["FETCH"; 2]);

    let (mut world, keys, _) = waiting(&["alice", "bob", "carol"]);
    world.gateway.handle_router_down(world.now, NODE);
    world.pump();
    keys.iter().for_each(|key| assert_eq!(world.received(*key), ["ERROR UNAVAILABLE for 2"]));
}

/// Asks for the events after `after`, at least as new as the router's head.
fn fetch_after(world: &mut World, key: SessionKey, after: u64, limit: u16) {
    let after = Seq(after);
    let freshness = Freshness::AtLeast(world.router.head(1));
    let fetch = Fetch { channel: channel(1), after, epoch: Epoch(1), limit, freshness, is_current: true };
    world.send(key, Frame::Request(RequestId(2), fetch.into()));
}

/// Takes the page that a session has received.
fn page_of(world: &mut World, key: SessionKey) -> Page {
    world.clients.get_mut(&key).and_then(|client| client.page.take()).expect("a page")
}

#[test]
fn a_thousand_sessions_that_open_a_busy_channel_far_from_the_router_cause_one_read() {
    let (mut world, keys) = crowd(&["alice"; 1_000]);
    (0..57).for_each(|_| world.event(1, "old"));
    let mut wanted = Vec::new();
    // Within a second, 100 messages arrive, and the router's answer takes 80 ms.
    for (step, keys) in keys.chunks(10).enumerate() {
        let after = world.router.head(1).0 - 50;
        keys.iter().for_each(|key| fetch_after(&mut world, *key, after, 50));
        wanted.extend(keys.iter().map(|key| (*key, after)));
        world.event(1, "new");
        world.pass(Duration::from_millis(10));
        if step == 7 {
            let (requests, id) = asked(&mut world);
            let head = world.router.head(1).0;
            assert_eq!(requests, ["SHARE_PAGE"]);
            answer_after(&mut world, id, 10, head, &[]);
        }
    }
    assert_eq!(world.requests(), []);
    for (key, after) in wanted {
        let page = page_of(&mut world, key);
        assert!(page.events.iter().map(|event| event.seq.0).eq(after + 1..=after + 50), "after {after}");
        assert_eq!(page.messages, after);
    }
}

#[test]
fn fetches_that_begin_before_the_shared_page_share_the_next_read() {
    let (mut world, keys) = crowd(&["alice"; 8]);
    [2, 1, 0].into_iter().zip(&keys).for_each(|(after, key)| fetch_after(&mut world, *key, after, 50));
    for after in [2, 0] {
        let (requests, id) = asked(&mut world);
        assert_eq!(requests, ["SHARE_PAGE"]);
        answer_after(&mut world, id, after, 3, &[]);
    }
    assert_eq!([0, 1, 2].map(|at| page_of(&mut world, keys[at]).events.len()), [1, 2, 3]);
}

#[test]
fn a_refused_read_of_hidden_history_does_not_end_the_sharing_of_later_pages() {
    let (mut world, keys) = crowd(&["alice"; 8]);
    fetch_after(&mut world, keys[0], 0, 50);
    let (_, id) = asked(&mut world);
    world.reply(NODE, id, Err(Refusal::new(Code::NOT_FOUND, 0)));
    assert_eq!(asked(&mut world).0, ["FETCH"]);
    keys[1..].iter().for_each(|key| fetch_after(&mut world, *key, 2, 50));
    assert_eq!(asked(&mut world).0, ["SHARE_PAGE"]);
}

#[test]
fn only_its_sender_gets_the_origin_of_a_message_that_was_added_to_a_page() {
    let (mut world, keys, id) = waiting(&["alice", "bob"]);
    answer(&mut world, id, 3, &[]);
    let origin = Origin { device: DeviceId(1), client_msg_id: ClientMsgId(7) };
    let message = world.router.event(1, EventKind::MESSAGE, Bytes::new(), Some((user("bob"), origin)));
    world.router_says(NODE, message);
    fetch(&mut world, &keys);
    assert_eq!([0, 1].map(|at| page_of(&mut world, keys[at]).events[3].origin), [None, Some(origin)]);
}

/// SPEC W-CHG-5, W-FETCH-7, W-SET-8, W-SET-10.
#[test]
fn no_message_extends_a_page_after_an_event_that_may_change_its_content_or_its_readers() {
    let kinds =
        [EventKind::EDIT, EventKind::DELETE, EventKind::REACTION, EventKind::JOINED, EventKind::SETTINGS];
    let about = |kind| (kind, Attributes::NONE.with_target(Seq(2)).expect("short"));
    let reply = (EventKind::MESSAGE, Attributes::NONE.with_thread(Seq(2)).expect("short"));
    for change in kinds.map(about).map(Some).into_iter().chain([Some(reply), None]) {
        let (mut world, keys, id) = waiting(&["alice", "bob"]);
        answer(&mut world, id, 3, &[]);
        let mut message = world.router.event(1, EventKind::MESSAGE, Bytes::new(), None);
        // Without a change, the event is lost instead.
        if let (ToGateway::Deliver { event, .. }, Some(change)) = (&mut message, change.clone()) {
            (event.kind, event.attributes) = change;
            world.router_says(NODE, message);
        }
        world.event(1, "later");
        fetch(&mut world, &keys[1..]);
        assert_eq!(asked(&mut world).0, ["SHARE_PAGE"], "{change:?}");
    }
}

fn history(world: &mut World, keys: &[SessionKey], position: u64, is_forward: bool) {
    let position = Seq(position);
    let request = History {
        channel: channel(1),
        position,
        epoch: Epoch(1),
        limit: 3,
        freshness: Freshness::Stale,
        is_forward,
    };
    keys.iter().for_each(|key| world.send(*key, Frame::Request(RequestId(2), request.into())));
}

/// Eight sessions ask for the newest 3 messages among 60 events. The events after `last_message` are reactions, except the head.
fn open_messages(last_message: u64, excluded: &[&str]) -> (World, Vec<SessionKey>) {
    let (mut world, keys) = crowd(&["alice", "alice", "alice", "alice", "alice", "alice", "alice", "bob"]);
    (4..=60).for_each(|_| world.event(1, "old"));
    keys.iter().for_each(|key| drop(world.received(*key)));
    history(&mut world, &keys, 0, false);
    let (requests, id) = asked(&mut world);
    assert_eq!(requests, ["SHARE_PAGE"]);
    let event = |seq| match seq {
        _ if seq <= last_message || seq == 60 => message(seq),
        _ => Event { kind: EventKind::REACTION, ..message(seq) },
    };
    answer_with(&mut world, id, (8..=60).map(event).collect(), excluded);
    (world, keys)
}

/// SPEC W-HIST-1, W-HIST-2, W-SET-8.
#[test]
fn sessions_share_the_newest_page_of_messages() {
    let (mut world, keys) = open_messages(50, &["bob"]);
    for key in &keys[..7] {
        assert_eq!(world.received(*key), ["HISTORY_PAGE [49, 50, 60] after 48 messages in 48..60, more"]);
    }
    assert_eq!((world.received(keys[7]), asked(&mut world).0), (vec![], vec!["HISTORY"]));

    world.event(1, "new");
    world.received(keys[0]);
    history(&mut world, &keys[..1], 62, false);
    assert_eq!(world.received(keys[0]), ["HISTORY_PAGE [50, 60, 61] after 49 messages in 49..61, more"]);
    history(&mut world, &keys[..1], 61, false);
    history(&mut world, &keys[1..2], 0, true);
    assert_eq!(asked(&mut world).0, ["HISTORY"; 2]);
}

#[test]
fn sessions_ask_for_their_own_messages_if_the_shared_page_has_too_few() {
    let (mut world, keys) = open_messages(8, &[]);
    assert_eq!(asked(&mut world).0, ["HISTORY"; 8]);
    let deletion = world.router.event(1, EventKind::DELETE, Bytes::new(), None);
    world.router_says(NODE, deletion);
    history(&mut world, &keys[..1], 0, false);
    fetch_after(&mut world, keys[1], 11, 50);
    assert_eq!(asked(&mut world).0, ["HISTORY", "SHARE_PAGE"], "only FETCH tries again at once");
}

/// SPEC W-HIST-1, W-LIM-2.
#[test]
fn a_page_of_messages_that_exceeds_the_frame_limit_keeps_the_events_at_its_position() {
    for (position, is_forward, wanted) in [
        (3, false, "HISTORY_PAGE [2] after 1 messages in 1..2, more"),
        (0, true, "HISTORY_PAGE [1] after 0 messages in 0..1, more"),
    ] {
        let (mut world, keys) = crowd(&["alice"]);
        history(&mut world, &keys, position, is_forward);
        let id = world.requests()[0].1.id;
        let events = [1, 2].map(|seq| Event { body: vec![0; 40_000].into(), ..message(seq) }).to_vec();
        let page = HistoryPage {
            channel: channel(1),
            more: false,
            head: Seq(3),
            after: Seq(0),
            last: Seq(2),
            messages: 0,
            events,
            changes: Vec::new(),
        };
        world.reply(NODE, id, Ok(page.into()));
        assert_eq!(world.received(keys[0]), [wanted]);
    }
}
