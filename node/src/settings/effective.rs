//! The settings with which a process runs.

use throng_gateway_core::ConsentScope;
use toml::Value;

use super::config::{Config, File};
use super::given::Given;
use crate::cli::ServeArgs;
use crate::error::Failure;

/// Reads and checks all settings.
///
/// # Errors
/// [`Failure::Config`] with the first wrong one.
pub(crate) fn load(args: &ServeArgs) -> Result<(Given, Config), Failure> {
    let (given, file) = Given::load::<File>(args)?;
    let config = Config::resolve(args, file).map_err(|failure| given.locate(failure))?;
    Ok((given, config))
}

/// Returns the given settings, and the main defaults: above all those that depend on the machine or on other settings.
pub(crate) fn show(given: &Given, config: &Config) -> String {
    let number = |number: u64| Value::Integer(i64::try_from(number).unwrap_or(i64::MAX));
    let connects = config.clients.of_loop(config.sessions_max, config.loops as u32).connects;
    let defaults = [
        ("data_dir", config.data_dir.display().to_string().into()),
        ("keys", config.keys.display().to_string().into()),
        ("listen", config.listen.to_string().into()),
        ("peer_listen", config.peer_listen.to_string().into()),
        ("ops_listen", config.ops_listen.to_string().into()),
        ("loops", number(config.loops as u64)),
        ("quic_loops", number(config.quic_loops as u64)),
        ("router_loops", number(config.router_loops as u64)),
        ("limits.profile", config.clients.profile.as_str().into()),
        ("limits.body_max", number(config.body_max as u64)),
        ("limits.sessions_max", config.sessions_max.into()),
        (
            "limits.connects_per_second",
            number(connects.map_or(0, |it| u64::from(it.per_second) * config.loops as u64)),
        ),
        (
            "limits.background_mb_per_second",
            number(config.background_bytes_per_second.unwrap_or(0) / 1_000_000),
        ),
        ("limits.merge_cpu_percent", number(config.merge_cpu_percent.map_or(0, |it| it.get().into()))),
        ("channels.consent", (config.consent != ConsentScope::None).into()),
        ("integrations.users_may_add", (config.integrations.users_may_add == Some(true)).into()),
        ("accounts.sign_up", config.accounts.policy.sign_up.into()),
        ("log.level", config.log_level.as_str().into()),
    ];
    let memory =
        config.memory.as_ref().map(|limit| ("limits.memory_max_mb", number(limit.max() / 1_000_000)));
    given.show(defaults.into_iter().chain(memory))
        + "# All other settings have the defaults that `throng config` explains.\n"
}
