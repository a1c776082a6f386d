//! Admission of new QUIC connections.

use std::collections::VecDeque;
use std::net::IpAddr;
use std::time::Duration;

use quinn_proto::{ConnectionHandle, EndpointEvent, Incoming, Transmit};
use throng_base::{Instant, network_of};

use super::QuicKey;
use super::connection::Phase;
use super::endpoint::QuicEndpoint;
use crate::limits::QUIC_FAILED_KEPT;

/// A server's rules for new connections.
#[derive(Clone, Copy, Debug)]
pub struct QuicRules {
    /// Maximum number of connections that have not opened their stream.
    pub opening_max: usize,
    /// Maximum number of these from one validated address.
    pub opening_per_address: usize,
    /// Number of these, and of those that have just failed, above which a client must first validate its address with a
    /// Retry (RFC 9000 §8.1.2).
    pub retry_above: usize,
    /// How long a connection is safe from eviction. When the maximum is reached, a new connection replaces the oldest
    /// if that has had at least this long.
    pub open_undisturbed: Duration,
    /// Deadline for opening the stream, counted from the first packet.
    pub open_within: Duration,
    /// Application error code for a client that completes the handshake but does not open its stream in time.
    pub late_code: u32,
}

/// Accepted connections that have not opened their stream, oldest first. There are so few of them
/// ([`QuicRules::opening_max`]) that a linear search is cheap compared with a handshake.
#[derive(Default)]
pub(super) struct Openings {
    list: Vec<Opening>,
    /// Those that have ended without a stream, and when to forget each. One forged packet can begin and end a connection,
    /// which quinn-proto would keep for up to two minutes. At 3,000 handshakes a second, they take about 50 MB.
    failed: VecDeque<(Instant, QuicKey)>,
}

struct Opening {
    key: QuicKey,
    since: Instant,
    /// The client's address if it was validated. Otherwise a client could use up the limit of someone else's address.
    from: Option<IpAddr>,
}

impl Openings {
    pub(super) fn len(&self) -> usize {
        self.list.len()
    }

    /// Removes a connection that has entered a later phase.
    pub(super) fn leave(&mut self, now: Instant, key: QuicKey, phase: Phase) {
        let at = self.list.iter().position(|opening| opening.key == key);
        self.list.remove(at.expect("it entered when it was accepted"));
        if phase == Phase::Over {
            self.failed.push_back((now + QUIC_FAILED_KEPT, key));
        }
    }

    /// Returns when to call [`QuicEndpoint::forget_failed`].
    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.failed.front().map(|&(at, _)| at)
    }

    fn count_from(&self, from: IpAddr) -> usize {
        self.list.iter().filter(|opening| opening.from == Some(from)).count()
    }
}

impl QuicEndpoint {
    /// Changes [`QuicRules::opening_max`]. With 0, all new connections are refused.
    pub fn accept_up_to(&mut self, opening_max: usize) {
        if let Some(rules) = &mut self.rules {
            rules.opening_max = opening_max;
        }
    }

    /// Accepts or refuses a connection after its first packet.
    pub(super) fn admit(&mut self, now: Instant, incoming: Incoming) {
        let Some(rules) = self.rules else { return self.quic.ignore(incoming) };
        self.answer.clear();
        let from = incoming.remote_address_validated().then(|| network_of(incoming.remote_address().ip()));
        let recent = self.openings.len() + self.openings.failed.len();
        let is_crowded = recent > rules.retry_above || self.openings.len() >= rules.opening_max;
        if from.is_none() && is_crowded && rules.opening_max > 0 {
            // A client whose address is not validated can always be sent a Retry.
            if let Ok(retry) = self.quic.retry(incoming, &mut self.answer) {
                self.respond(&retry);
            }
            return;
        }
        if !self.make_room(now, &rules, from) {
            let refusal = self.quic.refuse(incoming, &mut self.answer);
            return self.respond(&refusal);
        }
        match self.quic.accept(incoming, self.clock.to_std(now), &mut self.answer, None) {
            Ok((handle, connection)) => {
                let phase = Phase::Accepted { open_by: now + rules.open_within };
                let key = self.enter(handle, connection, phase);
                self.openings.list.push(Opening { key, since: now, from });
                let index = key.index;
                self.take_events(now, index);
                self.touch(index);
            }
            Err(error) => {
                tracing::debug!(cause = %error.cause, "a QUIC connection could not be accepted");
                if let Some(response) = error.response {
                    self.respond(&response);
                }
            }
        }
    }

    /// Makes room for one more connection, evicting the oldest if necessary. Returns false if there is no room.
    fn make_room(&mut self, now: Instant, rules: &QuicRules, from: Option<IpAddr>) -> bool {
        if from.is_some_and(|from| self.openings.count_from(from) >= rules.opening_per_address) {
            return false;
        }
        if self.openings.len() < rules.opening_max {
            return true;
        }
        let oldest = self.openings.list.first().filter(|_| rules.opening_max > 0);
        let overdue = oldest.filter(|oldest| oldest.since + rules.open_undisturbed <= now);
        let Some(key) = overdue.map(|oldest| oldest.key) else { return false };
        self.give_up(now, key);
        true
    }

    /// Closes a connection that takes too long to open its stream.
    pub(super) fn give_up(&mut self, now: Instant, key: QuicKey) {
        // Without a completed handshake the client is not authenticated, so it does not get the code.
        let is_known =
            self.connections.get_mut(key.index).is_some_and(|connection| !connection.quic.is_handshaking());
        let code = self.rules.filter(|_| is_known).map_or(0, |rules| rules.late_code);
        self.close(now, key, code);
    }

    /// Frees the failed connections whose time is over.
    pub(super) fn forget_failed(&mut self, now: Instant) {
        while let Some((_, key)) = self.openings.failed.pop_front_if(|(at, _)| *at <= now) {
            let Some(connection) = self.connections.get_mut(key.index).filter(|it| it.key == key) else {
                continue;
            };
            if connection.is_touched {
                self.touched.retain(|index| *index != key.index);
            }
            self.quic.handle_event(ConnectionHandle(key.index as usize), EndpointEvent::drained());
            self.connections.remove(key.index);
        }
    }

    /// Sends a packet of the endpoint itself. If the socket is full, the packet is lost like any datagram.
    pub(super) fn respond(&self, transmit: &Transmit) {
        let _ = self.socket.send(transmit, &self.answer);
    }
}
