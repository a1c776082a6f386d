//! Erases a person.
//!
//! ```text
//!   request   database: logins end, names and settings go, the job is stored
//!   job       sessions end ─► list the channels ─► in each: delete messages, depart ─► list again ─► erase the inbox
//! ```

use std::sync::Arc;

use axum::Extension;
use axum::extract::State;
use axum::http::StatusCode;
use futures_util::{StreamExt, stream};
use serde::Serialize;
use throng_api_core::Bearer;
use throng_database::{ACCOUNTS_TENANT, ChannelState, Erasure, LedgerAction, ServerRole};
use throng_runtime::unix_millis;
use throng_wire::frame::{Depart, EraseInbox, EraseMessages, Flag, FlagChange, Memberships};
use throng_wire::limits::ERASED_MESSAGES_MAX;
use throng_wire::{ChannelId, Code, EventKind, Seq, UserId};
use tokio::time::{Instant, timeout};
use utoipa::ToSchema;

use super::{Sent, await_inbox, joined, ledger};
use crate::accounts::check_password;
use crate::accounts::devices::Confirmation;
use crate::app::caller::Caller;
use crate::app::extract::{Backend, Client, Json, Path, Verified};
use crate::app::scan::Scan;
use crate::app::{App, finish};
use crate::integrations::webhooks::incoming;
use crate::limits::{
    INBOX_SETTLES, JOB_CHANNELS_IN_FLIGHT, JOB_POLL, JOB_SAVE_EVERY, JOB_TURN, TENANT_ERASURES_MAX,
};
use crate::problem::Problem;
use crate::random::random_bytes;

/// Erase your account
///
/// This cannot be undone. Your logins end, and your messages, files, profile and bots are deleted.
#[utoipa::path(post, path = "/v1/me/erase", tag = "accounts", responses(
    (status = 202, description = "The erasure has begun. The server completes it by itself."),
    (status = 401, description = "The access token is invalid, or the password is wrong.", body = Problem),
    (status = 409, description = "You are the only admin.", body = Problem),
), request_body = Confirmation)]
pub(crate) async fn erase_me(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Verified(bearer): Verified,
    Json(Confirmation { password }): Json<Confirmation>,
) -> Result<StatusCode, Problem> {
    check_password(&app, client, bearer, &password).await?;
    let store = app.store().await?;
    if store.listed(bearer.user).await?.is_some_and(|it| it.role == ServerRole::Admin)
        && store.admins().await? == 1
    {
        return Err(Problem::new(
            Code::CONFLICT,
            "You are the only admin. Give someone else that role first.",
        ));
    }
    begin(Arc::clone(&app), bearer.user, bearer.user).await.map(|()| StatusCode::ACCEPTED)
}

/// Begins an erasure, or tries the held channels of one again.
pub(crate) async fn begin(app: Arc<App>, actor: UserId, user: UserId) -> Result<(), Problem> {
    finish(async move {
        app.record(actor, "erase", user, "").await?;
        let store = app.store().await?;
        store.begin_erasure(actor, user, app.host.epoch()).await?;
        app.new_job.notify_waiters();
        let _ = app.report_ended(store, Some(user)).await; // otherwise the job ends the sessions
        let _ = ledger::write(&app).await; // otherwise its job does
        Ok(())
    })
    .await
}

/// Whether an erasure is complete.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
enum ErasureStage {
    Erasing,
    Erased,
}

/// The state of an erasure.
#[derive(Serialize, ToSchema)]
pub(crate) struct ErasureState {
    state: ErasureStage,
    /// The channels in which a legal hold keeps the user's messages. They are erased when it ends.
    held: Vec<String>,
    /// False if it has finished, and this id had no chat, profile or settings. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    found: Option<bool>,
}

/// Erase one of your users
///
/// This cannot be undone. The user's tokens are revoked, and their messages, files and inbox are deleted. First stop issuing
/// tokens and acting for the user, and never use the id again.
#[utoipa::path(post, path = "/v1/service/users/{user}/erasure", tag = "backend", responses(
    (status = 202, description = "The erasure has begun. The server completes it by itself."),
    (status = 403, description = "This needs a service token, or the user has an account.", body = Problem),
    (status = 429, description = "100 erasures of your tenant have not finished yet.", body = Problem),
))]
pub(crate) async fn erase_user(
    State(app): State<Arc<App>>,
    Backend(service): Backend,
    Path(user): Path<String>,
) -> Result<(Extension<UserId>, StatusCode), Problem> {
    let of @ (_, user) = app.user_of_backend(service, app.user_id(&user)?).await?;
    if !app.store().await?.begin_bare_erasure(of, app.host.epoch()).await? {
        let sentence = format!("{TENANT_ERASURES_MAX} erasures of this tenant have not finished yet.");
        return Err(Problem::new(Code::RATE_LIMITED, sentence).with_retry_after(INBOX_SETTLES));
    }
    app.store().await?.queue_for_ledgers(LedgerAction::Erase { of, is_own: false }, app.host.epoch()).await?;
    app.new_job.notify_waiters();
    // The backend's next request must find the user erased. If the shard is down, the job does this later.
    let _ = app.revoke_future_tokens(service.tenant, user).await;
    let _ = ledger::write(&app).await; // otherwise its job does
    Ok((Extension(user), StatusCode::ACCEPTED)) // the audit log names the user
}

/// Get the state of a user's erasure
#[utoipa::path(get, path = "/v1/service/users/{user}/erasure", tag = "backend", responses(
    (status = 200, description = "The state.", body = ErasureState),
    (status = 403, description = "This needs a service token, or the user has an account.", body = Problem),
    (status = 404, description = "No erasure has begun.", body = Problem),
))]
pub(crate) async fn show_erasure(
    State(app): State<Arc<App>>,
    Backend(service): Backend,
    Path(user): Path<String>,
) -> Result<Json<ErasureState>, Problem> {
    let of = app.user_of_backend(service, app.user_id(&user)?).await?;
    let store = app.store().await?;
    let none = || Problem::new(Code::NOT_FOUND, "No erasure of this user has begun.");
    let state = if store.is_erased(of).await?.ok_or_else(none)? {
        ErasureStage::Erased
    } else {
        ErasureStage::Erasing
    };
    let held = store.held_channels(of).await?;
    let found = store.found_nothing(of).await?.then_some(false);
    Ok(Json(ErasureState { state, found, held: held.iter().map(ChannelId::to_string).collect() }))
}

pub(crate) async fn take_turn(app: &Arc<App>, job: Erasure) -> Result<(), Problem> {
    let (tenant, user) = job.of;
    let mut next_ms = 0;
    let person = Caller { app: Arc::clone(app), bearer: Bearer::of(tenant, user) };
    if let Ok(Err(problem)) = timeout(JOB_TURN, erase(&person, job)).await {
        app.counters.count_job_failure(&format_args!("erasure of {user}"), problem);
        next_ms = JOB_POLL.as_millis() as u64;
    }
    Ok(app.store().await?.pause_erasure((tenant, user), unix_millis() + next_ms).await?)
}

async fn erase(person: &Caller, Erasure { of, is_listed, scan }: Erasure) -> Result<(), Problem> {
    let (tenant, user) = of;
    let app = &person.app;
    let store = person.app.store().await?;
    let mut scan = Scan::parse(&scan);
    let text = |scan: Option<Scan>| scan.map(|it| it.to_string()).unwrap_or_default();
    if !is_listed {
        // A client whose session ends fetches a new token at once, and what it wrote then would stay.
        app.revoke_future_tokens(tenant, user).await?;
        match tenant {
            ACCOUNTS_TENANT => app.disable(user).await?,
            _ => app.end_all_logins(tenant, user).await?,
        }
        let inbox = person.ask(Memberships).await?;
        scan = (!inbox.is_complete).then(Scan::default);
        store.list_for_erasure(of, &inbox.channels, &text(scan)).await?;
    }
    erase_pending(person).await?;
    while let Some(position) = scan {
        let (channels, next) = position.step(app, tenant).await?;
        store.list_for_erasure(of, &joined(person, channels).await?, &text(next)).await?;
        scan = next;
    }
    await_inbox(person).await?;
    store.list_for_erasure(of, &person.ask(Memberships).await?.channels, "").await?;
    erase_pending(person).await?;
    while let hooks = store.incoming_of((tenant, ChannelId::NIL), Some(user)).await?
        && !hooks.is_empty()
    {
        for hook in hooks {
            incoming::remove(app, &hook).await?;
        }
    }
    person.ask(EraseInbox).await?;
    store.finish_erasure(of).await?;
    tracing::info!(tenant = tenant.0, %user, "user erased");
    Ok(())
}

/// A shard that is down must not hold up the others. So all channels are tried, and each turn begins at another.
async fn erase_pending(person: &Caller) -> Result<(), Problem> {
    let store = person.app.store().await?;
    let mut result = Ok(());
    for mut after in [ChannelId(random_bytes()?), ChannelId::NIL] {
        while let pending = store.erasure_channels(person.id(), ChannelState::Pending, after).await?
            && let Some(&(last, _)) = pending.last()
        {
            let erased = stream::iter(pending).map(|(channel, seq)| erase_in(person, channel, seq));
            let results: Vec<_> = erased.buffer_unordered(JOB_CHANNELS_IN_FLIGHT).collect().await;
            after = last;
            result = result.and(results.into_iter().collect());
        }
    }
    result
}

async fn erase_in(person: &Caller, channel: ChannelId, after: Seq) -> Result<(), Problem> {
    let store = person.app.store().await?;
    let mut state = ChannelState::Done;
    if let Some(mut sent) = Sent::open(person, channel, after).await? {
        match delete_messages(person, &mut sent).await {
            Err(problem) if problem.is(Code::FORBIDDEN) => state = ChannelState::Held,
            deleted => deleted?,
        }
        person.ask(Depart { channel }).await?;
        if sent.range.peer != UserId::NIL {
            // A spammer's request leaves the inbox of the other user. A chat that was accepted stays.
            let decline = Flag { channel, change: FlagChange::Accepted(false) };
            let declined = person.app.ask(Bearer::of(person.bearer.tenant, sent.range.peer), decline).await;
            declined.err().filter(|problem| !problem.is(Code::NOT_FOUND)).map_or(Ok(()), Err)?;
        }
    }
    Ok(store.advance_erasure(person.id(), channel, state, Seq(0)).await?)
}

async fn delete_messages(person: &Caller, sent: &mut Sent) -> Result<(), Problem> {
    let store = person.app.store().await?;
    let channel = sent.channel;
    let mut saved = Instant::now();
    while let Some(events) = sent.next().await? {
        let messages: Vec<_> =
            events.iter().filter(|it| it.0.kind == EventKind::MESSAGE).map(|it| it.0.seq).collect();
        for messages in messages.chunks(ERASED_MESSAGES_MAX) {
            person.ask(EraseMessages { channel, messages: messages.to_vec() }).await?;
        }
        if saved.elapsed() > JOB_SAVE_EVERY {
            store.advance_erasure(person.id(), channel, ChannelState::Pending, sent.after).await?;
            saved = Instant::now();
        }
    }
    Ok(())
}
