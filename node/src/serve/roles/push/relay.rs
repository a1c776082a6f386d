//! The push role in a process without a router. It has a link to each router, as a gateway has, and offers to send that
//! router's notifications.
//!
//! ```text
//!   router ─ notices ─► link ─► one service for each link ─► push services
//!          ◄─ reports ─┘
//! ```
//!
//! A service ends with its link, because the router then gives the notifications to another one.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::Instant;

use crossbeam_channel::{Receiver, Sender, bounded};
use throng_gateway::{LoopInput, RemoteRouters, Report, Reporter, RouterPort, Routers};
use throng_push::{Figures, Service};
use throng_runtime::{Clock, Interest, Poller, Waker};
use throng_wire::NodeId;
use throng_wire::link::{GatewayId, ToGateway, ToRouter};
use throng_wire::push::{PushNotice, PushReport};

use super::{Credentials, start_service};
use crate::error::Failure;
use crate::random::random_u64;
use crate::serve::roles::drain::MISSED_MAX;
use crate::serve::start::facts::ClusterFacts;
use crate::serve::start::links::Remote;
use crate::settings::config::Config;

/// Reports of one service that wait for its link. With more, the service waits.
const REPORTS_MAX: usize = 1_024;

/// Since when the role has had no link, or `None` if it has one.
pub(crate) struct Unlinked(Mutex<Option<Instant>>);

impl Unlinked {
    fn update(&self, has_link: bool) {
        let mut since = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        *since = (!has_link).then(|| since.unwrap_or_else(Instant::now));
    }

    /// Whether it has lasted so long that the process is not ready.
    pub(crate) fn is_cut_off(&self) -> bool {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .is_some_and(|since| since.elapsed() > MISSED_MAX)
    }
}

/// The way from discovery to the links of the role.
#[derive(Clone)]
pub(crate) struct PushLinks {
    pub(crate) id: GatewayId,
    reports: Sender<Report>,
    waker: Waker,
}

impl PushLinks {
    /// Sends the report of this process, unless the last one still waits.
    pub(crate) fn report(&self, report: Report) {
        drop(self.reports.try_send(report));
        self.waker.wake();
    }
}

/// The running role. It has nothing to save, so it ends with the process.
pub(crate) struct PushRelay {
    figures: Arc<Figures>,
    pub(crate) unlinked: Arc<Unlinked>,
    pub(crate) links: PushLinks,
    thread: Option<JoinHandle<Result<(), Failure>>>,
}

impl PushRelay {
    /// Starts the thread, if the process has the push role and no router.
    ///
    /// # Errors
    /// [`Failure`] if the key is missing, or there are no threads or descriptors left.
    pub(crate) fn start(
        config: &Config,
        cluster: &ClusterFacts,
        remote: &Remote,
    ) -> Result<Option<Self>, Failure> {
        if config.router || !config.roles.push {
            return Ok(None);
        }
        let credentials = Credentials::load(config)?;
        let routers = Routers::Remote(RemoteRouters {
            nodes: remote.nodes.clone(),
            cluster: cluster.id,
            shards: cluster.shards,
            epoch: cluster.epoch,
            founding: cluster.founding.clone(),
            name: format!("node {} push", config.node),
            tls: remote.tls.clone(),
        });
        let clock = Clock::new();
        let figures = Arc::<Figures>::default();
        let unlinked = Arc::new(Unlinked(Mutex::new(Some(Instant::now()))));
        let (reports, own_reports) = bounded(1);
        let links = PushLinks { id: GatewayId(random_u64()?), reports, waker: Waker::new().map_err(failed)? };
        let relay = Relay {
            config: config.clone(),
            credentials,
            routers: RouterPort::new(routers, links.id, random_u64()?, clock.now()).map_err(failed)?,
            own_reports,
            reporter: Reporter::default(),
            senders: BTreeMap::new(),
            figures: Arc::clone(&figures),
            unlinked: Arc::clone(&unlinked),
            waker: links.waker.clone(),
            clock,
        };
        let thread = std::thread::Builder::new().name("push-links".into()).spawn(move || relay.run());
        Ok(Some(Self { figures, unlinked, links, thread: Some(thread.map_err(failed)?) }))
    }

    /// Returns the numbers for operators.
    pub(crate) fn figures(&self) -> Arc<Figures> {
        Arc::clone(&self.figures)
    }

    /// Returns an error if the thread has stopped.
    pub(crate) fn check(&mut self) -> Result<(), Failure> {
        let Some(thread) = self.thread.take_if(|thread| thread.is_finished()) else { return Ok(()) };
        thread.join().unwrap_or_else(|_| Err(Failure::Runtime("the push role panicked".into())))
    }
}

fn failed(error: std::io::Error) -> Failure {
    Failure::runtime("the push role cannot run", error)
}

struct Relay {
    config: Config,
    credentials: Credentials,
    routers: RouterPort,
    own_reports: Receiver<Report>,
    reporter: Reporter,
    /// The service for each link that is up, and its reports.
    senders: BTreeMap<NodeId, (Service, Receiver<PushReport>)>,
    figures: Arc<Figures>,
    unlinked: Arc<Unlinked>,
    waker: Waker,
    clock: Clock,
}

impl Relay {
    fn run(mut self) -> Result<(), Failure> {
        let mut poller = Poller::new().map_err(failed)?;
        let mut events = Vec::new();
        poller.register(&self.waker, 0, Interest::Read).map_err(failed)?;
        let links = self.routers.as_fd().expect("all routers are remote");
        poller.register(links, 1, Interest::Read).map_err(failed)?;
        loop {
            let now = self.clock.now();
            poller
                .wait(&mut events, self.routers.poll_timeout(now).map(|at| at.since(now)))
                .map_err(failed)?;
            self.waker.reset();
            for input in self.routers.turn(self.clock.now()) {
                self.take(input)?;
            }
            if let Ok(report) = self.own_reports.try_recv() {
                self.reporter.send(self.clock.now(), report, &mut self.routers);
            }
            self.unlinked.update(!self.senders.is_empty());
            self.routers.flush(self.clock.now());
            if !self.routers.is_congested() {
                for (&node, (_, reports)) in &self.senders {
                    let reports = reports.try_iter().take(REPORTS_MAX);
                    reports.for_each(|report| self.routers.push(node, ToRouter::Push { report }));
                }
                self.routers.flush(self.clock.now());
            }
        }
    }

    fn take(&mut self, input: LoopInput) -> Result<(), Failure> {
        match input {
            LoopInput::RouterUp(node) => {
                self.end(node);
                let (sender, reports) = bounded(REPORTS_MAX);
                let waker = self.waker.clone();
                let report = move |report| {
                    let _ = sender.send(report); // an error means that the link has ended
                    waker.wake();
                };
                self.senders.insert(
                    node,
                    (start_service(&self.config, &self.credentials, &self.figures, report)?, reports),
                );
                self.routers.push(node, ToRouter::PushOffer);
            }
            LoopInput::RouterDown(node) => self.end(node),
            LoopInput::Router { node, messages, .. } => {
                for message in messages {
                    match message {
                        ToGateway::Nodes { nodes } => {
                            self.routers.update_nodes(self.clock.now(), node, nodes)
                        }
                        ToGateway::Push { notice } => self.give(node, notice),
                        ToGateway::Gateways { gateways } => self.reporter.handle_list(gateways),
                        _ => {} // for gateways
                    }
                }
            }
            _ => {} // links cause no other inputs
        }
        Ok(())
    }

    /// Passes a notice to the service of its link. If that has no room, the router repeats a notification that is due.
    fn give(&mut self, node: NodeId, notice: PushNotice) {
        let Some((service, _)) = self.senders.get(&node) else { return };
        let due = if let PushNotice::Due { key, .. } = &notice { Some(*key) } else { None };
        if !service.port().give(notice)
            && let Some(key) = due
        {
            self.routers.push(node, ToRouter::Push { report: PushReport::Busy { key } });
        }
    }

    fn end(&mut self, node: NodeId) {
        self.routers.forget(node);
        if let Some((service, reports)) = self.senders.remove(&node) {
            drop(reports); // the service may be waiting for room
            service.stop();
        }
    }
}
