//! Where the effects of applied entries go: to gateways, and to the machines that hold soft state.

use throng_base::Instant;
use throng_wire::Revocation;
use throng_wire::event::Event;
use throng_wire::frame::{Progress, SyncEntry};
use throng_wire::ids::{ChannelId, DeviceId, Seq, ShardId, UserId, UserSeq};
use throng_wire::link::{SessionRef, ToGateway};
use throng_wire::peer::InboxRow;
use throng_wire::push::PushKey;

use super::outputs::Outputs;
use crate::context::Who;
use crate::exchange::Exchange;
use crate::leaders::Leaders;
use crate::machines::Effects;
use crate::notifications::Notifications;
use crate::presence::Presence;
use crate::receipts::Receipts;

/// Number of events since the start, and of the inbox rows that they have moved. Every replica applies an entry, but only
/// the leader counts it.
#[derive(Debug, Default)]
pub(super) struct Counts {
    pub(super) events: u64,
    pub(super) inbox_rows: u64,
}

/// The parts of the router that take effects. On a replica that does not lead, they have no subscribers and no sessions.
pub(super) struct Recipients<'a> {
    pub(super) now: Instant,
    pub(super) shards: u32,
    pub(super) leaders: &'a Leaders,
    pub(super) counts: &'a mut Counts,
    pub(super) outputs: &'a mut Outputs,
    pub(super) presence: &'a mut Presence,
    pub(super) receipts: &'a mut Receipts,
    pub(super) notifications: &'a mut Notifications,
    pub(super) exchange: &'a mut Exchange,
}

impl Recipients<'_> {
    /// Sends a message to each session of a user.
    pub(super) fn send_to_sessions(
        &mut self,
        shard: ShardId,
        who: Who,
        message: impl Fn(SessionRef) -> ToGateway,
    ) {
        for (gateway, session) in self.presence.sessions_of(shard, &who) {
            self.outputs.send(gateway, message(session));
        }
    }
}

impl Effects for Recipients<'_> {
    fn event(&mut self, shard: ShardId, channel: &ChannelId, event: &Event, sender: UserId) {
        self.counts.events += u64::from(self.leaders.serves(shard));
        self.presence.handle_event(channel, event);
        self.outputs.send_to_subscribers(shard, channel, || ToGateway::Deliver {
            channel: *channel,
            event: event.clone(),
            sender,
        });
    }

    fn counted(&mut self, shard: ShardId, channel: &ChannelId, seq: Seq, count: u32) {
        self.outputs.send_to_subscribers(shard, channel, || ToGateway::Counted {
            channel: *channel,
            seq,
            count,
        });
    }

    fn withheld(&mut self, shard: ShardId, channel: &ChannelId, seq: Seq) {
        self.counts.events += u64::from(self.leaders.serves(shard));
        self.outputs.send_to_subscribers(shard, channel, || ToGateway::Withheld { channel: *channel, seq });
    }

    fn moved_large(&mut self, _: ShardId, channel: &ChannelId) {
        self.exchange.handle_moved(self.now, *channel);
    }

    fn moved(&mut self, shard: ShardId, row: &InboxRow, user_seq: UserSeq) {
        self.counts.inbox_rows += u64::from(self.leaders.serves(shard));
        let &InboxRow { tenant, user, channel, head, .. } = row;
        if row.has_left {
            self.notifications.handle_left((tenant, user), channel);
        }
        if self.exchange.is_announced(shard, row) {
            return;
        }
        self.send_to_sessions(shard, (tenant, user), |session| ToGateway::Hint {
            session,
            channel,
            head,
            user_seq,
        });
    }

    fn read(&mut self, shard: ShardId, who: Who, entry: &SyncEntry) {
        // The stored head of a large channel is behind, and devices would count too few unread messages from it.
        let live = if entry.is_large { self.exchange.live(entry) } else { None };
        let entry = live.map_or(*entry, |(_, live)| live);
        self.send_to_sessions(shard, who, |session| ToGateway::ReadUpdate { session, entry });
    }

    fn advanced(&mut self, who: Who, channel: ChannelId, progress: Progress) {
        let shard = ShardId::of_channel(&channel, self.shards);
        self.receipts.handle_progress(self.now, shard, who, channel, progress);
    }

    fn reads_hidden(&mut self, shard: ShardId, who: Who, is_hidden: bool) {
        self.send_to_sessions(shard, who, |session| ToGateway::ReadsHidden { session, is_hidden });
    }

    fn blocked(&mut self, shard: ShardId, who: Who, blockers: &[UserId]) {
        self.send_to_sessions(shard, who, |session| ToGateway::Blockers {
            session,
            users: blockers.to_vec(),
        });
    }

    fn logged_out(&mut self, shard: ShardId, who: Who, revocation: &Revocation, devices: &[DeviceId]) {
        self.notifications.handle_logged_out(who, devices);
        self.send_to_sessions(shard, who, |session| ToGateway::LoggedOut {
            session,
            revocation: revocation.clone(),
        });
    }

    fn unread(&mut self, shard: ShardId, key: PushKey, seq: Seq, is_open: bool) {
        self.notifications.handle_unread(self.now, self.presence, shard, (key, seq), is_open);
    }

    fn nothing_unread(&mut self, _: ShardId, key: PushKey) {
        self.notifications.handle_cancelled(key);
    }

    fn removal(&mut self, shard: ShardId, key: PushKey, is_open: bool) {
        self.notifications.handle_removal(self.now, shard, key, is_open);
    }
}
