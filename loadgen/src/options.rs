//! Options and values that several commands have in common.

use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, bail};
use clap::Args;
use serde::{Deserialize, Serialize};
use throng_client::Roots;

use crate::limits::RATES;

/// How sessions connect to the cluster.
#[derive(Clone, Debug, Args, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Route {
    /// Endpoint: ws://, wss:// or quic://, a host and an optional port. May be repeated to spread the sessions. With a
    /// single http:// or https:// URL, each session asks its discovery for a gateway.
    #[arg(long = "target", required = true, value_name = "URL")]
    pub(crate) targets: Vec<String>,
    /// Transports to use in turn: ws, wss, quic, poll, long-poll or sse. If there is no target for one of them, the host
    /// and port of the first target are used; the last three use those of all WebSocket targets. Default: the
    /// transports of the targets.
    #[arg(long, value_delimiter = ',', value_name = "LIST")]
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
    Ok(Duration::try_from_secs_f64(seconds)?)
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
