//! Asks the other nodes for their reports, and remembers the last answer of each.

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};

use throng_admin::members::NodeView;
use throng_admin::overview::Silence;
use throng_runtime::unix_millis;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::task::JoinSet;

use super::limits::{ASK_TIMEOUT, REPORT_BYTES_MAX};
use super::report::Report;
use crate::settings::config::OpsNode;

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

/// Returns the members of the cluster and the nodes of the setting `ops_nodes`, whose addresses take precedence.
pub(super) fn targets(members: &[NodeView], configured: &[OpsNode]) -> BTreeMap<u64, Target> {
    let mut targets = BTreeMap::new();
    for member @ NodeView { node, peer, zone, .. } in members.iter().filter(|member| member.state != "gone") {
        let ops = member.ops_address();
        let is_hidden = ops.is_some_and(|ops| ops.ip().is_loopback()) && !peer.ip().is_loopback();
        targets.insert(*node, Target { ops, zone: zone.clone(), is_hidden });
    }
    for OpsNode { node, ops } in configured {
        let target: &mut Target = targets.entry(*node).or_default();
        (target.ops, target.is_hidden) = (Some(*ops), false);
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
            asked.spawn(async move { (id, ask(&cluster, id, &target, minutes).await, target.zone) });
        }
        let answers = asked.join_all().await;
        let (now, mut last) = (unix_millis(), self.0.lock().unwrap_or_else(PoisonError::into_inner));
        last.retain(|id, _| targets.contains_key(id));
        let member = |(id, answer, zone): (u64, Result<Report, String>, String)| {
            let (at, report) =
                last.entry(id).or_insert_with(|| (now, Arc::new(Report { zone, ..Report::default() })));
            let why = answer.map(|new| (*at, *report) = (now, Arc::new(new))).err();
            Member {
                id,
                silent: why.map(|why| Silence { since_unix_ms: *at, why }),
                report: Arc::clone(report),
            }
        };
        answers.into_iter().map(member).collect()
    }
}

/// Fetches the report of a node. The error explains why that failed.
async fn ask(cluster: &str, id: u64, target: &Target, minutes: u64) -> Result<Report, String> {
    let ops = target.ops.ok_or("it has not registered an operations port yet")?;
    let problem = match fetch(ops, minutes).await {
        Ok(report) if report.cluster != cluster => "belongs to another cluster".to_owned(),
        Ok(report) if report.node != id => format!("belongs to node {}", report.node),
        Ok(report) => return Ok(report),
        Err(problem) => problem,
    };
    let advice = if target.is_hidden {
        "; set its ops_listen to an address that other machines can reach"
    } else {
        ""
    };
    Err(format!("{ops} {problem}{advice}"))
}

async fn fetch(ops: SocketAddr, minutes: u64) -> Result<Report, String> {
    let answer = tokio::time::timeout(ASK_TIMEOUT, get(ops, minutes))
        .await
        .map_err(|_| format!("does not answer within {} s", ASK_TIMEOUT.as_secs()))?
        .map_err(|error| format!("cannot be reached ({})", error.kind()))?;
    let parsed = tokio::task::spawn_blocking(move || {
        let (head, body) = answer.split_once("\r\n\r\n")?;
        head.starts_with("HTTP/1.1 200 ").then(|| serde_json::from_str(body).ok())?
    });
    parsed
        .await
        .ok()
        .flatten()
        .ok_or_else(|| "does not return a report; it may run an older version".to_owned())
}

async fn get(ops: SocketAddr, minutes: u64) -> io::Result<String> {
    let mut stream = TcpStream::connect(ops).await?;
    let request =
        format!("GET /overview/node?minutes={minutes} HTTP/1.1\r\nHost: {ops}\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).await?;
    let mut answer = String::new();
    stream.take(REPORT_BYTES_MAX).read_to_string(&mut answer).await?;
    Ok(answer)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_completed_or_overridden_and_loopback_on_another_machine_is_noticed() {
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
            member(3, "127.0.0.1:4402", "active"),
            member(4, "10.0.0.9:4402", "gone"),
        ];
        let found = targets(&members, &[OpsNode { node: 3, ops: address("10.0.0.3:1") }]);
        let found: Vec<_> = found.into_values().map(|target| (target.ops, target.is_hidden)).collect();
        let expected = [("10.0.0.9:4402", false), ("127.0.0.1:4402", true), ("10.0.0.3:1", false)];
        assert_eq!(found, expected.map(|(ops, is_hidden)| (Some(address(ops)), is_hidden)));
    }
}
