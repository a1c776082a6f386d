//! Real servers that fail, change their roles, or sit behind a pooler.

use std::fs;

use serde_json::{Value, json};

use super::servers::{Bouncer, Postgres};
use super::{ask, log_in, sign_up, start, token, wait_for_database, wait_for_headline};
use crate::rig;

fn database(hosts: &str) -> String {
    format!("database = \"postgres://postgres@{hosts}/postgres\"")
}

#[test]
#[ignore = "needs PostgreSQL; `./x http` runs it"]
fn logins_follow_the_primary_through_a_switchover_and_an_outage_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let old = Postgres::create();
    let new = old.standby();
    let node = start(dir.path(), &database(&format!("{},{}", new.host(), old.host())));
    let server = node.websocket();
    sign_up(&server, "alice");
    let logins = |server: &Postgres| server.sql("SELECT COUNT(*) FROM logins");
    let written = old.sql("SELECT pg_current_wal_lsn()");
    let has_all = format!("SELECT pg_last_wal_replay_lsn() >= '{written}'");
    rig::wait("the standby has the account", || (new.sql(&has_all) == "t").then_some(()));

    // The old primary keeps its connections, but only reads.
    old.sql("ALTER SYSTEM SET default_transaction_read_only = on");
    old.sql("SELECT pg_reload_conf()");
    assert!(wait_for_headline(&node).contains("writes"));
    assert_eq!(new.sql("SELECT pg_promote()"), "t");
    wait_for_database(&node, true);
    assert_eq!(log_in(&server, "alice"), 200);
    assert_eq!([&old, &new].map(logins), ["1", "2"]);

    old.stop();
    new.stop();
    wait_for_database(&node, false);
    assert_eq!(log_in(&server, "alice"), 503);
    new.start();
    wait_for_database(&node, true);
    assert_eq!(log_in(&server, "alice"), 200);
}

#[test]
#[ignore = "needs PostgreSQL; `./x http` runs it"]
fn commits_that_hang_count_as_an_outage_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let postgres = Postgres::create();
    let node = start(dir.path(), &database(&postgres.host()));
    let server = node.websocket();
    sign_up(&server, "alice");
    let require_standby = |name: &str| {
        postgres.sql(&format!("ALTER SYSTEM SET synchronous_standby_names = '{name}'"));
        postgres.sql("SELECT pg_reload_conf()");
    };
    require_standby("gone");
    rig::wait("a login hangs", || (log_in(&server, "alice") == 503).then_some(()));
    assert!(wait_for_headline(&node).contains("standby"));
    require_standby("");
    wait_for_database(&node, true);
    assert_eq!(log_in(&server, "alice"), 200);
}

#[test]
#[ignore = "needs PostgreSQL and PgBouncer; `./x http` runs it"]
fn everyone_gets_their_own_answers_through_pgbouncer_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let postgres = Postgres::create();
    let bouncer = Bouncer::start(&postgres);
    let node = start(dir.path(), &database(&bouncer.host()));
    let server = &node.websocket();
    std::thread::scope(|scope| {
        for name in ["alice", "bob", "carol", "dave", "erin", "frank"] {
            scope.spawn(move || {
                let login = sign_up(server, name);
                for round in 0..10 {
                    let me = ask(server, "GET /v1/me", token(&login), &Value::Null);
                    assert_eq!(me, (200, login["profile"].clone()));
                    let change = json!({ "app": { name: round } });
                    let (status, stored) = ask(server, "PATCH /v1/me/settings", token(&login), &change);
                    assert_eq!((status, &stored["app"]), (200, &change["app"]));
                }
            });
        }
    });
    let left = "SELECT COUNT(*) FROM pg_locks WHERE locktype = 'advisory'";
    assert_eq!(postgres.sql(left), "0", "a lock would stop the next node");
}

#[test]
#[ignore = "needs PostgreSQL; `./x http` runs it"]
fn a_node_starts_on_the_tables_of_a_newer_release_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let postgres = Postgres::create();
    let node = start(dir.path(), &database(&postgres.host()));
    sign_up(&node.websocket(), "alice");
    postgres.sql("ALTER TABLE accounts ADD COLUMN mood TEXT NOT NULL DEFAULT ''");
    postgres.sql("INSERT INTO _sqlx_migrations VALUES (1000, 'moods', now(), true, '\\x00', 1)");
    assert_eq!(log_in(&node.websocket(), "alice"), 200);
    node.kill();
    let node = start(dir.path(), &database(&postgres.host()));
    assert_eq!(log_in(&node.websocket(), "alice"), 200);
    sign_up(&node.websocket(), "bob");
}

#[test]
#[ignore = "needs PostgreSQL; `./x http` runs it"]
fn a_node_keeps_to_its_connections_and_reads_a_new_password_from_its_file_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let postgres = Postgres::create();
    postgres.sql("CREATE ROLE chat LOGIN PASSWORD 'p@ss/1' CONNECTION LIMIT 2");
    postgres.sql("CREATE DATABASE chat OWNER chat");
    let file = dir.path().join("password");
    fs::write(&file, "p@ss/1\n").expect("written");
    let url = format!("postgres://chat@{}/chat", postgres.host());
    let node = start(dir.path(), &format!("database = {url:?}\npassword_file = {file:?}\nconnections = 2"));
    let server = node.websocket();
    let login = sign_up(&server, "alice");
    let use_account = || {
        for _ in 0..10 {
            assert_eq!(ask(&server, "GET /v1/me", token(&login), &Value::Null).0, 200);
        }
    };
    std::thread::scope(|scope| (0..6).for_each(|_| drop(scope.spawn(use_account))));

    postgres.sql("ALTER ROLE chat PASSWORD 'second'");
    postgres.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'chat'");
    wait_for_database(&node, false);
    fs::write(&file, "second").expect("written");
    wait_for_database(&node, true);
    assert_eq!(log_in(&server, "alice"), 200);
}

#[test]
#[ignore = "needs PostgreSQL; `./x http` runs it"]
fn operators_manage_accounts_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let postgres = Postgres::create();
    super::commands::manage(&start(dir.path(), &database(&postgres.host())));
}

#[test]
#[ignore = "needs PostgreSQL; `./x http` runs it"]
fn a_policy_that_hides_rows_is_an_outage_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let postgres = Postgres::create();
    postgres.sql("CREATE ROLE chat LOGIN PASSWORD 'secret'; GRANT ALL ON SCHEMA public TO chat");
    let node =
        start(dir.path(), &format!("database = 'postgres://chat:secret@{}/postgres'", postgres.host()));
    sign_up(&node.websocket(), "alice");
    postgres.sql("ALTER TABLE accounts ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");
    node.await_headline("row-level security");
    let backup = dir.path().join("backup");
    assert_eq!(
        node.operate(&["backup", crate::path(&backup), "--without-token-key", "--timeout=1"]).code,
        Some(1)
    );
}
