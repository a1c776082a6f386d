//! A channel as a plain list of events, from which every answer is recounted. It follows SPEC and shares no code with the
//! machines.

use std::collections::BTreeMap;

use bytes::Bytes;
use throng_wire::event::Membership;
use throng_wire::frame::{ChannelClass, Mark};
use throng_wire::*;

use crate::harness::user;

/// The creator, who never leaves.
pub(super) const OWNER: u8 = 1;

/// An event without its time: number, kind, sender, whether it has an origin, attributes and body.
pub(super) type Shown = (Seq, EventKind, MemberNo, bool, Attributes, Bytes);

pub(super) struct Model {
    pub(super) class: ChannelClass,
    /// Senders and contents as they were sent. Event `n` is at `n - 1`.
    log: Vec<(u8, Content)>,
    pub(super) people: BTreeMap<u8, Person>,
    pub(super) hides_history: bool,
}

/// A present or former member.
#[derive(Clone, Debug)]
pub(super) struct Person {
    pub(super) number: MemberNo,
    /// The events by which the user joined and left.
    stays: Vec<(u64, Option<u64>)>,
    pub(super) floor: u64,
    pub(super) read: u64,
}

impl Person {
    pub(super) fn left(&self) -> Option<u64> {
        self.stays.last().expect("a member has joined").1
    }

    fn was_present(&self, seq: u64) -> bool {
        self.stays.iter().any(|&(joined, left)| joined < seq && left.is_none_or(|left| seq < left))
    }
}

impl Model {
    pub(super) fn new(class: ChannelClass) -> Self {
        Self { class, log: Vec::new(), people: BTreeMap::new(), hides_history: false }
    }

    pub(super) fn len(&self) -> u64 {
        self.log.len() as u64
    }

    pub(super) fn present(&self, who: u8) -> Option<&Person> {
        self.people.get(&who).filter(|person| person.left().is_none())
    }

    /// The newest event that a present or former member may know of.
    pub(super) fn head(&self, who: u8) -> u64 {
        self.people[&who].left().unwrap_or(self.len())
    }

    /// An event with the number of messages through it.
    pub(super) fn mark(&self, seq: u64) -> Mark {
        Mark { seq: Seq(seq), messages: self.messages(0, seq).count() as u64 }
    }

    /// The messages above `after`, up to and including `last`.
    pub(super) fn messages(&self, after: u64, last: u64) -> impl DoubleEndedIterator<Item = u64> {
        (after + 1..=last).filter(|seq| self.event(*seq).1.kind == EventKind::MESSAGE)
    }

    pub(super) fn event(&self, seq: u64) -> &(u8, Content) {
        &self.log[seq as usize - 1]
    }

    /// The events of one kind that are about a message.
    fn changes(&self, target: u64, kind: EventKind) -> impl Iterator<Item = u64> {
        (1..=self.len()).filter(move |seq| {
            let content = &self.event(*seq).1;
            content.kind == kind && content.attributes.as_ref().target() == Some(Seq(target))
        })
    }

    fn deletion(&self, message: u64) -> Option<u64> {
        self.changes(message, EventKind::DELETE).next()
    }

    pub(super) fn is_pinned(&self, message: u64) -> bool {
        let pin = self.changes(message, EventKind::PIN).last();
        self.deletion(message).is_none() && pin.is_some_and(|seq| self.event(seq).1.body[..] == [1])
    }

    /// The members who have reacted to a message. There is only one emoji.
    pub(super) fn reactors(&self, message: u64) -> Vec<u8> {
        let newest: BTreeMap<_, _> =
            self.changes(message, EventKind::REACTION).map(|seq| self.event(seq).clone()).collect();
        newest.into_iter().filter(|(_, content)| content.body[0] == 1).map(|(who, _)| who).collect()
    }

    /// Whether a message counts as a mention of a user (SPEC W-READ-6, W-MEN-2).
    pub(super) fn mentions(&self, message: u64, who: u8) -> bool {
        let person = &self.people[&who];
        let (sender, content) = self.event(message);
        let is_named = content
            .attributes
            .as_ref()
            .mentions()
            .iter()
            .any(|one| [MemberNo(0), person.number].contains(one));
        let is_retracted = self.deletion(message).is_some_and(|by| person.was_present(by));
        is_named && *sender != who && person.was_present(message) && !is_retracted
    }

    pub(super) fn append(&mut self, sender: u8, kind: EventKind, body: Bytes) {
        self.log.push((sender, Content { kind, body, ..Content::default() }));
    }

    pub(super) fn join(&mut self, actor: u8, who: u8) {
        let seq = self.len() + 1;
        let number = MemberNo(self.people.len() as u32 + 1);
        let person =
            self.people.entry(who).or_insert(Person { number, stays: Vec::new(), floor: 1, read: 0 });
        person.stays.push((seq, None));
        person.floor = if self.hides_history { seq } else { 1 };
        person.read = seq;
        let body = Membership { user: user(who), member: person.number }.encode();
        self.append(actor, EventKind::JOINED, body);
    }

    pub(super) fn leave(&mut self, actor: u8, who: u8) {
        let seq = self.len() + 1;
        let person = self.people.get_mut(&who).expect("a member");
        person.stays.last_mut().expect("a member has joined").1 = Some(seq);
        let body = Membership { user: user(who), member: person.number }.encode();
        self.append(actor, EventKind::LEFT, body);
    }

    /// Stores a send and returns its number. Reactions and pins always ask for the other state.
    pub(super) fn publish(&mut self, who: u8, content: Content) -> Result<Seq, Code> {
        let floor = self.present(who).ok_or(Code::NOT_FOUND)?.floor;
        if let Some(Seq(target)) = content.attributes.as_ref().target() {
            let (author, message) = self.event(target);
            if target < floor || message.kind != EventKind::MESSAGE || self.deletion(target).is_some() {
                return Err(Code::NO_TARGET);
            }
            let is_allowed = match content.kind {
                EventKind::EDIT => who == *author,
                EventKind::DELETE => who == *author || who == OWNER,
                EventKind::PIN => who == OWNER,
                _ => true,
            };
            if !is_allowed {
                return Err(Code::FORBIDDEN);
            }
        }
        self.log.push((who, content));
        Ok(Seq(self.len()))
    }

    /// Events as a user gets them, with their changes (SPEC W-FETCH-6, W-FETCH-7).
    pub(super) fn show(
        &self,
        who: u8,
        events: impl Iterator<Item = u64>,
        is_current: bool,
    ) -> (Vec<Shown>, Vec<EventChange>) {
        let is_current = is_current && self.present(who).is_some();
        let (events, mut changes): (_, Vec<_>) =
            events.map(|seq| self.show_one(who, seq, is_current)).unzip();
        changes.retain(|change| change.state != ContentState::Sent || !change.reactions.is_empty());
        (events, changes)
    }

    fn show_one(&self, who: u8, seq: u64, is_current: bool) -> (Shown, EventChange) {
        let (sender, Content { kind, mut attributes, mut body }) = self.event(seq).clone();
        let mut change = EventChange { seq: Seq(seq), ..EventChange::default() };
        let newest_edit = |message| self.changes(message, EventKind::EDIT).last();
        if let Some(Seq(target)) = attributes.as_ref().target().filter(|_| kind == EventKind::EDIT) {
            let is_hidden = target < self.people[&who].floor;
            if is_hidden || newest_edit(target) != Some(seq) || self.deletion(target).is_some() {
                change.state = ContentState::Erased;
                body = Bytes::new();
            }
        } else if let Some(by) = self.deletion(seq) {
            change.state = ContentState::Erased;
            attributes = Attributes::NONE;
            body = Bytes::new();
            change.by = Seq(if is_current { by } else { 0 });
        } else {
            if let Some(by) = newest_edit(seq) {
                change.state = ContentState::Edited;
                (change.by, body) = if is_current {
                    (Seq(by), self.event(by).1.body.clone())
                } else {
                    (Seq(0), Bytes::new())
                };
            }
            let reactors = self.reactors(seq);
            if is_current && !reactors.is_empty() {
                let count = reactors.len() as u32;
                let is_own = reactors.contains(&who);
                change.reactions.push(ReactionCount { emoji: "👍".into(), count, is_own });
            }
        }
        let is_send = ![EventKind::JOINED, EventKind::LEFT, EventKind::SETTINGS].contains(&kind);
        ((Seq(seq), kind, self.people[&sender].number, is_send && sender == who, attributes, body), change)
    }
}
