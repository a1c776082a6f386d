//! Resident memory of server processes.

use std::io;

use crate::print::outln;
use crate::{http, procfs};

/// Where to read a process's memory from.
#[derive(Clone, Debug)]
pub(crate) enum Process {
    /// `/proc/PID/statm`.
    Pid(u32),
    /// The field `resident_bytes` of a status page.
    Status(String),
    /// The field `router.registry_bytes` of a status page: the size of the session registry. The router's resident
    /// memory is less useful, because it includes the store's caches, which grow and shrink.
    Registry(String),
    /// The field `connection_bytes.queues` of a gateway's status page: bytes that wait to be sent.
    Queues(String),
}

impl Process {
    /// Chooses the source from the two ways to name a process.
    pub(crate) fn of(pid: Option<u32>, status: Option<&str>) -> Option<Self> {
        pid.map(Self::Pid).or_else(|| status.map(|url| Self::Status(url.into())))
    }

    /// Returns the current size in bytes.
    pub(crate) fn resident(&self) -> io::Result<u64> {
        match self {
            Self::Pid(pid) => procfs::resident(*pid),
            Self::Status(url) => field(url, "/resident_bytes"),
            Self::Registry(url) => field(url, "/router/registry_bytes"),
            Self::Queues(url) => field(url, "/connection_bytes/queues"),
        }
    }
}

/// The memory of a process before and during an event.
#[derive(Debug)]
pub(crate) struct Peak {
    process: Option<Process>,
    before: Option<u64>,
    peak: Option<u64>,
}

impl Peak {
    /// Measures a process, or nothing if there is no `pid`.
    pub(crate) fn new(pid: Option<u32>) -> Self {
        Self::of(pid.map(Process::Pid))
    }

    /// Measures any source, or nothing.
    pub(crate) fn of(process: Option<Process>) -> Self {
        Self { process, before: None, peak: None }
    }

    /// Records the current size as the size before the event.
    pub(crate) fn begin(&mut self) {
        self.before = self.process.as_ref().and_then(|process| process.resident().ok());
        self.peak = self.before;
    }

    /// Updates the peak.
    pub(crate) fn sample(&mut self) {
        // A process that was killed on purpose has no memory.
        let now = self.process.as_ref().and_then(|process| process.resident().ok());
        self.peak = self.peak.max(now);
    }

    pub(crate) fn before(&self) -> Option<u64> {
        self.before
    }

    pub(crate) fn peak(&self) -> Option<u64> {
        self.peak
    }

    /// The difference between the peak and the size before the event.
    pub(crate) fn grown(&self) -> Option<u64> {
        Some(self.peak?.saturating_sub(self.before?))
    }

    /// Prints the figures.
    pub(crate) fn print(&self) {
        if let (Some(before), Some(peak)) = (self.before, self.peak) {
            outln!("gateway: resident memory {before} before, {peak} at its peak");
        }
    }
}

fn field(url: &str, pointer: &str) -> io::Result<u64> {
    let page: serde_json::Value = serde_json::from_str(&http::get(url)?).map_err(io::Error::other)?;
    let number = page.pointer(pointer).and_then(serde_json::Value::as_u64);
    number.ok_or_else(|| io::Error::other(format!("{url} has no number at {pointer}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn our_own_memory_is_plausible() {
        let resident = Process::Pid(std::process::id()).resident().expect("our own");
        assert!((1 << 16..1 << 40).contains(&resident), "{resident}");
        assert!(Process::Pid(u32::MAX).resident().is_err());
    }
}
