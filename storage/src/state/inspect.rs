//! Reads a state store without its lock, and without changing it.

use std::path::Path;
use std::sync::Arc;

use throng_storage_core::state::{StateError, TABLES};

use super::{Db, Inner, RocksState, Scrub, StateConfig, failed, name, options};
use crate::limits::SCRUB_OPENS;

/// The files of one table.
#[derive(Debug)]
pub struct TableFiles {
    pub name: &'static str,
    pub files: usize,
    pub bytes: u64,
    /// Rows, their older values and deletion markers.
    pub entries: u64,
}

impl RocksState {
    /// Opens the folder `state` of a data directory as of its last flush. A node may be using it. Writes fail.
    ///
    /// # Errors
    /// [`StateError`] with the file that is missing or damaged.
    pub fn open_read_only(dir: &Path) -> Result<Self, StateError> {
        let db = Scrub::start(dir)?.db;
        let config = StateConfig::default();
        Ok(Self {
            inner: Arc::new(Inner {
                db,
                config,
                views: Arc::default(),
                dropped: Default::default(),
                urgency: Arc::default(),
                _lock: None,
            }),
        })
    }

    /// Checks that a state store in any data format has all its files.
    ///
    /// # Errors
    /// [`StateError`] with the file that is missing or damaged.
    pub fn check_files(dir: &Path) -> Result<(), StateError> {
        let options = options::scrub();
        let open = || Db::open_cf_for_read_only(&options, dir, Db::list_cf(&options, dir)?, false).map(drop);
        // A running node may remove a file after this handle has read the manifest.
        (0..SCRUB_OPENS).fold(open(), |opened, _| opened.or_else(|_| open())).map_err(failed)
    }

    /// Returns the size of each table on disk.
    ///
    /// # Errors
    /// [`StateError`] if the files cannot be listed.
    pub fn table_files(&self) -> Result<[TableFiles; 3], StateError> {
        let all = self.inner.db.live_files().map_err(failed)?;
        Ok(TABLES.map(name).map(|name| {
            let files = || all.iter().filter(|file| file.column_family_name == name);
            TableFiles {
                name,
                files: files().count(),
                bytes: files().map(|file| file.size as u64).sum(),
                entries: files().map(|file| file.num_entries).sum(),
            }
        }))
    }
}
