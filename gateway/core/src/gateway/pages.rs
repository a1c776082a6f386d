//! FETCHes of a busy channel share one request to the router.
//!
//! ```text
//!   first FETCH ─► Seen ─ another ─► Reading ─ answer ─► Read ─ a change of its content, or a second later ─► Reading
//!   (forwarded, unless there is a crowd)  └─ error ─► Unshared (each is forwarded)
//! ```
//!
//! A page is shared only with a `Live` subscription, and only while its head is the newest event that the gateway has
//! received. The subscription has then seen every removal that the page could contain (contract C7), and the page
//! reflects every deletion that the session may have seen. A shared page comes from the leader, in the stream of the
//! channel's events, so its head fits when it arrives. In every other case a FETCH is forwarded as it is.
//!
//! Each new event moves the page that clients ask for when they open a channel. All FETCHes near the head therefore get
//! their part of one page, which grows by the events that change neither its content nor its readers.
//!
//! A HISTORY for the newest messages is answered from such a page too, if that has enough events that it does not omit.

use std::collections::BTreeMap;

use throng_base::{Instant, Key};
use throng_wire::frame::{Fetch, Frame, Freshness, History, HistoryPage, Op, Page, SharePage, SharedPage};
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::link::Answer;
use throng_wire::{ChannelId, Event, EventKind, MemberNo, RequestId, Seq, UserId};

use crate::gateway::Gateway;
use crate::gateway::pending::{Purpose, answer_size};
use crate::gateway::reply::{fit_history, fit_page};
use crate::hub::State;
use crate::limits::{
    CROWD_MIN, NEWEST_PAGE_SLACK, PAGE_WAITERS_MAX, SHARED_HISTORY_EVENTS_MAX, SHARED_HISTORY_SLACK,
    SHARED_PAGE_EVENTS_MAX, SHARED_PAGE_LIFE, SHARED_PAGES_BYTES_MAX, SHARED_PAGES_MAX,
};

/// The pages that sessions have asked for recently.
#[derive(Debug, Default)]
pub(crate) struct Pages {
    /// At most [`SHARED_PAGES_MAX`], each with the time until which it counts.
    entries: BTreeMap<PageId, (Instant, Entry)>,
    /// Invariant: the sum of the sizes of all `Read` entries, at most [`SHARED_PAGES_BYTES_MAX`].
    bytes: usize,
    /// Invariant: the number of waiters in all `Reading` entries, at most [`PAGE_WAITERS_MAX`].
    waiters: usize,
    /// When old entries are removed next; `None` if there are no entries.
    sweep_at: Option<Instant>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum PageId {
    /// The page at the head of a channel, with or without the flag `current`.
    Newest(ChannelId, bool),
    /// The `current` page at the head for HISTORY. It is separate, so that FETCHes still share theirs if it has too few messages.
    Messages(ChannelId),
    Older(SharePage),
}

#[derive(Debug)]
enum Entry {
    Seen,
    /// Invariant: this request is in flight.
    Reading(SharePage, Vec<Waiter>),
    /// The page and its size in bytes.
    Read(Box<SharedPage>, usize),
    /// A read after this event has failed. The history may be hidden up to there, so later pages are tried.
    Unshared(Seq),
}

/// A request for whose answer the session has reserved space.
#[derive(Clone, Copy, Debug)]
struct Waiter {
    key: Key,
    request: RequestId,
    /// The request, or for a HISTORY the events from which it is answered.
    fetch: Fetch,
    history: Option<History>,
}

impl Waiter {
    fn op(&self) -> Op {
        self.history.map_or(self.fetch.into(), Op::from)
    }

    /// Returns the answer for this user, if it is a part of a shared page.
    fn answer(&self, shared: &SharedPage, user: UserId, frame_max: usize) -> Option<Answer> {
        let mut page = part_of(shared, user, &self.fetch)?;
        let Some(history) = &self.history else {
            fit_page(frame_max, &mut page);
            return Some(page.into());
        };
        let mut page = messages_of(page, history)?;
        fit_history(frame_max, &mut page, false);
        Some(page.into())
    }
}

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
        self.entries.retain(|_, (until, entry)| *until > now || matches!(entry, Entry::Reading(..)));
        self.bytes = self.entries.values().map(|(_, entry)| entry.size()).sum();
        self.sweep_at = (!self.entries.is_empty()).then(|| now + SHARED_PAGE_LIFE);
    }

    /// Returns the entry that is replaced.
    fn set(&mut self, now: Instant, id: PageId, entry: Entry) -> Option<Entry> {
        self.bytes += entry.size();
        self.sweep_at.get_or_insert(now + SHARED_PAGE_LIFE);
        let (_, old) = self.entries.insert(id, (now + SHARED_PAGE_LIFE, entry))?;
        self.bytes -= old.size();
        Some(old)
    }

    /// Adds consecutive events of one sender to the newest pages of their channel. A page that cannot take one keeps its
    /// head, and is therefore not shared any more.
    pub(crate) fn extend(&mut self, channel: ChannelId, events: &[Event], sender: UserId) {
        for id in [PageId::Newest(channel, false), PageId::Newest(channel, true), PageId::Messages(channel)] {
            let is_current = id != PageId::Newest(channel, false);
            let entry = self.entries.get_mut(&id);
            let Some((_, Entry::Read(shared, size))) = entry else { continue };
            for event in events {
                let page = &mut shared.page;
                let more = size_of_event(event) + size_of::<(UserId, MemberNo)>();
                let fits =
                    page.events.len() < SHARED_PAGE_EVENTS_MAX && self.bytes + more <= SHARED_PAGES_BYTES_MAX;
                if !fits || event.seq != page.head.next() || !keeps_page(page, is_current, event) {
                    break;
                }
                if reaches_head(page) {
                    page.events.push(event.clone());
                    if event.origin.is_some() && !shared.senders.contains(&(sender, event.sender)) {
                        shared.senders.push((sender, event.sender));
                    }
                    *size += more;
                    self.bytes += more;
                }
                page.head = event.seq;
            }
        }
    }
}

impl Entry {
    fn size(&self) -> usize {
        if let Self::Read(_, size) = self { *size } else { 0 }
    }
}

impl Gateway {
    /// Answers a FETCH or a HISTORY from a shared page, now or later. Returns false if the request has to be forwarded.
    pub(crate) fn share_page(&mut self, now: Instant, key: Key, request: RequestId, op: &Op) -> bool {
        let Some(waiter @ Waiter { fetch, history, .. }) = self.waiter(key, request, op) else {
            return false;
        };
        let Some((head, subscribers)) = self.shared_head(key, &fetch) else { return false };
        let is_newest = head.0 - fetch.after.0 <= (limit_of(&fetch) + NEWEST_PAGE_SLACK) as u64;
        let newest = SharePage { limit: PAGE_EVENTS_MAX as u32, ..fetch.into() };
        let (id, page) = match history {
            Some(_) => (PageId::Messages(fetch.channel), newest),
            None if is_newest => (PageId::Newest(fetch.channel, fetch.is_current), newest),
            None => (PageId::Older(fetch.into()), fetch.into()),
        };
        let frame_max = self.config.frame_max();
        let pages = &mut self.pages;
        let has_room = pages.entries.len() < SHARED_PAGES_MAX;
        let may_wait = pages.waiters < PAGE_WAITERS_MAX;
        let is_repeated = match pages.entries.get_mut(&id) {
            Some((_, Entry::Reading(_, waiters))) => {
                waiters.extend(may_wait.then_some(waiter));
                pages.waiters += usize::from(may_wait);
                return may_wait;
            }
            Some((until, Entry::Read(shared, _)))
                if *until > now && shared.page.head == head && offset_in(&shared.page, &fetch).is_some() =>
            {
                let own =
                    self.sessions.get(key).and_then(|session| waiter.answer(shared, session.user, frame_max));
                return own.map(|own| self.answer_shared(now, waiter, own)).is_some();
            }
            Some((until, Entry::Unshared(after))) if *until > now && fetch.after <= *after => return false,
            Some((until, _)) => *until > now,
            None if has_room => false,
            None => return false,
        };
        let is_read_now = is_repeated || (is_newest && subscribers >= CROWD_MIN);
        if !(is_read_now && may_wait) {
            pages.set(now, id, Entry::Seen);
            return false;
        }
        pages.set(now, id, Entry::Reading(page, vec![waiter]));
        pages.waiters += 1;
        self.submit(now, key, Purpose::SharedPage, page.into());
        true
    }

    /// Returns `None` for requests that are never shared.
    fn waiter(&mut self, key: Key, request: RequestId, op: &Op) -> Option<Waiter> {
        let history = match *op {
            Op::Fetch(fetch) => return Some(Waiter { key, request, fetch, history: None }),
            Op::History(history) if !history.is_forward && history.limit <= SHARED_HISTORY_EVENTS_MAX => {
                history
            }
            _ => return None,
        };
        let History { channel, position, epoch, limit, freshness, .. } = history;
        let all = Fetch {
            channel,
            after: Seq(0),
            epoch,
            limit: PAGE_EVENTS_MAX as u16,
            freshness,
            is_current: true,
        };
        let (head, _) = self.shared_head(key, &all)?;
        let after = Seq(head.0.saturating_sub(u64::from(limit) + SHARED_HISTORY_SLACK));
        let waiter = Waiter { key, request, fetch: Fetch { after, ..all }, history: Some(history) };
        (position == Seq(0) || position > head).then_some(waiter)
    }

    /// Returns the newest event that the gateway has received and the number of subscribers, if this FETCH may be answered
    /// from a page with that head.
    fn shared_head(&mut self, key: Key, fetch: &Fetch) -> Option<(Seq, usize)> {
        let needed = match fetch.freshness {
            Freshness::Stale => Seq(0),
            Freshness::AtLeast(seq) => seq,
            Freshness::Linearizable => return None,
        };
        let leader = self.routes.leader(self.routes.shard(fetch.channel.slot()))?;
        let index = self.live_channel(leader, &fetch.channel).filter(|_| self.config.shares_pages)?;
        let place = self.hub.place(index, &self.sessions, key.index)?;
        let channel = self.hub.channel(index)?;
        let head = channel.head;
        let subscribers = channel.subscriptions.len();
        let is_live = subscribers > 1 && channel.subscriptions[place].state == State::Live;
        (is_live && fetch.after < head && needed <= head && fetch.epoch == self.config.epoch)
            .then_some((head, subscribers))
    }

    /// Handles the end of a request for a shared page. Without a page, each waiting request is forwarded.
    pub(crate) fn page_read(&mut self, now: Instant, page: SharePage, mut shared: Option<SharedPage>) {
        let frame_max = self.config.frame_max();
        shared.iter_mut().for_each(|shared| fit_page(frame_max, &mut shared.page));
        let is_reading = |id: &PageId| matches!(self.pages.entries.get(id), Some((_, Entry::Reading(asked, _))) if *asked == page);
        let newest = [PageId::Newest(page.channel, page.is_current), PageId::Messages(page.channel)];
        let id = newest.into_iter().find(is_reading).unwrap_or(PageId::Older(page));
        let Some(Entry::Reading(_, waiters)) = self.pages.set(now, id, Entry::Unshared(page.after)) else {
            return;
        };
        self.pages.waiters -= waiters.len();
        let (mut earlier, covered): (Vec<Waiter>, Vec<Waiter>) =
            waiters.iter().partition(|waiter| waiter.fetch.after < page.after);
        let mut is_used = false;
        for waiter @ Waiter { key, request, fetch, .. } in covered {
            let Some(user) = self.sessions.get(key).map(|session| session.user) else { continue };
            let head = self.shared_head(key, &fetch).map(|(head, _)| head);
            let fitting = shared.as_ref().filter(|shared| Some(shared.page.head) == head);
            let own = fitting.and_then(|shared| waiter.answer(shared, user, frame_max));
            is_used |= own.is_some();
            match own {
                Some(own) => self.answer_shared(now, waiter, own),
                None => self.forward(now, key, Purpose::Request(request), waiter.op()),
            }
        }
        if id == PageId::Messages(page.channel) && !is_used {
            // Each reaction moves the head, and would cause another read that only delays its waiters.
            self.pages.set(now, id, Entry::Unshared(Seq(u64::MAX)));
        } else if let Some(shared) = shared {
            let size = size_of_page(&shared);
            let fits = self.pages.bytes + size <= SHARED_PAGES_BYTES_MAX;
            self.pages.set(now, id, if fits { Entry::Read(Box::new(shared), size) } else { Entry::Seen });
        }
        // The next read begins at the earliest of these, so it covers all of them.
        earlier.sort_by_key(|waiter| waiter.fetch.after);
        for waiter @ Waiter { key, request, .. } in earlier {
            if self.sessions.get(key).is_some() {
                self.submit(now, key, Purpose::Request(request), waiter.op());
            }
        }
        waiters.into_iter().for_each(|waiter| self.unpark(now, waiter.key));
    }

    fn answer_shared(&mut self, now: Instant, waiter @ Waiter { key, request, .. }: Waiter, answer: Answer) {
        if let Some(session) = self.sessions.get_mut(key) {
            session.unanswered.release(answer_size(&waiter.op(), self.config.frame_max()));
        }
        self.counters.pages_shared += 1;
        self.charge_answer(now, key, &answer);
        self.answer(now, key, &Frame::Answer(request, answer));
    }
}

fn limit_of(fetch: &Fetch) -> usize {
    usize::from(fetch.limit).clamp(1, PAGE_EVENTS_MAX)
}

fn reaches_head(page: &Page) -> bool {
    page.events.last().is_some_and(|last| last.seq == page.head)
}

/// Returns whether a later event changes neither the events of a page nor who may read them.
fn keeps_page(page: &Page, is_current: bool, event: &Event) -> bool {
    // With `current`, a page counts the replies and the reactions to its messages (SPEC W-FETCH-7).
    let counted_for = match event.kind {
        EventKind::MESSAGE => event.attributes.as_ref().thread(),
        EventKind::REACTION => event.attributes.as_ref().target(),
        _ => return false,
    };
    !is_current || counted_for.zip(page.events.first()).is_none_or(|(target, first)| target < first.seq)
}

/// Returns where the answer to a FETCH begins in a page, if the page has all of it (SPEC W-FETCH-1).
fn offset_in(page: &Page, fetch: &Fetch) -> Option<usize> {
    let offset = page.events.binary_search_by_key(&fetch.after.next(), |event| event.seq).ok()?;
    // A page that begins with the same event was ended by the limit of this FETCH, or by that of a frame.
    (offset == 0 || offset + limit_of(fetch) <= page.events.len() || reaches_head(page)).then_some(offset)
}

/// Returns the answer to a FETCH of this user, if it is a part of a shared page.
fn part_of(shared: &SharedPage, user: UserId, fetch: &Fetch) -> Option<Page> {
    let offset = offset_in(&shared.page, fetch)?;
    let mut page = shared.of(user)?;
    page.messages += page.events.drain(..offset).filter(|event| event.counts_as_message()).count() as u64;
    page.events.truncate(limit_of(fetch));
    let last = page.events.last()?.seq;
    page.changes.retain(|change| fetch.after < change.seq && change.seq <= last);
    Some(page)
}

/// Returns the answer to a present member's HISTORY for the newest messages, if a `current` page has all of it.
fn messages_of(page: Page, history: &History) -> Option<HistoryPage> {
    let Page { channel, head, messages, mut events, mut changes } = page;
    let last = if history.position == Seq(0) { head } else { head.min(Seq(history.position.0 - 1)) };
    let after = Seq(events.first()?.seq.0 - 1);
    if !(after..=events.last()?.seq).contains(&last) {
        return None;
    }
    // SPEC W-HIST-2, W-HIST-4
    events.retain(|event| event.seq <= last && (channel.is_encrypted() || !event.is_omitted_from_history()));
    changes.retain(|change| events.binary_search_by_key(&change.seq, |event| event.seq).is_ok());
    let mut page =
        HistoryPage { channel, more: after > Seq(0), head, after, last, messages, events, changes };
    page.keep_newest(history.limit.into());
    (!page.more || page.events.len() == usize::from(history.limit)).then_some(page)
}

fn size_of_event(event: &Event) -> usize {
    size_of_val(event) + event.content_len()
}

/// Returns the approximate memory that a page takes, in bytes.
fn size_of_page(SharedPage { page, senders, reactors, excluded }: &SharedPage) -> usize {
    let contents = page.events.iter().map(size_of_event);
    let changes = page.changes.iter().map(|change| size_of_val(change) + size_of_val(&change.reactions[..]));
    let users = size_of_val(&senders[..]) + size_of_val(&reactors[..]) + size_of_val(&excluded[..]);
    users + contents.chain(changes).sum::<usize>()
}
