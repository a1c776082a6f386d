//! The conditions of `deploy/alerts.yml` over the last 5 minutes. They show at once, without the rules' waiting times.

use throng_ops::health::failures;
use throng_ops::overview::Alert;
use throng_ops::quorum::Fault;
use throng_ops::status::GatewayView;

use super::{BAD_MIN, BURN, backups, clients};
use crate::overview::cluster::Cluster;
use crate::overview::limits::DISK_MAX;
use crate::overview::peers::Member;
use crate::overview::report::Counts;

/// Shares of all sends and of the memory limit above which there is an alert.
const REFUSED_MAX: f64 = 0.01;
const MEMORY_MAX: f64 = 0.6;

/// Free share of the gateways below which there is an alert.
const FREE_MIN: f64 = 0.2;

const CERTIFICATE_SECONDS_MIN: u64 = 7 * 86_400;

/// One per second.
const FAILED_LOGINS_MAX: u64 = 300;

/// Name, title, and whether the condition holds.
type Rule = (&'static str, &'static str, bool);

/// Returns the alerts of the cluster, then those of each node.
pub(super) fn alerts(cluster: &Cluster) -> Vec<Alert> {
    let shards = cluster.shards();
    let counts = cluster.counts();
    let down = shards.iter().filter(|shard| shard.is_down).count();
    let is_refusing =
        counts.unstored() >= BAD_MIN && counts.unstored() as f64 > REFUSED_MAX * counts.all() as f64;
    // The rule counts only late messages, because refusals have their own alert.
    let acked = Counts { refused: 0, ..counts };
    let is_burning = acked.late >= BAD_MIN && acked.burn(cluster.objective.share) >= BURN;
    let free = GatewayView::free_share(&cluster.gateways).unwrap_or(1.0);
    let of_cluster = [
        (
            ("ThrongShardsWithoutLeader", "Shards without a leader", down > 0),
            format!("{down} of {}", shards.len()),
        ),
        (("ThrongErrorBudgetBurn", "Error budget burns fast", is_burning), "cluster".to_owned()),
        (
            ("ThrongSendsRefused", "Sends refused", is_refusing),
            format!("{} of {}", counts.unstored(), counts.all()),
        ),
        (("ThrongNoRecentBackup", "No recent backup", backups::is_overdue(cluster)), "cluster".to_owned()),
        (("ThrongNoGatewayOpen", "No gateway accepts clients", free == 0.0), "cluster".to_owned()),
        (
            ("ThrongGatewaysAlmostFull", "Gateways almost full", free < FREE_MIN),
            format!("{:.0} % free", 100.0 * free),
        ),
    ];
    let mut alerts: Vec<_> =
        of_cluster.into_iter().filter_map(|(rule, place)| alert(rule, place, None)).collect();
    // A probe needs a shard with a leader. Without one, it fails through a healthy node too.
    let has_outage = shards.iter().any(|shard| shard.is_down || shard.is_unseen);
    let missing = cluster.census.missing();
    for member in &cluster.members {
        let since = member.silent.as_ref().map(|silent| silent.since_unix_ms);
        let mut rules = match since {
            Some(_) => vec![("ThrongNodeDown", "Node does not answer", true)],
            None => of_node(member, cluster.objective.ms),
        };
        rules.push((
            "ThrongShardsWithoutLeader",
            "Shards without a leader",
            down == 0 && since.is_none() && member.leaderless() > 0,
        ));
        let is_alarming = |fault: Fault| match fault {
            Fault::Arriving => false, // it follows another fault, or an operator's command
            Fault::Silent => since.is_some() || member.is_hanging(),
            _ => true,
        };
        let cannot_vote = missing.iter().any(|it| it.node == member.id && is_alarming(it.fault));
        rules.push(("ThrongReplicasMissing", "Replicas cannot vote", cannot_vote));
        let may_blame = since.is_some() || !has_outage;
        rules.push((
            "ThrongProbesFail",
            "Probes late or lost",
            may_blame && clients::are_probes_bad(cluster, member),
        ));
        alerts.extend(rules.into_iter().filter_map(|rule| alert(rule, format!("node {}", member.id), since)));
    }
    alerts
}

fn of_node(member: &Member, objective_ms: f64) -> Vec<Rule> {
    let report = &member.report;
    let is_slow =
        |name: &str| report.recent.get(name).and_then(|times| times.quantile(0.99)) > Some(objective_ms);
    let is_over = |used: u64, of: u64, share: f64| of > 0 && used as f64 > share * of as f64;
    let is_expiring = report.certificate_seconds.is_some_and(|left| left < CERTIFICATE_SECONDS_MIN);
    let logins = report.during(&(0..=u64::MAX)).logins;
    let mut rules = vec![
        ("ThrongRouterStalled", "Router loop stalled", member.is_hanging()),
        ("ThrongNodeBusy", "Writes refused", report.router.as_ref().is_some_and(|router| router.is_busy)),
        ("ThrongDatabaseDown", "Database of accounts down", report.database_outage.is_some()),
        ("ThrongLogSyncSlow", "Log sync slow", is_slow("log_sync")),
        ("ThrongLoopLate", "Event loop late", is_slow("loop_delay")),
        ("ThrongDiskAlmostFull", "Disk almost full", report.disk_used() > DISK_MAX),
        ("ThrongMemoryHigh", "Memory high", is_over(report.memory_bytes, report.memory_limit(), MEMORY_MAX)),
        ("ThrongCertificateExpiring", "Certificate expires soon", is_expiring),
        ("ThrongLoginsFailing", "Many logins fail", logins.failed > FAILED_LOGINS_MAX.max(logins.accepted)),
    ];
    rules.extend(
        failures(&report.health).map(|(component, _)| ("ThrongComponentFails", component.headline(), true)),
    );
    rules
}

fn alert((name, title, holds): Rule, place: String, since_unix_ms: Option<u64>) -> Option<Alert> {
    holds.then(|| Alert { name: name.to_owned(), title: title.to_owned(), place, since_unix_ms })
}
