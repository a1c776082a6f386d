//! Keeps a node without data from founding a cluster that exists already, while its other nodes are out of reach.

use std::time::{Duration, Instant};

use throng_database::Claim;
use throng_runtime::tls::PeerTls;
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use crate::error::Failure;
use crate::serve::start::former::{self, FOUNDING_EPOCH};
use crate::serve::start::join::{Enrolled, is_alone, joins};
use crate::settings::config::Config;
use crate::staging::UNFINISHED;

/// Pause between two searches, and between two warnings that the node waits.
const AGAIN: Duration = Duration::from_secs(1);
const REPORT_EVERY: Duration = Duration::from_secs(30);

/// How long one question to the database may take.
const ANSWER_MAX: Duration = Duration::from_secs(4);

const OWNED: &str = "the data directory is empty, but the database of accounts shows that this cluster exists; waiting for its \
     other nodes. If there are none, mount the data disk or restore a backup, or start once with --adopt-database to go on \
     without the old chats";
const UNKNOWN: &str = "the data directory is empty, and the database of accounts does not answer; waiting for it or for \
     another node, to learn whether this cluster exists";

/// Waits for the cluster of a node without data, as long as the database of accounts shows that there is one. Returns the
/// node's place in it.
///
/// # Errors
/// Those of [`former::find`].
pub(crate) async fn await_cluster(
    config: &Config,
    tls: Option<PeerTls>,
) -> Result<Option<Enrolled>, Failure> {
    let mut reported: Option<Instant> = None;
    while let Some(reason) = reason_to_wait(config, tls.as_ref()).await {
        let config = config.clone();
        let tls = tls.clone();
        let found = spawn_blocking(move || former::find(&config, tls.as_ref()))
            .await
            .expect("searching does not panic")?;
        if found.is_some() {
            return Ok(found);
        }
        if reported.is_none_or(|at| at.elapsed() >= REPORT_EVERY) {
            tracing::warn!("{reason}");
            reported = Some(Instant::now());
        }
        sleep(AGAIN).await;
    }
    Ok(None)
}

/// A single node founds a cluster by itself. Several founders need each other, but cannot know the epoch of a restore.
async fn reason_to_wait(config: &Config, tls: Option<&PeerTls>) -> Option<&'static str> {
    let cluster = config.cluster.or(tls.map(|tls| tls.name().cluster))?;
    let accounts = &config.accounts;
    let is_shared = accounts.enabled
        && (accounts.postgres.is_some() || accounts.file.as_ref().is_some_and(|file| file.exists()));
    let would_found = config.router && !joins(config) && !config.data_dir.join("FORMAT").exists();
    if !would_found || !is_shared || config.adopts_database || config.peer_listen.port() == 0 {
        return None;
    }
    match timeout(ANSWER_MAX, Claim::cluster_of(&super::http::database(config))).await {
        Ok(Ok(owner)) => {
            let owner = owner.filter(|owner| owner.cluster.0 == cluster)?;
            (is_alone(config) || owner.epoch != FOUNDING_EPOCH).then_some(OWNED)
        }
        // A peer certificate suggests other nodes.
        Ok(Err(_)) | Err(_) => (is_alone(config) && tls.is_some()).then_some(UNKNOWN),
    }
}

/// Ends when a node that waits for a restore finds its cluster restored and working.
pub(crate) async fn restored_already(config: &Config, tls: Option<PeerTls>) {
    let has_begun = || [UNFINISHED, "FORMAT"].iter().any(|name| config.data_dir.join(name).exists());
    loop {
        sleep(AGAIN).await;
        let config = config.clone();
        let tls = tls.clone();
        let is_restored = spawn_blocking(move || former::is_restored_already(&config, tls.as_ref()));
        if is_restored.await.expect("asking does not panic") && !has_begun() {
            return;
        }
    }
}
