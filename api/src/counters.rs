//! The figures that the service exports. Other threads read them without waiting for the service.

use std::sync::atomic::{AtomicU64, Ordering};

use axum::http::StatusCode;

/// Labels for the statuses of responses. 429 is separate, because it shows that a limit is reached.
const STATUSES: [&str; 5] = ["2xx", "3xx", "4xx", "429", "5xx"];

/// Totals since the service started, and its present state.
#[derive(Debug, Default)]
pub struct Counters {
    /// In the order of [`STATUSES`].
    responses: [AtomicU64; STATUSES.len()],
}

impl Counters {
    /// Returns the number of responses for each class of status.
    pub fn responses(&self) -> impl Iterator<Item = (&'static str, u64)> {
        STATUSES.into_iter().zip(self.responses.iter().map(|count| count.load(Ordering::Relaxed)))
    }

    pub(crate) fn count_response(&self, status: StatusCode) {
        let index = match status.as_u16() {
            ..300 => 0,
            300..400 => 1,
            429 => 3,
            400..500 => 2,
            500.. => 4,
        };
        self.responses[index].fetch_add(1, Ordering::Relaxed);
    }
}
