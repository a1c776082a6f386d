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
mod cli;
mod cpu;
mod exit;
mod figures;
mod fleet;
mod hgrm;
mod hlog;
mod html;
mod identity;
mod job;
mod lane;
mod latency;
mod limits;
mod live;
mod memory;
mod merge;
mod output;
mod pace;
mod print;
mod profile;
mod report;
mod scenario;
mod server;
mod slo;
mod timeline;
mod units;

use std::process::ExitCode;

use clap::Parser;
use throng_runtime::errln;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    // With huge pages, the allocator's partly used regions count in full: 12 MB before the first session. If the kernel
    // lacks this switch, we continue.
    let _ = rustix::thread::disable_transparent_huge_pages(true);
    let args = match cli::Cli::try_parse() {
        Ok(args) => args,
        Err(error) => {
            let _ = error.print();
            // clap exits with 2 for usage errors, but here 2 means "preflight".
            return if error.use_stderr() { exit::Exit::Usage.into() } else { ExitCode::SUCCESS };
        }
    };
    match run(args) {
        Ok(exit) => exit.into(),
        Err(failure) => {
            errln!("throng-loadgen: {}", failure.text);
            failure.exit.into()
        }
    }
}

fn run(args: cli::Cli) -> Result<exit::Exit, exit::Failure> {
    args.parent.map_or(Ok(()), job::exit_with_parent)?;
    match args.command {
        cli::Command::Run { scenario } => scenario::run(scenario),
        cli::Command::Profile { name } => profile::print(&name),
        cli::Command::Merge(args) => merge::run(&args),
        cli::Command::Capacity(command) => capacity::run(command),
        cli::Command::Agents(command) => agent::run(command),
    }
}
