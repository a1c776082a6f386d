//! The progress of erasures, and what they remove from the database.

use sqlx::any::AnyRow;
use sqlx::{AssertSqlSafe, Row};
use throng_wire::{ChannelId, Epoch, Seq, Tenant, UserId};

use super::ledgers::{self, LedgerAction};
use super::links;
use super::parameters::sql;
use crate::limits::{ERASURE_CHANNELS, JOB_LEASE, JOB_REPEAT, TENANT_ERASURES_MAX};
use crate::pool::Transaction;
use crate::{ACCOUNTS_TENANT, Store, now, number, parsed, random};

/// The stages of an erasure. At the first, the sessions may still be open.
const NEW: i64 = 0;
const LISTED: i64 = 1;
pub(super) const FINISHED: i64 = 2;

/// Rows of one statement.
const INSERTED_MAX: usize = 500;

/// An erasure whose lease this task has.
pub struct Erasure {
    pub of: (Tenant, UserId),
    /// Whether the logins have ended, and the channels of the inbox are stored.
    pub is_listed: bool,
    /// Where the search through all channels continues; empty if there is none.
    pub scan: String,
}

/// How far an erasure is in one channel. A legal hold postpones it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ChannelState {
    Pending,
    Done,
    Held,
}

impl Store {
    /// Locks out an account and its programs, removes what the database has about the account, and leaves the rest to jobs.
    pub async fn begin_erasure(&self, actor: UserId, user: UserId, epoch: Epoch) -> Result<(), sqlx::Error> {
        let is_own = actor == user;
        let mut changes = self.0.begin().await?;
        erase_account(&mut changes, user, is_own).await?;
        let (first, last) = ids_of(user);
        let programs = "SELECT user_id FROM accounts WHERE owner = $1 OR (user_id BETWEEN $2 AND $3 AND owner = '#' || $1)";
        let programs = sql!(programs, user, first, last).fetch_all(&mut *changes).await?;
        let job = "INSERT INTO erasures (tenant, user_id, stage, scan, epoch, due_ms) \
                   SELECT 0, user_id, 0, '', $2, 0 FROM accounts WHERE user_id = $1 \
                   ON CONFLICT (tenant, user_id) DO UPDATE SET stage = 0, due_ms = 0 WHERE erasures.stage = 2";
        let programs: Vec<UserId> = programs.iter().map(|row| parsed(row, 0)).collect::<Result<_, _>>()?;
        // Each program has its own entry, because a backup does not know which ones were handed over after it.
        for erased in [user].into_iter().chain(programs) {
            sql!(job, erased, epoch).execute(&mut *changes).await?;
            let action = LedgerAction::Erase { of: (ACCOUNTS_TENANT, erased), is_own };
            ledgers::queue(action, epoch).execute(&mut *changes).await?;
        }
        changes.commit().await
    }

    /// Begins the erasure of a user who has no account, or begins it again if it has finished. Returns `false` if the tenant
    /// has too many unfinished ones.
    pub async fn begin_bare_erasure(
        &self,
        (tenant, user): (Tenant, UserId),
        epoch: Epoch,
    ) -> Result<bool, sqlx::Error> {
        let others = "SELECT COUNT(*) FROM erasures WHERE epoch = $3 AND due_ms < $4 AND stage < 2 AND tenant = $1 AND user_id <> $2";
        if number(&sql!(others, tenant, user, epoch, i64::MAX).fetch_one(&self.0).await?, 0)?
            >= TENANT_ERASURES_MAX
        {
            return Ok(false);
        }
        if tenant == ACCOUNTS_TENANT {
            sql!("DELETE FROM reports WHERE queue = -1 AND user_id = $1", user).execute(&self.0).await?;
        }
        let job = "INSERT INTO erasures (tenant, user_id, stage, scan, epoch, due_ms, is_empty) VALUES ($1, $2, 0, '', $3, $4, 1) \
                   ON CONFLICT (tenant, user_id) DO UPDATE SET stage = 0, due_ms = $4 WHERE erasures.stage = 2";
        sql!(job, tenant, user, epoch, now()).execute(&self.0).await.map(|_| true)
    }

    /// Begins an erasure from a ledger, unless the restored database knows it. No profile or setting outlasts this call.
    pub async fn repeat_erasure(
        &self,
        of @ (tenant, user): (Tenant, UserId),
        is_own: bool,
        epoch: Epoch,
    ) -> Result<(), sqlx::Error> {
        if self.is_erased(of).await?.is_some() {
            return Ok(());
        }
        let mut changes = self.0.begin().await?;
        if tenant == ACCOUNTS_TENANT {
            erase_account(&mut changes, user, is_own).await?;
        }
        delete_user_rows(&mut changes, of).await?;
        let job = "INSERT INTO erasures (tenant, user_id, stage, scan, epoch, due_ms) VALUES ($1, $2, 0, '', $3, 0) \
                   ON CONFLICT DO NOTHING";
        sql!(job, tenant, user, epoch).execute(&mut *changes).await?;
        changes.commit().await
    }

    /// Returns whether an erasure has finished; `None` if none has begun.
    pub async fn is_erased(&self, (tenant, user): (Tenant, UserId)) -> Result<Option<bool>, sqlx::Error> {
        let stage = sql!("SELECT stage FROM erasures WHERE tenant = $1 AND user_id = $2", tenant, user);
        stage.fetch_optional(&self.0).await?.map(|row| Ok(row.try_get::<i64, _>(0)? == FINISHED)).transpose()
    }

    /// Whether an erasure has finished without finding a chat, a profile or settings.
    pub async fn found_nothing(&self, (tenant, user): (Tenant, UserId)) -> Result<bool, sqlx::Error> {
        // A node of 0.1 lists the channels, but leaves the column as it is.
        let empty = "SELECT stage FROM erasures WHERE tenant = $1 AND user_id = $2 AND stage = $3 AND is_empty = 1 \
                     AND NOT EXISTS (SELECT 1 FROM erasure_channels WHERE tenant = $1 AND user_id = $2)";
        Ok(sql!(empty, tenant, user, FINISHED).fetch_optional(&self.0).await?.is_some())
    }

    /// Takes the erasure that has waited longest. One that has finished or is from before a restore begins again.
    pub async fn lease_erasure(&self, epoch: Epoch) -> Result<Option<Erasure>, sqlx::Error> {
        let next = "SELECT user_id, stage, scan, epoch, due_ms, tenant FROM erasures \
                    WHERE (epoch = $1 AND due_ms <= $2) OR epoch < $1 OR epoch > $1 ORDER BY due_ms LIMIT 1";
        let Some(row) = sql!(next, epoch, now()).fetch_optional(&self.0).await? else { return Ok(None) };
        let tenant = Tenant(number(&row, 5)? as u32);
        let user: UserId = parsed(&row, 0)?;
        let mut changes = self.0.begin().await?;
        let is_listed = row.try_get::<i64, _>(1)? == LISTED && number(&row, 3)? == epoch.0;
        let stage = if is_listed { LISTED } else { NEW };
        let until = now() + JOB_LEASE.as_millis() as i64;
        let lease = "UPDATE erasures SET stage = $4, epoch = $5, due_ms = $6 WHERE tenant = $1 AND user_id = $2 AND due_ms = $3";
        if sql!(lease, tenant, user, number(&row, 4)?, stage, epoch, until)
            .execute(&mut *changes)
            .await?
            .rows_affected()
            == 0
        {
            return Ok(None);
        }
        if !is_listed {
            sql!(
                "UPDATE erasure_channels SET state = 0, seq = 0 WHERE tenant = $1 AND user_id = $2",
                tenant,
                user
            )
            .execute(&mut *changes)
            .await?;
        }
        changes.commit().await?;
        Ok(Some(Erasure { of: (tenant, user), is_listed, scan: row.try_get(2)? }))
    }

    /// Gives up the lease of an erasure that has not finished.
    pub async fn pause_erasure(
        &self,
        (tenant, user): (Tenant, UserId),
        until_ms: u64,
    ) -> Result<(), sqlx::Error> {
        let pause = "UPDATE erasures SET due_ms = $3 WHERE tenant = $1 AND user_id = $2 AND stage < $4";
        sql!(pause, tenant, user, until_ms, FINISHED).execute(&self.0).await.map(drop)
    }

    /// Adds the channels that the erasure does not know yet, and then stores where its search continues.
    pub async fn list_for_erasure(
        &self,
        (tenant, user): (Tenant, UserId),
        channels: &[ChannelId],
        scan: &str,
    ) -> Result<(), sqlx::Error> {
        for channels in channels.chunks(INSERTED_MAX) {
            let values =
                Vec::from_iter(channels.iter().map(|channel| format!("($1, $2, '{channel}')"))).join(", ");
            let new = format!(
                "INSERT INTO erasure_channels (tenant, user_id, channel) VALUES {values} ON CONFLICT DO NOTHING"
            );
            sql!(AssertSqlSafe(new), tenant, user).execute(&self.0).await?; // ids are hexadecimal
        }
        let listed = "UPDATE erasures SET stage = $3, scan = $4 WHERE tenant = $1 AND user_id = $2";
        sql!(listed, tenant, user, LISTED, scan).execute(&self.0).await.map(drop)
    }

    /// Returns the next channels in a state, each with the last event that was handled.
    pub async fn erasure_channels(
        &self,
        (tenant, user): (Tenant, UserId),
        state: ChannelState,
        after: ChannelId,
    ) -> Result<Vec<(ChannelId, Seq)>, sqlx::Error> {
        let rows = "SELECT channel, seq FROM erasure_channels WHERE tenant = $1 AND user_id = $2 AND state = $3 \
                    AND channel > $4 ORDER BY channel LIMIT $5";
        let rows = sql!(rows, tenant, user, state as i64, after, ERASURE_CHANNELS).fetch_all(&self.0).await?;
        rows.iter().map(|row: &AnyRow| Ok((parsed(row, 0)?, Seq(number(row, 1)?)))).collect()
    }

    /// Returns all channels in which a legal hold has stopped an erasure.
    pub async fn held_channels(
        &self,
        (tenant, user): (Tenant, UserId),
    ) -> Result<Vec<ChannelId>, sqlx::Error> {
        let rows = "SELECT channel FROM erasure_channels WHERE tenant = $1 AND user_id = $2 AND state = $3 ORDER BY channel";
        let rows = sql!(rows, tenant, user, ChannelState::Held as i64).fetch_all(&self.0).await?;
        rows.iter().map(|row| parsed(row, 0)).collect()
    }

    /// Stores the progress of an erasure in one channel.
    pub async fn advance_erasure(
        &self,
        (tenant, user): (Tenant, UserId),
        channel: ChannelId,
        state: ChannelState,
        seq: Seq,
    ) -> Result<(), sqlx::Error> {
        let change = "UPDATE erasure_channels SET state = $4, seq = $5, changed_ms = $6 \
                      WHERE tenant = $1 AND user_id = $2 AND channel = $3";
        sql!(change, tenant, user, channel, state as i64, seq, now()).execute(&self.0).await.map(drop)
    }

    /// Held channels are tried again later.
    pub async fn finish_erasure(&self, (tenant, user): (Tenant, UserId)) -> Result<(), sqlx::Error> {
        let mut changes = self.0.begin().await?;
        if tenant == ACCOUNTS_TENANT {
            anonymize(&mut changes, user).await?; // a request may have been in flight at the beginning
        }
        let found = "UPDATE erasures SET is_empty = 0 WHERE tenant = $1 AND user_id = $2 \
             AND (EXISTS (SELECT 1 FROM erasure_channels WHERE tenant = $1 AND user_id = $2) \
             OR EXISTS (SELECT 1 FROM backend_users WHERE tenant = $1 AND user_id = $2) \
             OR EXISTS (SELECT 1 FROM preferences WHERE tenant = $1 AND user_id = $2))";
        sql!(found, tenant, user).execute(&mut *changes).await?;
        delete_user_rows(&mut changes, (tenant, user)).await?;
        let finish = "UPDATE erasures SET stage = $3, due_ms = CASE WHEN EXISTS \
                      (SELECT 1 FROM erasure_channels WHERE tenant = $1 AND user_id = $2 AND state <> 1) \
                      THEN $4 ELSE $5 END WHERE tenant = $1 AND user_id = $2";
        sql!(finish, tenant, user, FINISHED, now() + JOB_REPEAT.as_millis() as i64, i64::MAX)
            .execute(&mut *changes)
            .await?;
        changes.commit().await?;
        self.0.empty_journal().await
    }
}

/// Removes what the database has about any user, with or without an account.
async fn delete_user_rows(
    changes: &mut Transaction,
    (tenant, user): (Tenant, UserId),
) -> Result<(), sqlx::Error> {
    for statement in [
        "DELETE FROM backend_users WHERE tenant = $1 AND user_id = $2",
        "DELETE FROM preferences WHERE tenant = $1 AND user_id = $2",
        "DELETE FROM reports WHERE queue = $1 AND user_id = $2",
        "UPDATE reports SET comment = '' WHERE queue = $1 AND reporter = $2",
    ] {
        sql!(statement, tenant, user).execute(&mut **changes).await?;
    }
    Ok(())
}

/// The changes with which the erasure of an account begins. No one gets rid of a report by erasing their own account.
async fn erase_account(changes: &mut Transaction, user: UserId, is_own: bool) -> Result<(), sqlx::Error> {
    anonymize(changes, user).await?;
    let (first, last) = ids_of(user);
    if !is_own {
        sql!("DELETE FROM reports WHERE queue = -1 AND user_id BETWEEN $1 AND $2", first, last)
            .execute(&mut **changes)
            .await?;
    }
    Ok(())
}

/// Returns the first and the last id that a user and the programs that they have made can have.
fn ids_of(user: UserId) -> (UserId, UserId) {
    if user.is_program() { (user, user) } else { user.person().ids() }
}

/// The row stays, so that apps have a name to show for the member.
async fn anonymize(changes: &mut Transaction, user: UserId) -> Result<(), sqlx::Error> {
    let former = sql!("SELECT name FROM accounts WHERE user_id = $1 AND created_ms > 0", user);
    if let Some(row) = former.fetch_optional(&mut **changes).await? {
        retire(changes, &row.try_get::<String, _>(0)?).await?;
    }
    super::addresses::erase(changes, user).await?;
    let account = "UPDATE accounts SET name = $2, display_name = 'Deleted account', password = '', identity = '', \
                   photo = '', status = '', role = 0, findable = 0, created_ms = 0, disabled_ms = $3 WHERE user_id = $1";
    let name = format!("deleted-{:016x}", random()?);
    sql!(account, user, name, now()).execute(&mut **changes).await?;
    links::end_all(user).execute(&mut **changes).await?;
    super::finding::index_person(changes, user, &[]).await?;
    for statement in [
        "UPDATE logins SET expires_ms = 0, device_name = '' WHERE user_id = $1",
        "DELETE FROM grants WHERE tenant = 0 AND user_id = $1",
        "DELETE FROM second_factors WHERE user_id = $1",
        "DELETE FROM preferences WHERE tenant = 0 AND user_id = $1",
        "UPDATE logins SET expires_ms = 0 WHERE user_id IN (SELECT user_id FROM accounts WHERE owner = $1)",
        "UPDATE reports SET comment = '' WHERE queue = -1 AND reporter = $1",
        "DELETE FROM incoming_webhooks WHERE tenant = 0 AND user_id = $1",
        "DELETE FROM scim_users WHERE user_id = $1",
        "DELETE FROM outgoing_webhooks WHERE tenant = 0 AND owner = $1",
    ] {
        sql!(statement, user).execute(&mut **changes).await?;
    }
    Ok(())
}

fn digest_of(name: &str) -> String {
    UserId::of("retired name", name).to_string()
}

/// Keeps others from choosing a name, because old mentions of it must not lead to a stranger.
pub(super) async fn retire(changes: &mut Transaction, name: &str) -> Result<(), sqlx::Error> {
    let retire = "INSERT INTO retired_names (digest) VALUES ($1) ON CONFLICT DO NOTHING";
    sql!(retire, digest_of(name)).execute(&mut **changes).await.map(drop)
}

/// Whether an account had this name before it was erased or renamed.
pub(super) async fn is_retired(changes: &mut Transaction, name: &str) -> Result<bool, sqlx::Error> {
    let row = sql!("SELECT digest FROM retired_names WHERE digest = $1", digest_of(name));
    Ok(row.fetch_optional(&mut **changes).await?.is_some())
}
