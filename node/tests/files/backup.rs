//! Files in backups.

use std::fs;
use std::time::{Duration, UNIX_EPOCH};

use serde_json::json;

use super::photos::{encoded, halves};
use super::{Chat, get, request, start};
use crate::channels::Person;
use crate::{assert_refused, path, rig};

#[test]
fn a_backup_has_exactly_the_files_that_are_named_and_says_what_the_store_lacks() {
    let mut chat = Chat::start();
    let photo = encoded(&halves(40, 30), image::ImageFormat::Png);
    let [kept, deleted, lost, _unsent] = [(); 4].map(|()| chat.upload("", &photo).json(201));
    let [message, gone, _] = [&kept, &deleted, &lost].map(|file| chat.send(file));
    assert_eq!(chat.alice.ask("DELETE", &gone, None).0, 200);
    let own = request(&chat.node, &chat.alice.token, "PUT /v1/me/photo", &[], &photo).json(200);
    let group = chat.alice.ask("POST", "/v1/channels", Some(&json!({"class": "group", "members": []}))).1;
    let group = format!("/v1/channels/{}", group["id"].as_str().expect("an id"));
    assert_eq!(
        request(&chat.node, &chat.alice.token, &format!("PUT {group}/photo"), &[], &photo).status / 100,
        2
    );
    let old = chat.dir.path().to_owned();
    let new = tempfile::tempdir().expect("a directory");
    let blobs = old.join("media/0").join(chat.channel.rsplit('/').next().expect("an id"));
    fs::remove_dir_all(blobs.join(lost["id"].as_str().expect("an id"))).expect("removed");

    let backup = |name: &str, flags: &[&str]| {
        chat.operate(&[&["backup", path(&old.join(name)), "--without-token-key"], flags].concat())
    };
    let said = backup("whole", &[]);
    assert!(said.stdout.contains("3 files included; 1 others are missing"), "{}{}", said.stdout, said.stderr);
    assert_refused(&said, 1, &["is incomplete", "lacks 1 of 4 files", "--accept-lost-files 1"]);
    assert_eq!(backup("accepted", &["--accept-lost-files=1"]).code, Some(0));
    fs::rename(old.join("media"), old.join("unmounted")).expect("moved");
    chat.node.await_headline("the store has become empty");
    assert_eq!(chat.upload("", b"would be lost").status, 503);
    assert_refused(&backup("empty", &["--accept-lost-files=3"]), 1, &["lacks 4 of 4 files"]);
    assert!(backup("text", &["--without-files"]).stdout.contains("files not included"));

    let whole = old.join("whole");
    let data = new.path().join("node");
    let accounts = new.path().join("accounts.sqlite");
    let restore = ["restore", path(&whole), "--data-dir", path(&data), "--accounts-file", path(&accounts)];
    assert_refused(&rig::throng(&restore), 1, &["is incomplete", "--accept-lost-files 1"]);
    let said = rig::throng(&[&restore[..], &["--accept-lost-files=1"]].concat());
    assert!(said.stdout.contains("3 files restored"), "{}{}", said.stdout, said.stderr);
    let node = start(new.path(), "node", &[]);
    let [alice, bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let mut chat = Chat { node, alice, bob, channel: chat.channel, dir: new };
    let link = chat.link(&message);
    assert_eq!(json!(get(&chat.node, &link["url"], &[]).body.len()), kept["size"]);
    let avatar = chat.alice.get(&group)["settings"]["avatar"].as_str().expect("set").replace("blob:", "/");
    for url in [&link["thumbnail_url"], &own["photo"], &json!(group.replace("channels", "photos") + &avatar)]
    {
        assert_eq!(get(&chat.node, url, &[]).status, 200, "{url}");
    }
    chat.await_blobs(&[&kept]);
    assert_eq!(chat.alice.ask("DELETE", &message, None).0, 200);
    chat.await_blobs(&[]);
}

#[test]
fn a_drill_reads_the_live_store_and_changes_nothing_until_it_is_handed_over() {
    let mut live = Chat::start();
    let file = live.upload("", b"the contract").json(201);
    let message = live.send(&file);
    let dir = tempfile::tempdir().expect("a directory");
    let [backup, data, accounts] = ["backup", "node", "accounts.sqlite"].map(|name| dir.path().join(name));
    let store = live.dir.path().join("media");
    std::os::unix::fs::symlink(&store, dir.path().join("media")).expect("linked");
    assert_eq!(live.operate(&["backup", path(&backup), "--without-token-key"]).code, Some(0));
    let before = rig::contents(&store.join("0"));

    let cluster = rig::wait("it answers", || throng_rig::http::status(live.node.ops())).cluster;
    let restore = ["restore", path(&backup), "--data-dir", path(&data), "--accounts-file", path(&accounts)];
    assert_refused(&rig::throng(&restore), 1, &[&format!("belongs to cluster {cluster}"), "--without-files"]);
    let said = rig::throng(&[&restore[..], &["--without-files", "--cluster-id", &cluster]].concat());
    assert!(said.stdout.contains("only reads it"), "{}{}", said.stdout, said.stderr);
    let node = start(dir.path(), "node", &[]);
    let [alice, bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let mut drill = Chat { node, alice, bob, channel: live.channel.clone(), dir };
    let link = drill.link(&message);
    assert_eq!(get(&drill.node, &link["url"], &[]).body, b"the contract");
    assert_eq!(drill.alice.ask("DELETE", &message, None).0, 200);
    let count =
        |outcome| drill.node.metric(&format!("throng_files_total{{outcome=\"{outcome}\"}}")).unwrap_or(0);
    rig::wait("the collector has come to the file", || {
        (count("failed") + count("deleted") > 0).then_some(())
    });
    assert_eq!(drill.upload("", b"new").status, 503);
    assert_eq!(rig::contents(&store.join("0")), before);
    drill.node.await_headline("throng adopt-files");

    assert_refused(&drill.operate(&["adopt-files"]), 1, &["still uses the store"]);
    live.node.pause();
    fs::File::open(store.join("HEARTBEAT")).and_then(|file| file.set_modified(UNIX_EPOCH)).expect("aged");
    assert_eq!(drill.operate(&["adopt-files"]).code, Some(0));
    let new = drill.upload("", b"new").json(201);
    drill.await_blobs(&[&new]);
    live.node.resume();
    live.node.await_headline("only reads it");
    assert_eq!(live.upload("", b"late").status, 503);
}

#[test]
fn a_node_that_starts_without_its_store_does_not_begin_a_new_one() {
    let chat = Chat::with_shards("1");
    chat.upload("", b"the contract").json(201);
    chat.node.kill();
    let dir = chat.dir.path();
    fs::rename(dir.join("media"), dir.join("unmounted")).expect("moved");
    let chat = Chat { node: start(dir, "node", &[]), ..chat };
    chat.node.await_headline("the store has become empty");
    assert_eq!(chat.upload("", b"would be lost").status, 503);
    assert_eq!(chat.operate(&["adopt-files"]).code, Some(0));
    chat.upload("", b"the first of a new store").json(201);
}

#[test]
fn a_route_that_always_fails_is_named_even_if_the_store_answers() {
    let chat = Chat::with_shards("1");
    chat.upload("", b"first").json(201);
    let blobs = chat.dir.path().join("media/0");
    fs::remove_dir_all(&blobs).and_then(|()| fs::write(&blobs, "no folder")).expect("replaced");
    for pause in [0, 0, 20] {
        std::thread::sleep(Duration::from_secs(pause));
        assert_eq!(chat.upload("", b"refused").status, 503);
    }
    chat.node.await_headline("its last 3 requests for POST /v1/channels/{channel}/files");
    fs::remove_file(blobs).expect("removed");
    chat.upload("", b"second").json(201);
    assert_eq!(chat.node.metric(r#"throng_component_healthy{component="http"}"#).ok(), Some(1));
}

#[test]
fn a_store_that_has_lost_its_files_but_not_its_owner_is_reported() {
    let mut chat = Chat::with_shards("1");
    let probing =
        start(chat.dir.path(), "gateway", &["--role=api", "--probes=true", "--join", &chat.node.peer()]);
    let mut alice = Person::connect(&probing.websocket(), &chat.alice.token);
    let messages = [(); 3].map(|()| chat.upload("", b"lost").json(201)).map(|file| chat.send(&file));
    fs::remove_dir_all(chat.dir.path().join("media/0")).expect("removed");
    for message in messages {
        alice.get(&format!("{message}/files"));
    }
    chat.node.await_headline("lacks the last files");
}
