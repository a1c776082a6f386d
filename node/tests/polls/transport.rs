//! The poll transport (SPEC §18).

use serde_json::json;
use throng_wire::frame::{
    Answer, ErrorScope, Freshness, History, Lagged, Mark, Ping, Pong, Presence, PresenceStatus, Publish,
    Read, Sync, Typing, Unsubscribe,
};
use throng_wire::{
    Attempt, AttributesRef, ChannelId, ClientMsgId, Code, Epoch, EventKind, Frame, RequestId, Seq, UserSeq,
};

use super::client::{Adapter, Frames, Pending};
use super::{id_of, mint, say, start, three_gateways, wait_for_polls};
use crate::channels::Person;
use crate::channels::history::busy_chat;
use crate::rig::wait;

fn publish(channel: ChannelId, id: u64, body: &[u8]) -> Frame<'_> {
    let client_msg_id = ClientMsgId(id);
    let kind = EventKind::MESSAGE;
    let attributes = AttributesRef::default();
    Frame::Publish(Publish {
        channel,
        client_msg_id,
        attempt: Attempt::first(client_msg_id),
        kind,
        attributes,
        body,
    })
}

#[track_caller]
fn close_code(answer: &Frames) -> Code {
    match &answer.all()[..] {
        [Frame::Close(close)] => close.code,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_chat_works_when_every_request_lands_on_another_gateway() {
    // SPEC W-POLL-3, W-POLL-4, W-POLL-5, W-POLL-8.
    let dir = tempfile::tempdir().expect("a directory");
    let nodes = three_gateways(dir.path());
    let [a, b, c] = nodes.each_ref().map(|node| node.websocket());
    let [mut alice, mut bob, mut carol] =
        ["alice", "bob", "carol"].map(|name| Person::log_in(&nodes[0], name));
    let path = alice.open(&bob);
    let channel = id_of(&path);
    wait("bob's inbox has the chat", || (bob.get("/v1/channels")["channels"][0]["head"] == 2).then_some(()));
    let mut of_bob = Adapter::connect(&a, &bob.token);
    let head = of_bob.subscribe(&b, channel);
    let users = vec![alice.id.parse().expect("an id")];
    of_bob.poll(&c, &[Frame::Presence(Presence { request: RequestId(2), is_invisible: false, users })]);

    let mut of_alice = Adapter::connect(&b, &alice.token);
    of_bob.until(
        &a,
        |frame| matches!(frame, Frame::PresenceUpdate(it) if it.users[0].status == PresenceStatus::Online),
    );
    of_alice.subscribe(&a, channel);
    assert_eq!(of_alice.call(&c, &[Frame::Typing(Typing { channel, has_stopped: false })]).all(), []);
    of_bob.until(&b, |frame| matches!(frame, Frame::TypingUpdate(update) if update.members.len() == 1));
    let typing =
        Pending::get(&b, &bob.token, &format!("{path}/events?after=0&wait=1")).ok()["typing"].clone();
    assert_eq!(typing, json!([alice.id]));

    let sync = Sync { after: UserSeq(0), epoch: Epoch(1), limit: 10, newest: false };
    let ping = Frame::Ping(Ping { wants_answer: true, nonce: 7 });
    let answer =
        of_alice.call(&b, &[publish(channel, 1, b"hello"), Frame::Request(RequestId(99), sync.into()), ping]);
    let answers = answer.all();
    assert!(answers.len() == 3 && answers.contains(&Frame::Pong(Pong { nonce: 7 })), "{answers:?}");
    assert!(answers.iter().any(|frame| matches!(frame, Frame::Ack(ack) if ack.seq.0 == head + 1)));
    assert!(answers.iter().any(|frame| matches!(frame, Frame::Answer(RequestId(99), Answer::Synced(_)))));
    // The first response is lost.
    for adapter in [&mut of_bob.clone(), &mut of_bob] {
        adapter.until(&b, |frame| matches!(frame, Frame::Deliver(deliver) if deliver.body == b"hello"));
    }

    let mark = Mark { seq: Seq(head + 1), messages: 1 };
    of_bob.call(&a, &[Frame::Read(Read { channel, mark, is_arrival: false })]);
    of_bob.until(&c, |frame| matches!(frame, Frame::ReadUpdate(update) if update.entry.read == mark));
    of_alice.until(
        &c,
        |frame| matches!(frame, Frame::SeenBy(it) if it.marks.iter().any(|(_, it)| it.read == mark.seq)),
    );
    let other = carol.open(&bob);
    let news = Lagged::Channel { channel: id_of(&other), head: Seq(say(&mut carol, &other, "hi")) };
    of_bob.until(&a, |frame| *frame == Frame::Lagged(news));

    // Typing, marks and presence that the client has end no wait, on any gateway.
    wait("three polls in a row are empty", || {
        let mut poll = |address: &&String| of_bob.take(of_bob.begin(address, 1, &[])).0.is_empty();
        [&a, &b, &c].iter().all(&mut poll).then_some(())
    });
    of_bob.poll(&a, &[Frame::Unsubscribe(Unsubscribe { channel })]);
    let news = Lagged::Channel { channel, head: Seq(say(&mut alice, &path, "bye")) };
    of_bob.until(&b, |frame| {
        assert!(!matches!(frame, Frame::Deliver(_)));
        *frame == Frame::Lagged(news)
    });
}

#[test]
fn a_removed_member_gets_nothing_after_its_removal_whatever_its_cursors_are() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let [mut alice, bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let address = node.websocket();
    let (_, group) = alice.ask("POST", "/v1/channels", Some(&json!({"class": "group", "members": [bob.id]})));
    let path = format!("/v1/channels/{}", group["id"].as_str().expect("an id"));
    let mut adapter = Adapter::connect(&address, &bob.token);
    let head = adapter.subscribe(&address, id_of(&path));
    assert_eq!(alice.ask("DELETE", &format!("{path}/members/{}", bob.id), None).0, 200);
    let secrets = [(); 3].map(|()| say(&mut alice, &path, "secret"));
    // The second device has no session yet.
    let other = Adapter { token: Person::log_in(&node, "bob").token, ..adapter.clone() };
    for mut adapter in [adapter.clone(), adapter, other] {
        let mut announced = 0;
        wait("the removal is reported, and then nothing more", || {
            let answer = adapter.take(adapter.begin(&address, 1, &[]));
            for frame in answer.all() {
                match frame {
                    Frame::Deliver(deliver) => {
                        assert_eq!((deliver.kind, deliver.seq.0), (EventKind::LEFT, head + 1));
                        announced = announced.max(deliver.seq.0);
                    }
                    Frame::Lagged(Lagged::Channel { head, .. }) => announced = announced.max(head.0),
                    _ => {}
                }
            }
            (announced > 0 && answer.0.is_empty()).then_some(())
        });
        // A gateway that the shard refuses announces the event after the client's, without knowing the head.
        assert!((head + 1..=secrets[0]).contains(&announced), "{announced} after {head}");
    }
}

#[test]
fn a_bad_request_gets_a_close_and_leaves_the_session_of_its_token_alone() {
    // SPEC W-POLL-6.
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let [mut alice, bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let address = node.websocket();
    let path = alice.open(&bob);
    let channel = id_of(&path);
    let mut good = Adapter::connect(&address, &bob.token);
    good.subscribe(&address, channel);
    let waiting = good.begin(&address, 25, &[]);

    let thief = Adapter { token: alice.token.clone(), ..good.clone() };
    let garbled = Adapter { state: [good.state[0].clone(), vec![0xff]], ..good.clone() };
    let empty = Adapter { state: Default::default(), ..good.clone() };
    for mut adapter in [thief, garbled, empty] {
        assert_eq!(close_code(&adapter.poll(&address, &[])), Code::PROTOCOL);
    }
    assert_eq!(close_code(&good.clone().poll(&address, &[publish(channel, 1, b"x")])), Code::PROTOCOL);
    assert_eq!(
        close_code(&good.call(&address, &[Frame::Unsubscribe(Unsubscribe { channel })])),
        Code::PROTOCOL
    );
    assert_eq!(close_code(&good.call(&address, &vec![Frame::Pong(Pong { nonce: 0 }); 17])), Code::LIMIT);
    let raw = |body: &[u8]| Frames(Pending::send(&address, &bob.token, "POST /v1/call", "", body).finish().1);
    assert_eq!(close_code(&raw(b"not frames")), Code::PROTOCOL);
    assert_eq!(close_code(&raw(&[0xbf, 0xff, 0xff, 0xff])), Code::FRAME_TOO_LARGE);
    let unknown = raw(&[3, 0x3f, 0, 5]);
    assert!(
        matches!(&unknown.all()[..], [Frame::Error(error)] if error.scope == ErrorScope::Request(RequestId(5)))
    );
    assert_eq!(node.metric("throng_polls_refused_total").ok(), Some(8));
    assert_eq!(good.begin(&address, 31_536_000, &[]).json().0, 422);
    assert_eq!(Pending::send(&address, "forged", "POST /v1/poll", "", &[0, 0]).json().0, 401);

    say(&mut alice, &path, "still here");
    let is_delivered =
        |frame: &Frame<'_>| matches!(frame, Frame::Deliver(deliver) if deliver.body == b"still here");
    let answer = good.take(waiting);
    assert!(!answer.all().iter().any(|frame| matches!(frame, Frame::Close(_))));
    if !answer.all().iter().any(is_delivered) {
        good.until(&address, is_delivered);
    }
}

#[test]
fn a_poll_announces_the_expiry_of_its_token_once_and_a_drain_at_once() {
    // SPEC W-POLL-7.
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let address = node.websocket();
    let mut adapter = Adapter::connect(&address, &mint(&node.keys(), ("guest", 1), 0, 3_600));
    adapter.token = mint(&node.keys(), ("guest", 1), 3_550, 3_600);
    let answer = adapter.poll(&address, &[]);
    assert_eq!(answer.payloads().iter().map(|payload| payload[0]).collect::<Vec<_>>(), [0x49], "EXPIRING");
    let waiting = adapter.begin(&address, 25, &[]);
    wait_for_polls(&node, 1);
    assert_eq!(node.operate(&["drain"]).code, Some(0));
    assert_eq!(close_code(&adapter.take(waiting)), Code::GOING_AWAY);
}

#[test]
fn a_call_returns_a_page_of_messages() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let channel = id_of(&busy_chat(&mut alice, &mut bob));
    let freshness = Freshness::AtLeast(Seq(40));
    let history =
        History { channel, position: Seq(0), epoch: Epoch(1), limit: 1, freshness, is_forward: false };
    let address = node.websocket();
    let answer = Adapter::connect(&address, &alice.token)
        .call(&address, &[Frame::Request(RequestId(2), history.into())]);
    let [Frame::Answer(RequestId(2), Answer::HistoryPage(page))] = &answer.all()[..] else {
        panic!("{:?}", answer.all())
    };
    assert_eq!((&page.events[0].body[..], page.last), (&b"see you"[..], Seq(40)));
}
