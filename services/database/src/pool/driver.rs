//! One connection to SQLite or PostgreSQL, and all that differs between the two.

use std::io;
use std::path::Path;
use std::time::Duration;

use futures_util::TryStreamExt;
use sqlx::any::{AnyArguments, AnyQueryResult, AnyRow};
use sqlx::migrate::Migrator;
use sqlx::postgres::PgConnection;
use sqlx::sqlite::{SqliteConnectOptions, SqliteConnection, SqliteJournalMode};
use sqlx::{ConnectOptions, Connection, Either, Executor, Row, SqlStr};
use tokio::time::{sleep, timeout};

use crate::limits::{SQLITE_LOCK_PAUSE, SQLITE_LOCK_WAIT_MAX};

/// The rows of a statement, and the number of rows that it has changed.
pub(crate) type Output = Vec<Either<AnyQueryResult, AnyRow>>;

/// The purpose of a transaction.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Purpose {
    /// A single statement.
    Statement,
    /// Several statements, some of which write.
    Changes,
    /// Several reads that see the same state.
    Snapshot,
}

#[derive(Debug)]
pub(crate) enum Driver {
    Sqlite(SqliteConnection),
    Postgres(PgConnection),
}

impl Driver {
    /// Opens an SQLite database. If it is opened for writing, it is created if necessary.
    pub(crate) async fn open_file(path: &Path, is_read_only: bool) -> Result<Self, sqlx::Error> {
        let options = SqliteConnectOptions::new().filename(path).busy_timeout(SQLITE_LOCK_WAIT_MAX);
        let options = match is_read_only {
            true => options.read_only(true),
            // In this mode, other processes can read while one writes.
            false => options
                .create_if_missing(true)
                .journal_mode(SqliteJournalMode::Wal)
                .pragma("secure_delete", "on"),
        };
        loop {
            match options.connect().await {
                // SQLite does not wait for its lock if two processes set the mode of a new file at the same time.
                Err(sqlx::Error::Database(error)) if error.code().as_deref() == Some("5") => {
                    sleep(SQLITE_LOCK_PAUSE).await; // the caller limits the time
                }
                opened => return opened.map(Self::Sqlite),
            }
        }
    }

    /// Begins a transaction.
    ///
    /// # Errors
    /// The connection is broken, or leads to a server that does not accept writes, as after a switchover.
    pub(crate) async fn begin(&mut self, purpose: Purpose) -> Result<(), sqlx::Error> {
        let begin = match (&self, purpose) {
            // A transaction that has read cannot wait for the lock of another process when it wants to write.
            (Self::Sqlite(_), Purpose::Changes) => "BEGIN IMMEDIATE",
            (Self::Sqlite(_), _) => "BEGIN",
            // A backend that waits for a lock does not notice that we have given up, and would stay forever.
            (Self::Postgres(_), Purpose::Snapshot) => {
                // A policy must make a backup fail instead of hiding rows from it.
                "BEGIN ISOLATION LEVEL REPEATABLE READ; SET LOCAL lock_timeout = '8s'; SET LOCAL row_security = off; \
                 SHOW transaction_read_only"
            }
            (Self::Postgres(_), _) => "BEGIN; SET LOCAL lock_timeout = '8s'; SHOW transaction_read_only",
        };
        let output = self.run(SqlStr::from_static(begin), None).await?;
        match output.into_iter().find_map(Either::right).map(|row| row.try_get::<String, _>(0)).transpose()? {
            Some(is_read_only) if is_read_only != "off" => {
                Err(io::Error::other("the server does not accept writes").into())
            }
            _ => Ok(()),
        }
    }

    /// Ends a transaction without its changes. It is not an error if it has already ended.
    pub(crate) async fn rollback(&mut self) -> Result<(), sqlx::Error> {
        match self.run(SqlStr::from_static("ROLLBACK"), None).await {
            // SQLite ends a transaction by itself if the disk is full.
            Err(sqlx::Error::Database(_)) if matches!(self, Self::Sqlite(_)) => Ok(()),
            ended => ended.map(drop),
        }
    }

    /// Runs a statement. Without `arguments`, the text may have several.
    pub(crate) async fn run(
        &mut self,
        sql: SqlStr,
        arguments: Option<AnyArguments>,
    ) -> Result<Output, sqlx::Error> {
        match self {
            Self::Sqlite(connection) => {
                let arguments = arguments.map(AnyArguments::convert_into).transpose();
                let steps = connection.fetch_many((sql, arguments.map_err(sqlx::Error::Encode)?));
                steps.try_collect::<Vec<_>>().await?.into_iter().map(convert).collect()
            }
            Self::Postgres(connection) => {
                let arguments = arguments.map(AnyArguments::convert_into).transpose();
                let steps = connection.fetch_many((sql, arguments.map_err(sqlx::Error::Encode)?));
                steps.try_collect::<Vec<_>>().await?.into_iter().map(convert).collect()
            }
        }
    }

    /// Applies the missing steps in one transaction, which keeps other processes from doing so at the same time.
    pub(crate) async fn migrate(&mut self, mut steps: Migrator) -> Result<(), sqlx::Error> {
        // Steps of a newer program are harmless (docs/operate/accounts.md). The migrator's own lock would outlast the transaction,
        // which PgBouncer does not allow.
        steps.set_ignore_missing(true).set_locking(false);
        match self {
            Self::Sqlite(connection) => {
                let mut changes = connection.begin_with("BEGIN IMMEDIATE").await?;
                steps.run_direct(None, &mut *changes, false).await?;
                changes.commit().await
            }
            Self::Postgres(connection) => {
                let mut changes = connection.begin().await?;
                changes.execute("SELECT pg_advisory_xact_lock(hashtext('throng accounts'))").await?;
                steps.run_direct(None, &mut *changes, false).await?;
                changes.commit().await
            }
        }
    }

    pub(crate) async fn close(self) {
        // The connection ends in any case.
        let _ = match self {
            Self::Sqlite(connection) => connection.close().await,
            Self::Postgres(connection) => connection.close().await,
        };
    }
}

fn convert<D: Into<AnyQueryResult>, R>(
    step: Either<D, R>,
) -> Result<Either<AnyQueryResult, AnyRow>, sqlx::Error>
where
    AnyRow: for<'a> TryFrom<&'a R, Error = sqlx::Error>,
{
    step.either(|done| Ok(Either::Left(done.into())), |row| AnyRow::try_from(&row).map(Either::Right))
}

/// Limits the time of a step. A server that has vanished would otherwise hold it until TCP gives up, after 15 minutes.
pub(crate) async fn within<T>(
    limit: Duration,
    step: impl Future<Output = Result<T, sqlx::Error>>,
) -> Result<T, sqlx::Error> {
    let late = || io::Error::new(io::ErrorKind::TimedOut, format!("no answer within {limit:?}"));
    timeout(limit, step).await.unwrap_or_else(|_| Err(late().into()))
}
