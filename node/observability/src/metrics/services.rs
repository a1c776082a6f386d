//! The metrics of what users wait for apart from messages.

use prometheus_client::metrics::MetricType::Histogram;
use throng_runtime::latency::{Stage, Unit, services};

use super::buckets::Buckets;
use super::metric::{Metric, Series, Value, gauge, labelled};

pub(super) fn all() -> Vec<Metric> {
    vec![
        labelled(Histogram, "throng_http_seconds", &["route"], Stage::Http.info().meaning, |_| by_route()),
        of("throng_login_seconds", Stage::Login),
        of("throng_search_seconds", Stage::Search),
        of("throng_sql_seconds", Stage::Sql),
        of("throng_object_store_seconds", Stage::ObjectStore),
        of("throng_push_seconds", Stage::Push),
        gauge("throng_merge_pending_bytes", "Bytes that RocksDB has yet to merge, by its estimate.", |s| {
            Some(s.merges?.pending_compaction_bytes)
        }),
        gauge(
            "throng_merge_pending_files",
            "Files in level 0 of the table of RocksDB that has the most.",
            |s| Some(s.merges?.level0_files),
        ),
        gauge("throng_write_stall", "1 while RocksDB delays or stops writes, or is about to.", |s| {
            Some(s.merges?.is_slow())
        }),
    ]
}

fn of(name: &'static str, stage: Stage) -> Metric {
    labelled(Histogram, name, &[], stage.info().meaning, move |s| s.histograms(&[stage], |_, _| Vec::new()))
}

fn by_route() -> Series {
    let objective = services::objective(Stage::Http).expect("it is a service");
    let routes = services::routes().into_iter();
    routes
        .map(|(route, times)| (vec![route], Value::Histogram(Buckets::of(&times, Unit::Time, objective))))
        .collect()
}
