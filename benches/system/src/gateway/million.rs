//! `./x bench million`: holds a million sessions on one gateway process with default settings, all on this machine. Each is
//! subscribed to a direct chat, and messages pass among them. With `--load idle` they only send heartbeats.

use std::path::Path;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use serde_json::{Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::generator::number;
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::table::grouped;
use throng_rig::tally::Tally;
use throng_rig::{http, results};

use super::servers::{Servers, heartbeats_every};
use crate::chat::DIRECT;

/// A way to connect, and the targets for a million such sessions.
#[derive(Clone, Copy)]
struct Transport {
    scheme: &'static str,
    /// The gateway's memory, including the kernel's share.
    bytes_max: f64,
    /// Its CPU time while the sessions are idle.
    cores_max: f64,
}

const TRANSPORTS: [Transport; 3] = [
    Transport { scheme: "wss", bytes_max: 5.0e9, cores_max: 0.7 },
    Transport { scheme: "ws", bytes_max: 5.0e9, cores_max: 0.7 },
    Transport { scheme: "quic", bytes_max: 8.5e9, cores_max: 1.5 },
];

/// Maximum size of the router's session registry, in bytes per session.
const REGISTRY_BYTES_MAX: f64 = 300.0;

const SESSIONS: u32 = 1_000_000;

/// The messages among the sessions, and the target for the p99 of their delivery.
const MESSAGES: &str = "--rate 1000";
const DELIVERY_MS_MAX: f64 = 100.0;

/// Runs the measurement, prints the figures and writes a result such as `benches/results/million-wss-idle.json`. Passes if every
/// target is met.
pub(crate) fn run(args: &[String]) -> Result<Tally> {
    let known = ["--load", "--transport", "--sessions", "--ramp", "--duration", "--heartbeat"];
    let options = Options::read(args, &known)?;
    let sessions = options.get("--sessions", SESSIONS)?;
    let ramp = options.get("--ramp", 8_000u32)?;
    let duration = options.given("--duration").unwrap_or("10m");
    let scheme = options.given("--transport").unwrap_or("wss");
    let transport = TRANSPORTS.into_iter().find(|it| it.scheme == scheme);
    let transport = transport.context("--transport: known are wss, ws and quic")?;
    let load = options.given("--load").unwrap_or("chats");
    let (measure, timing): (Measure, _) = match load {
        "chats" => (chats, "--duration"),
        "idle" => (idle, "--hold"),
        _ => bail!("--load: known are chats and idle"),
    };
    let heartbeat_s = options.given("--heartbeat").map(str::parse).transpose().context("--heartbeat")?;
    let throng = THRONG.build()?;
    let loadgen = LOADGEN.build()?;
    let servers =
        Servers::start_as(&throng, &throng, 1, &heartbeat_s.map(heartbeats_every).unwrap_or_default())?;
    println!("{sessions} sessions over {scheme}; progress of the generator:");
    let words = format!("--sessions {sessions} --ramp {ramp} --connect-timeout 30m {timing} {duration}");
    let (result, targets) = measure(&servers, &loadgen, transport, &words)?;
    let name = format!("million-{scheme}-{load}");
    results::write(if sessions == SESSIONS { &name } else { "million-short" }, result)?;
    let mut tally = Tally::default();
    targets.into_iter().for_each(|is_met| tally += Tally::one(is_met));
    Ok(tally)
}

/// Runs the generator with these options. Returns the figures, and whether each target is met.
type Measure = fn(&Servers, &Path, Transport, &str) -> Result<(Value, [bool; 4])>;

fn idle(servers: &Servers, loadgen: &Path, transport: Transport, words: &str) -> Result<(Value, [bool; 4])> {
    let pid = servers.gateway_pid();
    let router = servers.router_operations();
    let words = format!("idle {words} --gateway-pid {pid} --router-status http://{router}/status");
    let (report, samples) = sampled(servers, loadgen, transport, &Vec::from_iter(words.split(' ')))?;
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
    println!("CPU time of the gateway: {cpu:.2} µs per session and second, or as many cores for a million");
    let targets = [
        user + kernel <= transport.bytes_max / f64::from(SESSIONS),
        registry <= REGISTRY_BYTES_MAX,
        cpu <= transport.cores_max,
        number(&report, "/connections/lost")? == 0.0,
    ];
    let result = json!({
        "sessions": count, "transport": transport.scheme, "limits": "open profile",
        "gateway_bytes_per_session": user, "kernel_bytes_per_session": kernel, "gateway_gb": gateway / 1e9,
        "registry_bytes_per_session": registry, "gateway_cpu_us_per_session_s": cpu, "report": report,
        "plot": plot(&samples),
    });
    Ok((result, targets))
}

/// Measures the gateway's highest use of memory and the deliveries, with every session subscribed.
fn chats(servers: &Servers, loadgen: &Path, transport: Transport, words: &str) -> Result<(Value, [bool; 4])> {
    let folder = Folder::new()?;
    let profile = folder.write("direct.toml", DIRECT)?;
    let words = format!("{words} --lag-max 1m {MESSAGES}");
    let args = Vec::from_iter(["profile", &profile].into_iter().chain(words.split(' ')));
    let (report, samples) = sampled(servers, loadgen, transport, &args)?;
    let most = samples.iter().map(|sample| sample.process + sample.kernel).fold(0.0, f64::max);
    let p99_ms = number(&report, "/phases/0/deliver/corrected/p99_ms")?;
    let lost = number(&report, "/checks/lost")?;
    println!(
        "in chats: at most {:.2} GB with the kernel's share, delivery p99 {p99_ms:.1} ms, {lost} lost",
        most / 1e9
    );
    let bytes_max = transport.bytes_max * number(&report, "/sessions")? / f64::from(SESSIONS);
    let lost_sessions = number(&report, "/connections/lost")?;
    let targets = [most <= bytes_max, p99_ms < DELIVERY_MS_MAX, lost == 0.0, lost_sessions == 0.0];
    Ok((json!({ "gateway_gb": most / 1e9, "delivery_p99_ms": p99_ms, "report": report }), targets))
}

/// The gateway's memory at one moment, in bytes.
struct Sample {
    sessions: Option<u64>,
    process: f64,
    kernel: f64,
}

/// Runs the generator, and takes a sample every second.
fn sampled(
    servers: &Servers,
    loadgen: &Path,
    transport: Transport,
    args: &[&str],
) -> Result<(Value, Vec<Sample>)> {
    let status = format!("/proc/{}/status", servers.gateway_pid());
    let slab = bytes("/proc/meminfo", "Slab:")?;
    let mut samples = Vec::new();
    thread::scope(|scope| {
        let run = scope.spawn(|| servers.load_aloud(loadgen, transport.scheme, args));
        while !run.is_finished() {
            samples.push(Sample {
                sessions: http::status(servers.operations(0)).map(|status| status.gateway_sessions),
                process: bytes(&status, "VmRSS:")?,
                kernel: (bytes("/proc/meminfo", "Slab:")? - slab) / 2.0,
            });
            thread::sleep(Duration::from_secs(1));
        }
        Ok((run.join().map_err(|_| anyhow!("the generator's thread panicked"))??, samples))
    })
}

/// The first samples with each tenth of the sessions, for `throng-loadgen plot`.
fn plot(samples: &[Sample]) -> Value {
    let most = samples.iter().filter_map(|sample| sample.sessions).max().unwrap_or(0);
    let line = |name: &str, bytes: fn(&Sample) -> f64| {
        let firsts =
            (0..=10).filter_map(|tenths| samples.iter().find(|it| it.sessions >= Some(most * tenths / 10)));
        json!({ "name": name, "points": Vec::from_iter(firsts.map(|it| (it.sessions, (bytes(it) / 1e6).round()))) })
    };
    let lines = [line("with its sockets", |it| it.process + it.kernel), line("the process", |it| it.process)];
    json!({ "title": "Memory of one gateway", "x": "idle sessions", "unit": "MB", "lines": lines })
}

/// Reads a line of a file in `/proc`, such as `Slab: 1024 kB`.
fn bytes(path: &str, name: &str) -> Result<f64> {
    let text = file::read(path)?;
    let value = text
        .lines()
        .find_map(|line| line.strip_prefix(name))
        .with_context(|| format!("{path}: no {name}"))?;
    Ok(value.trim_end_matches("kB").trim().parse::<f64>()? * 1024.0)
}
