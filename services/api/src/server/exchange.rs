//! The requests and responses of one connection.
//!
//! hyper reads and writes them, but the handlers run outside it, so that it can be dropped in the middle of a request
//! ([decision 0086](../../../../docs/decisions/0086-waiting-connections-have-no-buffers.md)):
//!
//! ```text
//!   hyper ─ request ─┬─ the answer is ready soon ─► the same hyper writes it
//!                    ├─ it is not ─► only the socket and the handler wait ─► a new hyper reads a short head, and writes it
//!                    └─ it is for the WebSocket, or a health check ─► the socket and the head return to a gateway loop
//! ```

use std::convert::Infallible;
use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::task::{Context, Poll, ready};
use std::time::{Duration, Instant};

use axum::Router;
use axum::http::{HeaderName, HeaderValue, Request, header};
use axum::response::Response;
use bytes::Bytes;
use futures_util::StreamExt;
use hyper::body::{Body, Frame, Incoming, SizeHint};
use hyper::server::conn::http1;
use hyper::service::Service;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use tokio::runtime::Handle;
use tokio::sync::{oneshot, watch};
use tokio::time::{sleep, timeout};

use crate::app::App;
use crate::app::extract::Peer;
use crate::connection::{Connection, Wire};
use crate::limits::{
    DISCARD_PAUSE, DISCARD_SILENCE_MAX, DISCARD_TIME_MAX, MESSAGE_BYTES_MAX, PARK_AFTER, READ_BUFFER_BYTES,
};
use crate::media::tus;
use crate::server::threads::Threads;

/// What all connections share.
pub(crate) struct Server {
    pub(crate) app: Arc<App>,
    pub(crate) router: TowerToHyperService<Router>,
    pub(crate) connection_time_max: Duration,
    pub(crate) stopped: watch::Receiver<bool>,
}

/// A handler that is running.
type Handling = Pin<Box<dyn Future<Output = Result<Response, Infallible>> + Send>>;

/// Why hyper was dropped, with the head that stands for the request from then on.
enum Pause {
    Waiting(Vec<u8>, Handling),
    Upgrade(Vec<u8>),
}

impl Server {
    /// Serves the requests of a connection until the client closes it or is idle for too long, or until the first response
    /// after its maximum age.
    pub(super) async fn serve(
        &self,
        connection: Connection,
        peer: Arc<Peer>,
        threads: &Threads,
    ) -> Option<()> {
        let mut wire = connection.open().ok()?;
        let mut answer = None;
        let last_from = Instant::now() + self.connection_time_max;
        loop {
            let pause;
            // In a box, so that the task does not keep its size.
            (wire, pause) = Box::pin(self.talk(wire, answer.take(), &peer, threads, last_from)).await?;
            match pause {
                Pause::Waiting(head, handling) => {
                    tokio::select! {
                        Ok(response) = handling => answer = Some(response),
                        () = wire.end() => return None,
                    }
                    wire.unread(&head);
                }
                Pause::Upgrade(head) => {
                    wire.unread(&head);
                    self.app.host.upgrade(wire.into_connection(peer.address).ok()?);
                    return None;
                }
            }
        }
    }

    /// Runs hyper until a pause; `None` at the end of the connection. `answer` is the response to the first request.
    async fn talk(
        &self,
        wire: Wire,
        mut answer: Option<Response>,
        peer: &Arc<Peer>,
        threads: &Threads,
        last_from: Instant,
    ) -> Option<(Wire, Pause)> {
        let mut http = Http::new(wire, self.app.idle, Arc::clone(peer));
        loop {
            let (request, reply) = http.next_request(self.stopped.clone()).await?;
            let mut response = match answer.take() {
                Some(response) => response,
                None if self.is_for_gateway(&request) => {
                    let target = request.uri().path_and_query().map_or("", |target| target.as_str());
                    let head = head_of(&request, target, |_| true);
                    http.run_until(|http, _| http.is_flushed().then_some(())).await?;
                    return Some((http.into_wire(), Pause::Upgrade(head)));
                }
                None => {
                    threads.choose(is_transfer(&request)).await;
                    // What hyper needs to know for the response.
                    let head = head_of(&request, "/", |name| name == header::CONNECTION);
                    let (mut request, is_read) = detach(request);
                    tus::override_method(&mut request);
                    request.extensions_mut().insert(Arc::clone(peer));
                    let mut handling: Handling = Box::pin(self.router.call(request));
                    match http.await_briefly(&mut handling, &is_read).await? {
                        Some(response) => response,
                        None => return Some((http.into_wire(), Pause::Waiting(head, handling))),
                    }
                }
            };
            if Instant::now() >= last_from || *self.stopped.borrow() {
                response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
            }
            http.expect(&response);
            reply.send(response).ok()?;
        }
    }

    fn is_for_gateway(&self, request: &Request<Incoming>) -> bool {
        request.body().is_end_stream() && self.app.host.is_gateway_path(request.uri().path())
    }
}

/// Whether a request may move more bytes than a message has. The last step of a resumable upload copies the whole file.
fn is_transfer(request: &Request<Incoming>) -> bool {
    const LARGE: [&str; 4] = ["/v1/blobs/", "/v1/exports/", "/v1/uploads/", "/v1/admin/reports"];
    request.body().size_hint().upper().is_none_or(|bytes| bytes > MESSAGE_BYTES_MAX as u64)
        || LARGE.iter().any(|it| request.uri().path().starts_with(it))
}

/// A request that hyper has read, and the way to its response.
type Asked = (Request<Incoming>, oneshot::Sender<Response>);

/// Passes requests out of hyper, which reads the next one only after the response.
#[derive(Clone, Default)]
struct Outlet(Arc<Mutex<Option<Asked>>>);

impl Service<Request<Incoming>> for Outlet {
    type Response = Response;
    type Error = oneshot::error::RecvError;
    type Future = oneshot::Receiver<Response>;

    fn call(&self, request: Request<Incoming>) -> Self::Future {
        let (reply, response) = oneshot::channel();
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some((request, reply));
        response
    }
}

/// hyper on a wire.
struct Http {
    connection: http1::Connection<TokioIo<Wire>, Outlet>,
    outlet: Outlet,
    is_flushed: Arc<AtomicBool>,
    peer: Arc<Peer>,
    /// The sizes of the last two responses. hyper writes one, and may hold the next for a client that pipelines.
    sizes: [usize; 2],
    /// The bytes that were last reported to the pool.
    unread: usize,
}

impl Http {
    fn new(wire: Wire, idle: Duration, peer: Arc<Peer>) -> Self {
        let outlet = Outlet::default();
        let is_flushed = Arc::clone(&wire.is_flushed);
        let mut builder = http1::Builder::new();
        builder.timer(TokioTimer::new()).header_read_timeout(idle).max_buf_size(READ_BUFFER_BYTES);
        let connection = builder.serve_connection(TokioIo::new(wire), outlet.clone());
        Self { connection, outlet, is_flushed, peer, sizes: [0; 2], unread: 0 }
    }

    /// Notes the size of the next response. A stream holds as much as hyper buffers.
    fn expect(&mut self, response: &Response) {
        let size = response.body().size_hint().upper().map_or(READ_BUFFER_BYTES, |bytes| bytes as usize);
        self.sizes = [if self.is_flushed() { 0 } else { self.sizes[1] }, size];
    }

    /// Reports to the pool when the socket becomes full, and when the client has caught up.
    fn report_unread(&mut self) {
        let unread = if self.is_flushed() { 0 } else { self.sizes.iter().sum() };
        if std::mem::replace(&mut self.unread, unread) != unread {
            self.peer.slot.set_unread(unread);
        }
    }

    /// Reads and writes until `find` returns a value; `None` if the connection ends first.
    async fn run_until<T>(
        &mut self,
        mut find: impl FnMut(&Self, &mut Context<'_>) -> Option<T>,
    ) -> Option<T> {
        poll_fn(|cx| match Pin::new(&mut self.connection).poll(cx) {
            Poll::Ready(_) => Poll::Ready(None), // an error only means that the connection has failed
            Poll::Pending => {
                self.report_unread();
                find(self, cx).map_or(Poll::Pending, |found| Poll::Ready(Some(found)))
            }
        })
        .await
    }

    /// Writes the rest of a response and waits for the next request. Returns `None` once the service has stopped.
    async fn next_request(&mut self, mut stopped: watch::Receiver<bool>) -> Option<Asked> {
        let take = |http: &Self, _: &mut Context<'_>| {
            http.outlet.0.lock().unwrap_or_else(PoisonError::into_inner).take()
        };
        tokio::select! {
            biased; // a request that has arrived gets its response
            asked = self.run_until(take) => return asked,
            () = end_of(&mut stopped) => {}
        }
        Pin::new(&mut self.connection).graceful_shutdown();
        self.run_until(take).await
    }

    /// Waits for a response. The inner value is `None` if that takes long and hyper is not needed in the meantime.
    async fn await_briefly(
        &mut self,
        handling: &mut Handling,
        is_read: &AtomicBool,
    ) -> Option<Option<Response>> {
        let mut timer = pin!(sleep(PARK_AFTER));
        self.run_until(|http, cx| match handling.as_mut().poll(cx) {
            Poll::Ready(Ok(response)) => Some(Some(response)),
            Poll::Pending => {
                let is_late = timer.as_mut().poll(cx).is_ready();
                (is_late && is_read.load(Ordering::Relaxed) && http.is_flushed()).then_some(None)
            }
        })
        .await
    }

    /// Whether hyper has nothing left to write. It tries to write and to flush whenever it runs.
    fn is_flushed(&self) -> bool {
        self.is_flushed.load(Ordering::Relaxed)
    }

    /// Drops hyper. The wire continues with what followed the current request.
    fn into_wire(self) -> Wire {
        let parts = self.connection.into_parts();
        let mut wire = parts.io.into_inner();
        wire.unread(&parts.read_buf);
        wire
    }
}

/// Waits until the service is stopped.
pub(crate) async fn end_of(stopped: &mut watch::Receiver<bool>) {
    let _ = stopped.wait_for(|is_stopped| *is_stopped).await; // an error means that the handle was dropped
}

/// Writes the head of a request again, with this target and some of its fields.
fn head_of(request: &Request<Incoming>, target: &str, keeps: fn(&HeaderName) -> bool) -> Vec<u8> {
    let mut head = format!("{} {target} {:?}\r\n", request.method(), request.version()).into_bytes();
    for (name, value) in request.headers().iter().filter(|(name, _)| keeps(name)) {
        head.extend([name.as_str().as_bytes(), b": ", value.as_bytes(), b"\r\n"].into_iter().flatten());
    }
    head.extend(b"\r\n");
    head
}

/// Copies what a request shares with hyper's buffer, which it would keep alive. The flag is set once the body has been read.
fn detach(request: Request<Incoming>) -> (Request<Copied>, Arc<AtomicBool>) {
    let is_read = Arc::new(AtomicBool::new(request.body().is_end_stream()));
    let arrival = Arrival::default();
    if request.body().is_end_stream() {
        arrival.0.get_or_init(Instant::now);
    }
    let is_coming = !request.headers().contains_key(header::EXPECT);
    let mut request = request.map(|body| Copied {
        body: axum::body::Body::new(body),
        is_coming,
        is_read: Arc::clone(&is_read),
        arrival: arrival.clone(),
    });
    request.extensions_mut().insert(arrival);
    if let Ok(copy) = request.uri().to_string().parse() {
        *request.uri_mut() = copy;
    }
    for value in request.headers_mut().values_mut() {
        if let Ok(copy) = HeaderValue::from_bytes(value.as_bytes()) {
            *value = copy;
        }
    }
    (request, is_read)
}

/// When the last byte of a request was read. The time until then depends on the client.
#[derive(Clone, Default)]
pub(super) struct Arrival(pub(super) Arc<OnceLock<Instant>>);

/// The body of a request.
struct Copied {
    arrival: Arrival,
    body: axum::body::Body,
    /// False while the client waits for 100 Continue.
    is_coming: bool,
    /// Without hyper, the rest of a body would pass for the next request.
    is_read: Arc<AtomicBool>,
}

impl Body for Copied {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        self.is_coming = true;
        let frame = ready!(Pin::new(&mut self.body).poll_frame(cx));
        // This is never true for a body in chunks, whose connection therefore keeps its buffers.
        self.is_read.store(self.body.is_end_stream(), Ordering::Relaxed);
        if frame.is_none() || self.body.is_end_stream() {
            self.arrival.0.get_or_init(Instant::now);
        }
        Poll::Ready(frame.map(|frame| Ok(frame?.map_data(|data| Bytes::copy_from_slice(&data)))))
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

/// Discards the rest of a body. A socket that is closed with unread bytes resets its connection, and the client would never
/// see why its request was refused (RFC 9112 §9.6).
impl Drop for Copied {
    fn drop(&mut self) {
        if self.is_coming
            && self.arrival.0.get().is_none()
            && let Ok(runtime) = Handle::try_current()
        {
            let mut rest = std::mem::take(&mut self.body).into_data_stream();
            runtime.spawn(async move {
                let end = Instant::now() + DISCARD_TIME_MAX;
                while Instant::now() < end
                    && matches!(timeout(DISCARD_SILENCE_MAX, rest.next()).await, Ok(Some(Ok(_))))
                {
                    sleep(DISCARD_PAUSE).await;
                }
            });
        }
    }
}
