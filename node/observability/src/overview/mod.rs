//! The operations page and its data. `docs/operate/monitoring.md` describes what it shows.
//!
//! ```text
//!  totals, notes ─► record ─┐                       ┌─ other nodes: GET /overview/node
//!                           ├─► Report ─► Cluster ◄─┘
//!  router loop ───► watch ──┘                └─► assemble, diagnosis ─► GET /overview ─► the page, `throng top`
//!                                                             └─► incidents ◄─► other nodes: GET /incidents/node
//! ```

mod assemble;
mod clients;
mod cluster;
mod diagnosis;
mod downtime;
mod history;
mod incidents;
mod journal;
mod judge;
mod limits;
mod lockout;
mod lost_disk;
mod nodes;
mod page;
mod peers;
mod record;
mod report;
mod room;
mod samples;
mod tier;
mod totals;
mod watch;

use std::sync::Arc;
use std::time::Instant;

use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use bytes::Bytes;
use serde::Serialize;
use throng_ops::overview::incidents::IncidentList;
use throng_ops::overview::{Objective, Overview};
use throng_runtime::unix_millis;
use throng_storage::{Format, read_format};
use tokio::sync::Mutex;
use tokio::task::spawn_blocking;

use self::cluster::Cluster;
pub use self::downtime::note_planned_stop;
use self::incidents::Incidents;
use self::limits::{ASK_TIMEOUT, RANGES, REUSE_FOR};
use self::peers::{Member, Peers};
use self::record::Recorder;
use self::report::{LastRun, Report};
use crate::sources::Sources;

/// The folder of a data directory that keeps the incidents and the newest figures.
pub const HISTORY_DIR: &str = "history";

struct Service {
    sources: Arc<Sources>,
    format: Option<Format>,
    last_run: Option<LastRun>,
    recorder: Arc<Recorder>,
    known: tokio::sync::watch::Receiver<watch::Known>,
    peers: Peers,
    incidents: Arc<Incidents>,
    overviews: Answers,
    reports: Answers,
    all_incidents: Answers,
    own_incidents: Answers,
}

/// Starts recording the history of this node, and returns the routes that show it.
pub(crate) fn start(sources: &Arc<Sources>) -> Router {
    let data_dir = sources.gauges.storage.as_ref().map(|(data_dir, _)| data_dir);
    let dir = data_dir.map(|data_dir| data_dir.join(HISTORY_DIR));
    let service = Arc::new(Service {
        sources: Arc::clone(sources),
        format: data_dir.and_then(|data_dir| read_format(data_dir).ok()?),
        last_run: dir.as_deref().and_then(downtime::start),
        recorder: Recorder::start(Arc::clone(sources), dir.as_deref()),
        known: watch::start(Arc::clone(sources)),
        peers: Peers::default(),
        incidents: Incidents::start(dir.as_deref()),
        overviews: Answers::default(),
        reports: Answers::default(),
        all_incidents: Answers::default(),
        own_incidents: Answers::default(),
    });
    tokio::spawn(Arc::clone(&service).judge());
    Router::new()
        .route("/overview", get(overview))
        .route("/overview/node", get(report))
        .route("/incidents", get(all_incidents))
        .route("/incidents/node", get(own_incidents))
        .with_state(service)
        .merge(page::routes())
}

async fn overview(State(service): State<Arc<Service>>, uri: Uri) -> Response {
    let own = Arc::clone(&service);
    service.overviews.get(&uri, |minutes| own.overview(minutes)).await
}

async fn report(State(service): State<Arc<Service>>, uri: Uri) -> Response {
    let own = Arc::clone(&service);
    let make = |minutes| async move { spawn_blocking(move || json(&own.report(minutes))).await.ok()? };
    service.reports.get(&uri, make).await
}

async fn all_incidents(State(service): State<Arc<Service>>, uri: Uri) -> Response {
    service.all_incidents.get(&uri, |_| Arc::clone(&service).all_incidents()).await
}

async fn own_incidents(State(service): State<Arc<Service>>, uri: Uri) -> Response {
    service.own_incidents.get(&uri, |_| Arc::clone(&service).own_incidents()).await
}

impl Service {
    fn report(&self, minutes: u64) -> Report {
        let known = self.known.borrow().clone();
        let report = self.recorder.report(minutes);
        Report {
            last_run: self.last_run,
            emptied_unix_ms: self.format.as_ref().and_then(|it| lost_disk::emptied_at(it, known.founded_ms)),
            is_disk_full: report.is_disk_full || known.is_disk_full,
            router: known.router,
            ..report
        }
    }

    async fn overview(self: Arc<Self>, minutes: u64) -> Option<Bytes> {
        let served_by = self.sources.ready.node;
        let id = self.sources.cluster.clone();
        let incidents = Arc::clone(&self.incidents);
        let assemble = move |cluster: &Cluster| {
            json(&Overview {
                cluster: id,
                served_by,
                ..assemble::assemble(cluster, minutes, incidents.all())
            })
        };
        self.examine(minutes, assemble).await?
    }

    /// Returns the incidents of the cluster, up to the present.
    async fn all_incidents(self: Arc<Self>) -> Option<Bytes> {
        tokio::join!(self.copy_from_all(), Arc::clone(&self).examine(RANGES[0], |_| ())).1?;
        self.own_incidents().await
    }

    async fn own_incidents(self: Arc<Self>) -> Option<Bytes> {
        let list = move || IncidentList {
            cluster: self.sources.cluster.clone(),
            served_by: self.sources.ready.node,
            unix_ms: unix_millis(),
            incidents: self.incidents.all(),
        };
        spawn_blocking(move || json(&list())).await.ok()?
    }

    /// Collects the reports of all nodes, records their incidents, and reads them on a blocking thread.
    async fn examine<T: Send + 'static>(
        self: Arc<Self>,
        minutes: u64,
        read: impl FnOnce(&Cluster) -> T + Send + 'static,
    ) -> Option<T> {
        let own = self.sources.ready.node;
        let nodes = self.known.borrow().nodes.clone();
        let mut targets = peers::targets(&nodes, &self.sources.separate_gateways(&nodes));
        targets.remove(&own);
        let sources = Arc::clone(&self.sources);
        let census = spawn_blocking(move || sources.census(ASK_TIMEOUT));
        let began = Instant::now();
        let mut members = self.peers.ask(&self.sources.cluster, targets, minutes).await;
        // If this node was paused while it asked, the others only seem to be silent.
        let has_stalled = began.elapsed() > 2 * ASK_TIMEOUT;
        let census = census.await.ok()?;
        let read = spawn_blocking(move || {
            members.push(Member { id: own, silent: None, report: Arc::new(self.report(minutes)) });
            members.sort_by_key(|member| member.id);
            let latency = &self.sources.latency;
            let objective =
                Objective { ms: latency.objective.as_millis() as f64, share: latency.objective_share };
            let cluster = Cluster {
                now: unix_millis(),
                objective,
                members,
                gateways: self.sources.program.gateways(),
                census,
            };
            if !has_stalled {
                self.incidents.add(diagnosis::incidents(&cluster));
            }
            read(&cluster)
        });
        read.await.ok()
    }
}

fn json(answer: &impl Serialize) -> Option<Bytes> {
    serde_json::to_vec(answer).ok().map(Bytes::from)
}

/// The latest answer for each of the [`RANGES`]. Requests that arrive while one is made wait for it.
#[derive(Default)]
struct Answers([Arc<Mutex<Latest>>; RANGES.len()]);

/// An answer, and when it was made.
type Latest = Option<(Instant, Bytes)>;

impl Answers {
    async fn get<F: Future<Output = Option<Bytes>> + Send + 'static>(
        &self,
        uri: &Uri,
        make: impl FnOnce(u64) -> F,
    ) -> Response {
        let Some(range) = range_of(uri) else {
            return (StatusCode::BAD_REQUEST, format!("minutes must be one of {RANGES:?}\n")).into_response();
        };
        let mut latest = Arc::clone(&self.0[range]).lock_owned().await;
        let made = make(RANGES[range]);
        // A separate task completes and keeps the answer even if the client disconnects. Otherwise, a client could start
        // any number of them.
        let answer = tokio::spawn(async move {
            if latest.as_ref().is_none_or(|(at, _)| at.elapsed() > REUSE_FOR) {
                *latest = made.await.map(|body| (Instant::now(), body));
            }
            latest.clone()
        });
        match answer.await.ok().flatten() {
            Some((_, body)) => page::protected("application/json", body),
            None => (StatusCode::INTERNAL_SERVER_ERROR, "the overview failed unexpectedly\n").into_response(),
        }
    }
}

/// Returns the place of the requested range in [`RANGES`]. The default is the shortest.
fn range_of(uri: &Uri) -> Option<usize> {
    let mut parameters = uri.query().unwrap_or_default().split('&');
    let Some(minutes) = parameters.find_map(|parameter| parameter.strip_prefix("minutes=")) else {
        return Some(0);
    };
    RANGES.iter().position(|range| minutes.parse() == Ok(*range))
}
