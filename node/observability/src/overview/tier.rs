//! Values over time at one resolution.

use std::collections::BTreeMap;

/// The newest slots of equal width. They are aligned to Unix time, so those of different nodes match.
#[derive(Debug)]
pub(super) struct Tier<T> {
    width_ms: u64,
    span_ms: u64,
    /// By start time. Slots without a value take no memory.
    slots: BTreeMap<u64, T>,
}

impl<T: Default> Tier<T> {
    pub(super) fn new(width_ms: u64, slots: u64) -> Self {
        Self { width_ms, span_ms: width_ms * slots, slots: BTreeMap::new() }
    }

    pub(super) fn width_ms(&self) -> u64 {
        self.width_ms
    }

    /// Returns the slot that contains the present. Drops slots that are too old, and those that lie far in the future
    /// because the clock was set back.
    pub(super) fn at(&mut self, unix_ms: u64) -> &mut T {
        let start = unix_ms - unix_ms % self.width_ms;
        if !self.slots.contains_key(&start) {
            self.slots.retain(|other, _| other + self.span_ms > start && *other <= start + self.width_ms);
        }
        self.slots.entry(start).or_default()
    }

    /// Returns the slots that start at `from` or later, with their start times.
    pub(super) fn since(&self, from: u64) -> impl Iterator<Item = (u64, &T)> {
        self.slots.range(from..).map(|(start, slot)| (*start, slot))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tier_keeps_its_newest_slots_even_if_the_clock_jumps() {
        let mut tier = Tier::<u32>::new(10, 3);
        (0..100).for_each(|ms| *tier.at(ms) += 1);
        assert_eq!(tier.since(0).collect::<Vec<_>>(), [(70, &10), (80, &10), (90, &10)]);
        *tier.at(25) += 1;
        assert_eq!(tier.since(0).collect::<Vec<_>>(), [(20, &1)]);
    }
}
