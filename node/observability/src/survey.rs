//! Asks all members for the state of their replicas, for a [`Census`]. No answer is kept, because an old one could vouch
//! for a replica that has failed since.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, PoisonError};
use std::thread;
use std::time::Duration;

use throng_ops::client;
use throng_ops::members::{ClusterView, NodeView};
use throng_ops::quorum::Census;
use throng_ops::status::{RouterView, Status};
use throng_wire::NodeId;

use crate::sources::Sources;
use crate::status::{STATUS_TIMEOUT, cluster_view, router_status, router_view};

/// How often the replicas are counted for `throng_replicas_missing`.
const COUNT_EVERY: Duration = Duration::from_secs(15);

/// How many processes are asked for the list of members, one after the other, if this one lacks it.
const INFORMANTS_MAX: usize = 2;

impl Sources {
    /// Judges all replicas of the cluster. Blocks; a node that does not answer within `timeout` counts as silent.
    pub(crate) fn census(&self, timeout: Duration) -> Census {
        let own =
            self.router.as_ref().and_then(|router| Some((router, router_view(router.status(timeout)?))));
        let view = own.as_ref().and_then(|(router, _)| cluster_view(router)).filter(|view| view.epoch > 0);
        let view = view.or_else(|| self.borrowed_view(timeout));
        let members = view.iter().flat_map(|view| &view.nodes);
        let others = members.filter(|member| member.state != "gone" && member.node != self.ready.node);
        let mut answers = self.ask_all(others, timeout);
        answers.extend(own.map(|(_, router)| (self.ready.node, router)));
        let routers = answers.iter().map(|(node, router)| (*node, router)).collect();
        Census::new(&routers, view.as_ref().map_or(&[], |view| &view.map))
    }

    /// Keeps `throng_replicas_missing` up to date. Only the voters of the metadata group count, which are at most five. One
    /// node would not do, because it may be the one that has failed.
    pub(crate) async fn count_replicas(self: Arc<Self>) {
        while self.router.is_some() {
            tokio::time::sleep(COUNT_EVERY).await;
            let sources = Arc::clone(&self);
            let count = move || match sources.is_metadata_voter() {
                true => sources.census(STATUS_TIMEOUT).missing(),
                false => Vec::new(),
            };
            let Ok(missing) = tokio::task::spawn_blocking(count).await else { return };
            *self.missing_replicas.lock().unwrap_or_else(PoisonError::into_inner) = missing;
        }
    }

    fn is_metadata_voter(&self) -> bool {
        let metadata = self.router.as_ref().and_then(router_status).and_then(|status| status.metadata);
        metadata.is_some_and(|group| group.voters.contains(&NodeId(self.ready.node)))
    }

    /// Fetches the metadata from another process, for a separate gateway or a node whose router is empty or hangs. The list
    /// of gateways begins with the lowest numbers, which are usually those of members.
    fn borrowed_view(&self, timeout: Duration) -> Option<ClusterView> {
        let gateways = self.program.gateways();
        let others = gateways.iter().filter(|gateway| !gateway.is_self && !gateway.is_lost());
        others.take(INFORMANTS_MAX).find_map(|gateway| {
            let ops = gateway.ops_address();
            self.ask(gateway.node, ops, timeout)?;
            client::json_within::<ClusterView>(ops, "/cluster", timeout).ok().filter(|view| view.epoch > 0)
        })
    }

    fn ask_all<'a>(
        &self,
        members: impl Iterator<Item = &'a NodeView>,
        timeout: Duration,
    ) -> BTreeMap<u64, RouterView> {
        thread::scope(|scope| {
            let start = |member: &NodeView| {
                let node = member.node;
                let ops = member.ops_address()?;
                let ask = move || Some((node, self.ask(node, ops, timeout)?));
                thread::Builder::new().name("survey".into()).spawn_scoped(scope, ask).ok()
            };
            let asked: Vec<_> = members.filter_map(start).collect();
            asked.into_iter().filter_map(|thread| thread.join().ok()?).collect()
        })
    }

    /// Returns `None` unless it is that node which answers. An address on loopback may lead to any process.
    fn ask(&self, node: u64, ops: SocketAddr, timeout: Duration) -> Option<RouterView> {
        let Status { cluster, ready, router, .. } = client::json_within(ops, "/status", timeout).ok()?;
        router.filter(|_| cluster == self.cluster && ready.node == node)
    }
}
