//! Tokens and requests that the HTTP service refuses. Gateways count and report theirs themselves.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use throng_gateway_core::{ByDenial, Denial};

/// Minimum time between two log lines with the same reason.
const LOG_EVERY: Duration = Duration::from_secs(10);

/// Counts refusals by reason.
#[derive(Default)]
pub struct Refusals {
    counts: ByDenial<AtomicU64>,
    logged: Mutex<ByDenial<Option<Instant>>>,
    failed_downloads: AtomicU64,
}

impl Refusals {
    /// Counts a refusal, and logs it unless one with the same reason was logged recently.
    pub fn note(&self, denial: Denial) {
        let index = denial as usize;
        let total = self.counts.0[index].fetch_add(1, Ordering::Relaxed) + 1;
        let logged = &mut self.logged.lock().unwrap_or_else(PoisonError::into_inner).0[index];
        if logged.is_none_or(|at| at.elapsed() >= LOG_EVERY) {
            *logged = Some(Instant::now());
            tracing::warn!(reason = denial.label(), total, "HTTP request refused: {}", denial.sentence());
        }
    }

    /// Counts a failed download of an issuer's keys, without which its newer tokens are refused.
    pub fn note_failed_download(&self) {
        self.failed_downloads.fetch_add(1, Ordering::Relaxed);
    }

    pub(crate) fn failed_downloads(&self) -> u64 {
        self.failed_downloads.load(Ordering::Relaxed)
    }

    /// Returns the number of refusals with the reason at this place.
    pub(crate) fn count(&self, index: usize) -> u64 {
        self.counts.0[index].load(Ordering::Relaxed)
    }
}
