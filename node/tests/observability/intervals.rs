//! The `.hlog` files of a real node.

use std::fs::{self, File};
use std::path::Path;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hdrhistogram::Histogram;
use hdrhistogram::serialization::Deserializer;
use hdrhistogram::serialization::interval_log::{IntervalLogIterator, LogEntry};

use super::{read, serve, start};
use crate::rig::wait;

/// Returns the absolute start and the number of values of each interval with this tag, in all files.
fn intervals(dir: &Path, tag: &str) -> Vec<(SystemTime, u64)> {
    let mut found = Vec::new();
    for file in fs::read_dir(dir).expect("a directory") {
        let log = read(&file.expect("an entry").path());
        let mut base = Duration::ZERO;
        for entry in IntervalLogIterator::new(log.as_bytes()) {
            match entry.expect("a valid log") {
                LogEntry::BaseTime(time) => base = time,
                LogEntry::Interval(interval) if interval.tag().is_some_and(|it| it.as_str() == tag) => {
                    let bytes = STANDARD.decode(interval.encoded_histogram()).expect("base64");
                    let values: Histogram<u64> =
                        Deserializer::new().deserialize(&mut &bytes[..]).expect("valid");
                    found.push((UNIX_EPOCH + base + interval.start_timestamp(), values.len()));
                }
                _ => {}
            }
        }
    }
    found
}

#[test]
fn each_message_is_in_one_interval_also_the_last_before_the_shutdown() {
    let dir = tempfile::tempdir().expect("a directory");
    let logs = dir.path().join("latency");
    let began = SystemTime::now();
    fs::create_dir(&logs).expect("created");
    let others = [("throng-latency-old.hlog", 3), ("throng-latency-recent.hlog", 1), ("loadgen.hlog", 3)];
    for (name, days) in others {
        let modified = began - Duration::from_secs(days * 86_400);
        File::create(logs.join(name)).and_then(|file| file.set_modified(modified)).expect("created");
    }
    let settings = format!("[latency]\nlog_dir = {logs:?}\nlog_interval = '1s'\nlog_keep = '2d'");
    let node = start(dir.path(), serve(dir.path(), &settings));
    let count = |tag| intervals(&logs, tag).iter().map(|(_, count)| count).sum::<u64>();
    node.send("alice", "bob", "one");
    wait("the running node writes an interval", || (count("message.websocket") == 1).then_some(()));
    node.send("alice", "bob", "two");
    node.send("alice", "bob", "three");
    assert_eq!(node.terminate(), Some(0));

    assert_eq!(["message.websocket", "quorum.router"].map(count), [3, 3]);
    let intervals = intervals(&logs, "message.websocket");
    let run = began..SystemTime::now();
    assert!(intervals.len() >= 2 && intervals.iter().all(|(from, _)| run.contains(from)), "{intervals:?}");
    assert_eq!(others.map(|(name, _)| logs.join(name).exists()), [false, true, true]);
}
