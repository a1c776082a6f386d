//! The operations port: health, status, metrics and administration. [`crate::serve::access`] controls access.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use axum::routing::{get, post};
use throng_admin::members::Change;
use throng_admin::ready::Ready;
use throng_admin::status::{BlockCacheView, DatabaseView, LOST, LogView, PushView, Status};
use throng_gateway::{CodeCounts, GatewayHandle, HOLDERS, LoopStats};
use throng_gateway_core::Denial;
use throng_push::{Counters, Figures};
use throng_router::{RouterHandle, RouterInput, RouterStatus};
use throng_runtime::tls::PeerTls;
use throng_wire::code::CODES;
use tokio::sync::broadcast;

use super::backup;
use crate::serve::access::{self, Access};
use crate::serve::audit::{self, Audit};
use crate::serve::drain::{self, Drainer};
use crate::serve::maintenance::{self, Maintenance};
use crate::serve::metrics::{self, StageTimes};
use crate::serve::notes::Collected;
use crate::serve::overview::{self, Events};
use crate::serve::probes::Probes;
use crate::serve::refusals::Refusals;
use crate::serve::resources::Gauges;
use crate::serve::traces::TraceCounts;
use crate::settings::config::OpsNode;
use crate::settings::latency::LatencySettings;
use crate::settings::memory::SOCKET_BYTES;
use crate::settings::tokens::IssuerSettings;

/// Time limit for the status of the router loop.
const STATUS_TIMEOUT: Duration = Duration::from_secs(2);

/// The sources from which the operations port answers requests.
pub(crate) struct Sources {
    /// The process and its addresses.
    pub(crate) ready: Ready,
    /// Failure domain of the node. Empty if unknown.
    pub(crate) zone: String,
    /// The latency objective.
    pub(crate) latency: LatencySettings,
    /// Measures processor, memory and disk.
    pub(crate) gauges: Gauges,
    /// Samples, closed sessions and slow readers, once a second.
    pub(crate) notes: broadcast::Sender<Collected>,
    /// Recent changes, for the operations page.
    pub(crate) events: Events,
    /// Nodes that the operations page asks in addition to the members of the cluster.
    pub(crate) ops_nodes: Vec<OpsNode>,
    /// Results of the probes that this node sends.
    pub(crate) probes: Arc<Probes>,
    /// When the process started.
    pub(crate) started: Instant,
    /// Handle of the router loop, if this process has one.
    pub(crate) router: Option<RouterHandle>,
    /// Numbers of the push service, if there is one.
    pub(crate) push: Option<Arc<Figures>>,
    /// Handles of the gateway loops.
    pub(crate) loops: Vec<GatewayHandle>,
    /// Drains the sessions, if there is a gateway.
    pub(crate) drainer: Option<Arc<Drainer>>,
    /// Id of the cluster, hexadecimal.
    pub(crate) cluster: String,
    /// Credentials for peer links.
    pub(crate) peer_tls: Option<PeerTls>,
    /// Access rules.
    pub(crate) access: Arc<Access>,
    /// The audit log.
    pub(crate) audit: Arc<Audit>,
    /// Numbers of traces, if this process sends them.
    pub(crate) traces: Option<Arc<TraceCounts>>,
    /// Figures of the HTTP service, if this process has one.
    pub(crate) http: Option<Arc<throng_api::Counters>>,
    /// Tokens that the HTTP service has refused.
    pub(crate) refusals: Arc<Refusals>,
    /// The other issuers whose tokens are accepted.
    pub(crate) issuers: Vec<IssuerSettings>,
    /// Accounts and their database, if this process has the HTTP service.
    pub(crate) accounts: Option<throng_api::Operator>,
    /// Which database of accounts is the right one.
    pub(crate) claim: Arc<throng_api::Claim>,
    /// Source of backups.
    pub(crate) backup: backup::Source,
    /// Maintenance, if this process has the storage role.
    pub(crate) maintenance: Option<Maintenance>,
}

/// Queries the status of the router loop. Blocks for up to two seconds.
pub(crate) fn router_status(router: &RouterHandle) -> Option<RouterStatus> {
    let (reply, answer) = crossbeam_channel::bounded(1);
    router.try_send(RouterInput::Status(reply)).ok()?;
    answer.recv_timeout(STATUS_TIMEOUT).ok()
}

impl Sources {
    pub(super) fn connection_bytes(&self) -> BTreeMap<String, u64> {
        let mut bytes = BTreeMap::new();
        for stats in self.loops.iter().map(GatewayHandle::stats) {
            for (holder, held) in HOLDERS.iter().zip(&stats.held) {
                *bytes.entry((*holder).to_owned()).or_default() += held.load(Ordering::Relaxed);
            }
            let kernel = stats.sockets.load(Ordering::Relaxed) * SOCKET_BYTES;
            *bytes.entry("kernel".to_owned()).or_default() += kernel;
        }
        bytes
    }

    fn denials(&self) -> BTreeMap<String, u64> {
        let of_all = |index: usize| {
            let of_loop = |handle: &GatewayHandle| handle.stats().denials[index].load(Ordering::Relaxed);
            self.refusals.count(index) + self.loops.iter().map(of_loop).sum::<u64>()
        };
        let reasons = Denial::ALL.iter().enumerate();
        reasons.map(|(index, denial)| (denial.label().to_owned(), of_all(index))).collect()
    }

    /// Adds up the counts of all gateway loops by the label of their code, and omits zeros.
    pub(super) fn by_code(&self, counts: fn(&LoopStats) -> &CodeCounts) -> BTreeMap<String, u64> {
        let of_all = |place: usize| {
            self.loops
                .iter()
                .map(|handle| counts(handle.stats()).0[place].load(Ordering::Relaxed))
                .sum::<u64>()
        };
        let all = CODES.iter().enumerate().map(|(place, info)| (info.label.to_owned(), of_all(place)));
        all.filter(|(_, count)| *count > 0).collect()
    }

    pub(super) fn closes(&self) -> BTreeMap<String, u64> {
        let lost: u64 = self.loops.iter().map(|handle| handle.stats().lost.load(Ordering::Relaxed)).sum();
        let mut closes = self.by_code(|stats| &stats.closes);
        closes.extend((lost > 0).then(|| (LOST.to_owned(), lost)));
        closes
    }

    /// Returns the memory in use, including that of sockets, and the limit to which it is closest, in bytes.
    pub(super) fn memory(&self) -> (u64, Option<u64>) {
        let sockets = self.loops.iter().map(|handle| handle.stats().sockets.load(Ordering::Relaxed)).sum();
        match self.gauges.memory_limit.as_ref().map(|limit| limit.look(sockets, 1)) {
            Some(memory) => (memory.used, Some(memory.max)),
            None => (throng_runtime::resident_bytes() + sockets * SOCKET_BYTES, None),
        }
    }

    /// Whether all gateway loops refuse clients because memory is short.
    fn is_full(&self) -> bool {
        let is_full = |handle: &GatewayHandle| handle.stats().is_full.load(Ordering::Relaxed) == 1;
        !self.loops.is_empty() && self.loops.iter().all(is_full)
    }

    /// Returns the state of the database of accounts, if this process uses one.
    pub(super) fn database(&self) -> Option<DatabaseView> {
        let health = self.accounts.as_ref()?.health()?;
        Some(DatabaseView { outage: health.outage, errors: health.errors })
    }

    pub(super) fn is_cut_off(&self) -> bool {
        self.drainer.as_ref().is_some_and(|drainer| drainer.is_cut_off())
    }

    pub(super) fn is_draining(&self) -> bool {
        self.drainer.as_ref().is_some_and(|drainer| drainer.is_draining())
    }

    /// Returns how long messages spent in the loops of this node.
    pub(crate) fn stage_times(&self) -> StageTimes {
        let of_gateways = self.loops.iter().map(|handle| &handle.stats().latencies);
        StageTimes::of(of_gateways.chain(self.router.iter().map(RouterHandle::latencies)))
    }

    /// Returns the current status, or `None` if the router loop does not answer.
    pub(crate) fn status(&self) -> Option<Status> {
        let router = match &self.router {
            Some(handle) => Some(router_status(handle)?),
            None => None,
        };
        Some(self.status_with(router))
    }

    /// Returns the current status, given the answer of the router loop. Without one, its parts are missing.
    pub(crate) fn status_with(&self, router: Option<RouterStatus>) -> Status {
        let members = router.iter().flat_map(|router| &router.shards).map(|shard| shard.members.len());
        let voters = members.max().unwrap_or(0);
        let to_loops =
            self.loops.iter().map(|handle| handle.stats().unknown_messages.load(Ordering::Relaxed));
        let to_router = router.as_ref().map_or(0, |router| router.unknown_messages);
        let unknown_messages = to_loops.sum::<u64>() + to_router;
        let push =
            self.push.as_ref().zip(router.as_ref()).map(|(figures, router)| push_view(figures, router));
        let block_cache = router.as_ref().and_then(|router| self.block_cache(router));
        let router = router.map(super::status::router_view);
        Status {
            ready: self.ready.clone(),
            cluster: self.cluster.clone(),
            resident_bytes: throng_runtime::resident_bytes(),
            gateway_sessions: self.loops.iter().map(|handle| handle.stats().sessions()).sum(),
            connection_bytes: self.connection_bytes(),
            denials: self.denials(),
            closes: self.closes(),
            acked_sends: self
                .loops
                .iter()
                .map(|handle| handle.stats().acked_sends.load(Ordering::Relaxed))
                .sum(),
            send_refusals: self.by_code(|stats| &stats.refused_sends),
            zone: self.zone.clone(),
            resources: self.gauges.read(),
            is_draining: self.is_draining(),
            is_cut_off: self.is_cut_off(),
            missed_leader: self.drainer.as_ref().and_then(|drainer| drainer.missed_leader()),
            drain_endpoints: self.drainer.iter().flat_map(|drainer| drainer.endpoints()).cloned().collect(),
            voters,
            peer_certificate: self.peer_tls.as_ref().map(super::status::certificate_view),
            refused_requests: self.access.refused(),
            unknown_messages,
            router,
            push,
            traces: self.traces.as_deref().map(TraceCounts::view),
            scrub: self.maintenance.as_ref().map(|maintenance| maintenance.scrubber.view()),
            log: self.maintenance.as_ref().map(|maintenance| LogView {
                bytes: maintenance.log.live_bytes(),
                over_budget_bytes: maintenance.log.bytes_over_budget(),
            }),
            block_cache,
            database: self.database(),
            database_id: self.claim.id(),
        }
    }

    fn block_cache(&self, router: &RouterStatus) -> Option<BlockCacheView> {
        let throng_storage::BlockCounts { hits, misses, read_bytes } = router.page_blocks?;
        let bytes = self.maintenance.as_ref()?.state.cached_bytes().ok()?;
        Some(BlockCacheView { hits, misses, read_bytes, bytes })
    }
}

fn push_view(figures: &Figures, router: &RouterStatus) -> PushView {
    let Counters { sent, failed, dropped, gone } = figures.read();
    let (queued, dropped) = (router.notifications as u64, dropped + router.notifications_dropped);
    PushView { queued, sent, failed, dropped, gone }
}

/// Returns the routes of the operations port.
pub(crate) fn routes(sources: Arc<Sources>) -> Router {
    let (access, maintenance) =
        (Arc::clone(&sources.access), maintenance::routes(sources.maintenance.clone()));
    let overview = overview::start(&sources);
    let audit = Arc::clone(&sources.audit);
    Router::new()
        .route("/livez", get(|| async { "alive\n" }))
        .route("/readyz", get(readyz))
        .route("/status", get(status))
        .route("/metrics", get(metrics::serve))
        .route("/latency.hlog", get(latency_log))
        .route("/users", post(super::users::serve))
        .route("/backup", post(backup::answer))
        .route("/drain", post(drain))
        .route("/drain/undo", post(undrain))
        .route("/cluster", get(cluster).post(change))
        .with_state(sources)
        .merge(maintenance)
        .merge(overview)
        .layer(axum::middleware::from_fn_with_state(Arc::clone(&audit), audit::requests::accepted))
        .layer(axum::middleware::from_fn_with_state(access, access::control))
        .layer(axum::middleware::from_fn_with_state(audit, audit::requests::refused))
}

/// Collects the status on a blocking thread, because it waits for the router loop.
async fn snapshot(sources: Arc<Sources>) -> Option<Status> {
    tokio::task::spawn_blocking(move || sources.status()).await.ok().flatten()
}

async fn readyz(State(sources): State<Arc<Sources>>) -> impl IntoResponse {
    let not_ready = |reason: &str| (StatusCode::SERVICE_UNAVAILABLE, format!("not ready: {reason}\n"));
    if sources.is_cut_off() {
        return not_ready("cut off from all other nodes");
    }
    if sources.is_draining() {
        return not_ready("moving clients to other gateways");
    }
    if sources.is_full() {
        return not_ready("low on memory, refusing new clients");
    }
    match snapshot(sources).await.map(|status| status.obstacle()) {
        Some(None) => (StatusCode::OK, "ready\n".to_owned()),
        Some(Some(obstacle)) => not_ready(&obstacle),
        None => not_ready("the router loop does not answer"),
    }
}

async fn status(State(sources): State<Arc<Sources>>) -> impl IntoResponse {
    match snapshot(sources).await {
        Some(status) => {
            let body = serde_json::to_string_pretty(&status).expect("plain fields always serialize");
            (StatusCode::OK, [(header::CONTENT_TYPE, "application/json")], body + "\n")
        }
        None => (
            StatusCode::SERVICE_UNAVAILABLE,
            [(header::CONTENT_TYPE, "application/json")],
            "{\"error\":\"the router loop does not answer\"}\n".into(),
        ),
    }
}

/// Starts a drain.
async fn drain(State(sources): State<Arc<Sources>>, body: String) -> impl IntoResponse {
    match drain::order(sources.drainer.clone(), &body).await {
        Ok(text) => (StatusCode::OK, text),
        Err(sentence) => (StatusCode::CONFLICT, sentence + "\n"),
    }
}

/// Cancels a drain.
async fn undrain(State(sources): State<Arc<Sources>>) -> impl IntoResponse {
    match drain::undo(sources.drainer.clone()).await {
        Ok(text) => (StatusCode::OK, text),
        Err(sentence) => (StatusCode::CONFLICT, sentence + "\n"),
    }
}

/// Returns the nodes and the shard map, as known on this node.
async fn cluster(State(sources): State<Arc<Sources>>) -> impl IntoResponse {
    let view =
        tokio::task::spawn_blocking(move || crate::serve::members::cluster_view(sources.router.as_ref()?))
            .await;
    match view.ok().flatten() {
        Some(view) => {
            let body = serde_json::to_string_pretty(&view).expect("plain fields always serialize");
            (StatusCode::OK, [(header::CONTENT_TYPE, "application/json")], body + "\n")
        }
        None => (
            StatusCode::SERVICE_UNAVAILABLE,
            [(header::CONTENT_TYPE, "application/json")],
            "{\"error\":\"this node has no router, or it does not answer\"}\n".into(),
        ),
    }
}

/// Changes the nodes of the cluster or the shard map.
async fn change(State(sources): State<Arc<Sources>>, body: String) -> impl IntoResponse {
    let done = tokio::task::spawn_blocking(move || {
        let router = sources
            .router
            .as_ref()
            .ok_or("this node does not have the router role; send the request to one that does")?;
        let change: Change = serde_json::from_str(&body).map_err(|e| format!("invalid change: {e}"))?;
        super::members::carry_out(&change, router).map_err(|error| error.to_string())
    });
    match done.await {
        Ok(Ok(text)) => (StatusCode::OK, text),
        Ok(Err(reason)) => (StatusCode::CONFLICT, format!("{reason}\n")),
        Err(_) => (StatusCode::INTERNAL_SERVER_ERROR, "the change failed unexpectedly\n".into()),
    }
}

/// Returns the histograms of `/metrics` in full, in a format that can be merged.
async fn latency_log(State(sources): State<Arc<Sources>>) -> impl IntoResponse {
    match sources.stage_times().log(sources.started.elapsed()) {
        Ok(log) => (StatusCode::OK, [(header::CONTENT_TYPE, "text/plain")], log),
        Err(error) => {
            let text = format!("{error}\n").into_bytes();
            (StatusCode::INTERNAL_SERVER_ERROR, [(header::CONTENT_TYPE, "text/plain")], text)
        }
    }
}
