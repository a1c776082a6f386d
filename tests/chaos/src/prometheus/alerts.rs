//! Checks that each alert is silent before its fault, and fires after it.

use std::collections::BTreeSet;

use anyhow::{Result, anyhow, ensure};
use throng_rig::tally::Tally;

use super::faults::{KILLED, STALLED, SURVIVOR};
use super::nodes::Nodes;
use super::server::Prometheus;
use super::{eventually, files, report};

/// Enough scrapes for rates to exist.
const SCRAPES: u32 = 3;

/// An alert, and the node or cluster for which it must fire.
pub(super) struct Case {
    alert: &'static str,
    /// A label matcher.
    place: String,
    /// What [`super::faults`] does there.
    fault: &'static str,
}

impl Case {
    /// Whether the alert has one of these states.
    fn is(&self, states: &str, server: &Prometheus) -> Result<bool> {
        let Self { alert, place, .. } = self;
        let series =
            server.query(&format!("ALERTS{{alertname=\"{alert}\", {place}, alertstate=~\"{states}\"}}"))?;
        Ok(!series.is_empty())
    }
}

pub(super) fn cases(nodes: &Nodes<'_>) -> Vec<Case> {
    let node = |place: usize| format!("instance=\"{}\"", nodes.three.nodes[place].ops);
    let cluster = |name: &str| format!("cluster=\"{name}\"");
    let cases = [
        ("ThrongNodeDown", node(KILLED), "SIGKILL"),
        ("ThrongRouterStalled", node(STALLED), "the router thread hangs"),
        ("ThrongShardsWithoutLeader", node(SURVIVOR), "two of three routers are lost"),
        ("ThrongReplicasMissing", cluster("three"), "two of three routers are lost"),
        ("ThrongProbesFail", format!("node=\"{}\"", KILLED + 1), "SIGKILL"),
        ("ThrongCertificateExpiring", node(SURVIVOR), "a certificate for one day"),
        ("ThrongPublicCertificateExpiring", cluster("paused"), "a certificate on its last day"),
        ("ThrongLogSyncSlow", cluster("slow"), "slow syncs"),
        ("ThrongErrorBudgetBurn", cluster("slow"), "slow syncs under load"),
        ("ThrongDatabaseDown", cluster("slow"), "a damaged database"),
        ("ThrongDiskAlmostFull", cluster("full"), "a full disk"),
        ("ThrongNodeBusy", cluster("full"), "a full disk"),
        ("ThrongSearchBehind", cluster("full"), "a full disk"),
        ("ThrongSendsRefused", cluster("full"), "a full disk under load"),
        ("ThrongLoopLate", cluster("paused"), "repeated SIGSTOP"),
        ("ThrongMemoryHigh", cluster("gateway"), "many sessions"),
        ("ThrongLoginsFailing", cluster("paused"), "guessed passwords"),
        ("ThrongNoGatewayOpen", cluster("paused"), "as many sessions as its mark"),
        ("ThrongGatewaysAlmostFull", cluster("paused"), "as many sessions as its mark"),
        ("ThrongRequestsFail", cluster("slow"), "logins with a damaged database"),
        ("ThrongJobsFail", cluster("full"), "an erasure on a full disk"),
        ("ThrongReloadFailed", node(SURVIVOR), "an unknown setting"),
        ("ThrongComponentFails", cluster("slow"), "a clock that jumps"),
        ("ThrongBackupFailed", cluster("backups"), "a backup without a node"),
        ("ThrongClusterDegraded", cluster("slow"), "a damaged database"),
        ("ThrongNoRecentBackup", cluster("slow"), "a backup from three days ago"),
        ("ThrongBackupOld", cluster("backups"), "a backup from three days ago"),
    ];
    cases.into_iter().map(|(alert, place, fault)| Case { alert, place, fault }).collect()
}

/// Compares the cases with `deploy/alerts.yml`.
pub(super) fn are_complete(cases: &[Case]) -> Result<()> {
    let caused: BTreeSet<_> = cases.iter().map(|case| case.alert.to_owned()).collect();
    match files::rules("alert")?.symmetric_difference(&caused).next() {
        Some(name) => Err(anyhow!("{name} is in only one of alerts.yml and the list of cases")),
        None => Ok(()),
    }
}

/// Waits for a moment at which no case is pending or firing. A busy machine can make a node late for a while.
pub(super) fn check_silence(cases: &[Case], servers: &[Prometheus]) -> Result<Tally> {
    servers.iter().try_for_each(|server| server.wait_for_scrapes(SCRAPES))?;
    let silence = eventually(|| {
        for (case, server) in pairs(cases, servers) {
            ensure!(
                !case.is("pending|firing", server)?,
                "{} is active ({:?})",
                case.alert,
                server.histograms
            );
        }
        Ok(())
    });
    Ok(report("no alert is pending or firing before its fault", silence))
}

/// Waits until each case has fired on each server.
pub(super) fn check_firing(cases: &[Case], servers: &[Prometheus]) -> Tally {
    let mut tally = Tally::default();
    let name = |case: &Case, server: &Prometheus| {
        format!("{} fires ({:?}): {}", case.alert, server.histograms, case.fault)
    };
    let mut waiting: Vec<_> = pairs(cases, servers).collect();
    // The cases that are left are reported below.
    let _ = eventually(|| {
        waiting.retain(|(case, server)| {
            let fires = case.is("firing", server).unwrap_or(false);
            if fires {
                tally += report(&name(case, server), Ok(()));
            }
            !fires
        });
        waiting.first().map_or(Ok(()), |(case, _)| Err(anyhow!("{} has not fired", case.alert)))
    });
    for (case, server) in waiting {
        tally += report(&name(case, server), Err(anyhow!("not in time")));
        let figures = server.query(&format!("{{__name__=~\"up|ALERTS|.*:.*\", {}}}", case.place));
        figures.iter().flatten().for_each(|series| println!("        {series}"));
    }
    tally
}

fn pairs<'a>(
    cases: &'a [Case],
    servers: &'a [Prometheus],
) -> impl Iterator<Item = (&'a Case, &'a Prometheus)> {
    cases.iter().flat_map(move |case| servers.iter().map(move |server| (case, server)))
}
