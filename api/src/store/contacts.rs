//! Devices in the database.

use sqlx::Row;
use throng_wire::{DeviceId, UserId};

use super::{Store, decoding, device_of};

/// A device on which someone is logged in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Device {
    pub(crate) id: DeviceId,
    /// Empty if the login gave none.
    pub(crate) name: String,
    /// When its tokens were last refreshed, Unix milliseconds.
    pub(crate) refreshed_ms: u64,
}

impl Store {
    /// Returns the devices on which a user is logged in, the most recently refreshed first.
    pub(crate) async fn devices(&self, user: UserId) -> Result<Vec<Device>, sqlx::Error> {
        let rows = sqlx::query(
            "SELECT device, device_name, refreshed_ms FROM logins WHERE user_id = $1 \
             ORDER BY refreshed_ms DESC, device",
        );
        let rows = rows.bind(user.to_string()).fetch_all(&self.0).await?;
        let device = |row| {
            let refreshed_ms = u64::try_from(Row::try_get::<i64, _>(row, 2)?).map_err(|e| decoding(2, e))?;
            Ok(Device { id: device_of(row)?, name: row.try_get(1)?, refreshed_ms })
        };
        rows.iter().map(device).collect()
    }
}
