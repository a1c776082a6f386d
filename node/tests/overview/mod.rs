//! The operations page and `throng top` on real nodes.

mod faults;
mod incidents;
mod traffic;

use std::fs;
use std::path::Path;

use serde_json::Value;
use throng_wire::UserId;

use self::traffic::Traffic;
use crate::assert_refused;
use crate::rig::{self, Node, throng};

fn overview(node: &Node, minutes: u64) -> Value {
    let response = rig::get(&node.ops(), &format!("/overview?minutes={minutes}"));
    assert_eq!(response.status, 200, "{response:?}");
    response.json().expect("JSON")
}

/// Waits for an overview of the last 5 minutes that meets a condition.
fn wait_for(node: &Node, what: &str, holds: impl Fn(&Value) -> bool) -> Value {
    let mut last = Value::Null;
    rig::wait_for_page(what, || {
        let overview = overview(node, 5);
        if overview["diagnosis"]["headline"] != last {
            last = overview["diagnosis"]["headline"].clone();
            println!("{last}: {}", overview["diagnosis"]["reason"]);
        }
        holds(&overview).then_some(overview)
    })
}

/// Whether nothing is wrong, except perhaps with the disk of the machine that runs the test.
fn is_well(diagnosis: &Value) -> bool {
    diagnosis["level"] == "ok" || diagnosis["headline"].as_str().is_some_and(|text| text.ends_with("% full"))
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn messages_in(series: &Value) -> u64 {
    items(series).iter().flat_map(|column| items(&column[1])).filter_map(|bucket| bucket[1].as_u64()).sum()
}

fn top(node: &Node) -> String {
    let said = throng(&["top", "--once", "--ops", &node.ops()]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    said.stdout
}

/// Starts three nodes, and waits until they have settled and the overview of each shows that.
fn three_nodes(dir: &Path, objective_ms: u32) -> [Node; 3] {
    let nodes =
        [0, 1, 2].map(rig::cluster_of_three(dir, &format!("[latency]\nobjective_ms = {objective_ms}\n")));
    nodes[0].settle();
    wait_until_complete(&nodes);
    nodes
}

fn wait_until_complete(nodes: &[Node; 3]) {
    for node in nodes {
        wait_for(node, "the cluster is complete", |overview| {
            items(&overview["nodes"]).iter().filter(|node| node["silent"].is_null()).count() == 3
                && items(&overview["shards"]).iter().filter(|shard| shard["leader"] != 0).count() == 4
        });
    }
}

#[test]
fn one_node_shows_the_messages_of_all_three_and_keeps_answering_when_two_are_dead() {
    let dir = tempfile::tempdir().expect("a directory");
    let [first, second, third] = three_nodes(dir.path(), 10_000);
    for node in [&first, &second, &second, &third] {
        let mut send = rig::command("send", "alice", "bob", &node.websocket(), dir.path());
        assert_eq!(rig::run(send.arg("hello")).code, Some(0));
    }
    let seen = wait_for(&first, "all messages are shown", |overview| {
        let is_shown = |node: u64| items(&overview["closed"]).iter().any(|closed| closed["node"] == node);
        let samples = items(&overview["samples"]).iter().filter(|sample| sample["refusal"].is_null());
        overview["figures"]["messages"] == 4
            && samples.count() == 4
            && [1, 2, 3].into_iter().all(is_shown)
            && is_well(&overview["diagnosis"])
    });
    let by_node =
        |overview: &Value| [0, 1, 2].map(|node| messages_in(&overview["nodes"][node]["series"]["message"]));
    assert_eq!(by_node(&seen), [1, 2, 1]);
    let alice = UserId::of("throng", "alice").to_string();
    assert_eq!(seen["clients"][0]["user"], alice[24..]);
    assert!(!seen.to_string().contains(&alice), "the whole id is not shown");
    assert!(
        items(&seen["events"]).iter().any(|event| event["text"] == "node 3 started"),
        "{}",
        seen["events"]
    );

    second.kill();
    third.kill();
    let seen = wait_for(&first, "the cluster is down", |overview| {
        overview["diagnosis"]["headline"] == "No message can be stored"
    });
    assert!(seen["nodes"][0]["silent"].is_null() && seen["nodes"][2]["silent"]["why"].is_string());
    assert_eq!(by_node(&overview(&first, 60)), [1, 2, 1], "the last answers of the dead nodes are kept");
    let screen = top(&first);
    for words in ["Down: No message can be stored", "Nodes 2 and 3 do not answer", "a majority is missing"] {
        assert!(screen.replace('\n', " ").contains(words), "{screen}");
    }
}

#[test]
fn the_headline_names_a_stopped_leader_and_the_link_to_it() {
    let dir = tempfile::tempdir().expect("a directory");
    // An election starts after 360 ms at the earliest, so some messages must miss this objective.
    let nodes = three_nodes(dir.path(), 100);
    let _traffic = [&nodes[0], &nodes[1]].map(|node| Traffic::start(node, &dir.path().join("keys")));
    // Leaders move while a new cluster balances its shards, and the stopped node must lead one.
    let is_balanced = |overview: &Value| {
        (1..=3).all(|node| items(&overview["shards"]).iter().any(|shard| shard["leader"] == node))
    };
    wait_for(&nodes[0], "every node leads a shard", is_balanced);
    let [first, second, stopped] = &nodes;
    stopped.pause();
    wait_for(first, "the stopped node is named", |overview| {
        let diagnosis = &overview["diagnosis"];
        diagnosis["headline"] == "Link to node 3"
            && diagnosis["level"] == "slow"
            && diagnosis["cause"] == "silent"
    });
    let screen = top(second);
    assert!(screen.contains("silent; last seen"), "{screen}");
}

#[test]
fn a_gateway_without_a_router_is_shown_without_a_list_and_missed_when_it_dies() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("router");
    let ops = rig::own_address();
    let router = Node::start(&data, &["--role", "router,storage"]);
    assert_refused(&throng(&["top", "--ops", &ops]), 1, &["no node answers"]);

    let own = dir.path().join("gateway");
    let mut command = rig::serve_with(&own, &[("--ops-listen", &ops)]);
    command.args(["--exit-with-parent", "--role", "gateway", "--node-id", "11", "--join", &router.peer()]);
    command.arg("--keys").arg(data.join("keys"));
    let gateway = Node::spawn(command, &own, &dir.path().join("scratch"));
    let mut send = rig::command("send", "alice", "bob", &gateway.websocket(), &data);
    assert_eq!(rig::run(send.arg("hello")).code, Some(0));
    wait_for(&router, "the message is shown", |overview| {
        messages_in(&overview["nodes"][1]["series"]["message"]) == 1
    });
    gateway.kill();
    wait_for(&router, "the gateway is missed", |overview| {
        overview["diagnosis"]["headline"] == "Node 11 does not answer"
    });
}

#[test]
fn a_node_serves_every_file_of_the_page_under_a_strict_policy() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let mut served = 0;
    for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/page")).expect("the page") {
        let file = entry.expect("an entry").path();
        let name = match file.extension().and_then(|extension| extension.to_str()) {
            Some("js" | "css") => file.file_name().and_then(|name| name.to_str()).expect("a plain name"),
            Some("html") => "",
            _ => continue,
        };
        let response = rig::get(&node.ops(), &format!("/{name}"));
        assert!(response.body.ends_with(&fs::read_to_string(&file).expect("text")), "{name} is not served");
        let policy = response.headers["content-security-policy"].to_str().expect("text");
        assert!(policy.starts_with("default-src 'none'; script-src 'self';"));
        served += 1;
    }
    assert!(served >= 3);
    assert_eq!(rig::get(&node.ops(), "/runbook").status, 200);
    assert_eq!(rig::get(&node.ops(), "/overview?minutes=7").status, 400);
}
