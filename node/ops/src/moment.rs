//! Points in time as people type them, for the options of commands that look at the past.

use std::str::FromStr;
use std::time::Duration;

use chrono::{DateTime, FixedOffset, NaiveDate, NaiveTime, SecondsFormat};

const DAY_MS: i64 = 86_400_000;

/// Unix times of the years 2001 to 5138. A thousand times these numbers are the same times in milliseconds.
const UNIX_SECONDS: std::ops::Range<f64> = 1e9..1e11;

/// A time such as `14:05`, `yesterday 14:05`, `2026-03-01 14:05:07+01:00`, `10m ago` or `1772373907`. Without an offset it is in
/// UTC, like the times that nodes and commands print.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// Milliseconds since 1970.
    Unix(i64),
    /// A time before the present.
    Ago(Duration),
    /// A time without a date.
    TimeOfDay(Clock),
    /// A time of today, or of this many days before.
    DaysAgo(u8, Clock),
}

/// A time of day in a time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    since_midnight_ms: i64,
    east_of_utc_ms: i64,
}

/// A text that has none of the forms of a [`Moment`], or names a day or an hour that does not exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("write a time like 14:05 (in UTC), 14:05+01:00, \"2026-03-01 14:05:07\" or \"10m ago\"")]
pub struct InvalidMoment;

impl Moment {
    /// Returns Unix milliseconds. A time without a date is its last occurrence up to `latest_ms`.
    pub fn unix_ms(self, now_ms: i64, latest_ms: i64) -> i64 {
        match self {
            Self::Unix(unix_ms) => unix_ms,
            Self::Ago(ago) => now_ms.saturating_sub(ago.as_millis().try_into().unwrap_or(i64::MAX)),
            Self::TimeOfDay(clock) => latest_ms - (latest_ms - clock.on_day(0)).rem_euclid(DAY_MS),
            Self::DaysAgo(days, clock) => {
                clock.on_day((now_ms + clock.east_of_utc_ms).div_euclid(DAY_MS) - i64::from(days))
            }
        }
    }
}

impl FromStr for Moment {
    type Err = InvalidMoment;

    fn from_str(text: &str) -> Result<Self, InvalidMoment> {
        let text = text.trim().to_ascii_lowercase();
        let ago =
            if text == "now" { "0s" } else { text.trim_start_matches('-').trim_end_matches("ago").trim() };
        let moment = if let Ok(number) = text.trim_start_matches('@').parse::<f64>() {
            let seconds = [number, number / 1e3].into_iter().find(|seconds| UNIX_SECONDS.contains(seconds));
            seconds.map(|seconds| Self::Unix((seconds * 1e3).round() as i64))
        } else if let Ok(ago) = humantime::parse_duration(ago) {
            Some(Self::Ago(ago))
        } else if let Some(rest) = text.strip_prefix("today") {
            Clock::after_date(rest).map(|clock| Self::DaysAgo(0, clock))
        } else if let Some(rest) = text.strip_prefix("yesterday") {
            Clock::after_date(rest).map(|clock| Self::DaysAgo(1, clock))
        } else if let Ok((date, rest)) = NaiveDate::parse_and_remainder(&text, "%Y-%m-%d") {
            // Two digits would be taken as a year of the first century.
            let day = (date - DateTime::UNIX_EPOCH.date_naive()).num_days();
            Clock::after_date(rest).filter(|_| day >= 0).map(|clock| Self::Unix(clock.on_day(day)))
        } else {
            Clock::parse(&text).map(Self::TimeOfDay)
        };
        moment.ok_or(InvalidMoment)
    }
}

impl Clock {
    fn parse(text: &str) -> Option<Self> {
        let forms = ["%I:%M:%S%.f %p", "%I:%M %p", "%H:%M:%S%.f", "%H:%M"];
        let (time, zone) =
            forms.into_iter().find_map(|form| NaiveTime::parse_and_remainder(text, form).ok())?;
        let zone: FixedOffset = match zone.trim() {
            "" | "z" | "utc" | "gmt" => FixedOffset::east_opt(0)?,
            hours if hours.len() == 3 => format!("{hours}:00").parse().ok()?,
            offset if offset.len() <= 6 => offset.parse().ok()?,
            _ => return None,
        };
        Some(Self {
            since_midnight_ms: (time - NaiveTime::MIN).num_milliseconds(),
            east_of_utc_ms: i64::from(zone.local_minus_utc()) * 1_000,
        })
    }

    /// A date alone means its midnight.
    fn after_date(text: &str) -> Option<Self> {
        Self::parse(if text.is_empty() { "0:00" } else { text.trim_start_matches(['t', ' ']) })
    }

    /// Returns its Unix milliseconds on a day that is counted from 1970-01-01.
    fn on_day(self, day: i64) -> i64 {
        day * DAY_MS + self.since_midnight_ms - self.east_of_utc_ms
    }
}

/// Formats Unix milliseconds like `2026-03-01T14:05:07.042Z`, which a [`Moment`] accepts.
pub fn timestamp(unix_ms: i64) -> String {
    DateTime::from_timestamp_millis(unix_ms).unwrap_or_default().to_rfc3339_opts(SecondsFormat::Millis, true)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2026-03-01T14:05:07Z.
    const NOW_MS: i64 = 1_772_373_907_000;

    #[test]
    fn times_are_read_as_people_type_them() {
        for (text, expected) in [
            ("2026-03-01T14:05:07.042Z", "2026-03-01T14:05:07.042Z"),
            (" 2026-3-1 9:05 UTC", "2026-03-01T09:05:00.000Z"),
            ("2026-03-01 00:30:00+01:00", "2026-02-28T23:30:00.000Z"),
            ("2026-03-01 2:05pm -0330", "2026-03-01T17:35:00.000Z"),
            ("14:05", "2026-03-01T14:05:00.000Z"),
            ("14:06 UTC", "2026-02-28T14:06:00.000Z"),
            ("03:00+13", "2026-03-01T14:00:00.000Z"),
            ("10 minutes ago", "2026-03-01T13:55:07.000Z"),
            ("-1h30m", "2026-03-01T12:35:07.000Z"),
            ("10m", "2026-03-01T13:55:07.000Z"),
            ("Yesterday 9:00", "2026-02-28T09:00:00.000Z"),
            ("today 1:00+13", "2026-03-01T12:00:00.000Z"),
            ("now", "2026-03-01T14:05:07.000Z"),
            ("1772373900.5", "2026-03-01T14:05:00.500Z"),
            ("1772373900042", "2026-03-01T14:05:00.042Z"),
        ] {
            let unix_ms = text.parse::<Moment>().map(|moment| moment.unix_ms(NOW_MS, NOW_MS));
            assert_eq!(unix_ms.map(timestamp).as_deref(), Ok(expected), "{text}");
        }
    }

    #[test]
    fn an_ambiguous_or_impossible_time_is_refused() {
        for text in
            ["", "01/03/2026", "26-03-01", "2026-02-30", "25:00", "14:05 CET", "14:05:61", "1405", "ago"]
        {
            assert_eq!(text.parse::<Moment>(), Err(InvalidMoment), "{text}");
        }
    }
}
