//! `POST /hold`: sets or lifts a legal hold at the leader of its shard, and records that in the ledgers.

use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::extract::State;
use axum::http::StatusCode;
use throng_api::{LedgerLag, write_ledgers};
use throng_database::LedgerAction;
use throng_router_core::Operation;

use super::Admin;
use crate::serve::maintenance::{Maintenance, NO_STORAGE, operate};

/// How long a hold waits in a new cluster for the nodes to register their versions.
const VERSION_WAIT: Duration = Duration::from_secs(2);

/// Pause between two attempts during [`VERSION_WAIT`].
const VERSION_LOOK_EVERY: Duration = Duration::from_millis(50);

type Refusal = (StatusCode, String);

/// The body is `CHANNEL on` or `CHANNEL off`.
pub(super) async fn answer(State(admin): State<Arc<Admin>>, body: String) -> Result<String, Refusal> {
    // In a task, so that the hold is recorded even if the caller disconnects.
    let done = tokio::spawn(change(admin, body)).await.unwrap_or_else(|_| Err(failed()));
    done.map_err(|(status, text)| (status, text + "\n"))
}

async fn change(admin: Arc<Admin>, body: String) -> Result<String, Refusal> {
    let storage = admin.maintenance.clone().ok_or_else(|| (StatusCode::CONFLICT, NO_STORAGE.to_owned()))?;
    let usage = || (StatusCode::BAD_REQUEST, "expected CHANNEL on or CHANNEL off".to_owned());
    let (id, state) = body.trim().split_once(' ').ok_or_else(usage)?;
    let channel = id.parse().map_err(|_| usage())?;
    let (is_held, result) = match state {
        "on" => (true, "is on hold: retention deletes nothing from it"),
        "off" => (false, "is no longer on hold"),
        _ => return Err(usage()),
    };
    let applied = tokio::task::spawn_blocking(move || apply(&storage, Operation::Hold { channel, is_held }));
    applied.await.map_err(|_| failed())??;
    match record(&admin, LedgerAction::Hold { channel, is_held }).await {
        Ok(None) => Ok(format!("{channel} {result}\n")),
        Ok(Some(LedgerLag { reason, .. })) => {
            Ok(format!("{channel} {result}\nall nodes keep trying to record that. On this one, {reason}\n"))
        }
        Err(error) => Err((
            StatusCode::SERVICE_UNAVAILABLE,
            format!("{channel} {result}, but a restore would not know that ({error}); repeat the command"),
        )),
    }
}

fn apply(storage: &Maintenance, hold: Operation) -> Result<(), Refusal> {
    let until = Instant::now() + VERSION_WAIT;
    loop {
        match operate(storage, hold) {
            Err((StatusCode::CONFLICT, _)) if Instant::now() < until => {
                std::thread::sleep(VERSION_LOOK_EVERY);
            }
            outcome => return outcome,
        }
    }
}

async fn record(admin: &Admin, action: LedgerAction) -> anyhow::Result<Option<LedgerLag>> {
    let Some(store) = admin.backup.connect(&admin.claim).await? else { return Ok(None) };
    let written = async {
        store.queue_for_ledgers(action, admin.backup.epoch).await?;
        write_ledgers(&store, admin.backup.epoch).await
    };
    let written = written.await;
    store.close().await;
    Ok(written?)
}

fn failed() -> Refusal {
    (StatusCode::INTERNAL_SERVER_ERROR, "the request failed unexpectedly".to_owned())
}
