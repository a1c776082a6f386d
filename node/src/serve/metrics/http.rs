//! The metrics of the HTTP service.

use prometheus_client::metrics::MetricType::Counter;

use super::metric::{Metric, Series, labelled};

pub(super) fn all() -> Vec<Metric> {
    vec![labelled(Counter, "throng_http_requests_total", &["status"], "HTTP requests, by status.", |s| {
        series(s.http.iter().flat_map(|http| http.responses()))
    })]
}

fn series(counts: impl Iterator<Item = (&'static str, u64)>) -> Series {
    counts.map(|(label, count)| (vec![label.to_owned()], count.into())).collect()
}
