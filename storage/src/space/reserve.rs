//! Reserves disk space with a file that is deleted when the disk is full. The space lets work in flight be stored, the
//! state open at the next start, and reads continue while writes are impossible.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use crate::allocate::allocate;
use crate::limits::{RESERVE_BYTES_MAX, RESERVE_BYTES_MIN};
use crate::space::Space;

/// The name of the file in the data directory.
pub(crate) const RESERVE: &str = "RESERVE";

/// The reserve file, which may or may not exist.
#[derive(Clone, Debug)]
pub(crate) struct Reserve {
    dir: PathBuf,
}

impl Reserve {
    /// The reserve of a data directory.
    pub(crate) fn of(dir: &Path) -> Self {
        Self { dir: dir.to_owned() }
    }

    /// Deletes the reserve file if less than `need` bytes are free.
    pub(crate) fn make_room(&self, need: u64) {
        // Ignore errors from the file system here. The next write will report them.
        if Space::of(&self.dir).is_ok_and(|space| space.free < need)
            && fs::remove_file(self.dir.join(RESERVE)).is_ok()
        {
            tracing::warn!("the disk is full, releasing the reserved space");
        }
    }

    /// Creates the file again if there is plenty of free space.
    pub(crate) fn restore(&self, space: Space) {
        let bytes = (space.total / 40).clamp(RESERVE_BYTES_MIN, RESERVE_BYTES_MAX);
        let path = self.dir.join(RESERVE);
        if space.free < 2 * space.reserve() + bytes || path.exists() {
            return;
        }
        if let Err(error) = make(&path, bytes) {
            tracing::debug!(%error, "cannot reserve disk space");
            // An incomplete file must not count as a reserve.
            let _ = fs::remove_file(&path);
        }
    }
}

fn make(path: &Path, bytes: u64) -> io::Result<()> {
    let mut file = File::create(path)?;
    if !allocate(&file, bytes)? {
        io::copy(&mut io::repeat(0).take(bytes), &mut file)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reserve_is_created_if_there_is_room_and_released_if_there_is_none() {
        let dir = tempfile::tempdir().expect("a directory");
        let reserve = Reserve::of(dir.path());
        let path = dir.path().join(RESERVE);
        let total = 40 * RESERVE_BYTES_MIN;
        reserve.restore(Space { total, free: total / 20 });
        assert!(!path.exists(), "no room");
        reserve.restore(Space { total, free: total });
        assert_eq!(path.metadata().expect("made").len(), RESERVE_BYTES_MIN);
        reserve.make_room(1);
        assert!(path.exists(), "there is room");
        reserve.make_room(u64::MAX);
        assert!(!path.exists());
        reserve.make_room(u64::MAX);
    }
}
