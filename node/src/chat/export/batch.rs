//! Syncs many complete files at once, and then gives them their names.

use std::cell::RefCell;
use std::fs::File;
use std::io;

use tokio::sync::Mutex;
use tokio::task::spawn_blocking;

use super::lines::{Lines, Written};

/// Files that share one sync. After a kill, the members of at most half as many channels are read again.
const BATCH_FILES: usize = 1_024;

pub(super) struct Batch {
    /// The directory of the export. The kernel reports a failed write to only one sync, so commits take turns, and a
    /// commit that fails or is dropped does not put it back.
    dir: Mutex<Option<File>>,
    files: RefCell<Vec<Written>>,
}

impl Batch {
    pub(super) fn new(dir: File) -> Self {
        Self { dir: Mutex::new(Some(dir)), files: RefCell::default() }
    }

    /// Adds a complete file, and commits the batch if that fills it.
    pub(super) async fn add(&self, lines: Lines) -> io::Result<()> {
        self.files.borrow_mut().push(lines.close());
        let is_full = self.files.borrow().len() >= BATCH_FILES;
        if is_full { self.commit().await } else { Ok(()) }
    }

    /// Syncs the file system, and renames the files. The new names are on disk after the next commit.
    pub(super) async fn commit(&self) -> io::Result<()> {
        let files = self.files.take();
        let mut turn = self.dir.lock().await;
        let dir = turn.take().ok_or_else(|| io::Error::other("an earlier sync has failed"))?;
        let commit = move || -> io::Result<File> {
            rustix::fs::syncfs(&dir)?;
            files.into_iter().try_for_each(Written::rename)?;
            Ok(dir)
        };
        *turn = Some(spawn_blocking(commit).await??);
        Ok(())
    }
}
