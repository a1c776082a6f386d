//! Ways into a group for those whom no member adds: invitation links and the directory.

use serde_json::json;

use super::Person;
use super::threads::group;
use crate::rig::{self, Node};

#[test]
fn a_link_holds_until_it_is_revoked_its_inviter_leaves_or_the_guest_is_removed() {
    // SPEC W-SET-12
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "4"]);
    let mut people = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let chat = group(&mut people, "group", 2);
    let [alice, bob, carol] = &mut people;
    let links = format!("{chat}/invitations");
    let link = |by: &mut Person| {
        format!(
            "/v1/invitations/{}",
            by.ask("POST", &links, Some(&json!({}))).1["code"].as_str().expect("a code")
        )
    };
    assert_eq!(carol.ask("POST", &links, Some(&json!({}))).0, 404);
    let first = link(bob);
    assert_eq!(
        (carol.get(&first)["inviter"]["name"].clone(), carol.ask("POST", &first, None).0),
        (json!("bob"), 200)
    );
    assert_eq!(alice.ask("DELETE", &format!("{chat}/members/{}", carol.id), None).0, 200);
    assert_eq!(carol.ask("POST", &first, None).0, 404);

    let of_bob = link(bob);
    let of_alice = link(alice);
    assert_eq!(
        [bob.ask("DELETE", &links, None).0, bob.ask("DELETE", &format!("{chat}/members/me"), None).0],
        [403, 200]
    );
    assert_eq!([carol.ask("POST", &of_bob, None).0, carol.ask("GET", &of_alice, None).0], [404, 200]);
    assert_eq!(alice.ask("DELETE", &links, None).0, 204);
    assert_eq!(["GET", "POST"].map(|method| carol.ask(method, &of_alice, None).0), [404; 2]);
    let used = link(alice);
    assert_eq!(carol.ask("POST", &used, None).0, 200);
    assert_eq!(carol.ask("DELETE", &format!("{chat}/members/me"), None).0, 200);
    assert_eq!(carol.ask("POST", &used, None).0, 404);

    let stolen = link(alice);
    let change =
        json!({"password": "correct horse battery staple", "new_password": "a wholly different phrase"});
    assert_eq!(alice.ask("POST", "/v1/me/password", Some(&change)).0 / 100, 2);
    assert_eq!(["GET", "POST"].map(|method| carol.ask(method, &stolen, None).0), [404; 2]);
}

#[test]
fn the_directory_follows_the_names_of_listed_groups_by_the_feed() {
    // SPEC W-SET-13
    let dir = tempfile::tempdir().expect("a directory");
    let settings = dir.path().join("throng.toml");
    std::fs::write(&settings, "[media]\ncollect_every = \"1s\"").expect("written");
    let node = Node::start(&dir.path().join("node"), &["--shards", "4", "--config", crate::path(&settings)]);
    let mut people = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let [private, unlisted, open] = ["group", "open", "open"].map(|class| group(&mut people, class, 2));
    let [alice, _, carol] = &mut people;
    let mut set = |chat: &str, settings| alice.ask("PATCH", chat, Some(&settings)).0;
    let listed = json!({"name": "Gärtner", "listed": true});
    assert_eq!(
        [set(&private, listed.clone()), set(&unlisted, json!({"name": "Garten"})), set(&open, listed)],
        [422, 200, 200]
    );
    let mut found = |text: &str| {
        let groups =
            carol.get(&format!("/v1/directory?q={text}"))["groups"].as_array().expect("a list").clone();
        groups.iter().map(|group| group["name"].as_str().expect("a name").to_owned()).collect::<Vec<_>>()
    };
    assert_eq!([found("ART"), found("")], [["Gärtner"]; 2]);
    assert_eq!(set(&open, json!({"name": "Bee keepers"})), 200);
    assert!(found("art").is_empty());
    rig::wait("the new name is found", || (found("keep") == ["Bee keepers"]).then_some(()));
    assert_eq!(alice.ask("DELETE", &open, None).0, 204);
    assert!(found("").is_empty());
}

#[test]
fn similar_names_hide_no_group_and_no_person() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "4"]);
    let mut people = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let decoys = (0..30).map(|number| (format!("book club be{number} book 0book 1book 2book 3"), 1));
    for (name, members) in decoys.chain([("Book club Berlin".into(), 3)]) {
        let chat = group(&mut people, "open", members);
        assert_eq!(people[0].ask("PATCH", &chat, Some(&json!({"name": name, "listed": true}))).0, 200);
    }
    for text in ["book", "book+club+berlin"] {
        assert_eq!(
            people[1].get(&format!("/v1/directory?q={text}"))["groups"][0]["name"],
            "Book club Berlin"
        );
    }
    let mut rename =
        |who: usize, name: &str| people[who].ask("PATCH", "/v1/me", Some(&json!({"display_name": name}))).0;
    assert_eq!([rename(0, "Caroline Miller"), rename(2, "Caroline Millers")], [200; 2]);
    assert_eq!(people[1].get("/v1/users?q=caroline+miller")["users"][0]["name"], "alice");
}
