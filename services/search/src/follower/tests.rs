//! A follower that is behind the machines of a busy shard.

use std::time::Instant;

use throng_router_core::Applied;
use throng_router_core::entry::{Command, Create, EntryBuilder, Publish};
use throng_router_core::feed::Source;
use throng_router_core::limits::FEED_BUCKET_MS;
use throng_router_core::machines::{Machines, MemoryLimits, NoEffects};
use throng_router_core::salt::Salt;
use throng_storage_core::state::{MemState, StateWrite};
use throng_wire::frame::ChannelClass;
use throng_wire::ids::{ChannelId, ClientMsgId, DeviceId, Epoch, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::limits::FEED_ROWS_MAX;
use throng_wire::{Attempt, Attributes, EventKind};

use super::{Follower, Position};
use crate::limits::{HEADS_MAX, STEP_BYTES};

const SOURCE: Source = Source { shard: ShardId(0), shards: 1, replica: 0 };
const SENDER: UserId = UserId([1; 16]);

struct Shard {
    state: MemState,
    applied: u64,
    follower: Follower,
    index: Vec<(ChannelId, Seq)>,
}

impl Shard {
    fn new() -> Self {
        let follower = Follower::new(Epoch(1), Position::default(), Instant::now());
        let mut shard = Self { state: MemState::default(), applied: 0, follower, index: Vec::new() };
        shard.apply(1, [Command::Noop]);
        shard.catch_up();
        shard
    }

    fn apply(&mut self, bucket: u64, commands: impl IntoIterator<Item = Command>) {
        let mut machines =
            Machines::load(self.state.clone(), &[0], 1, MemoryLimits::default()).expect("readable");
        for command in commands {
            let mut entry = EntryBuilder::new();
            entry.push(&command);
            self.applied += 1;
            let at = Applied { index: self.applied, term: 1 };
            let payload = entry.seal(ServerTs(bucket * FEED_BUCKET_MS));
            machines.apply(SOURCE.shard, at, &payload, &mut Vec::new(), &mut NoEffects).expect("valid");
        }
        self.state.write(&machines.cut().1).expect("written");
    }

    fn step(&mut self) {
        let batch =
            self.follower.step(&self.state, (SOURCE, self.applied), Instant::now()).expect("readable").batch;
        self.index
            .retain(|(channel, seq)| batch.removals.get(channel).is_none_or(|it| it.kept.contains(seq)));
        self.index.extend(batch.messages.into_keys());
    }

    fn catch_up(&mut self) {
        (0..10).for_each(|_| self.step());
        assert!(self.follower.confirm(self.applied, Instant::now()));
    }

    fn indexed(&self, channel: ChannelId) -> Vec<u64> {
        self.index.iter().filter(|(of, _)| *of == channel).map(|(_, seq)| seq.0).collect()
    }
}

/// Channels in the order of the feed.
fn channels(count: usize) -> Vec<ChannelId> {
    let mut ids = Vec::from_iter((1..=count as u128).map(|n| ChannelId::group(n.to_be_bytes())));
    ids.sort_by_key(|id| (id.slot(), *id));
    ids
}

fn create(channel: ChannelId) -> Command {
    let tenant = Tenant(0);
    let class = ChannelClass::Group;
    Command::Create(Create {
        channel,
        tenant,
        user: SENDER,
        class,
        members: Vec::new(),
        needs_consent: false,
    })
}

fn send(channel: ChannelId, id: u64, bytes: usize) -> Command {
    Command::Publish(Publish {
        channel,
        tenant: Tenant(0),
        user: SENDER,
        device: DeviceId(1),
        client_msg_id: ClientMsgId(id),
        attempt: Attempt { oldest: ClientMsgId(id), after: None, is_retry: false },
        salt: Salt::NONE,
        kind: EventKind::MESSAGE,
        attributes: Attributes::NONE,
        body: "a".repeat(bytes).into(),
    })
}

#[test]
fn no_message_is_missed_if_a_bucket_closes_between_two_of_its_pages() {
    let mut shard = Shard::new();
    let channels = channels(FEED_ROWS_MAX + 10);
    let (&first, others) = channels.split_first().expect("there are many");
    shard.apply(2, others.iter().flat_map(|&id| [create(id), send(id, 1, STEP_BYTES / FEED_ROWS_MAX)]));
    shard.step();
    assert!(shard.follower.has_more());
    shard.apply(2, [create(first), send(first, 1, 1)]);
    shard.apply(3, [send(first, 2, 1)]);
    shard.catch_up();
    assert_eq!((shard.indexed(first), shard.index.len()), (vec![2, 3], others.len() + 2));
}

#[test]
fn no_message_is_doubled_if_its_channel_is_forgotten_within_a_step() {
    let mut shard = Shard::new();
    let mut channels = channels(FEED_ROWS_MAX + HEADS_MAX);
    shard.follower.heads.extend(channels.drain(FEED_ROWS_MAX..).map(|id| (id, (Seq(1), u64::MAX))));
    shard.apply(2, channels.iter().copied().map(create));
    // The step reads all of these for the first page, and some of them again for the second.
    shard.apply(3, (1..=5).map(|id| send(channels[0], id, STEP_BYTES / 16)));
    shard.catch_up();
    assert_eq!(shard.indexed(channels[0]), [2, 3, 4, 5, 6]);
}

#[test]
fn a_follower_that_never_reaches_the_end_of_the_feed_reports_its_progress() {
    let mut shard = Shard::new();
    let channels = channels(FEED_ROWS_MAX + 10);
    let before = shard.follower.indexed;
    shard.apply(2, channels.iter().copied().map(create));
    for bucket in 2..16 {
        shard.apply(bucket, channels.iter().map(|&id| send(id, bucket, 280)));
        shard.step();
        assert!(shard.follower.has_more());
    }
    assert!(shard.follower.indexed > before);
}
