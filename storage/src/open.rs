//! Opening and formatting a data directory.
//!
//! ```text
//!  empty ──► LOCK ──► FORMAT.tmp ──► log/0000000001.log ──► state/ ──► rename FORMAT.tmp to FORMAT ──► a data directory
//!                        └── after a crash before the rename, the next start wipes log/ and state/ and starts over
//! ```
//!
//! FORMAT is created last, and nothing is written to the log before that. A directory without it therefore contains no
//! data worth keeping. If FORMAT exists but something else is missing, data was lost and the directory is refused.

use std::fs;
use std::io::{self, Read};
use std::path::Path;
use std::sync::Arc;

use throng_storage_core::log::{Generation, LogId, SegmentHeader, limits};
use throng_storage_core::state::BufferScale;
use throng_wire::ids::{Epoch, NodeId};

use crate::convert::{CONVERSIONS, STATE_DIR, convert};
use crate::durable::{remove_dir, rename_synced, sync_dir, write_synced};
use crate::error::{Doing, OpenError};
use crate::format::{FORMAT, FORMATTING, Format, read_format};
use crate::limits::{FLUSH_BYTES, FLUSH_DELAY, LOG_BUDGET_STEP_BYTES, OPEN_ROOM, SCALE_STEP_FREE_BYTES};
use crate::lock::{DataLock, LOCK};
use crate::log::fs::OsFs;
use crate::log::{Log, LogConfig, files};
use crate::space::Space;
use crate::space::reserve::Reserve;
use crate::state::{RocksState, StateConfig};
use crate::version::FORMAT_VERSION;

const LOG_DIR: &str = "log";

/// How to open a data directory, and which owner to expect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenOptions {
    /// The cluster's id. A node without a configured id takes it from [`read_format`], or draws one when it formats.
    pub cluster: [u8; 16],
    pub node: NodeId,
    /// The founding nodes, used for formatting. The default is only this node.
    pub founders: Vec<NodeId>,
    /// Whether the node is a member of the cluster already, used for formatting.
    pub has_lost_disk: bool,
    /// The cluster's number of shards.
    pub shards: u32,
    /// Whether to format the directory if it is missing or empty.
    pub create: bool,
    /// The history epoch, used for formatting.
    pub epoch: Epoch,
    /// Names of other files in the same directory, such as keys and certificates. They are ignored when checking
    /// whether the directory is empty.
    pub foreign: Vec<String>,
    /// Configuration of the log.
    pub log: LogConfig,
    /// Configuration of RocksDB.
    pub state: StateConfig,
}

impl OpenOptions {
    /// Options with default sizes, which open an existing directory or format an empty one.
    pub fn new(cluster: [u8; 16], node: NodeId, shards: u32) -> Self {
        Self {
            cluster,
            node,
            founders: vec![node],
            has_lost_disk: false,
            shards,
            create: true,
            epoch: Epoch(1),
            foreign: Vec::new(),
            log: LogConfig::default(),
            state: StateConfig::default(),
        }
    }

    /// Enlarges the write buffers, the first level and the log's budget. The free space and the rate of background writes
    /// limit the scale.
    pub fn scale_up(&mut self, wanted: BufferScale, free_bytes: u64) {
        // Later batches are not visible to reads until a flush has ended.
        let rate = self.state.background_bytes_per_second.unwrap_or(u64::MAX);
        let by_rate = rate.saturating_mul(FLUSH_DELAY.as_secs()) / FLUSH_BYTES as u64;
        self.state.scale = wanted.min(BufferScale::new(by_rate.min(free_bytes / SCALE_STEP_FREE_BYTES)));
        self.log.budget_bytes += self.state.scale.extra(LOG_BUDGET_STEP_BYTES);
    }
}

/// An open data directory.
pub struct Opened {
    /// The contents of its FORMAT file.
    pub format: Format,
    /// The applied state as of the last flush.
    pub state: RocksState,
    /// The log. [`Log::reader`] provides each group's initial state, and [`Log::start`] starts the writer.
    pub log: Log,
    /// The directory's lock. The log, the state and their threads hold it too.
    pub lock: Arc<DataLock>,
}

impl Opened {
    /// Closes the directory and lets the next [`open`] format it again. The caller has checked that it has no data.
    ///
    /// # Errors
    /// The FORMAT file cannot be renamed.
    pub fn discard(self, dir: &Path) -> Result<(), OpenError> {
        rename_synced(&dir.join(FORMAT), &dir.join(FORMATTING)).doing("discard", dir)
    }
}

/// Moves the log and the state of a stopped node into the new folder `to`, and lets the next [`open`] format the directory
/// again. `to` is then a separate data directory.
///
/// # Errors
/// A file cannot be written or renamed.
pub fn set_aside(dir: &Path, to: &Path) -> Result<(), OpenError> {
    throng_runtime::create_private_dir(to).doing("create", to)?;
    fs::copy(dir.join(FORMAT), to.join(FORMAT)).doing("copy the format file to", to)?;
    rename_synced(&dir.join(FORMAT), &dir.join(FORMATTING)).doing("discard", dir)?;
    [LOG_DIR, STATE_DIR]
        .iter()
        .try_for_each(|part| rename_synced(&dir.join(part), &to.join(part)).doing("move data to", to))
}

/// Locks, checks and recovers a data directory, or formats an empty one. It converts an older data format.
///
/// # Errors
/// [`OpenError`]. In that case nothing was changed, except that the directory and a lock file may have been created.
pub fn open(dir: &Path, options: &OpenOptions) -> Result<Opened, OpenError> {
    // There is one more group than shards, for the metadata.
    if options.shards == 0 || options.shards >= limits::SHARDS_MAX {
        return Err(OpenError::Options(format!("a cluster has 1 to {} shards", limits::SHARDS_MAX - 1)));
    }
    options.log.check()?;
    if !has_crc_instruction() {
        return Err(OpenError::Options("this processor lacks SSE 4.2, which the storage requires".into()));
    }
    let lock = Arc::new(lock(dir, options)?);
    let format = match read_format(dir)? {
        Some(found) => found,
        None => format(dir, options)?,
    };
    check_owner(dir, &format, options)?;
    let log_dir = dir.join(LOG_DIR);
    let space = Space::of(dir).doing("measure the free space of", dir)?;
    let log = Log::recover(dir, &log_dir, &format, options.log.fitted_to(space), Arc::clone(&lock))?;
    let format = convert(dir, format, CONVERSIONS)?;
    Reserve::of(dir).make_room(OPEN_ROOM);
    let state = RocksState::open(&dir.join(STATE_DIR), Arc::clone(&lock), &options.state)
        .map_err(|error| OpenError::State(error.0))?;
    Ok(Opened { format, state, log, lock })
}

/// Makes those checks of [`open`] that need no lock and change nothing, so a node may be using the directory. It reads
/// neither the log nor the rows. Returns `None` if the directory would be formatted.
///
/// # Errors
/// The [`OpenError`] that [`open`] would return.
pub fn check(dir: &Path, options: &OpenOptions) -> Result<Option<Format>, OpenError> {
    let Some(format) = read_format(dir)? else {
        return match names(dir) {
            Ok(names) if is_formattable(&names, options) => Ok(None),
            Ok(_) => Err(OpenError::NotThrong(dir.to_owned())),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error).doing("list", dir),
        };
    };
    check_owner(dir, &format, options)?;
    match [LOG_DIR, STATE_DIR]
        .map(|part| dir.join(part))
        .into_iter()
        .find(|part| names(part).map_or(!part.is_dir(), |names| names.is_empty()))
    {
        Some(path) => Err(OpenError::Incomplete { path }),
        None => Ok(Some(format)),
    }
}

/// RocksDB is compiled to use the CPU's CRC-32C instruction. Without it, the process would crash.
fn has_crc_instruction() -> bool {
    #[cfg(target_arch = "x86_64")]
    return std::arch::is_x86_feature_detected!("sse4.2");
    #[cfg(not(target_arch = "x86_64"))]
    true
}

/// Checks the directory before it creates the lock file, so that nothing is written to a directory that is not ours.
fn lock(dir: &Path, options: &OpenOptions) -> Result<DataLock, OpenError> {
    match names(dir) {
        Ok(names) => {
            let ours = names.iter().any(|name| name == FORMAT || name == FORMATTING);
            if !ours && !names.iter().all(|name| is_nothing(name, options)) {
                return Err(OpenError::NotThrong(dir.to_owned()));
            }
            if !ours && !options.create {
                return Err(OpenError::Missing(dir.to_owned()));
            }
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound && options.create => {
            throng_runtime::create_private_dir(dir).doing("create", dir)?;
            if let Some(parent) = dir.canonicalize().doing("find", dir)?.parent() {
                sync_dir(parent).doing("sync", parent)?;
            }
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            return Err(OpenError::Missing(dir.to_owned()));
        }
        Err(error) => return Err(error).doing("list", dir),
    }
    DataLock::take(dir)
}

fn names(dir: &Path) -> io::Result<Vec<String>> {
    fs::read_dir(dir)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
}

/// Whether a name may exist in a directory that still counts as empty.
fn is_nothing(name: &str, options: &OpenOptions) -> bool {
    name == LOCK || name == "lost+found" || options.foreign.iter().any(|foreign| foreign == name)
}

/// Whether a directory with these names is empty, or its formatting has begun.
fn is_formattable(names: &[String], options: &OpenOptions) -> bool {
    names.iter().any(|name| name == FORMATTING) || names.iter().all(|name| is_nothing(name, options))
}

fn check_owner(dir: &Path, format: &Format, options: &OpenOptions) -> Result<(), OpenError> {
    let dir = || dir.to_owned();
    if format.cluster != options.cluster {
        return Err(OpenError::OtherCluster { dir: dir(), found: format.cluster, wanted: options.cluster });
    }
    if format.node != options.node {
        return Err(OpenError::OtherNode { dir: dir(), found: format.node.0, wanted: options.node.0 });
    }
    if format.shards != options.shards {
        return Err(OpenError::OtherShards { dir: dir(), found: format.shards, wanted: options.shards });
    }
    Ok(())
}

/// Formats an empty directory, or one whose formatting was interrupted.
fn format(dir: &Path, options: &OpenOptions) -> Result<Format, OpenError> {
    // We hold the lock, so no other process is formatting now. But one may have done so before we got the lock.
    if !is_formattable(&names(dir).doing("list", dir)?, options) {
        return Err(OpenError::NotThrong(dir.to_owned()));
    }
    if !options.create {
        return Err(OpenError::Missing(dir.to_owned()));
    }
    let format = Format {
        version: FORMAT_VERSION,
        cluster: options.cluster,
        node: options.node,
        founders: options.founders.clone(),
        has_lost_disk: options.has_lost_disk,
        shards: options.shards,
        epoch: options.epoch,
        log: draw_log_id()?,
        created_ms: throng_runtime::unix_millis(),
    };
    let formatting = dir.join(FORMATTING);
    write_synced(&formatting, format.text().as_bytes()).doing("write", &formatting)?;
    sync_dir(dir).doing("sync", dir)?;
    for part in [LOG_DIR, STATE_DIR] {
        let path = dir.join(part);
        remove_dir(&path).doing("remove", &path)?;
        fs::create_dir(&path).doing("create", &path)?;
    }
    let log_dir = dir.join(LOG_DIR);
    let first = SegmentHeader {
        log: format.log,
        generation: Generation::FIRST,
        capacity: options.log.segment_bytes,
        begin: Generation::FIRST,
    };
    files::make(&OsFs::new(log_dir.clone()), None, first, &|_| false)
        .doing("create the first log segment in", &log_dir)?;
    RocksState::create(&dir.join(STATE_DIR)).map_err(|error| OpenError::State(error.0))?;
    sync_dir(dir).doing("sync", dir)?;
    rename_synced(&formatting, &dir.join(FORMAT)).doing("rename", &formatting)?;
    Ok(format)
}

/// Draws 64 random bits, so that the id is unique and users cannot guess it.
fn draw_log_id() -> Result<LogId, OpenError> {
    let path = Path::new("/dev/urandom");
    let mut bits = [0; 8];
    let drawn = fs::File::open(path).and_then(|mut source| source.read_exact(&mut bits));
    drawn.doing("read", path)?;
    Ok(LogId(u64::from_le_bytes(bits)))
}
