//! Tests that RocksDB meets the state store's contract, and that the flush thread reports what is durable.

use std::time::{Duration, Instant};

use bytes::Bytes;
use crossbeam_channel::unbounded;
use tempfile::{TempDir, tempdir};
use throng_base::Rng;
use throng_storage::{FlushPolicy, Flusher, OpenOptions, Opened, Report, RocksState, SubmitError};
use throng_storage_core::state::suite::{self, Bench};
use throng_storage_core::state::{
    BufferScale, Change, MemState, Miss, StateRead, StateWrite, TABLES, Table, WriteBatch,
};
use throng_wire::ids::NodeId;

use crate::kit::{PATIENCE, copy_dir, next_durable, open, options};

/// Simulates a crash by closing without a flush. The memtables are lost, as in a crash of the process.
#[derive(Default)]
struct Closing {
    dirs: Vec<TempDir>,
}

impl Bench for Closing {
    type State = RocksState;

    fn fresh(&mut self) -> RocksState {
        self.dirs.push(tempdir().expect("a temporary directory"));
        self.reopen()
    }

    fn crash(&mut self, state: RocksState) -> RocksState {
        drop(state);
        self.reopen()
    }
}

impl Closing {
    fn reopen(&self) -> RocksState {
        let Opened { state, .. } = open(self.dirs.last().expect("fresh comes first").path());
        state
    }
}

/// Simulates a crash by copying the files of the running database and opening the copy, which was never closed.
#[derive(Default)]
struct Copying {
    dirs: Vec<TempDir>,
}

impl Bench for Copying {
    type State = RocksState;

    fn fresh(&mut self) -> RocksState {
        self.dirs.push(tempdir().expect("a temporary directory"));
        open(self.dirs.last().expect("just pushed").path()).state
    }

    fn crash(&mut self, state: RocksState) -> RocksState {
        let copy = tempdir().expect("a temporary directory");
        copy_dir(self.dirs.last().expect("fresh comes first").path(), copy.path());
        drop(state);
        self.dirs.push(copy);
        open(self.dirs.last().expect("just pushed").path()).state
    }
}

#[test]
fn rocksdb_passes_the_contract_suite_when_it_is_closed_unflushed() {
    suite::run(&mut Closing::default());
}

#[test]
fn rocksdb_passes_the_contract_suite_when_it_is_never_closed() {
    suite::run(&mut Copying::default());
}

#[test]
fn the_changes_of_a_batch_take_effect_in_their_order() {
    let dir = tempdir().expect("a temporary directory");
    let mut state = open(dir.path()).state;
    let mut model = MemState::default();
    let mut rng = Rng::new(1);
    for _ in 0..20 {
        let change = |number: u8| {
            let table = TABLES[rng.below(3) as usize];
            let [key, end] = [(); 2].map(|()| Bytes::from(vec![rng.below(16) as u8]));
            match rng.below(40) {
                0 => Change::DeleteRange(table, key, end),
                1..10 => Change::Delete(table, key),
                _ => Change::Put(table, key, Bytes::from(vec![number])),
            }
        };
        let changes: WriteBatch = (0..=u8::MAX).map(change).collect();
        state.write(&changes).expect("write");
        model.write(&changes).expect("write");
        for table in TABLES {
            assert_eq!(state.scan(table, b"", &[16], 100), model.scan(table, b"", &[16], 100));
        }
    }
}

#[test]
fn opening_and_closing_with_active_readers_does_not_crash() {
    let dir = tempdir().expect("a temporary directory");
    for round in 0..10u8 {
        let state = open(dir.path()).state;
        let reader = state.clone();
        let reading = std::thread::spawn(move || {
            for _ in 0..200 {
                reader.scan(Table::Objects, b"", &[0xff; 4], 10).expect("scan");
            }
        });
        state.write_batch(&batch(round, 100)).expect("write");
        state.flush_all().expect("flush");
        drop(state);
        reading.join().expect("the reader ends before the database is closed");
    }
    assert_eq!(open(dir.path()).state.scan(Table::Objects, b"", &[0xff; 4], 100).expect("scan").len(), 10);
}

#[test]
fn flushes_grow_with_the_state_up_to_its_scale() {
    // The batches in a flush, in a state of about this many bytes.
    let flushed = |scale, state_bytes| {
        let dir = tempdir().expect("a temporary directory");
        let mut options = options();
        options.state.scale = BufferScale::new(scale);
        let state = throng_storage::open(dir.path(), &options).expect("opens").state;
        state.write_batch(&batch(0, state_bytes)).expect("written");
        state.flush_all().expect("flushed");
        let (sender, reports) = unbounded();
        let policy = FlushPolicy { bytes: 10_000, delay: PATIENCE * 2 };
        let flusher = Flusher::start(state, policy, move |report| sender.send(report).expect("listening"));
        let flusher = flusher.expect("a thread can be started");
        for token in 1..=50u8 {
            flusher.submit(token, batch(token, 1000), false).expect("the flusher runs");
        }
        next_durable(&reports)
    };
    assert_eq!([1_000, 200_000, 1_000_000].map(|bytes| flushed(3, bytes)), [10, 20, 30]);
    assert_eq!(flushed(1, 1_000_000), 10);
}

#[test]
fn a_small_or_slow_disk_limits_the_scale_and_the_log_follows_it() {
    let scaled = |wanted, free_gib: u64, megabytes_per_second: Option<u64>| {
        let mut options = OpenOptions::new([1; 16], NodeId(1), 1);
        options.state.background_bytes_per_second = megabytes_per_second.map(|rate| rate * 1_000_000);
        options.scale_up(BufferScale::new(wanted), free_gib << 30);
        (options.state.scale.get(), options.log.budget_bytes >> 20)
    };
    assert_eq!(scaled(16, 1_000, None), (16, 4_864));
    assert_eq!(scaled(1, 1_000, None), (1, 1_024));
    assert_eq!(scaled(16, 30, None), (1, 1_024));
    assert_eq!(scaled(16, 1_000, Some(40)), (3, 1_536));
}

#[test]
fn batches_are_flushed_together_and_the_last_ones_at_the_end() {
    let dir = tempdir().expect("a temporary directory");
    let (sender, reports) = unbounded();
    let state = open(dir.path()).state;
    let policy = FlushPolicy { bytes: 10_000, delay: PATIENCE * 2 };
    let flusher =
        Flusher::start(state.clone(), policy, move |report| sender.send(report).expect("listening"));
    let flusher = flusher.expect("a thread can be started");
    for token in 1..=25u8 {
        flusher.submit(token, batch(token, 1000), false).expect("the flusher runs");
    }
    let first = reports.recv_timeout(PATIENCE).expect("ten batches are enough");
    assert!(matches!(first, Report::Durable(10)), "{first:?}");
    assert_eq!(next_durable(&reports), 20);
    assert!(state.get(Table::Objects, &[20]).expect("get").is_some(), "visible when reported");
    assert!(reports.is_empty(), "five batches are not enough");
    drop(flusher);
    assert_eq!(next_durable(&reports), 25, "the end flushes what is left");
    drop(state);
    let state = open(dir.path()).state;
    assert!((1..=25).all(|token| state.get(Table::Objects, &[token]).expect("get").is_some()));
}

#[test]
fn a_batch_does_not_wait_for_others_forever() {
    let dir = tempdir().expect("a temporary directory");
    let (sender, reports) = unbounded();
    let policy = FlushPolicy { bytes: usize::MAX, delay: Duration::from_millis(5) };
    let flusher =
        Flusher::start(open(dir.path()).state, policy, move |report| sender.send(report).expect("listening"));
    let flusher = flusher.expect("a thread can be started");
    for token in 1..=3u8 {
        flusher.submit(token, batch(token, 10), false).expect("the flusher runs");
        assert_eq!(next_durable(&reports), token);
    }
}

#[test]
fn a_large_state_under_steady_load_is_flushed_less_often_unless_that_is_urgent() {
    let dir = tempdir().expect("a temporary directory");
    let (sender, reports) = unbounded();
    let policy = FlushPolicy { bytes: 100_000, delay: Duration::from_millis(100) };
    let flusher =
        Flusher::start(open(dir.path()).state, policy, move |report| sender.send(report).expect("listening"));
    let flusher = flusher.expect("a thread can be started");
    let mut token = 0_u32;
    // Submits ten batches per delay, and returns how many the first flush covers.
    let mut flushed_together = |first_bytes, is_urgent| {
        let before = token;
        while reports.is_empty() && token < before + 200 {
            let (bytes, is_urgent) = if token == before { (first_bytes, is_urgent) } else { (1, false) };
            token += 1;
            flusher.submit(token, batch(u8::from(bytes > 1), bytes), is_urgent).expect("the flusher runs");
            std::thread::sleep(policy.delay / 10);
        }
        let first = next_durable(&reports);
        while first < token && next_durable(&reports) < token {}
        first - before
    };
    // A pause of either thread changes the count, so each case has several attempts.
    let mut covers = |counts: std::ops::Range<u32>, first_bytes, is_urgent| {
        let began = Instant::now();
        while !counts.contains(&flushed_together(first_bytes, is_urgent)) {
            assert!(began.elapsed() < PATIENCE, "no flush covers {counts:?} batches");
        }
    };
    covers(1..12, 1, false);
    covers(1..2, 2 * policy.bytes, false);
    covers(25..102, 1, false);
    covers(1..12, 1, true);
}

#[test]
fn a_node_that_keeps_dying_soon_after_its_start_still_flushes() {
    let dir = tempdir().expect("a temporary directory");
    let state = open(dir.path()).state;
    let policy = FlushPolicy { bytes: 100_000, delay: Duration::from_millis(200) };
    state.write_batch(&batch(1, 2 * policy.bytes)).and_then(|()| state.flush_all()).expect("a large state");
    // A pause of the thread changes the count, so there are several attempts.
    assert!((0..20).any(|_| {
        let (sender, reports) = unbounded();
        let flusher =
            Flusher::start(state.clone(), policy, move |report| sender.send(report).expect("listening"));
        let flusher = flusher.expect("a thread can be started");
        for token in 1..=30 {
            flusher.submit(token, batch(0, 1), false).expect("the flusher runs");
            std::thread::sleep(policy.delay / 10);
        }
        next_durable(&reports) < 30
    }));
}

#[test]
fn a_failed_flush_is_fatal_and_never_tried_again() {
    let dir = tempdir().expect("a temporary directory");
    let (sender, reports) = unbounded();
    let state = open(dir.path()).state;
    let policy = FlushPolicy { bytes: 1, ..FlushPolicy::default() };
    let flusher = Flusher::start(state, policy, move |report| sender.send(report).expect("listening"));
    let flusher = flusher.expect("a thread can be started");
    flusher.submit(1u8, batch(1, 10), false).expect("the flusher runs");
    assert_eq!(next_durable(&reports), 1);
    std::fs::remove_dir_all(dir.path().join("state")).expect("the disk goes away");
    flusher.submit(2, batch(2, 10), false).expect("the flusher runs");
    assert!(matches!(reports.recv_timeout(PATIENCE), Ok(Report::Fatal(_))));
    assert!(reports.recv_timeout(PATIENCE).is_err(), "the thread has ended: nothing follows");
    assert_eq!(flusher.submit(3, batch(3, 10), false), Err(SubmitError::Stopped));
}

/// The memtables fill up without a requested flush. RocksDB then flushes on its own, and a crash must still leave a
/// prefix of complete batches. 480 MiB do not fit three memtables of 64 MiB, so some writes had to wait for a complete
/// flush.
#[test]
fn a_flush_started_by_rocksdb_is_atomic_across_tables() {
    let dir = tempdir().expect("a temporary directory");
    let mut state = open(dir.path()).state;
    let rounds = 160u8;
    for round in 0..rounds {
        let mut changes =
            vec![Change::Put(Table::Meta, Bytes::from_static(b"applied"), Bytes::from(vec![round]))];
        changes.extend(batch(round, 10));
        changes.push(Change::Put(Table::Events, Bytes::from(vec![round]), Bytes::from(vec![round; 3 << 20])));
        state.write(&changes).expect("write");
    }
    drop(state);
    let state = open(dir.path()).state;
    let applied = state.get(Table::Meta, b"applied").expect("get").map(|value| value[0]);
    let count = applied.map_or(0, |applied| usize::from(applied) + 1);
    assert!(count > 0 && count < usize::from(rounds), "{count} batches are on disk");
    for table in [Table::Objects, Table::Events] {
        assert_eq!(state.scan(table, b"", &[0xff; 2], 1000).expect("scan").len(), count, "{table:?}");
    }
}

fn batch(number: u8, bytes: usize) -> WriteBatch {
    vec![Change::Put(Table::Objects, Bytes::from(vec![number]), Bytes::from(vec![number; bytes]))]
}

#[test]
fn a_read_from_the_cache_is_right_or_says_that_it_missed() {
    let mut bench = Closing::default();
    let mut state = bench.fresh();
    let key = |n: u32| Bytes::from([&[7; 22][..], &n.to_be_bytes()].concat());
    let value = Bytes::from(vec![1; 1_000]);
    state
        .write(&(0..200).map(|n| Change::Put(Table::Objects, key(n), value.clone())).collect())
        .expect("written");
    state.flush().expect("flushed");
    let state = bench.crash(state);
    assert_eq!(state.get_cached(Table::Objects, &key(100)), None);
    Miss::Get(Table::Objects, key(100)).load(&state);
    assert_eq!(state.get_cached(Table::Objects, &key(100)), Some(Ok(Some(value))));
    let scan =
        || state.scan_cached(Table::Objects, &key(100), &key(200), 50).map(|rows| rows.expect("read").len());
    assert_eq!(scan(), None, "only its first block is cached");
    Miss::Scan(Table::Objects, key(100), key(200), 50).load(&state);
    assert_eq!(scan(), Some(50));
}

#[test]
fn a_large_filter_leaves_room_in_the_cache_for_every_block_that_is_read() {
    let dir = tempdir().expect("a temporary directory");
    let Opened { mut state, .. } = open(dir.path());
    let key = |object: u32| Bytes::from(format!("{object:022}."));
    let rows = (0..500_000).map(|object| Change::Put(Table::Objects, key(object), Bytes::new()));
    state.write(&rows.collect()).and_then(|()| state.flush()).expect("stored");
    for key in (0..500_000).step_by(500).map(key) {
        state.get(Table::Objects, &key).expect("readable");
        assert!(state.get_cached(Table::Objects, &key).is_some(), "{key:?}");
    }
}
