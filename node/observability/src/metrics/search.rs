//! The metrics of the search index.

use prometheus_client::metrics::MetricType::Counter;

use super::metric::{Metric, counter, gauge, labelled};

pub(super) fn all() -> Vec<Metric> {
    vec![
        gauge(
            "throng_search_lag_seconds",
            "Time since the search index last had all stored messages.",
            |s| Some(s.status.search?.lag_ms as f64 / 1e3),
        ),
        gauge("throng_search_messages", "Messages in the search index.", |s| Some(s.status.search?.messages)),
        gauge("throng_search_bytes", "Size of the files of the search index.", |s| {
            Some(s.status.search?.bytes)
        }),
        counter(
            "throng_search_failures_total",
            "Failures after which the search index was opened again.",
            |s| Some(s.status.search?.failures),
        ),
        labelled(Counter, "throng_search_requests_total", &["outcome"], "Searches of one shard each.", |s| {
            let outcomes = s.status.search.into_iter().flat_map(|it| {
                [("complete", it.complete), ("incomplete", it.incomplete), ("refused", it.refused)]
            });
            outcomes.map(|(outcome, count)| (vec![outcome.to_owned()], count.into())).collect()
        }),
    ]
}
