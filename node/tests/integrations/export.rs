//! `throng export`.

use std::fs;

use serde_json::{Value, json};

use super::{id_of, minted, text};
use crate::channels::Person;
use crate::path;
use crate::rig::{self, contents, throng, wait};
use crate::search::start;

#[test]
fn an_export_equals_the_history_and_continues_after_a_torn_line() {
    let dir = tempfile::tempdir().expect("a directory");
    let [data, out, file] = ["data", "out", "menu"].map(|it| dir.path().join(it));
    let (node, mut alice) = start(dir.path(), "");
    let direct = alice.open(&Person::log_in(&node, "bob"));
    let sent = Vec::from_iter((0..210).map(|number| alice.write(&direct, &format!("line\n{number}"))));
    alice.must("DELETE", &sent[7], Value::Null);
    fs::write(&file, "abc").expect("written");
    assert_eq!(rig::run(node.command("send", "alice", "bob").arg("--file").arg(file)).code, Some(0));
    let closed = alice.open_group();
    alice.must("DELETE", &closed, Value::Null);
    minted(&node.websocket(), &data, &["--user=eve", "--tenant=7"]).open_group();

    let export = |tenant| {
        throng(&["export", path(&out), tenant, "--data-dir", path(&data), "--server", &node.websocket()])
    };
    let said = export("--tenant=0");
    assert!(said.stdout.contains("channels: 2;"), "{}{}", said.stdout, said.stderr);
    let events = out.join(format!("channels/{}/events.jsonl", id_of(&direct)));
    let complete = contents(&out);
    let written = fs::read_to_string(&events).expect("there");
    let lines =
        Vec::from_iter(written.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON")));
    assert_eq!(json!(lines[..200]), alice.get(&format!("{direct}/events?after=0&limit=200"))["events"]);
    assert!(lines.iter().map(|line| line["seq"].as_u64()).eq((1..=214).map(Some)));
    let file = &lines[213]["files"][0];
    assert_eq!(file["sha256"], "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"); // FIPS 180-2, B.1
    assert_eq!(fs::read(out.join(text(&file["path"]))).expect("there"), b"abc");

    assert!(export("--tenant=0").stderr.contains("complete export already"));
    fs::remove_file(out.join("COMPLETE")).expect("removed");
    fs::write(events.with_added_extension("part"), &written[..written.len() / 2]).expect("written");
    fs::remove_file(&events).expect("removed");
    alice.write(&direct, "after the export began");
    assert!(export("--tenant=7").stderr.contains("another tenant"));
    assert_eq!(export("--tenant=0").code, Some(0));
    assert!(contents(&out) == complete);
}

#[test]
fn an_export_is_incomplete_until_its_lost_files_are_back_or_accepted() {
    let dir = tempfile::tempdir().expect("a directory");
    let [data, out, file, aside] = ["data", "out", "menu", "aside"].map(|it| dir.path().join(it));
    let (node, mut alice) = start(dir.path(), "");
    let direct = alice.open(&Person::log_in(&node, "bob"));
    fs::write(&file, "abc").expect("written");
    let [returning, lost] = [(); 2].map(|()| {
        assert_eq!(rig::run(node.command("send", "alice", "bob").arg("--file").arg(&file)).code, Some(0));
        let page = alice.get(&format!("{direct}/events?limit=1"));
        data.join("media/0").join(id_of(&direct)).join(text(&page["events"][0]["files"][0]["id"]))
    });
    fs::rename(&returning, &aside).expect("moved");
    fs::remove_dir_all(lost).expect("removed");
    let server = node.websocket();
    let export = |flags: &[&str]| {
        let words = ["export", path(&out), "--channel", id_of(&direct), "--data-dir", path(&data)];
        throng(&[&words[..], &["--server", &server], flags].concat())
    };

    for flags in [&[][..], &["--accept-lost-files=1"]] {
        let said = export(flags);
        assert!(said.code == Some(1) && said.stderr.contains("--accept-lost-files 2"), "{}", said.stderr);
        assert!(!out.join("COMPLETE").exists());
    }
    fs::rename(aside, returning).expect("moved");
    assert_eq!(export(&["--accept-lost-files=1"]).code, Some(0));
    let written =
        fs::read_to_string(out.join(format!("channels/{}/events.jsonl", id_of(&direct)))).expect("there");
    assert_eq!(
        ["\"sha256\"", "\"missing\""].map(|field| written.matches(field).count()),
        [1, 1],
        "{written}"
    );
}

#[test]
fn short_chats_share_requests_and_an_export_continues_with_files_that_lack_their_names() {
    const CHATS: usize = 40;
    let dir = tempfile::tempdir().expect("a directory");
    let [data, out] = ["data", "out"].map(|it| dir.path().join(it));
    let (node, mut alice) = start(dir.path(), "");
    let bob = Person::log_in(&node, "bob");
    let groups = [(); CHATS].map(|()| alice.open_group());
    let group = &groups[0];
    alice.must("PATCH", group, json!({ "name": "Harbour" }));
    for method in ["PUT", "DELETE"] {
        alice.must(method, &format!("{group}/members/{}", bob.id), Value::Null);
    }
    for text in ["first", "second"] {
        alice.write(&groups[1], text);
    }
    let export = || throng(&["export", path(&out), "--data-dir", path(&data), "--server", &node.websocket()]);
    let said = export();
    assert_eq!(said.code, Some(0), "{}", said.stderr);

    let lines = |name: &str| {
        let written = fs::read_to_string(out.join(name)).expect("there");
        Vec::from_iter(written.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON")))
    };
    let listed = lines("channels.jsonl");
    for group in &groups {
        let it = alice.get(group);
        let line = json!({ "id": it["id"], "class": "open", "head": it["head"], "settings": it["settings"] });
        assert!(listed.contains(&line), "{line}");
    }
    let members = lines(&format!("channels/{}/members.jsonl", id_of(group)));
    let members = Vec::from_iter(members.iter().map(|it| [&it["user"], &it["name"], &it["present"]]));
    assert_eq!(json!(members), json!([[alice.id, "alice", true], [bob.id, "bob", false]]));

    minted(&node.websocket(), &data, &["--service=later", "--tenant=0"]).get("/v1/users?ids=");
    let log = wait("the request after the export is in the log", || {
        fs::read_to_string(data.join("audit-service.log")).ok().filter(|it| it.contains("\"later\""))
    });
    let requests = ["GET /v1/service/contents", "GET /v1/channels/"].map(|it| log.matches(it).count());
    assert_eq!(requests, [3, 0], "{log}");
    assert!(groups.iter().all(|group| log.contains(id_of(group))), "{log}");

    // A power cut can keep any of the names that a batch has given. These chats are then read one by one.
    let complete = contents(&out);
    fs::remove_file(out.join("COMPLETE")).expect("removed");
    for (group, name) in groups.iter().zip(["members", "events"]).chain([(&groups[1], "members")]) {
        let file = out.join(format!("channels/{}/{name}.jsonl", id_of(group)));
        fs::rename(&file, file.with_added_extension("part")).expect("renamed");
    }
    fs::write(out.join(format!("channels/{}/events.jsonl.part", id_of(&groups[1]))), "").expect("emptied");
    assert_eq!(export().code, Some(0));
    assert!(contents(&out) == complete);
}

#[test]
fn long_messages_do_not_fit_into_a_shared_answer_and_are_exported_all_the_same() {
    const CHATS: usize = 8;
    const MESSAGES: usize = 8;
    let dir = tempfile::tempdir().expect("a directory");
    let [data, out] = ["data", "out"].map(|it| dir.path().join(it));
    let (node, mut alice) = start(dir.path(), "");
    // JSON needs six bytes for each of these characters.
    let long = format!("a{}", "\u{1}".repeat(10_000));
    let groups = [(); CHATS].map(|()| alice.open_group());
    for group in groups.iter().cycle().take(CHATS * MESSAGES) {
        alice.write(group, &long);
    }
    let foreign = minted(&node.websocket(), &data, &["--user=eve", "--tenant=7"]).open_group();

    let mut backend = minted(&node.websocket(), &data, &["--service=shop", "--tenant=0"]);
    let ids = groups.each_ref().map(|group| id_of(group));
    let contents = "/v1/service/contents?channels=";
    let answer = backend.get(&format!("{contents}{},{}", id_of(&foreign), ids.join(",")));
    let answered =
        Vec::from_iter(answer["channels"].as_array().expect("a list").iter().map(|it| text(&it["id"])));
    assert!((1..CHATS).contains(&answered.len()) && ids.starts_with(&answered), "{answered:?}");
    assert_eq!(backend.ask("GET", &format!("{contents}{}", [ids[0]; 17].join(",")), None).0, 422);
    assert_eq!(backend.ask("GET", &format!("{contents}{}&epoch=0", ids[0]), None).0, 410);

    let said = throng(&["export", path(&out), "--data-dir", path(&data), "--server", &node.websocket()]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    for id in ids {
        let written = fs::read_to_string(out.join(format!("channels/{id}/events.jsonl"))).expect("there");
        assert_eq!(written.matches(&json!(long).to_string()).count(), MESSAGES);
    }
}
