//! Prints parts of the history in `throng chat`. Edits and reactions are shown at their messages, and use up no page.

use throng_client::Cursor;
use throng_wire::Seq;
use throng_wire::frame::Freshness;

use super::actions::NotDone;
use super::conversation::Conversation;
use super::input::Part;
use super::{NO_MAJORITY, failed, patiently};
use crate::error::Failure;

/// Number of events that a command for history prints, and that a chat shows at its start.
const PAGE_EVENTS: u16 = 20;

impl Conversation {
    /// Returns the event after which the chat shows all events. If changes have pushed messages out of those, it prints them.
    pub(super) async fn print_backlog(&mut self) -> Result<Seq, Failure> {
        let after = Seq(self.head.0.saturating_sub(PAGE_EVENTS.into()));
        let page = self.client.newest_messages(self.channel, PAGE_EVENTS, Freshness::AtLeast(self.head));
        let page = patiently(NO_MAJORITY, page).await;
        let mut page = page.map_err(|e| failed("cannot read the history", &e))?;
        page.events.retain(|event| event.seq <= after);
        self.print(&page.events, &page.changes).await?;
        Ok(after)
    }

    pub(super) async fn print_part(&mut self, part: Part, seq: Seq) -> Result<(), NotDone> {
        match part {
            Part::Before => self.print_before(seq, PAGE_EVENTS).await,
            Part::After => self.print_after(seq, PAGE_EVENTS).await,
            Part::Around => {
                // The event itself may be a reply in a thread, which pages of messages leave out.
                let before = Cursor::after(Seq(seq.0.saturating_sub(1)));
                let own = self.client.fetch_current(self.channel, before, 1, Freshness::Linearizable).await?;
                let seq = before.after.next();
                self.print_before(seq, PAGE_EVENTS / 2).await?;
                self.print(&own.events, &own.changes).await?;
                self.print_after(seq, PAGE_EVENTS / 2).await
            }
        }
    }

    async fn print_before(&mut self, seq: Seq, limit: u16) -> Result<(), NotDone> {
        let cursor = Cursor::after(seq);
        let page = self.client.messages_before(self.channel, cursor, limit, Freshness::Linearizable).await?;
        Ok(self.print(&page.events, &page.changes).await?)
    }

    async fn print_after(&mut self, seq: Seq, limit: u16) -> Result<(), NotDone> {
        let cursor = Cursor::after(seq);
        let page = self.client.messages_after(self.channel, cursor, limit, Freshness::Linearizable).await?;
        if seq > page.head {
            return Err(NotDone::no_such_event());
        }
        Ok(self.print(&page.events, &page.changes).await?)
    }
}
