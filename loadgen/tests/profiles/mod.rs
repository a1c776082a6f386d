//! Profiles: invalid ones, and runs against a real node.

use std::fs;

use serde_json::Value;

use super::rig::Node;
use super::{code, loadgen};

pub(super) fn built_in(name: &str) -> String {
    let output = loadgen(&["profile", name]);
    assert_eq!(code(&output), 0, "{output:?}");
    String::from_utf8(output.stdout).expect("text")
}

pub(super) fn number(report: &Value, pointer: &str) -> f64 {
    report.pointer(pointer).and_then(Value::as_f64).unwrap_or_else(|| panic!("no {pointer} in {report:#}"))
}

/// Asserts that `run profile` ends with a usage error of one line that contains these words.
#[track_caller]
pub(super) fn assert_refused(args: &[&str], words: &[&str]) {
    let output =
        loadgen(&[&["run", "profile", "--target", "ws://127.0.0.1:1", "--key", "none"], args].concat());
    let text = String::from_utf8_lossy(&output.stderr);
    assert_eq!((code(&output), text.lines().count()), (1, 1), "{text}");
    assert!(words.iter().all(|word| text.contains(word)), "{words:?} are not in: {text}");
}

/// Asserts that a run found no violation and received every answer. A busy machine may void its speed (exit code 6).
#[track_caller]
pub(super) fn assert_correct(report: &Value) {
    let reasons = report["reasons"].as_array().expect("a list");
    assert_eq!(reasons.len(), usize::from(report["exit_code"] == 6), "{report:#}");
    assert_eq!(report["phases"][0]["acked"], report["phases"][0]["sent"]);
}

#[test]
fn an_invalid_profile_gets_one_sentence_with_file_and_key() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("mine.toml");
    let path = file.to_str().expect("text");
    let original = built_in("messenger");
    for (from, to, words) in [
        ("think_time =", "thinking_time =", "unknown key `thinking_time`"),
        ("page =", "pages =", "unknown key `pages`"),
        ("peak_factor = 2.0", "", "mine.toml: missing key `peak_factor`"),
        ("sessions = 2000", "sessions = -1", "(sessions = -1)"),
        ("sessions = 2000", "sessions =\u{a0}2000", "U+00A0"),
        ("[reads]", "[reads", "([reads)"),
        ("think_time = 60.0", "think_time = 0", "line 8 (think_time = 0): think_time must be from"),
        ("think_time = 60.0", "think_time = nan", "think_time must be from"),
        ("think_time = 60.0", "think_time = 0.0001", "divided by think_time) must be from"),
        ("read_ratio = 1.0", "read_ratio = -1.0", "read_ratio must be from"),
        ("size = 10,", "size = 5000,", "groups.size = 5000 is larger than the 2000 sessions"),
        ("size = 10, offline = 6", "size = 2", "groups.size = 2 may appear only once"),
        (
            "offline = 6",
            "offline = 10",
            "line 25 ({ size = 10, offline = 10, share = 0.05, per_session = 1 },): groups.offline must be from 0 to 9",
        ),
        (
            "[reads]",
            "[past]\nname = \"a\"\nusers = 2000\nchats = 10\n[reads]",
            "past.users and past.chats are too small",
        ),
        ("share = 0.15", "share = 0.0", "groups.share must be from"),
        (
            "share = 0.35",
            "share = 0.5",
            "line 29 (messages = [): the values of messages.share must add up to 1",
        ),
        ("bytes = 64", "bytes = 8", "messages.bytes must be from 32"),
    ] {
        assert!(original.contains(from), "{from}");
        fs::write(&file, original.replace(from, to)).expect("written");
        assert_refused(&[path], &[path, words]);
    }
    assert_refused(&["/dev/zero"], &["/dev/zero", "larger than"]);
    assert_refused(&["ofice"], &["ofice", "messenger, office, game"]);
    assert_refused(&["game", "--sessions", "100"], &["game: groups.size = 500"]);
    assert_refused(&["game", "--read-ratio", "NaN"], &["--read-ratio must be from"]);
    assert_refused(&["game", "--rate", "1000000", "--duration", "1h"], &["--rate and --duration"]);
    assert_refused(&["messenger", "--sessions", "10", "--rate", "90000"], &["--rate", "no gateway"]);
}

#[test]
fn no_scenario_accepts_an_impossible_rate() {
    for scenario in ["profile", "messenger", "publish", "slow", "handshakes"] {
        for rate in ["0", "NaN", "-5", "inf", "1e12"] {
            let output = loadgen(&["run", scenario, "--rate", rate]);
            let text = String::from_utf8_lossy(&output.stderr);
            assert!(code(&output) == 1 && text.contains("expected a rate from"), "{scenario} {rate}: {text}");
        }
    }
}

#[test]
fn a_changed_copy_of_a_profile_runs_with_exact_checks_and_follows_its_seed() {
    let node = Node::start("");
    // All messages go to channels of 4, so the number of deliveries is known.
    let original = built_in("messenger");
    let lines = original.lines().filter(|line| !line.contains("size = 2,") && !line.contains("size = 10,"));
    let file = node.write(
        "mine.toml",
        &lines.collect::<Vec<_>>().join("\n").replace("offline = 2, share = 0.15", "share = 1.0"),
    );
    let run = |seed| {
        let load = ["--sessions", "12", "--rate", "200", "--read-ratio", "0.5", "--duration", "1s"];
        node.run(&[&[&file, "--warmup", "0", "--seed", seed], &load[..]].concat()).report()
    };
    let [first, again, other] = ["7", "7", "8"].map(run);
    assert_correct(&first);
    let phase = |key: &str| number(&first, &format!("/phases/0/{key}"));
    let sent = phase("sent");
    let reads = phase("reads");
    assert!((150.0..250.0).contains(&sent) && (65.0..135.0).contains(&reads), "{first:#}");
    assert_eq!((phase("delivered"), phase("deliver/corrected/count")), (4.0 * sent, 3.0 * sent));
    assert_eq!((phase("ack/corrected/count"), phase("read/corrected/count")), (sent, reads));
    assert!(phase("read_events") > reads);
    assert!(number(&first, "/checks/events_checked") > 5.0 * sent, "four deliveries and the history");
    assert!(number(&first, "/traffic/sent_bytes") > 64.0 * sent);
    assert!(number(&first, "/traffic/received_bytes") > 4.0 * 64.0 * sent);
    assert!(number(&first, "/generator/lag_p99_ms") > 0.0);
    assert_eq!(["seed", "think_time"].map(|key| number(&first, &format!("/profile/{key}"))), [7.0, 0.06]);
    let counts = |report: &Value| ["sent", "reads"].map(|key| report["phases"][0][key].clone());
    assert!(counts(&first) == counts(&again) && counts(&first) != counts(&other));
}

#[test]
fn every_built_in_profile_without_tls_runs() {
    let node = Node::start("");
    // The largest group of `game` is too large for one CREATE.
    for (name, sessions) in [("messenger", "20"), ("office", "200"), ("game", "500")] {
        let report =
            node.run(&[name, "--sessions", sessions, "--rate", "100", "--duration", "500ms"]).report();
        assert_correct(&report);
        assert_eq!(report["profile"]["name"], name);
        assert!(number(&report, "/phases/0/delivered") > 0.5 * number(&report, "/phases/0/sent"));
        assert!(number(&report, "/generator/bytes_per_session") > 0.0);
    }
}

#[test]
fn a_profile_lives_in_the_chats_of_a_fill_with_marks_typing_presence_and_renewals() {
    let node = Node::start("");
    let past = "[past]\nname = \"old\"\nusers = 40\nchats = 8\n";
    let file = node.write("lived.toml", &(built_in("messenger") + past));
    let load = [&file, "--sessions", "10", "--rate", "100", "--duration"];
    let (exit, text) = node.run(&[&load[..], &["1s"]].concat()).end();
    assert!(exit == 2 && text.contains("cannot subscribe"), "the chats do not exist yet: {text}");

    let text = node.write("text", "Hello!\nSee you at eight.\n");
    let fill = ["run", "fill", "--run-id", "old", "--users", "40", "--chats", "8", "--text", &text];
    let (exit, text) = node.start_against(&fill).end();
    assert_eq!(exit, 0, "{text}");
    let mut run = node.run(&[&load[..], &["5m", "--drain", "100s"]].concat());
    run.wait_for("receipts, typing, presence, renewals");
    run.finish();
    let report = run.report();
    assert_correct(&report);
    assert!(number(&report, "/activity/renewals") > 0.0, "{report:#}");
    // The second run finds the messages of the first in its chats.
    assert_correct(&node.run(&[&load[..], &["1s"]].concat()).report());
}

#[test]
fn subscribed_users_are_notified_through_the_webhook() {
    let push = ["run", "push", "--run-id", "old", "--users", "40"];
    let (exit, text) = Node::start("").start_against(&push).end();
    assert!(exit == 2 && text.contains("no webhook"), "{text}");

    let sink = throng_rig::sink::Sink::start().expect("a port");
    let node = Node::start(&sink.push_settings());
    let text = node.write("text", "Hello!\n");
    let fill = ["run", "fill", "--run-id", "old", "--users", "4", "--chats", "2", "--text", &text];
    assert_eq!(node.start_against(&push).end().0, 0);
    assert_eq!(node.start_against(&fill).end().0, 0);
    crate::rig::wait("a notification", || (sink.requests() > 0).then_some(()));
    assert_eq!(node.start_against(&[&push[..], &["--unsubscribe"]].concat()).end().0, 0);
}

#[test]
fn a_node_that_stops_answering_misses_the_objective_without_a_violation() {
    let node = Node::start("");
    let load = ["messenger", "--sessions", "10", "--rate", "200", "--duration", "5m", "--drain", "500ms"];
    let mut run = node.run(&[&load[..], &["--warmup", "0"]].concat());
    run.wait_for("acked");
    node.pause();
    run.finish();
    let report = run.report();
    assert!(report["exit_code"] == 3 || report["exit_code"] == 6, "{report:#}");
    assert!(report["reasons"].to_string().contains("the load is too high"), "{report:#}");
    assert!(number(&report, "/phases/0/acked") < number(&report, "/phases/0/sent"));
    for (kind, answered) in [("ack", "acked"), ("read", "reads")] {
        let latency = &report["phases"][0][kind]["corrected"];
        assert!(latency["count"].as_u64() > report["phases"][0][answered].as_u64(), "{report:#}");
        assert_eq!(latency, &report["latency"][kind]);
    }
}

#[test]
fn sessions_sign_in_again_and_miss_nothing_when_the_node_restarts() {
    let mut node = Node::start("");
    let mut run =
        node.run(&["messenger", "--sessions", "10", "--rate", "50", "--duration", "5m", "--drain", "100s"]);
    run.wait_for("acked");
    node.restart();
    run.finish();
    let report = run.report();
    assert_correct(&report);
    assert!(number(&report, "/connections/established") >= 20.0, "{report:#}");
}

#[test]
fn a_run_that_is_terminated_does_not_pass_and_leaves_its_report() {
    let node = Node::start("");
    for (scenario, sign) in [
        ("profile messenger --sessions 10 --rate 50 --duration 1h", "acked"),
        ("publish --sessions 2 --channels 2 --rate 20 --duration 1h", "acked"),
        ("idle --sessions 2 --hold 1h", "holding"),
    ] {
        let words = format!("run {scenario} --json report.json");
        let mut run = node.start_against(&Vec::from_iter(words.split(' ')));
        run.wait_for(sign);
        run.signal("TERM");
        let report = run.report();
        assert!(report["outcome"] == "interrupted" && report["has_ended_early"] == true, "{report:#}");
    }
}

#[test]
fn a_profile_beyond_the_limits_of_the_gateway_fails_the_preflight() {
    let node = Node::start("[limits]\nprofile = \"strict\"");
    let large = node.write("large.toml", &built_in("messenger").replace("bytes = 1024", "bytes = 100000"));
    for (profile, rate, words) in [("messenger", "5000", "only 100"), (&large, "1", "bytes = 100000")] {
        let (exit, text) = node.run(&[profile, "--sessions", "10", "--rate", rate]).end();
        assert!(exit == 2 && text.contains(profile) && text.contains(words), "{text}");
    }
}
