//! `throng status`.

use throng_ops::client::{get, parse};
use throng_ops::status::{BUSY_DISK, CertificateView, GatewayView, ProcessRole, Status};
use throng_runtime::out;

use crate::cli::StatusArgs;
use crate::error::Failure;

/// Fetches and prints the status of a node.
///
/// # Errors
/// [`Failure::Runtime`] if the node does not answer, [`Failure::NotReady`] if it is not ready for clients.
pub(crate) fn run(args: &StatusArgs) -> Result<(), Failure> {
    if args.bundle {
        return super::bundle::print(args.ops);
    }
    let body = get(args.ops, "/status")?;
    let status = parse(args.ops, &body, "a valid status")?;
    if args.json {
        out!("{body}");
    } else {
        out!("{}{}", describe(&status), status.gateways.iter().map(describe_gateway).collect::<String>());
    }
    let reason = match (status.is_draining, status.obstacle()) {
        (true, _) => "it is draining".to_owned(),
        (false, Some(obstacle)) => obstacle,
        (false, None) => return Ok(()),
    };
    Err(Failure::NotReady(format!("node {} is not ready for clients: {reason}", status.ready.node)))
}

fn describe_gateway(gateway: &GatewayView) -> String {
    let GatewayView { node, state, region, zone, url, listen, sessions, mark, .. } = gateway;
    let address = if url.is_empty() { format!("{listen} (no public URL)") } else { url.clone() };
    let places = [("region", region), ("zone", zone)].into_iter().filter(|(_, name)| !name.is_empty());
    let place: String = places.map(|(kind, name)| format!(", {kind} {name}")).collect();
    match gateway.role {
        ProcessRole::Gateway => {
            format!(
                "  discovery gateway {node} is {state}: {sessions} of {mark} sessions at {address}{place}\n"
            )
        }
        ProcessRole::Api => format!("  discovery api {node} is {state} at {listen}{place}\n"),
        ProcessRole::Push => format!("  discovery push {node} is {state}{place}\n"),
    }
}

fn describe(status: &Status) -> String {
    let mib = |bytes: u64| bytes as f64 / f64::from(1 << 20);
    let mut text = format!(
        "node {} (pid {}), cluster {}, {}\n",
        status.ready.node,
        status.ready.pid,
        status.cluster,
        match (status.is_draining, status.obstacle()) {
            (true, _) => "DRAINING: moving clients to other gateways".to_owned(),
            (false, Some(obstacle)) if status.is_partly_ready() => format!("PARTLY READY: {obstacle}"),
            (false, Some(obstacle)) => format!("NOT READY: {obstacle}"),
            (false, None) => "ready".to_owned(),
        }
    );
    text += &format!("  version   {}\n", status.build);
    if status.is_quick_build {
        text += &format!("  build     {}\n", throng_runtime::build::QUICK_NOTICE);
    }
    text += &format!("  memory    {:.1} MiB resident\n", mib(status.resident_bytes));
    text += &format!("  gateway   {} sessions\n", status.gateway_sessions);
    for (component, bytes) in status.connection_bytes.iter().filter(|_| status.gateway_sessions > 0) {
        text += &format!("    {component:<13} {:.1} MiB\n", mib(*bytes));
    }
    text += &describe_certificates(status);
    if let Some(outage) = status.database.as_ref().and_then(|database| database.outage.as_ref()) {
        text += &format!("  DATABASE  down, so no one can log in here: {outage}\n");
    }
    for (component, reason) in throng_ops::health::failures(&status.health) {
        text += &format!("  {:<9} {reason}\n", component.name().to_uppercase());
    }
    if let Some(router) = &status.router {
        text += &format!(
            "  shards    {} of {} led here, {} replicas here, {} without a leader, up to {} replicas each\n",
            router.serving, router.shards, router.replicas, router.leaderless, status.voters
        );
        text +=
            &format!("  links     up to nodes {:?}, {} gateway loops\n", router.links_up, router.gateways);
        if !router.store.suspects.is_empty() {
            text += &format!(
                "  SUSPECT   the replicas of {} here may have lost acknowledged entries, and do not count \
                 towards majorities until a leader has cleared them\n",
                router.name_suspects()
            );
        }
        if let Some(log) = status.log.filter(|log| log.over_budget_bytes > 0) {
            text += &format!(
                "  LOG       {:.0} MiB, {:.0} MiB over budget: old entries are still needed\n",
                mib(log.bytes),
                mib(log.over_budget_bytes)
            );
        }
        for reason in &router.busy {
            text += match reason.as_str() {
                BUSY_DISK => {
                    "  BUSY      the disk is nearly full: sends fail in the shards that are still led here\n"
                }
                _ => {
                    "  BUSY      the state store cannot keep up: sends fail in the shards that are still led here\n"
                }
            };
        }
        text += &format!(
            "  registry  {} sessions in {} bytes; {} entries applied\n",
            router.registered_sessions, router.registry_bytes, router.applied_entries
        );
    }
    text
}

fn describe_certificates(status: &Status) -> String {
    let mut text = match &status.peer_certificate {
        None => "  peer TLS  none: links to other processes are unencrypted, on loopback only\n".to_owned(),
        Some(certificate) => format!(
            "  peer TLS  {}, {:.1} days left{}\n",
            certificate.name,
            certificate.seconds_left as f64 / 86_400.0,
            if certificate.is_ending {
                ": RENEW IT (run throng cluster certs, or replace the files)"
            } else {
                ""
            }
        ),
    };
    for CertificateView { name, .. } in status.public_certificates.iter().filter(|it| it.seconds_left == 0) {
        text += &format!(
            "  TLS       NO VALID CERTIFICATE for {name}, so clients that check it cannot connect\n"
        );
    }
    text
}
