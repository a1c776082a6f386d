//! Immutable views of the state store, for snapshots, checks and backups.
//!
//! A view is a RocksDB snapshot of everything that was visible when it was opened, always in whole batches. RocksDB
//! cannot free the data that a view can see, so only a few may be open, each for a limited time. A view is only valid
//! during the call that reads it. [`RocksState::stream`] reads one on a separate thread, for callers that must never
//! block.

use std::cell::RefCell;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use bytes::Bytes;
use crossbeam_channel::{Receiver, bounded};
use rocksdb::{ReadOptions, ReadTier, SnapshotWithThreadMode};
use throng_storage_core::state::{Rows, StateError, StateRead, TABLES, Table};

use super::read_ahead::ReadAhead;
use super::{Db, RocksState, failed, scan_until, scan_with};
use crate::limits::{VIEW_IDLE_MAX, VIEW_TIME_MAX, VIEWS_MAX};

/// An immutable view. Reads fail once it has been open for [`VIEW_TIME_MAX`]. That ends the view, not the node.
pub struct View<'a> {
    state: &'a RocksState,
    snapshot: SnapshotWithThreadMode<'a, Db>,
    until: Instant,
    /// By table. A short view has none: it reads scattered rows, for which it needs the indexes of the files in the cache.
    ahead: Option<RefCell<[ReadAhead; TABLES.len()]>>,
}

impl View<'_> {
    fn check_time(&self) -> Result<(), StateError> {
        if Instant::now() < self.until {
            return Ok(());
        }
        Err(StateError("the view was open for too long".to_owned()))
    }

    fn scan_tier(
        &self,
        tier: ReadTier,
        table: Table,
        (from, to): (&[u8], &[u8]),
        limit: usize,
    ) -> Result<Rows, StateError> {
        self.check_time()?;
        let mut options = ReadOptions::default();
        options.set_read_tier(tier);
        let table = self.state.table(table)?;
        scan_with(from, to, limit, options, |options| self.snapshot.raw_iterator_cf_opt(&table, options))
            .map_err(failed)
    }
}

impl StateRead for View<'_> {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Bytes>, StateError> {
        self.check_time()?;
        self.snapshot
            .get_cf(&self.state.table(table)?, key)
            .map(|value| value.map(Bytes::from))
            .map_err(failed)
    }

    fn scan(&self, table: Table, from: &[u8], to: &[u8], limit: usize) -> Result<Rows, StateError> {
        let Some(ahead) = &self.ahead else { return self.scan_tier(ReadTier::All, table, (from, to), limit) };
        self.check_time()?;
        ahead.borrow_mut()[table as usize].scan((from, to), limit, |end, is_last| {
            let table = self.state.table(table)?;
            let mut options = ReadOptions::default();
            // Each row is read only once, so it must not evict data that the loop reads repeatedly.
            options.fill_cache(false);
            let open = |options| self.snapshot.raw_iterator_cf_opt(&table, options);
            scan_until(from, end, is_last, options, open).map_err(failed)
        })
    }

    /// A full scan reads a block of each file that has any row of the channel, even if none is in the range.
    fn scan_dense(&self, table: Table, from: &[u8], to: &[u8], count: usize) -> Result<Rows, StateError> {
        let newest = self.scan_tier(ReadTier::Memtable, table, (from, to), count)?;
        if newest.len() == count { Ok(newest) } else { self.scan(table, from, to, count) }
    }
}

/// Counts a view while it is open.
struct Place(Arc<AtomicUsize>);

impl Place {
    fn take(open: &Arc<AtomicUsize>) -> Result<Self, StateError> {
        let taken = open
            .try_update(Ordering::AcqRel, Ordering::Acquire, |open| (open < VIEWS_MAX).then_some(open + 1));
        match taken {
            Ok(_) => Ok(Self(Arc::clone(open))),
            Err(_) => Err(StateError(format!("{VIEWS_MAX} views are open already"))),
        }
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::AcqRel);
    }
}

impl RocksState {
    /// Reads a view on the caller's thread. It reads ahead, so scan each table in rising order.
    ///
    /// # Errors
    /// [`StateError`] if [`VIEWS_MAX`] views are already open. Retry later.
    pub fn with_view<R>(&self, read: impl FnOnce(&View<'_>) -> R) -> Result<R, StateError> {
        let _place = Place::take(&self.inner.views)?;
        Ok(self.with_long_view(read))
    }

    /// Reads a view on a separate thread, which sends the values that `next` returns. It ends when `next` returns
    /// `None`, or the receiver is dropped or takes nothing for [`VIEW_IDLE_MAX`]. The thread blocks while
    /// `credit` values are waiting to be received. `wake` is called after each value and at the end.
    ///
    /// The view is already open when this returns, so it contains every batch that was written before.
    ///
    /// # Errors
    /// [`StateError`] if [`VIEWS_MAX`] views are already open or the thread cannot be started. Retry later.
    pub fn stream<T: Send + 'static>(
        &self,
        credit: usize,
        mut wake: impl FnMut() + Send + 'static,
        mut next: impl FnMut(&View<'_>) -> Option<T> + Send + 'static,
    ) -> Result<Receiver<T>, StateError> {
        let place = Place::take(&self.inner.views)?;
        let (sender, values) = bounded(credit);
        let (opened, is_open) = bounded::<()>(1);
        let state = self.clone();
        let body = move || {
            let _place = place;
            state.with_long_view(|view| {
                drop(opened);
                while let Some(value) = next(view) {
                    if sender.send_timeout(value, VIEW_IDLE_MAX).is_err() {
                        break;
                    }
                    wake();
                }
            });
            drop((sender, state));
            wake();
        };
        std::thread::Builder::new()
            .name("throng-view".to_owned())
            .spawn(body)
            .map_err(|error| StateError(format!("cannot start a thread for a view: {error}")))?;
        let _opened = is_open.recv(); // nothing is ever sent: the sender is dropped once the view is open
        Ok(values)
    }

    /// The number of rows that were ever written. While it stays the same, so do all views.
    pub fn writes(&self) -> u64 {
        self.inner.db.latest_sequence_number()
    }

    /// Reads a view that does not count towards [`VIEWS_MAX`]. It is for a fixed number of threads that need it for seconds.
    pub fn with_short_view<R>(&self, read: impl FnOnce(&View<'_>) -> R) -> R {
        read(&self.view())
    }

    fn with_long_view<R>(&self, read: impl FnOnce(&View<'_>) -> R) -> R {
        read(&View { ahead: Some(RefCell::default()), ..self.view() })
    }

    fn view(&self) -> View<'_> {
        let snapshot = self.inner.db.snapshot();
        let until = Instant::now() + VIEW_TIME_MAX;
        View { state: self, snapshot, until, ahead: None }
    }
}
