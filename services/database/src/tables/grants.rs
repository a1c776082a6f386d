//! The users and backends to whom an administrator has given larger allowances.

use std::num::NonZeroU8;

use sqlx::Row;
use sqlx::any::AnyRow;
use throng_wire::{Tenant, UserId};

use super::parameters::sql;
use crate::limits::GRANTS_MAX;
use crate::{Store, decoding, number, parsed};

/// The factor by which the allowances and budgets of a user or a backend are multiplied.
pub struct GrantRow {
    pub tenant: Tenant,
    pub user: UserId,
    /// The name of a backend; empty for a user.
    pub service: String,
    pub factor: NonZeroU8,
}

impl Store {
    /// Returns the grants of all tenants.
    pub async fn grants(&self) -> Result<Vec<GrantRow>, sqlx::Error> {
        let grant = |row: &AnyRow| {
            let factor = NonZeroU8::try_from(number(row, 3)? as u8).map_err(|error| decoding(3, error))?;
            Ok(GrantRow {
                tenant: Tenant(number(row, 0)? as u32),
                user: parsed(row, 1)?,
                service: row.try_get(2)?,
                factor,
            })
        };
        let rows = sql!("SELECT tenant, user_id, service, factor FROM grants ORDER BY tenant, user_id");
        rows.fetch_all(&self.0).await?.iter().map(grant).collect()
    }

    /// Stores a grant, or removes it if its factor is 1. Returns `false` if there are too many.
    pub async fn set_grant(
        &self,
        GrantRow { tenant, user, service, factor }: GrantRow,
    ) -> Result<bool, sqlx::Error> {
        if factor == NonZeroU8::MIN {
            return sql!("DELETE FROM grants WHERE tenant = $1 AND user_id = $2", tenant, user)
                .execute(&self.0)
                .await
                .map(|_| true);
        }
        let set = "INSERT INTO grants (tenant, user_id, service, factor) SELECT $1, $2, $3, $4 \
                   WHERE (SELECT COUNT(*) FROM grants WHERE tenant <> $1 OR user_id <> $2) < $5 \
                   ON CONFLICT (tenant, user_id) DO UPDATE SET factor = $4";
        let set = sql!(set, tenant, user, service, u32::from(factor.get()), GRANTS_MAX);
        Ok(set.execute(&self.0).await?.rows_affected() == 1)
    }
}
