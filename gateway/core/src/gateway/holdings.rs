//! Memory held by sessions, broken down by purpose, for the operator.

use throng_base::Key;
use throng_wire::Tenant;

use crate::gateway::Gateway;
use crate::gateway::pending::Pending;

/// Bytes held by the sessions of a loop. Arrays count with their capacity, lists and maps with their contents.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Holdings {
    /// Session records, and tenants other than 0.
    pub sessions: usize,
    /// Subscriptions and their channels, and watch lists.
    pub subscriptions: usize,
    /// Frames waiting to be sent. A shared frame counts once per queue.
    pub queues: usize,
    /// Incomplete incoming frames and HTTP heads.
    pub tails: usize,
    /// Timer entries.
    pub timers: usize,
    /// Requests in flight to routers, without their bodies, and shared pages.
    pub requests: usize,
}

impl Gateway {
    /// Returns the memory held by sessions. It is cheap to call.
    pub fn holdings(&self) -> Holdings {
        let timer = size_of::<(throng_base::Instant, Key)>();
        Holdings {
            sessions: self.sessions.allocated_bytes() + self.tenants.len() * size_of::<(Key, Tenant)>(),
            subscriptions: self.hub.allocated_bytes()
                + self.watch.allocated_bytes()
                + self.blockers.allocated_bytes(),
            queues: self.queued,
            tails: self.partial_bytes(),
            timers: (self.timers.len() + self.ages.len()) * timer,
            requests: self.pending.len() * size_of::<Pending>() + self.pages.bytes(),
        }
    }

    /// Returns the number of sessions with their own TCP socket, for which the kernel needs memory too.
    pub fn socket_count(&self) -> usize {
        self.sockets
    }
}
