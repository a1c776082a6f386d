//! Checks that cargo runs.

use std::process::Command;
use std::thread;

use anyhow::Result;
use throng_rig::process::{
    cargo, counted, patient_cargo, read_cargo_line, read_plain_line, succeeds, without_package,
};
use throng_rig::seed;
use throng_rig::tally::Tally;

/// Tests of the programs that CI starts: `throng`, `throng-loadgen` and `throng-power`.
const PROGRAM_TESTS: [&str; 6] = ["--test", "serve", "--test", "cli", "--test", "usage"];

/// Compiles the programs that CI starts. `cargo build` would enable other features and compile most crates twice.
pub(crate) fn build_programs() -> Result<Tally> {
    let mut command = cargo();
    command.args(["test", "--workspace", "--locked", "--no-run", "--quiet"]).args(PROGRAM_TESTS);
    Ok(Tally::one(succeeds(&mut command)?))
}

/// Compiles all tests, so that the test step shows how long the tests themselves take.
pub(crate) fn build_tests() -> Result<Tally> {
    let mut command = patient_cargo();
    Ok(Tally::one(succeeds(command.args(["test", "--workspace", "--locked", "--no-run", "--quiet"]))?))
}

/// Runs `./x test` as the README has it.
pub(crate) fn all_tests() -> Result<Tally> {
    let mut command = without_package(Command::new("./x"));
    counted(command.arg("test").env_remove("THRONG_TALLY_FILE"), read_plain_line)
}

/// `./x test`: runs all cargo tests. `args` select tests as for `cargo test`.
pub(crate) fn tests(args: &[String]) -> Result<Tally> {
    let mut command = cargo();
    command.args(["test", "--locked", "--no-fail-fast"]);
    if !args.iter().any(|arg| arg == "-p" || arg.starts_with("--package")) {
        command.arg("--workspace");
    }
    // Two thirds of the time are tests of real nodes, which mostly wait, so there are more threads than cores.
    let threads = 2 * thread::available_parallelism().map_or(1, usize::from);
    command.env("RUST_TEST_THREADS", threads.to_string()).env("PROPTEST_RNG_SEED", seed::get()?.to_string());
    counted(command.args(args), read_cargo_line)
}

/// Checks that every requirement of `wire/SPEC.md` has a test. This is a normal cargo test, run separately here.
pub(crate) fn specification() -> Result<Tally> {
    tests(&["-p", "throng-wire", "--test", "spec_coverage"].map(str::to_owned))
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
    let mut command = patient_cargo();
    command.args(["clippy", "--workspace", "--all-targets", "--locked", "--features", "throng-node/faults"]);
    command.args(["--", "-D", "warnings"]);
    Ok(Tally::one(succeeds(&mut command)?))
}
