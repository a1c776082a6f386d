//! Pages of messages, for lists, first screens and scrolling.

use throng_client_core::{CURRENT_EPOCH, Cursor};
use throng_wire::frame::{Fetch, Freshness, History, HistoryPage};
use throng_wire::{ChannelId, Code, Seq};

use super::Client;
use crate::error::Error;

impl Client {
    /// Reads the newest `limit` events that a chat shows, 1 to 200, with their changes applied. Edits, reactions and replies in
    /// threads cost nothing, because the page leaves them out. It has them only in an encrypted channel, for a former member,
    /// and from a server of version 0.1.
    ///
    /// Subscribe after [`HistoryPage::last`] for what follows, and apply only the changes above [`HistoryPage::head`]. Such
    /// pages cannot continue cached events, whose changes they would hide.
    ///
    /// # Errors
    /// See [`Error`].
    pub async fn newest_messages(
        &self,
        channel: ChannelId,
        limit: u16,
        freshness: Freshness,
    ) -> Result<HistoryPage, Error> {
        self.messages_before(channel, Cursor::default(), limit, freshness).await
    }

    /// Like [`Client::newest_messages`], for the events before the one that the cursor names. While [`HistoryPage::more`] is set,
    /// continue before the event that follows [`HistoryPage::after`].
    ///
    /// # Errors
    /// [`Error::Reset`] if the cursor is of another epoch; otherwise see [`Error`].
    pub async fn messages_before(
        &self,
        channel: ChannelId,
        cursor: Cursor,
        limit: u16,
        freshness: Freshness,
    ) -> Result<HistoryPage, Error> {
        self.history(request(channel, cursor, limit, freshness)).await
    }

    /// Like [`Client::newest_messages`], for the oldest events after a cursor. While [`HistoryPage::more`] is set, continue after
    /// [`HistoryPage::last`].
    ///
    /// # Errors
    /// See [`Client::messages_before`].
    pub async fn messages_after(
        &self,
        channel: ChannelId,
        cursor: Cursor,
        limit: u16,
        freshness: Freshness,
    ) -> Result<HistoryPage, Error> {
        self.history(History { is_forward: true, ..request(channel, cursor, limit, freshness) }).await
    }

    /// Continues over pages without events, which a server returns after it has skipped thousands that version 0.1 has stored.
    async fn history(&self, mut request: History) -> Result<HistoryPage, Error> {
        let mut page = self.one_page(request).await?;
        while page.more && page.events.is_empty() && page.after < page.last {
            request.position = if request.is_forward { page.last } else { page.after.next() };
            let next = self.one_page(request).await?;
            if next.after == next.last {
                page.more = false;
            } else if request.is_forward {
                page = HistoryPage { after: page.after, messages: page.messages, ..next };
            } else {
                page = HistoryPage { last: page.last, ..next };
            }
        }
        Ok(page)
    }

    async fn one_page(&self, request: History) -> Result<HistoryPage, Error> {
        // The server cannot apply the changes of an encrypted channel, and must not choose which of its events are seen.
        if request.channel.is_encrypted() {
            return self.fetched_page(request).await;
        }
        match self.ask(request).await {
            Err(Error::Refused(Code::UNSUPPORTED, _)) => self.fetched_page(request).await,
            answer => Ok(answer??),
        }
    }

    /// Answers the request with FETCH, and so with every event of the range.
    async fn fetched_page(&self, request: History) -> Result<HistoryPage, Error> {
        let History { channel, position, epoch, limit, freshness, is_forward } = request;
        let at = |after| Cursor { after, epoch: Some(epoch) };
        let first = Fetch { channel, after: Seq(0), epoch, limit: 1, freshness, is_current: false };
        let (start, head) = match self.ask(first).await? {
            Ok(page) => (Seq(0), page.head),
            Err(reset) if [reset.epoch, CURRENT_EPOCH].contains(&epoch) => {
                (Seq(reset.floor.0.saturating_sub(1)).min(reset.head), reset.head)
            }
            Err(reset) => return Err(reset.into()),
        };
        let readable = |seq: u64| Seq(seq).clamp(start, head);
        let range = if is_forward {
            let after = readable(position.0);
            after..readable(after.0 + u64::from(limit))
        } else {
            let last = position.0.checked_sub(1).map_or(head, readable);
            readable(last.0.saturating_sub(limit.into()))..last
        };
        let mut after = range.start;
        loop {
            let count = u16::try_from(range.end.0 - after.0).unwrap_or(limit).max(1);
            let mut page = self.fetch_current(channel, at(after), count, Freshness::AtLeast(head)).await?;
            page.events.retain(|event| event.seq > after && event.seq <= range.end);
            page.changes.retain(|change| change.seq <= range.end);
            let last = page.events.last().map_or(after, |event| event.seq);
            // Long events end a page early (SPEC W-FETCH-1). It then shows how many of them fit.
            if !is_forward && after < last && last < range.end {
                after = Seq(range.end.0 - (last.0 - after.0));
                continue;
            }
            return Ok(HistoryPage {
                channel,
                more: after < last && if is_forward { last < page.head } else { after > start },
                head: page.head,
                after,
                last,
                messages: page.messages,
                events: page.events,
                changes: page.changes,
            });
        }
    }
}

fn request(channel: ChannelId, cursor: Cursor, limit: u16, freshness: Freshness) -> History {
    let epoch = cursor.epoch.unwrap_or(CURRENT_EPOCH);
    History { channel, position: cursor.after, epoch, limit, freshness, is_forward: false }
}
