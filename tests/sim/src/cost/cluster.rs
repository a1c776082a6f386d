//! The virtual time of a cluster, and the turns of its loops.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use throng_base::{Instant, Rng};
use throng_router_core::entry::VERSION;
use throng_router_core::loops::LoopId;
use throng_router_core::meta::{Meta, MetaCommand, NodeState};
use throng_storage_core::entry::PeerId;
use throng_wire::ShardId;

use super::node::{FOUNDERS, Node, id_of};
use super::users::User;
use super::{Shape, Work};
use crate::node::{WALL_START_MS, registration};
use crate::queue::Queue;

/// The times of a turn, of a packet or a load, and of waking a sibling.
const TURN: Duration = Duration::from_micros(150);
pub(super) const HOP: Duration = Duration::from_micros(200);
pub(super) const WAKE: Duration = Duration::from_micros(50);

type Event = Box<dyn FnOnce(&mut Cluster)>;

/// A loop, by its node and its number there.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Thread {
    Router(usize, LoopId),
    Gateway(usize, usize),
}

#[derive(Default)]
struct Turns {
    inputs: Vec<Event>,
    next: Option<Instant>,
    /// The end of the last one.
    free_at: Instant,
}

pub(super) struct Cluster {
    pub(super) shape: Shape,
    pub(super) now: Instant,
    pub(super) rng: Rng,
    pub(super) nodes: Vec<Node>,
    pub(super) users: Vec<User>,
    pub(super) work: Work,
    events: Queue<Event>,
    turns: BTreeMap<Thread, Turns>,
    /// The other ends of the links on which the present turn has sent something.
    written: BTreeSet<Thread>,
}

impl Cluster {
    /// Founds a cluster of nodes with this machine version, and gives the other nodes time to join.
    pub(super) fn joined(shape: Shape, version: u8) -> Self {
        let (now, users, work, events, turns, written) = Default::default();
        let nodes = (0..shape.nodes).map(|number| Node::start(number, shape, version)).collect();
        let mut cluster = Self { shape, now, rng: Rng::new(1), nodes, users, work, events, turns, written };
        for (node, own) in (0..shape.nodes).flat_map(|node| (0..shape.loops).map(move |own| (node, own))) {
            cluster.wake(Thread::Router(node, LoopId(own)), now);
        }
        cluster.pass(Duration::from_secs(3));
        for id in (FOUNDERS..shape.nodes).map(id_of) {
            cluster.command(MetaCommand::Register { number: Some(id), node: registration(id, version) });
        }
        cluster
    }

    /// A cluster whose Raft groups are spread over all nodes, each with its preferred leader.
    pub(super) fn start(shape: Shape) -> Self {
        let mut cluster = Self::joined(shape, VERSION);
        assert_eq!(cluster.active_nodes(), shape.nodes);
        cluster.command(MetaCommand::Split { groups: shape.groups });
        cluster.command(MetaCommand::Balance { replicas: 3 });
        cluster.pass(Duration::from_secs(5));
        while !(0..shape.shards()).all(|shard| cluster.is_settled(ShardId(shard))) {
            assert!(cluster.now < Instant::from_millis(600_000), "the groups do not settle");
            cluster.pass(Duration::from_secs(1));
        }
        cluster
    }

    pub(super) fn active_nodes(&mut self) -> usize {
        self.meta().members().filter(|node| node.state == NodeState::Active).count()
    }

    fn meta(&mut self) -> &Meta {
        self.nodes[0].routers[0].machines().meta().expect("the first loop has the metadata")
    }

    fn is_settled(&mut self, shard: ShardId) -> bool {
        let wanted = self.meta().replicas(shard).to_vec();
        wanted.iter().any(|id| {
            let node = &self.nodes[id.0 as usize - 1];
            let router = &node.routers[node.loops.of_shard(shard).0];
            let group = router.group_of(shard);
            let conf = router.groups().conf(group);
            router.groups().is_serving(group)
                && router.groups().preferred_leader(group) == Some(*id)
                && conf.members().count() == wanted.len()
                && conf.members().all(|peer| wanted.contains(&PeerId(peer).node()))
        })
    }

    /// Sends a command to the metadata group, and gives it a second.
    fn command(&mut self, command: MetaCommand) {
        self.ask_router(Duration::ZERO, (0, LoopId::FIRST), move |router, now| {
            router.handle_meta(now, 0, &command)
        });
        self.pass(Duration::from_secs(1));
    }

    pub(super) fn after(&mut self, delay: Duration, event: impl FnOnce(&mut Self) + 'static) {
        self.events.push(self.now + delay, Box::new(event));
    }

    pub(super) fn pass(&mut self, time: Duration) {
        let end = self.now + time;
        self.after(time, |_| {});
        while self.now < end {
            let next = self.events.pop().expect("the end is an event");
            self.now = next.at;
            (next.what)(self);
        }
        self.work.reads += self.nodes.iter().map(|node| node.store.reads.take()).sum::<u64>();
    }

    /// Gives a loop an input, which it handles in its next turn after the delay.
    pub(super) fn deliver(&mut self, delay: Duration, to: Thread, input: impl FnOnce(&mut Self) + 'static) {
        self.after(delay, move |cluster| {
            cluster.turns.entry(to).or_default().inputs.push(Box::new(input));
            cluster.wake(to, cluster.now);
        });
    }

    /// Like [`Self::deliver`], over a link to another node.
    pub(super) fn transmit(&mut self, to: Thread, input: impl FnOnce(&mut Self) + 'static) {
        self.written.insert(to);
        self.deliver(HOP, to, input);
    }

    fn wake(&mut self, thread: Thread, at: Instant) {
        let own = self.turns.entry(thread).or_default();
        let at = at.max(own.free_at).max(self.now);
        if own.next.is_none_or(|planned| at < planned) {
            own.next = Some(at);
            self.after(at.since(self.now), move |cluster| cluster.turn(thread));
        }
    }

    fn turn(&mut self, thread: Thread) {
        let now = self.now;
        let own = self.turns.entry(thread).or_default();
        if own.next.take_if(|at| *at == now).is_none() {
            return;
        }
        own.free_at = now + TURN;
        let inputs = core::mem::take(&mut own.inputs);
        self.work.turns += 1;
        if let Thread::Router(node, own) = thread {
            self.nodes[node].routers[own.0].handle_wall_clock(WALL_START_MS + now.as_millis());
        }
        inputs.into_iter().for_each(|input| input(self));
        let timeout = match thread {
            Thread::Router(node, own) => self.drive_router((node, own)),
            Thread::Gateway(node, own) => self.drive_gateway((node, own)),
        };
        self.work.packets += core::mem::take(&mut self.written).len() as u64;
        timeout.into_iter().for_each(|at| self.wake(thread, at));
    }
}
