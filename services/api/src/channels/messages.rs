//! Reading messages.

use std::time::Duration;

use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use throng_wire::frame::{self, Mark, Selection};
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{ChannelId, Code, EventChange, Seq, ServerTs, varint};
use utoipa::ToSchema;

use super::events::Event;
use super::{limit, senders};
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, Query, id, time};
use crate::app::poll_counters::Kind;
use crate::polls::visit::Visitor;
use crate::problem::Problem;

/// Consecutive events of a channel, oldest first.
#[derive(Serialize, ToSchema)]
pub(crate) struct Events {
    pub(crate) events: Vec<Event>,
    /// Number of the newest event in the channel that you may read.
    #[schema(example = 3)]
    head: u64,
    /// Number of messages in the channel before these events.
    #[schema(example = 0)]
    messages: u64,
    /// Changes when the server is restored from a backup. Only requests with `after` or `cursor` get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = 1)]
    epoch: Option<u64>,
    /// The position after these events, for the next request. Only requests with `after` or `cursor` get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = "1-3")]
    cursor: Option<String>,
    /// Ids of the users who are typing. Only requests with `wait` get them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    typing: Vec<String>,
}

/// Which events to read.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Range {
    /// Return the events that follow this one; 0 for the first events.
    after: Option<u64>,
    /// Return the events that follow an earlier answer with this `cursor`. It takes the place of `after` and `epoch`.
    cursor: Option<String>,
    /// Return the events just before this one.
    before: Option<u64>,
    /// Return this event, with those before and after it.
    around: Option<u64>,
    /// Return the events from this time on, Unix milliseconds.
    #[param(format = "unix-ms")]
    since: Option<u64>,
    /// The most that a page has. 50 by default.
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u16>,
    /// The `epoch` of the answer from which you have `after`.
    epoch: Option<u64>,
    /// Seconds to wait for an event after `after` or `cursor`.
    #[param(maximum = 25)]
    #[serde(default)]
    wait: u64,
}

/// Read events
///
/// By default, you get the newest ones. To read back, use the number of the first event that you have as `before`. To
/// read on, begin with `after`, and then pass the `cursor` of each answer. A response may have fewer events than requested, because long messages
/// fill it early. It has none only if there are no more.
///
/// With `wait`, the request waits until a later event exists (long polling).
///
/// Messages have the content that later edits and deletions leave, and their reactions.
#[utoipa::path(get, path = "/v1/channels/{channel}/events", tag = "messages", responses(
    (status = 200, description = "Consecutive events, oldest first.", body = Events),
    (status = 404, description = "There is no such channel, or you never were a member. With `wait`: you have left it.",
     body = Problem),
    (status = 410, description = "The server was restored from a backup: `cursor` or `epoch` is old, or `after` is too high.",
     body = Problem),
), params(Range))]
pub(crate) async fn read_events(
    caller: Caller,
    visitor: Visitor,
    Path(channel): Path<String>,
    Query(range): Query<Range>,
) -> Result<Json<Events>, Problem> {
    let channel = id(&channel)?;
    let limit = limit(range.limit, 50, PAGE_EVENTS_MAX)?;
    let wait = crate::polls::wait(range.wait)?;
    let epoch = current_epoch(&caller, range.epoch)?;
    let after = match (&range.cursor, range.after) {
        (Some(cursor), None) => Some(position_of(&caller, cursor)?),
        (Some(_), Some(_)) => {
            return Err(Problem::new(Code::PROTOCOL, "Give only one of `after` and `cursor`."));
        }
        (None, after) => after,
    };
    let mut events = match (after, range.before, range.around, range.since) {
        (Some(after), None, None, None) if !wait.is_zero() => {
            wait_on(&caller, visitor, channel, (after.min(varint::MAX), limit), wait).await
        }
        _ if !wait.is_zero() => {
            Err(Problem::new(Code::PROTOCOL, "`wait` needs `after` or `cursor`, and no other position."))
        }
        (Some(after), None, None, None) => read_on(&caller, channel, after.min(varint::MAX), limit).await,
        (None, None, Some(seq), None) => read_around(&caller, channel, seq.min(varint::MAX), limit).await,
        (None, None, None, Some(since)) => read_since(&caller, channel, time("since", since)?, limit).await,
        (None, before, None, None) => {
            let last = before.map_or(varint::MAX, |before| before.saturating_sub(1).min(varint::MAX));
            read_back(&caller, channel, last, limit).await
        }
        _ => Err(Problem::new(
            Code::PROTOCOL,
            "Give only one of `after`, `cursor`, `before`, `around` and `since`.",
        )),
    }?;
    if let Some(after) = after {
        let last = events.events.last().map_or(after, |event| event.seq);
        events.epoch = Some(epoch);
        events.cursor = Some(format!("{epoch}-{last}"));
    }
    senders::name(&caller, channel, &mut events.events).await?;
    Ok(Json(events))
}

/// Returns the number of the event in a cursor, unless that is from another epoch.
fn position_of(caller: &Caller, cursor: &str) -> Result<u64, Problem> {
    let numbers = cursor.split_once('-').and_then(|(epoch, seq)| epoch.parse().ok().zip(seq.parse().ok()));
    let (epoch, seq) =
        numbers.ok_or_else(|| Problem::new(Code::PROTOCOL, "This is not a cursor of events."))?;
    current_epoch(caller, Some(epoch)).map(|_| seq)
}

/// Returns the epoch, unless the caller has a position from another one.
pub(super) fn current_epoch(caller: &Caller, known: Option<u64>) -> Result<u64, Problem> {
    let epoch = caller.app.host.epoch().0;
    if known.is_some_and(|known| known != epoch) {
        return Err(Problem::new(
            Code::STALE_EPOCH,
            "The server was restored from a backup. Read the channel again.",
        ));
    }
    Ok(epoch)
}

/// Reads the events after `after`, and waits until at least one exists.
async fn wait_on(
    caller: &Caller,
    visitor: Visitor,
    channel: ChannelId,
    (after, limit): (u64, u16),
    wait: Duration,
) -> Result<Events, Problem> {
    let mut visit = Box::pin(visitor.join(caller.bearer, false)).await?;
    visit.begin_wait();
    let stored = match visit.is_at_head(channel, Seq(after))? {
        true => None,
        false => Some(read_on(caller, channel, after, limit).await?),
    };
    let mut events = match stored {
        Some(stored) if !stored.events.is_empty() => stored,
        // Retention may have deleted the events up to the head.
        stored => {
            let head = stored.map_or(after, |stored| stored.head.max(after));
            let is_member = visit.wait_for_event(channel, Seq(head), wait).await?;
            // A member who has just been removed may still read up to that event.
            let events = read_on(caller, channel, after, limit).await?;
            if !is_member && events.events.is_empty() {
                return Err(Problem::new(Code::NOT_FOUND, "You are no longer a member of this channel."));
            }
            events
        }
    };
    let typists = senders::users_of(caller, channel, visit.typists(channel)?.into_iter().collect()).await?;
    events.typing = typists.values().map(ToString::to_string).collect();
    visit.count_wakeup(Kind::Events, !events.events.is_empty());
    Ok(events)
}

impl Events {
    fn new(
        channel: ChannelId,
        head: Seq,
        messages: u64,
        events: &[throng_wire::Event],
        changes: &[EventChange],
    ) -> Self {
        Self {
            events: all(channel, events, changes),
            head: head.0,
            messages,
            epoch: None,
            cursor: None,
            typing: Vec::new(),
        }
    }
}

/// Converts events with their changes.
pub(super) fn all(channel: ChannelId, events: &[throng_wire::Event], changes: &[EventChange]) -> Vec<Event> {
    let changed = |seq| changes.iter().find(|change| change.seq == seq);
    events.iter().map(|event| Event::new(channel, event, changed(event.seq))).collect()
}

/// Reads an event and its neighbours. It reads back from the event and on from it, because one page could be full of
/// long messages before it gets there.
async fn read_around(caller: &Caller, channel: ChannelId, seq: u64, limit: u16) -> Result<Events, Problem> {
    let mut older = read_back(caller, channel, seq, limit / 2 + 1).await?;
    let room = limit.saturating_sub(older.events.len() as u16);
    if room == 0 || seq >= older.head {
        return Ok(older);
    }
    let newer = read_on(caller, channel, seq, room).await?;
    if older.events.is_empty() || newer.events.first().is_some_and(|event| event.seq != seq + 1) {
        return Ok(newer); // retention has deleted the event
    }
    older.events.extend(newer.events);
    Ok(Events { head: newer.head, ..older })
}

/// Reads the events from a time on.
async fn read_since(
    caller: &Caller,
    channel: ChannelId,
    ts: ServerTs,
    limit: u16,
) -> Result<Events, Problem> {
    let selection = Selection::Since(ts);
    let frame::Listed { head, events, .. } = caller.ask(frame::List { channel, selection, limit: 1 }).await?;
    let after = events.first().map_or(head.0, |event| event.seq.0 - 1);
    read_on(caller, channel, after, limit).await
}

/// Reads the events after `after`. Those that retention has deleted are skipped.
pub(crate) async fn read_on(
    caller: &Caller,
    channel: ChannelId,
    after: u64,
    limit: u16,
) -> Result<Events, Problem> {
    let mut after = after;
    for _ in 0..READS_MAX {
        match caller.fetch(channel, Seq(after), limit).await? {
            Ok(frame::Page { head, messages, events, changes, .. }) => {
                return Ok(Events::new(channel, head, messages, &events, &changes));
            }
            // For a former member, the floor may be above the head.
            Err(frame::ResetChannel { floor, .. }) if after + 1 < floor.0 => after = floor.0 - 1,
            Err(frame::ResetChannel { head, .. }) if after > head.0 => {
                let detail = format!("The newest event has the number {head}.");
                return Err(Problem::new(Code::STALE_EPOCH, detail));
            }
            Err(_) => break, // the shard has another epoch than this node
        }
    }
    Err(moving())
}

/// Requests to the shard for one page. Each either halves the page or learns about the head or the floor.
const READS_MAX: usize = 12;

/// Reads the events up to `last`. A shard fills a page from its first event, so if the page is cut off, a shorter one
/// is requested that ends with `last`.
pub(super) async fn read_back(
    caller: &Caller,
    channel: ChannelId,
    last: u64,
    limit: u16,
) -> Result<Events, Problem> {
    let mut last = last;
    let mut count = u64::from(limit);
    for _ in 0..READS_MAX {
        let after = last.saturating_sub(count);
        match caller.fetch(channel, Seq(after), count.max(1) as u16).await? {
            Err(frame::ResetChannel { head, .. }) if last > head.0 => last = head.0,
            Err(frame::ResetChannel { floor, head, .. }) if after + 1 < floor.0 => {
                if last < floor.0 {
                    return Ok(Events::new(channel, head, 0, &[], &[])); // retention has deleted them
                }
                count = last + 1 - floor.0;
            }
            Ok(frame::Page { head, messages, mut events, changes, .. }) => {
                if last > head.0 {
                    last = head.0; // a former member's channel ends with its removal
                    continue;
                }
                events.retain(|event| event.seq.0 <= last);
                if last == 0 || events.last().is_some_and(|event| event.seq.0 == last) {
                    return Ok(Events::new(channel, head, messages, &events, &changes));
                }
                count = (count / 2).max(1);
            }
            Err(_) => break, // the shard has another epoch than this node
        }
    }
    Err(moving())
}

/// How far you have read.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReadMark {
    /// Number of the newest event that you have read.
    #[schema(example = 3)]
    pub(super) seq: u64,
}

/// Mark a channel as read
///
/// The mark applies to all your devices. It never falls: a lower number changes nothing.
#[utoipa::path(put, path = "/v1/channels/{channel}/read", tag = "messages", responses(
    (status = 204, description = "You have read the channel at least up to this event."),
    (status = 404, description = "There is no such channel, or you never were a member.", body = Problem),
), request_body = ReadMark)]
pub(crate) async fn mark_read(
    caller: Caller,
    Path(channel): Path<String>,
    Json(ReadMark { seq }): Json<ReadMark>,
) -> Result<StatusCode, Problem> {
    let channel = id(&channel)?;
    let mut seq = seq.min(varint::MAX);
    for _ in 0..READS_MAX {
        // A mark includes the number of messages up to it, from which unread messages are counted.
        match caller.fetch(channel, Seq(seq), 1).await? {
            Ok(frame::Page { head, messages, .. }) => {
                let mark = Mark { seq: Seq(seq).min(head), messages };
                caller.ask(frame::Read { channel, mark, is_arrival: false }).await?;
                return Ok(StatusCode::NO_CONTENT);
            }
            Err(frame::ResetChannel { head, .. }) if seq > head.0 => seq = head.0,
            Err(frame::ResetChannel { floor, .. }) => seq = floor.0.saturating_sub(1),
        }
    }
    Err(moving())
}

/// The answer to a request for events that retention deletes at this moment.
fn moving() -> Problem {
    Problem::new(Code::BUSY, "The channel's oldest events are being deleted.")
}
