//! One page for many readers. Only servers exchange these.

use super::fetch::{Fetch, Page};
use super::layout::{AtMost, layout, simple};
use crate::ids::{ChannelId, Epoch, MemberNo, Seq, UserId};
use crate::limits::{PAGE_EVENTS_MAX, SHARED_PAGE_USERS_MAX};

layout! {
    /// Read a page for all subscribers of a gateway who ask for it. The caller is one of them. If the page cannot be
    /// shared, for whatever reason, the answer is an error, and each reader sends its own FETCH.
    #[derive(Copy, PartialOrd, Ord)]
    pub struct SharePage {
        channel: ChannelId,
        after: Seq,
        epoch: Epoch,
        limit: u32,
        is_current: bool,
    }

    /// A page, and everything in which its readers differ.
    pub struct SharedPage {
        /// All events have their origin, and no reaction counts as the reader's. The box keeps all other answers small.
        page: Box<Page>,
        /// The users who sent the events that have an origin.
        senders: Vec<(UserId, MemberNo)> as AtMost<PAGE_EVENTS_MAX>,
        /// A user, a message, and one bit for each of its `reactions` that the user has added. Sorted.
        reactors: Vec<(UserId, (Seq, u32))> as AtMost<SHARED_PAGE_USERS_MAX>,
        /// The members from whom the channel hides a part of the page (SPEC W-SET-8). Sorted.
        excluded: Vec<UserId> as AtMost<SHARED_PAGE_USERS_MAX>,
    }
}

simple! {
    Box<Page>: 1, |page, out| Page::write(page, out), |fields| Page::read(0, fields).map(Box::new);
}

impl From<Fetch> for SharePage {
    fn from(Fetch { channel, after, epoch, limit, is_current, .. }: Fetch) -> Self {
        Self { channel, after, epoch, limit: limit.into(), is_current }
    }
}

impl SharedPage {
    /// The page as FETCH would return it to a present member; `None` if that member needs another one.
    pub fn of(&self, reader: UserId) -> Option<Page> {
        if self.excluded.binary_search(&reader).is_ok() {
            return None;
        }
        let mut page = Page::clone(&self.page);
        let member = self.senders.iter().find(|(user, _)| *user == reader).map(|(_, member)| *member);
        for event in page.events.iter_mut().filter(|event| Some(event.sender) != member) {
            event.origin = None;
        }
        let from = self.reactors.partition_point(|(user, _)| *user < reader);
        for (_, (seq, bits)) in self.reactors[from..].iter().take_while(|(user, _)| *user == reader) {
            let change = page.changes.iter_mut().find(|change| change.seq == *seq);
            for (reaction, bit) in
                change.into_iter().flat_map(|change| &mut change.reactions).zip(0..u32::BITS)
            {
                reaction.is_own = bits >> bit & 1 == 1;
            }
        }
        Some(page)
    }
}
