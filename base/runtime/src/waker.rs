//! Waking a thread that waits in a poller.

use std::io;
use std::os::fd::{AsFd, BorrowedFd, OwnedFd};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use rustix::event::{EventfdFlags, eventfd};

/// Wakes the loop whose poller it is registered with. Every thread that sends to the loop has a clone.
///
/// Several wakes before the loop runs cost only one system call, because `pending` records that the descriptor is
/// already readable. The loop calls [`Waker::reset`] *before* it empties its channels. If an item is sent after that,
/// `pending` is clear and the loop is woken again.
#[derive(Clone, Debug)]
pub struct Waker {
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    descriptor: OwnedFd,
    pending: AtomicBool,
}

impl Waker {
    /// Creates a waker that is not registered yet.
    ///
    /// # Errors
    /// There are no descriptors left.
    pub fn new() -> io::Result<Self> {
        let descriptor = eventfd(0, EventfdFlags::CLOEXEC | EventfdFlags::NONBLOCK)?;
        Ok(Self { shared: Arc::new(Shared { descriptor, pending: AtomicBool::new(false) }) })
    }

    /// Makes the descriptor readable. Call this after sending the item.
    pub fn wake(&self) {
        if !self.shared.pending.swap(true, Ordering::AcqRel) {
            // This fails only if the counter is at its maximum, in which case the descriptor is readable anyway.
            let _ = rustix::io::write(&self.shared.descriptor, &1u64.to_ne_bytes());
        }
    }

    /// Makes the descriptor unreadable again. Call this before checking the channels.
    pub fn reset(&self) {
        let mut counter = [0u8; 8];
        // "Would block" means that there was no wake and nothing to clear.
        let _ = rustix::io::read(&self.shared.descriptor, &mut counter);
        // A swap rather than a store: it synchronises with the last waker, so that its item is visible from here on.
        self.shared.pending.swap(false, Ordering::AcqRel);
    }
}

impl AsFd for Waker {
    fn as_fd(&self) -> BorrowedFd<'_> {
        self.shared.descriptor.as_fd()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;
    use std::time::Duration;

    use super::*;
    use crate::{Interest, Poller};

    #[test]
    fn every_item_sent_from_other_threads_is_seen() {
        const ITEMS: usize = 20_000;
        let mut poller = Poller::new().expect("epoll");
        let waker = Waker::new().expect("eventfd");
        poller.register(&waker, 0, Interest::Read).expect("registered");
        let (sender, receiver) = mpsc::channel();
        let threads: Vec<_> = (0..2)
            .map(|_| {
                let sender = sender.clone();
                let waker = waker.clone();
                std::thread::spawn(move || {
                    for item in 0..ITEMS {
                        sender.send(item).expect("the receiver exists");
                        waker.wake();
                    }
                })
            })
            .collect();
        let mut seen = 0;
        let mut ready = Vec::new();
        while seen < ITEMS * 2 {
            poller.wait(&mut ready, Some(Duration::from_secs(10))).expect("waited");
            assert!(!ready.is_empty(), "a wake-up was lost after {seen} items");
            waker.reset();
            seen += receiver.try_iter().count();
        }
        threads.into_iter().for_each(|thread| thread.join().expect("no panic"));
    }
}
