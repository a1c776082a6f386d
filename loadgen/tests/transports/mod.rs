//! Sessions over polls and server-sent events, and the comparison of transports.

use throng_rig::http;

use crate::rig::{Node, Process, wait};

/// The development certificate is valid for this address.
pub(super) const CERTIFIED: &str = "127.0.0.1:0";

#[test]
fn one_command_compares_all_transports() {
    let node = Node::start_at("", CERTIFIED);
    let quic = format!("quic://{}", node.server.quic());
    let pid = node.server.process.id().to_string();
    let ca = node.server.keys().join("dev-cert.pem").display().to_string();
    let load =
        "run transports --sessions 6 --room 3 --rate 20 --duration 1s --poll-interval 200ms --interface lo";
    let more =
        ["--target", &quic, "--ca", &ca, "--server-pid", &pid, "--lag-max", "60s", "--json", "report.json"];
    let mut run = node.start_against(&Vec::from_iter(load.split(' ').chain(more)));
    let report = run.report();
    assert_eq!(report["outcome"], "passed", "{}", run.read("out"));
    let costs = report["figures"]["costs"].as_array().expect("rows");
    for (cost, name) in costs.iter().zip(["poll", "long-poll", "sse", "ws", "quic"]) {
        assert_eq!((&cost["transport"], &cost["deliver"]["count"]), (&name.into(), &60.into()), "{cost}");
        assert!(
            cost["cpu_us"].is_f64() && cost["wire_bytes"].as_f64() > cost["socket_bytes"].as_f64(),
            "{cost}"
        );
    }
    assert_eq!(costs.len(), 5);
    let metrics = http::get(&node.ops, "/metrics").expect("a page").body;
    let streamed = metrics
        .lines()
        .find_map(|line| line.strip_prefix(r#"throng_poll_wakeups_total{kind="stream",data="yes"} "#));
    assert!(streamed.is_some_and(|count| count != "0"), "{metrics}");
}

#[test]
fn idle_sessions_hold_one_waiting_poll_each_also_with_tls() {
    let node = Node::start_at("", CERTIFIED);
    let target = format!("wss://{}", node.server.websocket());
    let key = node.key();
    let ca = node.server.keys().join("dev-cert.pem").display().to_string();
    let load = "run idle --transport long-poll --sessions 50 --hold 100s --json report.json";
    let more = ["--target", &target, "--key", &key, "--ca", &ca];
    let mut run = Process::loadgen(&Vec::from_iter(load.split(' ').chain(more)));
    run.wait_for("holding");
    wait("all polls wait", || {
        http::get(&node.ops, "/metrics").ok()?.body.contains("\nthrong_polls 50\n").then_some(())
    });
    run.signal("INT");
    assert_eq!(run.report()["connections"]["lost"], 0);
}
