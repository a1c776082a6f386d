//! A user's own messages in a channel, which never count as unread (SPEC W-READ-5), and those that mention the user.
//!
//! A channel's shard records them in its outbox, and the user's shard keeps those above the read mark. Both need their
//! positions, because the mark may move to any event between them.

use core::ops::RangeInclusive;

use bytes::BufMut;
use throng_wire::ids::Seq;
use throng_wire::limits::OWN_RUNS_MAX;
use throng_wire::peer::OwnRun;

use crate::codec::{Corrupt, Reader, put_var};

/// Messages of one user, or those that mention it, in rising order, as at most [`OWN_RUNS_MAX`] runs. If there are
/// more, the two oldest are merged. The number of messages stays exact then; only a mark between the two may get a
/// wrong count, until it is above both.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Runs(Vec<OwnRun>);

impl Runs {
    /// Adds messages above all others.
    pub(crate) fn add(&mut self, run: OwnRun) {
        match self.0.last_mut() {
            Some(last)
                if last.last.0.checked_add(1) == Some(run.first.0)
                    && is_gapless(last)
                    && is_gapless(&run) =>
            {
                last.last = run.last;
                last.count += run.count;
            }
            _ => self.0.push(run),
        }
        if self.0.len() > OWN_RUNS_MAX {
            let oldest = self.0.remove(0);
            self.0[0] = merged(&oldest, &self.0[0]);
        }
    }

    /// Adds one message above all others.
    pub(crate) fn add_message(&mut self, seq: Seq) {
        self.add(OwnRun { first: seq, last: seq, count: 1 });
    }

    /// Adds one message anywhere, unless a run covers it. The runs must have no gaps.
    pub(crate) fn insert(&mut self, seq: Seq) {
        let later = self.0.split_off(self.0.partition_point(|run| run.last < seq));
        if later.first().is_none_or(|run| run.first > seq) {
            self.add_message(seq);
        }
        later.into_iter().for_each(|run| self.add(run));
    }

    /// Removes one message. If it lies within a merged run, the caller must know that the run counts it.
    pub(crate) fn remove(&mut self, seq: Seq) {
        for run in core::mem::take(&mut self.0) {
            if !(run.first..=run.last).contains(&seq) {
                self.add(run);
                continue;
            }
            let parts = if is_gapless(&run) {
                let before = OwnRun { last: Seq(seq.0 - 1), count: seq.0 - run.first.0, ..run };
                [Some(before), above_only(&run, seq)]
            } else {
                [Some(OwnRun { count: run.count - 1, ..run }), None]
            };
            parts.into_iter().flatten().filter(|part| part.count > 0).for_each(|part| self.add(part));
        }
    }

    /// Removes the messages up to `seq`.
    pub(crate) fn forget_through(&mut self, seq: Seq) {
        let above = self.0.partition_point(|run| run.last <= seq);
        self.0.drain(..above);
        if let Some(first) = self.0.first_mut() {
            *first = above_only(first, seq).expect("its last message is above");
        }
    }

    /// The messages below `seq`.
    pub(crate) fn below(&self, seq: Seq) -> Self {
        let part = |run: &OwnRun| {
            let last = run.last.min(Seq(seq.0 - 1));
            OwnRun { first: run.first, last, count: run.count.min(last.0 - run.first.0 + 1) }
        };
        Self(self.0.iter().filter(|run| run.first < seq).map(part).collect())
    }

    /// Removes all but the newest runs.
    pub(crate) fn keep_newest(&mut self, runs: usize) {
        self.0.drain(..self.0.len().saturating_sub(runs));
    }

    /// Number of messages that are not among `others`, which have no gaps.
    pub(crate) fn count_without(&self, others: &[OwnRun]) -> u64 {
        let left = |run: &OwnRun| run.count.saturating_sub(count_within(others, run.first, run.last));
        self.0.iter().map(left).fold(0, u64::saturating_add)
    }

    /// Number of messages.
    pub(crate) fn count(&self) -> u64 {
        self.0.iter().fold(0, |sum, run| sum.saturating_add(run.count))
    }

    /// The runs, in rising order.
    pub(crate) fn runs(&self) -> &[OwnRun] {
        &self.0
    }

    /// All messages as a single run; `None` if there are none.
    pub(crate) fn as_one(&self) -> Option<OwnRun> {
        self.0.iter().copied().reduce(|all, run| merged(&all, &run))
    }

    /// Appends the runs.
    pub(crate) fn encode(&self, out: &mut impl BufMut) {
        put_runs(out, &self.0);
    }

    /// Reads runs.
    pub(crate) fn decode(reader: &mut Reader<'_>) -> Result<Self, Corrupt> {
        read_runs(reader).map(Self)
    }
}

/// Number of events from `first` through `last` that the runs cover.
pub(crate) fn count_within(runs: &[OwnRun], first: Seq, last: Seq) -> u64 {
    let covered =
        |run: &OwnRun| run.last.min(last).0.saturating_add(1).saturating_sub(run.first.max(first).0);
    runs.iter().map(covered).fold(0, u64::saturating_add)
}

/// The events that a run is known to count. Of a merged run, that is only the last one.
pub(crate) fn certain(run: &OwnRun) -> RangeInclusive<u64> {
    (if is_gapless(run) { run.first } else { run.last }).0..=run.last.0
}

/// The part of a run above `seq`.
pub(crate) fn above_only(run: &OwnRun, seq: Seq) -> Option<OwnRun> {
    if run.first > seq {
        return Some(*run);
    }
    let left = run.last.0.checked_sub(seq.0).filter(|left| *left > 0)?;
    Some(OwnRun { first: seq.next(), last: run.last, count: run.count.min(left) })
}

/// Appends runs.
pub(crate) fn put_runs(out: &mut impl BufMut, runs: &[OwnRun]) {
    put_var(out, runs.len() as u64);
    for run in runs {
        put_var(out, run.first.0);
        put_var(out, run.last.0 - run.first.0);
        put_var(out, run.count);
    }
}

/// Reads runs, which must rise.
pub(crate) fn read_runs(reader: &mut Reader<'_>) -> Result<Vec<OwnRun>, Corrupt> {
    let count = reader.count(3, "own.count")?;
    if count > OWN_RUNS_MAX {
        return Err(Corrupt("own.count"));
    }
    let mut runs: Vec<OwnRun> = Vec::with_capacity(count);
    for _ in 0..count {
        let first = Seq(reader.var("own.first")?);
        let last = Seq(first.0.checked_add(reader.var("own.last")?).ok_or(Corrupt("own.last"))?);
        let run = OwnRun { first, last, count: reader.var("own.messages")? };
        let rises = runs.last().is_none_or(|before| before.last < first);
        if !run.is_valid() || !rises {
            return Err(Corrupt("own"));
        }
        runs.push(run);
    }
    Ok(runs)
}

/// Whether a run contains every event from its first to its last.
pub(crate) fn is_gapless(run: &OwnRun) -> bool {
    run.last.0 - run.first.0 + 1 == run.count
}

fn merged(one: &OwnRun, next: &OwnRun) -> OwnRun {
    OwnRun { first: one.first, last: next.last, count: one.count.saturating_add(next.count) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn runs(seqs: impl IntoIterator<Item = u64>) -> Runs {
        let mut runs = Runs::default();
        seqs.into_iter().for_each(|seq| runs.add_message(Seq(seq)));
        runs
    }

    #[test]
    fn messages_in_a_row_share_a_run_and_are_forgotten_one_by_one() {
        let mut own = runs([3, 4, 5, 9]);
        assert_eq!((own.runs().len(), own.count()), (2, 4));
        for (mark, left) in [(2, 4), (3, 3), (4, 2), (8, 1), (9, 0), (20, 0)] {
            own.forget_through(Seq(mark));
            assert_eq!(own.count(), left, "above {mark}");
        }
        assert!(own.runs().is_empty());
    }

    #[test]
    fn messages_are_inserted_and_removed_anywhere() {
        let mut own = runs([3, 5, 9]);
        [4, 9, 1].into_iter().for_each(|seq| own.insert(Seq(seq)));
        assert_eq!(own, runs([1, 3, 4, 5, 9]));
        [4, 7, 1, 9].into_iter().for_each(|seq| own.remove(Seq(seq)));
        assert_eq!(own, runs([3, 5]));

        let messages = (1..=3 * OWN_RUNS_MAX as u64).map(|n| 2 * n);
        let mut merged = runs(messages.clone());
        messages.for_each(|seq| merged.remove(Seq(seq)));
        assert_eq!(merged, runs([]));
    }

    #[test]
    fn above_the_limit_the_count_stays_exact() {
        let messages = 3 * OWN_RUNS_MAX as u64;
        let mut own = runs((1..=messages).map(|n| 2 * n));
        assert_eq!((own.runs().len(), own.count()), (OWN_RUNS_MAX, messages));
        assert_eq!(own.as_one().map(|run| run.count), Some(messages));
        own.forget_through(Seq(2 * messages - 4));
        assert_eq!(own.count(), 2);
    }

    #[test]
    fn runs_come_back_and_damaged_ones_are_refused() {
        let own = runs([3, 4, 5, 9, 300]);
        let mut row = Vec::new();
        own.encode(&mut row);
        assert_eq!(Runs::decode(&mut Reader::new(&row)), Ok(own));
        for (at, byte) in [(1, 0), (3, 9), (3, 0), (4, 2)] {
            let mut row = row.clone();
            row[at] = byte; // event 0, more messages than events, none, a run below the one before it
            assert!(Runs::decode(&mut Reader::new(&row)).is_err(), "byte {at}");
        }
    }
}
