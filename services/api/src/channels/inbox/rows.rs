//! What the rows of any list show, in one response: single events with their senders, and the names of groups.

use axum::http::header;
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt, stream};
use serde::Deserialize;
use throng_wire::frame::{Describe, MemberList, Members};
use throng_wire::{ChannelId, Code, MemberNo, Seq, varint};
use tokio::time::{Instant, timeout_at};
use utoipa::ToSchema;

use super::{Tail, View, encode, sender_of};
use crate::app::caller::Caller;
use crate::app::extract::{Binary, Json, Query, id};
use crate::limits::{
    ROW_EVENTS_MAX, ROW_GROUPS_MAX, ROW_MEMBERS, ROWS_BYTES_MAX, ROWS_IN_FLIGHT, ROWS_TIME_MAX,
};
use crate::problem::Problem;

/// The rows to load: up to 200 with an event, and up to 1,000 without.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct WantedRows {
    #[schema(max_items = 1200)]
    rows: Vec<WantedRow>,
}

/// One event, or the settings of a channel.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct WantedRow {
    /// Id of the channel.
    #[schema(format = "id", example = "00112233445566778899aabbccddeeff")]
    channel: String,
    /// Number of the event. Without it, you get the settings.
    seq: Option<u64>,
}

/// Load the rows of a list as frames
///
/// For SDKs. The body is the epoch as a varint, then frames of the wire protocol in any order, whose `request` is the place
/// of their row, from 1. An event is a PAGE, and a MEMBERS_PAGE with its sender. Settings are SETTINGS, and for a channel
/// without a name a MEMBERS_PAGE with its first six members. A row is missing if you cannot read it, if it does not fit into
/// 512 KiB, or if its shard takes more than two seconds. Ask for it on its own to learn why.
///
/// With `history`, a row has the newest event that its chat shows through `seq`.
#[utoipa::path(post, path = "/v1/inbox/rows", tag = "channels", responses(
    (status = 200, description = "The frames.", content((Binary = "application/octet-stream"))),
    (status = 422, description = "There are too many rows.", body = Problem),
), params(View), request_body = WantedRows)]
pub(crate) async fn read_inbox_rows(
    caller: Caller,
    Query(view): Query<View>,
    Json(WantedRows { rows }): Json<WantedRows>,
) -> Result<Response, Problem> {
    let events = rows.iter().filter(|row| row.seq.is_some()).count();
    if events > ROW_EVENTS_MAX || rows.len() - events > ROW_GROUPS_MAX {
        let sentence =
            format!("A request has up to {ROW_EVENTS_MAX} rows with seq, and {ROW_GROUPS_MAX} without.");
        return Err(Problem::new(Code::LIMIT, sentence));
    }
    let rows: Vec<_> =
        rows.iter().map(|row| Ok((id(&row.channel)?, row.seq))).collect::<Result<_, Problem>>()?;
    caller.charge(rows.len() + events);
    let caller = &caller;
    let load = |(place, (channel, seq))| async move {
        match seq {
            Some(seq) => event(caller, view, place, channel, seq).await,
            None => settings(caller, place, channel).await,
        }
    };
    let mut loading = stream::iter(rows.into_iter().enumerate()).map(load).buffer_unordered(ROWS_IN_FLIGHT);
    let deadline = Instant::now() + ROWS_TIME_MAX;
    let mut body = Vec::new();
    varint::encode(caller.app.host.epoch().0, &mut body);
    while let Ok(Some(row)) = timeout_at(deadline, loading.next()).await {
        let room = ROWS_BYTES_MAX - body.len();
        body.extend(row.filter(|row| row.len() <= room).unwrap_or_default());
    }
    let fields = [(header::CONTENT_TYPE, "application/octet-stream"), (header::CACHE_CONTROL, "no-store")];
    Ok((fields, body).into_response())
}

async fn event(caller: &Caller, view: View, place: usize, channel: ChannelId, seq: u64) -> Option<Vec<u8>> {
    let page = if view.history {
        Tail::of_messages(caller, channel, seq, 1).await?
    } else {
        let page = caller.fetch(channel, Seq(seq.checked_sub(1)?.min(varint::MAX)), 1).await.ok()?.ok();
        Tail::Events(page.filter(|page| !page.events.is_empty())?)
    };
    let members = sender_of(caller, &page, 0).await;
    Some([encode(place, page), members.map(|members| encode(place, members)).unwrap_or_default()].concat())
}

async fn settings(caller: &Caller, place: usize, channel: ChannelId) -> Option<Vec<u8>> {
    let settings = caller.ask(Describe { channel }).await.ok()?;
    if !settings.values().name.is_empty() {
        return Some(encode(place, settings));
    }
    caller.charge(1);
    let members = Members { channel, after: MemberNo(0), limit: ROW_MEMBERS, list: MemberList::Present };
    Some([encode(place, settings), encode(place, caller.ask(members).await.ok()?)].concat())
}
