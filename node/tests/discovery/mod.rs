//! Discovery with real gateway processes.

mod leases;
mod moving;
mod operating;

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use tempfile::TempDir;
use throng_client::mint::Minter;
use throng_rig::http::Client;
use throng_wire::{Code, DeviceId};

use crate::logins::probe::{Heard, Probe};
use crate::path;
use crate::polls::client::Pending;
use crate::rig::{self, Cluster, Node, PATIENCE};

/// A node without the gateway role, to which gateways can be added.
struct Site {
    router: Node,
    dir: TempDir,
}

impl Site {
    fn start() -> Self {
        Self::start_with(&[])
    }

    fn start_with(flags: &[&str]) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let flags = [&["--role", "router,storage", "--shards", "4"], flags].concat();
        Self { router: Node::start(&dir.path().join("router"), &flags), dir }
    }

    /// Starts a gateway with the public URL `https://ZONE.example` and these lines in `[discovery]`.
    fn gateway(&self, region: &str, zone: &str, settings: &str) -> Node {
        self.gateway_through(&self.router.peer(), region, zone, settings)
    }

    fn gateway_through(&self, peer: &str, region: &str, zone: &str, settings: &str) -> Node {
        let file = self.dir.path().join(format!("{zone}.toml"));
        let keys = self.router.keys();
        let common = "[limits]\nprofile = \"strict\"\nheartbeat_ms = 600000";
        fs::write(
            &file,
            format!("{common}\n[discovery]\npublic_urls = [\"https://{zone}.example\"]\n{settings}"),
        )
        .expect("written");
        let flags = ["--role", "gateway", "--join", peer, "--keys", path(&keys), "--config", path(&file)];
        Node::start(
            &self.dir.path().join(zone),
            &[&flags[..], &["--region", region, "--zone", zone]].concat(),
        )
    }

    fn token(&self, user: &str) -> String {
        let minter = Minter::from_file(&self.router.keys().join("token.pk8")).expect("the router created it");
        minter.mint(user, DeviceId(1), throng_runtime::unix_millis() / 1_000, 600)
    }

    fn session(&self, gateway: &Node, user: &str) -> Probe {
        let mut probe = Probe::greet(&gateway.websocket(), &self.token(user));
        assert_eq!(probe.receive(PATIENCE), Some(Heard::Welcome));
        probe
    }
}

fn discover(address: &str, query: &str, token: &str, headers: &[(&str, &str)]) -> Value {
    let answer = Client::new(address).send("GET", &format!("/v1/discover{query}"), token, headers, "");
    answer.expect("an answer").json().expect("JSON")
}

fn gateways(answer: &Value) -> &[Value] {
    answer["gateways"].as_array().expect("a list")
}

/// Returns the zones that a gateway lists, sorted.
fn zones(gateway: &Node) -> Vec<String> {
    let answer = discover(&gateway.websocket(), "", "", &[]);
    let mut zones: Vec<_> =
        gateways(&answer).iter().map(|it| it["zone"].as_str().expect("a text").to_owned()).collect();
    zones.sort();
    zones
}

#[track_caller]
fn await_zones(gateway: &Node, expected: &[&str]) {
    rig::wait(&format!("the list is {expected:?}"), || (zones(gateway) == expected).then_some(()));
}

/// Asks for a WebSocket with these additional header lines, and returns the head of the response.
fn upgrade(gateway: &Node, headers: &str) -> String {
    let mut stream = TcpStream::connect(gateway.websocket()).expect("it listens");
    stream.set_read_timeout(Some(PATIENCE)).expect("a socket");
    let request = format!(
        "GET /v1/ws HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n\
         Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: throng.v1.bin\r\n{headers}\r\n"
    );
    stream.write_all(request.as_bytes()).expect("sent");
    let mut head = [0; 1_024];
    let length = stream.read(&mut head).expect("a response");
    String::from_utf8_lossy(&head[..length]).into_owned()
}

#[test]
fn separate_gateways_are_listed_by_region_and_their_pages_may_use_each_other() {
    let site = Site::start();
    let table = "region_header = \"CF-IPCountry\"\nregions = [{ name = \"us\", header_values = [\"CA\"] }]";
    let eu = site.gateway("eu", "a", table);
    let us = site.gateway("us", "b", "");
    await_zones(&eu, &["a", "b"]);
    let entry = |region: &str, zone: &str| {
        let endpoints = [format!("wss://{zone}.example:443/v1/ws"), format!("https://{zone}.example:443")];
        json!({ "region": region, "zone": zone, "endpoints": endpoints })
    };
    let answer = discover(&eu.websocket(), "", "", &[]);
    assert_eq!(answer, json!({ "gateways": [entry("eu", "a"), entry("us", "b")], "ttl_s": 300 }));
    for (query, country, first) in [("?region=us", "DE", "us"), ("", "CA", "us"), ("?region=moon", "", "eu")]
    {
        let answer = discover(&eu.websocket(), query, "", &[("CF-IPCountry", country)]);
        assert_eq!(answer["gateways"][0]["region"], first, "{query} {country}");
    }

    let page = rig::get(&eu.websocket(), "/");
    let policy = page.headers["content-security-policy"].to_str().expect("a text");
    assert!(
        policy.ends_with(
            "connect-src 'self' https://a.example wss://a.example https://b.example wss://b.example"
        )
    );
    rig::wait("the other gateway accepts the page", || {
        upgrade(&us, "Origin: https://a.example\r\n").find(" 101 ")
    });
    assert!(upgrade(&us, "Origin: https://c.example\r\n").starts_with("HTTP/1.1 403"));
    for (origin, is_allowed) in [("https://a.example", true), ("https://c.example", false)] {
        for method in ["OPTIONS", "GET"] {
            let headers = [("Origin", origin), ("Access-Control-Request-Method", "GET")];
            let answer =
                Client::new(us.websocket()).send(method, "/v1/inbox", "", &headers, "").expect("an answer");
            assert_eq!(answer.headers.contains_key("access-control-allow-origin"), is_allowed, "{answer:?}");
        }
    }

    rig::wait("a node without a gateway shows them", || {
        rig::throng(&["status", "--ops", &site.router.ops()])
            .stdout
            .find("at https://b.example, region us, zone b")
    });
    assert!(eu.metric("throng_discoveries_total{outcome=\"listed\"}").expect("exported") >= 5);
}

#[test]
fn a_local_cluster_lists_its_nodes_at_login_but_not_through_a_proxy() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = Cluster::start(dir.path(), &["--shards", "4"]);
    let address = cluster.client(0);
    rig::wait("all are listed", || (gateways(&discover(address, "", "", &[])).len() == 3).then_some(()));
    let post = |path: &str, body: Value| -> Value {
        rig::wait("it succeeds", || {
            Client::new(address).ask("POST", path, "", Some(&body)).ok().filter(|it| it.status < 300)
        })
        .json()
        .expect("JSON")
    };
    let bob = json!({ "name": "bob", "password": "correct horse battery staple" });
    let sign_up = post("/v1/accounts", bob.clone());
    let login = post("/v1/login", bob);
    let refresh = post("/v1/token", json!({ "refresh_token": login["refresh_token"] }));
    for answer in [sign_up, login, refresh] {
        assert!(answer["discovery"]["ticket"].is_string(), "{answer}");
        let first = &answer["discovery"]["gateways"][0]["endpoints"];
        let urls =
            |at: &str| json!([format!("quic://{at}"), format!("ws://{at}/v1/ws"), format!("http://{at}")]);
        assert!((0..3).any(|node| *first == urls(cluster.client(node))), "{first}");
    }

    assert_eq!(discover(address, "", "", &[("Host", "proxy")])["gateways"], json!([]));
    // This is what nginx sends by default.
    let mut stream = TcpStream::connect(address).expect("it listens");
    let mut answer = String::new();
    stream
        .write_all(format!("GET /v1/discover HTTP/1.0\r\nHost: {address}\r\n\r\n").as_bytes())
        .expect("sent");
    stream.read_to_string(&mut answer).expect("an answer");
    assert!(answer.contains(r#""gateways":[]"#), "{answer}");
}

/// SPEC W-DISC-3, W-DISC-4.
#[test]
fn a_gateway_can_require_the_ticket_of_the_token() {
    let site = Site::start();
    let lenient = site.gateway("", "a", "");
    let strict = site.gateway("", "b", "require_ticket = true");
    let alice = site.token("alice");
    let bob = site.token("bob");
    let ticket = |token: &str| {
        let answer = discover(&lenient.websocket(), "", token, &[]);
        URL_SAFE_NO_PAD.decode(answer["ticket"].as_str().expect("a ticket")).expect("base64url")
    };
    let answer = |gateway: &Node, ticket: &[u8]| {
        Probe::present(&gateway.websocket(), &alice, ticket).receive(PATIENCE)
    };
    for wrong in [Vec::new(), vec![7; 32], ticket(&bob)] {
        assert_eq!(answer(&strict, &wrong), Some(Heard::Close(Code::TICKET_REQUIRED)));
        assert_eq!(answer(&lenient, &wrong), Some(Heard::Welcome));
    }
    assert_eq!(answer(&strict, &ticket(&alice)), Some(Heard::Welcome));
    assert_eq!(
        strict.metric("throng_clients_refused_total{reason=\"ticket_required\"}").expect("exported"),
        3
    );
    // The port that serves polls hands out tickets for the same token, so polls need none.
    assert_eq!(Pending::get(&strict.websocket(), &alice, "/v1/updates").finish().0, 200);
    let forged = format!("{}AAAA", &alice[..alice.len() - 4]);
    assert_eq!(discover(&lenient.websocket(), "", &forged, &[])["code"], "token_invalid");
}
