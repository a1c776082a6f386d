//! `throng`: all roles and all commands of the program, without the files of the chat app.

#![warn(
    clippy::print_stdout,
    clippy::print_stderr,
    reason = "these panic on a closed pipe: use outln!, noteln! or errln! of throng_runtime"
)]

mod address;
mod archive;
mod backup;
mod chat;
mod checksum;
mod cli;
mod duration;
mod error;
mod keys;
mod local;
mod operate;
mod random;
mod serve;
mod settings;
mod staging;
mod status_line;
mod stored_clock;
mod unconfirmed;

pub use throng_api::StaticFiles;
use throng_runtime::out;
use throng_runtime::tls::operations::Trust;

use crate::backup::move_accounts;
use crate::chat::{export, talk, token};
use crate::cli::{ClusterCommand, Command, SearchArgs, SearchCommand, manuals};
use crate::error::Failure;
use crate::local::{cluster, demo};
use crate::operate::{
    clock, config, db, doctor, drain, files, hold, import, members, search_index, settle, status, top, user,
    verify,
};

/// A production build never contains the bugs that the simulator plants.
const _: () = assert!(!throng_base::planted::CAN_PLANT);

/// Runs the command that the arguments of the process name. A node serves `chat_app` at `/`. `commit` is the
/// source of this program.
pub fn main(chat_app: StaticFiles, commit: &'static str) -> ! {
    throng_runtime::build::set_commit(commit);
    // With huge pages, a page counts in full even if only a few sessions use it. Without them, a session takes 400
    // bytes instead of 1,580. If the kernel lacks this switch, we continue.
    let _ = rustix::thread::disable_transparent_huge_pages(true);
    // Files hold messages, password hashes and keys, and may be in a directory that others can read. The mask also
    // covers the files that RocksDB and SQLite create.
    rustix::process::umask(rustix::fs::Mode::RWXG | rustix::fs::Mode::RWXO);
    let (command, operator) = cli::parse();
    let provide = |trust| keys::reader::provide_for_command(operator.data_dir, operator.ops_token, trust);
    match command {
        Command::Serve(_) => {} // a node has its credentials in its settings
        Command::Status(_)
        | Command::Top(_)
        | Command::Drain(_)
        | Command::User { .. }
        | Command::Config { .. } => provide(Trust::AnyMember),
        _ => provide(Trust::AnyNode),
    }
    let code = match run(command, chat_app) {
        Ok(()) => 0,
        Err(failure) => {
            serve::start::logging::report_failure(&failure);
            failure.exit_code()
        }
    };
    throng_runtime::exit_at_once(code)
}

fn run(command: Command, chat_app: StaticFiles) -> Result<(), Failure> {
    match command {
        Command::Serve(args) => serve::run(&args, chat_app),
        Command::Cluster { command: ClusterCommand::Start(args) } => cluster::start(&args),
        Command::Cluster { command: ClusterCommand::Certs(args) } => cluster::certs(&args),
        Command::Cluster { command: ClusterCommand::Renew(args) } => operate::renew::run(&args),
        Command::Cluster { command: ClusterCommand::PublicKeys(args) } => keys::public::export(&args),
        Command::Cluster { command: ClusterCommand::Join(args) } => cluster::join(&args),
        Command::Cluster { command: ClusterCommand::Nodes(args) } => members::nodes(&args),
        Command::Cluster { command: ClusterCommand::Wait(args) } => settle::wait(&args),
        Command::Cluster { command: ClusterCommand::Leave(args) } => members::leave(&args),
        Command::Cluster { command: ClusterCommand::Stay(args) } => members::stay(&args),
        Command::Cluster { command: ClusterCommand::Move(args) } => members::move_replica(&args),
        Command::Cluster { command: ClusterCommand::Balance(args) } => members::balance(&args),
        Command::Cluster { command: ClusterCommand::Split(args) } => members::split(&args),
        Command::User { command } => user::run(command),
        Command::Token(args) => token::run(&args),
        Command::RotateKey(args) => token::rotate(&args),
        Command::Chat(args) => talk::chat(&args),
        Command::Group(args) => talk::group(&args),
        Command::Send(args) => talk::send(&args),
        Command::Tail(args) => talk::tail(&args),
        Command::History(args) => talk::history(&args),
        Command::Keys(args) => talk::keys(&args),
        Command::Search(SearchArgs { command: Some(SearchCommand::Rebuild(nodes)), .. }) => {
            search_index::rebuild(&nodes)
        }
        Command::Search(args) => talk::search(&args),
        Command::Status(args) => status::run(&args),
        Command::Top(args) => top::run(&args),
        Command::Drain(args) => drain::run(&args),
        Command::Backup(args) => backup::run(&args),
        Command::Import(args) => import::run(&args),
        Command::Export(args) => export::run(&args),
        Command::Restore(args) => backup::restore::run(&args),
        Command::ConfirmRestore(args) => operate::confirm_restore::run(&args),
        Command::AdoptFiles(args) => files::adopt(&args),
        Command::MoveAccounts(args) => move_accounts::run(&args),
        Command::Verify(args) => verify::run(&args),
        Command::Volume { command: cli::VolumeCommand::PutBack(args) } => backup::put_back::run(&args),
        Command::Volume { command: cli::VolumeCommand::GiveUp(args) } => operate::volume::give_up(&args),
        Command::Db { command } => db::run(command),
        Command::Hold(args) => hold::hold(&args),
        Command::ClearSuspects(args) => hold::clear_suspects(&args),
        Command::ConfirmClock(args) => clock::confirm(&args),
        Command::Doctor(args) => doctor::run(&args),
        Command::Manuals { dir } => manuals::run(&dir),
        Command::ConvertPhoto { small } => {
            let converted = if small { throng_photo::run_small() } else { throng_photo::run() };
            converted.map_err(|error| Failure::Runtime(error.to_string()))
        }
        Command::Demo => demo::run(),
        Command::Config { command } => config::run(command, serve::roles::check::run),
        Command::Metrics => {
            out!("{}", throng_observability::metrics::reference());
            Ok(())
        }
    }
}
