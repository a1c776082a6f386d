//! Finds the node from which a shard can be copied.

use std::collections::BTreeSet;
use std::net::SocketAddr;

use anyhow::anyhow;
use throng_ops::client;
use throng_ops::members::NodeView;
use throng_ops::status::{ClockView, RouterView, Status};

use crate::archive::manifest::Manifest;
use crate::archive::name;
use crate::error::Failure;

/// The nodes of a cluster, as they were when they were last asked.
pub(super) struct Nodes {
    /// The operations addresses from the command line. The first one has answered.
    given: Vec<SocketAddr>,
    cluster: String,
    epoch: u64,
    pub(super) founded_ms: Option<u64>,
    /// The time of the first node when it was found. It checks its clock, which a command cannot do.
    pub(super) clock: ClockView,
    answers: Vec<Answer>,
    /// Members of the cluster that did not answer, with their addresses.
    silent: Vec<String>,
}

struct Answer {
    ops: SocketAddr,
    node: u64,
    router: RouterView,
    database_id: Option<String>,
    replaced: Vec<String>,
}

impl Nodes {
    /// Asks the given nodes, and the members that the first one to answer knows.
    pub(super) fn find(mut given: Vec<SocketAddr>) -> Result<Self, Failure> {
        let mut found = Err(Failure::Config("--ops is empty".into()));
        for (place, ops) in given.iter().enumerate() {
            found = match client::status(*ops) {
                Ok(Status { router: None, .. }) => Err(Failure::Runtime(format!(
                    "{ops} does not have the storage role; add a node that has it to --ops"
                ))),
                answer => answer.map(|status| (place, status)).map_err(Failure::from),
            };
            if found.is_ok() {
                break;
            }
        }
        let (place, Status { cluster, epoch, clock, .. }) = found?;
        given.swap(0, place);
        let mut nodes =
            Self { given, cluster, epoch, founded_ms: None, clock, answers: Vec::new(), silent: Vec::new() };
        nodes.refresh();
        Ok(nodes)
    }

    pub(super) fn first(&self) -> SocketAddr {
        self.given[0]
    }

    /// Returns the id of the cluster, hexadecimal.
    pub(super) fn cluster(&self) -> &str {
        &self.cluster
    }

    /// Returns the cluster as the names of its backups have it.
    pub(super) fn history(&self) -> String {
        name::history(&self.cluster, self.epoch)
    }

    /// Returns the addresses of the nodes that have answered.
    pub(super) fn answering(&self) -> impl Iterator<Item = SocketAddr> {
        self.answers.iter().map(|answer| answer.ops)
    }

    /// Returns the clusters that this one has replaced. Its last backup remembers them when the node that knew has left.
    pub(super) fn replaced(&self, last: Option<&Manifest>) -> Vec<String> {
        let known = self.answers.iter().map(|answer| &answer.replaced).chain(last.map(|last| &last.replaced));
        BTreeSet::from_iter(known.flatten()).into_iter().cloned().collect()
    }

    /// Asks all nodes again. Nodes of other clusters are ignored, because they must not receive the operator token.
    pub(super) fn refresh(&mut self) {
        let view = client::cluster(self.first()).ok();
        self.founded_ms = view.as_ref().and_then(|view| view.founded_ms).or(self.founded_ms);
        let mut members = view.map(|view| view.nodes).unwrap_or_default();
        members.retain(|member| member.state != "gone");
        let registered = members.iter().filter_map(NodeView::ops_address);
        let addresses: BTreeSet<_> = self.given.iter().copied().chain(registered).collect();
        let ask = |ops| match client::status(ops) {
            Ok(Status { ready, cluster, epoch, router: Some(router), database_id, backups, .. })
                if cluster == self.cluster && epoch == self.epoch =>
            {
                let replaced = backups.map(|view| view.replaced).unwrap_or_default();
                Some(Answer { ops, node: ready.node, router, database_id, replaced })
            }
            _ => None,
        };
        self.answers = std::thread::scope(|scope| {
            let asked: Vec<_> = addresses.into_iter().map(|ops| scope.spawn(move || ask(ops))).collect();
            asked.into_iter().filter_map(|thread| thread.join().ok()?).collect()
        });
        members.retain(|member| self.answers.iter().all(|answer| answer.node != member.node));
        let describe = |(node, ops): (u64, Option<SocketAddr>)| match ops {
            Some(ops) => format!("node {node} does not answer at {ops}"),
            None => format!("node {node} has not registered its operations port"),
        };
        self.silent =
            members.iter().map(|member| (member.node, member.ops_address())).map(describe).collect();
    }

    /// Checks that no node has another database of accounts than the first, from which the backup takes them.
    pub(super) fn check_databases(&self, has_accounts: bool) -> anyhow::Result<()> {
        let mut users = self.answers.iter().filter(|answer| answer.database_id.is_some());
        let Some(one) = users.next() else { return Ok(()) };
        match users.find(|other| other.database_id != one.database_id) {
            Some(other) => Err(anyhow!(
                "nodes {} and {} use different databases; give all nodes the same one",
                one.node,
                other.node
            )),
            None if has_accounts => Ok(()),
            None => Err(anyhow!(
                "node {} has a database, but the node at {} has none; give it the same accounts.database",
                one.node,
                self.first()
            )),
        }
    }

    /// Returns the address of the node that leads a shard in the highest term.
    pub(super) fn leader(&self, shard: u32) -> anyhow::Result<SocketAddr> {
        let leaders = self.replicas(shard).filter(|(answer, (leader, ..))| *leader == answer.node);
        let leader = leaders.max_by_key(|(_, (_, term, _))| *term).map(|(answer, _)| answer.ops);
        leader.ok_or_else(|| {
            let advice =
                "--ops takes further addresses, and --without-quorum accepts replicas without a leader";
            self.explain(&format!("no node that answers leads it ({advice})"))
        })
    }

    /// Returns the address of the node that has applied most of a shard.
    pub(super) fn newest(&self, shard: u32) -> anyhow::Result<SocketAddr> {
        let newest = self.replicas(shard).max_by_key(|(_, (.., applied))| *applied);
        newest.map(|(answer, _)| answer.ops).ok_or_else(|| self.explain("no node that answers has a replica"))
    }

    /// Returns the sum of the newest log positions of all shards, if each has a replica that answers.
    pub(super) fn applied(&self, shards: u32) -> Option<u64> {
        (0..shards).map(|shard| self.replicas(shard).map(|(_, (.., applied))| applied).max()).sum()
    }

    /// Returns the nodes with rows of a shard, each with the leader that it knows, its term and its applied entry.
    fn replicas(&self, shard: u32) -> impl Iterator<Item = (&Answer, (u64, u64, u64))> {
        self.answers.iter().filter_map(move |answer| {
            let position = answer.router.shard_leader_term_applied.get(shard as usize)?;
            (position.2 > 0).then_some((answer, *position))
        })
    }

    fn explain(&self, problem: &str) -> anyhow::Error {
        anyhow!(self.silent.iter().fold(problem.to_owned(), |text, node| format!("{text}; {node}")))
    }
}
