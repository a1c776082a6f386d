//! The index by which people and listed groups are found.

use std::str::FromStr;

use sqlx::{AssertSqlSafe, Row};
use throng_api_core::finding::{Query, keys};
use throng_wire::{ChannelId, Tenant, UserId};

use super::pool::Transaction;
use super::{Person, Store};
use crate::limits::FOUND_CANDIDATES_MAX;

const PEOPLE: &str = "people";

impl Store {
    /// Returns people whose names may contain a text. Those whose names end with it come first.
    pub(crate) async fn people_like(&self, query: &Query) -> Result<Vec<Person>, sqlx::Error> {
        self.people(&self.like::<UserId>(PEOPLE, query).await?).await
    }

    /// Returns listed groups whose names may contain a text, or else the largest.
    pub(crate) async fn groups_like(
        &self,
        tenant: Tenant,
        query: Option<&Query>,
    ) -> Result<Vec<ChannelId>, sqlx::Error> {
        let scope = tenant.0.to_string();
        if let Some(query) = query {
            return self.like(&scope, query).await;
        }
        let rows =
            sqlx::query("SELECT channel FROM listed_groups WHERE scope = $1 ORDER BY members DESC LIMIT $2");
        ids(rows.bind(scope).bind(FOUND_CANDIDATES_MAX as i64).fetch_all(&self.0).await?)
    }

    async fn like<T: FromStr + PartialEq>(&self, scope: &str, query: &Query) -> Result<Vec<T>, sqlx::Error> {
        let rows = sqlx::query(
            "SELECT id FROM name_parts WHERE scope = $1 AND part >= $2 AND part < $3 ORDER BY part LIMIT $4",
        );
        let (from, to) = query.range();
        ids(rows.bind(scope).bind(from).bind(to).bind(FOUND_CANDIDATES_MAX as i64).fetch_all(&self.0).await?)
    }

    /// Puts a group into the directory with its name and its number of members, or takes it out.
    pub(crate) async fn list_group(
        &self,
        tenant: Tenant,
        channel: ChannelId,
        entry: Option<(&str, u64)>,
    ) -> Result<(), sqlx::Error> {
        let (id, scope) = (channel.to_string(), tenant.0.to_string());
        let known = sqlx::query("SELECT name FROM listed_groups WHERE channel = $1 AND scope = $2");
        let known = known.bind(id.as_str()).bind(scope.as_str()).fetch_optional(&self.0).await?;
        let (known, name) =
            (known.map(|row| row.try_get::<String, _>(0)).transpose()?, entry.map(|(name, _)| name));
        if known.is_none() && entry.is_none() {
            return Ok(());
        }
        let mut changes = self.0.begin().await?;
        let change = match entry {
            Some((name, members)) => sqlx::query(
                "INSERT INTO listed_groups (channel, scope, name, members) VALUES ($1, $2, $3, $4) \
                 ON CONFLICT (channel) DO UPDATE SET name = $3, members = $4",
            )
            .bind(id.as_str())
            .bind(scope.as_str())
            .bind(name)
            .bind(members.cast_signed()),
            None => sqlx::query("DELETE FROM listed_groups WHERE channel = $1").bind(id.as_str()),
        };
        change.execute(&mut *changes).await?;
        if known.as_deref() != name {
            index(&mut changes, &scope, &id, name.as_slice()).await?;
        }
        changes.commit().await
    }
}

/// Replaces the names under which a person is found.
pub(super) async fn index_person(
    changes: &mut Transaction,
    user: UserId,
    names: &[&str],
) -> Result<(), sqlx::Error> {
    index(changes, PEOPLE, &user.to_string(), names).await
}

async fn index(changes: &mut Transaction, scope: &str, id: &str, names: &[&str]) -> Result<(), sqlx::Error> {
    let old = sqlx::query("DELETE FROM name_parts WHERE scope = $1 AND id = $2");
    old.bind(scope).bind(id).execute(&mut **changes).await?;
    let values: Vec<_> = keys(names).iter().map(|key| format!("($1, '{key}', $2)")).collect();
    if values.is_empty() {
        return Ok(());
    }
    let sql = format!(
        "INSERT INTO name_parts (scope, part, id) VALUES {} ON CONFLICT DO NOTHING",
        values.join(", ")
    );
    // The keys consist of hexadecimal digits.
    sqlx::query(AssertSqlSafe(sql)).bind(scope).bind(id).execute(&mut **changes).await.map(drop)
}

/// Reads the first column, without repetitions.
fn ids<T: FromStr + PartialEq>(rows: Vec<sqlx::any::AnyRow>) -> Result<Vec<T>, sqlx::Error> {
    let mut ids = Vec::new();
    for row in rows {
        let id = row.try_get::<String, _>(0)?.parse().ok().filter(|id| !ids.contains(id));
        ids.extend(id);
    }
    Ok(ids)
}
