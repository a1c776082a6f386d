//! Reads one replica from the status of its node, of this version or of 0.1.

use crate::status::RouterView;

/// How many entries a replica may lack if no leader judges it. Leaders use the same number to promote a learner.
const LAG_MAX: u64 = 4_096;

/// A node's report about its replica of a shard.
#[derive(Clone, Copy, Debug)]
pub(super) struct Replica<'a> {
    pub(super) node: u64,
    pub(super) is_leader: bool,
    pub(super) term: u64,
    pub(super) applied: u64,
    /// The first shard of its Raft group.
    group: u32,
    /// Empty if the node does not report them.
    pub(super) voters: &'a [u64],
    /// A second set of voters of which a majority is needed, or empty.
    pub(super) outgoing: &'a [u64],
    /// See [`crate::status::GroupView::lagging`]. `None` if the node does not report them.
    pub(super) lagging: Option<&'a [u64]>,
}

impl<'a> Replica<'a> {
    /// Returns `None` if the node has no replica, or one that waits for its first snapshot.
    pub(super) fn of(node: u64, router: &'a RouterView, shard: usize) -> Option<Self> {
        let is_metadata = shard == router.shards;
        let (leader, term, applied) = match is_metadata {
            true => (router.metadata_leader, 0, router.metadata_applied),
            false => *router.shard_leader_term_applied.get(shard)?,
        };
        let group = if is_metadata { shard as u32 } else { *router.shard_groups.get(shard)? };
        let is_leader = leader == node;
        let bare = Self { node, is_leader, term, applied, group, voters: &[], outgoing: &[], lagging: None };
        match &router.groups {
            Some(groups) => {
                let view = &groups[groups.binary_search_by_key(&group, |view| view.first).ok()?];
                Some(Self {
                    voters: &view.voters,
                    outgoing: &view.outgoing,
                    lagging: Some(&view.lagging),
                    ..bare
                })
            }
            None if is_metadata => (applied > 0).then_some(bare),
            // Version 0.1 does not tell learners from outgoing voters, so a majority of all members is required too.
            None => {
                let members = router.shard_members.get(shard).filter(|members| !members.is_empty())?;
                Some(Self { voters: router.shard_voters.get(shard)?, outgoing: members, ..bare })
            }
        }
    }

    /// Whether the group could not commit with this replica for now. A leader may still count on entries that a node has
    /// lost with its disk, so a replica that is empty or has missed a split is behind in any case.
    pub(super) fn is_behind(&self, newest: &Self, leader: Option<&Self>) -> bool {
        let lacks = newest.applied.saturating_sub(self.applied);
        let lagging = leader.and_then(|leader| leader.lagging);
        let lags = lagging.map_or(lacks > LAG_MAX, |nodes| nodes.contains(&self.node));
        lacks > 0 && (lags || self.applied == 0 || self.group != newest.group)
    }
}
