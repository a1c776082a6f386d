//! `throng config`: prints, checks and reloads settings.

use std::time::Duration;

use throng_runtime::{errln, out};

use super::operator::Operator;
use crate::cli::config::ConfigCommand;
use crate::cli::{ClusterOpsArgs, ServeArgs};
use crate::error::Failure;
use crate::settings::config::Config;
use crate::settings::effective;
use crate::settings::given::{DEFAULT_FILE, environment};

const ANSWER_TIME_MAX: Duration = Duration::from_secs(30);

/// Loads what a start would load. Says what it would do with its data directory, if it has one.
type CheckStart = fn(Config, &ServeArgs) -> Result<Option<String>, Failure>;

/// Runs one of the commands.
///
/// # Errors
/// [`Failure::Config`] for a wrong setting, and [`Failure::Runtime`] if this program cannot open the data directory,
/// or a process does not answer or refuses.
pub(crate) fn run(command: Option<ConfigCommand>, check_start: CheckStart) -> Result<(), Failure> {
    let post = |args: ClusterOpsArgs, path| {
        Operator::find(&args.operator, args.ops)?.post(args.ops, path, "", ANSWER_TIME_MAX)
    };
    let text = match command {
        None => DEFAULT_FILE.to_owned(),
        Some(ConfigCommand::Check(args)) => check(&args, check_start)?,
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

fn check(args: &ServeArgs, check_start: CheckStart) -> Result<String, Failure> {
    let (_, config) = effective::load(args)?;
    let mut text = String::from("the settings are valid\n");
    text.extend(check_start(config, args)?.map(|data| data + "\n"));
    if args.config.is_none() {
        errln!("warning: no file was checked; name it with --config");
    }
    for sentence in environment::near_misses() {
        errln!("warning: {sentence}");
    }
    Ok(text)
}
