//! Messages to gateways, and the links, subscriptions and sessions that determine who gets them. All of it is soft
//! state: it is dropped with the link or the leadership, and gateways renew it.

mod badges;
mod heads;
mod last_seen;
mod presence;
mod push;
mod readers;
mod receipts;
mod surveys;
mod typing;

use core::net::SocketAddr;
use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use throng_base::Instant;
use throng_wire::Revocation;
use throng_wire::code::Code;
use throng_wire::event::{Event, EventKind, Membership};
use throng_wire::frame::{Progress, SyncEntry};
use throng_wire::ids::{ChannelId, DeviceId, NodeId, Seq, ServerTs, ShardId, Tenant, UserId, UserSeq};
use throng_wire::link::{Answer, GatewayId, Refusal, Reply, SessionRef, ToGateway};
use throng_wire::peer::InboxRow;
use throng_wire::push::PushKey;

use super::output::Output;
use super::registry::{Added, Registry};
use crate::few::Few;
use crate::hash::{Keyed, Table};
use crate::limits::{GATEWAYS_MAX, SESSIONS_MAX, SUBSCRIPTIONS_MAX, TS_MAX};
use crate::machines::Effects;
use badges::Badges;
use heads::Heads;
use presence::Presence;
use push::Pushes;
use readers::Readers;
use receipts::Receipts;
use surveys::Surveys;
use typing::Typing;

pub(super) use surveys::{Survey, unknown};

/// One connection of a gateway. Request ids are unique only within a connection, so an answer must not be sent over a
/// later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Link {
    pub(super) gateway: GatewayId,
    number: u64,
}

/// Subscriptions and sessions of one shard.
#[derive(Debug)]
struct Listeners {
    subscribers: Table<ChannelId, Few<GatewayId>>,
    /// One table per tenant, so that entries need no tenant number. Invariant: no table is empty.
    registries: BTreeMap<Tenant, Registry>,
    /// From this time on, users without a session are offline. `None` unless this node serves the shard.
    known_from: Option<Instant>,
    /// When users were last online, until it is stored.
    unsaved: BTreeMap<(Tenant, UserId), ServerTs>,
    /// When the time of all users who are online was last stored.
    saved_at: Instant,
}

/// All links, subscriptions and sessions of this node, and the messages to send to them.
#[derive(Debug)]
pub(super) struct Outputs {
    links: BTreeMap<GatewayId, u64>,
    next_link: u64,
    /// By shard. Invariant: empty unless this node serves the shard.
    listeners: Vec<Listeners>,
    subscriptions: usize,
    sessions: usize,
    keyed: Keyed,
    typing: Typing,
    pub(super) readers: Readers,
    pub(super) heads: Heads,
    badges: Badges,
    pub(super) surveys: Surveys,
    receipts: Receipts,
    presence: Presence,
    pub(super) push: Pushes,
    /// Number of events since the start, and of the inbox rows that they have moved.
    pub(super) events: u64,
    pub(super) inbox_rows: u64,
    /// The time of the current input.
    now: Instant,
    wall: ServerTs,
    pub(super) queue: VecDeque<Output>,
}

impl Outputs {
    pub(super) fn new(shards: u32, keyed: Keyed, presence_grace: Option<Duration>, has_push: bool) -> Self {
        let listeners = || Listeners {
            subscribers: Table::with_hasher(keyed),
            registries: BTreeMap::new(),
            known_from: None,
            unsaved: BTreeMap::new(),
            saved_at: Instant::ZERO,
        };
        Self {
            links: BTreeMap::new(),
            next_link: 0,
            listeners: (0..shards).map(|_| listeners()).collect(),
            subscriptions: 0,
            sessions: 0,
            keyed,
            typing: Typing::default(),
            readers: Readers::default(),
            heads: Heads::default(),
            badges: Badges::default(),
            surveys: Surveys::default(),
            receipts: Receipts::default(),
            presence: Presence::new(presence_grace, keyed),
            push: Pushes::new(has_push),
            events: 0,
            inbox_rows: 0,
            now: Instant::ZERO,
            wall: ServerTs(0),
            queue: VecDeque::new(),
        }
    }

    /// Sets the time of the next input.
    pub(super) fn advance(&mut self, now: Instant, wall: ServerTs) {
        (self.now, self.wall) = (now, ServerTs(wall.0.min(TS_MAX)));
    }

    /// When typing lists, read marks, changes of presence or notifications have to be sent.
    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        let presence = self.presence.poll_timeout(self.sessions > 0);
        let hints = [
            self.typing.poll_timeout(),
            self.readers.poll_timeout(),
            self.receipts.poll_timeout(),
            self.heads.poll_timeout(),
            self.badges.poll_timeout(),
            self.surveys.poll_timeout(),
            presence,
            self.push.poll_timeout(),
        ];
        hints.into_iter().flatten().min()
    }

    // ---- links -------------------------------------------------------------------------------------------------------

    /// Records that a gateway's link is established; returns false if there are too many.
    pub(super) fn link_up(&mut self, gateway: GatewayId) -> bool {
        self.link_down(gateway);
        if self.links.len() >= GATEWAYS_MAX {
            return false;
        }
        self.next_link += 1;
        self.links.insert(gateway, self.next_link);
        true
    }

    /// Records that a gateway's link broke, and removes everything registered through it.
    pub(super) fn link_down(&mut self, gateway: GatewayId) {
        if self.links.remove(&gateway).is_none() {
            return;
        }
        let end = self.presence.end(self.now, false);
        for listeners in &mut self.listeners {
            listeners.registries.retain(|&tenant, registry| {
                let (gone, users) = registry.drop_gateway(gateway, end);
                self.sessions -= gone;
                users.into_iter().for_each(|user| self.presence.await_return(end, (tenant, user)));
                !registry.is_empty()
            });
            // This iterates over a hash table, but the order has no visible effect.
            listeners.subscribers.retain(|_, gateways| {
                self.subscriptions -= gateways.retain(|other| *other != gateway);
                !gateways.is_empty()
            });
        }
    }

    /// The current link of a gateway.
    pub(super) fn link(&self, gateway: GatewayId) -> Option<Link> {
        self.links.get(&gateway).map(|&number| Link { gateway, number })
    }

    /// Whether a link is still established.
    pub(super) fn stands(&self, link: &Link) -> bool {
        self.links.get(&link.gateway) == Some(&link.number)
    }

    // ---- answers -----------------------------------------------------------------------------------------------------

    /// Sends a message to a gateway that is connected.
    fn send(&mut self, gateway: GatewayId, message: ToGateway) {
        self.queue.push_back(Output::ToGateway { gateway, message });
    }

    /// Answers a request, unless its link has closed.
    pub(super) fn reply(&mut self, link: &Link, id: u64, result: Result<Answer, Refusal>) {
        if self.stands(link) {
            self.send(link.gateway, ToGateway::Reply(Reply { id, result }));
        }
    }

    /// Refuses a request.
    pub(super) fn refuse(&mut self, link: &Link, id: u64, code: Code, retry_after_ms: u32) {
        self.reply(link, id, Err(Refusal { code, retry_after_ms, leader: None }));
    }

    /// Tells one gateway who leads the given shards.
    pub(super) fn send_leaders(&mut self, gateway: GatewayId, shards: Vec<(ShardId, Option<NodeId>, u64)>) {
        self.send(gateway, ToGateway::Leads { shards });
    }

    /// Sends a gateway a message that is not an answer.
    pub(super) fn notify(&mut self, gateway: GatewayId, message: ToGateway) {
        self.send(gateway, message);
    }

    /// Tells all gateways who leads a shard.
    pub(super) fn announce_leader(&mut self, shard: ShardId, leader: Option<NodeId>, term: u64) {
        let gateways = self.links.keys().map(|&gateway| Output::ToGateway {
            gateway,
            message: ToGateway::Leads { shards: vec![(shard, leader, term)] },
        });
        self.queue.extend(gateways);
    }

    /// Sends the list of nodes to all gateways.
    pub(super) fn announce_nodes(&mut self, nodes: &[(NodeId, SocketAddr)]) {
        let gateways = self.links.keys().map(|&gateway| Output::ToGateway {
            gateway,
            message: ToGateway::Nodes { nodes: nodes.to_vec() },
        });
        self.queue.extend(gateways);
    }

    // ---- subscriptions and sessions -------------------------------------------------------------------------------------

    /// Subscribes a gateway to a channel's future events.
    pub(super) fn subscribe(
        &mut self,
        shard: ShardId,
        channel: ChannelId,
        gateway: GatewayId,
    ) -> Result<(), Code> {
        let subscribers = &mut self.listeners[shard.0 as usize].subscribers;
        let known = subscribers.get_mut(&channel);
        if known.as_ref().is_some_and(|known| known.contains(&gateway)) {
            return Ok(());
        }
        if self.subscriptions >= SUBSCRIPTIONS_MAX {
            return Err(Code::BUSY);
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
        let subscribers = &mut self.listeners[shard.0 as usize].subscribers;
        let Some(known) = subscribers.get_mut(channel) else { return };
        self.subscriptions -= known.retain(|other| *other != gateway);
        if known.is_empty() {
            subscribers.remove(channel);
        }
    }

    /// Registers a session for hints about its user's inbox, and its user as online.
    pub(super) fn register(
        &mut self,
        (tenant, user): (Tenant, UserId),
        gateway: GatewayId,
        (session, device): (SessionRef, DeviceId),
        is_invisible: bool,
    ) -> Result<(), Code> {
        if self.sessions >= SESSIONS_MAX {
            return Err(Code::BUSY);
        }
        let is_invisible = is_invisible && self.has_presence();
        let added = self.change_user((tenant, user), Duration::ZERO, |registry| {
            registry.add(user, ((gateway, session), device), is_invisible)
        });
        match added {
            Added::New => self.sessions += 1,
            Added::Renewed => {}
            Added::Replaces((gateway, session)) => self.send(gateway, ToGateway::Evicted { session }),
            Added::Refused => return Err(Code::LIMIT),
        }
        Ok(())
    }

    /// Removes a session that ended. `is_final` means that its user ended it.
    pub(super) fn unregister(
        &mut self,
        (tenant, user): (Tenant, UserId),
        gateway: GatewayId,
        session: SessionRef,
        is_final: bool,
    ) {
        let end = self.presence.end(self.now, is_final);
        let was_known = self.change_user((tenant, user), Duration::ZERO, |registry| {
            registry.remove(&user, (gateway, session), end)
        });
        if was_known {
            self.sessions -= 1;
            self.presence.await_return(end, (tenant, user));
        }
    }

    /// Drops everything about a shard that this node no longer serves.
    pub(super) fn forget_shard(&mut self, shard: ShardId) {
        let listeners = &mut self.listeners[shard.0 as usize];
        self.sessions -=
            core::mem::take(&mut listeners.registries).values().map(Registry::len).sum::<usize>();
        let gone: usize = listeners.subscribers.values().map(Few::len).sum();
        self.subscriptions -= gone;
        listeners.subscribers.clear();
        listeners.subscribers.shrink_to_fit();
        listeners.known_from = None;
        listeners.unsaved.clear();
        self.forget_push(shard);
        self.receipts.forget(shard);
        let shards = self.listeners.len() as u32;
        self.typing.forget(|channel| ShardId::of_channel(channel, shards) == shard);
        self.readers.forget(|channel| ShardId::of_channel(channel, shards) == shard);
    }

    /// Returns 1 if this node serves the shard, and else 0. Every replica applies an entry, but only one counts it.
    fn if_led(&self, shard: ShardId) -> u64 {
        self.listeners[shard.0 as usize].known_from.is_some().into()
    }

    /// Number of sessions registered here, and bytes their tables take.
    pub(super) fn sessions(&self) -> (usize, usize) {
        let registries = self.listeners.iter().flat_map(|listeners| listeners.registries.values());
        (self.sessions, registries.map(Registry::table_bytes).sum())
    }

    /// Number of (gateway, channel) subscriptions here.
    pub(super) fn subscriptions(&self) -> usize {
        self.subscriptions
    }
}

impl Effects for Outputs {
    fn event(&mut self, shard: ShardId, channel: &ChannelId, event: &Event, sender: UserId) {
        self.events += self.if_led(shard);
        let has_ended = match event.kind {
            EventKind::MESSAGE => Some(event.sender),
            EventKind::LEFT => Membership::decode(&event.body).map(|left| left.member),
            _ => None, // someone who reacts to a message may still be typing
        };
        if let Some(member) = has_ended {
            self.typing.ended(*channel, member);
        }
        let Some(gateways) = self.listeners[shard.0 as usize].subscribers.get(channel) else { return };
        for &gateway in gateways.as_slice() {
            let message = ToGateway::Deliver { channel: *channel, event: event.clone(), sender };
            self.queue.push_back(Output::ToGateway { gateway, message });
        }
    }

    fn withheld(&mut self, shard: ShardId, channel: &ChannelId, seq: Seq) {
        self.events += self.if_led(shard);
        let Some(gateways) = self.listeners[shard.0 as usize].subscribers.get(channel) else { return };
        for &gateway in gateways.as_slice() {
            let message = ToGateway::Withheld { channel: *channel, seq };
            self.queue.push_back(Output::ToGateway { gateway, message });
        }
    }

    fn moved_large(&mut self, _: ShardId, channel: &ChannelId) {
        self.heads.moved(self.now, *channel);
    }

    fn moved(&mut self, shard: ShardId, row: &InboxRow, user_seq: UserSeq) {
        self.inbox_rows += self.if_led(shard);
        let &InboxRow { tenant, user, channel, head, .. } = row;
        if row.has_left {
            self.badges.forget((tenant, user), channel);
        }
        let Some(registry) = self.listeners[shard.0 as usize].registries.get(&tenant) else { return };
        for (gateway, session) in registry.of(&user) {
            let message = ToGateway::Hint { session, channel, head, user_seq };
            self.queue.push_back(Output::ToGateway { gateway, message });
        }
    }

    fn read(&mut self, shard: ShardId, (tenant, user): (Tenant, UserId), entry: &SyncEntry) {
        let Some(registry) = self.listeners[shard.0 as usize].registries.get(&tenant) else { return };
        // The stored head of a large channel is behind, and devices would count too few unread messages from it.
        let entry = self.heads.live(entry).filter(|_| entry.is_large).map_or(*entry, |(_, live)| live);
        for (gateway, session) in registry.of(&user) {
            let message = ToGateway::ReadUpdate { session, entry };
            self.queue.push_back(Output::ToGateway { gateway, message });
        }
    }

    fn advanced(&mut self, (tenant, user): (Tenant, UserId), channel: ChannelId, progress: Progress) {
        if progress != Progress::default() {
            let of_channel = ShardId::of_channel(&channel, self.listeners.len() as u32);
            self.readers.rose(self.now, of_channel, (channel, tenant, user), progress);
        }
    }

    fn reads_hidden(&mut self, shard: ShardId, (tenant, user): (Tenant, UserId), is_hidden: bool) {
        let Some(registry) = self.listeners[shard.0 as usize].registries.get(&tenant) else { return };
        for (gateway, session) in registry.of(&user) {
            let message = ToGateway::ReadsHidden { session, is_hidden };
            self.queue.push_back(Output::ToGateway { gateway, message });
        }
    }

    fn blocked(&mut self, shard: ShardId, (tenant, user): (Tenant, UserId), blockers: &[UserId]) {
        let Some(registry) = self.listeners[shard.0 as usize].registries.get(&tenant) else { return };
        for (gateway, session) in registry.of(&user) {
            let message = ToGateway::Blockers { session, users: blockers.to_vec() };
            self.queue.push_back(Output::ToGateway { gateway, message });
        }
    }

    fn logged_out(
        &mut self,
        shard: ShardId,
        (tenant, user): (Tenant, UserId),
        revocation: &Revocation,
        devices: &[DeviceId],
    ) {
        self.end_push((tenant, user), devices);
        let Some(registry) = self.listeners[shard.0 as usize].registries.get(&tenant) else { return };
        for (gateway, session) in registry.of(&user) {
            let message = ToGateway::LoggedOut { session, revocation: revocation.clone() };
            self.queue.push_back(Output::ToGateway { gateway, message });
        }
    }

    fn unread(&mut self, shard: ShardId, key: PushKey, seq: Seq, is_open: bool) {
        self.has_unread(shard, key, seq, is_open);
    }

    fn nothing_unread(&mut self, _: ShardId, key: PushKey) {
        self.cancel_push(key);
    }
}
