//! Resident memory of server processes.

use std::io::{self, Read, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::time::Duration;

use crate::print::outln;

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
    /// The field `connection_bytes.outboxes` of a gateway's status page: bytes that wait to be sent.
    Outboxes(String),
}

impl Process {
    /// Chooses the source from the two ways to name a process.
    pub(crate) fn of(pid: Option<u32>, status: Option<&str>) -> Option<Self> {
        pid.map(Self::Pid).or_else(|| status.map(|url| Self::Status(url.into())))
    }

    /// Returns the current size in bytes.
    pub(crate) fn resident(&self) -> io::Result<u64> {
        match self {
            Self::Pid(pid) => resident_of(*pid),
            Self::Status(url) => field(url, "/resident_bytes"),
            Self::Registry(url) => field(url, "/router/registry_bytes"),
            Self::Outboxes(url) => field(url, "/connection_bytes/outboxes"),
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
    pub(crate) fn look(&mut self) {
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
    pub(crate) fn say(&self) {
        if let (Some(before), Some(peak)) = (self.before, self.peak) {
            outln!("gateway: resident memory {before} before, {peak} at its peak");
        }
    }
}

/// Size of the kernel's objects in bytes (`Slab` in `/proc/meminfo`), such as sockets, their files and timers.
pub(crate) fn kernel_objects() -> Option<u64> {
    let text = std::fs::read_to_string("/proc/meminfo").ok()?;
    let line = text.lines().find(|line| line.starts_with("Slab:"))?;
    line.split_ascii_whitespace().nth(1)?.parse::<u64>().ok().map(|kib| kib * 1024)
}

/// Anonymous resident memory of the generator itself, in bytes. It excludes the program's code.
pub(crate) fn own_anonymous() -> Option<u64> {
    let text = std::fs::read_to_string("/proc/self/smaps_rollup").ok()?;
    let line = text.lines().find(|line| line.starts_with("Anonymous:"))?;
    line.split_ascii_whitespace().nth(1)?.parse::<u64>().ok().map(|kib| kib * 1024)
}

fn field(url: &str, pointer: &str) -> io::Result<u64> {
    let page: serde_json::Value = serde_json::from_str(&http_get(url)?).map_err(io::Error::other)?;
    let number = page.pointer(pointer).and_then(serde_json::Value::as_u64);
    number.ok_or_else(|| io::Error::other(format!("{url} has no number at {pointer}")))
}

fn resident_of(pid: u32) -> io::Result<u64> {
    // `smaps_rollup` is exact. `statm` may lag by the kernel's per-CPU batches (up to 64 pages each).
    let exact = std::fs::read_to_string(format!("/proc/{pid}/smaps_rollup")).ok().and_then(|text| {
        let line = text.lines().find(|line| line.starts_with("Rss:"))?;
        line.split_ascii_whitespace().nth(1)?.parse::<u64>().ok()
    });
    if let Some(kib) = exact {
        return Ok(kib * 1024);
    }
    let statm = std::fs::read_to_string(format!("/proc/{pid}/statm"))?;
    let pages: Option<u64> = statm.split_ascii_whitespace().nth(1).and_then(|field| field.parse().ok());
    Ok(pages.ok_or_else(|| io::Error::other("statm has no second field"))? * 4096)
}

/// A minimal HTTP/1.0 GET. Reading one number does not justify an HTTP client.
pub(crate) fn http_get(url: &str) -> io::Result<String> {
    let limit = Some(Duration::from_secs(5));
    let rest = url.strip_prefix("http://").ok_or_else(|| io::Error::other(format!("{url}: only http://")))?;
    let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
    let address = authority.to_socket_addrs()?.next().ok_or_else(|| io::Error::other("no address"))?;
    let mut stream = TcpStream::connect_timeout(&address, Duration::from_secs(5))?;
    stream.set_read_timeout(limit)?;
    stream.set_write_timeout(limit)?;
    write!(stream, "GET /{path} HTTP/1.0\r\nHost: {authority}\r\nAccept: application/json\r\n\r\n")?;
    let mut answer = String::new();
    stream.take(1 << 20).read_to_string(&mut answer)?;
    let (head, body) =
        answer.split_once("\r\n\r\n").ok_or_else(|| io::Error::other("invalid HTTP response"))?;
    let is_ok = head.split(' ').nth(1) == Some("200");
    if is_ok {
        Ok(body.into())
    } else {
        Err(io::Error::other(format!("{url}: {}", head.lines().next().unwrap_or(""))))
    }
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
