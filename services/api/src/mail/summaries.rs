//! Summaries of unread mentions and direct messages. None is ever queued: each attempt reads the marks again, so a message
//! that was read during an outage causes no mail.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use axum::response::Redirect;
use throng_api_core::Bearer;
use throng_database::{ACCOUNTS_TENANT, SummaryTurn};
use throng_mail::{Chat, Failure, Letter, Message, Topic};
use throng_runtime::confirmed_unix_millis;
use throng_wire::frame::{ChannelClass, Describe};
use throng_wire::{Code, UserId};
use tokio::time::timeout;

use crate::app::App;
use crate::app::caller::Caller;
use crate::app::extract::Path;
use crate::app::integrations::hash_of;
use crate::app::mail::Mail;
use crate::channels::missed::{self, Missed};
use crate::limits::{JOB_TURN, SUMMARY_CHATS_MAX, SUMMARY_GAP, SUMMARY_MESSAGES_SHOWN, SUMMARY_RETRY};
use crate::people::preferences;
use crate::problem::Problem;

/// The URL in the header `List-Unsubscribe`. A POST unsubscribes, and a GET leads to the app.
pub(crate) const UNSUBSCRIBE_PATH: &str = "/unsubscribe/{code}";

/// Checks the account that is due next. Returns whether there was one.
pub(crate) async fn take_turn(app: &Arc<App>) -> Result<bool, Problem> {
    let mail = app.mail()?;
    if mail.is_unreachable() {
        return Ok(false);
    }
    let store = app.store().await?;
    let Some(mut turn) = store.lease_summary().await? else { return Ok(false) };
    let pause = summarise(app, mail, &mut turn).await.unwrap_or_else(|problem| {
        app.counters.count_job_failure(&format_args!("summary for {}", turn.user), problem);
        SUMMARY_RETRY.min(mail.options.summary_after)
    });
    store.release_summary(&turn, pause).await?;
    Ok(true)
}

/// Sends a summary if there is something to report, and advances the turn. Returns the time until the next check.
async fn summarise(app: &Arc<App>, mail: &Mail, turn: &mut SummaryTurn) -> Result<Duration, Problem> {
    let delay = mail.options.summary_after;
    let until_ms = confirmed_unix_millis().saturating_sub(delay.as_millis() as u64);
    let reader = app.store().await?.reader(turn.user).await?.filter(|reader| !reader.is_locked);
    let Some(reader) = reader.filter(|_| until_ms > turn.through_ms) else { return Ok(delay) };
    if preferences::is_quiet(app, (ACCOUNTS_TENANT, turn.user)).await? {
        return Ok(delay);
    }
    let caller = Caller { app: Arc::clone(app), bearer: Bearer::of(ACCOUNTS_TENANT, turn.user) };
    let reading = async {
        let mut chats = Vec::new();
        for missed in missed::read(&caller, turn.through_ms + 1..=until_ms).await? {
            chats.push(describe(&caller, missed).await?);
        }
        Ok::<_, Problem>(chats)
    };
    let late = |_| Problem::new(Code::UNAVAILABLE, "The shards did not answer in time.");
    let mut chats = timeout(JOB_TURN, reading).await.map_err(late)??;
    let has_more_chats = chats.len() > SUMMARY_CHATS_MAX;
    chats.truncate(SUMMARY_CHATS_MAX);
    let mut pause = delay;
    if !chats.is_empty()
        && let Some(letter) = app.letter_to(&reader, Topic::Summary, None).await?
    {
        let url = app.url.as_deref().unwrap_or_default();
        let code =
            mail.unsubscribing.seal(turn.user.0.to_vec()).map_err(|error| Problem::internal(&error))?;
        // A repetition with other contents must not look like a copy.
        let counts = Vec::from_iter(chats.iter().map(|chat| (&chat.link, chat.messages.len() + chat.more)));
        let id = hash_of(&format!("{} {} {counts:?}", turn.user, turn.through_ms));
        let letter = Letter {
            link: Some(format!("{url}/#/unsubscribe/{code}")),
            one_click: Some(format!("{url}{}", UNSUBSCRIBE_PATH.replace("{code}", &code))),
            chats,
            has_more_chats,
            ..letter
        };
        match mail.send(&letter, &id).await {
            Ok(()) => {}
            Err(Failure::Undeliverable(reason)) => {
                tracing::warn!(user = %turn.user, reason, "a summary cannot be delivered");
            }
            Err(_) => return Ok(delay),
        }
        pause = delay * SUMMARY_GAP;
    }
    turn.through_ms = until_ms;
    Ok(pause)
}

/// Adds the names of a chat and of its senders.
async fn describe(caller: &Caller, Missed { entry, mut messages }: Missed) -> Result<Chat, Problem> {
    let more = messages.len().saturating_sub(SUMMARY_MESSAGES_SHOWN);
    messages.drain(..more);
    let users = Vec::from_iter(messages.iter().filter_map(|message| message.sender));
    let people = caller.app.store().await?.people(&users).await?;
    let name_of = |user: Option<UserId>| {
        people.iter().find(|it| Some(it.user) == user).map(|it| it.display_name.clone()).unwrap_or_default()
    };
    let name = match entry.class {
        ChannelClass::Direct => name_of(Some(entry.peer)),
        _ => caller.ask(Describe { channel: entry.channel }).await?.values().name.into(),
    };
    Ok(Chat {
        name,
        link: format!("{}/#/chat/{}", caller.app.url.as_deref().unwrap_or_default(), entry.channel),
        messages: messages
            .into_iter()
            .map(|it| Message { sender: name_of(it.sender), text: it.text })
            .collect(),
        more,
    })
}

/// Unsubscribe from summaries with the code of a mail
///
/// The code is the last part of the link in a summary. A body is ignored.
#[utoipa::path(post, path = "/v1/mail/unsubscribe/{code}", tag = "accounts", responses(
    (status = 204, description = "The account gets no more summaries."),
    (status = 404, description = "This server has not made the code.", body = Problem),
), security(()))]
pub(crate) async fn unsubscribe(
    State(app): State<Arc<App>>,
    Path(code): Path<String>,
) -> Result<StatusCode, Problem> {
    let user = app.mail.as_ref().and_then(|mail| mail.unsubscribing.open(&code)?.try_into().ok()).map(UserId);
    let unknown =
        || Problem::new(Code::NOT_FOUND, "This link is not valid. Turn off summaries in your settings.");
    let user = user.ok_or_else(unknown)?;
    app.admit_device(user)?;
    app.store().await?.set_summaries(user, false).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Older mail programs open the URL of the header in a browser, and scanners fetch it. That must change nothing (RFC 8058 §3.2).
pub(crate) async fn show_unsubscribe_page(Path(code): Path<String>) -> Redirect {
    Redirect::to(&format!(
        "../#/unsubscribe/{}",
        String::from_iter(form_urlencoded::byte_serialize(code.as_bytes()))
    ))
}
