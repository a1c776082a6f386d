//! What inbox updates and their confirmations cost in log entries.

use throng_wire::frame::{Register, SyncEntry, Synced};
use throng_wire::ids::*;
use throng_wire::link::*;

use crate::harness::{channel, user};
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
