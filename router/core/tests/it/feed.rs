//! The feed names every changed channel, also to a consumer that was away for long (decision 0092).

use throng_router_core::entry::{Command, Consumed};
use throng_router_core::limits::{FEED_BUCKET_MS, FEED_BUCKETS_KEPT};
use throng_wire::Code;
use throng_wire::frame::{ChangeKinds, Consumer, ListReleased, Op, ReadFeed, Summarize};
use throng_wire::ids::*;

use crate::harness::*;
use crate::world::World;

/// Runs one round of a consumer. Returns the first byte of each channel with its first new event.
fn consume(replica: &mut Replica, epoch: u64) -> Vec<(u8, u64)> {
    replica.flush();
    let consumer = Consumer::Directory;
    let mut after = None;
    let mut changes = Vec::new();
    loop {
        let request =
            ReadFeed { slot: Slot(0), consumer, kinds: ChangeKinds::EVENTS, after, is_awaited: false };
        let page =
            replica.machines.read_feed((Epoch(epoch), ServerTs(replica.ts)), &request).expect("readable");
        changes.extend(page.changes.iter().map(|change| (change.channel.0[15], change.first.0)));
        page.resume
            .inspect(|&cursor| drop(replica.apply(&[Command::Consumed(Consumed { consumer, cursor })])));
        let Some(next) = page.next else { return changes };
        after = Some(next);
    }
}

#[test]
fn a_consumer_repeats_the_open_bucket_and_then_rests() {
    let mut replica = Replica::new();
    replica.ts = 5 * FEED_BUCKET_MS;
    replica.apply(&[group(1, &[1, 2]), send(channel(1), user(1), 1, "a")]);
    assert_eq!(consume(&mut replica, 1), [(1, 1)]);
    replica.crash_and_replay();
    replica.ts -= 2 * FEED_BUCKET_MS; // a leader whose clock is behind
    replica.one(send(channel(1), user(1), 2, "b"));
    replica.ts += 3 * FEED_BUCKET_MS;
    replica.one(send(channel(1), user(1), 3, "c"));
    assert_eq!(consume(&mut replica, 1), [(1, 1), (1, 5)]);
    replica.ts += FEED_BUCKET_MS;
    assert_eq!([consume(&mut replica, 1), consume(&mut replica, 1)], [[(1, 5)]; 2]);
    let entries = replica.log.len();
    assert_eq!((consume(&mut replica, 1), replica.log.len()), (vec![], entries));
}

#[test]
fn after_a_day_or_a_restore_a_consumer_gets_all_channels_once() {
    let mut replica = Replica::new();
    replica.ts = FEED_BUCKET_MS;
    replica.apply(&(1..=200).map(|n| group(n, &[1])).collect::<Vec<_>>());
    replica.ts += 2 * FEED_BUCKETS_KEPT * FEED_BUCKET_MS;
    replica.one(Command::Noop);
    for epoch in [1, 2] {
        let mut changes = consume(&mut replica, epoch);
        changes.sort_unstable();
        assert_eq!(changes, (1..=200).map(|n| (n, 1)).collect::<Vec<_>>());
        assert_eq!(consume(&mut replica, epoch), []);
    }
}

#[test]
fn a_consumer_that_was_up_to_date_needs_no_scan_after_an_idle_weekend() {
    let mut replica = Replica::new();
    replica.ts = FEED_BUCKET_MS;
    replica.apply(&[group(1, &[1]), group(2, &[1])]);
    replica.ts += FEED_BUCKET_MS;
    assert_eq!([(); 3].map(|()| consume(&mut replica, 1).len()), [2, 2, 0]);
    replica.ts += 2 * FEED_BUCKETS_KEPT * FEED_BUCKET_MS;
    replica.one(send(channel(1), user(1), 1, "a"));
    assert_eq!(consume(&mut replica, 1), [(1, 2)]);
}

#[test]
fn only_the_service_reads_the_feed_released_blobs_and_summaries() {
    let mut world = World::new(1, 4);
    let channel = channel(1);
    world.group(channel, &[1, 2]);
    let slot = channel.slot();
    let consumer = Consumer::Collector;
    let kinds = ChangeKinds::EVENTS;
    let requests: [Op; 3] = [
        ReadFeed { slot, consumer, kinds, after: None, is_awaited: false }.into(),
        ListReleased { channel, after: BlobId::NIL, bucket: 0 }.into(),
        Summarize { channel, invitation: None }.into(),
    ];
    for op in requests {
        let refusals = [user(1), user(3), UserId::SERVICE]
            .map(|caller| world.call(caller, op.clone()).err().map(|refusal| refusal.code));
        assert_eq!(refusals, [Some(Code::FORBIDDEN), Some(Code::FORBIDDEN), None], "{op:?}");
    }
}

#[test]
fn a_busy_loop_cuts_rarely_until_someone_waits_for_the_feed() {
    let mut world = World::new(1, 1);
    world.group(channel(1), &[1, 2, 3, 4, 5]);
    let mut ids = 1..;
    let mut cuts_in_12_s = |world: &mut World| {
        let before = world.node(1).router.machines().newest_flush(true).0;
        for id in ids.by_ref().take(120) {
            for sender in 1..=5 {
                world.ask(1, user(sender), crate::world::publish(channel(1), id, "x"));
            }
            world.pass_ms(100);
            let now = world.now;
            world.node(1).router.end_turn(now);
        }
        world.node(1).router.machines().newest_flush(true).0 - before
    };
    let consumer = Consumer::Webhooks;
    for (is_awaited, cuts) in [(false, 2..=4), (true, 10..=13)] {
        let read = ReadFeed { slot: Slot(0), consumer, kinds: ChangeKinds::EVENTS, after: None, is_awaited };
        world.call(UserId::SERVICE, read.into()).expect("a page");
        assert!(cuts.contains(&cuts_in_12_s(&mut world)), "{is_awaited}");
    }
    world.pass(throng_router_core::limits::PROMPT_CUTS);
    assert!(cuts_in_12_s(&mut world) <= 4);
}
