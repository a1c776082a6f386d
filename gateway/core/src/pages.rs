//! Equal FETCHes of a busy channel share one request to the router.
//!
//! ```text
//!   first FETCH ─► Seen ─ an equal one ─► Reading ─ answer ─► Read ─ a new event, or a second later ─► Reading
//!   (forwarded)                              └─ error ─► Unshared (each is forwarded)
//! ```
//!
//! A page is shared only with a `Live` subscription, and only while its head is the newest event that the gateway has
//! received. The subscription has then seen every removal that the page could contain (contract C7), and the page
//! reflects every deletion that the session may have seen. A shared page comes from the leader, in the stream of the
//! channel's events, so its head fits when it arrives. In every other case a FETCH is forwarded as it is.

use std::collections::BTreeMap;

use throng_base::{Instant, Key};
use throng_wire::frame::{Fetch, Frame, Freshness, Op, Page, SharePage, SharedPage};
use throng_wire::link::Answer;
use throng_wire::{ChannelId, Epoch, RequestId, Seq};

use crate::gateway::Gateway;
use crate::hub::State;
use crate::limits::{PAGE_WAITERS_MAX, SHARED_PAGE_LIFE, SHARED_PAGES_BYTES_MAX, SHARED_PAGES_MAX};
use crate::pending::{Purpose, answer_size};
use crate::reply::fit_page;

/// The pages that sessions have asked for recently.
#[derive(Debug, Default)]
pub(crate) struct Pages {
    /// At most [`SHARED_PAGES_MAX`], each with the time until which it counts.
    entries: BTreeMap<SharePage, (Instant, Entry)>,
    /// Invariant: the sum of the sizes of all `Read` entries, at most [`SHARED_PAGES_BYTES_MAX`].
    bytes: usize,
    /// Invariant: the number of waiters in all `Reading` entries, at most [`PAGE_WAITERS_MAX`].
    waiters: usize,
    /// When old entries are removed next; `None` if there are no entries.
    sweep_at: Option<Instant>,
}

#[derive(Debug)]
enum Entry {
    Seen,
    /// Invariant: one request is in flight for these.
    Reading(Vec<Waiter>),
    /// The page and its size in bytes.
    Read(Box<SharedPage>, usize),
    Unshared,
}

/// A FETCH for whose answer the session has reserved space.
type Waiter = (Key, RequestId, Fetch);

impl Pages {
    pub(crate) fn due(&self) -> Option<Instant> {
        self.sweep_at
    }

    pub(crate) fn bytes(&self) -> usize {
        self.bytes + self.waiters * size_of::<Waiter>()
    }

    pub(crate) fn sweep(&mut self, now: Instant) {
        if self.sweep_at.is_none_or(|at| at > now) {
            return;
        }
        self.entries.retain(|_, (until, entry)| *until > now || matches!(entry, Entry::Reading(_)));
        self.bytes = self.entries.values().map(|(_, entry)| entry.size()).sum();
        self.sweep_at = (!self.entries.is_empty()).then(|| now + SHARED_PAGE_LIFE);
    }

    /// Returns the entry that is replaced.
    fn set(&mut self, now: Instant, page: SharePage, entry: Entry) -> Option<Entry> {
        self.bytes += entry.size();
        self.sweep_at.get_or_insert(now + SHARED_PAGE_LIFE);
        let (_, old) = self.entries.insert(page, (now + SHARED_PAGE_LIFE, entry))?;
        self.bytes -= old.size();
        Some(old)
    }

    /// Returns whether the next older page of the channel is shared. While clients open a channel, each new event moves
    /// the page that they ask for.
    fn follows_shared(&self, page: SharePage) -> bool {
        let first = SharePage { after: Seq(0), epoch: Epoch(0), limit: 0, is_current: false, ..page };
        let older = self.entries.range(first..page).next_back();
        matches!(older, Some((_, (_, Entry::Reading(_) | Entry::Read(..)))))
    }
}

impl Entry {
    fn size(&self) -> usize {
        if let Self::Read(_, size) = self { *size } else { 0 }
    }
}

impl Gateway {
    /// Answers a FETCH from a shared page, now or later. Returns false if it has to be forwarded.
    pub(crate) fn share_page(&mut self, now: Instant, waiter: Waiter) -> bool {
        let (key, _, fetch) = waiter;
        let Some(head) = self.shared_head(key, &fetch) else { return false };
        let (page, pages) = (SharePage::from(fetch), &mut self.pages);
        let (has_room, may_wait) = (pages.entries.len() < SHARED_PAGES_MAX, pages.waiters < PAGE_WAITERS_MAX);
        let is_read_now = match pages.entries.get_mut(&page) {
            Some((_, Entry::Reading(waiters))) => {
                waiters.extend(may_wait.then_some(waiter));
                pages.waiters += usize::from(may_wait);
                return may_wait;
            }
            Some((until, Entry::Read(shared, _))) if *until > now && shared.page.head == head => {
                let own = self.sessions.get(key).and_then(|session| shared.of(session.user));
                return own.map(|own| self.answer_shared(now, waiter, own)).is_some();
            }
            Some((until, Entry::Unshared)) if *until > now => return false,
            Some((until, _)) => *until > now,
            None if has_room => pages.follows_shared(page),
            None => return false,
        };
        if !(is_read_now && may_wait) {
            pages.set(now, page, Entry::Seen);
            return false;
        }
        pages.set(now, page, Entry::Reading(vec![waiter]));
        pages.waiters += 1;
        self.submit(now, key, Purpose::SharedPage, page.into());
        true
    }

    /// Returns the newest event that the gateway has received, if this FETCH may be answered from a page with that head.
    fn shared_head(&mut self, key: Key, fetch: &Fetch) -> Option<Seq> {
        let needed = match fetch.freshness {
            Freshness::Stale => Seq(0),
            Freshness::AtLeast(seq) => seq,
            Freshness::Linearizable => return None,
        };
        let head = self.live_head(key, &fetch.channel).filter(|_| self.config.shares_pages)?;
        (fetch.after < head && needed <= head && fetch.epoch == self.config.epoch).then_some(head)
    }

    /// Returns the head of a channel whose events this session and at least one other are subscribed to.
    fn live_head(&mut self, key: Key, id: &ChannelId) -> Option<Seq> {
        let leader = self.routes.leader(self.routes.shard(id.slot()))?;
        let index = self.live_channel(leader, id)?;
        let place = self.hub.place(index, &self.sessions, key.index)?;
        let channel = self.hub.channel(index)?;
        (channel.subscriptions.len() > 1 && channel.subscriptions[place].state == State::Live)
            .then_some(channel.head)
    }

    /// Handles the end of a request for a shared page. Without a page, each waiting FETCH is forwarded.
    pub(crate) fn page_read(&mut self, now: Instant, page: SharePage, mut shared: Option<SharedPage>) {
        shared.iter_mut().for_each(|shared| fit_page(self.config.frame_max(), &mut shared.page));
        let Some(Entry::Reading(waiters)) = self.pages.set(now, page, Entry::Unshared) else { return };
        self.pages.waiters -= waiters.len();
        for &waiter in &waiters {
            let (key, request, fetch) = waiter;
            let Some(user) = self.sessions.get(key).map(|session| session.user) else { continue };
            let head = self.shared_head(key, &fetch);
            match shared
                .as_ref()
                .filter(|shared| Some(shared.page.head) == head)
                .and_then(|shared| shared.of(user))
            {
                Some(own) => self.answer_shared(now, waiter, own),
                None => self.forward(now, key, Purpose::Request(request), fetch.into()),
            }
        }
        if let Some(shared) = shared {
            let size = size_of_page(&shared);
            let fits = self.pages.bytes + size <= SHARED_PAGES_BYTES_MAX;
            self.pages.set(now, page, if fits { Entry::Read(Box::new(shared), size) } else { Entry::Seen });
        }
        waiters.into_iter().for_each(|(key, ..)| self.unpark(now, key));
    }

    fn answer_shared(&mut self, now: Instant, (key, request, fetch): Waiter, page: Page) {
        if let Some(session) = self.sessions.get_mut(key) {
            session.unanswered.release(answer_size(&Op::Fetch(fetch), self.config.frame_max()));
        }
        self.counters.pages_shared += 1;
        self.answer(now, key, &Frame::Answer(request, Answer::Page(page)));
    }
}

/// Returns the approximate memory that a page takes, in bytes.
fn size_of_page(SharedPage { page, senders, reactors, excluded }: &SharedPage) -> usize {
    let contents = page.events.iter().map(|event| size_of_val(event) + event.content_len());
    let changes = page.changes.iter().map(|change| size_of_val(change) + size_of_val(&change.reactions[..]));
    let users = size_of_val(&senders[..]) + size_of_val(&reactors[..]) + size_of_val(&excluded[..]);
    users + contents.chain(changes).sum::<usize>()
}
