//! Spreads a merge over time, so that it does not take a whole core from the threads that serve clients (decision 0029).
//!
//! RocksDB's own rate limit counts bytes, and its binding cannot change it while the database is open. So merges pause in a
//! compaction filter, which RocksDB calls on the merging thread for every row, and which keeps them all.

use std::ffi::CStr;
use std::num::NonZeroU32;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use rocksdb::compaction_filter::{CompactionFilter, Decision};
use rocksdb::compaction_filter_factory::{CompactionFilterContext, CompactionFilterFactory};
use throng_runtime::thread_cpu_time;

use super::StateConfig;
use crate::limits::{MERGE_PAUSE_MAX, MERGE_STEP_BYTES, PURGE_BYTES_PER_SECOND};

const NAME: &CStr = c"throng.pacing";

/// The reasons for merges to run at full speed.
#[derive(Debug, Default)]
pub(super) struct Urgency {
    /// New files arrive faster than they are merged, or the state exceeds [`paced_bytes_max`].
    pub(super) is_behind: AtomicBool,
    /// A caller waits until the files of level 0 are merged.
    pub(super) is_awaited: AtomicBool,
}

/// The largest state whose merges may pause. A purge may have to rewrite all of it in time (decision 0115).
pub(super) fn paced_bytes_max(config: &StateConfig) -> u64 {
    let percent = config.merge_cpu_percent.map_or(100, NonZeroU32::get);
    (PURGE_BYTES_PER_SECOND / 100 * u64::from(percent)).saturating_mul(config.compact_after.as_secs())
}

/// Limits each merge of a table to a share of one core, unless it is urgent.
#[derive(Clone)]
pub(super) struct Pacing {
    pub(super) cpu_percent: NonZeroU32,
    pub(super) urgency: Arc<Urgency>,
}

impl Pacing {
    /// The pause after a step that has used the processor for `cpu` of its `elapsed` time. Waiting for the disk or for a core
    /// counts as a pause.
    fn pause(&self, cpu: Duration, elapsed: Duration) -> Duration {
        let Urgency { is_behind, is_awaited } = &*self.urgency;
        if is_behind.load(Ordering::Relaxed) || is_awaited.load(Ordering::Relaxed) {
            return Duration::ZERO;
        }
        (cpu * 100 / self.cpu_percent.get()).saturating_sub(elapsed).min(MERGE_PAUSE_MAX)
    }
}

impl CompactionFilterFactory for Pacing {
    type Filter = PacedMerge;

    fn create(&mut self, _: CompactionFilterContext) -> PacedMerge {
        PacedMerge { pacing: self.clone(), bytes: 0, began: Instant::now(), cpu_before: thread_cpu_time() }
    }

    fn name(&self) -> &CStr {
        NAME
    }
}

/// The current step of one merge.
pub(super) struct PacedMerge {
    pacing: Pacing,
    bytes: usize,
    began: Instant,
    cpu_before: Duration,
}

impl CompactionFilter for PacedMerge {
    fn filter(&mut self, _level: u32, key: &[u8], value: &[u8]) -> Decision {
        self.bytes += key.len() + value.len();
        if self.bytes >= MERGE_STEP_BYTES {
            let now = Instant::now();
            let cpu = thread_cpu_time();
            let pause = self.pacing.pause(cpu.saturating_sub(self.cpu_before), now - self.began);
            std::thread::sleep(pause);
            self.bytes = 0;
            self.began = now + pause; // a late wake-up shortens the next pause
            self.cpu_before = cpu;
        }
        Decision::Keep
    }

    fn name(&self) -> &CStr {
        NAME
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use throng_rig::wait::PATIENCE;
    use throng_storage_core::state::{Change, StateRead, Table};

    use super::*;
    use crate::limits::{COMPACT_FILES, URGENT_FILES};
    use crate::state::RocksState;

    const MS: Duration = Duration::from_millis(1);

    fn pacing(percent: u32) -> Pacing {
        Pacing { cpu_percent: NonZeroU32::new(percent).expect("not zero"), urgency: Arc::default() }
    }

    #[test]
    fn a_pause_fills_up_the_time_in_which_a_step_has_its_share() {
        assert_eq!(pacing(20).pause(MS, MS), 4 * MS);
        assert_eq!(pacing(20).pause(MS, 3 * MS), 2 * MS);
        assert_eq!(pacing(20).pause(MS, 9 * MS), Duration::ZERO);
        assert_eq!(pacing(100).pause(MS, MS), Duration::ZERO);
        assert_eq!(pacing(20).pause(1_000 * MS, 1_000 * MS), MERGE_PAUSE_MAX);
    }

    #[test]
    fn an_urgent_merge_does_not_pause() {
        let pacing = pacing(20);
        for reason in [&pacing.urgency.is_behind, &pacing.urgency.is_awaited] {
            reason.store(true, Ordering::Relaxed);
            assert_eq!(pacing.pause(MS, MS), Duration::ZERO);
            reason.store(false, Ordering::Relaxed);
        }
    }

    fn paced_state(dir: &tempfile::TempDir) -> RocksState {
        let config = StateConfig { merge_cpu_percent: NonZeroU32::new(1), ..StateConfig::default() };
        RocksState::start(&dir.path().join("state"), true, None, config).expect("created")
    }

    /// Adds a file of rows with 32 bytes each. Its keys overlap with those of all other files.
    fn add_file(state: &RocksState, file: u32, rows: u32) {
        let key = |row: u32| Bytes::from([&row.to_be_bytes()[..], &file.to_be_bytes(), &[0; 24]].concat());
        let batch = (0..rows).map(|row| Change::Put(Table::Objects, key(row), Bytes::new()));
        state.write_batch(&batch.collect()).expect("written");
        state.flush_all().expect("flushed");
    }

    #[test]
    fn a_merge_of_rocksdb_pauses_and_keeps_every_row() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let state = paced_state(&dir);
        (1..COMPACT_FILES).for_each(|file| add_file(&state, file, 20_000));
        let began = Instant::now();
        add_file(&state, 0, 2);
        while state.is_compacting().expect("readable") {
            assert!(began.elapsed() < PATIENCE, "the merge has not ended");
            std::thread::sleep(MS);
        }
        // No processor merges 140,000 rows in less than 5 ms, which is a hundredth of this time.
        assert!(began.elapsed() >= 500 * MS, "{:?}", began.elapsed());
        assert_eq!(state.scan(Table::Objects, &[0], &[1], usize::MAX).expect("readable").len(), 140_002);
    }

    #[test]
    fn merges_become_urgent_when_a_purge_would_take_too_long() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let compact_after = Duration::from_secs(1);
        let config =
            StateConfig { merge_cpu_percent: NonZeroU32::new(1), compact_after, ..StateConfig::default() };
        let state = RocksState::start(&dir.path().join("state"), true, None, config).expect("created");
        for (rows, is_urgent) in [(100, false), (10_000, true)] {
            add_file(&state, 0, rows);
            assert_eq!(state.inner.urgency.is_behind.load(Ordering::Relaxed), is_urgent);
        }
    }

    #[test]
    fn the_filter_does_not_make_rocksdb_rewrite_old_files() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        drop(paced_state(&dir));
        let files = std::fs::read_dir(dir.path().join("state")).expect("a directory").flatten();
        let files = files.filter(|file| file.file_name().to_string_lossy().starts_with("OPTIONS"));
        let options =
            String::from_iter(files.map(|file| std::fs::read_to_string(file.path()).expect("text")));
        let periods =
            options.lines().filter_map(|line| line.trim().strip_prefix("periodic_compaction_seconds="));
        assert_eq!(periods.max(), Some("0"));
    }

    #[test]
    fn merges_become_urgent_when_files_pile_up() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let state = paced_state(&dir);
        let table = state.table(Table::Objects).expect("it exists");
        state.inner.db.set_options_cf(&table, &[("disable_auto_compactions", "true")]).expect("an option");
        for files in 1..=URGENT_FILES {
            add_file(&state, files, 2);
            assert_eq!(state.inner.urgency.is_behind.load(Ordering::Relaxed), files == URGENT_FILES);
        }
    }
}
