//! The client's requests without an answer, and the space promised to their answers.

use crate::limits::PENDING_PER_SESSION;

/// Counts the unanswered requests of a session, and the bytes reserved in its queue for their answers.
///
/// A request is accepted first. Its space is reserved when it is sent to its shard, which may be later if the answer is
/// large. Invariant: no space is reserved without an unanswered request.
#[derive(Clone, Copy, Debug, Default)]
#[repr(Rust, packed)] // 5 bytes instead of 8: a session has no room for padding
pub(crate) struct Unanswered {
    reserved: u32,
    count: u8,
}

impl Unanswered {
    /// Returns whether the session has to wait for an answer before its next request.
    pub(crate) fn is_full(self) -> bool {
        self.count >= PENDING_PER_SESSION
    }

    pub(crate) fn is_empty(self) -> bool {
        self.count == 0
    }

    /// Returns the bytes reserved for answers.
    pub(crate) fn reserved(self) -> usize {
        self.reserved as usize
    }

    /// Counts a new request.
    pub(crate) fn accept(&mut self) {
        self.count += 1;
    }

    /// Reserves space for the answer to an accepted request.
    pub(crate) fn reserve(&mut self, answer: usize) {
        self.reserved += answer as u32;
    }

    /// Removes a request that has its answer, and releases the space that was reserved for it.
    pub(crate) fn release(&mut self, answer: usize) {
        self.count -= 1;
        self.reserved -= answer as u32;
        debug_assert!(self.count > 0 || self.reserved == 0, "space is reserved for unanswered requests only");
    }
}
