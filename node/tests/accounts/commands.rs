//! `throng user`.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use throng_wire::Code;

use super::{PASSWORD, ask, enter, log_in, open_session, sign_up, start, token};
use crate::assert_refused;
use crate::rig::{self, Node};

/// Runs a command that must succeed, and returns its output.
fn user(node: &Node, args: &[&str]) -> String {
    let said = node.operate(&[&["user"], args].concat());
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    said.stdout
}

fn password_in(output: &str) -> &str {
    output.lines().find_map(|line| line.strip_prefix("password: ")).expect("a password")
}

fn has_ended(server: &str, login: &Value) -> bool {
    let refresh = json!({ "refresh_token": login["refresh_token"] });
    let statuses =
        [ask(server, "GET /v1/me", token(login), &Value::Null), ask(server, "POST /v1/token", "", &refresh)];
    statuses.map(|(status, _)| status) == [401, 401]
}

fn audit_log(data: &Path) -> String {
    fs::read_to_string(data.join("audit.log")).expect("the node wrote it")
}

#[test]
fn a_closed_server_says_how_to_create_the_first_account_and_logs_no_password() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "sign_up = false");
    let server = node.websocket();
    let log = || fs::read_to_string(dir.path().join("scratch/log")).expect("the node wrote it");
    let hint = rig::wait("the hint", || {
        Some(log().split_once("throng user add NAME")?.1.split_once('\n')?.0.to_owned())
    });
    let mut words = vec!["user", "add", "admin"];
    words.extend(hint.split_whitespace());
    let said = rig::throng(&words);
    let password = password_in(&said.stdout);
    assert_eq!(enter(&server, "/v1/login", "admin", password).0, 200);
    assert!(rig::get(&server, "/").body.contains(r#"<meta name="sign-up" content="closed">"#));

    let mut add = rig::program();
    add.args(["user", "add", "bob", "--password-stdin", "--display-name", "Bob Smith"])
        .args(hint.split_whitespace());
    assert!(!rig::chat(&mut add, &format!("\u{feff}\r\n{PASSWORD} \r")).contains(PASSWORD));
    assert_eq!(enter(&server, "/v1/login", "bob", PASSWORD).1["profile"]["display_name"], "Bob Smith");
    assert_refused(&node.operate(&["user", "add", "Bob"]), 1, &["taken"]);
    assert_refused(&node.operate(&["user", "add", "carol", "--password-stdin"]), 1, &["password"]);
    assert_refused(
        &rig::throng(&["user", "list", "--ops", &node.ops(), "--ops-token", "guess"]),
        2,
        &["token"],
    );

    let audit = audit_log(&dir.path().join("data"));
    assert!(audit.contains(r#""command":"add""#) && audit.contains("created bob"), "{audit}");
    assert!([password, PASSWORD].iter().all(|secret| !audit.contains(secret) && !log().contains(secret)));
}

#[test]
fn a_disabled_account_and_an_old_password_lose_their_sessions_and_logins() {
    let dir = tempfile::tempdir().expect("a directory");
    manage(&start(dir.path(), ""));
    let audit = audit_log(&dir.path().join("data"));
    for command in
        ["admin disable", "people?cursor=", "admin enable", "admin password", r#""command":"logout""#]
    {
        assert!(audit.contains(command), "{command} is not in {audit}");
    }
}

/// Runs each command that changes or lists accounts.
pub(super) fn manage(node: &Node) {
    let server = node.websocket();
    let [alice, bob, _] = ["alice", "bob", "carol"].map(|name| sign_up(&server, name));
    let mut session = open_session(node, token(&alice));
    user(node, &["disable", "alice"]);
    assert_eq!(session.await_close(), Some(Code::TOKEN_INVALID));
    assert!(has_ended(&server, &alice));
    let accepted =
        || node.metrics().lines().find(|line| line.contains("outcome=\"accepted\"")).map(str::to_owned);
    let before = accepted().expect("a counter of logins");
    assert_eq!((log_in(&server, "alice"), accepted()), (401, Some(before)));

    let rows = |output: &str| -> Vec<String> {
        let row = |line: &str| {
            [0, 3, 4].map(|column| line.split_whitespace().nth(column).expect("a column")).join(" ")
        };
        output.lines().skip(1).map(row).collect()
    };
    let first = node.operate(&["user", "list", "--limit", "2"]);
    assert_eq!(rows(&first.stdout), ["alice disabled 0", "bob enabled 1"]);
    assert!(first.stderr.contains("--after bob"), "{}", first.stderr);
    assert_eq!(rows(&user(node, &["list", "--after", "bob"])), ["carol enabled 1"]);

    user(node, &["enable", "alice"]);
    assert!(has_ended(&server, &alice), "old logins do not return");
    let (_, alice) = enter(&server, "/v1/login", "alice", PASSWORD);
    let mut session = open_session(node, token(&alice));
    let output = user(node, &["password", "alice"]);
    assert_eq!(session.await_close(), Some(Code::TOKEN_INVALID));
    assert!(has_ended(&server, &alice));
    assert_eq!(
        [PASSWORD, password_in(&output)].map(|it| enter(&server, "/v1/login", "alice", it).0),
        [401, 200]
    );

    let (_, phone) = enter(&server, "/v1/login", "bob", PASSWORD);
    user(node, &["logout", "bob", "--device", phone["device"].as_str().expect("an id")]);
    assert!(has_ended(&server, &phone));
    for device in [&phone["device"], &json!("0123456789abcdef")] {
        let said = node.operate(&["user", "logout", "bob", "--device", device.as_str().expect("an id")]);
        assert_refused(&said, 1, &["has no login on device"]);
    }
    assert_eq!(ask(&server, "GET /v1/me", token(&bob), &Value::Null).0, 200);
    user(node, &["logout", "bob"]);
    assert!(has_ended(&server, &bob));
    assert_eq!(log_in(&server, "bob"), 200);
    for command in ["disable", "enable", "password", "logout"] {
        assert_refused(&node.operate(&["user", command, "dave"]), 1, &["No account has the name dave"]);
    }
}

#[test]
fn users_of_a_backend_are_logged_out_in_their_own_tenant() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let data = dir.path().join("data");
    let issue = |tenant| {
        rig::throng(&["token", "--user", "dave", "--tenant", tenant, "--data-dir", crate::path(&data)])
    };
    let status = |token: &str| ask(&node.websocket(), "GET /v1/channels", token.trim(), &Value::Null).0;
    let [own, other] = ["7", "0"].map(|tenant| issue(tenant).stdout);
    let mut session = open_session(&node, own.trim());
    user(&node, &["logout", "sub:dave", "--tenant", "7"]);
    assert_eq!(session.await_close(), Some(Code::TOKEN_INVALID));
    assert_eq!([&own, &other, &issue("7").stdout].map(|token| status(token)), [401, 200, 200]);
    assert_refused(&node.operate(&["user", "logout", "dave", "--issuer", "nobody"]), 1, &["tokens.issuers"]);
}
