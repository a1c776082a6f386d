//! Is there room if a zone fails?

use std::collections::{BTreeMap, BTreeSet};

use throng_ops::overview::{Room, ZoneLoss};
use throng_ops::status::GatewayView;

use super::cluster::{Cluster, sum_by_name};
use super::limits::DISK_MAX;
use super::peers::Member;

/// From this share of its memory limit on, a node refuses new sessions.
const MEMORY_FULL: f64 = 0.7;

const NO_MAJORITY: &str = "No: a majority is missing";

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
    let names = cluster.answering().map(zone_of).collect::<BTreeSet<_>>();
    let zones: Vec<_> = names.iter().filter(|_| names.len() > 1).map(|name| loss(cluster, name)).collect();
    let copies = cluster.census.single_copies();
    let (answer, is_short) = if cluster.shards().iter().any(|shard| shard.is_down) {
        (with_cause(NO_MAJORITY, cluster), true)
    } else if GatewayView::free_share(&cluster.gateways) == Some(0.0) {
        ("No: no gateway accepts new clients".to_owned(), true)
    } else if cluster.members.len() > 1 && !copies.is_empty() {
        (single_copies(&copies, cluster.census.shards()), true)
    } else if let Some(answer) = present_shortage(cluster) {
        (answer, true)
    } else if !copies.is_empty() {
        ("One node: its data has no copy".to_owned(), false)
    } else if zones.is_empty() && cluster.members.len() > 1 && cluster.silent().next().is_none() {
        ("Not if the zone fails: all nodes are in it".to_owned(), true)
    } else if zones.is_empty() {
        ("Unknown: only one zone answers".to_owned(), true)
    } else if let Some(answer) = fatal_loss(cluster, &zones) {
        (answer, true)
    } else if cluster.answering().any(|member| member.report.zone.is_empty()) {
        ("Yes, also if a node fails; set zones to know more".to_owned(), false)
    } else {
        ("Yes, also if a zone fails".to_owned(), false)
    };
    Room { answer, is_short, zones }
}

/// Returns the answer if disks or replicas are short even before a failure, or if the replicas are not known.
fn present_shortage(cluster: &Cluster) -> Option<String> {
    let fullest = cluster.answering().max_by(|a, b| a.report.disk_used().total_cmp(&b.report.disk_used()));
    if let Some(Member { id, report, .. }) = fullest.filter(|member| member.report.disk_used() > DISK_MAX) {
        Some(format!("No: the disk of node {id} is {:.0} % full", 100.0 * report.disk_used()))
    } else if cluster.census.shards() == 0 {
        Some("Unknown: no node has reported its replicas".to_owned())
    } else if !cluster.census.shards_survive(|_| true) {
        Some(with_cause(NO_MAJORITY, cluster))
    } else {
        None
    }
}

/// Returns the answer if the service would not survive the loss of one of the zones.
fn fatal_loss(cluster: &Cluster, zones: &[ZoneLoss]) -> Option<String> {
    let not_if = |zone: &str, effect: &str| Some(format!("Not if {zone} fails: {effect}"));
    let has_accounts =
        |member: &Member| member.report.has_database && member.report.database_outage.is_none();
    let store = cluster.answering().find_map(|member| member.report.store.as_ref());
    let has_files = |member: &Member| store.is_some() && member.report.store.as_ref() == store;
    let stops_metadata = |zone: &&ZoneLoss| !cluster.census.metadata_survives(is_left(cluster, &zone.name));
    if let Some(zone) = zones.iter().find(|zone| !zone.keeps_majority) {
        not_if(&zone.name, &with_cause("shards lose their majority", cluster))
    } else if let Some(zone) = only_zone(cluster, has_gateway) {
        not_if(&zone, "no gateway is left")
    } else if let Some(zone) = only_zone(cluster, has_accounts) {
        not_if(&zone, "no other node has the database of accounts")
    } else if let Some(zone) = only_zone(cluster, has_files) {
        not_if(&zone, "no other node has its store of files")
    } else if let Some(zone) = zones.iter().find(|zone| zone.full > MEMORY_FULL) {
        not_if(&zone.name, "memory runs short")
    } else if let Some(zone) = needed_zone(&cluster.gateways) {
        not_if(&zone, "the other gateways lack room")
    } else {
        let effect = "the metadata loses its majority, so that no node can be replaced";
        not_if(&zones.iter().find(stops_metadata)?.name, &with_cause(effect, cluster))
    }
}

/// Adds the most serious fault of a replica, if there is one.
fn with_cause(effect: &str, cluster: &Cluster) -> String {
    match cluster.census.missing().first() {
        Some(missing) => format!("{effect}; {missing}"),
        None => effect.to_owned(),
    }
}

/// Describes the shards that have one replica. `copies` has their number by node.
fn single_copies(copies: &BTreeMap<u64, usize>, shards: usize) -> String {
    let count: usize = copies.values().sum();
    let disk = match Vec::from_iter(copies.keys()).as_slice() {
        [node] => format!("the disk of node {node}"),
        nodes => format!("any of {} disks", nodes.len()),
    };
    format!(
        "No: {count} of {shards} shards have a single copy, so the loss of {disk} loses messages for good"
    )
}

/// Returns the zone that contains all nodes of a kind, if there is one.
fn only_zone(cluster: &Cluster, is_of_kind: impl Fn(&Member) -> bool) -> Option<String> {
    let mut zones: BTreeSet<_> =
        cluster.answering().filter(|member| is_of_kind(member)).map(zone_of).collect();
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

/// Returns a test of whether a node still takes part after the loss of a zone.
fn is_left(cluster: &Cluster, zone: &str) -> impl Fn(u64) -> bool + use<> {
    let left = cluster.answering().filter(|member| zone_of(member) != zone && !member.is_cut_off());
    let left: BTreeSet<u64> = left.map(|member| member.id).collect();
    move |node| left.contains(&node)
}

/// The sessions of the lost zone spread evenly over the gateways that are left.
fn loss(cluster: &Cluster, name: &str) -> ZoneLoss {
    let is_left = is_left(cluster, name);
    let (left, lost): (Vec<_>, Vec<_>) = cluster.answering().partition(|member| is_left(member.id));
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
    let keeps_majority = cluster.census.shards_survive(is_left);
    ZoneLoss { name: name.to_owned(), full: left.iter().map(full).fold(0.0, f64::max), keeps_majority }
}
