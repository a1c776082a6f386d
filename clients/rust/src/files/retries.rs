//! Decides whether and when a transfer tries again.

use std::hash::{BuildHasher, RandomState};

use throng_base::Rng;
use throng_client_core::limits::RETRY_AFTER_MAX;

use super::error::FileError;
use super::limits::{FAILURES_MAX, PAUSES};

#[derive(Default)]
pub(super) struct Retries {
    failures: u32,
    /// The highest offset so far. Only a higher one is progress, so a transfer that keeps starting again ends too.
    reached: u64,
}

impl Retries {
    /// Notes that the receiver has stored this many bytes.
    pub(super) fn reach(&mut self, offset: u64) {
        if offset > self.reached {
            *self = Self { failures: 0, reached: offset };
        }
    }

    /// Waits until the next attempt, or returns the error if there is none.
    pub(super) async fn pause(&mut self, error: FileError) -> Result<(), FileError> {
        self.failures += 1;
        let Some(floor) = error.pause().filter(|_| self.failures < FAILURES_MAX) else { return Err(error) };
        tracing::debug!(%error, "a transfer will try again");
        let mut rng = Rng::new(RandomState::new().hash_one(self.failures));
        tokio::time::sleep(PAUSES.delay(self.failures - 1, floor.min(RETRY_AFTER_MAX), &mut rng)).await;
        Ok(())
    }
}
