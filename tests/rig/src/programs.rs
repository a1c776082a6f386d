//! Builds the programs of the workspace and runs them.

use std::env;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, anyhow};

use crate::file;
use crate::process::{patient_cargo, run};
use crate::tally::Tally;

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

/// The packages of all programs. Every build names all of them, even for a single program. This way, cargo always
/// enables the same features of shared dependencies and compiles each dependency only once.
pub const PACKAGES: [&str; 5] =
    ["throng-node", "throng-loadgen", "throng-power", "throng-reads", "throng-sim"];

/// The package that every quick build selects in addition, so that dependencies always have the same features.
pub const FEATURES: &str = "throng-features";

impl Program {
    /// Builds the release program if necessary, and returns its path. `THRONG_BIN` can name an existing `throng` to
    /// use instead, such as that of a package, and `THRONG_PROGRAMS` a folder with all programs.
    pub fn build(&self) -> Result<PathBuf> {
        self.given().map_or_else(|| self.build_with(&[]), Ok)
    }

    /// The existing program that the environment names.
    pub fn given(&self) -> Option<PathBuf> {
        let own = env::var_os("THRONG_BIN").filter(|_| self.name == THRONG.name).map(PathBuf::from);
        own.or_else(|| Some(PathBuf::from(env::var_os("THRONG_PROGRAMS")?).join(self.name)))
    }

    /// Like [`Program::build`], with additional arguments for cargo.
    pub fn build_with(&self, words: &[&str]) -> Result<PathBuf> {
        let mut command = patient_cargo();
        command.args(["build", "--release", "--quiet", "--locked", "--bin", self.name]).args(words);
        run(command.args(PACKAGES.iter().flat_map(|package| ["-p", package])))?;
        file::at(Path::new("target/release").join(self.name), Path::canonicalize)
    }

    /// Builds the program and then replaces this process with it, so that signals and the exit code are passed on.
    pub fn become_it(&self, args: &[String]) -> Result<Tally> {
        let path = self.build()?;
        let error = Command::new(&path).args(args).exec();
        Err(anyhow!("cannot start {}: {error}", path.display()))
    }
}
