//! The row that says which cluster a database belongs to.

use sqlx::Row;
use throng_wire::{Epoch, History};

use crate::pool::{Connection, reason};
use crate::{Database, Store, decoding, number};

/// Finds the probes that each process sends every second. The sessions of a dead machine stay, but are silent.
const RECENT_SESSION: &str = "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid() \
     AND (usename = current_user OR application_name = current_setting('application_name')) \
     AND state_change > now() - interval '3 seconds' LIMIT 1";

/// The identity of a database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    /// The cluster whose accounts it has.
    pub history: History,
    /// A random id, which tells two databases of one cluster apart.
    pub id: String,
}

impl Owner {
    /// Creates the identity of a new database.
    ///
    /// # Errors
    /// The system returns no random bytes.
    pub fn new(history: History) -> std::io::Result<Self> {
        Ok(Self { history, id: format!("{:016x}", crate::random()?) })
    }

    /// Returns the owner of a database, if it has one, without changing anything.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn of(database: &Database) -> std::io::Result<Option<Self>> {
        let Some(store) = Store::new(database) else { return Ok(None) };
        let owner = store.owner().await;
        store.close().await;
        owner.map_err(|error| std::io::Error::other(reason(&error)))
    }

    /// Returns whether another process uses a database. It changes nothing.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn is_running(database: &Database) -> std::io::Result<bool> {
        let Some(store) = Store::new(database) else { return Ok(false) };
        let answer = match database {
            // Our connection also removes the log that a crash has left.
            Database::File(_) => return Self::of(database).await.map(|_| !store.0.lacks_journal()),
            _ => sqlx::query(RECENT_SESSION).fetch_optional(&store.0).await,
        };
        store.close().await;
        answer.map(|row| row.is_some()).map_err(|error| std::io::Error::other(reason(&error)))
    }

    /// Returns `None` if the database has no owner, or no tables.
    pub(crate) async fn read(connection: &mut Connection) -> Result<Option<Self>, sqlx::Error> {
        let table = sqlx::query(match connection.is_postgres() {
            true => "SELECT 1 WHERE to_regclass('ownership') IS NOT NULL",
            false => "SELECT 1 FROM sqlite_schema WHERE name = 'ownership'",
        });
        if table.fetch_optional(&mut *connection).await?.is_none() {
            return Ok(None);
        }
        let row = sqlx::query("SELECT cluster, id, epoch FROM ownership").fetch_optional(connection).await?;
        row.map(|row| {
            let cluster = row.try_get::<String, _>(0)?.parse().map_err(|e| decoding(0, e))?;
            Ok(Self { history: History { cluster, epoch: Epoch(number(&row, 2)?) }, id: row.try_get(1)? })
        })
        .transpose()
    }

    /// Gives a database without an owner this identity. If it has one, `takes_over` changes its cluster and keeps its
    /// id, so processes that do this at the same time agree on the id.
    pub(crate) async fn write(
        &self,
        connection: &mut Connection,
        takes_over: bool,
    ) -> Result<(), sqlx::Error> {
        let written = sqlx::query(match takes_over {
            true => {
                "INSERT INTO ownership (place, cluster, id, epoch) VALUES (1, $1, $2, $3) \
                     ON CONFLICT (place) DO UPDATE SET cluster = $1, epoch = $3"
            }
            false => {
                "INSERT INTO ownership (place, cluster, id, epoch) VALUES (1, $1, $2, $3) ON CONFLICT (place) DO NOTHING"
            }
        });
        let History { cluster, epoch } = self.history;
        written
            .bind(cluster.to_string())
            .bind(self.id.as_str())
            .bind(epoch.0 as i64)
            .execute(connection)
            .await
            .map(drop)
    }
}

impl Store {
    /// Stores when a cluster was founded, unless that is known, and returns the stored time.
    pub(crate) async fn founding(
        &self,
        history: History,
        unix_ms: u64,
        replaces: bool,
    ) -> Result<u64, sqlx::Error> {
        let name = format!("founding of {history}");
        let set = "INSERT INTO server_settings (name, value) VALUES ($1, $2) \
                   ON CONFLICT (name) DO UPDATE SET value = $2 WHERE $3 = 1";
        sqlx::query(set)
            .bind(name.as_str())
            .bind(unix_ms as i64)
            .bind(i64::from(replaces))
            .execute(&self.0)
            .await?;
        let get = sqlx::query("SELECT value FROM server_settings WHERE name = $1").bind(name.as_str());
        number(&get.fetch_one(&self.0).await?, 0)
    }

    /// Returns the owner without creating a file or a table.
    pub(crate) async fn owner(&self) -> Result<Option<Owner>, sqlx::Error> {
        if self.0.lacks_file() {
            return Ok(None);
        }
        let mut reads = self.0.snapshot().await?;
        let owner = Owner::read(&mut reads).await?;
        reads.commit().await.map(|()| owner)
    }
}
