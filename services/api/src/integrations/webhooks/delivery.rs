//! Posts events to receivers: one request at a time for each webhook, in the format of Standard Webhooks.

use std::io;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::time::Duration;

use axum::http::{HeaderMap, HeaderName, HeaderValue, Response, StatusCode, header};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::hmac;
use throng_api_core::Bearer;
use throng_database::fair_semaphore::for_client;
use throng_database::{Lane, Outgoing, Turn};
use throng_outbound::Endpoint;
use throng_push::{retry_after, signature};
use throng_runtime::unix_millis;
use throng_wire::{Code, UserId};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout, timeout_at};

use super::batch::Batch;
use crate::app::App;
use crate::app::caller::Caller;
use crate::app::counters::WebhookEvent;
use crate::app::integrations::hash_of;
use crate::limits::{
    DELIVERIES_PER_LANE, DELIVERY_PAUSES, DELIVERY_PREPARATION_MAX, DELIVERY_RETRY_AFTER_MAX, DELIVERY_SLOW,
    DELIVERY_TIME_MAX, QUEUE_EVERY, WEBHOOK_SECRET_BYTES,
};
use crate::problem::Problem;
use crate::random::{random_hex, rng};

const REVOKED: &str =
    "The key or token that has set this webhook has expired or is revoked. Set it again with a valid one.";

const GONE: &str = "The receiver answered 410 Gone, so this webhook has stopped. Set it again to continue.";

const OVER_ALLOWANCE: &str =
    "The webhooks of this person have reached the limit allowances.webhook_kb. Their events wait.";

/// Users cause deliveries, so at the database these count as one more client. The server's own work would go before all requests.
const DELIVERIES: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);

/// Starts a task for each webhook that is due, while its lane has room.
pub(crate) async fn run(app: &Arc<App>) {
    let mut lanes = Lane::ALL.map(|_| JoinSet::new());
    loop {
        let _ = timeout(QUEUE_EVERY, app.integrations.news.notified()).await;
        let Ok(store) = app.store().await else { continue };
        for (id, lane) in store.due(app.host.epoch()).await.unwrap_or_default() {
            let tasks = &mut lanes[lane as usize];
            while tasks.try_join_next().is_some() {}
            if tasks.len() < DELIVERIES_PER_LANE {
                tasks.spawn(for_client(Some(DELIVERIES), deliver(Arc::clone(app), id)));
            }
        }
    }
}

/// Delivers for a while, and then leaves its place to others. After an error of the database, the lease runs out.
async fn deliver(app: Arc<App>, id: String) -> Result<(), Problem> {
    let store = app.store().await?;
    let holder = random_hex::<8>()?;
    let began = Instant::now();
    let mut kept = None;
    while began.elapsed() < DELIVERY_SLOW {
        let ready_by = Instant::now() + DELIVERY_PREPARATION_MAX;
        let Some(hook) = store.lease(&id, &holder).await? else { return Ok(()) };
        let batch = match timeout_at(ready_by, read(&app, &hook)).await {
            Ok(Ok(batch)) if Instant::now() < ready_by => batch,
            _ => Some(Batch::default()), // not the receiver's fault
        };
        let turn = take_turn(&app, &hook, batch, &mut kept).await;
        let has_posted = turn.lane.is_some();
        let has_failed = turn.error.is_some();
        store.release(&id, &holder, turn).await?;
        if !has_posted {
            return Ok(());
        }
        if has_failed || store.queued(&id, app.host.epoch()).await?.is_empty() {
            break;
        }
    }
    app.integrations.news.notify_one();
    Ok(())
}

/// Returns `None` if the owner's key or token has ended. That is checked last, so no later event is among these.
async fn read(
    app: &Arc<App>,
    &Outgoing { ref id, owner, ref signer, expires_s, .. }: &Outgoing,
) -> Result<Option<Batch>, Problem> {
    let bearer = if owner.is_service { Bearer { user: UserId::SERVICE, ..owner } } else { owner };
    let queued = app.store().await?.queued(id, app.host.epoch()).await?;
    let batch = Batch::read(&Caller { app: Arc::clone(app), bearer }, queued).await;
    if !owner.is_service {
        return Ok((app.has_login(owner).await? == Some(true)).then_some(batch));
    }
    let keys = app.host.public_keys();
    let is_trusted = keys["keys"].as_array().into_iter().flatten().any(|key| key["kid"] == **signer);
    if !is_trusted || u64::from(expires_s) * 1_000 < unix_millis() {
        return Ok(None);
    }
    match app.check_service(owner).await {
        Err(problem) if problem.is(Code::TOKEN_INVALID) => Ok(None),
        checked => checked.map(|()| Some(batch)),
    }
}

/// `kept` is the connection of the previous turn, with its URL and headers.
async fn take_turn(
    app: &App,
    hook: &Outgoing,
    batch: Option<Batch>,
    kept: &mut Option<(String, Endpoint)>,
) -> Turn {
    let began = Instant::now();
    let posts = batch.as_ref().is_some_and(|batch| !batch.events.is_empty());
    let bytes = batch.iter().flat_map(|batch| &batch.events).map(String::len).sum();
    if posts && let Err(wait) = app.allowances.take_delivery(hook.owner, bytes) {
        app.counters.count_webhook(WebhookEvent::Refused, Some(hook.owner), OVER_ALLOWANCE);
        let pause = wait.max(DELIVERY_TIME_MAX); // the events are read again, and then fill larger requests
        return Turn {
            cursors: Vec::new(),
            error: Some(OVER_ALLOWANCE.to_owned()),
            pause,
            lane: None,
            gone: None,
        };
    }
    let mut gone = None;
    let mut pause_min = Duration::ZERO;
    let outcome = match batch {
        None => Err(REVOKED.to_owned()),
        Some(Batch { cursors, has_left_out: true, .. }) if !posts => {
            app.counters.count_webhook(WebhookEvent::Refused, Some(hook.owner), OVER_ALLOWANCE);
            return Turn {
                cursors,
                error: Some(OVER_ALLOWANCE.to_owned()),
                pause: DELIVERY_TIME_MAX,
                lane: None,
                gone: None,
            };
        }
        Some(Batch { events, cursors, .. }) if events.is_empty() => Ok(cursors),
        Some(Batch { events, cursors, .. }) => {
            match timeout(DELIVERY_TIME_MAX, post(app, hook, &events, kept)).await {
                Ok(Ok(answer)) if answer.status().is_success() => Ok(cursors),
                // Standard Webhooks, "Delivery success and failure"
                Ok(Ok(answer)) if answer.status() == StatusCode::GONE => {
                    gone = Some(hook.url.clone());
                    Err(GONE.to_owned())
                }
                Ok(Ok(answer)) => {
                    pause_min = retry_after(&answer).unwrap_or_default().min(DELIVERY_RETRY_AFTER_MAX);
                    Err(format!("The request failed: the receiver answered {}.", answer.status()))
                }
                Ok(Err(error)) => Err(format!("The request failed: {error}.")),
                Err(_) => {
                    Err(format!("The receiver did not answer within {} s.", DELIVERY_TIME_MAX.as_secs()))
                }
            }
        }
    };
    let lane = if began.elapsed() < DELIVERY_SLOW { Lane::of(hook.owner) } else { Lane::slow(hook.owner) };
    let lane = posts.then_some(lane);
    match outcome {
        Ok(cursors) => Turn { cursors, error: None, pause: Duration::ZERO, lane, gone },
        Err(error) => {
            // The path of a URL may be a secret.
            let host = hook.url.split(['/', '?']).nth(2).unwrap_or_default();
            app.counters.count_webhook(WebhookEvent::Failed, Some(hook.owner), &format!("{host}: {error}"));
            let pause = DELIVERY_PAUSES.delay(hook.failures, pause_min, &mut rng());
            Turn { cursors: Vec::new(), error: Some(error), pause, lane, gone }
        }
    }
}

async fn post(
    app: &App,
    hook: &Outgoing,
    events: &[String],
    kept: &mut Option<(String, Endpoint)>,
) -> io::Result<Response<()>> {
    let body =
        format!(r#"{{"type":"events","tenant":{},"events":[{}]}}"#, hook.owner.tenant.0, events.join(","));
    let target = format!("{}\n{}", hook.url, hook.headers);
    let mut endpoint = match kept.take() {
        Some((known, endpoint)) if known == target => endpoint,
        _ => endpoint(app, &hook.url, &hook.headers)?,
    };
    sign(&mut endpoint, &hook.secret, &hook.id, &body)?;
    let answer = endpoint.notify(body.into()).await?;
    if answer.status().is_success() {
        app.counters.count_webhook(WebhookEvent::Delivered, Some(hook.owner), "");
        *kept = Some((target, endpoint));
    }
    Ok(answer)
}

/// Sets the headers of Standard Webhooks for a body.
pub(super) fn sign(endpoint: &mut Endpoint, secret: &str, webhook: &str, body: &str) -> io::Result<()> {
    let key = key_of(secret).ok_or_else(|| io::Error::other("the secret is damaged"))?;
    let id = hash_of(&format!("{webhook}{body}"));
    let now_s = unix_millis() / 1_000;
    let signed = signature(&key, &id, now_s, body);
    for (name, value) in
        [("webhook-id", id), ("webhook-timestamp", now_s.to_string()), ("webhook-signature", signed)]
    {
        endpoint.headers_mut().insert(name, value.try_into().expect("base64 or a number"));
    }
    Ok(())
}

/// `added` has a line for each header of the owner.
pub(super) fn endpoint(app: &App, url: &str, added: &str) -> io::Result<Endpoint> {
    let fields = [(header::CONTENT_TYPE, "application/json"), (header::USER_AGENT, "Throng")];
    let mut headers =
        HeaderMap::from_iter(fields.map(|(name, value)| (name, HeaderValue::from_static(value))));
    for (name, value) in added.lines().filter_map(|line| line.split_once(": ")) {
        headers.insert(
            HeaderName::try_from(name).map_err(io::Error::other)?,
            value.try_into().map_err(io::Error::other)?,
        );
    }
    app.integrations.endpoint(url, headers)
}

/// Reads a secret in the form that the libraries of Standard Webhooks take.
pub(super) fn key_of(secret: &str) -> Option<hmac::Key> {
    let bytes = STANDARD.decode(secret.strip_prefix("whsec_")?).ok()?;
    WEBHOOK_SECRET_BYTES.contains(&bytes.len()).then(|| hmac::Key::new(hmac::HMAC_SHA256, &bytes))
}
