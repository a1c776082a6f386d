//! The devices on which a user is logged in.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_runtime::unix_millis;
use throng_wire::Code;
use throng_wire::frame::PermitKey;
use utoipa::ToSchema;

use crate::accounts::check_password;
use crate::app::App;
use crate::app::caller::Caller;
use crate::app::counters::Change;
use crate::app::extract::{Client, Json, Path, Verified, access_token, auth_time_of, id};
use crate::limits::{AUTH_TIME_LEAD, FRESH_LOGIN};
use crate::problem::Problem;

/// A device on which you are logged in.
#[derive(Serialize, ToSchema)]
pub(crate) struct Device {
    /// Id of the device, 16 hexadecimal digits.
    #[schema(example = "0123456789abcdef")]
    id: String,
    /// The `device_name` of the login.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Bob's laptop")]
    name: Option<String>,
    /// When it last got new tokens, Unix milliseconds. A device in use does so every 15 minutes.
    #[schema(example = 1_790_000_000_000_u64)]
    refreshed: u64,
    /// Whether it is the one that sends this request.
    is_current: bool,
}

/// Your devices.
#[derive(Serialize, ToSchema)]
pub(crate) struct Devices {
    devices: Vec<Device>,
}

/// List your devices
#[utoipa::path(get, path = "/v1/me/devices", tag = "accounts", responses(
    (status = 200, description = "Your devices, the most recently used first.", body = Devices),
))]
pub(crate) async fn list_devices(
    State(app): State<Arc<App>>,
    Verified(bearer): Verified,
) -> Result<Json<Devices>, Problem> {
    let user = app.owner(bearer).await?.user;
    let devices = app.store().await?.devices(user).await?.into_iter().map(|device| Device {
        id: device.id.to_string(),
        name: Some(device.name).filter(|name| !name.is_empty()),
        refreshed: device.refreshed_ms,
        is_current: device.id == bearer.device,
    });
    Ok(Json(Devices { devices: devices.collect() }))
}

/// Proof that the request comes from the owner of the account, and not only from someone with a token.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Confirmation {
    /// Your password. An account of the OpenID provider needs a login from the last ten minutes instead.
    #[serde(default)]
    pub(crate) password: String,
}

/// Log out one of your devices
///
/// Its tokens stop working, and its sessions and notifications on all servers end.
#[utoipa::path(post, path = "/v1/me/devices/{device}/logout", operation_id = "log_out_device", tag = "accounts", responses(
    (status = 204, description = "The device is logged out."),
    (status = 401, description = "The access token is invalid, or the password is wrong.", body = Problem),
    (status = 404, description = "You are not logged in on this device.", body = Problem),
    (status = 429, description = "Too many attempts.", body = Problem),
    (status = 503, description = "The logout is not confirmed yet. Repeat the request.", body = Problem),
), request_body = Confirmation)]
pub(crate) async fn log_out_device(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Verified(bearer): Verified,
    Path(device): Path<String>,
    Json(Confirmation { password }): Json<Confirmation>,
) -> Result<StatusCode, Problem> {
    let device = id(&device)?;
    check_password(&app, client, bearer, &password).await?;
    if !app.end_login(bearer.user, device).await? {
        return Err(Problem::new(Code::NOT_FOUND, "You are not logged in on this device."));
    }
    app.counters.count_change(Change::Logout, client, &bearer.user);
    Ok(StatusCode::NO_CONTENT)
}

/// Let this device replace your key for encryption
///
/// For ten minutes, it can then enroll under another key, which locks your other devices. A token whose claim `auth_time` is
/// from the last ten minutes needs no password. Users without an account need such a token.
#[utoipa::path(post, path = "/v1/me/key-permit", tag = "accounts", responses(
    (status = 204, description = "The device has the permit."),
    (status = 401, description = "The access token is invalid, or the password is wrong.", body = Problem),
    (status = 403, description = "The user must first prove to the issuer of the token who they are.", body = Problem),
    (status = 429, description = "Too many attempts.", body = Problem),
), request_body = Confirmation)]
pub(crate) async fn permit_key(
    Caller { app, bearer }: Caller,
    Client(client): Client,
    headers: HeaderMap,
    Json(Confirmation { password }): Json<Confirmation>,
) -> Result<StatusCode, Problem> {
    check_presence(&app, client, (bearer, &headers), &password).await?;
    app.ask(bearer, PermitKey).await?;
    app.counters.count_change(Change::KeyPermit, client, &bearer.user);
    Ok(StatusCode::NO_CONTENT)
}

/// Checks that the owner of a token is there: by a recent `auth_time` in the token, or by the password of an account.
pub(crate) async fn check_presence(
    app: &App,
    client: IpAddr,
    (bearer, headers): (Bearer, &HeaderMap),
    password: &str,
) -> Result<(), Problem> {
    let auth_time = access_token(headers).filter(|_| !bearer.is_service).and_then(auth_time_of);
    let now = Duration::from_millis(unix_millis());
    if auth_time.is_some_and(|time| (now - FRESH_LOGIN..now + AUTH_TIME_LEAD).contains(&time)) {
        return Ok(());
    }
    if app.has_login(bearer).await? != Some(true) {
        let sentence = "This needs a token whose claim auth_time, in Unix seconds, is from the last ten minutes. A backend gives `authenticated` to POST /v1/service/tokens for that.";
        return Err(Problem::new(Code::FORBIDDEN, sentence));
    }
    check_password(app, client, bearer, password).await.map(drop)
}
