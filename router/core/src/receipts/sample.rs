//! A sample of the read marks of a channel, whose size does not depend on the number of readers.

use std::collections::BTreeMap;

use throng_wire::frame::ReadCount;
use throng_wire::ids::Seq;
use throng_wire::limits::AUDIENCE_READS_MAX;

use crate::limits::AUDIENCE_SAMPLE;

/// The marks of the [`AUDIENCE_SAMPLE`] readers with the lowest hashes. The highest of these hashes shows which share of all readers
/// they are (Bar-Yossef et al., "Counting distinct elements in a data stream", 2002).
#[derive(Debug, Default)]
pub(super) struct Sample {
    marks: BTreeMap<u64, Seq>,
    is_partial: bool,
}

impl Sample {
    pub(super) fn add(&mut self, reader: u64, read: Seq) {
        let mark = self.marks.entry(reader).or_default();
        *mark = read.max(*mark);
        if self.marks.len() > AUDIENCE_SAMPLE {
            self.marks.pop_last();
            self.is_partial = true;
        }
    }

    /// The numbers of readers, in steps of about equal height. None is above `members`.
    pub(super) fn counts(&self, members: u32) -> Vec<ReadCount> {
        let share = self.marks.keys().next_back().filter(|_| self.is_partial).map_or(u64::MAX, |hash| *hash);
        let mut marks: Vec<_> = self.marks.values().copied().collect();
        marks.sort_unstable_by(|one, other| other.cmp(one));
        let step = marks.len().div_ceil(AUDIENCE_READS_MAX).max(1);
        let mut counts = Vec::new();
        for &seq in marks.chunks(step).filter_map(<[_]>::last) {
            let sampled = marks.partition_point(|mark| *mark >= seq) as u128;
            let count = ((sampled << 64) / (u128::from(share) + 1)).min(members.into()) as u32;
            counts.push(ReadCount { seq, count });
        }
        counts.dedup_by_key(|it| it.count);
        counts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_million_readers_are_estimated_from_a_sample() {
        // SPEC W-AUD-3
        let mut sample = Sample::default();
        let mut rng = throng_base::Rng::new(1);
        for n in 0..1_000_000 {
            let reader = rng.next_u64();
            [Seq(n + 1), Seq(1)].into_iter().for_each(|read| sample.add(reader, read));
        }
        let counts = sample.counts(2_000_000);
        assert_eq!((sample.marks.len(), counts.len()), (AUDIENCE_SAMPLE, AUDIENCE_READS_MAX));
        assert!(
            counts.iter().all(|it| (it.seq.0 + u64::from(it.count)).abs_diff(1_000_000) < 100_000),
            "{counts:?}"
        );
    }
}
