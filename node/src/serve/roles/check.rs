//! What `throng config check` loads: every file that a start with these roles would load. Nothing is changed.

use throng_tokens::{KEY_FILE, Tokens};

use super::{push, router};
use crate::cli::ServeArgs;
use crate::error::Failure;
use crate::keys::token_key;
use crate::serve::start::peer_tls::Certificates;
use crate::settings::config::Config;
use crate::settings::files;

/// Returns what a start would do with the data directory, if the process has one.
///
/// # Errors
/// The reason why a start would fail.
pub(crate) fn run(config: Config, args: &ServeArgs) -> Result<Option<String>, Failure> {
    let tls = files::check(&config)?;
    Certificates::load(&config)?;
    if args.awaits_restore(&config.data_dir) {
        return Ok(None); // the restore brings keys and data
    }
    if !config.router {
        return check_keys(&config).map(|()| None);
    }
    let data = router::check_data(config.clone(), tls.as_ref())?;
    check_keys(&config).map(|()| Some(data))
}

/// A node with a router creates the keys that are missing. Other processes need a copy.
fn check_keys(config: &Config) -> Result<(), Failure> {
    if !config.router || config.keys.join(KEY_FILE).exists() {
        Tokens::load_half(&config.keys, config.tokens.clone(), token_key::usable_half(config)?)?;
    }
    match (config.router, config.roles.push) {
        _ if !config.push.enabled => Ok(()),
        (true, _) => push::read_key(&config.keys).map(drop),
        (false, true) => push::existing_key(&config.keys).map(drop),
        (false, false) => Ok(()),
    }
}
