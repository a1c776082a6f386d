//! Faults that the stages of messages do not show.

use std::fs;
use std::net::TcpStream;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use super::wait_for;
use crate::path;
use crate::rig::{self, Cluster, Node};

/// Starts a process with only the gateway role, as node 11.
fn gateway(dir: &Path, keys: &Path, routers: &str, ops: &str) -> Node {
    let data = dir.join("gateway");
    let mut command = rig::serve_with(&data, &[("--ops-listen", ops)]);
    command.args(["--exit-with-parent", "--role", "gateway", "--node-id", "11", "--join", routers, "--keys"]);
    command.arg(keys);
    Node::spawn(command, &data, &dir.join("scratch"))
}

/// Sets its flag when it is dropped, also by a panic.
struct Done<'a>(&'a AtomicBool);

impl Drop for Done<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

#[test]
fn probes_show_a_gateway_that_stutters_or_is_gone() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("router");
    let file = dir.path().join("throng.toml");
    let ops = rig::own_address();
    fs::write(&file, "[latency]\nobjective_ms = 200\n").expect("written");
    let router =
        Node::start(&data, &["--role", "router,storage", "--probes", "true", "--config", path(&file)]);
    let gateway = gateway(dir.path(), &data.join("keys"), &router.peer(), &ops);
    let count = |name: &str| {
        router.metrics().lines().find_map(|line| line.strip_prefix(name)?.trim().parse::<f64>().ok())
    };
    let probes = |outcome| count(&format!(r#"throng_probes_total{{node="11",outcome="{outcome}"}}"#));
    let answered = || Some(probes("in_time")? + probes("late")?);
    let first = rig::wait("a probe is answered", || answered().filter(|probes| *probes > 0.0));
    let events = count("throng_events_total ");
    rig::wait("more are answered", || answered().filter(|probes| *probes > first + 1.0));
    assert_eq!(count("throng_events_total "), events, "probes store nothing");
    let is_refusal = |line: &str| line.starts_with("throng_refusals_total") && !line.ends_with(" 0");
    assert!(!gateway.metrics().lines().any(is_refusal), "probes are not refused messages");

    let is_done = AtomicBool::new(false);
    thread::scope(|scope| {
        let _done = Done(&is_done);
        scope.spawn(|| {
            while !is_done.load(Ordering::Relaxed) {
                gateway.pause();
                thread::sleep(Duration::from_millis(800));
                gateway.resume();
                thread::sleep(Duration::from_millis(200));
            }
        });
        wait_for(&router, "the probes are late", |overview| {
            let alerts = overview["diagnosis"]["alerts"].to_string();
            overview["diagnosis"]["level"] == "slow" && alerts.contains("ThrongProbesFail")
        });
        let seen =
            wait_for(&router, "late probes are listed", |overview| overview["probes"][0]["gateway"] == 11);
        assert!(!seen["probes"].to_string().contains("unchanged"), "{}", seen["probes"]);
        assert!(seen["samples"][0].is_null(), "{}", seen["samples"]);
        assert_eq!([&seen["figures"]["messages"], &seen["figures"]["refused"]], [0, 0]);
    });
    gateway.kill();
    let lost = r#"throng_probes_total{node="11",outcome="lost"}"#;
    rig::wait("probes are lost", || count(lost).filter(|probes| *probes >= 3.0));
}

#[test]
fn a_gateway_with_other_keys_is_named() {
    let dir = tempfile::tempdir().expect("a directory");
    let ops = rig::own_address();
    let other = dir.path().join("other");
    Node::start(&other, &[]).kill(); // it has created keys
    let flags = ["--role", "router,storage", "--probes", "true"];
    let router = Node::start(&dir.path().join("router"), &flags);
    let _gateway = gateway(dir.path(), &other.join("keys"), &router.peer(), &ops);
    wait_for(&router, "the headline names it", |overview| {
        let diagnosis = &overview["diagnosis"];
        diagnosis["node"] == 11 && diagnosis["reason"].to_string().contains("the same token keys")
    });
}

#[test]
fn a_token_from_before_a_restore_is_refused_even_if_the_gateway_lacks_its_time() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("router");
    let keys = dir.path().join("keys");
    Node::start(&data, &["--keys", path(&keys)]).kill(); // it has created the keys
    fs::create_dir_all(data.join("keys")).expect("created");
    for name in ["token.pk8", "push.pk8"] {
        fs::copy(keys.join(name), data.join("keys").join(name)).expect("copied");
    }
    fs::write(data.join("keys/token.not-before"), u32::MAX.to_string()).expect("written");
    let router = Node::start(&data, &[]);
    let gateway = gateway(dir.path(), &keys, &router.peer(), "127.0.0.1:0");
    let said = rig::run(rig::command("send", "alice", "bob", &gateway.websocket(), dir.path()).arg("hello"));
    assert!(said.code != Some(0) && said.stderr.contains("TOKEN_INVALID"), "{}", said.stderr);
}

#[test]
fn a_gateway_starts_while_a_router_is_down_and_drains_while_it_is_cut_off() {
    let dir = tempfile::tempdir().expect("a directory");
    let start = rig::cluster_of_three(dir.path(), "");
    let [first, second, third] = rig::settled([0, 1, 2].map(&start));
    let routers = [&first, &second, &third].map(|node| node.peer()).join(",");
    first.kill();
    let gateway = gateway(dir.path(), &dir.path().join("keys"), &routers, "127.0.0.1:0");
    let is_stored = || {
        let mut send = rig::command("send", "alice", "bob", &gateway.websocket(), dir.path());
        (rig::run(send.arg("hello")).code == Some(0)).then_some(())
    };
    rig::wait("a message is stored", is_stored);

    second.kill();
    third.kill();
    rig::wait("it is not ready long before it drains", || {
        rig::get(&gateway.ops(), "/readyz").body.find("cannot reach")
    });
    rig::wait("the gateway gives up", || rig::get(&gateway.ops(), "/readyz").body.find("cut off"));
    rig::wait("load balancers notice", || TcpStream::connect(gateway.websocket()).err());
    let _nodes = [1, 2].map(&start);
    rig::wait("the gateway accepts clients again", is_stored);
}

#[test]
fn a_gateway_is_not_ready_while_it_misses_a_leader_but_is_if_there_is_no_leader_to_reach() {
    let dir = tempfile::tempdir().expect("a directory");
    let keys = dir.path().join("keys");
    let peers = [(); 3].map(|()| rig::own_address());
    let start = |id: usize| {
        // Node 3 registers an address at which nothing listens. Only the other nodes know the right one.
        let third = if id == 3 { rig::own_address() } else { peers[2].clone() };
        let data = dir.path().join(id.to_string());
        let mut command = rig::serve_with(&data, &[("--peer-listen", &peers[id - 1])]);
        command.args(["--peers", &format!("1={},2={},3={third}", peers[0], peers[1]), "--shards=6"]);
        command.args(["--cluster-id", &"1".repeat(32), "--node-id", &id.to_string(), "--keys", path(&keys)]);
        command.arg("--exit-with-parent");
        (Node::spawn(command, &data, &dir.path().join(format!("scratch-{id}"))), third)
    };
    let [(first, _), (second, _), (third, wrong)] = [1, 2, 3].map(start);
    for node in [&first, &second] {
        rig::wait("node 3 has registered", || rig::get(&node.ops(), "/cluster").body.find(&wrong));
    }
    let gateway = gateway(dir.path(), &keys, &peers[..2].join(","), "127.0.0.1:0");
    let readiness = || rig::get(&gateway.ops(), "/readyz");
    rig::wait("the gateway is not ready", || readiness().body.find("not ready: cannot reach node 3"));
    assert!(rig::throng(&["status", "--ops", &gateway.ops()]).stdout.contains("NOT READY: cannot reach"));

    third.kill();
    rig::wait("the other nodes lead", || (readiness().status == 200).then_some(()));
    rig::wait("node 2 leads", || (rig::status(&second.ops())?["router"]["serving"] != 0).then_some(()));
    second.kill();
    for _ in 0..40 {
        assert_eq!(readiness().status, 200, "no other gateway would do better");
        thread::sleep(Duration::from_millis(200));
    }
}

#[test]
fn only_the_leader_counts_an_event() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = Cluster::start(dir.path(), &["--shards", "1"]);
    cluster.send(0, "alice", "bob", "hello");
    let figure = |node, name: &str| cluster.status(node).map(|status| status["router"][name].clone());
    rig::wait("all replicas have applied it", || {
        let applied = [0, 1, 2].map(|node| figure(node, "applied_entries"));
        applied.iter().all(|entries| *entries == applied[0]).then_some(())
    });
    let events: u64 = (0..3).filter_map(|node| figure(node, "events")?.as_u64()).sum();
    let head = cluster.history(0, "alice", "bob");
    assert!(events > 0 && head.contains(&format!("#{events} alice: hello")), "{events} events: {head}");
}
