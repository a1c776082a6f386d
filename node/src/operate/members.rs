//! `throng cluster nodes|leave|stay|move|balance|split`: shows and changes the nodes of a cluster and the placement of
//! its shards, through the operations port of any node.
//!
//! A change is a command to the metadata group, which updates the shard map. The Raft groups of the shards then follow
//! the map, one membership change at a time. The commands here wait until the actual members of all groups match the
//! map, and then until the cluster has settled.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{IsTerminal, Write};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use throng_ops::client;
use throng_ops::members::{COMMAND_TIMEOUT, Change, ClusterView, NodeView, POLL_EVERY, UNAVAILABLE_MAX};
use throng_ops::status::{BUSY_DISK, Status};
use throng_runtime::{out, outln};

use crate::cli::{
    ClusterBalanceArgs, ClusterLeaveArgs, ClusterMoveArgs, ClusterOpsArgs, ClusterSplitArgs, ClusterStayArgs,
};
use crate::error::Failure;
use crate::operate::operator::Operator;
use crate::operate::settle;

/// With fewer replicas, the failure of one node stops a shard or loses it.
const REPLICAS_SAFE: usize = 3;

/// The state of the shards, collected from the status of all nodes.
struct Seen {
    /// Numbers of replicas and of led shards, by node.
    replicas: BTreeMap<u64, (usize, usize)>,
    /// Members and voters of each shard, according to its leader; empty while its group has yet to split.
    members: Vec<Option<[BTreeSet<u64>; 2]>>,
    /// For each node that could not be queried, the reason.
    missing: Vec<String>,
}

impl Seen {
    /// Describes the nodes that could not be queried, if they may lead shards or hold up a split.
    fn obstacle(&self) -> Option<String> {
        let unseen = self.members.iter().filter(|members| members.is_none()).count();
        if unseen == 0
            && !self.missing.is_empty()
            && self.members.iter().flatten().any(|[members, _]| members.is_empty())
        {
            return Some(format!(
                "Raft groups split only once all their nodes run or leave: {}",
                self.missing.join(", ")
            ));
        }
        (unseen > 0 && !self.missing.is_empty())
            .then(|| format!("the leaders of {unseen} shards cannot be reached: {}", self.missing.join(", ")))
    }
}

/// Fetches the status of a member. An error is a clause for a longer message.
fn status_of(member: &NodeView) -> anyhow::Result<Status> {
    let node = member.node;
    let ops = member.ops_address().with_context(|| format!("node {node} has no operations port"))?;
    let status = client::status(ops).with_context(|| format!("node {node} does not answer at {ops}"))?;
    // This fails if `ops_listen` is on loopback: then all nodes have registered the same address.
    ensure!(status.ready.node == node, "node {} answers at {ops} instead of node {node}", status.ready.node);
    Ok(status)
}

/// Checks that a member has applied the removal of another node.
fn check_removal(member: &NodeView, removed: u64) -> anyhow::Result<()> {
    status_of(member)?;
    let view = client::cluster(member.ops_address().expect("its status came from there"))?;
    let is_member = view.nodes.iter().any(|row| row.node == removed && row.state != "gone");
    ensure!(!is_member, "node {} has not applied it", member.node);
    Ok(())
}

/// Queries all members.
fn look(view: &ClusterView) -> Seen {
    let members = vec![None; view.map.len()];
    let mut seen = Seen { replicas: BTreeMap::new(), members, missing: Vec::new() };
    for node in view.nodes.iter().filter(|node| node.state != "gone") {
        let router = match status_of(node) {
            Ok(status) => status.router,
            Err(reason) => {
                seen.missing.push(reason.to_string());
                None
            }
        };
        let Some(router) = router else { continue };
        seen.replicas.insert(node.node, (router.replicas, router.serving));
        for (shard, members) in router.shard_members.iter().enumerate() {
            let leader = router.shard_leader_term_applied.get(shard).map(|(leader, _, _)| *leader);
            if leader == Some(node.node)
                && let Some(place) = seen.members.get_mut(shard)
            {
                let voters = router.shard_voters.get(shard).into_iter().flatten();
                let wanted = view.groups.iter().rfind(|first| **first as usize <= shard);
                *place = Some(match router.shard_groups.get(shard) == wanted {
                    true => [members.iter().copied().collect(), voters.copied().collect()],
                    false => Default::default(),
                });
            }
        }
    }
    seen
}

/// Prints the nodes.
///
/// # Errors
/// [`Failure::Runtime`] if the node does not answer.
pub(crate) fn nodes(args: &ClusterOpsArgs) -> Result<(), Failure> {
    let view = client::cluster(args.ops)?;
    let seen = look(&view);
    let ClusterView { map, groups, epoch, version, .. } = &view;
    outln!(
        "{} shards, epoch {epoch} of the map, machine version {version}, {} Raft groups",
        map.len(),
        groups.len()
    );
    outln!(
        "node  state       assigned  replicas  leads  version  peers                  operations             zone"
    );
    for node in &view.nodes {
        let (replicas, leads) = match seen.replicas.get(&node.node) {
            Some((replicas, leads)) => (replicas.to_string(), leads.to_string()),
            None => ("?".into(), "?".into()),
        };
        let ops = node.ops.map(|ops| ops.to_string()).unwrap_or_default();
        outln!(
            "{:<5} {:<8} {:>11}  {replicas:>8}  {leads:>5}  {:>7}  {:<21}  {ops:<21}  {}",
            node.node,
            node.state,
            view.shards_of(node.node),
            node.speaks,
            node.peer.to_string(),
            node.zone
        );
    }
    for reason in &seen.missing {
        outln!("{reason}");
    }
    Ok(())
}

/// Removes nodes. Asks for confirmation if that leaves shards with fewer than three replicas.
///
/// # Errors
/// [`Failure::Config`] if a confirmation is needed but there is neither a terminal nor `--yes`; [`Failure::Runtime`] if
/// the cluster refuses or the shards do not move in time.
pub(crate) fn leave(args: &ClusterLeaveArgs) -> Result<(), Failure> {
    let nodes = Vec::from_iter(BTreeSet::from_iter(args.nodes.iter().copied()));
    let ops = args.ops.ops;
    let asked = client::status(ops)?.ready.node;
    if nodes.contains(&asked) {
        return Err(Failure::Config(format!(
            "{ops} belongs to node {asked} itself; use the operations address of another node"
        )));
    }
    let operator = Operator::find(&args.ops.operator, ops)?;
    await_leaders(ops)?;
    await_receivers(ops, &nodes, None)?;
    check_room(ops, &nodes)?;
    let (before, after) = client::cluster(ops)?.replicas_without(&nodes);
    if after < before && (1..REPLICAS_SAFE).contains(&after) && !args.yes {
        confirm(&warning(&nodes, before, after))?;
    }
    for &node in &nodes {
        say(&operator, ops, &Change::Leave { node })?;
        outln!("node {node} is leaving; its shards are moving to other nodes");
    }
    say(&operator, ops, &Change::Balance { replicas: 0 })?;
    await_members(ops, args.wait.timeout)?;
    nodes.iter().try_for_each(|&node| say(&operator, ops, &Change::Gone { node }))?;
    nodes.iter().try_for_each(|&node| await_removal(ops, node))?;
    settle::after_change(ops, &args.wait)?;
    report_replicas(ops)?;
    for node in nodes {
        outln!("node {node} is no longer a member; its process can be stopped and its data removed");
    }
    Ok(())
}

/// Waits until the node at `ops` has links to all that a balance may give shards: the active ones, and one that will stay.
fn await_receivers(ops: SocketAddr, leaving: &[u64], staying: Option<u64>) -> Result<(), Failure> {
    let deadline = Instant::now() + UNAVAILABLE_MAX;
    let receives = |it: &NodeView| match it.state.as_str() {
        "active" => !leaving.contains(&it.node),
        "leaving" => staying == Some(it.node),
        _ => false,
    };
    loop {
        let Status { ready, router, .. } = client::status(ops)?;
        let is_lost =
            |node: &u64| *node != ready.node && router.as_ref().is_some_and(|it| !it.links_up.contains(node));
        match client::cluster(ops)?.nodes.into_iter().filter(receives).map(|it| it.node).find(is_lost) {
            None => return Ok(()),
            Some(_) if Instant::now() < deadline => std::thread::sleep(POLL_EVERY),
            Some(node) => {
                return Err(Failure::Runtime(format!(
                    "nothing was changed, because node {node} is down and would receive shards; start it, or name all lost \
                     nodes in one `throng cluster leave`"
                )));
            }
        }
    }
}

/// Refuses to move the shards of leaving nodes onto a node whose disk is full.
fn check_room(ops: SocketAddr, leaving: &[u64]) -> Result<(), Failure> {
    let stays = |it: &NodeView| it.state == "active" && !leaving.contains(&it.node);
    let is_full = |it: &NodeView| {
        let router = status_of(it).ok().and_then(|status| status.router);
        router.is_some_and(|router| router.busy.iter().any(|reason| reason == BUSY_DISK))
    };
    match client::cluster(ops)?.nodes.into_iter().filter(stays).find(is_full) {
        None => Ok(()),
        Some(NodeView { node, .. }) => Err(Failure::Runtime(format!(
            "nothing was changed, because node {node} has a full disk and would receive shards; make room on it first"
        ))),
    }
}

/// Waits until the leader of every shard can be reached, since only the leaders know when a node may go.
fn await_leaders(ops: SocketAddr) -> Result<(), Failure> {
    let deadline = Instant::now() + UNAVAILABLE_MAX;
    let has_unseen = |seen: &Seen| seen.members.contains(&None);
    while let Some(obstacle) =
        Some(look(&client::cluster(ops)?)).filter(has_unseen).and_then(|seen| seen.obstacle())
    {
        if Instant::now() >= deadline {
            return Err(Failure::Runtime(format!(
                "nothing was changed, because {obstacle}; this machine must reach the ops_listen address of every node"
            )));
        }
        std::thread::sleep(POLL_EVERY);
    }
    Ok(())
}

/// Waits until the other nodes have applied a removal. Until then, they accept links from the removed node.
fn await_removal(ops: SocketAddr, node: u64) -> Result<(), Failure> {
    let deadline = Instant::now() + COMMAND_TIMEOUT;
    let mut unaware = client::cluster(ops)?.nodes;
    unaware.retain(|member| member.state != "gone");
    loop {
        let mut reasons = Vec::new();
        unaware.retain(|member| {
            check_removal(member, node).map_err(|why| reasons.push(why.to_string())).is_err()
        });
        if unaware.is_empty() {
            return Ok(());
        }
        if Instant::now() >= deadline {
            outln!(
                "not all nodes have confirmed the removal: {}; until a node has applied it, it accepts links from node {node}",
                reasons.join(", ")
            );
            return Ok(());
        }
        std::thread::sleep(POLL_EVERY);
    }
}

/// Explains the risk of having only one or two replicas of each shard.
fn risk(replicas: usize) -> &'static str {
    match replicas {
        1 => "the failure of one disk loses messages for good",
        _ => "the failure of one node stops its shards",
    }
}

/// Explains what the departure of these nodes costs.
fn warning(nodes: &[u64], before: usize, after: usize) -> String {
    let nodes = Vec::from_iter(nodes.iter().map(|node| format!("node {node}"))).join(" and ");
    let risk = risk(after);
    format!(
        "without {nodes}, every shard has {after} of {before} replicas, and {risk}; another node can join first (throng \
         cluster join, or throng serve --join)"
    )
}

/// Asks for confirmation on the terminal.
fn confirm(warning: &str) -> Result<(), Failure> {
    if !std::io::stdin().is_terminal() {
        return Err(Failure::Config(format!("{warning}; use --yes to remove it anyway")));
    }
    out!("{warning}\nremove the node anyway? [y/N] ");
    let mut answer = String::new();
    let asked = std::io::stdout().flush().and_then(|()| std::io::stdin().read_line(&mut answer));
    asked.map_err(|e| Failure::runtime("cannot read the answer", e))?;
    match answer.trim().to_ascii_lowercase().as_str() {
        "y" | "yes" => Ok(()),
        _ => Err(Failure::Runtime("nothing was changed".into())),
    }
}

/// Cancels the removal of a node that has not left yet.
///
/// # Errors
/// [`Failure::Runtime`] if the cluster refuses or the shards do not move in time.
pub(crate) fn stay(args: &ClusterStayArgs) -> Result<(), Failure> {
    let ops = args.ops.ops;
    let operator = Operator::find(&args.ops.operator, ops)?;
    await_receivers(ops, &[], Some(args.node))?;
    say(&operator, ops, &Change::Stay { node: args.node })?;
    say(&operator, ops, &Change::Balance { replicas: 0 })?;
    outln!("node {} stays and receives shards again", args.node);
    await_members(ops, args.wait.timeout)?;
    report_replicas(ops)?;
    settle::after_change(ops, &args.wait)
}

/// Moves one replica to another node.
///
/// # Errors
/// [`Failure::Runtime`] if the cluster refuses or the replica does not move in time.
pub(crate) fn move_replica(args: &ClusterMoveArgs) -> Result<(), Failure> {
    let ClusterMoveArgs { shard, from, to, .. } = *args;
    let operator = Operator::find(&args.ops.operator, args.ops.ops)?;
    say(&operator, args.ops.ops, &Change::Move { shard, from, to })?;
    await_members(args.ops.ops, args.wait.timeout)?;
    settle::after_change(args.ops.ops, &args.wait)
}

/// Spreads the shards over the active nodes.
///
/// # Errors
/// [`Failure::Runtime`] if the cluster refuses or the replicas do not move in time.
pub(crate) fn balance(args: &ClusterBalanceArgs) -> Result<(), Failure> {
    let operator = Operator::find(&args.ops.operator, args.ops.ops)?;
    await_joining(args.ops.ops)?;
    await_receivers(args.ops.ops, &[], None)?;
    say(&operator, args.ops.ops, &Change::Balance { replicas: args.replicas.unwrap_or(0) })?;
    let active = client::cluster(args.ops.ops)?.nodes.iter().filter(|node| node.state == "active").count();
    if args.replicas.is_some_and(|replicas| replicas as usize > active) {
        outln!("the cluster has only {active} active nodes, and no shard can have more replicas than that");
    }
    if args.replicas.is_some_and(|replicas| (active..REPLICAS_SAFE).contains(&replicas.into())) {
        outln!("repeat --replicas when you add nodes, or the shards get {REPLICAS_SAFE} replicas");
    }
    report_replicas(args.ops.ops)?;
    await_members(args.ops.ops, args.wait.timeout)?;
    settle::after_change(args.ops.ops, &args.wait)
}

/// Prints the number of replicas in the map, with a warning if it is too low to survive a failure.
fn report_replicas(ops: SocketAddr) -> Result<(), Failure> {
    let view = client::cluster(ops)?;
    let replicas = view.replicas();
    outln!("every shard has {replicas} {}", if replicas == 1 { "replica" } else { "replicas" });
    if replicas < REPLICAS_SAFE {
        let active = view.nodes.iter().filter(|node| node.state == "active").count();
        let nodes = if active < REPLICAS_SAFE { format!(" on {REPLICAS_SAFE} nodes") } else { String::new() };
        outln!(
            "warning: {}; `throng cluster balance --replicas {REPLICAS_SAFE}`{nodes} prevents that",
            risk(replicas)
        );
    }
    Ok(())
}

/// Splits the Raft groups.
///
/// # Errors
/// [`Failure::Config`] if there are fewer shards; [`Failure::Runtime`] if the groups do not split in time.
pub(crate) fn split(args: &ClusterSplitArgs) -> Result<(), Failure> {
    let ops = args.ops.ops;
    let groups = args.groups;
    let before = client::cluster(ops)?;
    let least = before.groups.len();
    let most = before.map.len();
    if !(least..=most).contains(&(groups as usize)) {
        return Err(Failure::Config(format!(
            "choose {least} to {most} groups: they never merge, and each needs a shard"
        )));
    }
    say(&Operator::find(&args.ops.operator, ops)?, ops, &Change::Split { groups })?;
    await_members(ops, args.wait.timeout)?;
    settle::after_change(ops, &args.wait)?;
    outln!(
        "{} Raft groups; a node starts more router loops for them at its next restart",
        client::cluster(ops)?.groups.len()
    );
    Ok(())
}

/// Waits for nodes that have just joined, so that they receive shards too. Gives up on a node that takes too long.
fn await_joining(ops: SocketAddr) -> Result<(), Failure> {
    let deadline = Instant::now() + UNAVAILABLE_MAX;
    loop {
        let view = client::cluster(ops)?;
        let Some(joining) = view.nodes.iter().find(|node| node.state == "joining") else { return Ok(()) };
        if Instant::now() >= deadline {
            outln!("node {} is still joining and receives no shards yet", joining.node);
            return Ok(());
        }
        std::thread::sleep(POLL_EVERY);
    }
}

fn say(operator: &Operator, ops: SocketAddr, change: &Change) -> Result<(), Failure> {
    let body = serde_json::to_string(change).expect("plain fields always serialize");
    operator.post(ops, "/cluster", &body, UNAVAILABLE_MAX + COMMAND_TIMEOUT).map(drop)
}

/// Waits until the members of all groups match the map, and prints the progress.
fn await_members(ops: SocketAddr, timeout_s: u64) -> Result<(), Failure> {
    let begun = Instant::now();
    let mut said = None;
    let mut is_obstacle_named = false;
    loop {
        let view = client::cluster(ops)?;
        let seen = look(&view);
        // Voters must match too: a new replica replaces an old one only once it can vote.
        let is_so = |(wanted, seen): &(&Vec<u64>, &Option<[BTreeSet<u64>; 2]>)| {
            seen.as_ref().is_some_and(|sets| sets.iter().all(|set| set.iter().eq(wanted.iter())))
        };
        let open = view.map.iter().zip(&seen.members).filter(|pair| !is_so(pair)).count();
        if open == 0 {
            outln!("all {} shards are in place after {:.1?}", view.map.len(), begun.elapsed());
            return Ok(());
        }
        if said != Some(open) {
            outln!("{open} of {} shards are still moving", view.map.len());
            said = Some(open);
        }
        let obstacle = seen.obstacle();
        if let Some(obstacle) =
            obstacle.as_ref().filter(|_| begun.elapsed() > UNAVAILABLE_MAX && !is_obstacle_named)
        {
            outln!("{obstacle}");
            is_obstacle_named = true;
        }
        if begun.elapsed() > Duration::from_secs(timeout_s) {
            let reason = obstacle.map(|obstacle| format!(" ({obstacle})")).unwrap_or_default();
            return Err(Failure::Runtime(format!(
                "{open} shards did not finish moving within {timeout_s} s{reason}; the moves continue (see throng cluster nodes)"
            )));
        }
        std::thread::sleep(POLL_EVERY);
    }
}

#[cfg(test)]
mod tests {
    use std::io::BufRead;

    use super::*;

    fn view(states: &[&str], map: &[&[u64]]) -> ClusterView {
        let node = |(state, node): (&&str, u64)| NodeView {
            node,
            state: (*state).to_owned(),
            peer: ([127, 0, 0, 1], 1).into(),
            client: None,
            ops: None,
            zone: String::new(),
            speaks: 1,
        };
        let nodes = states.iter().zip(1..).map(node).collect();
        ClusterView {
            founded_ms: None,
            epoch: 1,
            version: 1,
            nodes,
            groups: vec![0],
            map: map.iter().map(|nodes| nodes.to_vec()).collect(),
        }
    }

    #[test]
    fn a_departure_costs_a_replica_only_if_no_other_node_can_hold_it() {
        let three = ["active", "active", "active"];
        assert_eq!(view(&three, &[&[1, 2, 3]]).replicas_without(&[3]), (3, 2));
        let four = ["active", "active", "active", "active"];
        assert_eq!(view(&four, &[&[1, 2, 3], &[2, 3, 4]]).replicas_without(&[4]), (3, 3));
        // Asked again after a time-out: the map is laid out without it already.
        assert_eq!(view(&["active", "active", "leaving"], &[&[1, 2]]).replicas_without(&[3]), (2, 2));
    }

    fn status_of_node_one(ops: SocketAddr) -> serde_json::Value {
        use serde_json::json;
        use throng_ops::status::{Build, ClockView, Resources};

        let mut status = json!({
            "ready": { "pid": 1, "node": 1, "ops": ops }, "cluster": "", "zone": "", "build": Build::default(),
            "resources": Resources::default(), "clock": ClockView::default(),
        });
        for (names, value) in [
            ("epoch resident_bytes gateway_sessions acked_sends voters unknown_messages", json!(1)),
            ("is_quick_build is_draining is_cut_off", json!(false)),
            ("connection_bytes denials closes send_refusals refused_requests health", json!({})),
            ("drain_endpoints gateways public_certificates", json!([])),
        ] {
            for name in names.split(' ') {
                status[name] = value.clone();
            }
        }
        status
    }

    /// Answers every request at an operations port as node 1.
    fn node_one() -> SocketAddr {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
        let ops = listener.local_addr().expect("bound");
        std::thread::spawn(move || {
            for mut stream in listener.incoming().map_while(Result::ok) {
                let request = std::io::BufReader::new(stream.try_clone().expect("a cloned handle"));
                let mut head = request.lines().map_while(Result::ok).take_while(|line| !line.is_empty());
                let is_cluster = head.next().is_some_and(|line| line.contains("/cluster"));
                head.for_each(drop);
                let view =
                    serde_json::json!({ "epoch": 1, "version": 1, "nodes": [], "map": [], "groups": [] });
                let body = if is_cluster { view } else { status_of_node_one(ops) };
                write!(stream, "HTTP/1.1 200 OK\r\n\r\n{body}").expect("sent");
            }
        });
        ops
    }

    #[test]
    fn a_node_does_not_answer_for_another_one_with_the_same_operations_address() {
        let mut view = view(&["active", "active"], &[&[1, 2]]);
        let ops = node_one();
        view.nodes.iter_mut().for_each(|node| node.ops = Some(ops));
        check_removal(&view.nodes[0], 3).expect("node 1 answers for itself");
        let reason = format!("node 1 answers at {ops} instead of node 2");
        assert_eq!(check_removal(&view.nodes[1], 3).expect_err("another node").to_string(), reason);
        let obstacle = look(&view).obstacle().expect("no leader was found");
        assert!(obstacle.contains("leaders of 1 shards") && obstacle.contains(&reason), "{obstacle}");
    }

    #[test]
    fn changes_round_trip_and_other_text_is_refused() {
        for change in [
            Change::Leave { node: 3 },
            Change::Stay { node: 3 },
            Change::Gone { node: 3 },
            Change::Move { shard: 7, from: 1, to: 4 },
            Change::Balance { replicas: 3 },
        ] {
            let text = serde_json::to_string(&change).expect("serializes");
            assert_eq!(serde_json::from_str::<Change>(&text).expect("reads"), change);
        }
        for text in ["", "{}", r#"{"leave":{}}"#, r#"{"leave":{"node":1,"x":2}}"#, r#"{"explode":{}}"#] {
            assert!(serde_json::from_str::<Change>(text).is_err(), "{text}");
        }
    }
}
