//! Options and values that several commands have in common.

use std::net::Ipv4Addr;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, bail};
use clap::Args;
use serde::{Deserialize, Serialize};
use throng_client::Roots;

use crate::limits::{CONNECTING_MAX, RATES, TIME_MAX, TRANSPORT_WEIGHTS};

/// How sessions connect to the cluster.
#[derive(Clone, Debug, Args, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Route {
    /// Endpoint: ws://, wss:// or quic://, a host and an optional port. May be repeated to spread the sessions. With a
    /// single http:// or https:// URL, each session asks its discovery for a gateway.
    #[arg(long = "target", required = true, value_name = "URL")]
    pub(crate) targets: Vec<String>,
    /// Transports of the sessions, with their shares, such as quic=7,wss=3. The names are ws, wss, quic, poll, long-poll
    /// and sse. One without its own target uses the hosts and ports of the other targets. Default: `transports` of the
    /// profile, or else those of the targets.
    #[arg(long, value_delimiter = ',', value_name = "NAME[=WEIGHT]")]
    pub(crate) transport: Vec<String>,
    /// Regions that the sessions name to discovery, with their shares, such as eu=5,us=3,asia=1.
    #[arg(long, value_delimiter = ',', value_name = "NAME[=WEIGHT]")]
    pub(crate) region: Vec<String>,
    /// Number of new sessions per second of a generator while it connects.
    #[arg(long, default_value_t = 2000, value_name = "N")]
    pub(crate) ramp: u32,
    /// Fail if not all sessions are connected after this long. Default: 60s, or less if the target is unreachable.
    #[arg(long, value_parser = duration, value_name = "TIME")]
    pub(crate) connect_timeout: Option<Duration>,
    /// Lifetime of the tokens, at least 4s. Sessions renew them without reconnecting. Default: a day.
    #[arg(long, value_parser = duration, value_name = "TIME")]
    pub(crate) token_ttl: Option<Duration>,
    /// A run is void if the p99 of the generator's own delay is above this.
    #[arg(long, default_value = "20ms", value_parser = duration, value_name = "TIME")]
    pub(crate) lag_max: Duration,
}

impl Route {
    /// The transports that the sessions take in turn. Each name appears in proportion to its weight, at even gaps.
    pub(crate) fn turns(&self) -> anyhow::Result<Vec<&str>> {
        let entries = self.transport.iter().map(|entry| weighted("--transport", entry, TRANSPORT_WEIGHTS));
        let entries = entries.collect::<anyhow::Result<Vec<_>>>()?;
        let divides_all = |divisor: &u16| entries.iter().all(|(_, weight)| weight.is_multiple_of(*divisor));
        let divisor = TRANSPORT_WEIGHTS.rev().find(divides_all).unwrap_or(1);
        let mut turns = Vec::new();
        for (name, weight) in entries {
            let count = weight / divisor;
            turns.extend((0..count).map(|turn| ((f64::from(turn) + 0.5) / f64::from(count), name)));
        }
        turns.sort_by(|one, other| one.0.total_cmp(&other.0));
        Ok(turns.into_iter().map(|(_, name)| name).collect())
    }
}

/// Parses `NAME[=WEIGHT]`, a value of `option`.
pub(crate) fn weighted<'a>(
    option: &str,
    entry: &'a str,
    weights: RangeInclusive<u16>,
) -> anyhow::Result<(&'a str, u16)> {
    let (name, weight) = entry.split_once('=').unwrap_or((entry, "1"));
    let weight = weight.parse::<u16>().ok().filter(|weight| weights.contains(weight) && !name.is_empty());
    let weight = weight.with_context(|| {
        format!(
            "{option} {entry}: expected a name and a weight from {} to {}",
            weights.start(),
            weights.end()
        )
    })?;
    Ok((name, weight))
}

/// Files and addresses of the machine that sends the load. They never leave it.
#[derive(Clone, Debug, Args)]
pub(crate) struct Credentials {
    /// Signing key for tokens: DATA_DIR/keys/token.pk8 of the server.
    #[arg(long, value_name = "FILE")]
    pub(crate) key: PathBuf,
    /// Certificates to trust on wss and quic (PEM). Default: the system's certificates.
    #[arg(long, value_name = "FILE")]
    pub(crate) ca: Vec<PathBuf>,
    /// First source address. Each session over TCP uses the next one, so this machine must own all of them.
    #[arg(long, value_name = "ADDR")]
    pub(crate) from: Option<Ipv4Addr>,
    /// Number of sessions in the threads before this one. It leaves their source addresses to them.
    #[arg(long, hide = true, default_value_t = 0)]
    pub(crate) sessions_before: u32,
    /// Number of sessions that may be connecting at the same time.
    #[arg(long, hide = true, default_value_t = CONNECTING_MAX)]
    pub(crate) connecting_max: usize,
    /// Create this file after the set-up and after the checks, and wait each time until it is removed.
    #[arg(long, hide = true)]
    pub(crate) barrier: Option<PathBuf>,
}

impl Credentials {
    pub(crate) fn roots(&self) -> Roots {
        if self.ca.is_empty() { Roots::System } else { Roots::Files(self.ca.clone()) }
    }
}

/// Parses a rate per second.
pub(crate) fn rate(text: &str) -> anyhow::Result<f64> {
    let rate = text.parse().ok().filter(|rate| RATES.contains(rate));
    rate.with_context(|| format!("expected a rate from {} to {} per second", RATES.start(), RATES.end()))
}

/// Parses `500ms`, `20s`, `5m` or a number of seconds.
pub(crate) fn duration(text: &str) -> anyhow::Result<Duration> {
    let digits = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let (number, unit) = text.split_at(digits);
    let number: f64 = number.parse().ok().with_context(|| format!("invalid time: {text}"))?;
    let seconds = match unit {
        "ms" => number / 1000.0,
        "" | "s" => number,
        "m" => number * 60.0,
        "h" => number * 3600.0,
        _ => bail!("unknown unit in {text}; use ms, s, m or h"),
    };
    let time = Duration::try_from_secs_f64(seconds).ok().filter(|time| *time <= TIME_MAX);
    time.with_context(|| format!("{text} is too long"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_have_units() {
        assert_eq!(duration("500ms").ok(), Some(Duration::from_millis(500)));
        assert_eq!(duration("1.5").ok(), Some(Duration::from_millis(1500)));
        assert_eq!(duration("2m").ok(), Some(Duration::from_secs(120)));
        assert!(duration("x").is_err() && duration("3 weeks").is_err() && duration("").is_err());
    }
}
