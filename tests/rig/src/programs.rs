//! Builds the programs of the workspace.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::file;
use crate::process::run;

/// A program of the workspace.
pub struct Program {
    name: &'static str,
}

/// The server and its commands.
pub const THRONG: Program = Program { name: "throng" };
/// The load generator.
pub const LOADGEN: Program = Program { name: "throng-loadgen" };
/// The workload and the replay of power cuts.
pub const POWER: Program = Program { name: "throng-power" };
/// Fills a data directory and reads from it.
pub const READS: Program = Program { name: "throng-reads" };
/// The simulator.
pub const SIM: Program = Program { name: "throng-sim" };

/// The package that every quick build selects in addition, so that dependencies always have the same features.
pub const FEATURES: &str = "throng-features";

impl Program {
    /// Builds the program if necessary, and returns its path. It is the quick build, unless `THRONG_RELEASE` is set.
    /// `THRONG_BIN` can name an existing `throng` to use instead, such as that of a package, and `THRONG_PROGRAMS` a
    /// folder with all programs.
    pub fn build(&self) -> Result<PathBuf> {
        self.given().map_or_else(|| self.build_with(&[]), Ok)
    }

    /// The existing program that the environment names.
    pub fn given(&self) -> Option<PathBuf> {
        let own = env::var_os("THRONG_BIN").filter(|_| self.name == THRONG.name).map(PathBuf::from);
        own.or_else(|| Some(PathBuf::from(env::var_os("THRONG_PROGRAMS")?).join(self.name)))
    }

    /// Builds the program with additional arguments for cargo, and returns its path.
    pub fn build_with(&self, words: &[&str]) -> Result<PathBuf> {
        run(Command::new("bash").args(["xtask/build.sh", self.name]).args(words))?;
        let folder = if is_release() { "target/release" } else { "target/debug" };
        file::at(Path::new(folder).join(self.name), Path::canonicalize)
    }
}

/// Builds several programs with one call of cargo.
pub fn build_all(programs: &[Program]) -> Result<()> {
    let names = Vec::from_iter(programs.iter().map(|program| program.name));
    run(Command::new("bash").args(["xtask/build.sh", &names.join(",")]))
}

/// Whether `./x` was asked for the optimised build.
pub fn is_release() -> bool {
    env::var_os("THRONG_RELEASE").is_some_and(|value| !value.is_empty())
}
