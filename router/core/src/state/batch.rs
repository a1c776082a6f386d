//! A flush batch under construction.

use bytes::{Bytes, BytesMut};
use throng_storage_core::state::{Change, Table, WriteBatch};

use super::keys::Key;

/// Size of one arena allocation. A larger one would use fresh pages for every batch.
const ARENA_BYTES: usize = 64 * 1024;

/// Rows that become durable together. Keys and values are cut from a shared arena, so a row needs no separate
/// allocation.
#[derive(Debug, Default)]
pub(crate) struct Batch {
    arena: BytesMut,
    /// The value that is being encoded. `BytesMut` calls `memcpy` even for one byte, so fields are collected here.
    value: Vec<u8>,
    changes: WriteBatch,
    bytes: usize,
}

impl Batch {
    /// Number of changes so far.
    pub(crate) fn rows(&self) -> usize {
        self.changes.len()
    }

    /// Total size of the keys and values so far, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        self.bytes
    }

    /// Adds a row.
    pub(crate) fn put(&mut self, table: Table, key: &Key, value: impl FnOnce(&mut Vec<u8>)) {
        self.put_at(table, key, value);
    }

    /// Adds a row under a key of any form, such as those of [`Table::Meta`].
    pub(crate) fn put_at(&mut self, table: Table, key: &[u8], value: impl FnOnce(&mut Vec<u8>)) {
        self.value.clear();
        value(&mut self.value);
        let bytes = key.len() + self.value.len();
        if self.arena.capacity() < bytes {
            self.arena.reserve(ARENA_BYTES.max(bytes));
        }
        self.arena.extend_from_slice(key);
        let key = self.arena.split().freeze();
        self.arena.extend_from_slice(&self.value);
        let value = self.arena.split().freeze();
        self.bytes += bytes;
        self.changes.push(Change::Put(table, key, value));
    }

    /// Adds an existing change.
    pub(crate) fn push(&mut self, change: Change) {
        if let Change::Put(_, key, value) = &change {
            self.bytes += key.len() + value.len();
        }
        self.changes.push(change);
    }

    /// Removes a row.
    pub(crate) fn delete(&mut self, table: Table, key: &[u8]) {
        let key = self.key(key);
        self.changes.push(Change::Delete(table, key));
    }

    /// Removes the rows with `from <= key < to`.
    pub(crate) fn delete_range(&mut self, table: Table, from: &[u8], to: &[u8]) {
        let from = self.key(from);
        let to = self.key(to);
        self.changes.push(Change::DeleteRange(table, from, to));
    }

    fn key(&mut self, key: &[u8]) -> Bytes {
        self.arena.extend_from_slice(key);
        self.bytes += key.len();
        self.arena.split().freeze()
    }

    /// Returns the changes in the order in which they were added.
    pub(crate) fn finish(self) -> WriteBatch {
        self.changes
    }
}
