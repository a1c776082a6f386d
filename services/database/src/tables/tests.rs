//! Statements on tables with more rows than their limits. Signing up that many people would take minutes.

use sqlx::AssertSqlSafe;
use tempfile::TempDir;
use throng_api_core::finding::{Query, keys};
use throng_wire::{ChannelId, Epoch, UserId};

use super::parameters::sql;
use super::*;
use crate::limits::{
    CANDIDATES_MAX, DELIVERIES_PER_LANE, ERASURE_CHANNELS, FOUND_GROUPS_MAX, FOUND_PEOPLE_MAX,
    NAME_KEYS_PER_ROUND,
};
use crate::{ACCOUNTS_TENANT, Database, Store};

async fn created() -> (TempDir, Store) {
    let dir = tempfile::tempdir().expect("a directory");
    let store = Store::new(&Database::File(dir.path().join("db"))).expect("a database");
    store.migrate().await.expect("created");
    (dir, store)
}

/// Adds crowds of people, each with one display name. Their ids and usernames ascend.
async fn add_people(store: &Store, crowds: &[(&str, usize)]) {
    for (crowd, &(name, count)) in crowds.iter().enumerate() {
        let id = format!("printf('%016x%016x', {crowd}, n)");
        let accounts = format!(
            "INSERT INTO accounts (user_id, subject, name, display_name, password, created_ms) \
             SELECT {id}, {id}, {id}, '{name}', '', 0 FROM numbers"
        );
        insert_numbered(store, count, &accounts).await;
        index_crowd(store, "people", &id, (name, count)).await;
    }
}

/// `id` is an expression of `n`.
async fn index_crowd(store: &Store, scope: &str, id: &str, (name, count): (&str, usize)) {
    let keys = Vec::from_iter(keys(&[name]).iter().map(|key| format!("('{key}')"))).join(", ");
    let parts =
        format!("INSERT INTO name_parts SELECT '{scope}', column1, {id} FROM (VALUES {keys}), numbers");
    insert_numbered(store, count, &parts).await;
}

/// Runs an INSERT that selects from `numbers`, in which `n` counts from 1.
async fn insert_numbered(store: &Store, count: usize, insert: &str) {
    let numbers = format!(
        "WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < {count})"
    );
    sqlx::query(AssertSqlSafe(format!("{numbers} {insert}"))).execute(&store.0).await.expect("inserted");
}

/// Returns the display names that a text finds, and whether they are all.
async fn found(store: &Store, text: &str) -> (Vec<String>, bool) {
    let found = store.people_like(&Query::new(text).expect("long enough")).await.expect("searched");
    (found.hits.into_iter().map(|person| person.display_name).collect(), found.is_complete)
}

#[tokio::test]
async fn common_names_hide_no_one_who_has_both() {
    let (_dir, store) = created().await;
    let crowd = NAME_KEYS_PER_ROUND[0] + 1;
    let rare = [("Patricia Smith", 1), ("Jo Smith", 1), ("Smith Q", 1)];
    add_people(&store, &[&[("Bo Smith", crowd), ("Patricia Wu", crowd)][..], &rare].concat()).await;
    for text in ["Smith Patricia", "Patricia Smith", "Smith Pat", "pat smith", "sm pa", "Smith P"] {
        assert_eq!(found(&store, text).await.0, ["Patricia Smith"], "{text}");
    }
    assert_eq!(found(&store, "smith jo").await, (vec!["Jo Smith".into()], true));
    assert_eq!(found(&store, "smith wu").await, (Vec::new(), true));
    assert_eq!(found(&store, "q smith").await, (vec!["Smith Q".into()], false), "no key begins with the Q");
    let (smiths, is_complete) = found(&store, "smith").await;
    assert!(smiths.len() >= FOUND_PEOPLE_MAX && !is_complete);
}

#[tokio::test]
async fn similar_names_do_not_crowd_out_the_one_that_was_typed_in_either_order() {
    let (_dir, store) = created().await;
    let crowd = 2 * FOUND_PEOPLE_MAX;
    add_people(&store, &[("Ann Leeds", crowd), ("Joann Lee", crowd), ("Ann Lee", 1)]).await;
    for text in ["ann lee", "lee ann"] {
        let (names, is_complete) = found(&store, text).await;
        assert_eq!((&*names[0], is_complete), ("Ann Lee", false), "{text}");
    }
}

#[tokio::test]
async fn disabled_accounts_and_long_common_beginnings_hide_no_one() {
    let (_dir, store) = created().await;
    add_people(
        &store,
        &[
            ("Eve Adams", 3 * FOUND_PEOPLE_MAX),
            ("Zoe Adams", 1),
            ("Константин", CANDIDATES_MAX),
            ("Константинов", 1),
        ],
    )
    .await;
    let disable = sql!("UPDATE accounts SET disabled_ms = 1 WHERE display_name = 'Eve Adams'");
    disable.execute(&store.0).await.expect("disabled");
    assert_eq!(found(&store, "adams").await, (vec!["Zoe Adams".into()], true));
    assert_eq!(found(&store, "константинов").await, (vec!["Константинов".into()], true));
}

#[tokio::test]
async fn small_groups_hide_neither_a_large_one_nor_one_with_a_further_word() {
    let (_dir, store) = created().await;
    let crowd = FOUND_GROUPS_MAX + 100;
    let id = "printf('%032x', n)";
    insert_numbered(
        &store,
        crowd,
        &format!("INSERT INTO listed_groups SELECT {id}, '0', 'Chess', 2 FROM numbers"),
    )
    .await;
    index_crowd(&store, "0", id, ("Chess", crowd)).await;
    let [small, large] = [1, 2].map(|byte| ChannelId([byte; 16]));
    for (channel, entry) in [(small, ("Oslo chess", 1)), (large, ("Chess", 900))] {
        store.list_group(ACCOUNTS_TENANT, channel, Some(entry)).await.expect("listed");
    }
    for (text, expected) in [("chess oslo", (small, true)), ("chess", (large, false))] {
        let query = Query::new(text).expect("long enough");
        let found = store.groups_like(ACCOUNTS_TENANT, &query).await.expect("searched");
        assert_eq!((found.hits[0].channel, found.is_complete), expected, "{text}");
    }
}

#[tokio::test]
async fn an_erasure_names_all_channels_under_a_hold() {
    let (_dir, store) = created().await;
    let count = ERASURE_CHANNELS as usize + 1;
    let user = UserId([1; 16]);
    let held = ChannelState::Held as i64;
    let insert = format!(
        "INSERT INTO erasure_channels (tenant, user_id, channel, state) SELECT 0, '{user}', printf('%032x', n), {held} FROM numbers"
    );
    insert_numbered(&store, count, &insert).await;
    assert_eq!(store.held_channels((ACCOUNTS_TENANT, user)).await.expect("read").len(), count);
}

#[tokio::test]
async fn the_backlog_of_one_lane_of_webhooks_does_not_starve_another() {
    let (_dir, store) = created().await;
    let count = Lane::ALL.len() * DELIVERIES_PER_LANE + 1;
    let [fast, slow] = [Lane::Services, Lane::SlowServices].map(|lane| lane as i64);
    let hooks = format!(
        "INSERT INTO outgoing_webhooks (tenant, owner, name, channel, id, is_service, device, issued_s, shard, url, secret, \
         since_ms, lane, signer, expires_s, due_ms, headers) \
         SELECT n, '', '', '', n, 1, '', 0, 0, '', '', 0, CASE n WHEN {count} THEN {slow} ELSE {fast} END, '', 0, 0, '' FROM numbers"
    );
    insert_numbered(&store, count, &hooks).await;
    let cursors = "INSERT INTO webhook_cursors (webhook, channel, head_epoch, head, queued_ms, epoch, seq, ts) \
                   SELECT n, '', 1, 1, 1, 0, 0, 0 FROM numbers";
    insert_numbered(&store, count, cursors).await;
    let due = store.due(Epoch(1)).await.expect("read");
    let counts = Lane::ALL.map(|lane| due.iter().filter(|(_, other)| *other == lane).count());
    assert_eq!(counts, [0, 0, DELIVERIES_PER_LANE, 1]);
}
