//! A keyed hash for look-up tables. An attacker may choose ids, so tables are keyed with the node's seed. The standard
//! library's hasher would get its key from the operating system, and the core must not depend on that.

use core::hash::{BuildHasher, Hash, Hasher};
use std::collections::HashMap;

/// A table for look-ups only. Its iteration order must never matter.
pub(crate) type Table<K, V> = HashMap<K, V, Keyed>;

/// A table for millions of entries. A [`Table`] that grows moves all its entries at once, which blocks a loop for long enough
/// to cause elections. Here, one segment grows at a time.
pub(crate) struct SegmentedTable<K, V> {
    keyed: Keyed,
    segments: Box<[Table<K, V>]>,
}

const SEGMENTS: usize = 256;

impl<K: Eq + Hash, V> SegmentedTable<K, V> {
    pub(crate) fn new(keyed: Keyed) -> Self {
        Self { keyed, segments: (0..SEGMENTS).map(|_| Table::with_hasher(keyed)).collect() }
    }

    /// A table uses the lowest and the highest bits of the hash, so this takes those in the middle.
    fn segment_of(&self, key: &K) -> usize {
        (self.keyed.hash_one(key) >> 32) as usize % SEGMENTS
    }

    pub(crate) fn get(&self, key: &K) -> Option<&V> {
        self.segments[self.segment_of(key)].get(key)
    }

    pub(crate) fn insert(&mut self, key: K, value: V) -> Option<V> {
        self.segments[self.segment_of(&key)].insert(key, value)
    }

    pub(crate) fn remove(&mut self, key: &K) -> Option<V> {
        self.segments[self.segment_of(key)].remove(key)
    }
}

/// Builds hashers that share one key.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Keyed {
    key: u64,
}

impl Keyed {
    pub(crate) fn new(seed: u64) -> Self {
        Self { key: fold(seed ^ 0x243f_6a88_85a3_08d3, 0x9e37_79b9_7f4a_7c15) | 1 }
    }
}

impl BuildHasher for Keyed {
    type Hasher = Folded;

    fn build_hasher(&self) -> Folded {
        Folded { state: self.key, key: self.key }
    }
}

/// Multiply and fold (the halves of the 128-bit product are xored), as in wyhash and foldhash, with its own key.
pub(crate) struct Folded {
    state: u64,
    key: u64,
}

impl Hasher for Folded {
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.write_u64(u64::from_le_bytes(*word));
        }
        if !rest.is_empty() {
            let mut word = [0u8; 8];
            word[..rest.len()].copy_from_slice(rest);
            self.write_u64(u64::from_le_bytes(word));
        }
    }

    fn write_u64(&mut self, word: u64) {
        self.state = fold(self.state ^ word, self.key ^ 0xa076_1d64_78bd_642f);
    }

    fn write_usize(&mut self, word: usize) {
        // The length prefix of a fixed-size id adds no information.
        self.state = self.state.wrapping_add(word as u64);
    }

    fn finish(&self) -> u64 {
        fold(self.state, self.key)
    }
}

fn fold(a: u64, b: u64) -> u64 {
    let product = u128::from(a).wrapping_mul(u128::from(b));
    (product as u64) ^ ((product >> 64) as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_segment_holds_much_of_a_table() {
        let mut table = SegmentedTable::new(Keyed::new(1));
        (0..100_000_u128).for_each(|id| assert_eq!(table.insert(id.to_be_bytes(), id), None));
        assert!(table.segments.iter().all(|segment| segment.len() < 1_000));
        assert_eq!(table.remove(&7_u128.to_be_bytes()), Some(7));
        assert_eq!([7_u128, 8].map(|id| table.get(&id.to_be_bytes())), [None, Some(&8)]);
    }

    #[test]
    fn the_hash_depends_on_the_seed() {
        let of = |seed, id: [u8; 16]| Keyed::new(seed).hash_one(id);
        assert_eq!(of(1, [7; 16]), of(1, [7; 16]));
        assert_ne!(of(1, [7; 16]), of(2, [7; 16]));
        let mut seen: Vec<_> = (0..=255u8).map(|b| of(9, [b; 16])).collect();
        seen.sort_unstable();
        seen.dedup();
        assert_eq!(seen.len(), 256);
    }
}
