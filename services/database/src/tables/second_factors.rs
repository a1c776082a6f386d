//! The second factors of accounts. Each check is one statement, so parallel requests cannot use a code twice or guess more often.

use std::time::Duration;

use sqlx::Row;
use throng_wire::{DeviceId, UserId};

use super::bots::lock;
use super::parameters::sql;
use crate::limits::{OTP_GUESS_EVERY, OTP_GUESSES};
use crate::{Purpose, Store, now, number};

const GUESS_MS: i64 = OTP_GUESS_EVERY.as_millis() as i64;

/// A secret for TOTP, with recovery codes.
pub struct SecondFactor {
    /// The encrypted secret.
    pub sealed: String,
    /// The time step of the last code that was accepted.
    pub step: u64,
    /// The hashes of the unused recovery codes.
    pub recovery: Vec<String>,
}

impl Store {
    /// Returns the second factor of an account, if it has one.
    pub async fn second_factor(&self, user: UserId) -> Result<Option<SecondFactor>, sqlx::Error> {
        let row = sql!("SELECT sealed, step, recovery FROM second_factors WHERE user_id = $1", user);
        let Some(row) = row.fetch_optional(&self.0).await? else { return Ok(None) };
        let recovery = row.try_get::<String, _>(2)?.split_whitespace().map(str::to_owned).collect();
        Ok(Some(SecondFactor { sealed: row.try_get(0)?, step: number(&row, 1)?, recovery }))
    }

    /// Stores a second factor, and ends all logins but that of `caller`, because they have not proved it. Returns `false` if that
    /// login has ended, or if the account has a factor whose encrypted secret is not `replaced`.
    pub async fn set_second_factor(
        &self,
        (user, caller): (UserId, DeviceId),
        factor: SecondFactor,
        replaced: &str,
    ) -> Result<bool, sqlx::Error> {
        let set = "INSERT INTO second_factors AS factor (user_id, sealed, step, recovery, guesses_ms) \
                   SELECT $1, $2, $3, $4, 0 WHERE EXISTS (SELECT 1 FROM logins WHERE device = $6 AND expires_ms > 0) \
                   ON CONFLICT (user_id) DO UPDATE SET sealed = $2, step = $3, recovery = $4, guesses_ms = 0 WHERE factor.sealed = $5";
        let set =
            sql!(set, user, factor.sealed, factor.step, factor.recovery.join(" ") + " ", replaced, caller);
        let mut changes = self.0.begin().await?;
        lock(user).execute(&mut *changes).await?;
        if set.execute(&mut *changes).await?.rows_affected() != 1 {
            return changes.rollback().await.map(|()| false);
        }
        sql!("UPDATE logins SET expires_ms = 0 WHERE user_id = $1 AND device <> $2", user, caller)
            .execute(&mut *changes)
            .await?;
        // An intruder may have made links with the password. Invitations for ordinary members stay.
        let links = "DELETE FROM links WHERE creator = $1 AND (purpose <> $2 OR role > 0)";
        sql!(links, user, Purpose::Invitation as i64).execute(&mut *changes).await?;
        changes.commit().await.map(|()| true)
    }

    /// Removes the second factor of an account. If `sealed` is not empty, only a factor with that encrypted secret is removed.
    pub async fn remove_second_factor(&self, user: UserId, sealed: &str) -> Result<(), sqlx::Error> {
        sql!("DELETE FROM second_factors WHERE user_id = $1 AND $2 IN (sealed, '')", user, sealed)
            .execute(&self.0)
            .await
            .map(drop)
    }

    /// Counts a one-time code as wrong before it is checked. Returns the time to wait if there were too many.
    pub async fn count_guess(&self, user: UserId) -> Result<Option<Duration>, sqlx::Error> {
        let latest = now() + (OTP_GUESSES - 1) * GUESS_MS;
        let count = "UPDATE second_factors SET guesses_ms = $3 + CASE WHEN guesses_ms > $2 THEN guesses_ms ELSE $2 END \
                     WHERE user_id = $1 AND guesses_ms <= $4";
        if sql!(count, user, now(), GUESS_MS, latest).execute(&self.0).await?.rows_affected() == 1 {
            return Ok(None);
        }
        let row = sql!("SELECT COALESCE(MAX(guesses_ms), 0) FROM second_factors WHERE user_id = $1", user);
        Ok(Some(Duration::from_millis(
            number(&row.fetch_one(&self.0).await?, 0)?.saturating_sub(latest as u64),
        )))
    }

    /// Accepts the code of a time step, unless that or a later one was used (RFC 6238 §5.2). It then does not count as wrong.
    pub async fn use_step(&self, user: UserId, step: u64) -> Result<bool, sqlx::Error> {
        let used = "UPDATE second_factors SET step = $2, guesses_ms = guesses_ms - $3 WHERE user_id = $1 AND step < $2";
        Ok(sql!(used, user, step, GUESS_MS).execute(&self.0).await?.rows_affected() == 1)
    }

    /// Uses up the recovery code with this hash, and forgets the wrong codes. Returns `false` if the account does not have it.
    pub async fn use_recovery_code(&self, user: UserId, hash: &str) -> Result<bool, sqlx::Error> {
        let used = "UPDATE second_factors SET recovery = REPLACE(recovery, $2, ''), guesses_ms = 0 \
                    WHERE user_id = $1 AND recovery <> REPLACE(recovery, $2, '')";
        Ok(sql!(used, user, format!("{hash} ")).execute(&self.0).await?.rows_affected() == 1)
    }
}
