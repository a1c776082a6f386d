//! Nodes that start with an empty disk and their old settings, after the cluster has changed.

mod site;

use self::site::{Site, Start};
use crate::rig::{Node, run, wait};
use crate::{assert_refused, path};

const BEFORE: &str = "from before the loss";

#[track_caller]
fn operate(node: &Node, words: &[&str]) {
    let said = node.operate(words);
    assert_eq!(said.code, Some(0), "{}{}", said.stdout, said.stderr);
}

/// Checks that the emptied node is a full replica: it takes the place of another one in every majority.
#[track_caller]
fn assert_healed(emptied: &Node, other: Node) {
    emptied.settle();
    operate(emptied, &["verify"]);
    other.kill();
    emptied.send("bob", "alice", "from afterwards");
    assert!(emptied.history("bob", "alice").contains(BEFORE));
}

/// Returns node 1, and the nodes 4 and 5 that have replaced the other founders. Both have joined through node 2.
fn replace_founders(site: &Site) -> [Node; 3] {
    let [one, two, three] = site.found();
    one.send("alice", "bob", BEFORE);
    let [four, five] = [4, 5].map(|node| site.join(node, 2));
    operate(&one, &["cluster", "leave", "2", "3"]);
    [two, three].into_iter().for_each(Node::kill);
    [one, four, five]
}

#[test]
fn a_founder_catches_up_after_a_split_without_any_traffic() {
    let site = Site::new();
    let [one, two, three] = site.found();
    one.send("alice", "bob", BEFORE);
    operate(&one, &["cluster", "split", "16"]);
    site.empty(3, three);
    assert_healed(&site.start(site.founder(3)), two);
}

#[test]
fn a_founder_and_a_later_node_catch_up_when_the_nodes_in_their_settings_have_left() {
    let site = Site::new();
    let [one, four, five] = replace_founders(&site);
    site.empty(1, one);
    let one = site.start(site.founder(1));
    one.settle();
    site.empty(4, four);
    let four = site.start(site.joiner(4, 2));
    assert_eq!(four.ready.node, 4, "it is known by its address");
    four.settle();
    four.kill();
    assert_healed(&site.start(site.joiner(4, 2)), five);
}

#[test]
fn a_founder_that_starts_before_the_newer_nodes_catches_up() {
    let site = Site::new();
    let [one, four, five] = replace_founders(&site);
    [four, five].into_iter().for_each(Node::kill);
    site.empty(1, one);
    let one = site.start(site.founder(1));
    let [_four, five] = [4, 5].map(|node| site.start(site.joiner(node, 2)));
    assert_healed(&one, five);
}

#[test]
fn a_single_node_that_has_grown_returns_instead_of_founding_another_cluster() {
    let site = Site::new();
    let one = site.start(site.serve(1));
    one.send("alice", "bob", BEFORE);
    let [two, _three] = [2, 3].map(|node| site.join(node, 1));
    operate(&one, &["cluster", "balance", "--replicas", "3"]);
    site.empty(1, one);
    assert_healed(&site.start(site.serve(1)), two);
}

/// Grows a single node to three, kills all, and empties the first. All share a database of accounts if `has_accounts`.
fn grow_and_lose_the_first(site: &Site, has_accounts: bool) -> impl Fn(usize) -> Start {
    let start = move |node| {
        let start = if node == 1 { site.serve(1) } else { site.joiner(node, 1) };
        let start = start.with(&["--cluster-id", &"e7".repeat(16)]);
        if has_accounts { site.with_accounts(start) } else { start }
    };
    let one = site.start(start(1));
    one.send("alice", "bob", BEFORE);
    let others = [2, 3].map(|node| site.start(start(node)));
    one.settle();
    operate(&one, &["cluster", "balance", "--replicas", "3"]);
    others.into_iter().for_each(Node::kill);
    site.empty(1, one);
    start
}

#[test]
fn a_grown_node_that_starts_first_waits_because_its_database_knows_the_cluster() {
    let site = Site::new();
    let start = grow_and_lose_the_first(&site, true);
    let _one = site.start_waiting(start(1), "shows that this cluster exists");
    let [two, three] = [2, 3].map(|node| site.start(start(node)));
    assert_healed(&two, three);
}

#[test]
fn an_emptied_node_gives_up_the_cluster_that_it_has_founded_when_the_others_return() {
    let site = Site::new();
    let start = grow_and_lose_the_first(&site, false);
    let one = site.start(start(1));
    one.send("carol", "dave", "to the second cluster");
    let [two, three] = [2, 3].map(|node| site.start(start(node)));
    assert!(two.history("bob", "alice").contains(BEFORE));
    assert_healed(&two, three);
    assert!(site.log(1).contains("superseded"), "{}", site.log(1));
}

#[test]
fn a_node_of_a_restored_cluster_catches_up_whether_it_starts_first_or_last() {
    let site = Site::new();
    let backup = site.dir().join("backup");
    let single = site.start(site.serve(5));
    single.send("alice", "bob", BEFORE);
    operate(&single, &["backup", path(&backup), "--without-token-key"]);
    single.kill();
    let [one, two, three] = site.restore(&backup);

    site.empty(3, three);
    let three = site.start(site.awaiting(3));
    three.settle();

    [one, two].into_iter().for_each(Node::kill);
    site.empty(3, three);
    let three = site.start_waiting(site.awaiting(3), "waits for `throng restore`");
    let [one, two] = [1, 2].map(|node| site.start(site.awaiting(node)));
    one.settle();

    drop(three);
    two.kill();
    site.empty(1, one);
    let one = site.start(site.founder(1));
    let [two, _three] = [2, 3].map(|node| site.start(site.founder(node)));
    two.settle();
    assert!(site.log(1).contains("was restored from a backup; starting again"), "{}", site.log(1));
    assert_healed(&one, two);
}

#[test]
fn two_emptied_nodes_of_three_stay_suspect_and_say_why() {
    let site = Site::new();
    let [one, two, three] = site.found();
    one.send("alice", "bob", BEFORE);
    site.empty(2, two);
    site.empty(3, three);
    let [two, three] = [2, 3].map(|node| site.start(site.founder(node)));
    wait("the log names the reason", || {
        site.log(3).contains("a majority of each shard's replicas").then_some(())
    });
    assert_eq!(one.metric("throng_shards_serving").expect("a metric"), 0);
    operate(&three, &["clear-suspects", "--yes"]);
    assert_healed(&three, two);
}

#[test]
fn two_emptied_nodes_do_not_elect_the_third_in_groups_from_a_split() {
    let site = Site::new();
    let [one, two, three] = site.found();
    operate(&one, &["cluster", "split", "16"]);
    two.kill();
    site.empty(1, one);
    site.empty(3, three);
    let [_one, two, _three] = [1, 2, 3].map(|node| site.start(site.founder(node)));
    wait("the log names the reason", || {
        site.log(3).contains("a majority of each shard's replicas").then_some(())
    });
    assert_eq!(two.metric("throng_shards_serving").expect("a metric"), 0);
}

#[test]
fn a_second_process_cannot_take_the_number_of_a_running_node() {
    let site = Site::new();
    let _nodes = site.found();
    let _four = site.join(4, 1);
    assert_refused(&run(site.joiner(5, 1).command.args(["--node-id", "4"])), 2, &["node 4 is running at"]);
}
