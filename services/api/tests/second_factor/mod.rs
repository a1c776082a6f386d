//! One-time codes and recovery codes. The app's tests take their codes from `oathtool`.

use serde_json::{Value, json};
use throng_api::FactorRule;
use throng_api_core::Name;
use throng_database::{NewLogin, Store};
use throng_runtime::unix_millis;
use throng_wire::DeviceId;
use totp_rs::{Builder, Secret};

use crate::rig::{Reply, Rig};
use crate::{PASSWORD, bob, text};

const SECRET: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const FACTOR: &str = "/v1/me/second-factor";

/// The code that an app shows this many steps from now.
fn code(steps: i64) -> String {
    let app =
        Builder::new().with_secret(Secret::try_from_base32(SECRET).expect("base32")).build().expect("valid");
    app.generate((unix_millis() / 1_000).saturating_add_signed(30 * steps)).to_string()
}

fn setup() -> Value {
    json!({"secret": SECRET, "code": code(0)})
}

/// Creates Bob with a second factor. Returns his token and his recovery codes.
fn protected(rig: &Rig) -> (String, Vec<String>) {
    let token = text(&bob(rig), "access_token");
    let mut state =
        rig.send("POST", FACTOR, &token, Some(&json!({"password": PASSWORD, "otp_setup": setup()}))).json();
    (token, serde_json::from_value(state["recovery_codes"].take()).expect("codes"))
}

fn log_in(rig: &Rig, otp: Option<&str>) -> Reply {
    rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD, "otp": otp}))
}

#[test]
fn each_code_works_once_even_for_parallel_logins() {
    let rig = Rig::start();
    let (token, recovery) = protected(&rig);
    log_in(&rig, None).is_problem(401, "otp_required", "give up");
    log_in(&rig, Some(&code(4))).is_problem(401, "otp_required", "give up");
    let without_password = json!({"name": "bob", "password": "a wrong one", "otp": recovery[0]});
    rig.post("/v1/login", &without_password).is_problem(401, "forbidden", "give up");
    for otp in [code(1), recovery[0].to_uppercase()] {
        let mut statuses = std::thread::scope(|scope| {
            [(); 4]
                .map(|()| scope.spawn(|| log_in(&rig, Some(&otp)).status))
                .map(|it| it.join().expect("no panic"))
        });
        statuses.sort_unstable();
        assert_eq!(statuses, [200, 401, 401, 401]);
    }
    assert_eq!(
        rig.get(FACTOR, &token).json(),
        json!({"enabled": true, "required": false, "recovery_codes_left": 9})
    );
}

#[test]
fn ten_wrong_codes_stop_guessing_across_restarts_but_not_a_recovery_code() {
    let rig = Rig::start();
    let (_, recovery) = protected(&rig);
    assert_eq!(["", "12345", "abcdef"].map(|typo| log_in(&rig, Some(typo)).status), [401; 3]);
    assert_eq!((10..22).filter(|steps| log_in(&rig, Some(&code(*steps))).status == 401).count(), 10);
    let rig = rig.restart();
    log_in(&rig, Some(&code(1))).is_problem(429, "rate_limited", "retry");
    assert_eq!(log_in(&rig, Some(&recovery[0])).status, 200);
    assert_eq!(log_in(&rig, Some(&code(1))).status, 200, "that has ended the wait");
}

#[test]
fn neither_a_reset_link_nor_a_token_with_the_password_gets_around_the_factor() {
    let rig = Rig::start();
    let (token, recovery) = protected(&rig);
    let link = rig.administer("POST", "people/bob/reset", &json!({})).expect("a link")["path"].take();
    let mut reset = json!({"code": link, "password": "a thief's sentence"});
    for (path, mut body) in [
        ("/v1/password/reset", reset.clone()),
        ("/v1/login", json!({"name": "bob", "password": PASSWORD})),
        (FACTOR, json!({"password": PASSWORD})),
    ] {
        for own_factor in [Value::Null, setup()] {
            body["otp_setup"] = own_factor;
            rig.send("POST", path, &token, Some(&body)).is_problem(401, "otp_required", "give up");
        }
    }
    assert_eq!(rig.get("/v1/me", &token).status, 200, "the password and the logins have not changed");

    reset["otp"] = recovery[0].clone().into();
    reset["password"] = PASSWORD.into();
    assert_eq!(rig.post("/v1/password/reset", &reset).status, 200);
    assert_eq!(log_in(&rig, None).status, 401, "the factor stays");
    rig.administer("PATCH", "people/bob", &json!({"remove_second_factor": true})).expect("removed");
    assert_eq!(log_in(&rig, None).status, 200);
}

#[test]
fn a_factor_needs_the_password_a_long_secret_and_its_code() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    for (status, password, secret, steps) in
        [(401, "", SECRET, 0), (422, PASSWORD, "GEZDGNBV", 0), (422, PASSWORD, SECRET, -2)]
    {
        let body = json!({"password": password, "otp_setup": {"secret": secret, "code": code(steps)}});
        assert_eq!(rig.send("POST", FACTOR, &token, Some(&body)).status, status);
    }
    assert_eq!(log_in(&rig, None).status, 200);
}

#[test]
fn new_staff_have_no_rights_until_they_have_the_required_factor() {
    let rig = Rig::start_with(|options| options.policy.second_factor = FactorRule::Staff);
    let token = text(&bob(&rig), "access_token");
    rig.administer("PATCH", "people/bob", &json!({"role": "moderator"})).expect("changed");
    assert_eq!(rig.get("/v1/admin/people", &token).status, 403);
    log_in(&rig, None).is_problem(401, "otp_setup_required", "give up");

    let login =
        rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD, "otp_setup": setup()})).json();
    assert_eq!(rig.get("/v1/admin/people", &token).status, 401, "the old login has not proved the factor");
    let token = text(&login, "access_token");
    assert_eq!(rig.get("/v1/admin/people", &token).status, 200);
    let removal = json!({"password": PASSWORD, "otp": login["recovery_codes"][0]});
    assert_eq!(rig.send("POST", FACTOR, &token, Some(&removal)).status, 403);
}

#[test]
fn a_stricter_policy_gives_no_tokens_to_new_or_old_logins() {
    for (refuses_passwords, second_factor, status) in
        [(false, FactorRule::Everyone, 401), (true, FactorRule::Optional, 422)]
    {
        let rig = Rig::start();
        let old = bob(&rig);
        let link = rig.administer("POST", "people/bob/reset", &json!({})).expect("a link")["path"].take();
        let rig = rig.restart_with(|options| {
            options.policy = throng_api::LoginPolicy { second_factor, refuses_passwords, ..options.policy };
        });
        for (status, path, body) in [
            (401, "/v1/token", json!({"refresh_token": old["refresh_token"]})),
            (401, "/v1/me/password", json!({"password": PASSWORD, "new_password": PASSWORD})),
            (status, "/v1/login", json!({"name": "bob", "password": PASSWORD})),
            (status, "/v1/accounts", json!({"name": "carol", "password": PASSWORD})),
            (status, "/v1/password/reset", json!({"code": link, "password": PASSWORD})),
        ] {
            assert_eq!(
                rig.send("POST", path, &text(&old, "access_token"), Some(&body)).status,
                status,
                "{path}"
            );
        }
    }
}

#[test]
fn a_new_factor_ends_the_links_that_give_access_to_accounts() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    rig.administer("PATCH", "people/bob", &json!({"role": "admin"})).expect("appointed");
    let post = |path, mut body: Value| {
        body["password"] = PASSWORD.into();
        rig.send("POST", path, &token, Some(&body)).json()
    };
    let invitations = ["admin", "member"].map(|role| post("/v1/admin/invitations", json!({"role": role})));
    let export = post("/v1/me/export", json!({}));
    post(FACTOR, json!({"otp_setup": setup()}));
    assert_eq!(
        invitations.map(|it| rig.post("/v1/links/inspect", &json!({"code": it["path"]})).status),
        [410, 200]
    );
    assert_eq!(rig.get(&text(&export, "path"), "").status, 410);
}

#[test]
fn a_request_that_was_checked_before_a_new_factor_neither_logs_in_nor_removes_it() {
    let mut store = None;
    let rig = Rig::start_with(|options| store = Store::new(&options.database));
    let store = store.expect("a database");
    let token = text(&bob(&rig), "access_token");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let name = Name::parse("bob").expect("a name");
    let checked = runtime.block_on(store.account(&name)).expect("readable").expect("it exists");
    rig.send("POST", FACTOR, &token, Some(&json!({"password": PASSWORD, "otp_setup": setup()})));

    let now_ms = unix_millis();
    let login = NewLogin { device: DeviceId(1), device_name: String::new(), now_ms, expires_ms: 2 * now_ms };
    assert!(!runtime.block_on(store.begin_login(&checked, &login, 10)).expect("writable"));
    runtime.block_on(store.remove_second_factor(checked.user, "an earlier secret")).expect("writable");
    assert_eq!(log_in(&rig, None).status, 401);
}
