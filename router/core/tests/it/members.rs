//! Nodes that join and leave: the metadata group, and shards that follow its map.

use throng_router_core::meta::{MetaCommand, MetaDone, MetaError, MetaRefused, NodeState};
use throng_storage_core::entry::PeerId;
use throng_wire::frame::{Online, OnlineList, Page, PresenceStatus, SyncEntry, Synced};
use throng_wire::ids::*;
use throng_wire::link::*;

use crate::harness::{channel, user};
use crate::world::*;

impl World {
    /// Sends a command to the metadata group from a node and waits for the answer.
    pub(crate) fn meta(&mut self, node: u64, command: &MetaCommand) -> Result<MetaDone, MetaError> {
        for ticket in 1_000 * self.now.as_millis().. {
            let now = self.now;
            self.node(node).router.handle_meta(now, ticket, command);
            for _ in 0..200 {
                self.pass_ms(20);
                match self.node(node).done.get(&ticket) {
                    Some(Err(MetaError::Unavailable)) => break,
                    Some(result) => return *result,
                    None => {}
                }
            }
            assert!(ticket % 1_000 < 50, "the metadata group never answers");
        }
        unreachable!("tickets do not end")
    }

    /// Adds a node: it asks node 1 for a number, starts, and becomes active.
    fn join(&mut self, id: u64) {
        self.until("the cluster is founded", |world| !world.node(1).nodes.is_empty());
        let command = MetaCommand::Register { number: None, node: registration(NodeId(id)) };
        assert_eq!(self.meta(1, &command), Ok(MetaDone::Registered(NodeId(id))));
        self.start_another(id);
        self.until("the node is active", |world| {
            let state = |node: u64, world: &mut Self| {
                world.node(node).router.machines().meta()?.node(NodeId(id)).map(|row| row.state)
            };
            state(1, world) == Some(NodeState::Active) && state(id, world) == Some(NodeState::Active)
        });
    }

    fn until(&mut self, what: &str, is_so: impl Fn(&mut Self) -> bool) {
        for _ in 0..3_000 {
            if is_so(self) {
                return;
            }
            self.pass_ms(20);
        }
        panic!("timed out waiting until {what}");
    }

    /// The voters of a shard, according to its leader; empty while a change is in progress.
    fn members(&mut self, shard: ShardId) -> Vec<u64> {
        let leader = self.leader(shard);
        let router = &self.node(leader).router;
        let conf = router.groups().conf(router.group_of(shard));
        if !conf.learners.is_empty() || conf.is_joint() {
            return Vec::new(); // a change is in progress
        }
        let mut nodes: Vec<u64> = conf.members().map(|peer| PeerId(peer).node().0).collect();
        nodes.sort_unstable();
        nodes
    }

    /// Waits until every shard has the members that the map wants.
    fn await_placement(&mut self) {
        self.until("the shards are where they should be", |world| {
            (0..world.shards).map(ShardId).all(|shard| {
                let map = world.node(1).router.machines().meta().expect("it has a copy").replicas(shard);
                let wanted: Vec<u64> = map.iter().map(|node| node.0).collect();
                world.members(shard) == wanted
            })
        });
    }
}

#[test]
fn a_cluster_is_founded_by_the_nodes_it_was_formatted_with() {
    let mut world = World::new(3, 4);
    world.until("all know all", |world| (1..=3).all(|id| world.node(id).nodes == [1, 2, 3]));
    for id in 1..=3 {
        let meta = world.node(id).router.machines().meta().expect("it has a copy").clone();
        assert_eq!((meta.epoch(), meta.replicas(ShardId(3)).len()), (1, 3));
    }
    // The cluster is founded only once: after a restart it stays as it was.
    world.pass_ms(2_000);
    world.restart(NodeId(2));
    assert_eq!(world.node(2).nodes, [1, 2, 3], "announced at the start");
}

/// The metadata group has few entries, which lie in the oldest segments. If they were never dropped, no log would ever
/// shrink.
#[test]
fn a_log_over_its_budget_also_drops_metadata_entries() {
    let mut world = World::new(3, 4);
    world.until("it is founded", |world| (1..=3).all(|id| world.node(id).nodes == [1, 2, 3]));
    world.pass_ms(2_000);
    let now = world.now;
    let metadata = ShardId(4);
    for id in 1..=3 {
        world.node(id).router.handle_log_over_budget(now, &[metadata, ShardId(5)]);
        world.run();
        world.pass_ms(1_000);
        world.node(id).router.handle_log_over_budget(now, &[metadata, ShardId(5)]);
        world.run();
        assert!(world.node(id).truncated.contains(&metadata), "node {id}");
    }
}

#[test]
fn commands_reach_the_leader_from_every_node_and_refusals_return() {
    let mut world = World::new(3, 2);
    world.until("it is founded", |world| world.node(1).nodes.len() == 3);
    for id in 1..=3 {
        let unknown = MetaCommand::SetState { node: NodeId(9), state: NodeState::Leaving };
        let refused = Err(MetaError::Refused(MetaRefused::UnknownNode));
        assert_eq!(world.meta(id, &unknown), refused, "asked at {id}");
        assert_eq!(world.meta(id, &MetaCommand::Balance { replicas: 3 }), Ok(MetaDone::Unchanged));
    }
    // Without a majority the answer is that the outcome is unknown.
    world.cut_off.extend([NodeId(2), NodeId(3)]);
    world.pass_ms(3_000);
    let now = world.now;
    world.node(1).router.handle_meta(now, 7, &MetaCommand::Balance { replicas: 1 });
    world.pass_ms(5_000);
    assert_eq!(world.node(1).done.get(&7), Some(&Err(MetaError::Unavailable)));
}

#[test]
fn a_cluster_grows_from_one_node_to_three_and_five_and_keeps_everything() {
    let mut world = World::new(1, 4);
    let mut stored = 1;
    world.group(channel(1), &[1, 2]);
    let send = |world: &mut World, stored: &mut u64| {
        *stored += 1;
        let seq = world.publish(channel(1), user(1), *stored, "on the way").expect("it serves");
        assert_eq!(seq, *stored + 1, "no gap and no repeat");
    };
    for id in 2..=3 {
        send(&mut world, &mut stored);
        world.join(id);
    }
    assert!(matches!(world.meta(3, &MetaCommand::Balance { replicas: 3 }), Ok(MetaDone::Changed(_))));
    send(&mut world, &mut stored);
    world.await_placement();
    assert!((0..4).all(|shard| world.members(ShardId(shard)) == [1, 2, 3]));
    for id in 4..=5 {
        send(&mut world, &mut stored);
        world.join(id);
    }
    assert!(matches!(world.meta(5, &MetaCommand::Balance { replicas: 0 }), Ok(MetaDone::Changed(_))));
    send(&mut world, &mut stored);
    world.await_placement();
    let held: Vec<usize> = (1..=5)
        .map(|id| (0..4).filter(|shard| world.members(ShardId(*shard)).contains(&id)).count())
        .collect();
    assert_eq!(held.iter().sum::<usize>(), 12);
    assert!(held.iter().all(|count| (2..=3).contains(count)), "{held:?}");
    // The founding node leaves, and nothing is lost.
    for command in [
        MetaCommand::SetState { node: NodeId(1), state: NodeState::Leaving },
        MetaCommand::Balance { replicas: 0 },
    ] {
        assert!(matches!(world.meta(2, &command), Ok(MetaDone::Changed(_))));
    }
    world.await_placement();
    assert!((0..4).all(|shard| !world.members(ShardId(shard)).contains(&1)));
    let gone = MetaCommand::SetState { node: NodeId(1), state: NodeState::Gone };
    assert!(matches!(world.meta(2, &gone), Ok(MetaDone::Changed(_))));
    world.until("it is not a member", |world| world.node(2).nodes == [2, 3, 4, 5]);
    world.cut_off.insert(NodeId(1));
    send(&mut world, &mut stored);
    match world.fetch(channel(1), user(2), 0) {
        Answer::Page(Page { head, events, .. }) => {
            assert_eq!((head.0, events.len() as u64), (stored + 1, stored + 1));
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_dead_node_is_replaced() {
    let mut world = World::new(3, 2);
    world.group(channel(1), &[1, 2]);
    world.until("it is founded", |world| world.node(1).nodes.len() == 3);
    world.cut_off.insert(NodeId(3));
    world.join(4);
    for command in [
        MetaCommand::SetState { node: NodeId(3), state: NodeState::Leaving },
        MetaCommand::Balance { replicas: 0 },
    ] {
        assert!(matches!(world.meta(2, &command), Ok(MetaDone::Changed(_))));
    }
    world.await_placement();
    assert!((0..2).all(|shard| world.members(ShardId(shard)) == [1, 2, 4]));
    // Now another node may fail.
    world.cut_off.insert(NodeId(2));
    assert_eq!(world.publish(channel(1), user(1), 1, "still there"), Ok(3));
}

#[test]
fn inbox_rows_reach_shards_without_a_local_replica() {
    let mut world = World::new(1, 8);
    world.join(2);
    world.join(3);
    assert!(matches!(world.meta(1, &MetaCommand::Balance { replicas: 1 }), Ok(MetaDone::Changed(_))));
    world.await_placement();
    let holders: Vec<Vec<u64>> = (0..8).map(|shard| world.members(ShardId(shard))).collect();
    assert!(holders.iter().all(|nodes| nodes.len() == 1), "{holders:?}");
    for n in 1..=6 {
        world.group(channel(n), &[n, n + 1]);
        assert_eq!(world.publish(channel(n), user(n), 1, "hello"), Ok(3));
    }
    world.pass_ms(8_000);
    for n in 1..=6 {
        let Ok(Answer::Synced(Synced { entries, .. })) = world.call(user(n + 1), sync(0)) else {
            panic!("no inbox")
        };
        let head = |entry: &SyncEntry| (entry.channel == channel(n)).then_some(entry.head.0);
        assert_eq!(entries.iter().find_map(head), Some(3), "of {n}");
    }
}

/// SPEC W-PRES-8. A node without a replica of a user's shard must not keep asking a node that is dead.
#[test]
fn presence_is_found_in_shards_without_a_local_replica() {
    let mut world = World::new(3, 16);
    (4..=5).for_each(|id| world.join(id));
    assert!(matches!(world.meta(1, &MetaCommand::Balance { replicas: 3 }), Ok(MetaDone::Changed(_))));
    world.await_placement();
    let members: Vec<u8> = (1..=60).collect();
    world.group(channel(1), &members);
    let ask = Op::Online(Online { channel: channel(1), users: members.into_iter().map(user).collect() });
    for dead in 1..=5 {
        world.cut_off = [NodeId(dead)].into();
        world.pass_ms(20_000);
        let knows_all = |_| match world.call(user(1), ask.clone()) {
            Ok(Answer::OnlineList(OnlineList { states })) => {
                states.iter().all(|state| state.0 == PresenceStatus::Offline)
            }
            other => panic!("{other:?}"),
        };
        assert!((0..8).any(knows_all), "without node {dead}");
    }
}

impl World {
    /// The term of each shard's leader, and the number of its group.
    fn terms_and_groups(&mut self) -> (Vec<u64>, Vec<u32>) {
        let of = |shard| {
            let leader = self.leader(ShardId(shard));
            let router = &self.node(leader).router;
            let group = router.group_of(ShardId(shard));
            (router.groups().term(group), group.0)
        };
        (0..64).map(of).unzip()
    }

    /// Sends the message with this number to each of forty groups, and creates them before the first one.
    fn send_to_forty(&mut self, number: u64) {
        for id in (1..=40).map(channel) {
            if number == 1 {
                self.group(id, &[1, 2]);
            }
            assert_eq!(self.publish(id, user(1), number, "hello").ok(), Some(number + 2));
        }
    }
}

#[test]
fn a_split_needs_no_election_and_waits_for_all_voters() {
    let mut world = World::new(3, 64);
    world.send_to_forty(1);
    world.cut_off.insert(NodeId(3));
    world.pass_ms(3_000);
    let (terms, founding) = world.terms_and_groups();
    assert_eq!(founding, [[0; 16], [16; 16], [32; 16], [48; 16]].concat());
    assert_eq!(world.meta(1, &MetaCommand::Split { groups: 64 }), Ok(MetaDone::Changed(2)));
    world.pass_ms(3_000);
    assert_eq!(world.terms_and_groups().1, founding);
    world.cut_off.clear();
    world.pass_ms(3_000);
    assert_eq!(world.terms_and_groups(), (terms, (0..64).collect()));
    world.send_to_forty(2);
    assert_eq!(world.meta(1, &MetaCommand::Split { groups: 8 }), Ok(MetaDone::Unchanged));
}

/// The loops of the learner's node may be too narrow for the group as it is, and refuse each of its snapshots.
#[test]
fn a_split_does_not_wait_for_a_dead_voter_while_a_learner_waits_for_its_copy() {
    let mut world = World::new(3, 64);
    world.send_to_forty(1);
    world.join(4);
    world.cut_off.insert(NodeId(4));
    let shard = ShardId(16);
    let from = NodeId(2);
    let to = NodeId(4);
    assert!(matches!(world.meta(1, &MetaCommand::Move { shard, from, to }), Ok(MetaDone::Changed(_))));
    world.until("the group has a learner", |world| world.members(shard).is_empty());
    world.cut_off.insert(NodeId(3));
    world.pass_ms(3_000);
    assert!(matches!(world.meta(1, &MetaCommand::Split { groups: 16 }), Ok(MetaDone::Changed(_))));
    world.pass_ms(3_000);
    let groups = [15, 31].map(|shard| world.node(1).router.group_of(ShardId(shard)).0);
    assert_eq!(groups, [0, 28], "only the group with the learner has split");

    world.cut_off.remove(&NodeId(4));
    world.until("the move ends", |world| (16..32).all(|shard| world.members(ShardId(shard)) == [1, 3, 4]));
    world.send_to_forty(2);
}

#[test]
fn groups_move_as_a_whole_and_split_once_there_are_more_nodes_than_replicas() {
    let mut world = World::new(1, 64);
    world.send_to_forty(1);
    for (nodes, width, number) in [(2..=3, 16, 2), (4..=5, 4, 3)] {
        nodes.for_each(|id| world.join(id));
        assert!(matches!(world.meta(1, &MetaCommand::Balance { replicas: 3 }), Ok(MetaDone::Changed(_))));
        world.await_placement();
        assert_eq!(world.terms_and_groups().1, Vec::from_iter((0..64).map(|shard| shard / width * width)));
        world.send_to_forty(number);
    }
    let held = (0..64).filter(|shard| world.members(ShardId(*shard)).contains(&5)).count();
    assert_eq!(held, 36, "9 of the 48 replicas of 16 groups");
}
