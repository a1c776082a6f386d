//! The links of gateways, their subscriptions, and the queue of the router's outputs. Subscriptions are soft state: they
//! are dropped with the link or the leadership, and gateways renew them.

use std::collections::{BTreeMap, VecDeque};

use throng_wire::cause::Cause;
use throng_wire::frame::UserPresence;
use throng_wire::ids::{ChannelId, ShardId, Tenant};
use throng_wire::link::{Answer, GatewayId, Refusal, Reply, ToGateway};

use super::output::Output;
use super::receivers::Receivers;
use crate::context::Link;
use crate::few::Few;
use crate::hash::{Keyed, Table};
use crate::limits::{GATEWAYS_MAX, SUBSCRIPTIONS_MAX};

#[derive(Debug)]
pub(super) struct Outputs {
    links: BTreeMap<GatewayId, u64>,
    next_link: u64,
    pub(super) receivers: Receivers,
    /// By shard. Invariant: empty unless this node serves the shard.
    subscribers: Vec<Table<ChannelId, Few<GatewayId>>>,
    subscriptions: usize,
    pub(super) queue: VecDeque<Output>,
}

impl Outputs {
    pub(super) fn new(shards: u32, keyed: Keyed) -> Self {
        let subscribers = (0..shards).map(|_| Table::with_hasher(keyed)).collect();
        Self {
            links: BTreeMap::new(),
            next_link: 0,
            receivers: Receivers::default(),
            subscribers,
            subscriptions: 0,
            queue: VecDeque::new(),
        }
    }

    /// Records that a gateway's link is established; returns false if there are too many.
    pub(super) fn link_up(&mut self, gateway: GatewayId) -> bool {
        if self.links.len() >= GATEWAYS_MAX {
            return false;
        }
        self.next_link += 1;
        self.links.insert(gateway, self.next_link);
        self.receivers.add(gateway);
        true
    }

    /// Records that a gateway's link broke, and removes its subscriptions. Returns false if it had no link.
    pub(super) fn link_down(&mut self, gateway: GatewayId) -> bool {
        if self.links.remove(&gateway).is_none() {
            return false;
        }
        if let Some(successor) = self.receivers.remove(gateway) {
            self.send(successor, ToGateway::PresenceGap);
        }
        for subscribers in &mut self.subscribers {
            // This iterates over a hash table, but the order has no visible effect.
            subscribers.retain(|_, gateways| {
                self.subscriptions -= gateways.retain(|other| *other != gateway);
                !gateways.is_empty()
            });
        }
        true
    }

    /// The current link of a gateway.
    pub(super) fn link(&self, gateway: GatewayId) -> Option<Link> {
        self.links.get(&gateway).map(|&number| Link { gateway, number })
    }

    /// Whether a link is still established.
    pub(super) fn is_connected(&self, link: &Link) -> bool {
        self.links.get(&link.gateway) == Some(&link.number)
    }

    /// Sends a message to a gateway that is connected.
    pub(super) fn send(&mut self, gateway: GatewayId, message: ToGateway) {
        self.queue.push_back(Output::ToGateway { gateway, message });
    }

    /// Answers a request, unless its link has closed.
    pub(super) fn reply(&mut self, link: &Link, id: u64, result: Result<Answer, Refusal>) {
        if self.is_connected(link) {
            self.send(link.gateway, ToGateway::Reply(Reply { id, result }));
        }
    }

    /// Refuses a request.
    pub(super) fn refuse(&mut self, link: &Link, id: u64, cause: Cause, retry_after_ms: u32) {
        self.reply(link, id, Err(Refusal { retry_after_ms, ..cause.into() }));
    }

    pub(super) fn send_to_all(&mut self, message: &ToGateway) {
        self.queue.extend(
            self.links.keys().map(|&gateway| Output::ToGateway { gateway, message: message.clone() }),
        );
    }

    pub(super) fn send_presence(&mut self, tenant: Tenant, users: &[UserPresence]) {
        let copies = self.receivers.copies(tenant, users);
        self.queue.extend(copies.map(|(gateway, message)| Output::ToGateway { gateway, message }));
    }

    /// Sends a message to each gateway that is subscribed to a channel.
    pub(super) fn send_to_subscribers(
        &mut self,
        shard: ShardId,
        channel: &ChannelId,
        message: impl Fn() -> ToGateway,
    ) {
        let Some(gateways) = self.subscribers[shard.0 as usize].get(channel) else { return };
        for &gateway in gateways.as_slice() {
            self.queue.push_back(Output::ToGateway { gateway, message: message() });
        }
    }

    /// Subscribes a gateway to a channel's future events.
    pub(super) fn subscribe(
        &mut self,
        shard: ShardId,
        channel: ChannelId,
        gateway: GatewayId,
    ) -> Result<(), Cause> {
        let subscribers = &mut self.subscribers[shard.0 as usize];
        let known = subscribers.get_mut(&channel);
        if known.as_ref().is_some_and(|known| known.contains(&gateway)) {
            return Ok(());
        }
        if self.subscriptions >= SUBSCRIPTIONS_MAX {
            return Err(Cause::Busy);
        }
        self.subscriptions += 1;
        match known {
            Some(known) => known.add(gateway),
            None => {
                subscribers.insert(channel, Few::One(gateway));
            }
        }
        Ok(())
    }

    /// Removes a gateway's subscription when its last session has left the channel.
    pub(super) fn unsubscribe(&mut self, shard: ShardId, channel: &ChannelId, gateway: GatewayId) {
        let subscribers = &mut self.subscribers[shard.0 as usize];
        let Some(known) = subscribers.get_mut(channel) else { return };
        self.subscriptions -= known.retain(|other| *other != gateway);
        if known.is_empty() {
            subscribers.remove(channel);
        }
    }

    pub(super) fn has_subscribers(&self, shard: ShardId, channel: &ChannelId) -> bool {
        self.subscribers[shard.0 as usize].contains_key(channel)
    }

    /// Drops the subscriptions of a shard that this node no longer serves.
    pub(super) fn forget_shard(&mut self, shard: ShardId) {
        let subscribers = &mut self.subscribers[shard.0 as usize];
        self.subscriptions -= subscribers.values().map(Few::len).sum::<usize>();
        subscribers.clear();
        subscribers.shrink_to_fit();
    }

    /// Number of (gateway, channel) subscriptions here.
    pub(super) fn subscriptions(&self) -> usize {
        self.subscriptions
    }
}
