//! Push notifications from a real node to a local push service that speaks the real protocol.

mod crowd;
mod failover;
mod role;
mod services;
mod webhook;

use std::fs;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;

use serde_json::{Value, json};
use throng_push_service::{PushService, Subscription};

use crate::channels::Person;
use crate::rig::{self, Node, serve};

/// Settings for tests: the push service has a loopback address, and users count as away soon after they disconnect.
pub(crate) const SETTINGS: &str = "[push]\nallow_private = true\n[limits]\npresence_grace_ms = 200\n";

fn start(dir: &Path) -> Node {
    start_with(dir, SETTINGS)
}

fn start_with(dir: &Path, settings: &str) -> Node {
    let file = dir.join("throng.toml");
    fs::write(&file, settings).expect("written");
    let data = dir.join("data");
    let mut command = serve(&data);
    command.arg("--config").arg(&file);
    Node::spawn(command, &data, &dir.join("scratch"))
}

pub(crate) fn push_service(fail_every: u64) -> PushService {
    PushService::start(SocketAddr::from((Ipv4Addr::LOCALHOST, 0)), fail_every).expect("a port")
}

/// Registers a browser's subscription for a person.
pub(crate) fn subscribe(person: &mut Person, service: &PushService) -> Subscription {
    let subscription = service.subscribe().expect("random bytes");
    let body: Value = serde_json::from_str(&subscription.to_json()).expect("JSON");
    let (status, answer) = person.ask("PUT", "/v1/devices/self/push", Some(&body));
    assert_eq!(status, 204, "{answer}");
    subscription
}

pub(crate) fn send(from: &mut Person, channel: &str, text: &str) -> u64 {
    let (status, stored) = from.ask("POST", &format!("{channel}/messages"), Some(&json!({"text": text})));
    assert_eq!(status, 201, "{stored}");
    stored["seq"].as_u64().expect("a number")
}

#[test]
fn a_message_to_an_away_user_reaches_the_browser_encrypted_and_without_its_text() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path());
    let service = push_service(0);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let subscription = subscribe(&mut bob, &service);
    let channel = alice.open(&bob);
    let seq = send(&mut alice, &channel, "secret plans");
    let message = rig::wait("bob is notified", || service.messages().first().cloned());
    assert_eq!(message.subscription, subscription.number);
    let id = channel.rsplit('/').next().expect("an id");
    let payload: Value = serde_json::from_str(&message.payload).expect("JSON");
    assert_eq!(payload, json!({"user": bob.id, "channel": id, "seq": seq}));
    assert_eq!(service.faults(), [""; 0]);
}

#[test]
fn a_subscription_ends_with_the_logout_and_when_the_browser_drops_it() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path());
    let service = push_service(0);
    let [mut alice, mut bob, mut eve] = ["alice", "bob", "eve"].map(|name| Person::log_in(&node, name));
    let [dropped, ended] = [&mut bob, &mut eve].map(|person| subscribe(person, &service));
    service.end(dropped.number);
    assert_eq!(eve.ask("POST", "/v1/logout", None).0, 204);
    for person in [&bob, &eve] {
        let channel = alice.open(person);
        send(&mut alice, &channel, "hello");
    }
    let metric = |name: &str| node.metric(name).ok();
    rig::wait("the subscription ends", || (metric("throng_push_gone_total")? == 1).then_some(()));
    rig::wait("nothing is open", || (metric("throng_push_queued")? == 0).then_some(()));
    assert_eq!(service.messages(), []);
    assert_ne!(dropped.number, ended.number);
}

/// Wrong subscriptions, and those that would lead into the server's own network.
#[test]
fn subscriptions_are_checked() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let mut bob = Person::log_in(&node, "bob");
    let key = bob.get("/v1/push")["public_key"].as_str().expect("a key").to_owned();
    assert_eq!(key.len(), 87, "an uncompressed point");
    let keys = json!({"p256dh": key, "auth": "BTBZMqHH6r4Tts7J_aSIgg"});
    for wrong in [
        json!({}),
        json!({"endpoint": "https://push.example/1"}),
        json!({"endpoint": "http://127.0.0.1:1/", "keys": keys}),
        json!({"endpoint": "https://push.example/1", "keys": {"p256dh": "BA", "auth": "BA"}}),
        json!({"token": "apns:1"}),
        json!({"app": "ios", "token": "00"}),
        json!({"token": "x", "endpoint": "https://push.example/1", "keys": keys}),
    ] {
        let (status, answer) = bob.ask("PUT", "/v1/devices/self/push", Some(&wrong));
        assert!((400..500).contains(&status), "{wrong}: {status} {answer}");
    }
    for endpoint in [
        "https://fcm.googleapis.com/fcm/send/1",
        "https://jmt17.google.com/fcm/send/1",
        "https://updates.push.services.mozilla.com/wpush/v2/1",
        "https://web.push.apple.com/1",
        "https://wns2-par02p.notify.windows.com/w/?token=1",
    ] {
        let right = json!({"endpoint": endpoint, "expirationTime": null, "keys": keys});
        assert_eq!(bob.ask("PUT", "/v1/devices/self/push", Some(&right)).0, 204, "{endpoint}");
    }
    assert_eq!(bob.ask("DELETE", "/v1/devices/self/push", None).0, 204);
}

#[test]
fn an_app_with_unified_push_gets_badges_and_removals() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path());
    let service = push_service(0);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let mut body: Value =
        serde_json::from_str(&service.subscribe().expect("random bytes").to_json()).expect("JSON");
    body["unified_push"] = true.into();
    assert_eq!(bob.ask("PUT", "/v1/devices/self/push", Some(&body)).0, 204);
    let channel = alice.open(&bob);
    let seq = send(&mut alice, &channel, "hello");
    for (place, kind, badge) in [(0, "notification", 1), (1, "removal", 0)] {
        let message = rig::wait(kind, || service.messages().get(place).cloned());
        let expected = json!({"type": kind, "user": bob.id, "channel": channel.rsplit('/').next(), "seq": seq, "badge": badge});
        assert_eq!(serde_json::from_str::<Value>(&message.payload).expect("JSON"), expected);
        assert_eq!(message.is_urgent, kind == "notification");
        assert_eq!(bob.ask("PUT", &format!("{channel}/read"), Some(&json!({"seq": seq}))).0, 204);
    }
    assert_eq!(service.faults(), [""; 0]);
}

#[test]
fn a_node_refuses_to_start_with_an_app_that_cannot_work() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("throng.toml");
    let apns = format!("[push.apns.a]\nkey = {file:?}\nkey_id = \"K\"\nteam_id = \"T\"\nbundle_id = \"b\"\n");
    let fcm = format!("[push.fcm.a]\naccount = {file:?}\n");
    for (settings, words) in [
        (&apns, ["push.apns.a.key", "not a .p8 key"]),
        (&fcm, ["push.fcm.a.account", "service account"]),
        (&apns.replace("\"b\"", "\"b c\""), ["\"b c\"", "use letters"]),
        (&format!("{apns}{fcm}"), ["push.fcm.a", "different names"]),
    ] {
        fs::write(&file, settings).expect("written");
        let said = rig::run(serve(&dir.path().join("data")).arg("--config").arg(&file));
        assert!(
            said.code == Some(2) && words.iter().all(|word| said.stderr.contains(word)),
            "{}",
            said.stderr
        );
    }
}
