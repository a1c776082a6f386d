//! The figures that a node collects for one scrape.

use std::collections::BTreeMap;
use std::sync::PoisonError;
use std::sync::atomic::Ordering;

use throng_ops::quorum::{Fault, Missing};
use throng_ops::status::{RouterView, Status};
use throng_ops::store_view::StoreView;
use throng_runtime::latency::{Stage, ThreadKind, services};
use throng_runtime::tls::CertificateLife;
use throng_wire::code::CODES;

use super::StageTimes;
use super::buckets::{Buckets, count_above};
use super::metric::{Series, Value};
use crate::http::HttpFigures;
use crate::settings::LatencySettings;
use crate::sources::Sources;
use crate::status::router_status;

/// The figures from which the table of metrics reads.
#[derive(Debug)]
pub(super) struct Scrape {
    /// Lacks the router's parts if the router loop did not answer.
    pub(super) status: Status,
    /// Whether the router loop answered. `None` without the router role.
    pub(super) is_router_up: Option<bool>,
    /// Memory in use, bytes, counted in the same way as for [`Scrape::memory_limit`].
    pub(super) memory: u64,
    /// The memory limit that is closest to being reached, bytes.
    pub(super) memory_limit: Option<u64>,
    pub(super) latency: LatencySettings,
    /// `None` without the HTTP service.
    pub(super) http: Option<HttpFigures>,
    /// Answers of discovery by their outcome.
    pub(super) discoveries: [(&'static str, u64); 2],
    /// Sessions that were asked to move because of their age.
    pub(super) aged: u64,
    /// Sessions by their transport.
    pub(super) transports: [(&'static str, u64); 3],
    /// Datagrams of WebTransport by their direction.
    pub(super) datagrams: [(&'static str, u64); 2],
    pub(super) signals: [(&'static str, u64); 2],
    pub(super) refused_messages: u64,
    pub(super) refused_requests: BTreeMap<String, u64>,
    /// The certificates for clients by their names.
    pub(super) certificates: Vec<(String, Option<CertificateLife>)>,
    /// Orders of certificates by their outcome.
    pub(super) orders: Option<[(&'static str, u64); 2]>,
    pub(super) tokens_renewed: u64,
    pub(super) failed_key_downloads: u64,
    pub(super) pages_shared: u64,
    /// Probes by the probed node and their outcome.
    pub(super) probes: Vec<(u64, &'static str, u64)>,
    pub(super) has_reload_failed: bool,
    pub(super) is_cluster_degraded: bool,
    pub(super) merges: Option<throng_storage::Pressure>,
    missing_replicas: Vec<Missing>,
    times: StageTimes,
}

fn transports(sources: &Sources) -> [(&'static str, u64); 3] {
    let of_udp = sources.loops.iter().filter(|handle| handle.thread_kind() == ThreadKind::Quic);
    let on_udp: u64 = of_udp.map(|handle| handle.stats().sessions()).sum();
    let on_tcp = sources.sum(|stats| &stats.sockets);
    let web = sources.sum(|stats| &stats.webtransport);
    [("websocket", on_tcp), ("quic", on_udp.saturating_sub(web)), ("webtransport", web)]
}

impl Scrape {
    /// Collects the figures. Blocks for up to two seconds if the router loop does not answer.
    pub(super) fn of(sources: &Sources) -> Self {
        let answer = sources.router.as_ref().map(router_status);
        let is_router_up = answer.as_ref().map(Option::is_some);
        let status = sources.status_with(answer.flatten());
        let (memory, memory_limit) = sources.memory();
        Self {
            status,
            is_router_up,
            memory,
            memory_limit,
            certificates: sources.certificates.iter().flat_map(|it| it.lives()).collect(),
            orders: sources.orders.as_ref().map(|it| {
                [("issued", it.issued.load(Ordering::Relaxed)), ("failed", it.failed.load(Ordering::Relaxed))]
            }),
            tokens_renewed: sources.sum(|stats| &stats.tokens_renewed),
            failed_key_downloads: sources.refusals.failed_downloads(),
            pages_shared: sources.sum(|stats| &stats.pages_shared),
            latency: sources.latency.clone(),
            http: sources.http.as_ref().map(|http| http.figures()),
            discoveries: sources.program.discoveries(),
            aged: sources.sum(|stats| &stats.aged),
            transports: transports(sources),
            datagrams: [
                ("in", sources.sum(|stats| &stats.datagrams_in)),
                ("out", sources.sum(|stats| &stats.datagrams_out)),
            ],
            signals: [
                ("queued", sources.sum(|stats| &stats.signals)),
                ("dropped", sources.sum(|stats| &stats.signals_dropped)),
            ],
            refused_messages: sources.refused_messages(),
            refused_requests: sources.by_code(|stats| &stats.refused_requests),
            probes: sources.probes.totals(),
            has_reload_failed: sources.has_reload_failed.load(Ordering::Relaxed),
            is_cluster_degraded: sources.is_cluster_degraded.load(Ordering::Relaxed),
            merges: sources.merges(),
            missing_replicas: sources.missing_replicas.lock().unwrap_or_else(PoisonError::into_inner).clone(),
            times: StageTimes::of(sources.latencies()),
        }
    }

    pub(super) fn router(&self) -> Option<&RouterView> {
        self.status.router.as_ref()
    }

    pub(super) fn store(&self) -> Option<&StoreView> {
        Some(&self.router()?.store)
    }

    /// Returns the number of replicas that cannot vote, with a series for every reason.
    pub(super) fn missing_replicas(&self) -> Series {
        let series = |label: &str| {
            let missing = self.missing_replicas.iter().filter(|missing| missing.fault.label() == label);
            (vec![label.to_owned()], Value::from(missing.map(|missing| missing.shards.len()).sum::<usize>()))
        };
        Fault::LABELS.into_iter().filter(|_| self.is_router_up.is_some()).map(series).collect()
    }

    /// Counts the acknowledged messages that took longer than the objective.
    pub(super) fn late_messages(&self) -> Option<u64> {
        let late =
            self.times.by_loop(Stage::Message).map(|(_, times)| count_above(times, self.latency.objective));
        self.latency.is_recorded.then(|| late.sum())
    }

    /// Returns a series for each of these quantities and each kind of loop that has measured it.
    pub(super) fn histograms(
        &self,
        stages: &[Stage],
        labels: fn(Stage, ThreadKind) -> Vec<&'static str>,
    ) -> Series {
        let mut series = Series::new();
        for stage in stages {
            for (part, histogram) in self.times.by_loop(*stage) {
                let objective = services::objective(*stage).unwrap_or(self.latency.objective);
                let buckets = Buckets::of(histogram, stage.info().unit, objective);
                let labels = labels(*stage, part).into_iter().map(str::to_owned).collect();
                series.push((labels, Value::Histogram(buckets)));
            }
        }
        series
    }
}

/// Returns a series for every code of the protocol and for the labels in `more`. They exist from the start, because
/// `rate` misses the first increase of a series that begins above 0.
pub(super) fn by_code(counts: &BTreeMap<String, u64>, more: &[&'static str]) -> Series {
    let labels = CODES.iter().map(|info| info.label).chain(more.iter().copied());
    labels.map(|label| (vec![label.to_owned()], counts.get(label).copied().unwrap_or(0).into())).collect()
}
