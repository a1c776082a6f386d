//! Reads pages from the operations port of a node.

use std::io;
use std::time::Duration;

use ureq::http::StatusCode;

/// Time limit for each part of a request: connecting, sending, the head of the response, and its body.
const TIMEOUT: Option<Duration> = Some(Duration::from_secs(5));

/// Size of a page.
const PAGE_BYTES_MAX: u64 = 1 << 20;

/// Returns the body of a page. It uses no proxy and follows no redirect.
pub(crate) fn get(url: &str) -> io::Result<String> {
    if !url.starts_with("http://") {
        return Err(io::Error::other(format!("{url}: only http://")));
    }
    let config = ureq::Agent::config_builder().proxy(None).max_redirects(0).http_status_as_error(false);
    let config = config.timeout_connect(TIMEOUT).timeout_send_request(TIMEOUT);
    let agent = config.timeout_recv_response(TIMEOUT).timeout_recv_body(TIMEOUT).build().new_agent();
    let mut response = agent.get(url).header("Accept", "application/json").call().map_err(explain)?;
    if response.status() != StatusCode::OK {
        return Err(io::Error::other(format!("{url}: {:?} {}", response.version(), response.status())));
    }
    response.body_mut().with_config().limit(PAGE_BYTES_MAX).read_to_string().map_err(explain)
}

fn explain(error: ureq::Error) -> io::Error {
    match error {
        ureq::Error::Timeout(_) => io::Error::new(io::ErrorKind::TimedOut, "no answer in time"),
        other => other.into_io(),
    }
}
