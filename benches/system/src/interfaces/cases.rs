//! The interfaces, and how each is used.

use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};
use serde_json::json;
use throng_rig::file::{self, Folder};
use throng_rig::process::output_of;

use self::Job::{Same, Tenfold};
use super::cost::Cost;
use super::store::{PASSWORD, Store, credentials, text};

/// Repetitions of a request, and of something that takes some ten milliseconds. `/proc` counts in ticks of 10 ms.
const MANY: u32 = 300;
const FEW: u32 = 10;

pub(super) const EXPORT_ALL: &str = "export-all";

/// How much work the large store asks for.
#[derive(Clone, Copy)]
pub(super) enum Job {
    Same,
    Tenfold,
}

pub(super) struct Case {
    pub(super) name: &'static str,
    pub(super) job: Job,
    pub(super) measure: fn(&mut Store<'_>) -> Result<Cost>,
}

/// The cases that add events come last, so that the others see stores in the exact proportion.
pub(super) static CASES: [Case; 25] = [
    Case { name: "login", job: Same, measure: login },
    Case { name: "token", job: Same, measure: token },
    Case { name: "history", job: Same, measure: |store| page(store, "channel", "messages", "events") },
    Case { name: "members", job: Same, measure: |store| page(store, "group", "members", "members") },
    Case { name: "inbox", job: Same, measure: |store| list(store, "/v1/inbox", "channels") },
    Case { name: "search-all", job: Tenfold, measure: |store| list(store, "/v1/search?q=lunch", "hits") },
    Case { name: "search-one", job: Same, measure: search_one },
    Case { name: "export-person", job: Tenfold, measure: export_person },
    Case { name: "export-channel", job: Tenfold, measure: export_channel },
    Case { name: EXPORT_ALL, job: Tenfold, measure: export_all },
    Case { name: "backup-full", job: Tenfold, measure: backup_full },
    // It compares every row with the earlier backups, and so checks that those can still be restored. It saves only space.
    Case { name: "backup-unchanged", job: Tenfold, measure: backup_unchanged },
    Case { name: "verify", job: Tenfold, measure: verify },
    Case { name: "restore", job: Tenfold, measure: restore },
    Case { name: "plan", job: Same, measure: plan },
    Case { name: "rust-start", job: Same, measure: |store| sdk_start(store, rust) },
    Case { name: "rust-history", job: Same, measure: |store| sdk(store, rust, "history", "channel") },
    Case { name: "typescript-start", job: Same, measure: |store| sdk_start(store, typescript) },
    Case {
        name: "typescript-history",
        job: Same,
        measure: |store| sdk(store, typescript, "history", "channel"),
    },
    Case { name: "rust-send", job: Same, measure: |store| sdk(store, rust, "send", "direct") },
    Case { name: "typescript-send", job: Same, measure: |store| sdk(store, typescript, "send", "direct") },
    Case { name: "send-direct", job: Same, measure: |store| send(store, "direct") },
    Case { name: "send-group", job: Tenfold, measure: |store| send(store, "group") },
    Case { name: "edit", job: Same, measure: edit },
    // A start verifies the checksums of the whole search index before the first query uses it.
    Case { name: "start-after-kill", job: Tenfold, measure: start_after_kill },
];

/// Uses another account, because a login can end the oldest one.
fn login(store: &mut Store<'_>) -> Result<Cost> {
    store.repeat(FEW, |store| store.request("POST", "/v1/login", Some(&credentials("bob"))).map(drop))
}

fn token(store: &mut Store<'_>) -> Result<Cost> {
    let mut tokens = store.ask("POST", "/v1/login", Some(&credentials("bob")))?;
    store.repeat(MANY, |store| {
        tokens =
            store.ask("POST", "/v1/token", Some(&json!({ "refresh_token": tokens["refresh_token"] })))?;
        Ok(())
    })
}

fn page(store: &mut Store<'_>, chat: &str, part: &str, field: &str) -> Result<Cost> {
    let path = format!("/v1/channels/{}/{part}", store.id(chat)?);
    list(store, &path, field)
}

fn search_one(store: &mut Store<'_>) -> Result<Cost> {
    let path = format!("/v1/search?q=lunch&channel={}", store.id("direct")?);
    list(store, &path, "hits")
}

/// Reads an answer whose `field` is a list. That must not be empty.
fn list(store: &mut Store<'_>, path: &str, field: &str) -> Result<Cost> {
    ensure!(store.ask("GET", path, None)?[field][0].is_object(), "{path} has no {field}");
    store.repeat(MANY, |store| store.request("GET", path, None).map(drop))
}

fn send(store: &mut Store<'_>, chat: &str) -> Result<Cost> {
    let path = format!("/v1/channels/{}/messages", store.id(chat)?);
    let message = json!({ "text": "See you at six." });
    store.repeat(MANY, |store| store.request("POST", &path, Some(&message)).map(drop))
}

fn edit(store: &mut Store<'_>) -> Result<Cost> {
    let path = format!("/v1/channels/{}/messages", store.id("channel")?);
    let mut sent = Vec::new();
    for _ in 0..MANY {
        sent.push(store.ask("POST", &path, Some(&json!({ "text": "See you at six." })))?["seq"].take());
    }
    store.await_idle()?;
    let change = json!({ "text": "See you at seven." });
    store.repeat(MANY, |store| {
        let path = format!("{path}/{}", sent.pop().unwrap_or_default());
        store.request("PATCH", &path, Some(&change)).map(drop)
    })
}

/// The kill follows a series of messages at once, so the node finds them only in its log.
fn start_after_kill(store: &mut Store<'_>) -> Result<Cost> {
    send(store, "direct")?;
    store.kill_and_start()
}

fn export_person(store: &mut Store<'_>) -> Result<Cost> {
    store.repeat(1, |store| {
        let link = store.ask("POST", "/v1/me/export", Some(&json!({ "password": PASSWORD })))?;
        store.request("GET", text(&link["path"])?, None).map(drop)
    })
}

fn export_channel(store: &mut Store<'_>) -> Result<Cost> {
    let channel = format!("--channel={}", store.id("channel")?);
    store.repeat(FEW, |store| output_of(export(store, &Folder::new()?).arg(&channel)).map(drop))
}

fn export_all(store: &mut Store<'_>) -> Result<Cost> {
    let dir = Folder::new()?;
    let cost = store.run(1, &mut export(store, &dir))?;
    let written = file::entries(dir.join("channels"))?.len();
    ensure!(written >= store.chats() as usize, "only {written} of {} chats are exported", store.chats());
    Ok(cost)
}

fn export(store: &Store<'_>, dir: &Path) -> Command {
    let mut command = Command::new(&store.programs.throng);
    command
        .arg("export")
        .arg(dir)
        .args(["--server", &store.server.websocket(), "--data-dir"])
        .arg(&store.server.data);
    command
}

fn backup_full(store: &mut Store<'_>) -> Result<Cost> {
    let dir = Folder::new()?;
    store.run(1, &mut backup(store, &dir)?)
}

fn backup_unchanged(store: &mut Store<'_>) -> Result<Cost> {
    let dir = Folder::new()?;
    let mut command = backup(store, &dir)?;
    output_of(&mut command)?;
    store.await_idle()?;
    store.run(1, &mut command)
}

fn restore(store: &mut Store<'_>) -> Result<Cost> {
    let dir = Folder::new()?;
    output_of(&mut backup(store, &dir)?)?;
    store.await_idle()?;
    let mut command = Command::new(&store.programs.throng);
    command.arg("restore").arg(dir.join("series")).arg("--secret").arg(dir.join("secret"));
    store.run(1, command.arg("--data-dir").arg(dir.join("data")))
}

/// The command that adds an encrypted backup to `series` in a folder.
fn backup(store: &Store<'_>, dir: &Folder) -> Result<Command> {
    let secret = dir.write("secret", PASSWORD)?;
    let mut command =
        store.server.command(&store.programs.throng, &["backup", "--keep=30d", "--secret", &secret]);
    command.arg(dir.join("series"));
    Ok(command)
}

fn verify(store: &mut Store<'_>) -> Result<Cost> {
    store.run(1, &mut store.server.command(&store.programs.throng, &["verify"]))
}

fn plan(store: &mut Store<'_>) -> Result<Cost> {
    let mut command = Command::new(&store.programs.loadgen);
    let users = format!("--users={}M", 5 * store.scale);
    store.run(5 * FEW, command.args(["plan", &users, "--cores=16", "--memory=64GB", "--disk=16TB"]))
}

/// Returns the command of an SDK's program, which lacks the arguments.
type Sdk = fn(&Store<'_>) -> Command;

fn rust(store: &Store<'_>) -> Command {
    let mut command = Command::new(&store.programs.reads);
    command.arg("sdk");
    command
}

fn typescript(_: &Store<'_>) -> Command {
    let mut command = Command::new("node");
    command.arg("benches/system/sdk.mjs");
    command
}

/// A new process without a store connects, and reads the first screen of the inbox.
fn sdk_start(store: &mut Store<'_>, sdk: Sdk) -> Result<Cost> {
    store.run(FEW, &mut sdk_command(store, sdk, ["inbox", "direct"], 1)?)
}

/// One process repeats an action, so each repetition has a share of its start.
fn sdk(store: &mut Store<'_>, sdk: Sdk, action: &str, chat: &str) -> Result<Cost> {
    Ok(store.run(1, &mut sdk_command(store, sdk, [action, chat], MANY)?)?.each(MANY))
}

fn sdk_command(store: &Store<'_>, sdk: Sdk, [action, chat]: [&str; 2], times: u32) -> Result<Command> {
    let mut command = sdk(store);
    command.args([action, &store.url(), &store.token, store.id(chat)?, &times.to_string()]);
    Ok(command)
}
