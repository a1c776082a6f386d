//! The first screen for SDKs, in the frames that a session would get.

use axum::http::HeaderMap;
use axum::response::Response;
use bytes::BytesMut;
use futures_util::future::join_all;
use throng_wire::frame::{self, SyncEntry};
use throng_wire::{UserSeq, varint};

use super::{View, encode, newest, recent, sender_of};
use crate::app::caller::{Caller, Unchecked};
use crate::app::compression::{Packer, respond};
use crate::app::extract::{Binary, Query};
use crate::limits::{
    INBOX_CHANNELS_MAX, INBOX_FRAME_EVENTS, INBOX_PACKED_MAX, INBOX_PAGE_BYTES_MAX, INBOX_RECENT,
    INBOX_SENDERS_AROUND,
};
use crate::problem::Problem;

/// Get the first screen as frames
///
/// For SDKs. The body has at most 32 KiB: the epoch as a varint, then frames of the wire protocol. The first is SYNCED,
/// with the 50 newest channels. PAGE has the last events of a channel, and MEMBERS_PAGE their senders. The `request` of
/// these two is the place of the channel in SYNCED, from 1. They are missing if there is no room, or if the channel's shard
/// does not answer.
#[utoipa::path(get, path = "/v1/inbox/frames", tag = "channels", responses(
    (status = 200, description = "The frames, compressed with gzip if you accept that.",
     content((Binary = "application/octet-stream"))),
    (status = 304, description = "They are the same as those with the `ETag` in `If-None-Match`."),
), params(View))]
pub(crate) async fn read_inbox_frames(
    caller: Unchecked,
    Query(view): Query<View>,
    request: HeaderMap,
) -> Result<Response, Problem> {
    let list = frame::Inbox { before: UserSeq(varint::MAX), limit: INBOX_CHANNELS_MAX as u16 };
    let (caller, [list]) = caller.check_and_read([list]).await?;
    let list = frame::Synced { cursor: UserSeq(0), ..list.await? }; // SPEC W-SYNC-4
    let chats =
        join_all(list.entries.iter().enumerate().map(|(place, entry)| load(&caller, view, place, entry)))
            .await;

    let mut start = BytesMut::new();
    varint::encode(caller.app.host.epoch().0, &mut start);
    start.extend_from_slice(&encode(0, list));
    let mut room = INBOX_PACKED_MAX.saturating_sub(start.len());
    let mut take = |bytes: usize| room.checked_sub(bytes).inspect(|rest| room = *rest).is_some();
    // The newest events of all chats come before the history of any.
    let mut chats: Vec<_> =
        chats.into_iter().flatten().filter(|chat| take(chat.page.len() + chat.members.len())).collect();
    for chat in &mut chats {
        if let Some(longer) = chat.recent.take().filter(|it| take(it.len().saturating_sub(chat.page.len()))) {
            chat.page = longer;
        }
    }
    let mut packer = Packer::new();
    let parts = chats.into_iter().map(|chat| [chat.page, chat.members].concat());
    let parts: Vec<_> = [start.to_vec()].into_iter().chain(parts).map(|part| packer.pack(part)).collect();
    Ok(respond(&request, "application/octet-stream", &parts))
}

/// The frames about one chat.
struct Chat {
    /// The page with the newest event.
    page: Vec<u8>,
    /// A page with more events, which takes its place if there is room.
    recent: Option<Vec<u8>>,
    /// MEMBERS_PAGE, or nothing.
    members: Vec<u8>,
}

async fn load(caller: &Caller, view: View, place: usize, entry: &SyncEntry) -> Option<Chat> {
    let is_top = place < INBOX_RECENT;
    let history = async { if is_top { recent(caller, entry, view, INBOX_FRAME_EVENTS).await } else { None } };
    let around = if is_top { INBOX_SENDERS_AROUND } else { 0 };
    let last = async {
        let page = newest(caller, entry, view).await?;
        Some((sender_of(caller, &page, around).await, page))
    };
    let (last, history) = tokio::join!(last, history);
    let (members, page) = last?;
    Some(Chat {
        page: Some(encode(place, page)).filter(|page| page.len() <= INBOX_PAGE_BYTES_MAX)?,
        recent: history.map(|page| encode(place, page)),
        members: members.map(|members| encode(place, members)).unwrap_or_default(),
    })
}
