//! Gateways as a whole. Messages can be in time while no further client can connect.

use throng_ops::overview::{Diagnosis, Level};
use throng_ops::status::GatewayView;

use super::{missing, verdict};
use crate::overview::cluster::Cluster;
use crate::overview::peers::Member;

/// Returns the verdict if only separate gateways answer, and none of them reaches the leaders.
pub(super) fn stranded(cluster: &Cluster) -> Option<Diagnosis> {
    let is_stranded = |Member { report, .. }: &Member| {
        report.router.is_none()
            && (report.is_cut_off || report.unreached_leader.is_some() || report.reaches_no_leader)
    };
    // A gateway that has started during an outage knows no node that it could miss.
    let is_leaderless = cluster.answering().all(|member| member.report.reaches_no_leader);
    let clause = missing(cluster)
        .or_else(|| is_leaderless.then(|| "No leader of any shard can be reached".to_owned()))
        .filter(|_| cluster.answering().all(is_stranded))?;
    Some(verdict(Level::Down, "No gateway reaches all shards", [Some(clause + ".")]))
}

/// Returns the verdict if no gateway that clients can find accepts a session.
pub(super) fn closed(cluster: &Cluster) -> Option<Diagnosis> {
    GatewayView::free_share(&cluster.gateways).filter(|share| *share == 0.0)?;
    let found = GatewayView::for_clients(&cluster.gateways);
    let full = found.clone().filter(|gateway| gateway.state == "full").count();
    let all = found.count();
    let sentences = [
        Some(format!("{full} of {all} gateways that clients can find are full.")),
        (full < all).then(|| "The others drain, are not ready, or are lost.".to_owned()),
        missing(cluster).map(|clause| clause + "."),
    ];
    Some(verdict(Level::Degraded, "No gateway accepts new clients", sentences))
}

/// Names two running processes with the same number, of which the page shows only one.
pub(super) fn twins(cluster: &Cluster) -> Option<String> {
    let running: Vec<_> =
        cluster.gateways.iter().filter(|gateway| !gateway.is_lost() && gateway.state != "stopping").collect();
    let (one, other) =
        running.iter().zip(running.iter().skip(1)).find(|(one, other)| one.node == other.node)?;
    Some(format!(
        " The processes at {} and {} both have the number {}, so one is missing here. Give each its own node_id.",
        one.ops_address(),
        other.ops_address(),
        one.node
    ))
}

/// Returns the verdict if clients that check certificates cannot connect.
pub(super) fn uncertified(cluster: &Cluster) -> Option<Diagnosis> {
    let (node, name) = cluster.answering().find_map(|it| Some((it.id, it.report.uncertified.as_ref()?)))?;
    let reason = format!(
        "The one for {name} is missing, or it or an issuer in its file has expired or is not valid yet. Clients refuse TLS."
    );
    let verdict = verdict(Level::Degraded, &format!("Node {node} has no valid certificate"), [Some(reason)]);
    Some(Diagnosis { node: Some(node), ..verdict })
}
