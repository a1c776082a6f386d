//! `throng top --at`: the incident of a past time.

use std::cmp::Reverse;

use serde::Serialize;
use throng_ops::moment::Moment;
use throng_ops::overview::Level;
use throng_ops::overview::incidents::{Incident, IncidentList, KEPT_MS};

use super::text::{utc, wrap};
use crate::error::Failure;

/// People name a time to the minute, and clocks differ a little.
const NEAR_MS: u64 = 60_000;

/// An incident this close to the time is preferred to a worse one nearby, unless its waits were shorter by the divisor.
const EXACT_MS: u64 = 3_000;
const SERIOUS_DIVISOR: u64 = 10;

/// The headline reports an incident for this long after its end.
const HEADLINE_MS: u64 = 5 * 60_000;

/// Other incidents are listed up to this long before and after.
const NEARBY_MS: u64 = 30 * 60_000;

/// The incidents around a time.
#[derive(Debug, Serialize)]
pub(super) struct Past {
    at_unix_ms: u64,
    incident: Option<Incident>,
    /// The nearest first.
    nearby: Vec<Incident>,
}

impl Past {
    /// # Errors
    /// [`Failure::Config`] if no record can cover the time.
    pub(super) fn find(list: IncidentList, moment: Moment) -> Result<Self, Failure> {
        let now = list.unix_ms;
        let latest = now + NEAR_MS;
        let at = u64::try_from(moment.unix_ms(now as i64, latest as i64)).unwrap_or(0);
        if at > latest {
            return Err(Failure::Config(format!("--at: {} is in the future; it is {}", utc(at), utc(now))));
        }
        if at + KEPT_MS < now {
            let days = KEPT_MS / 86_400_000;
            return Err(Failure::Config(format!(
                "--at: {} is too long ago; incidents are kept for {days} days",
                utc(at)
            )));
        }
        let distance =
            |it: &Incident| it.began_unix_ms.saturating_sub(at).max(at.saturating_sub(it.ended_unix_ms));
        let mut nearby = list.incidents;
        nearby.retain(|incident| distance(incident) <= NEARBY_MS);
        nearby.sort_by_key(distance);
        let in_headline =
            nearby.iter().enumerate().filter(|(_, it)| it.overlaps(at - HEADLINE_MS, at + NEAR_MS));
        let near = nearby.iter().filter(|it| distance(it) <= NEAR_MS);
        let slowest_ms = near.map(|it| it.slowest_ms).max().unwrap_or(0);
        let worst = in_headline.max_by_key(|(place, it)| {
            let is_exact = distance(it) <= EXACT_MS;
            let is_outage = is_exact && it.level == Level::Down;
            // Messages that are refused at once have not waited.
            let is_refusing = it.level == Level::Slow && it.refused > 0;
            let is_serious = is_exact && (is_refusing || it.slowest_ms >= slowest_ms / SERIOUS_DIVISOR);
            (distance(it) <= NEAR_MS, is_outage, is_serious, it.slowest_ms, it.level, Reverse(*place))
        });
        let incident = worst.map(|(place, _)| place).map(|place| nearby.remove(place));
        Ok(Self { at_unix_ms: at, incident, nearby })
    }

    /// Returns the lines, with the headline first.
    pub(super) fn lines(&self) -> Vec<String> {
        let mut rows = Vec::new();
        match &self.incident {
            None => rows.push(("", format!("No incident is recorded at {}", utc(self.at_unix_ms)))),
            Some(incident) => {
                let ended =
                    if incident.is_ongoing { "not yet".to_owned() } else { utc(incident.ended_unix_ms) };
                rows.push(("", format!("{}: {}", incident.level.word(), incident.headline)));
                rows.push(("", incident.reason.clone()));
                rows.push(("At      ", utc(self.at_unix_ms)));
                rows.extend(incident.node.map(|node| ("Node    ", node.to_string())));
                rows.extend(incident.cause.map(|cause| ("Cause   ", cause.label().to_owned())));
                rows.push(("Began   ", utc(incident.began_unix_ms)));
                rows.push(("Ended   ", ended));
                rows.push(("Counts  ", format!("of the 5 minutes before {}", utc(incident.judged_unix_ms))));
            }
        }
        rows.extend(self.nearby.iter().map(|incident| ("Nearby  ", summary(incident))));
        rows.iter().flat_map(|(label, text)| wrap(text, label, usize::MAX)).collect()
    }
}

/// Describes an incident in one sentence, with what matters most at its start.
pub(super) fn summary(incident: &Incident) -> String {
    let Incident { began_unix_ms, ended_unix_ms, messages, late, refused, .. } = *incident;
    let length = match ended_unix_ms.saturating_sub(began_unix_ms).div_ceil(1_000) {
        _ if incident.is_ongoing => "ongoing".to_owned(),
        seconds @ ..100 => format!("for {} s", seconds.max(1)),
        seconds => format!("for {} min", seconds.div_ceil(60)),
    };
    let all = messages.saturating_add(refused);
    let bad = late.saturating_add(refused);
    let percent = 100.0 * bad as f64 / all as f64;
    let what = if refused > 0 { "late or refused" } else { "late" };
    let parts = [
        Some(format!("{} {}: {}", utc(began_unix_ms), incident.level.word(), incident.headline)),
        Some(length),
        incident.cause.map(|cause| format!("cause: {}", cause.label())),
        (bad > 0 && matches!(incident.level, Level::Slow | Level::Down))
            .then(|| format!("{bad} of {all} messages ({percent:.1} %) {what}")),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2026-03-01T14:00:00Z.
    const NOW_MS: u64 = 1_772_373_600_000;

    fn find(time: &str) -> Result<Past, Failure> {
        let incident = |headline: &str, level, [from, to]: [u64; 2], slowest_ms| Incident {
            began_unix_ms: NOW_MS - from * 1_000,
            ended_unix_ms: NOW_MS - to * 1_000,
            headline: headline.to_owned(),
            level,
            slowest_ms,
            ..Incident::default()
        };
        let incidents = vec![
            incident("hiccup", Level::Slow, [601, 599], 80),
            incident("pause", Level::Slow, [630, 627], 3_000),
            incident("outage", Level::Down, [650, 645], 0),
            incident("failover", Level::Slow, [661, 660], 700),
            Incident { refused: 36, ..incident("refusals", Level::Slow, [690, 675], 0) },
            incident("certificate", Level::Degraded, [7_200, 500], 0),
        ];
        Past::find(
            IncidentList { unix_ms: NOW_MS, incidents, ..IncidentList::default() },
            time.parse().expect("a time"),
        )
    }

    #[test]
    fn a_time_shows_the_worst_incident_near_it_or_else_the_one_still_in_the_headline() {
        let headline = |time| find(time).expect("in the past").incident.map(|incident| incident.headline);
        assert_eq!(headline("10m ago").as_deref(), Some("pause"));
        assert_eq!(headline("13:30 UTC").as_deref(), Some("certificate"));
        assert_eq!(headline("6m ago").as_deref(), Some("pause"));
        assert_eq!(headline("646s ago").as_deref(), Some("outage"));
        assert_eq!(headline("11m ago").as_deref(), Some("failover"));
        assert_eq!(headline("680s ago").as_deref(), Some("refusals"));
        assert_eq!(headline("now"), None);
        assert_eq!(find("now").expect("in the past").nearby.len(), 6);
    }

    #[test]
    fn a_time_without_records_is_refused() {
        let error = |time| find(time).expect_err("refused").to_string();
        assert!(error("2026-03-02T00:00Z").ends_with("is in the future; it is 2026-03-01 14:00:00 UTC"));
        assert!(error("32d ago").ends_with("incidents are kept for 31 days"));
    }
}
