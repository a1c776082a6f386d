//! Nodes use each other's client ports as clients do, because a node cannot measure the messages that never reach it
//! ([decision 0080](../../../../docs/decisions/0080-nodes-probe-each-other.md)).
//!
//! ```text
//!   members, gateways ─► targets ─► one session per target: PUBLISH, FETCH ─► Probes ─► page, /metrics
//! ```

mod session;
mod tls;

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use throng_ops::members::NodeView;
use throng_ops::status::{GatewayView, ProcessRole};
use tokio::task::{AbortHandle, spawn_blocking};

use self::session::Prober;
use crate::sources::Sources;

/// Number of nodes that probe each member and gateway. With two, the fault of a prober is not taken for that of its target.
const PROBERS: usize = 2;

/// How often the list of members is read.
const TARGETS_EVERY: Duration = Duration::from_secs(2);

/// The addresses of a node that is probed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Target {
    client: SocketAddr,
    ops: Option<SocketAddr>,
    /// `wss`, or `https` for an api process.
    scheme: &'static str,
}

/// Starts probing on a separate thread, so that the work of the operations port delays no probe.
///
/// # Errors
/// The thread cannot be started.
pub fn start(sources: Arc<Sources>, keys: PathBuf) -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let thread = std::thread::Builder::new().name("probes".into());
    thread.spawn(move || runtime.block_on(run(sources, keys))).map(drop)
}

async fn run(sources: Arc<Sources>, keys: PathBuf) {
    let mut running = BTreeMap::<u64, (Target, AbortHandle)>::new();
    let mut members = Vec::new();
    loop {
        let router = sources.router.clone();
        if let Ok(Some(view)) = spawn_blocking(move || crate::status::cluster_view(&router?)).await {
            members = view.nodes;
        }
        let wanted = targets(sources.ready.node, &members, &sources.separate_gateways(&members));
        for (node, (_, task)) in running.extract_if(.., |node, (target, _)| wanted.get(node) != Some(target))
        {
            task.abort();
            sources.probes.forget(node);
        }
        for (node, target) in wanted {
            let start = || Prober { sources: Arc::clone(&sources), keys: keys.clone(), node, target }.run();
            running.entry(node).or_insert_with(|| (target, tokio::spawn(start()).abort_handle()));
        }
        tokio::time::sleep(TARGETS_EVERY).await;
    }
}

/// Returns the members that follow this node in the ring of ids, and its share of the separate gateways.
fn targets(own: u64, members: &[NodeView], gateways: &[GatewayView]) -> BTreeMap<u64, Target> {
    let mut ring: Vec<_> = members.iter().filter(|member| member.state != "gone").collect();
    ring.sort_by_key(|member| member.node);
    let Some(place) = ring.iter().position(|member| member.node == own) else { return BTreeMap::new() };
    let target = |client, ops: Option<SocketAddr>, machine| {
        let ops = ops.and_then(|ops| reachable(ops, machine));
        Some(Target { client: reachable(client, machine)?, ops, scheme: "wss" })
    };
    let next = (1..ring.len()).take(PROBERS).map(|step| ring[(place + step) % ring.len()]);
    let of_members = next.filter_map(|it| Some((it.node, target(it.client?, it.ops, it.peer)?)));
    let share = gateways.iter().filter(|it| (it.node as usize).wrapping_add(place) % ring.len() < PROBERS);
    let of_gateways = share.filter_map(|it| {
        let target = target(it.listen, Some(it.ops), (it.machine, 0).into())?;
        match it.role {
            ProcessRole::Gateway => Some((it.node, target)),
            ProcessRole::Api => Some((it.node, Target { scheme: "https", ..target })),
            ProcessRole::Push => None,
        }
    });
    of_members.chain(of_gateways).collect()
}

/// Returns the address at which others reach a port, given another address of its machine. Returns `None` for a port on
/// the loopback interface of another machine, such as one behind a local proxy.
fn reachable(port: SocketAddr, machine: SocketAddr) -> Option<SocketAddr> {
    match port.ip() {
        ip if ip.is_unspecified() => Some((machine.ip(), port.port()).into()),
        ip => (!ip.is_loopback() || machine.ip().is_loopback()).then_some(port),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_probes_the_next_two_members_and_its_share_of_the_gateways() {
        let address = |text: &str| text.parse::<SocketAddr>().expect("an address");
        let member = |(node, client, state): (u64, &str, &str)| NodeView {
            node,
            state: state.into(),
            peer: address(&format!("10.0.0.{node}:4401")),
            client: Some(address(client)),
            ops: None,
            zone: String::new(),
            speaks: 1,
        };
        let any = "0.0.0.0:4400";
        let local = "127.0.0.1:4400";
        let members = [
            (1, any, "active"),
            (2, local, "active"),
            (3, any, "active"),
            (4, any, "active"),
            (5, any, "gone"),
        ];
        let clients = |own| {
            let found = targets(own, &members.map(member), &[11, 12].map(crate::sources::gateway_view));
            found.into_iter().map(|(node, target)| (node, target.client)).collect::<Vec<_>>()
        };
        let at = |node| (node, address(&format!("10.0.0.{node}:4400")));
        assert_eq!(clients(3), [1, 4, 11].map(at));
        assert_eq!(clients(1), [3, 12].map(at));
    }
}
