//! Hands the queue to the mail server. A mail leaves the queue only after the server has answered, so it is sent at least once.

use std::time::{Duration, Instant};

use throng_database::QueuedMail;
use throng_database::limits::MAIL_LEASE;
use throng_mail::limits::{ANSWER_TIME_MAX, SEND_TIME_MAX};
use throng_mail::{Failure, Letter, Topic};
use throng_runtime::confirmed_unix_millis;
use tokio::time::{sleep, timeout};

use super::requests;
use crate::app::App;
use crate::app::mail::{self, Job, Mail};
use crate::limits::{JOB_POLL, JOB_TURN, MAIL_CHECK_EVERY, MAIL_CHECK_PAUSES, MAIL_PAUSES};
use crate::problem::Problem;
use crate::random::rng;

// Otherwise, a second process would send a mail whose answer is late.
const _: () =
    assert!(JOB_TURN.as_secs() + SEND_TIME_MAX.as_secs() + ANSWER_TIME_MAX.as_secs() < MAIL_LEASE.as_secs());

/// Sends the mails that are due, until the task is aborted. A process that cannot reach the server leaves them to the others.
pub(crate) async fn run(app: &App) {
    let mail = app.mail.as_ref().expect("the task needs a mail server");
    loop {
        let is_busy = !mail.is_unreachable()
            && take_turn(app, mail).await.unwrap_or_else(|problem| {
                app.counters.count_job_failure(&"delivery of mail", problem);
                false
            });
        if !is_busy {
            let _ = timeout(JOB_POLL, app.new_mail.notified()).await;
        }
    }
}

/// Checks the server from the start, so that the operations page names it before anyone misses a mail.
pub(crate) async fn watch(app: &App) {
    let mail = app.mail.as_ref().expect("the task needs a mail server");
    let mut failures = 0;
    loop {
        mail.check().await;
        let checked = Instant::now();
        while !mail.is_unreachable() && checked.elapsed() < MAIL_CHECK_EVERY {
            failures = 0;
            sleep(JOB_POLL).await;
        }
        let pause = MAIL_CHECK_PAUSES.delay(failures, MAIL_CHECK_PAUSES.min, &mut rng());
        sleep(pause).await;
        failures = failures.saturating_add(1);
    }
}

/// Returns whether a mail was due.
async fn take_turn(app: &App, mail: &Mail) -> Result<bool, Problem> {
    let store = app.store().await?;
    let Some(mut queued) = store.lease_mail().await? else { return Ok(false) };
    let user = queued.user.to_string();
    if queued.expires_ms <= confirmed_unix_millis() {
        tracing::warn!(user, failures = queued.failures, "a mail has expired before it could be sent");
    } else if let Some((letter, id)) = prepare(app, mail, &mut queued).await? {
        match mail.send(&letter, &id).await {
            Ok(()) => {}
            Err(Failure::Undeliverable(reason)) => tracing::warn!(user, reason, "a mail cannot be delivered"),
            Err(_) => {
                let pause = MAIL_PAUSES.delay(queued.failures, Duration::from_secs(1), &mut rng());
                store.postpone_mail(&queued.id, pause).await?;
                return Ok(true);
            }
        }
    }
    store.finish_mail(&queued.id).await?;
    Ok(true)
}

/// Returns the letter of a row with its id; `None` if there is nothing to send.
async fn prepare(
    app: &App,
    mail: &Mail,
    queued: &mut QueuedMail,
) -> Result<Option<(Letter, String)>, Problem> {
    let store = app.store().await?;
    loop {
        let job = mail.queue.open(&queued.sealed).and_then(|json| serde_json::from_slice(&json).ok());
        let (reader, language) = match job {
            Some(Job::Letter { letter, id }) => {
                return Ok((!has_ended_link(app, &letter).await?).then_some((letter, id)));
            }
            Some(Job::Reset { address, language }) => {
                (store.reader_at(&mail::address(&address)?).await?, language)
            }
            Some(Job::Claim { language }) => {
                (store.reader(queued.user).await?.filter(|it| it.is_unclaimed), language)
            }
            None => {
                tracing::warn!(
                    "a mail was dropped, because the cluster's secret has changed since it was queued"
                );
                return Ok(None);
            }
        };
        let Some(reader) = reader else { return Ok(None) };
        let Some((letter, expires_ms)) = requests::answer(app, &reader, language).await? else {
            return Ok(None);
        };
        queued.user = reader.user;
        queued.expires_ms = expires_ms;
        queued.sealed = mail.seal(&Job::letter(letter)?)?;
        store.rewrite_mail(queued).await?;
    }
}

/// Whether a letter's link was withdrawn or replaced while it waited, or its account was disabled.
async fn has_ended_link(app: &App, letter: &Letter) -> Result<bool, Problem> {
    match &letter.link {
        Some(url) if letter.topic != Topic::NoPassword => Ok(app.find_link(url).await?.is_none()),
        _ => Ok(false),
    }
}
