//! The contents of the outboxes at one moment. An outbox under load is never empty, but it does get past that moment.

use throng_storage_core::state::StateRead;
use throng_wire::ids::{ChannelId, Seq, ShardId};
use throng_wire::peer::Decision;

use super::Machines;

/// The part of one shard's outbox that was unsent when it was recorded, and is not known to be confirmed yet. It is
/// never larger than the outbox was.
#[derive(Debug)]
pub(crate) struct Backlog {
    shard: ShardId,
    rows: Vec<Row>,
    decisions: Vec<Decision>,
}

#[derive(Debug)]
struct Row {
    dest: ShardId,
    channel: ChannelId,
    /// The head of the channel when it was first found in the cache. A channel outside the cache gets no new events, so
    /// its row ends without help, and no read of the disk is needed.
    through: Option<Seq>,
}

impl Backlog {
    pub(crate) fn has_rows(&self) -> bool {
        !self.rows.is_empty()
    }

    pub(crate) fn has_decisions(&self) -> bool {
        !self.decisions.is_empty()
    }
}

impl<S: StateRead> Machines<S> {
    /// Records what a shard's outbox holds now.
    pub(crate) fn backlog(&self, shard: ShardId) -> Backlog {
        let outbox = &self.shard(shard).outbox;
        let row = |(dest, channel)| Row { dest, channel, through: self.cached_head(&channel) };
        let decisions = outbox.decisions.dests().flat_map(|dest| outbox.decisions.unsent(dest));
        Backlog { shard, rows: outbox.keys().map(row).collect(), decisions: decisions.collect() }
    }

    /// Removes what has been confirmed since. It stops at the first item that has not, so frequent calls are cheap.
    pub(crate) fn trim_backlog(&self, backlog: &mut Backlog) {
        let outbox = &self.shard(backlog.shard).outbox;
        let is_confirmed = |row: &mut Row| {
            row.through = row.through.or_else(|| self.cached_head(&row.channel));
            let oldest = outbox.row(row.dest, row.channel).and_then(|unsent| unsent.oldest());
            oldest.is_none_or(|oldest| row.through.is_some_and(|through| oldest > through))
        };
        while backlog.rows.pop_if(is_confirmed).is_some() {}
        let is_enforced = |decision: &mut Decision| !outbox.decisions.has(self.shard_count(), decision);
        while backlog.decisions.pop_if(is_enforced).is_some() {}
    }

    fn cached_head(&self, channel: &ChannelId) -> Option<Seq> {
        self.channels.peek(channel).map(|channel| channel.head)
    }
}
