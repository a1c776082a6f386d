//! Connects presence, receipts, notifications and the exchange to the router: messages of other nodes go in, and their
//! outputs are carried out.

use throng_storage_core::state::StateRead;
use throng_wire::frame::OnlineList;
use throng_wire::ids::{ChannelId, NodeId, Seq, ShardId, UserSeq};
use throng_wire::link::ToGateway;
use throng_wire::peer::RouterMessage;

use super::loads::{Question, Waiting};
use super::queue::Waiter;
use super::{Output, Router};
use crate::entry::{Command, EntryBuilder};
use crate::exchange::{Received, Release};
use crate::fatal::Fatal;
use crate::limits::{INBOX_TICK, LOAD_WAIT_MAX};
use crate::loops::PeerMessage;
use crate::{exchange, notifications, presence, receipts};

impl<S: StateRead> Router<S> {
    /// Sends a message to a node, or handles it directly if that is this node.
    pub(super) fn send_router(&mut self, node: NodeId, message: RouterMessage) {
        if node != self.config.node {
            self.output(Output::ToPeer { node, message: PeerMessage::Router(message) });
        } else {
            self.send_within_node(message);
        }
    }

    /// Handles a message from another node's router.
    pub(super) fn handle_router(&mut self, node: NodeId, message: RouterMessage) -> Result<(), Fatal> {
        if let RouterMessage::InboxStored { to_shard, .. } = message
            && !(to_shard.0 < self.config.shards && self.has_room(to_shard))
        {
            return Ok(()); // the rows are sent and confirmed again
        }
        let cx = &mut context!(self);
        match message {
            RouterMessage::InboxUpdate { from_shard, to_shard, batch, rows, decisions } => {
                let received = Received { node, from: from_shard, batch };
                let has_sessions = |who| self.presence.sessions_of(to_shard, &who).next().is_some();
                self.exchange.handle_update(cx, to_shard, received, (rows, decisions), has_sessions)?;
            }
            RouterMessage::InboxStored { to_shard, from_shard, batch } => {
                self.exchange.handle_stored(cx.now, to_shard, from_shard, batch);
            }
            RouterMessage::Heads { to_shard, is_question, heads } => {
                self.exchange.handle_heads(cx, (node, to_shard), is_question, heads)?;
            }
            RouterMessage::Readers { to_shard, is_question, marks } => {
                let has_subscribers = |channel: &ChannelId| self.outputs.has_subscribers(to_shard, channel);
                self.receipts.handle_marks(cx, (node, to_shard), is_question, marks, has_subscribers)?;
            }
            RouterMessage::WhoIsOnline { ticket, tenant, viewer, users } => {
                self.serve_question(Question {
                    from: (node, ticket),
                    viewer: (tenant, viewer),
                    users,
                    rounds: 0,
                })?;
            }
            RouterMessage::Online { ticket, users } => {
                self.presence.handle_answer(cx, (node, ticket), &users)
            }
            RouterMessage::Signal { tenant, user, device, is_ring, signal } => {
                self.deliver_signal(((tenant, user), device), is_ring, &signal)?;
            }
            RouterMessage::LeaderIs { shard, leader } => self.leader_is(shard, leader),
            RouterMessage::Meta { ticket, command } => self.meta_asked(node, ticket, &command),
            RouterMessage::MetaAnswer { ticket, answer } => self.meta_answered(ticket, &answer),
        }
        Ok(())
    }

    pub(super) fn dispatch_timeout(&mut self) -> Result<(), Fatal> {
        let cx = &mut context!(self);
        self.exchange.handle_timeout(cx)?;
        self.presence.handle_timeout(cx, || self.outputs.receivers.count() * self.config.loops().count());
        self.receipts.handle_timeout(cx)?;
        self.receipts.send_audiences(cx, |shard, channel| self.outputs.has_subscribers(shard, channel));
        self.notifications.handle_timeout(cx, &self.presence)
    }

    /// Carries out the pending outputs of these machines. Their commands then enter a nearly full queue before the
    /// requests of the same turn, so that a flood of messages cannot starve the inboxes.
    pub(super) fn dispatch_outputs(&mut self) {
        while !self.is_stopped && self.dispatch_output() {}
    }

    /// Carries out one output of these machines, which are asked in a fixed order. Returns whether one was pending.
    pub(super) fn dispatch_output(&mut self) -> bool {
        if let Some(output) = self.exchange.poll_output() {
            self.carry_out_exchange(output);
        } else if let Some(output) = self.presence.poll_output() {
            self.carry_out_presence(output);
        } else if let Some(output) = self.receipts.poll_output() {
            self.carry_out_receipts(output);
        } else if let Some(output) = self.notifications.poll_output() {
            self.carry_out_notifications(output);
        } else if let Some((node, signal)) = self.signals.outgoing.pop_front() {
            self.send_router(node, signal);
        } else {
            return false;
        }
        true
    }

    fn carry_out_exchange(&mut self, output: exchange::Output) {
        use exchange::Output::{Clear, HeadRose, Hint, Load, MoveAhead, Store, ToNode};
        match output {
            ToNode { node, message } => self.send_router(node, message),
            Store { shard, .. } if !self.has_room(shard) => self.exchange.forget_news(shard),
            // The log keeps the order, so the last outcomes cover all that comes before.
            Store { shard, news, decisions, update, received } => {
                self.store_limits(shard);
                self.push_news(shard, news);
                if !decisions.is_empty() {
                    self.push(shard, Waiter::NoOne, |entry| entry.decisions(&decisions));
                }
                if !update.rows.is_empty() {
                    let wait = Some(self.rounds.wait_for_round());
                    self.push_within(shard, wait, Waiter::NoOne, |entry| entry.inbox_update(&update));
                }
                let wait = self.rounds.unhurried_wait();
                for received in received {
                    self.push_within(shard, wait, Waiter::Inbox(received), |entry| {
                        entry.push(&Command::Noop)
                    });
                }
            }
            Hint { shard, who, channel, head, user_seq } => {
                let hint = |session| ToGateway::Hint { session, channel, head, user_seq };
                recipients!(self).send_to_sessions(shard, who, hint);
            }
            Clear { shard, .. } if !self.has_room(shard) => {}
            Clear { shard, batch, decisions, clear, is_plain } => {
                if !decisions.is_empty() {
                    self.push(shard, Waiter::NoOne, |entry| entry.decisions_stored(&decisions));
                }
                let wait = Some(if is_plain { INBOX_TICK } else { self.rounds.wait_for_round() });
                let waiter = Waiter::Clear { dest: clear.dest, batch };
                self.push_within(shard, wait, waiter, |entry| entry.outbox_clear(&clear));
            }
            Load { lane, misses } if self.loads.has_room_for_many() => {
                self.load(misses, Waiting::Outbox(lane))
            }
            Load { lane, .. } => self.exchange.handle_loaded(self.now + LOAD_WAIT_MAX, lane),
            MoveAhead { shard, ahead } => self.push_if_room(shard, |entry| entry.move_ahead(&ahead)),
            HeadRose(channel) => self.notifications.handle_head_rose(self.now, channel),
        }
    }

    fn carry_out_presence(&mut self, output: presence::Output) {
        use presence::Output::{Changes, Online, Store, ToNode, ToSubscribers, WentOffline};
        match output {
            presence::Output::ToGateway { gateway, message } => self.outputs.send(gateway, message),
            Changes { tenant, users } => self.outputs.send_presence(tenant, &users),
            ToSubscribers { channel, message } => self.send_to_subscribers(&channel, &message),
            ToNode { node, message } => self.send_router(node, message),
            Online { link, id, users } => {
                let states = users.iter().map(|user| (user.status, user.last_active_at)).collect();
                self.outputs.reply(&link, id, Ok(OnlineList { states }.into()));
            }
            Store { shard, seen } => self.push_if_room(shard, |entry| entry.seen(&seen)),
            WentOffline(who) => {
                self.notifications.handle_offline(self.now, ShardId::of_user(&who.1, self.config.shards), who)
            }
        }
    }

    fn carry_out_receipts(&mut self, output: receipts::Output) {
        use receipts::Output::{Store, ToNode, ToSubscribers};
        match output {
            ToSubscribers { channel, message } => self.send_to_subscribers(&channel, &message),
            ToNode { node, message } => self.send_router(node, message),
            Store { shard, received } => self.push_if_room(shard, |entry| entry.received(&received)),
        }
    }

    fn carry_out_notifications(&mut self, output: notifications::Output) {
        use notifications::Output::{Badge, Close, EndSubscription, Notice};
        let shards = self.config.shards;
        match output {
            Notice(notice) => self.output(Output::Push { notice }),
            Close(pushed) => {
                let key = pushed.key;
                let shard = ShardId::of_user(&pushed.key.user, shards);
                match self.has_room(shard) {
                    true => self.push(shard, Waiter::Pushed { key }, |entry| entry.pushed(&pushed)),
                    false => self.notifications.handle_not_closed(key),
                }
            }
            EndSubscription(gone) => {
                self.push_if_room(ShardId::of_user(&gone.user, shards), |entry| entry.push_gone(&gone))
            }
            Badge { who, channel } => {
                let head = self.exchange.head(&channel).map_or(Seq(0), |head| head.seq);
                // The position 0 is not above any other: the inbox has not moved.
                let hint = |session| ToGateway::Hint { session, channel, head, user_seq: UserSeq(0) };
                recipients!(self).send_to_sessions(ShardId::of_user(&who.1, shards), who, hint);
            }
        }
    }

    fn send_to_subscribers(&mut self, channel: &ChannelId, message: &ToGateway) {
        let shard = ShardId::of_channel(channel, self.config.shards);
        self.outputs.send_to_subscribers(shard, channel, || message.clone());
    }

    /// Whether this node serves the shard and can queue another command for it.
    pub(super) fn has_room(&self, shard: ShardId) -> bool {
        self.serves(shard) && self.queues[shard.0 as usize].has_room()
    }

    /// Queues rows that have waited. Whoever needs them soon queues a command behind them. The shard's queue must have room.
    pub(super) fn push_news(&mut self, shard: ShardId, news: Option<Release>) {
        if let Some(Release { number, update }) = news {
            self.push_within(shard, self.rounds.unhurried_wait(), Waiter::News { shard, number }, |entry| {
                entry.inbox_update(&update)
            });
        }
    }

    /// Queues a command that may be lost.
    fn push_if_room(&mut self, shard: ShardId, encode: impl FnOnce(&mut EntryBuilder)) {
        if self.has_room(shard) {
            self.push(shard, Waiter::NoOne, encode);
        }
    }
}
