//! Presence and typing (SPEC §17): soft state of the leaders of the users' and the channels' shards. Gateways renew it
//! after a change of leader.

mod last_seen;
mod sessions;
mod status;
mod surveys;
mod typing;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::frame::UserPresence;
use throng_wire::ids::{ChannelId, DeviceId, NodeId, ServerTs, ShardId, Tenant};
use throng_wire::link::{GatewayId, ToGateway};
use throng_wire::peer::RouterMessage;

use crate::context::{Context, Link, Who};
use crate::entry::Seen;
use crate::hash::Keyed;
use last_seen::LastSeen;
use sessions::{Registry, Session};
use surveys::Surveys;
use typing::Typing;

#[derive(Debug)]
pub(crate) enum Output {
    ToGateway {
        gateway: GatewayId,
        message: ToGateway,
    },
    /// For all gateways.
    Changes {
        tenant: Tenant,
        users: Vec<UserPresence>,
    },
    ToSubscribers {
        channel: ChannelId,
        message: ToGateway,
    },
    ToNode {
        node: NodeId,
        message: RouterMessage,
    },
    /// The answer to ONLINE.
    Online {
        link: Link,
        id: u64,
        users: Vec<UserPresence>,
    },
    /// Propose this command if the shard has room. A lost one is not repeated: the next follows within minutes.
    Store {
        shard: ShardId,
        seen: Seen,
    },
    WentOffline(Who),
}

/// The users of one shard. Invariant: empty unless this node serves the shard.
#[derive(Debug, Default)]
struct Users {
    /// One table per tenant, so that entries need no tenant number. Invariant: no table is empty.
    registries: BTreeMap<Tenant, Registry>,
    /// From this time on, users without a session are offline. `None` unless this node serves the shard.
    known_from: Option<Instant>,
    /// When users were last online, until it is stored.
    unsaved: BTreeMap<Who, ServerTs>,
    /// When the time of all users who are online was last stored.
    saved_at: Instant,
}

#[derive(Debug)]
pub(crate) struct Presence {
    /// By shard.
    shards: Vec<Users>,
    /// Number of sessions in all shards.
    sessions: usize,
    keyed: Keyed,
    /// How long a user stays online after a lost connection; `None` if presence is switched off.
    grace: Option<Duration>,
    /// Ends of grace periods, in order. The user may have returned in the meantime. At most `SESSIONS_MAX`.
    graces: VecDeque<(Instant, Who)>,
    /// Users whom others may see differently. At most `PRESENCE_NEWS_MAX`.
    news: BTreeSet<Who>,
    /// The last user whose news were sent. The next batch continues after it, so that no user waits forever.
    last_sent: Who,
    /// When the next batch may be sent.
    send_at: Instant,
    /// Number of changes sent since the start.
    sent: u64,
    seen: LastSeen,
    typing: Typing,
    surveys: Surveys,
    outputs: VecDeque<Output>,
}

impl Presence {
    pub(crate) fn new(shards: u32, grace: Option<Duration>, keyed: Keyed) -> Self {
        Self {
            shards: (0..shards).map(|_| Users::default()).collect(),
            sessions: 0,
            keyed,
            grace,
            graces: VecDeque::new(),
            news: BTreeSet::new(),
            last_sent: Who::default(),
            send_at: Instant::ZERO,
            sent: 0,
            seen: LastSeen::new(keyed),
            typing: Typing::default(),
            surveys: Surveys::default(),
            outputs: VecDeque::new(),
        }
    }

    /// Starts to serve a shard. Users without a session are not offline before gateways had time to register them; returns
    /// when that time ends.
    pub(crate) fn handle_shard_gained(&mut self, now: Instant, shard: ShardId) -> Instant {
        let known_from = now + self.grace.unwrap_or_default();
        let users = &mut self.shards[shard.0 as usize];
        users.known_from = Some(known_from);
        users.saved_at = now;
        known_from
    }

    pub(crate) fn handle_shard_lost(&mut self, shard: ShardId) {
        let users = core::mem::take(&mut self.shards[shard.0 as usize]);
        self.sessions -= users.registries.values().map(Registry::len).sum::<usize>();
        self.typing.forget(|channel| ShardId::of_channel(channel, self.shards.len() as u32) == shard);
    }

    /// `copies` returns the number of gateways that get every change of presence, times the loops that share the limit.
    pub(crate) fn handle_timeout(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        copies: impl FnOnce() -> usize,
    ) {
        self.send_typing(cx.now);
        self.finish_late_surveys(cx);
        self.send_news(cx, copies);
        self.store_last_seen(cx);
    }

    pub(crate) fn poll_timeout(&self) -> Option<Instant> {
        let news = (!self.news.is_empty()).then_some(self.send_at);
        let grace = self.graces.front().map(|&(until, _)| until);
        let store = self.seen.store_at(self.sessions > 0).filter(|_| self.is_on());
        [news, grace, store, self.typing.poll_timeout(), self.surveys.poll_timeout()]
            .into_iter()
            .flatten()
            .min()
    }

    pub(crate) fn poll_output(&mut self) -> Option<Output> {
        self.outputs.pop_front()
    }

    /// The sessions of a user of this shard.
    pub(crate) fn sessions_of(&self, shard: ShardId, who: &Who) -> impl Iterator<Item = Session> {
        self.devices_of(shard, who).map(|(session, _)| session)
    }

    /// The same with their devices.
    pub(crate) fn devices_of(
        &self,
        shard: ShardId,
        (tenant, user): &Who,
    ) -> impl Iterator<Item = (Session, DeviceId)> {
        let registry = self.shards[shard.0 as usize].registries.get(tenant);
        registry.into_iter().flat_map(|registry| registry.with_devices(user)).copied()
    }

    /// Number of sessions registered here, and bytes their tables take.
    pub(crate) fn session_stats(&self) -> (usize, usize) {
        let registries = self.shards.iter().flat_map(|shard| shard.registries.values());
        (self.sessions, registries.map(Registry::table_bytes).sum())
    }

    /// Number of changes of presence sent to gateways since the start.
    pub(crate) fn changes_sent(&self) -> u64 {
        self.sent
    }

    pub(crate) fn is_on(&self) -> bool {
        self.grace.is_some()
    }

    fn send(&mut self, node: NodeId, message: RouterMessage) {
        self.outputs.push_back(Output::ToNode { node, message });
    }
}
