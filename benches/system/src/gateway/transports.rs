//! The costs of a session over each transport. `loadgen/src/capacity/plan/transports.rs` has a copy for the planner.

use std::thread;
use std::time::Duration;

use anyhow::Result;
use serde_json::{Map, Value, json};
use throng_rig::generator::number;
use throng_rig::results;
use throng_rig::table::grouped;
use throng_rig::usage::cpu_seconds;

use super::servers::{Servers, heartbeats_every};
use super::{Bench, Shown};

/// The mean time between the heartbeats of a session, in seconds: the default of a small gateway, and one that is longer
/// than a measurement of connects.
const HEARTBEAT_S: u32 = 4;
const NO_HEARTBEAT_S: u32 = 60;

/// Time for the servers to close the sessions of a generator that has exited.
const CLOSING: Duration = Duration::from_secs(1);

/// Measures each transport, and writes `benches/results/transports.json`.
pub(super) fn run(bench: &Bench) -> Result<Shown> {
    let sessions = bench.size(10_000, 1_000);
    let mut figures = Vec::new();
    let mut transports = Map::new();
    for scheme in ["ws", "wss", "quic"] {
        let [connect_us, router_us] = connects(bench, scheme, &sessions)?;
        let (heartbeat_us, bytes) = idle(bench, scheme, &sessions)?;
        figures.push(format!(
            "{scheme}: {heartbeat_us:.1} µs, {connect_us:.0} + {router_us:.0} µs in the router, {} B",
            grouped(bytes)
        ));
        let costs = json!({
            "heartbeat_us": heartbeat_us, "connect_us": connect_us, "router_connect_us": router_us, "bytes": bytes,
        });
        transports.insert(scheme.to_owned(), costs);
    }
    let details = json!({ "sessions": sessions.parse::<u64>()?, "transports": Value::Object(transports) });
    if !bench.is_quick {
        results::write("transports", details.clone())?;
    }
    // A run of the generator fails if it loses a session.
    Ok(Shown { figure: figures.join("; "), is_met: Some(true), details })
}

/// The CPU time of gateway and router for a session that connects, asks for its inbox and ends, in microseconds.
fn connects(bench: &Bench, scheme: &str, sessions: &str) -> Result<[f64; 2]> {
    let servers = start(bench, NO_HEARTBEAT_S)?;
    let gateway = servers.gateway_pid().parse()?;
    let router = servers.router_pid().parse()?;
    let before = [cpu_seconds(gateway)?, cpu_seconds(router)?];
    servers.load_untimed(&bench.loadgen, scheme, &["idle", "--sessions", sessions, "--hold", "1s"])?;
    thread::sleep(CLOSING);
    let used = [cpu_seconds(gateway)? - before[0], cpu_seconds(router)? - before[1]];
    let count: f64 = sessions.parse()?;
    Ok(used.map(|seconds| seconds * 1e6 / count))
}

/// The gateway's CPU time for a heartbeat in microseconds, and its bytes for a session with the kernel's share.
fn idle(bench: &Bench, scheme: &str, sessions: &str) -> Result<(f64, f64)> {
    let servers = start(bench, HEARTBEAT_S)?;
    let pid = servers.gateway_pid();
    let hold = bench.seconds(16, 4);
    let args = ["idle", "--sessions", sessions, "--hold", &hold, "--gateway-pid", &pid];
    let report = servers.load_untimed(&bench.loadgen, scheme, &args)?;
    let heartbeat_us = number(&report, "/figures/cpu_us_per_session_s")? * f64::from(HEARTBEAT_S);
    // Half of the kernel's objects belong to the generator. QUIC has none for a session, so their number may even fall.
    let kernel = number(&report, "/figures/kernel_bytes_per_session")?.max(0.0) / 2.0;
    Ok((heartbeat_us, number(&report, "/memory/0/bytes_per_session")? + kernel))
}

fn start(bench: &Bench, heartbeat_s: u32) -> Result<Servers> {
    Servers::start_as(&bench.throng, &bench.throng, 1, &heartbeats_every(heartbeat_s))
}
