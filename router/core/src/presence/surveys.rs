//! Questions about who is online, asked once for up to 1,000 users (SPEC W-PRES-8).
//!
//! ```text
//!   ONLINE ─► channel's shard: who is a member? ─► the leaders of the users' shards ─► answers ─► ONLINE_LIST
//!                                                         (those who do not answer in time: unknown)
//! ```

use std::collections::{BTreeMap, BTreeSet};

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::frame::{PresenceStatus, UserPresence};
use throng_wire::ids::{ChannelId, NodeId, ServerTs, ShardId, UserId};
use throng_wire::peer::RouterMessage;

use super::{Output, Presence};
use crate::context::{Context, Link, Who};
use crate::fatal::Fatal;
use crate::limits::{SURVEY_WAIT, SURVEYS_MAX};
use crate::loops::ticket;
use crate::state::read_all;

/// A request that waits for other nodes.
#[derive(Debug)]
struct Survey {
    link: Link,
    id: u64,
    /// The users of the request, in its order.
    users: Vec<UserId>,
    /// The answers so far.
    found: BTreeMap<UserId, UserPresence>,
    /// The node that was asked for the users of each shard.
    asked: BTreeMap<ShardId, NodeId>,
    /// The questions without an answer, by ticket.
    awaited: BTreeMap<u64, NodeId>,
}

/// All requests that wait.
#[derive(Debug, Default)]
pub(super) struct Surveys {
    /// By their first ticket. The time until which the answers are awaited rises with the ticket.
    open: BTreeMap<u64, (Instant, Survey)>,
    /// Number of questions so far.
    questions: u64,
    /// For each shard, the number of requests in a row that got no answer about it. The next goes to another node.
    misses: BTreeMap<ShardId, u32>,
}

impl Surveys {
    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.open.first_key_value().map(|(_, (until, _))| *until)
    }
}

impl Presence {
    /// Handles ONLINE, unless it returns a refusal. Only members get an answer, and only about members. It changes
    /// nothing before its last read, so it can be repeated after a miss.
    pub(crate) fn handle_survey(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        (link, id): (Link, u64),
        (tenant, viewer): Who,
        channel: &ChannelId,
        users: &[UserId],
    ) -> Result<Result<(), Cause>, Fatal> {
        let Some(visible) = cx.machines.read_visible(channel, tenant, &viewer, users)? else {
            return Ok(Err(Cause::NotMember));
        };
        if self.surveys.open.len() >= SURVEYS_MAX {
            return Ok(Err(Cause::Busy));
        }
        let mut questions = BTreeMap::new();
        let mut asked = BTreeMap::new();
        let mut local = Vec::new();
        for user in visible.into_iter().filter(|_| self.is_on()) {
            let shard = cx.user_shard(&user);
            let misses = self.surveys.misses.get(&shard).copied().unwrap_or(0);
            let Some(node) = cx.node_for(shard, misses) else { continue };
            asked.insert(shard, node);
            match cx.leaders.serves(shard) {
                true => local.push(user),
                false => questions.entry(shard).or_insert((node, Vec::new())).1.push(user),
            }
        }
        let found = self.shown_to(cx, (tenant, viewer), &local)?;
        let found = found.into_iter().map(|presence| (presence.user, presence)).collect();
        let mut survey = Survey { link, id, users: users.to_vec(), found, asked, awaited: BTreeMap::new() };
        for (node, users) in questions.into_values() {
            self.surveys.questions += 1;
            let ticket = ticket(self.surveys.questions, cx.channel_shard(channel));
            survey.awaited.insert(ticket, node);
            self.send(node, RouterMessage::WhoIsOnline { ticket, tenant, viewer, users });
        }
        match survey.awaited.first_key_value() {
            Some((&first, _)) => drop(self.surveys.open.insert(first, (cx.now + SURVEY_WAIT, survey))),
            None => self.finish_survey(cx, survey),
        }
        Ok(Ok(()))
    }

    /// Answers another node, and names the leaders of the shards that this node does not serve.
    pub(crate) fn handle_question(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        (node, ticket): (NodeId, u64),
        viewer: Who,
        users: &[UserId],
    ) -> Result<(), Fatal> {
        let shown = self.shown_to(cx, viewer, users)?;
        self.send(node, RouterMessage::Online { ticket, users: shown });
        for shard in users.iter().map(|user| cx.user_shard(user)).collect::<BTreeSet<_>>() {
            if let Some(leader) = cx.leaders.other(shard) {
                self.send(node, RouterMessage::LeaderIs { shard, leader });
            }
        }
        Ok(())
    }

    /// Handles the answer of another node.
    pub(crate) fn handle_answer(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        (node, ticket): (NodeId, u64),
        users: &[UserPresence],
    ) {
        let Some((&first, (_, survey))) = self.surveys.open.range_mut(..=ticket).next_back() else { return };
        if survey.awaited.get(&ticket) != Some(&node) {
            return; // it was not asked
        }
        survey.awaited.remove(&ticket);
        survey.found.extend(users.iter().map(|presence| (presence.user, *presence)));
        if survey.awaited.is_empty()
            && let Some((_, survey)) = self.surveys.open.remove(&first)
        {
            self.finish_survey(cx, survey);
        }
    }

    /// Answers requests that have waited long enough with what is known.
    pub(super) fn finish_late_surveys(&mut self, cx: &mut Context<'_, impl StateRead>) {
        while let Some(first) = self.surveys.open.first_entry().filter(|first| first.get().0 <= cx.now) {
            let (_, survey) = first.remove();
            self.finish_survey(cx, survey);
        }
    }

    /// What this node knows about users whose shards it leads, and may tell the viewer.
    fn shown_to(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        (tenant, viewer): Who,
        users: &[UserId],
    ) -> Result<Vec<UserPresence>, Fatal> {
        let own = users.iter().filter(|user| cx.leaders.serves(cx.user_shard(user)));
        let blockers =
            read_all(own.map(|user| Ok(cx.machines.has_blocked(tenant, user, &viewer)?.then_some(*user))));
        let known = self.look_up(cx, tenant, users)?; // even after a miss, to save a round of loads
        let blockers: BTreeSet<_> = blockers?.into_iter().flatten().collect();
        Ok(known
            .into_iter()
            .map(|it| if blockers.contains(&it.user) { unknown(it.user) } else { it })
            .collect())
    }

    fn finish_survey(&mut self, cx: &mut Context<'_, impl StateRead>, survey: Survey) {
        let Survey { link, id, users, found, asked, .. } = survey;
        // A node that knew nothing about a shard does not lead it any more, so the next request must not go there.
        let answered: BTreeSet<_> = found.keys().map(|user| cx.user_shard(user)).collect();
        for (shard, node) in asked {
            if answered.contains(&shard) {
                self.surveys.misses.remove(&shard);
                continue;
            }
            let misses = self.surveys.misses.entry(shard).or_default();
            *misses = misses.wrapping_add(1);
            if cx.leaders.hint(shard) == Some(node) {
                cx.leaders.forget_hint(shard);
            }
        }
        let users = users.into_iter().map(|user| found.get(&user).copied().unwrap_or_else(|| unknown(user)));
        self.outputs.push_back(Output::Online { link, id, users: users.collect() });
    }
}

/// The presence of a user about whom nothing may be told, or nothing is known.
fn unknown(user: UserId) -> UserPresence {
    UserPresence { user, status: PresenceStatus::Unknown, last_active_at: ServerTs(0) }
}
