//! Tells two clusters apart that have the same id and epoch.
//!
//! A node that has lost its disk, and reaches no other, cannot know that its cluster exists, and may found it again. Only
//! the time of the founding then differs. The older cluster is the real one.

use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;

use throng_wire::ServerTs;

const UNKNOWN: u64 = u64::MAX;

/// When the cluster of this process was founded. All links of the process share it.
#[derive(Clone, Debug)]
pub struct Founding {
    unix_ms: Arc<AtomicU64>,
    /// Whether the process has no router, and so no metadata.
    is_learned: bool,
}

impl Founding {
    /// For a node, which takes it from its metadata with [`Self::set`].
    pub fn of_node() -> Self {
        Self { unix_ms: Arc::new(AtomicU64::new(UNKNOWN)), is_learned: false }
    }

    /// For a process without a router, which follows the oldest founding that a node has named.
    pub fn learned() -> Self {
        Self { is_learned: true, ..Self::of_node() }
    }

    /// Stores the time from the metadata.
    pub fn set(&self, founded: Option<ServerTs>) {
        if let Some(founded) = founded {
            self.unix_ms.store(founded.0, Relaxed);
        }
    }

    /// Returns the time, once it is known.
    pub fn get(&self) -> Option<ServerTs> {
        Some(self.unix_ms.load(Relaxed)).filter(|ms| *ms != UNKNOWN).map(ServerTs)
    }

    /// Returns whether a peer that names this founding may belong to our cluster.
    pub fn accepts(&self, theirs: Option<ServerTs>) -> bool {
        let Some(theirs) = theirs else { return true };
        if self.is_learned {
            self.unix_ms.fetch_min(theirs.0, Relaxed);
        }
        self.get().is_none_or(|ours| ours == theirs)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_keeps_its_own_founding_and_a_gateway_follows_the_oldest() {
        let accepted = |founding: &Founding| [20, 10, 20, 10].map(|ms| founding.accepts(Some(ServerTs(ms))));
        assert_eq!(accepted(&Founding::learned()), [true, true, false, true]);
        let node = Founding::of_node();
        assert_eq!(accepted(&node), [true; 4]);
        node.set(Some(ServerTs(20)));
        assert_eq!(accepted(&node), [true, false, true, false]);
        assert!(node.accepts(None));
    }
}
