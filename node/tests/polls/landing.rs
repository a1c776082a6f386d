//! Polls that land on random gateways and are cut at random. `THRONG_POLL_EVENTS` sets the number of events.
//! With `--nocapture`, the tests print how late the events arrived.

use std::net::TcpStream;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, fs, thread};

use serde_json::{Value, json};
use throng_base::Rng;
use throng_rig::process::Process;
use throng_runtime::unix_millis;
use throng_wire::frame::{Answer, Fetch, Freshness, Lagged, Subscribe};
use throng_wire::{Epoch, Frame, RequestId, Seq};

use super::client::{Adapter, Pending};
use super::{id_of, mint, say, three_gateways, wait_for_polls};
use crate::channels::Person;
use crate::rig::{own_address, wait};

const SENDERS: u64 = 4;

/// The network of one reader.
struct Network<'a> {
    rng: Rng,
    addresses: &'a [String],
    /// For each event in JSON, the time since its timestamp, which precedes its commit. It includes the cut requests.
    late_ms: Vec<u64>,
}

impl Network<'_> {
    fn address(&mut self) -> String {
        self.addresses[self.rng.below(self.addresses.len() as u64) as usize].clone()
    }

    /// Sends a request to any gateway. Before that, one in five is cut off, before or after its response.
    fn send(&mut self, send: impl Fn(&str) -> Pending) -> Pending {
        while self.rng.below(5) == 0 {
            let _lost = send(&self.address());
            thread::sleep(Duration::from_millis(self.rng.below(20)));
        }
        send(&self.address())
    }

    fn texts(&mut self, page: &Value) -> Vec<String> {
        let events = page["events"].as_array().expect("events");
        let now = unix_millis();
        assert!(!events.is_empty(), "a poll has missed its event");
        self.late_ms
            .extend(events.iter().map(|event| now.saturating_sub(event["ts"].as_u64().expect("a time"))));
        events.iter().map(|event| event["text"].as_str().expect("a message").to_owned()).collect()
    }

    fn print_latency(&mut self, name: &str) {
        self.late_ms.sort_unstable();
        let Some(last) = self.late_ms.len().checked_sub(1) else { return };
        let [p50, p99, max] = [50, 99, 100].map(|percent| self.late_ms[last * percent / 100]);
        println!("{name}: {} events, p50 {p50} ms, p99 {p99} ms, max {max} ms", last + 1);
    }
}

/// Each reader returns the bodies of the events after `first` through `last`, in the order in which it gets them.
type Read = fn(&mut Network<'_>, &str, &str, (u64, u64)) -> Vec<String>;

fn by_long_polls(
    network: &mut Network<'_>,
    token: &str,
    channel: &str,
    (first, last): (u64, u64),
) -> Vec<String> {
    let mut after = first;
    let mut got = Vec::new();
    while after < last {
        let page = network
            .send(|to| Pending::get(to, token, &format!("{channel}/events?after={after}&wait=25")))
            .ok();
        got.extend(network.texts(&page));
        after =
            page["events"].as_array().and_then(|events| events.last()?["seq"].as_u64()).expect("a number");
    }
    got
}

fn by_updates(
    network: &mut Network<'_>,
    token: &str,
    channel: &str,
    (first, last): (u64, u64),
) -> Vec<String> {
    let mut cursor = String::new();
    let mut got = Vec::new();
    while first + (got.len() as u64) < last {
        let answer =
            network.send(|to| Pending::get(to, token, &format!("/v1/updates?cursor={cursor}&wait=25"))).ok();
        let head = answer["channels"][0]["head"].as_u64().expect("a poll has missed its change");
        cursor = answer["cursor"].as_str().expect("a cursor").to_owned();
        while first + (got.len() as u64) < head {
            let path = format!("{channel}/events?after={}&limit=200", first + got.len() as u64);
            let page = network.send(|to| Pending::get(to, token, &path)).ok();
            got.extend(network.texts(&page));
        }
    }
    got
}

/// SPEC W-POLL-2, W-POLL-3.
fn by_frames(
    network: &mut Network<'_>,
    token: &str,
    channel: &str,
    (first, last): (u64, u64),
) -> Vec<String> {
    let channel = id_of(channel);
    let mut adapter = Adapter::connect(&network.address(), token);
    let subscribe = Subscribe { channel, after: Seq(0), epoch: Epoch(1), wants_digests: false };
    let mut answer = adapter.poll(&network.address(), &[Frame::Request(RequestId(1), subscribe.into())]);
    let mut announced = 0;
    let mut got = Vec::new();
    let text = |body: &[u8]| String::from_utf8_lossy(body).into_owned();
    loop {
        for frame in answer.all() {
            match frame {
                Frame::Answer(_, Answer::Subscribed(subscribed)) => announced = subscribed.head.0,
                Frame::Deliver(deliver) => {
                    announced += 1;
                    assert_eq!(deliver.seq.0, announced, "an event is repeated, or a gap is not announced");
                    // After a gap, the fetch below includes this event.
                    if first + got.len() as u64 + 1 == announced {
                        got.push(text(deliver.body));
                    }
                }
                Frame::Lagged(Lagged::Channel { head, .. }) => announced = announced.max(head.0),
                Frame::Close(close) => panic!("{close:?}"),
                _ => {}
            }
        }
        while first + (got.len() as u64) < announced {
            let after = Seq(first + got.len() as u64);
            let freshness = Freshness::AtLeast(Seq(announced));
            let limit = (announced - after.0).min(200) as u16;
            let fetch = Fetch { channel, after, epoch: Epoch(1), limit, freshness, is_current: false };
            match &adapter.call(&network.address(), &[Frame::Request(RequestId(2), fetch.into())]).all()[..] {
                [Frame::Answer(_, Answer::Page(page))] => {
                    got.extend(page.events.iter().map(|it| text(&it.body)))
                }
                other => panic!("{other:?}"),
            }
        }
        if announced >= last {
            return got;
        }
        answer = adapter.take(network.send(|to| adapter.begin(to, 25, &[])));
        assert!(!answer.0.is_empty(), "a poll has missed its event");
    }
}

/// Runs three kinds of readers against three gateways. `front` returns the addresses at which they reach them.
fn every_event_arrives_once<T>(front: impl FnOnce(&Path, Vec<String>) -> (Vec<String>, T)) {
    let count: u64 = env::var("THRONG_POLL_EVENTS").map_or(2_000, |count| count.parse().expect("a number"));
    let dir = tempfile::tempdir().expect("a directory");
    let nodes = three_gateways(dir.path());
    let (addresses, _proxy) = front(dir.path(), nodes.iter().map(|node| node.websocket()).collect());
    let token = |user, device| mint(&nodes[0].keys(), (user, device), 0, 80_000);
    let sender =
        |device: u64| Person::connect(&nodes[device as usize % 3].websocket(), &token("alice", device));
    let peer = throng_wire::UserId::of("throng", "bob").to_string();
    let (_, opened) = sender(0).ask("POST", "/v1/channels", Some(&json!({"class": "direct", "peer": peer})));
    let channel = &format!("/v1/channels/{}", opened["id"].as_str().expect("an id"));
    let first = opened["head"].as_u64().expect("a head");
    let range = (first, first + count / SENDERS * SENDERS);
    thread::scope(|scope| {
        let readers =
            [(1, "one channel", by_long_polls as Read), (2, "updates", by_updates), (3, "frames", by_frames)];
        let readers = readers.map(|(device, name, read)| {
            let mut network = Network { rng: Rng::new(device), addresses: &addresses, late_ms: Vec::new() };
            let token = token("bob", device);
            scope.spawn(move || {
                let got = read(&mut network, &token, channel, range);
                network.print_latency(name);
                got
            })
        });
        let send = |device| {
            let mut person = sender(device);
            let texts = (0..count / SENDERS).map(move |n| format!("{device}-{n}"));
            scope
                .spawn(move || texts.map(|text| (say(&mut person, channel, &text), text)).collect::<Vec<_>>())
        };
        let senders: Vec<_> = (0..SENDERS).map(send).collect();
        let mut sent: Vec<_> =
            senders.into_iter().flat_map(|thread| thread.join().expect("it has sent")).collect();
        sent.sort();
        let sent: Vec<String> = sent.into_iter().map(|(_, text)| text).collect();
        for (kind, reader) in readers.into_iter().enumerate() {
            assert!(reader.join().expect("it has read") == sent, "reader {kind} has other events");
        }
    });
    for node in &nodes {
        wait_for_polls(node, 0);
        assert!(super::wakeups(node, "frames")[1] > 0 && super::wakeups(node, "events")[1] > 0);
    }
}

#[test]
fn polls_on_random_gateways_with_random_disconnects_lose_and_repeat_nothing() {
    every_event_arrives_once(|_, nodes| (nodes, ()));
}

#[test]
#[ignore = "needs nginx; `./x ci` runs it"]
fn polls_lose_and_repeat_nothing_behind_nginx_with_default_settings_in_ci() {
    every_event_arrives_once(|dir, nodes| {
        let address = own_address();
        let own = dir.display();
        let servers: String = nodes.iter().map(|node| format!("server {node};")).collect();
        let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
        let temporary = temporary.map(|name| format!("{name}_temp_path {own}/{name};")).join(" ");
        let settings = format!(
            "daemon off; master_process off; pid {own}/nginx.pid; events {{}}\n\
             http {{ access_log off; {temporary} upstream throng {{ {servers} }}\n\
             server {{ listen {address}; location / {{ proxy_pass http://throng; }} }} }}\n"
        );
        fs::write(dir.join("nginx.conf"), settings).expect("written");
        let mut command = Command::new("nginx");
        command.args(["-e", "stderr", "-c"]).arg(dir.join("nginx.conf")).stdin(Stdio::null());
        let nginx = Process::start(&mut command).expect("nginx starts");
        wait("nginx listens", || TcpStream::connect(&address).ok());
        (vec![address], nginx)
    });
}
