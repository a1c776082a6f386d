//! `GET /v1/discover`: which gateways a client should use. It is answered from memory.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum::extract::{FromRequestParts, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, Version, header};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_api_core::discovery::{Reach, Regions, Registry, Wish};
use throng_base::{Instant, Rng};
use throng_runtime::Clock;
use throng_wire::discovery::{GatewayReport, is_own_host};
use throng_wire::{UserId, http3};
use utoipa::ToSchema;

use crate::app::App;
use crate::app::extract::{Client, Json, Peer, Query, access_token};
use crate::problem::Problem;

/// Headers that show that a request has passed a proxy.
const FORWARDING: [&str; 6] =
    ["forwarded", "via", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip"];

/// Whether the headers of a request show that it has passed a proxy.
pub fn is_forwarded(headers: &HeaderMap) -> bool {
    FORWARDING.iter().any(|name| headers.contains_key(*name))
}

/// How the nearest gateways are found.
#[derive(Clone, Debug, Default)]
pub struct DiscoveryOptions {
    /// The region of this process. Empty if unknown.
    pub region: String,
    /// A header in which a CDN names the client's region or country.
    pub region_header: Option<HeaderName>,
    pub regions: Regions,
    /// After this time, clients should ask again.
    pub ttl: Duration,
}

/// A process's view of the gateways. The process updates it, and the service answers from it.
#[derive(Debug)]
pub struct Discovery {
    options: DiscoveryOptions,
    clock: Clock,
    registry: Mutex<(Registry, Rng)>,
    /// The origins of the gateways, sorted, and their sources for a content security policy.
    origins: Mutex<(Arc<[String]>, Arc<str>)>,
    /// Answers with gateways, and empty ones.
    answers: [AtomicU64; 2],
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Discovery {
    /// Creates a view without gateways.
    pub fn new(options: DiscoveryOptions, seed: u64) -> Self {
        let registry = Mutex::new((Registry::default(), Rng::new(seed)));
        Self {
            options,
            clock: Clock::new(),
            registry,
            origins: Mutex::default(),
            answers: Default::default(),
        }
    }

    /// Returns the settings with which the view was created.
    pub fn options(&self) -> &DiscoveryOptions {
        &self.options
    }

    /// Calls `read` with the registry and the time. Requests wait in the meantime.
    pub fn read<T>(&self, read: impl FnOnce(&Registry, Instant) -> T) -> T {
        read(&lock(&self.registry).0, self.clock.now())
    }

    /// Sets the state of this process's gateway.
    pub fn set_own(&self, report: GatewayReport) {
        lock(&self.registry).0.handle_own(report);
    }

    /// Takes over the list of a node.
    pub fn set_list(&self, list: Vec<GatewayReport>) {
        lock(&self.registry).0.handle_list(self.clock.now(), list);
        let origins = self.read(|registry, _| registry.origins());
        let sources =
            Registry::connect_sources(&self.read(|registry, _| registry.with_webtransport(&origins)));
        *lock(&self.origins) = (origins.into(), sources.into());
    }

    /// Chooses gateways for a session of this process, and returns their URLs for GOAWAY. If the session is not leaving,
    /// they are all in this region.
    pub fn goaway_urls(&self, reach: Reach, is_leaving: bool) -> Vec<String> {
        let own = self.options.region.as_str();
        let regions = self.options.regions.nearest(None, None, None, own);
        let (registry, rng) = &mut *lock(&self.registry);
        let chosen = registry.choose(self.clock.now(), Wish { regions: &regions, reach, is_leaving }, rng);
        let near = chosen.into_iter().filter(|gateway| is_leaving || gateway.region == own);
        near.flat_map(|gateway| reach.endpoints(gateway)).filter(|url| !url.starts_with("http")).collect()
    }

    /// Returns the origins of the pages that gateways serve, sorted.
    pub fn origins(&self) -> Arc<[String]> {
        Arc::clone(&lock(&self.origins).0)
    }

    /// Returns what a page needs in `connect-src` to use the gateways, each source after a space.
    pub(crate) fn connect_sources(&self) -> Arc<str> {
        Arc::clone(&lock(&self.origins).1)
    }

    /// Returns the number of answers since the start, by their outcome.
    pub fn answers(&self) -> [(&'static str, u64); 2] {
        let [listed, empty] = self.answers.each_ref().map(|count| count.load(Ordering::Relaxed));
        [("listed", listed), ("empty", empty)]
    }
}

/// Where to connect.
#[derive(Serialize, ToSchema)]
pub(crate) struct Discovered {
    /// Up to 4 gateways, best first. If there are none, use the URL that you have.
    gateways: Vec<Gateway>,
    /// Seconds after which to ask again. Keep the list if that fails.
    #[schema(example = 300)]
    ttl_s: u64,
    /// For AUTH with the same access token, base64url. Only if there is a token.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    ticket: Option<String>,
}

/// A gateway that has room.
#[derive(Serialize, ToSchema)]
pub(crate) struct Gateway {
    #[schema(example = "eu")]
    region: String,
    #[schema(example = "a")]
    zone: String,
    /// Only if there is an endpoint for `quic`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    webtransport: Option<WebTransport>,
    /// One URL for each transport: `quic`, `ws` or `wss`, and `http` or `https` as the base of requests. Ignore others.
    #[schema(example = json!(["quic://a.example:4400", "wss://a.example:4400/v1/ws", "https://a.example:4400"]))]
    endpoints: Vec<String>,
}

/// How browsers reach the endpoint for QUIC.
#[derive(Serialize, ToSchema)]
pub(crate) struct WebTransport {
    #[schema(example = "https://a.example:4400/v1/wt")]
    url: String,
    /// For `serverCertificateHashes`: SHA-256 of the current and the next certificate, in hexadecimal digits. Empty if the
    /// gateway has the operator's certificate.
    certificate_hashes: Vec<String>,
}

impl Gateway {
    fn of(report: &GatewayReport, reach: Reach) -> Self {
        let endpoints = reach.endpoints(report);
        // Chromium tries only the first address of `localhost` over UDP, which is ::1.
        let own = (report.url.is_empty() && report.listen.is_ipv4()).then(|| format!("//{}", report.listen));
        let webtransport =
            endpoints.iter().find_map(|url| url.strip_prefix("quic:")).map(|rest| WebTransport {
                url: format!("https:{}{}", own.as_deref().unwrap_or(rest), http3::PATH),
                certificate_hashes: report.certificate_hashes.split_whitespace().map(str::to_owned).collect(),
            });
        Self { region: report.region.clone(), zone: report.zone.clone(), webtransport, endpoints }
    }
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct Whereabouts {
    /// The nearest region. An unknown one is ignored.
    region: Option<String>,
}

/// The place of a client, according to its request.
pub(crate) struct Locality {
    /// Nearest first.
    regions: Vec<String>,
    reach: Reach,
}

impl FromRequestParts<Arc<App>> for Locality {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let Query(Whereabouts { region }) = Query::from_request_parts(parts, app).await?;
        let Client(client) = Client::from_request_parts(parts, app).await?;
        let options = &app.discovery.options;
        let text = |name: &HeaderName| parts.headers.get(name).and_then(|value| value.to_str().ok());
        let of_cdn = options.region_header.as_ref().and_then(text);
        let regions = options.regions.nearest(region.as_deref(), of_cdn, Some(client), &options.region);
        // By default, nginx adds no header and sends our own address as Host, but it uses HTTP/1.0.
        let is_forwarded = parts.version != Version::HTTP_11 || is_forwarded(&parts.headers);
        let listen = app.discovery.read(|registry, _| registry.own().map(|own| own.listen));
        let reach = match (text(&header::HOST), listen) {
            (Some(host), Some(listen)) if !is_forwarded && is_own_host(listen, host) => Reach::Direct {
                has_tls: parts.extensions.get::<Arc<Peer>>().is_some_and(|peer| peer.has_tls),
                uses_name: host.starts_with("localhost"),
            },
            _ => Reach::Public,
        };
        Ok(Self { regions: regions.into_iter().map(str::to_owned).collect(), reach })
    }
}

impl App {
    /// Chooses gateways for a client. `token` must be valid. `newcomer` is the user, if the client is about to connect.
    pub(crate) fn discover(
        &self,
        locality: &Locality,
        token: Option<&str>,
        newcomer: Option<UserId>,
    ) -> Discovered {
        let Discovery { options, clock, registry, answers, .. } = &*self.discovery;
        let ticket = token.map(|token| URL_SAFE_NO_PAD.encode(self.host.ticket(token)));
        let regions: Vec<&str> = locality.regions.iter().map(String::as_str).collect();
        let (registry, rng) = &mut *lock(registry);
        let chosen = registry.choose(
            clock.now(),
            Wish { regions: &regions, reach: locality.reach, is_leaving: false },
            rng,
        );
        let gateways: Vec<_> = chosen.iter().map(|report| Gateway::of(report, locality.reach)).collect();
        if let Some((first, user)) = chosen.first().map(|first| first.id).zip(newcomer) {
            registry.promise(first, user);
        }
        answers[usize::from(gateways.is_empty())].fetch_add(1, Ordering::Relaxed);
        Discovered { gateways, ttl_s: options.ttl.as_secs(), ticket }
    }
}

/// Find a gateway
///
/// Lists gateways with room, those of the nearest region first. With an access token, the answer also has a ticket. The
/// answers to sign-up, login and refresh contain the same.
#[utoipa::path(get, path = "/v1/discover", tag = "accounts", responses(
    (status = 200, description = "Where to connect.", body = Discovered),
), params(Whereabouts), security((), ("access_token" = [])))]
pub(crate) async fn discover(
    State(app): State<Arc<App>>,
    locality: Locality,
    headers: HeaderMap,
) -> Result<Json<Discovered>, Problem> {
    // The login is not checked: a ticket is of no use with a revoked token, because AUTH checks that.
    let token = access_token(&headers);
    let bearer: Option<Bearer> = token.map(|token| app.verify_token(token)).transpose()?;
    Ok(Json(app.discover(&locality, token, bearer.map(|bearer| bearer.user))))
}
