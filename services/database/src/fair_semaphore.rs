//! A semaphore for what strangers can ask for: cores for hashes, and connections to the database. Its waiters are served
//! in the order of a [`FairQueue`], so a flood of requests delays only the sites that send it.

use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use throng_api_core::FairQueue;
use throng_runtime::Clock;
use tokio::sync::oneshot;

tokio::task_local! {
    /// The client whose request this task serves.
    static CLIENT: Option<IpAddr>;
}

/// Returns the client of the current task, or `None` for the server's own work.
pub fn current_client() -> Option<IpAddr> {
    CLIENT.try_with(|client| *client).ok().flatten()
}

/// Runs work on behalf of a client.
pub fn for_client<F: Future>(client: Option<IpAddr>, work: F) -> impl Future<Output = F::Output> {
    CLIENT.scope(client, work)
}

/// A semaphore that serves quiet clients before busy ones.
#[derive(Debug)]
pub struct FairSemaphore {
    clock: Clock,
    state: Mutex<State>,
}

#[derive(Debug)]
struct State {
    free: usize,
    waiters: FairQueue<oneshot::Sender<Permit>>,
    is_closed: bool,
}

/// A permit, which goes to the next waiter when it is dropped.
#[derive(Debug)]
pub struct Permit(Option<Arc<FairSemaphore>>);

impl FairSemaphore {
    /// Creates a semaphore for which up to `waiters_max` requests may wait.
    pub fn new(permits: usize, waiters_max: usize) -> Arc<Self> {
        let state = State { free: permits, waiters: FairQueue::new(waiters_max), is_closed: false };
        Arc::new(Self { clock: Clock::new(), state: Mutex::new(state) })
    }

    /// Waits for a permit. Returns `None` if the request is evicted from a full queue, or the semaphore is closed.
    pub async fn acquire(self: &Arc<Self>, client: Option<IpAddr>) -> Option<Permit> {
        let (sender, permit) = oneshot::channel();
        {
            let mut state = self.lock();
            if state.is_closed {
                return None;
            }
            state.waiters.retain(|waiter| !waiter.is_closed());
            drop(state.waiters.push(self.clock.now(), client, sender)); // dropping an evicted sender wakes its waiter
        }
        self.hand_out();
        permit.await.ok()
    }

    /// Moves a client back, because its request has failed.
    pub fn note_failure(&self, client: IpAddr) {
        self.lock().waiters.note_failure(self.clock.now(), client);
    }

    /// Refuses all who wait, and all who come later.
    pub fn close(&self) {
        let mut state = self.lock();
        state.waiters = FairQueue::new(0);
        state.is_closed = true;
    }

    /// Gives free permits to waiters. It sends without the lock, because dropping a permit takes it.
    fn hand_out(self: &Arc<Self>) {
        loop {
            let mut state = self.lock();
            let Some(waiter) = (state.free > 0).then(|| state.waiters.pop()).flatten() else { return };
            state.free -= 1;
            drop(state);
            if let Err(mut permit) = waiter.send(Permit(Some(Arc::clone(self)))) {
                // The waiter has given up. Dropping the permit as it is would recurse for each such waiter.
                permit.0 = None;
                self.lock().free += 1;
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        let Some(semaphore) = self.0.take() else { return };
        semaphore.lock().free += 1;
        semaphore.hand_out();
    }
}

#[cfg(test)]
mod tests {
    use std::task::{Context, Poll, Waker};

    use super::*;

    #[test]
    fn a_quiet_client_overtakes_a_flood_and_no_permit_is_lost() {
        let semaphore = FairSemaphore::new(1, 3);
        let acquire = |site| Box::pin(semaphore.acquire(Some(IpAddr::from([10, 0, site, 1]))));
        let mut requests = [1, 1, 1, 1, 2, 3].map(|site| Some(acquire(site)));
        let mut poll = |index: usize| {
            requests[index].as_mut().expect("it waits").as_mut().poll(&mut Context::from_waker(Waker::noop()))
        };
        let Poll::Ready(Some(first)) = poll(0) else { panic!("a permit is free") };
        assert!((1..6).all(|index| poll(index).is_pending()));
        assert!([2, 3].into_iter().all(|index| matches!(poll(index), Poll::Ready(None))), "evicted");
        drop(first);
        assert!(poll(1).is_pending() && poll(5).is_pending());
        // One gives up while it waits, and one after it was given the permit.
        (requests[5], requests[4]) = (None, None);
        let last =
            requests[1].take().expect("it waits").as_mut().poll(&mut Context::from_waker(Waker::noop()));
        assert!(matches!(last, Poll::Ready(Some(_))));
        drop(last);
        assert_eq!(semaphore.lock().free, 1);
    }
}
