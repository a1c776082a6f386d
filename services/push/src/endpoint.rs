//! POST requests to one URL that the operator has configured, such as a collector of traces. The URL may be `http:` and
//! may lead to a private address, so it must never come from a user.

use std::io;
use std::sync::Arc;
use std::time::Instant;

use bytes::Bytes;
use http_body_util::{BodyExt, Full, Limited};
use hyper::{HeaderMap, StatusCode};
use rustls::ClientConfig;

use crate::connection::{Idle, Target, Unreachable, connect, tls_config};
use crate::request::post;

/// Longest answer that is accepted, bytes.
const ANSWER_BYTES_MAX: usize = 64 * 1024;

/// Sends one request at a time, and keeps the connection between them.
#[derive(Debug)]
pub struct Endpoint {
    target: Target,
    headers: HeaderMap,
    tls: Arc<ClientConfig>,
    idle: Option<Idle>,
}

impl Endpoint {
    /// Checks a URL without connecting.
    ///
    /// # Errors
    /// The URL is neither `http:` nor `https:`, or contains a user name.
    pub fn check(url: &str) -> io::Result<()> {
        Target::new(url, true).map(drop).map_err(to_io)
    }

    /// Prepares requests with these headers. It reads the certificates that the system trusts.
    ///
    /// # Errors
    /// The same as for [`Self::check`].
    pub fn new(url: &str, headers: HeaderMap) -> io::Result<Self> {
        let target = Target::new(url, true).map_err(to_io)?;
        Ok(Self { target, headers, tls: tls_config()?, idle: None })
    }

    /// Sends a body and returns the answer. The caller sets the time limit: dropping the future closes the connection.
    ///
    /// # Errors
    /// The network or the host failed, or the answer is too long.
    pub async fn post(&mut self, body: Bytes) -> io::Result<(StatusCode, Bytes)> {
        let mut request = post(&self.target).body(Full::new(body)).map_err(io::Error::other)?;
        request.headers_mut().extend(self.headers.clone());
        let mut requests = match self.idle.take().filter(Idle::is_usable) {
            Some(idle) => idle.requests,
            None => connect(&self.target, &self.tls, true).await.map_err(to_io)?,
        };
        let (head, body) = requests.send_request(request).await.map_err(io::Error::other)?.into_parts();
        let body = Limited::new(body, ANSWER_BYTES_MAX).collect().await.map_err(io::Error::other)?;
        if requests.ready().await.is_ok() {
            self.idle = Some(Idle { requests, since: Instant::now() });
        }
        Ok((head.status, body.to_bytes()))
    }
}

fn to_io(reason: Unreachable) -> io::Error {
    match reason {
        Unreachable::Forbidden(reason) => io::Error::new(io::ErrorKind::InvalidInput, reason),
        Unreachable::Failed(error) => error,
    }
}
