//! Bad input for the options of the report. `./x load` has the checks that need a node.

use std::fs;
use std::process::Output;

use crate::{code, key, loadgen, nobody};

fn run(name: &str, options: &[&str]) -> Output {
    let key = key(name);
    let target = nobody();
    let path = key.to_string_lossy();
    let output =
        loadgen(&[&["run", "messenger", "--quiet", "--target", &target, "--key", &path], options].concat());
    let _ = fs::remove_file(&key);
    output
}

#[track_caller]
fn assert_sentence(output: &Output, exit_code: i32, words: &str) {
    let text = String::from_utf8_lossy(&output.stderr);
    assert_eq!(code(output), exit_code, "{text}");
    assert!(text.lines().count() == 1 && text.contains(words), "{text}");
}

fn temporary(name: &str) -> String {
    format!("{}/throng-loadgen-{}-{name}", std::env::temp_dir().display(), std::process::id())
}

#[test]
fn an_unwritable_output_is_refused_before_the_first_connect() {
    for option in ["--json", "--hlog", "--hgrm", "--html"] {
        for path in ["/nonexistent/report", "/"] {
            assert_sentence(
                &run("unwritable", &[option, path]),
                1,
                &format!("cannot write {option} {path}: "),
            );
        }
    }
    let path = temporary("twice");
    assert_sentence(&run("unwritable", &["--json", &path, "--html", &path]), 1, "name the same file");
}

#[test]
fn an_invalid_objective_is_a_usage_error() {
    let output = run("objective", &["--slo", "lost = 0, ack p99 < 50"]);
    assert_eq!(code(&output), 1);
    assert!(String::from_utf8_lossy(&output.stderr).contains("expected a time in us, ms or s"), "{output:?}");
}

#[test]
fn an_unreachable_operations_port_fails_the_preflight() {
    let address = nobody().replace("ws://", "");
    assert_sentence(&run("ops", &["--ops", &address]), 2, &format!("--ops {address}: Connection refused"));
}

#[test]
fn a_closed_port_fails_before_the_connect_timeout_and_leaves_files_unchanged() {
    let old = temporary("old");
    let new = temporary("new");
    fs::write(&old, "an earlier run").expect("written");
    let output = run("closed", &["--pairs", "1", "--hlog", &old, "--json", &new]);
    assert_sentence(&output, 2, "is not reachable (transport failed: Connection refused");
    assert_eq!(fs::read_to_string(&old).expect("it exists"), "an earlier run");
    assert!(fs::metadata(&new).is_err());
    let _ = fs::remove_file(old);
}

#[test]
fn merge_refuses_files_that_are_not_logs() {
    let path = temporary("merge");
    assert_sentence(&loadgen(&["merge", &path]), 1, "No such file");
    for (content, words) in [
        ("{ \"schema\": 1 }\n", "line 1: expected an interval of an HdrHistogram log"),
        ("", "no measurements"),
    ] {
        fs::write(&path, content).expect("written");
        assert_sentence(&loadgen(&["merge", &path]), 1, words);
    }
    let _ = fs::remove_file(path);
}

#[test]
fn a_plot_places_its_points_and_refuses_what_it_cannot_draw() {
    let dir = throng_rig::file::Folder::new().expect("a directory");
    let draw = |points: serde_json::Value| {
        let lines = [serde_json::json!({ "name": "a < b", "points": points })];
        let plot = serde_json::json!({ "title": "Time", "x": "rate", "unit": "ms", "lines": lines });
        let file =
            dir.write("result.json", &format!(r#"{{"results": {{"plot": {plot}}}}}"#)).expect("written");
        let mut process = crate::rig::Process::loadgen(&["plot", &file]);
        let (exit, errors) = process.end();
        (exit, errors + &process.read("out"))
    };
    let (exit, svg) = draw(serde_json::json!([[0, 1], [500, 10], [1_000, 100]]));
    assert!(
        exit == 0 && svg.contains("M62.0 206.0 273.4 108.0 484.9 10.0") && svg.contains("a &lt; b"),
        "{svg}"
    );
    assert_eq!(draw(serde_json::json!([[1e300, 1]])).0, 1);
}

#[test]
fn the_plots_in_the_documentation_show_the_committed_results() {
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/..");
    for name in ["chat-curve", "million-wss"] {
        let result = format!("{root}/benches/results/{name}.json");
        let picture = format!("{root}/docs/images/{name}.svg");
        let mut process = crate::rig::Process::loadgen(&["plot", &result]);
        assert_eq!(process.end().0, 0);
        let is_current = fs::read_to_string(&picture).is_ok_and(|svg| svg == process.read("out"));
        assert!(is_current, "run: throng-loadgen plot {result} > {picture}");
    }
}
