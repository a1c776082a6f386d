//! The rules of retention that administrators have set.

use sqlx::Row;
use sqlx::any::AnyRow;
use throng_wire::{ChannelId, Epoch, Tenant};

use super::parameters::sql;
use crate::limits::{ADMIN_PAGE, JOB_LEASE, JOB_REPEAT, RETENTION_RULES_MAX};
use crate::{Store, now, number, parsed};

/// A rule of retention, and the progress of its current round.
#[derive(Clone)]
pub struct Rule {
    pub tenant: Tenant,
    /// Nil for all of the tenant.
    pub channel: ChannelId,
    pub max_age_s: u64,
    /// Where the round continues; empty at its beginning.
    pub scan: String,
    pub due_ms: u64,
}

impl Store {
    /// Replaces or removes a rule. Returns `false` if there are too many.
    pub async fn set_rule(
        &self,
        (tenant, channel): (Tenant, ChannelId),
        max_age_s: Option<u32>,
        (due_ms, epoch): (u64, Epoch),
    ) -> Result<bool, sqlx::Error> {
        let mut changes = self.0.begin().await?;
        sql!("DELETE FROM retention_rules WHERE tenant = $1 AND channel = $2", tenant, channel)
            .execute(&mut *changes)
            .await?;
        let new = "INSERT INTO retention_rules (tenant, channel, max_age_s, scan, due_ms, epoch) SELECT $1, $2, $3, '', $4, $6 \
                   WHERE (SELECT COUNT(*) FROM retention_rules) < $5";
        if let Some(age) = max_age_s
            && sql!(new, tenant, channel, age, due_ms, RETENTION_RULES_MAX, epoch)
                .execute(&mut *changes)
                .await?
                .rows_affected()
                == 0
        {
            return Ok(false);
        }
        changes.commit().await.map(|()| true)
    }

    /// Returns a page of the rules of retention from a tenant and a channel on, and the next rule if there is one.
    pub async fn rules(&self, tenant: Tenant, channel: ChannelId) -> Result<Vec<Rule>, sqlx::Error> {
        let rows = sql!(
            "SELECT tenant, channel, max_age_s, scan, due_ms FROM retention_rules \
             WHERE (tenant, channel) >= ($1, $2) ORDER BY tenant, channel LIMIT $3",
            tenant,
            channel,
            ADMIN_PAGE + 1
        );
        rows.fetch_all(&self.0).await?.iter().map(rule).collect()
    }

    /// Notes that the cluster was restored, or that the operator has confirmed that. A confirmation is final.
    pub async fn note_restore(&self, epoch: Epoch, is_confirmed: bool) -> Result<(), sqlx::Error> {
        let note = "INSERT INTO server_settings (name, value) VALUES ($1, $2) \
                    ON CONFLICT (name) DO UPDATE SET value = $2 WHERE server_settings.value = 0";
        sql!(note, confirmation(epoch), i64::from(is_confirmed)).execute(&self.0).await.map(drop)
    }

    /// Takes the rule that has waited longest. A restore may have revived a rule, so none runs before the confirmation. Those of
    /// the backup also wait once more, because a node may need some time for [`Store::note_restore`].
    pub async fn lease_rule(&self, epoch: Epoch) -> Result<Option<Rule>, sqlx::Error> {
        let next = "SELECT tenant, channel, max_age_s, scan, due_ms, epoch FROM retention_rules WHERE due_ms <= $1 \
                    AND NOT EXISTS (SELECT 1 FROM server_settings WHERE name = $2 AND value = 0) ORDER BY due_ms LIMIT 1";
        let Some(row) = sql!(next, now(), confirmation(epoch)).fetch_optional(&self.0).await? else {
            return Ok(None);
        };
        if number(&row, 5)? != epoch.0 {
            let pause = "UPDATE retention_rules SET epoch = $1, due_ms = $2, scan = '' WHERE epoch <> $1";
            return sql!(pause, epoch, now() + JOB_REPEAT.as_millis() as i64)
                .execute(&self.0)
                .await
                .map(|_| None);
        }
        let rule = rule(&row)?;
        let due_ms = now() as u64 + JOB_LEASE.as_millis() as u64;
        Ok(self.postpone_rule(&rule, due_ms).await?.then_some(Rule { due_ms, ..rule }))
    }

    /// Stores the position of a rule and its next turn, unless it has changed since it was read.
    pub async fn postpone_rule(&self, rule: &Rule, until_ms: u64) -> Result<bool, sqlx::Error> {
        let change = "UPDATE retention_rules SET scan = $4, due_ms = $5 WHERE tenant = $1 AND channel = $2 AND due_ms = $3";
        let change = sql!(change, rule.tenant, rule.channel, rule.due_ms, rule.scan, until_ms);
        Ok(change.execute(&self.0).await?.rows_affected() == 1)
    }
}

fn confirmation(epoch: Epoch) -> String {
    format!("confirmation of the restore to epoch {epoch}")
}

fn rule(row: &AnyRow) -> Result<Rule, sqlx::Error> {
    let tenant = Tenant(number(row, 0)? as u32);
    let channel = parsed(row, 1)?;
    Ok(Rule { tenant, channel, max_age_s: number(row, 2)?, scan: row.try_get(3)?, due_ms: number(row, 4)? })
}
