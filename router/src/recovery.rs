//! Recovers the machines of the router loops from a data directory.
//!
//! [`Router`] is generic over its state store, and Rust compiles generic code in the crate that chooses the type. No public
//! function of this crate has a type parameter for the store, so the router is compiled here, with this crate's
//! optimisation, and not in the program.

use throng_base::Instant;
use throng_router_core::{Applied, Fatal, Origin, Recovered, Router, RouterConfig, recover};
use throng_runtime::unix_millis;
use throng_storage::{Opened, RocksState};
use throng_storage_core::entry::Record;
use throng_storage_core::groups::RaftGroups;
use throng_wire::ServerTs;

/// Reads all groups of a node.
///
/// # Errors
/// The state or the log cannot be read.
pub fn read_groups(Opened { format, state, log, .. }: &Opened) -> Result<Recovered, Fatal> {
    let reader = log.reader();
    let origin = match format.founders.contains(&format.node) {
        true => Origin::Founder,
        false if format.has_lost_disk => Origin::Returned,
        false => Origin::Newcomer,
    };
    let log = |shard, at: Applied| reader.recovered_group(shard, at.index, at.term);
    recover(state, format.shards, origin, |shard| reader.mark(shard), log)
}

/// The machine of one loop, until [`Driver::new`](crate::Driver::new) takes it.
pub struct RecoveredRouter(pub(crate) Router<RocksState>);

impl RecoveredRouter {
    /// Recovers the machine for the groups of one loop.
    ///
    /// # Errors
    /// The state cannot be read.
    pub fn new(
        config: RouterConfig,
        seed: u64,
        now: Instant,
        groups: RaftGroups,
        state: RocksState,
        found: &Recovered,
    ) -> Result<Self, Fatal> {
        Router::new(config, seed, now, unix_millis(), groups, state, &found.replicas).map(Self)
    }

    /// Returns when the cluster was founded, if this loop has the metadata.
    pub fn founded(&self) -> Option<ServerTs> {
        self.0.founded()
    }

    /// Returns [`RaftGroups::suspicions`].
    pub fn suspicions(&self) -> &[Record] {
        self.0.groups().suspicions()
    }
}
