//! Checks that a server pushes the events of a channel as the protocol requires. A feed repairs every such fault, so
//! without this check no test could notice them.

use throng_wire::Seq;

use crate::event::Irregularity;

/// The events that the server has pushed and announced since SUBSCRIBED.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Audit {
    /// The highest number in a DELIVER, or 0.
    pushed: Seq,
    /// The highest number in a DELIVER, LAGGED or SUBSCRIBED. `Seq(u64::MAX)` after a LAGGED for all channels.
    announced: Seq,
}

impl Audit {
    const ANY: Seq = Seq(u64::MAX);

    /// Starts at SUBSCRIBED.
    pub(crate) fn new(head: Seq) -> Self {
        Self { pushed: Seq(0), announced: head }
    }

    /// Notes a LAGGED. One for all channels has no head.
    pub(crate) fn lagged(&mut self, head: Option<Seq>) {
        self.announced = self.announced.max(head.unwrap_or(Self::ANY));
    }

    /// Notes a DELIVER, or a DIGEST of the events above `after`.
    pub(crate) fn pushed(&mut self, after: Seq, seq: Seq) -> Option<Irregularity> {
        if seq <= self.pushed {
            return Some(if seq == self.pushed { Irregularity::Repeated } else { Irregularity::Late });
        }
        let is_after_gap = after > self.announced;
        self.announced = if self.announced == Self::ANY { seq } else { self.announced.max(seq) };
        self.pushed = seq;
        is_after_gap.then_some(Irregularity::AfterGap)
    }
}

#[cfg(test)]
mod tests {
    use super::Irregularity::{AfterGap, Late, Repeated};
    use super::*;

    fn push<const N: usize>(audit: &mut Audit, seqs: [u64; N]) -> [Option<Irregularity>; N] {
        seqs.map(|seq| audit.pushed(Seq(seq - 1), Seq(seq)))
    }

    #[test]
    fn dropped_doubled_and_swapped_deliveries_are_told_apart() {
        let mut audit = Audit::new(Seq(4));
        assert_eq!(push(&mut audit, [5, 7, 8]), [None, Some(AfterGap), None]);
        assert_eq!(push(&mut audit, [9, 9, 10]), [None, Some(Repeated), None]);
        assert_eq!(push(&mut audit, [12, 11, 13]), [Some(AfterGap), Some(Late), None]);
    }

    #[test]
    fn an_announced_gap_is_regular_and_so_are_deliveries_of_announced_events() {
        let mut audit = Audit::new(Seq(4));
        audit.lagged(Some(Seq(9)));
        assert_eq!(push(&mut audit, [8, 10, 12]), [None, None, Some(AfterGap)]);
        audit.lagged(None);
        assert_eq!(push(&mut audit, [100, 102]), [None, Some(AfterGap)]);
    }
}
