//! When users were last online. Each time has a separate row, so that writing and reading it does not load an inbox.

use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ServerTs, ShardId, Tenant, UserId};

use super::Machines;
use crate::codec::{Corrupt, Reader, put_var};
use crate::entry::Seen;
use crate::fatal::Fatal;
use crate::outcome::Outcome;
use crate::state::keys;

impl<S: StateRead> Machines<S> {
    /// Stores times. The newest command wins, so the row that exists does not matter.
    pub(super) fn store_seen(&mut self, shard: ShardId, seen: &Seen) -> Outcome {
        let replica = self.shard(shard).replica;
        let shards = self.shard_count();
        for (tenant, user, at) in &seen.users {
            if ShardId::of_user(user, shards) == shard {
                let key = keys::seen(replica, *tenant, user);
                self.flush.events().put(Table::Objects, &key, |out| put_var(out, at.0));
            }
        }
        Outcome::Done
    }

    /// When a user was last online, without the changes of the last second; 0 if that is unknown.
    ///
    /// # Errors
    /// [`Fatal`] if the state store cannot be read.
    pub fn read_seen(&self, tenant: Tenant, user: &UserId) -> Result<ServerTs, Fatal> {
        let replica = self.shard(ShardId::of_user(user, self.shard_count())).replica;
        let row = self.state.get(Table::Objects, &keys::seen(replica, tenant, user))?;
        Ok(row.map(|row| decode_seen(&row)).transpose()?.unwrap_or_default())
    }
}

/// Reads a row.
pub(super) fn decode_seen(row: &[u8]) -> Result<ServerTs, Corrupt> {
    let mut reader = Reader::new(row);
    let at = ServerTs(reader.var("seen.time")?);
    reader.end("seen")?;
    Ok(at)
}
