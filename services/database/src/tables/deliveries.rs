//! The cursors of outgoing webhooks, and the leases that let one task of the cluster deliver for each.

use std::collections::BTreeSet;
use std::time::Duration;

use sqlx::any::AnyRow;
use sqlx::{AssertSqlSafe, Row};
use throng_api_core::Bearer;
use throng_wire::{ChannelId, Epoch, Reach, Seq, ServerTs, ShardId, Tenant, varint};

use super::Outgoing;
use super::parameters::sql;
use crate::limits::{
    DELIVERIES_PER_ACCOUNT, DELIVERIES_PER_LANE, DELIVERY_CHANNELS_MAX, DELIVERY_LEASE, UNDELIVERED_KEEP_MAX,
};
use crate::{Store, confirmed_now, now, number, parsed};

/// The `due_ms` of a webhook that has stopped.
pub(super) const STOPPED: i64 = i64::MAX;

/// Each lane has its own places for requests, so that slow receivers and the bots of strangers delay no backend.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Lane {
    Bots,
    SlowBots,
    Services,
    SlowServices,
}

impl Lane {
    /// All lanes, in the order of their numbers.
    pub const ALL: [Self; 4] = [Self::Bots, Self::SlowBots, Self::Services, Self::SlowServices];

    /// Returns the lane of this owner's webhooks whose receivers answer quickly.
    pub fn of(owner: Bearer) -> Self {
        if owner.is_service { Self::Services } else { Self::Bots }
    }

    /// Returns the lane of this owner's webhooks whose receivers are slow.
    pub fn slow(owner: Bearer) -> Self {
        if owner.is_service { Self::SlowServices } else { Self::SlowBots }
    }
}

/// How far a webhook has got in a channel.
#[derive(Clone, Copy)]
pub struct Cursor {
    pub channel: ChannelId,
    /// The newest event that is known.
    pub head: Seq,
    /// The epoch of `seq`. It is 0 before the first delivery.
    pub epoch: Epoch,
    pub seq: Seq,
    pub ts: ServerTs,
}

/// The undelivered events of a channel, from the least to the most important.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Backlog {
    None,
    /// They are for a bot whose receiver works.
    OfBot,
    /// They have waited for a backend longer than [`UNDELIVERED_KEEP_MAX`].
    Overdue,
    OfBackend,
}

/// The result of a task's turn.
pub struct Turn {
    pub cursors: Vec<Cursor>,
    pub error: Option<String>,
    pub pause: Duration,
    /// `None` if no request was made.
    pub lane: Option<Lane>,
    /// The URL whose receiver wants no more requests. If the webhook still has it, it stops until its owner sets it again.
    pub gone: Option<String>,
}

impl Store {
    /// Returns the shards for which there are webhooks. `None` among them stands for all.
    pub async fn watched_shards(&self) -> Result<BTreeSet<Option<u32>>, sqlx::Error> {
        let rows = sqlx::query("SELECT DISTINCT shard FROM outgoing_webhooks").fetch_all(&self.0).await?;
        rows.iter().map(|row| Ok(row.try_get::<i64, _>(0)?.try_into().ok())).collect()
    }

    /// Returns the channels of a shard, and the whole tenants, for which there are webhooks.
    pub async fn watched(&self, shard: ShardId) -> Result<BTreeSet<(u32, Option<ChannelId>)>, sqlx::Error> {
        let rows =
            sqlx::query("SELECT DISTINCT tenant, channel FROM outgoing_webhooks WHERE shard IN (-1, $1)");
        let rows = rows.bind(i64::from(shard.0)).fetch_all(&self.0).await?;
        rows.iter().map(|row| Ok((number(row, 0)? as u32, parsed(row, 1).ok()))).collect()
    }

    /// Queues different channels for their webhooks, unless these know the heads already. Returns whether any did not.
    pub async fn queue(&self, epoch: Epoch, heads: &[(Tenant, ChannelId, Seq)]) -> Result<bool, sqlx::Error> {
        let sql = format!(
            "INSERT INTO webhook_cursors AS known (webhook, channel, head_epoch, head, seq, ts, queued_ms) \
             SELECT id, column2, $1, column3, $2, since_ms, $3 FROM (VALUES {}) AS news, outgoing_webhooks \
             WHERE tenant = column1 AND channel IN ('', column2) ORDER BY id, column2 \
             ON CONFLICT (webhook, channel) DO UPDATE SET head_epoch = $1, head = excluded.head, \
             queued_ms = CASE WHEN known.queued_ms > 0 THEN known.queued_ms ELSE $3 END \
             WHERE known.head_epoch <> excluded.head_epoch OR known.head < excluded.head",
            Vec::from_iter((1..=heads.len()).map(|row| format!(
                "(${}, ${}, ${})",
                3 * row + 1,
                3 * row + 2,
                3 * row + 3
            )))
            .join(", "),
        );
        let queued = sqlx::query(AssertSqlSafe(sql)); // it consists of the literals above and numbers
        let queued = queued.bind(epoch.0 as i64).bind(varint::MAX as i64).bind(now());
        let queued = heads.iter().fold(queued, |queued, (tenant, channel, head)| {
            queued.bind(i64::from(tenant.0)).bind(channel.to_string()).bind(head.0 as i64)
        });
        Ok(queued.execute(&self.0).await?.rows_affected() > 0)
    }

    /// Returns webhooks with events, up to the size of each lane. Accounts take turns, and their requests in flight count.
    pub async fn due(&self, epoch: Epoch) -> Result<Vec<(String, Lane)>, sqlx::Error> {
        let rows = sqlx::query(
            "SELECT id, lane FROM (SELECT id, lane, ROW_NUMBER() OVER (PARTITION BY lane ORDER BY place, due_ms) AS turn \
             FROM (SELECT id, lane, due_ms, ROW_NUMBER() OVER (PARTITION BY lane, tenant, accounts.owner \
             ORDER BY due_ms <= $1, due_ms) AS place FROM outgoing_webhooks AS hook \
             LEFT JOIN accounts ON user_id = hook.owner WHERE (due_ms <= $1 OR holder <> '') \
             AND EXISTS (SELECT 1 FROM webhook_cursors WHERE webhook = id AND queued_ms > 0 AND head_epoch = $3)) AS due \
             WHERE place <= $2 AND due_ms <= $1) AS turns WHERE turn <= $4 ORDER BY lane % 2, turn",
        );
        let rows = rows
            .bind(now())
            .bind(DELIVERIES_PER_ACCOUNT)
            .bind(epoch.0 as i64)
            .bind(DELIVERIES_PER_LANE as i64)
            .fetch_all(&self.0)
            .await?;
        rows.iter()
            .map(|row| Ok((row.try_get(0)?, Lane::ALL[number(row, 1)? as usize % Lane::ALL.len()])))
            .collect()
    }

    /// Takes the lease of a webhook, unless another task has it.
    pub async fn lease(&self, id: &str, holder: &str) -> Result<Option<Outgoing>, sqlx::Error> {
        let row = sqlx::query(
            "UPDATE outgoing_webhooks SET holder = $2, due_ms = $3 + $4 WHERE id = $1 AND due_ms <= $3 \
             RETURNING tenant, owner, device, issued_s, is_service, url, secret, failures, signer, expires_s, headers",
        );
        let row = row.bind(id).bind(holder).bind(now()).bind(DELIVERY_LEASE.as_millis() as i64);
        let Some(row) = &row.fetch_optional(&self.0).await? else { return Ok(None) };
        let owner = Bearer {
            tenant: Tenant(number(row, 0)? as u32),
            user: parsed(row, 1)?,
            device: parsed(row, 2)?,
            issued_s: number(row, 3)? as u32,
            is_service: number(row, 4)? != 0,
            reach: Reach::Usual,
        };
        let url = row.try_get(5)?;
        let secret = row.try_get(6)?;
        let failures = number(row, 7)? as u32;
        let signer = row.try_get(8)?;
        let expires_s = number(row, 9)? as u32;
        let headers = row.try_get(10)?;
        Ok(Some(Outgoing { id: id.to_owned(), owner, signer, expires_s, url, secret, headers, failures }))
    }

    /// Returns the channels that have waited longest.
    pub async fn queued(&self, id: &str, epoch: Epoch) -> Result<Vec<Cursor>, sqlx::Error> {
        let rows = sqlx::query(
            "SELECT channel, head, epoch, seq, ts FROM webhook_cursors WHERE webhook = $1 AND queued_ms > 0 \
             AND head_epoch = $2 ORDER BY queued_ms LIMIT $3",
        );
        let cursor = |row: &AnyRow| {
            let head = Seq(number(row, 1)?);
            let epoch = Epoch(number(row, 2)?);
            let seq = Seq(number(row, 3)?);
            Ok(Cursor { channel: parsed(row, 0)?, head, epoch, seq, ts: ServerTs(number(row, 4)?) })
        };
        let rows = rows.bind(id).bind(epoch.0 as i64).bind(DELIVERY_CHANNELS_MAX as i64);
        rows.fetch_all(&self.0).await?.iter().map(cursor).collect()
    }

    /// Returns which webhooks still have events of this channel to deliver. Those that have stopped do not count.
    pub async fn backlog(&self, tenant: Tenant, channel: ChannelId) -> Result<Backlog, sqlx::Error> {
        let rows = "SELECT is_service, queued_ms, failures FROM outgoing_webhooks JOIN webhook_cursors AS known \
                    ON webhook = id AND known.channel = $2 WHERE tenant = $1 AND queued_ms > 0 AND due_ms < $3";
        let overdue_ms = confirmed_now() - UNDELIVERED_KEEP_MAX.as_millis() as i64;
        let mut backlog = Backlog::None;
        for row in sql!(rows, tenant, channel, STOPPED).fetch_all(&self.0).await? {
            backlog = backlog.max(match number(&row, 0)? {
                0 if number(&row, 2)? > 0 => Backlog::None,
                0 => Backlog::OfBot,
                _ if row.try_get::<i64, _>(1)? < overdue_ms => Backlog::Overdue,
                _ => Backlog::OfBackend,
            });
        }
        Ok(backlog)
    }

    /// Stores the result of a turn and ends the lease, unless another task has taken it.
    pub async fn release(&self, id: &str, holder: &str, mut turn: Turn) -> Result<(), sqlx::Error> {
        let released = sqlx::query(
            "UPDATE outgoing_webhooks SET holder = '', due_ms = CASE WHEN url = $6 THEN $7 ELSE $3 END, \
             lane = COALESCE(NULLIF($4, -1), lane), error = $5, \
             failures = CASE WHEN $5 = '' THEN 0 ELSE failures + 1 END WHERE id = $1 AND holder = $2",
        );
        let released = released.bind(id).bind(holder).bind(now() + turn.pause.as_millis() as i64);
        let released =
            released.bind(turn.lane.map_or(-1, |lane| lane as i64)).bind(turn.error.unwrap_or_default());
        let released = released.bind(turn.gone.unwrap_or_default()).bind(STOPPED);
        let mut changes = self.0.begin().await?;
        if released.execute(&mut *changes).await?.rows_affected() == 0 {
            return changes.rollback().await;
        }
        turn.cursors.sort_by_key(|cursor| cursor.channel); // `queue` locks rows in the same order
        for Cursor { channel, epoch, seq, ts, .. } in turn.cursors {
            let moved = sqlx::query(
                "UPDATE webhook_cursors SET epoch = $3, seq = $4, ts = $5, \
                 queued_ms = CASE WHEN head_epoch = $3 AND head <= $4 THEN 0 ELSE $6 END \
                 WHERE webhook = $1 AND channel = $2",
            );
            let moved = moved.bind(id).bind(channel.to_string()).bind(epoch.0 as i64).bind(seq.0 as i64);
            moved.bind(ts.0 as i64).bind(now()).execute(&mut *changes).await?;
        }
        changes.commit().await
    }
}
