//! Storage whose keys become stale when their entry is removed.

/// The key of an entry in a [`Slab`]: index and generation. The key of a removed entry does not find a later entry at
/// the same index, until the 32-bit generation of that index has wrapped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    /// Index in the slab.
    pub index: u32,
    /// Number of times the index was reused.
    pub generation: u32,
}

impl Key {
    /// Packs index and generation into one number, for poll tokens and session references.
    pub fn to_u64(self) -> u64 {
        u64::from(self.generation) << 32 | u64::from(self.index)
    }

    /// Unpacks a key from [`Key::to_u64`].
    pub fn from_u64(bits: u64) -> Self {
        Self { index: bits as u32, generation: (bits >> 32) as u32 }
    }
}

#[derive(Clone, Debug)]
enum Slot<T> {
    Free { next: u32, generation: u32 },
    Used { value: T, generation: u32 },
}

/// End of the free list.
const NONE: u32 = u32::MAX;

/// Entries in one growing array of at most `limit` entries. The index freed last is reused first.
#[derive(Clone, Debug)]
pub struct Slab<T> {
    slots: Vec<Slot<T>>,
    free: u32,
    used: u32,
    limit: u32,
}

impl<T> Slab<T> {
    /// An empty slab for at most `limit` entries.
    pub fn new(limit: u32) -> Self {
        assert!(limit < NONE, "the last index marks the end of the free list");
        Self { slots: Vec::new(), free: NONE, used: 0, limit }
    }

    /// Adds an entry.
    ///
    /// # Errors
    /// [`crate::Full`] with the value if the slab holds `limit` entries.
    pub fn insert(&mut self, value: T) -> Result<Key, crate::Full<T>> {
        if self.used >= self.limit {
            return Err(crate::Full(value));
        }
        self.used += 1;
        if self.free == NONE {
            let index = self.slots.len() as u32;
            self.slots.push(Slot::Used { value, generation: 0 });
            return Ok(Key { index, generation: 0 });
        }
        let index = self.free;
        let slot = &mut self.slots[index as usize];
        let Slot::Free { next, generation } = *slot else { unreachable!("the free list links free slots") };
        self.free = next;
        *slot = Slot::Used { value, generation };
        Ok(Key { index, generation })
    }

    /// Removes an entry; `None` if the key is stale.
    pub fn remove(&mut self, key: Key) -> Option<T> {
        self.get(key)?;
        let slot = &mut self.slots[key.index as usize];
        let free = Slot::Free { next: self.free, generation: key.generation.wrapping_add(1) };
        let Slot::Used { value, .. } = core::mem::replace(slot, free) else {
            unreachable!("get() found the entry")
        };
        self.free = key.index;
        self.used -= 1;
        Some(value)
    }

    /// The entry; `None` if the key is stale.
    pub fn get(&self, key: Key) -> Option<&T> {
        match self.slots.get(key.index as usize)? {
            Slot::Used { value, generation } if *generation == key.generation => Some(value),
            _ => None,
        }
    }

    /// The entry; `None` if the key is stale.
    pub fn get_mut(&mut self, key: Key) -> Option<&mut T> {
        match self.slots.get_mut(key.index as usize)? {
            Slot::Used { value, generation } if *generation == key.generation => Some(value),
            _ => None,
        }
    }

    /// The current key of an index, if it is in use.
    pub fn key_at(&self, index: u32) -> Option<Key> {
        match self.slots.get(index as usize)? {
            Slot::Used { generation, .. } => Some(Key { index, generation: *generation }),
            Slot::Free { .. } => None,
        }
    }

    /// One more than the highest index ever used; the bound for iterating over all indexes.
    pub fn index_end(&self) -> u32 {
        self.slots.len() as u32
    }

    /// Bytes allocated for the array.
    pub fn allocated_bytes(&self) -> usize {
        self.slots.capacity() * size_of::<Slot<T>>()
    }

    /// Number of entries.
    pub fn len(&self) -> usize {
        self.used as usize
    }

    /// Whether the slab is empty.
    pub fn is_empty(&self) -> bool {
        self.used == 0
    }

    /// Entries in order of their index.
    pub fn iter(&self) -> impl Iterator<Item = (Key, &T)> {
        self.slots.iter().enumerate().filter_map(|(index, slot)| match slot {
            Slot::Used { value, generation } => {
                Some((Key { index: index as u32, generation: *generation }, value))
            }
            Slot::Free { .. } => None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_of_removed_entries_find_nothing() {
        let mut slab = Slab::new(2);
        let a = slab.insert("a").expect("room");
        let b = slab.insert("b").expect("room");
        assert_eq!(slab.insert("c"), Err(crate::Full("c")));
        assert_eq!(slab.remove(a), Some("a"));
        let c = slab.insert("c").expect("room");
        assert_eq!(slab.remove(a), None);
        assert_eq!((c.index, slab.get(a)), (a.index, None));
        assert_eq!(slab.iter().collect::<Vec<_>>(), [(c, &"c"), (b, &"b")]);
        assert_eq!(Key::from_u64(c.to_u64()), c);
    }
}
