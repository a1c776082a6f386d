//! The page, the alerts, `verify` and `cluster wait` agree on the replicas that could vote.

mod disks;

use std::ffi::OsStr;
use std::fs;
use std::process::Command;

use serde_json::Value;
use throng_rig::http;

use crate::rig::{self, Node, throng, wait};
use crate::{assert_refused, path};

/// Waits until the page counts a majority without any one node. Its answer also depends on the disk of this machine.
fn await_majorities(node: &Node) {
    wait("any node may fail", || {
        let page: Value = http::poll(node.ops(), "/overview")?;
        let losses = page["room"]["zones"].as_array()?;
        (losses.iter().filter(|loss| loss["keeps_majority"] == true).count() == 3).then_some(())
    });
}

/// Gives a node a fixed operations port. Without a leader, it could not register another one after a restart.
fn with_ops(command: &Command, ops: &str) -> Command {
    let mut words: Vec<&OsStr> = command.get_args().collect();
    let flag = words.iter().position(|word| *word == "--ops-listen").expect("the rig sets every address");
    words[flag + 1] = OsStr::new(ops);
    let mut fixed = rig::program();
    fixed.args(words);
    fixed
}

#[test]
fn replicas_that_stay_suspect_are_named_everywhere_until_they_can_vote() {
    let dir = tempfile::tempdir().expect("a directory");
    let ports = [(); 3].map(|()| rig::own_address());
    let start = rig::cluster_of_three_with(dir.path(), "", |node, command| with_ops(&command, &ports[node]));
    let [first, second, third] = rig::settled([0, 1, 2].map(&start));
    let verify = || throng(&["verify", "--no-scrub", "--ops", &first.ops(), "--data-dir", path(dir.path())]);
    await_majorities(&first);
    let clear = |node: &Node| throng(&["clear-suspects", "--ops", &node.ops()]);
    let said = clear(&first);
    assert_eq!((said.code, &*said.stdout), (Some(0), "node 1 has no suspect replicas\n"));

    // Node 3 loses its disk while node 2 is down, so no leader can clear it.
    let emptied = third.data.clone();
    second.kill();
    third.kill();
    fs::remove_dir_all(emptied).expect("removed");
    let third = start(2);
    let reason =
        "node 3 has suspect replicas that cannot be cleared until a majority of intact replicas runs";
    first.await_room(&format!("No: a majority is missing; {reason}"));
    let said = wait("verify names them", || Some(verify()).filter(|said| said.stderr.contains(reason)));
    assert_refused(&said, 1, &["replicas are missing", "on node 2 were not compared"]);
    let wait_now = || throng(&["cluster", "wait", "--timeout", "0", "--ops", &first.ops()]);
    wait("cluster wait names them", || wait_now().stderr.find(reason));
    let suspects = || first.metric("throng_replicas_missing{reason=\"suspect\"}").ok();
    wait("four shards and the metadata are counted", || (suspects() == Some(5)).then_some(()));
    assert_eq!(rig::get(&third.ops(), "/readyz").status, 503);
    assert_refused(&clear(&first), 1, &["node 1 has no suspect replicas", "They are on node 3"]);
    assert_refused(&clear(&third), 2, &["shards 0, 1, 2, 3 and the metadata on node 3"]);

    let _second = start(1);
    first.settle();
    assert_eq!(verify().code, Some(0));
    await_majorities(&first);
}
