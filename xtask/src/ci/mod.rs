//! `./x ci`: runs all checks of CI, cheapest first.
//!
//! ```text
//!   fmt … build ─┬─► BUILDS: tests, clippy ────┬─┬─► TESTS: ./x test, README, … ─┬─► ALONE: web, chaos
//!                └─► SUITES: peers, tls, … ────┘ └─► SIMULATOR ──────────────────┘
//! ```
//!
//! In each pair, one side needs the processor and has a low priority, and the other side mostly waits.
//!
//! The suites start the programs that `cargo test` builds, because a release build would take ten more minutes on two
//! cores: `x` sets `THRONG_PROGRAMS`. Only the simulator is built for release (docs/decisions/0061).

use std::time::Instant;

use anyhow::Result;
use throng_conformance::openapi;
use throng_rig::failures;
use throng_rig::tally::Tally;

use crate::background::Background;
use crate::{checks, readme, simulator, tidy, web};

/// A check and its name.
pub(crate) type Step = (&'static str, fn() -> Result<Tally>);

/// In the order of their cost, so that simple mistakes show up early.
const FIRST: &[Step] = &[
    ("fmt", checks::formatting),
    ("tidy", tidy::run),
    ("advisories", crate::advisories::run),
    ("vectors", checks::vectors),
    ("build", checks::build_programs),
];

/// Steps that keep all cores busy.
const BUILDS: &[Step] = &[("build tests", checks::build_tests), ("clippy", checks::clippy)];

/// Commands of `./x` that run next to [`BUILDS`], in two queues. They mostly wait for packages and for clients that
/// pause. None of them builds with cargo, which would wait until the builds have ended.
const SUITES: [&[&str]; 2] =
    [&["peers", "phones", "load", "prometheus", "ci-package"], &["tls", "autobahn", "power", "media"]];

/// Steps that mostly wait for real nodes.
const TESTS: &[Step] =
    &[("tests", checks::all_tests), ("readme", || readme::run(&[])), ("http", || openapi::run(&[]))];

/// The steps of `./x ci-sim`, which runs next to [`TESTS`].
const SIMULATOR: &[Step] = &[
    ("same seed", simulator::same_trace),
    ("same builds", simulator::builds_agree),
    ("sim", || simulator::seeds(300)),
    ("planted", simulator::five_planted),
];

/// Steps that need an otherwise idle machine. Browsers with several tabs are slow next to a compiler, and fault injection
/// measures how fast a cluster recovers.
const ALONE: &[Step] = &[("web", web::run), ("chaos", throng_chaos::some)];

/// `./x ci`. Runs every step, even after a failure, so that one run shows all problems.
pub(crate) fn run() -> Result<Tally> {
    let mut table = Table::default();
    table.run(FIRST);
    table.run_with(BUILDS, SUITES.map(Background::start));
    table.run_with(TESTS, [Background::start(&["ci-sim"])]);
    table.run(ALONE);
    Ok(table.close())
}

/// `./x ci-sim`.
pub(crate) fn run_simulator() -> Result<Tally> {
    run_all(SIMULATOR)
}

/// Runs steps one after the other.
pub(crate) fn run_all(steps: &[Step]) -> Result<Tally> {
    let mut table = Table::default();
    table.run(steps);
    Ok(table.close())
}

/// Results and seconds of each step.
#[derive(Default)]
struct Table {
    sum: Tally,
    lines: Vec<String>,
}

impl Table {
    fn run(&mut self, steps: &[Step]) {
        for (name, step) in steps {
            println!("\n=== {name}");
            let started = Instant::now();
            let tally = step().unwrap_or_else(|reason| {
                println!("{name}: {reason:#}");
                Tally::FAIL
            });
            self.add(name, tally, started.elapsed().as_secs_f64());
        }
    }

    /// Runs steps, and then waits for the commands that run in their background.
    fn run_with(&mut self, steps: &[Step], background: impl IntoIterator<Item = Background>) {
        self.run(steps);
        for (name, tally, seconds) in background.into_iter().flat_map(Background::finish) {
            self.add(&format!("({name})"), tally, seconds);
        }
    }

    fn add(&mut self, name: &str, tally: Tally, seconds: f64) {
        self.lines
            .push(format!("{name:<12} {:>6} ok {:>4} bad {seconds:>8.1} s", tally.passed, tally.failed));
        self.sum += tally;
    }

    /// Prints the failures and the table, in which background steps are in brackets. Returns the sum.
    fn close(self) -> Tally {
        for failure in failures::take() {
            println!("\n=== failed\n{failure}");
        }
        println!("\n=== steps\n{}\n", self.lines.join("\n"));
        self.sum
    }
}
