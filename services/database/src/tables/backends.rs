//! What backends say about their users and their channels.

use std::collections::BTreeMap;

use sqlx::{AssertSqlSafe, Row};
use throng_wire::{ChannelId, Tenant, UserId};

use super::parameters::sql;
use crate::limits::PARAMETERS_MAX;
use crate::{Store, parsed};

/// The profile of a user who has no account.
pub struct BackendUser {
    pub user: UserId,
    pub display_name: String,
    /// A URL, or empty.
    pub photo: String,
}

/// A backend's values for a channel, by their names. The empty name has its own id of the channel.
pub type ChannelData = BTreeMap<String, String>;

impl Store {
    /// Replaces a profile. That of a user who is being erased is dropped.
    pub async fn set_backend_user(&self, tenant: Tenant, profile: &BackendUser) -> Result<(), sqlx::Error> {
        let set = "INSERT INTO backend_users (tenant, user_id, display_name, photo) SELECT $1, $2, $3, $4 \
                   WHERE NOT EXISTS (SELECT 1 FROM erasures WHERE tenant = $1 AND user_id = $2) \
                   ON CONFLICT (tenant, user_id) DO UPDATE SET display_name = $3, photo = $4";
        sql!(set, tenant, profile.user, profile.display_name, profile.photo).execute(&self.0).await.map(drop)
    }

    /// Returns the profiles of these users. Those who have none are left out.
    pub async fn backend_users(
        &self,
        tenant: Tenant,
        users: &[UserId],
    ) -> Result<Vec<BackendUser>, sqlx::Error> {
        let mut found = Vec::new();
        for some in users.chunks(PARAMETERS_MAX - 1) {
            let places = Vec::from_iter((2..some.len() + 2).map(|number| format!("${number}"))).join(", ");
            let text = format!(
                "SELECT user_id, display_name, photo FROM backend_users WHERE tenant = $1 AND user_id IN ({places})"
            );
            let rows = sql!(AssertSqlSafe(text), tenant); // it consists of the literals above and numbers
            for row in
                some.iter().fold(rows, |rows, user| rows.bind(user.to_string())).fetch_all(&self.0).await?
            {
                found.push(BackendUser {
                    user: parsed(&row, 0)?,
                    display_name: row.try_get(1)?,
                    photo: row.try_get(2)?,
                });
            }
        }
        Ok(found)
    }

    /// Replaces all values of a channel. Returns `false` and changes nothing if another channel has its own id.
    pub async fn set_channel_data(
        &self,
        (tenant, channel): (Tenant, ChannelId),
        data: &ChannelData,
    ) -> Result<bool, sqlx::Error> {
        let mut changes = self.0.begin().await?;
        // A request for the same channel waits here until this one has ended, also if the channel has no rows yet.
        let guard = "INSERT INTO channel_data (tenant, channel, name, value) VALUES ($1, $2, ' ', '') \
                     ON CONFLICT (tenant, channel, name) DO UPDATE SET value = ''";
        sql!(guard, tenant, channel).execute(&mut *changes).await?;
        sql!("DELETE FROM channel_data WHERE tenant = $1 AND channel = $2", tenant, channel)
            .execute(&mut *changes)
            .await?;
        for (name, value) in data {
            let add = "INSERT INTO channel_data (tenant, channel, name, value) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING";
            if sql!(add, tenant, channel, *name, *value).execute(&mut *changes).await?.rows_affected() == 0 {
                return Ok(false); // dropping the transaction undoes it
            }
        }
        changes.commit().await.map(|()| true)
    }

    /// Returns the values of one channel.
    pub async fn channel_data(
        &self,
        (tenant, channel): (Tenant, ChannelId),
    ) -> Result<ChannelData, sqlx::Error> {
        let rows =
            sql!("SELECT name, value FROM channel_data WHERE tenant = $1 AND channel = $2", tenant, channel);
        rows.fetch_all(&self.0).await?.iter().map(|row| Ok((row.try_get(0)?, row.try_get(1)?))).collect()
    }

    /// Returns up to `limit` channels that have a value, from an id on, with all their values.
    pub async fn channels_with(
        &self,
        (tenant, from): (Tenant, ChannelId),
        (name, value): (&str, &str),
        limit: u32,
    ) -> Result<BTreeMap<ChannelId, ChannelData>, sqlx::Error> {
        let rows = "SELECT channel, name, value FROM channel_data WHERE tenant = $1 AND channel IN (SELECT channel \
                    FROM channel_data WHERE tenant = $1 AND name = $3 AND value = $4 AND channel >= $2 ORDER BY channel LIMIT $5)";
        let mut found = BTreeMap::<_, ChannelData>::new();
        for row in sql!(rows, tenant, from, name, value, limit).fetch_all(&self.0).await? {
            found.entry(parsed(&row, 0)?).or_default().insert(row.try_get(1)?, row.try_get(2)?);
        }
        Ok(found)
    }
}
