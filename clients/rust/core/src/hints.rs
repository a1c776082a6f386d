//! Typing and presence (SPEC §17). The server may drop any of it, so the client repeats and forgets by itself.

use core::time::Duration;
use std::collections::BTreeMap;

use throng_base::Instant;
use throng_wire::{ChannelId, MemberNo, UserId};

use crate::lazy::Lazy;

/// Interval at which TYPING is repeated while the user types (SPEC W-TYP-2).
const TYPING_PACE: Duration = Duration::from_secs(3);

/// Age at which a list of typing members no longer counts (SPEC W-TYP-5).
const TYPING_KEPT: Duration = Duration::from_secs(12);

/// Typing and presence: the state that the client reports, and the members who are typing.
#[derive(Debug, Default)]
pub(crate) struct Hints {
    lists: Lazy<Lists>,
    /// Whether the user appears offline.
    pub(crate) is_invisible: bool,
    /// When to send PRESENCE; `None` if the server has the current watch list.
    pub(crate) due: Option<Instant>,
}

#[derive(Debug, Default)]
struct Lists {
    /// Channels in which the user typed recently, and when TYPING may be sent again.
    own_typing: BTreeMap<ChannelId, Instant>,
    /// Members who are typing, and when the list is outdated. Invariant: no list is empty.
    typing: BTreeMap<ChannelId, (Vec<MemberNo>, Instant)>,
    /// The watch list.
    watched: Vec<UserId>,
}

impl Hints {
    /// Replaces the watch list.
    pub(crate) fn watch(&mut self, users: Vec<UserId>) {
        self.lists.make().watched = users;
    }

    pub(crate) fn watched(&self) -> &[UserId] {
        self.lists.get().map_or(&[], |lists| &lists.watched)
    }

    /// Handles a keystroke. Returns whether to send TYPING.
    pub(crate) fn began(&mut self, now: Instant, channel: ChannelId) -> bool {
        let own_typing = &mut self.lists.make().own_typing;
        own_typing.retain(|_, next| *next > now);
        let is_new = !own_typing.contains_key(&channel);
        if is_new {
            own_typing.insert(channel, now + TYPING_PACE);
        }
        is_new
    }

    /// Notes that the user has sent or discarded the message. Returns whether TYPING was sent for it recently.
    pub(crate) fn ended(&mut self, channel: ChannelId) -> bool {
        self.lists.get_mut().is_some_and(|lists| lists.own_typing.remove(&channel).is_some())
    }

    /// Handles the list of a channel. Returns whether it has changed.
    pub(crate) fn listed(&mut self, now: Instant, channel: ChannelId, members: &[MemberNo]) -> bool {
        let typing = &mut self.lists.make().typing;
        let known = typing.remove(&channel).map(|(known, _)| known).unwrap_or_default();
        if !members.is_empty() {
            typing.insert(channel, (members.to_vec(), now + TYPING_KEPT));
        }
        known != members
    }

    /// Removes the sender of a message from its channel's list. Returns the new list if the sender was on it.
    pub(crate) fn spoke(&mut self, channel: ChannelId, member: MemberNo) -> Option<Vec<MemberNo>> {
        let typing = &mut self.lists.get_mut()?.typing;
        let (members, _) = typing.get_mut(&channel)?;
        let at = members.iter().position(|other| *other == member)?;
        members.remove(at);
        let left = members.clone();
        if left.is_empty() {
            typing.remove(&channel);
        }
        Some(left)
    }

    /// Removes an outdated list and returns its channel.
    pub(crate) fn expire(&mut self, now: Instant) -> Option<ChannelId> {
        let typing = &mut self.lists.get_mut()?.typing;
        let (&channel, _) = typing.iter().find(|(_, (_, until))| *until <= now)?;
        typing.remove(&channel);
        Some(channel)
    }

    /// When to call [`Hints::expire`] next.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        self.lists.get()?.typing.values().map(|&(_, until)| until).min()
    }

    /// Prepares for the next connection, whose server knows nothing about this client.
    pub(crate) fn connection_lost(&mut self, now: Instant) {
        if let Some(lists) = self.lists.get_mut() {
            lists.own_typing.clear();
        }
        self.due = (!self.watched().is_empty()).then_some(now);
    }
}
