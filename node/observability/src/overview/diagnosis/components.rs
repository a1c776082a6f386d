//! Components that fail while messages may still be in time.

use throng_ops::health::{Component, failures};
use throng_ops::overview::{Diagnosis, Level};

use super::{missing, verdict};
use crate::overview::cluster::Cluster;

/// Returns the verdict on a component that depends on no other part of the cluster. Its failure may last for days, so it
/// does not hide a missing node.
pub(super) fn independent(cluster: &Cluster) -> Option<Diagnosis> {
    first_failure(cluster, Component::Files).filter(|_| missing(cluster).is_none())
}

/// The other components also fail when a node or a disk does, so those are named first.
pub(super) fn any(cluster: &Cluster) -> Option<Diagnosis> {
    first_failure(cluster, Component::Other)
}

/// Returns the verdict on the first component up to `last` that fails on a node that answers.
fn first_failure(cluster: &Cluster, last: Component) -> Option<Diagnosis> {
    let mut all = Vec::new();
    for member in cluster.answering() {
        all.extend(failures(&member.report.health).map(|(component, reason)| (component, member.id, reason)));
    }
    let &(component, node, reason) = all.iter().min().filter(|(first, ..)| *first <= last)?;
    let affected = all.iter().filter(|(other, ..)| *other == component).count();
    let sentences = [
        Some(format!("Node {node}: {reason}.")),
        (affected > 1).then(|| format!("{affected} nodes are affected.")),
    ];
    let verdict = verdict(Level::Degraded, component.headline(), sentences);
    Some(Diagnosis { node: (affected == 1).then_some(node), ..verdict })
}
