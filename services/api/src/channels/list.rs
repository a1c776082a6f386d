//! The channels of a user.

use serde::{Deserialize, Serialize};
use throng_wire::frame::{self, ChannelClass, Consent, SyncEntry};
use throng_wire::limits::SYNC_ENTRIES_MAX;
use throng_wire::{Code, Epoch, UserSeq, varint};
use utoipa::ToSchema;

use super::flags::Flags;
use super::{Class, limit};
use crate::app::caller::Caller;
use crate::app::extract::{Json, Query};
use crate::problem::Problem;

/// A channel in the list of a user.
#[derive(Clone, Serialize, ToSchema)]
pub(crate) struct Row {
    /// Id of the channel.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    pub(crate) id: String,
    pub(crate) class: Class,
    /// Id of the other user of a direct channel.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "00112233445566778899aabbccddeeff")]
    pub(crate) peer: Option<String>,
    /// Number of the newest event.
    #[schema(example = 3)]
    head: u64,
    /// Number of unread messages.
    #[schema(example = 1)]
    unread: u64,
    /// Number of unread messages that mention you.
    #[schema(example = 0)]
    mentions: u64,
    /// Number of unread replies in the threads that you follow, up to 16,383. Missing if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    unread_replies: Option<u16>,
    /// Number of those that mention you. Missing if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    reply_mentions: Option<u16>,
    /// Number of the newest event that you have read, on any device.
    #[schema(example = 2)]
    read: u64,
    /// Whether you have left the channel or were removed.
    has_left: bool,
    /// Whether the channel has so many members that its numbers can be up to two seconds old.
    is_large: bool,
    /// True if you have not accepted the chat; with `has_left`, the request was declined or withdrawn. Otherwise it is
    /// missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    is_request: Option<bool>,
    /// True if the other user of a direct channel has not accepted the chat. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    is_awaited: Option<bool>,
    #[serde(flatten)]
    flags: Flags,
}

impl From<&SyncEntry> for Row {
    fn from(entry: &SyncEntry) -> Self {
        Self {
            id: entry.channel.to_string(),
            class: entry.class.into(),
            peer: (entry.class == ChannelClass::Direct).then(|| entry.peer.to_string()),
            head: entry.head.0,
            unread: entry.unread(),
            mentions: entry.mentions,
            unread_replies: Some(entry.replies.count).filter(|count| *count > 0),
            reply_mentions: Some(entry.replies.mentions).filter(|count| *count > 0),
            read: entry.read.seq.0,
            has_left: entry.has_left,
            is_large: entry.is_large,
            is_request: (entry.consent == Consent::Request).then_some(true),
            is_awaited: (entry.consent == Consent::Awaited).then_some(true),
            flags: entry.flags.into(),
        }
    }
}

/// Channels in the order in which they changed.
#[derive(Serialize, ToSchema)]
pub(crate) struct Channels {
    channels: Vec<Row>,
    /// Position after these changes, for the next request.
    #[schema(example = "1-42")]
    cursor: String,
    /// Whether there are more changes.
    more: bool,
}

/// Which channels to list.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Range {
    /// The cursor of an earlier response.
    #[param(pattern = "^[0-9]+-[0-9]+$")]
    cursor: Option<String>,
    /// The most that a page has. 100 by default.
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u16>,
}

/// List your channels, or those that changed
///
/// Without `cursor`, the list has all channels. With the `cursor` of an earlier response, it has those with new events,
/// a new read mark or new flags since then.
#[utoipa::path(get, path = "/v1/channels", tag = "channels", responses(
    (status = 200, description = "Channels in the order in which they changed.", body = Channels),
    (status = 410, description = "The server was restored from a backup. Begin without `cursor`.", body = Problem),
), params(Range))]
pub(crate) async fn list_channels(
    caller: Caller,
    Query(range): Query<Range>,
) -> Result<Json<Channels>, Problem> {
    let now = caller.app.host.epoch();
    let (epoch, after) = range.cursor.map_or(Ok((now, UserSeq(0))), |cursor| parse(&cursor))?;
    let limit = limit(range.limit, 100, SYNC_ENTRIES_MAX)?;
    match caller.ask(frame::Sync { after, epoch, limit, newest: false }).await? {
        Ok(frame::Synced { cursor, more, entries }) => {
            let channels = entries.iter().map(Row::from).collect();
            Ok(Json(Channels { channels, cursor: format!("{now}-{cursor}"), more }))
        }
        Err(_) => Err(Problem::new(
            Code::STALE_EPOCH,
            "The server was restored from a backup. Begin without a cursor.",
        )),
    }
}

/// Reads a cursor: the epoch and the position in the inbox.
pub(super) fn parse(cursor: &str) -> Result<(Epoch, UserSeq), Problem> {
    let number = |text: &str| text.parse().ok().filter(|number| *number <= varint::MAX);
    let parsed = cursor.split_once('-').and_then(|(epoch, after)| Some((number(epoch)?, number(after)?)));
    let (epoch, after) = parsed.ok_or_else(|| Problem::new(Code::PROTOCOL, "This is not a cursor."))?;
    Ok((Epoch(epoch), UserSeq(after)))
}
