//! Retention on leading nodes: periodically scans a few channels of one shard and proposes floors that are due, like
//! any other command.
//!
//! ```text
//!   every pause: the next shard that this node serves ─► Machines::retention_due, a few channels ─► its queue ─► log
//! ```
//!
//! The scan position is soft state: a new leader starts anywhere, and proposing a floor twice is harmless. Retention
//! continues when writes are refused for lack of space, because it frees space.

use throng_base::{CLOCK_TOLERANCE_MS, Instant};
use throng_storage_core::state::StateRead;
use throng_wire::ids::{ServerTs, ShardId};

use super::queue::Waiter;
use super::{Router, RouterConfig};
use crate::entry::RETENTION_VERSION;
use crate::fatal::Fatal;
use crate::limits::{RETENTION_COMMANDS, RETENTION_PENDING_MAX};
use crate::machines::{Retention, RetentionBudget};

/// Progress of retention on this node.
#[derive(Debug)]
pub(super) struct Retainer {
    /// When to scan the next shard; `None` if everything is kept.
    next_at: Option<Instant>,
    /// The next shard to scan.
    shard: u32,
    /// Commands that are queued or proposed and not answered yet.
    pending: usize,
    /// Number of commands proposed so far.
    proposed: u64,
    /// Ages are counted up to this time at most.
    confirmed: ServerTs,
}

impl Retainer {
    pub(super) fn new(config: &RouterConfig, now: Instant) -> Self {
        let next_at = (!config.retention.is_off()).then(|| now + config.retention_pause);
        Self { next_at, shard: 0, pending: 0, proposed: 0, confirmed: ServerTs(u64::MAX) }
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.next_at
    }

    /// Whether this time may be far ahead.
    pub(super) fn doubts(&self, wall: ServerTs) -> bool {
        wall.0.saturating_sub(self.confirmed.0) > CLOCK_TOLERANCE_MS as u64
    }

    /// Number of commands that this node has proposed since it started.
    pub(super) fn proposed(&self) -> u64 {
        self.proposed
    }

    /// Records that a command was applied or failed.
    pub(super) fn finished(&mut self) {
        self.pending -= 1;
    }
}

impl<S: StateRead> Router<S> {
    /// Sets the time that has certainly passed, in Unix milliseconds. Nothing is deleted by a later wall clock.
    pub fn handle_confirmed_time(&mut self, unix_ms: u64) {
        self.retainer.confirmed = ServerTs(unix_ms);
    }

    /// Replaces the rules. Commands that are queued already stay.
    pub fn handle_retention(&mut self, retention: Retention) {
        self.config.retention = retention;
        self.retainer.next_at = (!retention.is_off()).then_some(self.now);
    }

    /// Proposes the next step for a closed channel. There is one at a time, so other commands wait for no more than that.
    pub(super) fn continue_closing(&mut self, shard: ShardId) {
        let last = self.queue(shard).last_closing;
        if let Some(channel) = self.machines.next_closing(shard, last)
            && self.has_room(shard)
            && !core::mem::replace(&mut self.queue(shard).is_closing, true)
        {
            self.queue(shard).last_closing = channel;
            self.push(shard, Waiter::Closing { shard }, |entry| entry.dismantle(&channel));
        }
    }

    /// Scans the next shard if it is due.
    pub(super) fn retention_turn(&mut self) -> Result<(), Fatal> {
        if self.retainer.next_at.is_none_or(|at| at > self.now) {
            return Ok(());
        }
        self.retainer.next_at = Some(self.now + self.config.retention_pause);
        if !self.allows(RETENTION_VERSION) {
            return Ok(()); // nodes that cannot apply the command would have to stop
        }
        if self.retainer.pending + RETENTION_COMMANDS > RETENTION_PENDING_MAX {
            return Ok(());
        }
        let first = self.retainer.shard;
        let shards = self.config.shards;
        let mut round = (0..shards).map(|step| ShardId((first + step) % shards));
        let Some(shard) = round.find(|shard| self.serves(*shard)) else { return Ok(()) };
        self.retainer.shard = (shard.0 + 1) % shards;
        let policy = self.config.retention;
        let wall = self.wall.min(self.retainer.confirmed);
        for command in self.machines.retention_due(shard, &policy, wall, RetentionBudget::default())? {
            if !self.queue(shard).has_room() {
                break;
            }
            self.retainer.pending += 1;
            self.retainer.proposed += 1;
            self.push(shard, Waiter::Retention, |entry| entry.push(&command));
        }
        Ok(())
    }
}

const _: () = assert!(RETENTION_COMMANDS <= RETENTION_PENDING_MAX);
