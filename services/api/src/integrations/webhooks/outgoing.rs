//! How bots and backends set their outgoing webhooks.

use std::collections::BTreeMap;

use axum::Extension;
use axum::http::{HeaderMap, HeaderName, StatusCode};
use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_database::{Added, Outgoing, OutgoingStatus};
use throng_wire::frame::Describe;
use throng_wire::{Code, ShardId};
use utoipa::ToSchema;

use super::delivery::{endpoint, key_of};
use crate::app::caller::Caller;
use crate::app::counters::{Change, WebhookEvent};
use crate::app::extract::{Backend, Client, Json, Path, access_token, expiry_of, id, signer_of};
use crate::integrations::UsedKey;
use crate::limits::{
    WEBHOOK_HEADER_BYTES_MAX, WEBHOOK_HEADERS_MAX, WEBHOOK_NAME_BYTES_MAX, WEBHOOK_URL_BYTES_MAX,
};
use crate::problem::Problem;
use crate::random::random_hex;

/// Where events are posted.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewWebhook {
    /// An `https` URL with a public address, or one that the operator has listed.
    #[schema(format = "webhook-url", example = "https://backend.example/chat-events")]
    url: String,
    /// The key of the signatures: `whsec_`, and 24 to 64 random bytes in base64.
    #[schema(format = "webhook-secret")]
    secret: String,
    /// Id of the channel. A service may leave it out, and gets all channels of its tenant.
    #[schema(format = "id")]
    channel: Option<String>,
    /// Up to four headers that each request has. They cannot be read again.
    #[serde(default)]
    #[schema(example = json!({"Authorization": "Bearer 1234"}))]
    headers: BTreeMap<String, String>,
}

/// An outgoing webhook and its state.
#[derive(Serialize, ToSchema)]
pub(crate) struct Webhook {
    name: String,
    url: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    channel: Option<String>,
    /// Number of channels with events that the receiver has not accepted yet.
    waiting: u64,
    /// Number of requests that have failed in a row.
    failures: u64,
    /// Why the last request has failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<String>,
}

/// Your outgoing webhooks.
#[derive(Serialize, ToSchema)]
pub(crate) struct Webhooks {
    webhooks: Vec<Webhook>,
}

/// Set an outgoing webhook
///
/// It gets the events from now on. If it exists, it keeps its place, takes the new URL, secret and headers, and is tried again at
/// once. The receiver at a new URL first gets `{"type": "url_verification", "challenge": "…"}`, and must answer with the challenge.
#[utoipa::path(put, path = "/v1/webhooks/{name}", tag = "webhooks", responses(
    (status = 204, description = "The webhook is as requested."),
    (status = 403, description = "This needs the key of a bot, or a service token.", body = Problem),
    (status = 404, description = "There is no such channel, or the bot is not a member.", body = Problem),
    (status = 409, description = "The webhook exists for another channel.", body = Problem),
    (status = 422, description = "The name, URL, secret or a header is not allowed, the receiver has not agreed, or there are too many.", body = Problem),
), request_body = NewWebhook)]
pub(crate) async fn set_webhook(
    caller: Caller,
    backend: Option<Extension<Backend>>,
    Client(client): Client,
    Path(name): Path<String>,
    key: Option<Extension<UsedKey>>,
    headers: HeaderMap,
    Json(NewWebhook { url, secret, channel, headers: added }): Json<NewWebhook>,
) -> Result<StatusCode, Problem> {
    let app = &caller.app;
    let owner = owner(&caller, backend).await?;
    if !owner.is_service && key.is_none() {
        return Err(Problem::new(
            Code::FORBIDDEN,
            "A webhook would outlast this token. Send the key of the bot.",
        ));
    }
    let name = checked(&name)?;
    let refuse = |sentence| Err(Problem::new(Code::LIMIT, sentence));
    let channel = match channel {
        Some(channel) => Some(caller.ask(Describe { channel: id(&channel)? }).await?.channel),
        None if owner.is_service => None,
        None => return refuse("The webhook of a bot needs a channel."),
    };
    if key_of(&secret).is_none() {
        return refuse("A secret is whsec_ and 24 to 64 random bytes in base64: openssl rand -base64 32");
    }
    if url.len() > WEBHOOK_URL_BYTES_MAX
        || url.contains('#')
        || endpoint(app, &url, "").map_or(true, |it| it.is_forbidden())
    {
        app.counters.count_webhook(WebhookEvent::Refused, Some(owner), "its URL is not allowed");
        return refuse(
            "The URL must be https, have a public address and no user name, or be in integrations.private_urls of the server.",
        );
    }
    let added = header_lines(&added)?;
    let token = access_token(&headers).unwrap_or_default();
    let signer = signer_of(token).unwrap_or_default();
    let expires_s = expiry_of(token).unwrap_or(0);
    let shards = app.feed.map_or(1, |feed| feed.shards);
    let hook = Outgoing {
        id: random_hex::<8>()?,
        owner,
        signer,
        expires_s,
        url,
        secret,
        headers: added,
        failures: 0,
    };
    super::consent::obtain(app, &hook).await?;
    let of = channel.map(|channel| (channel, ShardId::of_channel(&channel, shards)));
    match app.store().await?.set_outgoing(name, &hook, of).await? {
        Added::Done => app.counters.count_change(Change::Webhook, client, &owner.user),
        Added::Taken => return Err(Problem::new(Code::CONFLICT, "This name is in use for another channel.")),
        Added::Full => {
            return refuse("You have too many webhooks, in all or for this channel. Delete one first.");
        }
    }
    Ok(StatusCode::NO_CONTENT)
}

/// List your outgoing webhooks
#[utoipa::path(get, path = "/v1/webhooks", tag = "webhooks", responses(
    (status = 200, description = "Your webhooks, in the order of their names.", body = Webhooks),
    (status = 403, description = "This needs the key of a bot, or a service token.", body = Problem),
))]
pub(crate) async fn list_webhooks(
    caller: Caller,
    backend: Option<Extension<Backend>>,
) -> Result<Json<Webhooks>, Problem> {
    let owner = owner(&caller, backend).await?;
    let mut webhooks = Vec::new();
    for status in caller.app.store().await?.outgoing_of(owner, caller.app.host.epoch()).await? {
        let OutgoingStatus { name, url, channel, mut failures, mut error, mut waiting, .. } = status;
        // The state would tell a former member when others write.
        if !owner.is_service
            && let Err(problem) = caller.ask(Describe { channel: id(&channel)? }).await
        {
            waiting = 0;
            failures = 0;
            error = problem.into_detail();
        }
        let [channel, error] = [channel, error].map(|text| Some(text).filter(|text| !text.is_empty()));
        webhooks.push(Webhook { name, url, channel, waiting, failures, error });
    }
    Ok(Json(Webhooks { webhooks }))
}

/// Delete an outgoing webhook
#[utoipa::path(delete, path = "/v1/webhooks/{name}", tag = "webhooks", responses(
    (status = 204, description = "At most one more request follows."),
    (status = 403, description = "This needs the key of a bot, or a service token.", body = Problem),
    (status = 404, description = "You have no such webhook.", body = Problem),
))]
pub(crate) async fn delete_webhook(
    caller: Caller,
    backend: Option<Extension<Backend>>,
    Client(client): Client,
    Path(name): Path<String>,
) -> Result<StatusCode, Problem> {
    let owner = owner(&caller, backend).await?;
    if !caller.app.store().await?.delete_outgoing(owner, Some(checked(&name)?)).await? {
        return Err(Problem::new(Code::NOT_FOUND, "You have no such webhook."));
    }
    caller.app.counters.count_change(Change::Webhook, client, &owner.user);
    Ok(StatusCode::NO_CONTENT)
}

/// People have no webhooks: members can see a bot, but could not see that a person's chats are forwarded.
async fn owner(caller: &Caller, backend: Option<Extension<Backend>>) -> Result<Bearer, Problem> {
    match backend {
        Some(Extension(Backend(service))) => Ok(service),
        None if caller.is_bot().await? => Ok(caller.bearer),
        None => {
            Err(Problem::new(Code::FORBIDDEN, "Outgoing webhooks need the key of a bot, or a service token."))
        }
    }
}

/// Returns the headers as they are stored. Those that frame, route or sign a request are Throng's own.
fn header_lines(headers: &BTreeMap<String, String>) -> Result<String, Problem> {
    const OWN: [&str; 7] = ["connection", "expect", "host", "keep-alive", "te", "trailer", "upgrade"];
    const OWN_FAMILIES: [&str; 4] = ["content-", "proxy-", "transfer-", "webhook-"];
    let mut lines = String::new();
    for (name, value) in headers {
        let is_free = |name: &HeaderName| {
            !OWN.contains(&name.as_str()) && !OWN_FAMILIES.iter().any(|it| name.as_str().starts_with(it))
        };
        let is_plain = value.bytes().all(|byte| byte == b' ' || byte.is_ascii_graphic());
        let Some(name) = HeaderName::try_from(name).ok().filter(|name| is_free(name) && is_plain) else {
            let sentence =
                format!("The header {name:?} is reserved, or it or its value is not one line of ASCII.");
            return Err(Problem::new(Code::LIMIT, sentence));
        };
        lines += &format!("{name}: {}\n", value.trim());
    }
    if headers.len() > WEBHOOK_HEADERS_MAX || lines.len() > WEBHOOK_HEADER_BYTES_MAX {
        let sentence = format!(
            "A webhook has up to {WEBHOOK_HEADERS_MAX} headers, with {WEBHOOK_HEADER_BYTES_MAX} bytes in all."
        );
        return Err(Problem::new(Code::LIMIT, sentence));
    }
    Ok(lines)
}

fn checked(name: &str) -> Result<&str, Problem> {
    let is_plain = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte));
    let sentence =
        format!("A name has 1 to {WEBHOOK_NAME_BYTES_MAX} letters, digits, dots, dashes and underscores.");
    (is_plain && (1..=WEBHOOK_NAME_BYTES_MAX).contains(&name.len()))
        .then_some(name)
        .ok_or_else(|| Problem::new(Code::LIMIT, sentence))
}
