//! The figures and records of a node (docs/operate/observability.md). Nothing here is on the path of a message.
//!
//! | Module | Question it answers |
//! |---|---|
//! | `sources`, [`resources`], [`notes`] | where the figures come from |
//! | [`status`] | whether the node is ready, and in which state its parts are |
//! | `survey` | which replicas of the cluster could vote now |
//! | `settled` | whether the cluster has finished its moves and its background work |
//! | [`metrics`], [`interval_log`] | what Prometheus and the HdrHistogram tools get |
//! | `overview` | whether messages are slow, at which stage and on which node: the data of `node/page` |
//! | [`probes`] | what clients see of the other nodes |
//! | [`traces`] | where single messages spent their time |
//! | [`audit`] | who changed what |

mod append;
pub mod audit;
pub mod calendar;
mod events;
mod health;
mod http;
pub mod interval_log;
pub mod metrics;
pub mod notes;
mod overview;
mod probe_results;
pub mod probes;
mod refusals;
pub mod resources;
pub mod settings;
mod settled;
mod sources;
pub mod status;
mod survey;
pub mod traces;

use std::sync::Arc;

use axum::Router;
use axum::routing::get;

pub use self::events::Events;
pub use self::http::{HttpFigures, HttpSource};
pub use self::overview::{HISTORY_DIR, note_planned_stop};
pub use self::probe_results::Probes;
pub use self::refusals::Refusals;
pub use self::sources::{DrainState, Program, Sources};

/// Starts to record the history of the node, and returns the routes of the operations port that only read.
pub fn start(sources: &Arc<Sources>) -> Router {
    tokio::spawn(Arc::clone(sources).watch_log());
    tokio::spawn(Arc::clone(sources).count_replicas());
    Router::new()
        .route("/livez", get(|| async { "alive\n" }))
        .route("/readyz", get(status::readyz).options(status::readyz))
        .route("/status", get(status::status))
        .route("/cluster", get(status::cluster))
        .route("/metrics", get(metrics::serve))
        .route("/latency.hlog", get(metrics::latency_log))
        .with_state(Arc::clone(sources))
        .merge(settled::routes(sources))
        .merge(overview::start(sources))
}
