//! History reads on their own schedule: a user opens a chat or scrolls up.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use throng_base::{Instant, Rng};
use throng_client_core::{CURRENT_EPOCH, RequestError};
use throng_wire::frame::{Answer, Fetch, Freshness, Op, Page};
use throng_wire::{Code, Event, RequestId, Seq};

use super::chats::Chats;
use crate::check::{Checks, Track};
use crate::fleet::SessionNo;
use crate::lane::Lane;
use crate::latency::Latency;
use crate::limits::{BACKLOG_MAX, SENDS_PER_TURN};
use crate::pace::{Pace, uniform};
use crate::profile::{Mix, Pages};
use crate::rows::Measure;
use crate::scenario::driver::Driver;
use crate::scenario::sender::Sender;

/// A read that is due or in flight.
#[derive(Clone, Copy, Debug)]
struct Read {
    member: usize,
    /// The page begins after this event.
    after: Seq,
    intended: Instant,
}

pub(super) struct Reads {
    /// The schedule, while there is one.
    pub(super) pace: Option<Pace>,
    pages: Pages,
    mix: Mix,
    rng: Rng,
    /// Due reads of sessions that have too many unanswered requests.
    backlog: VecDeque<Read>,
    /// Unanswered reads, each with the time when it was passed to its client. A client accepts 64.
    in_flight: BTreeMap<(SessionNo, RequestId), (Read, Instant)>,
    pub(super) latency: Latency,
    pub(super) answered: u64,
    /// Number of events in all answers.
    pub(super) events: u64,
    pub(super) failed: u64,
    pub(super) last_error: Option<RequestError>,
}

impl Reads {
    pub(super) fn new(pages: Pages, mix: Mix, rng: Rng) -> Self {
        Self {
            pace: None,
            pages,
            mix,
            rng,
            backlog: VecDeque::new(),
            in_flight: BTreeMap::new(),
            latency: Latency::new(),
            answered: 0,
            events: 0,
            failed: 0,
            last_error: None,
        }
    }

    /// Starts all reads that are due. Returns when to call this again.
    pub(super) fn due(
        &mut self,
        driver: &mut Driver,
        chats: &Chats,
        lanes: &[Lane],
        now: Instant,
    ) -> Option<Instant> {
        for _ in 0..SENDS_PER_TURN {
            if !self.backlog.front().copied().is_some_and(|read| self.start(driver, chats, lanes, read)) {
                break;
            }
            self.backlog.pop_front();
        }
        for _ in 0..SENDS_PER_TURN {
            if self.backlog.len() >= BACKLOG_MAX {
                return Some(now + Duration::from_millis(10));
            }
            let pace = self.pace.as_mut()?;
            let Some(intended) = pace.take(now) else { return pace.wake() };
            driver.departs(intended);
            let member = self.mix.member();
            let read =
                Read { member, after: page_start(self.pages, chats.head(member), &mut self.rng), intended };
            if !self.start(driver, chats, lanes, read) {
                self.backlog.push_back(read);
            }
        }
        Some(now)
    }

    /// Returns false if the session has too many unanswered requests.
    fn start(&mut self, driver: &mut Driver, chats: &Chats, lanes: &[Lane], read: Read) -> bool {
        let Lane { session, channel, .. } = lanes[read.member];
        // An app asks like this: for messages as they are now, including all that it has received (SPEC W-FETCH-2).
        let request = Op::Fetch(Fetch {
            channel,
            after: read.after,
            epoch: CURRENT_EPOCH,
            limit: self.pages.page,
            freshness: Freshness::AtLeast(chats.head(read.member)),
            is_current: true,
        });
        let Ok(id) = driver.fleet.act(session, |client, now| client.request(now, request)) else {
            return false;
        };
        self.in_flight.insert((session, id), (read, driver.fleet.now()));
        true
    }

    /// Measures and checks the answer to a read.
    pub(super) fn answer(
        &mut self,
        sender: &mut Sender,
        chats: &Chats,
        now: Instant,
        request: (SessionNo, RequestId),
        result: Result<Answer, RequestError>,
    ) {
        let Some((read, handed)) = self.in_flight.remove(&request) else { return };
        match result {
            Ok(Answer::Page(Page { events, .. })) => {
                self.answered += 1;
                self.events += events.len() as u64;
                if sender.measures(read.intended) {
                    self.latency.record(now.since(read.intended), now.since(handed));
                    sender.rows.record(Measure::Read, request.0, read.intended, now);
                }
                check_page(&chats.tracks[read.member], read.after, &events, &mut sender.checks);
            }
            // Retention has deleted these events.
            Ok(Answer::ResetChannel(_)) => {
                self.failed += 1;
                self.last_error =
                    Some(RequestError::Refused(Code::STALE_EPOCH, "The history was reset.".into()));
            }
            Ok(_) => sender.checks.history_errors += 1,
            Err(error) => (self.failed, self.last_error) = (self.failed + 1, Some(error)),
        }
    }

    /// Records how long the unanswered reads have waited, as a lower bound of their latency.
    pub(super) fn close(&mut self, sender: &mut Sender, now: Instant) {
        let backlog = self.backlog.iter().map(|read| (*read, now));
        for (read, handed) in self.in_flight.values().copied().chain(backlog) {
            if sender.measures(read.intended) {
                self.latency.record(now.since(read.intended), now.since(handed));
                let session = sender.lanes[read.member].session;
                sender.rows.record(Measure::Read, session, read.intended, now);
            }
        }
    }

    /// Whether a read of this session may be waiting.
    pub(super) fn waits_for(&self, session: SessionNo) -> bool {
        let own = (session, RequestId(0))..(session + 1, RequestId(0));
        !self.backlog.is_empty() || self.in_flight.range(own).next().is_some()
    }

    /// Whether the schedule has no further reads.
    pub(super) fn is_spent(&self) -> bool {
        self.pace.as_ref().is_none_or(|pace| pace.next().is_none())
    }

    /// Number of due reads without an answer.
    pub(super) fn unanswered(&self) -> usize {
        self.backlog.len() + self.in_flight.len()
    }
}

/// Chooses the event after which a page begins. It always draws twice, so that the seed alone decides which reads ask
/// for older pages.
fn page_start(pages: Pages, head: Seq, rng: &mut Rng) -> Seq {
    let newest = head.0.saturating_sub(pages.page.into());
    let is_older = uniform(rng) < pages.older_share;
    let older = rng.below(newest.max(1));
    Seq(if is_older { older } else { newest })
}

/// Checks that a page begins where it should (SPEC W-FETCH-1) and agrees with the deliveries to its reader.
fn check_page(track: &Track, after: Seq, events: &[Event], checks: &mut Checks) {
    checks.history_errors += u64::from(events.first().is_none_or(|first| first.seq.0 != after.0 + 1));
    // A page may be ahead of the deliveries.
    for event in events.iter().filter(|event| event.seq.0 <= track.head()) {
        checks.events_checked += 1;
        track.compare(event, checks);
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;

    #[test]
    fn most_reads_ask_for_the_newest_page_and_some_for_older_ones() {
        let pages = Pages { page: 20, older_share: 0.1 };
        let mut rng = Rng::new(1);
        let starts: Vec<_> = (0..1000).map(|_| page_start(pages, Seq(500), &mut rng).0).collect();
        let older = starts.iter().filter(|start| **start < 480).count();
        assert!((70..130).contains(&older) && starts.iter().max() == Some(&480), "{older}");
        assert!((0..100).all(|_| page_start(pages, Seq(2), &mut rng) == Seq(0)));
    }

    #[test]
    fn a_wrong_page_is_a_violation() {
        let event = |seq, body| crate::check::message(seq, Bytes::from_static(body));
        let mut track = Track::after(2);
        track.delivered(&event(3, b"hello"), &mut Checks::default());
        let violations = |events: &[Event]| {
            let mut checks = Checks::default();
            check_page(&track, Seq(2), events, &mut checks);
            checks.violations()
        };
        assert_eq!(violations(&[event(3, b"hello"), event(4, b"not delivered yet")]), 0);
        assert_eq!(
            [violations(&[]), violations(&[event(4, b"")]), violations(&[event(3, b"other")])],
            [1; 3]
        );
    }
}
