//! Requests to the operations port of a node. Each has its own connection, unless it uses a [`Connection`].

use std::io::{self, Read};
use std::net::SocketAddr;
use std::time::Duration;

use serde::de::DeserializeOwned;
use ureq::config::ConfigBuilder;
use ureq::http::{Response, StatusCode};
use ureq::typestate::{AgentScope, WithBody};
use ureq::{Agent, Body, RequestBuilder, SendBody};

use crate::Error;
use crate::members::ClusterView;
use crate::settled::{NodeSettled, Settled, WAIT_MAX};
use crate::status::Status;
use crate::tls::{self, Credentials};

/// Time limit for a node to apply a command.
pub const OPERATE_TIMEOUT: Duration = Duration::from_secs(10);

/// Time limit for a connection, and for the next bytes of an answer to GET.
const TIMEOUT: Duration = Duration::from_secs(5);

/// Maximum size of an answer, enough for 65,536 shards at 64 bytes each.
const ANSWER_MAX: u64 = 8 << 20;

/// Maximum size of the head of an answer.
const HEAD_MAX: usize = 16 << 10;

/// Returns the settings for all requests. They ignore proxies in the environment and follow no redirects, so that an
/// operator token reaches only the given address.
pub fn config() -> ConfigBuilder<AgentScope> {
    Agent::config_builder()
        .proxy(None)
        .max_redirects(0)
        .http_status_as_error(false)
        .max_response_header_size(HEAD_MAX)
        .timeout_connect(Some(TIMEOUT))
}

/// Fetches `/status`.
pub fn status(ops: SocketAddr) -> Result<Status, Error> {
    parse(ops, &get(ops, "/status")?, "a valid status")
}

/// Fetches `/cluster`.
pub fn cluster(ops: SocketAddr) -> Result<ClusterView, Error> {
    parse(ops, &get(ops, "/cluster")?, "valid cluster metadata")
}

/// Asks whether the cluster has settled. The node waits for that for up to `wait`, and at most for [`WAIT_MAX`].
pub fn settled(ops: SocketAddr, wait: Duration) -> Result<Settled, Error> {
    // The node itself may have to wait for one that hangs.
    match get_waiting(ops, "/settled", wait, 3 * OPERATE_TIMEOUT) {
        Ok(body) | Err(Error::Refused { status: StatusCode::SERVICE_UNAVAILABLE, body, .. }) => {
            parse(ops, &body, "whether the cluster has settled")
        }
        Err(error) => Err(error),
    }
}

/// Like [`settled`], for the part of one node.
pub fn node_settled(ops: SocketAddr, wait: Duration) -> Result<NodeSettled, Error> {
    parse(ops, &get_waiting(ops, "/settled/node", wait, OPERATE_TIMEOUT)?, "whether it has settled")
}

/// Sends a GET request whose answer is due after `wait`, and may be `late` by so much.
fn get_waiting(ops: SocketAddr, path: &str, wait: Duration, late: Duration) -> Result<String, Error> {
    let wait = wait.min(WAIT_MAX);
    let timeout = wait + late;
    let path = format!("{path}?wait={}", wait.as_secs_f64());
    Connection::new(ops, None, timeout)?.get_text(&path)
}

/// Parses an answer. `expected` names it in the error: "a valid status".
pub fn parse<T: DeserializeOwned>(ops: SocketAddr, body: &str, expected: &'static str) -> Result<T, Error> {
    serde_json::from_str(body).map_err(|error| Error::Malformed { ops, expected, error })
}

/// Sends a GET request and returns the body of the answer.
pub fn get(ops: SocketAddr, path: &str) -> Result<String, Error> {
    Connection::new(ops, None, TIMEOUT)?.get_text(path)
}

/// Like [`get`], with one time limit for the whole request.
pub fn get_within(ops: SocketAddr, path: &str, timeout: Duration) -> Result<impl Read + use<>, Error> {
    Connection::with(config().timeout_global(Some(timeout)), ops, tls::credentials(ops)?, timeout).get(path)
}

/// Like [`get_within`], for an answer in JSON.
pub fn json_within<T: DeserializeOwned>(ops: SocketAddr, path: &str, timeout: Duration) -> Result<T, Error> {
    parse(ops, &text(ops, get_within(ops, path, timeout)?, timeout)?, "valid JSON")
}

/// Sends a POST request with the operator token and returns the body of the answer. Waits up to `timeout`.
pub fn post(
    ops: SocketAddr,
    path: &str,
    token: &str,
    body: &str,
    timeout: Duration,
) -> Result<String, Error> {
    Connection::new(ops, Some(token), timeout)?.post_text(path, body)
}

/// Like [`post`], for an answer of any size. `timeout` applies to each read.
pub fn download(
    ops: SocketAddr,
    path: &str,
    token: &str,
    body: &str,
    timeout: Duration,
) -> Result<impl Read + use<>, Error> {
    accept(ops, path, Connection::new(ops, Some(token), timeout)?.request(path).send(body), timeout)
}

/// A connection that stays open, for many requests with bodies of any size.
pub struct Connection {
    pub ops: SocketAddr,
    agent: Agent,
    origin: String,
    token: String,
    timeout: Duration,
}

impl Connection {
    /// Connects with the first request. Without the operator token, it can only read. `timeout` applies to each body that is
    /// sent, and to each read.
    pub fn new(ops: SocketAddr, token: Option<&str>, timeout: Duration) -> Result<Self, Error> {
        let reader = Self::with(config(), ops, tls::credentials(ops)?, timeout);
        Ok(Self { token: token.map_or(reader.token, str::to_owned), ..reader })
    }

    /// Uses these credentials instead of those of the process, and TLS even on loopback.
    pub fn secure(ops: SocketAddr, credentials: Credentials, timeout: Duration) -> Self {
        Self::with(config(), ops, Some(credentials), timeout)
    }

    fn with(
        config: ConfigBuilder<AgentScope>,
        ops: SocketAddr,
        credentials: Option<Credentials>,
        timeout: Duration,
    ) -> Self {
        let config = config.timeout_send_body(Some(timeout)).timeout_per_read(Some(timeout)).build();
        let (agent, scheme, token) = match credentials {
            Some(Credentials { tls, token }) => (tls::agent(config, ops, tls), "https", token),
            None => (config.new_agent(), "http", String::new()),
        };
        Self { ops, agent, origin: format!("{scheme}://{ops}"), token, timeout }
    }

    /// Sends a GET request, and returns the body of the answer.
    pub fn get(&self, path: &str) -> Result<impl Read + use<>, Error> {
        let request = self.authorize(self.agent.get(format!("{}{path}", self.origin)));
        accept(self.ops, path, request.call(), self.timeout)
    }

    /// Like [`Connection::get`], for a short text.
    pub fn get_text(&self, path: &str) -> Result<String, Error> {
        text(self.ops, self.get(path)?, self.timeout)
    }

    /// Sends a POST request, and returns the body of the answer.
    pub fn post(&self, path: &str, body: &mut dyn Read) -> Result<Vec<u8>, Error> {
        let Self { ops, timeout, .. } = *self;
        let mut answer = accept(ops, path, self.request(path).send(SendBody::from_reader(body)), timeout)?;
        let mut bytes = Vec::new();
        answer.read_to_end(&mut bytes).map_err(|error| no_answer(ops, timeout, error.into()))?;
        Ok(bytes)
    }

    /// Like [`Connection::post`], for short texts.
    pub fn post_text(&self, path: &str, body: &str) -> Result<String, Error> {
        text(self.ops, accept(self.ops, path, self.request(path).send(body), self.timeout)?, self.timeout)
    }

    fn request(&self, path: &str) -> RequestBuilder<WithBody> {
        self.authorize(self.agent.post(format!("{}{path}", self.origin)))
    }

    fn authorize<B>(&self, request: RequestBuilder<B>) -> RequestBuilder<B> {
        if self.token.is_empty() {
            request
        } else {
            request.header("Authorization", format!("Bearer {}", self.token))
        }
    }
}

/// Returns the body of an answer with status 200.
fn accept(
    ops: SocketAddr,
    path: &str,
    answer: Result<Response<Body>, ureq::Error>,
    timeout: Duration,
) -> Result<impl Read + use<>, Error> {
    let answer = answer.map_err(|error| match error {
        ureq::Error::Protocol(_) | ureq::Error::LargeResponseHeader(..) => Error::NotHttp(ops),
        ureq::Error::Io(error) if error.kind() == io::ErrorKind::UnexpectedEof => Error::NotHttp(ops),
        error => no_answer(ops, timeout, error),
    })?;
    let status = answer.status();
    let body = answer.into_body().into_reader();
    match status {
        StatusCode::OK => Ok(body),
        StatusCode::UNAUTHORIZED => Err(Error::Unauthorized(ops)),
        _ => Err(Error::Refused { ops, path: path.to_owned(), status, body: text(ops, body, timeout)? }),
    }
}

fn text(ops: SocketAddr, answer: impl Read, timeout: Duration) -> Result<String, Error> {
    io::read_to_string(answer.take(ANSWER_MAX)).map_err(|error| no_answer(ops, timeout, error.into()))
}

fn no_answer(ops: SocketAddr, timeout: Duration, error: ureq::Error) -> Error {
    match error {
        ureq::Error::Timeout(ureq::Timeout::Connect) => Error::TimedOut(ops, TIMEOUT),
        ureq::Error::Timeout(_) => Error::TimedOut(ops, timeout),
        ureq::Error::Io(error) if error.get_ref().is_some_and(|cause| cause.is::<rustls::Error>()) => {
            Error::Tls(ops, error)
        }
        error => Error::Unreachable(ops, error.into_io()),
    }
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;

    use super::*;

    /// Answers one request without a body with these bytes, and closes the connection.
    fn answering(answer: String) -> SocketAddr {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let address = listener.local_addr().expect("bound");
        std::thread::spawn(move || {
            let (mut stream, _) = listener.accept().expect("a client");
            BufReader::new(&stream).lines().map_while(Result::ok).find(String::is_empty);
            stream.write_all(answer.as_bytes()).expect("sent");
        });
        address
    }

    #[test]
    fn a_download_is_longer_than_the_limit_for_answers() {
        let bytes = 2 * ANSWER_MAX;
        let ops = answering(format!("HTTP/1.1 200 OK\r\n\r\n{}", "x".repeat(bytes as usize)));
        let mut answer = download(ops, "/backup", "token", "", TIMEOUT).expect("accepted");
        assert_eq!(io::copy(&mut answer, &mut io::sink()).expect("complete"), bytes);
    }

    #[test]
    fn other_answers_are_explained_and_redirects_are_not_followed() {
        for (answer, expected) in [
            (
                "HTTP/1.1 409 Conflict\r\n\r\nit is stopping\n",
                "/drain: HTTP/1.1 409 Conflict: it is stopping",
            ),
            ("HTTP/1.1 307 Temporary Redirect\r\nLocation: /\r\n\r\n", "/drain: HTTP/1.1 307"),
            ("HTTP/1.1 401 Unauthorized\r\n\r\n", " does not accept this operator token"),
            ("SSH-2.0\r\n", " does not speak HTTP"),
            ("", " does not speak HTTP"),
        ] {
            let ops = answering(answer.into());
            let error = post(ops, "/drain", "token", "", TIMEOUT).expect_err(answer).to_string();
            assert!(error.starts_with(&format!("{ops}{expected}")), "{error}");
        }
    }

    #[test]
    fn a_node_that_accepts_and_does_not_answer_is_reported_as_a_time_out() {
        let silent = TcpListener::bind("127.0.0.1:0").expect("a port");
        let address = silent.local_addr().expect("bound");
        let failure = post(address, "/scrub", "", "", Duration::from_millis(1)).expect_err("no answer");
        assert_eq!(failure.to_string(), format!("{address} did not answer within 1ms"));
    }
}
