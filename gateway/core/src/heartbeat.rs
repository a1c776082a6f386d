//! How often clients must send something, and how long the gateway waits for a silent one (SPEC W-HB-2, decision 0010).

use core::time::Duration;

use throng_wire::limits::{HEARTBEAT_GROWN_MAX, HEARTBEAT_MIN, heartbeat_for};

/// The heartbeat interval that sessions get in WELCOME. Each keeps its own until it ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Heartbeat {
    /// After two silent intervals a client is pinged, and after a third it is closed.
    Fixed(Duration),
    /// The interval follows [`heartbeat_for`]. While it is the shortest one, the rules of `Fixed` apply.
    Growing {
        /// The loops among which the gateway's sessions are spread.
        loops: u32,
        /// How long the routers keep a user online after a lost session.
        presence_grace: Duration,
    },
}

impl Heartbeat {
    /// Returns the interval for a session that begins while its loop has this many.
    pub(crate) fn interval(self, sessions: usize) -> Duration {
        match self {
            Self::Fixed(interval) => interval,
            Self::Growing { loops, .. } => heartbeat_for(sessions as u64 * u64::from(loops)),
        }
    }

    /// Returns the interval of an empty gateway, which is also the time for the answer to a ping.
    pub(crate) fn shortest(self) -> Duration {
        self.interval(0)
    }

    /// Returns the silence after which a client is pinged.
    pub(crate) fn ping_after(self, is_grown: bool) -> Duration {
        if is_grown { HEARTBEAT_GROWN_MAX } else { 2 * self.shortest() }
    }

    /// Whether a session with a grown interval is closed so much later that its user's grace period has passed by then.
    pub(crate) fn outlasts_grace(self) -> bool {
        let delay = HEARTBEAT_GROWN_MAX.saturating_sub(2 * HEARTBEAT_MIN);
        matches!(self, Self::Growing { presence_grace, .. } if presence_grace <= delay)
    }
}
