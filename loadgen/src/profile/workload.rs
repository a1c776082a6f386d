//! A profile with the changes from the command line.

use std::time::Duration;

use anyhow::{Context, anyhow, bail};
use serde::Serialize;
use throng_client_core::Session;

use super::rules::{READ_RATIOS, SESSIONS, within};
use super::{Activity, Options, Profile};
use crate::exit::Failure;
use crate::limits::{DELIVERIES_MAX, RATES, SESSION_RATE_MAX};
use crate::pace::Slope;

/// All values that are in effect in a run. The fields are part of the JSON report.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Workload {
    /// Name of the built-in profile, or path of the file.
    source: String,
    #[serde(flatten)]
    pub(crate) profile: Profile,
    /// Messages per second over all sessions.
    pub(crate) rate: f64,
    /// The key or option that the rate comes from.
    #[serde(skip)]
    rate_key: &'static str,
    /// Mean number of sessions that receive a message, including its sender.
    mean_group_size: f64,
    mean_body_bytes: f64,
    pub(crate) seed: u64,
    duration_s: f64,
    warmup_s: f64,
    drain_s: f64,
}

impl Workload {
    /// Reads and checks the profile that `args` name.
    pub(crate) fn new(args: &Options) -> Result<Self, Failure> {
        Self::of(Profile::read(&args.profile).map_err(Failure::usage)?, args)
    }

    /// Applies the options to a profile that has passed its own checks, and checks the result.
    pub(crate) fn of(mut profile: Profile, args: &Options) -> Result<Self, Failure> {
        check_options(args).map_err(Failure::usage)?;
        let invalid = |why: anyhow::Error| Failure::usage(why.context(args.profile.clone()));
        profile.sessions = args.sessions.unwrap_or(profile.sessions);
        profile.read_ratio = args.read_ratio.unwrap_or(profile.read_ratio);
        if let Some(rate) = args.rate {
            profile.think_time = profile.sessions as f64 / rate;
        }
        let workload = Self {
            source: args.profile.clone(),
            rate: args.rate.unwrap_or(profile.sessions as f64 / profile.think_time),
            rate_key: if args.rate.is_some() { "--rate" } else { "think_time" },
            mean_group_size: profile.groups.iter().map(|group| group.share * group.online() as f64).sum(),
            mean_body_bytes: profile.messages.iter().map(|size| size.share * size.bytes as f64).sum(),
            profile,
            seed: args.seed,
            duration_s: args.duration.as_secs_f64(),
            warmup_s: args.warmup.min(args.duration / 2).as_secs_f64(),
            drain_s: args.drain.as_secs_f64(),
        };
        workload.check().map_err(invalid)?;
        Ok(workload)
    }

    fn check(&self) -> anyhow::Result<()> {
        self.profile.check_channels()?;
        within("the rate (sessions divided by think_time)", self.rate, RATES)?;
        self.check_session_rate(SESSION_RATE_MAX, "no gateway can answer more than")?;
        let [warmup, duration] = [self.warmup_s, self.duration_s].map(Duration::from_secs_f64);
        let factor = Slope::mean(&self.profile.slopes(warmup, duration));
        let deliveries = self.rate * factor * self.mean_group_size * self.duration_s;
        if deliveries > DELIVERIES_MAX {
            bail!(
                "{} and --duration make {deliveries:.0} deliveries, but one run can check at most {DELIVERIES_MAX}",
                self.rate_key
            );
        }
        Ok(())
    }

    /// Checks the workload against the limits that a gateway has announced for a session.
    pub(crate) fn check_limits(&self, session: &Session) -> anyhow::Result<()> {
        let source = &self.source;
        let most = session.body_max;
        if let Some(size) = self.profile.messages.iter().find(|size| size.bytes > most) {
            bail!("{source}: messages.bytes = {} is above the gateway's limit of {most}", size.bytes);
        }
        let Some(most) = session.rate_max else { return Ok(()) };
        let checked = self.check_session_rate(most.into(), "the gateway's allowances.frames allows only");
        checked.with_context(|| source.clone())
    }

    /// Requests per second of one session.
    fn session_rate(&self) -> f64 {
        let Activity { read_marks, typing, presence, .. } = self.profile.activity;
        let others = read_marks * (self.mean_group_size - 1.0) + typing + presence;
        (self.rate * (1.0 + others) + self.read_rate()) / self.profile.sessions as f64
    }

    fn check_session_rate(&self, most: f64, limit: &str) -> anyhow::Result<()> {
        let each = self.session_rate() * self.profile.factor_max();
        if each <= most {
            return Ok(());
        }
        let when = if self.profile.stages.is_empty() { "" } else { " in the highest stage" };
        Err(anyhow!(
            "{} and read_ratio make each of the {} sessions send {each:.1} requests per second{when}, but {limit} {most}",
            self.rate_key,
            self.profile.sessions
        ))
    }

    /// The highest rate of messages within these limits, if the gateways allow a session `allowed` requests per second.
    pub(crate) fn rate_max(&self, allowed: f64) -> f64 {
        let by_session = self.rate * allowed.min(SESSION_RATE_MAX) / self.session_rate();
        by_session.min(DELIVERIES_MAX / self.mean_group_size / self.duration_s).min(*RATES.end())
    }

    /// History reads per second over all sessions.
    pub(crate) fn read_rate(&self) -> f64 {
        self.rate * self.profile.read_ratio
    }

    /// Mean time between two renewals of a session's token at this rate of messages, in seconds.
    pub(crate) fn renewal_gap_s(&self, rate: f64) -> Option<f64> {
        let renewals = self.profile.activity.renewals;
        (renewals > 0.0).then(|| self.profile.sessions as f64 / rate / renewals)
    }

    /// Mean size of a message body in bytes.
    pub(crate) fn body_bytes(&self) -> usize {
        self.mean_body_bytes.round() as usize
    }
}

fn check_options(args: &Options) -> anyhow::Result<()> {
    /// Tokens are valid for a day, so sending and draining may each take a little less than half of that.
    const SECONDS_MAX: f64 = 40_000.0;
    args.sessions.map_or(Ok(()), |sessions| within("--sessions", sessions, SESSIONS))?;
    args.read_ratio.map_or(Ok(()), |ratio| within("--read-ratio", ratio, READ_RATIOS))?;
    within("--duration in seconds", args.duration.as_secs_f64(), 0.001..=SECONDS_MAX)?;
    within("--drain in seconds", args.drain.as_secs_f64(), 0.001..=SECONDS_MAX)
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct Words {
        #[command(flatten)]
        args: Options,
    }

    #[test]
    fn the_highest_rate_is_the_last_one_that_is_accepted() {
        for options in ["--sessions 10", "--sessions 100000 --duration 10h"] {
            let at = |rate: f64| {
                let words = format!("profile messenger {options} --rate {rate}");
                Workload::new(&Words::parse_from(words.split(' ')).args)
            };
            let most = at(1.0).expect("a low rate").rate_max(f64::MAX);
            assert!(at(most - 1.0).is_ok() && at(most + 1.0).is_err(), "{options}: {most}");
        }
    }
}
