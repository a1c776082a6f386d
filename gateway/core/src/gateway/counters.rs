//! Counters of a gateway loop, shared by metrics and tests.

use throng_wire::Code;
use throng_wire::code::CODES;

use crate::ByDenial;

/// Totals since the loop started.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    /// Transports accepted.
    pub connects: u64,
    /// Transports refused because of a limit or because the gateway is draining.
    pub refused: u64,
    /// Connections passed on to the HTTP service.
    pub handed_over: u64,
    /// Upgrades with `X-Forwarded-For`, or whose `Host` was not the address on which the gateway listens.
    pub indirect: u64,
    /// Sessions that got GOAWAY because of the maximum age.
    pub aged: u64,
    /// Sessions authenticated.
    pub authenticated: u64,
    /// Tokens that sessions have renewed.
    pub tokens_renewed: u64,
    /// Clients that were refused a session, by reason.
    pub denials: ByDenial<u64>,
    /// Datagrams of WebTransport that sessions have sent.
    pub datagrams_in: u64,
    /// Datagrams sent to sessions.
    pub datagrams_out: u64,
    /// Frames received from clients.
    pub frames_in: u64,
    /// Requests sent to routers. A re-routed request counts each time.
    pub requests: u64,
    /// Requests sent on to the node that a router named as leader.
    pub rerouted: u64,
    /// FETCHes answered from a page that was read for many sessions.
    pub pages_shared: u64,
    /// Messages acknowledged, without probes and without repeated ACKs.
    pub acked: u64,
    /// Messages refused through the server's fault, each counted once.
    pub failed: u64,
    /// Those of them that were acknowledged later.
    pub retried: u64,
    /// Events received for channels of this loop.
    pub events: u64,
    /// Events ignored because they were duplicates or did not come from the channel's leader.
    pub events_stale: u64,
    /// Events that arrived after a gap in their channel.
    pub events_after_gap: u64,
    /// Copies of events queued for sessions.
    pub deliveries: u64,
    /// Copies dropped because a queue was full. Each session is sent a LAGGED later.
    pub deliveries_dropped: u64,
    /// LAGGED frames queued.
    pub lagged: u64,
    /// Hints skipped because a delivery had already made them redundant.
    pub hints_passed: u64,
    /// Signals queued for sessions.
    pub signals: u64,
    /// Signals that were not, because the session or the loop was behind.
    pub signals_dropped: u64,
    /// Subscriptions ended because the user left the channel.
    pub left: u64,
    /// Registrations and subscriptions renewed after a leader change or a broken link.
    pub renewals: u64,
    /// Router messages of unknown types, skipped. Newer versions may send them.
    pub unknown: u64,
    /// Sessions that were sent GOAWAY.
    pub sent_away: u64,
    /// Authenticated sessions whose connection ended without a close.
    pub lost: u64,
    /// Sessions closed, by code.
    closes: ByCode,
    /// Attempts to send that were refused, by code.
    refused_sends: ByCode,
    /// Other requests of sessions refused, by code.
    refused_requests: ByCode,
}

impl Counters {
    /// Returns the number of sessions closed with this code.
    pub fn closed(&self, code: Code) -> u64 {
        self.closes.get(code)
    }

    /// Returns the number of attempts to send that were refused with this code, by the gateway or by a router.
    pub fn refused_sends(&self, code: Code) -> u64 {
        self.refused_sends.get(code)
    }

    /// Returns the number of other requests refused with this code.
    pub fn refused_requests(&self, code: Code) -> u64 {
        self.refused_requests.get(code)
    }

    pub(crate) fn count_refused_request(&mut self, code: Code) {
        self.refused_requests.add(code);
    }

    pub(crate) fn count_close(&mut self, code: Code) {
        self.closes.add(code);
    }

    pub(crate) fn count_refused_send(&mut self, code: Code) {
        self.refused_sends.add(code);
    }
}

/// Counts in the order of [`CODES`]; empty until the first one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ByCode(Vec<u64>);

impl ByCode {
    fn get(&self, code: Code) -> u64 {
        place(code).and_then(|place| self.0.get(place)).copied().unwrap_or(0)
    }

    fn add(&mut self, code: Code) {
        self.0.resize(CODES.len(), 0);
        if let Some(place) = place(code) {
            self.0[place] += 1;
        }
    }
}

fn place(code: Code) -> Option<usize> {
    CODES.iter().position(|info| info.code == code)
}
