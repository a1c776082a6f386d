//! Reports the gateway of this process to the nodes, and keeps the view of all gateways up to date.
//!
//! ```text
//!   own report ─► one gateway loop ─► all nodes
//!   list of one node ─► Discovery ─► HTTP, status, the operations page, and the Placement of all gateway loops
//! ```

use std::net::Ipv4Addr;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use throng_api::{Discovery, Known, Reach};
use throng_gateway::{GatewayHandle, ListReply, LoopInput, LoopStats, Report};
use throng_gateway_core::Placement;
use throng_observability::{DrainState, Sources};
use throng_ops::status::{GatewayView, ProcessRole};
use throng_router::RouterInput;
use throng_wire::discovery::{GatewayReport, GatewayState, Probed};
use throng_wire::limits::{GATEWAY_MARK_MAX, GATEWAY_REPORT_EVERY};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep_until, timeout_at};

use super::push::PushLinks;
use crate::settings::config::Config;
use crate::settings::discovery::DiscoverySettings;

/// Choices of gateways among which the sessions that move within one report are spread.
const CHOICES: usize = 16;

/// Lists in a row that show a mistake before it is logged, once. The earlier report of a restarted process lasts for fewer.
const WARN_AFTER: u32 = 6;

/// The mistakes that [`Reporter::warn`] checks.
const WARNINGS: [&str; 2] = [
    "this gateway accepts clients, but all others of its zone are drained",
    "another process has the same node_id, so the operations page shows only one of them",
];

/// The part of a process in discovery.
pub(crate) struct Reporter {
    sources: Arc<Sources>,
    settings: DiscoverySettings,
    /// The parts of the report that never change. `None` for a router without the roles gateway and api.
    constant: Option<GatewayReport>,
    marks: Mutex<Marks>,
    push: Option<PushLinks>,
    has_list: AtomicBool,
}

/// The number of sessions at which the gateway is full.
#[derive(Clone, Copy)]
struct Marks {
    /// The operator's high-water mark.
    given: Option<u64>,
    /// That mark, or else the capacity of the loops. It is 0 without the gateway role.
    reported: u64,
}

impl Marks {
    fn of(config: &Config) -> Self {
        let capacity = (u64::from(config.sessions_max) * config.loops as u64).min(GATEWAY_MARK_MAX);
        let given = config.discovery.mark;
        Self { given, reported: if config.roles.gateway { given.unwrap_or(capacity) } else { 0 } }
    }
}

impl Reporter {
    /// Sends the first report, and continues until the process ends.
    pub(crate) fn start(config: &Config, sources: &Arc<Sources>, push: Option<PushLinks>) -> Arc<Self> {
        let settings = config.discovery.clone();
        let marks = Mutex::new(Marks::of(config));
        let gateway = sources.loops.first().map(GatewayHandle::id).zip(sources.ready.websocket);
        let sender = gateway.or(push.as_ref().map(|links| (links.id, sources.ready.ops)));
        let constant = sender.map(|(id, listen)| GatewayReport {
            id,
            node: config.node,
            state: GatewayState::Open,
            region: settings.region.clone(),
            zone: config.zone.clone(),
            url: settings.url.clone(),
            quic_url: settings.quic_url.clone(),
            certificate_hashes: String::new(),
            listen,
            ops: sources.ready.ops,
            machine: Ipv4Addr::LOCALHOST.into(),
            has_proxies: config.clients.proxies.count() > 0,
            has_http: sources.http.is_some(),
            sessions: 0,
            mark: 0,
            probed: Probed::No,
        });
        // Api and push processes report too, so that operators see them. Without room and URLs, they are never listed.
        let constant = constant.map(|own| match config.roles.gateway {
            true => own,
            false => GatewayReport { url: String::new(), quic_url: String::new(), ..own },
        });
        let reporter = Arc::new(Self {
            sources: Arc::clone(sources),
            settings,
            constant,
            marks,
            push,
            has_list: false.into(),
        });
        tokio::spawn(Arc::clone(&reporter).run(reporter.report()));
        reporter
    }

    /// Whether a list of gateways has arrived since the start.
    pub(crate) fn has_list(&self) -> bool {
        self.has_list.load(Ordering::Acquire)
    }

    /// Uses the high-water mark of these settings from the next report on.
    pub(crate) fn set_marks(&self, config: &Config) {
        *self.marks.lock().unwrap_or_else(PoisonError::into_inner) = Marks::of(config);
    }

    async fn run(self: Arc<Self>, mut list: oneshot::Receiver<Vec<GatewayReport>>) {
        let mut lasted = [0; WARNINGS.len()];
        loop {
            let next = Instant::now() + GATEWAY_REPORT_EVERY;
            if let Ok(Ok(list)) = timeout_at(next, list).await {
                self.settings.view.set_list(list);
                self.has_list.store(true, Ordering::Release);
                self.update_loops(); // a drain must know every gateway that discovery lists
                self.warn(&mut lasted);
            }
            sleep_until(next).await;
            list = self.report();
        }
    }

    /// `lasted` counts, for each mistake, the lists in a row that have shown it.
    fn warn(&self, lasted: &mut [u32; WARNINGS.len()]) {
        let found = self
            .settings
            .view
            .read(|registry, _| [registry.is_open_in_drained_zone(), registry.is_number_taken()]);
        for ((lists, is_found), warning) in lasted.iter_mut().zip(found).zip(WARNINGS) {
            *lists = if is_found { lists.saturating_add(1) } else { 0 };
            if *lists == WARN_AFTER {
                tracing::warn!("{warning}");
            }
        }
    }

    /// Reports the present state, and returns where the list will arrive. A loop with a full queue skips a round.
    pub(crate) fn report(&self) -> oneshot::Receiver<Vec<GatewayReport>> {
        let (sender, list) = oneshot::channel();
        let reply: ListReply = Box::new(move |gateways| drop(sender.send(gateways)));
        let own = self.update_loops();
        if let Some(router) = &self.sources.router {
            drop(router.first().try_send(RouterInput::Probed(self.sources.probes.findings())));
        }
        let report = Report { own: own.map(Box::new), reply };
        match (self.sources.loops.first(), &self.sources.router, &self.push) {
            (Some(first), ..) => drop(first.send(LoopInput::Report(report))),
            (None, Some(router), _) => drop(router.first().try_send(RouterInput::Gateways(report.reply))),
            (None, None, Some(links)) => links.report(report),
            (None, None, None) => {}
        }
        list
    }

    /// Passes the present state to the view and the loops, and returns it.
    fn update_loops(&self) -> Option<GatewayReport> {
        let drain = self.sources.program.drain();
        let marks = *self.marks.lock().unwrap_or_else(PoisonError::into_inner);
        let own = self.complete(GatewayReport { mark: marks.reported, ..self.constant.clone()? }, &drain);
        if own.mark > 0 {
            self.settings.view.set_own(own.clone());
            self.place(&own, marks.given, &drain);
        }
        Some(own)
    }

    fn complete(&self, constant: GatewayReport, drain: &DrainState) -> GatewayReport {
        let sessions = self.sum(|stats| &stats.admitted);
        let state = match drain {
            DrainState { is_stopping: true, .. } => GatewayState::Stopping,
            DrainState { is_cut_off: true, .. } => GatewayState::Unready,
            DrainState { is_draining: true, .. } => GatewayState::Draining,
            DrainState { missed_leader: Some(_), .. } => GatewayState::Unready,
            _ if constant.mark == 0 => GatewayState::Open,
            _ if sessions >= constant.mark || self.sum(|stats| &stats.is_full) > 0 => GatewayState::Full,
            _ => GatewayState::Open,
        };
        let certificate_hashes =
            self.settings.certificate_hashes.lock().unwrap_or_else(PoisonError::into_inner).clone();
        GatewayReport { state, sessions, certificate_hashes, ..constant }
    }

    /// Notifies the loops of the load of the process, and of where their clients can go.
    fn place(&self, own: &GatewayReport, mark: Option<u64>, drain: &DrainState) {
        let DiscoverySettings { view, max_age, .. } = &self.settings;
        // GOAWAY is the same for all sessions, so it names listen addresses only if every client has come directly.
        let reach = match own.listen.ip().is_loopback() && self.sum(|stats| &stats.indirect) == 0 {
            true => Reach::Direct { has_tls: false, uses_name: false },
            false => Reach::Public,
        };
        let choices = |is_leaving, count| {
            let choices = (0..count).map(|_| view.goaway_urls(reach, is_leaving));
            choices.filter(|urls| !urls.is_empty()).collect::<Vec<_>>()
        };
        let others = choices(true, CHOICES);
        let placement = Arc::new(Placement {
            listen: own.listen,
            mark,
            is_at_mark: mark.is_some_and(|mark| own.sessions >= mark),
            // Otherwise the port closes, which is all that some load balancers notice.
            refers_in_drain: !others.is_empty() && !drain.is_cut_off && !drain.is_stopping,
            others,
            region: choices(false, max_age.map_or(0, |_| CHOICES)),
            has_room_nearby: view.read(|registry, now| registry.has_room_nearby(now)),
            origins: view.origins(),
        });
        for handle in &self.sources.loops {
            let siblings =
                self.sources.loops.iter().filter(|other| mark.is_some() && other.id() != handle.id());
            let siblings = siblings.map(GatewayHandle::shared_stats).collect();
            let _ = handle.send(LoopInput::Placement(Arc::clone(&placement), siblings));
        }
    }

    fn sum(&self, counter: impl Fn(&LoopStats) -> &AtomicU64) -> u64 {
        self.sources.loops.iter().map(|handle| counter(handle.stats()).load(Ordering::Relaxed)).sum()
    }
}

/// Returns all gateways for operators, by their numbers.
pub(crate) fn views(discovery: &Discovery) -> Vec<GatewayView> {
    let mut views: Vec<_> = discovery.read(|registry, _| {
        let own = registry.own().map(|own| own.id);
        let view = |Known { report, lost, .. }: &Known| GatewayView {
            node: report.node.0,
            is_self: Some(report.id) == own,
            role: match (report.mark, report.has_http) {
                (0, true) => ProcessRole::Api,
                (0, false) => ProcessRole::Push,
                _ => ProcessRole::Gateway,
            },
            state: if lost.is_some() { GatewayView::LOST } else { report.state.label() }.into(),
            region: report.region.clone(),
            zone: report.zone.clone(),
            url: if report.url.is_empty() { &report.quic_url } else { &report.url }.clone(),
            listen: report.listen,
            ops: report.ops,
            machine: report.machine,
            sessions: report.sessions,
            mark: report.mark,
        };
        registry.all().map(view).collect()
    });
    views.sort_by_key(|view| (view.node, view.is_lost(), view.listen));
    views
}
