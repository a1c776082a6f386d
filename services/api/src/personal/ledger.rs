//! Moves erasures and legal holds from the queue in the database to the ledgers outside the cluster (decision 0147). Every
//! process tries, because a ledger may be a folder on one machine.

use std::error::Error;
use std::sync::PoisonError;

use futures_util::future::join_all;
use throng_database::{KnownLedger, LedgerEntry, Store};
use throng_media::Ledger;
use throng_runtime::unix_millis;
use throng_wire::Epoch;
use tokio::time::timeout;

use crate::app::App;
use crate::limits::{LEDGER_DELAY_MAX, LEDGER_TURN};
use crate::problem::Problem;

/// A ledger that lacks entries.
#[derive(Debug)]
pub struct LedgerLag {
    /// The time of the oldest one.
    since_ms: u64,
    /// A clause for the operator.
    pub reason: String,
}

/// Writes the queued entries to all ledgers. Only a failure of the latest backup's ledger is returned, because older backups may
/// have been deleted with theirs.
///
/// # Errors
/// The database fails.
pub async fn write_ledgers(store: &Store, epoch: Epoch) -> Result<Option<LedgerLag>, throng_database::Error> {
    let ledgers = store.ledgers(epoch).await?;
    let turns = Vec::from_iter(ledgers.iter().map(|ledger| take_turn(store, ledger)));
    join_all(turns).await.into_iter().next().unwrap_or(Ok(None))
}

/// Does the same as [`write_ledgers`], and keeps a lasting failure for the operations page.
pub(crate) async fn write(app: &App) -> Result<(), Problem> {
    let lag = write_ledgers(app.store().await?, app.host.epoch()).await?;
    let lag = lag.filter(|lag| lag.since_ms + (LEDGER_DELAY_MAX.as_millis() as u64) < unix_millis());
    *app.ledger_failure.lock().unwrap_or_else(PoisonError::into_inner) = lag.map(|lag| lag.reason);
    Ok(())
}

async fn take_turn(store: &Store, ledger: &KnownLedger) -> Result<Option<LedgerLag>, throng_database::Error> {
    let location = &ledger.location;
    let entries = store.ledger_queue(location).await?;
    let Some(oldest) = entries.first() else { return Ok(None) };
    let cause = match timeout(LEDGER_TURN, add(store, ledger, &entries)).await {
        Ok(Ok(())) => return Ok(None),
        Ok(Err(error)) => error.to_string(),
        Err(_) => "it does not answer in time".to_owned(),
    };
    Ok(Some(LedgerLag {
        since_ms: LedgerEntry::parse(oldest).map_or(0, |entry| entry.unix_ms),
        reason: format!(
            "a restore would miss erasures or legal holds, because {location} cannot be written ({cause}); correct that, or make a backup"
        ),
    }))
}

async fn add(
    store: &Store,
    known: &KnownLedger,
    entries: &[String],
) -> Result<(), Box<dyn Error + Send + Sync>> {
    let KnownLedger { location, private_key } = known;
    let ledger = Ledger::new(&location.parse()?)?;
    if !ledger.is_open().await? {
        return Err("it is missing".into());
    }
    for entry in entries {
        ledger.add(entry, private_key).await?;
        store.dequeue_for_ledger(location, entry).await?;
    }
    Ok(())
}
