//! `throng serve --domain`.

mod pebble;
mod rate_limit;

use std::fs;
use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use futures_util::FutureExt;
use throng_client::mint::Minter;
use throng_client::{Client, ClientEvent, ClientOptions, Roots};
use throng_wire::frame::ChannelClass;
use throng_wire::{ChannelId, DeviceId};

use self::pebble::{LIFE_S, LOST_NAME, OWN_NAME, Pebble};
use crate::rig::{self, Node, wait};

/// The name of all gateways. The SDK must be able to resolve it.
const NAME: &str = "localhost";

fn start(dir: &Path, name: &str, settings: &str, flags: &[&str]) -> Node {
    let data = dir.join(name).join("data");
    let file = dir.join(format!("{name}.toml"));
    fs::write(&file, settings).expect("written");
    let mut command = rig::serve(&data);
    command.env("NO_PROXY", "127.0.0.0/8").args(flags).arg("--config").arg(file);
    Node::spawn(command, &data, &dir.join(name))
}

fn log_line(dir: &Path, name: &str, words: &str) -> String {
    let log = || fs::read_to_string(dir.join(name).join("log")).ok();
    wait(words, || log()?.lines().find(|line| line.contains(words)).map(str::to_owned))
}

fn orders(node: &Node, outcome: &str) -> u64 {
    node.metric(&format!("throng_acme_orders_total{{outcome=\"{outcome}\"}}")).expect("exported")
}

fn seconds(node: &Node, kind: &str, name: &str) -> u64 {
    node.metric(&format!("throng_public_certificate_{kind}_seconds{{name=\"{name}\"}}")).expect("exported")
}

fn dead_authority() -> String {
    format!("[acme]\ndirectory = 'https://{}/dir'\n", rig::own_address())
}

#[test]
fn a_domain_opens_only_the_client_port_and_closes_sign_up() {
    let shown = rig::run(rig::program().args(["config", "show"]).env("THRONG_DOMAIN", "chat.example")).stdout;
    for words in
        [":443\"", "ops_listen = \"127.0.0.1:", "peer_listen = \"127.0.0.1:", "\"strict\"", "sign_up = false"]
    {
        assert!(shown.contains(words), "{words} is not in {shown}");
    }
}

#[test]
fn an_authority_that_is_down_gives_a_sentence_and_a_metric_and_affects_nothing_else() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "node", &dead_authority(), &["--domain", "chat.example", "--shards", "1"]);
    let line = log_line(dir.path(), "node", "no certificate for chat.example from https://127.");
    assert!(
        line.contains("it cannot be reached: Connection refused") && line.ends_with("is in 4 s"),
        "{line}"
    );
    assert!(node.operate(&["user", "invite"]).stdout.starts_with("https://chat.example/#/welcome/"));
    assert!(orders(&node, "failed") > 0);
    assert_eq!(seconds(&node, "expiry", "chat.example"), 0);
    assert!(node.operate(&["config", "running"]).stdout.contains("\"strict\""), "also on loopback");
    node.send("alice", "bob", "hello");
    wait("the page says so", || {
        rig::get(&node.ops(), "/overview").body.contains("no valid certificate").then_some(())
    });
    wait("it is ready", || (rig::get(&node.ops(), "/readyz").status == 200).then_some(()));
    let status = rig::throng(&["status", "--ops", &node.ops()]).stdout;
    assert!(status.contains("NO VALID CERTIFICATE for chat.example"), "{status}");
    assert_eq!(node.terminate(), Some(0));
}

/// Sends messages over TLS and QUIC through every gateway until `is_done`, and checks that no session was closed.
async fn chat_until(gateways: &[Node], minter: &Minter, root: &Path, is_done: impl Fn() -> bool) -> u64 {
    let mut sessions = Vec::new();
    for ((gateway, scheme), number) in gateways.iter().flat_map(|it| [(it, "wss"), (it, "quic")]).zip(1..) {
        let url = format!("{scheme}://{NAME}:{}", gateway.ready.websocket.expect("a gateway").port());
        let token = minter.mint(&url, DeviceId(1), throng_runtime::unix_millis() / 1_000, 3_600);
        let mut options = ClientOptions::new([url], token);
        options.roots = Roots::Files(vec![root.into()]);
        let (client, mut notices) = Client::connect_with_notices(options).await.expect("connected");
        while !matches!(notices.next().await.expect("the client runs"), Ok(ClientEvent::Connected(_))) {}
        let channel = ChannelId::group([number; 16]);
        client.create(channel, ChannelClass::Group, Vec::new()).await.expect("created");
        sessions.push((client, notices, channel));
    }
    let mut messages = 0;
    let mut was_done = false;
    while !was_done {
        was_done = is_done();
        for (client, notices, channel) in &mut sessions {
            client.publish(*channel, "hello").await.expect("stored");
            messages += 1;
            while let Some(notice) = notices.next().now_or_never().flatten() {
                assert!(
                    !matches!(
                        notice,
                        Err(_) | Ok(ClientEvent::Connected(_) | ClientEvent::Disconnected { .. })
                    ),
                    "a session was closed"
                );
            }
        }
        tokio::time::sleep(Duration::from_millis(500)).await;
    }
    messages
}

#[test]
#[ignore = "needs Pebble and PostgreSQL; `./x http` runs it"]
fn three_gateways_get_and_renew_a_certificate_and_close_no_session_on_postgresql() {
    let folder = tempfile::tempdir().expect("a directory");
    let dir = folder.path();
    let database = std::env::var("THRONG_TEST_ACME").expect("an empty database");
    let pebble = Pebble::start(dir);
    let keys = dir.join("keys");
    let common =
        format!("keys = {keys:?}\ndomain = '{NAME}'\n[accounts]\ndatabase = '{database}'\nconnections = 2\n");
    let settings = format!("{common}{}", pebble.settings);
    let router = start(dir, "router", &settings, &["--role", "router,storage", "--shards", "2"]);
    let gateway = |name, settings: &str, domains: &[&str]| {
        start(
            dir,
            name,
            settings,
            &["--role", "gateway", "--join", &router.peer(), "--domain", &domains.join(",")],
        )
    };
    let began = Instant::now();
    let gateways = [
        gateway("a", &settings, &[NAME, OWN_NAME]),
        gateway("b", &settings, &[NAME, LOST_NAME]),
        gateway("c", &settings, &[NAME]),
    ];
    pebble.balancer.gateways.get_or_init(|| gateways.each_ref().map(|it| it.websocket()));
    let presented = |node: &Node, name| Some(pebble::get(&node.websocket(), name, &pebble.root, "/")?.0);
    let shared = || {
        std::thread::sleep(Duration::from_millis(200)); // below the limit on connects from one address
        let [a, b, c] = gateways.each_ref().map(|it| presented(it, NAME));
        (a == b && b == c).then_some(a).flatten()
    };
    wait("all gateways have one certificate", shared);
    let issued_after = began.elapsed();

    let minter = Minter::from_file(&keys.join("token.pk8")).expect("the router created it");
    let first = std::cell::OnceCell::new();
    let is_renewed = || shared().is_some_and(|now| *first.get_or_init(|| now.clone()) != now);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let chat = chat_until(&gateways, &minter, &pebble.root, is_renewed);
    let messages =
        runtime.block_on(async { tokio::time::timeout(2 * rig::PATIENCE, chat).await }).expect("renewed");
    println!("issued after {issued_after:?}, renewed after {:?}, {messages} messages", began.elapsed());

    let issued: u64 = gateways.iter().map(|it| orders(it, "issued")).sum();
    let rounds = 1 + began.elapsed().as_secs() / (LIFE_S * 2 / 3);
    assert!(
        (2..=2 * rounds).contains(&issued),
        "one order for each of two names at a time, but there were {issued}"
    );
    assert!(pebble.balancer.turns.load(Ordering::Relaxed) >= 3, "every gateway has answered a challenge");
    wait("the first gateway has its own name too", || shared().and(presented(&gateways[0], OWN_NAME)));
    println!("{}", log_line(dir, "b", "TCP port 443 of that name must lead to this server"));

    // The database has no certificate of another authority, so this one comes from the data directory.
    drop(gateways);
    let restarted = gateway("c", &(common + &dead_authority()), &[NAME]);
    assert_eq!(seconds(&restarted, "life", NAME), LIFE_S - 1);
}
