//! The figures about polls.

use std::sync::atomic::{AtomicU64, Ordering};

/// The kind of request that waits.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Kind {
    Events,
    Updates,
    Stream,
    Frames,
}

/// The label of each [`Kind`].
const KINDS: [&str; 4] = ["events", "updates", "stream", "frames"];

/// Totals of polls since the service started, and their present state.
#[derive(Debug, Default)]
pub struct PollCounters {
    /// For each kind: without data, and with data.
    wakeups: [[AtomicU64; 2]; KINDS.len()],
    pub(crate) requests: AtomicU64,
    pub(crate) sessions: AtomicU64,
}

impl PollCounters {
    /// Returns the number of answers for each kind of poll, without and with data.
    pub fn wakeups(&self) -> impl Iterator<Item = ([&'static str; 2], u64)> {
        KINDS.into_iter().zip(&self.wakeups).flat_map(|(kind, counts)| {
            ["no", "yes"]
                .into_iter()
                .zip(counts)
                .map(move |(data, it)| ([kind, data], it.load(Ordering::Relaxed)))
        })
    }

    /// Returns the number of polls, calls and streams in progress.
    pub fn requests(&self) -> u64 {
        self.requests.load(Ordering::Relaxed)
    }

    /// Returns the number of sessions that are kept for them.
    pub fn sessions(&self) -> u64 {
        self.sessions.load(Ordering::Relaxed)
    }

    pub(crate) fn count_wakeup(&self, kind: Kind, has_data: bool) {
        self.wakeups[kind as usize][usize::from(has_data)].fetch_add(1, Ordering::Relaxed);
    }
}
