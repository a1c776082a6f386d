//! Large channels: their heads between shards, and their rows in inboxes
//! ([decision 0059](../../../../docs/decisions/0059-large-channels-are-followed.md)).

use std::collections::BTreeMap;

use throng_storage_core::state::StateRead;
use throng_wire::frame::{Mark, SyncEntry};
use throng_wire::ids::{NodeId, ShardId, Tenant, UserId};
use throng_wire::limits::PEER_ROWS_MAX;
use throng_wire::peer::{ChannelHead, RouterMessage};

use super::Router;
use super::queue::Waiter;
use crate::entry::MoveAhead;
use crate::fatal::Fatal;
use crate::limits::FOLLOWER_ROWS;

impl<S: StateRead> Router<S> {
    /// Stores this node's limits for channels in a shard that has other ones. Called before commands that depend on them,
    /// so that an idle shard has no additional entries.
    pub(super) fn store_limits(&mut self, shard: ShardId) {
        let limits = self.config.groups.within_range();
        let is_stored = self.machines.shard(shard).limits == Some(limits);
        let desk = &self.desks[shard.0 as usize];
        if is_stored || desk.limits == Some((desk.term, limits)) || !desk.has_room() {
            return;
        }
        let desk = self.desk(shard);
        desk.limits = Some((desk.term, limits));
        self.push(shard, Waiter::NoOne, |entry| entry.limit(&limits));
    }

    /// The rows of a user's large channels with news, newest first. The user gets a hint when there are more.
    pub(super) fn large_with_news(&mut self, tenant: Tenant, user: &UserId) -> Result<Vec<SyncEntry>, Fatal> {
        let mut news = Vec::new();
        for entry in self.machines.read_large(tenant, user)? {
            self.outputs.heads.look(self.now, entry.channel);
            self.outputs.has_seen_head((tenant, *user), entry.channel);
            news.extend(self.outputs.heads.live(&entry));
        }
        news.sort_unstable_by_key(|(arrived, _)| core::cmp::Reverse(*arrived));
        Ok(news.into_iter().map(|(_, entry)| entry).collect())
    }

    /// Moves the user's row of a large channel to the newest event, so that it can take a read mark. Returns the row as it
    /// will be.
    pub(super) fn refresh_row(&mut self, (tenant, user): (Tenant, UserId), entry: SyncEntry) -> SyncEntry {
        let shard = ShardId::of_user(&user, self.config.shards);
        self.outputs.heads.look(self.now, entry.channel);
        let Some((_, live)) = self.outputs.heads.live(&entry) else { return entry };
        if !self.desk(shard).has_room() {
            return entry;
        }
        let Some(head) = self.outputs.heads.get(&entry.channel) else { return entry };
        let ahead = move_ahead(head, &[(tenant, user)]);
        self.push(shard, Waiter::NoOne, |log| log.move_ahead(&ahead));
        live
    }

    /// Sends heads and questions that are due.
    pub(super) fn post_heads(&mut self, is_busy: bool) -> Result<(), Fatal> {
        self.outputs.badges_due();
        self.review_followed();
        let due = self.outputs.heads.take_due(self.now, is_busy);
        let mut updates: BTreeMap<ShardId, Vec<ChannelHead>> = BTreeMap::new();
        for channel in due.moved {
            if self.serves(ShardId::of_channel(&channel, self.config.shards))
                && let Some((head, dests)) = self.machines.read_head(&channel)?
            {
                dests.into_iter().for_each(|dest| updates.entry(dest).or_default().push(head.clone()));
            }
        }
        for (to_shard, heads) in updates {
            self.send_heads(to_shard, false, 0, &heads);
        }
        let mut questions: BTreeMap<ShardId, (u32, Vec<ChannelHead>)> = BTreeMap::new();
        for (channel, tries) in due.wanted {
            let shard = ShardId::of_channel(&channel, self.config.shards);
            let (misses, heads) = questions.entry(shard).or_default();
            *misses = tries.max(*misses);
            heads.push(ChannelHead { channel, ..ChannelHead::default() });
        }
        for (to_shard, (misses, heads)) in questions {
            if misses > 0 {
                self.meta.forget_hint(to_shard);
            }
            self.send_heads(to_shard, true, misses, &heads);
        }
        Ok(())
    }

    fn send_heads(&mut self, to_shard: ShardId, is_question: bool, misses: u32, heads: &[ChannelHead]) {
        let Some(node) = self.node_for(to_shard, misses) else { return };
        for heads in heads.chunks(PEER_ROWS_MAX) {
            self.send_router(node, RouterMessage::Heads { to_shard, is_question, heads: heads.into() });
        }
    }

    /// Handles heads for the users of a shard that this node may lead, or questions about its channels.
    pub(super) fn heads(&mut self, node: NodeId, to: ShardId, is_question: bool, heads: Vec<ChannelHead>) {
        if to.0 >= self.config.shards {
            return;
        }
        // An answer names the shard of the channels, which the sender leads.
        if !self.serves(to)
            && let Some(leader) = self.other_leader(to).filter(|leader| *leader != node)
        {
            self.send_router(node, RouterMessage::LeaderIs { shard: to, leader });
        }
        let done = match is_question {
            true if self.serves(to) => self.answer_heads(node, to, &heads),
            true => Ok(()),
            false => heads.into_iter().try_for_each(|head| self.learn_head(head)),
        };
        if let Err(reason) = done {
            self.stop(reason);
        }
    }

    fn answer_heads(&mut self, node: NodeId, to: ShardId, asked: &[ChannelHead]) -> Result<(), Fatal> {
        let mut heads = Vec::new();
        for ChannelHead { channel, .. } in asked {
            if ShardId::of_channel(channel, self.config.shards) == to {
                heads.extend(self.machines.read_head(channel)?.map(|(head, _)| head));
            }
        }
        self.send_router(node, RouterMessage::Heads { to_shard: to, is_question: false, heads });
        Ok(())
    }

    fn learn_head(&mut self, head: ChannelHead) -> Result<(), Fatal> {
        if self.outputs.heads.learn(self.now, head.clone()) {
            self.outputs.hint_large(head.channel);
        }
        for shard in (0..self.config.shards).map(ShardId) {
            if self.serves(shard) {
                self.move_followers(shard, &head)?;
            }
        }
        Ok(())
    }

    /// Moves the rows of users who want to be notified of every message.
    fn move_followers(&mut self, shard: ShardId, head: &ChannelHead) -> Result<(), Fatal> {
        let followers: Vec<_> = self.machines.shard(shard).followers.of(head.channel).collect();
        let mut behind = Vec::new();
        for (tenant, user) in followers {
            let entry = self.machines.read_entry(tenant, &user, head.channel)?;
            if entry.is_some_and(|entry| entry.is_large && entry.head < head.seq) {
                behind.push((tenant, user));
            }
        }
        for users in behind.chunks(FOLLOWER_ROWS) {
            if self.desk(shard).has_room() {
                self.push(shard, Waiter::NoOne, |log| log.move_ahead(&move_ahead(head, users)));
            }
        }
        Ok(())
    }

    /// Asks for the heads of the channels that users of a shard follow, unless they are fresh. An update may have been
    /// lost, or sent to the previous leader.
    pub(super) fn ask_for_followed(&mut self, shard: ShardId) {
        for channel in self.machines.shard(shard).followers.channels() {
            self.outputs.heads.look(self.now, channel);
            self.outputs.heads.review_later(self.now);
        }
    }

    /// Repeats that for all shards from time to time.
    pub(super) fn review_followed(&mut self) {
        if self.outputs.heads.takes_review(self.now) {
            let served: Vec<ShardId> =
                (0..self.config.shards).map(ShardId).filter(|shard| self.serves(*shard)).collect();
            served.into_iter().for_each(|shard| self.ask_for_followed(shard));
        }
    }
}

fn move_ahead(head: &ChannelHead, users: &[(Tenant, UserId)]) -> MoveAhead {
    let &ChannelHead { channel, seq, messages, ts, ref silent } = head;
    MoveAhead { channel, head: Mark { seq, messages }, ts, users: users.to_vec(), silent: silent.clone() }
}
