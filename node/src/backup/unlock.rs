//! What `--secret` and `--without-token-key` mean to a command that reads a backup.

use crate::archive::secret::Secret;
use crate::archive::source::Source;
use crate::cli::TokenKeyArgs;
use crate::error::Failure;

/// Makes a backup readable. Returns its keys, unless it has none or the arguments leave them out.
///
/// # Errors
/// [`Failure`] if the secret is missing or wrong, or someone has changed the manifest.
pub(super) fn unlock(source: &mut Source, args: &TokenKeyArgs) -> Result<Option<Vec<u8>>, Failure> {
    let manifest = source.manifest();
    let refusal = match &args.secret {
        Some(path) if manifest.seal.is_some() || manifest.has_keys() => {
            let secret = Secret::read(path)?;
            source.unlock(&secret)?;
            return Ok(source.keys(&secret)?.filter(|_| !args.without_token_key));
        }
        Some(_) => "the backup was made without a secret, and has no token key; leave --secret out",
        None if manifest.seal.is_some() => {
            "the backup is encrypted: use --secret FILE with its secret. Add --without-token-key to leave its keys out"
        }
        None if manifest.has_keys() && !args.without_token_key => {
            "the backup has the token key: use --secret FILE with the secret of the backup to restore the key, or \
             --without-token-key to leave it out, in which case every client needs a new token"
        }
        None => return Ok(None),
    };
    Err(Failure::Config(refusal.into()))
}
