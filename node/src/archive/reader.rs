//! The mark of a command that reads a backup in S3, which has no locks. It is an object in the backup's folder [`READERS`].

use std::io;
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use throng_media::Location;

use super::bucket::Bucket;
use super::name::Name;
use crate::error::Failure;
use crate::random::random_u64;

const READERS: &str = "readers";

/// How often a mark is written again.
const RENEW_EVERY: Duration = Duration::from_secs(300);

/// An older mark is that of a command that was killed. S3 accepts a clock that is wrong by 15 minutes, so eight renewals may fail.
const LIFE_MS: i64 = 3_600_000;

/// Keeps a series from deleting a backup until this is dropped.
pub(super) struct Reader {
    stop: Sender<()>,
    renewal: Option<JoinHandle<()>>,
}

impl Reader {
    pub(super) fn begin(backup: &Location) -> Result<Self, Failure> {
        let bucket = Bucket::new(backup)?;
        let mark = format!("{READERS}/{:x}", random_u64()?);
        bucket.upload(&mark, io::empty()).map_err(|error| Failure::runtime(backup, error))?;
        let (stop, stopped) = mpsc::channel();
        let renewal = thread::spawn(move || {
            while stopped.recv_timeout(RENEW_EVERY) == Err(RecvTimeoutError::Timeout) {
                let _ = bucket.upload(&mark, io::empty()); // the next one may succeed
            }
            let _ = bucket.delete(&mark); // otherwise it expires
        });
        Ok(Self { stop, renewal: Some(renewal) })
    }

    /// Whether a backup of a series has a reader, or the store does not say.
    pub(super) fn exists(series: &Bucket, backup: &Name) -> bool {
        let oldest_ms = throng_runtime::wall_clock::read().system_ms - LIFE_MS;
        let newest_ms = series.last_written_ms(&format!("{backup}/{READERS}"));
        !newest_ms.is_ok_and(|newest_ms| newest_ms.is_none_or(|ms| ms < oldest_ms))
    }
}

impl Drop for Reader {
    fn drop(&mut self) {
        let _ = self.stop.send(());
        let _ = self.renewal.take().map(JoinHandle::join);
    }
}
