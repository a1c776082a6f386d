//! Rows that are read one at a time and rarely, and so are not kept in memory.

use std::collections::BTreeMap;

use bytes::Bytes;
use throng_storage_core::state::{StateRead, Table};

use super::batch::Batch;
use super::keys::Key;
use crate::fatal::Fatal;

/// Those that were written or deleted and are not flushed yet, with the number of their batch.
#[derive(Debug, Default)]
pub(crate) struct UnflushedRows(BTreeMap<Vec<u8>, (u64, Option<Bytes>)>);

impl UnflushedRows {
    pub(crate) fn get(&self, state: &impl StateRead, key: &Key) -> Result<Option<Bytes>, Fatal> {
        match self.0.get(&**key) {
            Some((_, row)) => Ok(row.clone()),
            None => Ok(state.get(Table::Objects, key)?),
        }
    }

    /// `None` deletes the row.
    pub(crate) fn set(&mut self, key: &Key, row: Option<Bytes>, (number, batch): (u64, &mut Batch)) {
        match &row {
            Some(row) => batch.put(Table::Objects, key, |out| out.extend_from_slice(row)),
            None => batch.delete(Table::Objects, key),
        }
        self.0.insert(key.to_vec(), (number, row));
    }

    /// Drops what the batches up to this one have.
    pub(crate) fn forget_flushed(&mut self, flushed: u64) {
        self.0.retain(|_, (number, _)| *number > flushed);
    }
}
