//! The statements for the operator's commands.

use sqlx::Row;
use sqlx::any::{Any, AnyArguments, AnyRow};
use sqlx::query::Query;
use throng_api_core::Name;
use throng_runtime::unix_millis;
use throng_wire::UserId;

use super::{Person, Store, decoding, person};

/// An account in the operator's list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    /// Id of the user in the wire protocol.
    pub user: UserId,
    /// The name for logins, in lower case.
    pub name: String,
    /// The name that other people see.
    pub display_name: String,
    /// When it was created, Unix milliseconds.
    pub created_ms: u64,
    /// Whether its logins are refused.
    pub is_disabled: bool,
    /// Number of devices on which it is logged in.
    pub devices: u64,
}

impl Store {
    /// Returns the accounts that follow a name.
    pub(crate) async fn list(&self, after: Option<&Name>, limit: u32) -> Result<Vec<Listed>, sqlx::Error> {
        let rows = sqlx::query(
            "SELECT user_id, name, display_name, created_ms, disabled_ms, (SELECT COUNT(*) FROM logins \
             WHERE logins.user_id = accounts.user_id AND expires_ms > $1), photo, findable, owner FROM accounts \
             WHERE name > $2 ORDER BY name LIMIT $3",
        );
        let rows =
            rows.bind(unix_millis() as i64).bind(after.map_or("", Name::as_str)).bind(i64::from(limit));
        let listed = |row: &AnyRow| {
            let number =
                |column| u64::try_from(row.try_get::<i64, _>(column)?).map_err(|e| decoding(column, e));
            let Person { user, name, display_name, .. } = person(row)?;
            let (created_ms, is_disabled, devices) = (number(3)?, number(4)? != 0, number(5)?);
            Ok(Listed { user, name, display_name, created_ms, is_disabled, devices })
        };
        rows.fetch_all(&self.0).await?.iter().map(listed).collect()
    }

    /// Refuses new logins of an account, and ends the present ones.
    pub(crate) async fn disable(&self, user: UserId, now_ms: u64) -> Result<(), sqlx::Error> {
        let change = sqlx::query("UPDATE accounts SET disabled_ms = $1 WHERE user_id = $2");
        self.lock_out(user, change.bind(now_ms as i64).bind(user.to_string())).await
    }

    pub(crate) async fn enable(&self, user: UserId) -> Result<(), sqlx::Error> {
        let change = sqlx::query("UPDATE accounts SET disabled_ms = 0 WHERE user_id = $1");
        change.bind(user.to_string()).execute(&self.0).await.map(drop)
    }

    /// Replaces the hash of an account, and ends its logins.
    pub(crate) async fn reset_password(&self, user: UserId, hash: &str) -> Result<(), sqlx::Error> {
        let change = sqlx::query("UPDATE accounts SET password = $1 WHERE user_id = $2");
        self.lock_out(user, change.bind(hash).bind(user.to_string())).await
    }

    /// Changes an account and ends its logins in one transaction, so that none survives if this process dies. The change
    /// locks the account's row: a login in flight is either stored before, and ends here, or sees the change.
    async fn lock_out(&self, user: UserId, change: Query<'_, Any, AnyArguments>) -> Result<(), sqlx::Error> {
        let mut changes = self.0.begin().await?;
        change.execute(&mut *changes).await?;
        let ended = sqlx::query("UPDATE logins SET expires_ms = 0 WHERE user_id = $1");
        ended.bind(user.to_string()).execute(&mut *changes).await?;
        changes.commit().await
    }
}
