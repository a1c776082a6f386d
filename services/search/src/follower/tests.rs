//! A follower of a busy shard, by its feed and by its flush batches.

use std::time::Instant;

use throng_base::Rng;
use throng_router_core::Applied;
use throng_router_core::entry::{Command, Create, EntryBuilder, Publish, Retain};
use throng_router_core::feed::Source;
use throng_router_core::frozen::NoChapters;
use throng_router_core::limits::FEED_BUCKET_MS;
use throng_router_core::machines::{Machines, MemoryLimits, NoEffects};
use throng_router_core::salt::Salt;
use throng_storage_core::state::{Change, MemState, StateWrite, Table};
use throng_wire::event::Membership;
use throng_wire::frame::{ChannelClass, Import, PastEvent};
use throng_wire::ids::{ChannelId, ClientMsgId, DeviceId, Epoch, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::limits::FEED_ROWS_MAX;
use throng_wire::{Attempt, Attributes, Content, EventKind, MemberNo};

use super::{Follower, Position};
use crate::batches::Batches;
use crate::index::Batch;
use crate::limits::{BATCHES_BYTES_MAX, HEADS_MAX, STEP_BYTES};

const SOURCE: Source = Source { shard: ShardId(0), shards: 1, replica: 0 };
const SENDER: UserId = UserId([1; 16]);

struct Shard {
    state: MemState,
    applied: u64,
    follower: Follower,
    batches: Batches,
    index: Vec<(ChannelId, Seq, Vec<String>)>,
}

impl Shard {
    fn new() -> Self {
        let follower = Follower::new(Epoch(1), Position::default(), Instant::now());
        let mut shard = Self {
            state: MemState::default(),
            applied: 0,
            follower,
            batches: Batches::default(),
            index: Vec::new(),
        };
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
        let (_, batch) = machines.cut();
        self.state.write(&batch).expect("written");
        self.batches.push(&batch, 1);
    }

    fn step(&mut self) {
        let step = self.follower.step(
            (&self.state, &NoChapters, ServerTs(0)),
            (SOURCE, self.applied),
            Instant::now(),
        );
        self.write(step.expect("readable").batch);
    }

    fn take_batches(&mut self, view: &MemState) {
        for (after, written) in self.batches.take() {
            let step = self.follower.take((view, &NoChapters, ServerTs(0)), after, &written);
            self.write(step.expect("readable").batch);
        }
    }

    fn write(&mut self, Batch { removals, messages }: Batch) {
        self.index.retain(|(channel, seq, _)| {
            removals.get(channel).is_none_or(|it| it.kept.contains(seq) && !it.changed.contains(seq))
        });
        self.index
            .extend(messages.into_iter().map(|((channel, seq), message)| (channel, seq, message.texts)));
        self.index.sort();
    }

    /// Like the indexer, it reads the feed only if the batches have left something out.
    fn catch_up(&mut self) {
        for _ in 0..10 {
            if self.follower.has_more() || !self.follower.confirm(self.applied, Instant::now()) {
                self.step();
            }
        }
        assert!(self.follower.confirm(self.applied, Instant::now()));
    }

    fn indexed(&self, channel: ChannelId) -> Vec<u64> {
        self.index.iter().filter(|(of, ..)| *of == channel).map(|(_, seq, _)| seq.0).collect()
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

#[test]
fn the_messages_of_a_direct_chat_are_indexed_without_reading_the_store() {
    let mut shard = Shard::new();
    let other = UserId([2; 16]);
    let channel = ChannelId::direct(SENDER, other);
    let Command::Create(group) = create(channel) else { unreachable!() };
    shard.apply(1, [Command::Create(Create { class: ChannelClass::Direct, members: vec![other], ..group })]);
    for (id, bucket) in [(1, 1), (2, 2), (3, 2), (4, 5)] {
        shard.apply(bucket, [send(channel, id, 5)]);
    }
    shard.take_batches(&MemState::default());
    assert!(shard.follower.confirm(shard.applied, Instant::now()));
    assert_eq!(shard.indexed(channel), [3, 4, 5, 6]);
}

#[test]
fn an_import_is_indexed_once_if_it_ends_in_a_later_batch_than_its_events() {
    for is_rebuilt in [false, true] {
        let mut shard = Shard::new();
        let ids = channels(2);
        let sender = MemberNo(1);
        let channel = ids[0];
        let event =
            |kind, body| PastEvent { kind, sender, ts: ServerTs(1), attributes: Attributes::NONE, body };
        let events = vec![
            event(EventKind::JOINED, Membership { user: SENDER, member: sender }.encode()),
            event(EventKind::MESSAGE, "lunch?".into()),
        ];
        let import = Import { channel, class: ChannelClass::Group, plan: 1, after: Seq(0), events };
        shard.apply(1, [Command::Import((Tenant(0), Salt::NONE, import))]);
        if is_rebuilt {
            shard.follower = Follower::new(Epoch(1), Position::default(), Instant::now());
        }
        let finish = Command::FinishImport((Tenant(0), channel));
        for (bucket, command) in [(3, create(ids[1])), (5, Command::Noop), (7, finish)] {
            shard.catch_up();
            shard.apply(bucket, [command]);
            shard.take_batches(&shard.state.clone());
        }
        shard.catch_up();
        assert_eq!(shard.indexed(channel), [2], "rebuilt: {is_rebuilt}");
    }
}

#[test]
fn the_feed_makes_up_for_batches_that_had_no_room() {
    let mut shard = Shard::new();
    let [first, second] = channels(2)[..] else { unreachable!() };
    shard.apply(1, [create(first), send(first, 1, 5)]);
    shard.batches.push(&[Change::Put(Table::Objects, "key".into(), vec![0; BATCHES_BYTES_MAX].into())], 1);
    shard.apply(2, [Command::Noop]);
    shard.apply(3, [create(second), send(second, 1, 5)]);
    shard.take_batches(&shard.state.clone());
    assert_eq!(shard.index, []);
    shard.catch_up();
    assert_eq!(shard.index.len(), 2);
}

/// A message, an edit, a deletion or a new floor. Some are refused.
fn any_command(rng: &mut Rng, channel: ChannelId, id: u64) -> Command {
    let Command::Publish(message) = send(channel, id, id as usize) else { unreachable!() };
    let target = Seq(rng.between(2, 2 + id / 4));
    let content = match rng.below(12) {
        0 => return Command::Retain(Retain { channel, floor: Seq(target.0 / 2) }),
        1 => Content::edit(target, message.body.clone()),
        2 => Content::deletion(target),
        _ => return Command::Publish(message),
    };
    let Content { kind, attributes, body } = content;
    Command::Publish(Publish { kind, attributes, body, ..message })
}

#[test]
fn batches_sweeps_and_restarts_in_any_order_give_the_same_index_as_a_scan() {
    for seed in 0..200 {
        let mut rng = Rng::new(seed);
        let mut shard = Shard::new();
        let channels = channels(3);
        shard.apply(1, channels.iter().copied().map(create));
        let mut committed = (shard.follower.position, Vec::new());
        let mut bucket = 1;
        for round in 1..40 {
            bucket += u64::from(rng.chance(300_000));
            let ids = 3 * round..3 * round + rng.between(1, 3);
            shard.apply(
                bucket,
                ids.map(|id| {
                    let channel = channels[rng.below(3) as usize];
                    any_command(&mut rng, channel, id)
                }),
            );
            match rng.below(20) {
                0 => {
                    shard.follower = Follower::new(Epoch(1), committed.0, Instant::now());
                    shard.index.clone_from(&committed.1);
                }
                1 => drop(shard.batches.take()),
                2..6 => committed = (shard.follower.position, shard.index.clone()),
                6..10 => shard.step(),
                _ => shard.take_batches(&shard.state.clone()),
            }
        }
        shard.catch_up();
        let followed = std::mem::take(&mut shard.index);
        shard.follower = Follower::new(Epoch(1), Position::default(), Instant::now());
        shard.catch_up();
        assert_eq!(followed, shard.index, "seed {seed}");
    }
}
