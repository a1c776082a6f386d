//! `throng manuals`: man pages and shell completions, for packages.

use std::io;
use std::path::Path;

use clap::CommandFactory;
use clap_complete::Shell;

use crate::cli::Cli;
use crate::error::Failure;

/// Writes the files to an existing directory.
pub(crate) fn run(dir: &Path) -> Result<(), Failure> {
    let failed = |e: io::Error| Failure::runtime(format!("cannot write to {}", dir.display()), e);
    for shell in [Shell::Bash, Shell::Fish, Shell::Zsh] {
        clap_complete::generate_to(shell, &mut Cli::command(), "throng", dir).map_err(failed)?;
    }
    clap_mangen::generate_to(Cli::command(), dir).map_err(failed)
}
