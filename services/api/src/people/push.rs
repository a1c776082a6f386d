//! Push subscriptions of devices. They are stored at the user's shard, which decides who has to be notified.

use std::sync::Arc;

use axum::extract::State;
use axum::http::uri::Authority;
use axum::http::{StatusCode, Uri};
use base64::Engine;
use base64::engine::general_purpose::{URL_SAFE, URL_SAFE_NO_PAD};
use serde::{Deserialize, Serialize};
use throng_wire::limits::PUSH_ADDRESS_MAX;
use throng_wire::push::PushSubscription;
use throng_wire::{Code, frame};
use utoipa::ToSchema;

use crate::app::App;
use crate::app::caller::Caller;
use crate::app::extract::Json;
use crate::app::options::Push;
use crate::problem::Problem;

/// The key of the server.
#[derive(Serialize, ToSchema)]
pub(crate) struct PushKey {
    /// The `applicationServerKey` for `pushManager.subscribe`, base64url.
    public_key: String,
}

/// Whether this device gets notifications.
#[derive(Serialize, ToSchema)]
pub(crate) struct PushState {
    /// False if the device has never subscribed, or if its provider has ended the subscription.
    subscribed: bool,
    /// Whether the provider has refused the latest notification. The server's log has the reason.
    refused: bool,
}

/// Where a device gets notifications: the JSON of a browser's `PushSubscription`, `app` and `token`, or only a `token`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewSubscription {
    /// URL of the browser's push service.
    #[schema(format = "push-endpoint", example = "https://push.example/send/abc")]
    endpoint: Option<String>,
    keys: Option<BrowserKeys>,
    /// Browsers add it. It is ignored.
    #[serde(rename = "expirationTime")]
    _expiration_time: Option<f64>,
    /// Set it if `endpoint` is from UnifiedPush. The device then also gets badges and removals.
    unified_push: Option<bool>,
    /// The name that the operator has given to your app for APNs or FCM.
    app: Option<String>,
    /// The device's token from APNs, in hexadecimal, or from FCM. Without `app`, the operator's webhook gets it.
    #[schema(format = "push-token")]
    token: Option<String>,
}

/// Keys of a browser.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BrowserKeys {
    /// Public key, base64url.
    #[schema(format = "push-key")]
    p256dh: String,
    /// Authentication secret, base64url.
    #[schema(format = "push-secret")]
    auth: String,
}

/// Get the key for push subscriptions
#[utoipa::path(get, path = "/v1/push", tag = "push", responses(
    (status = 200, description = "The public key of this server.", body = PushKey),
    (status = 503, description = "This server sends no notifications.", body = Problem),
), security(()))]
pub(crate) async fn show_push_key(State(app): State<Arc<App>>) -> Result<Json<PushKey>, Problem> {
    Ok(Json(PushKey { public_key: push_of(&app)?.public_key.clone() }))
}

/// Check the notifications of this device
///
/// A browser may keep a subscription that its push service has ended. If the server has lost one that you have sent, make a
/// new one instead of sending it again.
#[utoipa::path(get, path = "/v1/devices/self/push", tag = "push", responses(
    (status = 200, description = "The state of the subscription.", body = PushState),
))]
pub(crate) async fn show_push_state(caller: Caller) -> Result<Json<PushState>, Problem> {
    let frame::PushState { is_subscribed, is_refused } = caller.ask(frame::CheckPush).await?;
    Ok(Json(PushState { subscribed: is_subscribed, refused: is_refused }))
}

/// Get notifications on this device
///
/// A notification is sent for each channel with new messages while you are away on all devices. It names the channel
/// and the newest event, never the text. The subscription replaces an earlier one of this device, and ends with its
/// login.
#[utoipa::path(put, path = "/v1/devices/self/push", tag = "push", responses(
    (status = 204, description = "This device gets notifications."),
    (status = 400, description = "The subscription is incomplete.", body = Problem),
    (status = 403, description = "The server does not use this push service.", body = Problem),
    (status = 503, description = "This server sends no notifications.", body = Problem),
), request_body = NewSubscription)]
pub(crate) async fn subscribe_to_push(
    caller: Caller,
    Json(new): Json<NewSubscription>,
) -> Result<StatusCode, Problem> {
    let subscription = read(new, push_of(&caller.app)?)?;
    set(&caller, Some(subscription)).await
}

/// End notifications on this device
#[utoipa::path(delete, path = "/v1/devices/self/push", tag = "push", responses(
    (status = 204, description = "This device gets no more notifications."),
))]
pub(crate) async fn unsubscribe_from_push(caller: Caller) -> Result<StatusCode, Problem> {
    set(&caller, None).await
}

async fn set(caller: &Caller, subscription: Option<PushSubscription>) -> Result<StatusCode, Problem> {
    caller.ask(frame::Push { subscription, issued_s: caller.bearer.issued_s }).await?;
    Ok(StatusCode::NO_CONTENT)
}

fn push_of(app: &App) -> Result<&Push, Problem> {
    let off = || Problem::turned_off("This server sends no push notifications.");
    app.push.as_ref().ok_or_else(off)
}

fn read(new: NewSubscription, push: &Push) -> Result<PushSubscription, Problem> {
    let wrong = |detail: &str| Problem::new(Code::PROTOCOL, detail);
    let subscription = match (new.endpoint, new.keys, new.token, new.app) {
        (Some(endpoint), Some(keys), None, None) => {
            let is_allowed =
                endpoint.starts_with("https://") || (push.allow_private && endpoint.starts_with("http://"));
            if !is_allowed {
                return Err(wrong("endpoint is not an https URL."));
            }
            if !is_listed(&endpoint, push) {
                return Err(Problem::new(
                    Code::FORBIDDEN,
                    "This server does not use the push service of endpoint. Its setting push.services lists those that it does.",
                ));
            }
            let p256dh = decode(&keys.p256dh).filter(|key: &[u8; 65]| key[0] == 4);
            PushSubscription::Web {
                endpoint,
                p256dh: p256dh.ok_or_else(|| wrong("keys.p256dh is not a public key."))?,
                auth: decode(&keys.auth).ok_or_else(|| wrong("keys.auth is not a secret of 16 bytes."))?,
                is_app: new.unified_push == Some(true),
            }
        }
        (None, None, Some(token), Some(app)) => match push.apps.iter().find(|(name, _)| *name == app) {
            Some((_, settings)) if settings.accepts(&token) => PushSubscription::App { app, token },
            Some(_) => return Err(wrong("token is not a device token. Send those of APNs in hexadecimal.")),
            None => {
                return Err(wrong(
                    "This server has no such app in push.apns or push.fcm. Give a name from there, or add the app.",
                ));
            }
        },
        (None, None, Some(token), None) if push.has_webhook => PushSubscription::Webhook { token },
        (None, None, Some(_), None) => {
            return Err(wrong("Send app too: this server has no webhook for other providers."));
        }
        _ => return Err(wrong("Send endpoint and keys, or app and token.")),
    };
    match subscription.address().len() {
        1..=PUSH_ADDRESS_MAX => Ok(subscription),
        _ => Err(Problem::new(Code::LIMIT, "endpoint and token have 1 to 1024 bytes.")),
    }
}

/// Whether the host of a URL is in a list of push services. Otherwise, users could make the server send requests to any
/// host. A port or capital letters would make it count as another host, with its own share of the requests in flight.
fn is_listed(url: &str, push: &Push) -> bool {
    let uri: Option<Uri> = url.parse().ok();
    let authority = uri.as_ref().and_then(Uri::authority);
    let is_plain = |authority: &&Authority| authority.as_str() == authority.host().to_ascii_lowercase();
    let host = authority.filter(|authority| push.allow_private || is_plain(authority)).map(Authority::host);
    let matches = |host: &str, service: &String| match service.strip_prefix('*') {
        Some(end) => host.ends_with(end),
        None => host == service,
    };
    host.is_some_and(|host| push.services.iter().any(|service| matches(host, service)))
}

/// Decodes base64url with or without padding.
fn decode<const N: usize>(text: &str) -> Option<[u8; N]> {
    let bytes = URL_SAFE_NO_PAD.decode(text).or_else(|_| URL_SAFE.decode(text)).ok()?;
    bytes.try_into().ok()
}
