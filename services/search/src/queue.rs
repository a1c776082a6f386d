//! The requests that wait for a query thread. People take turns, so one person's searches delay another's by little.

use std::collections::{HashMap, VecDeque};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};

use throng_wire::{PersonId, Tenant};

use crate::limits::{JOBS_MAX, USER_JOBS_MAX};

type Who = (Tenant, PersonId);

pub(crate) struct Queue<T> {
    waiting: Mutex<Waiting<T>>,
    changed: Condvar,
}

struct Waiting<T> {
    /// Invariant: each has at least one job, and its person is in `turns` once.
    by_person: HashMap<Who, VecDeque<T>>,
    turns: VecDeque<Who>,
    count: usize,
    is_closed: bool,
}

impl<T> Queue<T> {
    pub(crate) fn new() -> Self {
        let waiting =
            Waiting { by_person: HashMap::new(), turns: VecDeque::new(), count: 0, is_closed: false };
        Self { waiting: Mutex::new(waiting), changed: Condvar::new() }
    }

    /// Returns false if there is no room. A person's share shrinks with the free space, so that a few cannot take all of it.
    pub(crate) fn push(&self, who: Who, job: T) -> bool {
        let mut waiting = self.lock();
        let own = waiting.by_person.get(&who).map_or(0, VecDeque::len);
        if own >= USER_JOBS_MAX.min(JOBS_MAX - waiting.count) || waiting.is_closed {
            return false;
        }
        if own == 0 {
            waiting.turns.push_back(who);
        }
        waiting.by_person.entry(who).or_default().push_back(job);
        waiting.count += 1;
        self.changed.notify_one();
        true
    }

    /// Waits for a job; `None` once the queue is closed.
    pub(crate) fn pop(&self) -> Option<T> {
        let woken = self.changed.wait_while(self.lock(), |waiting| waiting.count == 0 && !waiting.is_closed);
        let mut waiting = woken.unwrap_or_else(PoisonError::into_inner);
        let who = waiting.turns.pop_front().filter(|_| !waiting.is_closed)?;
        let mut jobs = waiting.by_person.remove(&who)?;
        let job = jobs.pop_front();
        waiting.count -= 1;
        if !jobs.is_empty() {
            waiting.by_person.insert(who, jobs);
            waiting.turns.push_back(who);
        }
        job
    }

    pub(crate) fn close(&self) {
        self.lock().is_closed = true;
        self.changed.notify_all();
    }

    fn lock(&self) -> MutexGuard<'_, Waiting<T>> {
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn five_users_who_flood_the_queue_leave_room_and_a_turn_to_the_sixth() {
        let queue = Queue::new();
        let flood = |n| (0..JOBS_MAX).filter(|_| queue.push((Tenant(0), PersonId([n; 8])), n)).count();
        assert_eq!([1, 2, 3, 4, 5, 6].map(flood), [1_024, 1_024, 1_024, 512, 256, 128]);
        assert_eq!([(); 7].map(|()| queue.pop()), [1, 2, 3, 4, 5, 6, 1].map(Some));
        queue.close();
        assert_eq!(queue.pop(), None);
    }
}
