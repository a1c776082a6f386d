//! Watches the free space, so that clients stop writing before the log or RocksDB runs into a full disk. A write that
//! fails on a full disk is fatal for the node, while a client that gets BUSY simply retries.

pub(crate) mod reserve;

use std::io;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::thread::JoinHandle;

use throng_storage_core::state::BufferScale;

use crate::limits::{SPACE_POLL, SPACE_RESERVE_MAX, SPACE_RESERVE_MIN};
use crate::space::reserve::Reserve;

/// The capacity of a file system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Space {
    /// The used and the free bytes. Blocks that are reserved for root do not count, as in the percentage of `df`.
    pub total: u64,
    /// The bytes available to an unprivileged process.
    pub free: u64,
}

impl Space {
    /// Queries the file system that contains `dir`.
    ///
    /// # Errors
    /// Any error from the operating system.
    pub fn of(dir: &Path) -> io::Result<Self> {
        let found = rustix::fs::statvfs(dir)?;
        let used = found.f_blocks.saturating_sub(found.f_bfree);
        let free = found.f_bavail;
        Ok(Self { total: (used + free) * found.f_frsize, free: free * found.f_frsize })
    }

    /// The space reserved for work that must continue while clients may not write: 5 % of the disk, within limits.
    pub fn reserve(&self) -> u64 {
        (self.total / 20).clamp(SPACE_RESERVE_MIN, SPACE_RESERVE_MAX)
    }

    /// Whether clients must stop writing. `was_low` is the previous result: they may resume only when 25 % more than
    /// the reserve is free, so that the result does not flap.
    pub fn is_low(&self, was_low: bool) -> bool {
        let reserve = self.reserve();
        self.free < if was_low { reserve + reserve / 4 } else { reserve }
    }
}

/// The thread that checks the free space.
pub struct SpaceWatch {
    stop: Option<Sender<()>>,
    thread: Option<JoinHandle<()>>,
}

impl SpaceWatch {
    /// Starts checking the file system of `dir` a few times per second. `report` is called with true when space
    /// becomes low, and with false when it has recovered. If it is low already, the first call precedes the return. A
    /// larger `scale` leaves more rows in memory, so it needs more free space.
    ///
    /// # Errors
    /// If the thread cannot be started or the file system cannot be queried.
    pub fn start(
        dir: PathBuf,
        scale: BufferScale,
        mut report: impl FnMut(bool) + Send + 'static,
    ) -> io::Result<Self> {
        let mut was_low = false;
        let extra = scale.extra(SPACE_RESERVE_MAX);
        let mut check = move |space: Space| {
            let is_low = Space { free: space.free.saturating_sub(extra), ..space }.is_low(was_low);
            if is_low != was_low {
                was_low = is_low;
                tracing::warn!(free = space.free, reserve = space.reserve() + extra, is_low, "disk space");
                report(is_low);
            }
            is_low
        };
        check(Space::of(&dir)?);
        let (stop, stopped) = channel::<()>();
        let body = move || {
            let reserve = Reserve::of(&dir);
            while stopped.recv_timeout(SPACE_POLL) == Err(RecvTimeoutError::Timeout) {
                // Ignore errors from the file system here. The next write will report them.
                let Ok(space) = Space::of(&dir) else { continue };
                if !check(space) {
                    reserve.restore(space);
                }
            }
        };
        let thread = std::thread::Builder::new().name("throng-space".to_owned()).spawn(body)?;
        Ok(Self { stop: Some(stop), thread: Some(thread) })
    }
}

impl Drop for SpaceWatch {
    fn drop(&mut self) {
        self.stop = None;
        if let Some(thread) = self.thread.take() {
            // The thread does not panic. `report` must not wait for the thread that drops this.
            let _ended = thread.join();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    #[test]
    fn the_reserve_is_a_twentieth_within_limits() {
        let reserve = |total| Space { total, free: 0 }.reserve();
        assert_eq!(reserve(1000 * MIB), 50 * MIB);
        assert_eq!(reserve(100 * MIB), SPACE_RESERVE_MIN);
        assert_eq!(reserve(1 << 50), SPACE_RESERVE_MAX);
    }

    #[test]
    fn low_space_ends_at_a_higher_threshold_than_it_begins() {
        let low = |free, was_low| Space { total: 1000 * MIB, free }.is_low(was_low);
        assert!(low(49 * MIB, false) && !low(51 * MIB, false));
        assert!(low(51 * MIB, true) && !low(63 * MIB, true));
    }

    #[test]
    fn a_watch_starts_and_stops() {
        let dir = tempfile::tempdir().expect("a directory");
        let watch = SpaceWatch::start(dir.path().to_owned(), BufferScale::MAX, |_| {}).expect("a thread");
        drop(watch);
        assert!(SpaceWatch::start(dir.path().join("nowhere"), BufferScale::MAX, |_| {}).is_err());
    }
}
