//! The object `HEARTBEAT`, whose time shows that the owner of a store still runs.
//!
//! R2 allows one write a second to a name, however many processes a cluster has. So a process writes only if no other one has
//! since it last looked.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use object_store::ObjectStoreExt;
use object_store::path::Path;

use crate::Error;
use crate::limits::{HEARTBEAT_EVERY, HEARTBEAT_LIFE, S3_SKEW_MAX};
use crate::store::Store;

/// When this process last looked, and the time that the object had.
#[derive(Debug, Default)]
pub(crate) struct Heartbeat(Mutex<Option<(Instant, Option<i64>)>>);

impl Heartbeat {
    /// Writes the object if that is due. After a failure, the next call starts afresh.
    pub(crate) async fn keep_up(&self, store: &Store, owner: String) -> Result<(), Error> {
        if self.last().is_some_and(|(at, _)| at.elapsed() < HEARTBEAT_EVERY) {
            return Ok(());
        }
        let last = self.last().take();
        let began = Instant::now();
        let before_ms = written_ms(store, &path(store)).await?;
        let (since, theirs_ms) = match last {
            Some((at, known_ms)) if before_ms.is_some() && before_ms != known_ms => (at, before_ms),
            _ => {
                let written = store.objects.put(&path(store), owner.into()).await;
                let after_ms = written_ms(store, &path(store)).await?;
                // A refusal is harmless if another process has written at the same time.
                if after_ms == before_ms {
                    written?;
                }
                (began, after_ms)
            }
        };
        if let Some(theirs_ms) = theirs_ms.filter(|_| store.bucket().is_some()) {
            compare_clocks(theirs_ms, since.elapsed())?;
        }
        *self.last() = Some((began, theirs_ms));
        Ok(())
    }

    fn last(&self) -> MutexGuard<'_, Option<(Instant, Option<i64>)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Whether the owner has written the object recently, by the clock of the store.
pub(crate) async fn is_recent(store: &Store) -> Result<bool, Error> {
    let Some(heartbeat_ms) = written_ms(store, &path(store)).await? else { return Ok(false) };
    let clock = store.root.clone().join("CLOCK");
    store.objects.put(&clock, "".into()).await?;
    let now_ms = written_ms(store, &clock).await?.ok_or(Error::NotFound)?;
    store.objects.delete(&clock).await?;
    Ok(i128::from(now_ms - heartbeat_ms) < HEARTBEAT_LIFE.as_millis().cast_signed())
}

/// S3 accepts our requests with a clock that is wrong by 15 minutes, but the links of clients last only five. `theirs_ms` is
/// its time of a write that is at most `age` old.
fn compare_clocks(theirs_ms: i64, age: Duration) -> Result<(), Error> {
    let now_ms = throng_runtime::wall_clock::read().system_ms;
    let nearest_ms =
        theirs_ms.clamp(now_ms.saturating_sub(age.as_millis().try_into().unwrap_or(i64::MAX)), now_ms);
    let skew_s = theirs_ms.abs_diff(nearest_ms) / 1_000;
    if skew_s > S3_SKEW_MAX.as_secs() {
        let reason = format!(
            "its clock and that of S3 differ by {skew_s} s, so links to files are not valid for their time"
        );
        return Err(Error::Store(reason.into()));
    }
    Ok(())
}

/// Returns the store's time of an object in Unix milliseconds; `None` if there is no such object.
async fn written_ms(store: &Store, path: &Path) -> Result<Option<i64>, Error> {
    match store.objects.head(path).await {
        Err(object_store::Error::NotFound { .. }) => Ok(None),
        found => Ok(Some(found?.last_modified.timestamp_millis())),
    }
}

fn path(store: &Store) -> Path {
    store.root.clone().join("HEARTBEAT")
}

#[cfg(test)]
mod tests {
    use std::fs::{self, File};
    use std::time::UNIX_EPOCH;

    use object_store::RetryConfig;

    use super::*;
    use crate::Location;

    #[tokio::test]
    async fn one_of_many_processes_writes_in_each_round_and_another_takes_over() {
        let dir = tempfile::tempdir().expect("a directory");
        let store =
            Store::new(&Location::Folder(dir.path().into()), None, RetryConfig::default()).expect("a folder");
        let file = dir.path().join("HEARTBEAT");
        let processes: [Heartbeat; 20] = Default::default();
        let mut writes: u64 = 0;
        let mut writers_among = async |running: usize| {
            let mut writers = Vec::new();
            for (number, process) in processes.iter().enumerate().take(running) {
                // Time passes, and the clock of the file system is too coarse to tell these writes apart.
                let last = process.last().take();
                *process.last() = last.and_then(|(at, ms)| Some((at.checked_sub(HEARTBEAT_EVERY)?, ms)));
                let name = format!("write {writes}");
                process.keep_up(&store, name.clone()).await.expect("the store works");
                if fs::read_to_string(&file).expect("it exists") == name {
                    writes += 1;
                    let time = UNIX_EPOCH + Duration::from_secs(writes);
                    File::open(&file).and_then(|file| file.set_modified(time)).expect("it is ours");
                    process.last().as_mut().expect("it has looked").1 = Some(writes.cast_signed() * 1_000);
                    writers.push(number);
                }
            }
            writers
        };
        assert_eq!(writers_among(20).await.len(), 20, "each compares its clock when it starts");
        assert_eq!(writers_among(20).await, [19]);
        assert_eq!(writers_among(20).await, [19]);
        assert!(writers_among(10).await.is_empty(), "they see the last write of the one that has stopped");
        assert_eq!(writers_among(10).await, [0]);
    }

    #[test]
    fn the_heartbeat_of_another_process_shows_a_wrong_clock() {
        let now_ms = throng_runtime::wall_clock::read().system_ms;
        let agree = [now_ms - 7_200_000, now_ms - 1_800_000, now_ms + 3_600_000]
            .map(|theirs_ms| compare_clocks(theirs_ms, Duration::from_hours(1)).is_ok());
        assert_eq!(agree, [false, true, false]);
    }
}
