//! Changes the members of groups: replicas are added, promoted, demoted and removed, one at a time or several at
//! once.

use core::time::Duration;

use throng_router_core::Admission;
use throng_router_core::meta::{Meta, MetaCommand, NodeState};
use throng_storage_core::entry::{Conf, PeerId};
use throng_storage_core::groups::ConfStep;
use throng_wire::{NodeId, ShardId};

use super::{Event, World};
use crate::node::{Process, registration};

/// Maximum number of members in a group.
const MEMBERS_MAX: usize = 5;

/// A change of members is incomplete.
#[derive(Debug, thiserror::Error)]
#[error("shard {0} stays in a joint configuration: {1:?}")]
pub(crate) struct StillJoint(ShardId, Conf);

impl World {
    /// Changes the members of a group. Either the metadata group gets a command, which the groups then carry out, or
    /// a group's leader is asked directly. In the second case, the metadata later reverts the change.
    pub(crate) fn change_members(&mut self) {
        if self.calm {
            return;
        }
        self.next_trouble(self.scenario.plan.change_every, Event::Change);
        self.maybe_empty_soon(100_000);
        if self.rng.chance(500_000) {
            self.command_some_node();
        } else {
            self.change_some_group();
        }
    }

    /// Asks a random node to send a random command to the metadata group.
    fn command_some_node(&mut self) {
        let node = self.rng.below(self.nodes.len() as u64) as usize;
        let now = self.nodes[node].local(self.now);
        let life = self.nodes[node].life;
        let Some(command) = self.draw_command() else { return };
        let ticket = self.rng.next_u64() >> 1;
        let Some(process) = self.process(node, life) else { return };
        process.routers.all[0].handle_meta(now, ticket, &command);
        self.faults.commands += 1;
        self.pump_node(node);
    }

    fn draw_command(&mut self) -> Option<MetaCommand> {
        let ids = self.ids.clone();
        Some(match self.rng.below(7) {
            5 | 6 => self.next_step_of_leaving()?,
            0 | 4 => {
                let spares: Vec<NodeId> = ids[self.scenario.nodes..].to_vec();
                let id = self.pick(&spares)?;
                MetaCommand::Register {
                    number: Some(id),
                    node: registration(id, self.nodes[id.0 as usize - 1].speaks),
                }
            }
            // As everywhere, at most a third of the replicas may be on damaged disks.
            1 => MetaCommand::Balance { replicas: 3 },
            _ => {
                let shard = ShardId(self.rng.below(u64::from(self.scenario.shards)) as u32);
                let mut nodes = ids;
                while nodes.len() > 3 || (nodes.len() > 1 && self.rng.chance(200_000)) {
                    nodes.swap_remove(self.rng.below(nodes.len() as u64) as usize);
                }
                let is_sound = |node: &&NodeId| self.victim != Some(node.0 as usize - 1);
                if 2 * nodes.iter().filter(is_sound).count() <= nodes.len() {
                    return None;
                }
                MetaCommand::SetReplicas { shard, nodes }
            }
        })
    }

    /// The next command with which `throng cluster leave` removes a founder. Once it has left, its process ends.
    fn next_step_of_leaving(&mut self) -> Option<MetaCommand> {
        let meta = self.newest_registry()?;
        // Three voters have to stay, so that the victim remains a minority.
        if self.leaver.is_none() && meta.members().filter(|node| node.state == NodeState::Active).count() > 3
        {
            let founders: Vec<usize> =
                (0..self.scenario.nodes).filter(|node| self.victim != Some(*node)).collect();
            self.leaver = self.pick(&founders);
        }
        let leaver = self.leaver?;
        let node = self.ids[leaver];
        match meta.node(node)?.state {
            NodeState::Joining | NodeState::Active => {
                Some(MetaCommand::SetState { node, state: NodeState::Leaving })
            }
            NodeState::Leaving if meta.shards_of(node).next().is_some() => {
                Some(MetaCommand::Balance { replicas: 3 })
            }
            NodeState::Leaving if self.has_vote(leaver) => None,
            NodeState::Leaving => Some(MetaCommand::SetState { node, state: NodeState::Gone }),
            NodeState::Gone => None,
        }
    }

    /// Whether any node counts on the vote of this one in some group. A node that is down may.
    fn has_vote(&self, node: usize) -> bool {
        let votes = |process: &Process| {
            let mut confs = (0..=self.scenario.shards).map(|shard| process.routers.conf(ShardId(shard)));
            confs.any(|conf| conf.all_voters().any(|peer| place(peer) == node))
        };
        self.nodes.iter().any(|other| other.process.as_ref().is_none_or(votes))
    }

    /// Stops the founder that was leaving, once a node has applied that it is gone.
    pub(crate) fn stop_departed(&mut self, witness: usize) {
        let Some(leaver) = self.leaver.filter(|leaver| !self.nodes[*leaver].is_refused) else { return };
        let members = self.nodes[witness].process.as_ref().map(|process| &process.members);
        if members.is_some_and(|members| members.admission(self.ids[leaver]) == Admission::Departed) {
            self.nodes[leaver].is_refused = true;
            self.faults.departures += 1;
            self.after(Duration::ZERO, Event::Depart { node: leaver });
        }
    }

    /// Asks the leader of a random group for a random change.
    fn change_some_group(&mut self) {
        let shard = ShardId(self.rng.below(u64::from(self.scenario.shards)) as u32);
        let Some(node) = self.server_of(shard) else { return };
        let now = self.nodes[node].local(self.now);
        let life = self.nodes[node].life;
        let Some(process) = self.process(node, life) else { return };
        let conf = process.routers.conf(shard);
        // A node outside the cluster does not know the others. As leader of a shard, it could not even hand the shard
        // back.
        let nodes = process.routers.of_mut(shard).machines().meta().into_iter().flat_map(Meta::members);
        let active =
            nodes.filter(|node| node.state == NodeState::Active).map(|node| node.id.0 as usize - 1).collect();
        let Some(steps) = self.draw_change(&conf, active) else { return };
        let joint = steps.len() > 1;
        let Some(process) = self.process(node, life) else { return };
        if process.routers.of_mut(shard).propose_conf(now, shard, steps).is_ok() {
            self.faults.changes += 1;
            self.faults.joint_changes += u64::from(joint);
        }
        self.pump_node(node);
    }

    /// The node that serves a group.
    pub(crate) fn server_of(&self, shard: ShardId) -> Option<usize> {
        let serves = |node: &crate::node::Node| {
            node.process.as_ref().is_some_and(|process| process.routers.serves(shard))
        };
        self.nodes.iter().position(serves)
    }

    /// The nodes that have a replica of a group, according to the replica that has applied the most.
    pub(crate) fn members_of(&mut self, shard: ShardId) -> Result<Vec<usize>, StillJoint> {
        let running = self.nodes.iter_mut().filter_map(|node| node.process.as_mut());
        let known = running.map(|process| {
            let applied = process.routers.of_mut(shard).machines().applied(shard).index;
            (applied, process.routers.conf(shard))
        });
        let newest = known.filter(|(_, conf)| !conf.is_empty()).max_by_key(|(applied, _)| *applied);
        let conf = newest.map(|(_, conf)| conf).unwrap_or_default();
        if conf.is_joint() {
            return Err(StillJoint(shard, conf));
        }
        Ok((0..self.nodes.len()).filter(|node| conf.members().any(|peer| place(peer) == *node)).collect())
    }

    /// Draws a change that keeps a majority on healthy disks. New members are taken from `free`.
    fn draw_change(&mut self, conf: &Conf, mut free: Vec<usize>) -> Option<Vec<ConfStep>> {
        free.retain(|node| conf.members().all(|peer| place(peer) != *node));
        let newcomer = self.pick(&free).map(|node| ConfStep::AddLearner(self.ids[node]));
        let newcomer = newcomer.filter(|_| conf.members().count() < MEMBERS_MAX);
        let learner = self.pick(&conf.learners);
        let voter = self.pick(&conf.voters)?;
        let promoted = learner.map(|peer| ConfStep::Promote(PeerId(peer)));
        let gone = match self.rng.chance(500_000) {
            true => ConfStep::Demote(PeerId(voter)),
            false => ConfStep::Remove(PeerId(voter)),
        };
        let all = conf.voters.clone();
        let without: Vec<u64> = all.iter().copied().filter(|peer| *peer != voter).collect();
        let (steps, voters) = match self.rng.below(7) {
            0 | 1 => (vec![newcomer?], all),
            2 => (vec![promoted?], [&all[..], &[learner?]].concat()),
            3 => (vec![ConfStep::Remove(PeerId(learner?))], all),
            4 => (vec![gone], without),
            5 => (vec![promoted?, gone], [&without[..], &[learner?]].concat()),
            _ => (vec![newcomer?, gone], without),
        };
        let sound = voters.iter().filter(|peer| self.victim != Some(place(**peer))).count();
        (2 * sound > voters.len()).then_some(steps)
    }

    fn pick<T: Copy>(&mut self, from: &[T]) -> Option<T> {
        (!from.is_empty()).then(|| from[self.rng.below(from.len() as u64) as usize])
    }
}

/// The node that a replica is on.
fn place(peer: u64) -> usize {
    PeerId(peer).node().0 as usize - 1
}
