//! Makes sure that only one process uses a data directory.

use std::fs::{File, TryLockError};
use std::path::Path;
use std::thread::sleep;
use std::time::Duration;

use crate::error::{Doing, OpenError};

/// The name of the lock file.
pub(crate) const LOCK: &str = "LOCK";

/// How often a lock that is held is tried again, and the pause before each attempt. A process that starts a program gives
/// it a copy of all open files until `exec`, so a lock that was just released can be held for a moment longer.
const RETRIES: u32 = 50;
const PAUSE: Duration = Duration::from_millis(10);

/// Holds the lock of a data directory: `flock` on `DIR/LOCK`, which the kernel releases however the process ends.
/// Everything that uses the directory shares this value, so the lock is released last.
#[derive(Debug)]
pub struct DataLock {
    _file: File,
}

impl DataLock {
    /// Locks an existing directory.
    pub(crate) fn take(dir: &Path) -> Result<Self, OpenError> {
        let path = dir.join(LOCK);
        let file = File::options().read(true).write(true).create(true).truncate(false).open(&path);
        let file = file.doing("open", &path)?;
        lock(&file, &path, dir)?;
        Ok(Self { _file: file })
    }
}

/// Locks the file at `path`, which belongs to the data directory `dir`, until it is closed.
pub(crate) fn lock(file: &File, path: &Path, dir: &Path) -> Result<(), OpenError> {
    let mut locked = file.try_lock();
    for _ in 0..RETRIES {
        if !matches!(locked, Err(TryLockError::WouldBlock)) {
            break;
        }
        sleep(PAUSE);
        locked = file.try_lock();
    }
    locked.map_err(|error| match error {
        TryLockError::WouldBlock => OpenError::Locked(dir.to_owned()),
        TryLockError::Error(error) => OpenError::Io { doing: "lock", path: path.to_owned(), error },
    })
}
