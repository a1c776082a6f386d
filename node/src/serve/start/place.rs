//! Decides at the start whether a node founds a cluster, joins one, or returns to one after it has lost its disk.

use std::time::Duration;

use throng_router_core::meta::Registration;
use throng_runtime::tls::PeerTls;
use throng_storage::Format;

use super::contact::ask_each;
use super::former::{self, Roster};
use super::join::{self, Enrolled, joins};
use crate::error::Failure;
use crate::settings::config::Config;

/// Returns what the cluster says about this node, and stores its number in the configuration. `None` means that the node goes
/// by its settings and its data. A node that joins has a `registration`.
///
/// # Errors
/// The cluster refuses the node, or a node without data reaches none of the addresses in `join`.
pub(crate) fn find(
    config: &mut Config,
    found: Option<&Format>,
    tls: Option<&PeerTls>,
    former: Option<Enrolled>,
    registration: Option<impl Fn(&Config) -> Registration>,
) -> Result<Option<Enrolled>, Failure> {
    take_number(config, found);
    let registration = registration.filter(|_| !config.join.is_empty()).map(|introduce| introduce(config));
    let enrolled = match (found, registration) {
        (None, None) if former.is_some() => former,
        (None, None) => former::find(config, tls)?,
        (None, Some(registration)) => Some(join_without_data(config, tls, &registration)?),
        (Some(format), Some(_)) => current_members(config, format, tls)?,
        (Some(_), None) => None,
    };
    if let Some(enrolled) = &enrolled {
        config.node = enrolled.node;
    }
    Ok(enrolled)
}

/// A node keeps the number that the cluster has given it, unless the settings name one.
pub(crate) fn take_number(config: &mut Config, found: Option<&Format>) {
    if let Some(found) = found.filter(|found| !config.is_numbered && (joins(config) || found.has_lost_disk)) {
        config.node = found.node;
    }
}

/// Registers a new node. If that fails, the node may be a member already: its number is then taken, and the nodes that it once
/// joined may have left.
fn join_without_data(
    config: &Config,
    tls: Option<&PeerTls>,
    node: &Registration,
) -> Result<Enrolled, Failure> {
    let number = config.is_numbered.then_some(config.node);
    // Nothing would keep a member without a number from getting a second one.
    if number.is_none()
        && tls.is_none()
        && let Some(former) = former::find(config, tls)?
    {
        return Ok(former);
    }
    let attempt = |patience| match join::enroll(&config.join, tls, number, node, patience) {
        Err(failure @ Failure::Runtime(_)) => former::find(config, tls)?.ok_or(failure),
        outcome => outcome,
    };
    match attempt(Duration::ZERO) {
        Err(Failure::Runtime(_)) => attempt(join::UNAVAILABLE_MAX),
        outcome => outcome,
    }
}

/// Asks for the current members, only once, because the cluster may need this node for a majority. It does not register
/// again: a node in `join` that has lost its disk may have founded another cluster, which would accept it.
fn current_members(
    config: &Config,
    format: &Format,
    tls: Option<&PeerTls>,
) -> Result<Option<Enrolled>, Failure> {
    let node = format.node;
    for (address, answer) in
        config.join.iter().zip(ask_each(&config.join, |address| former::ask(address, tls)))
    {
        match answer {
            Ok(Roster { facts, .. }) if facts.id == format.cluster && facts.epoch != format.epoch => {
                return Err(Failure::Config(format!(
                    "{address} or this node was restored from a backup, so their data differ; join with an empty data directory"
                )));
            }
            Ok(Roster { facts, nodes, .. })
                if facts.id == format.cluster && nodes.iter().any(|(id, _)| *id == node) =>
            {
                let peers =
                    nodes.into_iter().filter(|(id, _)| *id != node).map(|(id, at)| (id, at.into())).collect();
                return Ok(Some(Enrolled { node, facts, peers, has_lost_disk: format.has_lost_disk }));
            }
            Err(refused @ Failure::Config(_)) => return Err(refused),
            Ok(_) | Err(_) => {}
        }
    }
    tracing::warn!("no member answers at the addresses in join; continuing with the known members");
    Ok(None)
}
