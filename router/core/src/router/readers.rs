//! Marks of readers between the shards of users and those of channels; see [`super::outputs`] for the way to
//! subscribers.

use std::collections::BTreeMap;

use throng_storage_core::state::StateRead;
use throng_wire::code::Code;
use throng_wire::frame::Member;
use throng_wire::ids::{ChannelId, NodeId, Seq, ShardId, Tenant};
use throng_wire::limits::{PEER_ROWS_MAX, READERS_MAX};
use throng_wire::link::{Answer, Request};
use throng_wire::peer::{ReaderMark, RouterMessage};
use throng_wire::push::PushKey;

use super::Router;
use super::queue::Waiter;
use super::reads::Served;
use crate::entry::{Receipt, Received};
use crate::fatal::Fatal;
use crate::limits::RECEIPTS_MAX;

impl<S: StateRead> Router<S> {
    /// Gets the marks of all members for a new subscriber of a channel.
    pub(super) fn want_readers(&mut self, tenant: Tenant, channel: ChannelId) -> Result<(), Fatal> {
        let readers = self.machines.readers(&channel, self.wall)?;
        if readers.len() == 1 {
            return Ok(()); // there is no one to show the mark to
        }
        for Member { user, .. } in readers {
            let shard = ShardId::of_user(&user, self.config.shards);
            self.outputs.readers.want(self.now, shard, (channel, tenant, user));
        }
        Ok(())
    }

    /// Lists the members whose marks are shown, for one of them.
    pub(super) fn serve_readers(&mut self, request: &Request, channel: &ChannelId) -> Served {
        let view = self.machines.read_channel(channel, request.tenant, &request.user)?;
        if !view.is_some_and(|view| view.is_present) {
            return Ok(Err(Code::NOT_FOUND));
        }
        Ok(Ok(Answer::Members { more: false, members: self.machines.readers(channel, self.wall)? }))
    }

    /// Events have arrived on a device. Only marks that rise are stored, and only if the user does not read soon.
    pub(super) fn arrived(&mut self, shard: ShardId, receipt: Receipt) {
        match self.is_needed(receipt) {
            Err(reason) => self.stop(reason),
            Ok(true) => self.outputs.has_arrived(shard, receipt),
            Ok(false) => {}
        }
    }

    /// Whether a mark rises, and either prevents a notification or is shown to others. Open channels show none.
    fn is_needed(&mut self, (tenant, user, channel, seq): Receipt) -> Result<bool, Fatal> {
        let key = PushKey { tenant, user, channel };
        if self.machines.may_notify(&key) {
            return Ok(self.machines.acknowledged(&key)? < seq);
        }
        let shown = self.machines.read_progress(tenant, &user, &channel)?.received;
        Ok(shown != Seq(0) && shown < seq)
    }

    /// Stores what has arrived on devices, without what has been read in the meantime.
    pub(super) fn store_receipts(&mut self, is_busy: bool) -> Result<(), Fatal> {
        for (shard, mut marks) in self.outputs.take_receipts(is_busy) {
            let mut failed = Ok(());
            marks.retain(|(tenant, user, channel, seq)| {
                let known = self.machines.read_progress(*tenant, user, channel);
                known.map(|known| *seq > known.received).unwrap_or_else(|reason| {
                    failed = Err(reason);
                    false
                })
            });
            failed?;
            for marks in marks.chunks(RECEIPTS_MAX) {
                if self.desk(shard).has_room() {
                    self.push(shard, Waiter::NoOne, |entry| {
                        entry.received(&Received { marks: marks.to_vec() })
                    });
                }
            }
        }
        Ok(())
    }

    /// Sends marks and questions that are due.
    pub(super) fn post_readers(&mut self, is_busy: bool) {
        self.outputs.readers_due();
        for batch in self.outputs.readers.take_batches(self.now, is_busy) {
            // A lost question is repeated, and so are marks: the channel's next leader asks for them.
            if batch.misses > 0 {
                self.meta.forget_hint(batch.to_shard);
            }
            let Some(node) = self.node_for(batch.to_shard, batch.misses) else { continue };
            for marks in batch.marks.chunks(PEER_ROWS_MAX) {
                let (to_shard, is_question) = (batch.to_shard, batch.is_question);
                self.send_router(node, RouterMessage::Readers { to_shard, is_question, marks: marks.into() });
            }
        }
    }

    /// Handles marks for channels of a shard that this node may lead, or questions about its users.
    pub(super) fn readers(&mut self, node: NodeId, to: ShardId, is_question: bool, marks: Vec<ReaderMark>) {
        if to.0 >= self.config.shards {
            return;
        }
        if !self.serves(to) {
            if let Some(leader) = self.other_leader(to) {
                self.send_router(node, RouterMessage::LeaderIs { shard: to, leader });
            }
            return;
        }
        let done = if is_question { self.answer_reader(node, to, marks) } else { self.pass_on(to, &marks) };
        if let Err(reason) = done {
            self.stop(reason);
        }
    }

    fn answer_reader(&mut self, node: NodeId, to: ShardId, asked: Vec<ReaderMark>) -> Result<(), Fatal> {
        let shards = self.config.shards;
        let mut answers: BTreeMap<ShardId, Vec<ReaderMark>> = BTreeMap::new();
        for mut mark in asked.into_iter().filter(|mark| ShardId::of_user(&mark.user, shards) == to) {
            mark.progress = self.machines.read_progress(mark.tenant, &mark.user, &mark.channel)?;
            answers.entry(ShardId::of_channel(&mark.channel, shards)).or_default().push(mark);
        }
        for (to_shard, marks) in answers {
            self.send_router(node, RouterMessage::Readers { to_shard, is_question: false, marks });
        }
        Ok(())
    }

    fn pass_on(&mut self, shard: ShardId, marks: &[ReaderMark]) -> Result<(), Fatal> {
        for &ReaderMark { tenant, user, channel, progress } in marks {
            if ShardId::of_channel(&channel, self.config.shards) != shard {
                continue;
            }
            let of_user = ShardId::of_user(&user, self.config.shards);
            self.outputs.readers.answered(of_user, (channel, tenant, user));
            if progress.received == Seq(0) || !self.outputs.has_subscribers(shard, &channel) {
                continue;
            }
            let view = self.machines.read_channel(&channel, tenant, &user)?;
            if let Some(view) =
                view.filter(|view| view.is_present && !view.has_block && view.members <= READERS_MAX)
            {
                self.outputs.readers.marked(self.now, channel, (user, view.member), progress);
            }
        }
        Ok(())
    }
}
