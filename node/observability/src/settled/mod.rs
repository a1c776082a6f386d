//! `GET /settled`: whether the cluster has settled, and what is still pending (docs/operate/operations.md).
//!
//! ```text
//!   GET /settled ─► three rounds, one after the other ─► in each, every member waits for its own part
//!                                                        (`own.rs`; other nodes through GET /settled/node),
//!                                                        and then every replica must be able to vote
//! ```

mod own;
mod words;

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use serde::Serialize;
use throng_ops::client;
use throng_ops::quorum::{Fault, Missing};
use throng_ops::settled::{NodeSettled, Settled, WAIT_DEFAULT, WAIT_MAX};
use throng_router::RouterHandle;
use tokio::sync::{Semaphore, oneshot};

use crate::sources::Sources;
use crate::status::{STATUS_TIMEOUT, cluster_view};

/// Each round also waits for the work that the one before has caused on other nodes. The longest chain has three links:
/// an event reaches an inbox, the inbox refuses the chat, and the event of that refusal reaches the other inboxes.
const ROUNDS: usize = 3;

/// Requests for the whole cluster that may wait at the same time. Each has a thread for every member.
const CLUSTER_REQUESTS_MAX: usize = 16;

/// Requests for this node's part that may wait at the same time. Each has one thread.
const NODE_REQUESTS_MAX: usize = 64;

/// Pause before a round is repeated.
const RETRY_PAUSE: Duration = Duration::from_millis(100);

/// The operations address of each member.
type Members = BTreeMap<u64, Option<SocketAddr>>;

/// The state of one route.
struct Route {
    sources: Arc<Sources>,
    slots: Arc<Semaphore>,
}

/// Returns the routes.
pub(crate) fn routes(sources: &Arc<Sources>) -> Router {
    let route =
        |slots| Arc::new(Route { sources: Arc::clone(sources), slots: Arc::new(Semaphore::new(slots)) });
    Router::new()
        .route("/settled", get(of_cluster).with_state(route(CLUSTER_REQUESTS_MAX)))
        .route("/settled/node", get(of_node).with_state(route(NODE_REQUESTS_MAX)))
}

async fn of_cluster(State(route): State<Arc<Route>>, uri: Uri) -> Response {
    let answer = route.on_thread(&uri, |sources, router, deadline| {
        let settled = await_cluster(sources, router, deadline);
        json(if settled.is_settled { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE }, &settled)
    });
    answer.await
}

async fn of_node(State(route): State<Arc<Route>>, uri: Uri) -> Response {
    let answer = route.on_thread(&uri, |sources, router, deadline| {
        let pending = own::await_node(sources, router, deadline);
        json(
            StatusCode::OK,
            &NodeSettled { cluster: sources.cluster.clone(), node: sources.ready.node, pending },
        )
    });
    answer.await
}

fn json(status: StatusCode, answer: &impl Serialize) -> Response {
    let body = serde_json::to_string_pretty(answer).expect("plain fields always serialize") + "\n";
    (status, [(header::CONTENT_TYPE, "application/json")], body).into_response()
}

impl Route {
    /// Answers on a new thread. A blocking task of the runtime would keep a node that stops from exiting.
    async fn on_thread(
        &self,
        uri: &Uri,
        answer: fn(&Sources, &RouterHandle, Instant) -> Response,
    ) -> Response {
        let refuse = |status: StatusCode, text: &str| (status, format!("{text}\n")).into_response();
        let Some(wait) = wait_of(uri.query()) else {
            return refuse(
                StatusCode::BAD_REQUEST,
                &format!("expected ?wait=SECONDS, from 0 to {}", WAIT_MAX.as_secs()),
            );
        };
        let Some(router) = self.sources.router.clone() else {
            return refuse(
                StatusCode::CONFLICT,
                "this process does not have the router role; ask a node that does",
            );
        };
        let Ok(slot) = Arc::clone(&self.slots).try_acquire_owned() else {
            return refuse(StatusCode::TOO_MANY_REQUESTS, "too many requests are waiting; try again");
        };
        let sources = Arc::clone(&self.sources);
        let (reply, response) = oneshot::channel();
        // If the thread does not start, `reply` is dropped. If the client has left, the answer is.
        let _ = thread::Builder::new().name("settled".into()).spawn(move || {
            let _ = reply.send(answer(&sources, &router, Instant::now() + wait));
            drop(slot);
        });
        response
            .await
            .unwrap_or_else(|_| refuse(StatusCode::INTERNAL_SERVER_ERROR, "the request failed unexpectedly"))
    }
}

/// Reads how long a request may wait.
fn wait_of(query: Option<&str>) -> Option<Duration> {
    let Some(query) = query else { return Some(WAIT_DEFAULT) };
    let seconds = query.strip_prefix("wait=")?.parse().ok()?;
    Duration::try_from_secs_f64(seconds).ok().filter(|wait| *wait <= WAIT_MAX)
}

/// Waits until the same members have had nothing pending in [`ROUNDS`] consecutive rounds, or until the deadline.
fn await_cluster(sources: &Sources, router: &RouterHandle, deadline: Instant) -> Settled {
    let mut members = Members::new();
    let mut passed = 0;
    let mut has_reached_all = false;
    loop {
        let present = members_of(sources, router);
        if present != members {
            members = present;
            passed = 0;
            has_reached_all = false;
        }
        // The members would wait in vain for one that is down, and the answer would not notice that it has returned.
        let until = if has_reached_all { deadline } else { Instant::now() };
        let round = round(sources, router, &members, until);
        has_reached_all = round.silent.is_empty();
        passed = if round.is_settled { passed + 1 } else { 0 };
        if passed == ROUNDS || passed == 0 && Instant::now() >= deadline {
            return round;
        }
        if !has_reached_all || passed == 0 && until == deadline {
            thread::sleep(RETRY_PAUSE);
        }
    }
}

/// Returns the members that this node knows, and the node itself.
fn members_of(sources: &Sources, router: &RouterHandle) -> Members {
    let nodes = cluster_view(router).map(|view| view.nodes).unwrap_or_default();
    let members = nodes.iter().filter(|row| row.state != "gone").map(|row| (row.node, row.ops_address()));
    members.chain([(sources.ready.node, None)]).collect()
}

/// Lets all members wait for their parts at the same time.
fn round(sources: &Sources, router: &RouterHandle, members: &Members, deadline: Instant) -> Settled {
    let mut silent = Vec::new();
    let mut pending = Vec::new();
    let mut reasons = Vec::new();
    thread::scope(|scope| {
        let others = members.iter().filter(|(node, _)| **node != sources.ready.node);
        let start = |(&node, &ops)| {
            let ask = move || ask(&sources.cluster, node, ops, deadline);
            (node, thread::Builder::new().name("settled".into()).spawn_scoped(scope, ask))
        };
        let asked: Vec<_> = others.map(start).collect();
        reasons = own::await_node(sources, router, deadline);
        for (node, thread) in asked {
            let answer = thread.ok().and_then(|thread| thread.join().ok());
            match answer.unwrap_or(Err(NoAnswer::NoThread)) {
                Ok(answer) => reasons.extend(answer),
                Err(why) => {
                    silent.push(node);
                    pending.push(format!("node {node} does not answer ({why})"));
                }
            }
        }
    });
    for reason in missing_replicas(sources, router, &silent).into_iter().chain(reasons) {
        if !pending.contains(&reason) {
            pending.push(reason);
        }
    }
    Settled { is_settled: pending.is_empty(), pending, silent }
}

/// Describes the replicas that cannot vote, except those on the nodes that are already named as silent.
fn missing_replicas(sources: &Sources, router: &RouterHandle, silent: &[u64]) -> Vec<String> {
    // All replicas of a new cluster are suspect until it is founded, and `own` names that cause.
    if cluster_view(router).is_none_or(|view| view.epoch == 0) {
        return Vec::new();
    }
    let is_named = |missing: &Missing| missing.fault == Fault::Silent && silent.contains(&missing.node);
    let missing = sources.census(STATUS_TIMEOUT).missing();
    missing.iter().filter(|missing| !is_named(missing)).map(ToString::to_string).collect()
}

/// Why the part of another member is unknown.
#[derive(Debug, thiserror::Error)]
enum NoAnswer {
    #[error("it has not registered an operations port yet")]
    NoPort,
    #[error("another node answers at {0}; set its ops_listen to an address that other machines can reach")]
    OtherNode(SocketAddr),
    #[error("no thread is available to ask it")]
    NoThread,
    #[error(transparent)]
    Request(#[from] throng_ops::Error),
}

/// Returns what is pending on another member.
fn ask(
    cluster: &str,
    node: u64,
    ops: Option<SocketAddr>,
    deadline: Instant,
) -> Result<Vec<String>, NoAnswer> {
    let ops = ops.ok_or(NoAnswer::NoPort)?;
    let answer = client::node_settled(ops, deadline.saturating_duration_since(Instant::now()))?;
    match answer.cluster == cluster && answer.node == node {
        true => Ok(answer.pending),
        false => Err(NoAnswer::OtherNode(ops)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_waits_for_at_most_a_minute() {
        assert_eq!(wait_of(None), Some(WAIT_DEFAULT));
        assert_eq!(wait_of(Some("wait=0.5")), Some(Duration::from_millis(500)));
        assert_eq!(wait_of(Some("wait=60")), Some(WAIT_MAX));
        for query in ["wait=60.1", "wait=-1", "wait=NaN", "wait=1e99", "wait=", "timeout=1"] {
            assert_eq!(wait_of(Some(query)), None, "{query}");
        }
    }
}
