//! Compares fan-out with Bun's publish/subscribe and the package `ws`, in turns and with the same generator.
//!
//! All get the same load: waves of one or 16 messages, and the next wave when every subscriber has received the last
//! one. The CPU time of all Throng processes counts, so its figure includes the durable commit of every message.

use std::fmt::Write;

use anyhow::Result;
use serde_json::{Value, json};
use throng_rig::generator::{self, number};
use throng_rig::table::{grouped, median};

use super::peers::{self, Peer};
use super::servers::Servers;
use super::{Bench, Shown};

const NAMES: [&str; 3] = ["Throng", "Bun", "ws"];

/// Number of messages per wave, and the minimum ratio of Throng's figure to that of Bun.
const BURSTS: [(usize, f64); 2] = [(1, 1.0), (16, 0.8)];

pub(super) fn run(bench: &Bench) -> Result<Shown> {
    let peers = peers::prepare()?;
    let rounds = bench.rounds();
    let mut figure = String::new();
    let mut is_met = true;
    let mut details = Vec::new();
    for (burst, share) in BURSTS {
        let mut measured = [const { Vec::new() }; NAMES.len()];
        for round in 0..rounds {
            // The first to run has a cooler machine, so they take turns.
            for turn in 0..NAMES.len() {
                let contender = (round + turn) % NAMES.len();
                let report = one(bench, &peers, contender, burst)?;
                let per_cpu_s = number(&report, "/figures/deliveries_per_cpu_s")?;
                println!(
                    "  {} in bursts of {burst}: {} deliveries per CPU second, p99 {:.2} ms",
                    NAMES[contender],
                    grouped(per_cpu_s),
                    number(&report, "/figures/deliver/p99_ms")?
                );
                measured[contender].push(per_cpu_s);
                details.push(json!({ "server": NAMES[contender], "figures": report["figures"] }));
            }
        }
        let [ours, bun, ws] = measured.map(median);
        is_met &= ours >= share * bun && ours > ws;
        let separator = if figure.is_empty() { "" } else { "; " };
        let _ =
            write!(figure, "{separator}{} ({:.2} × Bun, {:.2} × ws)", grouped(ours), ours / bun, ours / ws);
    }
    Ok(Shown { figure, is_met: Some(is_met), details: Value::Array(details) })
}

/// Measures one server while the others are stopped.
fn one(bench: &Bench, peers: &[Peer; 2], contender: usize, burst: usize) -> Result<Value> {
    let burst = burst.to_string();
    let duration = bench.seconds(6, 2);
    let load = ["--burst", &burst, "--duration", &duration, "--warmup", "1s", "--server-pid"];
    if contender == 0 {
        let servers = Servers::start(&bench.throng, 1)?;
        let gateway = servers.gateway_pid();
        let router = servers.router_pid();
        let mut args = vec!["fanout"];
        args.extend(load);
        args.extend([gateway.as_str(), "--server-pid", &router]);
        return servers.load(&bench.loadgen, "ws", &args);
    }
    let running = peers[contender - 1].start()?;
    let pid = running.pid();
    let words = std::iter::once("plain").chain(load).chain(std::iter::once(pid.as_str()));
    let args: Vec<String> = words.map(str::to_owned).collect();
    generator::report(&bench.loadgen, &args, std::slice::from_ref(&running.target))
}
