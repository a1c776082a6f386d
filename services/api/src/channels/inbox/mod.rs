//! What an app shows first, in one response and three round trips to the routers:
//!
//! ```text
//!   1. the user's shard    the login, and the list of chats
//!   2. each chat's shard   the newest event, the name, and for the chats at the top their last events
//!   3. the same            the sender of the newest event
//! ```

pub(crate) mod frames;
pub(crate) mod json;
pub(crate) mod rows;

use throng_wire::frame::{Answer, MemberList, Members, MembersPage, Page, SyncEntry};
use throng_wire::{Frame, MemberNo, RequestId, Seq};

use crate::app::caller::Caller;

/// Reads the newest event of a chat, then its sender and up to `around` members on each side of the sender.
async fn newest(caller: &Caller, entry: &SyncEntry, around: u16) -> Option<(Page, Option<MembersPage>)> {
    with_sender(caller, read(caller, entry, 1).await?.ok()?, around).await
}

/// Adds the sender of the first event of a page, and up to `around` members on each side.
async fn with_sender(caller: &Caller, page: Page, around: u16) -> Option<(Page, Option<MembersPage>)> {
    let Some(before) = page.events.first()?.sender.0.checked_sub(1) else { return Some((page, None)) };
    let after = MemberNo(before.saturating_sub(around.into()));
    let limit = 2 * around + 1;
    let members = caller.ask(Members { channel: page.channel, after, limit, list: MemberList::All });
    Some((page, members.await.ok()))
}

/// Reads up to `count` of the last events of a chat, in at most two round trips.
async fn recent(caller: &Caller, entry: &SyncEntry, count: u16) -> Option<Page> {
    match read(caller, entry, count).await? {
        Ok(page) => Some(page),
        Err(fewer) if (1..count).contains(&fewer) => read(caller, entry, fewer).await?.ok(),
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
