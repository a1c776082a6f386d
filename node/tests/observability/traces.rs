//! The traces of real nodes.

use std::fs;
use std::time::{SystemTime, UNIX_EPOCH};

use opentelemetry_proto::tonic::trace::v1::Span;
use serde_json::json;
use throng_client::{Client, ClientOptions, Cursor, Start};
use throng_wire::UserId;

use super::collector::{Collector, text};
use super::{read, serve, start};
use crate::channels::Person;
use crate::push;
use crate::rig::{self, Node, wait};

const AT_LEADER: [&str; 5] = ["propose", "local_sync", "quorum", "apply", "fan_out"];

fn unix_nanos() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970").as_nanos() as u64
}

fn named<'a>(spans: &'a [(String, Span)], name: &str) -> &'a (String, Span) {
    spans.iter().find(|(_, span)| span.name == name).expect(name)
}

/// Returns the names of the children of a span, after checking that they fill it without gaps.
fn children<'a>(spans: &'a [(String, Span)], parent: &Span) -> Vec<&'a str> {
    let all = spans.iter().map(|(_, span)| span);
    let mut children: Vec<_> = all.filter(|span| span.parent_span_id == parent.span_id).collect();
    children.sort_by_key(|span| (span.start_time_unix_nano, span.end_time_unix_nano));
    let mut now = parent.start_time_unix_nano;
    for child in &children {
        assert_eq!((&child.trace_id, child.start_time_unix_nano), (&parent.trace_id, now), "{child:?}");
        now = child.end_time_unix_nano;
    }
    assert_eq!(now, parent.end_time_unix_nano);
    children.iter().map(|span| span.name.as_str()).collect()
}

#[test]
fn a_trace_follows_a_message_from_a_gateway_process_to_its_leader() {
    let [at_router, at_gateway] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let router = Node::start(at_router.path(), &["--role", "router,storage", "--shards", "2"]);
    let collector = Collector::plain();
    let settings = format!("[traces]\nendpoint = '{}'\nheaders = {{ X-Key = 'abc' }}", collector.url);
    let mut command = serve(at_gateway.path(), &settings);
    command.args(["--role", "gateway", "--join", &router.peer()]);
    command.arg("--keys").arg(at_router.path().join("keys"));
    let gateway = start(at_gateway.path(), command);
    let began = unix_nanos();
    let mut send = rig::command("send", "alice", "bob", &gateway.websocket(), at_router.path());
    assert_eq!(rig::run(send.args(["--transport", "quic", "hello"])).code, Some(0));

    let (head, spans) = collector.first_request();
    for line in ["post /v1/traces http/1.1", "content-type: application/x-protobuf", "x-key: abc"] {
        assert!(head.lines().any(|other| other == line), "{line} is not in {head}");
    }
    let (gateway_name, root) = named(&spans, "message");
    let (_, commit) = named(&spans, "commit");
    assert_eq!(children(&spans, root), ["decode", "link", "commit", "link", "socket_write"]);
    assert_eq!(children(&spans, commit), AT_LEADER);
    assert!(gateway_name.starts_with("gateway-"), "{gateway_name}");
    for (instance, span) in &spans {
        let is_at_leader = span.name == "commit" || AT_LEADER.contains(&span.name.as_str());
        assert_eq!(instance, if is_at_leader { "node-1" } else { gateway_name }, "{}", span.name);
    }
    assert!(began < root.start_time_unix_nano && root.end_time_unix_nano < unix_nanos(), "{root:?}");
    assert_eq!((root.trace_id.len(), root.span_id.len(), &root.status), (16, 8, &None));
    assert_eq!(["throng.transport", "user.id"].map(|key| text(&root.attributes, key)), [Some("quic"), None]);
    let counts = || rig::status(&gateway.ops()).map(|status| status["traces"].clone());
    wait("the trace is counted", || counts().filter(|counts| *counts == json!({ "sent": 1, "dropped": 0 })));
    assert!(
        read(&at_gateway.path().join("data/audit.log")).contains("start"),
        "a gateway has an audit log too"
    );
}

#[test]
fn a_trace_has_the_delivery_and_the_notification_from_another_process() {
    let [at_node, at_gateway] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let collectors = [Collector::plain(), Collector::plain()];
    let service = push::push_service(0);
    let settings = |of: usize| {
        format!("{}[traces]\nendpoint = '{}'\nfollow_one_in = 1", push::SETTINGS, collectors[of].url)
    };
    let node = start(at_node.path(), serve(at_node.path(), &settings(0)));
    let mut command = serve(at_gateway.path(), &settings(1));
    command.args(["--role", "gateway", "--join", &node.peer(), "--keys"]).arg(node.keys());
    let gateway = start(at_gateway.path(), command);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    push::subscribe(&mut bob, &service);
    let path = alice.open(&bob);
    let channel = path.trim_start_matches("/v1/channels/").parse().expect("an id");

    // Bob is away, and Alice has the chat open at the gateway process.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let options = ClientOptions::new([format!("ws://{}", gateway.websocket())], alice.token.clone());
    let client = runtime.block_on(Client::connect(options)).expect("connected");
    let start = Start::After(Cursor::default());
    let _subscription = runtime.block_on(client.subscribe(channel, start)).expect("subscribed");
    push::send(&mut alice, &path, "hello");

    let [root, apply, deliver, push] = [(0, "message"), (0, "apply"), (1, "deliver"), (0, "push")]
        .map(|(of, name)| wait(name, || collectors[of].spans().into_iter().find(|span| span.name == name)));
    for hop in [deliver, push] {
        assert_eq!((&hop.trace_id, &hop.parent_span_id, &hop.status), (&root.trace_id, &root.span_id, &None));
    }
    assert_eq!(apply.trace_id, root.trace_id);
    assert_eq!(
        collectors[0].spans().iter().filter(|span| span.name == "message").count(),
        1,
        "it is sampled too"
    );
}

#[test]
fn a_single_node_sends_traces_over_tls_and_names_the_user_if_allowed() {
    let dir = tempfile::tempdir().expect("a directory");
    let (collector, certificate) = Collector::with_tls();
    fs::write(dir.path().join("trusted.pem"), certificate).expect("written");
    let mut command =
        serve(dir.path(), &format!("[traces]\nendpoint = '{}'\nuser_ids = true", collector.url));
    command.env("SSL_CERT_FILE", dir.path().join("trusted.pem"));
    let node = start(dir.path(), command);
    node.send("alice", "bob", "hello");
    let (_, spans) = collector.first_request();
    let (_, root) = named(&spans, "message");
    assert_eq!(children(&spans, root), ["decode", "router_queue", "commit", "gateway_queue", "socket_write"]);
    assert!(spans.iter().all(|(instance, _)| instance == "node-1"), "{spans:?}");
    assert_eq!(text(&root.attributes, "user.id"), Some(&*UserId::of("throng", "alice").to_string()));
}

#[test]
fn a_collector_that_fails_or_hangs_is_reported_and_does_not_affect_the_node() {
    let dir = tempfile::tempdir().expect("a directory");
    let collector = rig::own_listener();
    collector.set_nonblocking(true).expect("a socket");
    let settings = format!("[traces]\nendpoint = 'http://{}'", collector.local_addr().expect("bound"));
    let node = start(dir.path(), serve(dir.path(), &settings));
    let request_for = |text| {
        node.send("alice", "bob", text);
        wait("the node connects", || collector.accept().ok())
    };
    drop(request_for("one"));
    drop(request_for("two"));
    let _unanswered = request_for("three");
    node.send("alice", "bob", "four");
    let counts = &rig::status(&node.ops()).expect("it answers")["traces"];
    assert!(counts["sent"] == 0 && counts["dropped"].as_u64() >= Some(2), "{counts}");
    assert_eq!(node.terminate(), Some(0));
    let log = read(&dir.path().join("log"));
    assert_eq!(log.matches("cannot send traces").count(), 1, "{log}");
}
