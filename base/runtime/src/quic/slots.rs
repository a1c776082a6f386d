//! Storage for connections in blocks. A connection takes over 4 KB: an allocator would round each up by a tenth, and a
//! growing array would have to copy gigabytes.

/// Entries per block: 64 × 4.3 KB = 275 KB.
const BLOCK: usize = 64;

struct Block<T> {
    /// Empty when no entry is in use.
    slots: Box<[Option<T>]>,
    used: usize,
}

/// Entries by index. The caller assigns the indices, lowest first.
pub(super) struct Slots<T> {
    blocks: Vec<Block<T>>,
    used: usize,
}

impl<T> Slots<T> {
    pub(super) fn new() -> Self {
        Self { blocks: Vec::new(), used: 0 }
    }

    /// Adds an entry at a free index.
    pub(super) fn insert(&mut self, index: u32, entry: T) {
        let (block, slot) = split(index);
        if self.blocks.len() <= block {
            self.blocks.resize_with(block + 1, || Block { slots: Box::default(), used: 0 });
        }
        let block = &mut self.blocks[block];
        if block.used == 0 {
            block.slots = (0..BLOCK).map(|_| None).collect();
        }
        assert!(block.slots[slot].replace(entry).is_none(), "an index is given out once at a time");
        block.used += 1;
        self.used += 1;
    }

    pub(super) fn get_mut(&mut self, index: u32) -> Option<&mut T> {
        let (block, slot) = split(index);
        self.blocks.get_mut(block)?.slots.get_mut(slot)?.as_mut()
    }

    /// Removes an entry. A block without entries is freed.
    pub(super) fn remove(&mut self, index: u32) -> Option<T> {
        let (block, slot) = split(index);
        let block = self.blocks.get_mut(block)?;
        let entry = block.slots.get_mut(slot)?.take()?;
        block.used -= 1;
        self.used -= 1;
        if block.used == 0 {
            block.slots = Box::default();
        }
        Some(entry)
    }

    /// Returns the number of entries.
    pub(super) fn len(&self) -> usize {
        self.used
    }

    /// Returns the indices in use, in ascending order.
    pub(super) fn indices(&self) -> impl Iterator<Item = u32> {
        let blocks = self.blocks.iter().enumerate();
        blocks.flat_map(|(number, block)| {
            let slots = block.slots.iter().enumerate().filter(|(_, slot)| slot.is_some());
            slots.map(move |(slot, _)| (number * BLOCK + slot) as u32)
        })
    }
}

fn split(index: u32) -> (usize, usize) {
    (index as usize / BLOCK, index as usize % BLOCK)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_found_by_index_and_empty_blocks_are_freed() {
        let mut slots = Slots::new();
        [3, 64, 200].into_iter().for_each(|index| slots.insert(index, index));
        assert_eq!(slots.indices().collect::<Vec<_>>(), [3, 64, 200]);
        assert_eq!([64, 65, 9_999].map(|index| slots.get_mut(index).copied()), [Some(64), None, None]);
        assert_eq!((slots.remove(64), slots.remove(64), slots.len()), (Some(64), None, 2));
        assert!(slots.blocks[1].slots.is_empty());
        slots.insert(64, 7);
        assert_eq!(slots.get_mut(64), Some(&mut 7));
    }
}
