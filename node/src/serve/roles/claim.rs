//! Keeps a process from starting with the wrong database of accounts.

use std::sync::Arc;
use std::time::Duration;

use throng_database::{Claim, Database, Right, Unfit};
use throng_observability::Sources;
use throng_observability::status::cluster_view;
use throng_ops::health::Component;
use throng_wire::History;
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use crate::error::Failure;
use crate::serve::start::join::joins;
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
    let (claim, database) = load(config, history)?;
    if let Some(database) = database {
        if config.adopts_database {
            tracing::warn!(
                "--adopt-database accepts any database of accounts; leave it out at the next start"
            );
        }
        if let Ok(Err(unfit)) = timeout(CHECK_TIME_MAX, claim.settle(&database)).await
            && stops_start(config, &unfit)
        {
            return Err(Failure::Config(unfit.into_sentence()));
        }
    }
    Ok(Arc::new(claim))
}

/// Finds what [`settle`] would refuse, and changes nothing. It also refuses a damaged SQLite file, which does not recover
/// as a server that is down may.
///
/// # Errors
/// [`Failure`] with the reason.
pub(super) async fn inspect(config: &Config, history: History) -> Result<(), Failure> {
    let (claim, Some(database)) = load(config, history)? else { return Ok(()) };
    let Ok(Err(unfit)) = timeout(CHECK_TIME_MAX, claim.inspect(&database)).await else { return Ok(()) };
    match &database {
        Database::File(file) if matches!(unfit, Unfit::Down(_)) || stops_start(config, &unfit) => {
            Err(Failure::Runtime(format!("cannot use {}: {}", file.display(), unfit.into_sentence())))
        }
        _ if stops_start(config, &unfit) => Err(Failure::Runtime(unfit.into_sentence())),
        _ => Ok(()),
    }
}

/// Returns the claim of this process, and the database if the process uses one.
fn load(config: &Config, history: History) -> Result<(Claim, Option<Database>), Failure> {
    let accounts = &config.accounts;
    let file = config.data_dir.join(Claim::FILE);
    // If every process could take an empty database, a mistyped URL would give the cluster a second one.
    let is_first = !joins(config) && config.peers.keys().all(|node| *node >= config.node);
    let right = match (config.adopts_database, is_first) {
        (true, _) => Right::Adopt,
        (false, true) => Right::Found,
        (false, false) => Right::None,
    };
    let claim = Claim::load(history, &config.data_dir, right)
        .map_err(|error| Failure::runtime(format!("cannot read {}", file.display()), error))?;
    let is_used = config.gateway || accounts.postgres.is_some() || accounts.file.is_some();
    match (accounts.enabled && is_used).then(|| super::http::database(config)) {
        Some(Database::None(_)) if claim.expects_database() => Err(Failure::Config(format!(
            "this node had a database of accounts, but its settings name none: set accounts.database or accounts.file, \
             or remove {} to run without accounts",
            file.display()
        ))),
        database => Ok((claim, database)),
    }
}

fn stops_start(config: &Config, unfit: &Unfit) -> bool {
    match unfit {
        Unfit::Wrong(_) => true,
        Unfit::Unclaimed(_) => joins(config), // a founding node may start long before the first one
        Unfit::Down(_) => false,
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
