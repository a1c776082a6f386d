//! `./x bench million`: holds a million sessions on one gateway process with default settings, all on this machine. Each is
//! subscribed to a direct chat. Messages pass among them for half of the time, and then they are idle.

use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow};
use serde_json::{Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::generator::number;
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::tally::Tally;
use throng_rig::{http, results, usage};

use super::servers::Servers;
use crate::chat::DIRECT;

/// A way to connect, and the targets for a million such sessions.
#[derive(Clone, Copy)]
struct Transport {
    scheme: &'static str,
    /// The gateway's memory, including the kernel's share.
    bytes_max: f64,
    /// Its CPU time while the sessions are idle.
    cores_max: f64,
    /// How far the generator's priority is lowered. QUIC clients repeat what a gateway answers late, so a generator that took the
    /// gateway's CPU time would multiply the load. Its own delays count as latency.
    niceness: i32,
}

const TRANSPORTS: [Transport; 3] = [
    Transport { scheme: "wss", bytes_max: 5.0e9, cores_max: 0.7, niceness: 0 },
    Transport { scheme: "ws", bytes_max: 5.0e9, cores_max: 0.7, niceness: 0 },
    Transport { scheme: "quic", bytes_max: 8.5e9, cores_max: 1.5, niceness: 5 },
];

/// Maximum size of the router's session registry, in bytes per session.
const REGISTRY_BYTES_MAX: f64 = 300.0;

const SESSIONS: u32 = 1_000_000;

/// Messages a second in the first stage, and the target for the p99 of their delivery.
const RATE: f64 = 1_000.0;
const DELIVERY_MS_MAX: f64 = 100.0;

/// The second stage has one message a second.
const STAGES: &str = "stages = [{ name = 'chats', share = 0.5, factor = 1.0 }, { name = 'idle', share = 0.5, factor = 0.001 }]";

/// The share of the second stage whose CPU time counts. The generator reads all histories after it.
const IDLE_SHARE: f64 = 0.8;

/// Runs the measurement, prints the figures and writes a result such as `benches/results/million-wss.json`. Passes if every
/// target is met.
pub(crate) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--transport", "--sessions", "--ramp", "--seconds", "--threads"])?;
    let sessions = options.get("--sessions", SESSIONS)?;
    let ramp = options.get("--ramp", 8_000u32)?;
    let seconds = options.get("--seconds", 600u32)?;
    let threads = options.get("--threads", 2u8)?;
    let scheme = options.given("--transport").unwrap_or("wss");
    let transport = TRANSPORTS.into_iter().find(|it| it.scheme == scheme);
    let transport = transport.context("--transport: known are wss, ws and quic")?;
    let loadgen = LOADGEN.build()?;
    let servers = Servers::start(&THRONG.build()?, 1)?;
    let folder = Folder::new()?;
    let profile = folder.write("direct.toml", &format!("{DIRECT}{STAGES}"))?;
    let words = format!(
        "--sessions {sessions} --ramp {ramp} --threads {threads} --connect-timeout 60m --lag-max 1m --rate {RATE} \
         --duration {seconds}s"
    );
    let args = Vec::from_iter(["profile", &profile].into_iter().chain(words.split(' ')));
    println!("{sessions} sessions over {scheme}; progress of the generator:");
    let (report, samples) = sampled(&servers, &loadgen, transport, &args)?;

    let fullest = samples.iter().max_by(|one, other| one.bytes().total_cmp(&other.bytes()));
    let fullest = fullest.context("no samples")?;
    let idle_cores = idle_cores(&samples, IDLE_SHARE * f64::from(seconds) / 2.0)?;
    let p99_ms = number(&report, "/phases/0/deliver/corrected/p99_ms")?;
    let lost = number(&report, "/connections/lost")?;
    let registry = samples.iter().map(|sample| sample.registry).fold(0.0, f64::max) / f64::from(sessions);
    let has_passed = report["outcome"] == "passed";
    println!("the generator's outcome is {}: {}", report["outcome"], report["reasons"]);
    let gb = fullest.bytes() / 1e9;
    println!(
        "at most {gb:.2} GB, {idle_cores:.2} cores while idle, delivery p99 {p99_ms:.1} ms, {lost} sessions lost"
    );
    // The rest of the report names temporary files.
    let report = Value::from_iter(
        ["outcome", "connections", "checks", "phases", "generator"].map(|key| (key, report[key].clone())),
    );
    let result = json!({
        "sessions": sessions, "gateway_gb": gb, "process_gb": fullest.process / 1e9, "idle_cores": idle_cores,
        "delivery_p99_ms": p99_ms, "registry_bytes_per_session": registry,
        "report": report, "plot": plot(&samples),
    });
    let name = if seconds >= 600 { format!("million-{scheme}") } else { "million-short".to_owned() };
    results::write(&name, result)?;
    let share = f64::from(sessions) / f64::from(SESSIONS);
    let mut tally = Tally::one(fullest.bytes() <= share * transport.bytes_max);
    tally += Tally::one(idle_cores <= share * transport.cores_max);
    tally += Tally::one(p99_ms <= DELIVERY_MS_MAX);
    tally += Tally::one(lost == 0.0 && has_passed);
    tally += Tally::one(registry > 0.0 && registry <= REGISTRY_BYTES_MAX);
    Ok(tally)
}

/// The gateway at one moment.
struct Sample {
    at: Instant,
    sessions: Option<u64>,
    messages: f64,
    cpu_seconds: f64,
    /// Its memory in bytes, and its share of the kernel's.
    process: f64,
    kernel: f64,
    /// The memory of its sessions in the router.
    registry: f64,
}

impl Sample {
    fn bytes(&self) -> f64 {
        self.process + self.kernel
    }
}

/// Runs the generator, and takes a sample every second.
fn sampled(
    servers: &Servers,
    loadgen: &Path,
    transport: Transport,
    args: &[&str],
) -> Result<(Value, Vec<Sample>)> {
    let pid = servers.gateway_pid();
    let slab = bytes("/proc/meminfo", "Slab:")?;
    let mut samples = Vec::new();
    thread::scope(|scope| {
        let run = scope.spawn(|| {
            rustix::process::nice(transport.niceness)?; // only of this thread, and of the processes that it starts
            servers.load_aloud(loadgen, transport.scheme, args)
        });
        while !run.is_finished() {
            // A gateway that is too busy to answer leaves a gap.
            if let Some(messages) = messages(&servers.operations(0)) {
                samples.push(Sample {
                    at: Instant::now(),
                    messages,
                    cpu_seconds: usage::cpu_seconds(pid.parse()?)?,
                    sessions: http::status(servers.operations(0)).map(|status| status.gateway_sessions),
                    process: bytes(&format!("/proc/{pid}/status"), "VmRSS:")?,
                    kernel: (bytes("/proc/meminfo", "Slab:")? - slab) / 2.0,
                    registry: http::poll(servers.router_operations(), "/status")
                        .and_then(|status: Value| status["router"]["registry_bytes"].as_f64())
                        .unwrap_or(0.0),
                });
            }
            thread::sleep(Duration::from_secs(1));
        }
        Ok((run.join().map_err(|_| anyhow!("the generator's thread panicked"))??, samples))
    })
}

/// The messages that a gateway has acknowledged.
fn messages(operations: &str) -> Option<f64> {
    let page = http::get(operations, "/metrics").ok()?.body;
    page.lines().find_map(|line| line.strip_prefix("throng_messages_total "))?.parse().ok()
}

/// The cores that the gateway has used in so many seconds after the first stage.
fn idle_cores(samples: &[Sample], seconds: f64) -> Result<f64> {
    let busy = samples.array_windows().rposition(|[one, next]| next.messages - one.messages > RATE / 10.0);
    let idle = &samples[busy.context("the gateway has acknowledged too few messages")? + 1..];
    let since = |sample: &Sample| (sample.at - idle[0].at).as_secs_f64();
    let last = idle.iter().find(|sample| since(sample) >= seconds).context("the idle stage was too short")?;
    Ok((last.cpu_seconds - idle[0].cpu_seconds) / since(last))
}

/// The first samples with each tenth of the sessions, for `throng-loadgen plot`.
fn plot(samples: &[Sample]) -> Value {
    let most = samples.iter().filter_map(|sample| sample.sessions).max().unwrap_or(0);
    let line = |name: &str, bytes: fn(&Sample) -> f64| {
        let firsts =
            (0..=10).filter_map(|tenths| samples.iter().find(|it| it.sessions >= Some(most * tenths / 10)));
        json!({ "name": name, "points": Vec::from_iter(firsts.map(|it| (it.sessions, (bytes(it) / 1e6).round()))) })
    };
    let lines = [line("with its sockets", Sample::bytes), line("the process", |it| it.process)];
    json!({ "title": "Memory of one gateway", "x": "sessions", "unit": "MB", "lines": lines })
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
