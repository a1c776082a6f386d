//! `./x bench gateway`: measures the capacity of a separate gateway and its behaviour under load, and compares the
//! results with targets.
//!
//! Every measurement starts its own servers: a node with `--role router,storage` and one or two `--role gateway` processes.
//! `throng-loadgen` creates the load. Servers and generator share the machine.

mod cgroup;
mod fanout;
pub(super) mod million;
mod peers;
mod pressure;
mod servers;
mod sessions;
mod transports;

use std::path::PathBuf;

use anyhow::{Result, bail};
use serde_json::{Value, json};
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::results;
use throng_rig::table::markdown;
use throng_rig::tally::Tally;

/// Settings that all rows share.
struct Bench {
    throng: PathBuf,
    loadgen: PathBuf,
    /// Whether to make a short run with few sessions, only to check that everything works.
    is_quick: bool,
}

/// The result of a row.
struct Shown {
    /// The figure for the table.
    figure: String,
    /// Whether the target is met, or `None` if it was not measured.
    is_met: Option<bool>,
    /// All measurements, for the result file.
    details: Value,
}

/// A measurement, which is one row of the printed table.
struct Row {
    /// The name that `--only` takes.
    name: &'static str,
    what: &'static str,
    bar: &'static str,
    run: fn(&Bench) -> Result<Shown>,
}

const ROWS: &[Row] = &[
    Row {
        name: "idle",
        what: "resident memory of the gateway per idle session, plaintext WebSocket",
        bar: "≤ 450 B",
        run: sessions::plaintext,
    },
    Row { name: "idle-tls", what: "the same, TLS 1.3", bar: "≤ 1,000 B", run: sessions::tls },
    Row { name: "idle-quic", what: "the same, QUIC", bar: "≤ 20,000 B", run: sessions::quic },
    Row {
        name: "fan-out",
        what: "fan-out of 128 B to 2,000, deliveries per CPU second, one at a time / bursts of 16",
        bar: "≥ Bun / ≥ 0.8 × Bun, ahead of ws",
        run: fanout::run,
    },
    Row {
        name: "storm",
        what: "time for 19,000 sessions to reconnect and catch up after a simultaneous disconnect",
        bar: "≤ 15 s, memory ≤ 1.3 ×",
        run: sessions::storm,
    },
    Row {
        name: "large-storm",
        what: "the same, 100,000",
        bar: "≤ 30 s, memory ≤ 1.3 ×",
        run: sessions::great_storm,
    },
    Row {
        name: "large-storm-tls",
        what: "the same, 100,000 with TLS 1.3",
        bar: "≤ 60 s, memory ≤ 1.3 ×",
        run: sessions::great_storm_tls,
    },
    Row {
        name: "slow-readers",
        what: "a tenth of the sessions stop reading: p99 of the others, memory for each slow one",
        bar: "≤ 1.10 ×, ≤ 64 KiB",
        run: pressure::slow,
    },
    Row {
        name: "handshakes",
        what: "10,000 slow or half-open handshakes: connect p99 of honest clients",
        bar: "≤ 1.5 ×",
        run: pressure::handshakes,
    },
    Row {
        name: "drain",
        what: "drain to a second gateway: most sessions moved in one second, sessions interrupted",
        bar: "never above the cap, 0 interrupted",
        run: pressure::drain,
    },
    Row {
        name: "changed-ports",
        what: "10,000 QUIC clients change their port three times during traffic",
        bar: "0 reconnects, 0 gaps",
        run: pressure::rebind,
    },
    Row {
        name: "memory-limit",
        what: "ten times as many clients as fit into the memory limit of a cgroup",
        bar: "no OOM kill, 0 disturbed",
        run: pressure::crowd,
    },
    Row {
        name: "presence",
        what: "10,000 sessions reconnect at once: CPU time with presence / without, changes that others see",
        bar: "≤ 1.1 ×, 0",
        run: sessions::unseen_storm,
    },
    Row {
        name: "transports",
        what: "the costs for `plan`: CPU time of a heartbeat and of a connect, and bytes per session",
        bar: "no session is lost",
        run: transports::run,
    },
];

/// Runs one or all rows, prints the table and writes `benches/results/gateway.json`. Passes if every target is met.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let (flags, pairs): (Vec<_>, Vec<_>) = args.iter().cloned().partition(|arg| arg == "--quick");
    let options = Options::read(&pairs, &["--only"])?;
    let wanted = options.given("--only");
    let rows: Vec<&Row> = ROWS.iter().filter(|row| wanted.is_none_or(|name| row.name == name)).collect();
    if rows.is_empty() {
        let known: Vec<&str> = ROWS.iter().map(|row| row.name).collect();
        bail!("--only takes one of these measurements: {}", known.join(", "));
    }
    let bench = Bench { throng: THRONG.build()?, loadgen: LOADGEN.build()?, is_quick: !flags.is_empty() };
    let mut tally = Tally::default();
    let mut lines = Vec::new();
    let mut results = Vec::new();
    for row in rows {
        println!("{}: {}", row.name, row.what);
        // If a row fails, show the error in the table and continue with the next row.
        let shown = (row.run)(&bench).unwrap_or_else(|error| Shown::failed(&format!("{error:#}")));
        println!("{}: {}", row.name, shown.figure);
        let verdict = match shown.is_met {
            Some(true) => "met",
            Some(false) => "missed",
            None => "not measured",
        };
        tally += Tally::one(shown.is_met == Some(true));
        lines.push([row.name, row.what, row.bar, &shown.figure, verdict].map(str::to_owned).to_vec());
        results.push(
            json!({ "name": row.name, "what": row.what, "figure": shown.figure, "details": shown.details }),
        );
    }
    println!("\n{}", markdown(&["Name", "Measurement", "Target", "Result", "Verdict"], &lines));
    if wanted.is_none() && !bench.is_quick {
        results::write("gateway", json!({ "rows": results }))?;
    } else {
        println!("{}", serde_json::to_string_pretty(&results)?);
    }
    Ok(tally)
}

impl Shown {
    fn failed(error: &str) -> Self {
        Self { figure: error.to_owned(), is_met: Some(false), details: Value::Null }
    }

    /// The result of a row that cannot run on this machine.
    fn missing(why: &str) -> Self {
        Self { figure: why.to_owned(), is_met: None, details: Value::Null }
    }
}

impl Bench {
    /// The full size, or a smaller one for a quick run.
    fn size(&self, full: usize, quick: usize) -> String {
        if self.is_quick { quick.to_string() } else { full.to_string() }
    }

    /// A duration as an argument for the load generator.
    fn seconds(&self, full: usize, quick: usize) -> String {
        self.size(full, quick) + "s"
    }

    /// Number of rounds for measurements that vary a lot.
    fn rounds(&self) -> usize {
        if self.is_quick { 1 } else { 3 }
    }
}
