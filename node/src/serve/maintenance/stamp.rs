//! The time when a recurring task last ran. It is kept in a file, so that restarts do not postpone the task.

use std::fs;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use throng_runtime::unix_millis;

/// A time in Unix seconds, and the file that has a copy of it.
pub(super) struct Stamp {
    file: PathBuf,
    last: AtomicU64,
}

impl Stamp {
    /// Reads the file. If it has no time, or one in the future, the task counts as done now.
    pub(super) fn open(file: PathBuf) -> Self {
        let saved = fs::read_to_string(&file).ok().and_then(|text| text.trim().parse().ok());
        let saved = saved.filter(|saved| *saved <= now());
        let stamp = Self { file, last: AtomicU64::new(saved.unwrap_or_default()) };
        if saved.is_none() {
            stamp.renew();
        }
        stamp
    }

    pub(super) fn unix_seconds(&self) -> u64 {
        self.last.load(Ordering::Relaxed)
    }

    pub(super) fn age(&self) -> Duration {
        Duration::from_secs(now().saturating_sub(self.unix_seconds()))
    }

    /// Records that the task is done. If the file cannot be written, a restart may move the next run.
    pub(super) fn renew(&self) {
        self.last.store(now(), Ordering::Relaxed);
        if let Err(error) = fs::write(&self.file, format!("{}\n", self.unix_seconds())) {
            tracing::warn!(%error, file = %self.file.display(), "cannot save the time of a maintenance task");
        }
    }
}

fn now() -> u64 {
    unix_millis() / 1_000
}
