//! What strangers and other devices cannot use up, and what people cannot choose.

use std::io::Read;
use std::time::{Duration, Instant};

use serde_json::json;
use throng_api::Rate;
use throng_api::limits::{IDLE_MAX, PROMPT_REFUSALS, REFUSAL_DELAY, connections_max};

use crate::rig::{Reply, Rig};
use crate::{PASSWORD, bob, text};

const WRONG: &str = "wrong password";

fn log_in(rig: &Rig, from: &str, name: &str, password: &str) -> Reply {
    rig.post_from(from, "/v1/login", &json!({"name": name, "password": password}))
}

fn change_password(rig: &Rig, token: &str, password: &str, new: &str) -> Reply {
    rig.send("POST", "/v1/me/password", token, Some(&json!({"password": password, "new_password": new})))
}

#[test]
fn guesses_are_limited_by_address_and_by_name() {
    let rig = Rig::start_with(|options| {
        options.rates.guesses.per_client.burst = 3;
        options.rates.attempts_per_address.burst = 7;
    });
    bob(&rig);
    assert!((0..3).all(|_| log_in(&rig, "192.0.2.1", "bob", WRONG).status == 401));
    let refused = log_in(&rig, "192.0.2.1", "bob", PASSWORD);
    refused.is_problem(429, "rate_limited", "retry");
    assert!(
        refused.head.to_lowercase().contains("\r\nretry-after: ")
            && refused.json()["retry_after_ms"].is_u64()
    );
    let others = (0..10).filter(|n| log_in(&rig, "192.0.2.1", &format!("user{n}"), WRONG).status == 401);
    assert_eq!(others.count(), 3);
    assert!((0..5).all(|_| log_in(&rig, "192.0.2.2", "bob", PASSWORD).status == 200), "only failures count");
    let counted: Vec<_> = rig.counters().logins().collect();
    assert_eq!(counted, [("accepted", 5), ("wrong", 6), ("throttled", 8), ("busy", 0)]);
}

#[test]
fn strangers_keep_the_owner_neither_from_logging_in_nor_from_changing_the_password() {
    let rig = Rig::start_with(|options| {
        let guesses = &mut options.rates.guesses;
        (guesses.per_client.burst, guesses.per_name.burst, guesses.reserve_per_site.burst) = (2, 4, 1);
    });
    let token = text(&bob(&rig), "access_token");
    let guesses = (0..20).map(|n| log_in(&rig, &format!("2001:db8:{}:{n}::1", n % 2), "bob", WRONG).status);
    assert_eq!(guesses.filter(|status| *status == 401).count(), 4 + 2, "the name's, and one for each site");
    let thief = text(&log_in(&rig, "192.0.2.1", "bob", PASSWORD).json(), "access_token");
    let tries = [(); 4].map(|()| change_password(&rig, &thief, WRONG, "another password").status);
    assert_eq!(tries, [401, 401, 401, 429], "the device's, and one for the site");
    assert_eq!(change_password(&rig, &token, PASSWORD, "another password").status, 200);
}

#[test]
fn other_devices_do_not_use_up_the_requests_that_the_owner_needs() {
    let rig = Rig::start_with(|options| {
        options.rates.account.burst = 5;
        options.rates.requests_per_device = Some(options.rates.account);
        options.rates.allowances.reads = Some(options.rates.account);
    });
    let own = text(&bob(&rig), "access_token");
    let [ended, stolen] =
        [(); 2].map(|()| text(&log_in(&rig, "192.0.2.1", "bob", PASSWORD).json(), "access_token"));
    let exhaust = |token: &str| assert!((0..10).any(|_| rig.get("/v1/me", token).status == 429));
    assert_eq!(rig.send("POST", "/v1/logout", &ended, None).status, 204);
    exhaust(&ended);
    assert_eq!(rig.get("/v1/me", &own).status, 200);
    exhaust(&stolen);
    assert_eq!(rig.get("/v1/me/devices", &own).status, 200);
    assert_eq!(change_password(&rig, &own, PASSWORD, "another password").status, 200);
}

#[test]
fn a_thief_with_the_same_tokens_does_not_keep_the_owner_from_ending_the_login() {
    let rig = Rig::start_with(|options| {
        options.rates.account = Rate { every: Duration::from_secs(3_600), burst: 20 };
    });
    let token = text(&bob(&rig), "access_token");
    let stolen = format!("X-Forwarded-For: 192.0.2.1\r\nAuthorization: Bearer {token}\r\n");
    let guess = json!({"password": WRONG, "new_password": "another password"});
    let statuses = [(); 21].map(|()| rig.request("POST", "/v1/me/password", &stolen, Some(&guess)).status);
    assert_eq!((statuses[20], rig.request("POST", "/v1/logout", &stolen, None).status), (429, 429));
    assert_eq!(change_password(&rig, &token, PASSWORD, "another password").status, 200);
}

#[test]
fn one_device_leaves_a_quarter_of_the_operations_to_the_others() {
    let rig = Rig::start_with(|options| {
        options.rates.allowances.reads = Some(Rate { every: Duration::from_secs(3_600), burst: 80 });
    });
    let own = text(&bob(&rig), "access_token");
    let stolen = text(&log_in(&rig, "192.0.2.1", "bob", PASSWORD).json(), "access_token");
    let admitted = |token| (0..10).filter(|_| rig.get("/v1/requests", token).status != 429).count();
    assert_eq!((admitted(&stolen), admitted(&own)), (6, 2));
}

#[test]
fn a_backend_has_one_allowance_which_the_operator_can_multiply() {
    for (factor, expected) in [(1, 4), (3, 12)] {
        let rig = Rig::start_with(|options| {
            options.rates.backends = Rate { every: Duration::from_secs(3_600), burst: 40 }
        });
        rig.administer("PUT", "grants", &json!({"to": "service:backend", "factor": factor})).expect("stored");
        let token = rig.backend_with(&json!({}));
        assert_eq!((0..20).filter(|_| rig.get("/v1/webhooks", &token).status == 200).count(), expected);
        assert_eq!(rig.get("/v1/webhooks", &token).json()["limit"], "allowances.backends");
    }
}

#[test]
fn a_long_answer_costs_a_device_more_than_a_short_one() {
    let rig = Rig::start_with(|options| {
        options.rates.account = Rate { every: Duration::from_secs(3_600), burst: 10 }
    });
    let token = text(&bob(&rig), "access_token");
    for _ in 0..19 {
        rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD, "device_name": "東".repeat(64)}));
    }
    let answered = (0..10).filter(|_| rig.get("/v1/me/devices", &token).status == 200);
    assert_eq!(answered.count(), 5);
}

#[test]
fn an_address_that_sends_many_forged_tokens_is_slowed_down_but_not_locked_out() {
    let rig = Rig::start_with(|options| {
        options.rates.account = Rate { every: Duration::from_secs(3_600), burst: 2 };
    });
    let token = text(&bob(&rig), "access_token");
    let start = Instant::now();
    assert_eq!([(); 3].map(|()| rig.get("/v1/me", "forged").status), [401; 3]);
    assert!(start.elapsed() >= REFUSAL_DELAY);
    assert_eq!(rig.get("/v1/me", &token).status, 200);
}

#[test]
fn a_client_that_ignores_its_refusals_gets_them_slowly() {
    let rig = Rig::start_with(|options| {
        options.rates.requests_per_device = Some(Rate { every: Duration::from_secs(3_600), burst: 1 });
    });
    let token = rig.guest("guest", 1);
    let start = Instant::now();
    let refused = (0..PROMPT_REFUSALS.burst + 41).filter(|_| rig.get("/v1/channels", &token).status == 429);
    assert_eq!(refused.count() as u32, PROMPT_REFUSALS.burst + 40);
    assert!(start.elapsed() >= 3 * REFUSAL_DELAY);
}

#[test]
fn responses_that_are_never_read_cost_their_network_its_connections() {
    let rig = Rig::start_with(|options| options.idle = IDLE_MAX);
    // The kernel takes a few megabytes before a socket is full.
    let hold = |client: &str| {
        let request = format!("GET /v1/openapi.json HTTP/1.1\r\nHost: x\r\nX-Forwarded-For: {client}\r\n");
        rig.connect(&format!("{}{request}Connection: close\r\n\r\n", format!("{request}\r\n").repeat(59)))
    };
    let slow_reader = hold("192.0.2.1");
    let _crowd: Vec<_> = (1..=40).map(|n| hold(&format!("198.51.100.{n}"))).collect();
    let has_evicted = (0..3_000).any(|_| {
        std::thread::sleep(Duration::from_millis(10));
        rig.counters().evictions() >= 8
    });
    assert!(has_evicted, "{}", rig.counters().evictions());
    let answers = std::io::read_to_string(slow_reader).expect("all answers");
    assert_eq!(answers.matches("HTTP/1.1 200 OK").count(), 60);
}

#[test]
fn a_site_creates_a_limited_number_of_accounts() {
    let rig = Rig::start_with(|options| options.rates.sign_ups_per_site.burst = 2);
    let statuses = ["192.0.2.1", "192.0.2.2", "192.0.2.3", "198.51.100.1"]
        .map(|from| rig.post_from(from, "/v1/accounts", &json!({"name": from, "password": PASSWORD})).status);
    assert_eq!(statuses, [201, 201, 429, 201]);
}

#[test]
fn a_full_pool_closes_a_connection_of_the_greediest_network_and_serves_the_newcomer() {
    const CONNECTIONS_MAX: usize = 1_024;
    throng_runtime::raise_nofile_limit();
    let rig =
        Rig::start_with(|options| (options.idle, options.connections_max) = (IDLE_MAX, CONNECTIONS_MAX));
    let hold = |client: String| {
        let mut stream =
            rig.connect(&format!("GET /v1/me HTTP/1.1\r\nHost: x\r\nX-Forwarded-For: {client}\r\n\r\n"));
        stream.read_exact(&mut [0]).expect("an answer");
        stream
    };
    let _oldest = hold("192.0.2.1".into());
    let mut crowd: Vec<_> = (1..CONNECTIONS_MAX).map(|n| hold(format!("2001:db8:1:{n:x}::1"))).collect();
    bob(&rig);
    crowd[0].read_to_end(&mut Vec::new()).expect("it is closed");
    assert_eq!(rig.counters().evictions(), 1);
}

#[test]
fn connections_leave_descriptors_and_memory_to_the_rest_of_the_process() {
    const GB: u64 = 1_000_000_000;
    assert_eq!([false, true].map(|epoll| connections_max(20_000, 8 * GB, epoll)), [15_180, 9_488]);
    assert_eq!(connections_max(1_024, 8 * GB, false), 256);
    assert_eq!(connections_max(u64::MAX, GB, false), 10_416);
}

#[test]
fn common_passwords_and_official_names_are_refused() {
    let rig = Rig::start();
    for (name, password, reason) in [
        ("carol", "Password1", "easy to guess"),
        ("annabelle", "annabelle", "easy to guess"),
        ("Admin", PASSWORD, "reserved"),
        ("throng-team", PASSWORD, "reserved"),
    ] {
        let reply = rig.post("/v1/accounts", &json!({"name": name, "password": password}));
        reply.is_problem(422, "limit", "give up");
        assert!(text(&reply.json(), "detail").contains(reason), "{reply:?}");
    }
    let token = text(&bob(&rig), "access_token");
    change_password(&rig, &token, PASSWORD, "12345678").is_problem(422, "limit", "give up");
    assert_eq!(log_in(&rig, "192.0.2.1", "bob", PASSWORD).status, 200);
}

#[test]
fn a_refusal_does_not_repeat_a_long_input() {
    let refusal = Rig::start().post("/v1/login", &json!("\u{7f}東".repeat(3_000)));
    assert!(refusal.body.len() < 2_000 && refusal.body.contains("expected"), "{refusal:?}");
}

#[test]
fn a_request_cannot_remove_any_number_of_settings() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let statuses = [200, 201].map(|count| {
        let names = serde_json::Map::from_iter((0..count).map(|name: u32| (name.to_string(), json!(null))));
        rig.send("PATCH", "/v1/me/settings", &token, Some(&json!({"app": names}))).status
    });
    assert_eq!(statuses, [200, 422]);
}
