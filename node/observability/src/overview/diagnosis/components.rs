//! Components that fail while messages may still be in time.

use throng_ops::health::failures;
use throng_ops::overview::{Diagnosis, Level};

use super::verdict;
use crate::overview::cluster::Cluster;

/// Returns the verdict on the first component that fails on a node that answers.
pub(super) fn failing(cluster: &Cluster) -> Option<Diagnosis> {
    let mut all = Vec::new();
    for member in cluster.answering() {
        all.extend(failures(&member.report.health).map(|(component, reason)| (component, member.id, reason)));
    }
    let &(component, node, reason) = all.iter().min()?;
    let affected = all.iter().filter(|(other, ..)| *other == component).count();
    let sentences = [
        Some(format!("Node {node}: {reason}.")),
        (affected > 1).then(|| format!("{affected} nodes are affected.")),
    ];
    let verdict = verdict(Level::Degraded, component.headline(), sentences);
    Some(Diagnosis { node: (affected == 1).then_some(node), ..verdict })
}
