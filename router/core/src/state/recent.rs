//! Orders the recent events of all channels by age, so that the oldest flushed event is evicted first.

use throng_base::{ChunkedDeque, Key};

/// Keys per allocation: 32 KiB.
const KEYS_PER_CHUNK: usize = 4_096;

/// The cache keys of the channels of recent events, in the order the events were applied or read. A key stands for the oldest
/// event of its channel. So a channel never has more keys that count as flushed than flushed events.
#[derive(Debug, Default)]
pub(crate) struct Recent {
    order: ChunkedDeque<Key, KEYS_PER_CHUNK>,
    /// Total size in bytes. Invariant: the sum passed to [`Recent::add`] minus the sum passed to [`Recent::forget`].
    bytes: usize,
    /// Number of events removed so far, which is also the number of the first remaining one.
    gone: u64,
    /// Number of events that are flushed, counted like `gone`.
    flushed: u64,
}

impl Recent {
    /// Adds an event.
    pub(crate) fn add(&mut self, channel: Key, bytes: usize) {
        self.order.push_back(channel);
        self.bytes += bytes;
    }

    /// The number to report once the batch that is being cut is flushed. The batch contains all events added so far.
    pub(crate) fn mark(&self) -> u64 {
        self.gone + self.order.len() as u64
    }

    /// Records that all events up to `mark` are flushed.
    pub(crate) fn flushed(&mut self, mark: u64) {
        assert!(mark >= self.flushed, "batches are flushed in order");
        self.flushed = mark;
    }

    /// Whether more than `limit` bytes are in memory. The keys count, because they outlast the events of an evicted channel.
    pub(crate) fn exceeds(&self, limit: usize) -> bool {
        self.bytes + self.order.len() * size_of::<Key>() > limit
    }

    /// The channel whose oldest event must be evicted, if more than `limit` bytes are in memory.
    pub(crate) fn evict(&mut self, limit: usize) -> Option<Key> {
        if !self.exceeds(limit) || self.gone >= self.flushed {
            return None;
        }
        let channel = self.order.pop_front()?;
        self.gone += 1;
        Some(channel)
    }

    /// Records that events of this total size were evicted.
    pub(crate) fn forget(&mut self, bytes: usize) {
        assert!(bytes <= self.bytes, "only added events leave");
        self.bytes -= bytes;
    }

    /// Bytes in memory.
    pub(crate) fn bytes(&self) -> usize {
        self.bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_oldest_flushed_events_are_evicted_first_and_no_unflushed_ones() {
        let key = |index| Key { index, generation: 0 };
        let mut recent = Recent::default();
        recent.add(key(1), 10);
        recent.add(key(2), 10);
        let mark = recent.mark();
        recent.add(key(3), 10);
        assert_eq!(recent.evict(0), None);
        recent.flushed(mark);
        assert_eq!(recent.evict(30 + 3 * size_of::<Key>()), None);
        for n in [1, 2] {
            assert_eq!(recent.evict(0), Some(key(n)));
            recent.forget(10);
        }
        assert_eq!((recent.evict(0), recent.bytes()), (None, 10));
    }

    #[test]
    fn the_keys_of_evicted_channels_do_not_pile_up() {
        let mut recent = Recent::default();
        for index in 0..1_000 {
            recent.add(Key { index, generation: 0 }, 10);
            recent.flushed(recent.mark());
            recent.forget(10);
            while recent.evict(10 * size_of::<Key>()).is_some() {}
        }
        assert_eq!(recent.order.len(), 10);
    }
}
