//! The log as JSON lines.

use super::{json_lines, read, serve, start};
use crate::rig;

#[test]
fn every_line_of_a_json_log_is_an_object_with_time_level_and_target() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut command = serve(dir.path(), "[log]\nformat = 'json'");
    command.env("THRONG_LOG", "debug");
    let node = start(dir.path(), command);
    let ops = node.ops();
    node.send("alice", "bob", "hello");
    node.post("/drain", "", "");
    assert_eq!(node.terminate(), Some(0));

    let lines = json_lines(&read(&dir.path().join("log")));
    for line in &lines {
        assert!(["timestamp", "level", "target"].iter().all(|key| line[key].is_string()), "{line}");
    }
    let find = |message: &str| lines.iter().find(|line| line["message"] == message).expect(message);
    assert_eq!(find("node started")["ops"], ops);
    assert_eq!(find("operations port: request refused")["why"], "token");
}

#[test]
fn a_fatal_error_is_json_too_and_the_flag_overrides_the_file() {
    let dir = tempfile::tempdir().expect("a directory");
    let wrong_value = "[log]\nformat = 'json'\n[latency]\nlog_interval = '2h'";
    let of_file = rig::run(&mut serve(dir.path(), wrong_value));
    let mut of_variable = serve(dir.path(), "listen = [");
    let of_variable = rig::run(of_variable.env("THRONG_LOG_FORMAT", "json").env("THRONG_LOG", "off"));
    for (said, word) in [(of_file, "latency.log_interval"), (of_variable, "line 1")] {
        let [line] = &json_lines(&said.stderr)[..] else { panic!("not one line: {}", said.stderr) };
        assert_eq!((said.code, &line["exit_code"], &line["level"]), (Some(2), &2.into(), &"ERROR".into()));
        assert!(line["message"].as_str().is_some_and(|message| message.contains(word)), "{line}");
    }
    let said = rig::run(serve(dir.path(), wrong_value).args(["--log-format", "text"]));
    crate::assert_refused(&said, 2, &["latency.log_interval"]);
}
