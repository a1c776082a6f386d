//! How the router loops of a node divide its shards, and which loop gets a message
//! ([decision 0005](../../../../docs/decisions/0005-router-loops-own-ranges-of-shards.md)).
//!
//! ```text
//!   shards   0 … 15     16 … 31     32 … 47     48 … 63     metadata
//!   loop        0           1           2           3           0
//! ```
//!
//! Each loop has its own [`crate::Router`], for which the shards of its siblings are like shards without a replica on
//! this node. Nothing on disk or at another node depends on the number of loops, so it can change at any restart.
//! Groups that split stay in their loop until then.

mod tokens;

use core::ops::Range;
use std::collections::BTreeMap;

use throng_storage_core::groups::limits::LOOPS_MAX;
use throng_storage_core::groups::{RecoveredGroup, split_by_shard};
use throng_wire::ids::{ChannelId, NodeId, ShardId, UserId};
use throng_wire::link::ToRouter;
use throng_wire::peer::{RaftBatch, RouterMessage, SnapshotMessage};
use throng_wire::push::PushReport;

use crate::layout::Layout;
use crate::meta::Meta;

pub use tokens::SharedTokens;

/// The number of a router loop on its node, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LoopId(pub usize);

impl LoopId {
    /// The loop with the metadata group, and with all that a node does only once.
    pub const FIRST: Self = Self(0);
}

/// Messages between routers.
#[derive(Clone, Debug, PartialEq)]
pub enum PeerMessage {
    /// Raft messages.
    Raft(RaftBatch),
    /// Messages between shards.
    Router(RouterMessage),
    /// Part of a snapshot transfer.
    Snapshot(SnapshotMessage),
}

/// The units that a request takes from each budget, in the order of [`crate::Budgets::NAMES`].
pub(crate) type Cost = [usize; 6];

/// What one request has taken from the budgets of its user.
#[derive(Clone, Copy, Debug)]
pub struct Charge(pub(crate) throng_wire::allowance::Payer, pub(crate) Cost);

/// A message from a loop to a sibling. Deliver all messages, in order.
#[derive(Clone, Debug)]
pub enum LoopMessage {
    /// A message between two shards that this node leads.
    Router(RouterMessage),
    /// A shard of the sender has a new leader, or none.
    Leader { shard: ShardId, leader: Option<NodeId>, term: u64 },
    /// The metadata as the first loop has applied it.
    Metadata(Box<Meta>),
    /// What users have taken from their budgets in the sender's shards.
    Charges(Vec<Charge>),
}

/// The router loops of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loops {
    count: usize,
    layout: Layout,
}

impl Loops {
    /// As many loops as `wanted`, but at least one, and at most [`LOOPS_MAX`] and one per group.
    pub fn new(wanted: usize, layout: Layout) -> Self {
        Self { count: wanted.min(LOOPS_MAX).min(layout.count() as usize).max(1), layout }
    }

    /// How many loops there are.
    pub fn count(self) -> usize {
        self.count
    }

    /// All loops, in order.
    pub fn ids(self) -> impl Iterator<Item = LoopId> {
        (0..self.count).map(LoopId)
    }

    /// The loop that owns a group. The first one has the metadata group, and refuses groups that do not exist.
    pub fn of_shard(self, shard: ShardId) -> LoopId {
        match shard.0 < self.layout.shards {
            true => {
                LoopId((shard.0 / self.layout.width) as usize * self.count / self.layout.count() as usize)
            }
            false => LoopId::FIRST,
        }
    }

    /// The loop that owns a channel's shard.
    pub fn of_channel(self, channel: &ChannelId) -> LoopId {
        self.of_shard(ShardId::of_channel(channel, self.layout.shards))
    }

    /// The loop that owns a user's shard.
    pub fn of_user(self, user: &UserId) -> LoopId {
        self.of_shard(ShardId::of_user(user, self.layout.shards))
    }

    /// The loop that waits for a report of the push service.
    pub fn of_report(self, report: &PushReport) -> LoopId {
        match report {
            PushReport::Finished { key, .. }
            | PushReport::Busy { key }
            | PushReport::Postponed { key, .. } => self.of_user(&key.user),
            PushReport::Gone { user, .. } | PushReport::Refused { user, .. } => self.of_user(user),
        }
    }

    /// The numbers of the shards that a loop owns; never empty.
    pub fn shards_of(self, id: LoopId) -> Range<u32> {
        let first =
            |id: usize| (id * self.layout.count() as usize).div_ceil(self.count) as u32 * self.layout.width;
        first(id.0)..first(id.0 + 1).min(self.layout.shards)
    }

    /// A loop's view of the recovered groups: those of its siblings are passive.
    pub fn share(self, id: LoopId, groups: &[RecoveredGroup]) -> Vec<RecoveredGroup> {
        let view = |group: &RecoveredGroup| match self.of_shard(group.shard) == id {
            true => group.clone(),
            false => RecoveredGroup::passive(group.shard),
        };
        groups.iter().map(view).collect()
    }

    /// Passes a message of a gateway to the loops that it concerns.
    pub fn route_gateway(self, message: ToRouter, mut pass: impl FnMut(LoopId, ToRouter)) {
        let to = match &message {
            _ if self.count == 1 => LoopId::FIRST,
            ToRouter::Request(request) => {
                self.of_shard(ShardId::of_slot(request.op.slot(&request.user), self.layout.shards))
            }
            ToRouter::Unsubscribe { channel }
            | ToRouter::Typing { channel, .. }
            | ToRouter::Audience { channel, .. } => self.of_channel(channel),
            ToRouter::Unregister { user, .. } => self.of_user(user),
            ToRouter::Push { report } => self.of_report(report),
            ToRouter::Report { .. } | ToRouter::Unknown { .. } => LoopId::FIRST,
            ToRouter::PushOffer | ToRouter::SharePresence { .. } => {
                return self.ids().for_each(|to| pass(to, message.clone()));
            }
            &ToRouter::Presence { tenant, ref users } => {
                for (to, users) in grouped(users.iter().map(|user| (self.of_user(user), *user))) {
                    pass(to, ToRouter::Presence { tenant, users });
                }
                return;
            }
        };
        pass(to, message);
    }

    /// Passes a message of a node to the loops that it concerns.
    pub fn route_peer(self, message: PeerMessage, mut pass: impl FnMut(LoopId, PeerMessage)) {
        match message {
            message if self.count == 1 => pass(LoopId::FIRST, message),
            PeerMessage::Raft(batch) => {
                for (to, messages) in grouped(split_by_shard(batch, |shard| self.of_shard(shard))) {
                    pass(to, PeerMessage::Raft(RaftBatch { messages }));
                }
            }
            PeerMessage::Router(message) => match self.of_router_message(&message) {
                Some(to) => pass(to, PeerMessage::Router(message)),
                None => self.ids().for_each(|to| pass(to, PeerMessage::Router(message.clone()))),
            },
            PeerMessage::Snapshot(message) => {
                let shard = match &message {
                    SnapshotMessage::Offer { message, .. } => message.shard,
                    other => shard_of_ticket(other.stream()),
                };
                pass(self.of_shard(shard), PeerMessage::Snapshot(message));
            }
        }
    }

    /// The loop that a message concerns; `None` if any of them may be waiting for it.
    pub(crate) fn of_router_message(self, message: &RouterMessage) -> Option<LoopId> {
        let is_in = |channel, shard: &ShardId| ShardId::of_channel(channel, self.layout.shards) == *shard;
        Some(match message {
            // An answer names the shard of its channels, not the one that has asked.
            RouterMessage::Heads { to_shard, is_question: false, heads }
                if heads.first().is_some_and(|head| is_in(&head.channel, to_shard)) =>
            {
                return None;
            }
            RouterMessage::LeaderIs { .. } => return None,
            RouterMessage::InboxUpdate { to_shard, .. }
            | RouterMessage::InboxStored { to_shard, .. }
            | RouterMessage::Readers { to_shard, .. }
            | RouterMessage::Heads { to_shard, .. } => self.of_shard(*to_shard),
            RouterMessage::WhoIsOnline { users, .. } => {
                users.first().map_or(LoopId::FIRST, |user| self.of_user(user))
            }
            RouterMessage::Signal { user, .. } => self.of_user(user),
            RouterMessage::Online { ticket, .. } => self.of_shard(shard_of_ticket(*ticket)),
            RouterMessage::Meta { .. } | RouterMessage::MetaAnswer { .. } => LoopId::FIRST,
        })
    }
}

/// A number that a peer echoes. Its low 16 bits name a shard, so that the answer finds the shard's loop.
pub(crate) fn ticket(serial: u64, shard: ShardId) -> u64 {
    serial << 16 | u64::from(shard.0)
}

fn shard_of_ticket(ticket: u64) -> ShardId {
    ShardId(u32::from(ticket as u16))
}

fn grouped<T>(items: impl IntoIterator<Item = (LoopId, T)>) -> BTreeMap<LoopId, Vec<T>> {
    let mut groups: BTreeMap<LoopId, Vec<T>> = BTreeMap::new();
    items.into_iter().for_each(|(to, item)| groups.entry(to).or_default().push(item));
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_shard_is_in_the_range_of_exactly_its_loop() {
        for (wanted, shards) in
            (0..20).flat_map(|wanted| [1, 2, 7, 64, 65_535].map(|shards| (wanted, shards)))
        {
            let loops = Loops::new(wanted, Layout::founding(shards).split(16));
            let mut next = 0;
            for id in loops.ids() {
                let owned = loops.shards_of(id);
                assert!(owned.start == next && owned.end > next, "{loops:?}: {id:?} has {owned:?}");
                next = owned.end;
                assert!(owned.map(ShardId).all(|shard| loops.of_shard(shard) == id), "{loops:?}");
            }
            assert_eq!((next, loops.of_shard(ShardId(shards))), (shards, LoopId::FIRST));
        }
    }
}
