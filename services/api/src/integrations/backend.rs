//! The requests that only a service token can make.

use std::sync::Arc;

use axum::Extension;
use axum::extract::State;
use axum::http::StatusCode;
use futures_util::future::try_join_all;
use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_api_core::limits::ACCESS_TOKEN_TIME;
use throng_wire::{ChannelId, Code, Tenant, UserId};
use utoipa::ToSchema;

use crate::app::App;
use crate::app::caller::Caller;
use crate::app::extract::{Backend, Json, Path, Query, id, time};
use crate::app::scan::Scan;
use crate::channels::settings::{Details, describe};
use crate::limits::{
    LISTED_CHANNELS, LISTING_DETAILS_IN_FLIGHT, LISTING_FULL_STEPS_MAX, LISTING_STEPS_MAX, SUBJECT_BYTES_MAX,
};
use crate::problem::Problem;

/// A device of one of your users.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewToken {
    /// Your permanent id of the user, 1 to 128 bytes. It does not begin with `sub:`, and has no space or tab at its ends.
    #[schema(format = "subject", example = "customer-17")]
    subject: String,
    /// 16 hexadecimal digits, which each installation of your app draws once.
    #[schema(format = "device-id", example = "00112233aabbccdd")]
    device: String,
    /// When the user has last proved to you who they are, Unix milliseconds. It becomes the claim `auth_time`, which must be
    /// recent for `POST /v1/me/key-permit`.
    #[schema(format = "unix-ms", example = 1_790_000_000_000_u64)]
    authenticated: Option<u64>,
    /// Whether the user may create chats, add people and make invitation links. On a public server, it is false by default.
    may_add: Option<bool>,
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
    (status = 403, description = "This needs a service token, or the user was erased.", body = Problem),
), request_body = NewToken)]
pub(crate) async fn issue_token(
    State(app): State<Arc<App>>,
    Backend(service): Backend,
    Json(NewToken { subject, device, authenticated, may_add }): Json<NewToken>,
) -> Result<(Extension<UserId>, Json<AccessToken>), Problem> {
    // Either would let a user who chooses their own id pass for another: HTTP trims the header Throng-User.
    if subject.starts_with("sub:") || subject.trim_matches([' ', '\t']) != subject {
        let sentence = "Give the subject without `sub:` in front, and without a space or a tab at its ends.";
        return Err(Problem::new(Code::LIMIT, sentence));
    }
    let subject = subject.as_str();
    if !(1..=SUBJECT_BYTES_MAX).contains(&subject.len()) {
        return Err(Problem::new(Code::LIMIT, format!("A subject has 1 to {SUBJECT_BYTES_MAX} bytes.")));
    }
    let (_, user) = app.user_of_backend(service, app.host.user_of(subject)).await?;
    app.check_not_erased(Bearer { user, ..service }).await?;
    let auth_time = authenticated.map(|ms| time("authenticated", ms)).transpose()?.map(|ms| ms.0 / 1_000);
    let is_managed = may_add.or(app.integrations.options.users_may_add) != Some(true);
    let token =
        app.host.issue_in(service.tenant, subject, id(&device)?, ACCESS_TOKEN_TIME, (auth_time, is_managed));
    Ok((Extension(user), AccessToken::json(token, user))) // the audit log names the user
}

/// Which logins to end.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Devices {
    /// Id of the only device to log out. Without it, all are.
    #[param(format = "device-id")]
    device: Option<String>,
}

/// Log out one of your users
///
/// The tokens that were issued until now stop working, and the sessions and notifications of their devices end. A new token works.
#[utoipa::path(post, path = "/v1/service/users/{user}/logout", tag = "backend", responses(
    (status = 204, description = "The user is logged out."),
    (status = 403, description = "This needs a service token, or the user has an account.", body = Problem),
    (status = 503, description = "The logout is not confirmed yet. Repeat the request.", body = Problem),
), params(Devices))]
pub(crate) async fn log_out_user(
    State(app): State<Arc<App>>,
    Backend(service): Backend,
    Path(user): Path<String>,
    Query(Devices { device }): Query<Devices>,
) -> Result<(Extension<UserId>, StatusCode), Problem> {
    let (tenant, user) = app.user_of_backend(service, app.user_id(&user)?).await?;
    match device {
        Some(device) => app.revoke_device(tenant, user, id(&device)?).await?,
        None => app.end_all_logins(tenant, user).await?,
    }
    Ok((Extension(user), StatusCode::NO_CONTENT)) // the audit log names the user
}

impl App {
    /// Checks that a backend may manage a user: it cannot take over or erase an account, or revoke another backend.
    pub(crate) async fn user_of_backend(
        &self,
        service: Bearer,
        user: UserId,
    ) -> Result<(Tenant, UserId), Problem> {
        let has_account = match self.accounts_of(service.tenant).await? {
            Some(store) => !store.people(&[user]).await?.is_empty(),
            None => false,
        };
        if has_account || user.is_service() {
            return Err(Problem::new(
                Code::FORBIDDEN,
                "This is an account or a service, not one of your users.",
            ));
        }
        Ok((service.tenant, user))
    }
}

/// Some channels of a tenant.
#[derive(Serialize, ToSchema)]
pub(crate) struct ChannelIds {
    channels: Vec<String>,
    /// With `details`: the same channels with their heads and settings.
    #[serde(skip_serializing_if = "Option::is_none")]
    details: Option<Vec<Details>>,
    /// The `cursor` of the next page. Missing on the last one.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
    /// The tenant of your token.
    tenant: u32,
    /// Changes when the server is restored from a backup.
    epoch: u64,
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Position {
    /// `next` of the previous page.
    cursor: Option<String>,
    /// Whether the answer also has what `GET /v1/channels/{channel}` returns for each channel.
    #[serde(default)]
    details: bool,
}

/// List all channels of your tenant
///
/// Any page may be empty, so go on while there is a `next`. The channels of the last second may be missing.
#[utoipa::path(get, path = "/v1/service/channels", tag = "backend", responses(
    (status = 200, description = "One page.", body = ChannelIds),
    (status = 403, description = "This needs a service token.", body = Problem),
), params(Position))]
pub(crate) async fn list_tenant_channels(
    State(app): State<Arc<App>>,
    Backend(service @ Bearer { tenant, .. }): Backend,
    Query(Position { cursor, details }): Query<Position>,
) -> Result<Json<ChannelIds>, Problem> {
    let open = |cursor: String| Scan::parse(str::from_utf8(&app.integrations.cursors.open(&cursor)?).ok()?);
    let malformed = || Problem::not_a_cursor(Code::PROTOCOL);
    let mut scan = Some(cursor.map_or(Some(Scan::default()), open).ok_or_else(malformed)?);
    let epoch = app.host.epoch();
    let mut channels = Vec::new();
    let mut full_steps = 0;
    for _ in 0..LISTING_STEPS_MAX {
        let Some(position) =
            scan.filter(|_| channels.len() < LISTED_CHANNELS && full_steps < LISTING_FULL_STEPS_MAX)
        else {
            break;
        };
        let (found, next) = position.step(&app, tenant).await?;
        channels.extend(found);
        full_steps += usize::from(next.is_some_and(Scan::is_within_shard));
        scan = next;
    }
    let next = scan.map(|position| app.integrations.cursors.seal(position.to_string().into())).transpose();
    let caller = Caller { app, bearer: Bearer { user: UserId::SERVICE, ..service } };
    let details = if details { Some(describe_all(&caller, &channels).await?) } else { None };
    Ok(Json(ChannelIds {
        channels: channels.iter().map(ToString::to_string).collect(),
        details,
        next: next.map_err(|error| Problem::internal(&error))?,
        tenant: tenant.0,
        epoch: epoch.0,
    }))
}

async fn describe_all(caller: &Caller, channels: &[ChannelId]) -> Result<Vec<Details>, Problem> {
    caller.charge(channels.len());
    let mut details = Vec::with_capacity(channels.len());
    for some in channels.chunks(LISTING_DETAILS_IN_FLIGHT) {
        let asked = Vec::from_iter(some.iter().map(|channel| describe(caller, *channel)));
        details.extend(try_join_all(asked).await?);
    }
    Ok(details)
}
