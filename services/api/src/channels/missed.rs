//! The mentions and direct messages that a user has not read.

use std::ops::RangeInclusive;

use throng_wire::attributes::SILENT;
use throng_wire::frame::{self, ChannelClass, Consent, FollowedThread, Mention, Page, SyncEntry};
use throng_wire::limits::{MENTIONS_PAGE_MAX, SYNC_ENTRIES_MAX};
use throng_wire::{Code, ContentState, Event, EventKind, Seq, UserId, UserSeq};

use super::senders::users_of;
use crate::app::caller::Caller;
use crate::limits::{SUMMARY_CHATS_MAX, SUMMARY_EVENTS_MAX, SUMMARY_INBOX_PAGES};
use crate::problem::Problem;

/// A chat with unread messages for the user.
pub(crate) struct Missed {
    pub(crate) entry: SyncEntry,
    /// Oldest first.
    pub(crate) messages: Vec<MissedMessage>,
}

pub(crate) struct MissedMessage {
    pub(crate) sender: Option<UserId>,
    /// Empty in an encrypted chat, and for content that is not a text.
    pub(crate) text: String,
}

/// Returns the unread messages of a period that may notify the user, the chats that have changed last at the top. It has one
/// chat more than a summary shows, if there is one.
pub(crate) async fn read(caller: &Caller, period_ms: RangeInclusive<u64>) -> Result<Vec<Missed>, Problem> {
    let entries = candidates(caller).await?;
    if entries.is_empty() {
        return Ok(Vec::new());
    }
    let mentions = caller.ask(frame::Mentions { before: 0, limit: MENTIONS_PAGE_MAX as u16 }).await?.mentions;
    let threads = caller.ask(frame::Threads).await?.threads;
    let search = Search { caller, period_ms, mentions, threads };
    let mut chats = Vec::new();
    for entry in entries.into_iter().rev() {
        match search.messages_in(&entry).await {
            Ok(messages) if messages.is_empty() => {}
            Ok(messages) => chats.push(Missed { entry, messages }),
            Err(problem) if problem.is(Code::NOT_FOUND) => {} // the chat was deleted, or the user was removed
            Err(problem) => return Err(problem),
        }
        if chats.len() > SUMMARY_CHATS_MAX {
            break;
        }
    }
    Ok(chats)
}

/// Returns the rows of the inbox that count such a message. A request does not, or strangers could send mail to anyone.
async fn candidates(caller: &Caller) -> Result<Vec<SyncEntry>, Problem> {
    let epoch = caller.app.host.epoch();
    let mut after = UserSeq(0);
    let mut found: Vec<SyncEntry> = Vec::new();
    for _ in 0..SUMMARY_INBOX_PAGES {
        let page =
            caller.ask(frame::Sync { after, epoch, limit: SYNC_ENTRIES_MAX as u16, newest: false }).await?;
        let page = page
            .map_err(|_| Problem::new(Code::UNAVAILABLE, "The cluster is being restored from a backup."))?;
        found.retain(|old| page.entries.iter().all(|new| new.channel != old.channel));
        found.extend(page.entries.into_iter().filter(|entry| {
            let count = match entry.class {
                ChannelClass::Direct => entry.unread() + u64::from(entry.replies.count),
                _ => entry.mentions + u64::from(entry.replies.mentions),
            };
            count > 0 && !entry.has_left && entry.consent != Consent::Request
        }));
        after = page.cursor;
        if !page.more {
            break;
        }
    }
    Ok(found)
}

struct Search<'a> {
    caller: &'a Caller,
    period_ms: RangeInclusive<u64>,
    /// Newest first.
    mentions: Vec<Mention>,
    threads: Vec<FollowedThread>,
}

impl Search<'_> {
    async fn messages_in(&self, entry: &SyncEntry) -> Result<Vec<MissedMessage>, Problem> {
        let channel = entry.channel;
        let mentioned =
            Vec::from_iter(self.mentions.iter().filter(|it| it.channel == channel).map(|it| it.seq));
        let positions = match entry.class {
            ChannelClass::Direct => {
                let replies = self.threads.iter().filter(|it| it.channel == channel).map(|it| it.head.seq);
                let head = replies.fold(entry.head, Seq::max);
                Vec::from_iter((1..=head.0).rev().take(SUMMARY_EVENTS_MAX).map(Seq))
            }
            _ => mentioned.iter().copied().take(SUMMARY_EVENTS_MAX).collect(),
        };
        let mut events = Vec::new();
        for seq in positions {
            let Ok(Page { events: page, changes, .. }) =
                self.caller.fetch(channel, Seq(seq.0 - 1), 1).await?
            else {
                break; // retention has deleted it
            };
            let Some(event) = page.into_iter().find(|event| event.seq == seq) else { continue };
            if event.ts.0 < *self.period_ms.start() {
                break;
            }
            let is_erased = changes.iter().any(|it| it.seq == seq && it.state == ContentState::Erased);
            if !is_erased
                && self.period_ms.contains(&event.ts.0)
                && self.is_unread(entry, &event)
                && event.attributes.as_ref().get(SILENT).is_none()
                && entry.flags.notifies(mentioned.contains(&seq), event.ts)
            {
                events.push(event);
            }
        }
        let senders =
            users_of(self.caller, channel, events.iter().map(|event| event.sender).collect()).await?;
        let messages = events.iter().rev().map(|event| {
            let text = std::str::from_utf8(&event.body).ok().filter(|_| !channel.is_encrypted());
            MissedMessage {
                sender: senders.get(&event.sender).copied(),
                text: text.unwrap_or_default().to_owned(),
            }
        });
        Ok(messages.filter(|message| message.sender != Some(self.caller.bearer.user)).collect())
    }

    /// A reply that is also in the chat counts as read if it was read in either place.
    fn is_unread(&self, entry: &SyncEntry, event: &Event) -> bool {
        let first = event.attributes.as_ref().thread();
        let thread = self.threads.iter().find(|it| it.channel == entry.channel && Some(it.first) == first);
        match event.counts_as_message() {
            true => event.seq > entry.read.seq && thread.is_none_or(|thread| event.seq > thread.read),
            false => event.kind == EventKind::MESSAGE && thread.is_some_and(|thread| event.seq > thread.read),
        }
    }
}
