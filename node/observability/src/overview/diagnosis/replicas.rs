//! Replicas that cannot vote. Messages can be in time while one more failure would stop them.

use throng_ops::overview::{Diagnosis, Level};
use throng_ops::quorum::{Fault, Missing};

use super::verdict;
use crate::overview::cluster::Cluster;

/// How many faults the reason names.
const NAMED_MAX: usize = 3;

/// Returns the verdict if a node has lost data. Such a node knows no leader at first, which is not the network's fault.
pub(super) fn lost(cluster: &Cluster) -> Option<Diagnosis> {
    missing(cluster).filter(|_| cluster.census.missing().iter().any(|missing| missing.fault.is_loss()))
}

/// Returns the verdict if replicas cannot vote. Other rules name a node that does not answer, or whose router loop hangs.
pub(super) fn missing(cluster: &Cluster) -> Option<Diagnosis> {
    let mut faults = cluster.census.missing();
    faults.retain(|missing| missing.fault != Fault::Silent);
    let node = faults.first()?.node;
    let sentence = |missing: &Missing| {
        let mut text = format!("{missing}.");
        text[..1].make_ascii_uppercase();
        Some(text)
    };
    let sentences = faults.iter().take(NAMED_MAX).map(sentence);
    let verdict = verdict(Level::Degraded, &format!("Replicas on node {node} cannot vote"), sentences);
    Some(Diagnosis { node: Some(node), ..verdict })
}
