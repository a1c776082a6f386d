//! A token or a connection that all requests share. One request makes it, while the others wait.

use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::Mutex;
use tokio::time::timeout;

use crate::answer::REQUEST_TIME_MAX;

/// After a failed attempt, requests get its error for this time. Apple blocks servers that connect again and again.
const FAILURE_KEPT: Duration = Duration::from_secs(2);

type Attempt<T> = (Instant, Result<Arc<T>, Arc<io::Error>>);

pub(super) struct Shared<T>(Mutex<Option<Attempt<T>>>);

impl<T> Shared<T> {
    pub(super) fn new() -> Self {
        Self(Mutex::new(None))
    }

    /// Returns the value, or a new one unless it `is_usable`.
    pub(super) async fn get(
        &self,
        is_usable: impl FnOnce(&T) -> bool,
        make: impl Future<Output = io::Result<T>>,
    ) -> io::Result<Arc<T>> {
        let mut last = self.0.lock().await;
        let kept =
            last.take().filter(|(at, made)| made.as_deref().map_or(at.elapsed() < FAILURE_KEPT, is_usable));
        let attempt = match kept {
            Some(attempt) => attempt,
            None => {
                let made = timeout(REQUEST_TIME_MAX, make).await.unwrap_or_else(|late| Err(late.into()));
                (Instant::now(), made.map(Arc::new).map_err(Arc::new))
            }
        };
        last.insert(attempt).1.clone().map_err(io::Error::other)
    }

    /// Drops a value that has failed, unless it was replaced already or is younger than `age_min`.
    pub(super) async fn discard(&self, failed: &Arc<T>, age_min: Duration) {
        let mut last = self.0.lock().await;
        last.take_if(|(at, made)| {
            at.elapsed() >= age_min && made.as_ref().is_ok_and(|value| Arc::ptr_eq(value, failed))
        });
    }
}
