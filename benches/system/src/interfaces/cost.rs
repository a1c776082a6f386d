//! What an action costs the node and the commands that it runs.

use std::time::Instant;

use anyhow::Result;
use throng_rig::usage::{cpu_seconds, cpu_seconds_of_children};

#[derive(Clone, Copy, Debug)]
pub(super) struct Cost {
    pub(super) cpu_ms: f64,
    pub(super) elapsed_ms: f64,
}

impl Cost {
    /// Counts the CPU time of a node, and of all child processes that end during the action. This process is left out,
    /// because its HTTP client is neither optimised nor a part of the product.
    pub(super) fn of(node: u32, action: impl FnOnce() -> Result<()>) -> Result<Self> {
        let used = || anyhow::Ok(cpu_seconds(node)? + cpu_seconds_of_children()?);
        let before = used()?;
        let began = Instant::now();
        action()?;
        Ok(Self::since(began, used()? - before))
    }

    pub(super) fn since(began: Instant, cpu_s: f64) -> Self {
        Self { cpu_ms: cpu_s * 1e3, elapsed_ms: began.elapsed().as_secs_f64() * 1e3 }
    }

    /// The share of one of so many repetitions.
    pub(super) fn each(self, times: u32) -> Self {
        Self { cpu_ms: self.cpu_ms / f64::from(times), elapsed_ms: self.elapsed_ms / f64::from(times) }
    }
}
