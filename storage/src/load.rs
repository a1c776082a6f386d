//! The load threads, which read rows so that the router loop does not wait for the disk.

use std::io;
use std::thread::JoinHandle;

use crossbeam_channel::{Select, Sender, TrySendError, bounded};
use throng_storage_core::state::{Loaded, Miss};

use crate::limits::LOAD_THREADS;
use crate::report::SubmitError;
use crate::state::{BlockCounts, RocksState};

/// Passes reads to the load threads. Dropping it completes everything in the queue.
pub struct Loader<T> {
    jobs: Option<Sender<(T, Vec<Miss>)>>,
    threads: Vec<JoinHandle<()>>,
}

impl<T: Send + 'static> Loader<T> {
    /// Starts the threads, with a queue for `jobs_max` jobs. They call `report` once per job, in any order, with its results
    /// and the blocks that it has used. `report` must not wait for the thread that drops this handle.
    ///
    /// # Errors
    /// A thread cannot be started.
    pub fn start(
        state: &RocksState,
        jobs_max: usize,
        report: impl Fn(T, Vec<Loaded>, BlockCounts) + Clone + Send + 'static,
    ) -> io::Result<Self> {
        let (jobs, queue) = bounded::<(T, Vec<Miss>)>(jobs_max);
        let start = |_| {
            let state = state.clone();
            let queue = queue.clone();
            let report = report.clone();
            std::thread::Builder::new().name("throng-state-load".to_owned()).spawn(move || {
                // `recv` yields four times before it sleeps. A selection sleeps at once.
                let mut select = Select::new();
                select.recv(&queue);
                while let Ok((token, misses)) = select.select().recv(&queue) {
                    let before = BlockCounts::of_this_thread();
                    let results = misses.into_iter().map(|miss| miss.load(&state)).collect();
                    report(token, results, BlockCounts::of_this_thread().since(before));
                }
            })
        };
        Ok(Self { threads: (0..LOAD_THREADS).map(start).collect::<io::Result<_>>()?, jobs: Some(jobs) })
    }

    /// Queues a job without blocking.
    ///
    /// # Errors
    /// The queue is full, or the threads have ended.
    pub fn submit(&self, token: T, misses: Vec<Miss>) -> Result<(), SubmitError> {
        let jobs = self.jobs.as_ref().ok_or(SubmitError::Stopped)?;
        jobs.try_send((token, misses)).map_err(|error| match error {
            TrySendError::Full(_) => SubmitError::Full,
            TrySendError::Disconnected(_) => SubmitError::Stopped,
        })
    }
}

impl<T> Drop for Loader<T> {
    fn drop(&mut self) {
        self.jobs = None;
        self.threads.drain(..).for_each(|thread| drop(thread.join())); // a panic has been reported already
    }
}
