//! Push notifications: one user is a member of the groups, has a push subscription and never connects. After the last
//! fault, that user must have been notified of the newest message of each group that no one has asked to delete.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use throng_gateway_core::Requester;
use throng_wire::frame::{Flag, FlagChange, NotifyLevel, Push};
use throng_wire::link::Op;
use throng_wire::push::{PushKey, PushNotice, PushReport, PushSubscription};
use throng_wire::{ChannelId, ClientMsgId, DeviceId, Reach, Seq, Tenant, UserId};

use super::{Event, World};

/// Pause before the subscription is sent again, until it is confirmed.
const AGAIN: Duration = Duration::from_millis(500);

/// Rate at which the push service has no room for a notification, per million, until the last fault.
const BUSY: u32 = 200_000;

/// The groups that the user is in. With more, the oldest open notifications would be dropped.
pub(super) const SLEEPER_GROUPS_MAX: usize = throng_router_core::limits::PUSH_OPEN_PER_USER_MAX;

/// The user who never connects.
pub(crate) struct Sleeper {
    pub(crate) user: UserId,
    is_subscribed: bool,
    /// Large channels in which the user wants to be notified of every message.
    follows: BTreeSet<ChannelId>,
    /// Sends that began after the subscription was confirmed.
    sends: BTreeSet<(usize, ChannelId, ClientMsgId)>,
    /// By channel: the numbers of these messages, without those that may be deleted.
    stored: BTreeMap<ChannelId, BTreeSet<Seq>>,
    /// By channel: the newest event that a notification has named.
    notified: BTreeMap<ChannelId, Seq>,
}

impl Sleeper {
    pub(crate) fn new() -> Self {
        Self {
            user: UserId::of("throng", "sleeper"),
            is_subscribed: false,
            follows: BTreeSet::new(),
            sends: BTreeSet::new(),
            stored: BTreeMap::new(),
            notified: BTreeMap::new(),
        }
    }

    /// Notes a send that begins.
    pub(crate) fn sending(&mut self, actor: usize, channel: ChannelId, id: ClientMsgId) {
        if self.is_subscribed && self.follows.contains(&channel) {
            self.sends.insert((actor, channel, id));
        }
    }

    /// Notes that a send is stored.
    pub(crate) fn stored(&mut self, actor: usize, channel: ChannelId, id: ClientMsgId, seq: Seq) {
        if self.sends.remove(&(actor, channel, id)) {
            self.stored.entry(channel).or_default().insert(seq);
        }
    }

    /// Notes that a client asks to delete a message. Clients do that only after its ACK.
    pub(crate) fn deleting(&mut self, channel: ChannelId, seq: Seq) {
        self.stored.entry(channel).or_default().remove(&seq);
    }

    /// Handles the answer to the subscription.
    pub(crate) fn subscribed(&mut self) {
        self.is_subscribed = true;
    }

    /// Handles the answer to the wish to be notified of every message in a channel.
    pub(crate) fn follows(&mut self, channel: ChannelId) {
        self.follows.insert(channel);
    }

    /// Lists groups of whose newest message the user has not been notified.
    pub(crate) fn missed(&self) -> Vec<String> {
        let newest = self.stored.iter().filter_map(|(channel, stored)| Some((channel, stored.last()?)));
        let missed = newest.filter(|(channel, seq)| self.notified.get(channel).is_none_or(|to| to < *seq));
        missed.map(|(channel, seq)| format!("push: no notification of #{} in {channel}", seq.0)).collect()
    }
}

impl World {
    /// Sends the push subscription, and then the wish to be notified of every message, through random gateways.
    pub(crate) fn subscribe(&mut self) {
        if !self.sleeper.is_subscribed {
            let subscription = Some(PushSubscription::Webhook { token: "sleeper".into() });
            self.sleeper_asks(0, Op::Push(Push { subscription, issued_s: 0 }));
            return self.after(AGAIN, Event::Subscribe);
        }
        let change = FlagChange::Notify(NotifyLevel::Every);
        for (number, (channel, ..)) in self.channels.clone().into_iter().take(SLEEPER_GROUPS_MAX).enumerate()
        {
            if !self.sleeper.follows.contains(&channel) {
                self.sleeper_asks(1 + number as u64, Op::Flag(Flag { channel, change }));
            }
        }
        if self.sleeper.follows.len() < self.channels.len().min(SLEEPER_GROUPS_MAX) {
            self.after(AGAIN, Event::Subscribe);
        }
    }

    fn sleeper_asks(&mut self, ticket: u64, op: Op) {
        self.ask_as(
            Requester {
                tenant: Tenant(0),
                user: self.sleeper.user,
                device: DeviceId(1),
                reach: Reach::Usual,
            },
            ticket,
            op,
        );
    }

    /// Makes a request through a random gateway, as the HTTP service does.
    pub(super) fn ask_as(&mut self, from: Requester, ticket: u64, op: Op) {
        let node = self.rng.below(self.nodes.len() as u64) as usize;
        let now = self.nodes[node].local(self.now);
        let life = self.nodes[node].life;
        if let Some(process) = self.process(node, life) {
            process.gateway.handle_request(now, ticket, from, op);
            self.pump_node(node);
        }
    }

    /// Handles a notice for the push service of a node, which takes some time to send it.
    pub(crate) fn push_notice(&mut self, node: usize, notice: PushNotice) {
        let PushNotice::Due { key, seq, .. } = notice else { return };
        if key.user != self.sleeper.user {
            self.model.violations.push(format!("push: {} has no subscription", key.user));
        }
        let life = self.nodes[node].life;
        let delay = Duration::from_millis(self.rng.between(1, 300));
        self.after(delay, Event::Pushed { node, life, key, seq });
    }

    /// Sends a notification and reports that to the router. If the node has failed in the meantime, nothing was sent.
    pub(crate) fn pushed(&mut self, node: usize, life: u32, key: PushKey, seq: Seq) {
        let now = self.nodes[node].local(self.now);
        let is_busy = !self.calm && self.rng.chance(BUSY);
        let Some(process) = self.process(node, life) else { return };
        let report = if is_busy { PushReport::Busy { key } } else { PushReport::Finished { key, seq } };
        process.routers.all[process.routers.loops.of_report(&report).0].handle_push(now, report);
        *if is_busy { &mut self.faults.pushes_refused } else { &mut self.faults.pushes_sent } += 1;
        if !is_busy {
            let notified = self.sleeper.notified.entry(key.channel).or_default();
            *notified = seq.max(*notified);
        }
        self.pump_node(node);
    }
}
