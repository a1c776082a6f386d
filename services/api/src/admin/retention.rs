//! Retention for single channels and for tenants. Every rule applies, also those of the configuration, so the shortest wins.

use std::time::Duration;

use axum::http::StatusCode;
use futures_util::{StreamExt, TryStreamExt, stream};
use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_database::{ACCOUNTS_TENANT, Rule};
use throng_runtime::{confirmed_unix_millis, unix_millis};
use throng_wire::frame::{FindExpired, RaiseFloor};
use throng_wire::{ChannelId, Code, ServerTs, Tenant, UserId};
use tokio::time::timeout;
use utoipa::ToSchema;

use super::{Admin, Position, surplus};
use crate::app::App;
use crate::app::extract::{Json, Query, id};
use crate::app::scan::Scan;
use crate::limits::{JOB_CHANNELS_IN_FLIGHT, JOB_POLL, JOB_REPEAT, JOB_TURN, RETENTION_RULES_MAX};
use crate::problem::Problem;

/// How long events are kept.
#[derive(Serialize, ToSchema)]
struct RetentionRule {
    tenant: u32,
    /// Missing for all channels of the tenant.
    #[serde(skip_serializing_if = "Option::is_none")]
    channel: Option<String>,
    /// Seconds.
    max_age: u64,
}

/// The rules that admins and the operator have set.
#[derive(Serialize, ToSchema)]
pub(super) struct RetentionRules {
    rules: Vec<RetentionRule>,
    /// The `cursor` of the next page. Missing on the last one.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
}

/// A rule to set or to remove.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct RetentionChange {
    /// Only the operator can name another than 0.
    #[serde(default)]
    tenant: u32,
    /// Leave it out for all channels of the tenant.
    #[schema(format = "id-but-zero", example = "00112233445566778899aabbccddeeff")]
    channel: Option<String>,
    /// Seconds, at least 1. Leave it out to remove the rule.
    #[schema(minimum = 1)]
    max_age: Option<u32>,
    /// Your own.
    #[serde(default)]
    password: String,
}

/// List the rules of retention
#[utoipa::path(get, path = "/v1/admin/retention", tag = "administration", responses(
    (status = 200, description = "Up to 100 rules, without those in the configuration.", body = RetentionRules),
), params(Position))]
pub(super) async fn list_retention_rules(
    Admin(admin): Admin,
    Query(Position { cursor }): Query<Position>,
) -> Result<Json<RetentionRules>, Problem> {
    let parse = |from: String| {
        let (tenant, channel) = from.split_once('.')?;
        Some((Tenant(tenant.parse().ok()?), channel.parse().ok()?))
    };
    let (tenant, channel) = cursor
        .filter(|it| !it.is_empty())
        .map_or(Some((ACCOUNTS_TENANT, ChannelId::NIL)), parse)
        .ok_or_else(|| Problem::not_a_cursor(Code::PROTOCOL))?;
    let mut rules = admin.app.store().await?.rules(tenant, channel).await?;
    rules.retain(|rule| admin.login.is_none() || rule.tenant == ACCOUNTS_TENANT);
    let next = surplus(&mut rules).map(|rule| format!("{}.{}", rule.tenant.0, rule.channel));
    let rules = rules.into_iter().map(|rule| {
        let channel = (rule.channel != ChannelId::NIL).then(|| rule.channel.to_string());
        RetentionRule { tenant: rule.tenant.0, channel, max_age: rule.max_age_s }
    });
    Ok(Json(RetentionRules { rules: rules.collect(), next }))
}

/// Set how long messages and their files are kept
///
/// Older ones are deleted for good, except under a legal hold. That begins after an hour, so that a mistake can be undone,
/// and is repeated every hour, or every `max_age` if that is shorter.
#[utoipa::path(put, path = "/v1/admin/retention", tag = "administration", responses(
    (status = 204, description = "The rule is stored. The answer does not show whether the channel exists."),
    (status = 422, description = "The age is 0, or there are too many rules.", body = Problem),
), request_body = RetentionChange)]
pub(super) async fn set_retention_rule(
    Admin(admin): Admin,
    Json(change): Json<RetentionChange>,
) -> Result<StatusCode, Problem> {
    let tenant = Tenant(change.tenant);
    let channel = change.channel.as_deref().map(id::<ChannelId>).transpose()?;
    admin.require(tenant == ACCOUNTS_TENANT, "Only the operator sets rules for other tenants.")?;
    if change.max_age == Some(0) || channel == Some(ChannelId::NIL) {
        return Err(Problem::new(Code::LIMIT, "Neither the age nor the id of the channel can be zero."));
    }
    admin.confirm(&change.password).await?;
    // Admins read the log, and must not learn the channels of other tenants.
    let place =
        channel.map_or_else(|| "all channels".to_owned(), |id| format!("channel {:.8}…", id.to_string()));
    let age = change.max_age.map_or_else(|| "no limit".to_owned(), |age| format!("{age} s"));
    admin.record("retention", UserId::NIL, &format!("{age} for {place} of tenant {}", tenant.0)).await?;
    let wait = if admin.login.is_some() { JOB_REPEAT } else { pause(change.max_age.unwrap_or(0).into()) };
    let due_ms = unix_millis() + wait.as_millis() as u64;
    match admin
        .app
        .store()
        .await?
        .set_rule(
            (tenant, channel.unwrap_or(ChannelId::NIL)),
            change.max_age,
            (due_ms, admin.app.host.epoch()),
        )
        .await?
    {
        true => Ok(StatusCode::NO_CONTENT),
        false => Err(Problem::new(Code::LIMIT, format!("A server has at most {RETENTION_RULES_MAX} rules."))),
    }
}

fn pause(max_age_s: u64) -> Duration {
    JOB_REPEAT.min(Duration::from_secs(max_age_s))
}

/// Applies the rule that has waited longest, for a while. Returns whether any was due.
pub(crate) async fn take_turn(app: &App) -> Result<bool, Problem> {
    let store = app.store().await?;
    let Some(mut rule) = store.lease_rule(app.host.epoch()).await? else { return Ok(false) };
    let wait = match timeout(JOB_TURN, apply(app, &mut rule)).await {
        Ok(Ok(())) => pause(rule.max_age_s),
        Ok(Err(problem)) => {
            app.counters.count_job_failure(&"retention", problem);
            JOB_POLL
        }
        Err(_) => Duration::ZERO,
    };
    store.postpone_rule(&rule, unix_millis() + wait.as_millis() as u64).await?;
    Ok(true)
}

async fn apply(app: &App, rule: &mut Rule) -> Result<(), Problem> {
    let service = Bearer::service(rule.tenant);
    let cutoff = ServerTs(confirmed_unix_millis().saturating_sub(rule.max_age_s * 1_000));
    let expire = |channel| async move {
        loop {
            let floor = match app.ask(service, FindExpired { channel, cutoff }).await {
                Err(problem) if problem.is(Code::NOT_FOUND) => None,
                expired => expired?.floor,
            };
            let Some(floor) = floor else { return Ok::<_, Problem>(()) };
            app.ask(service, RaiseFloor { channel, floor }).await?;
        }
    };
    if rule.channel != ChannelId::NIL {
        return expire(rule.channel).await;
    }
    let mut scan = Some(Scan::parse(&rule.scan).unwrap_or_default());
    while let Some(position) = scan {
        let step = async {
            let (channels, next) = position.step(app, service.tenant).await?;
            stream::iter(channels)
                .map(expire)
                .buffer_unordered(JOB_CHANNELS_IN_FLIGHT)
                .try_collect()
                .await
                .map(|()| next)
        };
        // A shard that is down waits for the next round.
        let next = step.await.unwrap_or_else(|problem| {
            app.counters.count_job_failure(&"retention", problem);
            Some(position.next_shard())
        });
        (scan, rule.scan) = (next, next.map(|it| it.to_string()).unwrap_or_default());
    }
    Ok(())
}
