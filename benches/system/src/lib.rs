//! `./x bench`: benchmarks of crates, and the measurements in docs/internals/benchmarks.md.

mod breakdown;
mod capacity;
mod cluster;
mod commits;
mod cost_curve;
mod direct;
mod faults;
mod gateway;
pub(crate) mod generator;
mod peer;
mod reads;
mod recording;
pub(crate) mod stages;
pub(crate) mod table;

use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;

use crate::Result;
use crate::process::{cargo, output_of};
use crate::tally::Tally;

/// `./x bench [NAME] [ARGS]`: runs one of the measurements, or `cargo bench`.
pub(crate) fn run(args: &[String]) -> Result<Tally> {
    match args.split_first() {
        Some((name, rest)) if name == "breakdown" => breakdown::run(rest),
        Some((name, rest)) if name == "capacity" => capacity::run(rest),
        Some((name, rest)) if name == "commits" => commits::run(rest),
        Some((name, rest)) if name == "cost-curve" => cost_curve::run(rest),
        Some((name, rest)) if name == "direct" => direct::run(rest),
        Some((name, rest)) if name == "faults" => faults::run(rest),
        Some((name, rest)) if name == "recording" => recording::run(rest),
        Some((name, rest)) if name == "gateway" => gateway::run(rest),
        Some((name, rest)) if name == "million" => gateway::million::run(rest),
        Some((name, rest)) if name == "reads" => reads::run(rest),
        _ => {
            let error = cargo().args(["bench", "--locked", "-p", "throng-benches", "--"]).args(args).exec();
            Err(format!("cannot start cargo: {error}"))
        }
    }
}

/// The duration of an fdatasync of one block, as measured by `throng doctor`. It is shown next to all figures that
/// depend on it.
pub(crate) fn floor(throng: &Path) -> Result<String> {
    let text = output_of(Command::new(throng).arg("doctor").arg("--dir").arg(std::env::temp_dir()))?;
    let line = text.lines().find(|line| line.starts_with("fdatasync")).unwrap_or_default();
    let floor = line.split_once(": ").map_or(line, |(_, floor)| floor).to_owned();
    println!("fdatasync floor: {floor}");
    Ok(floor)
}
