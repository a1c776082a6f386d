//! The shape of the cluster and its unit costs, from the status pages in the reports of trials.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Settings of the cluster, as its nodes report them.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Cluster {
    /// Number of processes given with `--ops`.
    pub(super) nodes: u64,
    pub(super) shards: u64,
    pub(super) replicas: u64,
    /// Cores of the smallest node.
    pub(super) cores: u64,
    /// Cores of all nodes. Those that nodes on one machine share count once. If absent, none are shared.
    pub(super) cores_together: Option<u64>,
    /// Whether the links between nodes use TLS.
    pub(super) peer_tls: bool,
}

/// Unit costs. "Per message" includes the deliveries and history reads that the profile has per message.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Costs {
    /// CPU time of all nodes at the sustained rate, including merges.
    pub(super) cpu_seconds_per_message: f64,
    /// Memory that the nodes count for sessions: tables, queues, the registry, and an estimate of the kernel's sockets.
    pub(super) memory_bytes_per_session: f64,
    /// Resident memory of the largest node.
    pub(super) memory_bytes_per_node: f64,
    /// Blocks that reads of history did not find in the block caches.
    pub(super) block_reads_per_message: Option<f64>,
    /// Size of the largest state, which decides how much was merged.
    pub(super) state_bytes_per_node: Option<f64>,
    /// Size of the largest log, which does not grow with the history.
    pub(super) log_bytes_per_node: f64,
    /// Bytes that clients sent and received, without TCP, UDP and IP headers.
    pub(super) client_sent_bytes_per_message: f64,
    pub(super) client_received_bytes_per_message: f64,
    /// Bytes on links between nodes. Each byte counts once.
    pub(super) peer_bytes_per_message: f64,
}

impl Cluster {
    /// Returns `None` if the report has no status pages.
    pub(super) fn of(report: &Value) -> Option<Self> {
        let most = |pointer| most(report, pointer).map(|value| value as u64);
        Some(Self {
            nodes: nodes(report).len() as u64,
            shards: most("/after/router/shards")?,
            replicas: most("/after/voters")?,
            cores: numbers(report, "/after/resources/cores").reduce(f64::min)? as u64,
            cores_together: cores_together(report),
            peer_tls: nodes(report).iter().all(|node| node["after"]["peer_certificate"].is_object()),
        })
    }
}

impl Costs {
    /// Takes the costs from a saturated run: at lower rates, batches shrink until the spare cores are used. `deferred_s` is
    /// the CPU time for the work that it has left behind. Returns `None` if a node did not answer or was not given with
    /// `--ops`, because its costs would be missing.
    pub(super) fn of(report: &Value, deferred_s: f64) -> Option<Self> {
        let messages = sent(report).filter(|sent| *sent > 0.0)?;
        let sessions = sum(report, "/after/gateway_sessions");
        let routers = numbers(report, "/after/router/shards").count() as f64;
        let connected = report.pointer("/churn/connected_min").unwrap_or(&report["sessions"]).as_f64()?;
        if routers < most(report, "/after/voters")? || sessions < connected {
            return None;
        }
        let traffic = |name: &str| Some(rounded(report["traffic"][name].as_f64()? / messages));
        Some(Self {
            cpu_seconds_per_message: rounded((cpu_seconds(report)? + deferred_s) / messages),
            memory_bytes_per_session: rounded(session_bytes(report) / sessions.max(1.0)),
            memory_bytes_per_node: most(report, "/after/resident_bytes")?,
            block_reads_per_message: growth(report, "block_cache/misses")
                .map(|misses| rounded(misses / messages)),
            state_bytes_per_node: most(report, "/after/resources/state_bytes"),
            log_bytes_per_node: most(report, "/after/log/bytes")?,
            client_sent_bytes_per_message: traffic("sent_bytes")?,
            client_received_bytes_per_message: traffic("received_bytes")?,
            peer_bytes_per_message: rounded(growth(report, "resources/peer_bytes")? / 2.0 / messages),
        })
    }
}

/// CPU time of all nodes while a trial was sending.
pub(super) fn cpu_seconds(report: &Value) -> Option<f64> {
    growth(report, "resources/cpu_seconds")
}

/// Nodes are on one machine if their addresses have the same host, or are on loopback.
fn cores_together(report: &Value) -> Option<u64> {
    let mut machines = BTreeMap::<&str, u64>::new();
    for node in nodes(report) {
        let (host, _) = node["address"].as_str()?.rsplit_once(':')?;
        let host = if host.starts_with("127.") || host == "[::1]" { "localhost" } else { host };
        let resources = &node["after"]["resources"];
        let cores = machines.entry(host).or_default();
        *cores = cores.saturating_add(resources["cores"].as_u64()?).min(resources["machine_cores"].as_u64()?);
    }
    Some(machines.values().sum())
}

/// Whether a node had files to merge when the sending began or ended.
pub(super) fn is_merging(report: &Value) -> bool {
    let mut statuses = nodes(report).iter().flat_map(|node| [&node["before"], &node["after"]]);
    statuses.any(|status| status["resources"]["is_merging"] == true)
}

fn session_bytes(report: &Value) -> f64 {
    let parts = nodes(report).iter().filter_map(|node| node["after"]["connection_bytes"].as_object());
    let gateways: f64 = parts.flat_map(|parts| parts.values()).filter_map(Value::as_f64).sum();
    gateways + sum(report, "/after/router/registry_bytes")
}

fn sent(report: &Value) -> Option<f64> {
    report["phases"][0]["sent"].as_f64()
}

fn nodes(report: &Value) -> &[Value] {
    report["server"]["nodes"].as_array().map_or(&[], Vec::as_slice)
}

fn numbers(report: &Value, pointer: &str) -> impl Iterator<Item = f64> {
    nodes(report).iter().filter_map(move |node| node.pointer(pointer)?.as_f64())
}

fn sum(report: &Value, pointer: &str) -> f64 {
    numbers(report, pointer).sum()
}

fn most(report: &Value, pointer: &str) -> Option<f64> {
    numbers(report, pointer).reduce(f64::max)
}

/// Growth of a counter while messages were sent, over all nodes. Returns `None` if a node lacks it or has restarted.
fn growth(report: &Value, path: &str) -> Option<f64> {
    let of_node = |node: &Value| {
        let at = |moment| node.pointer(&format!("/{moment}/{path}"))?.as_f64();
        Some(at("after")? - at("before")?).filter(|growth| *growth >= 0.0)
    };
    nodes(report).iter().map(of_node).sum()
}

/// Rounds to three significant digits. Further digits differ from run to run.
fn rounded(value: f64) -> f64 {
    format!("{value:.2e}").parse().unwrap_or(value)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// A trial of 100,000 messages on three equal nodes.
    fn report() -> Value {
        let node = json!({
            "before": { "resources": { "cpu_seconds": 1.0, "peer_bytes": 0 } },
            "after": {
                "resources": { "cores": 4, "cpu_seconds": 3.0, "peer_bytes": 4e7 },
                "gateway_sessions": 100, "connection_bytes": { "kernel": 377_000, "sessions": 20_000 },
                "resident_bytes": 9e7, "voters": 3, "log": { "bytes": 1e8 },
                "router": { "shards": 64, "registry_bytes": 3_000 },
            },
        });
        json!({
            "sessions": 300,
            "phases": [{ "sent": 100_000 }],
            "traffic": { "sent_bytes": 2e7, "received_bytes": 5e7 },
            "server": { "nodes": [node, node, node] },
        })
    }

    #[test]
    fn costs_are_sums_over_all_nodes() {
        let costs = Costs::of(&report(), 0.0).expect("complete");
        assert_eq!((costs.cpu_seconds_per_message, costs.memory_bytes_per_session), (60e-6, 4000.0));
        assert_eq!((costs.peer_bytes_per_message, costs.client_received_bytes_per_message), (600.0, 500.0));
    }

    #[test]
    fn deferred_work_is_a_part_of_the_cost() {
        assert_eq!(Costs::of(&report(), 3.0).expect("complete").cpu_seconds_per_message, 90e-6);
    }

    #[test]
    fn there_are_no_costs_if_a_node_is_missing() {
        let mut report = report();
        report["server"]["nodes"][1]["after"] = Value::Null;
        assert!(Costs::of(&report, 0.0).is_none());
        assert!(Costs::of(&json!({ "phases": [{ "sent": 5 }] }), 0.0).is_none());
    }

    #[test]
    fn there_are_no_costs_if_ops_omits_a_voter_or_a_gateway() {
        let mut two_nodes = report();
        let mut more_sessions = report();
        two_nodes["server"]["nodes"].as_array_mut().expect("a list").pop();
        two_nodes["sessions"] = 200.into();
        more_sessions["sessions"] = 400.into();
        assert!(Costs::of(&two_nodes, 0.0).is_none() && Costs::of(&more_sessions, 0.0).is_none());
    }

    #[test]
    fn shared_cores_count_once() {
        let resources = json!({ "cores": 4, "machine_cores": 6 });
        let nodes = ["127.0.0.1:1", "127.0.0.2:1", "n3:1"]
            .map(|address| json!({ "address": address, "after": { "resources": resources } }));
        assert_eq!(cores_together(&json!({ "server": { "nodes": nodes } })), Some(6 + 4));
    }
}
