//! Messages that mention the user.

use serde::{Deserialize, Serialize};
use throng_wire::limits::MENTIONS_PAGE_MAX;
use throng_wire::{frame, varint};
use utoipa::ToSchema;

use super::limit;
use crate::app::caller::Caller;
use crate::app::extract::{Json, Query};
use crate::problem::Problem;

/// A message that mentions you.
#[derive(Serialize, ToSchema)]
pub(crate) struct Mention {
    /// Position in your list. Newer mentions have higher numbers.
    #[schema(example = 3)]
    number: u64,
    /// Id of the channel.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    channel: String,
    /// Number of the message in the channel.
    #[schema(example = 7)]
    seq: u64,
}

/// Mentions, newest first.
#[derive(Serialize, ToSchema)]
pub(crate) struct Mentions {
    mentions: Vec<Mention>,
    /// Whether there are older ones, for `before` with the last number.
    more: bool,
}

/// Which mentions to list.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Range {
    /// Number of the last mention that you have.
    #[serde(default)]
    before: u64,
    /// The most that a page has. 50 by default.
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u16>,
}

/// List messages that mention you
///
/// The list has the last 500 of all your channels, newest first. Read a message with
/// `GET /v1/channels/{channel}/events?after=…&limit=1`, where `after` is its number minus 1.
#[utoipa::path(get, path = "/v1/mentions", tag = "messages", responses(
    (status = 200, description = "Mentions, newest first.", body = Mentions),
), params(Range))]
pub(crate) async fn list_mentions(
    caller: Caller,
    Query(range): Query<Range>,
) -> Result<Json<Mentions>, Problem> {
    let limit = limit(range.limit, 50, MENTIONS_PAGE_MAX)?;
    let before = range.before.min(varint::MAX);
    let frame::MentionsPage { more, mentions } = caller.ask(frame::Mentions { before, limit }).await?;
    let mentions = mentions.into_iter().map(|mention| Mention {
        number: mention.number,
        channel: mention.channel.to_string(),
        seq: mention.seq.0,
    });
    Ok(Json(Mentions { mentions: mentions.collect(), more }))
}
