//! Entries and reads whose rows are not in the cache.

use throng_router_core::LoadToken;
use throng_router_core::limits::{
    LOAD_MISSES, LOAD_ROUNDS, LOAD_WAIT_MAX, PREFETCH_AFTER_MISS, PROBE_EVERY, PROBES_MISSED, SEEN_READS,
};
use throng_storage_core::state::{Loaded, Miss};
use throng_wire::frame::{Describe, Online};
use throng_wire::ids::*;
use throng_wire::link::*;

use crate::harness::{channel, user};
use crate::member_rows::{crowded, mentions, nth};
use crate::world::*;

/// A node that has only the second of two groups in memory, and an empty cache. They are in different shards.
fn scene() -> (World, [ChannelId; 2]) {
    let mut world = World::new(1, 4);
    let cold = channel(1);
    let warm = (2..100).map(channel).find(|id| world.shard_of(id) != world.shard_of(&cold)).expect("one");
    [cold, warm].into_iter().for_each(|group| world.group(group, &[1, 2]));
    world.pass_ms(5_000);
    world.restart(NodeId(1));
    world.pass_ms(3_000);
    world.publish(warm, user(1), 1, "x").expect("a member");
    world.pass_ms(3_000);
    world.node(1).disk.1.set(true);
    (world, [cold, warm])
}

/// Ends the loads without their rows, as if those were too large.
fn finish_loads(world: &mut World) {
    let mut loads = read_rows(world);
    loads.iter_mut().flat_map(|(_, results)| results).for_each(|loaded| loaded.rows = None);
    report(world, loads);
}

fn read_rows(world: &mut World) -> Vec<(LoadToken, Vec<Loaded>)> {
    let node = world.node(1);
    let state = node.disk.0.borrow();
    let read = |misses: Vec<Miss>| misses.into_iter().map(|miss| miss.load(&*state)).collect();
    node.loads.drain(..).map(|(token, misses)| (token, read(misses))).collect()
}

fn report(world: &mut World, loads: Vec<(LoadToken, Vec<Loaded>)>) {
    let now = world.now;
    for (token, results) in loads {
        world.node(1).router.handle_loaded(now, token, results);
    }
    world.run();
}

#[test]
fn the_loop_uses_the_rows_of_a_load_unless_a_flush_has_overtaken_it() {
    for is_overtaken in [false, true] {
        let (mut world, [cold, warm]) = scene();
        let asked = world.ask(1, user(1), Describe { channel: cold }.into());
        world.run();
        // The head, the number of the member, and its record.
        for round in 1..=3 {
            let loads = read_rows(&mut world);
            if is_overtaken && round == 3 {
                world.publish(warm, user(1), 2, "x").expect("it needs no disk");
                world.pass_ms(3_000);
            }
            report(&mut world, loads);
        }
        assert_eq!(world.reply(1, asked).is_none(), is_overtaken);
    }
}

#[test]
fn the_loop_stops_trying_a_cold_cache_until_it_is_warm_again() {
    let (mut world, _) = scene();
    let mut ids = (1_u128..).map(|n| ChannelId::group(n.to_be_bytes()));
    let mut loads_of = |world: &mut World, reads: u32| {
        for channel in ids.by_ref().take(reads as usize) {
            world.ask(1, user(1), Describe { channel }.into());
            world.pass_ms(10);
        }
        world.node(1).loads.drain(..).count() as u32
    };
    loads_of(&mut world, PROBES_MISSED + 5 * PROBE_EVERY);
    world.node(1).disk.1.set(false);
    assert_eq!(loads_of(&mut world, PROBE_EVERY), PROBE_EVERY - 1);
    loads_of(&mut world, 10 * PROBE_EVERY);
    assert_eq!(loads_of(&mut world, PROBE_EVERY), 0);
}

#[test]
fn the_loop_still_tries_the_cache_for_events_while_objects_miss_it() {
    let (mut world, [_, warm]) = scene();
    for n in 1..=PROBES_MISSED + 5 * PROBE_EVERY {
        world.ask(1, user(1), Describe { channel: ChannelId::group(u128::from(n).to_be_bytes()) }.into());
        world.pass_ms(10);
    }
    world.node(1).loads.clear();
    world.node(1).disk.1.set(false);
    let page = world.ask(1, user(1), fetch(warm, 0));
    world.run();
    assert!(matches!(world.reply(1, page), Some(Ok(Answer::Page(_)))));
}

#[test]
fn other_shards_go_on_while_messages_and_pages_wait_for_the_disk() {
    let (mut world, [cold, warm]) = scene();
    let page = world.ask(1, user(2), fetch(cold, 0));
    world.run();
    let sends = [1, 2].map(|id| {
        let request = world.ask(1, user(1), publish(cold, id, "x"));
        world.run();
        request
    });
    world.publish(warm, user(1), 2, "x").expect("it needs no disk");
    assert!([page, sends[0], sends[1]].iter().all(|id| world.reply(1, *id).is_none()));
    world.node(1).disk.1.set(false);
    finish_loads(&mut world);
    assert!(matches!(world.reply(1, page), Some(Ok(Answer::Page(_)))));
    let seqs = sends.map(|id| match world.reply(1, id) {
        Some(Ok(Answer::Published(published))) => published.seq,
        other => panic!("{other:?}"),
    });
    assert_eq!(seqs, [Seq(3), Seq(4)]);
}

#[test]
fn the_entries_of_a_group_share_their_rounds_of_loads() {
    let (mut world, [cold, _]) = scene();
    for id in [1, 2] {
        world.ask(1, user(1), publish(cold, id, "x"));
        world.pass_ms(20);
    }
    finish_loads(&mut world);
    assert_eq!(world.node(1).loads.len(), 2, "the second entry does not wait until the first is applied");
}

#[test]
fn the_number_of_a_sender_is_loaded_along_with_the_channel() {
    let (mut world, [cold, _]) = scene();
    world.ask(1, user(1), publish(cold, 1, "x"));
    world.run();
    assert_eq!(Vec::from_iter(world.node(1).loads.iter().map(|(_, rows)| rows.len())), [2]);
}

#[test]
fn soon_after_a_miss_a_leader_loads_rows_before_their_entry_is_committed() {
    for (pause, loads) in [(PREFETCH_AFTER_MISS / 2, 1), (PREFETCH_AFTER_MISS * 5, 0)] {
        let (mut world, [cold, _]) = scene();
        world.ask(1, user(1), publish(channel(200), 1, "x"));
        world.pass(pause);
        finish_loads(&mut world);
        world.node(1).log_hangs = true;
        world.ask(1, user(1), publish(cold, 1, "x"));
        world.run();
        assert_eq!(world.node(1).loads.len(), loads, "after {pause:?}");
    }
}

#[test]
fn a_cache_that_keeps_nothing_delays_a_read_for_a_limited_number_of_loads() {
    let (mut world, [cold, _]) = scene();
    let page = world.ask(1, user(2), fetch(cold, 0));
    world.run();
    for _ in 0..LOAD_ROUNDS {
        assert_eq!(world.reply(1, page), None);
        finish_loads(&mut world);
    }
    assert!(matches!(world.reply(1, page), Some(Ok(Answer::Page(_)))));
}

#[test]
fn the_end_of_a_subscription_does_not_overtake_its_beginning() {
    let (mut world, [cold, _]) = scene();
    let subscribed = world.ask(1, user(2), subscribe(cold, 0));
    world.run();
    assert_eq!(world.reply(1, subscribed), None);
    let now = world.now;
    world.node(1).router.handle_gateway(now, GATEWAY, ToRouter::Unsubscribe { channel: cold });
    world.node(1).disk.1.set(false);
    finish_loads(&mut world);
    assert!(matches!(world.reply(1, subscribed), Some(Ok(Answer::Subscribed(_)))));
    assert_eq!(world.node(1).router.stats().subscriptions, 0);
}

#[test]
fn a_message_does_not_wait_long_for_a_load_that_hangs() {
    let (mut world, [cold, _]) = scene();
    let sent = world.ask(1, user(1), publish(cold, 1, "x"));
    world.pass(LOAD_WAIT_MAX / 2);
    assert_eq!(world.reply(1, sent), None);
    world.pass(LOAD_WAIT_MAX);
    assert!(matches!(world.reply(1, sent), Some(Ok(Answer::Published(_)))));
    finish_loads(&mut world);
    assert_eq!(world.node(1).fatal, None);
}

#[test]
fn slow_loads_do_not_add_up() {
    let (mut world, [cold, _]) = scene();
    let sent = world.ask(1, user(1), publish(cold, 1, "x"));
    world.pass(LOAD_WAIT_MAX * 3 / 4);
    finish_loads(&mut world);
    assert_eq!(world.reply(1, sent), None, "the cache has kept nothing");
    world.pass(LOAD_WAIT_MAX / 2);
    assert!(matches!(world.reply(1, sent), Some(Ok(Answer::Published(_)))));
}

#[test]
fn a_subscription_that_waits_for_the_disk_has_not_begun() {
    let (mut world, [cold, _]) = scene();
    world.node(1).disk.1.set(false);
    world.call(user(1), Describe { channel: cold }.into()).expect("it loads only this member");
    world.node(1).disk.1.set(true);
    let subscribed = world.ask(1, user(1), subscribe(cold, 0));
    world.run();
    assert_eq!((world.reply(1, subscribed), world.node(1).router.stats().subscriptions), (None, 0));
    world.node(1).disk.1.set(false);
    finish_loads(&mut world);
    assert_eq!(world.node(1).router.stats().subscriptions, 1);
}

/// A channel of 1,000 members, of whom only the owner is in memory.
fn cold_crowd() -> (World, ChannelId) {
    let (mut world, id) = crowded(4, 1_000);
    world.pass_ms(5_000);
    world.restart(NodeId(1));
    world.pass_ms(3_000);
    world.call(nth(1), Describe { channel: id }.into()).expect("a member");
    (world, id)
}

#[test]
fn an_outbox_waits_for_members_that_are_not_in_the_cache() {
    let (mut world, id) = cold_crowd();
    let everyone = throng_wire::Attributes::NONE.with_mentions(&[MemberNo(0)]).expect("short");
    world.call(nth(1), publish_with(id, 1, everyone, "@all")).expect("the owner");
    world.node(1).disk.1.set(true);
    world.pass_ms(1_000);
    world.node(1).disk.1.set(false);
    assert_eq!(mentions(&mut world, 500), 0);
    (0..1_000 / LOAD_MISSES).for_each(|_| finish_loads(&mut world));
    world.pass_ms(1_000);
    assert!((2..=1_000).all(|n| mentions(&mut world, n) == 1));
}

#[test]
fn online_loads_all_its_members_in_one_round_and_a_flood_of_it_is_refused() {
    let (mut world, id) = cold_crowd();
    world.node(1).disk.1.set(true);
    world.node(1).disk.2.set(0);
    let online = Online { channel: id, users: (1..=1_000).map(nth).collect() };
    let asked: Vec<_> = (0..100).map(|_| world.ask(1, nth(1), online.clone().into())).collect();
    world.run();
    assert!(matches!(world.reply(1, asked[99]), Some(Err(Refusal { code: throng_wire::Code::BUSY, .. }))));
    (0..1_000 / LOAD_MISSES).for_each(|_| finish_loads(&mut world));
    assert_eq!((world.reply(1, asked[0]), world.node(1).disk.2.get()), (None, 0));
    world.node(1).disk.1.set(false);
    finish_loads(&mut world);
    assert!(matches!(world.reply(1, asked[0]), Some(Ok(Answer::OnlineList(_)))));
}

#[test]
fn a_new_leader_does_not_wait_for_the_disk_to_tell_when_users_were_last_online() {
    let (mut world, _) = scene();
    world.pass_ms(20_000);
    let is_answered = |world: &mut World| {
        world.node(1).heard.drain(..).any(|(_, message)| matches!(message, ToGateway::Presence { .. }))
    };
    let now = world.now;
    let question = ToRouter::Presence { tenant: Tenant(0), users: vec![user(2)] };
    world.node(1).router.handle_gateway(now, GATEWAY, question);
    world.run();
    assert!(!is_answered(&mut world));
    world.node(1).disk.1.set(false);
    finish_loads(&mut world);
    assert!(is_answered(&mut world));
}

#[test]
fn users_whose_times_are_not_read_yet_are_left_for_the_next_question() {
    let mut world = World::new(1, 1);
    world.pass_ms(20_000);
    let users: Vec<_> = (1..=SEEN_READS as u128 + 1).map(|n| UserId(n.to_be_bytes())).collect();
    for expected in [SEEN_READS, SEEN_READS + 1] {
        let now = world.now;
        let question = ToRouter::Presence { tenant: Tenant(0), users: users.clone() };
        world.node(1).router.handle_gateway(now, GATEWAY, question);
        world.run();
        let Some((_, ToGateway::Presence { users, .. })) = world.node(1).heard.pop() else {
            panic!("no answer")
        };
        assert_eq!(users.len(), expected);
    }
}

#[test]
fn the_newest_page_is_read_from_the_store_once() {
    let (mut world, [cold, _]) = scene();
    world.node(1).disk.1.set(false);
    let first = world.call(user(2), fetch(cold, 0));
    world.node(1).disk.2.set(0);
    assert_eq!((world.call(user(2), fetch(cold, 0)), world.node(1).disk.2.get()), (first, 0));
}
