//! A local push service. It speaks the protocol of the push services of browsers (RFC 8030), checks the token of the
//! server (RFC 8292) and decrypts the payload (RFC 8291) with an implementation that shares no code with Throng's. It
//! can fail a part of the requests.
//!
//! Tests start it with [`PushService::start`]. The program of the same name runs it in the foreground.

mod check;
mod failures;

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::Router;
use axum::body::Bytes;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::rand::{SecureRandom, SystemRandom};
use web_push_native::Auth;
use web_push_native::p256::SecretKey;
use web_push_native::p256::elliptic_curve::sec1::ToSec1Point;

pub use failures::Failure;

/// A message that the service has accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// Number of the subscription.
    pub subscription: u64,
    /// The decrypted payload.
    pub payload: String,
    /// The topic: messages with the same one replace each other.
    pub topic: Option<String>,
    /// Whether a sleeping phone gets it at once.
    pub is_urgent: bool,
    /// The field `Authorization`, with the token of the server.
    pub authorization: String,
    /// The subject of that token.
    pub subject: String,
}

/// A subscription as the `toJSON` of a browser's `PushSubscription` returns it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subscription {
    /// Its number.
    pub number: u64,
    /// URL for messages.
    pub endpoint: String,
    /// Public key, base64url.
    pub p256dh: String,
    /// Authentication secret, base64url.
    pub auth: String,
}

impl Subscription {
    /// Returns the JSON text.
    pub fn to_json(&self) -> String {
        let keys = serde_json::json!({"p256dh": self.p256dh, "auth": self.auth});
        serde_json::json!({"endpoint": self.endpoint, "keys": keys}).to_string()
    }
}

/// The browser's side of a subscription.
struct Browser {
    key: SecretKey,
    auth: Auth,
    /// The answer to every request for it.
    refusal: Option<Response<String>>,
}

#[derive(Default)]
struct Shared {
    browsers: BTreeMap<u64, Browser>,
    messages: Vec<Message>,
    requests: u64,
    failures: u64,
    /// One of so many requests fails; 0 for none.
    fail_every: u64,
    /// Whether all requests fail, without an effect.
    is_down: bool,
    /// Requests with a mistake: the sentences that their answers had.
    faults: Vec<String>,
}

/// Numbers since the start of the service.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Figures {
    /// All requests.
    pub requests: u64,
    /// Requests that failed on purpose.
    pub failures: u64,
    /// Requests that were refused because of a mistake in them.
    pub faults: usize,
}

/// The running service. Cheap to clone; it runs until the process ends.
#[derive(Clone)]
pub struct PushService {
    address: SocketAddr,
    shared: Arc<Mutex<Shared>>,
}

impl PushService {
    /// Starts the service on its own thread. One in `fail_every` requests fails; 0 for none.
    ///
    /// # Errors
    /// The address is in use, or the system cannot provide a thread.
    pub fn start(address: SocketAddr, fail_every: u64) -> io::Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let listener = runtime.block_on(tokio::net::TcpListener::bind(address))?;
        let address = listener.local_addr()?;
        let shared = Shared { fail_every, ..Shared::default() };
        let service = Self { address, shared: Arc::new(Mutex::new(shared)) };
        let routes = Router::new().route("/push/{subscription}", post(receive)).with_state(service.clone());
        std::thread::Builder::new()
            .name("push-service".into())
            .spawn(move || runtime.block_on(async move { axum::serve(listener, routes).await }))?;
        Ok(service)
    }

    /// Creates a subscription, as a browser does.
    ///
    /// # Errors
    /// The system returns no random bytes.
    pub fn subscribe(&self) -> io::Result<Subscription> {
        let key = draw_key()?;
        let auth = random::<16>()?;
        let public = URL_SAFE_NO_PAD.encode(key.public_key().to_sec1_point(false).as_bytes());
        let mut shared = self.lock();
        let number = shared.browsers.len() as u64 + 1;
        shared.browsers.insert(number, Browser { key, auth: Auth::from(auth), refusal: None });
        let endpoint = format!("{}/push/{number}", self.origin());
        Ok(Subscription { number, endpoint, p256dh: public, auth: URL_SAFE_NO_PAD.encode(auth) })
    }

    /// Ends a subscription: the service answers 410 from now on.
    pub fn end(&self, subscription: u64) {
        self.refuse(subscription, 410, &[], "");
    }

    /// Gives this answer to all further requests for a subscription.
    ///
    /// # Panics
    /// If the status or a header field is malformed.
    pub fn refuse(&self, subscription: u64, status: u16, fields: &[(&str, &str)], body: &str) {
        let head = Response::builder().status(status);
        let head = fields.iter().fold(head, |head, &(name, value)| head.header(name, value));
        if let Some(browser) = self.lock().browsers.get_mut(&subscription) {
            browser.refusal = Some(head.body(body.to_owned()).expect("a well-formed answer"));
        }
    }

    /// Ends the refusals for a subscription.
    pub fn accept(&self, subscription: u64) {
        if let Some(browser) = self.lock().browsers.get_mut(&subscription) {
            browser.refusal = None;
        }
    }

    /// While the service is down, it answers all requests with 503.
    pub fn set_down(&self, is_down: bool) {
        self.lock().is_down = is_down;
    }

    /// Returns the accepted messages, in order.
    pub fn messages(&self) -> Vec<Message> {
        self.lock().messages.clone()
    }

    /// Returns what the service has counted.
    pub fn figures(&self) -> Figures {
        let shared = self.lock();
        Figures { requests: shared.requests, failures: shared.failures, faults: shared.faults.len() }
    }

    /// Returns the mistakes that the service has found in requests.
    pub fn faults(&self) -> Vec<String> {
        self.lock().faults.clone()
    }

    /// Returns the scheme and the address.
    pub fn origin(&self) -> String {
        format!("http://{}", self.address)
    }

    fn lock(&self) -> MutexGuard<'_, Shared> {
        self.shared.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Draws a private key. Almost every number is one.
fn draw_key() -> io::Result<SecretKey> {
    loop {
        if let Ok(key) = SecretKey::from_slice(&random::<32>()?) {
            return Ok(key);
        }
    }
}

fn random<const N: usize>() -> io::Result<[u8; N]> {
    let mut bytes = [0; N];
    let filled = SystemRandom::new().fill(&mut bytes);
    filled.map_err(|_| io::Error::other("the system returned no random bytes"))?;
    Ok(bytes)
}

/// Handles a request of an application server (RFC 8030 §5).
async fn receive(
    State(service): State<PushService>,
    Path(number): Path<u64>,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    let origin = service.origin();
    let mut shared = service.lock();
    if shared.is_down {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    }
    shared.requests += 1;
    let failure = Failure::of(shared.requests, shared.fail_every);
    shared.failures += u64::from(failure.is_some());
    if let Some(answer) = failure.and_then(Failure::before) {
        return answer;
    }
    let Some(browser) = shared.browsers.get(&number) else {
        return StatusCode::GONE.into_response();
    };
    if let Some(refusal) = &browser.refusal {
        return refusal.clone().into_response();
    }
    let field = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).map(str::to_owned);
    let checked = check::headers(&headers, &origin).and_then(|subject| {
        let payload = web_push_native::decrypt(body.to_vec(), &browser.key, &browser.auth);
        let payload = payload.map_err(|error| (StatusCode::BAD_REQUEST, format!("decryption: {error}")))?;
        let payload = String::from_utf8(payload);
        Ok(Message {
            subscription: number,
            payload: payload.map_err(|_| (StatusCode::BAD_REQUEST, "the payload is no text".to_owned()))?,
            topic: field("topic"),
            is_urgent: field("urgency").as_deref() == Some("high"),
            authorization: field("authorization").unwrap_or_default(),
            subject,
        })
    });
    match checked {
        Ok(message) => {
            shared.messages.push(message);
            let created = (StatusCode::CREATED, [(header::LOCATION, format!("{origin}/message"))]);
            failure.and_then(Failure::after).unwrap_or_else(|| created.into_response())
        }
        Err((status, fault)) => {
            shared.faults.push(fault.clone());
            (status, fault).into_response()
        }
    }
}
