//! Decides whether the replicas of a dead node may be replaced, and where they go.

use std::collections::{BTreeMap, BTreeSet};

use throng_ops::members::{Change, ClusterView};

/// The state of a running member.
#[derive(Clone, Debug, Default)]
pub(super) struct Survivor {
    pub(super) is_draining: bool,
    /// The nodes to which it has a link.
    pub(super) links: Vec<u64>,
    /// The voters of the Raft groups that it leads, by their first shard.
    pub(super) leads: BTreeMap<u32, BTreeSet<u64>>,
    /// The average size of its Raft groups.
    pub(super) group_bytes: u64,
    /// How much it may receive.
    pub(super) room_bytes: u64,
}

/// Why a dead node is not replaced now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum Obstacle {
    #[error("node {0} does not answer at its operations port")]
    Silent(u64),
    #[error("node {0} still reaches it")]
    Reached(u64),
    #[error("node {0} is drained")]
    Drain(u64),
    #[error("shard {0} has no leader")]
    NoQuorum(u32),
    #[error("shard {0} is moving")]
    Moving(u32),
    #[error(
        "all other nodes have shard {0} already, or lack room for it; add a node, or let one that has returned stay"
    )]
    NoRoom(u32),
}

/// Returns the changes that take all replicas from `dead`. Unlike a balance, they give none to other dead nodes, and move no
/// others.
pub(super) fn plan(
    view: &ClusterView,
    dead: u64,
    mut survivors: BTreeMap<u64, Survivor>,
) -> Result<Vec<Change>, Obstacle> {
    check(view, dead, &survivors)?;
    let active = view.nodes.iter().filter(|it| it.state == "active" && survivors.contains_key(&it.node));
    let held = |node| groups(view).filter(|(_, nodes)| nodes.contains(&node)).count();
    let mut loads: BTreeMap<_, _> = active.map(|it| (it.node, held(it.node))).collect();
    let zone = |node: u64| view.nodes.iter().find(|it| it.node == node).map_or("", |it| &it.zone);
    let mut changes = vec![Change::Leave { node: dead }];
    for (shard, holders) in groups(view).filter(|(_, nodes)| nodes.contains(&dead)) {
        let remaining = || holders.iter().filter(|node| survivors.contains_key(node));
        let bytes = remaining().map(|node| survivors[node].group_bytes).max().unwrap_or(0);
        let shares_zone =
            |node| !zone(node).is_empty() && remaining().any(|other| zone(*other) == zone(node));
        let fit = loads
            .iter_mut()
            .filter(|(node, _)| !holders.contains(node) && survivors[node].room_bytes > bytes);
        let (&to, load) =
            fit.min_by_key(|(node, load)| (shares_zone(**node), **load)).ok_or(Obstacle::NoRoom(shard))?;
        *load += 1;
        survivors.get_mut(&to).expect("it was chosen among them").room_bytes -= bytes;
        changes.push(Change::Move { shard, from: dead, to });
    }
    Ok(changes)
}

fn check(view: &ClusterView, dead: u64, survivors: &BTreeMap<u64, Survivor>) -> Result<(), Obstacle> {
    if let Some((node, _)) = survivors.iter().find(|(_, it)| it.links.contains(&dead)) {
        return Err(Obstacle::Reached(*node));
    }
    if let Some((node, _)) = survivors.iter().find(|(_, it)| it.is_draining) {
        return Err(Obstacle::Drain(*node));
    }
    let mut moving = None;
    let mut is_receiving = false;
    for (shard, wanted) in groups(view) {
        let voters =
            survivors.values().find_map(|it| it.leads.get(&shard)).ok_or(Obstacle::NoQuorum(shard))?;
        moving = moving.or((!voters.iter().eq(wanted)).then_some(shard));
        is_receiving |= wanted.contains(&dead) && !voters.contains(&dead);
    }
    // One replacement ends before the next begins, but moves to the dead node would never end.
    moving.filter(|_| !is_receiving).map_or(Ok(()), |shard| Err(Obstacle::Moving(shard)))
}

/// Returns the first shard of each Raft group, with the nodes that should hold it.
fn groups(view: &ClusterView) -> impl Iterator<Item = (u32, &Vec<u64>)> {
    view.groups.iter().filter_map(|first| Some((*first, view.map.get(*first as usize)?)))
}

#[cfg(test)]
mod tests {
    use throng_ops::members::NodeView;

    use super::*;

    /// Nodes 1 to 3 hold both shards, and node 2 leads them. Nodes 1 and 6 are dead. Returns the nodes that get the shards.
    fn targets(zones: [&str; 6], change: impl Fn(u64, &mut Survivor)) -> Result<Vec<u64>, Obstacle> {
        let peer = ([127, 0, 0, 1], 1).into();
        let row = |(zone, node): (&str, u64)| NodeView {
            node,
            state: "active".into(),
            peer,
            client: None,
            ops: None,
            zone: zone.into(),
            speaks: 1,
        };
        let nodes = zones.into_iter().zip(1..).map(row).collect();
        let view = ClusterView {
            epoch: 1,
            founded_ms: None,
            version: 1,
            nodes,
            map: vec![vec![1, 2, 3]; 2],
            groups: vec![0, 1],
        };
        let survivor = |node| {
            let leads = (0..2).filter(|_| node == 2).map(|shard| (shard, [1, 2, 3].into())).collect();
            let mut survivor = Survivor { leads, group_bytes: 10, room_bytes: 100, ..Survivor::default() };
            change(node, &mut survivor);
            (node, survivor)
        };
        let target = |change| if let Change::Move { from: 1, to, .. } = change { Some(to) } else { None };
        Ok(plan(&view, 1, (2..=5).map(survivor).collect())?.into_iter().filter_map(target).collect())
    }

    #[test]
    fn replicas_go_to_running_nodes_with_room_and_prefer_an_unused_zone() {
        let zones = ["a", "b", "c", "b", "a", "a"];
        assert_eq!(targets([""; 6], |_, _| {}), Ok(vec![4, 5]));
        assert_eq!(targets(zones, |_, _| {}), Ok(vec![5, 5]));
        assert_eq!(targets(zones, |_, it| it.room_bytes = 15), Ok(vec![5, 4]));
    }

    #[test]
    fn a_node_that_dies_while_it_receives_a_shard_is_replaced() {
        assert_eq!(targets([""; 6], |_, it| drop(it.leads.insert(1, [2, 3, 6].into()))), Ok(vec![4, 5]));
    }

    #[test]
    fn nothing_moves_without_a_quorum_or_room_or_during_other_changes() {
        let obstacle = |change: fn(u64, &mut Survivor)| targets([""; 6], change).expect_err("an obstacle");
        assert_eq!(obstacle(|node, it| it.is_draining = node == 5), Obstacle::Drain(5));
        assert_eq!(obstacle(|node, it| it.links.extend((node == 4).then_some(1))), Obstacle::Reached(4));
        assert_eq!(obstacle(|_, it| drop(it.leads.remove(&1))), Obstacle::NoQuorum(1));
        assert_eq!(obstacle(|_, it| drop(it.leads.insert(1, [1, 2, 6].into()))), Obstacle::Moving(1));
        assert_eq!(obstacle(|node, it| it.room_bytes = 15 * u64::from(node == 4)), Obstacle::NoRoom(1));
    }
}
