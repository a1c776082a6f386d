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
