//! A real backup, and the node exporter that publishes its time.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::json;
use throng_rig::file::{self, Folder};
use throng_rig::http::Client;
use throng_rig::process::{Process, output_of};
use throng_rig::server::Server;

use super::eventually;

/// A fixed port is safe, because this run has a separate network namespace.
pub(super) const ADDRESS: &str = "127.0.0.1:9100";

/// The metrics that come from a command instead of a node.
pub(super) const METRICS: [&str; 2] = ["throng_backup_timestamp_seconds", "throng_backup_failed"];

pub(super) struct Backups {
    metrics: PathBuf,
    _exporter: Process,
}

impl Backups {
    pub(super) fn start(throng: &Path, node: &Server) -> Result<Self> {
        let folder = Folder::new()?.keep();
        let metrics = folder.join("backup.prom");
        let mut backup = node.command(throng, &["backup"]);
        backup.arg(folder.join("series")).args(["--without-token-key", "--keep=1d", "--metrics-file"]);
        backup.arg(&metrics);
        eventually(|| output_of(&mut backup))?;
        let mut exporter = Command::new("prometheus-node-exporter");
        exporter.args(["--log.level=warn", "--web.listen-address", ADDRESS, "--collector.disable-defaults"]);
        exporter.args(["--collector.textfile", "--collector.textfile.directory"]).arg(folder);
        Ok(Self { metrics, _exporter: Process::start_quiet(&mut exporter)? })
    }

    /// Runs a backup that finds no node.
    pub(super) fn fail(&self, throng: &Path) -> Result<()> {
        let mut backup = Command::new(throng);
        backup.arg("backup").arg(self.metrics.with_file_name("series"));
        backup
            .args(["--ops=127.0.0.1:1", "--without-token-key", "--keep=1d", "--metrics-file"])
            .arg(&self.metrics);
        ensure!(output_of(&mut backup).is_err(), "a backup without a node has succeeded");
        Ok(())
    }

    /// Changes the time of the backup, in the file and in the node.
    pub(super) fn backdate(&self, node: &Server, days: u64) -> Result<()> {
        let text = file::read(&self.metrics)?;
        let (start, seconds) = text.trim_end().rsplit_once(' ').context("a file without a value")?;
        let seconds = seconds.parse::<u64>()? - days * 86_400;
        let token = file::read(node.keys().join("ops.token"))?;
        let made = json!({"made": {"began_ms": seconds * 1_000}});
        let answer = Client::new(node.ops()).ask("POST", "/backup", token.trim(), Some(&made))?;
        ensure!(answer.status == 200, "the node refuses the time: {}", answer.body);
        file::write(&self.metrics, format!("{start} {seconds}\n"))
    }
}
