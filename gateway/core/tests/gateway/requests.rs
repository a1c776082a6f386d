//! Every request reaches its shard and is answered.

use std::time::Duration;

use throng_gateway_core::{GatewayConfig, Transport};
use throng_wire::frame::{
    Channel, ChannelClass, Configure, Create, Describe, Fetch, Frame, Freshness, Inbox, Join, Leave, Measure,
    MemberList, Members, MembersPage, Moderate, Open, Page, Published, Registered, ResetChannel, ResetInbox,
    Role, Settings, Sync, Synced,
};
use throng_wire::link::{Answer, Op, Refusal, ToGateway};
use throng_wire::{
    Attributes, ChannelId, Code, Epoch, EventChange, MemberNo, NodeId, ReactionCount, RequestId, Seq,
    ServerTs, Setting, ShardId, UserId, UserSeq, varint,
};

use crate::harness::{NODE, OTHER, SHARDS, World, channel, publish, read, user};

fn fetch_op(n: u8, freshness: Freshness) -> Op {
    Fetch { channel: channel(n), after: Seq(0), epoch: Epoch(1), limit: 200, freshness, is_current: false }
        .into()
}

fn fetch(request: u64, n: u8) -> Frame<'static> {
    Frame::Request(RequestId(request), fetch_op(n, Freshness::Linearizable))
}

fn refusal(code: Code, leader: Option<NodeId>) -> Refusal {
    Refusal { code, retry_after_ms: 0, leader, limit: None, cause: None }
}

/// Sends a request of alice and answers it. Returns what her shard has got, and what she gets.
fn exchange(op: impl Into<Op>, answer: impl Into<Answer>) -> (Op, String) {
    let mut world = World::new();
    let key = world.login("alice");
    world.is_answering = false;
    world.send(key, Frame::Request(RequestId(1), op.into()));
    let [(NODE, request)] = &world.requests()[..] else { panic!("one request") };
    assert_eq!(request.user, user("alice"));
    world.reply(NODE, request.id, Ok(answer.into()));
    assert_eq!(world.gateway.pending_count(), 0);
    (request.op.clone(), world.received(key).join(", "))
}

#[test]
fn every_request_becomes_its_operation_and_every_answer_its_frame() {
    let bob = user("bob");
    let channel = channel(1);
    let class = ChannelClass::Group;
    let name = Setting::write_all(&[Setting::Name("x".into())]).expect("short");
    let head = Seq(9);
    let member = MemberNo(7);
    let epoch = Epoch(1);
    let state = || Answer::from(Channel { channel, class, head, member });
    let role = Role::Admin;
    let until = ServerTs(0);
    let settings = name.clone();
    let sync = Sync { after: UserSeq(3), epoch, limit: 50, newest: false };
    let cases: [(Op, Answer, &str); 9] = [
        (Create { channel, class, members: vec![bob] }.into(), state(), "CHANNEL 1 Group member 7"),
        (Leave { channel, user: bob }.into(), state(), "CHANNEL 1 Group member 7"),
        (Configure { channel, changes: name }.into(), state(), "CHANNEL 1 Group member 7"),
        (
            Moderate { channel, user: bob, measure: Measure::Ban(ServerTs(5)) }.into(),
            state(),
            "CHANNEL 1 Group member 7",
        ),
        (
            Members { channel, after: MemberNo(0), limit: 10, list: MemberList::Banned }.into(),
            MembersPage { channel, more: false, members: vec![] }.into(),
            "MEMBERS_PAGE 1 of 0",
        ),
        (
            Describe { channel }.into(),
            Settings { channel, class, head, member, role, until, settings }.into(),
            "SETTINGS 1 at 9 for Admin",
        ),
        (
            fetch_op(1, Freshness::Linearizable),
            ResetChannel { channel, epoch, floor: Seq(5), head }.into(),
            "RESET 1 of channel 1 to 5..9",
        ),
        (sync.into(), Synced { cursor: UserSeq(8), more: false, entries: vec![] }.into(), "SYNCED 1 to 8"),
        (sync.into(), ResetInbox { epoch: Epoch(2), user_seq: UserSeq(8) }.into(), "RESET 1 of inbox to 8"),
    ];
    for (op, answer, shown) in cases {
        assert_eq!(exchange(op.clone(), answer), (op, shown.into()));
    }
}

#[test]
fn the_gateway_completes_requests_that_depend_on_their_sender() {
    let alice = user("alice");
    let bob = user("bob");
    let channel = channel(1);
    let class = ChannelClass::Direct;
    let state = Channel { channel, class, head: Seq(1), member: MemberNo(1) };
    for (peer, members) in [(bob, vec![bob]), (alice, vec![])] {
        let create = Create { channel: ChannelId::direct(alice, peer), class, members };
        assert_eq!(
            exchange(Open { peer, is_encrypted: false }, state),
            (create.into(), "CHANNEL 1 Direct member 1".into())
        );
    }
    assert_eq!(exchange(Join { channel, user: UserId::NIL }, state).0, Join { channel, user: alice }.into());
    // SPEC W-SYNC-4
    let newest = Sync { after: UserSeq(3), epoch: Epoch(1), limit: 50, newest: true };
    let inbox = Inbox { before: UserSeq(varint::MAX), limit: 50 };
    let page = Synced { cursor: UserSeq(8), more: true, entries: vec![] };
    assert_eq!(exchange(newest, page), (inbox.into(), "SYNCED 1 to 0".into()));
}

#[test]
fn create_of_a_direct_channel_is_unsupported() {
    let mut world = World::new();
    let key = world.login("alice");
    let create = Create { channel: channel(1), class: ChannelClass::Direct, members: vec![user("bob")] };
    world.send(key, Frame::Request(RequestId(4), create.into())); // SPEC W-CH-2
    assert_eq!(world.received(key), ["ERROR UNSUPPORTED for 4"]);
}

#[test]
fn create_with_an_id_reserved_for_direct_channels_is_refused() {
    let mut world = World::new();
    let key = world.login("mallory");
    world.is_answering = false;
    let channel = ChannelId::direct(user("alice"), user("bob"));
    for class in [ChannelClass::Group, ChannelClass::Open] {
        let create = Create { channel, class, members: vec![] };
        world.send(key, Frame::Request(RequestId(4), create.into())); // SPEC W-CH-6
        assert_eq!(world.received(key), ["ERROR LIMIT for 4"]);
    }
    assert!(world.requests().is_empty(), "no router was asked");
}

#[test]
fn an_answer_that_does_not_fit_its_request_is_an_internal_error() {
    let mut world = World::new();
    let key = world.login("alice");
    world.is_answering = false;
    world.send_all(key, &[fetch(1, 1), publish(1, 2, "x")]);
    for (_, request) in world.requests() {
        world.reply(
            NODE,
            request.id,
            Ok(Answer::Registered(Registered { user_seq: UserSeq(1), hides_reads: false })),
        );
        world.reply(
            NODE,
            request.id,
            Ok(Answer::Registered(Registered { user_seq: UserSeq(1), hides_reads: false })),
        ); // the second answer is ignored
    }
    assert_eq!(world.received(key), ["ERROR INTERNAL for 1", "ERROR INTERNAL for send 2"]);
    world.reply(NODE, 999, Err(refusal(Code::BUSY, None)));
}

#[test]
fn requests_go_to_the_leader_of_their_shard() {
    let mut world = World::new();
    world.gateway.handle_router_up(world.now, OTHER);
    let shard = ShardId::of_channel(&channel(1), SHARDS);
    world.router_says(OTHER, ToGateway::Leads { shards: vec![(shard, Some(OTHER), 2)] });
    let key = world.login("alice");
    world.is_answering = false;
    world.send(key, publish(1, 1, "x"));
    assert_eq!(world.requests()[0].0, OTHER);
    let elsewhere = (2..99).find(|n| ShardId::of_channel(&channel(*n), SHARDS) != shard).expect("spread");
    world.send(key, publish(elsewhere, 2, "x"));
    assert_eq!(world.requests()[0].0, NODE);
}

#[test]
fn a_refusal_that_names_the_leader_is_followed_three_times() {
    let mut world = World::new();
    world.gateway.handle_router_up(world.now, OTHER);
    let key = world.login("alice");
    world.is_answering = false;
    world.send(key, publish(1, 1, "x"));
    let mut at = NODE;
    for _ in 0..4 {
        let [(node, request)] = &world.requests()[..] else { panic!("one request") };
        assert_eq!(*node, at);
        assert_eq!(world.received(key), [""; 0]);
        let next = if at == NODE { OTHER } else { NODE };
        world.reply(at, request.id, Err(refusal(Code::UNAVAILABLE, Some(next))));
        at = next;
    }
    assert_eq!(world.received(key), ["ERROR UNAVAILABLE for send 1"]);
    assert_eq!((world.gateway.counters().rerouted, world.gateway.pending_count()), (3, 0));

    // These cannot be followed: a node without a link, the node itself, and no leader at all.
    for leader in [Some(NodeId(9)), Some(NODE), None] {
        world.send(key, publish(1, 1, "x"));
        let (_, request) = world.requests().remove(0);
        world.reply(NODE, request.id, Err(refusal(Code::UNAVAILABLE, leader)));
        assert_eq!(world.received(key), ["ERROR UNAVAILABLE for send 1"]);
    }
}

#[test]
fn without_a_leader_or_link_requests_are_refused_at_once() {
    let mut world = World::new();
    let key = world.login("alice");
    world.gateway.handle_router_down(world.now, NODE);
    world.send_all(key, &[publish(1, 1, "x"), fetch(2, 1)]);
    assert_eq!(world.received(key), ["ERROR UNAVAILABLE for send 1", "ERROR UNAVAILABLE for 2"]);
    world.subscribe(key, 3, 1);
    assert_eq!(world.received(key), ["ERROR UNAVAILABLE for 3"]);
    assert_eq!(world.gateway.channel_count(), 0);
}

#[test]
fn a_broken_link_fails_all_requests_in_flight() {
    let mut world = World::new();
    let alice = world.login("alice");
    let bob = world.login("bob");
    world.is_answering = false;
    world.send_all(alice, &[publish(1, 1, "x"), fetch(2, 1)]);
    world.send(bob, publish(2, 1, "x"));
    world.gateway.handle_router_down(world.now, NODE);
    world.pump();
    assert_eq!(world.received(alice), ["ERROR UNAVAILABLE for send 1", "ERROR UNAVAILABLE for 2"]);
    assert_eq!(world.received(bob), ["ERROR UNAVAILABLE for send 1"]);
    assert_eq!(world.gateway.pending_count(), 0);
    // Messages left over from the broken link are ignored.
    world.reply(NODE, 2, Ok(Answer::Published(Published { seq: Seq(1), ts: ServerTs(1), duplicate: false })));
    assert_eq!(world.received(alice), [""; 0]);
}

#[test]
fn answers_from_other_nodes_are_ignored() {
    let mut world = World::new();
    world.gateway.handle_router_up(world.now, OTHER);
    let key = world.login("alice");
    world.is_answering = false;
    world.send(key, publish(1, 1, "x"));
    let (_, request) = world.requests().remove(0);
    let published = || Ok(Answer::Published(Published { seq: Seq(1), ts: ServerTs(1), duplicate: false }));
    world.reply(OTHER, request.id, published());
    assert_eq!(world.received(key), [""; 0]);
    world.reply(NODE, request.id, published());
    assert_eq!(world.received(key), ["ACK 1 is 1"]);
}

#[test]
fn requests_on_a_hung_link_fail_after_ten_seconds() {
    let mut world = World::new();
    let key = world.login("alice");
    world.is_answering = false;
    world.send(key, publish(1, 1, "x"));
    world.pass_alive(key, Duration::from_millis(9_900));
    assert_eq!(world.received(key), [""; 0]);
    world.pass(Duration::from_millis(400));
    assert_eq!(world.received(key), ["ERROR UNAVAILABLE for send 1"]);
}

#[test]
fn sixty_four_requests_may_be_open_and_the_next_is_busy() {
    let mut world = World::new();
    let key = world.login("alice");
    world.is_answering = false;
    for id in 1..=65 {
        world.send(key, fetch(id, 1)); // SPEC W-LIM-3
    }
    assert_eq!(world.received(key), ["ERROR BUSY for 65"]);
    // Requests are sent only while there is space for their pages. The others follow as the client reads.
    let mut answered = 0;
    loop {
        let requests = world.requests();
        if requests.is_empty() {
            break;
        }
        assert!(requests.len() <= 5, "five pages of 68 KiB in 320 KiB");
        for (node, request) in requests {
            answered += 1;
            world.reply(
                node,
                request.id,
                Ok(Answer::Page(Page {
                    channel: channel(1),
                    messages: 0,
                    head: Seq(0),
                    events: vec![],
                    changes: vec![],
                })),
            );
        }
    }
    assert_eq!(answered, 64);
    let received = world.received(key);
    assert_eq!((received.len(), received[63].as_str()), (64, "PAGE 64 of 0 events to 0"));
    world.send(key, fetch(66, 1));
    assert_eq!(world.requests().len(), 1);
}

#[test]
fn a_page_is_cut_at_the_frame_limit() {
    let mut world = World::new();
    let key = world.login("alice");
    world.is_answering = false;
    let events = (1..=10).map(|seq| throng_wire::Event {
        seq: Seq(seq),
        kind: throng_wire::EventKind::MESSAGE,
        sender: MemberNo(1),
        ts: ServerTs(1),
        origin: None,
        attributes: Attributes::NONE,
        body: vec![b'x'; 10_000].into(),
    });
    let reactions: Vec<_> = (10..42)
        .map(|n| ReactionCount { emoji: n.to_string().repeat(32).into(), count: 1, is_own: false })
        .collect();
    let change = |seq| EventChange { seq: Seq(seq), reactions: reactions.clone(), ..EventChange::default() };
    let changed = (1..=10).map(change).collect();
    // SPEC W-LIM-2, W-FETCH-8: changes take space, too, and a page has only those of its events.
    for (changes, shown) in [(vec![], "PAGE 1 of 6 events to 10"), (changed, "PAGE 1 of 5 events to 10")] {
        world.send(key, fetch(1, 1));
        let (_, request) = world.requests().remove(0);
        let events = events.clone().collect();
        world.reply(
            NODE,
            request.id,
            Ok(Answer::Page(Page { channel: channel(1), messages: 0, head: Seq(10), events, changes })),
        );
        assert_eq!(world.received(key), [shown]);
    }
}

#[test]
fn answers_for_ended_sessions_are_dropped() {
    let mut world = World::new();
    let key = world.login("alice");
    world.is_answering = false;
    world.subscribe(key, 1, 1);
    world.send(key, publish(1, 1, "x"));
    world.disconnect(key);
    let next = world.connect(Transport::Stream);
    world.log_in(next, "bob");
    assert_eq!(next.index, key.index, "the place is used again");
    world.router.add(1, &["alice", "bob"]);
    world.answer_all();
    assert_eq!(world.received(next), ["WELCOME throng"]);
    assert_eq!((world.gateway.pending_count(), world.gateway.channel_count()), (0, 0));
    assert!(world.router.subscribed.is_empty(), "no subscriber is left, so the gateway unsubscribed");
}

#[test]
fn reads_that_any_replica_may_answer_stay_local_and_others_go_to_the_leader() {
    let mut world =
        World::with(GatewayConfig { shards: SHARDS, home: Some(OTHER), ..GatewayConfig::default() });
    let key = world.login("alice");
    world.is_answering = false;
    let read = |request, freshness| Frame::Request(RequestId(request), fetch_op(1, freshness));
    let free = [Freshness::Stale, Freshness::AtLeast(Seq(1))];
    let place = |world: &mut World, request, freshness| {
        world.send(key, read(request, freshness));
        world.asked().into_iter().map(|(node, _)| node).collect::<Vec<_>>()
    };
    // Without a link to the home node, reads go to the leader.
    assert_eq!(place(&mut world, 1, Freshness::Stale), [NODE]);
    world.gateway.handle_router_up(world.now, OTHER);
    world.asked();
    for (request, freshness) in (2..).zip(free) {
        assert_eq!(place(&mut world, request, freshness), [OTHER]);
    }
    assert_eq!(place(&mut world, 4, Freshness::Linearizable), [NODE]);
}

#[test]
fn a_read_goes_to_the_leader_if_the_local_replica_is_cut_off() {
    let mut world =
        World::with(GatewayConfig { shards: SHARDS, home: Some(OTHER), ..GatewayConfig::default() });
    let key = world.login("alice");
    world.gateway.handle_router_up(world.now, OTHER);
    world.is_answering = false;
    world.asked();
    world.send(key, Frame::Request(RequestId(1), fetch_op(1, Freshness::AtLeast(Seq(1)))));
    let [(OTHER, request)] = &world.requests()[..] else { panic!("one request to the local replica") };
    world.reply(OTHER, request.id, Err(Refusal::new(Code::UNAVAILABLE, 50)));
    assert!(matches!(world.requests()[..], [(NODE, _)]) && world.received(key).is_empty());

    assert!(!world.gateway.is_cut_off());
    world.gateway.handle_router_down(world.now, NODE);
    assert!(world.gateway.is_cut_off());
}

#[test]
fn a_read_mark_reaches_all_sessions_of_the_user_without_an_answer() {
    // SPEC W-READ-2
    let mut world = World::new();
    let laptop = world.login("alice");
    let phone = world.login("alice");
    let bob = world.login("bob");
    world.send(laptop, read(1, 7));
    for alice in [laptop, phone] {
        assert_eq!(world.received(alice), ["READ_UPDATE 1.7"]);
    }
    assert_eq!((world.received(bob), world.gateway.pending_count()), (vec![], 0));
}

#[test]
fn a_read_mark_that_cannot_be_stored_causes_no_error() {
    // SPEC W-READ-4: the client repeats it.
    let mut world = World::new();
    let alice = world.login("alice");
    world.is_answering = false;
    world.send(alice, read(1, 7));
    let [(NODE, request)] = &world.requests()[..] else { panic!("one request") };
    world.reply(NODE, request.id, Err(Refusal::new(Code::BUSY, 50)));
    assert_eq!((world.received(alice), world.gateway.pending_count()), (vec![], 0));
}
