//! The keys directory of a gateway without the HTTP service. It can check tokens, but can make none.

use throng_runtime::outln;
use throng_tokens::keyring::{self, Half, KEY_FILE, PUBLIC_KEY_FILE};
use throng_tokens::operator::TOKEN_FILE;

use super::reader;
use crate::cli::PublicKeysArgs;
use crate::error::Failure;
use crate::settings::config::Config;

/// Returns the half of the token keys that a process uses.
pub(crate) fn half(config: &Config) -> Half {
    let has = |name| config.keys.join(name).exists();
    let never_signs = !config.router && !config.accounts.enabled;
    if never_signs && !has(KEY_FILE) && has(PUBLIC_KEY_FILE) { Half::Public } else { Half::Private }
}

/// `throng cluster public-keys`.
///
/// # Errors
/// [`Failure::Config`] if the directory has a secret that it is meant to lack, [`Failure::Runtime`] if a file cannot be used.
pub(crate) fn export(PublicKeysArgs { to, data_dir }: &PublicKeysArgs) -> Result<(), Failure> {
    if let Some(secret) = [KEY_FILE, TOKEN_FILE].into_iter().find(|name| to.join(name).exists()) {
        return Err(Failure::Config(format!(
            "{} has {secret}; choose a directory without the secrets of nodes",
            to.display()
        )));
    }
    let keys = data_dir.join("keys");
    let token = reader::token(&keys)?;
    throng_runtime::create_private_dir(to).map_err(|error| Failure::runtime(to.display(), error))?;
    keyring::export_public(&keys, to)?;
    reader::store_token(to, &token)?;
    outln!("{} has the public keys; repeat this after `throng rotate-key` and after a restore", to.display());
    Ok(())
}
