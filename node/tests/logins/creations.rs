//! All that a login can create and that gives access, against each way in which the login of an account is ended. The list is that
//! of docs/operate/accounts.md. Sessions and push subscriptions are in `victim.rs`.

use serde_json::{Value, json};

use crate::channels::Person;
use crate::integrations::{PASSWORD, text};
use crate::rig::{Node, wait};
use crate::search::start;

/// The path and the body of each request, and whether a token alone may make it.
const CREATIONS: [(&str, &str, bool); 10] = [
    ("GROUP/invitations", "{}", true),
    ("/v1/admin/invitations", "{}", true),
    ("/v1/admin/people/alice/export", "{}", true),
    ("GROUP/hooks", r#"{"name": "IT Support"}"#, true),
    ("/v1/bots/BOT/keys", r#"{"scopes": ["read"], "password": ""}"#, false),
    ("/v1/admin/invitations", r#"{"role": "admin"}"#, false),
    ("/v1/admin/people/alice/reset", "{}", false),
    ("/v1/me/export", "{}", false),
    ("/v1/me/key-permit", "{}", false),
    ("/v1/me/second-factor", r#"{"password": ""}"#, false),
];

fn operate(node: &Node, words: &[&str]) -> String {
    let said = node.operate(&[&["user"], words].concat());
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    said.stdout
}

/// Returns a new admin, and the answers to those of the first `count` requests that it may make.
fn create(node: &Node, name: &str, count: usize, knows_password: bool) -> (Person, Vec<Value>) {
    let mut person = Person::log_in(node, name);
    operate(node, &["role", name, "admin"]);
    let group = person.open_group();
    let bot = person.must("POST", "/v1/bots", json!({"name": format!("{name}-helm")}));
    let mut made = Vec::new();
    for (path, body, is_free) in &CREATIONS[..count] {
        let mut body: Value = body.parse().expect("JSON");
        if knows_password {
            body["password"] = PASSWORD.into();
        }
        let (status, answer) =
            person.ask("POST", &path.replace("GROUP", &group).replace("BOT", text(&bot["id"])), Some(&body));
        assert!(if *is_free || knows_password { status < 300 } else { status == 401 }, "{path}: {answer}");
        made.extend((status < 300).then_some(answer));
    }
    (person, made)
}

/// Whether a stranger can use what an answer names.
fn works(node: &Node, made: &Value) -> bool {
    let mut stranger = Person::connect(&node.websocket(), made["key"].as_str().unwrap_or("none"));
    let status = match (made["path"].as_str(), made["code"].as_str()) {
        (Some(path), _) if path.starts_with("/hooks/") => stranger.status("POST", path, json!({})),
        (Some(path), _) if path.starts_with("/#/") => {
            stranger.status("POST", "/v1/links/inspect", json!({"code": path}))
        }
        (Some(path), _) => stranger.status("GET", path, Value::Null),
        (None, Some(code)) => stranger.status("GET", &format!("/v1/invitations/{code}"), Value::Null),
        (None, None) => stranger.status("GET", "/v1/me", Value::Null),
    };
    ![401, 404, 410].contains(&status)
}

#[test]
fn what_a_token_creates_without_the_password_ends_with_its_login() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, _) = start(dir.path(), "");
    for way in ["own", "remote", "change", "logout", "password", "disable"] {
        let name = format!("ann-{way}");
        let (mut thief, made) = create(&node, &name, CREATIONS.len(), false);
        assert!(made[..2].iter().all(|it| works(&node, it)), "an export would work only once");
        let device = thief.get("/v1/me/devices")["devices"][0]["id"].take();
        let mut owner = Person::log_in(&node, &name);
        let proof = json!({"password": PASSWORD});
        let change = json!({"password": PASSWORD, "new_password": "a much better passphrase"});
        match way {
            "own" => drop(thief.must("POST", "/v1/logout", Value::Null)),
            "remote" => drop(owner.must("POST", &format!("/v1/me/devices/{}/logout", text(&device)), proof)),
            "change" => drop(owner.must("POST", "/v1/me/password", change)),
            command => drop(operate(&node, &[command, &name])),
        }
        made.iter().for_each(|it| assert!(!works(&node, it), "{way}: {it}"));
    }
}

#[test]
fn what_was_made_with_the_password_outlasts_the_login_and_ends_with_the_password_unless_it_is_kept() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, _) = start(dir.path(), "");
    for name in ["keeps", "changes", "resets", "asks"] {
        let (mut first, made) = create(&node, name, 6, true);
        first.must("POST", "/v1/logout", Value::Null);
        let working = || Vec::from_iter(made.iter().map(|it| works(&node, it)));
        assert_eq!(working(), [true, true, false, true, true, true]);

        let mut owner = Person::log_in(&node, name);
        let mut change = json!({"password": PASSWORD, "new_password": PASSWORD});
        let is_kept = name == "keeps";
        if is_kept {
            change["end_programs"] = false.into();
        }
        match name {
            "resets" => {
                let code = operate(&node, &["reset", name]);
                assert_eq!(owner.must("POST", "/v1/links/inspect", json!({"code": code}))["program_keys"], 2);
                owner.must("POST", "/v1/password/reset", json!({"code": code, "password": PASSWORD}));
            }
            "asks" => drop(operate(&node, &["password", name])),
            _ => drop(owner.must("POST", "/v1/me/password", change)),
        }
        assert_eq!(working(), [false, false, false, is_kept, is_kept, false], "{name}");
        operate(&node, &["end-programs", name]);
        assert_eq!(working(), [false; 6]);
    }
}

#[test]
fn the_links_of_an_account_of_the_provider_end_when_it_is_logged_out_everywhere() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, _) = start(dir.path(), "");
    let (_, made) = create(&node, "ann", 7, true);
    let database = rusqlite::Connection::open(node.data.join("accounts.sqlite")).expect("it opens");
    database
        .execute("UPDATE accounts SET identity = 'ann at the provider' WHERE name = 'ann'", ())
        .expect("written");
    for command in ["logout", "end-programs"] {
        operate(&node, &[command, "ann"]);
    }
    made.iter().for_each(|it| assert!(!works(&node, it), "{it}"));
    let login = json!({"name": "ann", "password": PASSWORD});
    assert_eq!(Person::connect(&node.websocket(), "none").status("POST", "/v1/login", login), 401);
}

#[test]
fn a_key_ends_at_its_expiry() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = start(dir.path(), "");
    alice.must("POST", "/v1/bots", json!({"name": "tides"}));
    let [short, long] = [1, 3_600].map(|seconds| {
        alice.must(
            "POST",
            "/v1/bots/tides/keys",
            json!({"scopes": ["read"], "password": PASSWORD, "expires_in": seconds}),
        )
    });
    wait("the key expires", || (!works(&node, &short)).then_some(()));
    assert!(works(&node, &long));
}
