//! The threads that a user follows (decision 0091).

use axum::http::StatusCode;
use serde::Serialize;
use throng_wire::frame::{self, FindReply, FollowedThread, MarkThread};
use utoipa::ToSchema;

use super::messages::ReadMark;
use super::new_message::event;
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, id};
use crate::problem::Problem;

/// A thread that you follow.
#[derive(Serialize, ToSchema)]
pub(crate) struct Thread {
    /// Id of its channel.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    channel: String,
    /// Number of the message that it begins with.
    first: u64,
    /// Number of its newest reply in the channel.
    head: u64,
    /// How many replies it has.
    replies: u64,
    /// You have read the replies up to this event.
    read: u64,
    /// How many replies of others follow that event.
    unread: u64,
    /// How many of these mention you.
    mentions: u64,
}

/// Threads, the newest reply first.
#[derive(Serialize, ToSchema)]
pub(crate) struct Threads {
    threads: Vec<Thread>,
}

/// List the threads that you follow
///
/// You follow a thread if you wrote its first message, have replied, or were mentioned, and every thread of a direct channel.
/// Up to 200 are kept.
#[utoipa::path(get, path = "/v1/threads", tag = "messages", responses(
    (status = 200, description = "All of them.", body = Threads),
))]
pub(crate) async fn list_threads(caller: Caller) -> Result<Json<Threads>, Problem> {
    let threads = caller.ask(frame::Threads).await?.threads.into_iter().map(|thread| {
        let FollowedThread { channel, first, head, read, unread, mentions } = thread;
        let channel = channel.to_string();
        let replies = head.messages;
        Thread { channel, first: first.0, head: head.seq.0, replies, read: read.0, unread, mentions }
    });
    Ok(Json(Threads { threads: threads.collect() }))
}

/// Mark a thread as read
///
/// The mark applies to all your devices, and never falls. It is ignored if you do not follow the thread.
#[utoipa::path(put, path = "/v1/channels/{channel}/messages/{seq}/thread/read", tag = "messages", responses(
    (status = 204, description = "You have read the thread at least up to this event."),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
), request_body = ReadMark)]
pub(crate) async fn mark_thread_read(
    caller: Caller,
    Path((channel, first)): Path<(String, u64)>,
    Json(read): Json<ReadMark>,
) -> Result<StatusCode, Problem> {
    let channel = id(&channel)?;
    let first = event(first);
    let mark = caller.ask(FindReply { channel, first, through: event(read.seq) }).await?;
    caller.ask(MarkThread { channel, first, mark: Some(mark) }).await.map(|_| StatusCode::NO_CONTENT)
}

/// Stop following a thread
///
/// You follow it again when you reply or are mentioned, and in a direct channel with its next reply.
#[utoipa::path(delete, path = "/v1/threads/{channel}/{seq}", tag = "messages", responses(
    (status = 204, description = "You do not follow such a thread (any more)."),
))]
pub(crate) async fn unfollow_thread(
    caller: Caller,
    Path((channel, first)): Path<(String, u64)>,
) -> Result<StatusCode, Problem> {
    let request = MarkThread { channel: id(&channel)?, first: event(first), mark: None };
    caller.ask(request).await.map(|_| StatusCode::NO_CONTENT)
}
