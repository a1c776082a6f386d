//! `./x fuzz`: runs a fuzz target for a while, with the pinned stable compiler.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use throng_rig::file;
use throng_rig::process::{cargo, run as must_run, succeeds};
use throng_rig::python::made_once;
use throng_rig::tally::Tally;

const CARGO_FUZZ: &str = "0.13.2";
const SECONDS_DEFAULT: u64 = 60;

/// `./x fuzz TARGET [SECONDS]`. Without a target, runs all of them.
pub(crate) fn run(args: &[String]) -> Result<Tally> {
    let seconds = match args.get(1) {
        Some(text) => text.parse().ok().with_context(|| format!("'{text}' is not a number of seconds"))?,
        None => SECONDS_DEFAULT,
    };
    let targets = match args.first() {
        Some(target) => vec![target.clone()],
        None => targets()?,
    };
    let mut sum = Tally::default();
    for target in targets {
        sum += fuzz(&target, seconds)?;
    }
    Ok(sum.or_failed(true))
}

/// Fuzzes one target. Inputs that fail are saved in `tests/fuzz/artifacts`.
pub(crate) fn fuzz(target: &str, seconds: u64) -> Result<Tally> {
    println!("--- fuzz {target}, {seconds} s");
    let folder = made_once(&format!("cargo-fuzz-{CARGO_FUZZ}"), |folder| {
        must_run(
            cargo()
                .args(["install", "cargo-fuzz", "--locked", "--version", CARGO_FUZZ, "--root"])
                .arg(folder),
        )
    })?;
    let mut command = Command::new(folder.join("bin/cargo-fuzz"));
    // The stable toolchain contains the sanitizers. This variable only allows the flags that enable them.
    command.env("RUSTC_BOOTSTRAP", "1").args(["run", "--fuzz-dir", "tests/fuzz", target]);
    let seeds = format!("tests/fuzz/seeds/{target}");
    if Path::new(&seeds).is_dir() {
        // New inputs are saved in the first directory.
        let corpus = format!("tests/fuzz/corpus/{target}");
        file::create_dir(&corpus)?;
        command.args([corpus, seeds]);
    }
    command.arg("--");
    command.arg(format!("-max_total_time={seconds}")).args(["-print_final_stats=1", "-timeout=5"]);
    // Allow inputs of any length from the start. Otherwise, a target with 200 runs per second would only reach
    // 11 bytes in a minute.
    command.arg("-len_control=0");
    Ok(Tally::one(succeeds(&mut command)?))
}

/// Names of the fuzz targets, which have one file each.
pub(crate) fn targets() -> Result<Vec<String>> {
    let files = file::entries("tests/fuzz/fuzz_targets")?;
    Ok(files.iter().filter_map(|path| Some(path.file_stem()?.to_str()?.to_owned())).collect())
}
