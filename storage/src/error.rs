//! Errors from opening a data directory.

use std::io;
use std::path::{Path, PathBuf};

use throng_storage_core::log::LogError;
use throng_wire::ids::ClusterId;

use crate::version::FORMAT_VERSION;

/// Why a data directory was not opened. Each error displays as one sentence without a full stop. Nothing was changed.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// Another process is using the directory.
    #[error("the data directory {0} is already locked by another process")]
    Locked(PathBuf),
    /// The directory is not empty and contains no Throng data.
    #[error("{0} is not empty and is not a Throng data directory")]
    NotThrong(PathBuf),
    /// The directory is missing or empty, and the options do not allow creating it.
    #[error("there is no Throng data in {0}")]
    Missing(PathBuf),
    /// A newer version of Throng wrote the directory, or one before 0.1.
    #[error("the data in {dir} has format {found}, and this program has format {FORMAT_VERSION}: {}", advice(*found))]
    OtherVersion {
        /// The directory.
        dir: PathBuf,
        /// The version in the directory.
        found: u32,
    },
    /// The conversion to a newer data format failed, for example on a full disk.
    #[error(
        "cannot convert the data in {dir} from format {from} to {to} ({why}); it is unchanged, so start again when \
         the cause is removed, or run the previous program"
    )]
    Conversion {
        /// The directory.
        dir: PathBuf,
        /// The format in the directory.
        from: u32,
        /// The format of this program.
        to: u32,
        /// The error of the file system or of RocksDB.
        why: String,
    },
    /// The directory belongs to another cluster.
    #[error("the data in {dir} belongs to cluster {}, not to cluster {}", ClusterId(*found), ClusterId(*wanted))]
    OtherCluster {
        /// The directory.
        dir: PathBuf,
        /// The cluster in the directory.
        found: [u8; 16],
        /// The requested cluster.
        wanted: [u8; 16],
    },
    /// The directory belongs to another node of the cluster.
    #[error("the data in {dir} belongs to node {found}, not to node {wanted}")]
    OtherNode {
        /// The directory.
        dir: PathBuf,
        /// The node in the directory.
        found: u64,
        /// The requested node.
        wanted: u64,
    },
    /// The directory was formatted with another number of shards.
    #[error("the data in {dir} was formatted with {found} shards, not {wanted}")]
    OtherShards {
        /// The directory.
        dir: PathBuf,
        /// The number of shards in the directory.
        found: u32,
        /// The requested number.
        wanted: u32,
    },
    /// The FORMAT file is damaged.
    #[error("the FORMAT file in {dir} is damaged: {why}")]
    FormatDamaged {
        /// The directory.
        dir: PathBuf,
        /// A description of the damage.
        why: String,
    },
    /// The log is damaged or lost synced data. Other replicas still have the data: wipe this node and let it rejoin.
    #[error("the log in {dir} is damaged and this replica must not start on it ({error})")]
    LogCorrupt {
        /// The directory.
        dir: PathBuf,
        /// The kind and position of the damage.
        error: LogError,
    },
    /// A required file or directory is missing.
    #[error("the data directory is incomplete: {path} is missing")]
    Incomplete {
        /// The missing path.
        path: PathBuf,
    },
    /// RocksDB returned an error.
    #[error("cannot open the state store: {0}")]
    State(String),
    /// The options are inconsistent, or this machine does not support them.
    #[error("{0}")]
    Options(String),
    /// The operating system returned an error.
    #[error("cannot {doing} {path}: {error}")]
    Io {
        /// The operation that failed.
        doing: &'static str,
        /// The file it was applied to.
        path: PathBuf,
        /// The system's error.
        error: io::Error,
    },
}

fn advice(found: u32) -> &'static str {
    if found < FORMAT_VERSION {
        "a build before version 0.1 wrote it, and only that build can open it"
    } else {
        "run the newer version that wrote it, or restore a backup from before the upgrade"
    }
}

/// Adds the failed operation and its path to a system error.
pub(crate) trait Doing<T> {
    /// Converts an error of the operation `doing` on `path`.
    fn doing(self, doing: &'static str, path: &Path) -> Result<T, OpenError>;
}

impl<T> Doing<T> for io::Result<T> {
    fn doing(self, doing: &'static str, path: &Path) -> Result<T, OpenError> {
        self.map_err(|error| OpenError::Io { doing, path: path.to_owned(), error })
    }
}
