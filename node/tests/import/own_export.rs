//! Throng's own export, imported into a new server.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use super::{assert_has, claim, import, refuse, start};
use crate::channels::Person;
use crate::integrations::{id_of, text};
use crate::path;
use crate::rig::{self, Node, throng};

pub(super) fn export(node: &Node, out: &Path) {
    node.settle();
    let said = throng(&["export", path(out), "--data-dir", path(&node.data), "--server", &node.websocket()]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
}

fn lines(file: &Path) -> Vec<Value> {
    fs::read_to_string(file)
        .expect("there")
        .lines()
        .map(|line| serde_json::from_str(line).expect("JSON"))
        .collect()
}

/// Returns the chats of an export with their messages, without the numbers and ids that differ between servers.
pub(super) fn chats(export: &Path) -> BTreeMap<String, Vec<Value>> {
    let chat = |channel: &Value| {
        let folder = export.join("channels").join(text(&channel["id"]));
        let members = lines(&folder.join("members.jsonl"));
        let events = lines(&folder.join("events.jsonl"));
        let name = |number: &Value| {
            members.iter().find(|it| it["member"] == *number).map_or(Value::Null, |it| it["name"].clone())
        };
        let time = |seq: &Value| seq.as_u64().map(|seq| events[seq as usize - 1]["ts"].clone());
        let message = |it: &Value| {
            let mut it = it.clone();
            it["sender"] = name(&it["sender"]);
            it["mentions"] = it["mentions"].as_array().into_iter().flatten().map(name).collect();
            ["thread", "reply_to"].into_iter().for_each(|field| it[field] = json!(time(&it[field])));
            ["id", "seq", "sender_id"].into_iter().for_each(|field| it[field] = Value::Null);
            for file in it["files"].as_array_mut().into_iter().flatten() {
                ["id", "path"].into_iter().for_each(|field| file[field] = Value::Null);
            }
            it
        };
        let is_kept =
            |it: &&Value| it["kind"] == "message" && (it["state"] != "erased" || it["replies"].is_u64());
        let people = BTreeMap::from_iter(
            members
                .iter()
                .map(|it| (it["name"].to_string(), json!([it["role"], it["present"], it["until"]]))),
        );
        (
            json!([channel["class"], channel["settings"], people]).to_string(),
            events.iter().filter(is_kept).map(message).collect(),
        )
    };
    let is_of_people = |(label, _): &(String, _)| !label.contains("throng");
    lines(&export.join("channels.jsonl")).iter().map(chat).filter(is_of_people).collect()
}

#[test]
fn an_export_has_the_same_messages_after_an_import_and_keeps_its_secrets() {
    let [old, new] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let node = start(old.path(), "[channels]\nconsent = false\n");
    let [mut ann, mut ben, cat, mut dan] =
        ["ann", "ben", "cat", "dan"].map(|name| Person::log_in(&node, name));
    let group = ann.must("POST", "/v1/channels", json!({"class": "group", "members": [ben.id, dan.id]}));
    let group = format!("/v1/channels/{}", text(&group["id"]));
    let messages = format!("{group}/messages");
    ann.must("PATCH", &group, json!({"name": "First name"}));
    ann.must("PATCH", &group, json!({"name": "Plans", "topic": "two\nlines", "add": "admin"}));
    let first = ann.must(
        "POST",
        &messages,
        json!({"text": "before Cat, @ben", "mentions": [2], "attributes": {"64": "AQI="}}),
    );
    let start_of_thread = ben.must("POST", &messages, json!({"text": "will be deleted"}));
    dan.must("POST", &messages, json!({"text": "reply", "thread": start_of_thread["seq"], "also_in_chat": true, "reply_to": first["seq"]}));
    ben.must("DELETE", &format!("{messages}/{}", start_of_thread["seq"]), Value::Null);
    let gone = ben.write(&group, "gone");
    ben.must("DELETE", &gone, Value::Null);
    let first = format!("{messages}/{}", first["seq"]);
    ann.must("PATCH", &first, json!({"text": "edited before Cat, @ben"}));
    for (method, emoji) in [("PUT", "%F0%9F%91%8D"), ("PUT", "%F0%9F%8E%89"), ("DELETE", "%F0%9F%91%8D")] {
        ben.must(method, &format!("{first}/reactions/{emoji}"), Value::Null);
    }
    ann.must("PUT", &first.replace("messages", "pins"), Value::Null);
    ann.must("PUT", &format!("{group}/bans/{}", dan.id), json!({}));
    ann.must("PATCH", &group, json!({"hide_history": true}));
    ann.must("PUT", &format!("{group}/members/{}", cat.id), Value::Null);
    ann.must("PATCH", &format!("{group}/members/{}", ben.id), json!({"role": "admin"}));
    ben.must("POST", &messages, json!({"data": "/wA=", "silent": true}));
    let photo = old.path().join("photo.png");
    image::RgbImage::new(40, 30).save(&photo).expect("written");
    let empty = old.path().join("empty.txt");
    fs::write(&empty, "").expect("written");
    let direct = ann.open(&ben);
    ben.write(&direct, "just us");
    let mut send = rig::program();
    send.args([
        "send",
        "--as=ann",
        "--token",
        &ann.token,
        "--in",
        id_of(&group),
        "--server",
        &node.websocket(),
        "--file",
        path(&photo),
        "--file",
        path(&empty),
    ]);
    let sent = rig::run(&mut send);
    assert_eq!(sent.code, Some(0), "{}", sent.stderr);
    assert_eq!(node.operate(&["user", "disable", "dan"]).code, Some(0));
    let [exported, again] = [&old, &new].map(|dir| dir.path().join("export"));
    export(&node, &exported);
    refuse(&node, &exported, &[], &["has this chat already"]);
    drop(node);

    let node = start(new.path(), "");
    let events = exported.join(format!("channels/{}/events.jsonl", id_of(&group)));
    let whole = fs::read_to_string(&events).expect("there");
    fs::write(&events, String::from_iter(whole.split_inclusive('\n').take(5))).expect("written");
    refuse(&node, &exported, &[], &["events.jsonl", "cut off"]);
    fs::write(&events, whole).expect("written");
    let file =
        fs::read_dir(events.with_file_name("files")).expect("there").flatten().next().expect("a file").path();
    let whole = fs::read(&file).expect("there");
    fs::write(&file, "other").expect("written");
    refuse(&node, &exported, &[], &["is cut off or damaged"]);
    fs::write(&file, whole).expect("written");
    assert_has(
        &import(&node, &exported, &[]),
        &["people 4 4 0", "messages 7 6 1", "files 2 2 0", "1, it was deleted"],
    );
    export(&node, &again);
    assert_eq!(chats(&again), chats(&exported));
    assert!(chats(&again).values().flatten().any(|message| message["files"][0]["placeholder"].is_string()));

    let [mut ann, mut cat] = ["ann", "cat"].map(|name| claim(&node, name));
    assert_eq!(cat.await_chat("Plans").0, group, "a group keeps its id");
    assert!(!cat.get(&format!("{group}/events?limit=200")).to_string().contains("before Cat"));
    let dan = &ann.get("/v1/users?name=dan")["users"][0];
    assert_eq!(dan["disabled"], true);
    assert!(ann.get(&format!("{group}/bans")).to_string().contains(text(&dan["id"])));
}
