//! A run does not pass what it has not measured.

use std::net::TcpListener;

use serde_json::Value;

use super::rig::{Node, Process, wait};

fn start(node: &Node, words: &str, more: &[&str]) -> Process {
    let words = format!("run {words} --json report.json --lag-max 60s");
    node.start_against(&[&Vec::from_iter(words.split(' '))[..], more].concat())
}

#[track_caller]
fn assert_terminates(mut run: Process) {
    run.signal("TERM");
    let report = run.report();
    assert!(report["outcome"] == "interrupted" && report["has_ended_early"] == true, "{report:#}");
}

#[track_caller]
fn assert_missed(report: &Value, words: &str) {
    assert!(report["exit_code"] == 3 && report["reasons"].to_string().contains(words), "{report:#}");
}

#[test]
fn every_scenario_that_is_terminated_leaves_a_report_that_says_so() {
    let node = Node::start("");
    let text = node.write("text", "hello");
    let rooms = "--sessions 10 --room 10 --rate 5";
    let runs = [
        "messenger --pairs 2 --rate 5 --duration 1h".into(),
        "fanout --subscribers 100 --ramp 1 --connect-timeout 1h".into(),
        "storm --sessions 2 --room 2 --within 1h --trigger true".into(),
        "handshakes --slow 1 --rate 0.01 --duration 1h".into(),
        format!("transports {rooms} --transport ws --duration 1h"),
        format!("failover {rooms} --warmup 1h --trigger true"),
        format!("slow {rooms} --duration 1h"),
        format!("crowd {rooms} --crowd 1 --duration 1h"),
        format!("drain {rooms} --within 1h --trigger true"),
        format!("rebind {rooms} --every 1h"),
    ];
    for mut run in runs.map(|words: String| start(&node, &words, &[])) {
        run.wait_for("sessions");
        assert_terminates(run);
    }
    node.pause();
    let fill = start(&node, "fill --run-id past --users 3 --chats 2", &["--text", &text]);
    for mut run in [fill, start(&node, "readback --pairs 1 --connect-timeout 1h", &[])] {
        run.wait_for("sessions");
        assert_terminates(run);
    }
}

#[test]
fn a_server_that_does_not_answer_does_not_hold_up_the_report() {
    let key = super::key("silent");
    for (scenario, scheme) in [
        (format!("push --run-id past --users 1 --key {}", key.display()), "http://"),
        ("plain --subscribers 2".into(), ""),
    ] {
        let server = TcpListener::bind("127.0.0.1:0").expect("bound");
        server.set_nonblocking(true).expect("a socket");
        let address = server.local_addr().expect("bound");
        let words = format!("run {scenario} --target {scheme}{address} --json report.json");
        let run = Process::loadgen(&Vec::from_iter(words.split(' ')));
        let _connection = wait("it connects", || server.accept().ok());
        assert_terminates(run);
    }
    let _ = std::fs::remove_file(key);
}

#[test]
fn a_trigger_that_hangs_does_not_hold_up_the_report() {
    let node = Node::start("");
    let trigger = ["--trigger", "echo triggered >&2; exec sleep 600"];
    let mut run = start(&node, "failover --sessions 2 --room 2 --warmup 0 --duration 1h", &trigger);
    run.wait_for("triggered");
    assert_terminates(run);
}

#[test]
fn a_run_in_which_nothing_happened_does_not_pass() {
    let node = Node::start("");
    let runs = [
        ("messenger --pairs 1 --rate 0.001 --duration 100ms", "no message was sent"),
        ("messenger --pairs 1 --rate 0.001 --duration 100ms --max-p99-ms 50", "ack p99 was not measured"),
        ("storm --sessions 2 --room 2 --within 500ms --trigger true", "the trigger has ended no session"),
        ("slow --sessions 2 --room 2 --duration 100ms", "no session is slow"),
    ];
    for (mut run, words) in runs.map(|(options, words)| (start(&node, options, &[]), words)) {
        assert_missed(&run.report(), words);
    }
}

#[test]
fn counts_and_objectives_are_checked_before_the_run() {
    let key = super::key("counts");
    let address = super::nobody();
    for (scenario, code, words) in [
        ("idle --sessions 0", 1, "--sessions must be"),
        ("idle --max-gateway-bytes 500", 1, "--gateway-pid"),
        ("idle --max-router-bytes 500", 1, "--router-status"),
        ("idle --hold 9999999999h", 1, "too long"),
        ("idle --sessions 1000000000 --transport quic", 2, "MB of memory"),
        ("messenger --pairs 9999999999999999999", 1, "--pairs must be"),
        ("messenger --messages 1000000000 --rate 0.001", 1, "--messages divided by --rate"),
        ("messenger --dup 4000000000", 1, "--dup must be"),
        ("publish --channels 999999999999", 1, "--channels must be"),
        ("publish --body 999999999999", 1, "--body must be"),
        ("transports --room 999999999999", 1, "--room must be"),
        ("fanout --subscribers 0", 1, "--subscribers must be"),
        ("rebind --moves 0", 1, "--moves must be"),
        ("profile messenger --sessions 10 --threads 10", 1, "of a thread"),
        ("crowd --rate 0.001", 1, "sends no message"),
    ] {
        let line = format!("run {scenario} --target {address} --key {}", key.display());
        let (exit, log) = Process::loadgen(&Vec::from_iter(line.split(' '))).end();
        assert!(exit == code && log.contains(words), "{scenario}: {exit} {log}");
    }
    let _ = std::fs::remove_file(key);
}
