//! Reactions in a large channel enter the log together, so that one digest covers them whatever else is sent
//! ([decision 0059](../../../../docs/decisions/0059-large-channels-are-followed.md)).
//!
//! ```text
//!   arrive   r r M r r r M r │ r M r r │
//!   log      r   M       M   rrrrr M   rrr
//! ```
//!
//! They wait before they are admitted. To the rest of the router, that is the same as a slow link.

use std::collections::{BTreeMap, VecDeque};

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::event::EventKind;
use throng_wire::ids::{ChannelId, ShardId};
use throng_wire::link::{Op, Request};

use super::Router;
use crate::context::Link;
use crate::fatal::Fatal;
use crate::limits::{REACTION_BATCH_MAX, REACTION_CHANNELS_MAX, REACTION_PACE, REACTIONS_WAITING_MAX};

#[derive(Debug, Default)]
pub(super) struct Reactions {
    /// By channel, in their order of arrival. An empty list only keeps the pace.
    waiting: BTreeMap<ChannelId, Vec<(Link, Request)>>,
    /// Invariant: one entry for each list, sorted by time.
    due: VecDeque<(Instant, ChannelId)>,
    /// Invariant: the sum of the lengths of the lists.
    len: usize,
}

impl Reactions {
    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.due.front().map(|&(at, _)| at)
    }
}

impl<S: StateRead> Router<S> {
    /// Returns a command unless it waits for its channel's next batch.
    pub(super) fn pace(
        &mut self,
        shard: ShardId,
        link: Link,
        request: Request,
    ) -> Result<Option<Request>, Fatal> {
        let Op::Publish { channel, kind, .. } = request.op else { return Ok(Some(request)) };
        if kind != EventKind::REACTION || !self.is_summarised(shard, &channel, &request)? {
            // The sends of a device keep their order (contract C3).
            self.release_reactions(channel, |it| (it.user, it.device) == (request.user, request.device));
            return Ok(Some(request));
        }
        let Reactions { waiting, due, len } = &mut self.reactions;
        let Some(batch) = waiting.get_mut(&channel) else {
            if waiting.len() < REACTION_CHANNELS_MAX {
                waiting.insert(channel, Vec::new());
                due.push_back((self.now + REACTION_PACE, channel));
            }
            return Ok(Some(request));
        };
        batch.push((link, request));
        *len += 1;
        if batch.len() >= REACTION_BATCH_MAX || *len >= REACTIONS_WAITING_MAX {
            self.release_reactions(channel, |_| true);
        }
        Ok(None)
    }

    /// Whether the sender is a member of a large channel with subscribers. It does not read the disk to find out.
    fn is_summarised(&mut self, shard: ShardId, id: &ChannelId, request: &Request) -> Result<bool, Fatal> {
        if !self.outputs.has_subscribers(shard, id) {
            return Ok(false);
        }
        Ok(
            match self
                .machines
                .attempt(|machines| machines.read_channel(id, request.tenant, &request.user))?
            {
                Ok(view) => {
                    view.is_some_and(|it| it.is_present && it.members > self.config.groups.small as usize)
                }
                Err(_) => self.reactions.waiting.contains_key(id),
            },
        )
    }

    pub(super) fn reactions_due(&mut self) {
        while let Some(&(_, channel)) = self.reactions.due.front().filter(|(at, _)| *at <= self.now) {
            self.reactions.due.pop_front();
            if self.release_reactions(channel, |_| true) > 0 {
                self.reactions.due.push_back((self.now + REACTION_PACE, channel));
            } else {
                self.reactions.waiting.remove(&channel);
            }
        }
    }

    /// Proposes or refuses waiting reactions, and returns their number.
    fn release_reactions(&mut self, channel: ChannelId, is_due: impl Fn(&Request) -> bool) -> usize {
        let Some(batch) = self.reactions.waiting.get_mut(&channel) else { return 0 };
        let due: Vec<_> = batch.extract_if(.., |(_, request)| is_due(request)).collect();
        batch.shrink_to(2 * batch.len());
        let shard = ShardId::of_channel(&channel, self.config.shards);
        let count = due.len();
        self.reactions.len -= count;
        due.into_iter().for_each(|(link, request)| self.propose_request(shard, link, request));
        count
    }
}
