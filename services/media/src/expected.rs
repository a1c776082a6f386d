//! Notices a store that answers, but has lost its files. Clients download straight from S3, so only they would see that.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use throng_wire::frame::Blob;

use crate::limits::{EXPECTED_BLOBS, EXPECTED_LIFE};
use crate::{Error, Media, Variant};

/// The last blobs that clients have asked for, the newest first.
#[derive(Debug, Default)]
pub(crate) struct Expected(Mutex<Vec<(Blob, Instant)>>);

impl Expected {
    pub(crate) fn forget(&self, blob: Blob) {
        self.lock().retain(|(other, _)| *other != blob);
    }

    fn lock(&self) -> MutexGuard<'_, Vec<(Blob, Instant)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Media {
    /// Notes a blob that a message names at present, so that the probes look for it.
    pub fn note_named(&self, blob: Blob) {
        self.expected.forget(blob);
        let mut last = self.expected.lock();
        last.insert(0, (blob, Instant::now()));
        last.truncate(EXPECTED_BLOBS);
    }

    /// Fails if the store has none of those blobs. A single one may have been deleted meanwhile.
    pub(crate) async fn find_expected(&self) -> Result<(), Error> {
        let last = self.expected.lock().clone();
        if last.iter().filter(|(_, at)| at.elapsed() < EXPECTED_LIFE).count() < EXPECTED_BLOBS {
            return Ok(());
        }
        for (blob, _) in last {
            if self.store.find(self.path(blob, Variant::Original)).await?.is_some() {
                return Ok(());
            }
        }
        Err(Error::Store(
            "the store lacks the last files that clients have asked for; a full backup counts the lost ones"
                .into(),
        ))
    }
}
