//! Splits the Raft groups in random steps, until each shard has its own.

use core::time::Duration;

use throng_router_core::Layout;
use throng_router_core::meta::MetaCommand;
use throng_wire::ShardId;

use super::{Event, World};

impl World {
    pub(crate) fn schedule_split(&mut self) {
        if Layout::founding(self.scenario.shards).count() < self.scenario.shards {
            let most = if self.calm { Duration::from_secs(1) } else { self.scenario.plan.duration / 2 };
            let delay = Duration::from_nanos(self.rng.below(most.as_nanos() as u64));
            self.after(delay, Event::Split);
        }
    }

    /// Asks a random node for a split. In runs with crashes, some nodes die at about the time when they apply it.
    pub(crate) fn split(&mut self) {
        self.schedule_split();
        let Some(node) = self.some_running_node().filter(|_| !self.unsplit().is_empty()) else { return };
        let groups = self.scenario.shards >> if self.calm { 0 } else { self.rng.below(4) };
        let ticket = self.rng.next_u64() >> 1;
        self.faults.group_splits += 1;
        self.maybe_empty_soon(500_000);
        self.report(node, self.nodes[node].life, |routers, now| {
            routers.all[0].handle_meta(now, ticket, &MetaCommand::Split { groups });
        });
        for node in 0..self.nodes.len() {
            if !self.scenario.plan.crash_every.is_zero() && self.rng.chance(300_000) {
                let within = Duration::from_millis(20) + 6 * self.scenario.plan.sync_max;
                let delay = Duration::from_millis(20)
                    + Duration::from_nanos(self.rng.below(within.as_nanos() as u64));
                self.after(delay, Event::Die { node, life: self.nodes[node].life });
            }
        }
    }

    /// Finds shards that have no leader, or still share a group. Splits wait for a node that never starts again.
    pub(crate) fn unsplit(&self) -> Vec<String> {
        let may_wait = self.lacks_member();
        let is_done = |shard: &ShardId| {
            let leader = self.server_of(*shard).and_then(|node| self.nodes[node].process.as_ref());
            leader.is_some_and(|process| may_wait || process.routers.of(*shard).group_of(*shard) == *shard)
        };
        let shards = (0..self.scenario.shards).map(ShardId).filter(|shard| !is_done(shard));
        shards.map(|shard| format!("shard {shard} has no leader, or has not split off")).collect()
    }
}
