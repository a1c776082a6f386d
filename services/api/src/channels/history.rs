//! Pages of messages, without edits, reactions and replies in threads.

use serde::{Deserialize, Serialize};
use throng_wire::frame::{Freshness, History, HistoryPage};
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{ChannelId, Code, Seq, varint};
use utoipa::ToSchema;

use super::events::Event;
use super::{limit, messages, senders};
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, Query, id};
use crate::problem::Problem;

/// The events of a range that a chat shows.
#[derive(Serialize, ToSchema)]
pub(crate) struct MessagePage {
    /// The events above `after` through `last`, oldest first, without edits, reactions and replies that are only in their
    /// thread. Nothing is left out for a former member, or in an encrypted channel.
    events: Vec<Event>,
    /// The number before the range that the page covers. Add 1 to get the next `before`.
    #[schema(example = 0)]
    after: u64,
    /// The last number of that range. It is the next `after`.
    #[schema(example = 3)]
    last: u64,
    /// Whether there may be more events in the direction in which you read.
    more: bool,
    /// Number of the newest event that you may read. The messages have all changes up to there.
    #[schema(example = 3)]
    head: u64,
    /// Number of messages in the channel through `after`.
    #[schema(example = 0)]
    messages: u64,
    /// Changes when the server is restored from a backup.
    #[schema(example = 1)]
    epoch: u64,
}

/// Which messages to read.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Range {
    /// Return the events just before this one.
    before: Option<u64>,
    /// Return the events that follow this one; 0 for the first events.
    after: Option<u64>,
    /// The most that a page has. 50 by default.
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u16>,
    /// The `epoch` of the answer from which you have `before` or `after`.
    epoch: Option<u64>,
}

/// Read messages
///
/// Returns what a chat shows: messages with their edits, reactions and numbers of replies, and the other events between
/// them, such as joins. By default, you get the newest ones. A page costs the same however many edits, reactions and replies
/// it covers. It may have fewer events than requested, or none, so read on while `more` is true.
///
/// These pages only fill history. To bring stored messages up to date, read the events after the `head` that they had.
#[utoipa::path(get, path = "/v1/channels/{channel}/messages", tag = "messages", responses(
    (status = 200, description = "The events of a range, oldest first.", body = MessagePage),
    (status = 404, description = "There is no such channel, or you never were a member.", body = Problem),
    (status = 410, description = "The server was restored from a backup: `epoch` is old.", body = Problem),
    (status = 501, description = "The channel's shard is led by a node that is not upgraded yet. Read its events instead.",
     body = Problem),
), params(Range))]
pub(crate) async fn read_messages(
    caller: Caller,
    Path(channel): Path<String>,
    Query(range): Query<Range>,
) -> Result<Json<MessagePage>, Problem> {
    let channel = id(&channel)?;
    let limit = limit(range.limit, 50, PAGE_EVENTS_MAX)?;
    let epoch = messages::current_epoch(&caller, range.epoch)?;
    let position = match (range.before, range.after) {
        (before, None) => Position::Before(before.unwrap_or(u64::MAX)),
        (None, Some(after)) => Position::After(after),
        (Some(_), Some(_)) => {
            return Err(Problem::new(Code::PROTOCOL, "Give only one of `before` and `after`."));
        }
    };
    let HistoryPage { more, head, after, last, messages, events, changes, .. } =
        read(&caller, channel, position, limit).await?;
    let mut events = messages::all(channel, &events, &changes);
    senders::name(&caller, channel, &mut events).await?;
    Ok(Json(MessagePage { events, after: after.0, last: last.0, more, head: head.0, messages, epoch }))
}

/// Where a page ends or begins.
#[derive(Clone, Copy)]
pub(super) enum Position {
    Before(u64),
    After(u64),
}

/// Asks the channel's shard for a page of at most `limit` events.
pub(super) async fn read(
    caller: &Caller,
    channel: ChannelId,
    position: Position,
    limit: u16,
) -> Result<HistoryPage, Problem> {
    let is_forward = matches!(position, Position::After(_));
    let position = match position {
        Position::Before(before) => Seq(before.clamp(1, varint::MAX)), // 0 would stand for the head
        Position::After(after) => Seq(after.min(varint::MAX)),
    };
    let epoch = caller.app.host.epoch();
    let request = History { channel, position, epoch, limit, freshness: Freshness::Linearizable, is_forward };
    let other_epoch = |_| Problem::new(Code::UNAVAILABLE, "The cluster is being restored from a backup.");
    caller.ask(request).await?.map_err(other_epoch)
}
