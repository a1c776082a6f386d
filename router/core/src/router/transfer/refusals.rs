//! Pauses the offers to a node that keeps refusing snapshots. Raft asks again at each heartbeat, so these offers would take
//! every turn from the snapshots for other nodes.

use std::collections::BTreeMap;

use throng_base::Instant;
use throng_wire::ids::NodeId;

use crate::limits::{SNAPSHOT_REFUSALS_MAX, SNAPSHOT_REFUSALS_PAUSE};

/// By receiver: its refusals since the last pause, and the end of that pause.
#[derive(Debug, Default)]
pub(super) struct Refusals(BTreeMap<NodeId, (u32, Instant)>);

impl Refusals {
    pub(super) fn note_refusal(&mut self, now: Instant, node: NodeId) {
        let (count, until) = self.0.entry(node).or_insert((0, now));
        *count += 1;
        if *count == SNAPSHOT_REFUSALS_MAX {
            *count = 0;
            *until = now + SNAPSHOT_REFUSALS_PAUSE;
        }
    }

    pub(super) fn note_success(&mut self, node: NodeId) {
        self.0.remove(&node);
    }

    pub(super) fn is_paused(&self, now: Instant, node: NodeId) -> bool {
        self.0.get(&node).is_some_and(|(_, until)| now < *until)
    }
}
