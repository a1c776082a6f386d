//! Checks that the guarantees hold. The client machine is supposed to deliver events in order, but these checks do
//! not rely on it.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use serde::{Deserialize, Serialize};
use throng_client_core::Irregularity;
use throng_wire::{Event, EventKind};

use crate::lane::{Lane, Stamp};

/// Results of the checks. Every field except `events_checked` and `copies*` must be 0.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub(crate) struct Checks {
    /// Events that were delivered and compared.
    pub(crate) events_checked: u64,
    /// Numbers that were skipped in a delivered sequence.
    pub(crate) gaps: u64,
    /// Events that were delivered twice.
    pub(crate) duplicates: u64,
    /// Events that were delivered for the first time after a later one.
    pub(crate) reorders: u64,
    /// Acknowledged sends that are missing in the history.
    pub(crate) lost: u64,
    /// Sends that are in the history more than once.
    pub(crate) stored_twice: u64,
    /// Acks whose number differs from that in the history or in another ack.
    pub(crate) ack_mismatches: u64,
    /// Events in the history that were never delivered to one end.
    pub(crate) undelivered: u64,
    /// Events whose content differs between delivery and history.
    pub(crate) content_mismatches: u64,
    /// Histories with gaps, or that could not be read completely.
    pub(crate) history_errors: u64,
    /// Cursors that were reset although nothing was restored or deleted by retention.
    pub(crate) resets: u64,
    /// Sends refused with UNKNOWN_OUTCOME or CONFLICT. This never happens to a client that respects its window.
    pub(crate) lost_track: u64,
    /// Sends and copies of sends that had no answer at the end.
    pub(crate) unanswered: u64,
    /// Copies to send in addition to the first transmission.
    pub(crate) copies: u64,
    /// Answers to copies. Each was compared with the first answer.
    pub(crate) copies_answered: u64,
    /// Copies whose answer was waived: after that many newer sends, the channel may have forgotten the original.
    pub(crate) copies_given_up: u64,
    /// Consecutive sends of one sender that were stored in the wrong order (SPEC W-PUB-12).
    pub(crate) sender_inversions: u64,
}

impl Checks {
    /// Number of violated guarantees.
    pub(crate) fn violations(&self) -> u64 {
        let own = [self.gaps, self.duplicates, self.reorders, self.lost, self.stored_twice, self.undelivered];
        own.into_iter().chain([self.sender_inversions]).chain(self.others().map(|(_, count)| count)).sum()
    }

    /// Names and counts of the violations that the summary line does not list one by one.
    pub(crate) fn others(&self) -> [(&'static str, u64); 6] {
        [
            ("acks with a wrong number", self.ack_mismatches),
            ("wrong contents", self.content_mismatches),
            ("unreadable histories", self.history_errors),
            ("cursor resets", self.resets),
            ("sends refused as unknown", self.lost_track),
            ("unanswered", self.unanswered),
        ]
    }

    /// The summary line.
    pub(crate) fn line(&self) -> String {
        let others = self.others();
        let mut line = format!(
            "{} events checked: {} lost, {} duplicated, {} reordered, {} gaps, {} other violations",
            self.events_checked,
            self.lost + self.undelivered,
            self.duplicates + self.stored_twice,
            self.reorders + self.sender_inversions,
            self.gaps,
            others.iter().map(|(_, count)| count).sum::<u64>(),
        );
        for (name, count) in others.iter().filter(|(_, count)| *count > 0) {
            line += &format!(", {count} {name}");
        }
        line
    }
}

/// DELIVER frames that broke the protocol. The client machine repairs them, so [`Checks`] cannot see them. Every field
/// must be 0.
#[derive(Clone, Copy, Debug, Default, Deserialize, Serialize)]
pub(crate) struct Pushes {
    /// The event before the frame was neither pushed nor announced by LAGGED.
    pub(crate) after_gap: u64,
    /// The frame repeated the previous one.
    pub(crate) repeated: u64,
    /// The frame came after one with a higher number.
    pub(crate) late: u64,
}

impl Pushes {
    pub(crate) fn count(&mut self, irregularity: Irregularity) {
        *match irregularity {
            Irregularity::AfterGap => &mut self.after_gap,
            Irregularity::Repeated => &mut self.repeated,
            Irregularity::Late => &mut self.late,
        } += 1;
    }

    /// Describes the violations, if there are any.
    pub(crate) fn violations(&self) -> Option<String> {
        let Self { after_gap, repeated, late } = self;
        (after_gap + repeated + late > 0).then(|| {
            format!(
                "deliveries broke the protocol: {after_gap} after a gap, {repeated} repeated, {late} late"
            )
        })
    }
}

/// The events that were delivered to one end of a channel.
#[derive(Default)]
pub(crate) struct Track {
    /// The event after which the subscription began.
    base: u64,
    /// Digest of event `base` + n + 1 at index n. 0 means that it was not delivered.
    digests: Vec<u64>,
}

impl Track {
    /// Expects the events after number `base`.
    pub(crate) fn after(base: u64) -> Self {
        Self { base, digests: Vec::new() }
    }

    /// The event after which the subscription began.
    pub(crate) fn base(&self) -> u64 {
        self.base
    }

    /// The highest number that was delivered.
    pub(crate) fn head(&self) -> u64 {
        self.base + self.digests.len() as u64
    }

    /// Records a delivered event.
    pub(crate) fn delivered(&mut self, event: &Event, checks: &mut Checks) {
        checks.events_checked += 1;
        let digest = digest(event);
        let next = self.head() + 1;
        match event.seq.0 {
            seq if seq == next => self.digests.push(digest),
            seq if seq > next => {
                checks.gaps += seq - next;
                self.digests.resize((seq - self.base) as usize - 1, 0);
                self.digests.push(digest);
            }
            seq => {
                let before = seq.checked_sub(self.base + 1).and_then(|at| self.digests.get_mut(at as usize));
                match before {
                    Some(known) if *known == 0 => {
                        checks.reorders += 1;
                        *known = digest;
                    }
                    _ => checks.duplicates += 1,
                }
            }
        }
    }

    /// Compares an event from the history with the delivered one.
    pub(crate) fn compare(&self, event: &Event, checks: &mut Checks) {
        if (1..=self.base).contains(&event.seq.0) {
            return;
        }
        match event.seq.0.checked_sub(self.base + 1).and_then(|at| self.digests.get(at as usize)) {
            None | Some(0) => checks.undelivered += 1,
            Some(known) if *known != digest(event) => checks.content_mismatches += 1,
            Some(_) => {}
        }
    }
}

/// Digest of the fields that must be the same wherever the event is read: number, kind, sender and content. Never 0.
pub(crate) fn digest(event: &Event) -> u64 {
    let mut hasher = DefaultHasher::new();
    (event.seq.0, event.kind.0, event.sender.0, event.ts.0, &event.body[..]).hash(&mut hasher);
    hasher.finish() | 1
}

/// Checks that the only lane of a channel has moved its head from `base` by its number of acknowledged sends, and that
/// all acknowledged numbers are different.
pub(crate) fn compare_head(lane: &Lane, base: u64, head: u64, checks: &mut Checks) {
    let mut seqs: Vec<u64> = lane.seqs.iter().copied().filter(|seq| *seq != 0).collect();
    seqs.sort_unstable();
    let acked = seqs.len() as u64;
    let stored = head.saturating_sub(base);
    checks.events_checked += acked;
    checks.stored_twice += seqs.windows(2).filter(|pair| pair[0] == pair[1]).count() as u64;
    checks.ack_mismatches += seqs.iter().filter(|seq| **seq <= base || **seq > head).count() as u64;
    checks.lost += acked.saturating_sub(stored);
    if lane.unanswered() == 0 && lane.refused == 0 {
        checks.stored_twice += stored.saturating_sub(acked);
    }
}

/// Compares a channel's history with the sends of its lanes.
pub(crate) struct HistoryCheck {
    first_lane: u32,
    seen: Vec<BTreeSet<u64>>,
    last_counter: Vec<Option<u64>>,
    next_seq: u64,
}

impl HistoryCheck {
    /// Checks the lanes `first_lane ..` that write into the channel.
    pub(crate) fn new(first_lane: usize, lanes: usize) -> Self {
        Self {
            first_lane: first_lane as u32,
            seen: vec![BTreeSet::new(); lanes],
            last_counter: vec![None; lanes],
            next_seq: 1,
        }
    }

    /// Begins after this event instead of at the first one.
    pub(crate) fn after(self, seq: u64) -> Self {
        Self { next_seq: seq + 1, ..self }
    }

    /// Checks the next event of the history. `lanes` are the lanes of the channel.
    pub(crate) fn event(&mut self, event: &Event, lanes: &[Lane], checks: &mut Checks) {
        checks.history_errors += u64::from(event.seq.0 != self.next_seq);
        self.next_seq = event.seq.0 + 1;
        if event.kind != EventKind::MESSAGE {
            return;
        }
        let stamp = Stamp::decode(&event.body);
        let place =
            stamp.and_then(|stamp| Some((stamp.lane.checked_sub(self.first_lane)? as usize, stamp.counter)));
        let Some((lane, counter)) = place.filter(|(lane, _)| *lane < lanes.len()) else {
            checks.content_mismatches += 1; // a message that was never sent
            return;
        };
        if !self.seen[lane].insert(counter) {
            checks.stored_twice += 1;
        }
        let named = lanes[lane].seqs.get(counter as usize).copied();
        checks.ack_mismatches += u64::from(named.is_none_or(|named| named != 0 && named != event.seq.0));
        let before = self.last_counter[lane].replace(counter);
        checks.sender_inversions += u64::from(before.is_some_and(|before| before > counter));
    }

    /// Checks for missing sends at the end of the history.
    pub(crate) fn finish(&self, lanes: &[Lane], checks: &mut Checks) {
        for (lane, seen) in lanes.iter().zip(&self.seen) {
            for (counter, seq) in lane.seqs.iter().enumerate() {
                checks.lost += u64::from(*seq != 0 && !seen.contains(&(counter as u64)));
            }
        }
    }
}

/// A message for tests.
#[cfg(test)]
pub(crate) fn message(seq: u64, body: bytes::Bytes) -> Event {
    use throng_wire::{Attributes, MemberNo, Seq, ServerTs};
    let kind = EventKind::MESSAGE;
    let attributes = Attributes::NONE;
    Event { seq: Seq(seq), kind, sender: MemberNo(1), ts: ServerTs(0), origin: None, attributes, body }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use throng_base::Instant;
    use throng_wire::{ChannelId, ClientMsgId, Seq};

    use super::*;
    use crate::lane::Copies;

    fn event(seq: u64, counter: u64) -> Event {
        let stamp = Stamp { lane: 0, counter, intended: Instant::ZERO, handed: Instant::ZERO };
        message(seq, stamp.encode(40))
    }

    fn lane(acked: &[u64]) -> Lane {
        let mut lane = Lane::new(0, ChannelId::NIL);
        for (n, seq) in acked.iter().enumerate() {
            let id = ClientMsgId(n as u64 + 1);
            lane.sent(Instant::ZERO, id, Instant::ZERO, Bytes::new(), Copies::default());
            lane.acked(Instant::ZERO, id, Seq(*seq));
        }
        lane
    }

    fn delivered(seqs: &[u64]) -> Checks {
        let mut track = Track::default();
        let mut checks = Checks::default();
        seqs.iter().for_each(|seq| track.delivered(&event(*seq, *seq), &mut checks));
        checks
    }

    fn history(acked: &[u64], counters: &[u64]) -> Checks {
        let lanes = [lane(acked)];
        let mut checks = Checks::default();
        let mut history = HistoryCheck::new(0, 1);
        for (n, counter) in counters.iter().enumerate() {
            history.event(&event(n as u64 + 1, *counter), &lanes, &mut checks);
        }
        history.finish(&lanes, &mut checks);
        checks
    }

    #[test]
    fn each_fault_of_delivery_has_its_name() {
        assert_eq!(delivered(&[1, 2, 3]).violations(), 0);
        assert_eq!(delivered(&[1, 4]).gaps, 2);
        assert_eq!(delivered(&[1, 2, 2]).duplicates, 1);
        assert_eq!(delivered(&[1, 3, 2]).reorders, 1);
        assert_eq!(delivered(&[0]).duplicates, 1);
    }

    #[test]
    fn each_fault_of_storage_has_its_name() {
        assert_eq!(history(&[1, 2], &[0, 1]).violations(), 0);
        assert_eq!(history(&[1, 2], &[0]).lost, 1);
        assert_eq!(history(&[1], &[0, 0]).stored_twice, 1);
        assert_eq!(history(&[2, 1], &[0, 1]).ack_mismatches, 2);
        let inverted = history(&[2, 1], &[1, 0]);
        assert_eq!((inverted.sender_inversions, inverted.violations()), (1, 1));
        assert_eq!(history(&[], &[0]).ack_mismatches, 1);
    }

    #[test]
    fn a_late_subscription_owes_only_the_later_events() {
        let mut track = Track::after(5);
        let mut checks = Checks::default();
        [6, 8, 5].into_iter().for_each(|seq| track.delivered(&event(seq, seq), &mut checks));
        assert_eq!((track.head(), checks.gaps, checks.duplicates), (8, 1, 1));
        (1..=8).for_each(|seq| track.compare(&event(seq, seq), &mut checks));
        assert_eq!((checks.undelivered, checks.content_mismatches), (1, 0));
    }

    #[test]
    fn delivery_and_history_must_agree() {
        let mut track = Track::default();
        let mut checks = Checks::default();
        track.delivered(&event(1, 1), &mut checks);
        track.compare(&event(1, 1), &mut checks);
        assert_eq!(checks.violations(), 0);
        track.compare(&event(1, 2), &mut checks);
        track.compare(&event(2, 3), &mut checks);
        assert_eq!((checks.content_mismatches, checks.undelivered), (1, 1));
    }

    #[test]
    fn a_head_must_advance_by_the_number_of_acks() {
        let found = |acked: &[u64], head| {
            let mut checks = Checks::default();
            compare_head(&lane(acked), 1, head, &mut checks);
            [checks.lost, checks.stored_twice, checks.ack_mismatches]
        };
        assert_eq!([found(&[2, 3], 3), found(&[2, 3], 2)], [[0, 0, 0], [1, 0, 1]]);
        assert_eq!([found(&[2, 3], 4), found(&[2, 2], 3)], [[0, 1, 0]; 2]);
    }
}
