//! Measures how long messages wait between their arrival and their application, for the driver's histograms.
//!
//! ```text
//!   arrived ── propose ──► proposed ── local sync ──► on this disk ── quorum ──► committed and applied
//! ```

use core::time::Duration;
use std::collections::VecDeque;

use throng_base::Instant;
use throng_storage_core::entry::Record;
use throng_storage_core::groups::PersistToken;
use throng_storage_core::state::StateRead;

use super::Router;
use super::output::Output;
use super::proposals::Proposal;
use super::queue::Waiter;

/// Number of reported group commits whose time is kept. An entry is usually committed one or two reports after its own.
const SYNCED_KEPT: usize = 64;

/// How long messages waited that arrived together and were applied together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SendTimes {
    /// Number of messages.
    pub sends: u64,
    /// From their arrival until their entry was proposed.
    pub propose: Duration,
    /// Then, until this node's log had the entry on disk. Raft applies no entry before that, even if a majority has it.
    pub local_sync: Duration,
    /// Then, until a majority had it.
    pub quorum: Duration,
}

/// When the latest group commits were reported as durable.
#[derive(Debug, Default)]
pub(super) struct Synced(VecDeque<(PersistToken, Instant)>);

impl Synced {
    pub(super) fn add(&mut self, now: Instant, token: PersistToken) {
        if self.0.len() == SYNCED_KEPT {
            self.0.pop_front();
        }
        self.0.push_back((token, now));
    }

    /// When the first report that covers `token` came.
    fn at(&self, token: PersistToken) -> Option<Instant> {
        let place = self.0.partition_point(|(reported, _)| *reported < token);
        self.0.get(place).map(|(_, at)| *at)
    }
}

impl<S: StateRead> Router<S> {
    /// Notes which group commit contains the proposals of each group.
    pub(super) fn note_persist(&mut self, token: PersistToken, records: &[Record]) {
        for record in records.iter().filter(|record| !record.entries.is_empty()) {
            self.proposals(record.shard).persisted_with(token);
        }
    }

    /// Returns how long an applied entry has waited for this node's disk, and then for a majority.
    pub(super) fn entry_times(&self, proposal: &Proposal) -> (Duration, Duration) {
        let synced = proposal.persist.and_then(|token| self.synced.at(token));
        let synced = synced.unwrap_or(self.now).max(proposal.at);
        (synced.since(proposal.at), self.now.since(synced))
    }

    /// Reports the times of the first waiters, if they are messages that arrived together from one gateway. Returns their
    /// number.
    pub(super) fn report_times(
        &mut self,
        waiters: &[Waiter],
        proposed: Instant,
        (local_sync, quorum): (Duration, Duration),
    ) -> usize {
        let Some(arrival @ (link, arrived)) = waiters.first().and_then(Waiter::arrival) else { return 0 };
        let sends = waiters.iter().take_while(|waiter| waiter.arrival() == Some(arrival)).count();
        let times = SendTimes { sends: sends as u64, propose: proposed.since(arrived), local_sync, quorum };
        if self.outputs.is_connected(&link) {
            self.output(Output::Timed { gateway: link.gateway, times });
        }
        sends
    }
}
