//! The newest signals of a session, which wait for the next poll (SPEC W-SIG-6).

use std::collections::{BTreeMap, VecDeque};

use throng_base::Instant;
use throng_wire::ids::UserId;

use super::cursors::digest;
use crate::limits::{POLL_SIGNAL_BYTES_MAX, POLL_SIGNAL_LIFE};

/// Frames, oldest first. A client names the last one that it has by a digest, which means the same on every gateway.
#[derive(Debug, Default)]
pub(super) struct Signals {
    /// Invariant: at most [`POLL_SIGNAL_BYTES_MAX`] bytes of frames.
    kept: VecDeque<Kept>,
}

#[derive(Debug)]
struct Kept {
    at: Instant,
    sender: UserId,
    digest: u32,
    frame: Box<[u8]>,
}

impl Signals {
    /// Makes room at the cost of the sender with the most bytes, so that a flood does not evict the signals of others.
    pub(super) fn keep(&mut self, now: Instant, sender: UserId, frame: &[u8]) {
        self.forget_old(now);
        self.kept.push_back(Kept {
            at: now,
            sender,
            digest: digest(frame.iter().copied()),
            frame: frame.into(),
        });
        while self.kept.iter().map(|kept| kept.frame.len()).sum::<usize>() > POLL_SIGNAL_BYTES_MAX {
            let mut bytes = BTreeMap::<UserId, usize>::new();
            self.kept.iter().for_each(|kept| *bytes.entry(kept.sender).or_default() += kept.frame.len());
            let most = bytes.values().max();
            let oldest = self.kept.iter().position(|kept| bytes.get(&kept.sender) == most);
            self.kept.remove(oldest.unwrap_or(0));
        }
    }

    pub(super) fn forget_old(&mut self, now: Instant) {
        while self.kept.pop_front_if(|kept| now.since(kept.at) > POLL_SIGNAL_LIFE).is_some() {}
    }

    /// Appends the signals after the one with the digest `last`, and updates that.
    pub(super) fn write(&mut self, now: Instant, last: &mut u32, out: &mut Vec<u8>) {
        self.forget_old(now);
        let known = self.kept.iter().rposition(|kept| kept.digest == *last);
        for kept in self.kept.range(known.map_or(0, |at| at + 1)..) {
            out.extend_from_slice(&kept.frame);
            *last = kept.digest;
        }
    }
}
