//! The operations page and its data. `docs/operate/operations-page.md` describes what it shows.
//!
//! ```text
//!  totals, notes ─► record ─┐                       ┌─ other nodes: GET /overview/node
//!                           ├─► Report ─► Cluster ◄─┘
//!  router loop ───► watch ──┘                └─► assemble, diagnosis ─► GET /overview ─► the page, `throng top`
//! ```

mod assemble;
mod clients;
mod cluster;
mod diagnosis;
mod history;
mod limits;
mod lockout;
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
use std::sync::atomic::Ordering;
use std::time::Instant;

use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use bytes::Bytes;
use serde::Serialize;
use throng_ops::overview::{Objective, Overview};
use throng_runtime::unix_millis;
use tokio::sync::Mutex;
use tokio::task::spawn_blocking;

use self::cluster::Cluster;
use self::limits::{JUDGE_EVERY, RANGES, REUSE_FOR};
use self::peers::{Member, Peers};
use self::record::Recorder;
use self::report::Report;
use crate::sources::Sources;

struct Service {
    sources: Arc<Sources>,
    recorder: Arc<Recorder>,
    known: tokio::sync::watch::Receiver<watch::Known>,
    peers: Peers,
    overviews: Answers,
    reports: Answers,
}

/// Starts recording the history of this node, and returns the routes that show it.
pub(crate) fn start(sources: &Arc<Sources>) -> Router {
    let service = Arc::new(Service {
        sources: Arc::clone(sources),
        recorder: Recorder::start(Arc::clone(sources)),
        known: watch::start(Arc::clone(sources)),
        peers: Peers::default(),
        overviews: Answers::default(),
        reports: Answers::default(),
    });
    tokio::spawn(Arc::clone(&service).judge());
    Router::new()
        .route("/overview", get(overview))
        .route("/overview/node", get(report))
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

impl Service {
    fn report(&self, minutes: u64) -> Report {
        let router = self.known.borrow().router.clone();
        Report { router, ..self.recorder.report(minutes) }
    }

    async fn overview(self: Arc<Self>, minutes: u64) -> Option<Bytes> {
        let served_by = self.sources.ready.node;
        let id = self.sources.cluster.clone();
        let assemble = move |cluster: &Cluster| {
            json(&Overview { cluster: id, served_by, ..assemble::assemble(cluster, minutes) })
        };
        self.examine(minutes, assemble).await?
    }

    /// Makes a metric of the headline, so that each of its rules has an alert. That asks all nodes, so only the leader of the
    /// first shard does it. A shard without a leader has another alert.
    async fn judge(self: Arc<Self>) {
        loop {
            tokio::time::sleep(JUDGE_EVERY).await;
            let leader =
                self.known.borrow().router.as_ref().and_then(|router| Some(router.shards.first()?.leader));
            let is_degraded = leader == Some(self.sources.ready.node)
                && Arc::clone(&self).examine(RANGES[0], diagnosis::is_degraded).await == Some(true);
            self.sources.is_cluster_degraded.store(is_degraded, Ordering::Relaxed);
        }
    }

    /// Collects the reports of all nodes, and reads them on a blocking thread.
    async fn examine<T: Send + 'static>(
        self: Arc<Self>,
        minutes: u64,
        read: impl FnOnce(&Cluster) -> T + Send + 'static,
    ) -> Option<T> {
        let own = self.sources.ready.node;
        let nodes = self.known.borrow().nodes.clone();
        let mut targets = peers::targets(&nodes, &self.sources.separate_gateways(&nodes));
        targets.remove(&own);
        let mut members = self.peers.ask(&self.sources.cluster, targets, minutes).await;
        let read = spawn_blocking(move || {
            members.push(Member { id: own, silent: None, report: Arc::new(self.report(minutes)) });
            members.sort_by_key(|member| member.id);
            let latency = &self.sources.latency;
            let objective =
                Objective { ms: latency.objective.as_millis() as f64, share: latency.objective_share };
            read(&Cluster {
                now: unix_millis(),
                objective,
                members,
                gateways: self.sources.program.gateways(),
            })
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
