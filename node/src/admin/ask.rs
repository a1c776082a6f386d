//! Requests to the operations port of a node.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use crate::admin::status::Status;
use crate::error::Failure;

/// Time limit for a node to apply a command.
pub(crate) const OPERATE_TIMEOUT: Duration = Duration::from_secs(10);

const TIMEOUT: Duration = Duration::from_secs(5);

/// Maximum size of an answer, enough for 65,536 shards at 64 bytes each.
const ANSWER_MAX: u64 = 8 << 20;

/// Maximum size of the head of an answer.
const HEAD_MAX: u64 = 16 << 10;

/// Fetches the status of a node.
///
/// # Errors
/// [`Failure::Runtime`] if no node answers or the answer is not a status.
pub(crate) fn fetch(ops: SocketAddr) -> Result<Status, Failure> {
    parse(ops, &get(ops, "/status")?)
}

pub(crate) fn parse(ops: SocketAddr, body: &str) -> Result<Status, Failure> {
    serde_json::from_str(body)
        .map_err(|error| Failure::runtime(format!("{ops} did not return a valid status"), error))
}

/// Sends a GET request and returns the body of the answer.
///
/// # Errors
/// [`Failure::Runtime`] if no node answers or the request fails.
pub(crate) fn get(address: SocketAddr, path: &str) -> Result<String, Failure> {
    text(address, request(address, ("GET", path), "", "", TIMEOUT)?, TIMEOUT)
}

/// Sends a POST request with the operator token and returns the body of the answer. Waits up to `timeout`.
///
/// # Errors
/// [`Failure::Config`] if the token is wrong, [`Failure::Runtime`] if no node answers or the request fails.
pub(crate) fn post(
    address: SocketAddr,
    path: &str,
    token: &str,
    body: &str,
    timeout: Duration,
) -> Result<String, Failure> {
    text(address, download(address, path, token, body, timeout)?, timeout)
}

/// Like [`post`], for an answer of any size. `timeout` applies to each read.
///
/// # Errors
/// As for [`post`].
pub(crate) fn download(
    address: SocketAddr,
    path: &str,
    token: &str,
    body: &str,
    timeout: Duration,
) -> Result<BufReader<TcpStream>, Failure> {
    let right = format!("\r\nAuthorization: Bearer {token}");
    request(address, ("POST", path), &right, body, timeout)
}

fn request(
    address: SocketAddr,
    (method, path): (&str, &str),
    headers: &str,
    body: &str,
    timeout: Duration,
) -> Result<BufReader<TcpStream>, Failure> {
    let no_connection = |error| no_answer(address, TIMEOUT, error);
    let mut stream = TcpStream::connect_timeout(&address, TIMEOUT).map_err(no_connection)?;
    let failed = |error| no_answer(address, timeout, error);
    stream.set_read_timeout(Some(timeout)).map_err(failed)?;
    // With HTTP/1.0, a body of unknown length ends with the connection and has no chunks to decode.
    let head = format!("{method} {path} HTTP/1.0\r\nHost: {address}\r\nConnection: close{headers}");
    write!(stream, "{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len()).map_err(failed)?;
    let (mut answer, mut head) = (BufReader::new(stream), String::new());
    let mut lines = (&mut answer).take(HEAD_MAX);
    while !head.ends_with("\r\n\r\n") {
        if lines.read_line(&mut head).map_err(failed)? == 0 {
            return Err(Failure::Runtime(format!(
                "{address} does not speak HTTP; is it the operations port?"
            )));
        }
    }
    let status = head.split_whitespace().nth(1);
    if status == Some("401") {
        return Err(Failure::Config(format!(
            "{address} does not accept this operator token; it needs the one in keys/ops.token of the node's data directory"
        )));
    }
    if status != Some("200") {
        let first = head.lines().next().unwrap_or_default();
        return Err(Failure::Runtime(format!(
            "{address}{path}: {first}: {}",
            text(address, answer, timeout)?.trim()
        )));
    }
    Ok(answer)
}

fn text(address: SocketAddr, answer: impl Read, timeout: Duration) -> Result<String, Failure> {
    let mut text = String::new();
    answer.take(ANSWER_MAX).read_to_string(&mut text).map_err(|error| no_answer(address, timeout, error))?;
    Ok(text)
}

fn no_answer(address: SocketAddr, timeout: Duration, error: io::Error) -> Failure {
    match error.kind() {
        // A read that times out returns EAGAIN, whose text would be misleading here.
        io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut => {
            Failure::Runtime(format!("{address} did not answer within {timeout:?}"))
        }
        _ => Failure::runtime(format!("no node answers at {address}"), error),
    }
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use super::*;

    #[test]
    fn a_node_that_accepts_and_does_not_answer_is_reported_as_a_time_out() {
        let silent = TcpListener::bind("127.0.0.1:0").expect("a port");
        let address = silent.local_addr().expect("bound");
        let failure = post(address, "/scrub", "", "", Duration::from_millis(1)).expect_err("no answer");
        assert_eq!(failure.to_string(), format!("{address} did not answer within 1ms"));
    }
}
