//! Storage for connections in blocks. A connection takes over 6 KB: an allocator would round each up by a tenth, and a
//! growing array would have to copy gigabytes.

/// Entries per block: 64 × 6.2 KB = 400 KB.
const BLOCK: usize = 64;

struct Block<T> {
    /// Empty when no entry is in use.
    places: Box<[Option<T>]>,
    used: usize,
}

/// Entries by index. The caller assigns the indices, lowest first.
pub(super) struct Places<T> {
    blocks: Vec<Block<T>>,
    used: usize,
}

impl<T> Places<T> {
    pub(super) fn new() -> Self {
        Self { blocks: Vec::new(), used: 0 }
    }

    /// Adds an entry at a free index.
    pub(super) fn insert(&mut self, index: u32, entry: T) {
        let (block, place) = split(index);
        if self.blocks.len() <= block {
            self.blocks.resize_with(block + 1, || Block { places: Box::default(), used: 0 });
        }
        let block = &mut self.blocks[block];
        if block.used == 0 {
            block.places = (0..BLOCK).map(|_| None).collect();
        }
        assert!(block.places[place].replace(entry).is_none(), "an index is given out once at a time");
        block.used += 1;
        self.used += 1;
    }

    pub(super) fn get_mut(&mut self, index: u32) -> Option<&mut T> {
        let (block, place) = split(index);
        self.blocks.get_mut(block)?.places.get_mut(place)?.as_mut()
    }

    /// Removes an entry. A block without entries is freed.
    pub(super) fn remove(&mut self, index: u32) -> Option<T> {
        let (block, place) = split(index);
        let block = self.blocks.get_mut(block)?;
        let entry = block.places.get_mut(place)?.take()?;
        block.used -= 1;
        self.used -= 1;
        if block.used == 0 {
            block.places = Box::default();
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
            let places = block.places.iter().enumerate().filter(|(_, place)| place.is_some());
            places.map(move |(place, _)| (number * BLOCK + place) as u32)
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
        let mut places = Places::new();
        [3, 64, 200].into_iter().for_each(|index| places.insert(index, index));
        assert_eq!(places.indices().collect::<Vec<_>>(), [3, 64, 200]);
        assert_eq!([64, 65, 9_999].map(|index| places.get_mut(index).copied()), [Some(64), None, None]);
        assert_eq!((places.remove(64), places.remove(64), places.len()), (Some(64), None, 2));
        assert!(places.blocks[1].places.is_empty());
        places.insert(64, 7);
        assert_eq!(places.get_mut(64), Some(&mut 7));
    }
}
