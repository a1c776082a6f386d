//! The ledgers of a cluster, and the entries that have not reached them yet (decision 0147).

use std::fmt;

use sqlx::Row;
use sqlx::any::{Any, AnyArguments};
use sqlx::query::Query;
use throng_runtime::unix_millis;
use throng_wire::{ChannelId, Epoch, Tenant, UserId};

use super::parameters::sql;
use crate::limits::LEDGER_PAGE;
use crate::{Store, now};

/// Something that a restore of an earlier backup must repeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LedgerAction {
    /// `is_own` if the person has asked for it.
    Erase { of: (Tenant, UserId), is_own: bool },
    /// A legal hold begins or ends.
    Hold { channel: ChannelId, is_held: bool },
}

/// An action with its time. As a text, it is the name of an object, such as `1767225600000-EPOCH-held-CHANNEL`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LedgerEntry {
    pub unix_ms: u64,
    /// That of the cluster in which it has happened.
    pub epoch: Epoch,
    pub action: LedgerAction,
}

impl LedgerEntry {
    /// Reads the text of an entry.
    pub fn parse(text: &str) -> Option<Self> {
        let (time, rest) = text.split_once('-')?;
        let (epoch, action) = rest.split_once('-')?;
        let action = match action.split('-').collect::<Vec<_>>()[..] {
            [kind @ ("erased" | "left"), tenant, user] => LedgerAction::Erase {
                of: (Tenant(tenant.parse().ok()?), user.parse().ok()?),
                is_own: kind == "left",
            },
            [kind @ ("held" | "released"), channel] => {
                LedgerAction::Hold { channel: channel.parse().ok()?, is_held: kind == "held" }
            }
            _ => return None,
        };
        Some(Self { unix_ms: time.parse().ok()?, epoch: Epoch(epoch.parse().ok()?), action })
    }
}

impl fmt::Display for LedgerEntry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}-", self.unix_ms, self.epoch.0)?;
        match self.action {
            LedgerAction::Erase { of: (Tenant(tenant), user), is_own } => {
                write!(f, "{}-{tenant}-{user}", if is_own { "left" } else { "erased" })
            }
            LedgerAction::Hold { channel, is_held } => {
                write!(f, "{}-{channel}", if is_held { "held" } else { "released" })
            }
        }
    }
}

/// A ledger to which a cluster writes.
#[derive(Clone)]
pub struct KnownLedger {
    pub location: String,
    pub private_key: String,
}

impl Store {
    /// Returns the ledgers, beginning with that of the latest backup.
    pub async fn ledgers(&self, epoch: Epoch) -> Result<Vec<KnownLedger>, sqlx::Error> {
        let rows = "SELECT location, private_key FROM ledgers WHERE epoch = $1 ORDER BY used_ms DESC";
        let rows = sql!(rows, epoch).fetch_all(&self.0).await?;
        rows.iter()
            .map(|row| Ok(KnownLedger { location: row.try_get(0)?, private_key: row.try_get(1)? }))
            .collect()
    }

    /// Lets a restored cluster write to the ledgers in its backup. Until then, its entries for them wait in the queue.
    pub async fn inherit_ledgers(&self, epoch: Epoch) -> Result<(), sqlx::Error> {
        sql!("UPDATE ledgers SET epoch = $1", epoch).execute(&self.0).await.map(drop)
    }

    /// Notes that a backup names this ledger, which gets all entries from now on.
    pub async fn use_ledger(&self, ledger: &KnownLedger, epoch: Epoch) -> Result<(), sqlx::Error> {
        let used = "INSERT INTO ledgers (location, private_key, epoch, used_ms) VALUES ($1, $2, $3, $4) \
                    ON CONFLICT (location) DO UPDATE SET used_ms = $4";
        sql!(used, ledger.location, ledger.private_key, epoch, now()).execute(&self.0).await?;
        let orphans = "DELETE FROM ledger_queue WHERE location NOT IN (SELECT location FROM ledgers)";
        sql!(orphans).execute(&self.0).await.map(drop)
    }

    /// Queues no more entries for a ledger.
    pub async fn forget_ledger(&self, location: &str) -> Result<(), sqlx::Error> {
        sql!("DELETE FROM ledgers WHERE location = $1", location).execute(&self.0).await.map(drop)
    }

    /// Queues an entry for all ledgers.
    pub async fn queue_for_ledgers(&self, action: LedgerAction, epoch: Epoch) -> Result<(), sqlx::Error> {
        queue(action, epoch).execute(&self.0).await.map(drop)
    }

    /// Returns the oldest entries that a ledger lacks.
    pub async fn ledger_queue(&self, location: &str) -> Result<Vec<String>, sqlx::Error> {
        let rows = "SELECT entry FROM ledger_queue WHERE location = $1 ORDER BY entry LIMIT $2";
        sql!(rows, location, LEDGER_PAGE).fetch_all(&self.0).await?.iter().map(|row| row.try_get(0)).collect()
    }

    /// Notes that a ledger has an entry.
    pub async fn dequeue_for_ledger(&self, location: &str, entry: &str) -> Result<(), sqlx::Error> {
        let delete = "DELETE FROM ledger_queue WHERE location = $1 AND entry = $2";
        sql!(delete, location, entry).execute(&self.0).await.map(drop)
    }
}

/// The statement of [`Store::queue_for_ledgers`].
pub(super) fn queue(action: LedgerAction, epoch: Epoch) -> Query<'static, Any, AnyArguments> {
    let entry = LedgerEntry { unix_ms: unix_millis(), epoch, action }.to_string();
    // Without a WHERE, SQLite would take the ON for that of a join.
    let insert = "INSERT INTO ledger_queue (location, entry) SELECT location, $1 FROM ledgers WHERE true \
                  ON CONFLICT DO NOTHING";
    sql!(insert, entry)
}
