//! The configuration of RocksDB. Options that are not set here have their default on purpose. In particular,
//! `paranoid_checks` and checksum verification on every read are on.

use std::num::NonZeroU32;
use std::time::Duration;

use rocksdb::{
    BlockBasedIndexType, BlockBasedOptions, Cache, DBCompressionType, InfoLogger, LogLevel, LruCacheOptions,
    Options, SliceTransform,
};
use throng_storage_core::state::{BufferScale, StateError, Table};

use super::failed;
use crate::limits::{
    BACKGROUND_JOBS, BLOCK_CACHE_BYTES, BLOCK_CACHE_SHARD_BYTES, COMPACT_AFTER, COMPACT_FILES, LEVEL_BYTES,
    SLOWDOWN_BYTES, SLOWDOWN_FILES, STOP_BYTES, STOP_FILES, WRITE_BUFFER_BYTES, WRITE_BUFFERS_BYTES,
};

/// The RocksDB settings that an operator may change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateConfig {
    /// The factor on the write buffers and the first level. See [`crate::OpenOptions::scale_up`].
    pub scale: BufferScale,
    /// The size of one table's memtable before it is scaled, in bytes.
    pub write_buffer_bytes: usize,
    /// The size of the cache for data, index and filter blocks, in bytes.
    pub block_cache_bytes: usize,
    /// The number of level-0 files at which RocksDB slows writers down.
    pub level0_slowdown_files: u32,
    /// The number of level-0 files at which RocksDB stops writers.
    pub level0_stop_files: u32,
    /// The combined write rate limit of flushes and compactions, in bytes per second; `None` means no limit.
    pub background_bytes_per_second: Option<u64>,
    /// The share of one core that a merge may use unless it is urgent, in percent; `None` means no limit.
    pub merge_cpu_percent: Option<NonZeroU32>,
    /// The age at which a file is merged into the last level, which drops the old values of its rows. At least 1 s.
    pub compact_after: Duration,
}

impl Default for StateConfig {
    fn default() -> Self {
        Self {
            scale: BufferScale::default(),
            write_buffer_bytes: WRITE_BUFFER_BYTES,
            block_cache_bytes: BLOCK_CACHE_BYTES,
            level0_slowdown_files: SLOWDOWN_FILES,
            level0_stop_files: STOP_FILES,
            background_bytes_per_second: None,
            merge_cpu_percent: None,
            compact_after: COMPACT_AFTER,
        }
    }
}

/// The length of `replica u32, slot u16, id [u8; 16]`, with which all rows of one channel or user begin.
const OBJECT_PREFIX: usize = 22;

/// Whether `from..to` lies within the rows of one object.
pub(super) fn same_object(from: &[u8], to: &[u8]) -> bool {
    from.len() >= OBJECT_PREFIX && to.len() >= OBJECT_PREFIX && from[..OBJECT_PREFIX] == to[..OBJECT_PREFIX]
}

/// The options of the whole database.
pub(super) fn database(create: bool, config: &StateConfig) -> Result<Options, StateError> {
    // Closing must not flush, because after a failed flush nothing may be retried. The crate has no setter for this
    // option.
    let string = "avoid_flush_during_shutdown=true";
    let mut options = Options::default().get_options_from_string(string).map_err(failed)?;
    options.create_if_missing(create);
    options.create_missing_column_families(create);
    options.set_error_if_exists(create);
    options.set_atomic_flush(true);
    options.set_paranoid_checks(true);
    options.set_max_open_files(throng_runtime::state_files_max() as i32);
    // Each shard of the cache of open files has its own limit. With the default of 64 shards that can be 8 files, and some
    // shards would close files long before the total is reached.
    options.set_table_cache_num_shard_bits(2);
    options.set_db_write_buffer_size(config.scale.times(WRITE_BUFFERS_BYTES));
    options.set_max_background_jobs(BACKGROUND_JOBS);
    // Write large files back gradually, so that an fdatasync of the log never has to wait for a whole one.
    options.set_bytes_per_sync(1 << 20);
    options.set_log_level(LogLevel::Warn);
    options.set_max_log_file_size(4 << 20);
    options.set_keep_log_file_num(2);
    if let Some(bytes) = config.background_bytes_per_second {
        // The quota is refilled every 100 ms. Flushes have priority, but compactions go first one time in ten.
        options.set_ratelimiter(i64::try_from(bytes).unwrap_or(i64::MAX), 100_000, 10);
    }
    Ok(options)
}

/// The options of a second, read-only handle for an open database. It opens every file at the start and keeps it open,
/// so that files can still be read after a compaction has removed them.
pub(super) fn scrub() -> Options {
    let mut options = Options::default();
    options.set_paranoid_checks(true);
    options.set_max_open_files(-1);
    // The info log belongs to the first handle, and this one must not rotate it.
    options.set_info_logger(InfoLogger::new_callback_logger(LogLevel::Fatal, |_, _| {}));
    options
}

/// The cache for the blocks of all tables, in at most 64 shards.
pub(super) fn block_cache(config: &StateConfig) -> Cache {
    let shards = (config.block_cache_bytes / BLOCK_CACHE_SHARD_BYTES).clamp(1, 64);
    let mut options = LruCacheOptions::default();
    options.set_capacity(config.block_cache_bytes);
    options.set_num_shard_bits(shards.ilog2() as i32);
    Cache::new_lru_cache_opts(&options)
}

/// The options of one table.
pub(super) fn table(table: Table, cache: &Cache, config: &StateConfig) -> Options {
    let mut options = Options::default();
    options.set_write_buffer_size(config.scale.times(config.write_buffer_bytes));
    options.set_level_zero_slowdown_writes_trigger(config.level0_slowdown_files as i32);
    options.set_level_zero_stop_writes_trigger(config.level0_stop_files as i32);
    options.set_soft_pending_compaction_bytes_limit(config.scale.times(SLOWDOWN_BYTES));
    options.set_hard_pending_compaction_bytes_limit(config.scale.times(STOP_BYTES));
    options.set_max_write_buffer_number(3);
    // Files grow with the levels, to 512 MiB in a table of terabytes. A scaled tree has about one level less.
    options.set_target_file_size_base((32 << 20) * u64::from(config.scale.get().min(2)));
    options.set_target_file_size_multiplier(2);
    let compact_files = COMPACT_FILES.min(config.level0_slowdown_files);
    options.set_level_zero_file_num_compaction_trigger(compact_files as i32);
    options.set_max_bytes_for_level_base(LEVEL_BYTES * u64::from(config.scale.get()));
    // With leveled compaction, this "time to live" deletes no current rows. RocksDB checks it while it is idle, too.
    options.set_ttl(config.compact_after.as_secs().max(1));
    // With a compaction filter, such as the one for pacing, the default is to rewrite the last level every 30 days.
    options.set_periodic_compaction_seconds(0);
    options.set_compression_type(DBCompressionType::None);
    if table == Table::Events {
        // Level 1 without a dictionary (decision 0029). zstd ignores the window and the strategy, which are zlib's.
        options.set_bottommost_compression_type(DBCompressionType::Zstd);
        options.set_bottommost_compression_options(-14, 1, 0, 0, true);
    }
    options.set_block_based_table_factory(&blocks(table, cache));
    match table {
        // One row per shard, which is always looked up by key.
        Table::Meta => {}
        // Many reads are for rows that do not exist, such as a device's first send. Filters answer these from memory,
        // also for unflushed rows (at a cost of 2 % of the memtable).
        Table::Objects | Table::Events => {
            options.set_prefix_extractor(SliceTransform::create_fixed_prefix(OBJECT_PREFIX));
            options.set_memtable_prefix_bloom_ratio(0.02);
            options.set_memtable_whole_key_filtering(table == Table::Objects);
        }
    }
    options
}

fn blocks(table: Table, cache: &Cache) -> BlockBasedOptions {
    let mut blocks = BlockBasedOptions::default();
    blocks.set_block_cache(cache);
    // A page of history takes a block from each level that has rows of its channel, so blocks are small (decision 0029).
    blocks.set_block_size(4 << 10);
    // 10 bits per key give 1 % false positives. Index and filter blocks count towards the cache, which bounds the
    // memory.
    blocks.set_bloom_filter(10.0, false);
    // Events are read by range, or by a number that exists, so their filters contain only channels. With every key,
    // the filters of 10⁸ events would take 125 MB, and most reads of old events would load one from its file.
    blocks.set_whole_key_filtering(table != Table::Events);
    if table == Table::Events {
        // Consecutive index entries mostly name the same channel. This stores only their differences.
        blocks.set_index_block_restart_interval(16);
    }
    // A read then needs 1 KiB of a file's index and of its filter, so they need not fit into the cache.
    blocks.set_index_type(BlockBasedIndexType::TwoLevelIndexSearch);
    blocks.set_partition_filters(true);
    blocks.set_metadata_block_size(1 << 10);
    blocks.set_pin_top_level_index_and_filter(true);
    blocks.set_cache_index_and_filter_blocks(true);
    blocks.set_pin_l0_filter_and_index_blocks_in_cache(true);
    blocks.set_optimize_filters_for_memory(true);
    blocks
}

const _: () = assert!(WRITE_BUFFER_BYTES < WRITE_BUFFERS_BYTES && BLOCK_CACHE_BYTES >= 8 << 20);
