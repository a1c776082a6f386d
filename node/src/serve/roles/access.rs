//! Checks, without changing anything, that this process can use the files of an existing data directory.

use std::panic::resume_unwind;
use std::path::Path;
use std::{fs, thread};

use rustix::fs::{Access, access};
use rustix::io::Errno;
use throng_database::{Claim, Database, Owner};
use throng_gateway::tls::Certificate;
use throng_storage::Format;
use throng_tokens::{KEY_FILE, Tokens};

use super::http::database;
use super::{push, unused_accounts};
use crate::error::Failure;
use crate::keys::certificate::{DEV_CERT_FILE, DEV_KEY_FILE};
use crate::settings::config::Config;

const WRITABLE: Access = Access::READ_OK.union(Access::WRITE_OK);

/// Finds what a start would otherwise meet only later: a file of another user, a damaged key, or the wrong file of accounts.
/// Files of another user usually come from a command that was run as root.
///
/// # Errors
/// The first such file.
pub(super) fn check(config: &Config, format: &Format) -> Result<(), Failure> {
    let dir = &config.data_dir;
    check_file(dir, WRITABLE)?;
    check_file(&dir.join("LOCK"), WRITABLE)?;
    for folder in ["log", "state", "search"] {
        check_folder(&dir.join(folder), WRITABLE)?;
    }
    check_keys(config)?;
    // The caller may be in a runtime, or in none.
    let in_runtime = || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        runtime
            .map_err(|error| Failure::runtime("cannot start a runtime", error))?
            .block_on(check_accounts(config, format))
    };
    thread::scope(|scope| scope.spawn(in_runtime).join()).unwrap_or_else(|panic| resume_unwind(panic))
}

/// A start creates those that are missing.
fn check_keys(config: &Config) -> Result<(), Failure> {
    let [token, certificate, key] =
        [KEY_FILE, DEV_CERT_FILE, DEV_KEY_FILE].map(|name| config.keys.join(name));
    check_file(&token, Access::READ_OK)?;
    if token.exists() {
        Tokens::load(&config.keys, config.tokens.clone())?;
    }
    if config.gateway && config.tls.is_none() && certificate.exists() && key.exists() {
        let loaded = Certificate::from_pem_files(&certificate, &key).and_then(|it| it.tcp_config());
        loaded.map_err(|error| Failure::runtime(certificate.display(), error))?;
    }
    push::read_key(&config.keys).map(drop)
}

async fn check_accounts(config: &Config, format: &Format) -> Result<(), Failure> {
    unused_accounts::check(config).await?;
    let database = database(config);
    let Database::File(file) = &database else { return Ok(()) };
    if !config.accounts.enabled || config.adopts_database {
        return Ok(());
    }
    check_file(file, WRITABLE)?;
    let wrong = |problem: &str| {
        let advice = "put the right one back, or name it in the settings";
        Failure::Runtime(format!("the database of accounts {} {problem}; {advice}", file.display()))
    };
    let owner = if file.exists() { Owner::of(&database).await } else { Ok(None) };
    match owner.map_err(|error| wrong(&format!("cannot be read ({error})")))? {
        Some(Owner { history, .. })
            if (history.cluster.0, history.epoch) != (format.cluster, format.epoch) =>
        {
            Err(wrong(&format!("belongs to {history}")))
        }
        None if config.data_dir.join(Claim::FILE).exists() => Err(wrong("is missing or empty")),
        _ => Ok(()),
    }
}

fn check_folder(folder: &Path, wanted: Access) -> Result<(), Failure> {
    check_file(folder, wanted)?;
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    paths.filter(|path| path.is_file()).try_for_each(|path| check_file(&path, wanted))
}

/// A file may be missing, because it is optional or a running node has just removed it.
fn check_file(path: &Path, wanted: Access) -> Result<(), Failure> {
    match access(path, wanted) {
        Ok(()) | Err(Errno::NOENT) => Ok(()),
        Err(error) => {
            let advice = "give the data directory to the user of the service, with `chown -R`";
            Err(Failure::Runtime(format!("cannot use {} ({error}); {advice}", path.display())))
        }
    }
}
