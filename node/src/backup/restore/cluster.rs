//! The nodes of a restore as one state store: a write goes to all replicas of its shard, and a read to one.

use std::cell::RefCell;
use std::io;

use bytes::Bytes;
use throng_ops::restore::{Group, Order, Plan};
use throng_router_core::machines::{keys_of_shard, shard_of_key};
use throng_storage_core::state::{Change, Rows, StateError, StateRead, Table, WriteBatch};
use throng_wire::ShardId;

use super::cache::Cache;
use super::node::Node;
use crate::error::Failure;

#[derive(Clone, Copy)]
pub(super) struct Cluster<'a> {
    pub(super) plan: &'a Plan,
    /// Invariant: these are all nodes of the plan, in its order.
    pub(super) nodes: &'a [Node],
    pub(super) cache: &'a RefCell<Cache>,
}

impl Cluster<'_> {
    /// Applies changes of any shards.
    pub(super) fn write(&self, batch: &WriteBatch) -> Result<(), StateError> {
        let epoch = self.plan.epoch;
        let mut parts = vec![WriteBatch::new(); self.nodes.len()];
        for change in batch {
            let (Change::Put(table, key, _)
            | Change::Delete(table, key)
            | Change::DeleteRange(table, key, _)) = change;
            let shard = shard_of(*table, key)?;
            self.cache.borrow_mut().apply(shard, change);
            let group = self.group_of(shard)?;
            let replicas = parts.iter_mut().zip(&self.plan.nodes).filter(|(_, node)| group.has(**node));
            replicas.for_each(|(part, _)| part.push(change.clone()));
        }
        let parts = self.nodes.iter().zip(&parts).filter(|(_, part)| !part.is_empty());
        at_once(parts, |(node, part)| node.write(epoch, part)).map_err(|it| StateError(it.to_string()))
    }

    /// Makes the rows of all nodes durable.
    pub(super) fn prepare(&self, names_blobs: bool) -> Result<(), Failure> {
        let epoch = self.plan.epoch;
        at_once(self.nodes.iter(), |node| {
            node.order(epoch, Order::Prepare { names_blobs }, io::empty()).map(drop)
        })
    }

    pub(super) fn group_of(&self, ShardId(shard): ShardId) -> Result<&Group, StateError> {
        let groups = &self.plan.groups;
        let group = groups.get(groups.partition_point(|group| group.shards.end <= shard));
        group.ok_or_else(|| StateError(format!("there is no shard {shard}")))
    }

    /// Returns the first rows of a range in one shard.
    fn read(
        &self,
        shard: ShardId,
        table: Table,
        from: &[u8],
        to: &[u8],
        limit: usize,
    ) -> Result<Rows, StateError> {
        if let Some(rows) = self.cache.borrow().scan(shard, table, from, to, limit) {
            return Ok(rows);
        }
        let group = self.group_of(shard)?;
        let node = self.nodes.iter().find(|node| group.has(node.waiting.node)).expect("a group has a voter");
        let ask = |to: &[u8]| {
            let order = Order::Scan { table: table as u8, from: from.to_vec(), to: to.to_vec(), limit };
            node.order(self.plan.epoch, order, io::empty()).map_err(|failure| StateError(failure.to_string()))
        };
        if table != Table::Events || limit == 1 {
            return ask(to);
        }
        let ahead = ask(&keys_of_shard(shard).1)?;
        let rows = ahead.iter().take_while(|(key, _)| key[..] < *to).cloned().collect();
        self.cache.borrow_mut().keep_events(from, ahead);
        Ok(rows)
    }
}

impl StateRead for Cluster<'_> {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Bytes>, StateError> {
        let mut rows = self.read(shard_of(table, key)?, table, key, &[key, &[0]].concat(), 1)?;
        Ok(rows.pop().map(|(_, value)| value))
    }

    fn scan(&self, table: Table, from: &[u8], to: &[u8], limit: usize) -> Result<Rows, StateError> {
        assert_ne!(table, Table::Meta, "the repair reads single rows of that table");
        let mut rows = Rows::new();
        for shard in (shard_of(table, from)?.0..self.plan.shards).map(ShardId) {
            let (begin, end) = keys_of_shard(shard);
            let from = from.max(&begin[..]);
            let to = to.min(&end[..]);
            if from >= to || rows.len() >= limit {
                break;
            }
            rows.extend(self.read(shard, table, from, to, limit - rows.len())?);
        }
        Ok(rows)
    }
}

fn shard_of(table: Table, key: &[u8]) -> Result<ShardId, StateError> {
    shard_of_key(table, key).ok_or_else(|| StateError("a key belongs to no shard".into()))
}

/// Runs a step for all items at the same time. The first one needs no thread.
fn at_once<T: Send>(
    mut items: impl Iterator<Item = T>,
    step: impl Fn(T) -> Result<(), Failure> + Sync,
) -> Result<(), Failure> {
    let Some(first) = items.next() else { return Ok(()) };
    std::thread::scope(|scope| {
        let step = &step;
        let others: Vec<_> = items.map(|item| scope.spawn(move || step(item))).collect();
        step(first)?;
        others.into_iter().try_for_each(|thread| thread.join().expect("a step does not panic"))
    })
}
