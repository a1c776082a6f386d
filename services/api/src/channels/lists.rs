//! Events that do not follow one another: pinned messages, threads, and the event behind a link.

use serde::{Deserialize, Serialize};
use throng_wire::frame::{self, Selection};
use throng_wire::limits::LIST_EVENTS_MAX;
use throng_wire::{ChannelId, Code, MessageId, Seq, varint};
use utoipa::ToSchema;

use super::events::Event;
use super::{limit, messages, senders};
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, Query, id};
use crate::problem::Problem;

/// Messages of a channel, newest first.
#[derive(Serialize, ToSchema)]
pub(crate) struct Listed {
    events: Vec<Event>,
    /// Whether there are older ones, for `before` with the last number.
    more: bool,
}

/// Which messages to list.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Range {
    /// Number of the last message that you have.
    #[serde(default)]
    before: u64,
    /// The most that a page has. 50 by default.
    #[param(minimum = 1, maximum = 50)]
    limit: Option<u16>,
}

/// List pinned messages
#[utoipa::path(get, path = "/v1/channels/{channel}/pins", tag = "messages", responses(
    (status = 200, description = "The pinned messages, newest first.", body = Listed),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
), params(Range))]
pub(crate) async fn list_pins(
    caller: Caller,
    Path(channel): Path<String>,
    Query(range): Query<Range>,
) -> Result<Json<Listed>, Problem> {
    let before = Seq(range.before.min(varint::MAX));
    list(&caller, id(&channel)?, Selection::Pinned { before }, range.limit).await
}

/// Read a thread
///
/// A message with `thread` belongs to the thread that begins with the message of that number. The first message is not
/// part of the response; it has the number of `replies`.
#[utoipa::path(get, path = "/v1/channels/{channel}/messages/{seq}/thread", tag = "messages", responses(
    (status = 200, description = "Messages of the thread, newest first.", body = Listed),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
), params(Range))]
pub(crate) async fn read_thread(
    caller: Caller,
    Path((channel, first)): Path<(String, u64)>,
    Query(range): Query<Range>,
) -> Result<Json<Listed>, Problem> {
    let [first, before] = [first, range.before].map(|number| Seq(number.min(varint::MAX)));
    list(&caller, id(&channel)?, Selection::Thread { first, before }, range.limit).await
}

async fn list(
    caller: &Caller,
    channel: ChannelId,
    selection: Selection,
    given: Option<u16>,
) -> Result<Json<Listed>, Problem> {
    let limit = limit(given, LIST_EVENTS_MAX as u16, LIST_EVENTS_MAX)?;
    let frame::Listed { more, events, changes, .. } =
        caller.ask(frame::List { channel, selection, limit }).await?;
    let mut events = messages::all(channel, &events, &changes);
    senders::name(caller, channel, &mut events).await?;
    Ok(Json(Listed { events, more }))
}

/// The event behind a global id.
#[derive(Serialize, ToSchema)]
pub(crate) struct Found {
    /// Id of its channel.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    channel: String,
    event: Event,
}

/// Read an event by its global id
#[utoipa::path(get, path = "/v1/events/{id}", tag = "messages", responses(
    (status = 200, description = "The event and its channel.", body = Found),
    (status = 400, description = "The id is malformed.", body = Problem),
    (status = 404, description = "There is no such event, or you may not read it.", body = Problem),
))]
pub(crate) async fn show_event(caller: Caller, Path(text): Path<String>) -> Result<Json<Found>, Problem> {
    let MessageId { ts, seq, channel } = id(&text)?;
    let missing = || Problem::new(Code::NOT_FOUND, "There is no such event.");
    let after = seq.0.checked_sub(1).filter(|_| seq.0 <= varint::MAX).ok_or_else(missing)?;
    let page = caller.fetch(channel, Seq(after), 1).await?.map_err(|_| missing())?;
    let event = page.events.first().filter(|event| event.seq == seq && event.ts == ts).ok_or_else(missing)?;
    let mut event = Event::new(channel, event, page.changes.first());
    senders::name(&caller, channel, std::slice::from_mut(&mut event)).await?;
    Ok(Json(Found { channel: channel.to_string(), event }))
}
