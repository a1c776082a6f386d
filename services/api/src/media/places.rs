//! Limits the requests that write to the store at a time. If there are more, they take turns.

use std::sync::Arc;
use std::time::Duration;

use throng_wire::Code;
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::timeout;

use crate::app::caller::Caller;
use crate::app::counters::FileEvent;
use crate::app::turns::Entrant;
use crate::limits::{UPLOAD_WAIT_MAX, UPLOADS_PER_USER};
use crate::problem::Problem;

/// A request that writes to the store. It counts towards the limits until this is dropped.
pub(super) struct Writing {
    pub(super) entrant: Entrant,
    place: Option<OwnedSemaphorePermit>,
}

impl Writing {
    /// Waits for a place, in the order of arrival.
    pub(super) async fn begin(caller: &Caller) -> Result<Self, Problem> {
        let files = caller.app.files()?;
        caller.app.allowances.check_photo_time(caller.bearer)?;
        let entrant = files.writers.enter(caller.bearer, UPLOADS_PER_USER);
        let entrant =
            entrant.ok_or_else(|| busy("You and your bots have too many uploads at the same time."))?;
        let mut writing = Self { entrant, place: Arc::clone(&files.places).try_acquire_owned().ok() };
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
}

pub(super) fn busy(sentence: &'static str) -> Problem {
    Problem::new(Code::BUSY, sentence).with_retry_after(Duration::from_secs(1))
}
