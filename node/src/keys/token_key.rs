//! When a process may create the token key. Only a new cluster gets a new one: the secrets of logins and of second factors
//! are derived from it, and all processes must accept each other's tokens.

use std::path::Path;

use throng_tokens::KEY_FILE;
use throng_tokens::keyring::{Half, PUSH_KEY_FILE};
use throng_tokens::operator::TOKEN_FILE;

use super::public;
use crate::error::Failure;
use crate::settings::config::Config;

/// A file that cannot be examined does not count, because reading it gives the better message.
fn is_missing(file: &Path) -> bool {
    file.try_exists().is_ok_and(|exists| !exists)
}

/// Checks that the keys directory of existing data has its token key.
///
/// # Errors
/// [`Failure::Config`] with the ways to go on.
pub(crate) fn require_for_data(keys: &Path) -> Result<(), Failure> {
    let key = keys.join(KEY_FILE);
    if !is_missing(&key) {
        return Ok(());
    }
    Err(Failure::Config(format!(
        "{0} is missing, but the data that belong to it exist. Put it back, from another node or your copy, or correct \
         --keys. If it is lost, `openssl genpkey -algorithm ed25519 -outform DER -out {0}` makes a new one, which ends all \
         logins and leaves only the recovery codes of second factors",
        key.display()
    )))
}

/// Checks that a node without data has the keys of the running cluster that it enters.
///
/// # Errors
/// [`Failure::Config`] with the files to copy.
pub(crate) fn require_for_cluster(config: &Config) -> Result<(), Failure> {
    let needed = [Some(KEY_FILE), config.push.enabled.then_some(PUSH_KEY_FILE)];
    match needed.into_iter().flatten().map(|name| config.keys.join(name)).find(|key| is_missing(key)) {
        None => Ok(()),
        Some(key) => Err(Failure::Config(format!(
            "{} is missing, and a node of a running cluster cannot have its own. Copy token*.pk8, {PUSH_KEY_FILE} and \
             {TOKEN_FILE} from another node",
            key.display()
        ))),
    }
}

/// Returns the half of the token keys that a process uses.
///
/// # Errors
/// It lacks the key.
pub(crate) fn usable_half(config: &Config) -> Result<Half, Failure> {
    match public::half(config) {
        Half::Public if config.discovery.requires_ticket => {
            Err(Failure::Config(format!("discovery.require_ticket needs {KEY_FILE} to check tickets")))
        }
        Half::Public => Ok(Half::Public),
        Half::Private => Ok(throng_tokens::existing_key(&config.keys).map(|_| Half::Private)?),
    }
}
