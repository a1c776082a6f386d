//! Incidents are recorded without an open page, and every node remembers them.

use std::fs;
use std::path::Path;
use std::thread;
use std::time::Duration;

use serde_json::Value;
use throng_runtime::unix_millis;

use super::traffic::Traffic;
use super::{items, overview, top, wait_for, wait_until_complete};
use crate::assert_refused;
use crate::rig::{self, Node, throng};

fn pause_of_node_2(incidents: &Value) -> Option<Value> {
    // On saturated cores, a node that runs again waits for a processor more than the others.
    let is_pause =
        |it: &&Value| it["node"] == 2 && it["cause"].is_string() && it["slowest_ms"].as_u64() > Some(1_500);
    items(incidents).iter().find(is_pause).cloned()
}

fn stored_pause(dir: &Path, node: usize) -> Option<Value> {
    let file = fs::read(dir.join(format!("node-{node}/history/incidents.json"))).ok()?;
    pause_of_node_2(&serde_json::from_slice(&file).expect("JSON"))
}

fn top_at(node: &Node, time: &str) -> rig::Said {
    throng(&["top", "--at", time, "--ops", &node.ops()])
}

#[test]
fn a_pause_is_recorded_and_named_by_every_node_also_after_all_have_restarted() {
    let dir = tempfile::tempdir().expect("a directory");
    let start = rig::cluster_of_three(dir.path(), "[latency]\nobjective_ms = 1000\n");
    let nodes = rig::settled([0, 1, 2].map(&start));
    wait_until_complete(&nodes);
    let traffic = Traffic::start(&nodes[1], &dir.path().join("keys"));
    nodes[1].pause();
    thread::sleep(Duration::from_secs(3));
    nodes[1].resume();
    let pause = rig::wait("node 1 has recorded the pause", || stored_pause(dir.path(), 1));
    drop(traffic);
    // A node that has lost its links refuses the messages that have waited. They are late once a retry has stored them.
    let missed: u64 = ["late", "refused"].iter().filter_map(|name| pause[*name].as_u64()).sum();
    assert!(missed >= 5, "{pause}");
    let at = pause["ended_unix_ms"].to_string();
    let headline = format!("Slow: {}", pause["headline"].as_str().expect("text"));
    assert!(headline.to_lowercase().contains("node 2"), "{headline}");
    for node in &nodes {
        rig::wait("the node names it", || top_at(node, &at).stdout.find("\nNode    2\n"));
    }
    rig::wait("node 3 has saved its copy", || stored_pause(dir.path(), 3));
    let log = fs::read_to_string(dir.path().join("scratch-3/log")).expect("a log");
    assert!(log.lines().any(|line| line.contains("incident began") && line.contains("node=2")), "{log}");

    nodes.into_iter().for_each(Node::kill);
    let third = start(2);
    assert!(pause_of_node_2(&overview(&third, 5)["incidents"]).is_some(), "node 3 alone remembers it");
    assert!(top(&third).contains("\nPast    20"));
    let second = start(1);
    let restored = overview(&second, 60);
    let own = items(&restored["nodes"]).iter().find(|node| node["id"] == 2).expect("the node itself");
    assert!(super::messages_in(&own["series"]["message"]) >= 5, "its figures have survived too");
}

const OUTAGE: &str = "No node was running";

/// Returns the incidents whose headline has these words, once the node knows a leader.
fn recorded(node: &Node, words: &str) -> Vec<Value> {
    let has_leader = |overview: &Value| items(&overview["shards"]).iter().any(|shard| shard["leader"] != 0);
    let overview = wait_for(node, "a shard has a leader", has_leader);
    let is_wanted = |it: &&Value| it["headline"].as_str().is_some_and(|text| text.contains(words));
    items(&overview["incidents"]).iter().filter(is_wanted).cloned().collect()
}

#[test]
fn a_lost_disk_and_an_outage_of_all_nodes_are_recorded_afterwards() {
    let dir = tempfile::tempdir().expect("a directory");
    let start = rig::cluster_of_three(dir.path(), "");
    let [first, second, third] = rig::settled([0, 1, 2].map(&start));
    let emptied = third.data.clone();
    third.kill();
    fs::remove_dir_all(emptied).expect("removed");
    let third = start(2);
    third.settle();
    second.kill();
    let before = unix_millis();
    let nodes = rig::settled([first, start(1), third]);
    let losses = rig::wait("the loss is recorded", || {
        Some(recorded(&nodes[0], "has lost its disk")).filter(|losses| !losses.is_empty())
    });
    assert!(losses.len() == 1 && losses[0]["node"] == 3, "{losses:?}");
    assert!(recorded(&nodes[1], OUTAGE).is_empty(), "node 1 has run all the time");

    nodes.into_iter().for_each(Node::kill);
    let killed = unix_millis();
    let nodes = rig::settled([0, 1, 2].map(&start));
    let outage = rig::wait("the outage is recorded", || recorded(&nodes[2], OUTAGE).pop());
    let [began, ended] =
        ["began_unix_ms", "ended_unix_ms"].map(|name| outage[name].as_u64().expect("a time"));
    assert!([before, began, killed, ended, unix_millis()].is_sorted(), "{outage}");
    rig::wait("top names it", || top_at(&nodes[0], &killed.to_string()).stdout.find(OUTAGE));
}

#[test]
fn a_single_node_records_a_crash_but_no_planned_stop() {
    let dir = tempfile::tempdir().expect("a directory");
    assert_eq!(Node::start(dir.path(), &[]).terminate(), Some(0));
    let node = Node::start(dir.path(), &[]);
    assert!(recorded(&node, OUTAGE).is_empty());
    node.kill();
    assert_eq!(recorded(&Node::start(dir.path(), &[]), OUTAGE).len(), 1);
}

#[test]
fn top_explains_a_time_without_incidents_and_refuses_one_without_records() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let said = top_at(&node, "-2h");
    assert!(
        said.code == Some(0) && said.stdout.starts_with("No incident is recorded at 20"),
        "{}",
        said.stdout
    );
    assert_refused(&top_at(&node, "2999-01-01"), 2, &["in the future"]);
    assert_refused(&top_at(&node, "40 days ago"), 2, &["31 days"]);
    let said = top_at(&node, "teatime");
    assert!(said.code == Some(2) && said.stderr.contains("14:05"), "{}", said.stderr);
}
