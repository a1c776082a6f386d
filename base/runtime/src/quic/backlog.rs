//! What an endpoint does while datagrams arrive faster than it reads them.
//!
//! All connections queue in one socket, and clients repeat what waits there for too long. A server that handled every copy would
//! stay overloaded after the cause had gone. So it shortens the queue, and the kernel drops the excess at no cost to the loop.

use std::time::Duration;

use throng_base::Instant;

use super::endpoint::QuicEndpoint;
use crate::limits::{
    QUIC_BACKLOG_MAX, QUIC_HEARTBEAT_SOCKET_BYTES, QUIC_SOCKET_BYTES, QUIC_SOCKET_BYTES_MIN,
};

#[derive(Clone, Copy, Debug)]
pub(super) struct Backlog {
    /// Since when every read has left datagrams in the socket.
    since: Instant,
    /// When the socket's buffer was last sized, or else `since`, and the datagrams that were read from then on.
    counted_since: Instant,
    count: usize,
}

impl Backlog {
    fn is_overloaded(self) -> bool {
        self.counted_since > self.since
    }
}

impl QuicEndpoint {
    /// Whether the socket's buffer holds all that may arrive in a tick of its loop. The kernel's limit may be too low.
    pub fn may_wait_for_tick(&self) -> bool {
        rustix::net::sockopt::socket_recv_buffer_size(&self.socket.udp)
            .is_ok_and(|bytes| bytes >= QUIC_SOCKET_BYTES)
    }

    /// For how long datagrams have arrived faster than they were read, if they do.
    pub fn backlog(&self, now: Instant) -> Option<Duration> {
        Some(now.since(self.backlog?.since))
    }

    /// Whether this is a server that has been behind for so long that it drops packets, and first those of new connections.
    pub fn is_overloaded(&self) -> bool {
        self.backlog.is_some_and(Backlog::is_overloaded)
    }

    /// Notes how many datagrams a read has returned, and whether it has left some in the socket.
    pub(super) fn note_read(&mut self, now: Instant, count: usize, has_more: bool) {
        if !has_more {
            if self.backlog.take().is_some_and(Backlog::is_overloaded) {
                self.socket.limit_received(QUIC_SOCKET_BYTES);
            }
            return;
        }
        let backlog = self.backlog.get_or_insert(Backlog { since: now, counted_since: now, count: 0 });
        backlog.count += count;
        if self.rules.is_some() && now.since(backlog.counted_since) >= QUIC_BACKLOG_MAX {
            let bytes = backlog.count * QUIC_HEARTBEAT_SOCKET_BYTES;
            self.socket.limit_received(bytes.clamp(QUIC_SOCKET_BYTES_MIN, QUIC_SOCKET_BYTES));
            (backlog.counted_since, backlog.count) = (now, 0);
        }
    }
}
