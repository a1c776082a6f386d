//! `run profile --threads` against a real node.

use std::net::Ipv4Addr;

use super::rig::{Node, Process};

/// Starts a run that does not end by itself, and waits until both threads measure.
fn endless(node: &Node, options: &[&str]) -> Process {
    let load =
        "messenger --threads 2 --sessions 21 --rate 105 --warmup 0 --duration 1h --lag-max 60s --slo lost=0";
    let mut run = node.run(&[&Vec::from_iter(load.split(' '))[..], options].concat());
    run.wait_for("thread 1 is measuring");
    run.wait_for("thread 2 is measuring");
    run
}

#[test]
fn threads_share_a_run_and_their_results_add_up() {
    let node = Node::start("");
    let mut run = endless(&node, &["--from", "127.85.0.1", "--drain", "100s"]);
    let sockets = std::fs::read_to_string("/proc/net/tcp").expect("/proc is mounted");
    for source in (1..=21).map(|last| Ipv4Addr::new(127, 85, 0, last)) {
        assert!(sockets.contains(&format!(": {:08X}:", u32::from_ne_bytes(source.octets()))), "{source}");
    }
    run.finish();
    let report = run.report();
    // On a busy machine, the threads of so short a run may not measure together for long enough.
    assert!(report["exit_code"] == 0 || report["exit_code"] == 6, "{report:#}");
    assert_eq!(report["objectives"][0]["is_met"], true, "{report:#}");
    let number = |pointer: &str| report.pointer(pointer).and_then(serde_json::Value::as_f64).expect(pointer);
    let parts = |pointer: &str| [0, 1].map(|part| number(&format!("/agents/{part}/report{pointer}")));
    assert_eq!(
        ["/sessions", "/profile/rate", "/profile/drain_s"].map(parts),
        [[11.0, 10.0], [55.0, 50.0], [100.0, 100.0]]
    );
    for pointer in ["/phases/0/ack/corrected/count", "/checks/events_checked"] {
        let [first, second] = parts(pointer);
        assert!(first > 0.0 && second > 0.0 && number(pointer) == first + second, "{pointer}: {report:#}");
    }
}

#[test]
fn the_reasons_for_lost_sessions_add_up() {
    let mut node = Node::start("");
    let mut run = endless(&node, &["--drain", "100s"]);
    node.restart();
    run.finish();
    let connections = run.report()["connections"].take();
    let reasons = connections["lost_by_reason"].as_object().expect("an object");
    let sum: u64 = reasons.values().filter_map(serde_json::Value::as_u64).sum();
    assert!(sum >= 21 && connections["lost"] == sum, "{connections:#}");
    assert!(run.read("out").contains("transport failed"), "{}", run.read("out"));
}

#[test]
fn threads_end_with_a_run_that_is_terminated() {
    let node = Node::start("");
    let mut run = endless(&node, &[]);
    run.signal("TERM");
    let report = run.report();
    for pointer in ["/outcome", "/agents/0/report/outcome", "/agents/1/report/outcome"] {
        assert_eq!(report.pointer(pointer), Some(&"interrupted".into()), "{report:#}");
    }
    assert!(!run.has_child());
}
