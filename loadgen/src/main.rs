//! `throng-loadgen` measures how many sessions a cluster holds and how fast it commits, and checks its guarantees.
//!
//! ```text
//!   scenario (idle │ messenger │ publish): what is sent when, what must come back
//!       │ publish, subscribe, request                ▲ events
//!   fleet: client machines, up to a million, on one loop with their sockets, TLS and QUIC
//! ```
//!
//! The results are honest by design. Sends follow a schedule that is fixed in advance (open model), and latency
//! counts from the intended send time. The uncorrected figure is shown next to it. If the generator cannot keep to
//! its schedule, it reports that and voids the result.

#![warn(
    clippy::print_stdout,
    clippy::print_stderr,
    reason = "these panic on a closed pipe: use outln!, noteln! or errln! of throng_runtime"
)]

mod acks;
mod agent;
mod capacity;
mod check;
mod exit;
mod figures;
mod fleet;
mod hgrm;
mod hlog;
mod html;
mod http;
mod identity;
mod job;
mod lane;
mod latency;
mod limits;
mod live;
mod memory;
mod merge;
mod options;
mod output;
mod pace;
mod print;
mod procfs;
mod profile;
mod report;
mod rows;
mod scenario;
mod server;
mod slo;
mod timeline;
mod toml_file;
mod units;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{CommandFactory, Parser, Subcommand};
use clap_complete::Shell;
use throng_runtime::errln;
use throng_runtime::text::without_passwords;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Load generator for Throng. Sends on a fixed schedule (open model), checks every sequence, and measures latency
/// from the intended send time.
///
/// Exit codes: 0 passed, 1 usage error, 2 preflight failed, 3 objective missed, 4 correctness violated, 5 target
/// lost, 6 generator saturated (result void), 7 a file could not be written, 8 agent lost, 130 interrupted.
#[derive(Debug, Parser)]
#[command(name = "throng-loadgen", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// Process id of the command that started this run. The run ends with it.
    #[arg(long, hide = true)]
    parent: Option<i32>,
}

#[derive(Debug, Subcommand)]
#[allow(clippy::large_enum_variant, reason = "there is one value per process")]
enum Command {
    /// Run a scenario against a cluster.
    #[command(after_help = scenario::gateway_help())]
    Run {
        #[command(subcommand)]
        scenario: scenario::Scenario,
    },
    /// Print a built-in profile as TOML, to copy and change it (keys: docs/operate/load-profiles.md).
    Profile {
        /// messenger, office, game or phones
        name: String,
    },
    /// Add HdrHistogram logs of generators or nodes, and print their percentiles by tag.
    Merge(merge::MergeArgs),
    /// Draw the result of a benchmark, and print it as SVG.
    Plot {
        /// A JSON file with the object results.plot, as `./x bench chat --loads curve` writes it.
        result: PathBuf,
    },
    #[command(flatten)]
    Capacity(capacity::Command),
    #[command(flatten)]
    Agents(agent::Command),
    /// Write man pages and shell completions to a directory, for packages.
    #[command(hide = true)]
    Manuals { dir: PathBuf },
}

fn main() -> ExitCode {
    // With huge pages, the allocator's partly used regions count in full: 12 MB before the first session. If the kernel
    // lacks this switch, we continue.
    let _ = rustix::thread::disable_transparent_huge_pages(true);
    let args = match Cli::try_parse() {
        Ok(args) => args,
        // clap exits with 2 for usage errors, but here 2 means "preflight".
        Err(error) if error.use_stderr() => {
            errln!("{}", without_passwords(error.to_string().trim_end()));
            return exit::Exit::Usage.into();
        }
        Err(help) => {
            let _ = help.print();
            return ExitCode::SUCCESS;
        }
    };
    match run(args) {
        Ok(exit) => exit.into(),
        Err(failure) => {
            errln!("throng-loadgen: {}", without_passwords(&failure.text));
            failure.exit.into()
        }
    }
}

fn run(args: Cli) -> Result<exit::Exit, exit::Failure> {
    args.parent.map_or(Ok(()), job::exit_with_parent)?;
    match args.command {
        Command::Run { scenario: scenario::Scenario::Profile { args, threads: threads @ 2.. } } => {
            agent::threads::run(&args, threads)
        }
        Command::Run { scenario } => scenario::run(scenario),
        Command::Profile { name } => profile::print(&name),
        Command::Merge(args) => merge::run(&args),
        Command::Plot { result } => html::plot::run(&result),
        Command::Capacity(command) => capacity::run(command),
        Command::Agents(command) => agent::run(command),
        Command::Manuals { dir } => manuals(&dir).map(|()| exit::Exit::Passed).map_err(exit::Failure::usage),
    }
}

fn manuals(dir: &Path) -> std::io::Result<()> {
    for shell in [Shell::Bash, Shell::Fish, Shell::Zsh] {
        let path = clap_complete::generate_to(shell, &mut Cli::command(), "throng-loadgen", dir)?;
        // In some labels for bash, clap_complete 4.6 takes the hyphen for the beginning of a subcommand.
        let script = std::fs::read_to_string(&path)?.replace("throng__subcmd__loadgen", "throng__loadgen");
        std::fs::write(path, script)?;
    }
    clap_mangen::generate_to(Cli::command(), dir)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_line_is_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn the_scenarios_of_the_benchmarks_are_listed_separately() {
        let mut command = Cli::command();
        let help = command.find_subcommand_mut("run").expect("it is declared").render_help().to_string();
        let (first, second) = help.split_once("own benchmarks:").expect("the help has both sections");
        assert!(first.contains("\n  messenger ") && !first.contains("\n  rebind "), "{help}");
        assert!(second.contains("\n  rebind "), "{help}");
    }
}
