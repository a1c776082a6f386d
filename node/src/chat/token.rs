//! `throng token`, and the tokens that other commands use.

use std::path::Path;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use throng_client::mint::Minter;
use throng_runtime::{outln, unix_millis, wall_clock};
use throng_tokens::KEY_FILE;
use throng_tokens::keyring::{self, Keyring};
use throng_wire::{DeviceId, Tenant};

use crate::cli::{RotateKeyArgs, TokenArgs};
use crate::duration::milliseconds;
use crate::error::Failure;
use crate::stored_clock::Stored;

/// Prints a token and nothing else on standard output.
///
/// # Errors
/// [`Failure::Config`] for a service without a tenant, [`Failure::Runtime`] if there is no key in the data directory.
pub(crate) fn run(args: &TokenArgs) -> Result<(), Failure> {
    if args.service.is_some() && args.tenant.is_none() {
        return Err(Failure::Config(
            "--service needs --tenant: choose a number from 1 for the users of your backend, or 0 to let it read \
             the chats of all accounts"
                .into(),
        ));
    }
    let device = match args.device {
        Some(device) => device,
        None => random_device()?,
    };
    let minter = minter(&args.data_dir.join("keys"))?.for_tenant(Tenant(args.tenant.unwrap_or(0)));
    let longest = throng_tokens::SERVICE_LIFE_MAX.as_secs();
    let token = match (&args.service, args.ttl) {
        (Some(_), Some(ttl)) if ttl > longest as i64 => {
            return Err(Failure::Config(format!("the --ttl of a service is at most {longest}")));
        }
        (Some(name), ttl) => {
            let (issued_s, valid_s) = period(ttl.unwrap_or(longest as i64));
            minter.mint_for_service(name, issued_s, valid_s)
        }
        (None, ttl) => {
            mint_with(&minter, args.user.as_ref().expect("clap requires it"), device, ttl.unwrap_or(86_400))
        }
    };
    outln!("{token}");
    Ok(())
}

/// Issues a token for `user` on `device` that expires in `ttl_s` seconds. With a negative value it has already expired.
///
/// # Errors
/// [`Failure::Runtime`] if the key is missing or malformed.
pub(crate) fn mint(keys: &Path, user: &str, device: DeviceId, ttl_s: i64) -> Result<String, Failure> {
    Ok(mint_with(&minter(keys)?, user, device, ttl_s))
}

/// Loads the token key from a directory.
///
/// # Errors
/// [`Failure::Runtime`] if the key is missing or malformed.
pub(crate) fn minter(keys: &Path) -> Result<Minter, Failure> {
    let path = keys.join(KEY_FILE);
    if !path.exists() {
        return Err(Failure::Runtime(format!(
            "no key at {}; start a node first (throng serve), or set --data-dir to its data directory",
            path.display()
        )));
    }
    Ok(Keyring::read(keys, Duration::ZERO)?.into_signer(unix_millis() / 1_000))
}

/// `throng rotate-key`: creates a key that replaces the current one.
///
/// # Errors
/// [`Failure::Config`] if the time is malformed, [`Failure::Runtime`] if there is no key yet, a later one is waiting,
/// or it cannot be written.
pub(crate) fn rotate(args: &RotateKeyArgs) -> Result<(), Failure> {
    let keys = args.data_dir.join("keys");
    minter(&keys)?;
    let wait_ms = match args.after.as_str() {
        "0" => Some(0),
        text => milliseconds(text),
    };
    let wait_ms =
        wait_ms.ok_or_else(|| Failure::Config("--after takes a time such as 10m, 2h or 0".into()))?;
    let now = wall_clock::read();
    let trusted_ms =
        Stored::read(&args.data_dir).map_or(now.system_ms, |it| now.trusted_ms(it.resume(now).booted_ms));
    let from_s = (trusted_ms as u64 + wait_ms) / 1_000;
    if let Some(later) = keyring::pending(&keys, from_s)? {
        return Err(Failure::runtime(
            later.display(),
            "this key would replace the new one; remove it on all nodes first",
        ));
    }
    let path = keyring::make_key(&keys, from_s)?;
    outln!("new token key: {}", path.display());
    match wait_ms {
        0 => outln!("nodes that use this directory sign with it from now on"),
        _ => {
            outln!("copy it to the keys directories of all other nodes: they sign with it in {}", args.after)
        }
    }
    outln!("gateways that have only public keys need `throng cluster public-keys` again");
    outln!("service tokens of the old key end after tokens.overlap; issue new ones once this key signs");
    Ok(())
}

/// Like [`mint`], but with a loaded key.
pub(crate) fn mint_with(minter: &Minter, user: &str, device: DeviceId, ttl_s: i64) -> String {
    let (issued_s, valid_s) = period(ttl_s);
    minter.mint(user, device, issued_s, valid_s)
}

/// When a token is issued and how long it is valid, in seconds.
fn period(ttl_s: i64) -> (u64, u64) {
    let now_s = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_secs());
    // An expired token was valid for one second.
    match u64::try_from(ttl_s) {
        Ok(ttl_s) => (now_s, ttl_s),
        Err(_) => (now_s.saturating_sub(ttl_s.unsigned_abs()).saturating_sub(1), 1),
    }
}

/// Returns a random device id. A device generates its id once and keeps it.
pub(crate) fn random_device() -> Result<DeviceId, Failure> {
    let id = crate::random::random_id()?;
    Ok(DeviceId(u64::from_be_bytes(id[..8].try_into().expect("eight of sixteen bytes"))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use throng_tokens::TokenSettings;
    use throng_tokens::Tokens;

    #[test]
    fn a_minted_token_passes_the_nodes_own_check() {
        let keys = tempfile::tempdir().expect("a directory");
        throng_tokens::load_or_make_key(keys.path()).expect("made");
        let verifier = Tokens::load(keys.path(), TokenSettings::default()).expect("readable");
        for tenant in [Tenant(0), Tenant(7), Tenant(u32::MAX)] {
            let minter = minter(keys.path()).expect("a key").for_tenant(tenant);
            let token = mint_with(&minter, "alice", DeviceId(u64::MAX), 60);
            let claims = verifier.verify(token.as_bytes(), false, unix_millis()).expect("genuine");
            assert_eq!(claims.user, throng_wire::UserId::of(throng_tokens::ISSUER, "alice"));
            assert_eq!((claims.device, claims.tenant), (DeviceId(u64::MAX), tenant));
        }
    }
}
