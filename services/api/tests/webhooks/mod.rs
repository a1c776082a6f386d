//! Outgoing webhooks of a service, with one channel whose shard the test plays. The node's tests use real shards.

use std::collections::{BTreeSet, VecDeque};
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use throng_api::FeedOptions;
use throng_rig::wait::PATIENCE;
use throng_runtime::unix_millis;
use throng_wire::frame::{
    Answer, ChangeKinds, ChannelChange, ChannelClass, Done, FeedCursor, FeedPage, Fetch, Listed, Op, Page,
    Role, Settings,
};
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{Attributes, ChannelId, MemberNo, Seq, ServerTs, Tenant};

use crate::rig::{Reply, Rig, message};

const CHANNEL: ChannelId = ChannelId([1; 16]);

/// The shard of the channel, and what the receiver has got.
#[derive(Default)]
struct State {
    /// The heads that the service learns, one in each round of its feed.
    heads: VecDeque<u64>,
    /// The number of events. They cannot be read until the service has stored all heads.
    events: u64,
    /// The name of the webhook and the number of each event that has arrived.
    received: BTreeSet<(String, u64)>,
}

impl State {
    fn answer(&mut self, op: Op) -> Option<Answer> {
        let channel = CHANNEL;
        let event = |seq| message(Seq(seq), ServerTs(seq), MemberNo(0));
        let head = Seq(self.events);
        Some(match op {
            Op::ReadFeed(_) if !self.heads.is_empty() => {
                let change =
                    ChannelChange { tenant: Tenant(0), channel, first: Seq(1), kinds: ChangeKinds::EVENTS };
                FeedPage { changes: vec![change], next: None, resume: Some(FeedCursor::default()), open: 1 }
                    .into()
            }
            Op::Describe(_) => Settings {
                channel,
                class: ChannelClass::Group,
                head: Seq(*self.heads.front()?),
                member: MemberNo(0),
                role: Role::Member,
                until: ServerTs(0),
                settings: Attributes::NONE,
            }
            .into(),
            Op::Consumed(_) => self.heads.pop_front().map(|_| Done)?.into(),
            Op::List(_) => {
                Listed { channel, more: false, head, events: vec![event(1)], changes: Vec::new() }.into()
            }
            Op::Fetch(Fetch { after, limit, .. }) if self.heads.is_empty() => {
                let events = (after.0 + 1..=head.0).take(limit.into()).map(event).collect();
                Page { channel, head, messages: after.0, events, changes: Vec::new() }.into()
            }
            _ => return None,
        })
    }
}

fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().expect("no test panics while holding it")
}

/// Accepts the requests of one connection. The query of each is the name of its webhook.
fn receive(stream: &TcpStream, state: &Mutex<State>) -> io::Result<()> {
    let mut reader = BufReader::new(stream);
    loop {
        let lines = reader.by_ref().lines().map_while(Result::ok);
        let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
        let Some(name) = head.first().and_then(|line| line.split(['?', ' ']).nth(2)) else { return Ok(()) };
        let length =
            head.iter().find_map(|line| line.to_lowercase().strip_prefix("content-length: ")?.parse().ok());
        let mut body = vec![0; length.expect("the request has a length")];
        reader.read_exact(&mut body)?;
        for event in serde_json::from_slice::<Value>(&body)?["events"].as_array().expect("a list") {
            lock(state).received.insert((name.to_owned(), event["seq"].as_u64().expect("a number")));
        }
        reader.get_mut().write_all(b"HTTP/1.1 204 No Content\r\n\r\n")?;
    }
}

struct Scene {
    rig: Rig,
    /// The URL of the receiver, without the name of a webhook.
    url: String,
    state: Arc<Mutex<State>>,
}

impl Scene {
    /// Starts a service that may have webhooks with these names.
    fn new(names: &[impl AsRef<str>]) -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port");
        let url = format!("http://{}/events?", listener.local_addr().expect("bound"));
        let rig = Rig::start_with(|options| {
            options.feed = Some(FeedOptions { read_every: Duration::from_secs(3_600), shards: 1 });
            options.integrations.private_urls =
                names.iter().map(|name| url.clone() + name.as_ref()).collect();
        });
        let state = Arc::new(Mutex::new(State::default()));
        let shard = Arc::clone(&state);
        rig.answer_with(move |op| lock(&shard).answer(op));
        let receiver = Arc::clone(&state);
        // Ends with the process, like the listener.
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let receiver = Arc::clone(&receiver);
                thread::spawn(move || receive(&stream, &receiver));
            }
        });
        Self { rig, url, state }
    }

    /// Sets a webhook for all channels, with a token that expires after this time.
    fn set(&self, name: &str, expires_in_s: i64) -> Reply {
        let token = self.rig.backend_with(&json!({"exp": (unix_millis() / 1_000) as i64 + expires_in_s}));
        let hook =
            json!({"url": format!("{}{name}", self.url), "secret": format!("whsec_{}", "A".repeat(32))});
        self.rig.send("PUT", &format!("/v1/webhooks/{name}"), &token, Some(&hook))
    }

    /// Gives the channel events, and lets the service learn these heads in this order.
    fn publish(&self, events: u64, heads: &[u64]) {
        let mut state = lock(&self.state);
        state.events = events;
        state.heads.extend(heads);
    }

    /// Waits until a webhook has nothing more to deliver, or reports an expired token. Returns the events that it has
    /// delivered, and whether it reports that.
    fn outcome(&self, name: &str) -> (Vec<u64>, bool) {
        let deadline = Instant::now() + PATIENCE;
        let token = self.rig.backend_with(&json!({}));
        loop {
            let has_all_heads = lock(&self.state).heads.is_empty();
            let listed = self.rig.get("/v1/webhooks", &token).json();
            let hooks = listed["webhooks"].as_array().expect("a list");
            let hook = hooks.iter().find(|hook| hook["name"] == name).expect("it is listed");
            let has_expired = hook["error"].as_str().is_some_and(|error| error.contains("has expired"));
            if has_all_heads && (hook["waiting"] == 0 || has_expired) {
                let state = lock(&self.state);
                let own = state.received.iter().filter(|(other, _)| other == name);
                return (own.map(|(_, seq)| *seq).collect(), has_expired);
            }
            assert!(Instant::now() < deadline, "the webhook still waits: {hook}");
            thread::sleep(Duration::from_millis(50));
        }
    }
}

#[test]
fn a_webhook_stops_when_its_token_expires_and_catches_up_with_a_new_one() {
    let scene = Scene::new(&["valid", "expired"]);
    assert_eq!(scene.set("valid", 600).status, 204);
    // The rig accepts this token, so it is as if the token had expired right after the request.
    assert_eq!(scene.set("expired", -1).status, 204);
    scene.publish(2, &[2]);
    assert_eq!(scene.outcome("valid"), (vec![1, 2], false));
    assert_eq!(scene.outcome("expired"), (vec![], true));

    assert_eq!(scene.set("expired", 600).status, 204);
    let deadline = Instant::now() + PATIENCE;
    // The error stays in the list until the next attempt.
    while scene.outcome("expired") != (vec![1, 2], false) {
        assert!(Instant::now() < deadline, "the new token has no effect");
        thread::sleep(Duration::from_millis(50));
    }
}

/// Several processes read the feed, and a slow one may store its head after a faster one has stored a newer head.
#[test]
fn a_late_head_does_not_cut_off_a_backlog_that_takes_several_requests() {
    let scene = Scene::new(&["all"]);
    assert_eq!(scene.set("all", 600).status, 204);
    let events = PAGE_EVENTS_MAX as u64 + 1;
    scene.publish(events, &[events, 1]);
    assert_eq!(scene.outcome("all"), ((1..=events).collect(), false));
}

#[test]
fn a_tenant_with_ten_webhooks_can_change_them_but_add_none() {
    let names: Vec<_> = (0..=10).map(|number| format!("hook{number}")).collect();
    let scene = Scene::new(&names);
    let (surplus, allowed) = names.split_last().expect("there are names");
    for name in allowed.iter().chain(allowed) {
        assert_eq!(scene.set(name, 600).status, 204, "{name}");
    }
    scene.set(surplus, 600).is_problem(422, "limit", "give up");
}
