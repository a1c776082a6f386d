//! The numbers in answers (heads, floors, counts and marks) agree with the log, and reveal nothing about events that the
//! client may not read (contract C7, SPEC W-FETCH-5, W-SET-8).

use std::collections::{BTreeMap, BTreeSet};

use super::Model;

/// What answers have told. All keys are (client, channel).
#[derive(Debug, Default)]
pub(super) struct Answers {
    /// Events, each with the number of messages through it.
    counts: BTreeMap<(usize, usize), BTreeSet<(u64, u64)>>,
    /// The highest head.
    heads: BTreeMap<(usize, usize), u64>,
    /// Floors that a hidden history may explain.
    floors: BTreeMap<(usize, usize), BTreeSet<u64>>,
    /// The oldest event that the client got.
    pub(super) oldest: BTreeMap<(usize, usize), u64>,
    /// The events that added a guest.
    pub(super) joins: BTreeMap<(usize, usize), BTreeSet<u64>>,
}

impl Model {
    /// Records that an answer names the head of a channel.
    pub fn told_head(&mut self, client: usize, channel: usize, head: u64) {
        let known = self.answers.heads.entry((client, channel)).or_default();
        *known = (*known).max(head);
    }

    /// Records that an answer counts the messages through an event.
    pub fn told_count(&mut self, client: usize, channel: usize, seq: u64, messages: u64) {
        self.answers.counts.entry((client, channel)).or_default().insert((seq, messages));
    }

    /// Checks a read mark that is shown for a client, which has joined by event `joined`.
    pub fn told_mark(&mut self, client: usize, channel: usize, joined: u64, read: u64) {
        if read > self.highest_mark(client, channel).max(joined) {
            self.broken(format!("marks: client {client} is shown to have read channel {channel} to #{read}"));
        }
    }

    /// Handles a reset of the feed of a guest, for whom the history may be hidden.
    pub fn guest_reset(&mut self, client: usize, channel: usize, floor: u64, head: u64) {
        self.answers.floors.entry((client, channel)).or_default().insert(floor);
        self.feeds.insert((client, channel), floor.saturating_sub(1));
        self.told_head(client, channel, head);
    }

    /// Whether a guest was told that an event is below its floor.
    pub(super) fn is_hidden(&self, client: usize, channel: usize, seq: u64) -> bool {
        self.answers.floors.get(&(client, channel)).and_then(BTreeSet::last).is_some_and(|floor| seq < *floor)
    }

    /// Finds counts that differ from the log.
    pub(super) fn wrong_counts(&self) -> Vec<String> {
        let all = self.answers.counts.iter().flat_map(|(who, told)| told.iter().map(move |one| (*who, *one)));
        let wrong = all.filter_map(|((client, channel), (seq, told))| {
            let due = self.counts.get(&channel)?.get(&seq).filter(|due| **due != told)?;
            Some(format!("counts: client {client} was told of {told} messages through channel {channel} #{seq}, due were {due}"))
        });
        wrong.collect()
    }

    /// Finds heads after a removal. An event that no client has received may have added the member again.
    pub(super) fn heads_behind_removal(&self) -> Vec<String> {
        let beyond = |(&(client, channel), &at): (&(usize, usize), &u64)| {
            let head = *self.answers.heads.get(&(client, channel))?;
            (head > at && self.has_all_acts(channel, at..=head)).then(|| {
                format!(
                    "C7: client {client} was removed from channel {channel} at #{at} and was told of #{head}"
                )
            })
        };
        self.removed.iter().filter_map(beyond).collect()
    }

    /// Finds guests who got a hidden event, or a floor that nothing explains.
    pub(super) fn wrongly_hidden(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for (&(client, channel), joins) in &self.answers.joins {
            let floor = |seq: &u64| Some(if self.hides_history(channel, *seq)? { *seq } else { 1 });
            let Some(floors) = joins.iter().map(floor).collect::<Option<BTreeSet<_>>>() else { continue };
            let oldest = self.answers.oldest.get(&(client, channel));
            let told = self.answers.floors.get(&(client, channel)).filter(|_| self.keep.is_none());
            if oldest.is_some_and(|oldest| Some(oldest) < floors.first())
                || told.is_some_and(|told| !told.is_subset(&floors))
            {
                problems.push(format!(
                    "hidden: client {client} may read channel {channel} from {floors:?}, got {oldest:?} and the floors {told:?}"
                ));
            }
        }
        problems
    }
}
