//! The log, the audit log, interval logs and traces of real nodes.

mod audit;
pub(crate) mod collector;
mod intervals;
mod logs;
mod traces;

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::rig::{self, Node};

/// Returns `throng serve` with these settings. All its files are in `dir`, the data in `dir/data`.
pub(crate) fn serve(dir: &Path, settings: &str) -> Command {
    let file = dir.join("throng.toml");
    fs::write(&file, settings).expect("written");
    let mut command = rig::serve(&dir.join("data"));
    command.args(["--shards", "2", "--config"]).arg(file);
    command
}

/// Starts a command from [`serve`]. Its standard error goes to `dir/log`.
pub(crate) fn start(dir: &Path, command: Command) -> Node {
    Node::spawn(command, &dir.join("data"), dir)
}

/// Returns the complete lines of a file, which may be missing or still be written.
fn read(path: &Path) -> String {
    let mut text = fs::read_to_string(path).unwrap_or_default();
    text.truncate(text.rfind('\n').map_or(0, |end| end + 1));
    text
}

/// Parses lines that must all be JSON.
fn json_lines(text: &str) -> Vec<Value> {
    text.lines()
        .map(|line| serde_json::from_str(line).unwrap_or_else(|_| panic!("not JSON: {line}")))
        .collect()
}

#[test]
fn a_bundle_has_every_node_and_no_secret_message_or_user() {
    use crate::rig::{self, Cluster};
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = Cluster::start(dir.path(), &["--shards=2"]);
    cluster.send(0, "alice", "bob", "a private matter");
    let user = rig::wait("the page names the user", || {
        let page: Value = rig::get(cluster.ops(0), "/overview").json().ok()?;
        page["closed"][0]["user"].as_str().map(str::to_owned)
    });
    cluster.kill_node(2);
    let text = rig::throng(&["status", "--bundle", "--ops", cluster.ops(0)]).stdout;
    let bundle: Value = serde_json::from_str(&text).expect("JSON");
    assert_eq!(bundle["nodes"][cluster.ops(1)]["status"]["ready"]["node"], 2);
    assert!(bundle["nodes"][cluster.ops(2)]["status"].is_object());
    assert!(bundle["overview"]["diagnosis"]["headline"].is_string());
    let token = fs::read_to_string(cluster.dir().join("keys/ops.token")).expect("there");
    for private in [token.trim(), "private matter", "alice", &user] {
        assert!(!text.contains(private), "{private}");
    }
}
