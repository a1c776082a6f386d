//! Facts about the cluster that a process belongs to.

use throng_runtime::Founding;
use throng_wire::{ClusterId, Epoch, History};

/// Id, number of shards, history epoch and founding of the cluster. They are the same on all nodes.
#[derive(Clone, Debug)]
pub(crate) struct ClusterFacts {
    pub(crate) id: [u8; 16],
    pub(crate) shards: u32,
    pub(crate) epoch: Epoch,
    pub(crate) founding: Founding,
}

impl ClusterFacts {
    pub(crate) fn history(&self) -> History {
        History { cluster: ClusterId(self.id), epoch: self.epoch }
    }
}
