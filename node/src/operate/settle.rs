//! `throng cluster wait`, and the wait with which the commands that change a cluster end.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use throng_ops::client;
use throng_ops::members::{POLL_EVERY, UNAVAILABLE_MAX};
use throng_runtime::{noteln, outln};

use crate::cli::{ClusterWaitArgs, WaitArgs};
use crate::error::Failure;

/// How long the first request waits. Later ones wait longer, because each begins with the work that is pending then.
const FIRST_WAIT: Duration = Duration::from_secs(5);

/// A wait has ended before the cluster settled. The text says what is still pending.
pub(crate) struct Unsettled(pub(crate) String);

/// Waits until the cluster has settled.
///
/// # Errors
/// [`Failure::NotReady`] with what is still pending at the end of the time.
pub(crate) fn wait(args: &WaitArgs) -> Result<(), Failure> {
    let begun = Instant::now();
    let timeout = Duration::from_secs(args.timeout);
    match await_settled(|| args.ops, timeout, timeout) {
        Ok(()) => {
            outln!("the cluster has settled after {:.1?}", begun.elapsed());
            hint_at_idle_nodes(args.ops);
            Ok(())
        }
        Err(Unsettled(reason)) => {
            Err(Failure::NotReady(format!("the cluster has not settled within {} s: {reason}", args.timeout)))
        }
    }
}

/// A node that has returned after its replacement gets no shards by itself.
fn hint_at_idle_nodes(ops: SocketAddr) {
    let Ok(view) = client::cluster(ops) else { return };
    let leaving = view.nodes.iter().filter(|it| it.state == "leaving").map(|it| it.node);
    for node in leaving.filter(|node| view.shards_of(*node) == 0) {
        noteln!(
            "node {node} runs without shards; `throng cluster stay {node}` gives it shards again, and `throng cluster leave \
             {node}` removes it"
        );
    }
}

/// Waits for the effects of a change that is complete.
///
/// # Errors
/// [`Failure::NotReady`] if the cluster does not settle in time, or a node is down. A script must not go on to restart
/// another node then.
pub(crate) fn after_change(ops: SocketAddr, args: &ClusterWaitArgs) -> Result<(), Failure> {
    if args.no_settle {
        return Ok(());
    }
    let timeout = Duration::from_secs(args.timeout);
    await_settled(|| ops, timeout, UNAVAILABLE_MAX).map_err(|Unsettled(reason)| {
        Failure::NotReady(format!(
            "the change is complete, but the cluster has not settled: {reason}; go on with `throng cluster wait`"
        ))
    })?;
    outln!("the cluster has settled");
    Ok(())
}

/// Asks the node that `ops` chooses until the cluster has settled, and prints what is pending meanwhile.
///
/// # Errors
/// [`Unsettled`] after `timeout`, or when a node has not answered for `outage_max`.
pub(crate) fn await_settled(
    ops: impl Fn() -> SocketAddr,
    timeout: Duration,
    outage_max: Duration,
) -> Result<(), Unsettled> {
    let begun = Instant::now();
    let mut outage_begun = None;
    let mut printed = String::new();
    loop {
        let elapsed = begun.elapsed();
        let wait = if outage_begun.is_some() { FIRST_WAIT } else { FIRST_WAIT + elapsed };
        let (reason, is_outage) = match client::settled(ops(), wait.min(timeout.saturating_sub(elapsed))) {
            Ok(answer) if answer.is_settled => return Ok(()),
            Ok(answer) => (answer.summary(), !answer.silent.is_empty()),
            // A process without a router will never know.
            Err(error @ throng_ops::Error::Refused { status, .. }) if status == 409 => {
                return Err(Unsettled(error.to_string()));
            }
            Err(error @ (throng_ops::Error::NoCredentials(..) | throng_ops::Error::Unauthorized(_))) => {
                return Err(Unsettled(error.to_string()));
            }
            Err(error @ throng_ops::Error::Refused { .. }) => (error.to_string(), false),
            Err(error) => (error.to_string(), true),
        };
        outage_begun = is_outage.then(|| outage_begun.unwrap_or_else(Instant::now));
        if begun.elapsed() >= timeout || outage_begun.is_some_and(|since| since.elapsed() >= outage_max) {
            return Err(Unsettled(reason));
        }
        if reason != printed {
            noteln!("waiting for the cluster to settle: {reason}");
            printed = reason;
        }
        std::thread::sleep(POLL_EVERY);
    }
}
