//! The queue of future events, ordered by virtual time.

use core::cmp::Reverse;
use std::collections::BinaryHeap;

use throng_base::Instant;

/// A queue ordered by time. Events at the same time are returned in the order in which they were added. A postponed
/// event keeps its place in that order.
pub(crate) struct Queue<T> {
    heap: BinaryHeap<Reverse<Scheduled<T>>>,
    pushed: u64,
}

/// An event and its time.
pub(crate) struct Scheduled<T> {
    pub(crate) at: Instant,
    number: u64,
    pub(crate) what: T,
}

impl<T> Default for Queue<T> {
    fn default() -> Self {
        Self { heap: BinaryHeap::new(), pushed: 0 }
    }
}

impl<T> Queue<T> {
    pub(crate) fn push(&mut self, at: Instant, what: T) {
        self.pushed += 1;
        self.heap.push(Reverse(Scheduled { at, number: self.pushed, what }));
    }

    /// Returns the next event.
    pub(crate) fn pop(&mut self) -> Option<Scheduled<T>> {
        self.heap.pop().map(|Reverse(next)| next)
    }

    /// Postpones an event. It stays ahead of all events that were added later and are due at the same time. On an
    /// ordered path, a message that has to wait must never be overtaken, no matter how often it is postponed.
    pub(crate) fn put_off(&mut self, until: Instant, scheduled: Scheduled<T>) {
        self.heap.push(Reverse(Scheduled { at: until, ..scheduled }));
    }
}

impl<T> PartialEq for Scheduled<T> {
    fn eq(&self, other: &Self) -> bool {
        (self.at, self.number) == (other.at, other.number)
    }
}

impl<T> Eq for Scheduled<T> {}

impl<T> PartialOrd for Scheduled<T> {
    fn partial_cmp(&self, other: &Self) -> Option<core::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl<T> Ord for Scheduled<T> {
    fn cmp(&self, other: &Self) -> core::cmp::Ordering {
        (self.at, self.number).cmp(&(other.at, other.number))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rest(mut queue: Queue<&'static str>) -> Vec<&'static str> {
        core::iter::from_fn(|| queue.pop().map(|next| next.what)).collect()
    }

    #[test]
    fn events_are_ordered_by_time_and_then_by_insertion() {
        let mut queue = Queue::default();
        queue.push(Instant(2), "third");
        queue.push(Instant(1), "first");
        queue.push(Instant(1), "second");
        assert_eq!(rest(queue), ["first", "second", "third"]);
    }

    /// One pause extends another, so the first message waits twice and the second one once.
    #[test]
    fn postponed_events_keep_their_order() {
        let mut queue = Queue::default();
        queue.push(Instant(1), "first");
        queue.push(Instant(3), "second");
        let first = queue.pop().expect("pushed");
        queue.put_off(Instant(4), first);
        let second = queue.pop().expect("pushed");
        assert_eq!(second.what, "second");
        queue.put_off(Instant(9), second);
        let first = queue.pop().expect("put off");
        queue.put_off(Instant(9), first);
        assert_eq!(rest(queue), ["first", "second"]);
    }
}
