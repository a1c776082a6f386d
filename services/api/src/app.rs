//! The state that handlers share, the list of routes, and the steps that every request and response goes through.

use std::io;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::body::HttpBody;
use axum::extract::{DefaultBodyLimit, FromRequestParts, Request, State};
use axum::handler::Handler;
use axum::http::{HeaderName, HeaderValue, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use axum::{Extension, Router};
use ring::rand::{SecureRandom, SystemRandom};
use throng_api_core::{Rate, Rates, RefreshKey, RequestIds, Senders};
use throng_base::site_of;
use throng_runtime::Clock;
use throng_wire::link::Op;
use throng_wire::{Code, Tenant};
use tokio::time::timeout;
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::{Modify, OpenApi};
use utoipa_axum::router::{OpenApiRouter, UtoipaMethodRouterExt};
use utoipa_axum::routes;

use crate::attempts::Attempts;
use crate::channels::{
    flags, inbox, list, lists, members, mentions, messages, moderation, readers, sends, settings,
};
use crate::counters::Counters;
use crate::extract::{Client, Peer, read_body};
use crate::fair_semaphore::{current_client, for_client};
use crate::host::{Bearer, Host};
use crate::limits::{BODY_BYTES_MAX, DATABASE_LOG_EVERY, MESSAGE_BYTES_MAX, REQUEST_TIME_MAX};
use crate::options::{Database, Options, Push};
use crate::passwords::Passwords;
use crate::problem::Problem;
use crate::store::{Monitor, Person, Store};
use crate::{
    accounts, channels, contacts, cors, devices, docs, files, keys, people, preferences, presence, push,
};

/// The tenant of all accounts. The users of other tenants have tokens from the operator.
pub const ACCOUNTS_TENANT: Tenant = Tenant(0);

/// Headers of every response. Pages load nothing from other hosts, run no inline scripts and cannot be framed.
const HEADERS: [(HeaderName, &str); 4] = [
    (
        header::CONTENT_SECURITY_POLICY,
        "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; object-src 'none'",
    ),
    (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    (header::REFERRER_POLICY, "no-referrer"),
    (HeaderName::from_static("cross-origin-resource-policy"), "same-origin"),
];

/// Makes browsers use TLS for this host for a year. It may only be sent over TLS (RFC 6797 §7.2).
const HSTS: HeaderValue = HeaderValue::from_static("max-age=31536000");

/// State of the service.
pub(crate) struct App {
    pub(crate) host: Arc<dyn Host>,
    pub(crate) counters: Arc<Counters>,
    pub(crate) passwords: Passwords,
    pub(crate) refresh: RefreshKey,
    pub(crate) attempts: Attempts,
    pub(crate) by_user: Limiter,
    /// Operations on channels, by user.
    pub(crate) operations: Limiter,
    pub(crate) request_ids: RequestIds,
    pub(crate) senders: Mutex<Senders>,
    /// How long a login lasts at most.
    pub(crate) login_life: Duration,
    /// How long a token of any issuer is accepted at most.
    pub(crate) token_life: Duration,
    /// How long sessions may outlast their tokens while the database is down.
    pub(crate) outage_grace: Duration,
    /// Whether anyone may create an account.
    pub(crate) sign_up: bool,
    /// `None` if this server sends no notifications.
    pub(crate) push: Option<Push>,
    /// Number of devices on which one account can be logged in.
    pub(crate) logins_per_account: u32,
    pub(crate) idle: Duration,
    origins: Vec<String>,
    database: Database,
    /// When a request was last logged because there is no database.
    lack_logged: Mutex<Option<Instant>>,
    /// `None` without a database.
    pub(crate) monitor: Option<Monitor>,
}

/// A rate limit for many clients.
pub(crate) struct Limiter {
    clock: Clock,
    rates: Mutex<Rates>,
}

impl Limiter {
    pub(crate) fn new(clock: Clock, rate: Rate) -> io::Result<Self> {
        let seed = u64::from_be_bytes(random()?);
        Ok(Self { clock, rates: Mutex::new(Rates::new(seed, rate)) })
    }

    /// Counts an attempt.
    ///
    /// # Errors
    /// RATE_LIMITED with the time to wait.
    pub(crate) fn take(&self, who: impl std::hash::Hash) -> Result<(), Problem> {
        let mut rates = self.rates.lock().unwrap_or_else(PoisonError::into_inner);
        rates.take(self.clock.now(), who).map_err(Problem::too_often)
    }
}

impl App {
    pub(crate) fn new(options: Options, host: Arc<dyn Host>) -> io::Result<Self> {
        let (clock, rates) = (Clock::new(), options.rates);
        Ok(Self {
            host,
            counters: Arc::default(),
            passwords: Passwords::new(options.hashing)
                .map_err(|error| io::Error::other(error.to_string()))?,
            refresh: RefreshKey::new(&options.secret),
            attempts: Attempts::new(clock, &rates)?,
            by_user: Limiter::new(clock, rates.requests_per_user)?,
            operations: Limiter::new(clock, rates.operations_per_user)?,
            request_ids: RequestIds::new(&options.secret),
            senders: Mutex::default(),
            login_life: options.login_life,
            token_life: options.token_life,
            outage_grace: options.outage_grace,
            sign_up: options.sign_up,
            push: options.push,
            logins_per_account: options.logins_per_account,
            idle: options.idle,
            origins: options.origins,
            monitor: Store::new(&options.database).map(|store| Monitor::new(store, options.claim)),
            database: options.database,
            lack_logged: Mutex::default(),
        })
    }

    /// Returns the database. Waits a short time if it has not been opened yet.
    ///
    /// # Errors
    /// UNAVAILABLE if it is down, or if the configuration has no suitable database.
    pub(crate) async fn store(&self) -> Result<&Store, Problem> {
        match (&self.monitor, &self.database) {
            (Some(monitor), _) => monitor.store().await,
            (None, Database::None(reason)) => {
                let mut logged = self.lack_logged.lock().unwrap_or_else(PoisonError::into_inner);
                if logged.is_none_or(|at| at.elapsed() >= DATABASE_LOG_EVERY) {
                    *logged = Some(Instant::now());
                    tracing::error!(reason, "refused a request for accounts: this process has no database");
                }
                Err(Problem::new(Code::UNAVAILABLE, *reason))
            }
            (None, _) => unreachable!("every database has a monitor"),
        }
    }

    /// Whether this process has a database of accounts.
    pub(crate) fn has_database(&self) -> bool {
        !matches!(self.database, Database::None(_))
    }

    /// Returns the person who sends a request.
    ///
    /// # Errors
    /// TOKEN_INVALID if the login has ended, FORBIDDEN for a user without an account, and RATE_LIMITED.
    pub(crate) async fn person(&self, bearer: Bearer) -> Result<Person, Problem> {
        let person = self.owner(bearer).await?;
        self.by_user.take((bearer.tenant, bearer.user))?;
        Ok(person)
    }

    /// Charges a device at the client's site. A thief has the same device id as its owner, and must not use up the
    /// requests with which the owner ends the login.
    pub(crate) fn admit_device(&self, device: impl std::hash::Hash) -> Result<(), Problem> {
        self.by_user.take((device, current_client().map(site_of)))
    }

    /// Does the same as [`App::person`], but charges only the device. It is for the requests with which people take back their accounts:
    /// no other device, logged in or not, can use up the rate that they need.
    pub(crate) async fn owner(&self, bearer: Bearer) -> Result<Person, Problem> {
        self.admit_device((bearer.tenant, bearer.user, bearer.device))?;
        let person = self.store().await?.person_on(bearer.user, bearer.device).await?;
        if let Some(person) = person.filter(|_| bearer.tenant == ACCOUNTS_TENANT) {
            return Ok(person);
        }
        self.check_login(bearer).await?;
        Err(Problem::new(Code::FORBIDDEN, "This token is valid, but its user has no account on this server."))
    }

    /// Returns the database if a user of this tenant can have an account in it.
    ///
    /// # Errors
    /// UNAVAILABLE if it cannot be opened.
    pub(crate) async fn accounts_of(&self, tenant: Tenant) -> Result<Option<&Store>, Problem> {
        match tenant != ACCOUNTS_TENANT || !self.has_database() {
            true => Ok(None),
            false => self.store().await.map(Some),
        }
    }

    /// Returns whether the device of an account is logged in; `None` if this process knows no account of the user.
    pub(crate) async fn has_login(&self, bearer: Bearer) -> Result<Option<bool>, Problem> {
        match self.accounts_of(bearer.tenant).await? {
            Some(store) => Ok(store.has_login(bearer.user, bearer.device).await?),
            None => Ok(None),
        }
    }

    /// Checks that the login of a device has not ended. For other users, their shard knows which tokens were revoked.
    ///
    /// # Errors
    /// TOKEN_INVALID if it has ended, and UNAVAILABLE if that cannot be checked.
    pub(crate) async fn check_login(&self, bearer: Bearer) -> Result<(), Problem> {
        match self.has_login(bearer).await? {
            Some(true) => Ok(()),
            Some(false) => Err(login_ended()),
            None => self.ask(bearer, Op::CheckToken { issued_s: bearer.issued_s }).await.map(drop),
        }
    }

    pub(crate) async fn close(&self) {
        if let Some(monitor) = &self.monitor {
            monitor.close().await;
        }
    }
}

/// Runs a change to its end, even if the client disconnects. Otherwise, a login could end without its sessions.
pub(crate) async fn finish<T: Send + 'static>(
    change: impl Future<Output = Result<T, Problem>> + Send + 'static,
) -> Result<T, Problem> {
    tokio::spawn(for_client(current_client(), change))
        .await
        .unwrap_or_else(|error| Err(Problem::internal(&error)))
}

/// The answer to the tokens of a device that is logged out.
pub(crate) fn login_ended() -> Problem {
    Problem::new(Code::TOKEN_INVALID, "This login has ended. Log in again.")
}

/// Returns random bytes.
pub(crate) fn random<const N: usize>() -> io::Result<[u8; N]> {
    let mut bytes = [0; N];
    let filled = SystemRandom::new().fill(&mut bytes);
    filled.map_err(|_| io::Error::other("the system returned no random bytes"))?;
    Ok(bytes)
}

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Throng",
        description = "Accounts, channels and messages of a Throng server. New messages arrive over the WebSocket at \
                       /v1/ws, for which a client needs an access token from here.",
    ),
    modifiers(&AccessTokens)
)]
struct Document;

struct AccessTokens;

impl Modify for AccessTokens {
    fn modify(&self, document: &mut utoipa::openapi::OpenApi) {
        let scheme = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).bearer_format("JWT").build();
        let components = document.components.get_or_insert_default();
        components.add_security_scheme("access_token", SecurityScheme::Http(scheme));
    }
}

/// Returns all routes. The document that describes them is made from the same list.
pub(crate) fn router(app: &Arc<App>) -> Router {
    let (endpoints, document) = OpenApiRouter::with_openapi(Document::openapi())
        .routes(routes!(accounts::sign_up))
        .routes(routes!(accounts::log_in))
        .routes(routes!(accounts::refresh))
        .routes(routes!(accounts::log_out))
        .routes(routes!(people::me, people::change_me))
        .routes(routes!(accounts::change_password))
        .routes(routes!(preferences::get, preferences::change))
        .routes(routes!(devices::list))
        .routes(routes!(devices::log_out))
        .routes(routes!(contacts::list))
        .routes(routes!(contacts::add, contacts::remove))
        .routes(routes!(contacts::blocked))
        .routes(routes!(contacts::block, contacts::unblock))
        .routes(routes!(people::find))
        .routes(routes!(inbox::first_screen))
        .routes(routes!(channels::requests::list))
        .routes(routes!(channels::requests::accept, channels::requests::decline))
        .routes(routes!(list::channels, channels::open))
        .routes(routes!(settings::get, settings::change))
        .routes(routes!(members::list))
        .routes(routes!(members::join, members::leave, moderation::change))
        .routes(routes!(moderation::bans))
        .routes(routes!(moderation::ban, moderation::unban))
        .routes(routes!(sends::send).layer(DefaultBodyLimit::max(MESSAGE_BYTES_MAX)))
        .routes(routes!(sends::edit, sends::delete).layer(DefaultBodyLimit::max(MESSAGE_BYTES_MAX)))
        .routes(routes!(sends::react, sends::unreact))
        .routes(routes!(sends::pin, sends::unpin))
        .routes(routes!(lists::pins))
        .routes(routes!(lists::thread))
        .routes(routes!(lists::find))
        .routes(routes!(messages::read))
        .routes(routes!(messages::mark))
        .routes(routes!(push::key))
        .routes(routes!(push::subscribe, push::unsubscribe))
        .routes(routes!(keys::list))
        .routes(routes!(flags::change))
        .routes(routes!(mentions::list))
        .routes(routes!(presence::of_user))
        .routes(routes!(presence::of_members))
        .routes(routes!(readers::list))
        .routes(routes!(docs::document))
        .split_for_parts();
    let routes = endpoints
        .with_state(Arc::clone(app))
        .merge(docs::pages())
        .route("/v1/ws", any(upgrade_elsewhere))
        .fallback_service(files::serve.with_state(app.sign_up))
        .method_not_allowed_fallback(no_method)
        .layer(Extension(docs::Text::new(&document)))
        .layer(DefaultBodyLimit::max(BODY_BYTES_MAX))
        .layer(middleware::from_fn_with_state(Arc::clone(app), guard));
    cors::allow(app.origins.clone(), routes)
}

/// Limits the time of a request and the number of a client's requests, and adds the headers that every response has.
async fn guard(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Extension(peer): Extension<Arc<Peer>>,
    request: Request,
    next: Next,
) -> Response {
    let (method, uri) = (request.method().clone(), request.uri().clone());
    let needs_hsts = peer.has_tls && !is_for_localhost(&request);
    let mut response = match peer.slot.begin_request(client) {
        Some(_in_progress) => timeout(REQUEST_TIME_MAX, for_client(Some(client), run(&app, request, next)))
            .await
            .unwrap_or_else(|_| {
                Problem::new(Code::UNAVAILABLE, "The request took too long. Its outcome is open.")
                    .into_response()
            }),
        None => {
            let problem =
                Problem::new(Code::RATE_LIMITED, "Too many requests from this address at the same time.");
            problem.with_retry_after(Duration::from_secs(1)).into_response()
        }
    };
    for (name, value) in HEADERS {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    if needs_hsts {
        response.headers_mut().insert(header::STRICT_TRANSPORT_SECURITY, HSTS);
    }
    app.counters.count_response(client, &method, &uri, response.status());
    response
}

/// Runs the handler of a request. If it has a token, the whole body is read first: a handler checks the login before it
/// reads the body, so a thief could otherwise hold back a body until the login has ended.
async fn run(app: &Arc<App>, request: Request, next: Next) -> Response {
    let (mut parts, mut body) = request.into_parts();
    // Only users may make the service buffer a long body. The handler refuses the others without reading it.
    let is_short = body.size_hint().upper().is_some_and(|bytes| bytes <= BODY_BYTES_MAX as u64);
    if parts.headers.contains_key(header::AUTHORIZATION)
        && (is_short || Bearer::from_request_parts(&mut parts, app).await.is_ok())
    {
        body = match read_body(body).await {
            Ok(bytes) => bytes.into(),
            Err(problem) => return problem.into_response(),
        };
    }
    next.run(Request::from_parts(parts, body)).await
}

/// HSTS applies to all ports of a host, so for `localhost` it would break the other servers of a developer.
fn is_for_localhost(request: &Request) -> bool {
    let host = request.headers().get(header::HOST).and_then(|host| host.to_str().ok());
    host.is_some_and(|host| host.split(':').next() == Some("localhost"))
}

async fn no_method() -> Problem {
    let problem = Problem::new(Code::UNSUPPORTED, "This path does not support this method.");
    problem.with_status(StatusCode::METHOD_NOT_ALLOWED)
}

/// A gateway accepts a WebSocket only as the first request of a connection.
async fn upgrade_elsewhere() -> Response {
    let problem = Problem::new(Code::UNSUPPORTED, "Open a new connection for the WebSocket.");
    let headers = [(header::CONNECTION, "close"), (header::UPGRADE, "websocket")];
    (headers, problem.with_status(StatusCode::UPGRADE_REQUIRED)).into_response()
}
