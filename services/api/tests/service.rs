//! The service as its clients see it: HTTP over loopback, with a database in a temporary directory.

mod boundaries;
mod channels;
mod connections;
mod expiries;
mod first_screen;
mod jobs;
mod limits;
mod logins;
mod polls;
mod rig;
mod search;
mod second_factor;
mod webhooks;

use rig::{Reply, Rig};
use serde_json::{Value, json};
use throng_database::Database;
use throng_wire::ServerTs;
use throng_wire::frame::{HideReads, Quiet, WorkingHours};
use throng_wire::link::Op;

const PASSWORD: &str = "correct horse battery staple";

fn bob(rig: &Rig) -> Value {
    let reply =
        rig.post("/v1/accounts", &json!({"name": "Bob", "password": PASSWORD, "display_name": "Bob S."}));
    assert_eq!(reply.status, 201, "{reply:?}");
    reply.json()
}

fn text(value: &Value, field: &str) -> String {
    value[field].as_str().unwrap_or_else(|| panic!("{field} is not in {value}")).to_owned()
}

#[test]
fn an_account_logs_in_and_changes_its_profile() {
    let rig = Rig::start();
    let first = bob(&rig);
    assert_eq!(first["profile"]["name"], "bob");
    assert_eq!(first["expires_in"], 900);
    let second = rig.post("/v1/login", &json!({"name": "BOB", "password": PASSWORD}));
    assert_eq!(second.status, 200, "{second:?}");
    let second = second.json();
    assert_eq!(second["profile"], first["profile"]);
    assert_ne!(second["device"], first["device"], "each login is a new device");

    let token = text(&second, "access_token");
    assert_eq!(rig.get("/v1/me", &token).json(), first["profile"]);
    let changed = rig.send("PATCH", "/v1/me", &token, Some(&json!({"display_name": " Zoe\u{308} "})));
    assert_eq!(changed.json()["display_name"], "Zoë");
    assert_eq!(rig.get("/v1/me", &text(&first, "access_token")).json()["display_name"], "Zoë");
}

#[test]
fn a_name_is_taken_once_and_a_failed_login_does_not_tell_whether_it_exists() {
    let rig = Rig::start();
    bob(&rig);
    let again = rig.post("/v1/accounts", &json!({"name": "bob", "password": "another password"}));
    again.is_problem(409, "conflict", "give up");
    let login =
        |name: &str, password: &str| rig.post("/v1/login", &json!({"name": name, "password": password}));
    let wrong = login("bob", "wrong password");
    wrong.is_problem(401, "forbidden", "give up");
    let unknown = login("nobody", "wrong password");
    assert_eq!((wrong.status, wrong.body), (unknown.status, unknown.body));
}

#[test]
fn a_refresh_token_works_once_and_its_reuse_ends_the_login() {
    let rig = Rig::start();
    let login = bob(&rig);
    let id = "0123456789abcdef";
    let refresh = |token: &str| rig.post("/v1/token", &json!({"refresh_token": token, "request_id": id}));
    let first = text(&login, "refresh_token");
    let short = rig.post("/v1/token", &json!({"refresh_token": first, "request_id": id[1..]}));
    short.is_problem(422, "limit", "give up");
    let second = text(&refresh(&first).json(), "refresh_token");
    assert_ne!(first, second);
    // The answer may have been lost, so the client gets the same token again.
    assert_eq!(text(&refresh(&first).json(), "refresh_token"), second);
    let third = refresh(&second).json();
    // Two generations later it can only be a copy.
    refresh(&first).is_problem(401, "token_invalid", "reauthenticate");
    refresh(&text(&third, "refresh_token")).is_problem(401, "token_invalid", "reauthenticate");
    rig.get("/v1/me", &text(&third, "access_token")).is_problem(401, "token_invalid", "reauthenticate");
    refresh("nonsense").is_problem(401, "token_invalid", "reauthenticate");
}

#[test]
fn a_new_password_logs_out_all_other_devices() {
    let rig = Rig::start();
    let here = bob(&rig);
    let there = rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD})).json();
    let mine = text(&here, "access_token");
    let other = text(&there, "access_token");
    let change = |password: &str, new: &str| {
        let body = json!({"password": password, "new_password": new});
        rig.send("POST", "/v1/me/password", &mine, Some(&body))
    };
    change("wrong password", "another password").is_problem(401, "forbidden", "give up");
    change(PASSWORD, "short").is_problem(422, "limit", "give up");
    assert_eq!(rig.get("/v1/me", &other).status, 200, "nothing has changed yet");
    let new = change(PASSWORD, "another password").json();
    assert_eq!(rig.get("/v1/me", &text(&new, "access_token")).json(), here["profile"]);
    assert_ne!(new["device"], here["device"]);
    rig.get("/v1/me", &mine).is_problem(401, "token_invalid", "reauthenticate"); // someone may have a copy
    rig.get("/v1/me", &other).is_problem(401, "token_invalid", "reauthenticate");
    let login = |password: &str| rig.post("/v1/login", &json!({"name": "bob", "password": password})).status;
    assert_eq!((login(PASSWORD), login("another password")), (401, 200));
}

#[test]
fn a_server_may_keep_people_from_creating_accounts() {
    let rig = Rig::start_with(|options| options.policy.sign_up = false);
    let reply = rig.post("/v1/accounts", &json!({"name": "bob", "password": PASSWORD}));
    reply.is_problem(403, "forbidden", "give up");
}

#[test]
fn devices_choose_only_push_services_that_the_operator_allows() {
    let services = vec!["fcm.googleapis.com".into(), "*.push.apple.com".into()];
    let public_key = "key".into();
    let allow_private = false;
    let has_webhook = false;
    let push = throng_api::Push { public_key, allow_private, has_webhook, services, apps: Vec::new() };
    let rig = Rig::start_with(|options| options.push = Some(push));
    let token = text(&bob(&rig), "access_token");
    let keys = json!({"p256dh": format!("BA{}", "A".repeat(85)), "auth": "A".repeat(22)});
    let subscribe = |endpoint: &str| {
        let subscription = json!({"endpoint": endpoint, "keys": keys});
        rig.send("PUT", "/v1/devices/self/push", &token, Some(&subscription))
    };
    for endpoint in ["https://fcm.googleapis.com/fcm/send/a", "https://web.push.apple.com/a"] {
        // No shard has a leader in this test, so the next step fails.
        subscribe(endpoint).is_problem(503, "unavailable", "retry");
    }
    for endpoint in [
        "https://victim.example/a",
        "https://fcm.googleapis.com.victim.example/a",
        "https://fcm.googleapis.com@victim.example/a",
        "https://victim.example/push.apple.com",
        "https://victimpush.apple.com/a",
        "https://fcm.googleapis.com:443@victim.example/",
        "https://fcm.googleapis.com:444/a",
        "https://FCM.googleapis.com/a",
    ] {
        subscribe(endpoint).is_problem(403, "forbidden", "give up");
    }
}

#[test]
fn a_logout_ends_one_device() {
    let rig = Rig::start();
    let here = bob(&rig);
    let there = rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD})).json();
    let mine = text(&here, "access_token");
    let other = text(&there, "access_token");
    assert_eq!(rig.send("POST", "/v1/logout", &mine, None).status, 204);
    rig.get("/v1/me", &mine).is_problem(401, "token_invalid", "reauthenticate");
    let refreshed = rig.post("/v1/token", &json!({"refresh_token": text(&here, "refresh_token")}));
    refreshed.is_problem(401, "token_invalid", "reauthenticate");
    assert_eq!(rig.get("/v1/me", &other).status, 200);
}

#[test]
fn users_find_each_other_by_name_and_by_id() {
    let rig = Rig::start();
    let bob = bob(&rig);
    let alice = rig.post("/v1/accounts", &json!({"name": "alice", "password": PASSWORD})).json();
    let token = text(&alice, "access_token");
    let users = |query: &str| rig.get(&format!("/v1/users?{query}"), &token).json()["users"].clone();
    assert_eq!(users("name=Bob"), json!([bob["profile"]]));
    assert_eq!(users("name=bo"), json!([]));
    assert_eq!(users("name=%27%20OR%201=1%20--"), json!([]));
    let a = text(&alice["profile"], "id");
    let b = text(&bob["profile"], "id");
    let unknown = "0".repeat(32);
    assert_eq!(users(&format!("ids={b},{unknown},{a}")), json!([alice["profile"], bob["profile"]]));
    assert_eq!(users("ids="), json!([]));
    rig.get("/v1/users", &token).is_problem(400, "protocol", "give up");
    rig.get("/v1/users?ids=x", &token).is_problem(400, "protocol", "give up");
    let many = vec![b; 101].join(",");
    rig.get(&format!("/v1/users?ids={many}"), &token).is_problem(422, "limit", "give up");
    rig.get("/v1/users?name=bob", "").is_problem(401, "auth_required", "reauthenticate");
}

#[test]
fn all_devices_of_a_person_share_settings() {
    let rig = Rig::start();
    let here = text(&bob(&rig), "access_token");
    let there =
        text(&rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD})).json(), "access_token");
    let alice = rig.post("/v1/accounts", &json!({"name": "alice", "password": PASSWORD})).json();
    let change = |body: &Value| rig.send("PATCH", "/v1/me/settings", &here, Some(body));
    let get = |token: &str| rig.get("/v1/me/settings", token).json();
    assert_eq!(get(&there), json!({"read_receipts": true, "quiet_until": 0, "app": {}}));
    let changed = change(&json!({"read_receipts": false, "app": {"language": "de", "colours": {"own": 3}}}));
    let expected =
        json!({"read_receipts": false, "quiet_until": 0, "app": {"language": "de", "colours": {"own": 3}}});
    assert_eq!((changed.status, changed.json(), get(&there)), (200, expected.clone(), expected));
    assert_eq!(change(&json!({"app": {"colours": null}})).json()["read_receipts"], false, "it stays");
    assert_eq!(
        get(&text(&alice, "access_token")),
        json!({"read_receipts": true, "quiet_until": 0, "app": {}})
    );

    for name in ["", "a b", "\u{e9}", "a'; DROP TABLE accounts; --", &"x".repeat(65)] {
        change(&json!({"app": {name: 1}})).is_problem(422, "limit", "give up");
    }
    change(&json!({"app": {"long": "x".repeat(1_023)}})).is_problem(422, "limit", "give up");
    let many = |count: usize| -> Value {
        let settings = (0..count).map(|n| (format!("n{n}"), json!(n)));
        json!({"app": settings.collect::<serde_json::Map<_, _>>()})
    };
    change(&many(99)).is_problem(422, "limit", "give up"); // with the language and `read_receipts`, 101
    assert_eq!(get(&here)["app"], json!({"language": "de"}), "all or nothing");
    assert_eq!(change(&many(98)).status, 200);
}

#[test]
fn settings_return_numbers_unchanged() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let app = r#"{"at":[-131.63087211953556,1.0,1e400],"id":18446744073709551617}"#;
    let body = format!(r#"{{"app":{app}}}"#);
    let head = format!(
        "Host: x\r\nAuthorization: Bearer {token}\r\nContent-Type: application/json\r\nConnection: close"
    );
    rig.raw(&format!(
        "PATCH /v1/me/settings HTTP/1.1\r\n{head}\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    ));
    let stored = rig.get("/v1/me/settings", &token).body;
    assert!(stored.contains(app), "{stored}");
}

#[test]
fn a_quiet_time_is_stored_and_sent_to_the_shard_of_the_user() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let change =
        |until: u64| rig.send("PATCH", "/v1/me/settings", &token, Some(&json!({"quiet_until": until})));
    for until in [(1_u64 << 53) - 1, 0] {
        assert_eq!(change(until).json(), json!({"read_receipts": true, "quiet_until": until, "app": {}}));
        let sent =
            Op::Quiet(Quiet { until: ServerTs(until).min(ServerTs::MAX), hours: WorkingHours::default() });
        assert!(rig.asked().iter().any(|(_, op)| *op == sent));
    }
    change(1 << 53).is_problem(422, "limit", "give up");
}

#[test]
fn working_hours_reach_the_shard_and_stay_when_a_quiet_time_changes() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let change = |change| rig.send("PATCH", "/v1/me/settings", &token, Some(&change));
    let last = || rig.asked().pop().map(|(_, op)| op);
    let week = json!({"days": [1, 2, 3, 4, 5], "from": 540, "until": 1020, "utc_offset": -300});
    let hours = WorkingHours::new(0x1f, 540, 1_020, -300).expect("valid");
    assert_eq!(change(json!({"working_hours": week})).json()["working_hours"], week);
    assert_eq!(last(), Some(Op::Quiet(Quiet { until: ServerTs(0), hours })));
    let until = ServerTs(1_700_000_000_000);
    change(json!({"quiet_until": until.0}));
    assert_eq!(last(), Some(Op::Quiet(Quiet { until, hours })));
    for (name, value) in
        [("days", json!([0])), ("days", json!([8])), ("until", json!(1440)), ("utc_offset", json!(3600))]
    {
        let mut wrong = week.clone();
        wrong[name] = value;
        change(json!({"working_hours": wrong})).is_problem(422, "limit", "give up");
    }
    let off = json!({"days": [], "from": 0, "until": 0, "utc_offset": 0});
    assert!(change(json!({"working_hours": off})).json()["working_hours"].is_null());
    assert_eq!(last(), Some(Op::Quiet(Quiet { until, hours: WorkingHours::default() })));
}

#[test]
fn people_see_their_devices_and_log_out_a_lost_one() {
    let rig = Rig::start();
    let here = bob(&rig);
    let login = |name: &str| {
        rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD, "device_name": name}))
    };
    let phone = login("Bob's phone").json();
    login("\u{7}").is_problem(422, "limit", "give up");
    let mine = text(&here, "access_token");
    let lost = text(&phone, "access_token");
    let devices = || rig.get("/v1/me/devices", &mine).json()["devices"].clone();
    let found = devices().as_array().expect("a list").clone();
    assert_eq!(found.len(), 2);
    let device = |login: &Value| found.iter().find(|device| device["id"] == login["device"]).expect("listed");
    assert_eq!(
        (&device(&phone)["name"], &device(&phone)["is_current"]),
        (&"Bob's phone".into(), &false.into())
    );
    assert_eq!((device(&here).get("name"), &device(&here)["is_current"]), (None, &true.into()));

    let path = format!("/v1/me/devices/{}/logout", text(&phone, "device"));
    let log_out =
        |token: &str, password: &str| rig.send("POST", &path, token, Some(&json!({"password": password})));
    let other = rig.post("/v1/accounts", &json!({"name": "alice", "password": PASSWORD})).json();
    log_out(&text(&other, "access_token"), PASSWORD).is_problem(404, "not_found", "give up");
    log_out(&mine, "a token is not enough").is_problem(401, "forbidden", "give up");
    assert_eq!(rig.get("/v1/me", &lost).status, 200);
    assert_eq!(log_out(&mine, PASSWORD).status, 204);
    rig.get("/v1/me", &lost).is_problem(401, "token_invalid", "reauthenticate");
    let refreshed = rig.post("/v1/token", &json!({"refresh_token": text(&phone, "refresh_token")}));
    refreshed.is_problem(401, "token_invalid", "reauthenticate");
    assert_eq!(devices().as_array().map(Vec::len), Some(1));
    log_out(&mine, PASSWORD).is_problem(404, "not_found", "give up");
}

#[test]
fn operators_set_how_many_devices_an_account_has() {
    let rig = Rig::start_with(|options| options.policy.logins_per_account = 2);
    let first = text(&bob(&rig), "access_token");
    let login = || rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD})).json();
    let second = text(&login(), "access_token");
    assert_eq!(rig.get("/v1/me", &first).status, 200);
    // Logins are ordered by the time of their last refresh, which has milliseconds.
    std::thread::sleep(std::time::Duration::from_millis(2));
    let third = text(&login(), "access_token");
    let left = [first, second, third].map(|token| rig.get("/v1/me", &token).status);
    assert_eq!((left.iter().filter(|status| **status == 200).count(), left[2]), (2, 200), "{left:?}");
}

#[test]
fn bad_input_is_refused_with_its_reason() {
    let rig = Rig::start();
    let sign_up = |name: &str, password: &str, display_name: &str| {
        rig.post("/v1/accounts", &json!({"name": name, "password": password, "display_name": display_name}))
    };
    for name in
        ["ab", "bob\u{200b}", "b'; DROP TABLE accounts; --", "bob\r\nSet-Cookie: a=b", &"x".repeat(33)]
    {
        sign_up(name, PASSWORD, "Bob").is_problem(422, "limit", "give up");
    }
    sign_up("bob", "short", "Bob").is_problem(422, "limit", "give up");
    sign_up("bob", PASSWORD, "\u{202e}boB").is_problem(422, "limit", "give up");
    assert_eq!(
        sign_up("bob", PASSWORD, "'; DROP TABLE accounts; --").status,
        201,
        "a strange name, but legible"
    );
    assert_eq!(rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD})).status, 200);

    // Just above the limit, so that the server has read all of it when it answers. If it closed the connection with
    // unread data, the client might see a reset instead of the answer.
    let long = "x".repeat(throng_api::limits::BODY_BYTES_MAX);
    rig.post("/v1/accounts", &json!({"name": long})).is_problem(413, "body_too_large", "give up");
    rig.post("/v1/accounts", &json!({"name": "carol"})).is_problem(400, "protocol", "give up");
    rig.get("/v1/nothing", "").is_problem(404, "not_found", "give up");
    rig.send("DELETE", "/v1/me", "", None).is_problem(405, "unsupported", "give up");
    let typed = "POST /v1/login HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: 2\r\n\r\n{}";
    rig.raw(typed).is_problem(415, "unsupported", "give up");
    rig.get("/v1/ws", "").is_problem(426, "unsupported", "give up");
}

#[test]
fn a_name_that_is_not_utf8_is_refused() {
    let rig = Rig::start();
    // A byte that never occurs in UTF-8, a truncated sequence, and an escaped half of a surrogate pair.
    for name in [&b"bob\xff"[..], &b"bob\xc3"[..], &br"bob\ud800"[..]] {
        let body = [&br#"{"password": "long enough", "name": ""#[..], name, &br#""}"#[..]].concat();
        let head = format!(
            "POST /v1/accounts HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Type: application/json\r\n\
             Content-Length: {}\r\n\r\n",
            body.len()
        );
        rig.raw(&[head.into_bytes(), body].concat()).is_problem(400, "protocol", "give up");
    }
    bob(&rig); // the valid part of the name is still free
}

/// Browsers send neither tokens nor JSON to another site unless it allows that.
#[test]
fn pages_of_other_sites_cannot_use_a_login() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let origin = "Origin: https://evil.example\r\n";
    let asked = "Access-Control-Request-Method: PATCH\r\nAccess-Control-Request-Headers: authorization\r\n";
    let preflight = rig.request("OPTIONS", "/v1/me", &format!("{origin}{asked}"), None);
    let profile = rig.request("GET", "/v1/me", &format!("{origin}Authorization: Bearer {token}\r\n"), None);
    assert_eq!((preflight.status, profile.status), (405, 200));
    for reply in [preflight, profile] {
        let head = reply.head.to_lowercase();
        assert!(!head.contains("access-control-") && !head.contains("set-cookie"), "{head}");
    }
    // Forms need no permission.
    for kind in ["text/plain", "application/x-www-form-urlencoded", "multipart/form-data; boundary=a"] {
        let body = json!({"name": "bob", "password": PASSWORD}).to_string();
        let form = format!(
            "POST /v1/login HTTP/1.1\r\nHost: x\r\nConnection: close\r\n{origin}Content-Type: {kind}\r\n\
             Content-Length: {}\r\n\r\n{body}",
            body.len()
        );
        rig.raw(&form).is_problem(415, "unsupported", "give up");
    }
}

#[test]
fn pages_of_listed_origins_can_use_the_service() {
    let rig = Rig::start_with(|options| options.origins = vec!["https://app.example".into()]);
    let asked = "Access-Control-Request-Method: PATCH\r\nAccess-Control-Request-Headers: authorization\r\n";
    for (origin, is_allowed) in
        [("https://app.example", true), ("https://app.example.org", false), ("null", false)]
    {
        let preflight = rig.request("OPTIONS", "/v1/me", &format!("Origin: {origin}\r\n{asked}"), None);
        let refusal = rig.request("GET", "/v1/me", &format!("Origin: {origin}\r\n"), None);
        assert_eq!((preflight.status, refusal.status), (200, 401));
        assert!(preflight.head.contains("authorization"), "{}", preflight.head);
        for head in [preflight.head, refusal.head] {
            assert_eq!(head.to_lowercase().contains("access-control-allow-origin"), is_allowed, "{head}");
        }
    }
}

#[test]
fn a_refused_change_of_settings_shows_no_read_marks_and_stops_no_notifications() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let change = |is_shown: bool| {
        let app: serde_json::Map<_, _> = (0..60).map(|n| (format!("{is_shown}{n}"), json!(n))).collect();
        rig.send(
            "PATCH",
            "/v1/me/settings",
            &token,
            Some(&json!({"read_receipts": is_shown, "quiet_until": u64::from(is_shown) * 1_700_000_000_000, "app": app})),
        )
        .status
    };
    assert_eq!((change(false), change(true)), (200, 422));
    assert!(matches!(
        rig.asked()[..],
        [(_, Op::HideReads(HideReads { is_hidden: true })), (_, Op::Quiet(Quiet { until: ServerTs(0), .. }))]
    ));
}

/// Set for the process in which files cannot grow.
const FULL: &str = "THRONG_TEST_FULL_DISK";

/// No account that was confirmed is lost, and a name that was refused can sign up when there is space.
#[test]
fn a_full_disk_refuses_new_accounts_and_loses_none() {
    // A sign-up writes about eight pages of 8 blocks. With these sizes, the disk fills up at different points of it.
    for blocks in [2_000, 2_016, 2_032, 2_048] {
        fill_the_disk_and_restart(blocks);
    }
}

fn fill_the_disk_and_restart(blocks: u32) {
    let dir = tempfile::tempdir().expect("a directory");
    let program = std::env::current_exe().expect("this test");
    let mut limited = std::process::Command::new("/bin/sh");
    // A write beyond this many blocks of 512 bytes fails. Without the trap, it would end the process.
    limited.arg("-c").arg(format!("trap '' XFSZ; ulimit -f {blocks}; exec \"$0\" \"$@\"")).arg(program);
    limited.args(["--exact", "accounts_until_the_disk_is_full", "--ignored", "--nocapture"]);
    let output = limited.env(FULL, dir.path()).output().expect("it runs");
    let printed = String::from_utf8(output.stdout).expect("text");
    assert!(output.status.success(), "{printed}{}", String::from_utf8_lossy(&output.stderr));
    let confirmed = printed.lines().filter_map(|line| line.strip_prefix("confirmed ")).collect::<Vec<_>>();
    assert!(confirmed.len() > 5, "{printed}");
    let rig = Rig::start_with(|options| options.database = Database::File(dir.path().join("full.sqlite")));
    for name in confirmed {
        assert_eq!(rig.post("/v1/login", &json!({"name": name, "password": PASSWORD})).status, 200, "{name}");
    }
    let refused = printed.lines().find_map(|line| line.strip_prefix("refused ")).expect("the disk was full");
    let again = rig.post("/v1/accounts", &json!({"name": refused, "password": PASSWORD}));
    assert_eq!(again.status, 201, "{refused} with {blocks} blocks: {again:?}");
}

#[test]
#[ignore = "started by a_full_disk_refuses_new_accounts_and_loses_none, with a limit for files"]
fn accounts_until_the_disk_is_full() {
    let dir = std::path::PathBuf::from(std::env::var_os(FULL).expect("the other test sets it"));
    let rig = Rig::start_with(|options| options.database = Database::File(dir.join("full.sqlite")));
    let token = text(&bob(&rig), "access_token");
    println!("\nconfirmed bob");
    for number in 0..10_000 {
        let name = format!("user{number}");
        let reply = rig.post("/v1/accounts", &json!({"name": name, "password": PASSWORD}));
        if reply.status != 201 {
            reply.is_problem(503, "unavailable", "retry");
            assert_eq!(rig.get("/v1/me", &token).status, 200, "reading still works");
            println!("refused {name}");
            return;
        }
        println!("confirmed {name}");
    }
    panic!("the disk is not full");
}

const ENDPOINTS: &[&str] = &[
    "delete /v1/admin/default-groups/{channel}",
    "delete /v1/admin/invitations/{invitation}",
    "delete /v1/bots/{bot}",
    "delete /v1/bots/{bot}/keys/{key}",
    "delete /v1/channels/{channel}",
    "delete /v1/channels/{channel}/bans/{user}",
    "delete /v1/channels/{channel}/files/{file}",
    "delete /v1/channels/{channel}/hooks/{hook}",
    "delete /v1/channels/{channel}/invitations",
    "delete /v1/channels/{channel}/members/{user}",
    "delete /v1/channels/{channel}/messages/{seq}",
    "delete /v1/channels/{channel}/messages/{seq}/reactions/{emoji}",
    "delete /v1/channels/{channel}/photo",
    "delete /v1/channels/{channel}/pins/{seq}",
    "delete /v1/devices/self/push",
    "delete /v1/me/blocks/{user}",
    "delete /v1/me/contacts/{user}",
    "delete /v1/me/photo",
    "delete /v1/requests/{channel}",
    "delete /v1/service/reports/{report}",
    "delete /v1/threads/{channel}/{seq}",
    "delete /v1/uploads/{upload}",
    "delete /v1/webhooks/{name}",
    "get /.well-known/jwks.json",
    "get /v1/admin/default-groups",
    "get /v1/admin/features",
    "get /v1/admin/grants",
    "get /v1/admin/invitations",
    "get /v1/admin/log",
    "get /v1/admin/mail",
    "get /v1/admin/people",
    "get /v1/admin/people/{person}",
    "get /v1/admin/people/{person}/belongings",
    "get /v1/admin/reports",
    "get /v1/admin/reports/{report}/files/{seq}",
    "get /v1/admin/retention",
    "get /v1/admin/storage",
    "get /v1/blobs/{grant}",
    "get /v1/bots",
    "get /v1/channels",
    "get /v1/channels/{channel}",
    "get /v1/channels/{channel}/bans",
    "get /v1/channels/{channel}/events",
    "get /v1/channels/{channel}/hooks",
    "get /v1/channels/{channel}/members",
    "get /v1/channels/{channel}/messages",
    "get /v1/channels/{channel}/messages/{seq}/files",
    "get /v1/channels/{channel}/messages/{seq}/preview",
    "get /v1/channels/{channel}/messages/{seq}/reactions",
    "get /v1/channels/{channel}/messages/{seq}/thread",
    "get /v1/channels/{channel}/pins",
    "get /v1/channels/{channel}/readers",
    "get /v1/colleagues",
    "get /v1/devices/self/push",
    "get /v1/directory",
    "get /v1/discover",
    "get /v1/events/{id}",
    "get /v1/exports/{code}",
    "get /v1/ice",
    "get /v1/inbox",
    "get /v1/inbox/frames",
    "get /v1/invitations/{code}",
    "get /v1/login",
    "get /v1/me",
    "get /v1/me/blocks",
    "get /v1/me/contacts",
    "get /v1/me/devices",
    "get /v1/me/mail",
    "get /v1/me/second-factor",
    "get /v1/me/settings",
    "get /v1/mentions",
    "get /v1/openapi.json",
    "get /v1/photos/{owner}/{photo}",
    "get /v1/presence/{user}",
    "get /v1/push",
    "get /v1/requests",
    "get /v1/search",
    "get /v1/service/channels",
    "get /v1/service/channels/{channel}/record",
    "get /v1/service/contents",
    "get /v1/service/records",
    "get /v1/service/reports",
    "get /v1/service/users/{user}/erasure",
    "get /v1/service/users/{user}/export",
    "get /v1/threads",
    "get /v1/updates",
    "get /v1/users",
    "get /v1/webhooks",
    "head /v1/uploads/{upload}",
    "options /v1/channels/{channel}/uploads",
    "patch /v1/admin/features",
    "patch /v1/admin/people/{person}",
    "patch /v1/channels/{channel}",
    "patch /v1/channels/{channel}/flags",
    "patch /v1/channels/{channel}/members/{user}",
    "patch /v1/channels/{channel}/messages/{seq}",
    "patch /v1/me",
    "patch /v1/me/mail",
    "patch /v1/me/settings",
    "patch /v1/uploads/{upload}",
    "post /hooks/{key}",
    "post /v1/accounts",
    "post /v1/admin/invitations",
    "post /v1/admin/mail/claims",
    "post /v1/admin/mail/test",
    "post /v1/admin/people/{person}/erase",
    "post /v1/admin/people/{person}/export",
    "post /v1/admin/people/{person}/handover",
    "post /v1/admin/people/{person}/oidc",
    "post /v1/admin/people/{person}/reset",
    "post /v1/admin/reports/{report}/close",
    "post /v1/bots",
    "post /v1/bots/token",
    "post /v1/bots/{bot}/keys",
    "post /v1/channels",
    "post /v1/channels/{channel}/files",
    "post /v1/channels/{channel}/files/copies",
    "post /v1/channels/{channel}/hooks",
    "post /v1/channels/{channel}/invitations",
    "post /v1/channels/{channel}/messages",
    "post /v1/channels/{channel}/presence",
    "post /v1/channels/{channel}/uploads",
    "post /v1/inbox/rows",
    "post /v1/invitations/{code}",
    "post /v1/links/inspect",
    "post /v1/login",
    "post /v1/logout",
    "post /v1/mail/confirm",
    "post /v1/mail/unsubscribe/{code}",
    "post /v1/me/devices/{device}/logout",
    "post /v1/me/erase",
    "post /v1/me/export",
    "post /v1/me/key-permit",
    "post /v1/me/mail/address",
    "post /v1/me/password",
    "post /v1/me/second-factor",
    "post /v1/oidc/confirm",
    "post /v1/oidc/login",
    "post /v1/oidc/start",
    "post /v1/password/forgot",
    "post /v1/password/reset",
    "post /v1/reports",
    "post /v1/service/tokens",
    "post /v1/service/users/{user}/erasure",
    "post /v1/service/users/{user}/logout",
    "post /v1/token",
    "post /v1/uploads/{upload}/file",
    "put /v1/admin/default-groups/{channel}",
    "put /v1/admin/grants",
    "put /v1/admin/people/{person}/address",
    "put /v1/admin/retention",
    "put /v1/admin/sign-up",
    "put /v1/channels/{channel}/bans/{user}",
    "put /v1/channels/{channel}/members/{user}",
    "put /v1/channels/{channel}/messages/{seq}/reactions/{emoji}",
    "put /v1/channels/{channel}/messages/{seq}/thread/read",
    "put /v1/channels/{channel}/photo",
    "put /v1/channels/{channel}/pins/{seq}",
    "put /v1/channels/{channel}/read",
    "put /v1/devices/self/push",
    "put /v1/me/blocks/{user}",
    "put /v1/me/contacts/{user}",
    "put /v1/me/photo",
    "put /v1/requests/{channel}",
    "put /v1/service/channels/{channel}/record",
    "put /v1/service/users/{user}",
    "put /v1/webhooks/{name}",
];

#[test]
fn the_document_lists_the_endpoints_and_a_page_tries_them() {
    let rig = Rig::start();
    let document = rig.get("/v1/openapi.json", "").json();
    assert!(text(&document, "openapi").starts_with("3.1"), "{}", document["openapi"]);
    let paths = document["paths"].as_object().expect("paths");
    let mut listed: Vec<_> = paths
        .iter()
        .flat_map(|(path, methods)| {
            methods.as_object().expect("methods").keys().map(move |m| format!("{m} {path}"))
        })
        .collect();
    listed.sort();
    assert_eq!(listed, ENDPOINTS);
    let refused = serde_json::json!({
        "description": "The access token is missing, invalid or expired.",
        "content": { "application/problem+json": { "schema": { "$ref": "#/components/schemas/Problem" } } },
    });
    assert_eq!(paths["/v1/me"]["get"]["responses"]["401"], refused);
    assert!(paths["/v1/links/inspect"]["post"]["responses"]["401"].is_null(), "it needs no token");
    for (path, kind) in
        [("/v1/docs", "text/html"), ("/v1/docs/page.js", "text/javascript"), ("/", "text/html")]
    {
        let page = rig.get(path, "");
        assert_eq!(page.status, 200, "{path}");
        let head = page.head.to_lowercase();
        for expected in
            [kind, "content-security-policy: default-src 'self'", "x-content-type-options: nosniff"]
        {
            assert!(head.contains(expected), "{expected} is not in {head}");
        }
    }
}

#[test]
fn a_connection_serves_several_requests_and_accounts_survive_a_restart() {
    let rig = Rig::start();
    let login = bob(&rig);
    let request = "GET /v1/me HTTP/1.1\r\nHost: x\r\n\r\n";
    let replies =
        rig.raw(&format!("{request}{}", request.replace("Host: x", "Host: x\r\nConnection: close")));
    assert_eq!(
        replies.body.matches("HTTP/1.1 401").count(),
        1,
        "the second answer follows the first: {replies:?}"
    );
    let rig = rig.restart();
    assert_eq!(rig.get("/v1/me", &text(&login, "access_token")).status, 200);
}

#[test]
fn without_a_shared_database_requests_say_so() {
    let rig = Rig::start_with(|options| options.database = Database::None("Set accounts.database."));
    let reply: Reply = rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD}));
    reply.is_problem(503, "unavailable", "retry");
    assert_eq!(reply.json()["detail"], "Set accounts.database.");
    assert_eq!(rig.get("/v1/openapi.json", "").status, 200);
}

/// The other tests use SQLite. `./x http` runs this one on PostgreSQL.
#[test]
#[ignore = "needs an empty PostgreSQL database in THRONG_TEST_POSTGRES"]
fn every_statement_works_on_postgresql() {
    let url = std::env::var("THRONG_TEST_POSTGRES").expect("THRONG_TEST_POSTGRES names an empty database");
    let postgres = throng_database::Postgres::parse(&url).expect("a URL");
    every_statement_works(&Rig::start_with(|options| options.database = Database::Postgres(postgres)));
}

#[test]
fn every_statement_works_on_sqlite() {
    every_statement_works(&Rig::start());
}

fn every_statement_works(rig: &Rig) {
    let first = bob(rig);
    let again = rig.post("/v1/accounts", &json!({"name": "bob", "password": PASSWORD}));
    again.is_problem(409, "conflict", "give up");
    let refreshed = rig.post("/v1/token", &json!({"refresh_token": text(&first, "refresh_token")}));
    let oldest = text(&refreshed.json(), "access_token");
    let changed = rig.send("PATCH", "/v1/me", &oldest, Some(&json!({"display_name": "Robert"}))).json();
    let found = rig.get(&format!("/v1/users?ids={},{}", text(&changed, "id"), "0".repeat(32)), &oldest);
    assert_eq!(found.json()["users"], json!([changed]));
    assert_eq!(rig.get("/v1/me/devices", &oldest).json()["devices"][0]["is_current"], true);
    let set = |app: Value| rig.send("PATCH", "/v1/me/settings", &oldest, Some(&json!({"app": app}))).json();
    assert_eq!(set(json!({"language": "de", "sounds": ["a", "'b'"]}))["app"]["language"], "de");
    assert_eq!(set(json!({"language": "fr", "sounds": null}))["app"], json!({"language": "fr"}));
    // An account has a limited number of logins; a new one ends the oldest.
    let login = || rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD})).json();
    for _ in 1..throng_api::limits::LOGINS_PER_ACCOUNT {
        login();
    }
    assert_eq!(rig.get("/v1/me", &oldest).status, 200);
    let newest = text(&login(), "access_token");
    rig.get("/v1/me", &oldest).is_problem(401, "token_invalid", "reauthenticate");
    let change = json!({"password": PASSWORD, "new_password": "another password"});
    let newest = text(&rig.send("POST", "/v1/me/password", &newest, Some(&change)).json(), "access_token");
    assert_eq!(rig.send("POST", "/v1/logout", &newest, None).status, 204);
    rig.get("/v1/me", &newest).is_problem(401, "token_invalid", "reauthenticate");
}
