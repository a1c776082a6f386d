//! Inbox updates between shards: what they cost in log entries, and late or large ones.

use throng_router_core::PeerMessage;
use throng_router_core::limits::OUTBOX_BATCH_ROWS;
use throng_wire::frame::{Register, SyncEntry, Synced};
use throng_wire::ids::*;
use throng_wire::link::*;
use throng_wire::peer::{InboxRow, RouterMessage};

use crate::harness::{channel, user};
use crate::inbox::row;
use crate::world::*;

/// One node with a group of users 1 and 2, and nothing left to do. The channel and both users have different shards.
fn scene() -> (World, ChannelId) {
    let mut world = World::new(1, 16);
    let users = [1, 2].map(|n| ShardId::of_user(&user(n), 16));
    assert_ne!(users[0], users[1]);
    let group =
        (1..100).map(channel).find(|id| !users.contains(&world.shard_of(id))).expect("there are others");
    world.group(group, &[1, 2]);
    world.pass_ms(3_000);
    (world, group)
}

fn entries(world: &mut World, shard: ShardId) -> u64 {
    world.node(1).router.machines().applied(shard).index
}

/// The heads of the hints that gateways have got since the last call.
fn hints(world: &mut World) -> Vec<u64> {
    let heard = core::mem::take(&mut world.node(1).heard).into_iter();
    heard
        .filter_map(
            |(_, message)| if let ToGateway::Hint { head, .. } = message { Some(head.0) } else { None },
        )
        .collect()
}

/// The row that SYNC lists last.
fn synced(world: &mut World, n: u8) -> SyncEntry {
    let Ok(Answer::Synced(Synced { entries, .. })) = world.call(user(n), sync(0)) else { panic!("no inbox") };
    *entries.last().expect("the user has a chat")
}

#[test]
fn a_confirmation_shares_the_next_entry_and_does_not_delay_the_next_update() {
    let (mut world, group) = scene();
    let shard = world.shard_of(&group);
    let before = entries(&mut world, shard);
    for id in 1..=5 {
        world.publish(group, user(1), id, "x").expect("a member");
        world.pass_ms(150);
        assert_eq!((synced(&mut world, 1).unread(), synced(&mut world, 2).unread()), (0, id));
    }
    assert_eq!(entries(&mut world, shard) - before, 5);
    world.pass_ms(5_000);
    assert_eq!(entries(&mut world, shard) - before, 6, "the last confirmations share one entry");
    let dest = ShardId::of_user(&user(2), 16);
    assert_eq!(world.node(1).router.machines().unsent(shard, dest), Ok(None));
}

#[test]
fn sessions_hear_of_each_message_at_once_and_the_row_moves_once_a_second() {
    let (mut world, group) = scene();
    let register = Register { session: SessionRef(1), is_invisible: false, issued_s: 0 };
    world.call(user(2), Op::Register(register)).expect("registered");
    world.pass_ms(3_000);
    let shard = ShardId::of_user(&user(2), 16);
    let before = entries(&mut world, shard);
    let head = synced(&mut world, 2).head.0;
    hints(&mut world);
    for id in 1..=6 {
        world.publish(group, user(1), id, "x").expect("a member");
        world.pass_ms(120);
        assert_eq!(hints(&mut world), [head + id]);
    }
    assert_eq!(entries(&mut world, shard) - before, 1, "the first message after a pause does not wait");
    world.pass_ms(400);
    assert_eq!(entries(&mut world, shard) - before, 2);
    assert_eq!(hints(&mut world), [0; 0], "no hint is repeated");
    assert_eq!(synced(&mut world, 2).unread(), 6);
    assert_eq!(entries(&mut world, shard) - before, 2, "a SYNC without news needs no entry");
}

#[test]
fn rows_that_wait_keep_the_order_of_the_chats() {
    let (mut world, group) = scene();
    let others = [101, 102].map(channel);
    for other in others {
        world.group(other, &[1, 2]);
    }
    world.pass_ms(3_000);
    for (id, channel) in (1..).zip([group, others[1], others[0], group]) {
        world.publish(channel, user(1), id, "x").expect("a member");
        world.pass_ms(120);
    }
    let Ok(Answer::Synced(synced)) = world.call(user(2), sync(0)) else { panic!("no inbox") };
    let order: Vec<_> = synced.entries.iter().map(|entry| (entry.channel, entry.unread())).collect();
    assert_eq!(order, [(others[1], 1), (others[0], 1), (group, 2)]);
}

/// An update of a former leader can arrive after those of its successor.
#[test]
fn a_late_update_does_not_replace_a_newer_row_that_waits() {
    for is_online in [false, true] {
        let (mut world, group) = scene();
        if is_online {
            let register = Register { session: SessionRef(1), is_invisible: false, issued_s: 0 };
            world.call(user(2), Op::Register(register)).expect("registered");
            world.pass_ms(3_000);
        }
        // The first message is stored at once, and the others wait for the tick.
        let heads = [1, 2, 3].map(|id| {
            let head = world.publish(group, user(1), id, "x").expect("a member");
            world.pass_ms(120);
            head
        });
        hints(&mut world);
        let late = RouterMessage::InboxUpdate {
            from_shard: world.shard_of(&group),
            to_shard: ShardId::of_user(&user(2), 16),
            batch: 0,
            rows: vec![InboxRow { user: user(2), channel: group, ..row(heads[1], 2) }],
            decisions: Vec::new(),
        };
        let now = world.now;
        world.node(1).router.handle_peer(now, NodeId(1), PeerMessage::Router(late));
        world.pass_ms(5_000);
        assert_eq!(hints(&mut world), [0; 0]);
        let entry = synced(&mut world, 2);
        assert_eq!((entry.head.0, entry.unread()), (heads[2], 3), "online: {is_online}");
    }
}

#[test]
fn a_burst_in_more_chats_than_one_update_takes_reaches_every_row() {
    let mut world = World::new(1, 1);
    let chats: Vec<_> =
        (1..=OUTBOX_BATCH_ROWS as u128 + 1).map(|n| ChannelId::group(n.to_be_bytes())).collect();
    chats.iter().for_each(|chat| world.group(*chat, &[1, 2]));
    world.pass_ms(3_000);
    for id in [1, 2] {
        for chat in &chats {
            world.ask(1, user(1), publish(*chat, id, "x"));
        }
        world.run();
        world.pass_ms(120);
    }
    world.pass_ms(3_000);
    let mut unread = Vec::new();
    let mut after = Some(0);
    while let Some(from) = after {
        let Ok(Answer::Synced(page)) = world.call(user(2), sync(from)) else { panic!("no inbox") };
        unread.extend(page.entries.iter().map(SyncEntry::unread));
        after = page.more.then_some(page.cursor.0);
    }
    assert_eq!(unread, vec![2; chats.len()]);
}

#[test]
fn a_broken_link_ends_the_wait_for_slow_confirmations() {
    for is_broken in [false, true] {
        let mut world = World::with_balanced_leaders(3, 6);
        let mail_after = |world: &mut World, ms| {
            world.pass_ms(ms);
            world.held_mail.replace(Vec::new()).unwrap_or_default()
        };
        let updates_within = |world: &mut World, ms| {
            let mut mail = mail_after(world, ms).into_iter();
            mail.any(|(.., message)| {
                matches!(message, PeerMessage::Router(RouterMessage::InboxUpdate { .. }))
            })
        };
        world.held_mail = Some(Vec::new());
        world.group(channel(1), &Vec::from_iter(1..=20));
        for _ in 0..5 {
            for (from, to, message) in mail_after(&mut world, 2_000) {
                let now = world.now;
                world.node(to.0).router.handle_peer(now, from, message);
            }
        }
        world.publish(channel(1), user(1), 1, "x").expect("a member");
        assert!(updates_within(&mut world, 500), "these are lost");
        if is_broken {
            let sender = world.leader(world.shard_of(&channel(1)));
            let now = world.now;
            world.node(sender).router.handle_peer_down(now, NodeId(sender % 3 + 1));
        }
        assert_eq!(updates_within(&mut world, 3_000), is_broken);
    }
}
