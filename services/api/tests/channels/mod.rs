//! Operations that the service sends to the shards, and its reports of their refusals. The node's tests use real
//! shards.

use serde_json::{Value, json};
use throng_wire::ClientMsgId;
use throng_wire::link::Op;

use crate::rig::Rig;
use crate::{PASSWORD, bob, text};

const CHANNEL: &str = "/v1/channels/00112233445566778899aabbccddeeff";

#[test]
fn the_refusal_of_a_shard_has_the_code_and_rule_of_the_frame() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let refused = rig.get("/v1/channels", &token);
    refused.is_problem(503, "unavailable", "retry");
    assert_eq!(refused.json()["retry_after_ms"], 200);
    assert!(refused.head.to_lowercase().contains("\r\nretry-after: 1"), "{}", refused.head);
}

#[test]
fn a_repeated_key_is_the_same_send_and_no_key_is_always_another() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    rig.asked();
    let sent = |key: &str, token: &str| {
        let key = if key.is_empty() { String::new() } else { format!("Idempotency-Key: {key}\r\n") };
        let headers = format!("Authorization: Bearer {token}\r\n{key}");
        let path = format!("{CHANNEL}/messages");
        rig.request("POST", &path, &headers, Some(&json!({"text": "hello"}))).is_problem(
            503,
            "unavailable",
            "retry",
        );
        match &rig.asked()[..] {
            [(device, Op::Publish { client_msg_id, body, .. })] => {
                assert_eq!(&body[..], b"hello");
                (*device, *client_msg_id)
            }
            other => panic!("{other:?}"),
        }
    };
    let first = sent("a", &token);
    assert_eq!(sent("a", &token), first);
    assert_ne!(sent("b", &token).0, first.0);
    let other = rig.post("/v1/login", &json!({"name": "bob", "password": PASSWORD})).json();
    assert_ne!(sent("a", &text(&other, "access_token")).0, first.0, "each device has its own keys");
    // The outcome of a send without a key is open, so its number must not be used again.
    let one = sent("", &token);
    let two = sent("", &token);
    assert!(one.0 != two.0 && one.1 == ClientMsgId(1), "{one:?} {two:?}");
}

#[test]
fn malformed_requests_reach_no_shard() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    rig.asked();
    let refused = |method: &str, path: &str, body: Option<Value>, status, code| {
        rig.send(method, path, &token, body.as_ref()).is_problem(status, code, "give up");
    };
    refused("GET", "/v1/channels/x/events", None, 400, "protocol");
    refused("GET", &format!("{CHANNEL}/events?before=1&after=1"), None, 400, "protocol");
    refused("GET", &format!("{CHANNEL}/events?limit=201"), None, 422, "limit");
    refused("GET", "/v1/channels?cursor=7", None, 400, "protocol");
    refused("GET", "/v1/inbox?limit=0", None, 422, "limit");
    refused("GET", "/v1/inbox?cursor=2-7", None, 410, "stale_epoch");
    refused("POST", &format!("{CHANNEL}/messages"), Some(json!({})), 400, "protocol");
    refused("POST", &format!("{CHANNEL}/messages"), Some(json!({"data": "?"})), 400, "protocol");
    refused("GET", "/v1/mentions?limit=201", None, 422, "limit");
    let flags = format!("{CHANNEL}/flags");
    refused("PATCH", &flags, Some(json!({})), 400, "protocol");
    refused("PATCH", &flags, Some(json!({"notify": "some"})), 400, "protocol");
    refused("PATCH", &flags, Some(json!({"muted_until": 1_790_000_000})), 422, "limit");
    refused("POST", "/v1/channels", Some(json!({"class": "group", "name": "Book club"})), 400, "protocol");
    refused("POST", "/v1/channels", Some(json!({"class": "secret"})), 400, "protocol");
    refused("POST", "/v1/channels", Some(json!({"class": "direct", "peer": "bob"})), 400, "protocol");
    refused("PUT", &format!("{CHANNEL}/members/bob"), None, 400, "protocol");
    rig.get("/v1/inbox", "").is_problem(401, "auth_required", "reauthenticate");
    assert_eq!(rig.asked(), []);
}
