//! The time that messages have spent at the leader of their shard.

use core::time::Duration;

/// How long messages spent at each stage of a router, in microseconds. It describes the next `sends` replies to
/// [`crate::link::Op::Publish`] on its link. These are durations, so nodes never compare their clocks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Timing {
    /// Number of messages that arrived together and were applied together.
    pub sends: u32,
    /// From their arrival until their entry was proposed.
    pub propose: u32,
    /// Then, until the leader had synced the entry.
    pub local_sync: u32,
    /// Then, until a majority had synced it.
    pub quorum: u32,
    /// Then, until all committed entries were applied.
    pub apply: u32,
    /// Then, until the replies were passed to the gateway or its link.
    pub fan_out: u32,
}

impl Timing {
    /// Converts a duration to the unit of the fields. The longest is 71 minutes.
    pub fn micros(duration: Duration) -> u32 {
        u32::try_from((duration.as_nanos() + 500) / 1_000).unwrap_or(u32::MAX)
    }

    /// Returns the stages in their order.
    pub fn stages(&self) -> [Duration; 5] {
        [self.propose, self.local_sync, self.quorum, self.apply, self.fan_out]
            .map(|micros| Duration::from_micros(micros.into()))
    }
}
