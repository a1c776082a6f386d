//! Asks the router loop for its shards and the members of the cluster, and remembers the answers for times in which the
//! loop hangs.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use throng_ops::members::NodeView;
use throng_router::{RouterHandle, ShardStatus};
use throng_router_core::Pressure;
use throng_runtime::unix_millis;
use tokio::sync::watch;

use super::limits::{BEAT_MS, LOST_LEADS_MAX};
use super::report::{LostLead, RouterReport, ShardReport};
use crate::sources::Sources;
use crate::status::router_status;

/// Pause between two questions while a shard has no leader or a member has no address.
const UNSETTLED_EVERY: Duration = Duration::from_millis(500);

/// The latest answers of the router loop.
#[derive(Clone, Debug, Default)]
pub(super) struct Known {
    pub(super) router: Option<RouterReport>,
    /// Includes nodes that have left recently.
    pub(super) nodes: Vec<NodeView>,
    /// When the cluster was founded, Unix milliseconds.
    pub(super) founded_ms: Option<u64>,
    /// The router checks more often than the history, which may miss the moment at which the disk became full.
    pub(super) is_disk_full: bool,
    /// The entry of the metadata group at which `nodes` was read.
    applied: Option<u64>,
    /// Number of shards that this node leads.
    led: usize,
}

/// Starts asking, if this process has a router.
pub(super) fn start(sources: Arc<Sources>) -> watch::Receiver<Known> {
    let (sender, receiver) = watch::channel(Known::default());
    let Some(router) = sources.router.clone() else { return receiver };
    tokio::spawn(async move {
        loop {
            let sources = Arc::clone(&sources);
            let router = router.clone();
            let mut known = sender.borrow().clone();
            let asked = tokio::task::spawn_blocking(move || {
                known.update(&sources, &router);
                known
            });
            let Ok(known) = asked.await else { return };
            let pause = if known.is_settled() { Duration::from_millis(BEAT_MS) } else { UNSETTLED_EVERY };
            sender.send_replace(known);
            tokio::time::sleep(pause).await;
        }
    });
    receiver
}

impl Known {
    fn update(&mut self, sources: &Sources, router: &RouterHandle) {
        let Some(status) = router_status(router) else {
            self.router.get_or_insert_default().is_hanging = true;
            return;
        };
        self.is_disk_full = status.pressures.contains(&Pressure::Disk);
        let own = self.router.get_or_insert_default();
        own.is_hanging = false;
        own.is_busy = !status.pressures.is_empty();
        own.replace_shards(status.shards.iter().map(shard).collect(), sources.ready.node);
        let led = status.shards.iter().filter(|shard| shard.serving).count();
        let before = std::mem::replace(&mut self.led, led);
        let node = sources.ready.node;
        let shards = status.shards.len();
        if led != before {
            sources.events.note(format!("node {node} leads {led} of {shards} shards instead of {before}"));
        }
        let applied = status.metadata.map(|group| group.applied);
        if applied != self.applied
            && let Some(view) = crate::status::cluster_view(router)
        {
            self.changes(&view.nodes).for_each(|text| sources.events.note(text));
            self.nodes = view.nodes;
            self.founded_ms = view.founded_ms;
            self.applied = applied;
        }
    }

    /// Describes the nodes whose state is new. The first list is not a change.
    fn changes<'a>(&'a self, nodes: &'a [NodeView]) -> impl Iterator<Item = String> + 'a {
        let is_known =
            |new: &NodeView| self.nodes.iter().any(|old| old.node == new.node && old.state == new.state);
        let changed = nodes.iter().filter(move |new| !self.nodes.is_empty() && !is_known(new));
        changed.map(|new| format!("node {} is {}", new.node, new.state))
    }

    fn is_settled(&self) -> bool {
        let mut shards = self.router.iter().flat_map(|router| &router.shards);
        shards.all(|shard| shard.leader != 0 || shard.voters.is_empty())
            && !self.nodes.is_empty()
            && self.nodes.iter().all(|node| node.ops.is_some() || node.state == "gone")
    }
}

impl RouterReport {
    /// Takes the new state of the shards, and notes which other nodes have lost some.
    fn replace_shards(&mut self, shards: Vec<ShardReport>, own: u64) {
        let changed = self.shards.iter().zip(&shards).filter(|(old, new)| old.leader != new.leader);
        let losers: BTreeSet<_> =
            changed.map(|(old, _)| old.leader).filter(|node| ![0, own].contains(node)).collect();
        self.lost_leads.splice(..0, losers.into_iter().map(|node| LostLead { node, unix_ms: unix_millis() }));
        self.lost_leads.truncate(LOST_LEADS_MAX);
        self.shards = shards;
    }
}

fn shard(status: &ShardStatus) -> ShardReport {
    ShardReport {
        leader: status.leader.map_or(0, |node| node.0),
        term: status.term,
        lag: status.lag,
        is_available: status.is_available,
        voters: status.voters.iter().map(|node| node.0).collect(),
    }
}
