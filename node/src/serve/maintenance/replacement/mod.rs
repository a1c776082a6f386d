//! Replaces the replicas of a node that stays dead (docs/operate/operations.md, "A lost node").
//!
//! Every node notes since when it has lacked a link to each member. Only the leader of the metadata group acts, with the
//! commands that an operator would send. The dead node becomes `leaving` but never `gone`, so every step can be undone.

mod plan;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::ensure;
use throng_observability::Sources;
use throng_observability::status::{cluster_view, router_status};
use throng_ops::client;
use throng_ops::health::Component;
use throng_ops::members::{ClusterView, NodeView};
use throng_ops::status::Status;
use throng_router::RouterHandle;
use throng_wire::NodeId;

use self::plan::{Obstacle, Survivor, plan};
use super::members::carry_out;
use crate::error::Failure;

const CHECK_EVERY: Duration = Duration::from_secs(10);

/// The watch of one node over the others.
pub(crate) struct Replacement {
    pub(crate) node: NodeId,
    /// The time without a link after which a node counts as dead.
    pub(crate) after: Duration,
    pub(crate) router: RouterHandle,
    pub(crate) sources: Arc<Sources>,
}

impl Replacement {
    /// Starts a thread, which ends with the process.
    pub(crate) fn start(self) -> Result<(), Failure> {
        let thread = std::thread::Builder::new().name("replacement".into()).spawn(move || self.run());
        thread
            .map(drop)
            .map_err(|error| Failure::runtime("cannot start the thread that replaces dead nodes", error))
    }

    fn run(&self) {
        let mut lost_at = BTreeMap::new();
        let mut reported = None;
        loop {
            std::thread::sleep(CHECK_EVERY.min(self.after));
            let outcome = self.check(&mut lost_at);
            if let Some(sentence) = outcome.as_ref().filter(|_| outcome != reported) {
                tracing::warn!("{sentence}");
                self.sources.events.note(sentence.clone());
            }
            reported = outcome;
        }
    }

    /// Returns a sentence for the operator if a node should be replaced.
    fn check(&self, lost_at: &mut BTreeMap<u64, Instant>) -> Option<String> {
        let own = router_status(&self.router)?;
        let view = cluster_view(&self.router)?;
        self.check_own(&view, own.shards.iter().any(|shard| !shard.members.is_empty()));
        let members = view.nodes.iter().filter(|it| it.state != "gone");
        let lost = members.filter(|it| it.node != self.node.0 && !own.links_up.contains(&NodeId(it.node)));
        let were_lost = std::mem::take(lost_at);
        *lost_at =
            lost.map(|it| (it.node, were_lost.get(&it.node).copied().unwrap_or_else(Instant::now))).collect();
        let leader = own.metadata.and_then(|group| group.leader);
        if own.links_up.is_empty() {
            lost_at.clear(); // this node may be the one that is cut off
        }
        leader.filter(|leader| *leader == self.node)?;
        let dead: Vec<_> =
            lost_at.iter().filter(|(_, at)| at.elapsed() >= self.after).map(|(node, _)| *node).collect();
        let mut first_obstacle = None;
        for &node in dead.iter().filter(|node| view.shards_of(**node) > 0) {
            match self.replace(&view, node, &dead) {
                Ok(()) => return Some(format!("node {node} is dead, so other nodes take over its replicas")),
                Err(why) => first_obstacle
                    .get_or_insert(format!("the replicas of node {node} are not replaced: {why}")),
            };
        }
        first_obstacle
    }

    /// A node that returns after its replacement stays empty, and with it perhaps a whole zone.
    fn check_own(&self, view: &ClusterView, has_replicas: bool) {
        let NodeId(node) = self.node;
        let is_leaving = view.nodes.iter().any(|it| it.node == node && it.state == "leaving");
        let advice = || {
            format!("others have taken over its replicas; `throng cluster stay {node}` gives it shards again")
        };
        self.sources.note_health(Component::Membership, (is_leaving && !has_replicas).then(advice));
    }

    fn replace(&self, view: &ClusterView, node: u64, dead: &[u64]) -> anyhow::Result<()> {
        let mut survivors = BTreeMap::new();
        for member in view.nodes.iter().filter(|it| it.state != "gone" && !dead.contains(&it.node)) {
            survivors.insert(member.node, self.ask(member).ok_or(Obstacle::Silent(member.node))?);
        }
        let changes = plan(view, node, survivors)?;
        ensure!(
            cluster_view(&self.router).is_some_and(|now| now.epoch == view.epoch),
            "the shard map has just changed"
        );
        changes.iter().try_for_each(|change| carry_out(change, &self.router).map(drop))
    }

    fn ask(&self, member: &NodeView) -> Option<Survivor> {
        let Status { ready, cluster, router, resources, is_draining, .. } =
            client::status(member.ops_address()?).ok()?;
        let router = router.filter(|_| ready.node == member.node && cluster == self.sources.cluster)?;
        let shards = (0..).zip(router.shard_leader_term_applied.iter().zip(&router.shard_voters));
        let led = shards.filter(|(_, ((leader, ..), _))| *leader == member.node);
        Some(Survivor {
            is_draining,
            leads: led.map(|(shard, (_, voters))| (shard, voters.iter().copied().collect())).collect(),
            group_bytes: resources.state_bytes? / router.raft_groups.max(1) as u64,
            // Groups differ in size, and RocksDB needs room to merge what arrives.
            room_bytes: if router.busy.is_empty() { resources.disk_free_bytes? / 2 } else { 0 },
            links: router.links_up,
        })
    }
}
