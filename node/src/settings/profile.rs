//! Profiles of limits for clients: `open` for development and benchmarks on loopback, `strict` for public addresses.

use std::net::SocketAddr;
use std::time::Duration;

use throng_api::{GuessLimits, RateLimits};
use throng_gateway_core::limits::GREETING_MIN;
use throng_gateway_core::{GatewayConfig, Origins, Proxies, Rate};

use super::allowances::{Allowance, AllowancesSection};
use crate::error::Failure;

/// A set of default limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Only the limits that protect the process.
    Open,
    /// Limits for public addresses.
    Strict,
}

/// The limits for clients, from the `[limits]` section of the configuration.
#[derive(Clone, Debug)]
pub(crate) struct ClientLimits {
    pub(crate) profile: Profile,
    pub(super) allowances: AllowancesSection,
    /// Connects per second over all loops of a transport, if set. 0 = no limit.
    pub(crate) connects_per_second: Option<u32>,
    /// Origins of the browser pages that may connect, if set.
    pub(crate) origins: Option<Vec<String>>,
    /// Proxies that are trusted to report the address of a client.
    pub(crate) proxies: Proxies,
    /// The strict defaults grow with these, however many loops share them.
    pub(super) cores: u32,
}

impl Profile {
    /// Returns the configured profile. The default is `open` on loopback without proxies and `strict` otherwise.
    ///
    /// # Errors
    /// [`Failure::Config`] if there is no such profile.
    pub(crate) fn choose(name: Option<&str>, listen: SocketAddr, proxies: &Proxies) -> Result<Self, Failure> {
        match name {
            Some("open") => Ok(Self::Open),
            Some("strict") => Ok(Self::Strict),
            Some(other) => {
                Err(Failure::Config(format!("unknown limits.profile {other:?}; expected open or strict")))
            }
            None if listen.ip().is_loopback() && proxies.count() == 0 => Ok(Self::Open),
            None => Ok(Self::Strict),
        }
    }

    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Strict => "strict",
        }
    }
}

impl ClientLimits {
    /// Whether the defaults assume that only this machine reaches the client port, so that it must refuse others.
    pub(crate) fn is_local(&self, listen: SocketAddr) -> bool {
        self.profile == Profile::Open && listen.ip().is_loopback() && self.proxies.count() == 0
    }

    /// Returns the limits for one of `loops` gateway loops. The caller sets the fields that are not limits.
    pub(crate) fn of_loop(&self, sessions_max: u32, loops: u32) -> GatewayConfig {
        let mut machine = match self.profile {
            Profile::Open => {
                GatewayConfig { unauthenticated_per_ip: sessions_max, ..GatewayConfig::default() }
            }
            Profile::Strict => strict_for(self.cores.div_ceil(loops.max(1))),
        };
        machine.sessions_max = sessions_max;
        machine.allowances = self.allowances.of_person();
        machine.rate = self.allowances.frames.map(|it| Rate { per_second: it.per_second, burst: it.at_once });
        machine.proxies = self.proxies.clone();
        if let Some(connects) = self.connects_per_second {
            let per_second = connects.div_ceil(loops);
            machine.connects = (connects > 0).then_some(Rate { per_second, burst: per_second });
        }
        machine.unauthenticated_max = match self.profile {
            Profile::Open => sessions_max,
            Profile::Strict => strangers_max(sessions_max, machine.connects),
        };
        if let Some(origins) = &self.origins {
            machine.origins = Origins::Listed(origins.clone());
        }
        machine
    }

    /// Returns the limits of the HTTP service.
    pub(crate) fn of_http(&self) -> RateLimits {
        let per_second = throng_api::Rate::per_second;
        let unlimited = per_second(1_000_000, 1_000_000);
        let (attempts_per_address, sign_ups_per_site) = match self.profile {
            // On loopback, tests and demos create many accounts from one address.
            Profile::Open => (per_second(100, 1_000), unlimited),
            Profile::Strict => {
                (throng_api::Rate { every: Duration::from_secs(2), burst: 30 }, per_second(1, 300))
            }
        };
        RateLimits {
            attempts_per_address,
            sign_ups_per_site,
            guesses: GuessLimits::default(),
            allowances: self.allowances.of_person(),
            requests_per_device: self.allowances.frames.map(Allowance::rate),
            account: self.allowances.account.map_or(unlimited, Allowance::rate),
            polls: self.allowances.polls.map_or(unlimited, Allowance::rate),
            backends: self.allowances.backends.map_or(unlimited, Allowance::rate),
            webhook_kb: self.allowances.webhook_kb.map(Allowance::rate),
            photo_ms: self.allowances.photo_ms.map(Allowance::rate),
            download_kb: self.allowances.download_mb.map(Allowance::rate_of_thousandths),
        }
    }
}

/// Returns the strict limits for a loop that does the work of this many cores.
fn strict_for(cores: u32) -> GatewayConfig {
    let one = GatewayConfig::strict();
    let scaled = |rate: Rate| Rate { per_second: rate.per_second * cores, burst: rate.burst * cores };
    GatewayConfig {
        unauthenticated_per_ip: one.unauthenticated_per_ip * cores,
        connects: one.connects.map(scaled),
        connects_per_ip: one.connects_per_ip.map(scaled),
        ..one
    }
}

/// Returns the maximum number of sessions that have not authenticated yet: one in 50, but enough that clients
/// connecting at the permitted rate do not evict each other before they can send their tokens.
fn strangers_max(sessions_max: u32, connects: Option<Rate>) -> u32 {
    let rate = connects.or(GatewayConfig::strict().connects).map_or(0, |rate| rate.per_second);
    let greeting = rate.saturating_mul(GREETING_MIN.as_secs() as u32);
    greeting.max(sessions_max / 50).min(sessions_max)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn public_addresses_use_the_strict_profile_by_default() {
        let at = |text: &str| text.parse::<SocketAddr>().expect("an address");
        let choose = |name, address| Profile::choose(name, at(address), &Proxies::default()).ok();
        assert_eq!(choose(None, "127.0.0.1:1"), Some(Profile::Open));
        assert_eq!(choose(None, "[::1]:1"), Some(Profile::Open));
        assert_eq!(choose(None, "0.0.0.0:1"), Some(Profile::Strict));
        assert_eq!(choose(Some("open"), "0.0.0.0:1"), Some(Profile::Open));
        assert_eq!(choose(Some("lax"), "0.0.0.0:1"), None);
        let proxies =
            Proxies { forwarded_for: vec!["127.0.0.1".parse().expect("one")], ..Proxies::default() };
        assert_eq!(Profile::choose(None, at("127.0.0.1:1"), &proxies).ok(), Some(Profile::Strict));
    }

    fn strict(connects_per_second: Option<u32>) -> ClientLimits {
        ClientLimits {
            profile: Profile::Strict,
            allowances: AllowancesSection::default(),
            connects_per_second,
            origins: None,
            proxies: Proxies::default(),
            cores: 2,
        }
    }

    #[test]
    fn fewer_loops_admit_as_many_clients_from_one_address() {
        let totals = [1, 2].map(|loops| {
            let one = strict(None).of_loop(1_000_000, loops);
            let bursts = [one.connects, one.connects_per_ip].map(|rate| rate.map(|rate| rate.burst * loops));
            (one.check(), one.unauthenticated_per_ip * loops, bursts)
        });
        assert_eq!(totals, [(); 2].map(|()| (Ok(()), 40, [Some(6_000), Some(200)])));
    }

    #[test]
    fn handshakes_have_enough_slots_even_with_few_sessions() {
        let strangers =
            |sessions_max, connects| strict(connects).of_loop(sessions_max, 2).unauthenticated_max;
        assert_eq!((strangers(1_000_000, None), strangers(100_000, None)), (20_000, 15_000));
        assert_eq!(strangers(10_000, None), 10_000, "never more than all sessions");
        assert_eq!((strangers(10_000, Some(400)), strangers(10_000, Some(10))), (1_000, 200));
        assert_eq!(strangers(100_000, Some(0)), 15_000, "0 means no limit, so the default rate is assumed");
    }

    #[test]
    fn loops_share_the_connect_rate_of_the_node() {
        let rate = |connects| strict(connects).of_loop(1_000, 4).connects.map(|rate| rate.per_second);
        assert_eq!((rate(None), rate(Some(0)), rate(Some(10))), (Some(3_000), None, Some(3)));
        assert_eq!(strict(None).of_loop(1_000, 4).check(), Ok(()));
    }
}
