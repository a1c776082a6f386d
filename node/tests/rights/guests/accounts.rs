//! How people become guests and colleagues, whom they see, and how their access ends.

use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::hmac;
use serde_json::{Value, json};
use throng_runtime::unix_millis;
use throng_wire::Code;

use super::{Company, SECRET, join, link, log_in, logged_in, user};
use crate::channels::Person;
use crate::integrations::{PASSWORD, text};
use crate::rig::wait;

const DAY_MS: u64 = 86_400_000;

fn names(person: &mut Person, path: &str) -> Vec<String> {
    person.get(path)["users"]
        .as_array()
        .expect("a list")
        .iter()
        .map(|it| text(&it["name"]).to_owned())
        .collect()
}

fn is_member(person: &mut Person, channel: &str) -> bool {
    person.status("GET", &format!("/v1/channels/{channel}"), Value::Null) == 200
}

impl Company {
    /// Lets the admin change an account, and returns the status.
    fn change(&mut self, name: &str, mut change: Value) -> u16 {
        change["password"] = PASSWORD.into();
        self.alice.status("PATCH", &format!("/v1/admin/people/{name}"), change)
    }

    fn enter(&self, name: &str) -> Person {
        logged_in(&self.node, &log_in(&self.node, name).1)
    }
}

#[test]
fn a_link_to_one_group_does_not_open_the_company() {
    let mut company = Company::start();
    let Company {
        node, alice, gus, mia, fred, hidden, project, hidden_channels: [private, general, _], ..
    } = &mut company;
    let everyone = format!("/v1/users?ids={},{},{},{},{}", alice.id, fred.id, gus.id, mia.id, hidden.id);
    assert_eq!(names(gus, &everyone), ["alice", "fred", "gus", "mia"]);
    assert_eq!([names(gus, "/v1/users?q=mia"), names(gus, "/v1/users?name=mia")], [["mia"]; 2]);
    assert!(names(gus, "/v1/colleagues").is_empty() && !is_member(gus, general));
    gus.must("POST", &format!("/v1/channels/{project}/messages"), json!({"text": "Hello"}));
    assert!(gus.get("/v1/me")["guest"] == true && alice.get("/v1/users?q=gus")["users"][0]["guest"] == true);
    assert!(
        user(node, &["log"]).contains("alice admit gus as guest")
            && user(node, &["list"]).contains(" guest ")
    );

    // Signing up shows only whether another guest of the group has a name.
    let code = link(alice, project, json!({}));
    let suffix = gus.get(&format!("/v1/invitations/{code}"))["name_suffix"].take();
    let sign_up = |name: &str| {
        let new = json!({"name": name, "password": PASSWORD, "invitation": code});
        Person::connect(&node.websocket(), "").ask("POST", "/v1/accounts", Some(&new))
    };
    let [taken, free] = ["mia", "nia"].map(|name| format!("{name}{}", text(&suffix)));
    assert_eq!(sign_up("mia").1["profile"]["name"], taken);
    assert_eq!(sign_up(&free).1["profile"]["name"], free);
    assert_eq!([sign_up("nia").0, sign_up(&"n".repeat(30)).0], [409, 422]);

    let code = link(alice, project, json!({"admits_as": "colleague"}));
    assert_eq!(gus.get(&format!("/v1/invitations/{code}"))["admits_as"], "colleague");
    let mut cleo = join(node, "cleo", &code);
    assert!(is_member(&mut cleo, general) && cleo.get("/v1/me")["guest"].is_null());
    assert_eq!(names(&mut cleo, "/v1/colleagues"), ["alice", "cleo"]);

    // The guest sees the members of a further group for as long as he is in it.
    let seat = format!("/v1/channels/{private}/members/{}", gus.id);
    let search = format!("/v1/users?name={SECRET}");
    alice.must("PUT", &seat, Value::Null);
    wait("the group arrives", || names(gus, &search).pop());
    alice.must("DELETE", &seat, Value::Null);
    assert_eq!(names(gus, &search), [""; 0]);
    hidden.open(gus);
    wait("the direct chat arrives", || names(gus, &search).pop());

    // He does not learn who has left before the history that he may read.
    alice.must("PATCH", &format!("/v1/channels/{project}"), json!({"hide_history": true}));
    let mut late = join(node, "late", &link(alice, project, json!({})));
    assert_eq!(names(&mut late, &everyone), ["alice", "gus", "mia"]);
}

#[test]
fn a_link_of_the_first_release_admits_guests() {
    let mut company = Company::start();
    let code = link(&mut company.alice, &company.project, json!({"admits_as": "colleague"}));
    // Its codes have the same tag and fields, except for the last 8 bytes.
    let bytes = URL_SAFE_NO_PAD.decode(code).expect("base64");
    let fields = &bytes[32..bytes.len() - 8];
    let secret = throng_tokens::shared_secret(&company.node.keys()).expect("the node has a key");
    let epoch = company.session(&company.alice).epoch.0.to_be_bytes();
    let sign = |key: &[u8], text: &[u8]| hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), text);
    let key = sign(&[&secret[..], &epoch].concat(), b"throng invitations");
    let code = URL_SAFE_NO_PAD.encode([sign(key.as_ref(), fields).as_ref(), fields].concat());
    let profile = join(&company.node, "olga", &code).get("/v1/me");
    assert!(profile["guest"] == true && profile["guest_until"].is_null(), "{profile}");
}

/// SPEC W-GUEST-3.
#[test]
fn the_access_of_a_guest_ends_on_the_date() {
    let mut company = Company::start();
    let path = format!("/v1/channels/{}/invitations", company.project);
    let until = unix_millis() + DAY_MS;
    for wrong in [
        json!({"guest_until": until / 1_000}),
        json!({"guest_until": until - 2 * DAY_MS}),
        json!({"guest_until": until, "admits_as": "colleague"}),
    ] {
        assert_eq!(company.alice.status("POST", &path, wrong), 422);
    }
    let made = company.alice.must("POST", &path, json!({"guest_until": until}));
    assert_eq!(made["expires"], until, "the link ends with the access that it gives");
    let mut tina = join(&company.node, "tina", text(&made["code"]));
    assert_eq!(tina.get("/v1/me")["guest_until"], until);
    assert!(company.gus.get("/v1/users?name=tina")["users"][0]["guest_until"].is_null());

    // A later date keeps the sessions, and an earlier one closes them.
    let mut session = company.session(&tina);
    assert_eq!(company.change("tina", json!({"guest_until": until + DAY_MS})), 204);
    assert_eq!(tina.get("/v1/me")["guest_until"], until + DAY_MS);
    assert_eq!(company.change("tina", json!({"guest_until": until})), 204);
    assert_eq!(session.await_close(), Code::TOKEN_INVALID);

    // On a slow machine, the date can pass before the session is open. The next attempt then has more time.
    let mut time = Duration::from_secs(1);
    let (until, login, mut session) = wait("a session before the end", || {
        time *= 2;
        let until = unix_millis() + time.as_millis() as u64;
        assert_eq!(company.change("tina", json!({"guest_until": until})), 204);
        let (_, login) = log_in(&company.node, "tina");
        let session = super::Session::try_open(&company.node.websocket(), login["access_token"].as_str()?)?;
        Some((until, login, session))
    });
    assert!(login["expires_in"].as_u64().expect("seconds") <= time.as_secs());
    assert!(matches!(session.await_close(), Code::TOKEN_EXPIRED | Code::TOKEN_INVALID));
    eprintln!(
        "the session has closed {} ms after the date",
        unix_millis().cast_signed() - until.cast_signed()
    );
    wait("the date", || (unix_millis() > until).then_some(()));
    let mut tina = logged_in(&company.node, &login);
    assert_eq!(tina.status("POST", "/v1/token", json!({"refresh_token": login["refresh_token"]})), 401);
    assert_eq!([tina.status("GET", "/v1/me", Value::Null), log_in(&company.node, "tina").0], [401; 2]);
    assert_eq!(company.gus.get("/v1/users?name=tina")["users"][0]["disabled"], true);

    assert_eq!(company.change("tina", json!({"disabled": false})), 422);
    let said = user(&company.node, &["guest", "tina", "--until", "2099-12-31"]);
    assert_eq!(said.trim(), "tina is a guest until 2100-01-01T00:00:00.000Z");
    assert!(is_member(&mut company.enter("tina"), &company.project));
    assert_eq!(company.node.operate(&["user", "guest", "tina", "--until", "2099-02-30"]).code, Some(2));
}

#[test]
fn a_colleague_who_becomes_a_guest_loses_sessions_bots_and_links() {
    let mut company = Company::start();
    let project = format!("/v1/channels/{}", company.project);
    company.mia.add_bot(&project);
    let mut bot = company.mia.key(&company.node, &["read"]);
    let code = link(&mut company.mia, &company.project, json!({"password": PASSWORD}));
    let mut session = company.session(&company.mia);
    assert_eq!(company.change("mia", json!({"guest_until": unix_millis() + DAY_MS})), 422);
    assert_eq!(["tides", "gus"].map(|name| company.change(name, json!({"guest": true}))), [422, 204]);
    assert_eq!(company.change("mia", json!({"guest": true})), 204);
    assert_eq!(session.await_close(), Code::TOKEN_INVALID);
    assert_eq!([&mut company.mia, &mut bot].map(|it| it.status("GET", &project, Value::Null)), [401; 2]);
    assert_eq!(company.fred.status("GET", &format!("/v1/invitations/{code}"), Value::Null), 404);
    let mut mia = company.enter("mia");
    assert!(is_member(&mut mia, &company.hidden_channels[0]), "she keeps her groups");
    assert_eq!(mia.status("GET", "/v1/directory", Value::Null), 403);
    assert!(company.gus.get("/v1/users?name=tides")["users"][0]["owner"].is_null());
}

#[test]
fn a_guest_has_no_role_until_an_admin_makes_them_a_colleague() {
    let mut company = Company::start();
    assert_eq!(company.change("gus", json!({"role": "moderator"})), 422);
    assert_eq!(company.change("fred", json!({"role": "moderator"})), 204);
    assert_eq!(company.change("fred", json!({"guest": true})), 422);
    let change = json!({"guest": false, "password": PASSWORD});
    assert_eq!(company.fred.status("PATCH", "/v1/admin/people/gus", change), 403);

    user(&company.node, &["colleague", "gus"]);
    assert_eq!(company.gus.status("GET", "/v1/me", Value::Null), 401);
    let mut gus = company.enter("gus");
    assert!(is_member(&mut gus, &company.hidden_channels[1]), "he has joined the default group");
    assert_eq!(names(&mut gus, &format!("/v1/users?name={SECRET}")), [SECRET]);
    assert_eq!(company.change("gus", json!({"role": "moderator"})), 204);
}
