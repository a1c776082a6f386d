//! Explains late and refused messages. The headline and the records of incidents use the same explanations.

use std::ops::RangeInclusive;

use throng_ops::overview::{Cause, Diagnosis, Level, Sample};
use throng_runtime::latency::Stage;

use super::blame::{Blame, blame};
use super::failover::Failover;
use super::stretch::{Stretch, WINDOW_MS};
use super::{BAD_MIN, cause, disk, is_burning, missed_among, missing, names, text, verdict};
use crate::overview::cluster::Cluster;
use crate::overview::limits::{BEAT_MS, PRESENT_MS, RECENT_MS};
use crate::overview::report::Counts;
use crate::overview::totals::is_covered;

/// Stretches before the newest one are explained for this long, which is several turns of the recording node.
const EARLIER_MS: u64 = 90_000;

/// A time in which messages were late or refused.
pub(super) struct Episode {
    /// It has no counts, and says nothing that depends on the time at which it is read.
    pub(super) diagnosis: Diagnosis,
    /// When its worst messages waited, Unix milliseconds.
    pub(super) span: RangeInclusive<u64>,
    pub(super) slowest_ms: f64,
    /// When the last of all its messages was answered.
    last_unix_ms: u64,
}

impl Episode {
    /// Returns the start times of the beats that cover it. Loops publish their counts up to a second late.
    pub(super) fn beats(&self) -> RangeInclusive<u64> {
        self.span.start().saturating_sub(BEAT_MS)..=self.last_unix_ms.saturating_add(BEAT_MS)
    }

    /// Returns its diagnosis, whose reason begins with these counts.
    pub(super) fn verdict(&self, cluster: &Cluster, counts: Counts) -> Diagnosis {
        let missed = missed_among(cluster, counts).unwrap_or_default();
        let reason = format!("{missed} {}", self.diagnosis.reason).trim().to_owned();
        Diagnosis { reason, ..self.diagnosis.clone() }
    }
}

/// Returns the verdict on the newest episode, and whether that is over.
pub(super) fn slow(cluster: &Cluster) -> Option<(Diagnosis, bool)> {
    let episode = newest(&samples(cluster), cluster)?;
    let mut diagnosis = episode.verdict(cluster, cluster.counts());
    let age = cluster.now.saturating_sub(episode.last_unix_ms);
    let is_over = age > PRESENT_MS;
    let sentences = [
        is_over.then(|| format!(" That was {} ago.", text::duration(age as f64))),
        missing(cluster)
            .filter(|_| diagnosis.cause != Some(Cause::Silent))
            .map(|clause| format!(" {clause}.")),
    ];
    diagnosis.reason.extend(sentences.into_iter().flatten());
    diagnosis.reason = diagnosis.reason.trim_start().to_owned();
    Some((diagnosis, is_over))
}

/// Returns the episode of the headline, and the recent ones that it has replaced there.
pub(super) fn episodes(cluster: &Cluster) -> Vec<Episode> {
    let samples = samples(cluster);
    let mut episodes = Vec::from_iter(newest(&samples, cluster));
    let mut rest = &samples[..];
    while let Some((stretch, blame)) = investigate(rest, cluster)
        && stretch.age(cluster.now) <= EARLIER_MS
    {
        rest = &rest[..rest.partition_point(|sample| sample.unix_ms < stretch.late[0].unix_ms)];
        episodes.extend(explain(cluster, &stretch, blame));
    }
    episodes
}

fn samples(cluster: &Cluster) -> Vec<&Sample> {
    let mut samples = cluster.samples_since(cluster.now.saturating_sub(RECENT_MS));
    samples.retain(|sample| is_covered(sample));
    samples
}

fn newest(samples: &[&Sample], cluster: &Cluster) -> Option<Episode> {
    let refusals =
        cluster.answering().map(|member| member.report.last(PRESENT_MS, cluster.now).counts.attempts());
    let is_refusing = refusals.fold(0, u64::saturating_add) >= BAD_MIN && is_burning(cluster);
    let scattered = || {
        let stretch = Stretch::scattered(samples, cluster).filter(|_| is_burning(cluster))?;
        let blame = blame(cluster, &stretch);
        Some((stretch, blame))
    };
    match investigate(samples, cluster).or_else(scattered) {
        // A stretch that is over must not hide that messages are refused at present.
        Some((stretch, blame)) if !is_refusing || stretch.age(cluster.now) <= PRESENT_MS => {
            explain(cluster, &stretch, blame)
        }
        _ => counted(cluster),
    }
}

/// Returns the newest stretch among these samples, and whom it points to.
fn investigate<'a>(samples: &[&'a Sample], cluster: &Cluster) -> Option<(Stretch<'a>, Blame)> {
    let is_burning = is_burning(cluster);
    let newest = Stretch::newest(samples, cluster)
        .filter(|stretch| is_burning || stretch.is_severe || stretch.age(cluster.now) <= PRESENT_MS);
    // A stretch that contains the messages of a failover is not a newer one.
    let is_newest = |failover: &Failover| {
        newest.as_ref().is_none_or(|other| other.end() < failover.stretch.end().saturating_add(WINDOW_MS))
    };
    if let Some(Failover { node, stretch, finding }) = Failover::newest(samples, cluster).filter(is_newest) {
        // A node that runs again reports its own clients, which have waited longest.
        let own = blame(cluster, &stretch);
        let has_clients = own.node == Some(node) && own.stages.first() == Some(&Stage::Decode);
        let stages = if has_clients { own.stages } else { vec![Stage::Link] };
        return Some((stretch, Blame { stages, node: Some(node), ends: None, finding: Some(finding) }));
    }
    let stretch = newest?;
    let blame = blame(cluster, &stretch);
    Some((stretch, blame))
}

fn explain(cluster: &Cluster, stretch: &Stretch, blame: Blame) -> Option<Episode> {
    let Blame { stages, node, ends, finding } = blame;
    let stage = *stages.first()?;
    let cause = finding.as_ref().map(|finding| finding.cause);
    let named = cluster.members.iter().find(|member| Some(member.id) == node);
    let headline = match (ends, named) {
        (Some([one, other]), _) => format!("Link between nodes {one} and {other}"),
        (_, Some(member)) if member.report.during(&stretch.beats()).is_disk_full => disk::headline(member),
        (_, Some(member)) if stage == Stage::Decode && cause == Some(Cause::Paused) => {
            format!("Node {} was paused", member.id)
        }
        _ => text::stage_at(stage, node),
    };
    let evidence =
        finding.map(|finding| finding.sentence).or_else(|| cause::shared(cluster, &stretch.beats()));
    let verdict = verdict(Level::Slow, &headline, [evidence]);
    Some(Episode {
        diagnosis: Diagnosis { stages: names(&stages), node, cause, ..verdict },
        span: stretch.span(),
        slowest_ms: stretch.slowest_ms(),
        last_unix_ms: stretch.end(),
    })
}

/// Describes messages that have no samples, such as those that were refused at once.
fn counted(cluster: &Cluster) -> Option<Episode> {
    let beats = cluster.members.iter().flat_map(|member| &member.report.beats);
    let bad = beats.filter(|beat| beat.counts.bad() > 0 || beat.counts.attempts() > 0);
    let mut times: Vec<_> = bad.map(|beat| beat.unix_ms).collect();
    times.sort_unstable();
    let run =
        times.chunk_by(|one, next| next - one <= WINDOW_MS).next_back().filter(|_| is_burning(cluster))?;
    let last_unix_ms = *run.last()?;
    let span = run[0]..=last_unix_ms.saturating_add(BEAT_MS).min(cluster.now).max(run[0]);
    let diagnosis = match cluster.members.iter().find(|member| member.report.during(&span).is_disk_full) {
        Some(member) => disk::about(member, Level::Slow, [Some(disk::evidence(member))]),
        None => {
            let counts = cluster.counts();
            let is_over = cluster.now.saturating_sub(last_unix_ms) > PRESENT_MS;
            let verb = if is_over { "were" } else { "are" };
            let what = if counts.unstored() > counts.late { "refused" } else { "late" };
            verdict(Level::Slow, &format!("Messages {verb} {what}"), [])
        }
    };
    Some(Episode { diagnosis, span, slowest_ms: 0.0, last_unix_ms })
}
