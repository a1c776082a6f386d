//! `throng cluster wait`, and the wait with which the commands that change a cluster end.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use throng_admin::client;
use throng_admin::members::{POLL_EVERY, UNAVAILABLE_MAX};
use throng_runtime::{noteln, outln};

use crate::cli::{ClusterWaitArgs, WaitArgs};
use crate::error::Failure;

/// How long the first request waits. Later ones wait longer, because each begins with the work that is pending then.
const FIRST_WAIT: Duration = Duration::from_secs(5);

/// Why a wait has ended before the cluster settled.
pub(crate) struct Unsettled {
    pub(crate) reason: String,
    /// Whether a node did not answer.
    is_outage: bool,
}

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
            Ok(())
        }
        Err(Unsettled { reason, .. }) => {
            Err(Failure::NotReady(format!("the cluster has not settled within {} s: {reason}", args.timeout)))
        }
    }
}

/// Waits for the effects of a change that is complete. A node that is down does not make the change fail, because an
/// operator who has lost two nodes must be able to remove one after the other.
///
/// # Errors
/// [`Failure::NotReady`] if all nodes answer, and the cluster does not settle in time.
pub(crate) fn after_change(ops: SocketAddr, args: &ClusterWaitArgs) -> Result<(), Failure> {
    if args.no_settle {
        return Ok(());
    }
    match await_settled(|| ops, Duration::from_secs(args.timeout), UNAVAILABLE_MAX) {
        Ok(()) => outln!("the cluster has settled"),
        Err(Unsettled { reason, is_outage: true }) => {
            outln!("the change is complete, but the cluster cannot settle: {reason}");
        }
        Err(Unsettled { reason, is_outage: false }) => {
            return Err(Failure::NotReady(format!(
                "the change is complete, but the cluster has not settled within {} s: {reason}",
                args.timeout
            )));
        }
    }
    Ok(())
}

/// Asks the node that `ops` chooses until the cluster has settled, and prints what is pending meanwhile. It gives up
/// after `timeout`, or after `outage_max` if a node does not answer.
pub(crate) fn await_settled(
    ops: impl Fn() -> SocketAddr,
    timeout: Duration,
    outage_max: Duration,
) -> Result<(), Unsettled> {
    let begun = Instant::now();
    let mut printed = String::new();
    loop {
        let elapsed = begun.elapsed();
        let wait = (FIRST_WAIT + elapsed).min(timeout.saturating_sub(elapsed));
        let unsettled = match client::settled(ops(), wait) {
            Ok(answer) if answer.is_settled => return Ok(()),
            Ok(answer) => Unsettled { reason: answer.summary(), is_outage: !answer.silent.is_empty() },
            // A process without a router will never know.
            Err(error @ throng_admin::Error::Refused { status, .. }) if status == 409 => {
                return Err(Unsettled { reason: error.to_string(), is_outage: false });
            }
            Err(error) => Unsettled { reason: error.to_string(), is_outage: true },
        };
        if begun.elapsed() >= if unsettled.is_outage { outage_max.min(timeout) } else { timeout } {
            return Err(unsettled);
        }
        if unsettled.reason != printed {
            noteln!("waiting for the cluster to settle: {}", unsettled.reason);
            printed = unsettled.reason;
        }
        std::thread::sleep(POLL_EVERY);
    }
}
