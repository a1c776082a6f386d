//! The database of the HTTP service: accounts, logins, bots, webhooks and the records of administration. The same statements
//! run on SQLite and PostgreSQL: both accept `$1`, and the tables have only texts and whole numbers.
//!
//! | File | Question it answers |
//! |---|---|
//! | `tables/` | which statements read and change each table |
//! | `pool/`, `fair_semaphore.rs` | how connections are kept, and whose request gets one next |
//! | `monitor.rs` | whether the database works |
//! | `claim.rs`, `owner.rs` | whether it is the database of this cluster |
//! | `transfer.rs` | how all rows are copied, for backups and for a move to PostgreSQL |
//! | `lookup.rs` | how commands find accounts by name |

mod claim;
pub mod fair_semaphore;
pub mod limits;
mod lookup;
mod monitor;
mod owner;
mod pool;
mod tables;
pub mod transfer;

use std::io;
use std::path::PathBuf;
use std::str::FromStr;

use ring::rand::SystemRandom;
pub use sqlx::Error;
use sqlx::any::AnyRow;
use sqlx::migrate::{Migration, MigrationType, Migrator};
use sqlx::{Row, SqlSafeStr};
use throng_runtime::unix_millis;
use throng_wire::ids::ParseIdError;
use throng_wire::{Tenant, UserId};

pub use self::claim::{Claim, Right, Unfit};
pub use self::lookup::AccountLookup;
pub use self::monitor::{Health, Monitor};
pub use self::owner::Owner;
pub use self::pool::postgres::{InvalidUrl, Postgres};
use self::pool::{Pool, Target};
pub use self::tables::*;

/// The tenant of all accounts. The users of other tenants have tokens from the operator.
pub const ACCOUNTS_TENANT: Tenant = Tenant(0);

/// The sender of the server's notices to accounts. It has a profile but no row, and no subject is known to have this hash.
pub const NOTIFIER: UserId = UserId(*b"throng notifier.");

/// Where accounts are stored.
#[derive(Clone, Debug)]
pub enum Database {
    /// An SQLite database in this file, which is created if necessary. Processes on one machine can share it.
    File(PathBuf),
    /// A PostgreSQL database, which all nodes of a cluster share.
    Postgres(Postgres),
    /// There is no database that all nodes of the cluster share. Requests for accounts are answered UNAVAILABLE with
    /// this sentence.
    None(&'static str),
}

/// A pool of connections to the database.
#[derive(Clone, Debug)]
pub struct Store(Pool);

impl Store {
    /// Returns a store that connects when it is used; `None` without a database.
    pub fn new(database: &Database) -> Option<Self> {
        let target = match database {
            Database::File(path) => Target::File { path: path.clone(), is_read_only: false },
            Database::Postgres(postgres) => Target::Postgres(postgres.clone()),
            Database::None(_) => return None,
        };
        Some(Self(Pool::new(target)))
    }

    /// Opens a database without creating or changing anything. Returns `None` if no database is configured, or if its
    /// file is missing or has no tables.
    pub(crate) async fn read(database: &Database) -> Result<Option<Self>, Error> {
        let Database::File(path) = database else { return Ok(Self::new(database)) };
        if !path.exists() {
            return Ok(None);
        }
        let store = Self(Pool::new(Target::File { path: path.clone(), is_read_only: true }));
        let table = sqlx::query("SELECT name FROM sqlite_schema WHERE name = 'accounts'");
        Ok(table.fetch_optional(&store.0).await?.map(|_| store))
    }

    /// Creates the tables, or applies the steps that they lack.
    pub(crate) async fn migrate(&self) -> Result<(), Error> {
        self.0.migrate(migrator()).await
    }

    /// Closes all connections.
    pub async fn close(&self) {
        self.0.close().await;
    }
}

/// Returns the steps that create the tables. A released step never changes; add another one instead. During a rolling
/// upgrade, the previous release runs on the new tables, so a step must not break its statements.
fn migrator() -> Migrator {
    let steps = [
        ("accounts", include_str!("../migrations/1-accounts.sql")),
        ("contacts", include_str!("../migrations/2-contacts.sql")),
        ("preferences", include_str!("../migrations/3-preferences.sql")),
        ("ownership", include_str!("../migrations/4-ownership.sql")),
        ("finding", include_str!("../migrations/5-finding.sql")),
        ("integrations", include_str!("../migrations/6-integrations.sql")),
        ("administration", include_str!("../migrations/7-administration.sql")),
        ("certificates", include_str!("../migrations/8-certificates.sql")),
        ("empty erasures", include_str!("../migrations/9-empty-erasures.sql")),
        ("ledger", include_str!("../migrations/10-ledger.sql")),
        ("addresses", include_str!("../migrations/11-addresses.sql")),
        ("mail", include_str!("../migrations/12-mail.sql")),
        ("provisioning", include_str!("../migrations/13-provisioning.sql")),
        ("imports", include_str!("../migrations/14-imports.sql")),
        ("features", include_str!("../migrations/15-features.sql")),
    ];
    let steps = (1..).zip(steps).map(|(number, (name, sql))| {
        Migration::new(number, name.into(), MigrationType::Simple, sql.into_sql_str(), false)
    });
    Migrator::with_migrations(steps.collect())
}

/// The time by which rows are deleted for their age.
fn confirmed_now() -> i64 {
    throng_runtime::confirmed_unix_millis() as i64
}

fn now() -> i64 {
    unix_millis() as i64
}

fn number(row: &AnyRow, column: usize) -> Result<u64, Error> {
    u64::try_from(row.try_get::<i64, _>(column)?).map_err(|e| decoding(column, e))
}

fn parsed<T: FromStr<Err = ParseIdError>>(row: &AnyRow, column: usize) -> Result<T, Error> {
    row.try_get::<String, _>(column)?.parse().map_err(|e| decoding(column, e))
}

fn decoding(column: usize, error: impl std::error::Error + Send + Sync + 'static) -> Error {
    Error::ColumnDecode { index: column.to_string(), source: Box::new(error) }
}

/// Returns a random number from the operating system.
fn random() -> io::Result<u64> {
    let drawn = ring::rand::generate(&SystemRandom::new());
    Ok(u64::from_be_bytes(
        drawn.map_err(|_| io::Error::other("the system returned no random bytes"))?.expose(),
    ))
}
