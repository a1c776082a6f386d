//! `throng-sim`: runs seeds, replays a single one, compares traces and hunts planted bugs.

mod args;
mod batch;
#[cfg(feature = "planted")]
mod hunt;
mod single;

use std::process::ExitCode;

use args::{Args, Job};

fn main() -> ExitCode {
    let Some(args) = Args::parse(std::env::args().skip(1)) else {
        eprintln!("{}", args::USAGE);
        return ExitCode::from(2);
    };
    if args.plant.as_deref().is_some_and(|name| !hunt::plant_by_name(name)) {
        return ExitCode::from(2);
    }
    let passed = match &args.job {
        Job::Many => batch::run(&args),
        Job::One(seed) => single::run(*seed, &args),
        Job::Diff(a, b) => single::diff(*a, *b),
        Job::Hashes => batch::hashes(&args),
        Job::Hunt(name) => hunt::run(name, &args),
    };
    if passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Takes the place of `hunt.rs` in a build without planted bugs.
#[cfg(not(feature = "planted"))]
mod hunt {
    pub(crate) fn plant_by_name(_: &str) -> bool {
        eprintln!("this build has no planted bugs; build it with --features planted");
        false
    }

    pub(crate) fn run(name: &str, _: &super::Args) -> bool {
        plant_by_name(name)
    }
}
