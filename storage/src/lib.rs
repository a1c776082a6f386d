//! The store's drivers: log files, RocksDB, their worker threads, and the data directory that contains both.
//!
//! ```text
//!  router loop ── Persist{token, records} ─► LogWriter ── one padded write + fdatasync ─► Report::Durable(token)
//!       │                                        └─► LogReader: older entries, for followers that are behind
//!       └──────── Flush{token, batch} ─────► Flusher ─── write, later one atomic flush ─► Report::Durable(token)
//!                                                └─► RocksState: reads of the router loop
//!
//!  DIR/LOCK      held while a process uses DIR          DIR/log/0000000001.log …   segments
//!  DIR/FORMAT    cluster, node, shards, version         DIR/state/                 RocksDB
//!  DIR/RESERVE   room that is given up when the disk is full
//! ```
//!
//! [`open`] locks, checks, recovers and converts a data directory. If it finds a problem, it changes nothing.
//! `throng_storage_core::log` defines the format of the log; this crate only adds files and threads. After a failed
//! write or sync, a thread reports [`Report::Fatal`] and stops, because retrying an fsync cannot show whether the
//! failed one lost data.
//!
//! Shut down in this order: stop everything that submits work, drop [`LogWriter`] and [`Flusher`] (which complete their
//! queues), then drop all clones of [`RocksState`]. The last clone closes RocksDB. The directory's lock is released
//! when all of these are gone.

mod allocate;
mod background;
mod convert;
mod durable;
mod error;
mod floor;
mod flush;
mod format;
mod import;
pub mod limits;
mod load;
mod lock;
pub mod log;
mod open;
mod report;
mod space;
mod state;
mod version;

pub use background::yield_to_loops;
pub use convert::needs_conversion;
pub use error::OpenError;
pub use floor::{Floor, fsync_floor};
pub use flush::{FlushPolicy, Flusher};
pub use format::{Format, read_format};
pub use import::Importer;
pub use load::Loader;
pub use lock::DataLock;
pub use log::{Log, LogConfig, LogDriver, LogReader, LogScrub, LogWriter};
pub use open::{OpenOptions, Opened, check, open, set_aside};
pub use report::{Cause, Report, SubmitError, WorkerError};
pub use space::{Space, SpaceWatch};
pub use state::{BlockCounts, Pressure, RocksState, Scrub, StateConfig, TableFiles, View};
pub use version::{FORMAT_VERSION, FORMAT_VERSION_MIN};
