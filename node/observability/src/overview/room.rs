//! Is there room if a zone fails?

use std::collections::{BTreeMap, BTreeSet};

use throng_ops::overview::{Room, ZoneLoss};
use throng_ops::status::GatewayView;

use super::cluster::{Cluster, ShardView, sum_by_name};
use super::limits::DISK_MAX;
use super::peers::Member;

/// From this share of its memory limit on, a node refuses new sessions.
const MEMORY_FULL: f64 = 0.7;

/// Returns the memory of a session by component.
pub(super) fn bytes_per_session(cluster: &Cluster) -> BTreeMap<String, u64> {
    let sessions = cluster.answering().map(|member| member.report.sessions).fold(0, u64::saturating_add);
    let sums = sum_by_name(cluster.answering().map(|member| &member.report.connection_bytes));
    sums.into_iter()
        .filter_map(|(name, bytes)| Some((name.to_owned(), bytes.checked_div(sessions)?)))
        .collect()
}

/// Works out the loss of each zone, in addition to the nodes that are silent or cut off.
pub(super) fn room(cluster: &Cluster) -> Room {
    let shards = cluster.shards();
    let names = cluster.answering().map(zone_of).collect::<BTreeSet<_>>();
    let zones: Vec<_> =
        names.iter().filter(|_| names.len() > 1).map(|name| loss(cluster, &shards, name)).collect();
    let is_complete = cluster.silent().next().is_none();
    let fullest = cluster.answering().max_by(|a, b| a.report.disk_used().total_cmp(&b.report.disk_used()));
    let (answer, is_short) = if shards.iter().any(|shard| shard.is_down) {
        ("No: a majority is missing".to_owned(), true)
    } else if GatewayView::free_share(&cluster.gateways) == Some(0.0) {
        ("No: no gateway accepts new clients".to_owned(), true)
    } else if let Some(Member { id, report, .. }) =
        fullest.filter(|member| member.report.disk_used() > DISK_MAX)
    {
        (format!("No: the disk of node {id} is {:.0} % full", 100.0 * report.disk_used()), true)
    } else if cluster.members.len() == 1 {
        ("One node: its data has no copy".to_owned(), false)
    } else if zones.is_empty() && is_complete {
        ("Not if the zone fails: all nodes are in it".to_owned(), true)
    } else if zones.is_empty() {
        ("Unknown: only one zone answers".to_owned(), true)
    } else if let Some(zone) = zones.iter().find(|zone| !zone.keeps_majority) {
        (format!("Not if {} fails: shards lose their majority", zone.name), true)
    } else if let Some(zone) = only_gateway_zone(cluster) {
        (format!("Not if {zone} fails: no gateway is left"), true)
    } else if let Some(zone) = zones.iter().find(|zone| zone.full > MEMORY_FULL) {
        (format!("Not if {} fails: memory runs short", zone.name), true)
    } else if let Some(zone) = needed_zone(&cluster.gateways) {
        (format!("Not if {zone} fails: the other gateways lack room"), true)
    } else if cluster.answering().any(|member| member.report.zone.is_empty()) {
        ("Yes, also if a node fails; set zones to know more".to_owned(), false)
    } else {
        ("Yes, also if a zone fails".to_owned(), false)
    };
    Room { answer, is_short, zones }
}

/// Returns the zone that contains all gateways, if there is one.
fn only_gateway_zone(cluster: &Cluster) -> Option<String> {
    let mut zones: BTreeSet<_> =
        cluster.answering().filter(|member| has_gateway(member)).map(zone_of).collect();
    zones.pop_first().filter(|_| zones.is_empty())
}

/// Returns a zone whose sessions would not fit below the marks of the other gateways that clients can find.
fn needed_zone(gateways: &[GatewayView]) -> Option<String> {
    let mut zones = BTreeMap::<String, (u128, u128)>::new();
    for gateway in GatewayView::for_clients(gateways).filter(|gateway| !gateway.is_lost()) {
        let name = match (gateway.zone.as_str(), gateway.region.as_str()) {
            ("", _) => format!("node {}", gateway.node),
            (zone, "") => format!("zone {zone}"),
            (zone, region) => format!("zone {zone} of {region}"),
        };
        let (sessions, room) = zones.entry(name).or_default();
        *sessions += u128::from(gateway.sessions);
        *room += u128::from(gateway.room());
    }
    let all: u128 = zones.values().map(|(_, room)| room).sum();
    zones.into_iter().find(|(_, (sessions, room))| all - room < (*sessions).max(1)).map(|(name, _)| name)
}

fn has_gateway(member: &Member) -> bool {
    !member.report.connection_bytes.is_empty()
}

fn zone_of(member: &Member) -> String {
    match member.report.zone.as_str() {
        "" => format!("node {}", member.id),
        zone => format!("zone {zone}"),
    }
}

/// The sessions of the lost zone spread evenly over the gateways that are left.
fn loss(cluster: &Cluster, shards: &[ShardView], name: &str) -> ZoneLoss {
    let (lost, left): (Vec<_>, Vec<_>) =
        cluster.answering().partition(|member| zone_of(member) == name || member.is_cut_off());
    let moved: f64 = lost
        .iter()
        .flat_map(|member| member.report.connection_bytes.values())
        .map(|bytes| *bytes as f64)
        .sum();
    let each = moved / left.iter().filter(|member| has_gateway(member)).count().max(1) as f64;
    let full = |member: &&Member| {
        let more = if has_gateway(member) { each } else { 0.0 };
        (member.report.memory_bytes as f64 + more) / member.report.memory_limit().max(1) as f64
    };
    let keeps_majority = shards.iter().map(|shard| &shard.report.voters).all(|voters| {
        voters.is_empty()
            || 2 * left.iter().filter(|member| voters.contains(&member.id)).count() > voters.len()
    });
    ZoneLoss { name: name.to_owned(), full: left.iter().map(full).fold(0.0, f64::max), keeps_majority }
}
