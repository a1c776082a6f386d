//! The status of a loop.

use throng_router_core::entry::VERSION;
use throng_router_core::loops::LoopId;
use throng_storage_core::entry::PeerId;
use throng_wire::ShardId;

use super::Driver;
use crate::page_meter::PageMeter;
use crate::status::{RouterStatus, ShardStatus};

impl Driver {
    pub(super) fn status(&mut self) -> RouterStatus {
        let shards = self
            .siblings
            .loops
            .shards_of(self.siblings.own)
            .map(ShardId)
            .map(|shard| self.shard_status(shard))
            .collect();
        let has_metadata = self.siblings.own == LoopId::FIRST && self.router.machines().meta().is_some();
        let metadata = has_metadata.then(|| self.shard_status(ShardId(self.shards)));
        let stats = self.router.stats();
        RouterStatus {
            shards,
            metadata,
            is_version_open: self.router.machines().meta().is_none_or(|meta| meta.is_open(VERSION)),
            links_up: self.peers.up(),
            gateways: self.gateways.len(),
            peers_refused: self.inbound.refused(),
            unknown_messages: self.inbound.unknown(),
            sessions: stats.sessions,
            registry_bytes: stats.registry_bytes,
            retentions: stats.retentions,
            budget_refusals: stats.budget_refusals,
            presence_changes: stats.presence_changes,
            events: stats.events,
            inbox_rows: stats.inbox_rows,
            memory: stats.memory,
            notifications: stats.notifications,
            notifications_dropped: stats.notifications_dropped,
            pressures: self.router.pressures().collect(),
            is_stalled: self.router.groups().is_stalled(),
            store: self.router.groups().stats(),
            page_blocks: self.pages.as_ref().map(PageMeter::blocks),
        }
    }

    fn shard_status(&mut self, shard: ShardId) -> ShardStatus {
        let applied = self.router.machines().applied(shard).index;
        let store = self.router.groups();
        let group = self.router.group_of(shard);
        let conf = store.conf(group);
        let nodes = |peers: &mut dyn Iterator<Item = u64>| peers.map(|peer| PeerId(peer).node()).collect();
        let own = store.peer(group);
        let is_leader = store.leader(group) == Some(own.node());
        let lags = |peer: &u64| is_leader && *peer != own.0 && !store.keeps_up(group, PeerId(*peer));
        ShardStatus {
            shard,
            group,
            leader: store.leader(group),
            is_available: self.router.is_available(shard),
            term: store.term(group),
            serving: store.is_serving(group),
            applied,
            lag: store.lag(group),
            members: nodes(&mut conf.members()),
            voters: nodes(&mut conf.voters.iter().copied()),
            outgoing_voters: nodes(&mut conf.voters_outgoing.iter().copied()),
            lagging: nodes(&mut conf.all_voters().filter(lags)),
            is_suspect: store.is_suspect(group),
        }
    }
}
