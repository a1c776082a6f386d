//! What the push services of browsers demand beyond the standards, and how they explain a refusal.

use serde_json::json;

use super::{SETTINGS, push_service, send, start, start_with, subscribe};
use crate::channels::Person;
use crate::rig;

#[test]
fn notifications_are_urgent_and_share_a_token_that_names_the_server() {
    let dir = tempfile::tempdir().expect("a directory");
    let settings = format!("{SETTINGS}[accounts]\nurl = \"https://chat.example.org\"\nsign_up = true\n");
    let node = start_with(dir.path(), &settings);
    let service = push_service(0);
    let [mut alice, others @ ..] = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    for mut other in others {
        subscribe(&mut other, &service);
        let channel = alice.open(&other);
        send(&mut alice, &channel, "hello");
    }
    let messages = rig::wait("both are notified", || {
        assert_eq!(service.faults(), [""; 0]);
        Some(service.messages()).filter(|messages| messages.len() >= 2)
    });
    for message in &messages {
        assert!(message.is_urgent);
        assert_eq!(message.subject, "https://chat.example.org");
        assert_eq!(message.authorization, messages[0].authorization, "Apple asks for one token an hour");
    }
}

#[test]
fn each_refusal_is_logged_with_the_reason_of_its_service() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path());
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    let microsoft = [("x-wns-error-description", "Channel is revoked")];
    for (status, fields, body, words) in [
        (403, &[][..], r#"{"reason":"BadJwtToken"}"#, ["BadJwtToken", "push.contact"]),
        (400, &[], r#"{"reason":"VapidPkHashMismatch"}"#, ["VapidPkHashMismatch", "keys/push.pk8"]),
        (400, &microsoft, "", ["400", "Channel is revoked"]),
    ] {
        let service = push_service(0);
        service.refuse(subscribe(&mut bob, &service).number, status, fields, body);
        send(&mut alice, &channel, "hello");
        rig::wait(words[1], || {
            let log = std::fs::read_to_string(dir.path().join("scratch/log")).ok()?;
            log.lines().position(|line| words.iter().all(|word| line.contains(word)))
        });
    }
}

#[test]
fn a_device_learns_that_its_service_refuses_notifications_or_has_ended_its_subscription() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path());
    let service = push_service(0);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    let state = |person: &mut Person| person.get("/v1/devices/self/push");
    let none = json!({"subscribed": false, "refused": false});
    let working = json!({"subscribed": true, "refused": false});
    let refused = json!({"subscribed": true, "refused": true});
    assert_eq!(state(&mut bob), none);

    let first = subscribe(&mut bob, &service);
    assert_eq!(state(&mut bob), working);
    assert_eq!(state(&mut Person::log_in(&node, "bob")), none, "another device");
    service.refuse(first.number, 403, &[], "another key");
    send(&mut alice, &channel, "refused");
    rig::wait("the refusal is known", || (state(&mut bob) == refused).then_some(()));

    let second = subscribe(&mut bob, &service);
    assert_eq!(state(&mut bob), working);
    service.refuse(second.number, 401, &[], "a wrong clock");
    send(&mut alice, &channel, "refused too");
    rig::wait("that refusal is known", || (state(&mut bob) == refused).then_some(()));
    service.accept(second.number);
    send(&mut alice, &channel, "accepted");
    rig::wait("the subscription still works", || service.messages().first().cloned());
    assert_eq!(state(&mut bob), working);

    service.end(second.number);
    send(&mut alice, &channel, "lost");
    rig::wait("the end is known", || (state(&mut bob) == none).then_some(()));
}
