//! Is it bad, at which stage, on which node? A pure function of the nodes' reports. `docs/operate/monitoring.md` explains
//! the rules.

mod alerts;
mod backups;
mod blame;
mod cause;
mod clients;
mod components;
mod database;
mod disk;
mod failover;
mod gateways;
mod replicas;
mod restarts;
mod slow;
mod stretch;
#[cfg(test)]
mod tests;
mod text;

use throng_ops::overview::incidents::Incident;
use throng_ops::overview::{Cause, Diagnosis, Level};
use throng_runtime::latency::Stage;

use self::slow::slow;
use self::stretch::WINDOW_MS;
use super::cluster::Cluster;
use super::limits::DISK_MAX;
use super::report::Counts;

/// Messages are slow if they use the error budget this many times too fast.
const BURN: f64 = 6.0;

/// A disk that is fuller than this may be why components fail. Below it, the warning must not hide their reasons.
const DISK_FULL: f64 = 0.97;

/// Fewer late or refused messages than this prove nothing, however few messages there are.
const BAD_MIN: u64 = 5;

pub(super) fn diagnose(cluster: &Cluster) -> Diagnosis {
    let mut verdicts = verdicts(cluster, suffering).chain(blind(cluster));
    let mut first = verdicts.next().unwrap_or_else(|| ok(cluster));
    // What fails during an outage is mostly its effect.
    if first.level != Level::Down {
        for other in verdicts {
            if other.headline != first.headline && !first.reason.contains(&other.headline) {
                first.reason += &format!(" Also: {}.", other.headline);
            }
        }
    }
    first.reason.extend(gateways::twins(cluster));
    first.reason.extend(backups::remark(cluster).filter(|_| first.level != Level::Down));
    Diagnosis { alerts: alerts::alerts(cluster), ..first }
}

/// Whether any rule says Down or Degraded, even if another one gives the headline.
pub(super) fn is_degraded(cluster: &Cluster) -> bool {
    verdicts(cluster, suffering).any(|verdict| matches!(verdict.level, Level::Down | Level::Degraded))
}

/// Returns a record of each fault of the present, of each recent time in which messages were slow, and of restarts
/// after a failure.
pub(super) fn incidents(cluster: &Cluster) -> Vec<Incident> {
    let minority = cluster.minority();
    let record = |Diagnosis { level, headline, reason, stages, node, cause, .. }, counts: Counts| Incident {
        began_unix_ms: cluster.now,
        ended_unix_ms: cluster.now,
        is_ongoing: true,
        level,
        headline,
        reason,
        stages,
        node,
        cause,
        judged_unix_ms: cluster.now,
        minority: minority.clone(),
        messages: counts.messages,
        late: counts.late,
        refused: counts.unstored(),
        slowest_ms: 0,
    };
    let present = cluster.counts_of(&(cluster.now.saturating_sub(WINDOW_MS)..=u64::MAX));
    let mut faults: Vec<_> =
        verdicts(cluster, clients::suffering).map(|fault| record(fault, present)).collect();
    if faults.first().is_some_and(|first| first.level == Level::Down) {
        faults.truncate(1); // the others are mostly its effects
    }
    // Replicas that cannot vote are an effect of another fault of their node, unless it has lost data.
    if let Some(effect) = replicas::missing(cluster).filter(|_| replicas::losses(cluster).is_none())
        && faults.iter().find(|it| it.node == effect.node).is_some_and(|it| it.headline != effect.headline)
    {
        faults.retain(|fault| fault.headline != effect.headline);
    }
    let mut episodes = slow::episodes(cluster);
    // A node that is cut off would blame every other node for its silence.
    episodes.retain(|episode| minority.is_empty() || episode.diagnosis.cause != Some(Cause::Silent));
    let episodes = episodes.into_iter().map(|episode| {
        let counts = cluster.counts_of(&episode.beats());
        Incident {
            began_unix_ms: *episode.span.start(),
            ended_unix_ms: *episode.span.end(),
            slowest_ms: episode.slowest_ms as u64,
            ..record(episode.verdict(cluster, counts), counts)
        }
    });
    faults
        .into_iter()
        .chain(episodes)
        .chain(restarts::outage(cluster))
        .chain(restarts::lost_disks(cluster))
        .collect()
}

type Rule = fn(&Cluster) -> Option<Diagnosis>;

/// Returns the verdicts of all rules that apply, the most important first. `suffering` is the rule for slow clients.
fn verdicts(cluster: &Cluster, suffering: Rule) -> impl Iterator<Item = Diagnosis> {
    let rules = [
        down,
        gateways::stranded,
        disk::refusing,
        database::outage,
        disk::full,
        replicas::lost,
        clients::cut_off,
        clients::broken_link,
        database::unset,
        gateways::closed,
        components::independent,
        components::different_clocks,
        gateways::uncertified,
        suffering,
        unknown,
        |cluster: &Cluster| disk::filling(cluster, DISK_FULL),
        replicas::missing,
        components::different_stores,
        components::different_push_keys,
        components::any,
        |cluster: &Cluster| disk::filling(cluster, DISK_MAX),
    ];
    rules.into_iter().filter_map(move |rule| rule(cluster))
}

/// The stages of a present incident say more than the probes, but mere counts and past incidents must not hide them.
fn suffering(cluster: &Cluster) -> Option<Diagnosis> {
    match slow(cluster) {
        Some((present, false)) if !present.stages.is_empty() => Some(present),
        Some((past, true)) if past.cause != Some(Cause::Silent) && has_present_fault(cluster) => {
            clients::suffering(cluster)
        }
        past => clients::suffering(cluster).or(past.map(|(past, _)| past)),
    }
}

fn has_present_fault(cluster: &Cluster) -> bool {
    [unknown, components::different_stores, components::different_push_keys, components::any]
        .into_iter()
        .any(|rule| rule(cluster).is_some())
}

fn verdict(level: Level, headline: &str, sentences: impl IntoIterator<Item = Option<String>>) -> Diagnosis {
    let reason = sentences.into_iter().flatten().collect::<Vec<_>>().join(" ");
    Diagnosis { level, headline: headline.to_owned(), reason, ..Diagnosis::default() }
}

/// Whether the last 5 minutes use the error budget too fast.
fn is_burning(cluster: &Cluster) -> bool {
    let counts = cluster.counts();
    counts.bad() >= BAD_MIN && counts.burn(cluster.objective.share) >= BURN
}

/// Names the nodes that are silent, or else a node whose router loop hangs.
fn missing(cluster: &Cluster) -> Option<String> {
    let silent: Vec<_> = cluster.silent().map(|member| member.id).collect();
    let hanging = cluster.members.iter().find(|member| member.is_hanging());
    match silent.is_empty() {
        true => hanging.map(|member| format!("The router loop of node {} does not answer", member.id)),
        false => Some(text::do_not_answer(&silent)),
    }
}

fn down(cluster: &Cluster) -> Option<Diagnosis> {
    let shards = cluster.shards();
    let down = shards.iter().filter(|shard| shard.is_down).count();
    let all = shards.len();
    let unseen = shards.iter().filter(|shard| shard.is_unseen).count();
    let headline = match down {
        0 => return None,
        _ if down == all => "No message can be stored",
        _ => "Some messages cannot be stored",
    };
    let sentences = [
        Some(format!("{down} of {all} shards have no leader.")),
        (unseen > 0).then(|| format!("Of {unseen} more, no replica answers.")),
        missing(cluster).map(|clause| clause + "."),
        replicas::losses(cluster),
        disk::full(cluster).map(|full| full.headline + "."),
        Some("Clients keep their messages and retry.".to_owned()),
    ];
    Some(Diagnosis { stages: names(&[Stage::Quorum]), ..verdict(Level::Down, headline, sentences) })
}

fn unknown(cluster: &Cluster) -> Option<Diagnosis> {
    let headline = missing(cluster)?;
    let first = cluster.members.iter().find_map(|member| Some((member.id, member.silent.as_ref()?)));
    let sentences = [
        first.map(|(id, silent)| format!("Node {id}: {}.", silent.why)),
        Some("The figures are those of the nodes that answer.".to_owned()),
        missed(cluster),
    ];
    let (node, cause) = first.map(|(id, _)| (id, Cause::Silent)).unzip();
    let is_lost = cluster.silent().any(|member| clients::failure(cluster, member).is_some());
    let level = if is_lost { Level::Degraded } else { Level::Unknown };
    Some(Diagnosis { node, cause, ..verdict(level, &headline, sentences) })
}

fn blind(cluster: &Cluster) -> Option<Diagnosis> {
    let advice = "None of these nodes has the gateway role and records latencies.";
    let is_blind = !cluster.members.iter().any(|member| member.report.measures_messages);
    is_blind.then(|| verdict(Level::Unknown, "No node measures messages", [Some(advice.to_owned())]))
}

fn ok(cluster: &Cluster) -> Diagnosis {
    let counts = cluster.counts();
    let doubt = clients::doubt(cluster);
    let (level, headline) = match (&doubt, counts.all()) {
        (Some(doubt), _) => (doubt.level, doubt.headline.as_str()),
        (None, 0) => (Level::Ok, "No messages in the last 5 minutes"),
        (None, all) if counts.bad() > all / 2 => (Level::Ok, "Too few messages to judge"),
        (None, _) => (Level::Ok, "Messages arrive in time"),
    };
    let who = match cluster.members.len() {
        1 => "The node answers".to_owned(),
        nodes => format!("All {nodes} nodes answer"),
    };
    let shards = match cluster.shards().is_empty() {
        true => "; the shards are not known here.",
        false => ", and every shard has a leader.",
    };
    let draining = cluster.members.iter().filter(|member| member.report.drain.is_some());
    let drains = draining.map(|member| Some(format!("Node {} is draining.", member.id)));
    let sentences = [doubt.as_ref().map(|doubt| doubt.reason.clone()), Some(who + shards), missed(cluster)];
    verdict(level, headline, sentences.into_iter().chain(drains))
}

/// Says how many messages of the last 5 minutes have missed the objective, if any.
fn missed(cluster: &Cluster) -> Option<String> {
    missed_among(cluster, cluster.counts())
}

fn missed_among(cluster: &Cluster, counts: Counts) -> Option<String> {
    let ms = cluster.objective.ms;
    let late = counts.late;
    let refused = counts.unstored();
    let all = counts.all();
    let percent = 100.0 * counts.bad() as f64 / all.max(1) as f64;
    let were = if refused == 1 { "was" } else { "were" };
    match (late, refused) {
        (0, 0) => None,
        (_, 0) => Some(format!("{late} of {all} messages ({percent:.1} %) took longer than {ms} ms.")),
        (0, _) => Some(format!("{refused} of {all} messages ({percent:.1} %) {were} refused.")),
        _ => {
            Some(format!("Of {all} messages, {late} took longer than {ms} ms and {refused} {were} refused."))
        }
    }
}

fn names(stages: &[Stage]) -> Vec<String> {
    stages.iter().map(|stage| stage.info().name.to_owned()).collect()
}
