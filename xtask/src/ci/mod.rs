//! `./x ci`: runs all checks of CI in one pool. The suites start the quick build (docs/decisions/0061).

mod pool;
mod summary;

use std::env;

use anyhow::{Context, Result};
use throng_conformance::{media, openapi, peers, phones};
use throng_rig::tally::Tally;
use throng_rig::{failures, file, usage};

use self::pool::Need::{self, Compute, Quiet, Wait, WaitWide};
use self::summary::Summary;
use crate::{advisories, checks, load, package, readme, simulator, tidy, wasm, web};

/// A check, what it needs of the machine, and the steps that must have ended before it starts.
pub(crate) struct Step {
    name: &'static str,
    need: Need,
    after: &'static [&'static str],
    run: fn() -> Result<Tally>,
}

const fn step(
    name: &'static str,
    need: Need,
    after: &'static [&'static str],
    run: fn() -> Result<Tally>,
) -> Step {
    Step { name, need, after, run }
}

/// Earlier steps start first. Cheap ones lead, so that simple mistakes show early; the others are sorted longest first.
///
/// Only one cargo runs at a time, so the steps that call it wait for `clippy`. The compilers use the time that the suites and
/// `web` leave, and `sim` uses the time that `tests` leaves.
const STEPS: &[Step] = &[
    step("fmt", Wait, &[], checks::formatting),
    step("tidy", Wait, &[], tidy::run),
    step("advisories", Wait, &[], advisories::run),
    step("vectors", Wait, &[], checks::vectors),
    step("wasm", Wait, &[], wasm::is_current),
    step("build", Compute, &[], checks::build_programs),
    step("build-tests", Compute, &["build"], checks::build_tests),
    step("clippy", Compute, &["build"], checks::clippy),
    step("prometheus", Wait, &["build"], throng_chaos::prometheus::run),
    step("readme", Wait, &["build"], || readme::run(&[])),
    step("peers", Wait, &["build"], || peers::run(&[])),
    step("media", Wait, &["build"], || media::run(&[])),
    step("package", Wait, &["build"], package::ci),
    step("phones", Wait, &["build"], || phones::run(&[])),
    step("load", Wait, &["build"], load::run),
    step("web", WaitWide, &["build"], web::for_ci),
    step("tests", Wait, &["build-tests", "clippy"], checks::all_tests),
    step("http", Wait, &["build-tests", "clippy"], || openapi::run(&["--one-in", "5"].map(str::to_owned))),
    step("ignored", Wait, &["build-tests", "clippy"], checks::ignored_tests),
    step("sim", Compute, &["build", "clippy"], simulator::for_ci),
    step("chaos", Quiet, &["build"], throng_chaos::some),
];

/// `./x ci [STEP…]`. Runs every step once, even after a failure, so that one run shows all problems.
pub(crate) fn run(names: &[String]) -> Result<Tally> {
    if let [flag, name] = names
        && flag == pool::STEP_FLAG
    {
        return run_here(find(name)?);
    }
    for name in names {
        find(name)?;
    }
    // The programs are built for every selection, because most steps start them.
    let is_selected =
        |step: &&Step| names.is_empty() || step.name == "build" || names.iter().any(|name| name == step.name);
    let mut summary = Summary::default();
    pool::run(STEPS.iter().filter(is_selected).collect(), |outcome| summary.add(outcome))?;
    Ok(summary.close())
}

fn find(name: &str) -> Result<&'static Step> {
    let known = || STEPS.iter().map(|step| step.name).collect::<Vec<_>>().join(", ");
    let found = STEPS.iter().find(|step| step.name == name);
    found.with_context(|| format!("no step '{name}'; there are: {}", known()))
}

/// Runs a step in the process that the pool has started for it.
fn run_here(step: &Step) -> Result<Tally> {
    let result = (step.run)();
    // The summary repeats the end of the output.
    failures::take().iter().for_each(|failure| println!("\n{failure}"));
    if let Some(path) = env::var_os(pool::CPU_FILE) {
        file::write(path, usage::cpu_seconds_with_children()?.to_string())?;
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_waits_only_for_earlier_ones() {
        for (index, step) in STEPS.iter().enumerate() {
            for name in step.after {
                assert!(STEPS[..index].iter().any(|earlier| earlier.name == *name), "{}: {name}", step.name);
            }
        }
    }
}
