//! Reads the history of every channel once, and compares it with the acks and with the deliveries to every member.

use std::collections::HashMap;
use std::ops::Range;

use throng_base::Instant;
use throng_client_core::{Answer, ClientEvent, Cursor, Request};
use throng_wire::frame::Freshness;
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{Event, RequestId, Seq};

use super::chats::Chats;
use crate::check::{Checks, HistoryCheck};
use crate::fleet::SessionNo;
use crate::lane::Lane;
use crate::latency::Latency;
use crate::limits::VERIFIES_MAX;
use crate::scenario::sender::Sender;
use crate::scenario::stage::{Act, Stage};

/// The history of a channel while its first member reads it.
struct Reading {
    members: Range<usize>,
    check: HistoryCheck,
    /// Number of events read so far.
    read: u64,
}

pub(super) struct Histories<'a> {
    chats: &'a Chats,
    lanes: &'a [Lane],
    checks: &'a mut Checks,
    /// Number of channels whose reading has begun.
    begun: usize,
    verified: usize,
    in_flight: HashMap<(SessionNo, RequestId), Reading>,
}

impl<'a> Histories<'a> {
    pub(super) fn new(chats: &'a Chats, sender: &'a mut Sender) -> Self {
        let (lanes, checks) = (&sender.lanes, &mut sender.checks);
        Self { chats, lanes, checks, begun: 0, verified: 0, in_flight: HashMap::new() }
    }

    /// Number of histories that were not read to their end.
    pub(super) fn unverified(&self) -> usize {
        self.chats.channels.len() - self.verified
    }

    /// Asks for the next page. A client accepts [`VERIFIES_MAX`] requests unless it has ended, and then the history
    /// stays unverified.
    fn fetch(&mut self, stage: &mut Stage, reading: Reading) {
        let Lane { session, channel, .. } = self.lanes[reading.members.start];
        let request = Request::Fetch {
            channel,
            cursor: Cursor::after(Seq(reading.read)),
            limit: PAGE_EVENTS_MAX as u16,
            freshness: Freshness::Linearizable,
            is_current: false,
        };
        if let Ok(id) = stage.fleet.act(session, |client, now| client.request(now, request)) {
            self.in_flight.insert((session, id), reading);
        }
    }

    fn page(&mut self, stage: &mut Stage, mut reading: Reading, head: Seq, events: &[Event]) {
        let (lanes, tracks) =
            (&self.lanes[reading.members.clone()], &self.chats.tracks[reading.members.clone()]);
        for event in events {
            reading.check.event(event, lanes, self.checks);
            tracks.iter().for_each(|track| track.compare(event, self.checks));
        }
        self.checks.events_checked += events.len() as u64;
        reading.read += events.len() as u64;
        if reading.read < head.0 && !events.is_empty() {
            return self.fetch(stage, reading);
        }
        let is_short = reading.read != head.0 || tracks.iter().any(|track| track.head() > head.0);
        self.checks.history_errors += u64::from(is_short);
        reading.check.finish(lanes, self.checks);
        self.verified += 1;
    }
}

impl Act for Histories<'_> {
    fn event(&mut self, stage: &mut Stage, session: SessionNo, event: ClientEvent) {
        match event {
            ClientEvent::Answered { request, result } => {
                if let Some(reading) = self.in_flight.remove(&(session, request))
                    && let Ok(Answer::Page { head, events, .. }) = result
                {
                    self.page(stage, reading, head, &events);
                }
            }
            ClientEvent::Delivered { channel, event, .. } => {
                // A newer event counts as undelivered when its page is compared.
                let head = self.chats.member(session, channel).map(|member| self.chats.head(member));
                self.checks.duplicates += u64::from(head.is_some_and(|head| event.seq <= head));
            }
            ClientEvent::Reset { .. } => self.checks.resets += 1,
            _ => {}
        }
    }

    fn due(&mut self, stage: &mut Stage, now: Instant) -> Option<Instant> {
        while self.in_flight.len() < VERIFIES_MAX
            && let Some(members) = self.chats.channels.get(self.begun)
        {
            self.begun += 1;
            let check = HistoryCheck::new(members.start, members.len());
            self.fetch(stage, Reading { members: members.clone(), check, read: 0 });
        }
        // The answers of this turn make room for further readings, so do not sleep long.
        Some(now + super::users::STEP)
    }

    fn is_over(&mut self, _: &Stage, _: Instant) -> bool {
        self.begun == self.chats.channels.len() && self.in_flight.is_empty()
    }

    fn line(&mut self) -> String {
        format!("reading histories: {}/{}", self.verified, self.chats.channels.len())
    }

    fn take_interval(&mut self, _: &mut dyn FnMut(&'static str, &mut Latency)) {}
}
