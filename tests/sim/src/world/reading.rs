//! Requests of users other than sends: reads with all kinds of freshness, membership changes and inboxes.

use core::time::Duration;

use throng_client_core::{CURRENT_EPOCH, Cursor, RequestError, Start};
use throng_wire::event::Membership;
use throng_wire::frame::{
    Answer, Fetch, Freshness as WireFreshness, Join, Mark, Op, Page, Progress, SyncEntry,
};
use throng_wire::{
    ChannelId, Epoch, Event as ChannelEvent, EventChange, EventKind, MemberNo, RequestId, Seq,
};

use super::{Event, World};
use crate::actor::{Asked, GuestState};
use crate::check::{Freshness, Query, Shown};

/// An epoch that never existed.
const OTHER_EPOCH: Epoch = Epoch(7);

/// Maximum number of events per read.
const PAGE: u16 = 50;

/// Time between two syncs of all inboxes after the last fault.
const SYNC_EVERY: Duration = Duration::from_secs(1);

impl World {
    pub(crate) fn schedule_read(&mut self, actor: usize) {
        if self.scenario.reads > 0 && self.actors[actor].reads < self.scenario.reads {
            let mean = self.scenario.plan.duration.as_nanos() as u64 / self.scenario.reads;
            let delay = Duration::from_nanos(self.rng.below(2 * mean + 1));
            self.after(delay, Event::Read { actor });
        }
    }

    /// Reads a random range of a random channel, as a current or a former member.
    pub(crate) fn read_something(&mut self, actor: usize) {
        self.actors[actor].reads += 1;
        let visited = (0..self.channels.len()).filter(|number| {
            self.guests[*number]
                .is_some_and(|guest| guest.actor == actor && guest.state >= GuestState::Inside)
        });
        let own = self.actors[actor].channels.iter().map(|(number, _)| (*number, true));
        let choices: Vec<(usize, bool)> = own
            .chain(visited.map(|number| (number, false)))
            .filter(|(number, _)| self.channels[*number].2)
            .collect();
        if !choices.is_empty() {
            let (number, member) = choices[self.rng.below(choices.len() as u64) as usize];
            if member && self.rng.chance(200_000) {
                self.read_since(actor, number);
            } else {
                self.read(actor, number, member);
            }
        }
        self.schedule_read(actor);
    }

    fn read(&mut self, actor: usize, number: usize, member: bool) {
        let fed = self.model.fed(actor, number);
        // A former member often asks for what follows its removal, and gets a page without events.
        let back = if !member && self.rng.chance(500_000) { 0 } else { 20 };
        let after = self.rng.between(fed.saturating_sub(back), fed);
        // RESET affects everything a client has of a channel, so only clients without a subscription provoke it.
        let gone = self.guests[number].is_some_and(|guest| guest.state == GuestState::Gone);
        let foreign = !member && gone && self.rng.chance(300_000);
        let freshness = match self.rng.below(4) {
            0 => Freshness::Stale,
            1 => Freshness::AtLeast(after + self.rng.below(3)),
            _ => Freshness::Linearizable,
        };
        let wire = match freshness {
            Freshness::Stale => WireFreshness::Stale,
            Freshness::AtLeast(seq) => WireFreshness::AtLeast(Seq(seq)),
            Freshness::Linearizable => WireFreshness::Linearizable,
        };
        // Only request a future number once it exists.
        let freshness = match freshness {
            Freshness::AtLeast(seq) => Freshness::AtLeast(seq.min(fed)),
            other => other,
        };
        let channel = self.channels[number].0;
        let epoch = if foreign { OTHER_EPOCH } else { CURRENT_EPOCH };
        // For former members, the server ignores this.
        let is_current = member && self.rng.chance(500_000);
        let request =
            Op::Fetch(Fetch { channel, after: Seq(after), epoch, limit: PAGE, freshness: wire, is_current });
        let query = Query { channel: number, after, freshness, foreign, member, is_current };
        // Tell the model first, because the order must not depend on when the machine handles the request.
        let now = self.now;
        if let Ok(id) = self.actors[actor].machine.request(now, request) {
            self.actors[actor].asked.insert(id, Asked::Read);
            self.model.asked(actor, id.0, query);
        }
        self.pump_actor(actor);
    }

    pub(crate) fn answered(&mut self, actor: usize, id: RequestId, result: Result<Answer, RequestError>) {
        match self.actors[actor].asked.remove(&id).expect("only what was asked is answered") {
            Asked::Create(number) => self.created(number, result.is_ok()),
            Asked::Join(number) => self.joined(number, &result),
            Asked::Leave(number) => self.left_channel(number, &result),
            Asked::Read => self.read_answered(actor, id, result),
            Asked::Since(query) => self.since_answered(actor, query, result),
            Asked::Open if result.is_err() => self.meet(actor),
            Asked::Open | Asked::Moderate(_) => {}
            Asked::Online(number) => self.peeked(actor, number, &result),
        }
    }

    /// Handles the answer to CREATE. If it succeeded, members may follow and send; otherwise, it is tried again.
    fn created(&mut self, number: usize, done: bool) {
        if !done {
            return self.create(number);
        }
        self.channels[number].2 = true;
        for member in self.channels[number].1.clone() {
            self.follow(member, number);
        }
        self.visit_soon(number);
        self.moderate_soon(number);
    }

    fn follow(&mut self, actor: usize, number: usize) {
        let now = self.now;
        let channel = self.channels[number].0;
        let subscribed = self.actors[actor].machine.subscribe(now, channel, Start::After(Cursor::default()));
        subscribed.expect("a handful of channels");
        self.pump_actor(actor);
    }

    fn read_answered(&mut self, actor: usize, id: RequestId, result: Result<Answer, RequestError>) {
        match result {
            Ok(Answer::Page(Page { head, messages, events, changes, .. })) => {
                self.page_read(actor, id, (head.0, messages), &events, &changes);
            }
            Ok(Answer::ResetChannel(_)) => self.model.read_reset(actor, id.0),
            Ok(other) => self.model.violations.push(format!("a FETCH was answered with {other:?}")),
            Err(RequestError::Refused(code, _)) => {
                self.model.read_failed(actor, id.0, Some(&code.to_string()));
            }
            Err(RequestError::Timeout | RequestError::Closed) => self.model.read_failed(actor, id.0, None),
        }
    }

    fn page_read(
        &mut self,
        actor: usize,
        id: RequestId,
        (head, mut messages): (u64, u64),
        events: &[ChannelEvent],
        changes: &[EventChange],
    ) {
        let Some(query) = self.model.query(actor, id.0).cloned() else {
            return self.model.read(actor, id.0, head, &[]);
        };
        self.model.told_count(actor, query.channel, query.after.min(head), messages);
        let mut seen = Vec::new();
        let mut changes = changes.iter().peekable();
        for event in events {
            let is_message = event.counts_as_message();
            messages += u64::from(is_message);
            self.model.counted(query.channel, event.seq.0, is_message, messages);
            let change = changes.next_if(|change| change.seq == event.seq);
            seen.push((event.seq.0, event.ts.0, self.page_shows(actor, &query, head, event, change)));
        }
        self.model.read(actor, id.0, head, &seen);
    }

    /// Schedules the next step of a channel's guest.
    pub(crate) fn visit_soon(&mut self, number: usize) {
        if self.guests[number].is_some() {
            let longest = self.scenario.plan.duration.as_millis() as u64 / 2;
            let delay = Duration::from_millis(self.rng.between(1, longest));
            self.after(delay, Event::Visit { number });
        }
    }

    pub(crate) fn visit(&mut self, number: usize) {
        let Some(guest) = &mut self.guests[number] else { return };
        let channel = self.channels[number].0;
        let owner = self.channels[number].1[0];
        let user = self.actors[guest.actor].user;
        match guest.state {
            GuestState::Outside | GuestState::Joining => {
                guest.state = GuestState::Joining;
                self.ask(owner, Op::Join(Join { channel, user }), Asked::Join(number));
            }
            GuestState::Inside | GuestState::Leaving => {
                guest.state = GuestState::Leaving;
                let request = self.draw_removal(channel, user);
                self.ask(owner, request, Asked::Leave(number));
            }
            GuestState::Gone => {}
        }
    }

    fn joined(&mut self, number: usize, result: &Result<Answer, RequestError>) {
        self.visit_soon(number);
        let Some(guest) = self.guests[number].as_mut() else { return };
        if result.is_ok() && guest.state == GuestState::Joining {
            guest.state = GuestState::Inside;
            let actor = guest.actor;
            self.follow(actor, number);
        }
    }

    fn left_channel(&mut self, number: usize, result: &Result<Answer, RequestError>) {
        match (&mut self.guests[number], result) {
            (Some(guest), Ok(_)) => {
                guest.state = GuestState::Gone;
                let actor = guest.actor;
                self.peek(actor, number);
            }
            _ => self.visit_soon(number),
        }
    }

    /// Whether a subscription may end, because the user was removed or is about to be.
    pub(crate) fn may_end(&self, actor: usize, channel: ChannelId) -> bool {
        self.guests[self.number_of(channel)]
            .is_some_and(|guest| guest.actor == actor && guest.state >= GuestState::Leaving)
    }

    /// Tells the model where the log adds or removes a guest.
    pub(crate) fn note_membership(&mut self, number: usize, event: &ChannelEvent) {
        if ![EventKind::JOINED, EventKind::LEFT].contains(&event.kind) {
            return;
        }
        let user = Membership::decode(&event.body).map(|membership| membership.user);
        let Some(guest) = self.guests[number].filter(|guest| user == Some(self.actors[guest.actor].user))
        else {
            return;
        };
        match event.kind {
            EventKind::LEFT => self.model.removed(guest.actor, number, event.seq.0),
            _ => self.model.joined(guest.actor, number, event.seq.0),
        }
    }

    pub(crate) fn inbox(&mut self, actor: usize, channel: ChannelId, head: u64) {
        let number = self.number_of(channel);
        self.model.inbox(actor, number, head);
        self.inbox_head(actor, number, head);
    }

    /// The head of a large channel can reach a user's shard before the user's removal does (SPEC W-SYNC-5).
    fn inbox_head(&mut self, actor: usize, number: usize, head: u64) {
        if !self.scenario.plan.has_large_channels() {
            self.model.told_head(actor, number, head);
        }
    }

    /// Handles an entry of a client's inbox.
    pub(crate) fn inbox_entry(&mut self, actor: usize, entry: &SyncEntry) {
        let number = self.number_of(entry.channel);
        let position = entry.user_seq.0;
        let head = entry.head.0;
        let read = entry.read.seq.0;
        self.inbox_head(actor, number, head);
        self.model.told_count(actor, number, head, entry.messages);
        self.model.told_count(actor, number, read, entry.read.messages);
        self.mark_shown(number, actor, read);
        let unread = entry.unread();
        let mentions = entry.mentions;
        let is_large = entry.is_large;
        let replies = u64::from(entry.replies.count);
        self.model.chat.replies += u64::from(replies > 0);
        self.model.shown(actor, number, Shown { position, head, read, unread, mentions, replies, is_large });
    }

    /// Handles the marks that a subscriber gets for the members of a channel.
    pub(crate) fn seen_by(&mut self, number: usize, marks: &[(MemberNo, Progress)]) {
        for (member, progress) in marks {
            if let Some(&actor) = self.channels[number].1.get(member.0 as usize - 1) {
                self.mark_shown(number, actor, progress.read.0);
            }
        }
    }

    /// Reports the read mark of a first member to the model. Member `n` has joined by event `n`.
    fn mark_shown(&mut self, number: usize, actor: usize, read: u64) {
        if self.channels[number].1.contains(&actor) {
            self.model.told_mark(actor, number, self.member_of(actor, number).into(), read);
        }
    }

    /// Handles the reset of a subscription.
    pub(crate) fn feed_reset(&mut self, actor: usize, channel: ChannelId, floor: u64, head: u64) {
        let number = self.number_of(channel);
        if self.scenario.is_moderated && floor > 1 && !self.channels[number].1.contains(&actor) {
            self.model.guest_reset(actor, number, floor, head);
        } else {
            self.model.reset(actor, number, floor, head, self.may_end(actor, channel));
        }
    }

    /// Marks a channel as read up to an event that has just arrived.
    pub(crate) fn mark_read(&mut self, actor: usize, channel: ChannelId, mark: Mark) {
        let now = self.now;
        let number = self.number_of(channel);
        self.model.marked(actor, number, mark.seq.0);
        self.actors[actor].machine.mark_read(now, channel, mark).expect("a handful of channels");
    }

    /// Syncs all inboxes from time to time after the last fault.
    pub(crate) fn sync_all(&mut self) {
        let now = self.now;
        // Feeds must recover without help from the inbox, so check them before syncing.
        let fed = self.model.is_fed(&self.followers());
        for actor in (0..self.scenario.clients).filter(|_| fed) {
            self.actors[actor].machine.sync(now);
            self.pump_actor(actor);
        }
        self.after(SYNC_EVERY, Event::Sync);
    }
}
