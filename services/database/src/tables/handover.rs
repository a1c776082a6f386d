//! Gives the bots and incoming webhooks of one person to another.

use throng_wire::UserId;

use super::bots::lock;
use super::parameters::sql;
use crate::{Store, parsed};

impl Store {
    /// Whether an account is that of a person who is neither disabled nor a guest.
    pub async fn may_inherit(&self, user: UserId) -> Result<bool, sqlx::Error> {
        let row = "SELECT name FROM accounts WHERE user_id = $1 AND owner = '' AND disabled_ms = 0 AND guest_until_ms = 0";
        Ok(sql!(row, user).fetch_optional(&self.0).await?.is_some())
    }

    /// Gives a bot another owner. Returns `false` if the heir has `most` bots, or if it is not the leaver's.
    pub async fn hand_over_bot(
        &self,
        bot: UserId,
        leaver: UserId,
        heir: UserId,
        most: u32,
    ) -> Result<bool, sqlx::Error> {
        let change = "UPDATE accounts SET owner = $3 WHERE user_id = $1 AND owner = $2 \
                      AND (SELECT COUNT(*) FROM accounts WHERE owner = $3 AND disabled_ms = 0) < $4";
        let mut changes = self.0.begin().await?;
        lock(heir).execute(&mut *changes).await?;
        let is_changed =
            sql!(change, bot, leaver, heir, most).execute(&mut *changes).await?.rows_affected() == 1;
        changes.commit().await.map(|()| is_changed)
    }

    /// Returns the bots that a person has made, and that someone else owns now.
    pub async fn former_bots(&self, maker: UserId) -> Result<Vec<UserId>, sqlx::Error> {
        let (first, last) = maker.person().ids();
        let bots = "SELECT user_id FROM accounts WHERE user_id BETWEEN $2 AND $3 AND owner NOT IN ('', $1) \
                    AND owner NOT LIKE '#%' AND disabled_ms = 0";
        sql!(bots, maker, first, last).fetch_all(&self.0).await?.iter().map(|row| parsed(row, 0)).collect()
    }

    /// Gives an incoming webhook another owner, like [`Self::hand_over_bot`].
    pub async fn hand_over_hook(
        &self,
        hook: UserId,
        leaver: UserId,
        heir: UserId,
        most: u32,
    ) -> Result<bool, sqlx::Error> {
        let change = "UPDATE incoming_webhooks SET creator = $3, is_paused = 0 WHERE user_id = $1 AND creator = $2 \
                      AND (SELECT COUNT(*) FROM incoming_webhooks WHERE tenant = 0 AND creator = $3) < $4";
        let mut changes = self.0.begin().await?;
        lock(heir).execute(&mut *changes).await?;
        let is_changed =
            sql!(change, hook, leaver, heir, most).execute(&mut *changes).await?.rows_affected() == 1;
        if is_changed {
            let account = "UPDATE accounts SET owner = $2 WHERE user_id = $1";
            sql!(account, hook, format!("#{heir}")).execute(&mut *changes).await?;
        }
        changes.commit().await.map(|()| is_changed)
    }
}
