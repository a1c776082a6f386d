//! `throng drain`: moves the clients of a node to other gateways.

mod zone;

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use throng_ops::client;
use throng_ops::drain::{DrainBegun, DrainOrder};
use throng_runtime::{out, outln};

use crate::cli::DrainArgs;
use crate::error::Failure;
use crate::operate::operator::Operator;
use crate::settings::drain::complete;

/// Time limit for a node to begin a drain. It covers `notice_ms` and busy gateway loops.
const BEGIN_TIMEOUT: Duration = Duration::from_secs(90);

/// Announces the drain, starts it, and prints the progress until no session is left.
///
/// # Errors
/// [`Failure::Runtime`] if the node refuses, or if sessions remain after the time limit.
pub(crate) fn run(args: &DrainArgs) -> Result<(), Failure> {
    let operator = &Operator::find(&args.operator, args.ops)?;
    if let Some(zone) = &args.zone {
        return zone::run(args, zone, operator);
    }
    if args.undo {
        out!("{}", operator.post(args.ops, "/drain/undo", "", BEGIN_TIMEOUT)?);
        return Ok(());
    }
    let given = complete(&args.to).map_err(|sentence| Failure::Config(format!("--to: {sentence}")))?;
    let status = client::status(args.ops)?;
    let endpoints = if given.is_empty() { &status.drain_endpoints } else { &given };
    // A process without a client port refuses the order.
    if status.ready.websocket.is_some() {
        out!("{}", announce(status.ready.node, status.gateway_sessions, endpoints));
    }
    let (begun, ends) = begin(operator, args.ops, args, given)?;
    outln!("moving {} sessions within {:.1} s", begun.sessions, begun.within_ms as f64 / 1_000.0);
    watch(&[args.ops], ends)
}

/// Starts the drain of one node. Returns its answer, and when to stop waiting for it.
fn begin(
    operator: &Operator,
    ops: SocketAddr,
    args: &DrainArgs,
    endpoints: Vec<String>,
) -> Result<(DrainBegun, Instant), Failure> {
    let after_ms = args.after.map(|seconds| seconds * 1_000);
    let order = DrainOrder { per_second: args.rate, after_ms, endpoints, is_lasting: args.zone.is_some() };
    let body = serde_json::to_string(&order).expect("plain fields always serialize");
    let said = operator.post(ops, "/drain", &body, BEGIN_TIMEOUT)?;
    let begun: DrainBegun = serde_json::from_str(&said)
        .map_err(|error| Failure::runtime(format!("{ops} sent an unexpected reply"), error))?;
    Ok((begun, Instant::now() + Duration::from_millis(begun.within_ms) + Duration::from_secs(5)))
}

/// Describes the drain that is about to begin.
fn announce(node: u64, sessions: u64, endpoints: &[String]) -> String {
    let mut text = format!(
        "node {node} refuses new clients until `throng drain --undo` or its restart, and moves its {sessions} sessions to\n"
    );
    for (transport, is_quic) in [("WebSocket", false), ("QUIC", true)] {
        let fits = endpoints.iter().filter(|url| url.starts_with("quic:") == is_quic);
        let fitting: Vec<&str> = fits.map(String::as_str).collect();
        let place = match fitting.is_empty() {
            true => "the addresses that discovery lists, or else the one they used before".to_owned(),
            false => fitting.join(", "),
        };
        text += &format!("  {transport:<10} {place}\n");
    }
    text
}

fn watch(ports: &[SocketAddr], ends: Instant) -> Result<(), Failure> {
    let mut shown = None;
    let mut was_empty = false;
    loop {
        let all = ports.iter().map(|ops| client::status(*ops)).collect::<Result<Vec<_>, _>>()?;
        // A gateway that refers clients to others keeps its port open, so it may always have connections. Its report
        // counts only authenticated sessions, but may be half a second old.
        let is_empty = all.iter().all(|it| it.gateways.iter().any(|own| own.is_self && own.sessions == 0));
        let left: u64 =
            if is_empty && was_empty { 0 } else { all.iter().map(|it| it.gateway_sessions).sum() };
        was_empty = is_empty;
        if shown.replace(left) != Some(left) {
            outln!("{left} left");
        }
        if left == 0 {
            return Ok(());
        }
        if Instant::now() >= ends {
            return Err(Failure::Runtime(format!("{left} sessions are still connected")));
        }
        std::thread::sleep(Duration::from_millis(500));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_plan_is_printed_for_each_transport() {
        let text = announce(2, 40, &["wss://b.example:4400/v1/ws".to_owned()]);
        for part in [
            "node 2",
            "--undo` or its restart",
            "40 sessions",
            "WebSocket  wss://b.example:4400/v1/ws",
            "QUIC       the address",
        ] {
            assert!(text.contains(part), "{part:?} is not in: {text}");
        }
    }
}
