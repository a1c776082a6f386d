//! Is it bad, at which stage, on which node? A pure function of the nodes' reports. `docs/operate/operations-page.md` explains
//! the rules.

mod alerts;
mod blame;
mod cause;
mod clients;
mod components;
mod database;
mod failover;
mod gateways;
mod incident;
#[cfg(test)]
mod tests;
mod text;

use throng_ops::overview::{Cause, Diagnosis, Level, Sample};
use throng_runtime::latency::Stage;

use self::blame::{Blame, blame};
use self::failover::Failover;
use self::incident::{Incident, WINDOW_MS};
use super::cluster::Cluster;
use super::limits::{DISK_MAX, PRESENT_MS, RECENT_MS};
use super::totals::is_covered;

/// Messages are slow if they use the error budget this many times too fast.
const BURN: f64 = 6.0;

/// A disk that is fuller than this may be why components fail. Below it, the warning must not hide their reasons.
const DISK_FULL: f64 = 0.97;

/// Fewer late or refused messages than this prove nothing, however few messages there are.
const BAD_MIN: u64 = 5;

pub(super) fn diagnose(cluster: &Cluster) -> Diagnosis {
    let mut verdicts = verdicts(cluster);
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
    Diagnosis { alerts: alerts::alerts(cluster), ..first }
}

/// Whether any rule says Down or Degraded, even if another one gives the headline.
pub(super) fn is_degraded(cluster: &Cluster) -> bool {
    verdicts(cluster).any(|verdict| matches!(verdict.level, Level::Down | Level::Degraded))
}

/// Returns the verdicts of all rules that apply, the most important first.
fn verdicts(cluster: &Cluster) -> impl Iterator<Item = Diagnosis> {
    let rules = [
        down,
        gateways::stranded,
        database::outage,
        clients::cut_off,
        clients::broken_link,
        database::unset,
        gateways::closed,
        components::independent,
        components::different_clocks,
        gateways::uncertified,
        suffering,
        unknown,
        |cluster: &Cluster| full_disk(cluster, DISK_FULL),
        components::different_stores,
        components::different_push_keys,
        components::any,
        |cluster: &Cluster| full_disk(cluster, DISK_MAX),
        blind,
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
        Some("Clients keep their messages and retry.".to_owned()),
    ];
    Some(Diagnosis { stages: names(&[Stage::Quorum]), ..verdict(Level::Down, headline, sentences) })
}

/// Returns the incident that the headline should be about, and whom it points to.
fn investigate<'a>(samples: &[&'a Sample], cluster: &Cluster) -> Option<(Incident<'a>, Blame)> {
    let is_burning = is_burning(cluster);
    let newest = Incident::newest(samples, cluster)
        .filter(|incident| is_burning || incident.is_severe || incident.age(cluster.now) <= PRESENT_MS);
    // A stretch that contains the messages of a failover is not a newer incident.
    let is_newest = |failover: &Failover| {
        newest.as_ref().is_none_or(|other| other.end() < failover.incident.end().saturating_add(WINDOW_MS))
    };
    if let Some(Failover { node, incident, finding }) = Failover::newest(samples, cluster).filter(is_newest) {
        return Some((
            incident,
            Blame { stages: vec![Stage::Link], node: Some(node), ends: None, finding: Some(finding) },
        ));
    }
    let incident = newest.or_else(|| Incident::scattered(samples, cluster).filter(|_| is_burning))?;
    let blame = blame(cluster, &incident);
    Some((incident, blame))
}

/// Also returns whether the trouble is over.
fn slow(cluster: &Cluster) -> Option<(Diagnosis, bool)> {
    let mut samples = cluster.samples_since(cluster.now.saturating_sub(RECENT_MS));
    samples.retain(|sample| is_covered(sample));
    let counts = cluster.counts();
    let refused =
        cluster.answering().map(|member| member.report.last(PRESENT_MS, cluster.now).counts.refused);
    let is_refusing = refused.fold(0, u64::saturating_add) >= BAD_MIN && is_burning(cluster);
    // An incident that is over must not hide that messages are refused at present.
    let found = investigate(&samples, cluster)
        .filter(|(incident, _)| !is_refusing || incident.age(cluster.now) <= PRESENT_MS);
    let Some((incident, Blame { stages, node, ends, finding })) = found else {
        let beats = cluster.members.iter().flat_map(|member| &member.report.beats);
        let last = beats.filter(|beat| beat.counts.bad() > 0).map(|beat| beat.unix_ms).max();
        let age = cluster.now.saturating_sub(last?);
        let is_over = age > PRESENT_MS;
        let what = if counts.refused > counts.late { "refused" } else { "late" };
        let headline = &format!("Messages {} {what}", if is_over { "were" } else { "are" });
        let sentences = [
            missed(cluster),
            is_over.then(|| format!("That was {} ago.", text::duration(age as f64))),
            missing(cluster).map(|clause| clause + "."),
        ];
        return is_burning(cluster).then(|| (verdict(Level::Slow, headline, sentences), is_over));
    };
    let age = incident.age(cluster.now);
    let cause = finding.as_ref().map(|finding| finding.cause);
    let is_over = age > PRESENT_MS;
    let missing = missing(cluster).filter(|_| cause != Some(Cause::Silent));
    let sentences = [
        missed(cluster),
        finding.map(|finding| finding.sentence).or_else(|| cause::shared(cluster, &incident.beats())),
        is_over.then(|| format!("That was {} ago.", text::duration(age as f64))),
        missing.map(|clause| clause + "."),
    ];
    let headline = match ends {
        Some([one, other]) => format!("Link between nodes {one} and {other}"),
        None => text::stage_at(*stages.first()?, node),
    };
    Some((
        Diagnosis { stages: names(&stages), node, cause, ..verdict(Level::Slow, &headline, sentences) },
        is_over,
    ))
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

fn full_disk(cluster: &Cluster, share: f64) -> Option<Diagnosis> {
    let disks = cluster.answering().map(|member| (member.id, member.report.disk_used()));
    // Whole percents, so that the headline does not alternate between nodes that share a disk.
    let (node, used) =
        disks.max_by_key(|(_, used)| (100.0 * used).ceil() as u64).filter(|(_, used)| *used > share)?;
    let headline = format!("The disk of node {node} is {:.0} % full", 100.0 * used);
    let advice = "Free some space before the node has to refuse writes.".to_owned();
    Some(Diagnosis {
        node: Some(node),
        ..verdict(Level::Degraded, &headline, [Some(advice), missed(cluster)])
    })
}

fn ok(cluster: &Cluster) -> Diagnosis {
    let counts = cluster.counts();
    let headline = match counts.all() {
        0 => "No messages in the last 5 minutes",
        all if counts.bad() > all / 2 => "Too few messages to judge",
        _ => "Messages arrive in time",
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
    verdict(Level::Ok, headline, [Some(who + shards), missed(cluster)].into_iter().chain(drains))
}

/// Says how many messages have missed the objective, if any.
fn missed(cluster: &Cluster) -> Option<String> {
    let counts = cluster.counts();
    let ms = cluster.objective.ms;
    let late = counts.late;
    let refused = counts.refused;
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
