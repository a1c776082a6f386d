//! Series of backups: incremental ones, the deletion of old ones, and the schedule.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde_json::json;
use throng_rig::clock::FakeClock;
use throng_rig::process::Process;

use super::photos::{encoded, halves};
use super::{Chat, get, start};
use crate::channels::Person;
use crate::push::send;
use crate::rig::{self, Node, Said};
use crate::{assert_refused, path};

pub(super) fn entries(dir: &Path) -> Vec<PathBuf> {
    let mut found: Vec<_> =
        fs::read_dir(dir).into_iter().flatten().flatten().map(|entry| entry.path()).collect();
    found.retain(|entry| !entry.ends_with(".lock") && !path(entry).contains("/ledger-"));
    found.sort();
    found
}

/// Everything that is stored in a folder and below it.
pub(super) fn content(at: &Path) -> String {
    match at.is_dir() {
        true => entries(at).iter().map(|entry| content(entry)).collect(),
        false => String::from_utf8_lossy(&fs::read(at).expect("readable")).into_owned(),
    }
}

fn try_restore(from: &Path, dir: &Path) -> Said {
    let data = dir.join("node");
    let accounts = dir.join("accounts.sqlite");
    rig::throng(&["restore", path(from), "--data-dir", path(&data), "--accounts-file", path(&accounts)])
}

impl Chat {
    pub(super) fn series(&self) -> PathBuf {
        self.dir.path().join("series")
    }

    /// Adds a backup, which must be of this kind. Returns its folder.
    #[track_caller]
    pub(super) fn back_up(&self, flags: &[&str], kind: &str) -> PathBuf {
        let said = self.operate(&[&["backup", path(&self.series()), "--without-token-key"], flags].concat());
        let made = said.stdout.lines().find_map(|line| line.split_once("history epoch 1: "));
        let made = made.filter(|(_, folder)| said.code == Some(0) && folder.ends_with(kind));
        made.unwrap_or_else(|| panic!("{}{}", said.stdout, said.stderr)).1.into()
    }

    pub(super) fn restored(&self, from: &Path) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let said = try_restore(from, dir.path());
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        let node = start(dir.path(), "node", &[]);
        let [alice, bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
        Self { node, alice, bob, channel: self.channel.clone(), dir }
    }

    /// Sends a word as a text and as a file. Returns the paths of both messages.
    pub(super) fn say(&mut self, word: &str) -> [String; 2] {
        let seq = send(&mut self.alice, &self.channel, &format!("text-{word}"));
        let file = self.upload("", format!("file-{word}").as_bytes()).json(201);
        [format!("{}/messages/{seq}", self.channel), self.send(&file)]
    }

    fn delete(&mut self, messages: &[String]) {
        messages.iter().for_each(|message| assert_eq!(self.alice.ask("DELETE", message, None).0, 200));
    }

    pub(super) fn events(&mut self) -> String {
        self.bob.get(&format!("{}/events?limit=100", self.channel))["events"].to_string()
    }
}

#[test]
fn incremental_backups_have_only_the_changes_and_each_restores_its_moment() {
    let mut chat = Chat::start();
    let group = chat.alice.ask("POST", "/v1/channels", Some(&json!({"class": "group", "members": []}))).1;
    let group = format!("/v1/channels/{}", group["id"].as_str().expect("an id"));
    for _ in 0..20 {
        send(&mut chat.alice, &group, &"several chunks ".repeat(3_000));
    }
    let [kept, deleted] = ["kept", "deleted"].map(|word| chat.say(word));
    let full = chat.back_up(&["--keep=1d"], "full");
    let added = chat.say("added");
    send(&mut chat.alice, &group, "one more");
    let second = chat.back_up(&["--keep=1d"], "incremental");
    let then = chat.events();
    chat.delete(&deleted);
    let third = chat.back_up(&["--keep=1d"], "incremental");
    let now = chat.events();
    assert!(then.contains("text-deleted") && now.contains("text-added") && !now.contains("text-deleted"));
    let [whole, changes] = [content(&full), content(&second) + &content(&third)];
    assert!(changes.len() * 20 < whole.len(), "{} of {} bytes", changes.len(), whole.len());
    assert_eq!(["file-kept", "text-kept", "file-added"].map(|word| changes.matches(word).count()), [0, 0, 1]);

    for (from, events, has_deleted) in [(&second, then, true), (&chat.series(), now, false)] {
        let mut new = chat.restored(from);
        assert_eq!(new.events(), events);
        for ([_, message], bytes) in [(&kept, "file-kept"), (&added, "file-added")] {
            let link = new.link(message);
            assert_eq!(get(&new.node, &link["url"], &[]).body, bytes.as_bytes());
        }
        assert_eq!(content(&new.dir.path().join("media")).contains("file-deleted"), has_deleted);
    }
}

#[test]
fn a_damaged_chain_is_refused_and_the_next_backup_is_full() {
    let mut chat = Chat::with_shards("1");
    let new = tempfile::tempdir().expect("a directory");
    chat.say("kept");
    let mut full = chat.back_up(&["--keep=1d"], "full");
    for name in ["shard-00000.rows", "shard-00000.0.blobs", "MANIFEST.json"] {
        let last = chat.back_up(&["--keep=1d"], "incremental");
        let file = full.join(name);
        let mut bytes = fs::read(&file).expect("there");
        bytes[50] ^= 1;
        if name.ends_with("rows") { fs::write(file, bytes) } else { fs::remove_file(file) }.expect("damaged");
        assert_refused(
            &try_restore(&last, new.path()),
            1,
            &[&format!("{}", full.file_name().expect("named").display()), name],
        );
        assert_refused(&rig::throng(&["backup", "check", path(&last)]), 1, &[name]);
        full = chat.back_up(&["--keep=1d"], "full");
    }
    // A backup that was killed has no manifest.
    fs::remove_file(chat.back_up(&["--keep=1d"], "incremental").join("MANIFEST.json")).expect("removed");
    chat.say("added");
    chat.back_up(&["--keep=1d", "--without-files"], "incremental");
    chat.back_up(&["--keep=1d"], "incremental");
    assert!(try_restore(&chat.series(), new.path()).stdout.contains("2 files restored"));
}

#[test]
fn deleted_data_leaves_the_backups_and_nothing_that_is_needed_does() {
    let mut chat = Chat::start();
    let others = ["notes", "20000101T000000.000Z-00ff-full"].map(|name| chat.series().join(name));
    others.iter().for_each(|dir| fs::create_dir_all(dir).expect("created"));
    let age = || std::thread::sleep(Duration::from_millis(1_100));
    let [_, secret] = ["kept", "secret"].map(|word| chat.say(word));
    let traces =
        |chat: &Chat| ["text-secret", "file-secret"].map(|word| content(&chat.series()).contains(word));
    chat.back_up(&["--keep=1s"], "full");
    chat.delete(&secret);
    age();
    chat.back_up(&["--keep=1s"], "incremental");
    let full = chat.back_up(&["--keep=1s", "--full-every=1s"], "full");
    age();
    let second = chat.back_up(&["--keep=1d"], "incremental");
    assert_eq!(traces(&chat), [true; 2]);
    let third = chat.back_up(&["--keep=1s"], "incremental");
    assert_eq!(traces(&chat), [false; 2]);
    let [notes, foreign] = others;
    assert_eq!(entries(&chat.series()), [foreign, full, second, third, notes]);
    assert_eq!(chat.restored(&chat.series()).events(), chat.events());
}

#[test]
fn a_schedule_goes_on_after_a_failure_and_keeps_its_interval_after_a_restart() {
    let dir = tempfile::tempdir().expect("a directory");
    let [data, series, metrics, log] =
        ["data", "series", "backup.prom", "log"].map(|name| dir.path().join(name));
    let node = Node::start(&data, &["--shards=2"]);
    let schedule = |every| {
        let mut command = rig::program();
        let log = File::create(&log).expect("created");
        command.args(["backup", path(&series), "--without-token-key", "--keep=1d", "--every", every]);
        command.args(["--metrics-file", path(&metrics), "--data-dir", path(&data), "--ops", &node.ops()]);
        Process::start_logged(&mut command, log).expect("started")
    };
    let running = schedule("1s");
    rig::wait("the second backup", || content(&log).find("-incremental"));
    assert!(content(&metrics).contains("\nthrong_backup_timestamp_seconds "));
    let lock = File::open(series.join(".lock")).expect("there");
    let future = series.join("29990101T000000.000Z-00-full");
    fs::create_dir(&future).expect("created");
    rig::wait("a failure", || content(&log).find("from the future"));
    rig::wait("the lock", || lock.try_lock().ok());
    rig::wait("another failure", || content(&log).find("another backup is being written"));
    fs::remove_dir(future).and_then(|()| fs::remove_file(&metrics)).expect("removed");
    let has_none = || metrics.exists().then(|| content(&metrics).ends_with("_seconds 0\n"));
    assert!(rig::wait("a failure without an earlier success", has_none));
    lock.unlock().expect("unlocked");
    rig::wait("the next backup", || (has_none() == Some(false)).then_some(()));
    drop(running);
    let _running = schedule("1d");
    rig::wait("it waits for most of a day", || content(&log).find("next backup in 8"));
}

#[test]
fn neither_an_incomplete_backup_nor_a_wrong_clock_displaces_a_complete_one() {
    let mut chat = Chat::with_shards("1");
    let [blobs, aside, metrics] = ["media/0", "aside", "backup.prom"].map(|name| chat.dir.path().join(name));
    let series = chat.series();
    let inspect = |command| rig::throng(&["backup", command, path(&series)]);
    let flags = ["--keep=1s", "--full-every=1s", "--metrics-file", path(&metrics)];
    let age = || std::thread::sleep(Duration::from_millis(1_100));
    chat.say("precious");
    let complete = chat.back_up(&flags, "full");
    let success = content(&metrics);
    fs::rename(&blobs, &aside).expect("moved");
    for _ in 0..2 {
        age();
        let said = chat.operate(&[&["backup", path(&series), "--without-token-key"], &flags[..]].concat());
        assert_refused(&said, 1, &["lacks 1 of 1 files"]);
    }
    assert_eq!(content(&metrics), success.replace("\nthrong_backup_failed 0", "\nthrong_backup_failed 1"));
    assert_eq!(inspect("list").stdout.matches("1 files lost (INCOMPLETE)").count(), 2);
    assert_refused(&inspect("check"), 1, &["is incomplete"]);

    fs::rename(&aside, &blobs).expect("moved back");
    age();
    chat.back_up(&flags, "full");
    assert!(inspect("check").stdout.contains("1 shards, 2 accounts and 1 files are intact"));
    assert!(complete.exists() && content(&metrics).contains("\nthrong_backup_failed 0"));

    let clock = FakeClock::new().expect("compiled");
    clock.set_error(400 * 86_400).expect("set");
    let mut command = clock.install(rig::program());
    command.args(["backup", path(&series), "--without-token-key", "--keep=30d", "--ops", &chat.node.ops()]);
    assert_eq!(rig::run(command.arg("--data-dir").arg(chat.dir.path())).code, Some(0));
    assert!(complete.exists());
}

#[test]
fn backups_without_files_do_not_displace_one_that_has_them() {
    let chat = Chat::with_shards("1");
    let with_files = chat.back_up(&["--keep=1d"], "full");
    let later = [(); 3].map(|()| {
        std::thread::sleep(Duration::from_millis(1_100));
        chat.back_up(&["--keep=1s", "--full-every=1s", "--without-files"], "full")
    });
    assert_eq!(entries(&chat.series()), [&[with_files], &later[1..]].concat());
}

#[test]
fn a_damaged_backup_does_not_displace_an_intact_one() {
    let chat = Chat::with_shards("1");
    let [intact, damaged] = [(); 2].map(|()| {
        let made = chat.back_up(&["--keep=1d", "--full-every=1s"], "full");
        std::thread::sleep(Duration::from_millis(1_100));
        made
    });
    chat.back_up(&["--keep=1d"], "incremental");
    fs::remove_file(damaged.join("shard-00000.rows")).expect("removed");
    let list = rig::throng(&["backup", "list", path(&chat.series())]).stdout;
    assert_eq!(list.matches("UNUSABLE").count(), 2, "the incremental one needs it: {list}");
    chat.back_up(&["--keep=1s"], "full");
    assert!(intact.exists());
}

#[test]
fn an_emptied_node_with_the_same_cluster_id_is_reported_and_adds_no_backup() {
    let dir = tempfile::tempdir().expect("a directory");
    let [series, accounts] = ["series", "accounts.sqlite"].map(|name| dir.path().join(name));
    let flags = ["--shards=1", "--cluster-id", &"ab".repeat(16), "--accounts-file", path(&accounts)];
    let real = Node::start(&dir.path().join("real"), &flags);
    real.await_healthy("data");
    let data = dir.path().join("emptied");
    let emptied = Node::start(&data, &flags);
    (0..5).for_each(|_| emptied.send("alice", "bob", "its log becomes the longer one"));
    let back_up = |node: &Node| {
        node.operate(&["backup", path(&series), "--without-token-key", "--keep=1s", "--full-every=1s"])
    };
    assert_eq!(back_up(&real).code, Some(0));
    let before = entries(&series);
    assert_refused(&back_up(&emptied), 1, &["has lost its data"]);
    assert_eq!(entries(&series), before);
    emptied.await_headline("has lost its chats");
    emptied.kill();
    Node::start(&data, &[&flags[..], &["--adopt-database"]].concat()).await_healthy("data");
}

#[test]
fn a_damaged_file_does_not_keep_the_messages_from_being_restored() {
    let mut chat = Chat::with_shards("1");
    chat.say("precious");
    let backup = chat.back_up(&["--keep=1d"], "full");
    fs::write(backup.join("shard-00000.0.blobs"), "damaged").expect("written");
    let new = tempfile::tempdir().expect("a directory");
    assert_refused(&try_restore(&backup, new.path()), 1, &["is damaged", "--without-files"]);
    let said = rig::throng(&["restore", path(&backup), "--without-files", "--data-dir", path(new.path())]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    Node::start(new.path(), &[]).await_headline("the store has become empty");
}

#[test]
fn a_second_restore_to_the_same_directory_is_refused() {
    let chat = Chat::with_shards("1");
    let backup = chat.back_up(&["--keep=1d"], "full");
    let new = tempfile::tempdir().expect("a directory");
    let first = File::open(new.path()).expect("there");
    first.lock().expect("locked");
    let said = rig::throng(&["restore", path(&backup), "--data-dir", path(new.path())]);
    assert_refused(&said, 1, &["another restore is writing"]);
}

#[test]
fn a_backup_from_the_future_neither_prevents_new_ones_nor_is_taken_for_the_newest() {
    let mut chat = Chat::with_shards("1");
    let made = chat.back_up(&["--keep=1d"], "full");
    chat.say("newer");
    let series = chat.series();
    fs::rename(&made, path(&made).replace("series/2", "series/3")).expect("renamed");
    let said = chat.operate(&["backup", path(&series), "--without-token-key", "--keep=1d"]);
    assert_refused(&said, 1, &["from the future"]);
    assert_eq!(entries(&series).len(), 2);
    let new = tempfile::tempdir().expect("a directory");
    assert_refused(&try_restore(&series, new.path()), 1, &["has newer data", "name a folder"]);
}

#[test]
fn a_changed_byte_in_a_later_backup_or_in_the_store_keeps_the_intact_copy() {
    let mut chat = Chat::with_shards("1");
    let file = chat.upload("", &[7; 5_000]).json(201);
    chat.send(&file);
    let channel = entries(&chat.dir.path().join("media/0")).remove(0);
    let original = entries(&channel).remove(0).join("original");
    let aged_full = || {
        let made = chat.back_up(&["--keep=1d", "--full-every=1s"], "full");
        std::thread::sleep(Duration::from_millis(1_100));
        made
    };
    let run = |flags: &[&str]| {
        chat.operate(&[&["backup", path(&chat.series()), "--without-token-key"], flags].concat())
    };
    let intact = aged_full();

    let pack = aged_full().join("shard-00000.0.blobs");
    let mut bytes = fs::read(&pack).expect("there");
    bytes[100] ^= 1;
    fs::write(pack, bytes).expect("written");
    assert_refused(&run(&["--keep=1s"]), 1, &["no old ones are deleted", "checksum does not match"]);

    let full = ["--keep=1s", "--full-every=1s"];
    let id = file["id"].as_str().expect("an id");
    for (content, words) in
        [(&[8; 5_000][..], "has changed in the store"), (&[7; 4_000], "lacks 1 of 1 files")]
    {
        fs::write(&original, content).expect("written");
        let said = run(&full);
        assert_refused(&said, 1, &[words]);
        assert!((said.stdout + &said.stderr).contains(id));
        std::thread::sleep(Duration::from_millis(1_100));
    }

    fs::write(&original, [7; 5_000]).expect("repaired");
    chat.back_up(&full, "full");
    assert!(intact.exists(), "the newest backup that is old enough has the changed file");
    std::thread::sleep(Duration::from_millis(1_100));
    chat.back_up(&full, "full");
    assert!(!intact.exists());
}

#[test]
fn a_damaged_thumbnail_fails_a_full_backup() {
    let mut chat = Chat::with_shards("1");
    let photo = chat.upload("", &encoded(&halves(40, 30), image::ImageFormat::Png)).json(201);
    chat.send(&photo);
    chat.back_up(&["--keep=1d"], "full");
    let channel = entries(&chat.dir.path().join("media/0")).remove(0);
    for (content, words) in [("damaged", "has changed in the store"), ("", "lacks 1 of 1 files")] {
        fs::write(entries(&channel).remove(0).join("thumbnail"), content).expect("written");
        std::thread::sleep(Duration::from_millis(1_100));
        let said = chat.operate(&[
            "backup",
            path(&chat.series()),
            "--without-token-key",
            "--keep=1d",
            "--full-every=1s",
        ]);
        assert_refused(&said, 1, &[words]);
    }
}
