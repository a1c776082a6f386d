//! What an app shows first, in one response and three round trips to the routers:
//!
//! ```text
//!   1. the user's shard    the login, and the list of chats
//!   2. each chat's shard   the newest event, the name, and for the chats at the top their last events
//!   3. the same            the sender of the newest event
//! ```
//!
//! In JSON, a chat whose newest event it does not show also gets a preview, whose sender may take a fourth.

pub(crate) mod frames;
pub(crate) mod json;
pub(crate) mod rows;

use serde::Deserialize;
use throng_wire::frame::{Answer, HistoryPage, MemberList, Members, MembersPage, Page, SyncEntry};
use throng_wire::{ChannelId, Event, EventChange, Frame, MemberNo, RequestId, Seq};

use super::history::{self, Position};
use crate::app::caller::Caller;

/// Which events the frames have. Unknown parameters are ignored, so an SDK can send its own to any server.
#[derive(Clone, Copy, Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct View {
    /// Whether to send HISTORY_PAGE in place of PAGE, which leaves out edits, reactions and replies in threads.
    #[serde(default)]
    history: bool,
}

/// The last events of a chat, in either [`View`].
enum Tail {
    Events(Page),
    Messages(HistoryPage),
}

impl Tail {
    fn parts(&self) -> (ChannelId, &[Event], &[EventChange]) {
        match self {
            Self::Events(Page { channel, events, changes, .. })
            | Self::Messages(HistoryPage { channel, events, changes, .. }) => (*channel, events, changes),
        }
    }

    /// Reads up to `count` of the events that a chat shows, through `last`.
    async fn of_messages(caller: &Caller, channel: ChannelId, last: u64, count: u16) -> Option<Self> {
        history::read(caller, channel, Position::Before(last.saturating_add(1)), count)
            .await
            .ok()
            .map(Self::Messages)
    }
}

impl From<Tail> for Answer {
    fn from(tail: Tail) -> Self {
        match tail {
            Tail::Events(page) => page.into(),
            Tail::Messages(page) => page.into(),
        }
    }
}

/// Reads the newest event of a chat.
async fn newest(caller: &Caller, entry: &SyncEntry, view: View) -> Option<Tail> {
    if view.history {
        return Tail::of_messages(caller, entry.channel, entry.head.0, 1).await;
    }
    read(caller, entry, 1).await?.ok().map(Tail::Events)
}

/// Reads the sender of the first event, and up to `around` members on each side of the sender.
async fn sender_of(caller: &Caller, tail: &Tail, around: u16) -> Option<MembersPage> {
    let (channel, events, _) = tail.parts();
    let after = MemberNo(events.first()?.sender.0.checked_sub(1)?.saturating_sub(around.into()));
    caller.ask(Members { channel, after, limit: 2 * around + 1, list: MemberList::All }).await.ok()
}

/// Reads up to `count` of the last events of a chat, in at most two round trips.
async fn recent(caller: &Caller, entry: &SyncEntry, view: View, count: u16) -> Option<Tail> {
    if view.history {
        return Tail::of_messages(caller, entry.channel, entry.head.0, count).await;
    }
    match read(caller, entry, count).await? {
        Ok(page) => Some(Tail::Events(page)),
        Err(fewer) if (1..count).contains(&fewer) => read(caller, entry, fewer).await?.ok().map(Tail::Events),
        Err(_) => None,
    }
}

/// Reads the events that end with the head of an entry. The error is a number of events that is more likely to succeed.
async fn read(caller: &Caller, entry: &SyncEntry, count: u16) -> Option<Result<Page, u16>> {
    let count = entry.head.0.min(count.into()).max(1);
    let after = entry.head.0.saturating_sub(count);
    Some(match caller.fetch(entry.channel, Seq(after), count as u16).await.ok()? {
        Ok(page) if page.events.iter().map(|event| event.seq.0).eq(after + 1..=after + count) => Ok(page),
        Ok(cut) => Err(cut.events.len().div_ceil(2) as u16), // long messages have filled it
        Err(reset) => Err((entry.head.0 + 1).saturating_sub(reset.floor.0).min(count) as u16),
    })
}

/// Returns the frame of an answer, whose `request` is a place from 0, plus one.
fn encode(place: usize, answer: impl Into<Answer>) -> Vec<u8> {
    Frame::answer(RequestId(place as u64 + 1), answer.into()).encoded().to_vec()
}
