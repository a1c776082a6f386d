//! `throng config`: prints, checks and reloads settings.

use std::time::Duration;

use throng_runtime::tls::PeerTls;
use throng_runtime::{errln, out};

use super::operator::Operator;
use crate::cli::config::ConfigCommand;
use crate::cli::{ClusterOpsArgs, ServeArgs};
use crate::error::Failure;
use crate::settings::config::Config;
use crate::settings::given::{DEFAULT_FILE, environment};
use crate::settings::{effective, files};

const ANSWER_TIME_MAX: Duration = Duration::from_secs(30);

/// Says what a node with these settings would do with its data directory, or why it would refuse it.
type CheckData = fn(Config, Option<&PeerTls>) -> Result<String, Failure>;

/// Runs one of the commands.
///
/// # Errors
/// [`Failure::Config`] for a wrong setting, and [`Failure::Runtime`] if this program cannot open the data directory,
/// or a process does not answer or refuses.
pub(crate) fn run(command: Option<ConfigCommand>, check_data: CheckData) -> Result<(), Failure> {
    let post = |args: ClusterOpsArgs, path| {
        Operator::find(&args.operator, args.ops)?.post(args.ops, path, "", ANSWER_TIME_MAX)
    };
    let text = match command {
        None => DEFAULT_FILE.to_owned(),
        Some(ConfigCommand::Check(args)) => check(&args, check_data)?,
        Some(ConfigCommand::Show(args)) => {
            effective::load(&args).map(|(given, config)| effective::show(&given, &config))?
        }
        Some(ConfigCommand::Running(args)) => post(args, "/settings")?,
        Some(ConfigCommand::Reload(args)) => post(args, "/settings/reload")?,
        Some(ConfigCommand::Env) => environment::names().join("\n") + "\n",
    };
    out!("{text}");
    Ok(())
}

fn check(args: &ServeArgs, check_data: CheckData) -> Result<String, Failure> {
    let (_, config) = effective::load(args)?;
    let tls = files::check(&config)?;
    let mut text = String::from("the settings are valid\n");
    if config.roles.router && !args.awaits_restore(&config.data_dir) {
        text += &(check_data(config, tls.as_ref())? + "\n");
    }
    if args.config.is_none() {
        errln!("warning: no file was checked; name it with --config");
    }
    for sentence in environment::near_misses() {
        errln!("warning: {sentence}");
    }
    Ok(text)
}
