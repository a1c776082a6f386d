//! Takes the disk of a node away, and checks that all replicas count again in the end.

use core::time::Duration;

use throng_router_core::Origin;
use throng_router_core::meta::Meta;
use throng_wire::ShardId;

use super::{Event, World};

impl World {
    /// In runs that lose disks, lets some losses meet a split or a change of members that has just been asked for.
    pub(crate) fn maybe_empty_soon(&mut self, chance: u32) {
        if !self.scenario.plan.empty_every.is_zero() && self.rng.chance(chance) {
            let delay = Duration::from_millis(self.rng.between(1, 600));
            self.after(delay, Event::Empty { is_regular: false });
        }
    }

    /// Restarts the victim with an empty disk, also if it has refused its damaged one.
    pub(crate) fn empty_disk(&mut self, is_regular: bool) {
        if is_regular {
            self.next_trouble(self.scenario.plan.empty_every, Event::Empty { is_regular });
        }
        let Some(node) = self.victim.filter(|node| self.may_lose_data(*node)) else { return };
        if self.nodes[node].process.is_some() {
            self.crash(node);
        }
        // A founder that reaches no member at its start takes the cluster for a new one.
        let registry = self.newest_registry();
        let is_unaware = node < self.scenario.nodes && (registry.is_none() || self.rng.chance(400_000));
        self.nodes[node].replace_disk(self.scenario.shards, &mut self.rng);
        self.nodes[node].origin = if is_unaware { Origin::Founder } else { Origin::Returned };
        self.nodes[node].is_refused = false;
        self.down.insert(node);
        self.faults.new_disks += 1;
        self.faults.returns += u64::from(!is_unaware);
        self.faults.late_disks += u64::from(registry.is_some_and(|meta| meta.epoch() > 1));
        let pause = Duration::from_millis(self.rng.between(1, 2_000));
        self.after(pause, Event::Start { node });
    }

    /// The metadata of the running node that has applied the most.
    pub(crate) fn newest_registry(&mut self) -> Option<Meta> {
        let group = ShardId(self.scenario.shards);
        let running = self.nodes.iter_mut().filter_map(|node| node.process.as_mut());
        let machines = running.map(|process| &*process.routers.all[0].machines());
        let newest = machines.max_by_key(|machines| machines.applied(group).index)?;
        newest.meta().filter(|meta| meta.epoch() > 0).cloned()
    }

    /// Finds replicas that do not count, or that the metadata assigns and their node lacks.
    pub(crate) fn unhealed(&mut self) -> Vec<String> {
        let Some(meta) = self.newest_registry() else { return vec!["the cluster was never founded".into()] };
        let may_wait = self.lacks_member();
        let metadata = ShardId(self.scenario.shards);
        let mut unhealed = Vec::new();
        for (number, node) in self.nodes.iter().enumerate() {
            let Some(process) = node.process.as_ref().filter(|_| meta.node(node.id).is_some()) else {
                continue;
            };
            for shard in (0..=metadata.0).map(ShardId) {
                let router = process.routers.of(shard);
                let group = router.group_of(shard);
                let is_due = !may_wait && (shard == metadata || meta.replicas(shard).contains(&node.id));
                if let Some(hindrance) =
                    router.groups().hindrance(group).filter(|_| is_due || router.groups().is_suspect(group))
                {
                    unhealed.push(format!(
                        "the replica of shard {shard} on node {number} does not count: {hindrance:?}"
                    ));
                } else if is_due && !router.groups().is_member(group) {
                    unhealed.push(format!("node {number} lacks its replica of shard {shard}"));
                }
            }
        }
        unhealed
    }

    /// Whether a member never starts again. Splits and moves wait for it.
    pub(crate) fn lacks_member(&self) -> bool {
        self.victim.is_some_and(|victim| self.nodes[victim].is_refused)
    }
}
