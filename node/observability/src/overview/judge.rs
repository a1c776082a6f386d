//! Applies the rules of the headline while no page is open, and spreads the records of incidents.
//!
//! Judging asks all nodes, so only one member does it: the one with the lowest id that answers. The others copy its
//! records. That needs no election, so it also works while shards have no leader, and on each side of a partition.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use tokio::task::{JoinSet, spawn_blocking};
use tokio::time::sleep;

use super::limits::{FIRST_COPY_AFTER, JUDGE_EVERY, RANGES};
use super::peers::{self, Target};
use super::{Service, diagnosis};

impl Service {
    /// Runs until the process ends.
    pub(super) async fn judge(self: Arc<Self>) {
        sleep(FIRST_COPY_AFTER).await;
        self.copy_from_all().await;
        loop {
            sleep(JUDGE_EVERY).await;
            let is_recorder = !self.copy_from_recorder().await && self.sources.router.is_some();
            if is_recorder {
                self.copy_from_all().await; // each node records what its own page shows
            }
            // The leader of the first shard makes a metric of the headline, so that each of its rules has an alert. A
            // shard without a leader has another alert.
            let leader =
                self.known.borrow().router.as_ref().and_then(|router| Some(router.shards.first()?.leader));
            let is_leader = leader == Some(self.sources.ready.node);
            let is_degraded = (is_recorder || is_leader)
                && Arc::clone(&self).examine(RANGES[0], diagnosis::is_degraded).await == Some(true);
            self.sources.is_cluster_degraded.store(is_leader && is_degraded, Ordering::Relaxed);
        }
    }

    /// Copies the records of all nodes that answer.
    pub(super) async fn copy_from_all(self: &Arc<Self>) {
        let mut copies = JoinSet::new();
        for (id, target) in self.keepers() {
            let service = Arc::clone(self);
            copies.spawn_blocking(move || service.copy(id, &target));
        }
        copies.join_all().await;
    }

    /// Returns whether another node records the incidents.
    async fn copy_from_recorder(self: &Arc<Self>) -> bool {
        let own = if self.sources.router.is_some() { self.sources.ready.node } else { u64::MAX };
        let service = Arc::clone(self);
        let copy = move || service.keepers().range(..own).any(|(id, target)| service.copy(*id, target));
        spawn_blocking(copy).await.unwrap_or(false)
    }

    /// Returns the other members. A process without a router sees only a part of the cluster, so they do not copy its
    /// records. It finds them among the gateways.
    fn keepers(&self) -> BTreeMap<u64, Target> {
        let gateways =
            if self.sources.router.is_some() { Vec::new() } else { self.sources.separate_gateways(&[]) };
        let mut targets = peers::targets(&self.known.borrow().nodes, &gateways);
        targets.remove(&self.sources.ready.node);
        targets
    }

    /// Returns whether the node has answered.
    fn copy(&self, id: u64, target: &Target) -> bool {
        peers::incidents(&self.sources.cluster, id, target).map(|theirs| self.incidents.add(theirs)).is_some()
    }
}
