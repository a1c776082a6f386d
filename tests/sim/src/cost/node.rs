//! A node with its default settings, but with little memory.

use std::collections::BTreeMap;

use throng_base::{Instant, Key, Tick};
use throng_gateway_core::{Gateway, GatewayConfig};
use throng_router_core::limits::COMMIT_DELAY;
use throng_router_core::loops::{LoopId, Loops, SharedTokens};
use throng_router_core::{Applied, Origin, Recovered, Router, RouterConfig, ViewId, recover};
use throng_storage_core::groups::{GroupsConfig, RaftGroups};
use throng_storage_core::log::LogId;
use throng_wire::{Epoch, NodeId};

use super::Shape;
use super::store::Store;
use crate::disk::{LogDisk, View};
use crate::node::{WALL_START_MS, registration};

/// Further nodes join these.
pub(super) const FOUNDERS: usize = 3;

pub(super) struct Node {
    pub(super) loops: Loops,
    pub(super) routers: Vec<Router<Store>>,
    pub(super) gateways: Vec<GatewayLoop>,
    pub(super) store: Store,
    pub(super) views: BTreeMap<ViewId, View>,
    pub(super) log: LogDisk,
    pub(super) commits: SharedTokens,
}

pub(super) struct GatewayLoop {
    pub(super) machine: Gateway,
    pub(super) tick: Tick,
    /// Until then, it reads no client.
    pub(super) reads_at: Instant,
    /// The user of each session.
    pub(super) sessions: BTreeMap<Key, usize>,
}

pub(super) fn id_of(node: usize) -> NodeId {
    NodeId(node as u64 + 1)
}

impl Node {
    pub(super) fn start(number: usize, shape: Shape, version: u8) -> Self {
        let id = id_of(number);
        let now = Instant::ZERO;
        let shards = shape.shards();
        let store = Store::default();
        let mut log = LogDisk::new(LogId(id.0), shards + 1, 4 << 20);
        log.recover().expect("the log is empty");
        let origin = if number < FOUNDERS { Origin::Founder } else { Origin::Newcomer };
        let read = |shard, at: Applied| Ok(log.recovered(shard, at.index, at.term));
        let Recovered { groups, replicas, layout } =
            recover(&store, shards, origin, |shard| log.mark(shard), read).expect("the state is empty");
        let loops = Loops::new(shape.loops, layout);
        assert_eq!(loops.count(), shape.loops, "more router loops need a restart after the split");

        let founders = (0..FOUNDERS).map(id_of);
        let mut config = RouterConfig::new(id, shards, Epoch(1), [0; 16]);
        config.memory.object_bytes = 6 << 20;
        config.loop_count = shape.loops;
        config.me = Some(registration(id, version));
        if origin == Origin::Founder {
            config.founders = founders.clone().map(|id| (id, registration(id, version))).collect();
        }
        let router = |own_loop: LoopId| {
            let seed = id.0 | ((own_loop.0 as u64) << 32);
            let of_groups = GroupsConfig::new(id, founders.clone().collect(), shards + 1);
            let groups =
                RaftGroups::new(of_groups, seed, now, loops.share(own_loop, &groups), Box::new(log.reader()));
            let config = RouterConfig { own_loop, ..config.clone() };
            let router = Router::new(
                config,
                seed,
                now,
                WALL_START_MS,
                groups.expect("valid"),
                store.clone(),
                &replicas,
            );
            let mut router = router.expect("valid");
            shape.gateways().for_each(|gateway| router.handle_gateway_up(now, gateway));
            router
        };
        let gateway = |own: usize| {
            let config = GatewayConfig { home: Some(id), shards, ..GatewayConfig::default() };
            let mut machine = Gateway::new(config, id.0 | ((own as u64) << 32), now);
            machine.handle_wall_clock(now, WALL_START_MS);
            (0..shape.nodes).for_each(|node| machine.handle_router_up(now, id_of(node)));
            GatewayLoop {
                machine,
                tick: Tick::new(COMMIT_DELAY, shape.loops),
                reads_at: now,
                sessions: BTreeMap::new(),
            }
        };
        let routers = loops.ids().map(router).collect();
        let gateways = (0..shape.loops).map(gateway).collect();
        Self {
            loops,
            routers,
            gateways,
            store,
            views: BTreeMap::new(),
            log,
            commits: SharedTokens::default(),
        }
    }
}
