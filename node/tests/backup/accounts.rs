//! Accounts and logins in a restore, and their way from one database to another.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::json;

use super::people::{Person, request, with_password};
use super::{assert_done, secret};
use crate::rig::{self, Node, Said, serve, throng};
use crate::{assert_refused, path};

fn restore(dir: &Path, data: &str, flags: &[&str]) -> Said {
    let [backup, secret, data] = ["backup", "secret", data].map(|name| dir.join(name));
    throng(
        &[&["restore", path(&backup), "--secret", path(&secret), "--data-dir", path(&data)], flags].concat(),
    )
}

/// Returns `throng serve` with the accounts in PostgreSQL.
fn serve_on(url: &str, data: &Path) -> Command {
    let settings = data.with_extension("toml");
    fs::write(&settings, format!("[accounts]\ndatabase = \"{url}\"\n")).expect("written");
    let mut command = serve(data);
    command.arg("--config").arg(settings);
    command
}

#[test]
fn a_restore_ends_all_logins_and_tokens_unless_the_operator_keeps_them() {
    let dir = tempfile::tempdir().expect("a directory");
    let (dir, data) = (dir.path(), dir.path().join("data"));
    let node = Node::start(&data, &["--shards=2"]);
    let ann = Person::sign_up(&node, "ann");
    let mut admin = crate::channels::Person::connect(&node.websocket(), ann.token());
    let hooks = admin.open_group() + "/hooks";
    let hook = admin.must(
        "POST",
        &hooks,
        json!({"name": "Alerts", "password": crate::integrations::PASSWORD}),
    )["path"]
        .take();
    let said = node.operate(&["backup", path(&dir.join("backup")), "--secret", path(&secret(dir))]);
    assert_done(&said, &["2 accounts included"]);
    let of_backend = throng(&["token", "--user", "bot", "--data-dir", path(&data)]).stdout;
    node.kill();

    for (name, flags, status, posted) in [
        ("ended", &[][..], 401, 404),
        ("alerts", &["--keep-webhooks"], 401, 200),
        ("kept", &["--keep-logins"], 200, 200),
    ] {
        assert_done(&restore(dir, name, flags), &["2 accounts restored"]);
        let node = Node::start(&dir.join(name), &[]);
        let post = || {
            crate::http::ask(&node, "POST", hook.as_str().expect("a path"), "", Some(&json!({"text": "up"})))
                .0
        };
        assert_eq!(post(), posted, "{name}");
        for token in [ann.token(), of_backend.trim()] {
            assert_eq!(request(&node, "GET", "/v1/channels", token, None).0, status, "{name}");
            let session = rig::run(node.command("send", "ann", "ben").args(["--token", token, "hello"]));
            assert_eq!(session.code == Some(0), status == 200, "{name}: {}", session.stderr);
        }
        assert_eq!(ann.refresh(&node), status, "{name}");
        Person::log_in(&node, "ann").call(&node, "GET", "/v1/channels", None);
        assert_eq!(with_password(&node, "/v1/accounts", "ann").0, 409);
    }

    let said = restore(dir, "new", &["--accounts-file", path(&data.join("accounts.sqlite"))]);
    assert_refused(&said, 1, &["has accounts already"]);
    assert!(!dir.join("new").exists());
}

#[test]
fn a_node_does_not_start_if_it_would_leave_its_accounts_behind() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let url = "postgres://127.0.0.1:1/throng";
    let node = Node::start(&data, &["--shards=2"]);
    Person::sign_up(&node, "ann");
    let move_accounts = || throng(&["move-accounts", path(&data.join("accounts.sqlite")), "--to", url]);
    assert_refused(&move_accounts(), 1, &["is in use"]);
    node.kill();
    assert_refused(
        &rig::run(&mut serve_on(url, &data)),
        2,
        &["accounts.sqlite has accounts", "throng move-accounts"],
    );
    assert_refused(
        &rig::run(serve(&data).args(["--role=gateway", "--join=127.0.0.1:1"])),
        2,
        &["accounts.sqlite has accounts"],
    );
    assert_refused(&move_accounts(), 1, &["no accounts were moved"]);
    Person::log_in(&Node::start(&data, &[]), "ann");
}

#[test]
fn a_router_that_cannot_read_the_accounts_of_its_gateways_makes_no_backup_unless_asked_to() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(&dir.path().join("data"), &["--role=router,storage", "--shards=2"]);
    let backup = dir.path().join("backup");
    let back_up =
        |flags: &[&str]| node.operate(&[&["backup", "--without-token-key", path(&backup)], flags].concat());
    assert_refused(&back_up(&[]), 2, &["accounts.database", "--without-accounts"]);
    assert_done(&back_up(&["--without-accounts"]), &["accounts not included"]);
}

#[test]
#[ignore = "needs empty PostgreSQL databases in THRONG_TEST_MOVED and THRONG_TEST_RESTORED; `./x http` runs it"]
fn accounts_move_from_sqlite_and_are_restored_to_either_database_on_postgresql() {
    let [moved, restored] =
        ["THRONG_TEST_MOVED", "THRONG_TEST_RESTORED"].map(|name| std::env::var(name).expect(name));
    let dir = tempfile::tempdir().expect("a directory");
    let (dir, data) = (dir.path(), dir.path().join("data"));
    let start = |url: &str, data: &Path| Node::spawn(serve_on(url, data), data, &dir.join("scratch"));
    let node = Node::start(&data, &["--shards=2"]);
    let ann = Person::sign_up(&node, "ann");
    let settings = ann.call(&node, "PATCH", "/v1/me/settings", Some(json!({"app": {"name": "Zoë \"'"}})));
    node.kill();
    let said = throng(&["move-accounts", path(&data.join("accounts.sqlite")), "--to", &moved]);
    assert_done(&said, &["1 accounts moved"]);

    let node = start(&moved, &data);
    assert_eq!(ann.refresh(&node), 200, "logins move with their accounts");
    Person::sign_up(&node, "ben");
    let said = node.operate(&["backup", path(&dir.join("backup")), "--secret", path(&secret(dir))]);
    assert_done(&said, &["2 accounts included"]);
    node.kill();
    assert_refused(&restore(dir, "refused", &["--accounts", &moved]), 1, &["has accounts already"]);
    assert_done(&restore(dir, "embedded", &[]), &["2 accounts restored"]);
    assert_done(&restore(dir, "shared", &["--accounts", &restored]), &["2 accounts restored to PostgreSQL"]);
    for node in [Node::start(&dir.join("embedded"), &[]), start(&restored, &dir.join("shared"))] {
        assert_eq!(Person::log_in(&node, "ann").call(&node, "GET", "/v1/me/settings", None), settings);
        Person::log_in(&node, "ben");
        assert_eq!(ann.refresh(&node), 401);
    }
}
