//! Sending. Each connection with activity sends once per turn, so that acknowledgements and data share packets.

use quinn_proto::ConnectionHandle;
use throng_base::Instant;

use super::endpoint::QuicEndpoint;
use super::socket::Sent;
use crate::limits::{QUIC_FLUSHES_PER_TURN, QUIC_TRANSMITS_PER_TURN};

impl QuicEndpoint {
    /// Sends what is due until the socket is full, and sets timers. If many connections have something to send, some
    /// wait for the next turn, so that incoming packets are read in between.
    pub fn flush(&mut self, now: Instant) {
        if let Some(transmit) = self.unsent.take()
            && self.socket.send(&transmit, &self.outgoing) == Sent::Blocked
        {
            self.unsent = Some(transmit);
            return;
        }
        for _ in 0..self.touched.len().min(QUIC_FLUSHES_PER_TURN) {
            let Some(index) = self.touched.pop_front() else { return };
            self.flush_connection(now, index);
            if self.unsent.is_some() {
                return;
            }
        }
    }

    fn flush_connection(&mut self, now: Instant, index: u32) {
        let handle = ConnectionHandle(index as usize);
        let instant = self.clock.to_std(now);
        let Some(connection) = self.connections.get_mut(index) else { return };
        connection.is_touched = false;
        while let Some(event) = connection.quic.poll_endpoint_events() {
            let is_drained = event.is_drained();
            if let Some(event) = self.quic.handle_event(handle, event) {
                connection.quic.handle_event(event);
            }
            if is_drained {
                self.connections.remove(index);
                return;
            }
        }
        let mut is_done = false;
        for _ in 0..QUIC_TRANSMITS_PER_TURN {
            self.outgoing.clear();
            let segments = self.socket.segments_max();
            let Some(transmit) = connection.quic.poll_transmit(instant, segments, &mut self.outgoing) else {
                is_done = true;
                break;
            };
            if self.socket.send(&transmit, &self.outgoing) == Sent::Blocked {
                self.unsent = Some(transmit);
                break;
            }
        }
        let deadline = connection.quic.poll_timeout().map(|at| self.clock.from_std(at));
        if let Some(deadline) = deadline.into_iter().chain(connection.phase.deadline()).min() {
            self.timers.set(now, index, &mut connection.alarm, deadline);
        }
        match is_done {
            true => connection.quic.shrink_to_fit(),
            false => self.touch(index),
        }
    }
}
