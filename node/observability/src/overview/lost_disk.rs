//! Tells from the FORMAT file whether a node has returned with an empty disk.

use throng_base::CLOCK_TOLERANCE_MS;
use throng_storage::Format;
use throng_wire::Epoch;

/// Returns when the node formatted its disk again, Unix milliseconds. `founded_ms` is when its cluster was founded.
pub(super) fn emptied_at(format: &Format, founded_ms: Option<u64>) -> Option<u64> {
    // A founder that finds no other node formats as it did the first time. Founding needs all founders, so their first
    // disks are older than the cluster, unless it was restored and has another epoch.
    let is_founder = format.founders.len() > 1 && format.founders.contains(&format.node);
    let is_late = founded_ms.is_some_and(|ms| format.created_ms > ms + CLOCK_TOLERANCE_MS.unsigned_abs());
    (format.has_lost_disk || (is_founder && is_late && format.epoch == Epoch(1))).then_some(format.created_ms)
}

#[cfg(test)]
mod tests {
    use throng_storage_core::log::LogId;
    use throng_wire::NodeId;

    use super::*;

    #[test]
    fn a_founder_that_is_younger_than_its_cluster_has_lost_its_disk() {
        let founder = Format {
            version: throng_storage::FORMAT_VERSION,
            cluster: [7; 16],
            node: NodeId(2),
            founders: [1, 2, 3].map(NodeId).to_vec(),
            has_lost_disk: false,
            shards: 4,
            epoch: Epoch(1),
            log: LogId(1),
            created_ms: 9_000_000,
        };
        assert_eq!(emptied_at(&founder, Some(1_000)), Some(9_000_000));
        assert_eq!(emptied_at(&founder, Some(8_999_000)), None, "clocks differ a little");
        assert_eq!(
            emptied_at(&Format { node: NodeId(4), ..founder.clone() }, Some(1_000)),
            None,
            "it has joined"
        );
        assert_eq!(emptied_at(&Format { epoch: Epoch(77), ..founder }, Some(1_000)), None, "it was restored");
    }
}
