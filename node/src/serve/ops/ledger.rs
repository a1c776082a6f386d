//! `POST /ledger`: gives a backup that has just begun its ledger (decision 0147), and answers with the location.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use axum::extract::State;
use axum::http::StatusCode;
use throng_database::limits::LEDGERS_MAX;
use throng_database::{KnownLedger, Store};
use throng_media::backup::Archive;
use throng_media::{Ledger, LedgerKeys, Location, Media};
use tokio::time::timeout;

use super::Admin;
use super::backup::Source;
use crate::archive::ledger_name::LedgerName;
use crate::archive::name;
use crate::archive::target::UNFINISHED;

/// Time limit for each place. The credentials of the node may not be valid for the bucket of the backups.
const PLACE_TIME_MAX: Duration = Duration::from_secs(10);

/// The body is the location of the backup, or empty if nodes may not write there.
pub(super) async fn answer(State(admin): State<Arc<Admin>>, body: String) -> (StatusCode, String) {
    let opened = async {
        let store = admin.backup.connect(&admin.claim).await?.context("it has no database of accounts")?;
        let opened = open(&admin.backup, &store, &body).await;
        store.close().await;
        opened
    };
    super::answer(opened.await)
}

async fn open(source: &Source, store: &Store, backup: &str) -> Result<String> {
    let known = store.ledgers(source.epoch).await?;
    let ledger = match in_time(next_to_backup(backup, source, &known)).await {
        Ok(ledger) => ledger,
        Err(first) => in_time(in_store_of_files(source, &known)).await.map_err(|second| {
            anyhow!("it cannot write next to the backup ({first}), nor to media.store ({second})")
        })?,
    };
    let others =
        Vec::from_iter(known.iter().map(|it| &it.location).filter(|other| **other != ledger.location));
    for old in others.into_iter().skip(LEDGERS_MAX - 1) {
        let _ = in_time(close(old)).await; // it may have been deleted with its backups
        store.forget_ledger(old).await?;
    }
    store.use_ledger(&ledger, source.epoch).await?;
    Ok(ledger.location)
}

async fn next_to_backup(backup: &str, source: &Source, known: &[KnownLedger]) -> Result<KnownLedger> {
    let backup: Location = backup.parse().ok().context("the command has --through-command")?;
    // The same path may be another folder on the machine of the command.
    Archive::new(&backup)?.size(UNFINISHED).await.context("it does not see the backup")?;
    open_in(&backup.parent(), source, known).await
}

async fn in_store_of_files(source: &Source, known: &[KnownLedger]) -> Result<KnownLedger> {
    let options = source.store.clone().context("there is none")?;
    let place = match &options.location {
        Location::Folder(dir) => {
            let dir = std::path::absolute(dir)?;
            ensure!(!dir.starts_with(std::path::absolute(&source.data_dir)?), "it is in the data directory");
            Location::Folder(dir)
        }
        bucket @ Location::Bucket(_) => bucket.with_endpoint(),
    };
    Media::new(options)?.admit_ledger().await?;
    open_in(&place, source, known).await
}

/// Continues the cluster's ledger in a place. If that has vanished, the new one gets another name, so that earlier backups do not
/// take it for theirs.
async fn open_in(place: &Location, source: &Source, known: &[KnownLedger]) -> Result<KnownLedger> {
    let history = name::history(&source.cluster.to_string(), source.epoch.0);
    let at = |name: &LedgerName| place.join(&name.to_string());
    for old in known {
        let is_here = |name: &LedgerName| name.history == history && at(name).to_string() == old.location;
        let Some(name) = LedgerName::of(&old.location).filter(is_here) else { continue };
        let ledger = Ledger::new(&at(&name))?;
        if ledger.is_open().await? {
            ledger.open().await?;
            return Ok(old.clone());
        }
    }
    let keys = LedgerKeys::generate()?;
    let location =
        at(&LedgerName { history, began_ms: throng_runtime::unix_millis(), public_key: keys.public });
    Ledger::new(&location)?.open().await?;
    Ok(KnownLedger { location: location.to_string(), private_key: keys.private })
}

async fn close(location: &str) -> Result<()> {
    Ok(Ledger::new(&location.parse()?)?.close().await?)
}

async fn in_time<T>(step: impl Future<Output = Result<T>>) -> Result<T> {
    timeout(PLACE_TIME_MAX, step).await.context("it does not answer")?
}
