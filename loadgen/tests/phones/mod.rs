//! Mixes of transports, sessions that come and go, and stages of the rate.

use std::fs;
use std::net::UdpSocket;

use serde_json::{Value, json};
use throng_rig::wait::PATIENCE;

use crate::profiles::{assert_correct, assert_refused, built_in, number};
use crate::rig::{Node, Process};
use crate::transports::CERTIFIED;

/// All messages go to groups of 4, so the number of deliveries is known.
const GROUPS: &str = "name = 'groups'
sessions = 20
think_time = 0.2
read_ratio = 0.5
online_share = 1.0
devices_per_user = 1.0
peak_factor = 1.0
groups = [{ size = 4, share = 1.0, per_session = 1 }]
messages = [{ bytes = 64, share = 1.0 }]
reads = { page = 5, older_share = 0.0 }
";

/// Runs a profile with targets for all transports.
fn run(node: &Node, profile: &str, options: &str) -> Process {
    let quic = format!("quic://{}", node.server.quic());
    let ca = node.server.keys().join("dev-cert.pem").display().to_string();
    let words = [profile, "--target", &quic, "--ca", &ca, "--html", "report.html", "--drain", "100s"];
    node.run(&Vec::from_iter(words.into_iter().chain(options.split(' '))))
}

/// One value of each row of a table in the report.
fn column(rows: &Value, pointer: &str) -> Value {
    let rows = rows.as_array().expect("rows").iter();
    rows.map(|row| row.pointer(pointer).cloned().unwrap_or_default()).collect()
}

/// Asserts that the rows of a table together have every measurement of the run.
#[track_caller]
fn assert_complete(report: &Value, table: &str) {
    for kind in ["ack", "deliver", "read"] {
        let rows = report[table].as_array().expect("rows").iter();
        let sum: u64 = rows.filter_map(|row| row[kind]["count"].as_u64()).sum();
        assert_eq!(report["phases"][0][kind]["corrected"]["count"], sum, "{kind}: {report:#}");
    }
}

#[test]
fn transports_have_their_weights_and_their_own_latency() {
    let node = Node::start_at("", CERTIFIED);
    for (options, transports, sessions) in [
        ("", ["quic", "wss"], [14, 6]),
        (" --transport ws=75,quic=25", ["ws", "quic"], [15, 5]),
        (" --transport quic,quic,quic,ws", ["quic", "ws"], [15, 5]),
    ] {
        let file = node.write("mix.toml", &format!("{GROUPS}transports = {{ quic = 7, wss = 3 }}"));
        let mut run = run(&node, &file, &format!("--duration 500ms --warmup 0{options}"));
        let report = run.report();
        assert_correct(&report);
        assert_eq!(column(&report["by_transport"], "/transport"), json!(transports));
        assert_eq!(column(&report["by_transport"], "/sessions"), json!(sessions));
        assert_complete(&report, "by_transport");
        assert_eq!(report["unused_targets"], json!([]));
        assert!(run.read("out").contains("\nquic  ") && run.read("report.html").contains(">quic</th>"));
    }
}

#[test]
fn devices_that_were_away_miss_nothing_and_their_absence_is_no_latency() {
    let node = Node::start_at("", CERTIFIED);
    let churn = "churn = { session_seconds = 0.3, away_seconds = 0.3, drop_share = 0.5 }";
    let file = node.write("churn.toml", &format!("{GROUPS}{churn}"));
    let mut run = run(&node, &file, "--duration 5m --warmup 0 --transport quic,wss");
    run.wait_for("caught up");
    run.finish();
    let report = run.report();
    assert_correct(&report);
    let at = |pointer: &str| number(&report, pointer);
    assert_eq!((at("/sessions"), at("/connections/lost")), (40.0, 0.0), "{report:#}");
    assert_eq!(at("/connections/established"), 40.0 + at("/churn/closed") + at("/churn/dropped"));
    for key in ["closed", "dropped", "caught_up", "reconnect/count", "catch_up/count"] {
        assert!(at(&format!("/churn/{key}")) > 0.0, "{key}: {report:#}");
    }
    let sent = at("/phases/0/sent");
    assert_eq!(at("/phases/0/delivered"), 4.0 * sent);
    assert_eq!(at("/phases/0/deliver/corrected/count") + at("/churn/caught_up"), 3.0 * sent);
}

#[test]
fn the_built_in_phones_run_with_their_example_of_stages() {
    let node = Node::start_at("", CERTIFIED);
    let text =
        built_in("phones").replace("# stages =", "stages =").replace("#     {", "{").replace("# ]", "]");
    let file = node.write("stages.toml", &text);
    let mut run = run(&node, &file, "--sessions 16 --rate 100 --duration 2s --warmup 0");
    let report = run.report();
    assert_correct(&report);
    assert_eq!(column(&report["by_transport"], "/sessions"), json!([14, 6]));
    assert_eq!(column(&report["by_stage"], "/name"), json!(["morning", "spike", "day"]));
    assert_complete(&report, "by_stage");
    // The seed fixes the times of the sends. A constant rate would have 80, 40 and 80.
    for (stage, (target, sends)) in
        [(60.0, 25.0..70.0), (300.0, 85.0..160.0), (100.0, 50.0..110.0)].iter().enumerate()
    {
        let at = |key: &str| number(&report, &format!("/by_stage/{stage}/{key}"));
        assert!((at("target_per_s") - target).abs() < 0.01 && sends.contains(&at("ack/count")), "{report:#}");
    }
    assert!(run.read("out").contains("\nspike  ") && run.read("report.html").contains(">spike</th>"));
}

#[test]
fn quic_sessions_go_to_all_targets_of_another_transport() {
    let sockets = [(); 3].map(|()| UdpSocket::bind("127.0.0.1:0").expect("a port"));
    let targets =
        sockets.each_ref().map(|one| format!("--target=wss://{}", one.local_addr().expect("bound")));
    let key = crate::key("quic-targets");
    let load =
        ["run", "idle", "--sessions", "60", "--transport", "quic", "--key", key.to_str().expect("text")];
    let _run = Process::loadgen(&Vec::from_iter(load.into_iter().chain(targets.iter().map(String::as_str))));
    for socket in &sockets {
        socket.set_read_timeout(Some(PATIENCE)).expect("not zero");
        socket.recv(&mut [0; 2048]).expect("a handshake begins");
    }
    fs::remove_file(key).expect("removed");
}

#[test]
fn a_run_names_a_target_without_sessions() {
    let node = Node::start_at("", CERTIFIED);
    let socket = UdpSocket::bind("127.0.0.2:0").expect("a port");
    let other = format!("quic://{}", socket.local_addr().expect("bound"));
    let file = node.write("groups.toml", GROUPS);
    let mut run = node.run(&[&file, "--duration", "100ms", "--transport", "ws", "--target", &other]);
    let unused = run.report()["unused_targets"].clone();
    let sentence = unused[0].as_str().expect("one");
    assert!(sentence.starts_with(&other) && unused[1].is_null(), "{unused}");
    assert!(run.read("log").contains(sentence));
}

#[test]
fn wrong_weights_times_and_stages_are_refused() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("mine.toml");
    for (line, words) in [
        ("transports = { udp = 1 }", "unknown key `udp`"),
        ("transports = { quic = 0 }", "transports.quic must be from 1 to 100"),
        ("churn = { session_seconds = 0, away_seconds = 1 }", "churn.session_seconds must be from"),
        ("churn = { session_seconds = 1, away_seconds = nan }", "churn.away_seconds must be from"),
        ("stages = [{ name = 'a', share = 0.5, factor = 1 }]", "stages.share must add up to 1"),
        ("stages = [{ name = 'a', share = 1, factor = 1, ramp_to = 0 }]", "stages.ramp_to must be from"),
    ] {
        fs::write(&file, format!("{GROUPS}{line}")).expect("written");
        assert_refused(&[file.to_str().expect("text")], &["line 11", words]);
    }
}
