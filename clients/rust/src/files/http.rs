//! HTTP/1.1 requests with streamed bodies, each on a separate connection. They follow no redirect.

use core::convert::Infallible;
use core::pin::Pin;
use core::task::{Context, Poll};
use std::time::Duration;

use bytes::Bytes;
use http_body_util::BodyExt;
use hyper::body::{Body, Frame, Incoming};
use hyper::client::conn::http1::handshake;
use hyper::header::{AUTHORIZATION, CONTENT_LENGTH, HOST};
use hyper::http::request::Builder;
use hyper::{HeaderMap, Method, Request, StatusCode};
use hyper_util::rt::TokioIo;
use serde_json::Value;
use throng_client_core::Endpoint;
use tokio::sync::mpsc;
use tokio::task::JoinSet;

use super::Files;
use super::error::FileError;
use super::limits::{ANSWER_BYTES_MAX, STALL_MAX};
use super::retries::Retries;

/// The body of a request, if it has one.
pub(super) struct Chunks(pub(super) Option<mpsc::Receiver<Bytes>>);

impl Body for Chunks {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Infallible>>> {
        let Some(chunks) = &mut self.get_mut().0 else { return Poll::Ready(None) };
        chunks.poll_recv(cx).map(|chunk| chunk.map(|chunk| Ok(Frame::data(chunk))))
    }

    fn is_end_stream(&self) -> bool {
        self.0.is_none()
    }
}

pub(super) struct Response {
    pub(super) status: StatusCode,
    headers: HeaderMap,
    body: Incoming,
    /// Dropping this closes the connection.
    _connection: JoinSet<hyper::Result<()>>,
}

impl Response {
    pub(super) fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    pub(super) fn number(&self, name: &str) -> Option<u64> {
        self.header(name)?.parse().ok()
    }

    /// Reads the body. The result is null if that is not JSON.
    pub(super) async fn json(&mut self) -> Result<Value, FileError> {
        let mut bytes = Vec::new();
        while let Some(chunk) = self.chunk().await? {
            if bytes.len() + chunk.len() > ANSWER_BYTES_MAX {
                return Err(FileError::Invalid("length of an answer"));
            }
            bytes.extend_from_slice(&chunk);
        }
        Ok(serde_json::from_slice(&bytes).unwrap_or_default())
    }

    /// Reads the next bytes of the body.
    pub(super) async fn chunk(&mut self) -> Result<Option<Bytes>, FileError> {
        let frame = within(STALL_MAX, self.body.frame()).await?.transpose().map_err(FileError::network)?;
        Ok(frame.and_then(|frame| frame.into_data().ok()))
    }

    async fn refusal(mut self) -> FileError {
        let problem = self.json().await.unwrap_or_default();
        let detail = problem["detail"].as_str().or(self.status.canonical_reason());
        FileError::Refused {
            status: self.status.as_u16(),
            code: crate::api::code_of(&problem),
            detail: detail.unwrap_or_default().to_owned(),
            retry_after: self.number("retry-after").map(Duration::from_secs),
        }
    }
}

impl Files {
    /// Begins a request to the HTTP service, with the token.
    pub(super) fn request(&self, method: Method, path: &str) -> Builder {
        let mut request = Request::builder().uri(format!("{}{path}", self.base.path));
        if method == Method::POST {
            request = request.header(CONTENT_LENGTH, "0"); // some proxies require it
        }
        let bearer = format!("Bearer {}", self.token.borrow().as_str());
        request.method(method).header(HOST, self.base.authority()).header(AUTHORIZATION, bearer)
    }

    /// Sends a request without a body to the HTTP service.
    pub(super) async fn ask(&self, request: Builder, patience: Duration) -> Result<Response, FileError> {
        within(patience, self.send(&self.base, request, Chunks(None))).await?
    }

    /// Repeats such a request after temporary failures.
    pub(super) async fn insist(&self, request: impl Fn() -> Builder) -> Result<Response, FileError> {
        let mut retries = Retries::default();
        loop {
            match self.ask(request(), STALL_MAX).await {
                Ok(response) => return Ok(response),
                Err(error) => retries.pause(error).await?,
            }
        }
    }

    /// Returns a response whose status is 2xx. The caller must set a time limit.
    pub(super) async fn send(
        &self,
        to: &Endpoint,
        request: Builder,
        body: Chunks,
    ) -> Result<Response, FileError> {
        let request = request.body(body).map_err(|_| FileError::Invalid("URL or token"))?;
        let transport = self.dialer.dial(to).await.map_err(FileError::Network)?;
        let (mut sender, connection) =
            handshake(TokioIo::new(transport.stream)).await.map_err(FileError::network)?;
        let mut task = JoinSet::new();
        task.spawn(connection);
        let (head, body) = sender.send_request(request).await.map_err(FileError::network)?.into_parts();
        let response = Response { status: head.status, headers: head.headers, body, _connection: task };
        if response.status.is_success() { Ok(response) } else { Err(response.refusal().await) }
    }
}

pub(super) async fn within<T>(patience: Duration, step: impl Future<Output = T>) -> Result<T, FileError> {
    tokio::time::timeout(patience, step).await.map_err(|_| FileError::stalled())
}
