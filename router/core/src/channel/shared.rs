//! A page for all subscribers of a gateway, with everything in which their own pages would differ.

use std::collections::BTreeSet;

use throng_storage_core::state::StateRead;
use throng_wire::emoji::is_same;
use throng_wire::frame::{self, SharePage, SharedPage};
use throng_wire::ids::{MemberNo, Seq, UserId};
use throng_wire::limits::SHARED_PAGE_USERS_MAX;
use throng_wire::{EventChange, EventKind};

use super::{Channel, Page, PageLimits};
use crate::fatal::Fatal;
use crate::state::keys::Replica;

/// A user, a message, and one bit for each of its reactions that the user has added.
type Reactor = (UserId, (Seq, u32));

impl Channel {
    /// Reads a page that has events, as a present member. Returns `None` if a part of it is hidden from that member, or if
    /// its readers differ in too many ways.
    pub(crate) fn shared_page(
        &self,
        state: &impl StateRead,
        replica: Replica,
        member: MemberNo,
        SharePage { channel, after, is_current, .. }: SharePage,
        limits: PageLimits,
    ) -> Result<Option<SharedPage>, Fatal> {
        let Page { messages, events, mut changes, .. } =
            self.page_with_origins(state, replica, member, (after, is_current), limits)?;
        // An edit shows the text of its target, which may be older than the page.
        let edits = events.iter().filter(|event| event.kind == EventKind::EDIT);
        let targets = edits.filter_map(|edit| edit.attributes.as_ref().target());
        let oldest = targets.filter(|target| *target >= self.floor).fold(after.next(), Seq::min);
        let mut excluded = Vec::new();
        if self.members.is_hidden_from_any(oldest) {
            let hidden = self.members.iter_present().filter(|(_, record)| oldest < record.floor);
            excluded.extend(hidden.map(|(_, record)| record.user).take(SHARED_PAGE_USERS_MAX + 1));
            excluded.sort_unstable();
        }
        if oldest < self.visible_floor(member) || excluded.len() > SHARED_PAGE_USERS_MAX {
            return Ok(None);
        }
        let Some(reactors) = self.reactors(state, replica, &changes)? else { return Ok(None) };
        changes.iter_mut().flat_map(|change| &mut change.reactions).for_each(|count| count.is_own = false);
        let with_origin = events.iter().filter(|event| event.origin.is_some());
        let senders: BTreeSet<_> =
            with_origin.map(|event| (self.members.given(event.sender).user, event.sender)).collect();
        let page = Box::new(frame::Page { channel, head: self.head, messages, events, changes });
        Ok(Some(SharedPage { page, senders: senders.into_iter().collect(), reactors, excluded }))
    }

    /// Those who have added the reactions of a page, sorted; `None` if there are too many.
    fn reactors(
        &self,
        state: &impl StateRead,
        replica: Replica,
        changes: &[EventChange],
    ) -> Result<Option<Vec<Reactor>>, Fatal> {
        let counts = changes.iter().flat_map(|change| &change.reactions);
        if counts.map(|reaction| reaction.count as usize).sum::<usize>() > SHARED_PAGE_USERS_MAX {
            return Ok(None);
        }
        let mut reactors = Vec::new();
        for EventChange { seq, reactions, .. } in changes.iter().filter(|change| !change.reactions.is_empty())
        {
            let room = SHARED_PAGE_USERS_MAX.saturating_sub(reactors.len());
            let (found, false) =
                self.changes.reactors(state, replica, &self.id, (*seq, MemberNo(0)), room)?
            else {
                return Ok(None);
            };
            for (member, own) in found {
                let added =
                    reactions.iter().map(|reaction| own.iter().any(|own| is_same(own, &reaction.emoji)));
                let bits = added.rev().fold(0, |bits, is_added| bits << 1 | u32::from(is_added));
                reactors.push((self.members.given(member).user, (*seq, bits)));
            }
        }
        reactors.sort_unstable();
        Ok(Some(reactors))
    }
}
