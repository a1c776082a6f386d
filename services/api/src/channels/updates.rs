//! Waiting for changes in all chats of a user, as a long poll or as server-sent events.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::FromRequestParts;
use axum::extract::State;
use axum::http::request::Parts;
use axum::http::{HeaderName, header};
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt, stream};
use serde::{Deserialize, Serialize};
use throng_api_core::polls::{BadCursor, InboxCursor, InboxWatch};
use throng_wire::allowance::of_answer;
use throng_wire::frame::{PresenceStatus, SyncEntry};
use throng_wire::limits::WATCHED_USERS_MAX;
use throng_wire::{Code, ServerTs, UserId};
use utoipa::ToSchema;

use super::list::Row;
use crate::app::App;
use crate::app::extract::{Json, Query, Verified, id};
use crate::app::poll_counters::Kind;
use crate::limits::{POLL_RIGHTS_TIME_MAX, STREAM_SILENCE_MAX};
use crate::people::presence::Presence;
use crate::polls::visit::{Visit, Visitor};
use crate::problem::Problem;

const EVENT_STREAM: &str = "text/event-stream";

/// The chats that have changed.
#[derive(Serialize, ToSchema)]
pub(crate) struct Updates {
    /// Chats with new events, a new read mark or new flags, in the order in which they changed.
    channels: Vec<Row>,
    /// Position after these changes, for the next request.
    cursor: String,
    /// Whether there are more changes already.
    more: bool,
    /// The users of the parameter `presence`, in its order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    presence: Vec<Presence>,
}

/// Which changes to wait for.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Range {
    /// The cursor of an earlier response.
    cursor: Option<String>,
    /// Seconds to wait for a change. 0 by default.
    #[param(maximum = 25)]
    #[serde(default)]
    wait: u64,
    /// Makes you appear online. The answer has the presence of these users: up to 200 ids, with commas.
    #[param(format = "ids-to-watch")]
    presence: Option<String>,
}

/// The headers of a client of server-sent events.
pub(crate) struct Streaming {
    is_wanted: bool,
    last_event_id: Option<String>,
}

impl<S: Send + Sync> FromRequestParts<S> for Streaming {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        let text =
            |name: &str| parts.headers.get(name).map(|value| String::from_utf8_lossy(value.as_bytes()));
        let is_wanted = text("accept").is_some_and(|accepted| accepted.contains(EVENT_STREAM));
        Ok(Self { is_wanted, last_event_id: text("last-event-id").map(Into::into) })
    }
}

/// Wait for changes in your chats
///
/// Without `cursor`, the answer has all chats. Otherwise it has those that have changed since the answer with that
/// cursor. If there are none, the request waits for up to `wait` seconds. Any server of the cluster can answer it.
///
/// With `Accept: text/event-stream`, the answer is a stream of server-sent events. Each event `updates` has such an
/// object, and its cursor as `id`; `Last-Event-ID` replaces `cursor`. The stream ends with an event `problem`, for
/// instance when the token expires.
#[utoipa::path(get, path = "/v1/updates", tag = "channels", responses(
    (status = 200, description = "The changes; none if the time is over.", content((Updates = "application/json"), (String = "text/event-stream"))),
    (status = 400, description = "The cursor is malformed, or belongs to another user.", body = Problem),
    (status = 410, description = "The server was restored from a backup. Begin without `cursor`.", body = Problem),
), params(
    Range,
    ("Last-Event-ID" = Option<String>, Header, description = "For a stream, it replaces `cursor`."),
))]
pub(crate) async fn read_updates(
    State(app): State<Arc<App>>,
    Verified(bearer): Verified,
    visitor: Visitor,
    streaming: Streaming,
    Query(range): Query<Range>,
) -> Result<Response, Problem> {
    let wait = crate::polls::wait(range.wait)?;
    let watched = range.presence.as_deref().map(users).transpose()?;
    let visit = Box::pin(visitor.join(bearer, false)).await?;
    visit.begin_wait();
    visit.check_login().await?;
    app.allowances.pay(bearer)?;
    let cursor = match streaming.last_event_id.or(range.cursor).filter(|text| !text.is_empty()) {
        Some(text) => InboxCursor::parse(visit.owner(), &text).map_err(refuse)?,
        None => InboxCursor::default(),
    };
    let mut reader = Reader { visit, cursor, inbox: InboxWatch::eager(), watched };
    if !streaming.is_wanted {
        return Ok(Json(reader.next(Kind::Updates, wait).await?).into_response());
    }
    // The first event comes at once, so a client can tell whether a proxy holds the stream back.
    let first = event(&reader.next(Kind::Stream, Duration::ZERO).await?);
    let rest = stream::unfold(Some(reader), |reader| async move {
        let mut reader = reader?;
        Some(match reader.next(Kind::Stream, STREAM_SILENCE_MAX).await {
            Ok(updates) if updates.channels.is_empty() && updates.presence.is_empty() => {
                (":\n\n".to_owned(), Some(reader))
            }
            Ok(updates) => (event(&updates), Some(reader)),
            Err(problem) => (format!("event: problem\ndata: {}\n\n", json(&problem)), None),
        })
    });
    let headers = [
        (header::CONTENT_TYPE, EVENT_STREAM),
        (header::CACHE_CONTROL, "no-store, no-transform"),
        (HeaderName::from_static("x-accel-buffering"), "no"),
    ];
    let charge = move |event: &String| app.allowances.charge(bearer, of_answer(event.len()));
    let events = stream::iter([first]).chain(rest).inspect(charge).map(Ok::<_, Infallible>);
    Ok((headers, Body::from_stream(events)).into_response())
}

/// Follows an inbox.
struct Reader {
    visit: Visit,
    cursor: InboxCursor,
    inbox: InboxWatch,
    /// `None` if the request has no effect on presence.
    watched: Option<Vec<UserId>>,
}

impl Reader {
    /// Waits for changes, but not longer than this.
    async fn next(&mut self, kind: Kind, wait: Duration) -> Result<Updates, Problem> {
        let deadline = self.visit.now() + wait;
        let mut is_check_late = false;
        if let Some(users) = &self.watched {
            self.visit.with(|now, mirror| mirror.show(now, users))?;
            let until = self.visit.now() + POLL_RIGHTS_TIME_MAX;
            while self.visit.with(|now, mirror| now < until && mirror.is_checking_rights())? {
                self.visit.wait(Some(until)).await;
            }
            is_check_late = self.visit.now() >= until;
        }
        let (rows, more) = loop {
            let (now, due) = self.visit.with(|now, mirror| (now, self.inbox.due(mirror, &self.cursor)))?;
            if due.is_some_and(|due| due <= now) {
                let (rows, more) = Box::pin(self.sync()).await?;
                if !rows.is_empty() || self.visit.now() >= deadline {
                    break (rows, more);
                }
            } else if now >= deadline {
                break (Vec::new(), false);
            } else {
                self.visit.wait(Some(due.map_or(deadline, |due| due.min(deadline)))).await;
            }
        };
        let presence = self.visit.with(|_, mirror| {
            let may_show = !(is_check_late && mirror.is_checking_rights());
            let known = |user| {
                mirror
                    .presence_of(user)
                    .filter(|_| may_show)
                    .map(|known| (known.status, known.last_active_at))
            };
            let of = |user: &UserId| {
                Presence::new(*user, known(*user).unwrap_or((PresenceStatus::Unknown, ServerTs(0))))
            };
            self.watched.iter().flatten().map(of).collect()
        })?;
        self.visit.count_wakeup(kind, !rows.is_empty());
        let cursor = self.cursor.text(self.visit.owner());
        Ok(Updates { channels: rows.iter().map(Row::from).collect(), cursor, more, presence })
    }

    /// Returns the rows that are new to the client, and whether there are more.
    async fn sync(&mut self) -> Result<(Vec<SyncEntry>, bool), Problem> {
        self.visit.with(|now, mirror| self.inbox.begin(now, mirror))?;
        let synced =
            self.visit.sync(self.cursor.user_seq()).await?.map_err(|_| refuse(BadCursor::OtherEpoch))?;
        let more = synced.more;
        Ok((self.visit.with(|_, mirror| self.inbox.finish(mirror, &mut self.cursor, synced))?, more))
    }
}

fn users(list: &str) -> Result<Vec<UserId>, Problem> {
    let users = list.split_terminator(',').map(id).collect::<Result<Vec<_>, _>>()?;
    let refused = || Problem::new(Code::LIMIT, format!("`presence` has at most {WATCHED_USERS_MAX} ids."));
    (users.len() <= WATCHED_USERS_MAX).then_some(users).ok_or_else(refused)
}

fn refuse(error: BadCursor) -> Problem {
    match error {
        BadCursor::Malformed => Problem::new(Code::PROTOCOL, "This is not a cursor."),
        BadCursor::OtherUser => Problem::new(Code::PROTOCOL, "This cursor belongs to another user."),
        BadCursor::OtherEpoch => {
            Problem::new(Code::STALE_EPOCH, "The server was restored from a backup. Begin without a cursor.")
        }
    }
}

fn event(updates: &Updates) -> String {
    format!("event: updates\nid: {}\ndata: {}\n\n", updates.cursor, json(updates))
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("plain fields always serialize")
}
