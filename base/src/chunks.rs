//! A queue that grows without moving what it holds.

use std::collections::VecDeque;

/// A first-in first-out sequence in chunks of `N` items. A full `VecDeque` moves everything into twice the room: with a
/// million items, that takes tens of milliseconds, and queues that grow at the same rate pause at the same time. This
/// type allocates a chunk for every `N` items and frees it with them; only the list of chunks ever moves. A short
/// sequence takes as little memory as a `VecDeque`.
#[derive(Clone, Debug)]
pub struct ChunkedDeque<T, const N: usize> {
    /// Invariant: no chunk is empty or longer than `N`; all except the first and the last have exactly `N` items.
    chunks: VecDeque<VecDeque<T>>,
    len: usize,
}

impl<T, const N: usize> ChunkedDeque<T, N> {
    /// An empty sequence; it allocates nothing.
    pub const fn new() -> Self {
        const { assert!(N > 0, "a chunk holds something") };
        Self { chunks: VecDeque::new(), len: 0 }
    }

    /// Number of items.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Whether there is no item.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Number of places that are allocated and hold no item.
    pub fn spare(&self) -> usize {
        let spare = |chunk: Option<&VecDeque<T>>| chunk.map_or(0, |chunk| chunk.capacity() - chunk.len());
        spare(self.chunks.front()) + spare(self.chunks.back().filter(|_| self.chunks.len() > 1))
    }

    /// Appends an item.
    pub fn push_back(&mut self, item: T) {
        match self.chunks.back_mut().filter(|chunk| chunk.len() < N) {
            Some(chunk) => chunk.push_back(item),
            None => {
                // A short sequence has one chunk, which grows as needed.
                let room = if self.chunks.is_empty() { 0 } else { N };
                let mut chunk = VecDeque::with_capacity(room);
                chunk.push_back(item);
                self.chunks.push_back(chunk);
            }
        }
        self.len += 1;
    }

    /// Takes the oldest item.
    pub fn pop_front(&mut self) -> Option<T> {
        let chunk = self.chunks.front_mut()?;
        let item = chunk.pop_front();
        if chunk.is_empty() {
            self.chunks.pop_front();
        }
        if self.chunks.is_empty() {
            self.chunks = VecDeque::new(); // release the memory of an empty sequence
        }
        self.len -= 1;
        item
    }

    /// The newest item.
    pub fn back(&self) -> Option<&T> {
        self.chunks.back()?.back()
    }

    /// The item at `index`, counted from the oldest.
    pub fn get(&self, index: usize) -> Option<&T> {
        let (chunk, within) = self.place(index);
        self.chunks.get(chunk)?.get(within)
    }

    /// The item at `index`, counted from the oldest, to be changed in place.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        let (chunk, within) = self.place(index);
        self.chunks.get_mut(chunk)?.get_mut(within)
    }

    /// Items from `index` on, oldest first; empty if there are fewer.
    pub fn iter_from(&self, index: usize) -> impl Iterator<Item = &T> {
        let (chunk, within) = self.place(index);
        let first = self.chunks.get(chunk).filter(|chunk| within < chunk.len());
        let rest = self.chunks.iter().skip(chunk.saturating_add(1)).flatten();
        first.into_iter().flat_map(move |chunk| chunk.range(within..)).chain(rest)
    }

    /// Items from oldest to newest.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.chunks.iter().flatten()
    }

    /// The chunk of an item and its index within the chunk.
    fn place(&self, index: usize) -> (usize, usize) {
        let first = self.chunks.front().map_or(0, VecDeque::len);
        match index.checked_sub(first) {
            None => (0, index),
            Some(after) => (1 + after / N, after % N),
        }
    }
}

impl<T, const N: usize> Default for ChunkedDeque<T, N> {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Rng;

    #[test]
    fn behaves_like_a_deque() {
        for seed in 0..200 {
            let mut rng = Rng::new(seed);
            let mut ours = ChunkedDeque::<_, 4>::new();
            let mut model = VecDeque::new();
            for number in 0..200 {
                if rng.below(5) < 3 {
                    ours.push_back(number);
                    model.push_back(number);
                } else {
                    assert_eq!(ours.pop_front(), model.pop_front(), "seed {seed}");
                }
                let index = rng.below(40) as usize;
                if let Some(item) = ours.get_mut(index) {
                    *item += 1_000;
                    model[index] += 1_000;
                }
                assert_eq!((ours.len(), ours.is_empty()), (model.len(), model.is_empty()), "seed {seed}");
                assert_eq!((ours.back(), ours.get(index)), (model.back(), model.get(index)), "seed {seed}");
                assert!(ours.iter().eq(model.iter()), "seed {seed}");
                assert!(ours.iter_from(index).eq(model.iter().skip(index)), "seed {seed}");
            }
        }
    }

    #[test]
    fn items_never_move() {
        let mut deque = ChunkedDeque::<u64, 8>::new();
        (0..16).for_each(|item| deque.push_back(item));
        let at =
            |deque: &ChunkedDeque<u64, 8>, index| std::ptr::from_ref(deque.get(index).expect("it is there"));
        let first = at(&deque, 0);
        let last = at(&deque, 15);
        (16..10_000).for_each(|item| deque.push_back(item));
        assert_eq!((at(&deque, 0), at(&deque, 15)), (first, last));
    }

    #[test]
    fn an_emptied_deque_owns_no_memory() {
        let mut deque = ChunkedDeque::<u64, 8>::new();
        (0..100).for_each(|item| deque.push_back(item));
        assert_eq!((0..100).map_while(|_| deque.pop_front()).count(), 100);
        assert_eq!((deque.chunks.capacity(), deque.pop_front()), (0, None));
    }
}
