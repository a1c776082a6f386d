//! Tests that views are immutable and limited in number, and that scrubs find a flipped bit.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use bytes::Bytes;
use crossbeam_channel::unbounded;
use tempfile::tempdir;
use throng_base::Rng;
use throng_storage::limits::VIEWS_MAX;
use throng_storage::{BlockCounts, FlushPolicy, Flusher, Report, RocksState, StateConfig, View};
use throng_storage_core::state::{Change, StateRead, Table, WriteBatch};

use crate::kit::{PATIENCE, noise, open, options};

fn key(n: u32) -> Bytes {
    [&[0; 22][..], &n.to_be_bytes()].concat().into()
}

fn put(n: u32, value: &str) -> Change {
    Change::Put(Table::Events, key(n), Bytes::copy_from_slice(value.as_bytes()))
}

fn all(state: &impl StateRead) -> Vec<(Bytes, Bytes)> {
    state.scan(Table::Events, b"", &[0xff; 4], usize::MAX).expect("readable")
}

fn write(state: &RocksState, batch: WriteBatch) {
    state.write_batch(&batch).expect("written");
}

#[test]
fn a_view_does_not_change_while_the_store_is_written() {
    let dir = tempdir().expect("a temporary directory");
    let state = open(dir.path()).state;
    write(&state, (0..100).map(|n| put(n, "old")).collect());
    state
        .with_view(|view| {
            let before = all(view);
            write(&state, (50..150).map(|n| put(n, "new")).collect());
            write(&state, vec![Change::DeleteRange(Table::Events, vec![0; 4].into(), vec![1].into())]);
            state.flush_all().expect("flushed");
            write(&state, (0..10).map(|n| put(n, "newer")).collect());
            assert_eq!((before.len(), all(view)), (100, before));
            assert_eq!(all(&state).len(), 10);
            let (key, value) = all(view).remove(7);
            assert_eq!(view.get(Table::Events, &key), Ok(Some(value)));
        })
        .expect("no other view is open");
}

/// Writes a file with 1,000 rows of 4 KB, under the even numbers. Returns their bytes.
fn fill(state: &RocksState, rng: &mut Rng) -> u64 {
    write(state, (0..1_000).map(|n| Change::Put(Table::Events, key(2 * n), noise(rng, 4_000))).collect());
    state.flush_all().expect("flushed");
    4_000_000
}

#[test]
fn small_scans_of_a_view_do_not_read_the_same_blocks_again() {
    let dir = tempdir().expect("a temporary directory");
    let state = open(dir.path()).state;
    let bytes = fill(&state, &mut Rng::new(1));
    let pass = |view: &View<'_>| {
        let before = BlockCounts::of_this_thread();
        for n in 0..1_000 {
            let rows = view.scan(Table::Events, &key(2 * n), &key(2_000), 1).expect("readable");
            assert_eq!(rows[0].0, key(2 * n));
        }
        let read = BlockCounts::of_this_thread().since(before).read_bytes;
        assert!((bytes..bytes * 11 / 10).contains(&read), "{read} bytes for {bytes}");
    };
    state.with_view(pass).expect("no other view is open");
    assert!(state.cached_bytes().expect("known") < bytes / 10, "a long view leaves the cache alone");
    state.with_short_view(pass);
}

#[test]
fn a_view_that_reads_ahead_answers_scans_in_any_order() {
    let dir = tempdir().expect("a temporary directory");
    let mut rng = Rng::new(2);
    let state = open(dir.path()).state;
    fill(&state, &mut rng);
    let of_next_copy = Change::Put(Table::Events, vec![0, 0, 0, 1, 7].into(), "next".into());
    write(
        &state,
        vec![put(301, "new"), Change::DeleteRange(Table::Events, key(700), key(900)), of_next_copy],
    );
    let compare = |view: &View<'_>| {
        let mut first = 0;
        for _ in 0..500 {
            first = (first + 2_080 + rng.below(100) as u32) % 2_100; // up to 20 back, or 80 on
            let limit = [0, 1, 30, 400, usize::MAX][rng.below(5) as usize];
            let to = if rng.below(20) == 0 { vec![1].into() } else { key(first + rng.below(700) as u32) };
            let expected = state.scan(Table::Events, &key(first), &to, limit);
            assert!(
                view.scan(Table::Events, &key(first), &to, limit) == expected,
                "{limit} from {first} to {to:?}"
            );
        }
    };
    state.with_view(compare).expect("no other view is open");
}

#[test]
fn a_dense_scan_reads_files_only_if_unflushed_rows_do_not_fill_its_range() {
    let dir = tempdir().expect("a temporary directory");
    let state = open(dir.path()).state;
    write(&state, (0..10).map(|n| put(n, "flushed")).collect());
    state.flush_all().expect("flushed");
    write(&state, (8..20).map(|n| put(n, "new")).chain([Change::Delete(Table::Events, key(15))]).collect());
    state.with_short_view(|view| {
        write(&state, vec![put(9, "later"), put(15, "later")]);
        for (from, to, reads_files) in [(8, 15, false), (7, 15, true), (8, 16, true), (0, 8, true)] {
            let (from, to, count, before) =
                (key(from), key(to), (to - from) as usize, BlockCounts::of_this_thread());
            let rows = view.scan_dense(Table::Events, &from, &to, count);
            assert_eq!(BlockCounts::of_this_thread() != before, reads_files, "{from:?} to {to:?}");
            assert_eq!(rows, view.scan(Table::Events, &from, &to, count));
        }
    });
}

#[test]
fn the_number_of_open_views_is_limited() {
    let dir = tempdir().expect("a temporary directory");
    let state = open(dir.path()).state;
    write(&state, (0..100).map(|n| put(n, "x")).collect());
    let endless = || state.stream(1, || {}, |view| Some(all(view).len()));
    let streams: Vec<_> = (0..VIEWS_MAX).map(|_| endless().expect("there is room")).collect();
    assert!(endless().is_err() && state.with_view(|_| ()).is_err());
    drop(streams);
    let until = Instant::now() + PATIENCE;
    while state.with_view(|_| ()).is_err() {
        assert!(Instant::now() < until, "an unread stream ends");
        std::thread::sleep(Duration::from_millis(5));
    }
}

#[test]
fn a_stream_waits_for_credit_and_ends() {
    let dir = tempdir().expect("a temporary directory");
    let state = open(dir.path()).state;
    write(&state, (0..10).map(|n| put(n, "x")).collect());
    let made = Arc::new(AtomicUsize::new(0));
    let woken = Arc::new(AtomicUsize::new(0));
    let counted = Arc::clone(&made);
    let wakes = Arc::clone(&woken);
    let values = state
        .stream(
            2,
            move || {
                wakes.fetch_add(1, Ordering::AcqRel);
            },
            move |view| {
                let number = counted.fetch_add(1, Ordering::AcqRel);
                (number < 6).then(|| (number, all(view).len()))
            },
        )
        .expect("there is room");
    // The view is already open, so it does not contain the following writes.
    write(&state, (10..20).map(|n| put(n, "later")).collect());
    std::thread::sleep(Duration::from_millis(50));
    assert!(made.load(Ordering::Acquire) <= 3, "two wait to be taken, one to be handed over");
    let taken: Vec<_> = values.iter().collect();
    assert_eq!(taken, (0..6).map(|number| (number, 10)).collect::<Vec<_>>());
    let until = Instant::now() + PATIENCE;
    while woken.load(Ordering::Acquire) < 7 {
        assert!(Instant::now() < until, "every value and the end wake");
        std::thread::sleep(Duration::from_millis(1));
    }
}

#[test]
fn a_scrub_reads_flushed_data_and_names_a_damaged_file() {
    let dir = tempdir().expect("a temporary directory");
    let state = open(dir.path()).state;
    for round in 0..4 {
        write(&state, (0..500).map(|n| put(round * 500 + n, &"v".repeat(100))).collect());
        state.flush_all().expect("flushed");
    }
    let mut scrub = state.scrub().expect("opens");
    let mut steps = 1;
    while !scrub.step(20_000).expect("whole") {
        steps += 1;
    }
    assert_eq!(scrub.rows(), 2_000);
    assert!(steps > 5, "{steps} steps");
    let largest = std::fs::read_dir(dir.path().join("state"))
        .expect("a directory")
        .map(|entry| entry.expect("readable").path())
        .filter(|path| path.extension().is_some_and(|name| name == "sst"))
        .max_by_key(|path| path.metadata().expect("a file").len())
        .expect("flushed files");
    let mut bytes = std::fs::read(&largest).expect("readable");
    bytes[20_000] ^= 4;
    std::fs::write(&largest, bytes).expect("writable");
    let mut scrub = state.scrub().expect("only rows are damaged");
    let error = loop {
        match scrub.step(20_000) {
            Ok(is_done) => assert!(!is_done, "the damage is found"),
            Err(error) => break error,
        }
    };
    let name = largest.file_name().expect("a name").to_string_lossy().into_owned();
    assert!(error.0.contains(&name), "{error}");
}

/// Compaction is throttled so that level-0 files accumulate and RocksDB slows and stops writers. The flush thread must
/// report this before its batches have to wait, and again when it is over, and nothing may be lost.
#[test]
fn a_write_stall_is_reported_and_its_end_too() {
    let dir = tempdir().expect("a temporary directory");
    let mut options = options();
    options.state = StateConfig {
        write_buffer_bytes: 256 << 10,
        level0_slowdown_files: 6,
        level0_stop_files: 8,
        background_bytes_per_second: Some(4 << 20),
        ..StateConfig::default()
    };
    let state = throng_storage::open(dir.path(), &options).expect("opens").state;
    let (durable, reports) = unbounded();
    let (say, pressure) = unbounded();
    let flusher = Flusher::start_watched(
        state.clone(),
        FlushPolicy { bytes: 200 << 10, delay: Duration::from_millis(50) },
        move |report| durable.send(report).expect("listening"),
        move |flushes_left| say.send(flushes_left).expect("listening"),
        |_, _| {},
    )
    .expect("a thread can be started");
    let mut token = 0u32;
    let mut rng = Rng::new(1);
    let until = Instant::now() + PATIENCE;
    assert!(flusher.submit(token, Vec::new(), false).is_ok());
    assert_eq!(pressure.recv_timeout(PATIENCE).map(|flushes_left| flushes_left > 1), Ok(true));
    while pressure.try_recv() != Ok(0) {
        assert!(Instant::now() < until, "RocksDB stalls");
        // 100 KiB of keys from the whole range, so that all files overlap.
        let row = |n: u32| Change::Put(Table::Events, key(n * 10_000 + token), noise(&mut rng, 1_000));
        let batch = (0..100).map(row).collect();
        // A flush takes at most three batches. A full queue would take minutes at this rate.
        if (token as usize) < 32 + 3 * reports.len() && flusher.submit(token + 1, batch, false).is_ok() {
            token += 1;
        } else {
            std::thread::sleep(Duration::from_millis(1));
        }
    }
    assert!(pressure.recv_timeout(PATIENCE).expect("it ends when there are no more writes") > 0);
    loop {
        match reports.recv_timeout(PATIENCE).expect("everything becomes durable") {
            Report::Durable(reached) if reached == token => break,
            Report::Durable(_) => {}
            Report::Fatal(why) => panic!("a stall is not a failure: {why}"),
        }
    }
    assert_eq!(all(&state).len(), 100 * token as usize);
    assert_eq!(
        nice_of("rocksdb:low"),
        nice_of("throng-flush"),
        "busy threads must not starve the compactions"
    );
}

/// The highest nice value of the threads with this name: field 19 in proc_pid_stat(5).
fn nice_of(name: &str) -> i32 {
    let threads = std::fs::read_dir("/proc/self/task").expect("procfs").flatten();
    let stats = threads.filter_map(|thread| std::fs::read_to_string(thread.path().join("stat")).ok());
    let nice = |stat: String| stat.split_once(&format!("({name}) "))?.1.split(' ').nth(16)?.parse().ok();
    stats.filter_map(nice).max().expect("a thread with this name")
}
