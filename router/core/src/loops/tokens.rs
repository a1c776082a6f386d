//! One sequence of tokens for a thread that works for all loops.

use std::collections::VecDeque;

use throng_storage_core::groups::limits::LOOPS_MAX;

use super::LoopId;

/// Translates between the tokens of the loops and those of the log or flush thread. Such a thread completes its jobs in
/// order and reports only the newest token.
#[derive(Debug, Default)]
pub struct SharedTokens {
    /// The newest shared token that was reported.
    completed: u64,
    /// The jobs after it. Each loop limits its own.
    open: VecDeque<(LoopId, u64)>,
}

impl SharedTokens {
    /// Returns the shared token for a loop's job. Queue the jobs in the order of these calls.
    pub fn issue(&mut self, from: LoopId, token: u64) -> u64 {
        self.open.push_back((from, token));
        self.completed + self.open.len() as u64
    }

    /// Returns the loop and the token of a job that is not complete.
    pub fn owner(&self, shared: u64) -> Option<(LoopId, u64)> {
        self.open.get(shared.checked_sub(self.completed + 1)? as usize).copied()
    }

    /// Returns each loop's newest token among the jobs up to a shared token.
    pub fn complete(&mut self, shared: u64) -> impl Iterator<Item = (LoopId, u64)> + use<> {
        let mut newest = [None; LOOPS_MAX];
        for (from, token) in self.open.drain(..(shared - self.completed) as usize) {
            newest[from.0] = Some((from, token));
        }
        self.completed = shared;
        newest.into_iter().flatten()
    }
}
