//! The sending end of one snapshot.
//!
//! ```text
//!   Offered ──Accept(next)──► Streaming ──last chunk acknowledged──► waits for Done ──► ended, ok
//!      │ Refuse, Done(false), no progress for too long ▼
//!      └────────────────────────────────────────────► ended, failed
//! ```

use std::collections::VecDeque;

use throng_base::Instant;
use throng_wire::ids::NodeId;
use throng_wire::peer::{SnapshotMessage, SnapshotRow};

use crate::limits::{SNAPSHOT_IDLE_MAX, SNAPSHOT_OFFER_AGAIN, SNAPSHOT_WINDOW};

/// An action that the sending end requests.
#[derive(Debug, PartialEq)]
pub(super) enum Step {
    /// Send this to the receiver's node.
    Send(SnapshotMessage),
    /// Read the next chunk of the view.
    Read,
    /// The transfer has ended, with the reason if the receiver does not have the complete snapshot.
    Ended(Result<(), &'static str>),
}

/// A chunk that was read and is not acknowledged yet.
#[derive(Clone, Debug)]
struct Chunk {
    rows: Vec<SnapshotRow>,
    digest: Option<u64>,
}

/// A snapshot that is being sent to one replica.
#[derive(Debug)]
pub(super) struct Sending {
    pub(super) node: NodeId,
    offer: SnapshotMessage,
    is_accepted: bool,
    /// The chunks from number `first` on. Invariant: at most [`SNAPSHOT_WINDOW`].
    window: VecDeque<Chunk>,
    /// Number of the oldest chunk in the window. All earlier ones are acknowledged.
    first: u64,
    /// Number of the first chunk that was not sent since the last offer was accepted.
    unsent: u64,
    is_reading: bool,
    is_read: bool,
    progress_at: Instant,
    offered_at: Instant,
    steps: VecDeque<Step>,
}

impl Sending {
    /// Starts a transfer with an offer.
    pub(super) fn new(now: Instant, node: NodeId, offer: SnapshotMessage) -> Self {
        let steps = VecDeque::from([Step::Send(offer.clone())]);
        Self {
            node,
            offer,
            is_accepted: false,
            window: VecDeque::new(),
            first: 0,
            unsent: 0,
            is_reading: false,
            is_read: false,
            progress_at: now,
            offered_at: now,
            steps,
        }
    }

    fn stream(&self) -> u64 {
        self.offer.stream()
    }

    /// Handles a message from the receiver.
    pub(super) fn handle(&mut self, now: Instant, message: &SnapshotMessage) {
        match *message {
            SnapshotMessage::Accept { next, .. } => self.accepted(now, next),
            SnapshotMessage::Ack { next, .. } => self.acknowledged(now, next),
            SnapshotMessage::Done { ok: true, .. } => self.steps.push_back(Step::Ended(Ok(()))),
            SnapshotMessage::Done { ok: false, .. } | SnapshotMessage::Refuse { .. } => {
                self.fail("the receiver has refused it, and logs why");
            }
            // Only senders send these messages.
            SnapshotMessage::Offer { .. } | SnapshotMessage::Chunk { .. } => {}
        }
        self.fill();
    }

    /// Handles a chunk that was read; the last one comes with a digest.
    pub(super) fn handle_read(&mut self, rows: Vec<SnapshotRow>, digest: Option<u64>) {
        assert!(self.is_reading, "chunks are read one at a time, on request");
        self.is_reading = false;
        self.is_read = digest.is_some();
        self.window.push_back(Chunk { rows, digest });
        self.fill();
    }

    /// Repeats an unanswered offer, and abandons a transfer without progress.
    pub(super) fn handle_timeout(&mut self, now: Instant) {
        if now.since(self.progress_at) >= SNAPSHOT_IDLE_MAX {
            self.fail("the receiver does not answer");
        } else if now.since(self.offered_at.max(self.progress_at)) >= SNAPSHOT_OFFER_AGAIN {
            self.offered_at = now;
            self.is_accepted = false;
            self.steps.push_back(Step::Send(self.offer.clone()));
        }
    }

    pub(super) fn poll_timeout(&self) -> Instant {
        let again = self.offered_at.max(self.progress_at) + SNAPSHOT_OFFER_AGAIN;
        again.min(self.progress_at + SNAPSHOT_IDLE_MAX)
    }

    pub(super) fn poll_step(&mut self) -> Option<Step> {
        self.steps.pop_front()
    }

    fn fail(&mut self, reason: &'static str) {
        self.steps.push_back(Step::Ended(Err(reason)));
    }

    /// Continues from chunk `next`, as the receiver requests. If that chunk is no longer available, the stream ends.
    fn accepted(&mut self, now: Instant, next: u64) {
        if self.is_accepted && next < self.first {
            return; // a delayed answer to an earlier offer: a receiver that starts over answers a new one
        }
        if next < self.first || next > self.first + self.window.len() as u64 {
            return self.fail("the receiver has started over");
        }
        self.acknowledged(now, next);
        self.is_accepted = true;
        self.unsent = next;
    }

    fn acknowledged(&mut self, now: Instant, next: u64) {
        while self.first < next && self.window.pop_front().is_some() {
            self.first += 1;
            self.progress_at = now;
        }
        self.unsent = self.unsent.max(self.first);
    }

    /// Sends as many chunks as the receiver has room for, and reads ahead.
    fn fill(&mut self) {
        while self.is_accepted
            && let Some(chunk) = self.window.get((self.unsent - self.first) as usize)
        {
            let Chunk { rows, digest } = chunk.clone();
            let stream = self.stream();
            let number = self.unsent;
            self.steps.push_back(Step::Send(SnapshotMessage::Chunk { stream, number, rows, digest }));
            self.unsent += 1;
        }
        if self.is_accepted && !self.is_reading && !self.is_read && self.window.len() < SNAPSHOT_WINDOW {
            self.is_reading = true;
            self.steps.push_back(Step::Read);
        }
    }
}
