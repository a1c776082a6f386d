//! The settings for latency, interval logs and traces.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use axum::http::HeaderMap;
use throng_runtime::follow::Followed;

/// The latency objective, and what a node records about latency.
#[derive(Clone, Debug)]
pub struct LatencySettings {
    /// Whether the loops record histograms and samples.
    pub is_recorded: bool,
    /// Whether this node probes the client ports of others.
    pub has_probes: bool,
    /// The time within which messages should be acknowledged, from their arrival to writing the ACK.
    pub objective: Duration,
    /// The share of messages that should meet it, above 0 and below 1.
    pub objective_share: f64,
    /// Where histograms are written at intervals, if anywhere.
    pub log: Option<IntervalLogSettings>,
}

/// Where and how often a node writes its histograms.
#[derive(Clone, Debug)]
pub struct IntervalLogSettings {
    /// Directory of the files.
    pub dir: PathBuf,
    /// Time that each histogram covers.
    pub interval: Duration,
    /// Age at which a file is deleted.
    pub keep: Duration,
}

/// Where traces are sent.
#[derive(Clone, Debug)]
pub struct TraceSettings {
    /// The URL for requests, with its path.
    pub url: String,
    /// Additional headers of each request. They may contain credentials.
    pub headers: HeaderMap,
    /// Whether a trace names the sender of its message.
    pub has_user_ids: bool,
    /// One in so many messages is followed.
    pub follow_one_in: u64,
    /// The messages that are followed to their recipients.
    pub followed: Arc<Followed>,
}
