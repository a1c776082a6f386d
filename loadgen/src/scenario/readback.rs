//! `readback`: reads the histories of an earlier messenger run and computes a digest. Compare the digests of two
//! replicas, or of one replica before and after an event.

use std::hash::{DefaultHasher, Hasher};

use throng_base::Instant;
use throng_client_core::{CURRENT_EPOCH, ClientEvent, Config, RequestError};
use throng_wire::frame::{Answer, Fetch, Freshness, Op, Page};
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{ChannelId, Event, Seq};

use super::cli::ReadbackArgs;
use super::driver::{Driver, Task};
use crate::check;
use crate::exit::{Exit, Failure};
use crate::fleet::SessionNo;
use crate::print::outln;
use crate::report::Report;

/// A channel, read by the first end of its pair.
struct Reading {
    channel: ChannelId,
    next: u64,
    digest: DefaultHasher,
    has_asked: bool,
    is_done: bool,
}

struct Readback {
    freshness: Freshness,
    readings: Vec<Reading>,
    /// Number of events read.
    events: u64,
    done: usize,
    /// Gaps in the history, and unexpected answers.
    errors: Vec<String>,
}

pub(super) fn run(args: &ReadbackArgs) -> Result<Exit, Failure> {
    let mut driver = Driver::new(&args.common, args.pairs * 2, Config { inbox: false, ..Config::default() })?;
    let mut report = Report::new("readback", driver.identities.run_id());
    report.channels = args.pairs;
    let readings = (0..args.pairs).map(|pair| Reading {
        channel: ChannelId::direct(driver.identities.user(pair * 2), driver.identities.user(pair * 2 + 1)),
        next: 1,
        digest: DefaultHasher::new(),
        has_asked: false,
        is_done: false,
    });
    let mut readback = Readback {
        freshness: if args.stale { Freshness::Stale } else { Freshness::Linearizable },
        readings: readings.collect(),
        events: 0,
        done: 0,
        errors: Vec::new(),
    };
    // The second ends connect too, so that sessions and users have the same numbers.
    let connected = driver.connect(args.pairs * 2, |user| user, &mut readback)?;
    if connected.note(&mut report, "connecting") {
        driver.drive(&mut readback, args.within)?.note(&mut report, "reading the histories");
    }
    let mut all = DefaultHasher::new();
    readback.readings.iter().for_each(|reading| all.write_u64(reading.digest.finish()));
    outln!(
        "readback: {} of {} channels, {} events, digest {:016x}",
        readback.done,
        args.pairs,
        readback.events,
        all.finish()
    );
    for error in readback.errors.iter().take(3) {
        outln!("  {error}");
    }
    if !readback.errors.is_empty() {
        report.outcome(Exit::Incorrect, format!("{} answers were wrong", readback.errors.len()));
    }
    super::conclude(driver, report, &args.common)
}

impl Readback {
    /// Reconnects need no special handling, because the machine repeats unanswered requests.
    fn connected(&mut self, driver: &mut Driver, session: SessionNo) {
        if !core::mem::replace(&mut self.readings[session / 2].has_asked, true) {
            self.fetch(driver, session);
        }
    }

    fn fetch(&mut self, driver: &mut Driver, session: SessionNo) {
        let reading = &self.readings[session / 2];
        let request = Op::Fetch(Fetch {
            channel: reading.channel,
            after: Seq(reading.next - 1),
            epoch: CURRENT_EPOCH,
            limit: PAGE_EVENTS_MAX as u16,
            freshness: self.freshness,
            is_current: false,
        });
        let asked = driver.fleet.act(session, |client, now| client.request(now, request));
        assert!(asked.is_ok(), "a session has one request at a time");
    }

    fn page(&mut self, driver: &mut Driver, session: SessionNo, head: Seq, events: &[Event]) {
        let reading = &mut self.readings[session / 2];
        for event in events {
            if event.seq.0 != reading.next {
                self.errors.push(format!("event {} instead of {}", event.seq, reading.next));
            }
            reading.next = event.seq.0 + 1;
            reading.digest.write_u64(check::digest(event));
        }
        self.events += events.len() as u64;
        if reading.next <= head.0 && !events.is_empty() {
            return self.fetch(driver, session);
        }
        if reading.next != head.0 + 1 {
            self.errors.push(format!("read up to {}, but the head is {head}", reading.next - 1));
        }
        self.finish(session);
    }

    fn finish(&mut self, session: SessionNo) {
        let before = core::mem::replace(&mut self.readings[session / 2].is_done, true);
        self.done += usize::from(!before);
    }
}

impl Task for Readback {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        if session % 2 == 1 {
            return;
        }
        match event {
            ClientEvent::Connected(_) => self.connected(driver, session),
            ClientEvent::Answered { result, .. } => match result {
                Ok(Answer::Page(Page { head, events, .. })) => self.page(driver, session, head, &events),
                Err(RequestError::Timeout) => self.fetch(driver, session),
                Err(error) => {
                    self.errors.push(error.to_string());
                    self.finish(session);
                }
                Ok(_) => {
                    self.errors.push("the cursor was reset".into());
                    self.finish(session);
                }
            },
            _ => {}
        }
    }

    fn due(&mut self, _: &mut Driver, _: Instant) -> Option<Instant> {
        None
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        self.done == self.readings.len()
    }

    fn line(&mut self) -> String {
        format!("read {}/{} channels, {} events", self.done, self.readings.len(), self.events)
    }
}
