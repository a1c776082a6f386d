//! Consumers of the feed (decision 0092). Each read goes to a random replica, however far behind it is.

use std::collections::BTreeMap;

use throng_storage_core::groups::limits::NO_REPLICA;
use throng_wire::frame::{ChangeKinds, Consumer, FeedCursor, ReadFeed};
use throng_wire::{ChannelId, Epoch, Seq, ServerTs, ShardId};

use super::World;

/// How often each consumer reads after a send, in a million: one keeps up, one stops for long, and one begins at the end.
const CHANCES: [u64; 3] = [500_000, 10_000, 0];

/// Later than every entry.
const LATE: ServerTs = ServerTs::MAX;

/// How far a consumer has got.
#[derive(Default)]
pub(super) struct Progress {
    cursors: BTreeMap<ShardId, FeedCursor>,
    /// The newest event that it has read in each channel.
    heads: BTreeMap<ChannelId, Seq>,
}

impl World {
    pub(super) fn consume_now_and_then(&mut self) {
        for (consumer, chance) in CHANCES.into_iter().enumerate() {
            if self.rng.chance(chance as _) {
                let shard = ShardId(self.rng.below(self.scenario.shards.into()) as u32);
                let node = self.rng.below(self.nodes.len() as u64) as usize;
                self.consume(consumer, node, shard);
            }
        }
    }

    /// Lets all consumers catch up with a replica that has written everything, and finds channels that one has missed.
    pub(super) fn check_feed(&mut self, node: usize, shard: ShardId) {
        (0..CHANCES.len()).for_each(|consumer| self.consume(consumer, node, shard));
        let Some(process) = &mut self.nodes[node].process else { return };
        for (channel, ..) in
            self.channels.iter().filter(|(id, ..)| ShardId::of_channel(id, self.scenario.shards) == shard)
        {
            let head = process
                .routers
                .of_mut(shard)
                .machines()
                .read_chain(channel)
                .expect("memory can be read")
                .map(|(head, _)| head);
            if let Some(behind) =
                self.consumers.iter().position(|consumer| consumer.heads.get(channel).copied() < head)
            {
                self.model
                    .violations
                    .push(format!("feed: consumer {behind} has missed events of {channel} up to {head:?}"));
            }
        }
    }

    fn consume(&mut self, number: usize, node: usize, shard: ShardId) {
        let Some(machines) =
            self.nodes[node].process.as_mut().map(|process| process.routers.of_mut(shard).machines())
        else {
            return;
        };
        if machines.replica(shard) == NO_REPLICA {
            return;
        }
        let consumer = &mut self.consumers[number];
        let slot = shard.first_slot(self.scenario.shards);
        let mut after = consumer.cursors.get(&shard).copied();
        loop {
            let request = ReadFeed {
                slot,
                consumer: Consumer::Collector,
                kinds: ChangeKinds::EVENTS,
                after,
                is_awaited: false,
            };
            let page = machines.read_feed((Epoch(1), LATE), &request).expect("memory can be read");
            for change in page.changes {
                let known = consumer.heads.entry(change.channel).or_default();
                // A scan of all channels begins at their floors.
                if change.first > known.next() && change.kinds != ChangeKinds::ALL {
                    self.model
                        .violations
                        .push(format!("feed: consumer {number} gets {change:?} after #{known}"));
                }
                let (head, _) = machines
                    .read_chain(&change.channel)
                    .expect("memory can be read")
                    .expect("it has changed");
                *known = head.max(*known);
                self.model.chat.feed_rows += 1;
            }
            consumer.cursors.extend(page.resume.map(|cursor| (shard, cursor)));
            let Some(next) = page.next else { return };
            after = Some(next);
        }
    }
}
