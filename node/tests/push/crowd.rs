//! Many people are away, and the push service fails one in five requests. `./x night push` runs it with 1,000 people.

use std::collections::BTreeMap;
use std::time::Instant;

use serde_json::{Value, json};
use throng_client::mint::Minter;
use throng_wire::{DeviceId, UserId};

use super::{push_service, send, start, subscribe};
use crate::channels::Person;
use crate::rig;

/// One in so many requests fails.
const FAIL_EVERY: u64 = 5;

/// One in so many people reads the message elsewhere before the notification is sent.
const READERS: usize = 10;

/// People in a group. Each gets the message of one group.
const GROUP: usize = 100;

/// Creates a group of these people and sends a message to it. Returns the path of the channel and the message's number.
fn write_to(author: &mut Person, members: &[(String, String)]) -> (String, u64) {
    let ids: Vec<&str> = members.iter().map(|(_, id)| &**id).collect();
    let (status, channel) =
        author.ask("POST", "/v1/channels", Some(&json!({"class": "group", "members": ids})));
    assert_eq!(status, 200, "{channel}");
    let path = format!("/v1/channels/{}", channel["id"].as_str().expect("an id"));
    let seq = send(author, &path, "hello everyone");
    (path, seq)
}

#[test]
fn everyone_is_notified_except_those_who_have_read() {
    let count = std::env::var("THRONG_PUSH_USERS").map_or(60, |count| count.parse().expect("a number"));
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path());
    let service = push_service(FAIL_EVERY);
    let minter = Minter::from_file(&dir.path().join("data/keys/token.pk8")).expect("the node created it");
    let person = |n: usize| {
        let subject = format!("person-{n}");
        let now_s = throng_runtime::unix_millis() / 1_000;
        let token = minter.mint(&subject, DeviceId(n as u64 + 1), now_s, 3_600);
        (token, UserId::of("throng", &subject).to_string())
    };
    let people: Vec<(String, String)> = (0..count).map(person).collect();
    let (token, id) = person(count);
    let mut author = Person::with_token(&node, token, id);
    // Everyone uses the same connection, because a server accepts a limited number from one address.
    let mut caller = Person::with_token(&node, String::new(), String::new());
    let subscriptions = people.iter().map(|person| {
        (caller.token, caller.id) = person.clone();
        subscribe(&mut caller, &service).number
    });
    let subscriptions: Vec<u64> = subscriptions.collect();

    // No notification gets through at first.
    service.set_down(true);
    let sent: Vec<_> = people.chunks(GROUP).map(|members| write_to(&mut author, members)).collect();
    let queued = || node.metric("throng_push_queued").ok().map(|queued| queued as usize);
    rig::wait("everyone is in the queue", || (queued()? == count).then_some(()));

    // In the meantime, some people read the message on another device.
    let readers = people.iter().enumerate().step_by(READERS);
    let read = readers.map(|(n, reader)| {
        let (path, seq) = &sent[n / GROUP];
        (caller.token, caller.id) = reader.clone();
        assert_eq!(caller.ask("PUT", &format!("{path}/read"), Some(&json!({"seq": seq}))).0, 204);
    });
    let read = read.count();
    rig::wait("the others are in the queue", || (queued()? == count - read).then_some(()));
    // A request in flight cannot be called back, so the service stays down until later requests have reached it.
    let failed = || node.metric("throng_push_failed_total").expect("a counter") as usize;
    let before = failed();
    rig::wait("another round fails", || (failed() >= before + count - read).then_some(()));

    service.set_down(false);
    let begin = Instant::now();
    // The limit applies to each step, so a slow machine may take as long as it needs.
    let mut left = usize::MAX;
    while left > 0 {
        left = rig::wait("the queue shrinks", || queued().filter(|now| *now < left));
    }
    let mut notified: BTreeMap<u64, usize> = BTreeMap::new();
    for message in service.messages() {
        *notified.entry(message.subscription).or_default() += 1;
        let payload: Value = serde_json::from_str(&message.payload).expect("JSON");
        let place = subscriptions.iter().position(|number| *number == message.subscription).expect("known");
        assert_eq!(
            (&payload["user"], &payload["seq"]),
            (&json!(people[place].1), &json!(sent[place / GROUP].1))
        );
    }
    for (n, subscription) in subscriptions.iter().enumerate() {
        assert_eq!(notified.contains_key(subscription), n % READERS != 0, "person {n}");
    }
    assert_eq!(service.faults(), [""; 0]);
    let figures = service.figures();
    let duplicates: usize = notified.values().map(|times| times - 1).sum();
    assert!(duplicates as u64 <= figures.failures, "only a lost answer makes a duplicate");
    let report = json!({
        "people": count, "read_elsewhere": read, "notified": notified.len(), "duplicates": duplicates,
        "requests": figures.requests, "failed_requests": figures.failures,
        "seconds": begin.elapsed().as_secs_f64(),
    });
    println!("PUSH {report}");
}
