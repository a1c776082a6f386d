//! Checks, without changing anything, that this process can use the files of an existing data directory.

use std::panic::resume_unwind;
use std::path::{Path, PathBuf};
use std::{fs, thread};

use rustix::fs::{Access, access};
use rustix::io::Errno;
use throng_database::Database;
use throng_gateway::tls::Certificate;
use throng_storage::Format;
use throng_tokens::Tokens;
use throng_wire::{ClusterId, History};

use super::http::database;
use super::{claim, push, unused_accounts};
use crate::error::Failure;
use crate::keys::certificate::{DEV_CERT_FILE, DEV_KEY_FILE};
use crate::keys::token_key;
use crate::serve::maintenance::search;
use crate::serve::start::join::{JOIN_FILE, join_id};
use crate::settings::accounts::DATABASE_FILE;
use crate::settings::config::Config;
use crate::settings::media::MEDIA_FOLDER;

const WRITABLE: Access = Access::READ_OK.union(Access::WRITE_OK);

/// Finds what a start would otherwise meet only later: a file of another user, a damaged key, or the wrong file of accounts.
/// Files of another user usually come from a command that was run as root.
///
/// # Errors
/// The first such file.
pub(super) fn check(config: &Config, format: &Format) -> Result<(), Failure> {
    check_rights(config)?;
    check_keys(config)?;
    if config.data_dir.join(JOIN_FILE).exists() {
        join_id(&config.data_dir)?;
    }
    // The caller may be in a runtime, or in none.
    let in_runtime = || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        runtime
            .map_err(|error| Failure::runtime("cannot start a runtime", error))?
            .block_on(check_accounts(config, format))
    };
    thread::scope(|scope| scope.spawn(in_runtime).join()).unwrap_or_else(|panic| resume_unwind(panic))
}

/// Finds the files of another user.
pub(super) fn check_rights(config: &Config) -> Result<(), Failure> {
    check_file(&config.data_dir, WRITABLE)?;
    for path in entries(&config.data_dir).filter(|path| is_own(path)) {
        check_with_entries(&path, WRITABLE)?;
    }
    if let Database::File(file) = database(config) {
        check_file(&file, WRITABLE)?;
    }
    // A start creates the other keys that are missing. Complete keys may be on a read-only volume.
    check_with_entries(&config.keys, Access::READ_OK)
}

/// Whether an entry of the data directory is the node's. An operator may keep settings or copies there.
fn is_own(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_')
        || ["log", "state", search::FOLDER, MEDIA_FOLDER, throng_acme::FOLDER].contains(&&*name)
        || ["", "-wal", "-shm"].iter().any(|end| name.strip_prefix(DATABASE_FILE) == Some(end))
        || (name.starts_with("audit") && name.ends_with(".log"))
}

/// Loads the keys that exist, as a start does.
fn check_keys(config: &Config) -> Result<(), Failure> {
    let [certificate, key] = [DEV_CERT_FILE, DEV_KEY_FILE].map(|name| config.keys.join(name));
    token_key::require_for_data(&config.keys)?;
    push::require_used_key(config)?;
    Tokens::load(&config.keys, config.tokens.clone())?;
    throng_tokens::shared_secret(&config.keys)?;
    throng_tokens::not_before::read(&config.keys)?;
    if config.gateway && config.tls.is_none() && certificate.exists() && key.exists() {
        let loaded = Certificate::from_pem_files(&certificate, &key).and_then(|it| it.tcp_config());
        loaded.map_err(|error| {
            Failure::runtime(format!("{} and {DEV_KEY_FILE}", certificate.display()), error)
        })?;
    }
    push::read_key(&config.keys).map(drop)
}

async fn check_accounts(config: &Config, format: &Format) -> Result<(), Failure> {
    unused_accounts::check(config).await?;
    let history = History { cluster: ClusterId(format.cluster), epoch: format.epoch };
    claim::inspect(config, history).await
}

/// Checks a file, or a folder with what is directly in it. The root of a file system has a folder that only root may use.
fn check_with_entries(path: &Path, wanted: Access) -> Result<(), Failure> {
    check_file(path, wanted)?;
    entries(path)
        .filter(|entry| !entry.ends_with("lost+found"))
        .try_for_each(|entry| check_file(&entry, wanted))
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> {
    fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path())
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
