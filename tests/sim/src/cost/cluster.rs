//! Three nodes with their default settings, but with little memory.

use core::cell::{Cell, RefCell};
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use bytes::Bytes;
use throng_base::{Instant, Key, Rng, Tick};
use throng_gateway_core::{Claims, Gateway, GatewayConfig, Output as GatewayOutput};
use throng_router_core::limits::COMMIT_DELAY;
use throng_router_core::{Applied, Origin, Output, Recovered, Router, RouterConfig, recover};
use throng_storage_core::groups::{GroupsConfig, RaftGroups};
use throng_storage_core::log::{Job, LogId};
use throng_storage_core::state::{MemState, Rows, StateError, StateRead, StateWrite, Table};
use throng_wire::link::GatewayId;
use throng_wire::{Epoch, NodeId, Reach, Tenant};

use super::Work;
use super::users::User;
use crate::actor::login_of;
use crate::disk::{LogDisk, Progress, WriteEnd};
use crate::queue::Queue;

pub(super) const NODES: usize = 3;
const SHARDS: u32 = 64;
const WALL_MS: u64 = 1_800_000_000_000;

/// The times of a turn, of a packet or a load, of a sync, and of a flush.
const TURN: Duration = Duration::from_micros(150);
const HOP: Duration = Duration::from_micros(200);
const SYNC: Duration = Duration::from_millis(1);
const FLUSH: Duration = Duration::from_millis(100);

/// A state store that counts its reads. Its cache has the objects that were read since the last flush.
#[derive(Clone, Default)]
pub(super) struct Store {
    rows: Rc<RefCell<MemState>>,
    cached: Rc<RefCell<BTreeSet<Block>>>,
    reads: Rc<Cell<u64>>,
}

type Block = (Table, Option<[u8; throng_router_core::PREFIX_LEN]>);

impl Store {
    /// Counts a read, and returns whether it finds its rows.
    fn read(&self, table: Table, key: &[u8], may_wait: bool) -> bool {
        self.reads.update(|reads| reads + 1);
        let block = (table, key.first_chunk().copied());
        self.cached.borrow_mut().extend(may_wait.then_some(block));
        self.cached.borrow().contains(&block)
    }
}

impl StateRead for Store {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Bytes>, StateError> {
        self.read(table, key, true);
        self.rows.borrow().get(table, key)
    }

    fn scan(&self, table: Table, from: &[u8], to: &[u8], limit: usize) -> Result<Rows, StateError> {
        self.read(table, from, true);
        self.rows.borrow().scan(table, from, to, limit)
    }

    fn get_cached(&self, table: Table, key: &[u8]) -> Option<Result<Option<Bytes>, StateError>> {
        self.read(table, key, false).then(|| self.rows.borrow().get(table, key))
    }

    fn scan_cached(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        limit: usize,
    ) -> Option<Result<Rows, StateError>> {
        self.read(table, from, false).then(|| self.rows.borrow().scan(table, from, to, limit))
    }
}

type Input = Box<dyn FnOnce(&mut Node, Instant)>;
type Event = Box<dyn FnOnce(&mut Cluster)>;

#[derive(Clone, Copy)]
enum Thread {
    Router,
    Gateway,
}

#[derive(Default)]
struct Loop {
    inputs: Vec<Input>,
    next_turn: Option<Instant>,
    /// The end of its last turn.
    free_at: Instant,
}

pub(super) struct Node {
    router: Router<Store>,
    pub(super) gateway: Gateway,
    tick: Tick,
    /// Until then, the gateway reads no client.
    reads_at: Instant,
    /// The user of each session.
    pub(super) sessions: BTreeMap<Key, usize>,
    store: Store,
    log: LogDisk,
    /// By [`Thread`].
    loops: [Loop; 2],
}

fn id_of(node: usize) -> NodeId {
    NodeId(node as u64 + 1)
}

impl Node {
    fn start(number: usize) -> Self {
        let id = id_of(number);
        let now = Instant::ZERO;
        let store = Store::default();
        let mut log = LogDisk::new(LogId(id.0), SHARDS + 1, 4 << 20);
        log.recover().expect("the log is empty");
        let read = |shard, at: Applied| Ok(log.recovered(shard, at.index, at.term));
        let Recovered { groups, replicas, .. } =
            recover(&store, SHARDS, Origin::Founder, |shard| log.mark(shard), read)
                .expect("the state is empty");
        let config = GroupsConfig::new(id, (0..NODES).map(id_of).collect(), SHARDS + 1);
        let groups = RaftGroups::new(config, id.0, now, groups, Box::new(log.reader())).expect("valid");
        let mut config = RouterConfig::new(id, SHARDS, Epoch(1), [0; 16]);
        config.memory.object_bytes = 6 << 20;
        let mut router =
            Router::new(config, id.0, now, WALL_MS, groups, store.clone(), &replicas).expect("valid");
        let mut gateway =
            Gateway::new(GatewayConfig { home: Some(id), ..GatewayConfig::default() }, id.0, now);
        gateway.handle_wall_clock(now, WALL_MS);
        for other in 0..NODES {
            gateway.handle_router_up(now, id_of(other));
            router.handle_gateway_up(now, GatewayId(other as u64));
        }
        let (sessions, loops) = Default::default();
        Self { router, gateway, tick: Tick::new(COMMIT_DELAY, 1), reads_at: now, sessions, store, log, loops }
    }
}

pub(super) struct Cluster {
    pub(super) now: Instant,
    pub(super) rng: Rng,
    pub(super) nodes: Vec<Node>,
    pub(super) users: Vec<User>,
    pub(super) work: Work,
    events: Queue<Event>,
}

impl Cluster {
    pub(super) fn start() -> Self {
        let (now, users, work, events) = Default::default();
        let nodes = (0..NODES).map(Node::start).collect();
        let mut cluster = Self { now, rng: Rng::new(1), nodes, users, work, events };
        (0..NODES).for_each(|node| cluster.wake(node, Thread::Router, now));
        cluster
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

    fn deliver(
        &mut self,
        delay: Duration,
        (node, thread): (usize, Thread),
        input: impl FnOnce(&mut Node, Instant) + 'static,
    ) {
        self.after(delay, move |cluster| {
            cluster.nodes[node].loops[thread as usize].inputs.push(Box::new(input));
            cluster.wake(node, thread, cluster.now);
        });
    }

    /// Passes bytes of a session to its gateway, which reads them at its tick.
    pub(super) fn send(&mut self, number: usize, session: Key, mut bytes: Vec<u8>) {
        self.after(HOP, move |cluster| {
            let wait = cluster.nodes[number].reads_at.since(cluster.now);
            cluster.after(wait, move |cluster| {
                cluster.nodes[number].loops[Thread::Gateway as usize].inputs.push(Box::new(
                    move |node, now| {
                        node.tick.handle_input(session.index);
                        node.gateway.handle_bytes(now, session, &mut bytes);
                    },
                ));
                cluster.wake(number, Thread::Gateway, cluster.now);
            });
        });
    }

    fn wake(&mut self, node: usize, thread: Thread, at: Instant) {
        let own = &mut self.nodes[node].loops[thread as usize];
        let at = at.max(own.free_at);
        if own.next_turn.is_none_or(|planned| at < planned) {
            own.next_turn = Some(at);
            self.after(at.since(self.now), move |cluster| cluster.turn(node, thread));
        }
    }

    fn turn(&mut self, number: usize, thread: Thread) {
        let now = self.now;
        let node = &mut self.nodes[number];
        if node.loops[thread as usize].next_turn.take_if(|at| *at == now).is_none() {
            return;
        }
        self.work.turns += 1;
        node.router.handle_wall_clock(WALL_MS + now.as_millis());
        core::mem::take(&mut node.loops[thread as usize].inputs)
            .into_iter()
            .for_each(|input| input(node, now));
        let timeout = match thread {
            Thread::Router => self.drive_router(number),
            Thread::Gateway => self.drive_gateway(number),
        };
        self.nodes[number].loops[thread as usize].free_at = now + TURN;
        timeout.into_iter().for_each(|at| self.wake(number, thread, at));
    }

    /// Carries out the outputs. Returns the loop's next timeout.
    fn drive_router(&mut self, number: usize) -> Option<Instant> {
        let own = (number, Thread::Router);
        let id = id_of(number);
        let mut links = BTreeSet::new();
        self.nodes[number].router.handle_timeout(self.now);
        while let Some(output) = self.nodes[number].router.poll_output() {
            let Node { store, log, .. } = &mut self.nodes[number];
            match output {
                Output::Persist { token, records } => {
                    let progress = log.submit(Job { token: Some(token), records, ..Job::default() });
                    self.drive_log(number, progress);
                }
                Output::Flush { token, batch, .. } => {
                    self.work.writes += batch.len() as u64;
                    store.rows.borrow_mut().write(&batch).expect("memory takes every batch");
                    self.deliver(FLUSH, own, move |node, now| {
                        node.store.cached.take();
                        node.router.handle_flushed(now, token);
                    });
                }
                Output::Load { token, misses } => self.deliver(HOP, own, move |node, now| {
                    let results = misses.into_iter().map(|miss| miss.load(&node.store)).collect();
                    node.router.handle_loaded(now, token, results);
                }),
                Output::ToPeer { node, message } => {
                    let to = node.0 as usize - 1;
                    links.insert((to, Thread::Router as usize));
                    self.deliver(HOP, (to, Thread::Router), move |node, now| {
                        node.router.handle_peer(now, id, message)
                    });
                }
                Output::ToGateway { gateway, message } => {
                    let to = gateway.0 as usize;
                    links.insert((to, Thread::Gateway as usize));
                    self.deliver(HOP, (to, Thread::Gateway), move |node, now| {
                        node.gateway.handle_router(now, id, message)
                    });
                }
                Output::Timed { .. } | Output::Truncate { .. } | Output::Nodes { .. } => {}
                other => panic!("a healthy node has no such output: {other:?}"),
            }
        }
        self.work.packets += links.iter().filter(|(to, _)| *to != number).count() as u64;
        let router = &mut self.nodes[number].router;
        router.end_turn(self.now);
        router.poll_timeout()
    }

    fn drive_log(&mut self, number: usize, progress: Progress) {
        if let Some(token) = progress.durable {
            let persisted = move |node: &mut Node, now| node.router.handle_persisted(now, token);
            self.deliver(Duration::ZERO, (number, Thread::Router), persisted);
        }
        if progress.is_writing {
            self.work.syncs += 1;
            self.after(SYNC, move |cluster| {
                let progress = cluster.nodes[number].log.written(WriteEnd::Placed, &mut Rng::new(0));
                cluster.drive_log(number, progress);
            });
        }
    }

    /// Like [`Self::drive_router`].
    fn drive_gateway(&mut self, number: usize) -> Option<Instant> {
        let now = self.now;
        let mut links = BTreeSet::new();
        self.nodes[number].gateway.handle_timeout(now);
        while let Some(output) = self.nodes[number].gateway.poll_output() {
            let Node { gateway, sessions, .. } = &mut self.nodes[number];
            match output {
                GatewayOutput::Write { session } => {
                    let mut bytes = Vec::new();
                    gateway.pull(now, session, &mut bytes, usize::MAX);
                    let user = sessions[&session];
                    self.after(HOP, move |cluster| {
                        cluster.act(user, |client, now| client.handle_bytes(now, &mut bytes))
                    });
                }
                GatewayOutput::Authenticate { session, token, .. } => {
                    let (user, device) = login_of(&String::from_utf8_lossy(&token));
                    let expires_ms = WALL_MS + 900_000;
                    let claims = Claims {
                        tenant: Tenant(0),
                        user,
                        device,
                        expires_ms,
                        issued_s: 0,
                        is_account: false,
                        reach: Reach::Usual,
                    };
                    gateway.handle_authenticated(now, session, Ok(claims), &[]);
                }
                GatewayOutput::ToRouter { node, message } => {
                    let to = node.0 as usize - 1;
                    let id = GatewayId(number as u64);
                    links.insert(to);
                    self.deliver(HOP, (to, Thread::Router), move |node, now| {
                        node.router.handle_gateway(now, id, message)
                    });
                }
                GatewayOutput::Sent { .. } => {}
                other => panic!("a healthy node has no such output: {other:?}"),
            }
        }
        self.work.packets += links.iter().filter(|to| **to != number).count() as u64;
        let Node { gateway, tick, reads_at, .. } = &mut self.nodes[number];
        *reads_at = tick.end_turn(now).unwrap_or(*reads_at);
        gateway.poll_timeout()
    }
}
