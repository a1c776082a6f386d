//! Copies, quotas, the photos of people and groups, and what the deletion of a group leaves.

use serde_json::{Value, json};
use throng_client::mint::Minter;
use throng_wire::{DeviceId, Tenant};

use super::photos::{from_a_phone, has_secret};
use super::{Chat, get, request};
use crate::channels::Person;
use crate::rig::{self, Node};

/// Polls with HEAD, because the server breaks off a download whose file is deleted under it.
fn await_gone(chat: &Chat, url: &Value) {
    let start = format!("HEAD {}", url.as_str().expect("a URL"));
    rig::wait("the photo is gone", || {
        (request(&chat.node, "", &start, &[], &[]).status == 404).then_some(())
    });
    assert_eq!(get(&chat.node, url, &[]).status, 404);
}

#[test]
fn a_forwarded_file_outlives_its_original_and_only_readers_can_copy_it() {
    let mut chat = Chat::start();
    let mut carol = Person::log_in(&chat.node, "carol");
    let minutes = b"minutes".repeat(700_000); // large files are freed in steps
    let file = chat.upload("name=a.txt", &minutes).json(201);
    let message = chat.send(&file);
    let other = chat.bob.open(&carol);
    let original = json!({"channel": chat.channel.rsplit('/').next(), "seq": 3});
    assert_eq!(carol.ask("POST", &format!("{other}/files/copies"), Some(&original)).0, 404);
    let (status, copies) = chat.bob.ask("POST", &format!("{other}/files/copies"), Some(&original));
    assert_eq!((status, &copies["files"][0]["name"]), (201, &file["name"]));
    assert_eq!(chat.bob.ask("POST", &format!("{other}/messages"), Some(&copies)).0, 201);
    assert_eq!(chat.alice.ask("DELETE", &message, None).0, 200);
    chat.await_blobs(&[]);
    assert!(
        get(&chat.node, &carol.get(&format!("{other}/messages/3/files"))["files"][0]["url"], &[]).body
            == minutes
    );
    assert_eq!(chat.alice.ask("GET", &format!("{other}/messages/3/files"), None).0, 404);
    let unsigned = format!(
        "/v1/photos/{}/{}",
        &other["/v1/channels/".len()..],
        copies["files"][0]["id"].as_str().expect("an id")
    );
    assert_eq!(get(&chat.node, &json!(unsigned), &[]).status, 404);
}

#[test]
fn files_and_their_collection_follow_a_split() {
    let mut chat = Chat::with_shards("64");
    let [sent, pending] = [b"old", b"new"].map(|bytes| chat.upload("name=a.txt", bytes).json(201));
    let deleted = chat.send(&sent);
    assert!(chat.operate(&["cluster", "split", "65"]).stderr.contains("choose 4 to 64 groups"));
    assert!(chat.operate(&["cluster", "split", "64"]).stdout.contains("64 Raft groups"));
    let message = chat.send(&pending);
    assert_eq!(chat.alice.ask("DELETE", &deleted, None).0, 200);
    chat.await_blobs(&[&pending]);
    let link = chat.link(&message);
    assert_eq!(get(&chat.node, &link["url"], &[]).body, b"new");
}

#[test]
fn a_quota_covers_all_channels_of_a_user_and_returns_with_a_release() {
    let mut chat = Chat::start();
    let carol = Person::log_in(&chat.node, "carol");
    let other = chat.alice.open(&carol);
    let tus = ["Tus-Resumable: 1.0.0", "Upload-Length: 120000000"];
    let begin = |who: &Person, channel: &str| {
        request(&chat.node, &who.token, &format!("POST {channel}/uploads"), &tus, &[])
    };
    let first = begin(&chat.alice, &chat.channel);
    assert_eq!(
        [first.status, begin(&chat.alice, &other).status, begin(&carol, &other).status],
        [201, 507, 201]
    );
    let end = format!("DELETE /v1/{}", first.header("location").trim_start_matches("../"));
    assert_eq!(request(&chat.node, &chat.alice.token, &end, &tus[..1], &[]).status, 204);
    assert_eq!(begin(&chat.alice, &other).status, 201);

    let start = format!("POST {}/uploads", chat.channel);
    let racing = [(); 16].map(|()| super::begin(&chat.node, &chat.bob.token, &start, &tus, 0));
    assert!(
        racing.map(|stream| super::reply(stream).status).iter().filter(|status| **status == 201).count() <= 1
    );
}

#[test]
fn the_users_of_a_tenant_share_its_quota_and_other_tenants_keep_theirs() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("node");
    let settings = dir.path().join("throng.toml");
    std::fs::write(&settings, "[media]\ntenant_mb_max = 2").expect("written");
    let node = Node::start(&data, &["--shards", "4", "--config", crate::path(&settings)]);
    let [alice, bob, foreigner] = [("alice", 0), ("bob", 0), ("carol", 7)].map(|(name, tenant)| {
        let minter = Minter::from_file(&data.join("keys/token.pk8")).expect("the node created it");
        let now_s = throng_runtime::unix_millis() / 1_000;
        minter.for_tenant(Tenant(tenant)).mint(name, DeviceId(1), now_s, 3_600)
    });
    let tus = ["Tus-Resumable: 1.0.0", "Upload-Length: 1200000"];
    let begin = |token: &str| {
        let new = json!({"class": "group"});
        let (_, group) = Person::connect(&node.websocket(), token).ask("POST", "/v1/channels", Some(&new));
        let start = format!("POST /v1/channels/{}/uploads", group["id"].as_str().expect("an id"));
        request(&node, token, &start, &tus, &[])
    };
    let first = begin(&alice);
    assert_eq!([first.status, begin(&bob).status, begin(&foreigner).status], [201, 507, 201]);
    let end = format!("DELETE /v1/{}", first.header("location").trim_start_matches("../"));
    assert_eq!(request(&node, &alice, &end, &tus[..1], &[]).status, 204);
    assert_eq!(begin(&bob).status, 201);
}

#[test]
fn photos_go_when_they_are_replaced_and_with_their_group() {
    // SPEC W-SET-11
    let mut chat = Chat::start();
    let new = json!({"class": "group", "members": [chat.bob.id]});
    let id = chat.alice.ask("POST", "/v1/channels", Some(&new)).1["id"].as_str().expect("an id").to_owned();
    chat.channel = format!("/v1/channels/{id}");
    let put = |who: &Person, owner: &str, body: &[u8]| {
        request(&chat.node, &who.token, &format!("PUT {owner}/photo"), &[], body)
    };
    let [old, own] = [(); 2].map(|()| put(&chat.bob, "/v1/me", &from_a_phone()).json(200)["photo"].take());
    let statuses = [
        put(&chat.bob, "/v1/me", b"<svg/>"),
        put(&chat.bob, &chat.channel, &from_a_phone()),
        put(&chat.alice, &chat.channel, &from_a_phone()),
    ];
    assert_eq!(statuses.map(|reply| reply.status), [422, 403, 200]);
    assert_eq!(chat.alice.get("/v1/users?q=BO")["users"][0]["photo"], own);
    let avatar =
        chat.bob.get(&chat.channel)["settings"]["avatar"].as_str().expect("set").replace("blob:", "");
    let of_group = json!(format!("/v1/photos/{id}/{avatar}"));
    let shown = get(&chat.node, &of_group, &[]);
    assert!(shown.header("content-type") == "image/jpeg" && !has_secret(&shown.body));
    let large = chat.upload("", &vec![0; 300_000]).json(201)["id"].as_str().expect("an id").to_owned();
    for blob in [&format!("{:032x}", 1), &large] {
        let avatar = json!({"avatar": format!("blob:{blob}")});
        assert_eq!(chat.alice.ask("PATCH", &chat.channel, Some(&avatar)).1["code"], "no_target");
    }
    assert_eq!(chat.alice.ask("DELETE", &format!("{}/files/{large}", chat.channel), None).0, 204);

    let file = chat.upload("", b"minutes").json(201);
    chat.send(&file);
    assert_eq!(
        [chat.bob.ask("DELETE", &chat.channel, None).0, chat.alice.ask("DELETE", &chat.channel, None).0],
        [403, 204]
    );
    let events = chat.bob.get(&format!("{}/events?after=0", chat.channel));
    let kinds: Vec<&Value> =
        events["events"].as_array().expect("a list").iter().map(|event| &event["kind"]).collect();
    assert_eq!(kinds, ["closed", "left", "left"]);
    chat.await_blobs(&[]);
    await_gone(&chat, &old);
    assert_eq!([of_group, own].map(|url| get(&chat.node, &url, &[]).status), [404, 200]);
}

#[test]
fn a_disabled_account_loses_its_photo_and_is_not_found() {
    let mut chat = Chat::start();
    let photo =
        request(&chat.node, &chat.bob.token, "PUT /v1/me/photo", &[], &from_a_phone()).json(200)["photo"]
            .take();
    let said = chat.operate(&["user", "disable", "bob"]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    assert_eq!(chat.alice.get("/v1/users?q=bo")["users"], json!([]));
    await_gone(&chat, &photo);
}
