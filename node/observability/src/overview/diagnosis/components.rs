//! Components that fail while messages may still be in time.

use throng_ops::health::{Component, failures};
use throng_ops::overview::{Diagnosis, Level};

use super::{missing, verdict};
use crate::overview::cluster::Cluster;

/// Processes refuse tokens that are 30 s ahead of their clock. Their reports may be a few seconds apart.
const SKEW_MAX_MS: u64 = 20_000;

/// Returns the verdict on a component that depends on no other part of the cluster. Its failure may last for days, so it
/// does not hide a missing node.
pub(super) fn independent(cluster: &Cluster) -> Option<Diagnosis> {
    first_failure(cluster, Component::Files).filter(|_| missing(cluster).is_none())
}

/// Returns the verdict if clocks differ by too little for the nodes to correct it, but by too much for tokens.
pub(super) fn different_clocks(cluster: &Cluster) -> Option<Diagnosis> {
    let mut times =
        Vec::from_iter(cluster.answering().filter_map(|member| Some((member.report.unix_ms?, member.id))));
    times.sort_unstable();
    let ((early_ms, behind), (late_ms, ahead)) = times.first().zip(times.last())?;
    let skew_s = Some(late_ms - early_ms).filter(|ms| *ms > SKEW_MAX_MS)? / 1_000;
    let reason = format!(
        "Node {ahead} is {skew_s} s ahead of node {behind}. From 30 s on, its new tokens are refused there. Check the time daemons of both."
    );
    Some(verdict(Level::Degraded, "The clocks differ", [Some(reason)]))
}

/// Returns the verdict if processes with the HTTP service cannot serve each other's files.
pub(super) fn different_stores(cluster: &Cluster) -> Option<Diagnosis> {
    let first = cluster.answering().find(|member| member.report.store.is_some())?;
    let other = cluster.answering().find(|member| {
        let has = |component| member.report.health.contains_key(&component);
        let store = &member.report.store;
        (has(Component::Http) && !has(Component::Files)) || (store.is_some() && *store != first.report.store)
    })?;
    let headline = format!("Nodes {} and {} do not share a store of files", first.id, other.id);
    let advice = "A file that is sent through one is missing on the other. Give all the same bucket or shared folder in \
                  media.store, and copy their files there.";
    Some(verdict(Level::Degraded, &headline, [Some(advice.to_owned())]))
}

/// Returns the verdict if browsers subscribe with one key, and get notifications that are signed with another.
pub(super) fn different_push_keys(cluster: &Cluster) -> Option<Diagnosis> {
    let mut users = cluster.answering().filter(|member| member.report.push_key.is_some());
    let first = users.next()?;
    let other = users.find(|member| member.report.push_key != first.report.push_key)?;
    let headline = format!("Nodes {} and {} do not share a key for push", first.id, other.id);
    let advice = "Browsers miss notifications. Copy keys/push.pk8 from the oldest node to all, and restart those that have changed.";
    Some(verdict(Level::Degraded, &headline, [Some(advice.to_owned())]))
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
