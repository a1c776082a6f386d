//! Measures the way between the generator and the gateways, which no stage of the server covers.
//!
//! A gateway loop answers a PING itself. Its round trip therefore consists of the network, the sockets, the wake-ups of
//! both loops, and the time until each loop gets to the socket. Messages take the same way.

use std::collections::BTreeMap;
use std::time::Duration;

use throng_base::{Instant, Rng};

use crate::fleet::{Fleet, SessionNo};
use crate::latency::{Latency, Summary};

/// Number of PINGs per second over all sessions. A run of 20 s gets the mean to a few percent.
const PER_SECOND_MAX: f64 = 200.0;

/// Number of PINGs per second and session: a tenth of the frames that a gateway allows by default.
const PER_SESSION_MAX: f64 = 0.2;

/// Number of unanswered PINGs: those of a minute. Beyond that, none is sent.
const PENDING_MAX: usize = 12_000;

/// Sends PINGs on random sessions at random times.
pub(crate) struct Probe {
    rng: Rng,
    next: Instant,
    /// Send times of the unanswered PINGs, by session and nonce.
    pending: BTreeMap<(SessionNo, u64), Instant>,
    round_trip: Latency,
}

impl Probe {
    /// The first PING is due at `from`.
    pub(crate) fn new(from: Instant) -> Self {
        let rng = Rng::new(throng_runtime::unix_millis());
        Self { rng, next: from, pending: BTreeMap::new(), round_trip: Latency::new() }
    }

    /// Sends a PING if one is due. Returns when the next one is due.
    pub(crate) fn due(&mut self, fleet: &mut Fleet, now: Instant) -> Instant {
        if now < self.next {
            return self.next;
        }
        let sessions = fleet.len();
        let session = self.rng.below(sessions.max(1) as u64) as usize;
        if session < sessions
            && self.pending.len() < PENDING_MAX
            && let Some(nonce) = fleet.act(session, |client, now| client.ping(now))
        {
            self.pending.insert((session, nonce), now);
        }
        // Exponential gaps keep the PINGs independent of the schedule of the messages.
        let uniform = self.rng.between(1, 1 << 32) as f64 / (1u64 << 32) as f64;
        let per_second = (sessions.max(1) as f64 * PER_SESSION_MAX).min(PER_SECOND_MAX);
        self.next = now + Duration::from_secs_f64(uniform.ln().abs() / per_second);
        self.next
    }

    /// Handles a PONG, which answers all PINGs up to its nonce (SPEC W-HB-3).
    pub(crate) fn answered(&mut self, session: SessionNo, nonce: u64, now: Instant) {
        while let Some(sent) = self.take_oldest(session, nonce) {
            self.round_trip.record(now.since(sent), now.since(sent));
        }
    }

    /// Forgets the PINGs of a session that has a new connection.
    pub(crate) fn reconnected(&mut self, session: SessionNo) {
        while self.take_oldest(session, u64::MAX).is_some() {}
    }

    fn take_oldest(&mut self, session: SessionNo, nonce_max: u64) -> Option<Instant> {
        let (&key, _) = self.pending.range((session, 0)..=(session, nonce_max)).next()?;
        self.pending.remove(&key)
    }

    /// Returns `None` if no PING was answered.
    pub(crate) fn round_trip(&self) -> Option<Summary> {
        Some(self.round_trip.uncorrected()).filter(|summary| summary.count > 0)
    }
}
