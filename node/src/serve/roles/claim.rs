//! Keeps a process from starting with the wrong database of accounts.

use std::sync::Arc;
use std::time::Duration;

use throng_database::{Claim, Database, Right, Unfit};
use throng_observability::Sources;
use throng_observability::status::cluster_view;
use throng_ops::health::Component;
use throng_wire::History;
use tokio::task::spawn_blocking;

use crate::error::Failure;
use crate::serve::start::join::JOIN_FILE;
use crate::settings::config::Config;

/// How long the database may delay the start. It includes the wait for the first node of a new cluster.
const CHECK_TIME_MAX: Duration = Duration::from_secs(4);

/// Pause between two comparisons of the founding, until one succeeds.
const FOUNDING_PAUSE: Duration = Duration::from_secs(5);

const REFOUNDED: &str = "the database of accounts is older than all chats, so the nodes have started with empty data directories; \
     mount them or restore a backup, or start one node once with --adopt-database to go on without the old chats";

/// Checks the database. If it does not answer, the process starts, and the HTTP service checks it before the first use.
///
/// # Errors
/// [`Failure::Config`] if it is the wrong one, [`Failure::Runtime`] if the data directory cannot be read.
pub(crate) async fn settle(config: &Config, history: History) -> Result<Arc<Claim>, Failure> {
    let accounts = &config.accounts;
    let file = config.data_dir.join(Claim::FILE);
    let has_joined = !config.join.is_empty() || config.data_dir.join(JOIN_FILE).exists();
    // If every process could take an empty database, a mistyped URL would give the cluster a second one.
    let is_first = !has_joined && config.peers.keys().all(|node| *node >= config.node);
    let right = match (config.adopts_database, is_first) {
        (true, _) => Right::Adopt,
        (false, true) => Right::Found,
        (false, false) => Right::None,
    };
    let claim = Claim::load(history, &config.data_dir, right);
    let claim =
        Arc::new(claim.map_err(|error| Failure::runtime(format!("cannot read {}", file.display()), error))?);
    let is_used = config.gateway || accounts.postgres.is_some() || accounts.file.is_some();
    if !accounts.enabled || !is_used {
        return Ok(claim);
    }
    if right == Right::Adopt {
        tracing::warn!("--adopt-database accepts any database of accounts; leave it out at the next start");
    }
    match super::http::database(config) {
        Database::None(_) if claim.expects_database() => Err(Failure::Config(format!(
            "this node had a database of accounts, but its settings name none: set accounts.database or accounts.file, \
             or remove {} to run without accounts",
            file.display()
        ))),
        database => match tokio::time::timeout(CHECK_TIME_MAX, claim.settle(&database)).await {
            Ok(Err(Unfit::Wrong(sentence))) => Err(Failure::Config(sentence)),
            // A founding node may start long before the first one.
            Ok(Err(Unfit::Unclaimed(sentence))) if has_joined => Err(Failure::Config(sentence)),
            _ => Ok(claim),
        },
    }
}

/// Reports it if the database has outlasted the data of all nodes. The nodes cannot tell that from their first start.
pub(crate) fn watch_founding(config: &Config, sources: Arc<Sources>) {
    let accounts = &config.accounts;
    let is_separate = accounts.enabled && (accounts.postgres.is_some() || accounts.file.is_some());
    let Some(router) = sources.router.clone().filter(|_| is_separate) else { return };
    let database = super::http::database(config);
    let replaces = config.adopts_database;
    tokio::spawn(async move {
        loop {
            tokio::time::sleep(FOUNDING_PAUSE).await;
            let router = router.clone();
            if let Ok(Some(founded_ms)) = spawn_blocking(move || cluster_view(&router)?.founded_ms).await
                && let Ok(is_same) = sources.claim.is_same_founding(&database, founded_ms, replaces).await
            {
                sources.note_health(Component::Data, (!is_same).then(|| REFOUNDED.to_owned()));
                if is_same {
                    return;
                }
            }
        }
    });
}
