//! The index by which people and listed groups are found.

use sqlx::any::AnyRow;
use sqlx::{AssertSqlSafe, Row};
use throng_api_core::finding::{Query, keys};
use throng_wire::{ChannelId, Tenant, UserId};

use super::Person;
use super::accounts::person;
use crate::limits::{FOUND_GROUPS_MAX, FOUND_MAX, FOUND_PEOPLE_MAX};
use crate::pool::Transaction;
use crate::{Store, decoding};

const PEOPLE: &str = "people";

/// The ids whose names may be, or may contain, a text. [`Store::like`] binds its parameters.
const CANDIDATES: &str = "SELECT id FROM (SELECT id FROM name_parts WHERE scope = $1 AND part = $2 LIMIT $5) AS exact UNION \
     SELECT id FROM (SELECT id FROM name_parts WHERE scope = $1 AND part >= $3 AND part < $4 ORDER BY part LIMIT $5) AS partly UNION \
     SELECT id FROM (SELECT id FROM name_parts WHERE scope = $1 AND part >= $6 AND part < $7 ORDER BY part LIMIT $5) AS reordered";

/// With a plain condition on `scope`, SQLite prefers the primary key, and reads the names of everyone.
const FORGET: &str = "DELETE FROM name_parts WHERE scope || '' = $1 AND id = $2";

impl Store {
    /// Returns people whose names may contain a text, and whose accounts are not disabled.
    pub async fn people_like(&self, query: &Query) -> Result<Vec<Person>, sqlx::Error> {
        let select = "SELECT user_id, name, display_name, photo, findable, owner, status FROM accounts \
                      WHERE disabled_ms = 0 AND user_id";
        let sql = format!("{select} IN ({CANDIDATES}) ORDER BY name");
        self.like(sql, (PEOPLE, FOUND_PEOPLE_MAX), query).await?.iter().map(person).collect()
    }

    /// Returns listed groups with their names, the largest first: those whose names may contain a text, or else any.
    pub async fn groups_like(
        &self,
        tenant: Tenant,
        query: Option<&Query>,
    ) -> Result<Vec<(ChannelId, String)>, sqlx::Error> {
        let scope = tenant.0.to_string();
        let rows = match query {
            Some(query) => {
                let sql = format!(
                    "SELECT channel, name FROM listed_groups WHERE channel IN ({CANDIDATES}) ORDER BY members DESC"
                );
                self.like(sql, (&scope, FOUND_GROUPS_MAX), query).await?
            }
            None => {
                let rows = sqlx::query(
                    "SELECT channel, name FROM listed_groups WHERE scope = $1 ORDER BY members DESC LIMIT $2",
                );
                rows.bind(scope).bind(FOUND_MAX as i64).fetch_all(&self.0).await?
            }
        };
        let group = |row: &AnyRow| {
            Ok((row.try_get::<String, _>(0)?.parse().map_err(|e| decoding(0, e))?, row.try_get(1)?))
        };
        rows.iter().map(group).collect()
    }

    async fn like(
        &self,
        sql: String,
        (scope, most): (&str, usize),
        query: &Query,
    ) -> Result<Vec<AnyRow>, sqlx::Error> {
        let rows = sqlx::query(AssertSqlSafe(sql)); // it consists of the literals above
        let [whole, part] = query.ranges();
        let rows = rows.bind(scope).bind(query.exact()).bind(whole.start).bind(whole.end).bind(most as i64);
        rows.bind(part.start).bind(part.end).fetch_all(&self.0).await
    }

    /// Puts a group into the directory with its name and its number of members, or takes it out.
    pub async fn list_group(
        &self,
        tenant: Tenant,
        channel: ChannelId,
        entry: Option<(&str, u64)>,
    ) -> Result<(), sqlx::Error> {
        let id = channel.to_string();
        let scope = tenant.0.to_string();
        let known = sqlx::query("SELECT name FROM listed_groups WHERE channel = $1 AND scope = $2");
        let known = known.bind(id.as_str()).bind(scope.as_str()).fetch_optional(&self.0).await?;
        let known = known.map(|row| row.try_get::<String, _>(0)).transpose()?;
        let name = entry.map(|(name, _)| name);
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
    let old = sqlx::query(FORGET);
    old.bind(scope).bind(id).execute(&mut **changes).await?;
    let values: Vec<_> = keys(names).iter().map(|key| format!("($1, '{key}', $2)")).collect();
    if values.is_empty() {
        return Ok(());
    }
    let sql = format!(
        "INSERT INTO name_parts (scope, part, id) VALUES {} ON CONFLICT DO NOTHING",
        values.join(", ")
    );
    // The keys consist of letters and digits.
    sqlx::query(AssertSqlSafe(sql)).bind(scope).bind(id).execute(&mut **changes).await.map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Database;

    #[tokio::test]
    async fn forgetting_a_name_does_not_read_the_others() {
        let dir = tempfile::tempdir().expect("a directory");
        let store = Store::new(&Database::File(dir.path().join("db"))).expect("a database");
        store.migrate().await.expect("created");
        let explain =
            sqlx::query(AssertSqlSafe(format!("EXPLAIN QUERY PLAN {FORGET}"))).bind(PEOPLE).bind("");
        let plan: String = explain.fetch_one(&store.0).await.expect("explained").get(3);
        assert!(plan.contains("name_parts_by_id"), "{plan}");
    }
}
