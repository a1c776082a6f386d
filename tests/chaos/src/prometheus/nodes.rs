//! The processes that Prometheus scrapes. Faults that would hide each other go to separate clusters, so that all of
//! them can be caused at the same time.

use std::path::Path;
use std::process::Command;

use anyhow::{Result, anyhow};
use throng_rig::clock::FakeClock;
use throng_rig::file::{self, Folder};
use throng_rig::process::{Process, run};
use throng_rig::server::{LOOPBACK, Server};

use super::backups::{self, Backups};
use super::eventually;
use super::server::Target;
use crate::Programs;
use crate::cluster::{Cluster, Shape};

/// Few loops and shards keep idle nodes cheap. A healthy node meets an objective of a second even on a busy machine.
const SETTINGS: &str = "loops = 1\nquic_loops = 1\n[latency]\nobjective_ms = 1000\n";
const SHARDS: usize = 4;

/// Size of the file system in memory that a single node gets. The node takes 200 MB of it.
const DISK_SIZE: &str = "size=512m";

/// Messages per second of a load.
const RATE: u64 = 50;

/// Sessions at which the node `paused` is full.
pub(super) const MARK: &str = "20";

/// The lowest memory limit that a gateway accepts.
const LIMIT_MIN_MB: u64 = 100;

/// By how much the sizes of two idle gateways usually differ.
const SPARE_MB: u64 = 3;

/// All nodes. The name of each field is the label `cluster` of its nodes.
pub(super) struct Nodes<'a> {
    pub(super) programs: &'a Programs,
    /// Loses its majority.
    pub(super) three: Cluster,
    /// Its syncs become slow, and its database of accounts is damaged.
    pub(super) slow: Server,
    /// Its disk fills up.
    pub(super) full: Server,
    /// Its process is paused repeatedly, sessions fill it to its mark, and someone guesses passwords there.
    pub(super) paused: Server,
    /// A gateway of `full`, whose memory fills up with sessions.
    pub(super) gateway: Server,
    /// The clock of `slow`, which jumps.
    pub(super) clock: FakeClock,
    /// Its time is set back.
    pub(super) backups: Backups,
}

impl<'a> Nodes<'a> {
    pub(super) fn start(programs: &'a Programs) -> Result<Self> {
        let throng = &programs.throng;
        let mut three = Cluster::lay_out(throng, None)?;
        three.shape = Shape { shards: SHARDS, has_probes: true };
        three.config = Some(write_settings("")?);
        three.launch()?;
        let mark = format!("[discovery]\nsessions_high = {MARK}\n");
        let clock = FakeClock::new()?;
        let slow = single(clock.install(Command::new(throng)), "")?;
        let full = single(Command::new(throng), "")?;
        let paused = single(Command::new(throng), &mark)?;
        let gateway = small_gateway(throng, &full)?;
        let backups = Backups::start(throng, &slow)?;
        Ok(Self { programs, three, slow, full, paused, gateway, clock, backups })
    }

    pub(super) fn targets(&self) -> Vec<Target> {
        let mut targets: Vec<_> = self.three.nodes.iter().map(|node| (node.ops.clone(), "three")).collect();
        for (server, name) in
            [(&self.slow, "slow"), (&self.full, "full"), (&self.paused, "paused"), (&self.gateway, "gateway")]
        {
            targets.push((server.ops(), name));
        }
        targets.push((backups::ADDRESS.to_owned(), "backups"));
        targets
    }

    /// Starts to send messages through a node, for at most half an hour.
    pub(super) fn send(&self, node: &Server, messages: u64) -> Result<Process> {
        let mut command = self.load("messenger", node, node);
        command.args(["--pairs", "4", "--warmup", "0s", "--duration", "1800s", "--rate", &RATE.to_string()]);
        Process::start_quiet(command.args(["--messages", &messages.min(1_800 * RATE).to_string()]))
    }

    /// Returns the load generator for a target that belongs to the cluster of `node`.
    pub(super) fn load(&self, scenario: &str, target: &Server, node: &Server) -> Command {
        let mut command = Command::new(&self.programs.loadgen);
        command.args(["run", scenario, "--quiet", "--connect-timeout", "600s"]);
        command.args(["--target", &format!("ws://{}", target.websocket())]);
        command.arg("--key").arg(node.keys().join("token.pk8"));
        command
    }
}

/// Starts a cluster of one node. Its disk is in memory, so other processes neither slow it down nor fill it.
fn single(throng: Command, settings: &str) -> Result<Server> {
    let folder = Folder::new()?;
    run(Command::new("mount").args(["-t", "tmpfs", "-o", DISK_SIZE, "tmpfs"]).arg(&*folder))?;
    let config = write_settings(settings)?;
    Server::start_in(folder, LOOPBACK, throng, &["--config", &config, "--shards", &SHARDS.to_string()])
}

/// Starts a gateway that uses about half of its memory limit, so that a few thousand sessions reach the alert. Its size
/// depends on the build and on the page cache, so it is started again with a higher limit if necessary.
fn small_gateway(throng: &Path, node: &Server) -> Result<Server> {
    let peer = node.peer();
    let keys = node.keys().display().to_string();
    let mut limit_mb = LIMIT_MIN_MB;
    eventually(|| {
        let config = write_settings(&format!("[limits]\nmemory_max_mb = {limit_mb}\n"))?;
        let flags = ["--config", &config, "--role", "gateway", "--join", &peer, "--keys", &keys];
        let gateway = Server::start(throng, &flags)?;
        let used_mb = gateway.metric("throng_resident_bytes")? / 1_000_000;
        if 2 * used_mb <= limit_mb {
            return Ok(gateway);
        }
        limit_mb = 2 * (used_mb + SPARE_MB);
        Err(anyhow!("an idle gateway takes {used_mb} MB"))
    })
}

/// Writes a configuration file and returns its path.
fn write_settings(more: &str) -> Result<String> {
    let path = Folder::new()?.keep().join("throng.toml");
    file::write(&path, format!("{SETTINGS}{more}"))?;
    Ok(path.display().to_string())
}
