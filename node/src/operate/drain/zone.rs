//! `throng drain --zone`: empties all gateways of a zone.

use std::thread;
use std::time::Instant;

use throng_ops::client;
use throng_ops::status::GatewayView;
use throng_runtime::{out, outln};

use super::{BEGIN_TIMEOUT, begin, watch};
use crate::cli::DrainArgs;
use crate::error::Failure;
use crate::operate::operator::Operator;

/// Drains the gateways of a zone that the node at `--ops` knows, or undoes that.
///
/// # Errors
/// [`Failure::Runtime`] if the other gateways lack room, or if a gateway refuses or does not answer.
pub(super) fn run(args: &DrainArgs, zone: &str, operator: &Operator) -> Result<(), Failure> {
    let status = client::status(args.ops)?;
    let inside = select(&status.gateways, zone, args)?;
    let port = |gateway: &&GatewayView| {
        let ops = if gateway.is_self { args.ops } else { gateway.ops_address() };
        // A loopback address of another machine may lead to any process here, which must not get the token.
        let there = client::status(ops)?;
        if (&there.cluster, there.ready.node, there.zone.as_str()) != (&status.cluster, gateway.node, zone) {
            let node = gateway.node;
            return Err(Failure::Runtime(format!(
                "{ops} is not node {node}; its ops_listen must be reachable from here"
            )));
        }
        Ok(ops)
    };
    for lost in status.gateways.iter().filter(|gateway| gateway.is_lost() && is_inside(gateway, zone, args)) {
        outln!("gateway {} is lost and stays as it is; repeat the command when it is back", lost.node);
    }
    if args.undo {
        let undo = |gateway: &&GatewayView| {
            let ops = port(gateway)?;
            out!("{ops}: {}", operator.post(ops, "/drain/undo", "", BEGIN_TIMEOUT)?);
            Ok(())
        };
        return on_all(&inside, undo).map(drop);
    }
    let ports = on_all(&inside, port)?;
    let sessions: u64 = inside.iter().map(|gateway| gateway.sessions).sum();
    let region = args.region.as_ref().map(|region| format!(" --region {region}")).unwrap_or_default();
    outln!("zone {zone} refuses new clients until `throng drain --zone {zone}{region} --undo`");
    let all = status.gateways.iter().filter(|gateway| gateway.is_gateway()).count();
    outln!("moving {sessions} sessions from {} of {all} gateways", inside.len());
    let ends = on_all(&ports, |ops| begin(operator, *ops, args, Vec::new()).map(|(_, ends)| ends))?;
    watch(&ports, ends.into_iter().max().unwrap_or_else(Instant::now))
}

/// Asks all gateways at once, so that clients do not move within the zone. A failure does not stop the others, and the
/// error contains all failures.
fn on_all<G: Sync, T: Send>(
    gateways: &[G],
    ask: impl Fn(&G) -> Result<T, Failure> + Sync,
) -> Result<Vec<T>, Failure> {
    let mut answers = Vec::new();
    let mut failures = Vec::new();
    thread::scope(|scope| {
        let ask = &ask;
        let threads: Vec<_> = gateways.iter().map(|gateway| scope.spawn(move || ask(gateway))).collect();
        for thread in threads {
            match thread.join().expect("a request does not panic") {
                Ok(answer) => answers.push(answer),
                Err(failure) => failures.push(failure.to_string()),
            }
        }
    });
    if failures.is_empty() { Ok(answers) } else { Err(Failure::Runtime(failures.join("; "))) }
}

fn is_inside(gateway: &GatewayView, zone: &str, args: &DrainArgs) -> bool {
    let is_in_region = args.region.as_ref().is_none_or(|region| gateway.region == *region);
    gateway.zone == zone && is_in_region && gateway.is_gateway()
}

/// Returns the gateways of the zone, or the reason why it cannot be drained.
fn select<'a>(all: &'a [GatewayView], zone: &str, args: &DrainArgs) -> Result<Vec<&'a GatewayView>, Failure> {
    let running = all.iter().filter(|gateway| !gateway.is_lost() && gateway.state != "stopping");
    let (inside, outside): (Vec<_>, Vec<_>) = running.partition(|gateway| is_inside(gateway, zone, args));
    let Some(first) = inside.first() else {
        return Err(Failure::Runtime(format!("no gateway is in zone {zone:?}; `throng status` lists them")));
    };
    if inside.iter().any(|gateway| gateway.region != first.region) {
        return Err(Failure::Runtime(format!(
            "several regions have a zone {zone:?}; choose one with --region"
        )));
    }
    let others = GatewayView::for_clients(all).filter(|gateway| !is_inside(gateway, zone, args));
    let room = others.map(GatewayView::room).fold(0, u64::saturating_add);
    // The sessions of another drain in progress need room too.
    let draining = outside.iter().filter(|gateway| gateway.state == "draining" && gateway.is_gateway());
    let sessions: u64 = inside.iter().chain(draining).map(|gateway| gateway.sessions).sum();
    match args.undo || (room > 0 && room >= sessions) {
        true => Ok(inside),
        false => Err(Failure::Runtime(format!(
            "{sessions} sessions would move, and the gateways outside zone {zone:?} have room for {room}"
        ))),
    }
}
