//! Configuration of a gateway loop.

use core::time::Duration;

use throng_wire::allowance::Allowances;
use throng_wire::limits::{
    BODY_MAX_CAP, BODY_MAX_DEFAULT, BODY_MAX_FLOOR, FRAME_OVERHEAD_MAX, HEARTBEAT_MIN,
};
use throng_wire::{Epoch, NodeId, SLOTS, Tenant};

use crate::limits::{
    ANSWER_BYTES_DEFAULT, GREETING_MIN, ORIGINS_MAX, PARTIAL_TOTAL_DEFAULT, PHASE_TIMEOUT_DEFAULT,
    PROXIES_MAX, QUEUE_AGE_DEFAULT, QUEUE_BYTES_DEFAULT, QUEUED_TOTAL_DEFAULT, SESSIONS_MAX_DEFAULT,
    STRANGERS_PARTIAL_TOTAL_DEFAULT,
};
use crate::{Heartbeat, Proxies};

/// Configuration of one gateway loop. `GatewayConfig::default()` is the open profile, for loopback and benchmarks;
/// [`GatewayConfig::strict`] is for public listeners.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GatewayConfig {
    /// Server name sent in WELCOME.
    pub server: String,
    /// Number of shards that the cluster was formatted with.
    pub shards: u32,
    /// The node whose router runs in the same process. Reads that any replica may answer (FETCH with `stale` or
    /// `at_least`) go there while its link is up, otherwise to the shard's leader.
    pub home: Option<NodeId>,
    /// History epoch sent in WELCOME.
    pub epoch: Epoch,
    /// Largest body of a send, in bytes. The frame limit is 4 KiB above it.
    pub body_max: usize,
    /// Interval at which a client must send something.
    pub heartbeat: Heartbeat,
    /// Time from connect to the end of the HTTP upgrade, or on QUIC until the stream opens.
    pub upgrade_timeout: Duration,
    /// Time from the end of the upgrade to a verified token.
    pub auth_timeout: Duration,
    /// Limit on deliveries queued for one session, in bytes.
    pub queue_bytes: usize,
    /// Limit on answers queued or still expected for one session, in bytes.
    pub answer_bytes: usize,
    /// Age of the oldest unsent byte at which a session is closed.
    pub queue_age: Duration,
    /// Bytes queued for all sessions of the loop above which lagging sessions get no further deliveries.
    pub queued_total: usize,
    /// Limit on incomplete incoming frames of all authenticated sessions, in bytes.
    pub partial_total: usize,
    /// Limit on incomplete HTTP heads and frames of all unauthenticated sessions, in bytes.
    pub strangers_partial_total: usize,
    /// Maximum number of sessions.
    pub sessions_max: u32,
    /// Maximum number of unauthenticated sessions.
    pub unauthenticated_max: u32,
    /// Maximum number of unauthenticated sessions from one address.
    pub unauthenticated_per_ip: u32,
    /// Rate of connects from all clients; `None` means unlimited.
    pub connects: Option<Rate>,
    /// Rate of connects from one address; `None` means unlimited.
    pub connects_per_ip: Option<Rate>,
    /// Browser origins that may connect.
    pub origins: Origins,
    /// Whether an HTTP service shares the port. If so, connections whose first request is not for the WebSocket are
    /// passed on ([`crate::Output::HandOver`]), and pages of the same host may connect.
    pub has_http: bool,
    /// Whether AUTH must have a valid ticket (SPEC W-DISC-4).
    pub requires_ticket: bool,
    /// Time within which every session gets GOAWAY; `None` means never.
    pub max_age: Option<Duration>,
    /// Whether clients may open a WebSocket. If not, the HTTP service answers that request too.
    pub has_websocket: bool,
    /// Whether equal FETCHes of a busy channel share one request to the router.
    pub shares_pages: bool,
    /// Whether the port is only for this machine, and refuses the requests that [`crate::is_foreign`] finds.
    pub is_local: bool,
    /// Proxies that are trusted to name the client.
    pub proxies: Proxies,
    /// The tenants in which users who are added to a channel are only invited (SPEC W-CON-1).
    pub consent: ConsentScope,
    /// Rate of frames per session; `None` means unlimited.
    pub rate: Option<Rate>,
    /// The allowances of each person, for all of their sessions on the loop.
    pub allowances: Allowances,
}

/// Browser origins that may connect (`Origin` header, RFC 6454). A client that sends no such header is not a browser
/// and needs only its token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origins {
    /// Any origin. For development on loopback.
    Any,
    /// Only these serialised origins (`https://chat.example.com`), compared byte by byte.
    Listed(Vec<String>),
}

/// The tenants in which adding a user to a channel needs that user's consent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsentScope {
    /// No tenant.
    None,
    /// Only this tenant, and not if a colleague adds the user.
    Tenant(Tenant),
    /// Every tenant.
    All,
}

impl ConsentScope {
    /// Whether the users whom someone adds in this tenant are asked.
    pub fn includes(self, tenant: Tenant, is_by_colleague: bool) -> bool {
        self == Self::All || (self == Self::Tenant(tenant) && !is_by_colleague)
    }
}

/// Parameters of a token bucket, for frames or connects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rate {
    /// Sustained rate per second.
    pub per_second: u32,
    /// Number allowed at once.
    pub burst: u32,
}

impl Default for GatewayConfig {
    fn default() -> Self {
        Self {
            server: "throng".to_owned(),
            shards: 64,
            home: None,
            epoch: Epoch(1),
            body_max: BODY_MAX_DEFAULT,
            heartbeat: Heartbeat::Fixed(HEARTBEAT_MIN),
            upgrade_timeout: PHASE_TIMEOUT_DEFAULT,
            auth_timeout: PHASE_TIMEOUT_DEFAULT,
            queue_bytes: QUEUE_BYTES_DEFAULT,
            answer_bytes: ANSWER_BYTES_DEFAULT,
            queue_age: QUEUE_AGE_DEFAULT,
            queued_total: QUEUED_TOTAL_DEFAULT,
            partial_total: PARTIAL_TOTAL_DEFAULT,
            strangers_partial_total: STRANGERS_PARTIAL_TOTAL_DEFAULT,
            sessions_max: SESSIONS_MAX_DEFAULT,
            unauthenticated_max: SESSIONS_MAX_DEFAULT,
            unauthenticated_per_ip: SESSIONS_MAX_DEFAULT,
            connects: None,
            connects_per_ip: None,
            origins: Origins::Any,
            has_http: false,
            requires_ticket: false,
            max_age: None,
            has_websocket: true,
            shares_pages: true,
            is_local: false,
            proxies: Proxies::default(),
            consent: ConsentScope::None,
            rate: None,
            allowances: Allowances::default(),
        }
    }
}

impl GatewayConfig {
    /// The limits for the unauthenticated clients of public listeners:
    ///
    /// - No browser origin may connect until it is listed, except pages of the HTTP service on the same port.
    /// - 3,000 connects per second in total, which is what one core handles with TLS.
    /// - 10 connects per second from one address after a burst of 100, enough for an office behind a single address.
    /// - As many unauthenticated sessions as can connect within [`GREETING_MIN`], 20 of them per address.
    pub fn strict() -> Self {
        const CONNECTS: u32 = 3_000;
        Self {
            unauthenticated_max: CONNECTS * GREETING_MIN.as_secs() as u32,
            unauthenticated_per_ip: 20,
            connects: Some(Rate { per_second: CONNECTS, burst: CONNECTS }),
            connects_per_ip: Some(Rate { per_second: 10, burst: 100 }),
            origins: Origins::Listed(Vec::new()),
            ..Self::default()
        }
    }

    fn rates(&self) -> impl Iterator<Item = Rate> {
        [self.rate, self.connects, self.connects_per_ip].into_iter().flatten()
    }

    /// Largest frame after its length field, bytes (SPEC W-FRAME-4).
    pub fn frame_max(&self) -> usize {
        self.body_max + FRAME_OVERHEAD_MAX
    }

    /// Checks that the values are consistent and within the limits of the protocol.
    ///
    /// # Errors
    /// One sentence for the operator.
    pub fn check(&self) -> Result<(), &'static str> {
        let rules = [
            (self.shards >= 1 && self.shards <= SLOTS, "shards must be 1 to 65,536"),
            ((BODY_MAX_FLOOR..=BODY_MAX_CAP).contains(&self.body_max), "body_max must be 16 KiB to 1 MiB"),
            (self.heartbeat.shortest() >= Duration::from_millis(100), "heartbeat must be at least 100 ms"),
            (self.heartbeat.shortest() <= Duration::from_secs(3_600), "heartbeat must be at most an hour"),
            (
                self.sessions_max >= 1 && self.sessions_max < u32::MAX,
                "sessions_max must be 1 to 4,294,967,294",
            ),
            (self.max_age.is_none_or(|age| age.as_secs() >= 2), "the maximum age must be at least 2 s"),
            (self.queue_bytes >= 1_024, "queue_bytes must be at least 1 KiB"),
            (self.queue_bytes <= 64 << 20, "queue_bytes must be at most 64 MiB"),
            (self.answer_bytes >= 16 << 10, "answer_bytes must be at least 16 KiB"),
            (self.answer_bytes <= 64 << 20, "answer_bytes must be at most 64 MiB"),
            (self.server.len() <= throng_wire::limits::TEXT_MAX, "the server name must be at most 256 bytes"),
            (self.origins.count() <= ORIGINS_MAX, "at most 64 origins"),
            (self.proxies.count() <= PROXIES_MAX, "at most 64 networks of proxies"),
            (self.rates().all(|rate| rate.per_second >= 1), "a rate must be at least 1 per second"),
            (self.rate.is_none_or(|rate| rate.burst >= 4), "a burst must be at least 4 frames"),
            (self.rates().all(|rate| rate.burst >= 1), "a burst must be at least 1"),
            (self.rates().all(|rate| rate.burst <= 1_000_000), "a burst must be at most 1,000,000"),
        ];
        match rules.iter().find(|(holds, _)| !holds) {
            Some((_, sentence)) => Err(sentence),
            None => Ok(()),
        }
    }
}

impl Origins {
    /// Returns whether a request with this `Origin` header may upgrade.
    pub fn allow(&self, origin: Option<&[u8]>) -> bool {
        match (self, origin) {
            (Self::Any, _) | (_, None) => true,
            (Self::Listed(list), Some(origin)) => list.iter().any(|listed| listed.as_bytes() == origin),
        }
    }

    fn count(&self) -> usize {
        match self {
            Self::Any => 0,
            Self::Listed(list) => list.len(),
        }
    }
}
