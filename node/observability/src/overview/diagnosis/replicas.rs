//! Replicas that cannot vote. Messages can be in time while one more failure would stop them.

use throng_ops::overview::{Diagnosis, Level};
use throng_ops::quorum::{Fault, Missing};

use super::verdict;
use crate::overview::cluster::Cluster;

/// How many faults the reason names.
const NAMED_MAX: usize = 3;

/// Returns the verdict if a node has lost data. Such a node knows no leader at first, which is not the network's fault.
pub(super) fn lost(cluster: &Cluster) -> Option<Diagnosis> {
    losses(cluster).and_then(|_| missing(cluster))
}

/// Names the nodes that have lost data, if any.
pub(super) fn losses(cluster: &Cluster) -> Option<String> {
    let mut faults = cluster.census.missing();
    faults.retain(|missing| missing.fault.is_loss());
    describe(&faults)
}

/// Returns the verdict if replicas cannot vote. Other rules name a node that does not answer, or whose router loop hangs.
pub(super) fn missing(cluster: &Cluster) -> Option<Diagnosis> {
    let mut faults = cluster.census.missing();
    faults.retain(|missing| missing.fault != Fault::Silent);
    let node = faults.first()?.node;
    let verdict =
        verdict(Level::Degraded, &format!("Replicas on node {node} cannot vote"), [describe(&faults)]);
    Some(Diagnosis { node: Some(node), ..verdict })
}

fn describe(faults: &[Missing]) -> Option<String> {
    let sentence = |missing: &Missing| {
        let mut text = format!("{missing}.");
        text[..1].make_ascii_uppercase();
        text
    };
    let sentences: Vec<String> = faults.iter().take(NAMED_MAX).map(sentence).collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}
