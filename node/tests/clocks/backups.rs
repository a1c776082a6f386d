//! Backups after a long time.

use std::thread;
use std::time::Duration;

use serde_json::Value;
use throng_rig::clock::FakeClock;
use throng_rig::http;

use super::{DAY, reboot, start};
use crate::path;
use crate::rig::{Node, wait};

#[test]
fn a_downtime_that_is_not_confirmed_deletes_no_backup() {
    let dir = tempfile::tempdir().expect("a directory");
    let series = dir.path().join("series");
    let clock = FakeClock::new().expect("compiled");
    let back_up = |node: &Node| {
        let said =
            node.operate(&["backup", path(&series), "--without-token-key", "--keep=30d", "--full-every=1s"]);
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        said.stdout.contains("deleted ")
    };
    let node = start(dir.path(), &clock);
    back_up(&node);
    thread::sleep(Duration::from_millis(1_100));
    back_up(&node);
    reboot(node);
    clock.set_error(400 * DAY).expect("set");
    let node = start(dir.path(), &clock);
    node.await_headline("was off for 400 days");
    assert!(!back_up(&node));
    assert_eq!(node.operate(&["confirm-clock"]).code, Some(0));
    assert!(back_up(&node));
}

#[test]
fn a_node_without_a_recent_backup_says_so() {
    let dir = tempfile::tempdir().expect("a directory");
    let clock = FakeClock::new().expect("compiled");
    let await_alert = |node: &Node, is_wanted: bool| {
        wait("the page agrees", || {
            let page: Value = http::poll(node.ops(), "/overview")?;
            (page["diagnosis"]["alerts"].to_string().contains("ThrongNoRecentBackup") == is_wanted)
                .then_some(())
        });
        let age_s = node.metric("throng_backup_age_seconds").expect("a gauge");
        assert_eq!(age_s > 2 * DAY as u64, is_wanted);
    };
    let start_on = |day: i64, node: Node| {
        reboot(node);
        clock.set_error(day * DAY + DAY / 2).expect("set");
        let node = start(dir.path(), &clock);
        assert_eq!(node.operate(&["confirm-clock"]).code, Some(0));
        node
    };
    let back_up = |node: &Node, name: &str, flags: &[&str]| {
        let to = dir.path().join(name);
        assert_eq!(
            node.operate(&[&["backup", path(&to), "--without-token-key"], flags].concat()).code,
            Some(0)
        );
    };
    let node = start(dir.path(), &clock);
    node.await_headline("No backup has been made yet");
    await_alert(&node, false);

    let node = start_on(3, node);
    back_up(&node, "doubtful", &["--without-quorum"]);
    await_alert(&node, true);
    back_up(&node, "complete", &[]);
    await_alert(&node, false);
    node.await_headline("The last backup is on the same disk as the data");

    let node = start_on(8, node);
    await_alert(&node, true);
    node.await_headline(" days old");
}
