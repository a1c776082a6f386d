//! Checks that cargo runs.

use std::process::Command;

use anyhow::Result;
use throng_rig::process::{cargo, cargo_with_progress, counted, read_plain_line, succeeds};
use throng_rig::programs::{self, LOADGEN, SIM, THRONG};
use throng_rig::tally::Tally;

use crate::runner::{self, Selection};

/// Compiles the programs that CI starts.
pub(crate) fn build_programs() -> Result<Tally> {
    programs::build_all(&[THRONG, LOADGEN, SIM]).map(|()| Tally::PASS)
}

/// Compiles all tests, so that the test step shows how long the tests themselves take.
pub(crate) fn build_tests() -> Result<Tally> {
    runner::build(&Selection::default()).map(|_| Tally::PASS)
}

/// Runs `./x test` as the README has it.
pub(crate) fn all_tests() -> Result<Tally> {
    counted(Command::new("./x").arg("test").env_remove("THRONG_TALLY_FILE"), read_plain_line)
}

/// Runs the tests that `./x test` leaves out because they need a program that only CI installs.
pub(crate) fn ignored_tests() -> Result<Tally> {
    runner::run(&["--ignored", "in_ci"].map(str::to_owned))
}

/// Checks that every requirement of `wire/SPEC.md` has a test. This is a normal cargo test, run separately here.
pub(crate) fn specification() -> Result<Tally> {
    runner::run(&["-p", "throng-wire", "--test", "spec_coverage"].map(str::to_owned))
}

/// Checks that the golden vectors match their generator, which is a separate implementation of the specification.
pub(crate) fn vectors() -> Result<Tally> {
    let mut command = Command::new("python3");
    command.args(["wire/tests/vectors/make.py", "--check"]).env("PYTHONDONTWRITEBYTECODE", "1");
    Ok(Tally::one(succeeds(&mut command)?))
}

/// Checks that rustfmt would not change anything.
pub(crate) fn formatting() -> Result<Tally> {
    Ok(Tally::one(succeeds(cargo().args(["fmt", "--all", "--check"]))?))
}

/// Checks that clippy and the compiler report nothing for any target.
pub(crate) fn clippy() -> Result<Tally> {
    let mut command = cargo_with_progress();
    command.args(["build", "--workspace", "--all-targets", "--locked", "--features", "throng-node/faults"]);
    command.env("RUSTC_WORKSPACE_WRAPPER", std::path::absolute("xtask/clippy.sh")?);
    Ok(Tally::one(succeeds(&mut command)?))
}
