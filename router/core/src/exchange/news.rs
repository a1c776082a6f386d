//! Receives inbox updates ([decision 0094](../../../../docs/decisions/0094-inbox-rows-wait-for-a-tick.md)).
//!
//! ```text
//!   plain update ─► news ─┬─► hints to the user's sessions, at once
//!                         └─► log: at the shard's tick, with an update that is not plain, or when the user needs the row
//! ```
//!
//! Tickets are confirmed only when all their rows are applied, so news may be lost: the sender repeats it.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use throng_base::Instant;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::StateRead;
use throng_wire::frame::{Consent, SyncEntry};
use throng_wire::ids::{ChannelId, NodeId, ShardId};
use throng_wire::peer::{Decision, InboxRow, RouterMessage};

use super::updates::is_plain;
use super::{Exchange, Output};
use crate::context::{Context, Who};
use crate::entry::InboxUpdate;
use crate::fatal::Fatal;
use crate::limits::{INBOX_TICK, INBOX_UPDATE_ROWS_MAX, NEWS_MAX};

/// An update whose sender waits for a confirmation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Received {
    pub(crate) node: NodeId,
    /// The shard of the channels.
    pub(crate) from: ShardId,
    pub(crate) batch: u64,
}

/// Rows on their way to the log.
#[derive(Debug)]
pub(crate) struct Release {
    /// Report it to [`Exchange::handle_released`] when the rows are applied.
    pub(crate) number: u64,
    pub(crate) update: InboxUpdate,
}

type RowKey = (Who, ChannelId);

/// The newest row that was received for a user and a channel.
#[derive(Debug)]
struct Row {
    row: InboxRow,
    /// Rows are applied in the order in which they came, which is that of the user's list of chats.
    arrival: u64,
    /// `None` while it waits.
    release: Option<u64>,
}

/// The rows of one shard that are received and not applied.
#[derive(Debug, Default)]
struct Shard {
    rows: BTreeMap<RowKey, Row>,
    /// Oldest first.
    released: VecDeque<(u64, RowKey)>,
    received: Vec<Received>,
    /// Plain updates wait until this time.
    tick: Instant,
}

#[derive(Debug)]
pub(super) struct News {
    shards: Vec<Shard>,
    /// The ticks of the shards in which updates wait.
    ticks: BTreeSet<(Instant, ShardId)>,
    /// The last number that was given to an arrival or a release.
    counter: u64,
}

impl News {
    pub(super) fn new(shards: u32) -> Self {
        Self { shards: (0..shards).map(|_| Shard::default()).collect(), ticks: BTreeSet::new(), counter: 0 }
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.ticks.first().map(|&(at, _)| at)
    }

    /// Busy shards tick at evenly spaced times. Together, the rows of a whole tick would hold up the messages behind them.
    fn next_tick(&self, shard: ShardId, now: Instant) -> Instant {
        let period = INBOX_TICK.as_nanos() as u64;
        let latest = now.0 + period;
        let phase = period * u64::from(shard.0) / self.shards.len() as u64;
        Instant(latest - (latest - phase) % period)
    }

    /// Keeps a row, unless a newer one is here. Returns whether it was kept. A row repeats all that is not confirmed.
    fn add(&mut self, shard: ShardId, row: InboxRow) -> bool {
        let rows = &mut self.shards[shard.0 as usize].rows;
        let key = ((row.tenant, row.user), row.channel);
        let is_newer = rows.get(&key).is_none_or(|known| known.row.head < row.head);
        if is_newer {
            self.counter += 1;
            rows.insert(key, Row { row, arrival: self.counter, release: None });
        }
        is_newer
    }

    /// Releases the rows that wait, of one user or of all.
    fn release(&mut self, shard: ShardId, who: Option<Who>) -> Option<Release> {
        let Shard { rows, released, .. } = &mut self.shards[shard.0 as usize];
        let rows = match who {
            Some(who) => rows.range_mut(rows_of(who)),
            None => rows.range_mut(..),
        };
        let mut waiting: Vec<_> = rows.filter(|(_, row)| row.release.is_none()).collect();
        if waiting.is_empty() {
            return None;
        }
        waiting.sort_unstable_by_key(|(_, row)| row.arrival);
        self.counter += 1;
        let number = self.counter;
        let take = |(key, row): (&RowKey, &mut Row)| {
            released.push_back((number, *key));
            row.release = Some(number);
            row.row.clone()
        };
        Some(Release { number, update: InboxUpdate { rows: waiting.into_iter().map(take).collect() } })
    }
}

fn rows_of(who: Who) -> core::ops::RangeInclusive<RowKey> {
    (who, ChannelId([0; 16]))..=(who, ChannelId([0xff; 16]))
}

/// Whether a plain row can change nothing but the counts of this entry.
fn is_settled(entry: &SyncEntry) -> bool {
    entry.consent == Consent::Given && !entry.has_left && !entry.is_large
}

impl Exchange {
    /// Handles rows for users of a shard that this node may lead. If it does not lead the shard, the sender repeats them.
    pub(crate) fn handle_update(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        shard: ShardId,
        received: Received,
        (mut rows, decisions): (Vec<InboxRow>, Vec<Decision>),
        has_sessions: impl Fn(Who) -> bool,
    ) -> Result<(), Fatal> {
        let Received { node, from, batch } = received;
        if from.0 >= cx.shards() || shard.0 >= cx.shards() || rows.len() > INBOX_UPDATE_ROWS_MAX {
            return Ok(());
        }
        if !cx.leaders.serves(shard) {
            if let Some(leader) = cx.leaders.other(shard) {
                self.send(node, RouterMessage::LeaderIs { shard, leader });
            }
            return Ok(());
        }
        if is_planted(Bug::InboxReportedEarly) {
            self.send(node, RouterMessage::InboxStored { to_shard: from, from_shard: shard, batch });
        }
        let is_plain = is_plain(&rows, &decisions);
        let waiting = &mut self.news.shards[shard.0 as usize];
        waiting.received.push(received);
        let tick = waiting.tick;
        let has_room = waiting.rows.len() + waiting.received.len() < NEWS_MAX;
        if is_plain && has_room && cx.now < tick {
            rows = self.keep_news(cx, shard, rows, has_sessions)?;
            if rows.is_empty() {
                self.news.ticks.insert((tick, shard));
                return Ok(());
            }
        }
        self.store(shard, decisions, rows);
        if is_plain {
            self.news.shards[shard.0 as usize].tick = cx.now + INBOX_TICK;
        }
        Ok(())
    }

    /// Keeps rows for the next tick, and tells their users. Returns those that cannot wait.
    fn keep_news(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        shard: ShardId,
        rows: Vec<InboxRow>,
        has_sessions: impl Fn(Who) -> bool,
    ) -> Result<Vec<InboxRow>, Fatal> {
        let mut urgent = Vec::new();
        for row in rows {
            let &InboxRow { tenant, user, channel, head, .. } = &row;
            if cx.user_shard(&user) != shard {
                continue;
            }
            if !has_sessions((tenant, user)) {
                self.news.add(shard, row);
                continue;
            }
            match cx.machines.read_entry(tenant, &user, channel)?.filter(is_settled) {
                Some(SyncEntry { user_seq, head: stored, .. }) if stored < head => {
                    if self.news.add(shard, row) {
                        self.outputs.push_back(Output::Hint {
                            shard,
                            who: (tenant, user),
                            channel,
                            head,
                            user_seq,
                        });
                    }
                }
                _ => urgent.push(row),
            }
        }
        Ok(urgent)
    }

    /// Stores all that waits in a shard, and then these decisions and rows.
    fn store(&mut self, shard: ShardId, decisions: Vec<Decision>, rows: Vec<InboxRow>) {
        let news = self.news.release(shard, None);
        let waiting = &mut self.news.shards[shard.0 as usize];
        self.news.ticks.remove(&(waiting.tick, shard));
        let update = InboxUpdate { rows };
        let received = core::mem::take(&mut waiting.received);
        self.outputs.push_back(Output::Store { shard, news, decisions, update, received });
    }

    pub(super) fn store_due(&mut self, now: Instant) {
        while let Some(&(_, shard)) = self.news.ticks.first().filter(|(at, _)| *at <= now) {
            self.store(shard, Vec::new(), Vec::new());
            self.news.shards[shard.0 as usize].tick = self.news.next_tick(shard, now);
        }
    }

    /// Whether rows of a user are received and not applied.
    pub(crate) fn has_news(&self, shard: ShardId, who: Who) -> bool {
        self.news.shards[shard.0 as usize].rows.range(rows_of(who)).next().is_some()
    }

    /// Releases the rows of a user that wait. The caller must queue them, or the next tick would confirm them in vain.
    pub(crate) fn release(&mut self, shard: ShardId, who: Who) -> Option<Release> {
        self.news.release(shard, Some(who))
    }

    /// Whether the sessions of a row's user know of it, from a hint or because they registered after it came.
    pub(crate) fn is_announced(&self, shard: ShardId, row: &InboxRow) -> bool {
        let known = self.news.shards[shard.0 as usize].rows.get(&((row.tenant, row.user), row.channel));
        known.is_some_and(|known| known.row == *row)
    }

    /// Forgets the rows of this release and of earlier ones, which are applied.
    pub(crate) fn handle_released(&mut self, shard: ShardId, number: u64) {
        let Shard { rows, released, .. } = &mut self.news.shards[shard.0 as usize];
        while let Some((release, key)) = released.pop_front_if(|(release, _)| *release <= number) {
            if rows.get(&key).is_some_and(|row| row.release == Some(release)) {
                rows.remove(&key);
            }
        }
    }

    /// Drops all news of a shard, because a part of it may never be applied.
    pub(crate) fn forget_news(&mut self, shard: ShardId) {
        let Shard { tick, .. } = core::mem::take(&mut self.news.shards[shard.0 as usize]);
        self.news.ticks.remove(&(tick, shard));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shards_that_ticked_together_part_and_keep_their_pace() {
        let news = News::new(4);
        let now = Instant::ZERO + 7 * INBOX_TICK;
        let ticks = [1, 2, 3, 0].map(|shard| news.next_tick(ShardId(shard), now));
        assert_eq!(ticks, [1, 2, 3, 4].map(|quarters| now + INBOX_TICK * quarters / 4));
        assert_eq!(news.next_tick(ShardId(1), ticks[0]), ticks[0] + INBOX_TICK);
    }
}
