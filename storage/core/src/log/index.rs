//! The positions of a group's entries: index → offset in a segment.

use std::collections::VecDeque;

use super::layout::Generation;

/// The position of one entry. It takes 24 bytes, so a log of a million entries needs 24 MB of index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The entry's term.
    pub term: u64,
    /// The entry's offset in the segment. [`super::limits::SEGMENT_BYTES_MAX`] keeps it within 32 bits.
    pub offset: u32,
    /// Its encoded length.
    pub len: u32,
    /// Low bits of the segment's generation. At 64 MiB each, 2³² segments hold 256 PiB.
    generation: u32,
}

impl Place {
    /// A place in a segment.
    ///
    /// # Panics
    /// If the offset or length exceeds a segment's limits.
    pub fn new(generation: Generation, offset: u64, len: usize, term: u64) -> Self {
        Self {
            term,
            offset: u32::try_from(offset).expect("a segment is below 4 GiB"),
            len: u32::try_from(len).expect("an entry is below 4 GiB"),
            generation: u32::try_from(generation.0).expect("no log reaches 2^32 segments"),
        }
    }

    /// The segment.
    pub fn generation(&self) -> Generation {
        Generation(u64::from(self.generation))
    }
}

/// The entry does not continue the group's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("entry {found} follows where {expected} is the next")]
pub struct Gap {
    /// The highest index that would have been accepted.
    pub expected: u64,
    /// The index that was added.
    pub found: u64,
}

/// The positions of a group's entries, without gaps.
///
/// Invariant: `places[i]` is entry `first + i`. It grows with the log; [`Places::drop_through`] shortens it from the
/// front.
#[derive(Clone, Debug)]
pub struct Places {
    first: u64,
    places: VecDeque<Place>,
}

impl Default for Places {
    fn default() -> Self {
        Self::after(0)
    }
}

impl Places {
    /// An empty list whose next entry is `index + 1`.
    pub fn after(index: u64) -> Self {
        Self { first: index + 1, places: VecDeque::new() }
    }

    /// The index of the first entry, or of the next entry if the list is empty.
    pub fn first(&self) -> u64 {
        self.first
    }

    /// The index after the last entry.
    pub fn next(&self) -> u64 {
        self.first + self.places.len() as u64
    }

    /// The number of entries that memory is allocated for.
    pub fn held(&self) -> usize {
        self.places.capacity()
    }

    /// Whether there are no entries.
    pub fn is_empty(&self) -> bool {
        self.places.is_empty()
    }

    /// The first entry's place.
    pub fn front(&self) -> Option<&Place> {
        self.places.front()
    }

    /// The position of an entry.
    pub fn get(&self, index: u64) -> Option<Place> {
        self.places.get(usize::try_from(index.checked_sub(self.first)?).ok()?).copied()
    }

    /// Adds one entry and removes everything from its index on, as Raft requires.
    ///
    /// # Errors
    /// [`Gap`] if entries before this one are missing; nothing changes in that case.
    pub fn add(&mut self, index: u64, place: Place) -> Result<(), Gap> {
        if index < self.first || index > self.next() {
            return Err(Gap { expected: self.next(), found: index });
        }
        self.places.truncate((index - self.first) as usize);
        self.places.push_back(place);
        assert!(self.next() == index + 1, "the newest entry ends its group");
        Ok(())
    }

    /// Drops the entries through `index`. Memory is released in steps, so a log that is truncated regularly does not
    /// keep the memory of its largest size.
    pub fn drop_through(&mut self, index: u64) {
        let gone = (index + 1).saturating_sub(self.first).min(self.places.len() as u64);
        self.places.drain(..gone as usize);
        self.first += gone;
        if self.places.capacity() > 4 * self.places.len().max(64) {
            self.places.shrink_to(2 * self.places.len());
        }
    }

    /// The positions of `low..high`, or `None` if any of them is missing.
    pub fn range(&self, low: u64, high: u64) -> Option<impl Iterator<Item = Place> + '_> {
        let from = usize::try_from(low.checked_sub(self.first)?).ok()?;
        let to = usize::try_from(high.checked_sub(self.first)?).ok()?;
        (from <= to && to <= self.places.len()).then(|| self.places.range(from..to).copied())
    }

    /// Terms of the entries below `index`, as runs: the first index of each run and its term.
    pub fn term_runs(&self, index: u64) -> Vec<(u64, u64)> {
        let mut runs: Vec<(u64, u64)> = Vec::new();
        for (at, place) in (self.first..index).zip(&self.places) {
            if runs.last().is_none_or(|run| run.1 != place.term) {
                runs.push((at, place.term));
            }
        }
        runs
    }
}
