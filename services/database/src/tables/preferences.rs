//! What users have set for themselves.

use sqlx::Row;
use throng_wire::{Tenant, UserId};

use super::parameters::sql;
use crate::Store;
use crate::limits::PREFERENCES_MAX;

impl Store {
    /// Returns all names and values of a user, by name.
    pub async fn preferences(
        &self,
        (tenant, user): (Tenant, UserId),
    ) -> Result<Vec<(String, String)>, sqlx::Error> {
        let rows = sql!(
            "SELECT name, value FROM preferences WHERE tenant = $1 AND user_id = $2 ORDER BY name",
            tenant,
            user
        );
        let rows = rows.fetch_all(&self.0).await?;
        rows.iter().map(|row| Ok((row.try_get(0)?, row.try_get(1)?))).collect()
    }

    /// Sets values, or removes those that are `None`. Returns `false` and changes nothing if the user would have more
    /// than [`PREFERENCES_MAX`].
    pub async fn set_preferences(
        &self,
        (tenant, user): (Tenant, UserId),
        changes: &[(String, Option<String>)],
    ) -> Result<bool, sqlx::Error> {
        let mut all = self.0.begin().await?;
        for (name, value) in changes {
            let Some(value) = value else {
                let remove = "DELETE FROM preferences WHERE tenant = $1 AND user_id = $2 AND name = $3";
                sql!(remove, tenant, user, *name).execute(&mut *all).await?;
                continue;
            };
            let set = "INSERT INTO preferences (tenant, user_id, name, value) SELECT $1, $2, $3, $4 \
                       WHERE (SELECT COUNT(*) FROM preferences WHERE tenant = $1 AND user_id = $2 AND name <> $3) < $5 \
                       ON CONFLICT (tenant, user_id, name) DO UPDATE SET value = excluded.value";
            if sql!(set, tenant, user, *name, *value, PREFERENCES_MAX as u64)
                .execute(&mut *all)
                .await?
                .rows_affected()
                == 0
            {
                return Ok(false); // dropping the transaction undoes it
            }
        }
        all.commit().await?;
        Ok(true)
    }
}
