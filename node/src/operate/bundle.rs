//! `throng status --bundle`. It sends no operator token, so no answer can contain a secret or a message.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;

use serde_json::{Value, json};
use throng_ops::client;
use throng_ops::members::NodeView;
use throng_ops::overview::Overview;
use throng_ops::status::GatewayView;
use throng_runtime::outln;

use crate::error::Failure;

/// Prints what the nodes and gateways of a cluster report. One that does not answer is listed with the reason.
///
/// # Errors
/// [`Failure::Runtime`] if the process at `ops` does not answer at all.
pub(super) fn print(ops: SocketAddr) -> Result<(), Failure> {
    client::get(ops, "/livez")?;
    let members = client::cluster(ops).map(|view| view.nodes).unwrap_or_default();
    let gateways = client::status(ops).map(|status| status.gateways).unwrap_or_default();
    let mut addresses = BTreeSet::from([ops]);
    addresses
        .extend(members.iter().filter(|member| member.state != "gone").filter_map(NodeView::ops_address));
    addresses.extend(gateways.iter().map(GatewayView::ops_address));
    let of_node = |ops| {
        let parts = ["status", "cluster", "settled/node", "metrics", "latency.hlog"];
        (ops, BTreeMap::from(parts.map(|part| (part, entry(client::get(ops, &format!("/{part}")))))))
    };
    let bundle = json!({
        "version": env!("CARGO_PKG_VERSION"),
        "commit": throng_runtime::build::commit(),
        "data_format": throng_storage::FORMAT_VERSION,
        "overview": entry(overview(ops)),
        "nodes": addresses.into_iter().map(of_node).collect::<BTreeMap<_, _>>(),
    });
    outln!("{bundle:#}");
    Ok(())
}

/// Returns the last hour of the operations page, without the lists that name users.
fn overview(ops: SocketAddr) -> Result<String, throng_ops::Error> {
    let page = client::parse(ops, &client::get(ops, "/overview?minutes=60")?, "an overview")?;
    Ok(json!(Overview { clients: Vec::new(), closed: Vec::new(), ..page }).to_string())
}

fn entry(answer: Result<String, throng_ops::Error>) -> Value {
    match answer {
        Ok(text) => serde_json::from_str(&text).unwrap_or(Value::String(text)),
        Err(error) => json!({ "error": error.to_string() }),
    }
}
