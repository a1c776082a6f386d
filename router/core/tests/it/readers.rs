//! How far the members of a channel have read, for the others (SPEC §11, SEEN_BY).

use std::collections::BTreeMap;

use throng_router_core::limits::READERS_REPEAT;
use throng_wire::frame::{
    ChannelClass, Create, Done, HideReads, Join, Leave, Mark, MemberProgress, MembersPage, Progress, Read,
    Readers, SetListed,
};
use throng_wire::ids::*;
use throng_wire::limits::READERS_MAX;
use throng_wire::link::*;

use crate::harness::{channel, user};
use crate::world::*;

/// Returns the marks that a node has sent since the last call: the newest events that each member has read and
/// received.
fn progress(world: &mut World, node: u64) -> Vec<(u32, u64, u64)> {
    let mut marks = BTreeMap::new();
    for (_, message) in std::mem::take(&mut world.node(node).heard) {
        if let ToGateway::SeenBy { marks: some, .. } = message {
            marks.extend(some.into_iter().map(|(_, (member, new))| (member.0, (new.read.0, new.received.0))));
        }
    }
    marks.into_iter().map(|(member, (read, received))| (member, read, received)).collect()
}

/// Like [`progress`], with the newest events that were read.
fn marks(world: &mut World, node: u64) -> Vec<(u32, u64)> {
    progress(world, node).into_iter().map(|(member, read, _)| (member, read)).collect()
}

fn read(world: &mut World, n: u8, channel: ChannelId, seq: u64, messages: u64) {
    let op = Op::Read(Read { channel, mark: Mark { seq: Seq(seq), messages }, is_arrival: false });
    assert_eq!(world.call(user(n), op), Ok(Answer::Done(Done)));
}

fn receive(world: &mut World, n: u8, channel: ChannelId, seq: u64) {
    let op = Op::Read(Read { channel, mark: Mark { seq: Seq(seq), messages: 0 }, is_arrival: true });
    assert_eq!(world.call(user(n), op), Ok(Answer::Done(Done)));
}

/// A group of users 1 to 3 whose inboxes have it.
fn settled(nodes: u64) -> World {
    let mut world = World::new(nodes, 4);
    world.group(channel(1), &[1, 2, 3]);
    world.publish(channel(1), user(1), 1, "x").expect("a member");
    world.pass_ms(2_000);
    world
}

/// SPEC W-SEEN-1.
#[test]
fn subscribers_see_how_far_each_member_has_read() {
    let mut world = settled(1);
    read(&mut world, 2, channel(1), 4, 1);
    world.pass_ms(3_000);
    assert_eq!(marks(&mut world, 1), [], "no gateway has subscribers");
    world.call(user(1), subscribe(channel(1), 0)).expect("a member");
    world.pass_ms(1_000);
    assert_eq!(marks(&mut world, 1), [(1, 1), (2, 4), (3, 3)], "everyone has read the own JOINED event");
    read(&mut world, 3, channel(1), 4, 1);
    world.pass_ms(2_000);
    assert_eq!(marks(&mut world, 1), [(3, 4)]);
    world.call(user(1), Op::Leave(Leave { channel: channel(1), user: user(3) })).expect("the owner removes");
    read(&mut world, 3, channel(1), 5, 1);
    world.pass_ms(2_000);
    assert_eq!(marks(&mut world, 1), [], "a former member");
}

/// SPEC W-READ-7, W-SEEN-1.
#[test]
fn subscribers_see_what_has_arrived_before_it_is_read() {
    let mut world = settled(3);
    world.call(user(1), subscribe(channel(1), 0)).expect("a member");
    let node = world.leader(world.shard_of(&channel(1)));
    world.pass_ms(2_000);
    progress(&mut world, node);
    receive(&mut world, 2, channel(1), 4);
    world.pass_ms(3_000);
    assert_eq!(progress(&mut world, node), [(2, 2, 4)]);
    receive(&mut world, 2, channel(1), 3);
    world.pass_ms(3_000);
    assert_eq!(progress(&mut world, node), [], "marks never fall");
    read(&mut world, 2, channel(1), 4, 1);
    world.pass_ms(3_000);
    assert_eq!(progress(&mut world, node), [(2, 4, 4)]);
}

/// The second tick must not disappear when servers fail.
#[test]
fn what_has_arrived_survives_a_change_of_leader() {
    let mut world = settled(3);
    receive(&mut world, 2, channel(1), 4);
    world.pass_ms(2_000);
    let shard = ShardId::of_user(&user(2), 4);
    let old = world.leader(shard);
    world.cut_off.insert(NodeId(old));
    assert_ne!(world.leader(shard), old);
    let reader = Op::MemberProgress(MemberProgress { user: user(2), channel: channel(1) });
    let progress = Progress { read: Seq(2), received: Seq(4) };
    assert_eq!(world.call(user(1), reader), Ok(Answer::Progress(progress)));
}

/// Repeated reports cost one entry, and those of a user who reads at once cost none.
#[test]
fn what_is_read_soon_is_not_stored_as_arrived() {
    let mut world = settled(1);
    let shard = ShardId::of_user(&user(2), 4);
    for (id, is_read_soon) in [(2, false), (3, true)] {
        let sent = world.publish(channel(1), user(1), id, "y").expect("a member");
        world.pass_ms(2_000);
        let before = world.node(1).router.machines().applied(shard).index;
        (0..9).for_each(|_| receive(&mut world, 2, channel(1), sent));
        if is_read_soon {
            read(&mut world, 2, channel(1), sent, id);
        }
        world.pass_ms(2_000);
        let entries = world.node(1).router.machines().applied(shard).index - before;
        assert_eq!(entries, 1, "is_read_soon: {is_read_soon}");
    }
}

/// For requests over HTTP, which subscribe to nothing.
#[test]
fn the_mark_of_a_member_can_be_read() {
    let mut world = settled(1);
    read(&mut world, 2, channel(1), 4, 1);
    let reader = |n| Op::MemberProgress(MemberProgress { user: user(n), channel: channel(1) });
    let progress = Progress { read: Seq(4), received: Seq(4) };
    assert_eq!(world.call(user(1), reader(2)), Ok(Answer::Progress(progress)));
    assert_eq!(world.call(user(1), reader(9)), Ok(Answer::Progress(Progress::default())));
}

/// The shards ask again until there is an answer, whoever leads them.
#[test]
fn marks_survive_a_change_of_leader() {
    let mut world = settled(3);
    read(&mut world, 2, channel(1), 4, 1);
    let shard = world.shard_of(&channel(1));
    let old = world.leader(shard);
    world.cut_off.insert(NodeId(old));
    let new = world.leader(shard);
    assert_ne!(new, old);
    marks(&mut world, new);
    world.call(user(1), subscribe(channel(1), 0)).expect("a member");
    let mut known = BTreeMap::new();
    for _ in 0..60 {
        world.pass(READERS_REPEAT);
        known.extend(marks(&mut world, new));
        if known.len() >= 3 {
            break;
        }
    }
    assert_eq!(known.into_iter().collect::<Vec<_>>(), [(1, 1), (2, 4), (3, 3)]);
}

/// SPEC W-SEEN-5.
#[test]
fn members_may_hide_what_they_read_but_not_what_arrives() {
    let mut world = settled(1);
    let hide = |world: &mut World, is_hidden| world.call(user(2), Op::HideReads(HideReads { is_hidden }));
    assert_eq!(hide(&mut world, true), Ok(Answer::Done(Done)));
    world.call(user(1), subscribe(channel(1), 0)).expect("a member");
    world.pass_ms(2_000);
    assert_eq!(progress(&mut world, 1), [(1, 1, 1), (2, 0, 2), (3, 3, 3)]);
    read(&mut world, 2, channel(1), 4, 1);
    world.pass_ms(2_000);
    assert_eq!(progress(&mut world, 1), [(2, 0, 4)]);
    world.restart(NodeId(1));
    let reader = Op::MemberProgress(MemberProgress { user: user(2), channel: channel(1) });
    let hidden = Progress { read: Seq(0), received: Seq(4) };
    assert_eq!(world.call(user(1), reader.clone()), Ok(Answer::Progress(hidden)));
    assert_eq!(hide(&mut world, false), Ok(Answer::Done(Done)));
    let shown = Progress { read: Seq(4), received: Seq(4) };
    assert_eq!(world.call(user(1), reader), Ok(Answer::Progress(shown)));
}

/// SPEC W-SEEN-2.
#[test]
fn large_and_open_channels_do_not_show_readers() {
    let mut world = World::new(1, 4);
    let members = |count: usize| (2..=count as u128).map(|n| UserId(n.to_be_bytes())).collect();
    for (n, class, count, is_shown) in [
        (1, ChannelClass::Group, READERS_MAX, true),
        (2, ChannelClass::Group, READERS_MAX + 1, false),
        (3, ChannelClass::Open, 3, false),
    ] {
        let create = Op::Create(Create { channel: channel(n), class, members: members(count) });
        world.call(user(1), create).expect("a new channel");
        world.pass_ms(1_000);
        world.call(user(1), subscribe(channel(n), 0)).expect("a member");
        world.pass_ms(2_000);
        assert_eq!(marks(&mut world, 1).len(), if is_shown { count } else { 0 }, "{class:?} {count}");
        read(&mut world, 1, channel(n), count as u64, 0);
        world.pass_ms(2_000);
        assert_eq!(marks(&mut world, 1).len(), usize::from(is_shown), "{class:?} {count}");
    }
}

/// SPEC W-CON-6.
#[test]
fn invitations_do_not_switch_marks_off() {
    let mut world = World::new(1, 4);
    world.group(channel(1), &[1, 2]);
    world.needs_consent = true;
    for n in 1..=READERS_MAX as u128 {
        let invite = Op::Join(Join { channel: channel(1), user: UserId(n.to_be_bytes()) });
        world.call(user(2), invite).expect("room");
    }
    let listed = world.call(user(1), Op::Readers(Readers { channel: channel(1) }));
    let Ok(Answer::MembersPage(MembersPage { members, .. })) = listed else { panic!("{listed:?}") };
    assert!(members.iter().map(|member| member.user).eq([user(1), user(2)]));
    world.call(user(2), Op::Leave(Leave { channel: channel(1), user: user(2) })).expect("a member");
    for other in [2, 3] {
        let refused = world.call(user(other), Op::Readers(Readers { channel: channel(1) }));
        assert_eq!(refused.map_err(|refusal| refusal.code), Err(throng_wire::Code::NOT_FOUND));
    }
}

/// SPEC W-BLK-1.
#[test]
fn a_blocked_user_sees_no_marks_in_the_direct_chat() {
    let mut world = World::new(1, 4);
    let direct = ChannelId::direct(user(1), user(2));
    let class = ChannelClass::Direct;
    world.call(user(1), Op::Create(Create { channel: direct, class, members: vec![user(2)] })).expect("new");
    world.block(user(1), user(2), true);
    world.pass_ms(1_000);
    world.call(user(2), subscribe(direct, 0)).expect("a member");
    read(&mut world, 1, direct, 2, 0);
    world.pass_ms(2_000);
    assert_eq!(marks(&mut world, 1).len(), 0);
    let listed = world.call(user(2), Op::Readers(Readers { channel: direct }));
    assert!(matches!(listed, Ok(Answer::MembersPage(MembersPage { members, .. })) if members.is_empty()));
}

/// SPEC W-BLK-4.
#[test]
fn a_blocked_user_cannot_ask_for_marks_in_a_common_group() {
    let mut world = World::new(1, 4);
    world.group(channel(1), &[1, 2, 3]);
    world.pass_ms(1_000);
    read(&mut world, 1, channel(1), 3, 0);
    let block = Op::SetListed(SetListed { list: PeopleList::Blocked, user: user(2), is_listed: true });
    world.call(user(1), block).expect("stored");
    let mut mark = |viewer| match world
        .call(user(viewer), Op::MemberProgress(MemberProgress { user: user(1), channel: channel(1) }))
    {
        Ok(Answer::Progress(progress)) => progress.received.0,
        other => panic!("{other:?}"),
    };
    assert_eq!((mark(2), mark(3)), (0, 3));
}
