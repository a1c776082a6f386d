//! Plain HTTP to nodes and other local servers. Every status is an answer, not an error.

use std::fmt::Display;
use std::io::Read;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde::de::DeserializeOwned;
use serde_json::Value;
use throng_ops::status::Status;
use ureq::Agent;
use ureq::http::{HeaderMap, Request};

use crate::wait::PATIENCE;

/// Time limit for a server that may be stopped or cut off.
const POLL_MAX: Duration = Duration::from_secs(2);

/// A connection that was idle for this long is not used again, because the server may close it at any moment.
const IDLE_MAX: Duration = Duration::from_secs(5);

/// Size of each buffer of a connection. Tests open thousands, and the quick build clears the buffers byte by byte.
const BUFFER_BYTES: usize = 20 << 10;

/// A complete answer.
#[derive(Debug)]
pub struct Response {
    /// The status code.
    pub status: u16,
    /// The header fields.
    pub headers: HeaderMap,
    /// The body. Bytes that are not UTF-8 are replaced.
    pub body: String,
}

impl Response {
    /// Parses the body.
    pub fn json<T: DeserializeOwned>(&self) -> Result<T> {
        serde_json::from_str(&self.body).with_context(|| format!("status {}, {}", self.status, self.body))
    }
}

/// A client of one server. It keeps its connection.
pub struct Client {
    agent: Agent,
    address: String,
    /// Whether the server has refused the last request. If it did so before the body arrived, it closes the connection.
    was_refused: bool,
}

impl Client {
    /// Creates a client, which connects at its first request.
    pub fn new(address: impl Display) -> Self {
        Self::with_timeout(address, PATIENCE)
    }

    /// Like [`Client::new`], with another time limit.
    pub fn with_timeout(address: impl Display, max: Duration) -> Self {
        let config = throng_ops::client::config().timeout_connect(Some(max)).timeout_per_read(Some(max));
        let config = config.input_buffer_size(BUFFER_BYTES).output_buffer_size(BUFFER_BYTES);
        let agent = config.max_idle_age(IDLE_MAX).build().new_agent();
        Self { agent, address: address.to_string(), was_refused: false }
    }

    /// Sends a request with a token, unless that is empty, and with JSON.
    pub fn ask(&mut self, method: &str, path: &str, token: &str, body: Option<&Value>) -> Result<Response> {
        self.ask_with(method, path, token, &[], body)
    }

    /// Like [`Client::ask`], with additional header fields.
    pub fn ask_with(
        &mut self,
        method: &str,
        path: &str,
        token: &str,
        headers: &[(&str, &str)],
        body: Option<&Value>,
    ) -> Result<Response> {
        let headers = [headers, &[("Content-Type", "application/json")]].concat();
        self.send(method, path, token, &headers, &body.map(Value::to_string).unwrap_or_default())
    }

    /// Sends a request with a token, unless that is empty, and with any body.
    pub fn send(
        &mut self,
        method: &str,
        path: &str,
        token: &str,
        headers: &[(&str, &str)],
        body: &str,
    ) -> Result<Response> {
        let url = format!("http://{}{path}", self.address);
        let attempt = || -> Result<Response> {
            let mut request = Request::builder().method(method).uri(&url);
            if !token.is_empty() {
                request = request.header("Authorization", format!("Bearer {token}"));
            }
            let request =
                headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));
            let (head, body) = self.agent.run(request.body(body)?)?.into_parts();
            let mut bytes = Vec::new();
            body.into_reader().read_to_end(&mut bytes)?;
            let body = String::from_utf8_lossy(&bytes).into_owned();
            Ok(Response { status: head.status.as_u16(), headers: head.headers, body })
        };
        let response = attempt().or_else(|error| if self.was_refused { attempt() } else { Err(error) });
        self.was_refused = !body.is_empty() && response.as_ref().is_ok_and(|response| response.status >= 400);
        response.with_context(|| format!("{method} {url}"))
    }
}

/// Sends a GET request on a new connection.
pub fn get(address: impl Display, path: &str) -> Result<Response> {
    Client::new(address).send("GET", path, "", &[], "")
}

/// The JSON at a path, or `None` if the server does not respond within two seconds.
pub fn poll<T: DeserializeOwned>(address: impl Display, path: &str) -> Option<T> {
    Client::with_timeout(address, POLL_MAX).send("GET", path, "", &[], "").ok()?.json().ok()
}

/// Polls the status of a node.
pub fn status(ops: impl Display) -> Option<Status> {
    poll(ops, "/status")
}

/// Waits until the cluster of a node has settled (docs/operate/operations.md). The error says what is still pending.
pub fn settle(ops: SocketAddr) -> Result<()> {
    let begin = Instant::now();
    loop {
        let answer = throng_ops::client::settled(ops, PATIENCE.saturating_sub(begin.elapsed()))?;
        if answer.is_settled {
            return Ok(());
        }
        ensure!(begin.elapsed() < PATIENCE, "not settled within {PATIENCE:?}: {}", answer.pending.join("; "));
    }
}
