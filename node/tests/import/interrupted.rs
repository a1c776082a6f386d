//! Imports that are interrupted, and the chats that they leave unfinished.

use std::path::Path;

use serde_json::{Value, json};
use throng_ops::client::Connection;
use throng_rig::process::Process;
use throng_wire::event::Membership;
use throng_wire::frame::{ChannelClass, Import, PastEvent};
use throng_wire::{Attributes, ChannelId, EventKind, MemberNo, Seq, ServerTs, UserId};

use super::own_export::{chats, export};
use super::{Export, assert_has, claim, import, refuse, said, start, ts, with};
use crate::path;
use crate::rig::{self, Node, PATIENCE, wait};

#[test]
fn no_one_writes_in_a_chat_until_its_import_has_finished() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    import(&node, &Export::of_slack(json!([])).zip(dir.path()), &[]);
    let [mut ann, ben] = ["ann", "ben"].map(|name| claim(&node, name));
    let users = [&ann, &ben].map(|person| person.id.parse::<UserId>().expect("an id"));
    let event = |kind, sender, body| PastEvent {
        kind,
        sender: MemberNo(sender),
        ts: ServerTs(1),
        attributes: Attributes::NONE,
        body,
    };
    let joined = |member: u32| {
        event(
            EventKind::JOINED,
            member,
            Membership { user: users[member as usize - 1], member: MemberNo(member) }.encode(),
        )
    };
    let channel = ChannelId::direct(users[0], users[1]);
    let events = vec![joined(1), joined(2), event(EventKind::MESSAGE, 2, "half of it".into())];
    let batch = Import { channel, class: ChannelClass::Direct, plan: 1, after: Seq(0), events }.encode();
    let append = |token: Option<&str>| {
        Connection::new(node.ready.ops, token, PATIENCE)
            .expect("on loopback")
            .post("/import/events/0/3/1", &mut &batch[..])
    };
    // The node may close the connection while the body is still being written, and its answer is then lost.
    wait("the refusal", || {
        let error = append(None).expect_err("it needs the token");
        matches!(error, throng_ops::Error::Unauthorized(_)).then_some(())
    });
    for _ in 0..2 {
        let state = wait("the shard answers", || append(Some(&node.token())).ok());
        assert_eq!(
            serde_json::from_slice::<Value>(&state).expect("JSON")["head"],
            3,
            "a repeated request appends nothing"
        );
    }
    let direct = format!("/v1/channels/{channel}");
    assert_eq!(ann.status("POST", &format!("{direct}/messages"), json!({"text": "too early"})), 404);
    let opened = ann.ask_once("POST", "/v1/channels", &[], Some(&json!({"class": "direct", "peer": ben.id})));
    assert_eq!(opened.0, 429, "{}", opened.1);
    node.settle();
    assert!(!ann.get("/v1/inbox").to_string().contains(&channel.to_string()));

    let other =
        Export::of_slack(json!([])).with_json("dms.json", json!([{"id": "D1", "members": ["U1", "U2"]}]));
    let other = other.with_json("D1/2016-01-14.json", json!([said("U1", 0, "other")])).zip(dir.path());
    refuse(&node, &other, &["--since=2000-01-01"], &["--skip-existing"]);
    import(&node, &other, &["--skip-existing"]);
    assert_eq!(ann.await_chat(&ben.id).1["unread"], 0);
    ann.write(&direct, "in time");
    assert_eq!(ann.transcript(&direct), ["ben: half of it", "ann: in time"]);
}

/// An export with threads, reactions and files in eight chats.
fn large(dir: &Path, messages: u64) -> std::path::PathBuf {
    let channels = Vec::from_iter((0..8).map(
        |chat| json!({"id": format!("C{chat}"), "name": format!("chat{chat}"), "members": ["U1", "U2"]}),
    ));
    let mut export = Export::of_slack(json!([]))
        .with_json("channels.json", json!(channels))
        .with("__uploads/F1/menu.txt", "soup");
    let message = |number: u64| {
        let more = match number % 50 {
            1 => json!({"thread_ts": ts(0), "reactions": [{"name": "tada", "users": ["U1", "U2"]}]}),
            2 => json!({"files": [{"id": "F1", "name": "menu.txt"}], "edited": {}}),
            _ => json!({}),
        };
        with(said(["U1", "U2"][number as usize % 2], number, &format!("message {number}")), more)
    };
    for chat in 0..8 {
        export = export
            .with_json(&format!("chat{chat}/2016-01-14.json"), (0..messages / 8).map(message).collect());
    }
    export.zip(dir)
}

/// Kills the command, or the node that leads most shards, each time that some more files have arrived.
fn import_with_kills(kills: u64) {
    let [calm, rough] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let archive = large(calm.path(), 800 * kills);
    let node = start(calm.path(), "");
    import(&node, &archive, &[]);
    export(&node, &calm.path().join("export"));
    drop(node);

    let media = rough.path().join("media");
    let start = rig::cluster_of_three(
        rough.path(),
        &format!("[accounts]\nfile = {:?}\n", rough.path().join("accounts.db")),
    );
    let mut nodes = rig::settled(Vec::from_iter((0..3).map(&start)));
    let token = std::fs::read_to_string(rough.path().join("keys/ops.token")).expect("a token");
    let command = |node: &Node| {
        let mut command = rig::program();
        command.args(["import", path(&archive), "--ops", &node.ops()]).env("THRONG_OPS_TOKEN", token.trim());
        command
    };
    let files = || {
        std::fs::read_dir(media.join("0"))
            .into_iter()
            .flatten()
            .flatten()
            .flat_map(|chat| chat.path().read_dir())
            .flatten()
            .count() as u64
    };
    let leads =
        |node: &Node| rig::status(&node.ops()).and_then(|status| status["router"]["serving"].as_u64());
    for kill in 1..=kills {
        let leader = (0..3).max_by_key(|node| leads(&nodes[*node])).expect("three nodes");
        let mut running = Process::start_quiet(&mut command(&nodes[(leader + 1) % 3])).expect("it starts");
        let mut await_files = |count| {
            wait("more files are imported", || (files() >= count || !running.is_running()).then_some(()))
        };
        await_files(14 * kill - 10);
        nodes.remove(leader).kill();
        nodes.insert(leader, start(leader));
        await_files(14 * kill - 5);
        running.kill();
    }
    nodes[0].settle();
    let finished = rig::run(&mut command(&nodes[0]));
    assert_eq!(finished.code, Some(0), "{}", finished.stderr);
    assert_has(&rig::run(&mut command(&nodes[1])).stdout, &["chats written: 0; imported before: 8"]);
    let out = rough.path().join("export");
    nodes[0].settle();
    let exported = rig::throng(&[
        "export",
        path(&out),
        "--data-dir",
        path(rough.path()),
        "--server",
        &nodes[0].websocket(),
    ]);
    assert_eq!(exported.code, Some(0), "{}", exported.stderr);
    let expected = chats(&calm.path().join("export"));
    assert_eq!(expected.values().map(Vec::len).sum::<usize>() as u64, 800 * kills);
    assert!(chats(&out) == expected);
}

#[test]
fn an_import_goes_on_after_the_command_and_a_leader_were_killed() {
    import_with_kills(1);
}

#[test]
#[ignore = "takes minutes; `./x night` runs it"]
fn an_import_goes_on_after_ten_such_kills_at_night() {
    import_with_kills(10);
}
