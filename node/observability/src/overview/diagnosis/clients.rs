//! What clients experience and the stages of messages cannot show: the way to a node, and messages that it never reads.

use throng_ops::overview::{Diagnosis, Level};

use super::text::duration;
use super::verdict;
use crate::overview::cluster::Cluster;
use crate::overview::limits::PRESENT_MS;
use crate::overview::peers::Member;
use crate::probe_results::Summary;

/// Probes count as late from this share on, and from this number on.
const LATE_SHARE_MIN: f64 = 0.1;
const LATE_MIN: u64 = 4;

/// A node stutters if its loops were late by more than the objective in this many of the present's 12 beats.
const STALLS_MIN: usize = 4;

/// Names a node that runs, but that the leaders do not reach.
pub(super) fn cut_off(cluster: &Cluster) -> Option<Diagnosis> {
    let member = cluster.members.iter().find(|member| member.is_cut_off())?;
    let sentence = match member.report.is_cut_off {
        true => "It reaches no other node, and moves its clients to other gateways.".to_owned(),
        false => format!("It knows no leader for {} shards that have one.", member.leaderless()),
    };
    let advice =
        "Check the network to its peer port, in both directions. If the cluster was restored, restart it."
            .to_owned();
    Some(about(
        member,
        Level::Degraded,
        &format!("Node {} is cut off", member.id),
        [Some(sentence), Some(advice)],
    ))
}

/// Names a gateway that cannot reach a leader, although the leader answers here.
pub(super) fn broken_link(cluster: &Cluster) -> Option<Diagnosis> {
    let answers = |node: &u64| cluster.answering().any(|member| member.id == *node);
    let (member, leader) = cluster
        .answering()
        .find_map(|member| Some((member, member.report.unreached_leader.filter(answers)?)))?;
    let sentence = format!(
        "Its clients cannot use the shards that node {leader} leads. Check the network to that peer port, or drain node {}.",
        member.id
    );
    let headline = format!("Node {} cannot reach node {leader}", member.id);
    Some(about(member, Level::Degraded, &headline, [Some(sentence), None]))
}

/// Names a node that answers on its operations port, but whose clients wait or get no answer.
pub(super) fn suffering(cluster: &Cluster) -> Option<Diagnosis> {
    if let Some((member, why)) =
        cluster.answering().find_map(|member| Some((member, failure(cluster, member)?)))
    {
        let headline = format!("Clients of node {} get no answer", member.id);
        let sentence = format!("Probes of its client port fail: {why}.");
        return Some(about(member, Level::Degraded, &headline, [Some(sentence), None]));
    }
    // The probes that a stuttering node sends are late too, so it comes first.
    let stuttering = cluster.answering().find(|member| stalls(cluster, member).is_some());
    let member =
        stuttering.or_else(|| cluster.answering().find(|member| lateness(cluster, member).is_some()))?;
    let sentences = [lateness(cluster, member), stalls(cluster, member)];
    Some(about(member, Level::Slow, &format!("Clients of node {} wait", member.id), sentences))
}

fn about(member: &Member, level: Level, headline: &str, sentences: [Option<String>; 2]) -> Diagnosis {
    Diagnosis { node: Some(member.id), ..verdict(level, headline, sentences) }
}

/// Returns the verdict if some probes contradict the figures of messages, but too few to name a node.
pub(super) fn doubt(cluster: &Cluster) -> Option<Diagnosis> {
    let all =
        cluster.answering().flat_map(|member| probes(cluster, member).into_iter().map(|it| (member.id, it)));
    let (node, probes) = all
        .filter(|(_, probes)| probes.is_present || probes.failure.is_some())
        .max_by_key(|(_, probes)| (probes.failure.is_some(), probes.late))?;
    let Summary { sent, late, longest_ms, .. } = *probes;
    let (headline, sentence) = match &probes.failure {
        Some(why) => (
            "Some probes get no answer",
            format!("The probes that one node sends to node {node} fail: {why}."),
        ),
        None => (
            "Some probes are late",
            format!(
                "{late} of {sent} probes that one node sent to node {node} took longer than {} ms, up to {}.",
                cluster.objective.ms,
                duration(longest_ms)
            ),
        ),
    };
    let is_lasting = probes.failure.is_some() || (late >= LATE_MIN && is_late(probes));
    Some(verdict(if is_lasting { Level::Unknown } else { Level::Ok }, headline, [Some(sentence)]))
}

fn is_late(probes: &Summary) -> bool {
    probes.is_present && probes.late as f64 >= LATE_SHARE_MIN * probes.sent as f64
}

pub(super) fn are_probes_bad(cluster: &Cluster, member: &Member) -> bool {
    failure(cluster, member).is_some() || lateness(cluster, member).is_some()
}

/// Returns what each answering node has seen of this one. A node that drains refuses probes on purpose.
fn probes<'a>(cluster: &'a Cluster, member: &Member) -> Vec<&'a Summary> {
    let is_draining = member.silent.is_none() && member.report.drain.is_some() && !member.report.is_cut_off;
    cluster
        .answering()
        .filter_map(|prober| prober.report.probes.get(&member.id))
        .filter(|_| !is_draining)
        .collect()
}

/// Returns why probes fail, if those of all probers do. Otherwise, the fault may be the prober's.
pub(super) fn failure<'a>(cluster: &'a Cluster, member: &Member) -> Option<&'a str> {
    let failures: Option<Vec<_>> =
        probes(cluster, member).iter().map(|probes| probes.failure.as_deref()).collect();
    failures?.first().copied()
}

fn lateness(cluster: &Cluster, member: &Member) -> Option<String> {
    let probes = probes(cluster, member);
    let sum = |of: fn(&Summary) -> u64| probes.iter().map(|probes| of(probes)).fold(0, u64::saturating_add);
    let late = sum(|probes| probes.late);
    let sent = sum(|probes| probes.sent);
    let longest = duration(probes.iter().map(|probes| probes.longest_ms).fold(0.0, f64::max));
    (late >= LATE_MIN && probes.iter().copied().all(is_late)).then(|| {
        format!(
            "{late} of {sent} probes of its client port took longer than {} ms, up to {longest}.",
            cluster.objective.ms
        )
    })
}

/// This needs no probes, so it also covers a single node and gateways that no other node knows.
fn stalls(cluster: &Cluster, member: &Member) -> Option<String> {
    let beats =
        member.report.beats.iter().filter(|beat| beat.unix_ms >= cluster.now.saturating_sub(PRESENT_MS));
    let long: Vec<_> =
        beats.map(|beat| f64::from(beat.timers.longest_ms)).filter(|ms| *ms > cluster.objective.ms).collect();
    let longest = duration(long.iter().copied().fold(0.0, f64::max));
    (long.len() >= STALLS_MIN && member.report.sessions > 0)
        .then(|| format!("Its loops stop again and again, for up to {longest}."))
}
