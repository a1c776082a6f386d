//! Asks the other nodes for their reports, and remembers the last answer of each.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};

use serde::de::DeserializeOwned;
use throng_ops::members::NodeView;
use throng_ops::overview::Silence;
use throng_ops::overview::incidents::{Incident, IncidentList};
use throng_ops::status::GatewayView;
use throng_ops::{Error, client};
use throng_runtime::unix_millis;
use tokio::task::JoinSet;

use super::limits::{ASK_TIMEOUT, REPORT_BYTES_MAX};
use super::report::Report;

/// A node and what is known about it.
#[derive(Clone, Debug, Default)]
pub(super) struct Member {
    pub(super) id: u64,
    pub(super) silent: Option<Silence>,
    /// Its last answer. Empty, except for the zone, if it has never answered.
    pub(super) report: Arc<Report>,
}

/// Where to ask a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Target {
    ops: Option<SocketAddr>,
    zone: String,
    /// Whether its operations port is on loopback although other machines can reach its peer port.
    is_hidden: bool,
}

/// Returns the members of the cluster and the separate gateways.
pub(super) fn targets(members: &[NodeView], gateways: &[GatewayView]) -> BTreeMap<u64, Target> {
    let mut targets = BTreeMap::new();
    for member @ NodeView { node, peer, zone, .. } in members.iter().filter(|member| member.state != "gone") {
        let ops = member.ops_address();
        let is_hidden = ops.is_some_and(|ops| ops.ip().is_loopback()) && !peer.ip().is_loopback();
        targets.insert(*node, Target { ops, zone: zone.clone(), is_hidden });
    }
    for gateway in gateways {
        let is_hidden = gateway.ops.ip().is_loopback() && !gateway.machine.is_loopback();
        targets.insert(
            gateway.node,
            Target { ops: Some(gateway.ops_address()), zone: gateway.zone.clone(), is_hidden },
        );
    }
    targets
}

/// The last report of each node, and when it arrived. A node that has never answered has an empty report and the time of
/// the first attempt.
#[derive(Default)]
pub(super) struct Peers(Mutex<BTreeMap<u64, (u64, Arc<Report>)>>);

impl Peers {
    /// Asks all nodes at once, and waits up to [`ASK_TIMEOUT`] for their answers.
    pub(super) async fn ask(
        &self,
        cluster: &str,
        targets: BTreeMap<u64, Target>,
        minutes: u64,
    ) -> Vec<Member> {
        let mut asked = JoinSet::new();
        for (id, target) in targets.clone() {
            let cluster = cluster.to_owned();
            asked.spawn_blocking(move || (id, ask(&cluster, id, &target, minutes), target.zone));
        }
        let answers = asked.join_all().await;
        let now = unix_millis();
        let mut last = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        last.retain(|id, _| targets.contains_key(id));
        let member = |(id, answer, zone): (u64, Result<Report, NoReport>, String)| {
            let (at, report) =
                last.entry(id).or_insert_with(|| (now, Arc::new(Report { zone, ..Report::default() })));
            let why = answer.map(|new| (*at, *report) = (now, Arc::new(new))).err();
            Member {
                id,
                silent: why.map(|why| Silence { since_unix_ms: *at, why: why.to_string() }),
                report: Arc::clone(report),
            }
        };
        answers.into_iter().map(member).collect()
    }
}

/// Why a node has sent no report.
#[derive(Debug, thiserror::Error)]
enum NoReport {
    #[error("it has not registered an operations port yet")]
    NoPort,
    #[error("{ops} {problem}{advice}")]
    At { ops: SocketAddr, problem: Problem, advice: &'static str },
}

/// The fault of an operations port.
#[derive(Debug, thiserror::Error)]
enum Problem {
    #[error("does not answer within {} s", ASK_TIMEOUT.as_secs())]
    TimedOut,
    #[error("cannot be reached ({0})")]
    Unreachable(io::ErrorKind),
    #[error("does not return a report")]
    Malformed,
    #[error("refuses the token of this node; all processes need the same ops.token")]
    Token,
    #[error("cannot be reached with TLS ({0})")]
    Tls(Box<dyn std::error::Error + Send + Sync>),
    #[error("belongs to another cluster")]
    OtherCluster,
    #[error("belongs to node {0}")]
    OtherNode(u64),
}

/// Fetches the report of a node. Blocks for up to [`ASK_TIMEOUT`].
fn ask(cluster: &str, id: u64, target: &Target, minutes: u64) -> Result<Report, NoReport> {
    let ops = target.ops.ok_or(NoReport::NoPort)?;
    let problem = match fetch::<Report>(ops, &format!("/overview/node?minutes={minutes}")) {
        Ok(report) if report.cluster != cluster => Problem::OtherCluster,
        Ok(report) if report.node != id => Problem::OtherNode(report.node),
        Ok(report) => return Ok(report),
        Err(problem) => problem,
    };
    let advice = "; set its ops_listen to an address that other machines can reach";
    Err(NoReport::At { ops, problem, advice: if target.is_hidden { advice } else { "" } })
}

/// Fetches the incidents that a node knows. Blocks for up to [`ASK_TIMEOUT`].
pub(super) fn incidents(cluster: &str, id: u64, target: &Target) -> Option<Vec<Incident>> {
    let list: IncidentList = fetch(target.ops?, "/incidents/node").ok()?;
    (list.cluster == cluster && list.served_by == id).then_some(list.incidents)
}

fn fetch<T: DeserializeOwned>(ops: SocketAddr, path: &str) -> Result<T, Problem> {
    let answer = client::get_within(ops, path, ASK_TIMEOUT);
    let answer = answer.map_err(|error| match error {
        Error::TimedOut(..) => Problem::TimedOut,
        Error::Unreachable(_, error) => Problem::Unreachable(error.kind()),
        Error::Unauthorized(_) => Problem::Token,
        Error::Tls(_, error) => Problem::Tls(error.into()),
        Error::NoCredentials(_, error) => Problem::Tls(error),
        _ => Problem::Malformed,
    })?;
    let mut body = Vec::new();
    answer.take(REPORT_BYTES_MAX).read_to_end(&mut body).map_err(|_| Problem::TimedOut)?;
    serde_json::from_slice(&body).map_err(|_| Problem::Malformed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_completed_and_loopback_on_another_machine_is_noticed() {
        let address = |text: &str| text.parse::<SocketAddr>().expect("an address");
        let member = |node, ops: &str, state: &str| NodeView {
            node,
            state: state.into(),
            peer: address("10.0.0.9:4401"),
            client: None,
            ops: Some(address(ops)),
            zone: String::new(),
            speaks: 1,
        };
        let members = [
            member(1, "0.0.0.0:4402", "active"),
            member(2, "127.0.0.1:4402", "active"),
            member(4, "10.0.0.9:4402", "gone"),
        ];
        let found = targets(&members, &[crate::sources::gateway_view(3)]);
        let found: Vec<_> = found.into_values().map(|target| (target.ops, target.is_hidden)).collect();
        let expected = [("10.0.0.9:4402", false), ("127.0.0.1:4402", true), ("10.0.0.3:4402", false)];
        assert_eq!(found, expected.map(|(ops, is_hidden)| (Some(address(ops)), is_hidden)));
    }
}
