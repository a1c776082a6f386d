//! The time between a restore and `throng confirm-restore`, in which retention deletes nothing. The file in the data directory
//! holds back the retention of the settings, and a row in the database the rules that are stored there. Until then,
//! the cluster may be a drill, so it does not write to the ledgers in its backup either.

use std::fs::{self, File};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use axum::extract::State;
use axum::http::StatusCode;
use throng_api::{LedgerLag, write_ledgers};

use super::Admin;
use crate::unconfirmed::{UNCONFIRMED, is_unconfirmed};

/// Pause while the database does not answer. The rules of a backup wait for an hour in any case.
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// Returns what the operations page says until the confirmation.
pub(super) fn advice(admin: &Admin) -> Option<String> {
    let advice = "the cluster was restored from a backup; check its legal holds and its retention, and run `throng confirm-restore`";
    is_unconfirmed(&admin.backup.data_dir).then(|| advice.to_owned())
}

/// Stops the rules in the database, if this node has been restored.
pub(crate) async fn suspend_rules(admin: Arc<Admin>) {
    while is_unconfirmed(&admin.backup.data_dir) && note(&admin, false).await.is_err() {
        tokio::time::sleep(RETRY_PAUSE).await;
    }
}

/// Handles `POST /restore/confirm`.
pub(super) async fn answer(State(admin): State<Arc<Admin>>) -> (StatusCode, String) {
    super::answer(confirm(&admin).await)
}

async fn confirm(admin: &Admin) -> Result<String> {
    let data_dir = &admin.backup.data_dir;
    if !is_unconfirmed(data_dir) {
        return Ok("no restore waits for a confirmation\n".to_owned());
    }
    let lag = inherit_ledgers(admin).await?;
    note(admin, true).await?;
    fs::remove_file(data_dir.join(UNCONFIRMED))?;
    File::open(data_dir)?.sync_all()?;
    let lag = lag.map(|LedgerLag { reason, .. }| format!(", but on this node, {reason}"));
    Ok(format!("the restore is confirmed{}\n", lag.unwrap_or_default()))
}

async fn inherit_ledgers(admin: &Admin) -> Result<Option<LedgerLag>> {
    let Some(store) = admin.backup.connect(&admin.claim).await? else { return Ok(None) };
    let written = async {
        store.inherit_ledgers(admin.backup.epoch).await?;
        write_ledgers(&store, admin.backup.epoch).await
    };
    let written = written.await;
    store.close().await;
    Ok(written?)
}

async fn note(admin: &Admin, is_confirmed: bool) -> Result<()> {
    let Some(store) = admin.backup.connect(&admin.claim).await? else { return Ok(()) };
    let noted = store.note_restore(admin.backup.epoch, is_confirmed).await;
    store.close().await;
    Ok(noted?)
}
