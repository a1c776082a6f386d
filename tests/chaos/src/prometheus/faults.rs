//! Causes the condition of each alert in real processes.

use std::fs::File;
use std::io::Write;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use throng_rig::clock::FakeClock;
use throng_rig::file;
use throng_rig::process::{Process, output_of, run, signal};
use throng_rig::server::Server;
use throng_rig::usage::thread_named;

use super::eventually;
use super::nodes::{MARK, Nodes};
use crate::cluster::{Cluster, NODES};

/// The places in the cluster of three: the node that keeps working, the one whose router hangs, and the one that dies.
pub(super) const SURVIVOR: usize = 0;
pub(super) const STALLED: usize = 1;
pub(super) const KILLED: usize = 2;

/// Length of a slow sync and of a pause. It is above the objective of these nodes, and below the time limit of a
/// scrape.
const DELAY_SECONDS: f64 = 1.5;

/// Space that stays free on the full disk. Below 48 MiB a node refuses writes, but it keeps running.
const FREE_MIB: u64 = 32;

/// The share of the gateway's memory limit that the sessions would fill, in percent. It refuses them from 70 % on, and
/// accepts more if the kernel evicts pages of its program. So it stays above the 60 % of the alert.
const MEMORY_PERCENT: u64 = 76;

/// Memory of an idle session, most of it in the kernel.
const SESSION_BYTES: u64 = 4_000;

/// Causes all faults. Those that need a process last until it is dropped.
pub(super) fn cause_all(nodes: &mut Nodes<'_>) -> Result<Vec<Process>> {
    let stalled = nodes.three.pid(STALLED)?;
    let mut crowd = nodes.load("idle", &nodes.paused, &nodes.paused);
    let mut lasting = vec![
        Process::start_quiet(crowd.args(["--sessions", MARK, "--no-sync", "--hold", "1800s"]))?,
        fill_memory(nodes)?,
        delay_calls(nodes.slow.pid(), "throng-log", "fdatasync", DELAY_SECONDS)?,
        delay_calls(stalled, "router", "/^epoll_p?wait", 1_800.0)?,
        pause_repeatedly(&nodes.paused)?,
        guess_passwords(&nodes.paused)?,
    ];
    let user = |words: &[&str]| nodes.full.command(&nodes.programs.throng, &[&["user"], words].concat());
    output_of(&mut user(&["add", "bob"]))?;
    fill_disk(&nodes.full)?;
    eventually(|| (nodes.full.metric("throng_busy")? > 0).then_some(()).context("the node takes writes"))?;
    lasting.push(Process::start_quiet(&mut user(&["erase", "bob", "--yes"]))?);
    nodes.clock.set_error(7_200)?;
    nodes.backups.backdate(&nodes.slow, 3)?;
    nodes.backups.fail(&nodes.programs.throng)?;
    reload_unknown_setting(&nodes.three)?;
    damage_database(&nodes.slow)?;
    lasting.push(guess_passwords(&nodes.slow)?);
    shorten_certificates(&nodes.programs.throng, &nodes.three)?;
    age_public_certificate(&nodes.paused)?;
    nodes.three.kill(&[KILLED])?;
    Ok(lasting)
}

fn reload_unknown_setting(cluster: &Cluster) -> Result<()> {
    file::write(cluster.config.as_ref().context("the cluster has settings")?, "no_such_setting = 1\n")?;
    signal(cluster.pid(SURVIVOR)?.into(), "HUP")
}

/// Delays some system calls of one thread. The other threads are not affected.
fn delay_calls(pid: u32, thread: &str, calls: &str, seconds: f64) -> Result<Process> {
    let mut command = Command::new("strace");
    command.args(["-qq", "-o", "/dev/null", "-e", &format!("trace={calls}")]);
    command
        .args(["-e", &format!("inject={calls}:delay_enter={seconds}s"), "-p"])
        .args(thread_named(pid, thread)?.file_name());
    Process::start_quiet(&mut command)
}

fn pause_repeatedly(node: &Server) -> Result<Process> {
    let script = format!("while kill -STOP $0; do sleep {DELAY_SECONDS}; kill -CONT $0; sleep 0.5; done");
    Process::start_quiet(Command::new("sh").args(["-c", &script, &node.pid().to_string()]))
}

/// Sends 20 wrong logins per second until the node is gone.
fn guess_passwords(node: &Server) -> Result<Process> {
    let url = format!("http://{}/v1/login#[1-20]", node.websocket()); // curl counts, and sends no fragment
    let script =
        r#"while curl -s --noproxy '*' -H 'Content-Type: application/json' -d "$1" "$0"; do sleep 1; done"#;
    Process::start_quiet(Command::new("sh").args([
        "-c",
        script,
        &url,
        r#"{"name": "bob", "password": "a wrong guess"}"#,
    ]))
}

fn fill_memory(nodes: &Nodes<'_>) -> Result<Process> {
    let used = nodes.gateway.metric("throng_memory_bytes")?;
    let limit = nodes.gateway.metric("throng_memory_limit_bytes")?;
    let sessions = (limit * MEMORY_PERCENT / 100).saturating_sub(used) / SESSION_BYTES;
    let mut load = nodes.load("idle", &nodes.gateway, &nodes.full);
    Process::start_quiet(load.args(["--sessions", &sessions.to_string(), "--no-sync", "--hold", "1800s"]))
}

fn fill_disk(node: &Server) -> Result<()> {
    let ballast = node.data.with_file_name("ballast");
    let table = output_of(Command::new("df").args(["--output=avail", "-m"]).arg(&node.data))?;
    let free = table.lines().last().and_then(|line| line.trim().parse::<u64>().ok());
    let size = free.with_context(|| format!("df printed {table}"))?.saturating_sub(FREE_MIB);
    run(Command::new("fallocate").args(["-l", &format!("{size}MiB")]).arg(ballast))
}

/// Overwrites the headers of SQLite's files. The shared index comes last, because SQLite then reads the others again.
fn damage_database(node: &Server) -> Result<()> {
    ["", "-wal", "-shm"].into_iter().try_for_each(|ending| {
        let path = node.data.join(format!("accounts.sqlite{ending}"));
        file::at(path, |path| File::options().write(true).open(path)?.write_all(&[0xff; 100]))
    })
}

/// Signs the certificate for clients again, so that it is on the last of its 90 days.
fn age_public_certificate(node: &Server) -> Result<()> {
    let clock = FakeClock::new()?;
    clock.set_error(-89 * 86_400)?;
    let mut command = clock.install(Command::new("openssl"));
    command.args(["x509", "-in", "dev-cert.pem", "-signkey", "dev-key.pem", "-days", "90"]);
    file::write(node.keys().join("dev-cert.pem"), output_of(command.current_dir(node.keys()))?)
}

/// Replaces the peer certificates with ones that are valid for a day. Running nodes load them.
fn shorten_certificates(throng: &Path, cluster: &Cluster) -> Result<()> {
    let mut command = Command::new(throng);
    command.args([
        "cluster",
        "certs",
        "--days",
        "1",
        "--cluster-id",
        &cluster.id,
        "--nodes",
        &NODES.to_string(),
    ]);
    output_of(command.arg("--data-dir").arg(&cluster.folder)).map(drop)
}
