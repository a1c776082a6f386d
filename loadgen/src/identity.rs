//! The users of a run and their endpoints.

use std::cell::Cell;
use std::net::{IpAddr, Ipv4Addr, SocketAddr, ToSocketAddrs};
use std::path::Path;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use throng_base::Rng;
use throng_client::mint::Minter;
use throng_client_core::{Endpoint, Login, Scheme};
use throng_wire::{ChannelId, DeviceId, UserId};

use crate::exit::Failure;
use crate::limits::SESSIONS_PER_SOURCE;
use crate::options::{Route, weighted};

/// Default lifetime of tokens, much longer than any run.
const TOKEN_TTL: Duration = Duration::from_secs(24 * 3600);

/// Shortest life of a staggered token. Times in tokens are whole seconds, and a session needs two to renew.
const STAGGERED_MIN_S: u64 = 4;

/// How sessions over HTTP wait for events.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Waiting {
    Plain,
    Long,
    Stream,
}

/// The names of these transports.
const OVER_HTTP: [(&str, Waiting); 3] =
    [("poll", Waiting::Plain), ("long-poll", Waiting::Long), ("sse", Waiting::Stream)];

/// The names and tokens of a run's users.
pub(crate) struct Tokens {
    minter: Minter,
    run: String,
    /// Time of issue of the first tokens, in Unix seconds.
    issued_s: u64,
    ttl_s: Cell<u64>,
    /// Whether each token is issued when it is needed. See [`Identities::renew_every`].
    is_staggered: bool,
    ring: Option<Ring>,
}

/// Where the users of a run are among those that `run fill` has created.
#[derive(Clone, Copy)]
struct Ring {
    users: usize,
    sessions: usize,
    /// The place of the first session, and the distance to each next one.
    first: usize,
    stride: usize,
}

impl Tokens {
    fn name(&self, user: usize) -> String {
        let number = match self.ring {
            Some(ring) if user < ring.sessions => (ring.first + user * ring.stride) % ring.users,
            Some(ring) if user < ring.sessions + ring.users => {
                (ring.first + user - ring.sessions) % ring.users
            }
            _ => user,
        };
        format!("lg-{}-{number}", self.run)
    }

    /// Signs the token of a user. The bytes are the same for half of its life, so the ticket of an earlier session stays
    /// valid.
    pub(crate) fn sign(&self, user: usize) -> Bytes {
        self.sign_for(user, self.ttl_s.get())
    }

    /// Signs the token with which a user connects first. Staggered ones end at evenly spread times, as if their sessions
    /// had begun long ago.
    fn sign_first(&self, user: usize) -> Bytes {
        let left_s = || STAGGERED_MIN_S + Rng::new(user as u64).below(self.ttl_s.get());
        self.sign_for(user, if self.is_staggered { left_s() } else { self.ttl_s.get() })
    }

    fn sign_for(&self, user: usize, ttl_s: u64) -> Bytes {
        let device = DeviceId(user as u64 + 1);
        let age_s = (throng_runtime::unix_millis() / 1000).saturating_sub(self.issued_s);
        let issued_s = self.issued_s + age_s - if self.is_staggered { 0 } else { age_s % (ttl_s / 2) };
        self.minter.mint(&self.name(user), device, issued_s, ttl_s).into()
    }
}

/// How the sessions ask discovery for their gateways.
#[derive(Clone)]
pub(crate) struct Discover {
    pub(crate) url: Arc<Endpoint>,
    /// The host of `url` as an endpoint of each transport. These are the endpoints of the sessions' logins.
    pub(crate) targets: Vec<Arc<Endpoint>>,
    /// Each with the sum of the weights up to and including its own.
    regions: Vec<(Arc<str>, u64)>,
}

impl Discover {
    /// Returns `None` if no target is an HTTP URL.
    fn new(route: &Route, turns: &[&str], targets: &[Endpoint]) -> Result<Option<Self>, Failure> {
        let url = match (targets, targets.iter().any(|target| target.scheme.is_http())) {
            ([url], true) => Arc::new(url.clone()),
            (_, true) => return Err(Failure::usage("an http or https --target must be the only one")),
            _ if route.region.is_empty() => return Ok(None),
            _ => return Err(Failure::usage("--region needs an http or https --target")),
        };
        let mut schemes =
            turns.iter().map(|name| scheme_of(name, url.scheme)).collect::<Result<Vec<_>, _>>()?;
        if schemes.is_empty() {
            schemes.push(if url.scheme.is_plaintext() { Scheme::Ws } else { Scheme::Wss });
        }
        if schemes.len() > usize::from(u8::MAX) {
            return Err(Failure::usage("with discovery, the weights of the transports may add up to 255"));
        }
        let mut regions = Vec::new();
        let mut sum = 0;
        for region in &route.region {
            let (name, weight) = weighted("--region", region, 1..=u16::MAX).map_err(Failure::usage)?;
            sum += u64::from(weight);
            regions.push((name.into(), sum));
        }
        let targets = schemes.into_iter().map(|scheme| Arc::new(url.with_scheme(scheme))).collect();
        Ok(Some(Self { url, targets, regions }))
    }

    /// The region of a session. Multiples of the golden ratio mix the regions evenly during the whole ramp.
    pub(crate) fn region(&self, session: usize) -> Option<Arc<str>> {
        let fraction = u128::from((session as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15));
        let point = ((fraction * u128::from(self.regions.last()?.1)) >> 64) as u64;
        self.regions.iter().find(|(_, sum)| point < *sum).map(|(name, _)| Arc::clone(name))
    }
}

/// Users of a run and the endpoints they share.
pub(crate) struct Identities {
    tokens: Rc<Tokens>,
    /// The endpoints of `--target`.
    pub(crate) named: Vec<Endpoint>,
    /// Endpoints by transport, in the order in which the sessions take turns.
    endpoints: Vec<Arc<[Arc<Endpoint>]>>,
    pub(crate) discover: Option<Discover>,
    /// The transport that `http` and `https` stand for.
    pub(crate) over_http: (&'static str, Waiting),
}

impl Identities {
    pub(crate) fn new(route: &Route, key: &Path, run_id: Option<String>) -> Result<Self, Failure> {
        let minter = Minter::from_file(key)
            .map_err(|error| Failure::usage(format!("--key {}: {error}", key.display())))?;
        let run = run_id.unwrap_or_else(new_run_id);
        let targets: Result<Vec<Endpoint>, _> = route.targets.iter().map(|url| url.parse()).collect();
        let targets = targets.map_err(Failure::usage)?;
        let turns = route.turns().map_err(Failure::usage)?;
        let discover = Discover::new(route, &turns, &targets)?;
        let endpoints = match &discover {
            Some(discover) => discover.targets.iter().map(|target| [Arc::clone(target)].into()).collect(),
            None => by_transport(&turns, &targets)?,
        };
        let mut named = OVER_HTTP.into_iter().filter(|(name, _)| turns.contains(name));
        let (over_http, None) = (named.next().unwrap_or(OVER_HTTP[1]), named.next()) else {
            return Err(Failure::usage(
                "--transport: one run has one of poll, long-poll and sse; `run transports` compares them",
            ));
        };
        let issued_s = throng_runtime::unix_millis() / 1000;
        let ttl_s = route.token_ttl.unwrap_or(TOKEN_TTL).as_secs().max(4).into();
        let tokens = Rc::new(Tokens { minter, run, issued_s, ttl_s, is_staggered: false, ring: None });
        Ok(Self { tokens, named: targets, endpoints, discover, over_http })
    }

    /// Lets each session renew its token about this often, at evenly spread times.
    pub(crate) fn renew_every(&mut self, gap_s: f64) {
        self.unshared().is_staggered = true;
        self.set_renewal_gap(gap_s);
    }

    /// Changes the gap of [`Self::renew_every`], from the next token of each session on.
    pub(crate) fn set_renewal_gap(&self, gap_s: f64) {
        // A session is asked to renew in the last quarter of its token's life (SPEC W-RENEW-1).
        let ttl_s = ((gap_s * 8.0 / 7.0) as u64).clamp(STAGGERED_MIN_S, TOKEN_TTL.as_secs() / 2);
        if self.tokens.is_staggered {
            self.tokens.ttl_s.set(ttl_s);
        }
    }

    /// Takes the sessions from the `users` of the fill with this name, `stride` places apart.
    pub(crate) fn live_in(&mut self, name: &str, users: usize, sessions: usize, stride: usize) {
        // This does not follow from the seed, so that a run does not find the chats of the last one in the caches.
        let first = Rng::new(throng_runtime::unix_millis()).below(users as u64) as usize;
        let tokens = self.unshared();
        tokens.run = name.into();
        tokens.ring = Some(Ring { users, sessions, first, stride });
    }

    fn unshared(&mut self) -> &mut Tokens {
        Rc::get_mut(&mut self.tokens).expect("they are only changed before a fleet has them")
    }

    pub(crate) fn tokens(&self) -> Rc<Tokens> {
        Rc::clone(&self.tokens)
    }

    /// Names of the transports that the sessions take in turn. A name is repeated according to its weight.
    pub(crate) fn transports(&self) -> Vec<&'static str> {
        let name = |scheme: Scheme| if scheme.is_http() { self.over_http.0 } else { scheme.as_str() };
        self.endpoints.iter().map(|list| name(list[0].scheme)).collect()
    }

    pub(crate) fn is_all_quic(&self) -> bool {
        self.transports().iter().all(|name| *name == "quic")
    }

    /// URLs of the targets of a transport.
    pub(crate) fn targets(&self, transport: usize) -> String {
        let urls: Vec<_> = self.endpoints[transport].iter().map(ToString::to_string).collect();
        urls.join(", ")
    }

    pub(crate) fn run_id(&self) -> &str {
        &self.tokens.run
    }

    /// Id of a user.
    pub(crate) fn user(&self, user: usize) -> UserId {
        UserId::of("throng", &self.tokens.name(user))
    }

    /// Endpoints and token of a user. `transport` selects the transport, modulo the number of transports.
    pub(crate) fn login(&self, user: usize, transport: usize) -> Login {
        let endpoints = Arc::clone(&self.endpoints[transport % self.endpoints.len()]);
        Login { endpoints, token: self.tokens.sign_first(user) }
    }
}

/// A name for a run that earlier runs have not used.
pub(crate) fn new_run_id() -> String {
    format!("{:x}", throng_runtime::unix_millis() << 16 | u64::from(std::process::id() & 0xffff))
}

/// Ids for groups. They do not follow from a seed, because a run must not find the groups of an earlier one.
pub(crate) fn new_group_ids() -> impl FnMut() -> ChannelId {
    let mut rng = Rng::new(throng_runtime::unix_millis() ^ u64::from(std::process::id()) << 42);
    move || ChannelId::group((u128::from(rng.next_u64()) << 64 | u128::from(rng.next_u64())).to_be_bytes())
}

/// Groups the targets by transport.
fn by_transport(turns: &[&str], targets: &[Endpoint]) -> Result<Vec<Arc<[Arc<Endpoint>]>>, Failure> {
    let mut schemes = turns.to_vec();
    if schemes.is_empty() {
        for target in targets {
            let scheme = target.scheme.as_str();
            if !schemes.contains(&scheme) {
                schemes.push(scheme);
            }
        }
    }
    let list = |scheme: &str| {
        let mut endpoints: Vec<_> =
            targets.iter().filter(|target| target.scheme.as_str() == scheme).cloned().map(Arc::new).collect();
        if endpoints.is_empty() {
            // All transports over TCP share one port. QUIC may have another.
            let has_tcp = targets.iter().any(|target| target.scheme != Scheme::Quic);
            for target in targets.iter().filter(|target| !has_tcp || target.scheme != Scheme::Quic) {
                let url = format!("{}://{}", scheme_of(scheme, target.scheme)?.as_str(), target.authority());
                endpoints.push(Arc::new(url.parse().map_err(Failure::usage)?));
            }
        }
        Ok(endpoints.into())
    };
    schemes.into_iter().map(list).collect()
}

/// The scheme of a transport. HTTP has TLS if the target has.
fn scheme_of(name: &str, target: Scheme) -> Result<Scheme, Failure> {
    if OVER_HTTP.iter().any(|(own, _)| *own == name) {
        return Ok(if target.is_plaintext() { Scheme::Http } else { Scheme::Https });
    }
    let scheme = [Scheme::Ws, Scheme::Wss, Scheme::Quic].into_iter().find(|scheme| scheme.as_str() == name);
    scheme.ok_or_else(|| {
        Failure::usage(format!("--transport {name}: expected ws, wss, quic, poll, long-poll or sse"))
    })
}

/// Resolves the address of an endpoint.
pub(crate) fn resolve(endpoint: &Endpoint) -> std::io::Result<SocketAddr> {
    let mut addresses = (endpoint.host.as_str(), endpoint.port).to_socket_addrs()?;
    addresses
        .next()
        .ok_or_else(|| std::io::Error::new(std::io::ErrorKind::NotFound, "the host has no address"))
}

/// Resolves an argument of the form `IP:PORT` or `NAME:PORT`. Like a node, it prefers IPv4.
pub(crate) fn address(text: &str) -> std::io::Result<SocketAddr> {
    let found = text.to_socket_addrs()?.min_by_key(SocketAddr::is_ipv6);
    found.ok_or_else(|| std::io::Error::other("the host has no address"))
}

/// Source address for session number `index`. With `first`, each session gets the next address from there on.
/// Otherwise, loopback connections change the address every [`SESSIONS_PER_SOURCE`] sessions, and all others let the
/// system choose.
pub(crate) fn source(target: SocketAddr, index: usize, first: Option<Ipv4Addr>) -> Option<IpAddr> {
    if let Some(first) = first {
        return Some(IpAddr::V4(Ipv4Addr::from_bits(first.to_bits().wrapping_add(index as u32))));
    }
    let IpAddr::V4(target) = target.ip() else { return None };
    if !target.is_loopback() {
        return None;
    }
    let block = index / SESSIONS_PER_SOURCE;
    // 127.0.1.1, 127.0.1.2 … 127.0.1.250, 127.0.2.1 …
    Some(IpAddr::V4(Ipv4Addr::new(127, 0, (1 + block / 250 % 250) as u8, (1 + block % 250) as u8)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sessions_share_source_addresses_on_loopback_unless_each_has_its_own() {
        let source = |target, index| source(target, index, None);
        let loopback = "127.0.0.1:4400".parse().expect("an address");
        assert_eq!(source(loopback, 999), source(loopback, 0));
        assert_ne!(source(loopback, 1000), source(loopback, 999));
        assert_eq!(source(loopback, 250_000), Some("127.0.2.1".parse().expect("an address")));
        assert_eq!(source("192.0.2.1:1".parse().expect("an address"), 5), None);
        let own = super::source(loopback, 256, Some(Ipv4Addr::new(10, 0, 0, 1)));
        assert_eq!(own, Some("10.0.1.1".parse().expect("an address")));
    }
}
