//! Copies of shards on this store: listing them, switching to another copy, removing one.
//!
//! ```text
//!   rows of an arriving copy ────► written under a new number, flushed ──► log: one synced mark ──► switch
//!                                                                                    │
//!                          a crash before the mark keeps the old copy ◄──────────────┘ and after it the new one;
//!                          the next start drops the other copy
//! ```

use std::collections::BTreeMap;

use throng_storage_core::entry::Conf;
use throng_storage_core::groups::limits::NO_REPLICA;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::ShardId;

use super::{Machines, Shard, applied};
use crate::fatal::{Fatal, check_version};
use crate::state::batch::Batch;
use crate::state::keys::{self, Replica};

/// Shard rows read at a time.
const SCAN_ROWS: usize = 1_000;

/// A copy of a shard that has rows in the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoredCopy {
    /// Its number.
    pub replica: u32,
    /// The shard; `None` if the copy is incomplete. Its row in Meta is written last.
    pub shard: Option<ShardId>,
}

/// All copies in the store, by number. Drop those that no log mark names. A new copy needs a number above all copies
/// and above all shards. This costs two seeks per copy.
///
/// # Errors
/// [`Fatal`] if the store cannot be read.
pub fn copies(state: &impl StateRead) -> Result<Vec<StoredCopy>, Fatal> {
    let mut found = BTreeMap::new();
    for table in [Table::Objects, Table::Events] {
        let mut from = [0; 4];
        while let Some((key, _)) = state.scan(table, &from, &[0xff; 4], 1)?.pop() {
            let head = key.first_chunk().ok_or(Fatal::CorruptRow("key"))?;
            let replica = u32::from_be_bytes(*head);
            found.insert(replica, None);
            (_, from) = keys::copy_range(Replica(replica));
        }
    }
    let mut from = keys::SHARD_META.to_vec();
    loop {
        let rows = state.scan(Table::Meta, &from, keys::SHARD_META_END, SCAN_ROWS)?;
        for (key, _) in &rows {
            let (shard, Replica(replica)) = keys::decode_shard_meta(key)?;
            found.insert(replica, Some(shard));
        }
        let Some((last, _)) = rows.last().filter(|_| rows.len() == SCAN_ROWS) else { break };
        from = [last, &[0][..]].concat(); // the least key above the last
    }
    Ok(found.into_iter().map(|(replica, shard)| StoredCopy { replica, shard }).collect())
}

/// A number for an arriving copy: above all `stored` copies and above the shards' first copies.
///
/// # Errors
/// [`Fatal`] when the numbers are used up, after 2³² copies on one store.
pub fn next_replica(stored: &[StoredCopy], shards: u32) -> Result<u32, Fatal> {
    let above = stored.iter().map(|copy| copy.replica).max().map_or(0, |replica| replica.saturating_add(1));
    let next = above.max(shards);
    // The last number is not usable, because its key range would have no end.
    if next >= u32::MAX - 1 { Err(Fatal::CorruptRow("replica: numbers are used up")) } else { Ok(next) }
}

impl<S: StateRead> Machines<S> {
    /// The number of the copy that a shard uses.
    pub fn replica(&self, shard: ShardId) -> u32 {
        self.shard(shard).replica.0
    }

    /// The group's membership after the newest applied entry; `None` if it has not changed since the cluster was
    /// formatted.
    pub fn conf(&self, shard: ShardId) -> Option<&Conf> {
        self.shard(shard).conf.as_ref()
    }

    /// Records the membership set by the entry just applied. It is flushed together with the entry's index.
    pub fn set_conf(&mut self, group: ShardId, conf: &Conf) {
        for shard in self.group(group) {
            let machine = self.shard_mut(ShardId(shard));
            machine.conf = Some(conf.clone());
            machine.is_dirty = true;
        }
        self.flush.add(1, 64);
    }

    /// Switches a group to other copies, which must be written and flushed. Discards the old copy's objects from memory
    /// and drops its rows with the next batch. [`NO_REPLICA`] means a copy without rows. The log mark that names the
    /// new copy must already be durable.
    ///
    /// # Errors
    /// [`Fatal`] if the new copy cannot be read.
    pub fn switch(&mut self, group: ShardId, replica: u32) -> Result<(), Fatal> {
        let old = self.replica(group);
        let shards = self.shard_count();
        if self.is_metadata(group) {
            self.switch_metadata(replica)?;
            self.drop_old(group, old);
            return Ok(());
        }
        let end = match replica {
            NO_REPLICA => group.0,
            _ => applied(&self.state, group, replica)?.shards(group, shards).end,
        };
        let changed = group.0..end.max(self.group(group).end);
        let recent = &mut self.recent;
        self.channels.forget(
            |channel| changed.contains(&ShardId::of_channel(&channel.id, shards).0),
            |channel| recent.forget(channel.recent_bytes()),
        );
        self.users.forget(|user| changed.contains(&ShardId::of_user(&user.id, shards).0), |_| {});
        for shard in changed.map(ShardId) {
            let replica = if shard.0 < end { replica + (shard.0 - group.0) } else { NO_REPLICA };
            let copy = Shard::load(&self.state, shard, shards, replica, self.keyed)?;
            check_version(copy.version, self.newest_version)?;
            let old = core::mem::replace(&mut self.shards[shard.0 as usize], copy);
            self.drop_old(shard, old.replica.0);
        }
        Ok(())
    }

    /// Drops the copy that a shard used before a switch.
    fn drop_old(&mut self, shard: ShardId, old: u32) {
        if old != self.replica(shard) && old != NO_REPLICA {
            self.drop_copy(StoredCopy { replica: old, shard: Some(shard) });
        }
    }

    /// Removes all rows of an unused copy with the next batch.
    ///
    /// # Panics
    /// If a shard uses the copy.
    pub fn drop_copy(&mut self, copy: StoredCopy) {
        let replica = Replica(copy.replica);
        let mut in_use = self.shards.iter().chain(self.metadata.iter().map(|copy| &copy.shard));
        assert!(in_use.all(|shard| shard.replica != replica), "a copy in use is not dropped");
        drop_rows(copy, self.flush.events());
        self.flush.add(1, 64);
    }
}

/// The changes that remove a copy.
fn drop_rows(copy: StoredCopy, batch: &mut Batch) {
    let (from, to) = keys::copy_range(Replica(copy.replica));
    if let Some(shard) = copy.shard {
        batch.delete(Table::Meta, &keys::shard_meta(shard, Replica(copy.replica)));
    }
    batch.delete_range(Table::Objects, &from, &to);
    batch.delete_range(Table::Events, &from, &to);
}
