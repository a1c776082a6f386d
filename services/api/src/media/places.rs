//! Limits the requests that write to the store at a time. If there are more, they take turns.

use std::sync::{Arc, PoisonError};
use std::time::Duration;

use throng_wire::{Code, Tenant, UserId};
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::timeout;

use crate::app::App;
use crate::app::caller::Caller;
use crate::app::counters::FileEvent;
use crate::app::media::Turn;
use crate::limits::{UPLOAD_WAIT_MAX, UPLOADS_PER_USER};
use crate::problem::Problem;

/// A request that writes to the store. It counts towards the limits until this is dropped.
pub(super) struct Writing {
    app: Arc<App>,
    user: (Tenant, UserId),
    pub(super) turn: Turn,
    place: Option<OwnedSemaphorePermit>,
}

impl Writing {
    /// Waits for a place, in the order of arrival.
    pub(super) async fn begin(caller: &Caller) -> Result<Self, Problem> {
        let mut writing = Self::count(caller)?;
        let files = caller.app.files()?;
        writing.place = Arc::clone(&files.places).try_acquire_owned().ok();
        if writing.place.is_none() {
            let _waiting = files.waiting.subscribe();
            writing.place = timeout(UPLOAD_WAIT_MAX, Arc::clone(&files.places).acquire_owned())
                .await
                .ok()
                .and_then(Result::ok);
            caller.app.check_login(caller.bearer).await?;
        }
        if writing.place.is_none() {
            caller.app.counters.count_file(FileEvent::Failed, &"there are too many uploads at the same time");
            return Err(busy("The server has too many uploads at the same time."));
        }
        Ok(writing)
    }

    fn count(Caller { app, bearer }: &Caller) -> Result<Self, Problem> {
        let user = (bearer.tenant, bearer.user);
        let mut writers = app.files()?.writers.lock().unwrap_or_else(PoisonError::into_inner);
        let (count, turn) = writers.entry(user).or_default();
        if *count >= UPLOADS_PER_USER {
            return Err(busy("You have too many uploads at the same time."));
        }
        *count += 1;
        Ok(Self { app: Arc::clone(app), user, turn: Arc::clone(turn), place: None })
    }
}

impl Drop for Writing {
    fn drop(&mut self) {
        let Some(files) = &self.app.files else { return };
        let mut writers = files.writers.lock().unwrap_or_else(PoisonError::into_inner);
        let others = writers.remove(&self.user).filter(|(count, _)| *count > 1);
        writers.extend(others.map(|(count, turn)| (self.user, (count - 1, turn))));
    }
}

pub(super) fn busy(sentence: &'static str) -> Problem {
    Problem::new(Code::BUSY, sentence).with_retry_after(Duration::from_secs(1))
}
