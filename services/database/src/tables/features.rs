//! The features that admins turn on.

use serde::Serialize;
use sqlx::Row;
use utoipa::ToSchema;

use super::parameters::sql;
use crate::{Store, number};

const LINK_PREVIEWS: &str = "link_previews";
const MEETING_URL: &str = "meeting_url";

/// The features that are off until an admin turns them on.
#[derive(Debug, Default, Serialize, ToSchema)]
pub struct Features {
    /// Whether the server fetches previews of links.
    pub link_previews: bool,
    /// The address of a service for meetings. Empty if it is not set.
    #[schema(example = "https://meet.example.org")]
    pub meeting_url: String,
}

impl Store {
    /// Returns what admins have chosen.
    pub async fn features(&self) -> Result<Features, sqlx::Error> {
        let select = "SELECT name, value, text_value FROM server_settings WHERE name IN ($1, $2)";
        let mut features = Features::default();
        for row in sql!(select, LINK_PREVIEWS, MEETING_URL).fetch_all(&self.0).await? {
            match row.try_get::<String, _>(0)?.as_str() {
                LINK_PREVIEWS => features.link_previews = number(&row, 1)? == 1,
                _ => features.meeting_url = row.try_get(2)?,
            }
        }
        Ok(features)
    }

    /// Turns previews of links on or off.
    pub async fn set_link_previews(&self, are_on: bool) -> Result<(), sqlx::Error> {
        self.set_feature(LINK_PREVIEWS, are_on.into(), "").await
    }

    /// Stores the address for meetings. An empty one removes it.
    pub async fn set_meeting_url(&self, url: &str) -> Result<(), sqlx::Error> {
        self.set_feature(MEETING_URL, 0, url).await
    }

    async fn set_feature(&self, name: &str, value: i64, text: &str) -> Result<(), sqlx::Error> {
        let set = "INSERT INTO server_settings (name, value, text_value) VALUES ($1, $2, $3) \
                   ON CONFLICT (name) DO UPDATE SET value = $2, text_value = $3";
        sql!(set, name, value, text).execute(&self.0).await.map(drop)
    }
}
