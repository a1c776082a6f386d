//! The newest signals of a session, which wait for the next poll (SPEC W-SIG-6).

use std::collections::VecDeque;

use throng_base::Instant;

use super::cursors::digest;
use crate::limits::{POLL_SIGNAL_BYTES_MAX, POLL_SIGNAL_LIFE};

/// Frames, oldest first. A client names the last one that it has by a digest, which means the same on every gateway.
#[derive(Debug, Default)]
pub(super) struct Signals {
    kept: VecDeque<(Instant, u32, Box<[u8]>)>,
    /// Invariant: the sum of their lengths, at most [`POLL_SIGNAL_BYTES_MAX`].
    bytes: usize,
}

impl Signals {
    pub(super) fn keep(&mut self, now: Instant, frame: &[u8]) {
        self.kept.push_back((now, digest(frame.iter().copied()), frame.into()));
        self.bytes += frame.len();
        self.forget_old(now);
    }

    pub(super) fn forget_old(&mut self, now: Instant) {
        while let Some((.., frame)) = self
            .kept
            .pop_front_if(|(at, ..)| self.bytes > POLL_SIGNAL_BYTES_MAX || now.since(*at) > POLL_SIGNAL_LIFE)
        {
            self.bytes -= frame.len();
        }
    }

    /// Appends the signals after the one with the digest `last`, and updates that.
    pub(super) fn write(&mut self, now: Instant, last: &mut u32, out: &mut Vec<u8>) {
        self.forget_old(now);
        let known = self.kept.iter().rposition(|(_, digest, _)| digest == last);
        for (_, digest, frame) in self.kept.range(known.map_or(0, |at| at + 1)..) {
            out.extend_from_slice(frame);
            *last = *digest;
        }
    }
}
