//! The drivers' limits and how they were calculated. Those marked as *scaled* are multiplied by the node's
//! [`BufferScale`](throng_storage_core::state::BufferScale).

use std::time::Duration;

use throng_storage_core::groups::limits as store;
use throng_storage_core::log::limits as layout;

/// The capacity of the log thread's queue. Each loop has at most `PERSISTS_IN_FLIGHT_MAX` group commits in flight, so a
/// full queue means that the thread is dead.
pub const LOG_QUEUE_MAX: usize = 4 * store::PERSISTS_IN_FLIGHT_MAX * store::LOOPS_MAX;

/// Bytes zeroed per write and sync while a segment is prepared. A commit's fdatasync then waits for at most 1 MiB
/// (about 1 ms at 1 GB/s) instead of 64 MiB. A removed segment is freed in chunks of the same size.
pub const ZERO_CHUNK: usize = 1 << 20;

/// After each chunk, the thread pauses for this many times the chunk's duration, which leaves eight ninths of the
/// disk's time to commits and flushes. It does not pause if the log is waiting for the segment.
pub const ZERO_RESTS: u32 = 8;

/// The maximum pause after a chunk. On a busy disk (4 ms per chunk), the 64 chunks are done after about a second. A log
/// that fills a segment faster than that has to wait.
pub const ZERO_REST_MAX: Duration = Duration::from_millis(12);

/// Added to the nice value of the threads that flush, compact and prepare segments. On a contended core they get a third of
/// another thread's share. That is enough to keep up on a busy machine, and threads that serve clients run first.
pub const BACKGROUND_NICE: i32 = 5;

/// The maximum number of segment files kept for recycling; any others are removed. Each full segment needs one
/// replacement, and a log that shrinks should free its space.
pub const FREE_SEGMENTS_KEPT: usize = 1;

/// How often creating the next segment is retried while the disk is full.
pub const SEGMENT_RETRY: Duration = Duration::from_millis(100);

/// How long creating the next segment is retried before a waiting writer gets an error. Space that can be freed
/// automatically (the disk reserve, or a truncated log) becomes available much sooner. Meanwhile, the store hands over
/// its leaderships.
pub const SEGMENT_PATIENCE: Duration = Duration::from_secs(2);

/// The log size beyond which the log is reported as held by entries that are still needed: sixteen segments. This is 8
/// s of commits at 128 MiB/s, or a quarter of an hour at 1 MiB/s. A follower can be away for that long and still catch
/// up from the log.
pub const LOG_BUDGET_BYTES: u64 = 16 * layout::SEGMENT_BYTES;

/// What each further step of the scale adds to the budget. It exceeds what a step lets the routers leave unflushed.
pub const LOG_BUDGET_STEP_BYTES: u64 = 4 * layout::SEGMENT_BYTES;

/// The free space that each step of the scale needs when a node starts. A step takes about 1 GiB of it, for the log, the reserve
/// and a merge of the first level.
pub const SCALE_STEP_FREE_BYTES: u64 = 16 << 30;

/// A log that exceeds its budget for this long is not just waiting for the next flush, so a warning is logged.
pub const OVER_BUDGET_PATIENCE: Duration = Duration::from_secs(30);

/// The budget is at most the disk size divided by this. Every start begins a new segment, so a node that restarts
/// repeatedly would otherwise fill a small disk with nearly empty segments.
pub const LOG_DISK_SHARE: u64 = 4;

/// The commit buffer is shrunk to this size after a larger commit, so that it does not hold the memory indefinitely.
pub const COMMIT_BUFFER_KEPT: usize = 2 * layout::COMMIT_BYTES_TARGET;

/// The maximum number of segment files that the log's reader keeps open. Slow followers read forward, each in one
/// segment.
pub const OPEN_SEGMENTS_MAX: usize = 8;

/// Recovery loads this many entries per group in addition to the unapplied ones. Followers that were away only as long
/// as this node then find their entries in memory.
pub const TAIL_ENTRIES: u64 = 64;

/// The capacity of the flush thread's queue, in batches; scaled. Each loop limits its own to half of its share.
pub const FLUSH_QUEUE_MAX: usize = 96 * store::LOOPS_MAX;

/// Batches are flushed together once they reach this size. This makes one large SST file instead of many small ones.
/// Each file costs three syncs and, when it is merged with a whole level, many times its own size in compaction.
///
/// It grows only while the state fills the scaled first level, so a flush has at most an eighth of a larger state.
pub const FLUSH_BYTES: usize = 32 << 20;

/// Batches are also flushed once the oldest is this old. This limits how much a restart has to replay; no data is at
/// risk.
pub const FLUSH_DELAY: Duration = Duration::from_secs(3);

/// How many times as long a large state waits under steady load. A merge rewrites a whole level, however small the new
/// files are (decision 0029). It is scaled with [`FLUSH_BYTES`].
pub const FLUSH_DELAY_FACTOR: u32 = 10;

/// How often RocksDB's pressure is checked while it is high and no batches are written.
pub const PRESSURE_POLL: Duration = Duration::from_millis(100);

/// The maximum number of open views of the state. RocksDB cannot free the data that an open view can see. Each
/// loop can send a snapshot, which leaves two views for backups and comparisons.
pub const VIEWS_MAX: usize = store::LOOPS_MAX + 2;

/// How long a view may stay open.
pub const VIEW_TIME_MAX: Duration = store::SNAPSHOT_SEND_MAX;
/// How long a view waits for a reader that takes nothing.
pub const VIEW_IDLE_MAX: Duration = Duration::from_secs(600);

/// The read-ahead of a view in each table: about ten times the index of a file, which each read may need again.
pub const READ_AHEAD_BYTES: usize = 1 << 20;

/// How often a scrub retries opening the database while flushes and merges are replacing files.
pub const SCRUB_OPENS: u32 = 20;
/// The pause between these retries.
pub const SCRUB_OPEN_PAUSE: Duration = Duration::from_millis(50);

/// How long to wait for the merge that frees dropped ranges. It writes a few hundred megabytes.
pub const RECLAIM_MAX: Duration = Duration::from_secs(30);
/// How often the progress of that merge is checked.
pub const RECLAIM_POLL: Duration = Duration::from_millis(20);

/// How often free space is checked. At 1 GB/s, a quarter of a gigabyte is written between two checks.
pub const SPACE_POLL: Duration = Duration::from_millis(250);

/// The minimum space that client writes must leave free ([`crate::Space::reserve`]). It covers the work in flight when
/// clients are stopped.
pub const SPACE_RESERVE_MIN: u64 = 48 << 20;
/// The maximum space that client writes must leave free, so that large disks do not lose too much. Each further step of the
/// scale adds as much again.
pub const SPACE_RESERVE_MAX: u64 = 256 << 20;

/// The minimum size of the reserve file, which takes a fortieth of the disk within these limits. It is enough to flush
/// the work in flight when clients are stopped, and smaller than the space that clients leave free.
pub const RESERVE_BYTES_MIN: u64 = 16 << 20;
/// The maximum size of the reserve file.
pub const RESERVE_BYTES_MAX: u64 = 64 << 20;

/// The free space that a flush needs: the data collected between two flushes, and the overhead of its files; scaled. If less is
/// free, the reserve file is deleted.
pub const FLUSH_ROOM: u64 = 48 << 20;

/// The free space needed to open the state.
pub const OPEN_ROOM: u64 = 8 << 20;

/// On a disk with little room, imported rows are flushed in parts of at least this size. They may take that much of the
/// reserve.
pub const IMPORT_PART_BYTES_MIN: u64 = 4 << 20;

/// The pause before each imported batch while space is low. At 256 KiB each, that is 1.3 MB in one [`SPACE_POLL`].
pub const IMPORT_PAUSE: Duration = Duration::from_millis(50);

/// The capacity of the import thread's queue, in batches. It covers all snapshots being received and the copies being
/// dropped.
pub const IMPORT_QUEUE_MAX: usize = 256 * store::LOOPS_MAX;

/// The size of RocksDB's cache for data, index and filter blocks, unless a node sets its own.
pub const BLOCK_CACHE_BYTES: usize = 64 << 20;

/// The least size of a shard of the block cache. Each shard evicts on its own, so it must have room for the largest block
/// next to the pinned ones.
pub const BLOCK_CACHE_SHARD_BYTES: usize = 16 << 20;

/// The maximum size of all memtables together; scaled. RocksDB flushes them (atomically) when they reach it.
pub const WRITE_BUFFERS_BYTES: usize = 144 << 20;

/// The maximum size of one table's memtable; scaled. It exceeds [`FLUSH_BYTES`] so that the flush thread decides when to flush.
pub const WRITE_BUFFER_BYTES: usize = 64 << 20;

/// The default age at which a file of the state is merged into the last level. It is RocksDB's own default.
pub const COMPACT_AFTER: Duration = Duration::from_secs(30 * 86_400);

/// The number of level-0 files at which they are merged into the first sorted level. 8 × [`FLUSH_BYTES`] equals
/// [`LEVEL_BYTES`], so a merge writes about twice the new data. (With 4 × 8 MiB it was nine times.)
pub const COMPACT_FILES: u32 = 8;

/// The size of the first sorted level; scaled. See [`COMPACT_FILES`].
pub const LEVEL_BYTES: u64 = 256 << 20;

/// RocksDB's threads: one for flushes and three for compactions. It runs one compaction at a time unless they fall behind, as
/// from 12 level-0 files on. A long merge then holds up neither the other tables nor a merge within level 0.
pub const BACKGROUND_JOBS: i32 = 4;

/// A merge pauses after this many bytes of rows, which take about a millisecond.
pub const MERGE_STEP_BYTES: usize = 64 << 10;
/// The longest of these pauses. Closing the database waits for it.
pub const MERGE_PAUSE_MAX: Duration = Duration::from_millis(50);
/// The bytes that one core rewrites per second for a purge. A merge writes 50 MB, and new rows may need four fifths of its time.
pub const PURGE_BYTES_PER_SECOND: u64 = 10_000_000;

/// The number of level-0 files from which merges do not pause. A merge has the time of four flushes until then.
pub const URGENT_FILES: u32 = 12;
/// The backlog of all levels from which merges do not pause; scaled.
pub const URGENT_BYTES: u64 = 8 << 30;
/// The backlog at which writes are slowed down; scaled. It is RocksDB's own default.
pub const SLOWDOWN_BYTES: usize = 64 << 30;
/// The backlog at which writes are stopped; scaled. It is RocksDB's own default.
pub const STOP_BYTES: usize = 256 << 30;

/// The number of level-0 files at which writes are slowed down. A burst may leave this much work behind: 24 flushes.
pub const SLOWDOWN_FILES: u32 = 24;
/// The number of level-0 files at which writes are stopped. See [`SLOWDOWN_FILES`].
pub const STOP_FILES: u32 = 48;

const _: () = assert!(SEGMENT_RETRY.as_millis() < SEGMENT_PATIENCE.as_millis());
const _: () = assert!(WRITE_BUFFER_BYTES > FLUSH_BYTES && WRITE_BUFFERS_BYTES > 2 * FLUSH_BYTES);
const _: () = assert!(COMPACT_FILES as u64 * FLUSH_BYTES as u64 >= LEVEL_BYTES);
const _: () = assert!(RESERVE_BYTES_MIN < SPACE_RESERVE_MIN && RESERVE_BYTES_MAX < SPACE_RESERVE_MAX);
const _: () =
    assert!(COMPACT_FILES < URGENT_FILES && URGENT_FILES < SLOWDOWN_FILES && SLOWDOWN_FILES < STOP_FILES);
// The largest `Ready` of one group must fit into one commit. The factor of four leaves room for the entries' headers.
const _: () = assert!(layout::COMMIT_BYTES_MAX as u64 > 4 * store::UNCOMMITTED_BYTES_MAX);

/// Threads that read blocks for the router loop. At 200 µs for a block, they read 40,000 a second.
pub const LOAD_THREADS: usize = 8;
