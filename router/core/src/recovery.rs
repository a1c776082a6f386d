//! Finds out at the start which groups a node has, and which copy of each shard belongs to them.
//!
//! The log and the state store become durable at different times, so either may be the only one that knows of a split:
//!
//! | Knows of it | What happens |
//! |---|---|
//! | the log | The new groups wait until their parent has applied the split again. |
//! | the state store | [`crate::Router::new`] starts the new groups from their rows. |

use throng_storage_core::entry::Mark;
use throng_storage_core::groups::limits::NO_REPLICA;
use throng_storage_core::groups::{LogReadError, RecoveredGroup};
use throng_storage_core::state::StateRead;
use throng_wire::ids::ShardId;

use crate::fatal::Fatal;
use crate::layout::Layout;
use crate::meta::Meta;
use crate::state::applied::{Applied, applied};

/// The groups and copies on a disk. Both lists are by shard, and end with the metadata group.
#[derive(Debug)]
pub struct Recovered {
    pub groups: Vec<RecoveredGroup>,
    /// The number of each shard's copy.
    pub replicas: Vec<u32>,
    /// The narrowest groups that the loops of this node can share out.
    pub layout: Layout,
}

impl Recovered {
    /// Whether no group has ever had an entry on this disk.
    pub fn is_blank(&self) -> bool {
        self.groups.iter().all(|group| group.last_index() == 0 && group.applied == 0)
    }
}

/// The position of a node in its cluster when its disk was formatted. It decides what a group without any record means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A founder: it has a replica of each founding group, which is new or was lost.
    Founder,
    /// A node that joined or was restored: it has never had that group.
    Newcomer,
    /// A member that had lost its disk: it may have had any group, under any id.
    Returned,
}

/// Reads all groups. `mark` returns the newest mark in the log of a group, and `log` its log for a state that has
/// applied this much.
///
/// # Errors
/// [`Fatal`] if the state or the log cannot be read.
pub fn recover(
    state: &impl StateRead,
    shards: u32,
    origin: Origin,
    mark: impl Fn(ShardId) -> Option<Mark>,
    log: impl Fn(ShardId, Applied) -> Result<RecoveredGroup, LogReadError>,
) -> Result<Recovered, Fatal> {
    let founding = Layout::founding(shards);
    let may_be_new = origin != Origin::Newcomer;
    let mut width = 1;
    let mut groups = Vec::new();
    let mut replicas = Vec::<u32>::new();
    let mut carried = 0..0;
    for shard in (0..=shards).map(ShardId) {
        let is_founding = founding.group_of(shard).start == shard.0;
        let mark = mark(shard).filter(|mark| is_founding || mark.peer != 0);
        // The copies of a group have consecutive numbers, and keep them in a split.
        let next = replicas.last().map_or(NO_REPLICA, |replica| replica.saturating_add(1));
        if carried.contains(&shard.0) {
            let at = mark.map(|Mark { index, term, .. }| Applied { index, term }).unwrap_or_default();
            groups.push(log(shard, at)?.unborn(may_be_new));
            replicas.push(next);
            continue;
        }
        let replica = match &mark {
            Some(mark) => mark.replica,
            None if is_founding && origin == Origin::Founder => shard.0,
            None if !is_founding && applied(state, shard, next)?.shards(shard, shards).start == shard.0 => {
                next
            }
            None => NO_REPLICA,
        };
        let row = applied(state, shard, replica)?;
        if replica != NO_REPLICA {
            // A group that starts from its rows needs its parent in the same loop.
            width = if mark.is_none() && !is_founding { founding.width } else { width };
            carried = row.shards(shard, shards);
            width = width.max(carried.end - carried.start);
        }
        groups.push(match is_founding && origin != Origin::Returned || mark.is_some() {
            true => RecoveredGroup { conf: row.conf.clone(), ..log(shard, row.applied())? },
            false => log(shard, Applied::default())?.unborn(may_be_new),
        });
        replicas.push(replica);
    }
    let wanted = Meta::load(state, replicas[shards as usize], shards)?.layout();
    let layout = Layout { width: wanted.width.max(width.next_power_of_two()), ..wanted };
    Ok(Recovered { groups, replicas, layout })
}
