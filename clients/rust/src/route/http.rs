//! HTTP/1.1 requests to one base URL, over a connection that is kept between them.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use http_body_util::{BodyExt, Full, Limited};
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper::header::{AUTHORIZATION, CONTENT_TYPE, HOST, HeaderValue, RETRY_AFTER};
use hyper::{Method, Request};
use hyper_util::rt::TokioIo;
use throng_client_core::Endpoint;

use crate::transport::Dialer;

/// The media type of a body of frames.
pub(super) const FRAMES: &str = "application/octet-stream";

/// Why an attempt or a request for the list of gateways has failed.
#[derive(Debug, thiserror::Error)]
#[error("{text}")]
pub struct Refusal {
    text: String,
    /// The server's `Retry-After`.
    pub retry_after: Option<Duration>,
    /// The other gateway that a full or draining one names in `Location`.
    pub(super) elsewhere: Option<Arc<Endpoint>>,
}

impl Refusal {
    pub(super) fn new(text: impl ToString, retry_after: Option<Duration>) -> Self {
        Self { text: text.to_string(), retry_after, elsewhere: None }
    }
}

impl From<io::Error> for Refusal {
    fn from(error: io::Error) -> Self {
        Self::new(error, None)
    }
}

pub(crate) struct Response {
    pub(crate) status: u16,
    pub(crate) retry_after: Option<Duration>,
    pub(crate) body: Bytes,
}

/// A client for one request at a time. Dropping a request closes its connection.
#[derive(Debug)]
pub(crate) struct Http {
    dialer: Dialer,
    base: Arc<Endpoint>,
    idle: Option<SendRequest<Full<Bytes>>>,
}

impl Http {
    pub(crate) fn new(dialer: Dialer, base: Arc<Endpoint>) -> Self {
        Self { dialer, base, idle: None }
    }

    /// Another client for the same server.
    pub(super) fn sibling(&self) -> Self {
        Self::new(self.dialer.clone(), Arc::clone(&self.base))
    }

    /// Sends a POST with a body and its media type, or a GET without one, and reads up to `max` bytes. The request must be safe to repeat,
    /// because the server may close an idle connection at the same moment.
    pub(crate) async fn ask(
        &mut self,
        path: &str,
        token: &[u8],
        body: Option<(&'static str, Bytes)>,
        max: usize,
    ) -> io::Result<Response> {
        let method = if body.is_some() { Method::POST } else { Method::GET };
        self.send(self.request(method, path, token, body)?, true, max).await
    }

    /// Like [`Http::ask`], with any method. It repeats a request only if the method is idempotent (RFC 9110 §9.2.2).
    pub(crate) async fn ask_with(
        &mut self,
        method: Method,
        path: &str,
        token: &[u8],
        body: Option<(&'static str, Bytes)>,
        max: usize,
    ) -> io::Result<Response> {
        let may_repeat = method.is_idempotent();
        self.send(self.request(method, path, token, body)?, may_repeat, max).await
    }

    async fn send(
        &mut self,
        request: Request<Full<Bytes>>,
        may_repeat: bool,
        max: usize,
    ) -> io::Result<Response> {
        if let Some(mut sender) = self.idle.take()
            && sender.ready().await.is_ok()
        {
            let response = self.exchange(sender, request.clone(), max).await;
            if response.is_ok() || !may_repeat {
                return response;
            }
        }
        let transport = self.dialer.dial(&self.base).await?;
        let (sender, connection) =
            handshake(TokioIo::new(transport.stream)).await.map_err(io::Error::other)?;
        tokio::spawn(connection);
        self.exchange(sender, request, max).await
    }

    fn request(
        &self,
        method: Method,
        path: &str,
        token: &[u8],
        body: Option<(&str, Bytes)>,
    ) -> io::Result<Request<Full<Bytes>>> {
        let mut bearer = HeaderValue::from_bytes(&[b"Bearer ", token].concat()).map_err(io::Error::other)?;
        bearer.set_sensitive(true);
        let request = Request::builder().method(method).uri(format!("{}{path}", self.base.path));
        let mut request = request.header(HOST, self.base.authority()).header(AUTHORIZATION, bearer);
        if let Some((media_type, _)) = body {
            request = request.header(CONTENT_TYPE, media_type);
        }
        request.body(Full::new(body.unwrap_or_default().1)).map_err(io::Error::other)
    }

    async fn exchange(
        &mut self,
        mut sender: SendRequest<Full<Bytes>>,
        request: Request<Full<Bytes>>,
        max: usize,
    ) -> io::Result<Response> {
        sender.ready().await.map_err(io::Error::other)?;
        let (head, body) = sender.send_request(request).await.map_err(io::Error::other)?.into_parts();
        let body = Limited::new(body, max).collect().await.map_err(io::Error::other)?.to_bytes();
        self.idle = Some(sender);
        let retry_after = head.headers.get(RETRY_AFTER).and_then(|value| seconds(value.to_str().ok()?));
        Ok(Response { status: head.status.as_u16(), retry_after, body })
    }
}

/// Reads a `Retry-After` in seconds, which is the form that gateways send.
pub(super) fn seconds(value: &str) -> Option<Duration> {
    value.trim().parse().ok().map(Duration::from_secs)
}
