//! The database of accounts and logins. The same statements run on SQLite and PostgreSQL: both accept `$1`, and the
//! tables have only texts and whole numbers.

mod bots;
mod certificates;
mod claim;
mod deliveries;
mod driver;
mod erasures;
mod executor;
mod finding;
mod incoming;
mod links;
mod logins;
mod manage;
mod monitor;
mod outgoing;
mod owner;
mod parameters;
mod pool;
mod postgres;
mod preferences;
mod records;
mod retention;
mod roles;
pub mod transfer;

use std::fmt::Write;
use std::path::PathBuf;
use std::str::FromStr;

use sqlx::any::AnyRow;
use sqlx::migrate::{Migration, MigrationType, Migrator};
use sqlx::{AssertSqlSafe, Row, SqlSafeStr};
use throng_api_core::Name;
use throng_runtime::unix_millis;
use throng_wire::ids::ParseIdError;
use throng_wire::{BlobId, Tenant, UserId};

pub(crate) use self::bots::{Added, KeyRow};
pub use self::claim::{Claim, Right, Unfit};
pub(crate) use self::deliveries::{Cursor, Lane, Turn};
pub(crate) use self::erasures::{ChannelState, Erasure};
pub(crate) use self::incoming::Incoming;
pub(crate) use self::links::{Link, Purpose};
pub(crate) use self::logins::NewLogin;
pub(crate) use self::manage::Listed;
pub use self::monitor::Health;
pub(crate) use self::monitor::Monitor;
pub(crate) use self::outgoing::{Outgoing, OutgoingStatus};
pub use self::owner::Owner;
use self::pool::{Pool, Target};
pub use self::postgres::{InvalidUrl, Postgres};
pub(crate) use self::records::{LogRow, ReportRow};
pub(crate) use self::retention::Rule;
pub(crate) use self::roles::{ServerRole, SignUp};

/// The tenant of all accounts. The users of other tenants have tokens from the operator.
pub const ACCOUNTS_TENANT: Tenant = Tenant(0);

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
pub(crate) struct Store(Pool);

/// An account with what a login needs.
#[derive(Clone, Debug)]
pub(crate) struct Account {
    pub(crate) user: UserId,
    pub(crate) subject: String,
    pub(crate) name: String,
    pub(crate) display_name: String,
    /// Hash of the password, a PHC string.
    pub(crate) password: String,
    pub(crate) is_disabled: bool,
    pub(crate) photo: Option<BlobId>,
}

/// How the subject of an account begins that logs in through the OpenID provider.
pub(crate) const PROVIDER_PREFIX: &str = "oidc-";

/// Where a new account comes from.
#[derive(Clone, Copy, Default)]
pub(crate) struct Origin<'a> {
    pub(crate) invitation: Option<&'a Link>,
    /// Its identity at the OpenID provider, or empty.
    pub(crate) identity: &'a str,
}

/// What other users see of an account.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Person {
    pub(crate) user: UserId,
    pub(crate) name: String,
    pub(crate) display_name: String,
    pub(crate) photo: Option<BlobId>,
    /// Whether a part of a name finds the person.
    pub(crate) is_findable: bool,
    pub(crate) is_bot: bool,
}

impl Store {
    /// Returns a store that connects when it is used; `None` without a database.
    pub(crate) fn new(database: &Database) -> Option<Self> {
        let target = match database {
            Database::File(path) => Target::File { path: path.clone(), is_read_only: false },
            Database::Postgres(postgres) => Target::Postgres(postgres.clone()),
            Database::None(_) => return None,
        };
        Some(Self(Pool::new(target)))
    }

    /// Opens a database without creating or changing anything. Returns `None` if no database is configured, or if its
    /// file is missing or has no tables.
    pub(crate) async fn read(database: &Database) -> Result<Option<Self>, sqlx::Error> {
        let Database::File(path) = database else { return Ok(Self::new(database)) };
        if !path.exists() {
            return Ok(None);
        }
        let store = Self(Pool::new(Target::File { path: path.clone(), is_read_only: true }));
        let table = sqlx::query("SELECT name FROM sqlite_schema WHERE name = 'accounts'");
        Ok(table.fetch_optional(&store.0).await?.map(|_| store))
    }

    /// Creates the tables, or applies the steps that they lack.
    pub(crate) async fn migrate(&self) -> Result<(), sqlx::Error> {
        self.0.migrate(migrator()).await
    }

    /// Adds an account and its first login in one transaction, so that a failed sign-up leaves the name free and the
    /// invitation unused. [`Added::Full`] means that the invitation has ended.
    pub(crate) async fn add(
        &self,
        account: &Account,
        login: Option<&NewLogin>,
        origin: Origin<'_>,
    ) -> Result<Added, sqlx::Error> {
        let mut changes = self.0.begin().await?;
        if let Some(link) = origin.invitation
            && !links::redeem(&mut changes, link).await?
        {
            return Ok(Added::Full);
        }
        let added = sqlx::query(
            "INSERT INTO accounts (user_id, subject, name, display_name, password, created_ms, role, identity) \
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT DO NOTHING",
        );
        let added = added
            .bind(account.user.to_string())
            .bind(account.subject.as_str())
            .bind(account.name.as_str())
            .bind(account.display_name.as_str())
            .bind(account.password.as_str())
            .bind(unix_millis() as i64)
            .bind(origin.invitation.map_or(0, |link| link.role as i64))
            .bind(origin.identity)
            .execute(&mut *changes)
            .await?;
        if added.rows_affected() != 1 {
            changes.rollback().await?;
            return Ok(Added::Taken);
        }
        finding::index_person(&mut changes, account.user, &[&account.name, &account.display_name]).await?;
        if let Some(login) = login {
            login.insert(account.user).execute(&mut *changes).await?;
        }
        changes.commit().await?;
        Ok(Added::Done)
    }

    /// Returns the account with this name.
    pub(crate) async fn account(&self, name: &Name) -> Result<Option<Account>, sqlx::Error> {
        let row = sqlx::query(
            "SELECT user_id, name, display_name, subject, password, disabled_ms, photo, findable, owner FROM accounts \
             WHERE name = $1",
        );
        let row = row.bind(name.as_str()).fetch_optional(&self.0).await?;
        row.map(|row| {
            let Person { user, name, display_name, photo, .. } = person(&row)?;
            let subject = row.try_get(3)?;
            let password = row.try_get(4)?;
            Ok(Account {
                user,
                name,
                display_name,
                photo,
                subject,
                password,
                is_disabled: row.try_get::<i64, _>(5)? != 0,
            })
        })
        .transpose()
    }

    /// Returns the hash of an account's password, and whether the account is disabled.
    pub(crate) async fn password_of(&self, user: UserId) -> Result<Option<(String, bool)>, sqlx::Error> {
        let row = sqlx::query("SELECT password, disabled_ms FROM accounts WHERE user_id = $1");
        let row = row.bind(user.to_string()).fetch_optional(&self.0).await?;
        row.map(|row| Ok((row.try_get(0)?, row.try_get::<i64, _>(1)? != 0))).transpose()
    }

    /// Returns the person with this name.
    pub(crate) async fn person_named(&self, name: &Name) -> Result<Option<Person>, sqlx::Error> {
        let row = sqlx::query(
            "SELECT user_id, name, display_name, photo, findable, owner FROM accounts WHERE name = $1",
        );
        let row = row.bind(name.as_str()).fetch_optional(&self.0).await?;
        row.as_ref().map(person).transpose()
    }

    /// Returns the people with these ids. Unknown ids are left out.
    pub(crate) async fn people(&self, users: &[UserId]) -> Result<Vec<Person>, sqlx::Error> {
        if users.is_empty() {
            return Ok(Vec::new());
        }
        let mut sql = String::from(
            "SELECT user_id, name, display_name, photo, findable, owner FROM accounts WHERE user_id IN (",
        );
        for number in 1..=users.len() {
            write!(sql, "{}${number}", if number == 1 { "" } else { ", " }).expect("a string has room");
        }
        sql.push_str(") ORDER BY name");
        let mut rows = sqlx::query(AssertSqlSafe(sql)); // it consists of the literals above and numbers
        for user in users {
            rows = rows.bind(user.to_string());
        }
        rows.fetch_all(&self.0).await?.iter().map(person).collect()
    }

    /// Stores the display name of a person, and whether a part of a name finds them.
    pub(crate) async fn describe(&self, person: &Person) -> Result<(), sqlx::Error> {
        let mut changes = self.0.begin().await?;
        let change = sqlx::query("UPDATE accounts SET display_name = $1, findable = $2 WHERE user_id = $3");
        let change = change.bind(person.display_name.as_str()).bind(i64::from(person.is_findable));
        change.bind(person.user.to_string()).execute(&mut *changes).await?;
        let names = [person.name.as_str(), &person.display_name];
        finding::index_person(&mut changes, person.user, if person.is_findable { &names } else { &[] })
            .await?;
        changes.commit().await
    }

    /// Stores the id of a person's photo.
    pub(crate) async fn set_photo(&self, user: UserId, photo: Option<BlobId>) -> Result<(), sqlx::Error> {
        let change = sqlx::query("UPDATE accounts SET photo = $1 WHERE user_id = $2");
        let change = change.bind(photo.map(|id| id.to_string()).unwrap_or_default()).bind(user.to_string());
        change.execute(&self.0).await.map(drop)
    }

    pub(crate) async fn close(&self) {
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
    ];
    let steps = (1..).zip(steps).map(|(number, (name, sql))| {
        Migration::new(number, name.into(), MigrationType::Simple, sql.into_sql_str(), false)
    });
    Migrator::with_migrations(steps.collect())
}

/// Reads the first three columns, and those named `photo`, `findable` and `owner`.
fn person(row: &AnyRow) -> Result<Person, sqlx::Error> {
    let user = parsed(row, 0)?;
    let photo = row.try_get::<String, _>("photo")?.parse().ok();
    let is_findable = row.try_get::<i64, _>("findable")? != 0;
    let is_bot = !row.try_get::<String, _>("owner")?.is_empty();
    Ok(Person { user, name: row.try_get(1)?, display_name: row.try_get(2)?, photo, is_findable, is_bot })
}

fn now() -> i64 {
    unix_millis() as i64
}

fn number(row: &AnyRow, column: usize) -> Result<u64, sqlx::Error> {
    u64::try_from(row.try_get::<i64, _>(column)?).map_err(|e| decoding(column, e))
}

fn parsed<T: FromStr<Err = ParseIdError>>(row: &AnyRow, column: usize) -> Result<T, sqlx::Error> {
    row.try_get::<String, _>(column)?.parse().map_err(|e| decoding(column, e))
}

fn decoding(column: usize, error: impl std::error::Error + Send + Sync + 'static) -> sqlx::Error {
    sqlx::Error::ColumnDecode { index: column.to_string(), source: Box::new(error) }
}
