//! The receiving end of one snapshot. It writes the rows under a separate copy number, next to the current copy, and
//! offers them to raft only after they are flushed.
//!
//! ```text
//!   Receiving ──last chunk written, digest correct──► Flushing ──flushed──► Complete (raft decides)
//!       │ wrong digest, no progress for too long ▼
//!       └──────────────────────────────────────► ended, rows dropped
//! ```

use std::collections::VecDeque;

use throng_base::Instant;
use throng_storage_core::groups::SnapshotMeta;
use throng_storage_core::state::WriteBatch;
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::{RaftMessage, SnapshotMessage, SnapshotRow};

use crate::limits::{SNAPSHOT_IDLE_MAX, SNAPSHOT_WINDOW};
use crate::machines::AppliedRow;
use crate::snapshot::{BadSnapshot, Import, Imported};

/// An action that the receiving end requests.
#[derive(Debug, PartialEq)]
pub(super) enum Step {
    /// Send this to the sender's node.
    Send(SnapshotMessage),
    /// Write these rows and report completion.
    Write(WriteBatch),
    /// All rows are written: flush them and report completion.
    Flush,
    /// All rows are durable: offer the snapshot to raft.
    Complete,
    /// The transfer failed.
    Failed(BadSnapshot),
}

/// A snapshot that is being received.
#[derive(Debug)]
pub(super) struct Receiving {
    pub(super) shard: ShardId,
    pub(super) node: NodeId,
    /// The raft message that belongs to the snapshot.
    pub(super) message: RaftMessage,
    /// Describes the state that the rows contain.
    pub(super) meta: SnapshotMeta,
    stream: u64,
    pub(super) import: Import,
    /// Number of the first chunk that is not written yet.
    written: u64,
    /// Number of the last missing chunk that was requested again.
    asked: Option<u64>,
    /// The own row of the last shard, once the last chunk was received.
    pub(super) row: Option<AppliedRow>,
    is_flushing: bool,
    progress_at: Instant,
    steps: VecDeque<Step>,
}

impl Receiving {
    /// Accepts an offer; `import` determines where the rows are written.
    pub(super) fn new(
        now: Instant,
        node: NodeId,
        stream: u64,
        message: RaftMessage,
        meta: SnapshotMeta,
        import: Import,
    ) -> Self {
        let steps = VecDeque::from([Step::Send(SnapshotMessage::Accept { stream, next: 0 })]);
        Self {
            shard: message.shard,
            node,
            message,
            meta,
            stream,
            import,
            written: 0,
            asked: None,
            row: None,
            is_flushing: false,
            progress_at: now,
            steps,
        }
    }

    /// Handles a repeated offer: the link broke, or an answer was lost.
    pub(super) fn offered_again(&mut self) {
        // Do not request chunks that are already being written.
        let stream = self.stream;
        let next = self.import.next();
        self.steps.push_back(Step::Send(SnapshotMessage::Accept { stream, next }));
    }

    /// Handles a chunk of rows. A chunk that arrives too early is dropped, and the missing one is requested once. A
    /// repeated chunk is acknowledged again.
    pub(super) fn handle_chunk(
        &mut self,
        now: Instant,
        number: u64,
        rows: Vec<SnapshotRow>,
        digest: Option<u64>,
    ) {
        if number < self.import.next() {
            return self.acknowledge();
        }
        let stream = self.stream;
        let next = self.import.next();
        if next - self.written >= SNAPSHOT_WINDOW as u64 {
            return;
        }
        if number > next {
            if self.asked != Some(next) {
                self.asked = Some(next);
                self.steps.push_back(Step::Send(SnapshotMessage::Accept { stream, next }));
            }
            return;
        }
        self.progress_at = now;
        match self.take(number, rows, digest) {
            Ok(batch) => self.steps.push_back(Step::Write(batch)),
            Err(bad) => self.fail(bad),
        }
    }

    fn take(
        &mut self,
        number: u64,
        rows: Vec<SnapshotRow>,
        digest: Option<u64>,
    ) -> Result<WriteBatch, BadSnapshot> {
        match self.import.take(number, rows, digest)? {
            Imported::Skipped => Err(BadSnapshot("chunks follow after its last one")),
            Imported::Rows(batch) => Ok(batch),
            Imported::Complete(batch, row) => {
                let SnapshotMeta { index, term, conf } = &self.meta;
                if (row.index, row.term, row.conf.as_ref()) != (*index, *term, Some(conf)) {
                    return Err(BadSnapshot("its rows are from another point in time than its offer"));
                }
                self.row = Some(row);
                Ok(batch)
            }
        }
    }

    /// Records that the oldest pending rows are written.
    pub(super) fn handle_written(&mut self, now: Instant) {
        if self.is_flushing {
            return self.steps.push_back(Step::Complete);
        }
        assert!(self.written < self.import.next(), "only what was handed out is written");
        self.written += 1;
        self.progress_at = now;
        self.acknowledge();
        if self.row.is_some() && self.written == self.import.next() {
            self.is_flushing = true;
            self.steps.push_back(Step::Flush);
        }
    }

    /// Whether all rows are written and only have to become durable.
    pub(super) fn is_flushing(&self) -> bool {
        self.is_flushing
    }

    /// Abandons a transfer without progress. A flush may take any amount of time.
    pub(super) fn handle_timeout(&mut self, now: Instant) {
        if !self.is_flushing && now.since(self.progress_at) >= SNAPSHOT_IDLE_MAX {
            self.fail(BadSnapshot("it makes no progress"));
        }
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        (!self.is_flushing).then(|| self.progress_at + SNAPSHOT_IDLE_MAX)
    }

    pub(super) fn poll_step(&mut self) -> Option<Step> {
        self.steps.pop_front()
    }

    fn acknowledge(&mut self) {
        self.steps.push_back(Step::Send(SnapshotMessage::Ack { stream: self.stream, next: self.written }));
    }

    fn fail(&mut self, why: BadSnapshot) {
        self.steps.push_back(Step::Send(SnapshotMessage::Done { stream: self.stream, ok: false }));
        self.steps.push_back(Step::Failed(why));
    }
}
