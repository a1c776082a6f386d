//! Admins, invitations, reports, retention, and a person's data. OpenID Connect is tested in the app's browser tests.

pub(crate) mod erasure;
mod features;
mod finding;
pub(crate) mod leavers;
mod matrix;
mod notices;
mod previews;
mod restore;
mod scim;
mod team;

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::channels::Person;
use crate::integrations::{PASSWORD, id_of, text};
use crate::rig::{Node, wait};

/// Starts a node whose admin is alice.
fn start(dir: &Path, settings: &str) -> (Node, Person) {
    let (node, alice) = crate::search::start(dir, settings);
    user(&node, &["role", "alice", "admin"]);
    (node, alice)
}

/// Runs `throng user …`, which must succeed.
#[track_caller]
fn user(node: &Node, words: &[&str]) -> String {
    let said = node.operate(&[&["user"], words].concat());
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    said.stdout
}

fn code_of(link: &str) -> String {
    link.trim().rsplit('/').next().expect("a path").to_owned()
}

fn proof() -> Value {
    json!({"password": PASSWORD})
}

fn sign_up(node: &Node, name: &str, invitation: Option<&str>) -> u16 {
    let new = json!({"name": name, "password": PASSWORD, "invitation": invitation});
    Person::connect(&node.websocket(), "").status("POST", "/v1/accounts", new)
}

/// Runs a scenario on a new node.
fn on_sqlite(scenario: fn(&Node, &mut Person)) {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = start(dir.path(), "");
    scenario(&node, &mut alice);
}

#[test]
#[ignore = "needs an empty PostgreSQL database in THRONG_TEST_PEOPLE; `./x http` runs it"]
fn people_are_managed_on_postgresql() {
    let dir = tempfile::tempdir().expect("a directory");
    let url = std::env::var("THRONG_TEST_PEOPLE").expect("a URL");
    let (node, mut alice) = start(dir.path(), &format!("[accounts]\ndatabase = {url:?}"));
    for scenario in [
        team::default_groups,
        invitations,
        resets,
        reports,
        erasure::holds,
        erasure::erasure_by_a_backend,
        retention,
        finding::namesakes,
        features::meetings,
        leavers::handover,
        scim::entra,
        scim::okta,
    ] {
        scenario(&node, &mut alice);
    }
}

#[test]
fn an_invitation_admits_no_more_people_than_it_says() {
    on_sqlite(invitations);
}

fn invitations(node: &Node, alice: &mut Person) {
    user(node, &["sign-up", "invitation"]);
    assert_eq!([None, Some("guess")].map(|code| sign_up(node, "eve", code)), [403, 410]);
    let [three, short, withdrawn, last] =
        [json!({"uses": 3}), json!({"expires_in": 1}), json!({"note": "Oops"}), json!({})]
            .map(|new| code_of(text(&alice.must("POST", "/v1/admin/invitations", new)["path"])));
    assert_eq!(sign_up(node, "alice", Some(&three)), 409);
    let mut statuses = std::thread::scope(|scope| {
        let guests =
            ["ann", "ben", "cat", "dan", "eve"].map(|name| scope.spawn(|| sign_up(node, name, Some(&three))));
        guests.map(|guest| guest.join().expect("it ends"))
    });
    statuses.sort_unstable();
    assert_eq!(statuses, [201, 201, 201, 410, 410]);
    assert_eq!(user(node, &["log"]).matches("alice admit").count(), 3);

    let list = wait("the short one has expired", || {
        Some(user(node, &["invitations"])).filter(|it| it.lines().count() == 3)
    });
    user(
        node,
        &[
            "invitations",
            "--withdraw",
            &list.lines().find(|line| line.ends_with("Oops")).expect("listed")[..12],
        ],
    );
    assert_eq!([&short, &withdrawn].map(|code| sign_up(node, "fay", Some(code))), [410; 2]);
    alice.must("PUT", "/v1/admin/sign-up", json!({"sign_up": "closed"}));
    assert_eq!(sign_up(node, "fay", Some(&last)), 403);
    for words in [&["sign-up", "open"][..], &["role", "alice", "member"], &["role", "alice", "admin"]] {
        user(node, words);
    }
    assert_eq!(
        [Some(&*last), None].map(|code| sign_up(node, "fay", code)),
        [410, 201],
        "links end with the role"
    );
}

#[test]
fn a_reset_link_works_once_and_ends_all_logins() {
    on_sqlite(resets);
}

fn resets(node: &Node, alice: &mut Person) {
    let mut bob = Person::log_in(node, "bob");
    let mut visitor = Person::connect(&node.websocket(), "");
    let mut reset = |code: &str, password| {
        visitor.status("POST", "/v1/password/reset", json!({"code": code, "password": password}))
    };
    let replaced = code_of(text(&alice.must("POST", "/v1/admin/people/bob/reset", proof())["path"]));
    let [link, export, invitation] =
        [&["reset", "bob"][..], &["export", "bob"], &["invite"]].map(|words| code_of(&user(node, words)));
    assert_eq!([&replaced, &export, &invitation].map(|code| reset(code, "a new long sentence")), [410; 3]);
    assert_eq!(
        [sign_up(node, "gus", Some(&link)), bob.status("GET", "/v1/channels", Value::Null)],
        [410, 200]
    );
    assert_eq!(
        ["password", "a new long sentence", "a third long sentence"].map(|new| reset(&link, new)),
        [422, 200, 410]
    );
    assert_eq!(bob.status("GET", "/v1/channels", Value::Null), 401);
    let logins = [PASSWORD, "a new long sentence"]
        .map(|it| bob.status("POST", "/v1/login", json!({"name": "bob", "password": it})));
    assert_eq!(logins, [401, 200]);

    let log = user(node, &["log"]);
    let file = fs::read_to_string(node.data.join("audit.log")).expect("written");
    assert!(log.contains("alice reset link bob") && log.contains("bob use reset link bob"), "{log}");
    assert!(
        file.contains("admin reset link")
            && ![link, export, invitation].iter().any(|code| file.contains(code)),
        "{file}"
    );
}

#[test]
fn a_report_has_genuine_copies_of_the_chosen_messages_and_no_others() {
    on_sqlite(reports);
}

fn reports(node: &Node, alice: &mut Person) {
    let [mut troll, mut victim] = ["troll", "victim"].map(|name| Person::log_in(node, name));
    let chat = troll.open(&victim);
    let [threat, ..] = ["a threat\u{1b}[2J", "an insult", "private"].map(|text| troll.write(&chat, text));
    victim.write(&chat, "my own words");
    let report = |messages: Value| json!({"user": troll.id, "reason": "abuse", "channel": id_of(&chat), "messages": messages});
    assert_eq!(
        alice.status("POST", "/v1/reports", report(json!([5]))),
        404,
        "an admin cannot read by reporting"
    );
    let chosen = [json!([6]), json!([1]), json!([0, u64::MAX]), json!([3, 4]), json!([3, 4])];
    assert_eq!(chosen.map(|it| victim.status("POST", "/v1/reports", report(it))), [404, 404, 404, 204, 204]);
    troll.must("DELETE", &threat, Value::Null);
    let listed = user(node, &["reports"]);
    assert!(
        listed.contains("victim reports troll") && listed.contains("a threat") && listed.lines().count() == 3,
        "{listed}"
    );
    assert!(!listed.contains('\u{1b}') && !alice.get("/v1/admin/reports").to_string().contains(id_of(&chat)));
    user(node, &["role", "troll", "moderator"]);
    let bot = troll.must("POST", "/v1/bots", json!({"name": "proxy"}));
    assert_eq!(alice.get("/v1/admin/people/proxy")["owner"], "troll");
    for reported in [text(&bot["id"]), &alice.id] {
        victim.must("POST", "/v1/reports", json!({"user": reported, "reason": "spam"}));
    }
    let seen = troll.get("/v1/admin/reports")["reports"].take();
    assert!(seen[0]["user"] == alice.id && seen[1].is_null(), "{seen}");
    assert_eq!(
        troll.status("POST", &format!("/v1/admin/reports/{}/close", text(&seen[0]["id"])), json!({})),
        403
    );
    assert_eq!(troll.status("POST", &format!("/v1/admin/reports/{}/close", &listed[..20]), json!({})), 404);

    user(node, &["reports", "--close", &listed[..20], "--delete"]);
    let events = victim.get(&format!("{chat}/events")).to_string();
    assert!(!events.contains("an insult") && events.contains("private"), "{events}");
    let flood = |n: u32| {
        victim.status(
            "POST",
            "/v1/reports",
            json!({"user": troll.id, "reason": "spam", "comment": n.to_string()}),
        )
    };
    assert_eq!((0..30).map(flood).position(|status| status == 422), Some(20 - 2));
}

#[test]
fn a_rule_of_retention_deletes_only_in_its_channel_or_tenant() {
    on_sqlite(retention);
}

fn retention(node: &Node, alice: &mut Person) {
    let mut foreign =
        crate::integrations::minted(&node.websocket(), &node.data, &["--user=kim", "--tenant=7"]);
    let [ruled, other, held] = [(); 3].map(|()| alice.open_group());
    let far = foreign.open_group();
    foreign.write(&far, "old");
    for group in [&other, &held, &ruled] {
        alice.write(group, "old");
    }
    assert_eq!(node.operate(&["hold", id_of(&held), "on"]).code, Some(0));
    let keeps = |person: &mut Person, group: &str| {
        person.get(&format!("{group}/events")).to_string().contains("\"old\"")
    };
    assert_eq!(node.operate(&["user", "retention", "--keep", "1s"]).code, Some(2), "no scope is implied");
    user(node, &["retention", "--tenant=0", "--keep=30d"]);
    // The rule of an admin waits for an hour, however short it is.
    alice.must(
        "PUT",
        "/v1/admin/retention",
        json!({"channel": id_of(&other), "max_age": 1, "password": PASSWORD}),
    );
    for group in [&far, &held, &ruled] {
        user(node, &["retention", "--keep=1s", "--channel", id_of(group)]);
    }
    wait("the rule of the channel", || (!keeps(alice, &ruled)).then_some(()));
    assert!(keeps(alice, &other));
    user(node, &["retention", "--tenant=0", "--keep=1s"]);
    wait("the rule of the tenant", || (!keeps(alice, &other)).then_some(()));
    assert!(keeps(alice, &held) && keeps(&mut foreign, &far));
    assert_eq!(user(node, &["retention", "--tenant=0", "--keep=all"]).lines().count(), 5);

    for number in 1..=100 {
        user(node, &["retention", "--tenant=7", "--keep=30d", &format!("--channel={number:032x}")]);
    }
    assert_eq!(user(node, &["retention"]).lines().count(), 105, "two pages");
    let page = alice.get("/v1/admin/retention");
    assert!(page["rules"][4].is_null() && page["next"].is_null(), "no other tenant: {page}");
}

#[test]
fn the_reporter_learns_that_only_the_operator_sees_a_report_about_the_only_admin() {
    on_sqlite(|node, alice| {
        let [mut bob, _] = ["bob", "mona"].map(|name| Person::log_in(node, name));
        let mut report =
            |reason| bob.status("POST", "/v1/reports", json!({"user": alice.id, "reason": reason}));
        assert_eq!(report("spam"), 202);
        user(node, &["role", "mona", "moderator"]);
        assert_eq!(report("abuse"), 204);
    });
}
