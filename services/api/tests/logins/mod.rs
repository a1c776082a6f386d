//! The ways in which a login ends. The node's tests cover what that does to sessions.

use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use throng_rig::wait::PATIENCE;
use throng_wire::frame::LogOut;
use throng_wire::link::Op;

use crate::rig::{Reply, Rig};
use crate::{PASSWORD, bob, text};

fn log_in(rig: &Rig) -> Reply {
    rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD}))
}

fn refresh(rig: &Rig, tokens: &Value, id: Option<&str>) -> Reply {
    rig.post("/v1/token", &json!({"refresh_token": tokens["refresh_token"], "request_id": id}))
}

fn change_password(rig: &Rig, login: &Value, new: &str) -> Reply {
    let change = json!({"password": PASSWORD, "new_password": new});
    rig.send("POST", "/v1/me/password", &text(login, "access_token"), Some(&change))
}

/// Takes the devices whose logout was sent to their shard since the last call. A sweep may send one twice.
fn logged_out(rig: &Rig) -> BTreeSet<String> {
    let devices = rig.asked().into_iter().flat_map(|(_, op)| match op {
        // A session can outlast its token by the rig's hour of grace.
        Op::LogOut(LogOut { revocation, tokens_s: 4_500.. }) => revocation.devices.expect("not all devices"),
        other => panic!("{other:?}"),
    });
    devices.map(|device| device.to_string()).collect()
}

fn devices<const N: usize>(logins: [&Value; N]) -> BTreeSet<String> {
    logins.map(|login| text(login, "device")).into()
}

/// Waits until the logout of exactly this device is sent.
fn await_logout(rig: &Rig, login: &Value) {
    let deadline = Instant::now() + PATIENCE;
    while logged_out(rig) != devices([login]) {
        assert!(Instant::now() < deadline, "the shard was not told");
        thread::sleep(Duration::from_millis(50));
    }
}

/// SPEC W-AUTH-4.
#[test]
fn the_end_of_a_login_is_reported_to_the_shard_of_its_user() {
    let rig = Rig::start();
    let first = bob(&rig);
    let second = log_in(&rig).json();
    let third = log_in(&rig).json();
    assert_eq!(logged_out(&rig), devices([]));

    assert_eq!(rig.send("POST", "/v1/logout", &text(&first, "access_token"), None).status, 204);
    rig.get("/v1/channels", &text(&first, "access_token")).is_problem(401, "token_invalid", "reauthenticate");
    assert_eq!(logged_out(&rig), devices([&first]));

    let fourth = change_password(&rig, &second, "another password").json();
    assert!(logged_out(&rig).is_superset(&devices([&second, &third])));

    refresh(&rig, &fourth, None);
    refresh(&rig, &fourth, None).is_problem(401, "token_invalid", "reauthenticate");
    assert!(logged_out(&rig).is_superset(&devices([&fourth])));
}

#[test]
fn a_logout_is_confirmed_only_when_the_shard_has_it_and_is_completed_after_a_restart() {
    let rig = Rig::start();
    let here = bob(&rig);
    let there = log_in(&rig).json();
    rig.set_shards_down(true);
    change_password(&rig, &here, "another password").is_problem(503, "unavailable", "retry");
    assert_eq!(log_in(&rig).status, 200, "the password has not changed");

    let token = text(&there, "access_token");
    rig.send("POST", "/v1/logout", &token, None).is_problem(503, "unavailable", "retry");
    rig.get("/v1/me", &token).is_problem(401, "token_invalid", "reauthenticate");
    let rig = rig.restart();
    rig.asked();
    rig.set_shards_down(false);
    await_logout(&rig, &there);
    assert_eq!(rig.send("POST", "/v1/logout", &token, None).status, 204);
}

#[test]
fn a_login_that_expires_is_reported_to_its_shard_without_any_request() {
    let rig = Rig::start_with(|options| options.policy.login_life = Duration::from_secs(1));
    let login = bob(&rig);
    await_logout(&rig, &login); // which ends its sessions and its push subscription
    rig.get("/v1/me", &text(&login, "access_token")).is_problem(401, "token_invalid", "reauthenticate");
    refresh(&rig, &login, None).is_problem(401, "token_invalid", "reauthenticate");
}

#[test]
fn a_thief_who_repeats_a_refresh_ends_the_login() {
    let rig = Rig::start();
    bob(&rig);
    let one = Some("the id of the first client");
    let another = Some("the id of the second client");
    for (first, second) in [(one, another), (one, None), (None, one), (None, None)] {
        let copied = log_in(&rig).json();
        let next = refresh(&rig, &copied, first).json();
        refresh(&rig, &copied, second).is_problem(401, "token_invalid", "reauthenticate");
        refresh(&rig, &next, None).is_problem(401, "token_invalid", "reauthenticate");
    }
}

#[test]
fn no_login_with_the_old_password_survives_a_new_one() {
    // Hashing takes long enough that each thief has almost always read a hash that it has not checked yet.
    let rig = Rig::start_with(|options| options.hashing.memory_kib = 512);
    let owner = bob(&rig);
    thread::scope(|scope| {
        let steal = || (0..12).map(|_| log_in(&rig)).take_while(|reply| reply.status == 200).last();
        let thieves = [(); 4].map(|()| scope.spawn(steal));
        assert_eq!(change_password(&rig, &owner, "another password").status, 200);
        for login in thieves.into_iter().filter_map(|thief| thief.join().expect("no panic")) {
            refresh(&rig, &login.json(), None).is_problem(401, "token_invalid", "reauthenticate");
        }
    });
}

#[test]
fn of_two_changes_of_the_password_at_once_only_one_succeeds() {
    let rig = &Rig::start_with(|options| options.hashing.memory_kib = 512);
    let logins = [(bob(rig), "the first password"), (log_in(rig).json(), "the second password")];
    let changed = thread::scope(|scope| {
        let changes =
            logins.each_ref().map(|(login, new)| scope.spawn(move || change_password(rig, login, new)));
        changes.map(|change| change.join().expect("no panic").status == 200)
    });
    assert_ne!(changed[0], changed[1]);
    let works = |password| rig.post("/v1/login", &json!({"name": "bob", "password": password})).status == 200;
    assert_eq!(logins.map(|(_, new)| works(new)), changed);
}

#[test]
fn a_request_whose_body_comes_after_the_end_of_its_login_is_refused() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let held = [100, 100_000].map(|length| {
        let body = json!({"text": "x".repeat(length)}).to_string();
        let mut stream = rig.connect(&format!(
            "POST /v1/channels/{}/messages HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer {token}\r\n\
             Content-Type: application/json\r\nContent-Length: {}\r\nExpect: 100-continue\r\n\r\n",
            "ab".repeat(16),
            body.len()
        ));
        let mut interim = [0; b"HTTP/1.1 100 Continue\r\n\r\n".len()];
        stream.read_exact(&mut interim).expect("the service waits for the body");
        (stream, body)
    });
    assert_eq!(rig.send("POST", "/v1/logout", &token, None).status, 204);
    for (mut stream, body) in held {
        let mut answer = String::new();
        stream
            .write_all(body.as_bytes())
            .and_then(|()| stream.read_to_string(&mut answer))
            .expect("an answer");
        assert!(answer.starts_with("HTTP/1.1 401 "), "{answer}");
    }
}
