//! The connections of a process to its database (docs/decisions/0086).
//!
//! Every statement runs in a transaction, so it works behind PgBouncer in any mode. The BEGIN also tests the connection:
//! one that is broken, or leads to a former primary, is replaced before the statement is sent.

pub(crate) mod driver;
mod executor;
pub(crate) mod postgres;

use std::io;
use std::ops::{Deref, DerefMut};
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use sqlx::SqlStr;
use sqlx::any::AnyArguments;
use sqlx::migrate::Migrator;
use throng_runtime::latency::{Stage, services};
use tokio::runtime::Handle;
use tokio::time::timeout;

use self::driver::{Driver, Output, Purpose, within};
use self::postgres::Postgres;
use crate::fair_semaphore::{FairSemaphore, Permit, current_client};
use crate::limits::{
    DATABASE_LOG_EVERY, DATABASE_WAIT_MAX, DATABASE_WAITERS_MAX, MIGRATION_TIME_MAX, STATEMENT_TIME_MAX,
};

/// PostgreSQL's error code `invalid_catalog_name`.
const NO_SUCH_DATABASE: &str = "3D000";

/// Where connections lead.
#[derive(Debug)]
pub(crate) enum Target {
    File { path: PathBuf, is_read_only: bool },
    Postgres(Postgres),
}

/// A pool of connections, which are opened when they are needed. `&Pool` runs single statements.
#[derive(Clone, Debug)]
pub(crate) struct Pool(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    target: Target,
    /// One for each connection that may be in use.
    permits: Arc<FairSemaphore>,
    idle: Mutex<Vec<Driver>>,
    /// The host of PostgreSQL to try first.
    host: AtomicUsize,
    errors: AtomicU64,
    logged: Mutex<Option<Instant>>,
}

/// A transaction. Dropping it undoes its changes.
#[derive(Debug)]
pub(crate) struct Transaction(Option<Connection>);

/// The connection of a transaction. `&mut Connection` runs statements.
#[derive(Debug)]
pub(crate) struct Connection {
    driver: Driver,
    pool: Pool,
    _permit: Arc<Permit>,
}

impl Pool {
    pub(crate) fn new(target: Target) -> Self {
        let connections = match &target {
            // SQLite has one writer at a time, and a statement takes less time than handing it to another thread.
            Target::File { .. } => 1,
            Target::Postgres(postgres) => postgres.connections,
        };
        Self(Arc::new(Shared {
            target,
            permits: FairSemaphore::new(connections, DATABASE_WAITERS_MAX),
            idle: Mutex::default(),
            host: AtomicUsize::new(0),
            errors: AtomicU64::new(0),
            logged: Mutex::default(),
        }))
    }

    /// Begins a transaction that writes.
    pub(crate) async fn begin(&self) -> Result<Transaction, sqlx::Error> {
        self.start(Purpose::Changes).await
    }

    /// Begins a transaction whose reads all see the same state.
    pub(crate) async fn snapshot(&self) -> Result<Transaction, sqlx::Error> {
        self.start(Purpose::Snapshot).await
    }

    pub(crate) async fn run(
        &self,
        sql: SqlStr,
        arguments: Option<AnyArguments>,
    ) -> Result<Output, sqlx::Error> {
        let mut transaction = self.start(Purpose::Statement).await?;
        let output = transaction.run(sql, arguments).await?;
        transaction.commit().await.map(|()| output)
    }

    pub(crate) async fn migrate(&self, steps: Migrator) -> Result<(), sqlx::Error> {
        // The transaction only finds a server that accepts writes. After a failure, the connection is closed.
        let mut connection = self.start(Purpose::Statement).await?.take();
        let migrated = within(MIGRATION_TIME_MAX, async {
            connection.driver.rollback().await?;
            connection.driver.migrate(steps).await
        });
        self.note(migrated.await).map(|()| connection.release())
    }

    /// Removes the earlier versions of rows from the write-ahead log of SQLite, unless a backup is reading them.
    pub(crate) async fn empty_journal(&self) -> Result<(), sqlx::Error> {
        if !matches!(self.0.target, Target::File { .. }) {
            return Ok(());
        }
        let checkpoint = SqlStr::from_static("COMMIT; PRAGMA wal_checkpoint(TRUNCATE); BEGIN");
        self.run(checkpoint, None).await.map(drop)
    }

    /// Whether the database is a file that does not exist. A statement would create it.
    pub(crate) fn lacks_file(&self) -> bool {
        matches!(&self.0.target, Target::File { path, .. } if matches!(path.try_exists(), Ok(false)))
    }

    /// Whether SQLite's file or its write-ahead log is missing. The last connection that closes removes the log.
    pub(crate) fn lacks_journal(&self) -> bool {
        let Target::File { path, .. } = &self.0.target else { return false };
        let journal = path.canonicalize().and_then(|mut path| {
            path.as_mut_os_string().push("-wal");
            path.metadata()
        });
        journal.is_err_and(|error| error.kind() == io::ErrorKind::NotFound)
    }

    /// Returns the number of statements and connection attempts that have failed.
    pub(crate) fn errors(&self) -> u64 {
        self.0.errors.load(Ordering::Relaxed)
    }

    /// Closes the idle connections, and refuses further statements.
    pub(crate) async fn close(&self) {
        self.0.permits.close();
        let idle = std::mem::take(&mut *self.idle());
        for driver in idle {
            driver.close().await;
        }
    }

    async fn start(&self, purpose: Purpose) -> Result<Transaction, sqlx::Error> {
        self.note(self.find_connection(purpose).await)
    }

    /// Fails with [`io::ErrorKind::NotFound`] if all hosts answer that they have no such database.
    async fn find_connection(&self, purpose: Purpose) -> Result<Transaction, sqlx::Error> {
        let permit = timeout(DATABASE_WAIT_MAX, self.0.permits.acquire(current_client())).await;
        let permit = permit.map_err(|_| sqlx::Error::PoolTimedOut)?.ok_or(sqlx::Error::PoolClosed)?;
        let permit = Arc::new(permit);
        let begin = async |driver| {
            let connection = Connection { driver, pool: self.clone(), _permit: Arc::clone(&permit) };
            let mut transaction = Transaction(Some(connection));
            match within(DATABASE_WAIT_MAX, transaction.driver.begin(purpose)).await {
                Ok(()) => Ok(transaction),
                Err(error) => {
                    drop(transaction.take());
                    Err(error)
                }
            }
        };
        let idle = self.idle().pop();
        if let Some(driver) = idle {
            match begin(driver).await {
                Ok(transaction) => return Ok(transaction),
                Err(_) => self.idle().clear(), // they lead to the same server
            }
        }
        let postgres = match &self.0.target {
            Target::Postgres(postgres) => postgres,
            Target::File { path, is_read_only } => {
                return begin(within(DATABASE_WAIT_MAX, Driver::open_file(path, *is_read_only)).await?).await;
            }
        };
        let first = self.0.host.load(Ordering::Relaxed);
        let count = postgres.host_count();
        let mut reasons = Vec::new();
        let mut is_missing = true;
        for host in (first..count).chain(0..first) {
            let begun = match within(DATABASE_WAIT_MAX, postgres.connect(host)).await {
                Ok(connection) => begin(Driver::Postgres(connection)).await,
                Err(error) => Err(error),
            };
            match begun {
                Ok(transaction) => {
                    self.0.host.store(host, Ordering::Relaxed);
                    return Ok(transaction);
                }
                Err(error) => {
                    let code = error.as_database_error().and_then(|error| error.code());
                    is_missing &= code.is_some_and(|code| code == NO_SUCH_DATABASE);
                    reasons.push(format!("{}: {}", postgres.host_name(host), reason(&error)));
                }
            }
        }
        let kind = if is_missing { io::ErrorKind::NotFound } else { io::ErrorKind::Other };
        Err(io::Error::new(kind, reasons.join("; ")).into())
    }

    /// Counts a failure, and logs it unless another one was logged a short time ago.
    fn note<T>(&self, result: Result<T, sqlx::Error>) -> Result<T, sqlx::Error> {
        result.inspect_err(|error| {
            let errors = self.0.errors.fetch_add(1, Ordering::Relaxed) + 1;
            let mut logged = self.0.logged.lock().unwrap_or_else(PoisonError::into_inner);
            if logged.is_none_or(|at| at.elapsed() >= DATABASE_LOG_EVERY) {
                *logged = Some(Instant::now());
                tracing::error!(error = reason(error), errors, "the database of accounts failed");
            }
        })
    }

    fn idle(&self) -> MutexGuard<'_, Vec<Driver>> {
        self.0.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Describes a failure to an operator.
pub(crate) fn reason(error: &sqlx::Error) -> String {
    match error {
        sqlx::Error::Io(error) => error.to_string(),
        sqlx::Error::Database(error) => error.message().to_owned(),
        sqlx::Error::Tls(error) => format!("{error} (see sslmode in docs/operate/accounts.md)"),
        sqlx::Error::PoolTimedOut => format!("all connections were in use for {DATABASE_WAIT_MAX:?}"),
        error => error.to_string(),
    }
}

impl Transaction {
    pub(crate) async fn commit(mut self) -> Result<(), sqlx::Error> {
        let began = Instant::now();
        self.run(SqlStr::from_static("COMMIT"), None).await?;
        services::record(Stage::Sql, began, false);
        self.take().release();
        Ok(())
    }

    pub(crate) async fn rollback(self) -> Result<(), sqlx::Error> {
        self.take().rollback().await
    }

    fn take(mut self) -> Connection {
        self.0.take().expect("only `take` and `drop` remove it")
    }
}

impl Drop for Transaction {
    fn drop(&mut self) {
        // Closing the connection would undo the changes as well, but then every client that hangs up would cost one.
        if let (Some(connection), Ok(runtime)) = (self.0.take(), Handle::try_current()) {
            runtime.spawn(connection.rollback());
        }
    }
}

impl Deref for Transaction {
    type Target = Connection;

    fn deref(&self) -> &Connection {
        self.0.as_ref().expect("only `take` and `drop` remove it")
    }
}

impl DerefMut for Transaction {
    fn deref_mut(&mut self) -> &mut Connection {
        self.0.as_mut().expect("only `take` and `drop` remove it")
    }
}

impl Connection {
    pub(crate) fn is_postgres(&self) -> bool {
        matches!(self.driver, Driver::Postgres(_))
    }

    pub(crate) async fn run(
        &mut self,
        sql: SqlStr,
        arguments: Option<AnyArguments>,
    ) -> Result<Output, sqlx::Error> {
        self.pool.note(within(STATEMENT_TIME_MAX, self.driver.run(sql, arguments)).await)
    }

    /// Ends the transaction. If that fails, the connection is closed.
    async fn rollback(mut self) -> Result<(), sqlx::Error> {
        within(DATABASE_WAIT_MAX, self.driver.rollback()).await.map(|()| self.release())
    }

    /// Returns a connection without a transaction to its pool.
    fn release(self) {
        self.pool.idle().push(self.driver);
    }
}
