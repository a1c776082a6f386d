//! Answers to members who ask which others are online (SPEC W-PRES-8).

use std::collections::{BTreeMap, BTreeSet};

use throng_storage_core::state::StateRead;
use throng_wire::code::Code;
use throng_wire::frame::UserPresence;
use throng_wire::ids::{ChannelId, NodeId, ShardId, Tenant, UserId};
use throng_wire::link::{Answer, Refusal, Request};
use throng_wire::peer::RouterMessage;

use super::Router;
use super::outputs::{Link, Survey, unknown};
use crate::fatal::Fatal;
use crate::limits::BUSY_RETRY_MS;

impl<S: StateRead> Router<S> {
    /// Handles ONLINE. Only members get an answer, and only about members.
    pub(super) fn serve_online(
        &mut self,
        link: &Link,
        request: &Request,
        channel: &ChannelId,
        users: &[UserId],
    ) -> Result<(), Fatal> {
        let (id, tenant) = (request.id, request.tenant);
        let refuse = |code, retry_after_ms| Err(Refusal { code, retry_after_ms, leader: None });
        let Some(visible) = self.machines.read_visible(channel, tenant, &request.user, users)? else {
            self.outputs.reply(link, id, refuse(Code::NOT_FOUND, 0));
            return Ok(());
        };
        if !self.outputs.surveys.has_room() {
            self.outputs.reply(link, id, refuse(Code::BUSY, BUSY_RETRY_MS));
            return Ok(());
        }
        let mut by_node: BTreeMap<NodeId, Vec<UserId>> = BTreeMap::new();
        let mut asked = BTreeMap::new();
        if self.outputs.has_presence() {
            for user in visible {
                let shard = ShardId::of_user(&user, self.config.shards);
                let Some(node) = self.node_for(shard, 0) else { continue };
                by_node.entry(node).or_default().push(user);
                asked.insert(shard, node);
            }
        }
        let own = by_node.remove(&self.config.node).unwrap_or_default();
        let found = self
            .presences((tenant, request.user), &own)?
            .into_iter()
            .map(|presence| (presence.user, presence));
        let awaited: Vec<NodeId> = by_node.keys().copied().collect();
        let survey =
            Survey { link: *link, id, users: users.to_vec(), found: found.collect(), asked, awaited };
        if by_node.is_empty() {
            self.finish_survey(&survey);
            return Ok(());
        }
        let ticket = self.outputs.surveys.add(self.now, survey);
        for (node, users) in by_node {
            self.send_router(
                node,
                RouterMessage::WhoIsOnline { ticket, tenant, viewer: request.user, users },
            );
        }
        Ok(())
    }

    /// What this node knows about users whose shards it leads, and may tell the viewer.
    fn presences(
        &mut self,
        (tenant, viewer): (Tenant, UserId),
        users: &[UserId],
    ) -> Result<Vec<UserPresence>, Fatal> {
        if !self.outputs.has_presence() {
            return Ok(Vec::new());
        }
        self.remember_last_seen(tenant, users)?;
        let known = users.iter().filter_map(|user| self.outputs.presence_of((tenant, *user)));
        let shown =
            |presence: UserPresence| match self.machines.has_blocked(tenant, &presence.user, &viewer)? {
                true => Ok(unknown(presence.user)),
                false => Ok(presence),
            };
        known.map(shown).collect()
    }

    /// Answers another node, and names the leaders of the shards that this node does not serve.
    pub(super) fn who_is_online(
        &mut self,
        node: NodeId,
        ticket: u64,
        viewer: (Tenant, UserId),
        users: &[UserId],
    ) {
        match self.presences(viewer, users) {
            Ok(users) => self.send_router(node, RouterMessage::Online { ticket, users }),
            Err(reason) => self.stop(reason),
        }
        for shard in self.shards_of(users.iter()) {
            if let Some(leader) = self.other_leader(shard) {
                self.send_router(node, RouterMessage::LeaderIs { shard, leader });
            }
        }
    }

    fn shards_of<'a>(&self, users: impl Iterator<Item = &'a UserId>) -> BTreeSet<ShardId> {
        users.map(|user| ShardId::of_user(user, self.config.shards)).collect()
    }

    /// Handles the answer of another node.
    pub(super) fn online(&mut self, node: NodeId, ticket: u64, users: &[UserPresence]) {
        if let Some(survey) = self.outputs.surveys.answered(ticket, node, users) {
            self.finish_survey(&survey);
        }
    }

    /// Answers requests that have waited long enough with what is known.
    pub(super) fn surveys_due(&mut self) {
        while let Some(survey) = self.outputs.surveys.next_late(self.now) {
            self.finish_survey(&survey);
        }
    }

    fn finish_survey(&mut self, survey: &Survey) {
        // A node that knew nothing about a shard does not lead it any more, so the next request must not go there.
        let answered = self.shards_of(survey.found.keys());
        for (&shard, &node) in survey.asked.iter().filter(|(shard, _)| !answered.contains(shard)) {
            if self.meta.hint(shard) == Some(node) {
                self.meta.forget_hint(shard);
            }
        }
        self.outputs.reply(&survey.link, survey.id, Ok(Answer::Online { users: survey.states() }));
    }
}
