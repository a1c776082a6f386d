//! Decoded objects in memory. Dirty objects stay until they are written. Clean ones are evicted by the clock algorithm:
//! an object that was used since the hand last passed is spared once.

use core::hash::Hash;

use throng_base::{Key, Slab};

use crate::hash::{Keyed, SegmentedTable};

/// An object the cache can hold.
pub(crate) trait Object {
    /// The key type.
    type Id: Copy + Eq + Hash;

    /// Approximate memory used by the object.
    fn bytes(&self) -> usize;
}

/// Objects by id.
pub(crate) struct Cache<V: Object> {
    entries: Slab<Box<Entry<V>>>,
    key_by_id: SegmentedTable<V::Id, Key>,
    /// Objects changed since the last batch was cut, in the order of their first change.
    dirty: Vec<Key>,
    /// Invariant: the sum of the entries' `bytes`.
    bytes: usize,
    /// Bytes added since the last call of [`Cache::shrink`].
    growth: usize,
    hand: u32,
    /// Number of slab places ever used, over which the hand moves.
    places: u32,
}

struct Entry<V: Object> {
    id: V::Id,
    value: V,
    bytes: usize,
    was_used: bool,
    is_dirty: bool,
    /// The batch that last wrote the object, which may be evicted once that batch is written.
    batch: u64,
}

/// Maximum number of objects in memory; far above what the byte limit allows.
const ENTRIES_MAX: u32 = 1 << 28;

/// Places that the hand may pass in every call. They are few, so that no call takes long.
const STEPS_MIN: usize = 128;

/// The hand may pass another place for this many new bytes, or else a turn that loads thousands of objects would outrun it.
/// An object takes more than 1 KiB, so the hand keeps up while a quarter of its steps evict one.
const BYTES_PER_STEP: usize = 256;

impl<V: Object> Cache<V> {
    pub(crate) fn new(keyed: Keyed) -> Self {
        Self {
            entries: Slab::new(ENTRIES_MAX),
            key_by_id: SegmentedTable::new(keyed),
            dirty: Vec::new(),
            bytes: 0,
            growth: 0,
            hand: 0,
            places: 0,
        }
    }

    /// Finds an object in memory and marks it as used.
    pub(crate) fn find(&mut self, id: &V::Id) -> Option<Key> {
        let key = *self.key_by_id.get(id)?;
        self.entries.get_mut(key).expect("the table names entries").was_used = true;
        Some(key)
    }

    /// Finds an object in memory without marking it as used.
    pub(crate) fn peek(&self, id: &V::Id) -> Option<&V> {
        self.get(*self.key_by_id.get(id)?)
    }

    /// Adds an object that is not in memory yet.
    pub(crate) fn insert(&mut self, id: V::Id, value: V) -> Key {
        let bytes = value.bytes();
        let entry = Entry { id, value, bytes, was_used: true, is_dirty: false, batch: 0 };
        let Ok(key) = self.entries.insert(Box::new(entry)) else {
            unreachable!("the byte limit is met long before {ENTRIES_MAX} objects")
        };
        let before = self.key_by_id.insert(id, key);
        assert_eq!(before, None, "an object is in memory once");
        self.bytes += bytes;
        self.growth += bytes;
        self.places = self.places.max(key.index + 1);
        key
    }

    pub(crate) fn get(&self, key: Key) -> Option<&V> {
        self.entries.get(key).map(|entry| &entry.value)
    }

    pub(crate) fn get_mut(&mut self, key: Key) -> Option<&mut V> {
        self.entries.get_mut(key).map(|entry| &mut entry.value)
    }

    /// Takes note of the present size of an object.
    pub(crate) fn weigh(&mut self, key: Key) {
        let entry = self.entries.get_mut(key).expect("only an object in memory changes");
        let bytes = entry.value.bytes();
        self.bytes = self.bytes + bytes - entry.bytes;
        self.growth += bytes.saturating_sub(entry.bytes);
        entry.bytes = bytes;
    }

    /// Marks an object as changed; returns true if it was clean.
    pub(crate) fn changed(&mut self, key: Key) -> bool {
        self.weigh(key);
        let entry = self.entries.get_mut(key).expect("it was just weighed");
        let was_clean = !entry.is_dirty;
        if was_clean {
            entry.is_dirty = true;
            self.dirty.push(key);
        }
        was_clean
    }

    /// Passes every dirty object to `write`. The objects are then clean, but stay in memory until `batch` is written.
    pub(crate) fn cut(&mut self, batch: u64, mut write: impl FnMut(&mut V)) {
        for key in core::mem::take(&mut self.dirty) {
            let entry = self.entries.get_mut(key).expect("dirty objects stay in memory");
            entry.is_dirty = false;
            entry.batch = batch;
            write(&mut entry.value);
        }
    }

    /// Evicts objects that are clean, written and not recently used, until at most `limit` bytes remain or the hand has
    /// used up its steps.
    pub(crate) fn shrink(&mut self, limit: usize, written: u64, mut dropped: impl FnMut(&V)) {
        let earned = STEPS_MIN + core::mem::take(&mut self.growth) / BYTES_PER_STEP;
        let mut steps = earned.min(2 * self.places as usize); // a third round would find nothing new
        while self.bytes > limit && steps > 0 {
            steps -= 1;
            self.hand = (self.hand + 1) % self.places;
            let Some(key) = self.entries.key_at(self.hand) else { continue };
            let entry = self.entries.get_mut(key).expect("key_at names entries");
            if entry.was_used || entry.is_dirty || entry.batch > written {
                entry.was_used = false;
                continue;
            }
            let entry = self.entries.remove(key).expect("it was there");
            self.key_by_id.remove(&entry.id);
            self.bytes -= entry.bytes;
            dropped(&entry.value);
        }
    }

    /// Drops all objects for which `is_doomed` returns true, even changed ones.
    pub(crate) fn forget(&mut self, is_doomed: impl Fn(&V) -> bool, mut dropped: impl FnMut(&V)) {
        for key in (0..self.places).filter_map(|place| self.entries.key_at(place)).collect::<Vec<_>>() {
            let entry = self.entries.get(key).expect("key_at names entries");
            if !is_doomed(&entry.value) {
                continue;
            }
            let entry = self.entries.remove(key).expect("it was there");
            self.key_by_id.remove(&entry.id);
            self.bytes -= entry.bytes;
            dropped(&entry.value);
        }
        let entries = &self.entries;
        self.dirty.retain(|key| entries.get(*key).is_some());
    }

    /// Estimated bytes in memory.
    pub(crate) fn bytes(&self) -> usize {
        self.bytes
    }

    /// Number of objects in memory.
    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Thing(usize);

    impl Object for Thing {
        type Id = u32;

        fn bytes(&self) -> usize {
            self.0
        }
    }

    #[test]
    fn only_clean_written_unused_objects_leave() {
        let mut cache = Cache::new(Keyed::new(1));
        let keys: Vec<_> = (0..4).map(|id| cache.insert(id, Thing(10))).collect();
        assert!(cache.changed(keys[1]));
        assert!(!cache.changed(keys[1]));
        cache.cut(7, |_| {});
        assert!(cache.changed(keys[2]));
        let mut gone = 0;
        cache.shrink(0, 6, |_| gone += 1); // the first round spares used objects, the second drops two
        assert_eq!((gone, cache.len()), (2, 2));
        assert!(cache.get(keys[1]).is_some() && cache.get(keys[2]).is_some());
        cache.shrink(0, 7, |_| gone += 1);
        assert_eq!((gone, cache.len()), (3, 1));
        assert_eq!(cache.find(&2), Some(keys[2]));
        assert_eq!(cache.find(&1), None);
    }

    #[test]
    fn eviction_keeps_up_with_turns_that_load_many_objects() {
        let mut cache = Cache::new(Keyed::new(1));
        for turn in 0..50 {
            (0..1_000).for_each(|id| _ = cache.insert(turn * 1_000 + id, Thing(1_024)));
            cache.shrink(5_000 * 1_024, 0, |_| {});
            assert!(cache.len() <= 7_000, "{} objects after turn {turn}", cache.len());
        }
    }

    #[test]
    fn forgotten_objects_are_removed_even_if_changed() {
        let mut cache = Cache::new(Keyed::new(1));
        let keys: Vec<_> = (0..4).map(|id| cache.insert(id, Thing(10 + id as usize % 2))).collect();
        keys.iter().for_each(|&key| assert!(cache.changed(key)));
        let mut bytes = 0;
        cache.forget(|thing| thing.0 == 11, |thing| bytes += thing.0);
        assert_eq!((bytes, cache.len(), cache.bytes(), cache.find(&1)), (22, 2, 20, None));
        let mut written = 0;
        cache.cut(1, |thing| written += thing.0);
        assert_eq!(written, 20);
    }

    #[test]
    fn grown_objects_are_weighed_again() {
        let mut cache = Cache::new(Keyed::new(1));
        let key = cache.insert(1, Thing(10));
        cache.get_mut(key).expect("inserted").0 = 50;
        cache.changed(key);
        assert_eq!(cache.bytes, 50);
    }
}
