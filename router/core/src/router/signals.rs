//! Signals, and which participants of calls are alive
//! ([decision 0116](../../../../docs/decisions/0116-calls-are-signals-and-one-message.md)).
//!
//! ```text
//!   SIGNAL ─► channel's shard: read index, rights ─► user's shard: blocks, sessions, push ─► gateways
//!                    └► FLAGGED
//! ```

use std::collections::{BTreeMap, VecDeque};

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::frame::{self, Done, Participant, Signal, Signaled};
use throng_wire::ids::{ChannelId, DeviceId, NodeId, Seq, ShardId, UserId};
use throng_wire::link::{Request, ToGateway};
use throng_wire::peer::RouterMessage;
use throng_wire::push::PushKey;

use super::Router;
use super::reads::Served;
use crate::context::Who;
use crate::entry::Call;
use crate::fatal::Fatal;
use crate::limits::{CALL_HEARD_MAX, CALL_SILENCE};

/// Soft state: a new leader has to listen for a while.
#[derive(Debug, Default)]
pub(super) struct Signals {
    /// Checked signals. Every turn sends all of them.
    pub(super) outgoing: VecDeque<(NodeId, RouterMessage)>,
    /// When participants last sent a signal of their call. At most [`CALL_HEARD_MAX`].
    last: BTreeMap<(ChannelId, UserId), Instant>,
    /// Since when `last` is complete, for the shards that this node has served.
    complete_since: BTreeMap<ShardId, Instant>,
    swept_at: Instant,
}

impl Signals {
    pub(super) fn handle_shard_gained(&mut self, now: Instant, shard: ShardId) {
        self.complete_since.insert(shard, now);
    }

    fn note(&mut self, now: Instant, shard: ShardId, key: (ChannelId, UserId)) {
        if now.since(self.swept_at) > CALL_SILENCE {
            self.last.retain(|_, at| now.since(*at) <= CALL_SILENCE);
            self.swept_at = now;
        }
        match self.last.len() < CALL_HEARD_MAX || self.last.contains_key(&key) {
            true => self.last.insert(key, now),
            false => self.complete_since.insert(shard, now),
        };
    }

    fn is_silent(&self, now: Instant, shard: ShardId, key: (ChannelId, UserId)) -> bool {
        let is_old = |at: &Instant| now.since(*at) > CALL_SILENCE;
        self.complete_since.get(&shard).is_some_and(is_old) && self.last.get(&key).is_none_or(is_old)
    }
}

impl<S: StateRead> Router<S> {
    /// Adds to a CALL who of the participants has gone silent, which only the leader knows.
    pub(super) fn call_command(
        &mut self,
        shard: ShardId,
        (who, device): (Who, DeviceId),
        call: frame::Call,
    ) -> Call {
        let frame::Call { channel, action, is_video, call, party } = call;
        let state = self.machines.read_call(&channel).unwrap_or_else(|reason| {
            self.stop(reason);
            None
        });
        let users =
            state.into_iter().flat_map(|state| state.participants).map(|participant| participant.user);
        let silent = users.filter(|user| self.signals.is_silent(self.now, shard, (channel, *user))).collect();
        let participant = Participant { user: who.1, device, party };
        Call { channel, tenant: who.0, participant, action, is_video, call, silent }
    }

    /// Checks a signal, and passes it to the shards of its recipients.
    pub(super) fn serve_signal(&mut self, shard: ShardId, request: &Request, signal: &Signal) -> Served {
        let &Request { tenant, user, device, .. } = request;
        let recipients = match self.machines.read_recipients((tenant, (user, device)), signal, self.wall)? {
            Ok(recipients) => recipients,
            Err(code) => return Ok(Err(code)),
        };
        // A read that misses the cache begins the request again, so none may follow.
        let Signal { channel, call, kind, body, .. } = signal.clone();
        if call != Seq(0) {
            self.signals.note(self.now, shard, (channel, user));
        }
        let signaled = Signaled { channel, user, device, call, kind, body };
        for user in recipients {
            let device = signal.device;
            let is_ring = signal.is_ring();
            let signal = signaled.clone();
            let message = RouterMessage::Signal { tenant, user, device, is_ring, signal };
            for node in self.possible_leaders(ShardId::of_user(&user, self.config.shards)) {
                self.signals.outgoing.push_back((node, message.clone()));
            }
        }
        Ok(Ok(Done.into()))
    }

    /// Nothing confirms a signal, so nothing would correct a wrong guess. Without a replica of the shard, this node sends to all
    /// nodes that have one.
    fn possible_leaders(&self, shard: ShardId) -> Vec<NodeId> {
        let mut holders = self.machines.meta().map(|meta| meta.replicas(shard).to_vec()).unwrap_or_default();
        let known = self.leaders.role(shard).leader;
        if known.is_some() && (holders.is_empty() || holders.contains(&self.config.node)) {
            holders.clear();
        }
        holders.extend(known.filter(|leader| !holders.contains(leader)));
        holders
    }

    /// Passes a signal to the sessions of its recipient, if this node knows them.
    pub(super) fn deliver_signal(
        &mut self,
        ((tenant, user), device): (Who, DeviceId),
        is_ring: bool,
        signal: &Signaled,
    ) -> Result<(), Fatal> {
        let shard = ShardId::of_user(&user, self.config.shards);
        let key = PushKey { tenant, user, channel: signal.channel };
        // The blocks of a user who is away may have to be read from disk.
        let has_effect = self.presence.sessions_of(shard, &(tenant, user)).next().is_some()
            || (is_ring && self.serves(shard) && self.machines.open_notification(&key).is_some());
        // Two who have joined a call must be able to connect.
        let is_within_call = signal.call != Seq(0) && !is_ring;
        if !has_effect || (!is_within_call && self.machines.has_blocked(tenant, &user, &signal.user)?) {
            return Ok(());
        }
        for ((gateway, session), own) in self.presence.devices_of(shard, &(tenant, user)) {
            if device == Signal::ALL_DEVICES || device == own {
                self.outputs.send(gateway, ToGateway::Signal { session, signal: signal.clone() });
            }
        }
        if is_ring { self.notifications.handle_ring(&mut context!(self), key, signal.call) } else { Ok(()) }
    }
}
