//! Edits, deletions, reactions, pins and threads at apply.
//!
//! ```text
//!   EDIT      event without content │ row of the message without body, new body in the changed message
//!   DELETE    event                 │ row of the message without content, deletion in the changed message
//!   REACTION  event                 │ number of the emoji, reactions of the member
//!   PIN       event                 │ pinned or not, list of pins
//!   MESSAGE in a thread             │ number of replies, list of the thread
//! ```

use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::{StateRead, Table};
use throng_wire::attributes::{CALL, SYSTEM};
use throng_wire::cause::Cause;
use throng_wire::emoji::is_same;
use throng_wire::event::{Event, EventKind, Origin};
use throng_wire::frame::ChannelClass;
use throng_wire::ids::{BlobId, MemberNo, Seq, ServerTs, UserId};
use throng_wire::limits::PINS_MAX;
use throng_wire::{Action, AttributesRef, Reaction};

use super::changes::{Changed, Current, Edit, OwnEmoji, PINS};
use super::rights::{Operation, authorize};
use super::shown::edited;
use super::{Channel, Disk, MemberRecord, StoredEvent, event_bytes, event_row};
use crate::entry::Publish;
use crate::fatal::Fatal;
use crate::outcome::{FrozenTarget, Outcome, Purpose};
use crate::state::HistoryRead;
use crate::state::keys::{self, Replica};

/// What an event will change in an earlier message. It is complete before the event is appended, so that a refused
/// change leaves nothing behind.
pub(super) struct Plan {
    target: StoredEvent,
    changed: Changed,
    effect: Effect,
}

/// The mentions of a message that was deleted.
#[derive(Clone, Debug)]
pub(crate) struct Retracted {
    pub(crate) sender: MemberNo,
    /// Each with the event that has made it: the message or an edit.
    pub(crate) mentions: Vec<(Seq, MemberNo)>,
}

enum Effect {
    /// The body of this earlier edit is erased. The first edit erases that of the message.
    Edit(Option<Origin>),
    /// The content of the message and that of its newest edit, if any, are erased.
    Delete(Option<Origin>),
    /// The member now has these reactions.
    React(OwnEmoji),
    /// The message is pinned, or no longer.
    Pin(bool),
    /// The new message belongs to the thread.
    Reply,
}

impl Channel {
    /// Decides whether a member may change a message, and what becomes of it. `None` for a message that changes no other.
    pub(super) fn plan(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        (member, now): (&MemberRecord, ServerTs),
        publish: &Publish,
        action: &Action<'_>,
        version: u8,
    ) -> Result<Result<Option<Plan>, Cause>, Fatal> {
        let number = member.number;
        let seq = match *action {
            Action::Message if publish.attributes.as_ref().is_empty() => return Ok(Ok(None)),
            Action::Message => {
                return self.plan_reply(state, replica, number, publish.attributes.as_ref(), version);
            }
            Action::Edit { target } | Action::Delete { target } | Action::ReactEncrypted { target } => target,
            Action::React { target, .. } | Action::Pin { target, .. } => target,
        };
        let Some(target) = self.message(state, replica, number, seq)? else {
            return Ok(Err(Cause::NoMessage));
        };
        // The text of a system message is the backend's (SPEC W-ATT-7).
        let is_own = target.event.sender == number && target.event.attributes.as_ref().get(SYSTEM).is_none();
        let operation = match (action, is_own) {
            // The text of a call is the server's, and apps do not show it.
            (Action::Edit { .. }, true) if target.event.attributes.as_ref().get(CALL).is_none() => {
                Operation::EditOwn
            }
            (Action::Edit { .. }, _) => Operation::EditOther,
            (Action::Delete { .. }, true) => Operation::DeleteOwn,
            (Action::Delete { .. }, false) => Operation::DeleteOther,
            // The members of a direct channel are equal.
            (Action::Pin { .. }, _) if self.class != ChannelClass::Direct => Operation::Pin,
            _ => Operation::React,
        };
        if let Err(cause) = authorize(self.role_of(member, now), &self.rules(), self.is_held, operation) {
            return Ok(Err(cause));
        }
        let mut changed = self.changed(state, replica, seq)?;
        let before = edit_origin(&changed);
        let effect = match action {
            Action::ReactEncrypted { .. } => return Ok(Ok(None)),
            Action::React { reaction, .. } => {
                let own = self.changes.reactions(
                    &self.rows_at(state, replica, seq)?,
                    replica,
                    &self.id,
                    (seq, number),
                )?;
                match react(&mut changed, own, reaction) {
                    Ok(own) => Effect::React(own),
                    Err(cause) => return Ok(Err(cause)),
                }
            }
            Action::Pin { is_pinned, .. } if changed.is_pinned == *is_pinned => {
                return Ok(Err(Cause::Unchanged));
            }
            Action::Pin { is_pinned: true, .. } if self.pins((state, replica))?.len() >= PINS_MAX => {
                return Ok(Err(Cause::Pins));
            }
            Action::Pin { is_pinned, .. } => {
                changed.is_pinned = *is_pinned;
                Effect::Pin(*is_pinned)
            }
            Action::Delete { .. } => {
                changed.content = Current::Deleted(self.head.next());
                Effect::Delete(before)
            }
            Action::Edit { .. } | Action::Message => {
                let edit = publish.attributes.as_ref();
                if let Err(cause) = self.add_mentions((state, replica), &mut changed, &target.event, edit)? {
                    return Ok(Err(cause));
                }
                changed.content = Current::Edited(self.edit_of(publish));
                Effect::Edit(before)
            }
        };
        Ok(Ok(Some(Plan { target, changed, effect })))
    }

    /// The deletion of a member's own message, even if the member cannot read it. `None` for any other event.
    pub(super) fn plan_erasure(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        (number, seq): (MemberNo, Seq),
    ) -> Result<Option<Plan>, Fatal> {
        let target = self.message(state, replica, MemberNo(0), seq)?;
        let Some(target) = target.filter(|target| target.event.sender == number) else { return Ok(None) };
        let mut changed = self.changed(state, replica, seq)?;
        let effect = Effect::Delete(edit_origin(&changed));
        changed.content = Current::Deleted(self.head.next());
        Ok(Some(Plan { target, changed, effect }))
    }

    /// Adds the members whom an edit mentions, if they can read the message and it does not mention them yet (SPEC W-CHG-9).
    fn add_mentions(
        &self,
        disk: Disk<'_>,
        changed: &mut Changed,
        message: &Event,
        edit: AttributesRef<'_>,
    ) -> Result<Result<(), Cause>, Fatal> {
        let named = edit.mentions();
        let sent = message.attributes.as_ref();
        if named.is_empty() || sent.mentions_all() {
            return Ok(Ok(()));
        }
        let known = [sent.mentions(), changed.mentioned(None)].concat();
        let mut added = Vec::new();
        for member in named.into_iter().filter(|member| !known.contains(member)) {
            let can_read = |it: MemberRecord| it.is_present() && it.floor <= message.seq;
            added.extend(self.members.record(disk, member)?.is_some_and(can_read).then_some(member));
        }
        changed.mentions.extend(added.iter().map(|member| (self.head.next(), *member)));
        let fits = message.attributes.with_mentions(&changed.mentioned(None)).is_ok();
        Ok(if fits && known.len() + added.len() <= sent.mentions_max() {
            Ok(())
        } else {
            Err(Cause::TooManyMentions)
        })
    }

    /// Checks the events that a message names, and adds it to its thread (SPEC W-ATT-5, W-THR-1).
    fn plan_reply(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        number: MemberNo,
        attributes: AttributesRef<'_>,
        version: u8,
    ) -> Result<Result<Option<Plan>, Cause>, Fatal> {
        if attributes.reply_to().is_some_and(|event| event > self.head) {
            return Ok(Err(Cause::NoMessage));
        }
        let Some(first) = attributes.thread() else { return Ok(Ok(None)) };
        let target = self.readable(state, replica, number, first)?;
        let Some(target) = target.filter(|first| first.event.attributes.as_ref().thread().is_none()) else {
            return Ok(Err(Cause::NoThread));
        };
        let mut changed = self.changed(state, replica, first)?;
        // A thread belongs to all who have replied, so it outlives its first message.
        if target.is_erased() && changed.replies == 0 {
            return Ok(Err(Cause::NoThread));
        }
        self.add_reply((state, replica), &mut changed, &target.event, (number, attributes), version)?;
        Ok(Ok(Some(Plan { target, changed, effect: Effect::Reply })))
    }

    /// The pinned messages, newest first.
    pub(crate) fn pins(&self, (state, replica): Disk<'_>) -> Result<Vec<Seq>, Fatal> {
        let range = (self.floor, self.head.next());
        let pins = self.changes.listed(state, replica, &self.id, PINS, range, PINS_MAX)?;
        Ok(pins.into_iter().map(|(seq, _)| seq).collect())
    }

    /// Carries out a plan after its event was appended.
    pub(super) fn carry_out(
        &mut self,
        state: &impl HistoryRead,
        replica: Replica,
        number: MemberNo,
        plan: Plan,
    ) -> Result<(), Fatal> {
        let Plan { target, mut changed, effect } = plan;
        let seq = target.event.seq;
        let author = target.event.sender;
        match effect {
            Effect::React(own) => self.changes.set_reactions((seq, number), own),
            Effect::Pin(is_pinned) => self.changes.set_listed(PINS, seq, is_pinned.then_some(0)),
            Effect::Reply => self.changes.set_listed(seq, self.head, Some(changed.replies.into())),
            Effect::Edit(Some(before)) => self.forget_contents(state, replica, author, [before])?,
            Effect::Edit(None) => {
                self.forget_contents(state, replica, author, target.event.origin)?;
                self.rewrite(target.edited(), false);
            }
            Effect::Delete(before) => {
                let sent = before.into_iter().chain(target.event.origin);
                self.forget_contents(state, replica, author, sent)?;
                if !is_planted(Bug::DeletedMessagePinned) && core::mem::take(&mut changed.is_pinned) {
                    self.changes.set_listed(PINS, seq, None);
                }
                let has_reactions = !core::mem::take(&mut changed.reactions).is_empty();
                self.rewrite(target.erased(), has_reactions);
                if target.event.counts_as_message() {
                    self.silence(seq);
                }
                self.last_deletion = self.head;
                let sent =
                    target.event.attributes.as_ref().mentions().into_iter().map(|member| (seq, member));
                let mentions: Vec<_> = sent.chain(core::mem::take(&mut changed.mentions)).collect();
                if !mentions.is_empty() {
                    self.retracted = Some(Box::new(Retracted { sender: author, mentions }));
                }
            }
        }
        self.note_change(seq);
        self.last_changed = self.last_changed.max(seq);
        self.changes.set_message(seq, changed);
        Ok(())
    }

    /// A message that a member can change: it is stored, not deleted, and the member may read it.
    fn message(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        number: MemberNo,
        seq: Seq,
    ) -> Result<Option<StoredEvent>, Fatal> {
        Ok(self.readable(state, replica, number, seq)?.filter(|stored| !stored.is_erased()))
    }

    /// A message that is stored, perhaps deleted, and that the member may read.
    fn readable(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        number: MemberNo,
        seq: Seq,
    ) -> Result<Option<StoredEvent>, Fatal> {
        if !(self.visible((state, replica), number)?.floor..=self.head).contains(&seq) {
            return Ok(None);
        }
        let stored = self.stored(state, replica, seq)?;
        let stored = self.changes.erased(seq).cloned().unwrap_or(stored);
        Ok(stored.can_change().then_some(stored))
    }

    /// The outcome of a send whose target is in a chapter; `None` for all others.
    pub(super) fn frozen_outcome(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        (member, now): (&MemberRecord, ServerTs),
        publish: &Publish,
    ) -> Result<Option<Outcome>, Fatal> {
        let attributes = publish.attributes.as_ref();
        let target = attributes.target().or_else(|| attributes.thread());
        let Some(seq) = target.filter(|seq| *seq <= self.frozen_through()) else { return Ok(None) };
        let pointer = self.pointer_at(state, replica, seq)?;
        let Some(pointer) = pointer.filter(|_| seq >= self.visible_to(Some(member)).floor) else {
            return Ok(None);
        };
        let may = |operation| authorize(self.role_of(member, now), &self.rules(), self.is_held, operation);
        let purpose = match (publish.kind, may(Operation::DeleteOwn), may(Operation::DeleteOther)) {
            _ if pointer.location.is_none() => return Ok(Some(Outcome::Refused(Cause::NoMessage))),
            (EventKind::DELETE, _, Ok(())) => Purpose::Deletion,
            (EventKind::DELETE, Ok(()), Err(otherwise)) => {
                Purpose::OwnDeletion { member: member.number, otherwise }
            }
            (EventKind::DELETE, Err(cause), Err(_)) => return Ok(Some(Outcome::Refused(cause))),
            _ => Purpose::Change,
        };
        Ok(Some(Outcome::Frozen(FrozenTarget { channel: self.id, seq, purpose })))
    }

    /// What later events have made of a message.
    pub(super) fn changed(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        seq: Seq,
    ) -> Result<Changed, Fatal> {
        self.changes.message(&self.rows_at(state, replica, seq)?, replica, &self.id, seq)
    }

    /// The blobs that an event names, each with its sender; none if there is no such local event.
    pub(crate) fn blobs_of(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        seq: Seq,
    ) -> Result<Vec<(BlobId, UserId)>, Fatal> {
        if !(self.floor..=self.head).contains(&seq) || self.is_frozen(state, replica, seq)? {
            return Ok(Vec::new());
        }
        self.blobs_in((state, replica), &self.stored(state, replica, seq)?)
    }

    /// The row of a message that was deleted a moment ago still names its blobs, but only on some replicas.
    pub(super) fn blobs_in(
        &self,
        disk: Disk<'_>,
        stored: &StoredEvent,
    ) -> Result<Vec<(BlobId, UserId)>, Fatal> {
        let event = &self.changes.erased(stored.event.seq).unwrap_or(stored).event;
        event.attributes.as_ref().blobs().map(|id| Ok((id, self.user_of(disk, event.sender)?))).collect()
    }

    /// An event from floor to head, as it is stored.
    pub(crate) fn stored(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        seq: Seq,
    ) -> Result<StoredEvent, Fatal> {
        if seq >= self.recent_first() {
            let stored = self.recent.get((seq.0 - self.recent_first().0) as usize);
            return Ok(stored.expect("events through the head are consecutive").clone());
        }
        let row =
            self.rows_at(state, replica, seq)?.get(Table::Events, &keys::event(replica, &self.id, seq))?;
        let row = row.ok_or(Fatal::MISSING_EVENT)?;
        Ok(event_row::decode_event(seq, &row)?)
    }

    fn edit_of(&self, publish: &Publish) -> Edit {
        let origin = Origin { device: publish.device, client_msg_id: publish.client_msg_id };
        // A copy, because the body in the entry would keep the entry in memory.
        let body = bytes::Bytes::copy_from_slice(&publish.body);
        Edit { seq: self.head.next(), origin, body }
    }

    /// Removes the hashes of erased contents from the author's dedup records: a short text can be guessed from its hash.
    fn forget_contents(
        &mut self,
        state: &impl HistoryRead,
        replica: Replica,
        author: MemberNo,
        sent: impl IntoIterator<Item = Origin>,
    ) -> Result<(), Fatal> {
        let id = self.id;
        let evicted = self.members.given((state, replica), author)?.evicted;
        for origin in sent {
            let key = (author, origin.device);
            let record = self.devices.load(state, replica, &id, key, evicted)?;
            if record.is_some_and(|record| record.remembers(origin.client_msg_id)) {
                self.devices.change(key).forget_content(origin.client_msg_id);
            }
        }
        Ok(())
    }

    /// Replaces an event by a form with less content, in memory and in its row.
    pub(super) fn rewrite(&mut self, erased: StoredEvent, removes_reactions: bool) {
        let index = erased.event.seq.0.checked_sub(self.recent_first().0);
        if let Some(stored) = index.and_then(|index| self.recent.get_mut(index as usize)) {
            self.freed += event_bytes(stored) - event_bytes(&erased);
            *stored = erased.clone();
        }
        self.note_change(erased.event.seq);
        self.changes.erase(erased, removes_reactions);
    }

    /// The mentions that the last command has ended by deleting their message.
    pub(crate) fn take_retracted(&mut self) -> Option<Box<Retracted>> {
        self.retracted.take()
    }

    /// For a reaction that was just appended to a large channel, the number that it leaves of its emoji. `None` if the
    /// message may be hidden from a member (SPEC W-SET-8).
    pub(crate) fn tally(&self, event: &Event) -> Option<u32> {
        if !self.is_large || event.kind != EventKind::REACTION {
            return None;
        }
        let target = event.attributes.as_ref().target().filter(|seq| !self.members.may_hide(*seq))?;
        let counts = &self.changes.in_memory(target)?.reactions;
        let emoji = Reaction::decode(&event.body).ok()?.emoji;
        Some(counts.iter().find(|(other, _)| is_same(other, emoji)).map_or(0, |(_, count)| *count))
    }

    /// An event that was just appended, with its content. The stored form of an edit has none.
    pub(crate) fn with_content(&self, event: &Event) -> Event {
        let target = event.attributes.as_ref().target();
        match target.and_then(|target| self.changes.in_memory(target)) {
            Some(changed @ Changed { content: Current::Edited(edit), .. }) if edit.seq == event.seq => {
                edited(event.clone(), edit.body.clone(), &changed.mentioned(Some(edit.seq)))
            }
            _ => event.clone(),
        }
    }
}

/// The origin of the newest edit.
fn edit_origin(changed: &Changed) -> Option<Origin> {
    match &changed.content {
        Current::Edited(edit) => Some(edit.origin),
        Current::Sent | Current::Deleted(_) => None,
    }
}

fn react(changed: &mut Changed, mut own: OwnEmoji, reaction: &Reaction<'_>) -> Result<OwnEmoji, Cause> {
    changed.react(&mut own, reaction)?;
    Ok(own)
}
