//! Reads the history of every channel, and compares it with the acks and with the deliveries to every member.

use std::collections::HashMap;
use std::ops::Range;

use throng_base::Instant;
use throng_client_core::{CURRENT_EPOCH, ClientEvent};
use throng_wire::frame::{Answer, Fetch, Freshness, Op, Page};
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{Event, RequestId, Seq};

use super::chats::Chats;
use super::kind::Audit;
use crate::check::{self, HistoryCheck, Track};
use crate::fleet::SessionNo;
use crate::lane::Lane;
use crate::limits::VERIFIES_MAX;
use crate::scenario::driver::{Driver, Task};
use crate::scenario::sender::Sender;

/// The history of a channel while one of its members reads it.
struct Reading {
    members: Range<usize>,
    /// The reader, followed by the other members whose deliveries are compared with this reading.
    compared: Range<usize>,
    /// The first member's reading is also compared with the sends.
    sends: Option<HistoryCheck>,
    /// The last event that was read or skipped.
    read: u64,
}

pub(super) struct Histories<'a> {
    audit: Audit,
    chats: &'a mut Chats,
    sender: &'a mut Sender,
    /// Number of readings: in total, begun and complete.
    readings: usize,
    begun: usize,
    verified: usize,
    in_flight: HashMap<(SessionNo, RequestId), Reading>,
}

impl<'a> Histories<'a> {
    pub(super) fn new(audit: Audit, chats: &'a mut Chats, sender: &'a mut Sender) -> Self {
        let readings =
            if audit == Audit::EveryMember { chats.tracks.len() } else { chats.layout.channels.len() };
        Self { audit, chats, sender, readings, begun: 0, verified: 0, in_flight: HashMap::new() }
    }

    /// Number of histories that were not read to their end.
    pub(super) fn unverified(&self) -> usize {
        self.readings - self.verified
    }

    /// Returns `None` if the run has neither written to the channel nor subscribed to it.
    fn reading(&self, number: usize) -> Option<Reading> {
        let (members, compared) = if self.audit == Audit::EveryMember {
            (self.chats.members_with(number), number..number + 1)
        } else {
            let members = &self.chats.layout.channels[number];
            (members.clone(), members.clone())
        };
        // What earlier runs have written is not compared.
        let read = if members.len() == 1 && self.audit.has_subscribers() {
            self.sender.lanes[members.start].seqs.iter().filter(|seq| **seq > 0).min()? - 1
        } else if self.chats.layout.has_past {
            self.chats.tracks[members.clone()].iter().map(Track::base).max().unwrap_or(0)
        } else {
            0
        };
        let sends = (compared.start == members.start)
            .then(|| HistoryCheck::new(members.start, members.len()).after(read));
        Some(Reading { members, compared, sends, read })
    }

    /// Asks for the next page. A client accepts [`VERIFIES_MAX`] requests unless it has ended, and then the history
    /// stays unverified.
    fn fetch(&mut self, driver: &mut Driver, reading: Reading) {
        let Lane { session, channel, .. } = self.sender.lanes[reading.compared.start];
        let request = Op::Fetch(Fetch {
            channel,
            after: Seq(reading.read),
            epoch: CURRENT_EPOCH,
            limit: if self.audit == Audit::Heads { 1 } else { PAGE_EVENTS_MAX as u16 },
            freshness: Freshness::Linearizable,
            is_current: false,
        });
        if let Ok(id) = driver.fleet.act(session, |client, now| client.request(now, request)) {
            self.in_flight.insert((session, id), reading);
        }
    }

    fn page(&mut self, driver: &mut Driver, mut reading: Reading, head: Seq, events: &[Event]) {
        let lanes = &self.sender.lanes[reading.members.clone()];
        let checks = &mut self.sender.checks;
        let tracks = &self.chats.tracks[reading.compared.clone()];
        if self.audit == Audit::Heads {
            check::compare_head(&lanes[0], tracks[0].head(), head.0, checks);
            self.verified += 1;
            return;
        }
        for event in events {
            if let Some(sends) = &mut reading.sends {
                sends.event(event, lanes, checks);
            }
            if tracks.len() > 1 || self.audit == Audit::EveryMember {
                tracks.iter().for_each(|track| track.compare(event, checks));
            }
        }
        checks.events_checked += events.len() as u64;
        reading.read += events.len() as u64;
        if reading.read < head.0 && !events.is_empty() {
            return self.fetch(driver, reading);
        }
        let is_short = reading.read != head.0 || tracks.iter().any(|track| track.head() > head.0);
        checks.history_errors += u64::from(is_short);
        if let Some(sends) = &reading.sends {
            sends.finish(lanes, checks);
        }
        self.verified += 1;
    }
}

impl Task for Histories<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        let member = self.chats.member_of(session, &event);
        match event {
            ClientEvent::Answered { request, result } => {
                if let Some(reading) = self.in_flight.remove(&(session, request))
                    && let Ok(Answer::Page(Page { head, events, .. })) = result
                {
                    self.page(driver, reading, head, &events);
                }
            }
            ClientEvent::Delivered { event, .. } if self.audit == Audit::EveryMember => {
                // Draining does not wait for the joins at the start of a chat without messages.
                if let Some(member) = member {
                    self.chats.deliver(self.sender, member, &event);
                }
            }
            ClientEvent::Delivered { event, .. } => {
                // A newer event counts as undelivered when its page is compared.
                let head = member.map(|member| self.chats.head(member));
                self.sender.checks.duplicates += u64::from(head.is_some_and(|head| event.seq <= head));
            }
            ClientEvent::Reset { .. } => self.sender.checks.resets += 1,
            _ => {
                if let Some(member) = member {
                    self.sender.answered(driver, member, &event);
                }
            }
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        while self.in_flight.len() < VERIFIES_MAX && self.begun < self.readings && !driver.fleet.is_behind() {
            match self.reading(self.begun) {
                Some(reading) => self.fetch(driver, reading),
                None => self.verified += 1,
            }
            self.begun += 1;
        }
        // The answers of this turn make room for further readings, so do not sleep long.
        Some(now + super::users::STEP)
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        self.begun == self.readings && self.in_flight.is_empty()
    }

    fn line(&mut self) -> String {
        let what = if self.audit == Audit::Heads { "verifying" } else { "reading histories" };
        format!("{what}: {}/{}", self.verified, self.readings)
    }
}
