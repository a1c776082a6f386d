//! Merges verdicts into records. Several nodes may judge the same incident, at any time and with different evidence, and
//! they copy each other's records. So merging a record twice changes nothing.

use throng_ops::overview::incidents::{Incident, KEPT_MS};
use throng_ops::overview::{Cause, Level};

use crate::overview::limits::{INCIDENTS_MAX, MINUTE_MS, PRESENT_MS};

/// Two verdicts on the same event may differ by this much in its times, because states are noticed only every 15 s.
const SLACK_MS: u64 = 20_000;

/// The verdict on slow messages is final this long after their end. Later ones have less evidence.
const FINAL_AFTER_MS: u64 = MINUTE_MS;

/// The result of a merge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Merged {
    Known,
    Updated,
    New,
}

/// Incidents by their beginning.
#[derive(Debug, Default)]
pub(super) struct List(Vec<Incident>);

impl List {
    pub(super) fn all(&self) -> &[Incident] {
        &self.0
    }

    pub(super) fn merge(&mut self, incident: Incident) -> Merged {
        let mut incident = Incident { is_ongoing: false, ..incident };
        let place = self.0.partition_point(|other| other.began_unix_ms < incident.began_unix_ms);
        if self.0.get(place) == Some(&incident) {
            return Merged::Known;
        }
        let same: Vec<_> = self.0.extract_if(.., |other| is_same(other, &incident)).collect();
        incident = same.iter().cloned().fold(incident, unite);
        if same.is_empty() && self.0.iter().any(|other| explains(other, &incident)) {
            return Merged::Known;
        }
        let merged = match same.as_slice() {
            [] => Merged::New,
            [only] if *only == incident => Merged::Known,
            _ => Merged::Updated,
        };
        self.0.retain(|other| !explains(&incident, other));
        let place = self.0.partition_point(|other| other.began_unix_ms < incident.began_unix_ms);
        self.0.insert(place, incident);
        merged
    }

    /// Drops what is too old, and then the incidents that have ended first.
    pub(super) fn prune(&mut self, now: u64) {
        let mut ends: Vec<_> = self.0.iter().map(|incident| incident.ended_unix_ms).collect();
        ends.sort_unstable();
        let surplus = ends.iter().rev().nth(INCIDENTS_MAX).copied().unwrap_or(0);
        self.0.retain(|incident| incident.ended_unix_ms > surplus.max(now.saturating_sub(KEPT_MS)));
    }
}

/// Whether two records are about the same fault, and less than [`PRESENT_MS`] apart.
fn is_same(one: &Incident, other: &Incident) -> bool {
    // The stage of slow messages may change during an incident, and so may the figures in a headline.
    let is_same_kind = || match (one.level, other.level) {
        (Level::Slow, Level::Slow) => true,
        // The messages that have waited for a full disk show best when it filled up.
        (Level::Slow, _) | (_, Level::Slow) => one.cause == Some(Cause::Disk),
        _ => letters(&one.headline).eq(letters(&other.headline)),
    };
    one.overlaps(
        other.began_unix_ms.saturating_sub(PRESENT_MS),
        other.ended_unix_ms.saturating_add(PRESENT_MS),
    ) && (one.node, one.cause) == (other.node, other.cause)
        && is_same_kind()
}

fn letters(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|character| character.is_alphabetic())
}

/// Returns the time of both, with the verdict of a majority, then that of the worst moment, or else the newest.
fn unite(one: Incident, other: Incident) -> Incident {
    let began_unix_ms = one.began_unix_ms.min(other.began_unix_ms);
    let ended_unix_ms = one.ended_unix_ms.max(other.ended_unix_ms);
    let slowest_ms = one.slowest_ms.max(other.slowest_ms);
    let preference = |incident: &Incident| {
        let is_timely = incident.judged_unix_ms <= ended_unix_ms.saturating_add(FINAL_AFTER_MS);
        let bad =
            if incident.level == Level::Slow { incident.late.saturating_add(incident.refused) } else { 0 };
        (incident.minority.is_empty(), is_timely, incident.level, bad, incident.judged_unix_ms)
    };
    Incident { began_unix_ms, ended_unix_ms, slowest_ms, ..std::cmp::max_by_key(one, other, preference) }
}

/// Whether one record is the better explanation of another, which was made before all evidence had arrived.
fn explains(better: &Incident, other: &Incident) -> bool {
    let is_within = other.began_unix_ms.saturating_add(SLACK_MS) >= better.began_unix_ms
        && other.ended_unix_ms <= better.ended_unix_ms.saturating_add(SLACK_MS);
    // To a node that is cut off, all others seem to have failed.
    let is_cut_off = |node: u64| other.minority.contains(&node) && better.cause == Some(Cause::Silent);
    if better.minority.is_empty() && better.node.is_some_and(is_cut_off) {
        return is_within;
    }
    let is_same_node = better.node == other.node;
    is_within
        && match (better.level, other.level) {
            (Level::Slow, Level::Slow) => {
                certainty(better) > certainty(other)
                    && (is_same_node || other.cause.is_none())
                    && other.slowest_ms <= 2 * better.slowest_ms
            }
            // A paused node is silent until it runs again.
            (Level::Slow, _) => {
                is_same_node && (better.cause, other.cause) == (Some(Cause::Paused), Some(Cause::Silent))
            }
            (_, Level::Slow) => is_same_node && [better.cause, other.cause] == [Some(Cause::Silent); 2],
            _ => false,
        }
}

/// A node reports the evidence for a pause or a slow disk only afterwards, and it may look starved until then.
fn certainty(incident: &Incident) -> u8 {
    match incident.cause {
        None => u8::from(incident.node.is_some()),
        Some(Cause::Silent) => 2,
        Some(Cause::Cpu) => 3,
        Some(Cause::Disk | Cause::Paused) => 4,
    }
}

#[cfg(test)]
mod tests {
    use std::ops::Range;

    use super::*;

    fn slow(seconds: Range<u64>, node: Option<u64>, cause: Option<Cause>) -> Incident {
        Incident {
            began_unix_ms: seconds.start * 1_000,
            ended_unix_ms: seconds.end * 1_000,
            judged_unix_ms: seconds.end * 1_000,
            level: Level::Slow,
            node,
            cause,
            slowest_ms: 3_000,
            ..Incident::default()
        }
    }

    fn state(second: u64, headline: &str) -> Incident {
        let headline = headline.to_owned();
        Incident { level: Level::Degraded, headline, slowest_ms: 0, ..slow(second..second, Some(2), None) }
    }

    /// Merges the records in both orders and repeatedly, which must give the same list.
    fn merged(records: &[Incident]) -> Vec<Incident> {
        let mut forwards = List::default();
        let mut backwards = List::default();
        records.iter().for_each(|record| _ = forwards.merge(record.clone()));
        records.iter().rev().for_each(|record| _ = backwards.merge(record.clone()));
        assert_eq!(forwards.all(), backwards.all());
        assert!(records.iter().all(|record| forwards.merge(record.clone()) == Merged::Known));
        forwards.0
    }

    #[test]
    fn the_verdicts_during_and_after_a_pause_make_one_record() {
        let paused = slow(100..103, Some(2), Some(Cause::Paused));
        let silent = Incident { cause: Some(Cause::Silent), ..state(102, "Node 2 does not answer") };
        let failover = slow(100..101, Some(2), Some(Cause::Silent));
        assert_eq!(merged(&[failover, silent, slow(100..103, Some(3), None), paused.clone()]), [paused]);
    }

    #[test]
    fn other_nodes_other_times_and_worse_delays_keep_their_records() {
        let records = [
            slow(100..103, Some(2), Some(Cause::Paused)),
            slow(104..110, Some(3), Some(Cause::Cpu)),
            Incident { slowest_ms: 9_000, ..slow(105..114, None, None) },
            slow(140..143, Some(2), Some(Cause::Paused)),
        ];
        assert_eq!(merged(&records), records);
    }

    #[test]
    fn a_lasting_fault_is_one_record_with_its_newest_headline() {
        let full = |second, percent| state(second, &format!("The disk of node 2 is {percent} % full"));
        let other = state(120, "Node 2 is cut off");
        let found = merged(&[full(100, 81), full(115, 82), other.clone(), full(130, 83)]);
        assert_eq!(found, [Incident { began_unix_ms: 100_000, ..full(130, 83) }, other]);
    }

    #[test]
    fn the_view_of_a_minority_counts_only_if_no_majority_has_seen_better() {
        let down = |second, reason: &str| Incident {
            level: Level::Down,
            node: None,
            reason: reason.to_owned(),
            ..state(second, "Some messages cannot be stored")
        };
        let of_majority = down(100, "Node 2 does not answer.");
        let of_minority = Incident { minority: vec![2], ..down(110, "Nodes 1 and 3 do not answer.") };
        let found = merged(&[of_majority.clone(), of_minority.clone()]);
        assert_eq!(found, [Incident { ended_unix_ms: 110_000, ..of_majority }]);

        let silent = Incident { cause: Some(Cause::Silent), ..state(105, "Node 2 does not answer") };
        let of_survivor = Incident { minority: vec![1], ..down(110, "Nodes 2 and 3 do not answer.") };
        assert_eq!(merged(&[silent.clone(), of_survivor.clone()]), [silent.clone(), of_survivor]);
        assert_eq!(merged(&[silent.clone(), of_minority]), [silent]);
    }

    #[test]
    fn a_full_disk_lasts_as_long_as_messages_have_waited_for_it() {
        let full = Incident { cause: Some(Cause::Disk), ..state(105, "The disk of node 2 is full") };
        let [found] = &merged(&[slow(100..110, Some(2), Some(Cause::Disk)), full.clone()])[..] else {
            panic!("one record")
        };
        assert_eq!(
            (&found.headline, found.began_unix_ms, found.ended_unix_ms),
            (&full.headline, 100_000, 110_000)
        );
    }

    #[test]
    fn the_figures_of_a_record_are_final_after_a_minute() {
        let judged =
            |second: u64, late| Incident { judged_unix_ms: second * 1_000, late, ..slow(1..4, None, None) };
        assert_eq!(
            merged(&[judged(4, 10), judged(20, 300), judged(30, 200), judged(99, 999)]),
            [judged(20, 300)]
        );
    }

    #[test]
    fn the_list_keeps_a_month_and_a_bounded_number() {
        let mut list = List::default();
        let count = INCIDENTS_MAX as u64 + 10;
        (1..=count).for_each(|minute| _ = list.merge(state(60 * minute, "Node 2 is cut off")));
        list.prune(count * MINUTE_MS);
        assert_eq!((list.all().len(), list.all()[0].began_unix_ms), (INCIDENTS_MAX, 11 * MINUTE_MS));
        list.prune((count - 1) * MINUTE_MS + KEPT_MS);
        assert_eq!(list.all().len(), 1);
    }
}
