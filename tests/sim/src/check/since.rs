//! Checks history by time (SPEC W-LIST-2, W-LIST-4).

use super::{Content, Model};

/// A member's read from a time on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeQuery {
    /// The channel's number in the scenario.
    pub channel: usize,
    /// Events with this timestamp or a later one are requested.
    since: u64,
    /// The highest number that any client knew when the read started.
    known: u64,
}

impl Model {
    /// Describes a read that starts now.
    pub fn time_query(&self, channel: usize, since: u64) -> TimeQuery {
        TimeQuery { channel, since, known: self.told.get(&channel).copied().unwrap_or(0) }
    }

    /// The timestamp of the newest event through `seq` that any client has seen, or 0.
    pub fn stamp_through(&self, channel: usize, seq: u64) -> u64 {
        let newest = self.stamps.get(&channel).and_then(|stamps| stamps.range(..=seq).next_back());
        newest.map_or(0, |(_, ts)| *ts)
    }

    /// Checks an answer: its head, whether more events follow, and the events as (number, timestamp, content).
    pub fn read_since(
        &mut self,
        client: usize,
        query: TimeQuery,
        (head, more): (u64, bool),
        events: &[(u64, u64, Content)],
    ) {
        let first = events.first().map_or(head + 1, |(seq, ..)| *seq);
        let end = first + events.len() as u64;
        if head < query.known || end > head + 1 || more != (end <= head) {
            self.broken(format!("by time: {query:?} ends before #{end}, with head #{head} and more {more}"));
        }
        for ((seq, ts, content), due) in events.iter().zip(first..) {
            if *seq != due || *ts < query.since {
                self.broken(format!("by time: {query:?} has #{seq} of time {ts} in the place of #{due}"));
            }
            let body = match content {
                Content::Sent(body) => Some(&body[..]),
                Content::Edited(..) | Content::Replaced | Content::Renamed | Content::Erased => None,
            };
            self.saw(client, query.channel, *seq, *ts, body);
        }
        // The time of the event before the first may not be known yet, so it is checked at the end of the run.
        let may_be_deleted = self.keep.is_some_and(|keep| first + keep <= head + 1);
        if first > 1 && !may_be_deleted {
            self.skipped.push((query, first - 1));
        }
        self.record_known(query.channel, head);
        self.chat.reads_by_time += 1;
    }

    /// Finds answers that left out an event of the requested time.
    pub(super) fn wrongly_skipped(&self) -> Vec<String> {
        let problem = |(query, last): &(TimeQuery, u64)| {
            let ts = self.stamp_through(query.channel, *last);
            (ts >= query.since).then(|| format!("by time: {query:?} begins after #{last} of time {ts}"))
        };
        self.skipped.iter().filter_map(problem).collect()
    }
}
