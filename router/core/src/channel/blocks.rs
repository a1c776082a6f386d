//! Blocks between the two users of a direct channel.
//!
//! The channel keeps them itself, so a send is checked against the state at its own position in the log. A user can be
//! blocked before the two have a channel: its place is then reserved by a channel without events and members.

use throng_wire::frame::ChannelClass;
use throng_wire::ids::{ChannelId, Seq, Tenant, UserId};

use super::Channel;
use crate::hash::Keyed;

impl Channel {
    /// A direct channel that does not exist yet, but remembers who has blocked whom. It has no members, so no one can
    /// see it.
    pub(crate) fn reserved(id: ChannelId, tenant: Tenant, keyed: Keyed, shards: u32) -> Self {
        Self::empty(id, tenant, ChannelClass::Direct, UserId::NIL, 0, keyed, shards)
    }

    /// Whether this is only a reserved place. Every other channel has at least the event of its first member.
    pub(crate) fn is_reserved(&self) -> bool {
        self.head == Seq(0)
    }

    /// Replaces a reserved place by the new channel.
    pub(crate) fn begin(&mut self, channel: Self) {
        let blockers = core::mem::take(&mut self.blockers);
        let is_held = self.is_held;
        *self = Self { blockers, is_held, ..channel };
    }

    /// Records that a user has blocked the other one, or has lifted the block. Returns false if that changes nothing.
    pub(crate) fn block(&mut self, blocker: UserId, is_blocked: bool) -> bool {
        match (self.blockers.binary_search(&blocker), is_blocked) {
            (Err(place), true) => self.blockers.insert(place, blocker),
            (Ok(place), false) => drop(self.blockers.remove(place)),
            (Ok(_), true) | (Err(_), false) => return false,
        }
        true
    }

    /// Whether one user has blocked the other.
    pub(crate) fn has_block(&self) -> bool {
        !self.blockers.is_empty()
    }

    /// Whether the other user has blocked this one.
    pub(crate) fn is_blocked(&self, user: &UserId) -> bool {
        self.blockers.iter().any(|blocker| blocker != user)
    }
}
