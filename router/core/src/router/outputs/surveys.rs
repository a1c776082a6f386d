//! Questions about who is online, asked once for up to 1,000 users (SPEC W-PRES-8).
//!
//! ```text
//!   ONLINE ─► channel's shard: who is a member? ─► nodes that lead the users' shards ─► answers ─► ONLINE_LIST
//!                                                         (those who do not answer in time: unknown)
//! ```

use std::collections::BTreeMap;

use throng_base::Instant;
use throng_wire::frame::{PresenceStatus, UserPresence};
use throng_wire::ids::{NodeId, ServerTs, ShardId, UserId};

use super::Link;
use crate::limits::{SURVEY_WAIT, SURVEYS_MAX};

/// A request that waits for other nodes.
#[derive(Debug)]
pub(in crate::router) struct Survey {
    pub(in crate::router) link: Link,
    pub(in crate::router) id: u64,
    /// The users of the request, in its order.
    pub(in crate::router) users: Vec<UserId>,
    /// The answers so far.
    pub(in crate::router) found: BTreeMap<UserId, UserPresence>,
    /// The node that was asked for the users of each shard.
    pub(in crate::router) asked: BTreeMap<ShardId, NodeId>,
    /// Nodes that have not answered yet.
    pub(in crate::router) awaited: Vec<NodeId>,
}

/// All requests that wait.
#[derive(Debug, Default)]
pub(in crate::router) struct Surveys {
    /// By ticket. The time until which the answers are awaited rises with the ticket.
    open: BTreeMap<u64, (Instant, Survey)>,
    next_ticket: u64,
}

/// The presence of a user about whom nothing may be told, or nothing is known.
pub(in crate::router) fn unknown(user: UserId) -> UserPresence {
    UserPresence { user, status: PresenceStatus::Unknown, last_active_at: ServerTs(0) }
}

impl Survey {
    /// The answer: the users of the request in its order.
    pub(in crate::router) fn states(&self) -> Vec<UserPresence> {
        self.users
            .iter()
            .map(|user| self.found.get(user).copied().unwrap_or_else(|| unknown(*user)))
            .collect()
    }
}

impl Surveys {
    /// Whether another request may wait.
    pub(in crate::router) fn has_room(&self) -> bool {
        self.open.len() < SURVEYS_MAX
    }

    /// Adds a request; returns its ticket.
    pub(in crate::router) fn add(&mut self, now: Instant, survey: Survey) -> u64 {
        self.next_ticket += 1;
        self.open.insert(self.next_ticket, (now + SURVEY_WAIT, survey));
        self.next_ticket
    }

    /// Handles what a node knows. Returns the request if it was the last one.
    pub(in crate::router) fn answered(
        &mut self,
        ticket: u64,
        node: NodeId,
        users: &[UserPresence],
    ) -> Option<Survey> {
        let (_, survey) = self.open.get_mut(&ticket)?;
        let before = survey.awaited.len();
        survey.awaited.retain(|other| *other != node);
        if survey.awaited.len() == before {
            return None; // it was not asked
        }
        survey.found.extend(users.iter().map(|presence| (presence.user, *presence)));
        let is_complete = survey.awaited.is_empty();
        if is_complete { self.open.remove(&ticket).map(|(_, survey)| survey) } else { None }
    }

    /// The next request that has waited long enough.
    pub(in crate::router) fn next_late(&mut self, now: Instant) -> Option<Survey> {
        let first = self.open.first_entry().filter(|first| first.get().0 <= now)?;
        Some(first.remove().1)
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.open.first_key_value().map(|(_, (until, _))| *until)
    }
}
