//! Outgoing webhooks, as their owners set them.

use sqlx::Row;
use sqlx::any::AnyRow;
use throng_api_core::Bearer;
use throng_wire::{ChannelId, Epoch, ShardId};

use super::Added;
use super::bots::lock;
use super::deliveries::{Lane, STOPPED};
use crate::limits::{
    OUTGOING_CLOCK_LEAD, OUTGOING_PER_BOT, OUTGOING_PER_CHANNEL, OUTGOING_PER_SERVICE, OUTGOING_PER_TENANT,
};
use crate::{Store, now, number};

/// An outgoing webhook, with all that a delivery needs.
pub struct Outgoing {
    pub id: String,
    /// A bot with the key, or a service with the token, that has last set it.
    pub owner: Bearer,
    /// The `kid` and the `exp` of a service's token.
    pub signer: String,
    pub expires_s: u32,
    pub url: String,
    pub secret: String,
    /// A line `name: value` for each header that the owner adds.
    pub headers: String,
    /// Failed requests in a row.
    pub failures: u32,
}

/// An outgoing webhook as its owner sees it.
pub struct OutgoingStatus {
    pub name: String,
    pub url: String,
    /// Empty for a whole tenant.
    pub channel: String,
    pub failures: u64,
    pub error: String,
    /// Number of channels with events to deliver.
    pub waiting: u64,
    /// Whether its receiver has asked for no more requests.
    pub is_stopped: bool,
}

impl Store {
    /// Adds a webhook, or changes it and ends its pause. [`Added::Taken`] means that it exists for another channel.
    pub async fn set_outgoing(
        &self,
        name: &str,
        hook: &Outgoing,
        of: Option<(ChannelId, ShardId)>,
    ) -> Result<Added, sqlx::Error> {
        let owner = hook.owner;
        let channel = of.map(|(channel, _)| channel.to_string()).unwrap_or_default();
        let bound = |sql: &'static str| {
            sqlx::query(sql)
                .bind(i64::from(owner.tenant.0))
                .bind(owner.user.to_string())
                .bind(name)
                .bind(channel.clone())
        };
        let others = bound(
            "SELECT COUNT(*) FROM outgoing_webhooks WHERE tenant = $1 AND NOT (owner = $2 AND name = $3) \
             AND ((owner = $2 AND $4 <> '') OR (channel = '' AND $4 = ''))",
        );
        let set = bound(
            "INSERT INTO outgoing_webhooks AS hook (tenant, owner, name, channel, id, is_service, device, issued_s, \
             shard, url, secret, since_ms, lane, signer, expires_s, due_ms, headers) \
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $12, $16) \
             ON CONFLICT (tenant, owner, name) DO UPDATE SET device = $7, issued_s = $8, url = $10, secret = $11, \
             signer = $14, expires_s = $15, headers = $16, failures = 0, \
             due_ms = CASE WHEN hook.holder = '' AND hook.due_ms > $12 THEN $12 ELSE hook.due_ms END \
             WHERE hook.channel = $4",
        );
        let set = set.bind(hook.id.as_str()).bind(i64::from(owner.is_service)).bind(owner.device.to_string());
        let set = set.bind(i64::from(owner.issued_s)).bind(of.map_or(-1, |(_, shard)| i64::from(shard.0)));
        let set = set.bind(hook.url.as_str()).bind(hook.secret.as_str());
        let set = set.bind(now() - OUTGOING_CLOCK_LEAD.as_millis() as i64);
        // Anyone may have bots, so a receiver has to prove that it is fast.
        let set = set.bind(if owner.is_service { Lane::Services } else { Lane::SlowBots } as i64);
        let set = set.bind(hook.signer.as_str()).bind(i64::from(hook.expires_s)).bind(hook.headers.as_str());
        let most = match of {
            None => OUTGOING_PER_TENANT,
            Some(_) if owner.is_service => OUTGOING_PER_SERVICE,
            Some(_) => OUTGOING_PER_BOT,
        };
        let mut changes = self.0.begin().await?;
        lock(owner.user).execute(&mut *changes).await?;
        let (first, last) = owner.user.person().ids();
        let copies = bound(
            "SELECT COUNT(*) FROM outgoing_webhooks WHERE tenant = $1 AND NOT (owner = $2 AND name = $3) \
             AND channel = $4 AND is_service = 0 AND owner BETWEEN $5 AND $6",
        );
        let copies = copies.bind(first.to_string()).bind(last.to_string());
        if number(&copies.fetch_one(&mut *changes).await?, 0)? >= OUTGOING_PER_CHANNEL {
            return changes.rollback().await.map(|()| Added::Full);
        }
        let added = match number(&others.fetch_one(&mut *changes).await?, 0)? < most {
            true if set.execute(&mut *changes).await?.rows_affected() == 1 => Added::Done,
            true => Added::Taken,
            false => Added::Full,
        };
        changes.commit().await.map(|()| added)
    }

    /// Returns the outgoing webhooks of a bot or a service.
    pub async fn outgoing_of(&self, owner: Bearer, epoch: Epoch) -> Result<Vec<OutgoingStatus>, sqlx::Error> {
        let rows = sqlx::query(
            "SELECT name, url, channel, failures, error, (SELECT COUNT(*) FROM webhook_cursors WHERE webhook = id \
             AND queued_ms > 0 AND head_epoch = $3), due_ms FROM outgoing_webhooks WHERE tenant = $1 AND owner = $2 ORDER BY name",
        );
        let status = |row: &AnyRow| {
            let name = row.try_get(0)?;
            let url = row.try_get(1)?;
            let channel = row.try_get(2)?;
            let error = row.try_get(4)?;
            Ok(OutgoingStatus {
                name,
                url,
                channel,
                failures: number(row, 3)?,
                error,
                waiting: number(row, 5)?,
                is_stopped: row.try_get::<i64, _>(6)? == STOPPED,
            })
        };
        let rows = rows.bind(i64::from(owner.tenant.0)).bind(owner.user.to_string());
        rows.bind(epoch.0 as i64).fetch_all(&self.0).await?.iter().map(status).collect()
    }

    /// Deletes one webhook of an owner, or all. Returns whether there was any.
    pub async fn delete_outgoing(&self, owner: Bearer, name: Option<&str>) -> Result<bool, sqlx::Error> {
        let deleted = sqlx::query(
            "DELETE FROM outgoing_webhooks WHERE tenant = $1 AND owner = $2 AND $3 IN ('', name)",
        );
        let deleted = deleted.bind(i64::from(owner.tenant.0)).bind(owner.user.to_string());
        Ok(deleted.bind(name.unwrap_or_default()).execute(&self.0).await?.rows_affected() > 0)
    }
}
