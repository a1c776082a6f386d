//! Limits and helpers for the answers of all push services.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant, SystemTime};

use hyper::Response;
use hyper::header::RETRY_AFTER;

/// How long a request may take.
pub(crate) const REQUEST_TIME_MAX: Duration = Duration::from_secs(15);

/// Bytes of an answer that are read.
pub(crate) const ANSWER_BYTES_MAX: usize = 16 * 1024;

/// Minimum time between log lines about one kind of failure. Anyone may subscribe with a service that refuses all.
const FAILURES_LOGGED_EVERY: Duration = Duration::from_secs(60);

/// Kinds of failures that are logged in that time.
const KINDS_LOGGED_MAX: usize = 16;

/// When each kind of failure was last logged, so that a frequent one does not hide the others.
#[derive(Debug, Default)]
pub(crate) struct LastLogged(Mutex<HashMap<String, Instant>>);

impl LastLogged {
    /// Whether the caller should log now. If so, the next pause begins.
    pub(crate) fn is_due(&self, kind: &str) -> bool {
        let mut last = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        last.retain(|_, at| at.elapsed() < FAILURES_LOGGED_EVERY);
        let is_due = last.len() < KINDS_LOGGED_MAX && !last.contains_key(kind);
        if is_due {
            last.insert(kind.to_owned(), Instant::now());
        }
        is_due
    }
}

/// Reads `Retry-After`: seconds or a date (RFC 9110 §10.2.3).
pub fn retry_after<B>(response: &Response<B>) -> Option<Duration> {
    let wish = response.headers().get(RETRY_AFTER)?.to_str().ok()?;
    let seconds = wish.parse().ok().map(Duration::from_secs);
    seconds.or_else(|| httpdate::parse_http_date(wish).ok()?.duration_since(SystemTime::now()).ok())
}
