//! Mattermost's bulk export, with the traps of real ones.

use std::fs;

use serde_json::{Value, json};

use super::{Export, assert_has, claim, import, start, with};
use crate::integrations::text;

fn lines(records: &[(&str, Value)]) -> String {
    records.iter().map(|(kind, record)| format!("{}\r\n", json!({"type": kind, *kind: record}))).collect()
}

fn two_teams() -> Export {
    let user = |name: &str, team: &str, role: &str| {
        let teams = json!([{"name": team, "channels": [{"name": "town", "roles": role}]}]);
        (
            "user",
            json!({"username": name, "email": format!("{name}@example.org"), "roles": "system_user", "teams": teams}),
        )
    };
    let channel =
        |team| ("channel", json!({"team": team, "name": "town", "display_name": "Town", "type": "O"}));
    let words = |user: &str, at: u64, message: &str| json!({"user": user, "create_at": 1_553_000_000_000 + at, "message": message, "replies": null});
    let post = |it, more| ("post", with(with(it, json!({"team": "red", "channel": "town"})), more));
    let direct = |it, members| ("direct_post", with(it, json!({"channel_members": members})));
    let replies = json!([words("ben", 29, "a reply with a slow clock")]);
    let reactions =
        json!([{"user": "ben", "emoji_name": "+1_dark_skin_tone", "create_at": 1_553_000_000_099_u64}]);
    let hook = json!({"from_webhook": "true", "override_username": "alerts", "attachments": [{"title": "Disk full"}]});
    let files = json!([{"path": "2021/menu.txt"}, {"path": "../secret"}, {"path": "link"}]);
    let records = [
        ("version", json!(1)),
        ("team", json!({"name": "red", "display_name": "Red", "allow_open_invite": false})),
        ("team", json!({"name": "blue", "display_name": "Blue", "allow_open_invite": true})),
        channel("red"),
        channel("blue"),
        user("ann", "red", "channel_user"),
        user("ben", "red", "channel_admin channel_user"),
        user("cat", "blue", "channel_user"),
        post(
            words("ann", 30, "*second* @Ben :smile: `:x:` ann@ben"),
            json!({"replies": replies, "reactions": reactions, "is_pinned": true}),
        ),
        post(words("ben", 20, "\0first\0"), json!({"attachments": files})),
        post(words("ben", 10, "ben joined the channel."), json!({})),
        post(words("ann", 40, ""), json!({"props": hook})),
        ("direct_channel", json!({"members": ["ann", "ben", "cat"]})),
        ("direct_channel", json!({"members": ["cat", "ann", "ben"]})),
        direct(words("cat", 50, "the three of us"), json!(["ben", "cat", "ann"])),
        direct(words("ann", 60, "a note"), json!(["ann", "ann"])),
        ("emoji", json!({"name": "tick"})),
    ];
    Export::default()
        .with("import.jsonl", format!("\u{feff}{}", lines(&records)))
        .with("data/2021/menu.txt", "soup")
}

#[test]
fn posts_are_sorted_and_teams_stay_apart() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let folder = two_teams().with("secret", "not for chats").unpack(dir.path());
    std::os::unix::fs::symlink(folder.join("secret"), folder.join("data/link")).expect("linked");
    fs::rename(folder.join("import.jsonl"), folder.join("IMPORT.JSONL")).expect("renamed");
    let output = import(&node, &folder.join("IMPORT.JSONL"), &[]);
    assert_has(
        &output,
        &["Mattermost", "chats 4 4 0", "messages 6 6 0", "memberships 1 1 0", "files 3 1 2", "others 1 0 1"],
    );

    let [mut ann, mut ben, mut cat] = ["ann", "ben", "cat"].map(|name| claim(&node, name));
    let (town, _) = ann.await_chat("Red / Town");
    let expected = [
        "ben: first\n📎 secret\n📎 link",
        "ann: *second* @ben 😄 `:x:` ann@ben",
        "ben: a reply with a slow clock",
        "alerts: > **Disk full**",
    ];
    assert_eq!(ann.transcript(&town), expected);
    let messages = ann.messages(&town);
    assert_eq!(
        [&messages[2]["thread"], &messages[1]["reactions"][0]["emoji"]],
        [&messages[1]["seq"], &json!("👍🏿")]
    );
    let file = &messages[0]["files"][0];
    assert_eq!([&file["name"], &file["size"]], [&json!("menu.txt"), &json!(4)]);
    let stored = node.data.join("media/0").join(crate::integrations::id_of(&town)).join(text(&file["id"]));
    let mut contents =
        fs::read_dir(stored).expect("a blob").filter_map(|entry| fs::read(entry.ok()?.path()).ok());
    assert!(contents.any(|bytes| bytes == b"soup"));
    assert_eq!(
        cat.status("PUT", &format!("{town}/members/me"), Value::Null),
        404,
        "the other team's channel is private"
    );
    assert_eq!(cat.await_chat("Blue / Town").1["class"], "open");
    assert_eq!(ann.status("DELETE", &town, Value::Null), 403);
    ben.must("PATCH", &format!("{town}/members/{}", ann.id), json!({"role": "owner"}));
    let (three, _) = cat.await_chat("ann, ben, cat");
    assert_eq!(cat.get(&three)["settings"]["hide_history"], true);
    assert_eq!(cat.transcript(&three), ["cat: the three of us"]);
    let (notes, _) = ann.await_chat(&ann.id.clone());
    assert_eq!(ann.transcript(&notes), ["ann: a note"]);
    assert_has(&import(&node, &two_teams().zip(dir.path()), &[]), &["chats written: 0; imported before: 4"]);
}

#[test]
fn the_gaps_of_an_old_server_do_not_stop_its_import() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let user = |name: &str, more| {
        let teams = json!([{"name": "red", "channels": [{"name": "old"}]}]);
        (
            "user",
            with(json!({"username": name, "email": format!("{name}@example.org"), "teams": teams}), more),
        )
    };
    let words = |user: &str, message: &str| json!({"user": user, "create_at": 1_553_000_000_000_u64, "message": message});
    let post = |channel: &str, it| ("post", with(it, json!({"team": "red", "channel": channel})));
    let direct = |it, members| ("direct_post", with(it, json!({"channel_members": members})));
    let folder = "2021/abcdefghijklmnopqrstuvwxyz";
    let files = json!([{"path": format!("{folder}/menü.txt")}, {"path": "2021/lost.txt"}]);
    let records = [
        ("version", json!(1)),
        ("channel", json!({"team": "red", "name": "old", "type": "P", "deleted_at": 1})),
        user("playbooks", json!({"email": "playbooks@localhost"})),
        user("gus", json!({"roles": "system_guest"})),
        user("ann", json!({})),
        user("dan", json!({"delete_at": 1})),
        post("old", with(words("ann", "the menu"), json!({"attachments": files}))),
        post("unknown", words("ann", "of a channel that was not exported")),
        direct(words("dan", "from a former colleague"), json!(["ann", "ann"])),
        direct(words("ann", "to someone"), json!([])),
        direct(words("gus", "to someone else"), json!([])),
    ];
    let export = Export::default()
        .with("import.jsonl", lines(&records))
        .with(&format!("data/{folder}/men├╝.txt"), "soup");
    assert_has(
        &import(&node, &export.zip(dir.path()), &[]),
        &[
            "messages 5 2 3",
            "files 2 1 1",
            "2, the export does not say who was in",
            "1, the export has posts, but not",
        ],
    );
    let [mut ann, mut gus] = ["ann", "gus"].map(|name| claim(&node, name));
    assert_eq!(gus.get("/v1/me")["guest"], true);
    let (old, _) = ann.await_chat("old");
    let described = ann.get(&old);
    assert_eq!([&described["role"], &described["settings"]["archived"]], [&json!("owner"), &json!(true)]);
    assert_eq!(ann.messages(&old)[0]["files"][0]["name"], "menü.txt");
    let dan = ann.get("/v1/users?name=dan")["users"][0]["id"].clone();
    let (direct, _) = ann.await_chat(text(&dan));
    assert_eq!(ann.transcript(&direct), ["dan: from a former colleague"]);
}
