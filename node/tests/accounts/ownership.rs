//! A database belongs to one cluster, and a process remembers which one it has used.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::servers::Postgres;
use super::{gateway_of, log_in, sign_up, start, wait_for_database};
use crate::rig::{self, Node, throng};
use crate::{assert_refused, path};

/// Returns `throng serve` for the directory `data`, with its accounts in this file.
fn serve_on(dir: &Path, file: &Path) -> Command {
    let mut command = rig::serve(&dir.join("data"));
    command.arg("--accounts-file").arg(file);
    command
}

fn spawn(mut command: Command, flags: &[&str], dir: &Path) -> Node {
    command.args(flags);
    Node::spawn(command, &dir.join("data"), &dir.join("scratch"))
}

/// Asserts that a process does not start, and that the last line of its log has these words.
#[track_caller]
fn assert_stops(command: &mut Command, words: &[&str]) {
    let mut said = rig::run(command);
    said.stderr = said.stderr.lines().last().unwrap_or_default().to_owned();
    assert_refused(&said, 2, words);
}

fn back_up(node: &Node, out: &Path) -> rig::Said {
    node.operate(&["backup", path(out), "--without-token-key", "--timeout=0"])
}

/// Starts a node with one account in `shared.sqlite`.
fn with_account(dir: &Path, name: &str) -> Node {
    let node = start(dir, &format!("file = {:?}", dir.join("shared.sqlite")));
    sign_up(&node.websocket(), name);
    node
}

#[test]
fn a_node_refuses_an_empty_database_and_that_of_another_cluster_unless_it_is_told_to_adopt_it() {
    let dirs = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let [dir, other_dir] = dirs.each_ref().map(|dir| dir.path());
    with_account(dir, "alice").kill();
    let other = with_account(other_dir, "mallory");
    let [own, foreign, new] =
        [dir.join("shared.sqlite"), other_dir.join("shared.sqlite"), dir.join("new.sqlite")];
    assert_stops(&mut serve_on(dir, &new), &["is new or empty", "accounts.database", "--adopt-database"]);
    assert_stops(&mut rig::serve(&dir.join("data")), &["is new or empty"]);
    assert!(!new.exists() && !dir.join("data/accounts.sqlite").exists());
    assert_stops(&mut serve_on(dir, &foreign), &["belongs to cluster"]);
    assert_eq!(log_in(&spawn(serve_on(dir, &own), &[], dir).websocket(), "alice"), 200);

    spawn(serve_on(dir, &foreign), &["--adopt-database"], dir).kill();
    assert_eq!(log_in(&spawn(serve_on(dir, &foreign), &[], dir).websocket(), "mallory"), 200);
    assert_stops(&mut serve_on(dir, &own), &["not the one that this node had before"]);

    // The other cluster notices that it has lost its database.
    wait_for_database(&other, false);
    assert_eq!(log_in(&other.websocket(), "mallory"), 503);
    assert_refused(&back_up(&other, &dir.join("backup")), 1, &["no backup was made", "belongs to cluster"]);
}

#[test]
fn a_new_gateway_accepts_only_the_database_that_its_cluster_has() {
    let dir = tempfile::tempdir().expect("a directory");
    let (dir, node) = (dir.path(), with_account(dir.path(), "alice"));
    assert_stops(gateway_of(&node, dir).arg("--accounts-file").arg(dir.join("typo.sqlite")), &["first node"]);
    let gateway = spawn(gateway_of(&node, dir), &["--accounts-file", path(&dir.join("shared.sqlite"))], dir);
    assert_eq!(log_in(&gateway.websocket(), "alice"), 200);
    gateway.kill();
    assert_stops(&mut gateway_of(&node, dir), &["had a database", "accounts.database"]);
}

#[test]
fn founding_nodes_wait_for_the_first_and_a_backup_needs_one_with_the_database() {
    let dir = tempfile::tempdir().expect("a directory");
    let start = rig::cluster_of_three(dir.path(), &format!("[accounts]\nfile = {:?}", dir.path().join("db")));
    let second = start(1);
    wait_for_database(&second, false);
    let _first = start(0);
    wait_for_database(&second, true);
    fs::write(dir.path().join("throng.toml"), "").expect("written");
    let third = start(2);
    let backup = dir.path().join("backup");
    let ops = format!("{},{}", third.ops(), second.ops());
    let said = throng(&[
        "backup",
        path(&backup),
        "--without-token-key",
        "--ops",
        &ops,
        "--data-dir",
        path(dir.path()),
    ]);
    assert_refused(&said, 1, &["no backup was made", "has a database"]);
}

#[test]
fn a_restored_node_needs_the_database_with_its_accounts() {
    let dirs = [(); 3].map(|()| tempfile::tempdir().expect("a directory"));
    let [old, restored, kept] = dirs.each_ref().map(|dir| dir.path());
    let backup = old.join("backup");
    let survivor = old.join("shared.sqlite");
    let filled = restored.join("db");
    assert_eq!(back_up(&with_account(old, "alice"), &backup).code, Some(0));
    for (dir, flags) in [(restored, &["--accounts-file", path(&filled)][..]), (kept, &["--without-accounts"])]
    {
        let data = dir.join("data");
        let said = throng(&[&["restore", path(&backup), "--data-dir", path(&data)], flags].concat());
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        assert_stops(&mut rig::serve(&data), &["is new or empty"]);
        assert_stops(&mut serve_on(dir, &survivor), &["belongs to cluster"]);
    }
    for node in [
        spawn(serve_on(restored, &filled), &[], restored),
        spawn(serve_on(kept, &survivor), &["--adopt-database"], kept),
    ] {
        assert_eq!(log_in(&node.websocket(), "alice"), 200);
    }
}

#[test]
#[ignore = "needs PostgreSQL; `./x http` runs it"]
fn a_wrong_database_that_is_down_at_the_start_is_refused_later_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let postgres = Postgres::create();
    let start_on =
        |name| start(dir.path(), &format!("database = \"postgres://postgres@{}/{name}\"", postgres.host()));
    postgres.sql("CREATE DATABASE chat");
    sign_up(&start_on("chat").websocket(), "alice");
    postgres.stop();
    let node = start_on("postgres");
    wait_for_database(&node, false);
    postgres.start();
    rig::wait("the log says why", || {
        fs::read_to_string(dir.path().join("scratch/log")).ok()?.find("is new or empty")
    });
    assert_eq!(log_in(&node.websocket(), "alice"), 503);
    assert_refused(
        &back_up(&node, &dir.path().join("backup")),
        1,
        &["no backup was made", "is new or empty"],
    );
    assert_eq!(postgres.sql("SELECT COUNT(*) FROM pg_tables WHERE schemaname = 'public'"), "0");
    node.kill();
    let (mut misspelled, file) = (rig::serve(&dir.path().join("data")), dir.path().join("misspelled.toml"));
    let settings = format!("[accounts]\ndatabase = \"postgres://postgres@{}/chta\"", postgres.host());
    fs::write(&file, settings).expect("written");
    assert_stops(misspelled.arg("--config").arg(&file), &["is missing", "chta"]);
    assert_eq!(log_in(&start_on("chat").websocket(), "alice"), 200);
}

/// Restores a backup of this node with its database: while it runs, and after its death.
fn adopt_only_after_its_death(node: Node, dir: &Path, database: [&str; 2]) {
    let [backup, data] = ["backup", "drill"].map(|name| dir.join(name));
    assert_eq!(back_up(&node, &backup).code, Some(0));
    let restore =
        [&["restore", path(&backup), "--adopt-database", "--data-dir", path(&data)][..], &database].concat();
    assert_refused(&throng(&restore), 1, &["still uses the database"]);
    assert_eq!(log_in(&node.websocket(), "alice"), 200);
    node.kill();
    let said = throng(&restore);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
}

#[test]
fn a_restore_does_not_take_the_file_of_a_cluster_that_runs() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("shared.sqlite");
    adopt_only_after_its_death(
        with_account(dir.path(), "alice"),
        dir.path(),
        ["--accounts-file", path(&file)],
    );
}

#[test]
#[ignore = "needs PostgreSQL; `./x http` runs it"]
fn a_restore_does_not_take_the_database_of_a_cluster_that_runs_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let postgres = Postgres::create();
    let url = format!("postgres://postgres@{}/postgres", postgres.host());
    let node = start(dir.path(), &format!("database = {url:?}"));
    sign_up(&node.websocket(), "alice");
    adopt_only_after_its_death(node, dir.path(), ["--accounts", &url]);
}
