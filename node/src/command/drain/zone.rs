//! `throng drain --zone`: empties all gateways of a zone.

use std::net::SocketAddr;
use std::thread;
use std::time::Instant;

use throng_admin::client;
use throng_admin::status::GatewayView;
use throng_runtime::{out, outln};

use super::{BEGIN_TIMEOUT, begin, watch};
use crate::cli::DrainArgs;
use crate::command::operator::Operator;
use crate::error::Failure;

/// Drains the gateways of a zone that the node at `--ops` knows, or undoes that.
///
/// # Errors
/// [`Failure::Runtime`] if the other gateways lack room, or if a gateway refuses or does not answer.
pub(super) fn run(args: &DrainArgs, zone: &str, operator: &Operator) -> Result<(), Failure> {
    let status = client::status(args.ops)?;
    let inside = select(&status.gateways, zone, args)?;
    let mut ports = Vec::new();
    for gateway in &inside {
        let ops = if gateway.is_self { args.ops } else { gateway.ops_address() };
        // A loopback address of another machine may lead to any process here, which must not get the token.
        let there = client::status(ops)?;
        if (&there.cluster, there.ready.node, there.zone.as_str()) != (&status.cluster, gateway.node, zone) {
            let node = gateway.node;
            return Err(Failure::Runtime(format!(
                "{ops} is not node {node}; its ops_listen must be reachable from here"
            )));
        }
        ports.push(ops);
    }
    if args.undo {
        let answers = on_all(&ports, |ops| operator.post(ops, "/drain/undo", "", BEGIN_TIMEOUT))?;
        ports.iter().zip(answers).for_each(|(ops, answer)| out!("{ops}: {answer}"));
        return Ok(());
    }
    let sessions: u64 = inside.iter().map(|gateway| gateway.sessions).sum();
    outln!("zone {zone} refuses new clients until `throng drain --zone {zone} --undo`");
    outln!("moving {sessions} sessions from {} of {} gateways", inside.len(), status.gateways.len());
    let ends = on_all(&ports, |ops| begin(operator, ops, args, Vec::new()).map(|(_, ends)| ends))?;
    watch(&ports, ends.into_iter().max().unwrap_or_else(Instant::now))
}

/// Sends a request to all ports at once, so that clients do not move within the zone. A failure does not stop the others.
fn on_all<T: Send>(
    ports: &[SocketAddr],
    ask: impl Fn(SocketAddr) -> Result<T, Failure> + Sync,
) -> Result<Vec<T>, Failure> {
    thread::scope(|scope| {
        let ask = &ask;
        let threads: Vec<_> = ports.iter().map(|ops| scope.spawn(move || ask(*ops))).collect();
        threads.into_iter().map(|thread| thread.join().expect("a request does not panic")).collect()
    })
}

/// Returns the gateways of the zone, or the reason why it cannot be drained.
fn select<'a>(all: &'a [GatewayView], zone: &str, args: &DrainArgs) -> Result<Vec<&'a GatewayView>, Failure> {
    let is_inside = |gateway: &&GatewayView| {
        gateway.zone == zone && args.region.as_ref().is_none_or(|region| gateway.region == *region)
    };
    let running = all.iter().filter(|gateway| !gateway.is_lost() && gateway.state != "stopping");
    let (inside, outside): (Vec<_>, Vec<_>) = running.partition(is_inside);
    let Some(first) = inside.first() else {
        return Err(Failure::Runtime(format!("no gateway is in zone {zone:?}; `throng status` lists them")));
    };
    if inside.iter().any(|gateway| gateway.region != first.region) {
        return Err(Failure::Runtime(format!(
            "several regions have a zone {zone:?}; choose one with --region"
        )));
    }
    let open = outside.iter().filter(|gateway| gateway.state == "open");
    let room: u64 = open.map(|gateway| gateway.mark.saturating_sub(gateway.sessions)).sum();
    // The sessions of another drain in progress need room too.
    let draining = outside.iter().filter(|gateway| gateway.state == "draining");
    let sessions: u64 = inside.iter().chain(draining).map(|gateway| gateway.sessions).sum();
    match args.undo || (room > 0 && room >= sessions) {
        true => Ok(inside),
        false => Err(Failure::Runtime(format!(
            "{sessions} sessions would move, and the gateways outside zone {zone:?} have room for {room}"
        ))),
    }
}
