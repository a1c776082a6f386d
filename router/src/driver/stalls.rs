//! Logs why replicas do not catch up. Raft retries by itself, and this says what it waits for.

use std::collections::{BTreeMap, BTreeSet};

use throng_base::Instant;
use throng_router_core::TransferPeer;
use throng_router_core::loops::LoopId;
use throng_storage_core::groups::Hindrance;
use throng_wire::{NodeId, ShardId};

use super::Driver;
use crate::limits::STALL_LOG_EVERY;

const NO_LEADER: &str = "replicas cannot catch up, because no leader reaches them. That takes a majority of each shard's \
     replicas that is running and has its data, or all founding nodes in a new cluster. Start the missing nodes; if their \
     disks are lost too, restore a backup or run `throng clear-suspects` for this node";

#[derive(Default)]
pub(super) struct Stalls {
    next_check: Instant,
    /// The groups whose replicas did not count at the last check.
    hindered: BTreeSet<ShardId>,
    /// The number of failed snapshots since then, by the other node and the reason. There are about a dozen reasons.
    failures: BTreeMap<(TransferPeer, &'static str), u64>,
}

impl Stalls {
    pub(super) fn note_failure(&mut self, node: TransferPeer, reason: &'static str) {
        *self.failures.entry((node, reason)).or_default() += 1;
    }
}

impl Driver {
    pub(super) fn log_stalls(&mut self, now: Instant) {
        if now < self.stalls.next_check {
            return;
        }
        self.stalls.next_check = now + STALL_LOG_EVERY;
        for ((node, reason), times) in core::mem::take(&mut self.stalls.failures) {
            match node {
                TransferPeer::Sender(from) => {
                    tracing::info!(%from, times, reason, "receiving a snapshot has failed, and is retried");
                }
                TransferPeer::Receiver(to) => {
                    tracing::info!(%to, times, reason, "sending a snapshot has failed, and is retried");
                }
            }
        }
        for (hindrance, groups) in self.lasting_hindrances() {
            match hindrance {
                Hindrance::NoLeader => {
                    let links: Vec<u64> = self.peers.up().iter().map(|node| node.0).collect();
                    tracing::warn!(?groups, ?links, "{NO_LEADER}");
                }
                Hindrance::Uncleared(leader) => {
                    tracing::warn!(?groups, %leader, "replicas stay suspect, because their leader cannot commit without them");
                }
                Hindrance::NoSnapshot(leader) => {
                    tracing::info!(?groups, %leader, "replicas wait for their snapshot")
                }
            }
        }
    }

    /// Returns the groups whose replicas count neither now nor at the last check, by the present reason.
    fn lasting_hindrances(&mut self) -> BTreeMap<Hindrance, Vec<u32>> {
        let before = core::mem::take(&mut self.stalls.hindered);
        let metadata = (self.siblings.own == LoopId::FIRST).then_some(self.shards);
        let mut lasting = BTreeMap::<_, Vec<_>>::new();
        for group in self.siblings.loops.shards_of(self.siblings.own).chain(metadata).map(ShardId) {
            let lacks_registry = Some(group.0) == metadata && self.router.last_node() == NodeId(0);
            let hindrance =
                self.router.groups().hindrance(group).or(lacks_registry.then_some(Hindrance::NoLeader));
            let Some(hindrance) = hindrance.filter(|_| self.router.group_of(group) == group) else {
                continue;
            };
            self.stalls.hindered.insert(group);
            if before.contains(&group) {
                lasting.entry(hindrance).or_default().push(group.0);
            }
        }
        lasting
    }
}
