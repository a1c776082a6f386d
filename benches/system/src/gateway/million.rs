//! `./x bench million`: holds a million idle sessions on one gateway process, all on this machine. Takes 10 to 15
//! minutes.

use anyhow::Result;
use serde_json::json;
use throng_rig::generator::number;
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::results;
use throng_rig::table::grouped;
use throng_rig::tally::Tally;

use super::servers::Servers;

/// Maximum memory of the gateway in bytes, including the kernel's share.
const GATEWAY_BYTES_MAX: f64 = 5.0e9;

/// Maximum size of the router's session registry, in bytes per session.
const REGISTRY_BYTES_MAX: f64 = 300.0;

/// Maximum CPU time of the gateway per session and second, in microseconds.
const CPU_US_MAX: f64 = 1.0;

/// Runs the measurement, prints the figures and writes `benches/results/million.json`. Passes if every target is met.
pub(crate) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--sessions", "--ramp"])?;
    let (sessions, ramp) = (options.get("--sessions", 1_000_000u32)?, options.get("--ramp", 8_000u32)?);
    let (throng, loadgen) = (THRONG.build()?, LOADGEN.build()?);
    let servers = Servers::start_calm(&throng, &throng, 1)?;
    let (pid, status) = (servers.gateway_pid(), format!("http://{}/status", servers.router_operations()));
    let (sessions, ramp) = (sessions.to_string(), ramp.to_string());
    println!("{sessions} plaintext WebSocket sessions, heartbeats every 25 s; progress of the generator:");
    let report = servers.load_aloud(
        &loadgen,
        "ws",
        &[
            "idle",
            "--sessions",
            &sessions,
            "--ramp",
            &ramp,
            "--connect-timeout",
            "20m",
            "--hold",
            "100s",
            "--gateway-pid",
            &pid,
            "--router-status",
            &status,
        ],
    )?;
    let count = number(&report, "/memory/0/sessions")?;
    let user = number(&report, "/memory/0/bytes_per_session")?;
    let registry = number(&report, "/memory/1/bytes_per_session")?;
    // Half of these objects belong to the generator, whose sockets are of the same kind.
    let kernel = number(&report, "/figures/kernel_bytes_per_session")? / 2.0;
    let cpu = number(&report, "/figures/cpu_us_per_session_s")?;
    let gateway = count * (user + kernel);
    println!(
        "gateway: {} bytes per session, {} more in the kernel, {:.2} GB in all",
        grouped(user),
        grouped(kernel),
        gateway / 1e9
    );
    println!("router's registry: {} bytes per session", grouped(registry));
    println!("CPU time of the gateway: {cpu:.2} µs per session and second");
    results::write(
        "million",
        json!({
            "sessions": count, "transport": "plaintext WebSocket", "heartbeat_s": 25, "limits": "open profile",
            "gateway_bytes_per_session": user, "kernel_bytes_per_session": kernel, "gateway_gb": gateway / 1e9,
            "registry_bytes_per_session": registry, "gateway_cpu_us_per_session_s": cpu, "report": report,
        }),
    )?;
    let mut tally = Tally::default();
    for is_met in [gateway <= GATEWAY_BYTES_MAX, registry <= REGISTRY_BYTES_MAX, cpu <= CPU_US_MAX] {
        tally += Tally::one(is_met);
    }
    Ok(tally)
}
