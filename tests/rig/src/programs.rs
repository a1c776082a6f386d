//! Builds the programs of the workspace and runs them.

use std::env;
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::Command;

use crate::Result;
use crate::process::{patient_cargo, run};
use crate::tally::Tally;

/// A program of the workspace.
pub(crate) struct Program {
    pub(crate) name: &'static str,
}

pub(crate) const THRONG: Program = Program { name: "throng" };
pub(crate) const LOADGEN: Program = Program { name: "throng-loadgen" };

pub(crate) const POWER: Program = Program { name: "throng-power" };
pub(crate) const READS: Program = Program { name: "throng-reads" };
pub(crate) const SIM: Program = Program { name: "throng-sim" };

/// The packages of all programs. Every build names all of them, even for a single program. This way, cargo always
/// enables the same features of shared dependencies and compiles each dependency only once.
const PACKAGES: [&str; 5] = ["throng-node", "throng-loadgen", "throng-power", "throng-reads", "throng-sim"];

impl Program {
    /// Builds the release program if necessary, and returns its path. `THRONG_BIN` can name an existing `throng` to
    /// use instead, such as that of a package, and `THRONG_PROGRAMS` a folder with all programs.
    pub(crate) fn build(&self) -> Result<PathBuf> {
        if let Some(path) = env::var_os("THRONG_BIN").filter(|_| self.name == THRONG.name) {
            return Ok(path.into());
        }
        if let Some(folder) = env::var_os("THRONG_PROGRAMS") {
            return Ok(PathBuf::from(folder).join(self.name));
        }
        self.build_with(&[])
    }

    /// Like [`Program::build`], with additional arguments for cargo.
    pub(crate) fn build_with(&self, words: &[&str]) -> Result<PathBuf> {
        let mut command = patient_cargo();
        command.args(["build", "--release", "--quiet", "--locked", "--bin", self.name]).args(words);
        run(command.args(PACKAGES.iter().flat_map(|package| ["-p", package])))?;
        let path = PathBuf::from("target/release").join(self.name);
        path.canonicalize().map_err(|error| format!("{}: {error}", path.display()))
    }

    /// Builds the program and then replaces this process with it, so that signals and the exit code are passed on.
    pub(crate) fn become_it(&self, args: &[String]) -> Result<Tally> {
        let path = self.build()?;
        let error = Command::new(&path).args(args).exec();
        Err(format!("cannot start {}: {error}", path.display()))
    }
}

/// `./x run`: runs a single node with default settings in the foreground, or the demo.
pub(crate) fn serve(args: &[String]) -> Result<Tally> {
    let mut words: Vec<String> = args.iter().filter(|arg| *arg != "--demo").cloned().collect();
    let command = if words.len() < args.len() { "demo" } else { "serve" };
    words.insert(0, command.to_owned());
    eprintln!("./x: building the release program (the first time takes some minutes)");
    THRONG.become_it(&words)
}
