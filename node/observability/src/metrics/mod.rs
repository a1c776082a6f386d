//! `/metrics`. `table.rs` declares all metrics, and the crate `prometheus-client` encodes them.
//!
//! ```text
//!  status, histograms ──► Scrape ──► table: series of each metric ──► text or protobuf
//!                                    table: names and meanings ─────► `throng metrics`
//! ```

mod buckets;
mod certificates;
mod discovery;
mod encode;
mod format;
mod http;
mod latency;
mod metric;
mod scrape;
mod search;
mod services;
mod table;

use std::sync::Arc;

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};

use self::format::Format;
use self::latency::StageTimes;
use self::metric::Metric;
use self::scrape::Scrape;
use crate::sources::Sources;

/// Answers `GET /metrics`. Collects on a blocking thread, because that waits for the router loop.
pub(crate) async fn serve(State(sources): State<Arc<Sources>>, headers: HeaderMap) -> Response {
    let accept = headers.get(header::ACCEPT).and_then(|value| value.to_str().ok());
    let format = Format::preferred(accept.unwrap_or_default());
    match tokio::task::spawn_blocking(move || encode::page(Scrape::of(&sources), format)).await {
        Ok(Some(page)) => {
            ([(header::CONTENT_TYPE, format.content_type()), (header::VARY, "accept")], page).into_response()
        }
        _ => (StatusCode::INTERNAL_SERVER_ERROR, "the metrics could not be encoded\n").into_response(),
    }
}

/// Answers `GET /latency.hlog` with the histograms of `/metrics` in full, in a format that can be merged.
pub(crate) async fn latency_log(State(sources): State<Arc<Sources>>) -> impl IntoResponse {
    let (status, body) = match StageTimes::of(sources.latencies()).log(sources.started.elapsed()) {
        Ok(log) => (StatusCode::OK, log),
        Err(error) => (StatusCode::INTERNAL_SERVER_ERROR, format!("{error}\n").into_bytes()),
    };
    (status, [(header::CONTENT_TYPE, "text/plain")], body)
}

/// Returns the names, types, labels and meanings of all metrics as Markdown.
pub fn reference() -> String {
    let row = |metric: &Metric| {
        let labels: Vec<_> = metric.labels.iter().map(|label| format!("`{label}`")).collect();
        format!(
            "| `{}` | {} | {} | {} |\n",
            metric.name,
            metric.kind.as_str(),
            labels.join(", "),
            metric.help
        )
    };
    let rows: String = table::all().iter().map(row).collect();
    format!("| Metric | Type | Labels | Meaning |\n|---|---|---|---|\n{rows}")
}
