//! What users have set for themselves.

use sqlx::Row;
use throng_wire::UserId;

use crate::Store;
use crate::limits::PREFERENCES_MAX;

impl Store {
    /// Returns all names and values of a user, by name.
    pub async fn preferences(&self, user: UserId) -> Result<Vec<(String, String)>, sqlx::Error> {
        let rows = sqlx::query("SELECT name, value FROM preferences WHERE user_id = $1 ORDER BY name");
        let rows = rows.bind(user.to_string()).fetch_all(&self.0).await?;
        rows.iter().map(|row| Ok((row.try_get(0)?, row.try_get(1)?))).collect()
    }

    /// Sets values, or removes those that are `None`. Returns `false` and changes nothing if the user would have more
    /// than [`PREFERENCES_MAX`].
    pub async fn set_preferences(
        &self,
        user: UserId,
        changes: &[(String, Option<String>)],
    ) -> Result<bool, sqlx::Error> {
        let mut all = self.0.begin().await?;
        for (name, value) in changes {
            let Some(value) = value else {
                let removed = sqlx::query("DELETE FROM preferences WHERE user_id = $1 AND name = $2");
                removed.bind(user.to_string()).bind(name.as_str()).execute(&mut *all).await?;
                continue;
            };
            let set = sqlx::query(
                "INSERT INTO preferences (user_id, name, value) SELECT user_id, $2, $3 FROM accounts \
                 WHERE user_id = $1 AND (SELECT COUNT(*) FROM preferences WHERE user_id = $1 AND name <> $2) < $4 \
                 ON CONFLICT (user_id, name) DO UPDATE SET value = excluded.value",
            );
            let set = set.bind(user.to_string()).bind(name.as_str()).bind(value.as_str());
            if set.bind(PREFERENCES_MAX as i64).execute(&mut *all).await?.rows_affected() == 0 {
                return Ok(false); // dropping the transaction undoes it
            }
        }
        all.commit().await?;
        Ok(true)
    }
}
