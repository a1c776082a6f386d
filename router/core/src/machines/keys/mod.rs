//! The delivery service of MLS (SPEC §22, [decision 0117](../../../../../docs/decisions/0117-end-to-end-encryption.md)).
//!
//! ```text
//!   user's shard                                  channel's shard
//!   ENROLL, logout ─► devices ─ decisions ─►      stale ─ COMMIT ─► next key epoch
//!   CLAIM ─► one key package less                 READ_COMMIT, RELAY
//!   ARCHIVE, READ_ARCHIVE
//! ```

mod archive;
mod commits;
mod devices;

use bytes::Bytes;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ChannelId, ShardId, Tenant, UserId};

use super::Machines;
use crate::codec::Corrupt;
use crate::entry::Field;
use crate::fatal::Fatal;
use crate::state::keys::{Key, tag};

impl<S: StateRead> Machines<S> {
    fn channel_key(&self, id: &ChannelId, tag: u8) -> Key {
        Key::of_channel(self.shard(ShardId::of_channel(id, self.shard_count())).replica, id, tag)
    }

    fn user_key(&self, (tenant, user): (Tenant, UserId), tag: u8) -> Key {
        Key::of_user(self.shard(ShardId::of_user(&user, self.shard_count())).replica, tenant, &user, tag)
    }

    fn get_row<T: Field>(&self, key: &Key) -> Result<Option<T>, Fatal> {
        Ok(self.rows.get(&self.state, key)?.map(|row| T::from_row(&row, "keys")).transpose()?)
    }

    fn put_row(&mut self, key: &Key, value: &impl Field) {
        let mut row = Vec::new();
        value.put(&mut row);
        let number = self.newest_flush(true).0;
        self.rows.set(key, Some(row.into()), (number, self.flush.events()));
    }

    fn delete_row(&mut self, key: &Key) {
        let number = self.newest_flush(true).0;
        self.rows.set(key, None, (number, self.flush.events()));
    }

    /// Deletes the rows that begin with a key. Reads find them until the next flush, so nothing may name them any more.
    fn delete_rows(&mut self, start: &Key) {
        self.flush.events().delete_range(Table::Objects, start, &start.range_end());
    }
}

/// Checks that a row of this folder parses.
pub(super) fn check_row(tag: u8, row: &[u8]) -> Result<(), Corrupt> {
    match tag {
        tag::COMMIT => commits::Stored::from_row(row, "commit").map(drop),
        tag::FIRST_COMMIT => commits::First::from_row(row, "first commit").map(drop),
        tag::ENROLLED => devices::Enrolled::from_row(row, "enrolled").map(drop),
        tag::STOCK => devices::Stock::from_row(row, "stock").map(drop),
        tag::ARCHIVE => archive::Extent::from_row(row, "archive").map(drop),
        _ => Bytes::from_row(row, "piece").map(drop),
    }
}
