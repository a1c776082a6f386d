//! Connections whose answers take long.

use std::io::{Read, Write};
use std::thread::sleep;
use std::time::Duration;

use throng_api::limits::PARK_AFTER;
use throng_wire::Code;
use throng_wire::link::{Op, Refusal};

use crate::rig::Rig;
use crate::{bob, text};

/// Returns a request that waits for a shard, which then refuses it with 503.
fn slow(method: &str, token: &str, fields: &str) -> String {
    format!("{method} /v1/channels HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer {token}\r\n{fields}\r\n")
}

fn statuses(answers: &str) -> Vec<&str> {
    answers.split("HTTP/1.1 ").skip(1).map(|answer| &answer[..3]).collect()
}

#[test]
fn requests_before_and_after_one_that_waits_are_answered_in_order() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let body = r#"{"class": "group"}"#;
    let with_body = format!("Content-Type: application/json\r\nContent-Length: {}\r\n", body.len());
    let in_chunks = format!("{:x}\r\n{body}\r\n0\r\n\r\n", body.len());
    for (method, fields, body) in [
        ("GET", "", ""),
        ("HEAD", "", ""),
        ("POST", &with_body, body),
        ("POST", "Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n", &in_chunks),
    ] {
        let held = rig.hold_answers();
        let (start, rest) = body.split_at(body.len() / 2);
        let mut stream =
            rig.connect(&format!("GET /none HTTP/1.1\r\n\r\n{}{start}", slow(method, &token, fields)));
        for piece in [&format!("{rest}GET /v1/m"), "e HTTP/1.1\r\nConnection: close\r\n\r\n"] {
            sleep(2 * PARK_AFTER);
            stream.write_all(piece.as_bytes()).expect("sent");
        }
        drop(held);
        let answers = std::io::read_to_string(stream).expect("three answers");
        assert_eq!(statuses(&answers), ["404", "503", "401"], "{method}: {answers}");
        assert_eq!(answers.contains("unavailable"), method != "HEAD", "{answers}");
    }
}

#[test]
fn a_connection_that_reaches_its_maximum_age_gets_its_answer_and_then_ends() {
    let rig = Rig::start_with(|options| options.connection_time_max = Duration::from_millis(50));
    let token = text(&bob(&rig), "access_token");
    let held = rig.hold_answers();
    let mut stream = rig.connect(&slow("GET", &token, ""));
    sleep(5 * PARK_AFTER);
    drop(held);
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("an answer");
    assert!(statuses(&answer) == ["503"] && answer.contains("\r\nconnection: close\r\n"), "{answer}");
}

#[test]
fn a_client_that_leaves_while_it_waits_frees_its_place() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let await_connections = |count| {
        let has_come = (0..6_000).any(|_| {
            sleep(Duration::from_millis(10));
            rig.counters().connections() == count
        });
        assert!(has_come, "{count} connections");
    };
    await_connections(0);
    let _held = rig.hold_answers();
    let stream = rig.connect(&slow("GET", &token, ""));
    await_connections(1);
    sleep(2 * PARK_AFTER);
    drop(stream);
    await_connections(0);
    // Otherwise the place would have been freed by the time limit of the operation.
    assert!(rig.counters().responses().all(|(status, count)| status != "5xx" || count == 0));
}

#[test]
fn a_connection_is_on_a_transfer_thread_only_while_it_carries_a_file() {
    let rig = Rig::start();
    let token = rig.guest("guest", 1);
    let (names, seen) = std::sync::mpsc::channel();
    rig.set_shards(move |op| {
        if matches!(op, Op::CheckToken(_)) {
            let _ =
                names.send(std::thread::current().name().is_some_and(|name| name.starts_with("transfer-")));
        }
        Box::pin(async { Err(Refusal::new(Code::UNAVAILABLE, 0)) })
    });
    let upload = slow("POST", &token, "").replace("/v1/channels", "/v1/uploads/x/file");
    rig.raw(&[slow("GET", &token, ""), upload, slow("GET", &token, "Connection: close\r\n")].concat());
    assert_eq!(Vec::from_iter(seen.try_iter()), [false, true, false]);
}

#[test]
fn a_refused_body_does_not_reset_its_connection() {
    let body = "x".repeat(500_000);
    let refused = format!("POST /v1/channels HTTP/1.1\r\nContent-Length: {}\r\n\r\n{body}", body.len());
    let rig = Rig::start();
    let stream = rig.connect(&format!("{refused}GET /none HTTP/1.1\r\nConnection: close\r\n\r\n"));
    assert_eq!(statuses(&std::io::read_to_string(stream).expect("no reset")), ["401", "404"]);
}
