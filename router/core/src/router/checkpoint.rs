//! Checkpoints: the state of a shard exactly as of one entry, so that replicas can be compared.
//!
//! ```text
//!   request for entry i ─► i is applied ─► a flush batch is cut ─► Ready ─► a view is opened ─► done
//!                                                               └── no other batch is cut until then, or for a second
//! ```
//!
//! Entries are still applied meanwhile, in memory. Replicas that have applied the same entries have the same rows, so a
//! digest of all rows shows whether they differ ([`crate::machines::verify`]).

use throng_base::Instant;
use throng_storage_core::groups::limits::NO_REPLICA;
use throng_storage_core::state::StateRead;
use throng_wire::ids::ShardId;

use super::{Output, Router};
use crate::limits::{CHECKPOINT_HOLD_MAX, CHECKPOINT_WAIT_MAX};

/// The outcome of a checkpoint request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Checkpoint {
    /// Once the flush batch that was just handed out, or an earlier one, is written, the state store holds the shard
    /// exactly as of this entry.
    Ready {
        /// The shard's copy.
        replica: u32,
    },
    /// The replica has already applied later entries, or did not reach the entry in time.
    Elsewhere {
        /// The highest entry applied.
        applied: u64,
    },
    /// This node has no replica of the shard.
    NoReplica,
    /// Another checkpoint is in progress, or the state store is not keeping up.
    Busy,
}

/// The checkpoint in progress; there is at most one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Awaited {
    ask: u64,
    shard: ShardId,
    index: u64,
    /// The batch is cut, and later batches wait.
    is_cut: bool,
    until: Instant,
}

impl<S: StateRead> Router<S> {
    /// Asks for the state store to hold a shard exactly as of an entry. [`Output::Checkpoint`] answers once. After
    /// [`Checkpoint::Ready`], the caller must open its view soon and then call [`Router::handle_checkpoint_done`].
    pub fn handle_checkpoint(&mut self, now: Instant, ask: u64, shard: ShardId, index: u64) {
        self.advance(now);
        if !self.has_group(shard) || self.machines.replica(shard) == NO_REPLICA {
            return self.output(Output::Checkpoint { ask, outcome: Checkpoint::NoReplica });
        }
        if self.checkpoint.is_some() || self.is_stopped {
            return self.output(Output::Checkpoint { ask, outcome: Checkpoint::Busy });
        }
        let until = now + CHECKPOINT_WAIT_MAX;
        self.checkpoint = Some(Awaited { ask, shard, index, is_cut: false, until });
        self.look_at_checkpoint();
    }

    /// Ends a checkpoint: its view is open, or it is no longer needed.
    pub fn handle_checkpoint_done(&mut self, now: Instant, ask: u64) {
        self.advance(now);
        self.checkpoint = self.checkpoint.filter(|awaited| awaited.ask != ask);
    }

    /// Checks the checkpoint after an entry was applied or a checkpoint was requested.
    pub(super) fn look_at_checkpoint(&mut self) {
        let Some(awaited @ Awaited { shard, is_cut: false, .. }) = self.checkpoint else { return };
        let applied = self.machines.applied(shard).index;
        let ask = awaited.ask;
        let replica = self.machines.replica(shard);
        // Changes of other shards can wait: the number of batches in flight is limited.
        let is_dirty = self.machines.shard(shard).is_dirty;
        if applied < awaited.index {
            return;
        }
        let outcome = if applied > awaited.index {
            Checkpoint::Elsewhere { applied }
        } else if is_dirty && !self.machines.may_cut() {
            Checkpoint::Busy
        } else {
            if is_dirty {
                self.cut();
            }
            Checkpoint::Ready { replica }
        };
        let until = self.now + CHECKPOINT_HOLD_MAX;
        let is_ready = matches!(outcome, Checkpoint::Ready { .. });
        self.checkpoint = is_ready.then_some(Awaited { is_cut: true, until, ..awaited });
        self.output(Output::Checkpoint { ask, outcome });
    }

    /// Abandons a checkpoint that takes too long.
    pub(super) fn checkpoint_due(&mut self) {
        let Some(awaited) = self.checkpoint.take_if(|awaited| awaited.until <= self.now) else { return };
        if !awaited.is_cut {
            let applied = self.machines.applied(awaited.shard).index;
            let outcome = Checkpoint::Elsewhere { applied };
            self.output(Output::Checkpoint { ask: awaited.ask, outcome });
        }
    }

    pub(super) fn checkpoint_timeout(&self) -> Option<Instant> {
        self.checkpoint.map(|awaited| awaited.until)
    }

    /// Whether flush batches must wait until the checkpoint's view is open.
    pub(super) fn is_cut_held(&self) -> bool {
        self.checkpoint.is_some_and(|awaited| awaited.is_cut)
    }
}
