//! The database of accounts. Messages can be in time while no one can log in.

use throng_ops::health::Component;
use throng_ops::overview::{Diagnosis, Level};

use super::verdict;
use crate::overview::cluster::Cluster;

/// Returns the verdict if a node that answers cannot use the database.
pub(super) fn outage(cluster: &Cluster) -> Option<Diagnosis> {
    let answering = || cluster.members.iter().filter(|member| member.silent.is_none());
    let mut outages =
        answering().filter_map(|member| Some((member.id, member.report.database_outage.as_ref()?)));
    let (node, reason) = outages.next()?;
    let affected = 1 + outages.count();
    let nodes = answering().count();
    let sentences = [
        Some(format!("Logins and other requests for accounts fail on {affected} of {nodes} nodes.")),
        Some(format!("Node {node}: {reason}.")),
    ];
    let verdict = verdict(Level::Down, "The database of accounts is not available", sentences);
    Some(Diagnosis { node: (affected == 1).then_some(node), ..verdict })
}

/// Returns the verdict if the cluster has accounts, but a node with the HTTP service lacks the setting for their database.
pub(super) fn unset(cluster: &Cluster) -> Option<Diagnosis> {
    let with = cluster.answering().find(|member| member.report.has_database)?.id;
    let node = cluster
        .answering()
        .find(|member| member.report.health.contains_key(&Component::Http) && !member.report.has_database)?
        .id;
    let advice = format!("Logins through it fail. Give it the accounts.database of node {with}.");
    let verdict =
        verdict(Level::Degraded, &format!("Node {node} has no database of accounts"), [Some(advice)]);
    Some(Diagnosis { node: Some(node), ..verdict })
}
