//! This node's part of a round: its router loops, its links and its search index.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering;
use std::thread;
use std::time::{Duration, Instant};

use throng_router::{LoopHandle, RouterHandle, RouterInput};
use throng_router_core::{Pending, Settling};
use throng_wire::{NodeId, ShardId};

use super::words;
use crate::sources::Sources;
use crate::status::{STATUS_TIMEOUT, cluster_view, router_status};

/// Pause between two checks. A check costs a loop about as much as a request for its status.
const CHECK_EVERY: Duration = Duration::from_millis(25);

/// Waits until this node has nothing pending, or until the deadline. Returns what is pending then.
pub(super) fn await_node(sources: &Sources, router: &RouterHandle, deadline: Instant) -> Vec<String> {
    let mut loops: Vec<Settling> = router.all().iter().map(|_| Settling::default()).collect();
    loop {
        let silent = || vec![format!("a router loop of node {} does not answer", sources.ready.node)];
        let pending = check(sources, router, &mut loops).unwrap_or_else(silent);
        if pending.is_empty() || Instant::now() >= deadline {
            return pending;
        }
        thread::sleep(CHECK_EVERY);
    }
}

/// Returns what is pending, or `None` if a router loop does not answer.
fn check(sources: &Sources, router: &RouterHandle, loops: &mut [Settling]) -> Option<Vec<String>> {
    let node = sources.ready.node;
    let view = cluster_view(router)?;
    let shards = view.map.len() as u32;
    let mut reasons: BTreeMap<Pending, BTreeSet<ShardId>> = BTreeMap::new();
    for (handle, settling) in router.all().iter().zip(&mut *loops) {
        *settling = check_loop(handle, std::mem::take(settling))?;
        for (reason, concerned) in settling.pending() {
            reasons.entry(*reason).or_default().extend(concerned);
        }
    }
    let describe = |(reason, concerned)| words::clause(&words::reason(node, reason), &concerned, shards);
    let mut pending: Vec<String> = reasons.into_iter().map(describe).collect();

    let linked = router_status(router)?.links_up;
    let others = view.nodes.iter().filter(|row| row.state != "gone" && row.node != node).map(|row| row.node);
    let mut unlinked: BTreeSet<u64> = others.filter(|other| !linked.contains(&NodeId(*other))).collect();
    let of_gateways =
        sources.loops.iter().map(|handle| handle.stats().unreached_leader.load(Ordering::Relaxed));
    unlinked.extend(of_gateways.filter(|leader| *leader != 0));
    pending.extend(unlinked.iter().map(|other| format!("node {node} lacks a link to node {other}")));

    if let Some(indexed) = sources.program.indexed() {
        let feeds = loops.iter().flat_map(Settling::feeds);
        let behind = feeds.filter(|&(shard, entry)| indexed.get(shard).is_none_or(|reached| reached < entry));
        let behind: BTreeSet<ShardId> = behind.map(|(shard, _)| *shard).collect();
        if !behind.is_empty() {
            pending.push(words::clause(
                &format!("the search index of node {node} is behind"),
                &behind,
                shards,
            ));
        }
    }
    Some(pending)
}

/// Lends the marks to a loop for one check. If it does not answer, they are lost, and the next check sets later ones.
fn check_loop(handle: &LoopHandle, settling: Settling) -> Option<Settling> {
    let (reply, answer) = crossbeam_channel::bounded(1);
    handle.try_send(RouterInput::Settling(Box::new(settling), reply)).ok()?;
    answer.recv_timeout(STATUS_TIMEOUT).ok()
}
