//! The requests that only a service token can make.

use std::sync::Arc;

use axum::Extension;
use axum::extract::State;
use serde::{Deserialize, Serialize};
use throng_api_core::limits::ACCESS_TOKEN_TIME;
use throng_wire::frame::{ChangeKinds, Consumer, FeedCursor, ReadFeed};
use throng_wire::{ChannelId, Code, ShardId, UserId, varint};
use utoipa::ToSchema;

use crate::app::App;
use crate::extract::{Backend, Json, Query, id};
use crate::host::Bearer;
use crate::limits::{LISTED_CHANNELS, LISTING_STEPS_MAX, SUBJECT_BYTES_MAX};
use crate::problem::Problem;

/// A device of one of your users.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewToken {
    /// Your permanent id of the user, 1 to 128 bytes. It may have `sub:` in front, as elsewhere.
    #[schema(example = "customer-17")]
    subject: String,
    /// 16 hexadecimal digits, which each installation of your app draws once.
    #[schema(example = "00112233aabbccdd")]
    device: String,
}

/// A token for sessions and for HTTP.
#[derive(Serialize, ToSchema)]
pub(crate) struct AccessToken {
    access_token: String,
    /// Seconds until it expires.
    expires_in: u64,
    /// Id of its user.
    user: String,
}

impl AccessToken {
    pub(super) fn json(access_token: String, user: UserId) -> Json<Self> {
        Json(Self { access_token, expires_in: ACCESS_TOKEN_TIME.as_secs(), user: user.to_string() })
    }
}

/// Issue a token for one of your users
#[utoipa::path(post, path = "/v1/service/tokens", tag = "backend", responses(
    (status = 200, description = "A token for the tenant of the service.", body = AccessToken),
    (status = 403, description = "This needs a service token.", body = Problem),
), request_body = NewToken, security(("access_token" = [])))]
pub(crate) async fn issue_token(
    State(app): State<Arc<App>>,
    Backend(service): Backend,
    Json(NewToken { subject, device }): Json<NewToken>,
) -> Result<(Extension<UserId>, Json<AccessToken>), Problem> {
    let subject = subject.strip_prefix("sub:").unwrap_or(&subject);
    if !(1..=SUBJECT_BYTES_MAX).contains(&subject.len()) {
        return Err(Problem::new(Code::LIMIT, format!("A subject has 1 to {SUBJECT_BYTES_MAX} bytes.")));
    }
    let user = app.host.user_of(subject);
    if let Some(store) = app.accounts_of(service.tenant).await?
        && !store.people(&[user]).await?.is_empty()
    {
        return Err(Problem::new(
            Code::FORBIDDEN,
            "This subject belongs to an account, which has to log in.",
        ));
    }
    let token = app.host.issue_in(service.tenant, subject, id(&device)?, ACCESS_TOKEN_TIME);
    Ok((Extension(user), AccessToken::json(token, user))) // the audit log names the user
}

/// Some channels of a tenant.
#[derive(Serialize, ToSchema)]
pub(crate) struct ChannelIds {
    channels: Vec<String>,
    /// The `cursor` of the next page. Missing on the last one.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
    /// The tenant of your token.
    tenant: u32,
    /// Changes when the server is restored from a backup.
    epoch: u64,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Position {
    cursor: Option<String>,
}

/// List all channels of your tenant
///
/// Any page may be empty, so go on while there is a `next`. The channels of the last second may be missing.
#[utoipa::path(get, path = "/v1/service/channels", tag = "backend", responses(
    (status = 200, description = "One page.", body = ChannelIds),
    (status = 403, description = "This needs a service token.", body = Problem),
), params(
    ("cursor" = Option<String>, Query, description = "`next` of the previous page."),
), security(("access_token" = [])))]
pub(crate) async fn all_channels(
    State(app): State<Arc<App>>,
    Backend(Bearer { tenant, .. }): Backend,
    Query(Position { cursor }): Query<Position>,
) -> Result<Json<ChannelIds>, Problem> {
    let position = cursor.map_or(Some((0, None)), |cursor| decode(&app.integrations.open(&cursor)?));
    let (mut shard, mut after) =
        position.ok_or_else(|| Problem::new(Code::PROTOCOL, "The cursor is not the `next` of a page."))?;
    let (shards, epoch, mut channels) =
        (app.feed.map_or(0, |feed| feed.shards), app.host.epoch(), Vec::new());
    for _ in 0..LISTING_STEPS_MAX {
        if shard >= shards || channels.len() >= LISTED_CHANNELS {
            break;
        }
        let scan = ReadFeed {
            slot: ShardId(shard).first_slot(shards),
            consumer: Consumer::Webhooks,
            kinds: ChangeKinds::EVENTS,
            after: Some(FeedCursor { epoch, bucket: varint::MAX, is_scan: true, after }),
        };
        let page = app.ask(Bearer::service(tenant), scan).await?;
        channels
            .extend(page.changes.iter().filter(|it| it.tenant == tenant).map(|it| it.channel.to_string()));
        after = page.next.and_then(|next| next.after);
        shard += u32::from(after.is_none());
    }
    let position = shard.to_be_bytes().into_iter().chain(after.into_iter().flat_map(|id| id.0));
    let next = (shard < shards).then(|| app.integrations.seal(position.collect())).transpose();
    Ok(Json(ChannelIds {
        channels,
        next: next.map_err(|error| Problem::internal(&error))?,
        tenant: tenant.0,
        epoch: epoch.0,
    }))
}

/// A shard, and the last id of it that was passed.
fn decode(position: &[u8]) -> Option<(u32, Option<ChannelId>)> {
    let (shard, after) = position.split_first_chunk()?;
    Some((u32::from_be_bytes(*shard), after.try_into().ok().map(ChannelId)))
}
