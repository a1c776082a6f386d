//! Sending messages, and changing them.

use axum::http::StatusCode;
use serde::Serialize;
use throng_wire::frame::{Describe, EraseMessages, Published};
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{Cause, ChannelId, Code, Content, EventKind, Reaction, Seq};
use utoipa::ToSchema;

use super::new_message::{NewBody, NewMessage, event};
use crate::app::caller::{Author, Caller};
use crate::app::extract::{Json, Key, Path, id};
use crate::app::publish::publish;
use crate::problem::Problem;

/// A stored message.
#[derive(Serialize, ToSchema)]
pub(crate) struct Stored {
    /// Its number in the channel.
    #[schema(example = 3)]
    seq: u64,
    /// When it was stored, Unix milliseconds.
    #[schema(example = 1_790_000_000_000_u64)]
    ts: u64,
}

/// Send a message
///
/// The response means that a majority of replicas has stored the message. If you get none, repeat the request with the
/// same `Idempotency-Key`: a message that was stored is not stored again. A channel remembers at least the last 1,000
/// keys of each member.
#[utoipa::path(post, path = "/v1/channels/{channel}/messages", tag = "messages", responses(
    (status = 201, description = "The message is stored.", body = Stored),
    (status = 200, description = "An earlier request with this key has stored the message.", body = Stored),
    (status = 403, description = "You may not send here.", body = Problem),
    (status = 404, description = "You are not a member of such a channel, or have no such unsent file.", body = Problem),
    (status = 409, description = "The key was used for another message.", body = Problem),
    (status = 413, description = "The message is too long.", body = Problem),
    (status = 422, description = "`thread`, `reply_to`, `mentions` or `attributes` is out of range.", body = Problem),
    (status = 429, description = "Too many requests. Nothing was stored.", body = Problem),
    (status = 503, description = "The outcome is open. Repeat the request with the same key.", body = Problem),
), params(Key), request_body = NewMessage)]
pub(crate) async fn send_message(
    Author(caller): Author,
    Path(channel): Path<String>,
    Key(key): Key,
    Json(message): Json<NewMessage>,
) -> Result<(StatusCode, Json<Stored>), Problem> {
    if message.system && !caller.bearer.is_service {
        return Err(Cause::System.into());
    }
    let content = message.into_content()?;
    let Published { seq, ts, duplicate } = publish(&caller, id(&channel)?, key, content).await?;
    let status = if duplicate { StatusCode::OK } else { StatusCode::CREATED };
    Ok((status, Json(Stored { seq: seq.0, ts: ts.0 })))
}

/// Edit a message
///
/// Only the sender of a message can edit it. The edit is stored as an event with its own number, and erases the
/// earlier body.
#[utoipa::path(patch, path = "/v1/channels/{channel}/messages/{seq}", tag = "messages", responses(
    (status = 200, description = "The message has the new content.", body = Stored),
    (status = 403, description = "Another user sent the message, or you may not send here.", body = Problem),
    (status = 404, description = "There is no such message, or you are not a member.", body = Problem),
    (status = 422, description = "The key is too long.", body = Problem),
), params(Key), request_body = NewBody)]
pub(crate) async fn edit_message(
    caller: Caller,
    Path((channel, seq)): Path<(String, u64)>,
    Key(key): Key,
    Json(body): Json<NewBody>,
) -> Result<Json<Stored>, Problem> {
    change(&caller, &channel, key, body.into_edit(event(seq))?).await
}

/// Delete a message
///
/// Its sender can do that, and in groups also admins and owners. A system message is deleted by a backend that acts for its
/// sender, or by an admin. The content is erased on all replicas.
#[utoipa::path(delete, path = "/v1/channels/{channel}/messages/{seq}", tag = "messages", responses(
    (status = 200, description = "The message is deleted.", body = Stored),
    (status = 403, description = "You may not delete this message.", body = Problem),
    (status = 404, description = "There is no such message (any more), or you are not a member.", body = Problem),
))]
pub(crate) async fn delete_message(
    caller: Caller,
    Path((channel, seq)): Path<(String, u64)>,
) -> Result<Json<Stored>, Problem> {
    match change(&caller, &channel, None, Content::deletion(event(seq))).await {
        Err(refusal) if refusal.is(Code::FORBIDDEN) && caller.bearer.is_service => {
            delete_system_message(&caller, id(&channel)?, event(seq)).await?.map(Json).ok_or(refusal)
        }
        deleted => deleted,
    }
}

/// Deletes a system message for the backend that has sent it in this user's name, which the user may not (SPEC W-ATT-7). Returns
/// `None` if the message is of another member.
async fn delete_system_message(
    caller: &Caller,
    channel: ChannelId,
    seq: Seq,
) -> Result<Option<Stored>, Problem> {
    let head = caller.ask(Describe { channel }).await?.head;
    caller.ask(EraseMessages { channel, messages: vec![seq] }).await?;
    let events = caller
        .fetch(channel, head, PAGE_EVENTS_MAX as u16)
        .await?
        .map(|page| page.events)
        .unwrap_or_default();
    let deletion =
        events.iter().find(|it| it.kind == EventKind::DELETE && it.attributes.as_ref().target() == Some(seq));
    Ok(deletion.map(|event| Stored { seq: event.seq.0, ts: event.ts.0 }))
}

/// React to a message
#[utoipa::path(put, path = "/v1/channels/{channel}/messages/{seq}/reactions/{emoji}", tag = "messages", responses(
    (status = 200, description = "The message has your reaction.", body = Stored),
    (status = 403, description = "You may not react here.", body = Problem),
    (status = 404, description = "There is no such message, or you are not a member.", body = Problem),
    (status = 409, description = "The message already had your reaction.", body = Problem),
    (status = 422, description = "The reaction is not one emoji, or there are too many reactions.", body = Problem),
))]
pub(crate) async fn add_reaction(
    caller: Caller,
    Path((channel, seq, emoji)): Path<(String, u64, String)>,
) -> Result<Json<Stored>, Problem> {
    change(&caller, &channel, None, Content::reaction(event(seq), Reaction { is_added: true, emoji: &emoji }))
        .await
}

/// Remove your reaction
#[utoipa::path(delete, path = "/v1/channels/{channel}/messages/{seq}/reactions/{emoji}", tag = "messages", responses(
    (status = 200, description = "The reaction is removed.", body = Stored),
    (status = 403, description = "You may not react here.", body = Problem),
    (status = 404, description = "There is no such message, or you are not a member.", body = Problem),
    (status = 409, description = "The message did not have your reaction.", body = Problem),
    (status = 422, description = "The reaction is not one emoji.", body = Problem),
))]
pub(crate) async fn remove_reaction(
    caller: Caller,
    Path((channel, seq, emoji)): Path<(String, u64, String)>,
) -> Result<Json<Stored>, Problem> {
    change(
        &caller,
        &channel,
        None,
        Content::reaction(event(seq), Reaction { is_added: false, emoji: &emoji }),
    )
    .await
}

/// Pin a message
///
/// Members who may change the name of the channel can do that, and in direct channels both users. A channel has up to 50
/// pinned messages.
#[utoipa::path(put, path = "/v1/channels/{channel}/pins/{seq}", tag = "messages", responses(
    (status = 200, description = "The message is pinned.", body = Stored),
    (status = 403, description = "You may not pin messages.", body = Problem),
    (status = 404, description = "There is no such message, or you are not a member.", body = Problem),
    (status = 409, description = "The message was already pinned.", body = Problem),
    (status = 422, description = "There are too many pinned messages.", body = Problem),
))]
pub(crate) async fn pin_message(
    caller: Caller,
    Path((channel, seq)): Path<(String, u64)>,
) -> Result<Json<Stored>, Problem> {
    change(&caller, &channel, None, Content::pin(event(seq), true)).await
}

/// Unpin a message
#[utoipa::path(delete, path = "/v1/channels/{channel}/pins/{seq}", tag = "messages", responses(
    (status = 200, description = "The message is not pinned.", body = Stored),
    (status = 403, description = "You may not unpin messages.", body = Problem),
    (status = 404, description = "There is no such message, or you are not a member.", body = Problem),
    (status = 409, description = "The message was not pinned.", body = Problem),
))]
pub(crate) async fn unpin_message(
    caller: Caller,
    Path((channel, seq)): Path<(String, u64)>,
) -> Result<Json<Stored>, Problem> {
    change(&caller, &channel, None, Content::pin(event(seq), false)).await
}

/// Sends a change. Only edits need a key: repeated deletions and reactions are refused, because the message is already as
/// requested.
async fn change(
    caller: &Caller,
    channel: &str,
    key: Option<String>,
    content: Content,
) -> Result<Json<Stored>, Problem> {
    let Published { seq, ts, .. } = publish(caller, id(channel)?, key, content).await?;
    Ok(Json(Stored { seq: seq.0, ts: ts.0 }))
}
