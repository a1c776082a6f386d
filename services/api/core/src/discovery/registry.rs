//! One process's view of the gateways, made from the lists that nodes send.

use std::collections::{BTreeMap, BTreeSet};

use throng_base::Instant;
use throng_wire::UserId;
use throng_wire::discovery::{GatewayReport, GatewayState, Probed};
use throng_wire::limits::{GATEWAY_LEASE, GATEWAYS_MAX};
use throng_wire::link::GatewayId;

use crate::limits::{LAST_GOOD_TIME, LISTS_MISSED_MAX, LOST_AT_ONCE, LOST_SHOWN_TIME, PROBERS_AGREEING};

/// A gateway that has a lease, or has lost it recently.
#[derive(Clone, Debug)]
pub struct Known {
    /// Its last report.
    pub report: GatewayReport,
    /// When its lease ended.
    pub lost: Option<Instant>,
    /// Number of consecutive lists that lacked it.
    missed: u8,
    /// Number of consecutive findings that its probes were lost.
    failures: u8,
    /// Whether it was lost together with most others, which is more often a fault of the nodes than of the gateways.
    is_kept: bool,
    /// Clients that this process has sent there since the last list.
    pub(super) promised: u64,
}

/// All gateways that a process knows.
#[derive(Debug, Default)]
pub struct Registry {
    /// At most twice [`GATEWAYS_MAX`].
    pub(super) known: BTreeMap<GatewayId, Known>,
    pub(super) own: Option<GatewayId>,
    /// When the last list arrived.
    heard: Option<Instant>,
    /// The users who are counted in a `promised`.
    pub(super) counted: BTreeSet<UserId>,
}

impl Known {
    fn new(report: GatewayReport) -> Self {
        Self { report, lost: None, missed: 0, failures: 0, is_kept: false, promised: 0 }
    }

    /// Returns whether it holds its lease, but probes cannot connect to it or get no answer.
    pub(super) fn fails_probes(&self) -> bool {
        self.failures >= PROBERS_AGREEING
    }

    /// Returns whether clients may be sent there.
    pub(super) fn is_candidate(&self, now: Instant) -> bool {
        let is_there = self.lost.is_none_or(|lost| self.is_kept && now.since(lost) < LAST_GOOD_TIME);
        is_there && self.report.state == GatewayState::Open && self.report.sessions < self.report.mark
    }
}

impl Registry {
    /// Sets the state of this process, which is newer than that in any list.
    pub fn handle_own(&mut self, mut report: GatewayReport) {
        self.own = Some(report.id);
        let own = self.known.entry(report.id).or_insert_with(|| Known::new(report.clone()));
        report.machine = own.report.machine; // only the loop that sends the report knows it
        own.report = report;
    }

    /// Takes over the list of one node. While none arrives, the last one stays in use.
    pub fn handle_list(&mut self, now: Instant, list: Vec<GatewayReport>) {
        self.heard = Some(now);
        self.counted.clear();
        for known in self.known.values_mut() {
            known.promised = 0;
            known.missed = known.missed.saturating_add(u8::from(Some(known.report.id) != self.own));
        }
        for report in list.into_iter().filter(|report| report.check().is_ok()) {
            let before = self.known.get(&report.id).map_or(0, |known| known.failures);
            let failures = match report.probed {
                Probed::No => before,
                Probed::Answered => 0,
                Probed::Lost => before.saturating_add(1),
            };
            match self.known.get_mut(&report.id).filter(|_| Some(report.id) == self.own) {
                Some(own) => (own.report.machine, own.failures) = (report.machine, failures),
                None => drop(self.known.insert(report.id, Known { failures, ..Known::new(report) })),
            }
        }
        self.note_losses(now);
        self.forget(now);
    }

    fn note_losses(&mut self, now: Instant) {
        for known in self.known.values_mut().filter(|known| known.missed >= LISTS_MISSED_MAX) {
            known.lost.get_or_insert(now);
        }
        let is_in_wave = |known: &Known| {
            known.report.state == GatewayState::Open
                && known.lost.is_some_and(|at| now.since(at) <= LOST_AT_ONCE)
        };
        let wave = self.known.values().filter(|known| is_in_wave(known)).count();
        let alive = self.known.values().filter(|known| known.lost.is_none()).count();
        if wave > alive.max(1) {
            self.known.values_mut().filter(|known| is_in_wave(known)).for_each(|known| known.is_kept = true);
        }
    }

    /// Removes the gateways that have stopped on purpose, were restarted, or have been lost for a long time.
    fn forget(&mut self, now: Instant) {
        let place = |known: &Known| (known.report.machine, known.report.listen);
        let taken: BTreeSet<_> = self.known.values().filter(|known| known.missed == 0).map(place).collect();
        let is_crowded = self.known.len() > 2 * GATEWAYS_MAX;
        self.known.retain(|_, known| {
            let is_old = known.lost.is_some_and(|lost| now.since(lost) >= LOST_SHOWN_TIME);
            let has_stopped = known.report.state == GatewayState::Stopping;
            known.missed == 0 || !(is_old || is_crowded || has_stopped || taken.contains(&place(known)))
        });
    }

    /// Returns all gateways.
    pub fn all(&self) -> impl Iterator<Item = &Known> {
        self.known.values()
    }

    /// Returns the report of this process, if it is a gateway.
    pub fn own(&self) -> Option<&GatewayReport> {
        Some(&self.known.get(&self.own?)?.report)
    }

    /// Returns the other gateways of this one's region. One without a public URL does not count for one that has one.
    fn neighbours(&self) -> impl Iterator<Item = &Known> {
        let is_near = |own: &GatewayReport, other: &GatewayReport| {
            other.id != own.id
                && other.mark > 0
                && other.region == own.region
                && (own.url.is_empty() || !other.url.is_empty())
        };
        self.all().filter(move |known| self.own().is_some_and(|own| is_near(own, &known.report)))
    }

    /// Returns whether another gateway of this one's region has room.
    pub fn has_room_nearby(&self, now: Instant) -> bool {
        self.neighbours()
            .any(|known| known.lost.is_none() && !known.fails_probes() && known.is_candidate(now))
    }

    /// Returns whether this gateway accepts clients while all others of its zone are drained.
    pub fn is_open_in_drained_zone(&self) -> bool {
        let Some(own) =
            self.own().filter(|own| own.state == GatewayState::Open && own.mark > 0 && !own.zone.is_empty())
        else {
            return false;
        };
        let mut others = self.neighbours().filter(|known| known.report.zone == own.zone).peekable();
        others.peek().is_some() && others.all(|known| known.report.state == GatewayState::Draining)
    }

    /// Returns whether another running process reports the number of this one.
    pub fn is_number_taken(&self) -> bool {
        let mut running = self.all().filter(|known| known.missed == 0).map(|known| &known.report);
        self.own().is_some_and(|own| running.any(|other| other.node == own.node && other.id != own.id))
    }

    /// Returns whether a gateway may be gone. If the lists have ceased, the fault may well be that of this process.
    pub(super) fn is_in_doubt(&self, now: Instant, known: &Known) -> bool {
        let is_stale = self.heard.is_some_and(|heard| now.since(heard) >= GATEWAY_LEASE);
        known.lost.is_some() || (is_stale && Some(known.report.id) == self.own)
    }
}
