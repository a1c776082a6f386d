//! Backups of clusters with more nodes than replicas, while people write.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};

use serde_json::{Value, json};

use super::layout::Layout;
use super::people::Person;
use super::{assert_done, secret};
use crate::rig::{Node, get, throng, wait};
use crate::{assert_refused, path};

const NAMES: [&str; 6] = ["ann", "ben", "cleo", "dev", "eva", "finn"];

/// Messages that are acknowledged before the backup begins, at least.
const MESSAGES: usize = 200;

/// Starts five nodes, and waits until each shard is on three of them. That splits their Raft groups.
fn five_nodes(dir: &Path) -> Vec<Node> {
    let nodes = Layout::new(dir, 5).start();
    assert_done(&nodes[0].operate(&["cluster", "balance", "--replicas", "3"]), &["has settled"]);
    nodes
}

/// The text of each acknowledged message, by the path of its channel and its number.
type Acknowledged = BTreeMap<(String, u64), Value>;

/// Lets one person write to the next two people and to new groups, mention them, and read.
fn chat(
    node: &Node,
    people: &[Person],
    own: usize,
    acknowledged: &Mutex<Acknowledged>,
    has_ended: &AtomicBool,
) {
    let person = &people[own];
    let others = [1, 2].map(|step| people[(own + step) % people.len()].id());
    let create = |request: Value| {
        let channel = person.call(node, "POST", "/v1/channels", Some(request));
        format!("/v1/channels/{}", channel["id"].as_str().expect("an id"))
    };
    let previous = people[(own + people.len() - 1) % people.len()].id();
    let mut channels =
        [others[0], previous].map(|peer| create(json!({"class": "direct", "peer": peer}))).to_vec();
    for number in (0..2_000).take_while(|_| !has_ended.load(Ordering::Relaxed)) {
        if number % 20 == 0 {
            channels.push(create(json!({"class": "group", "members": others})));
        }
        let channel = &channels[if number % 3 == 2 { channels.len() - 1 } else { number % 3 }];
        let message = json!({"text": format!("{own}-{number}"), "mentions": [number % 2 + 1]});
        let seq =
            person.call(node, "POST", &format!("{channel}/messages"), Some(message.clone()))["seq"].clone();
        let key = (channel.clone(), seq.as_u64().expect("a number"));
        acknowledged.lock().expect("no panic").insert(key, message["text"].clone());
        if number % 7 == 0 {
            person.call(node, "PUT", &format!("{channel}/read"), Some(json!({"seq": seq})));
        }
    }
}

fn events(node: &Node, person: &Person, channel: &str) -> Vec<Value> {
    let mut events = Vec::new();
    loop {
        let page =
            person.call(node, "GET", &format!("{channel}/events?limit=200&after={}", events.len()), None);
        events.extend(page["events"].as_array().expect("a list").iter().cloned());
        if page["head"] == events.len() {
            return events;
        }
    }
}

/// Logs everyone in, and compares their lists of chats with the histories and with what was acknowledged.
fn assert_complete(nodes: &[Node], acknowledged: &Acknowledged) {
    let mut found = Acknowledged::new();
    let mut rows = 0;
    let mut members = BTreeMap::new();
    for (name, node) in NAMES.iter().zip(nodes.iter().cycle()) {
        let person = Person::log_in(node, name);
        let mut list = vec![person.call(node, "GET", "/v1/channels", None)];
        while let Some(page) = list.last().filter(|page| page["more"] == true) {
            let next = format!("/v1/channels?cursor={}", page["cursor"].as_str().expect("a cursor"));
            list.push(person.call(node, "GET", &next, None));
        }
        for row in list.iter().flat_map(|page| page["channels"].as_array().expect("a list")) {
            let channel = format!("/v1/channels/{}", row["id"].as_str().expect("an id"));
            let events = events(node, &person, &channel);
            let joined: Vec<_> = events.iter().filter(|event| event["kind"] == "joined").collect();
            let own =
                json!(joined.iter().position(|event| event["user"] == *person.id()).expect("a member") + 1);
            let unseen =
                events.get(row["read"].as_u64().expect("a mark") as usize..).expect("not above the head");
            let unread: Vec<_> =
                unseen.iter().filter(|it| it["kind"] == "message" && it["sender"] != own).collect();
            let mentions = unread.iter().filter(|event| event["mentions"][0] == own).count();
            let listed = json!([row["head"], row["unread"], row["mentions"]]);
            assert_eq!(listed, json!([events.len(), unread.len(), mentions]), "{name}: {row}");
            found.extend(
                events.iter().zip(1..).map(|(event, seq)| ((channel.clone(), seq), event["text"].clone())),
            );
            members.insert(channel, joined.len());
            rows += 1;
        }
    }
    assert_eq!(rows, members.values().sum::<usize>(), "every member has a row");
    for (key, text) in acknowledged {
        assert_eq!(found.get(key), Some(text), "{key:?}");
    }
    println!("{} nodes: {} logins, {rows} inbox rows equal a recount", nodes.len(), NAMES.len());
}

/// Removes, shortens and damages each kind of file in a backup.
fn assert_damage_is_refused(backup: &Path, secret: &Path, data: &Path) {
    let mut files: Vec<_> =
        fs::read_dir(backup).expect("there").map(|entry| entry.expect("an entry").path()).collect();
    assert_eq!(files.len(), 32 + 3, "the shards, the accounts, the keys and the manifest");
    // Each restore stretches the secret, so the first and the last shard stand for all.
    files.sort();
    files.drain(4..34);
    for file in files {
        let intact = fs::read(&file).expect("readable");
        let name = file.file_name().expect("a name");
        let mut flipped = intact.clone();
        flipped[intact.len() / 2] ^= 1;
        for content in [None, Some(&intact[..intact.len() / 2]), Some(&flipped[..])] {
            content
                .map_or_else(|| fs::remove_file(&file), |content| fs::write(&file, content))
                .expect("changed");
            let said = throng(&["restore", path(backup), "--secret", path(secret), "--data-dir", path(data)]);
            assert_refused(&said, 1, &[&name.to_string_lossy()]);
            assert!(!data.exists());
        }
        fs::write(&file, intact).expect("written back");
    }
}

#[test]
fn a_backup_of_five_busy_nodes_is_complete_on_one_node_and_on_six() {
    let dir = tempfile::tempdir().expect("a directory");
    let [old, backup, one, six] = ["old", "backup", "one", "six"].map(|name| dir.path().join(name));
    let secret = secret(dir.path());
    let nodes = five_nodes(&old);
    let people = NAMES.map(|name| Person::sign_up(&nodes[0], name));
    let acknowledged = Mutex::default();
    let has_ended = AtomicBool::new(false);
    let so_far = || -> Acknowledged { Acknowledged::clone(&acknowledged.lock().expect("no panic")) };
    let (before, said) = std::thread::scope(|scope| {
        for (own, node) in (0..people.len()).zip(nodes.iter().cycle()) {
            let people = &people;
            let acknowledged = &acknowledged;
            let has_ended = &has_ended;
            scope.spawn(move || chat(node, people, own, acknowledged, has_ended));
        }
        let before = wait("people write", || Some(so_far()).filter(|all| all.len() >= MESSAGES));
        let said = nodes[0].operate(&["backup", path(&backup), "--secret", path(&secret)]);
        has_ended.store(true, Ordering::Relaxed);
        (before, said)
    });
    assert_done(&said, &["32 shards", "6 accounts included"]);
    println!("{}{} messages before the backup, {} after it", said.stdout, before.len(), so_far().len());
    drop(nodes);
    fs::remove_dir_all(&old).expect("removed");

    assert_damage_is_refused(&backup, &secret, &dir.path().join("refused"));
    for (layout, share) in [(Layout::new(&one, 1), 32), (Layout::new(&six, 6), 16)] {
        let nodes = layout.await_restore(|| {
            let said = layout.restore(&layout.ops, &[path(&backup), "--secret", path(&secret)]);
            assert_done(&said, &["restored 32 shards", "6 accounts restored", "the cluster serves"]);
            for ops in &layout.ops {
                let router = wait("it answers", || throng_rig::http::status(ops)?.router);
                assert_eq!(
                    (router.replicas, router.store.snapshots_taken),
                    (share, 0),
                    "it has got only its shards"
                );
            }
        });
        assert_complete(&nodes, &before);
        assert_done(&nodes[0].operate(&["verify", "--no-scrub"]), &["32 shards"]);
        if nodes.len() > 1 {
            assert_done(&nodes[0].operate(&["cluster", "leave", "2"]), &["no longer a member"]);
            assert_complete(&nodes[2..], &before);
        }
    }
}

#[test]
fn a_backup_survives_the_loss_of_a_node_and_fails_if_a_shard_is_missing() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut nodes = five_nodes(&dir.path().join("cluster"));
    let back_up = |node: &Node, name: &str, flags: &[&str]| {
        node.operate(&[&["backup", "--without-token-key", path(&dir.path().join(name))], flags].concat())
    };
    nodes.truncate(4);
    assert_done(&back_up(&nodes[0], "four", &[]), &["32 shards"]);
    assert_refused(&nodes[0].operate(&["verify", "--no-scrub"]), 1, &["on node 5 were not compared"]);
    let readiness = |node: &Node| get(&node.ops(), "/readyz");
    nodes.truncate(3);
    wait("a load balancer keeps all survivors, although some shards have no leader", || {
        let answers: Vec<_> = nodes.iter().map(readiness).collect();
        let is_partial = answers.iter().any(|answer| answer.body.starts_with("partly ready"));
        (is_partial && answers.iter().all(|answer| answer.status == 200)).then_some(())
    });
    nodes.truncate(1);
    wait("the last node can serve no one", || (readiness(&nodes[0]).status == 503).then_some(()));
    let said = back_up(&nodes[0], "one", &["--timeout=1"]);
    assert_refused(&said, 1, &["no backup was made: shard 0"]);
    let said = back_up(&nodes[0], "one", &["--timeout=0", "--without-quorum"]);
    assert_refused(&said, 1, &["no backup was made", "has a replica", "node 5 does not answer"]);
    assert_eq!(fs::read_dir(dir.path().join("one")).expect("there").count(), 0);
}
