//! Runs erasures and the rules of retention. Their progress is in the database, and any process takes a turn under a lease.
//! Each step can be repeated, so a turn may be cut off anywhere.

use std::sync::Arc;

use futures_util::future::join_all;
use tokio::time::{sleep, timeout};

use crate::admin::retention;
use crate::app::App;
use crate::limits::{ERASURES_IN_FLIGHT, JOB_POLL, JOB_REPEAT};
use crate::personal::erasure;
use crate::problem::Problem;

/// Works until the task is aborted.
pub(crate) async fn run(app: &Arc<App>) {
    if !app.has_database() {
        return;
    }
    let erase = || async {
        let store = app.store().await?;
        let mut turns = Vec::new();
        while turns.len() < ERASURES_IN_FLIGHT
            && let Some(job) = store.lease_erasure(app.host.epoch()).await?
        {
            turns.push(erasure::take_turn(app, job));
        }
        Ok(!join_all(turns).await.is_empty())
    };
    let prune = async {
        loop {
            sleep(JOB_REPEAT).await;
            let Ok(store) = app.store().await else { continue };
            let _ = store.delete_old_records(app.host.epoch()).await; // the pool logs failures
        }
    };
    let follow = || async { app.sign_up().await.map(|_| false) };
    tokio::join!(repeat(app, erase), repeat(app, || retention::take_turn(app)), repeat(app, follow), prune);
}

/// Takes turns, and pauses whenever there was nothing to do.
async fn repeat<F: Future<Output = Result<bool, Problem>>>(app: &App, turn: impl Fn() -> F) {
    loop {
        let news = app.new_job.notified();
        if !turn().await.unwrap_or(false) {
            let _ = timeout(JOB_POLL, news).await;
        }
    }
}
