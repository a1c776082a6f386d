//! The two requests of the poll transport (SPEC §18). Their bodies are frames, so they are not in the OpenAPI document.

use std::time::Duration;

use axum::body::{Body, Bytes, to_bytes};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use throng_api_core::polls::{BadCursor, Call, Ended, Poll};
use throng_runtime::unix_millis;
use throng_wire::Code;
use throng_wire::limits::message_max;
use tokio::time::timeout;

use super::visit::{Visit, Visitor};
use crate::app::extract::{Query, Verified};
use crate::app::poll_counters::Kind;
use crate::limits::{POLL_BYTES_MAX, POLL_SYNC_TIME_MAX, WAIT_MAX};
use crate::problem::Problem;

pub(crate) const POLL_PATH: &str = "/v1/poll";
pub(crate) const CALL_PATH: &str = "/v1/call";

#[derive(Deserialize)]
pub(crate) struct Wait {
    wait: Option<u64>,
}

/// Answers a poll.
pub(crate) async fn poll(
    Verified(bearer): Verified,
    visitor: Visitor,
    Query(Wait { wait }): Query<Wait>,
    body: Body,
) -> Result<Response, Problem> {
    let wait = wait.map_or(Ok(WAIT_MAX), super::wait)?;
    let mut visit = visitor.join(bearer, false).await?;
    let body = admit(&visit, body, POLL_BYTES_MAX).await?;
    let answer = answer_poll(&mut visit, body, wait).await;
    Ok(respond(answer, vec![0, 0])) // `lists` and `cursors` are unchanged
}

/// Answers a call.
pub(crate) async fn call(
    Verified(bearer): Verified,
    visitor: Visitor,
    body: Body,
) -> Result<Response, Problem> {
    let mut visit = visitor.join(bearer, true).await?;
    let frame_max = visit.with(|_, mirror| mirror.frame_max())?;
    let body = admit(&visit, body, message_max(frame_max)).await?;
    Ok(respond(answer_call(&mut visit, body).await, Vec::new()))
}

async fn answer_poll(
    visit: &mut Visit,
    body: Result<Bytes, Ended>,
    wait: Duration,
) -> Result<Vec<u8>, Ended> {
    let deadline = visit.now() + wait;
    let request = (visit.ticket, visit.owner(), visit.expiry());
    let mut poll = {
        let begun = visit.with(|now, mirror| Poll::begin((now, unix_millis()), mirror, request, &body?))?;
        begun.inspect_err(|ended| visit.count_violation(ended))?
    };
    loop {
        if let Some(after) = visit.with(|now, mirror| poll.begin_sync(now, mirror))?
            && let Ok(Ok(synced)) = timeout(POLL_SYNC_TIME_MAX, visit.sync(after)).await
        {
            let synced = synced.map_err(|_| BadCursor::OtherEpoch)?;
            visit.with(|_, mirror| poll.synced(mirror, synced))?;
        }
        let is_late = visit.now() >= deadline;
        if visit.with(|now, mirror| poll.check(now, mirror, is_late))? {
            let (body, has_data) = poll.finish();
            visit.count_wakeup(Kind::Frames, has_data);
            return Ok(body);
        }
        visit.wait(poll.poll_timeout().into_iter().chain((!is_late).then_some(deadline)).min()).await;
    }
}

async fn answer_call(visit: &mut Visit, body: Result<Bytes, Ended>) -> Result<Vec<u8>, Ended> {
    let ticket = visit.ticket;
    // A call with CLOSE must get its answer before the session has ended.
    let begun = visit.with(|now, mirror| {
        Call::begin(now, mirror, ticket, &body?).map(|mut call| {
            let answer = call.finish(mirror);
            (call, answer)
        })
    })?;
    let (mut call, mut answer) = begun.inspect_err(|ended| visit.count_violation(ended))?;
    loop {
        if let Some(answer) = answer {
            return Ok(answer);
        }
        visit.wait(None).await;
        answer = visit.with(|_, mirror| call.finish(mirror))?;
    }
}

/// Reads a body, and then checks the login, so that a thief cannot hold back the body until the login has ended. The inner
/// error is about the body; if the client has left, no one gets it.
async fn admit(visit: &Visit, body: Body, bytes_max: usize) -> Result<Result<Bytes, Ended>, Problem> {
    let body = to_bytes(body, bytes_max).await.ok();
    visit.begin_wait();
    visit.check_login().await?;
    Ok(body.ok_or_else(|| Ended::new(Code::FRAME_TOO_LARGE, "the body is too long")))
}

/// Returns the answer, or else a CLOSE after `prefix`.
fn respond(answer: Result<Vec<u8>, Ended>, mut prefix: Vec<u8>) -> Response {
    let body = answer.unwrap_or_else(|ended| {
        ended.write(&mut prefix);
        prefix
    });
    ([(header::CACHE_CONTROL, "no-store, no-transform")], body).into_response()
}
