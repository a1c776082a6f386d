//! The blobs of a shard that no message names (decision 0090).
//!
//! ```text
//!   AddBlob ─► pending ─ send ─► in a message, without a row ─ deletion, retention ─► released ─ Collected ─► gone
//!                 └──────────────────── ReleaseBlob, or a day passes ───────────────────┘
//! ```

use std::collections::{BTreeMap, BTreeSet};

use throng_storage_core::state::{StateRead, Table};
use throng_wire::code::Code;
use throng_wire::frame::{Blob, Released};
use throng_wire::ids::{BlobId, ChannelId, ServerTs, ShardId, Tenant, UserId};
use throng_wire::limits::BLOBS_COLLECTED_MAX;

use crate::codec::{Corrupt, Reader};
use crate::entry::Field;
use crate::fatal::Fatal;
use crate::limits::{BLOB_PENDING_MS, BLOBS_PENDING_PER_USER, BLOBS_PER_SHARD};
use crate::state::batch::Batch;
use crate::state::keys::{self, Replica};
use crate::state::scan_all;

type Key = (ChannelId, BlobId);

/// The tenant, and for a pending blob its uploader and the time at which it expires.
type Row = (Tenant, Option<(UserId, ServerTs)>);

/// The pending and released blobs of one shard. All of them are in memory.
#[derive(Debug, Default)]
pub(crate) struct Blobs {
    rows: BTreeMap<Key, Row>,
    /// The pending ones by their expiry, and their number for each user who has any.
    expiries: BTreeSet<(ServerTs, Key)>,
    counts: BTreeMap<(Tenant, UserId), usize>,
    released: BTreeSet<Key>,
    /// Those that have changed since the last batch was cut.
    dirty: BTreeSet<Key>,
}

impl Blobs {
    /// Makes a new blob pending for a user.
    pub(crate) fn add(&mut self, now: ServerTs, blob: Blob, user: UserId) -> Result<(), Code> {
        if self.rows.contains_key(&(blob.channel, blob.id)) {
            return if self.is_pending(blob, user) { Ok(()) } else { Err(Code::CONFLICT) };
        }
        if self.counts.get(&(blob.tenant, user)).is_some_and(|count| *count >= BLOBS_PENDING_PER_USER) {
            return Err(Code::LIMIT);
        }
        if self.is_full() {
            return Err(Code::BUSY);
        }
        self.set(
            (blob.channel, blob.id),
            Some((blob.tenant, Some((user, ServerTs(now.0 + BLOB_PENDING_MS))))),
        );
        Ok(())
    }

    /// Whether uploads and retention have to wait for collection. Deletions never do.
    pub(crate) fn is_full(&self) -> bool {
        self.rows.len() >= BLOBS_PER_SHARD
    }

    pub(crate) fn is_pending(&self, blob: Blob, user: UserId) -> bool {
        let row = self.rows.get(&(blob.channel, blob.id));
        matches!(row, Some(&(tenant, Some((owner, _)))) if (tenant, owner) == (blob.tenant, user))
    }

    /// Records that a message names a blob that was pending.
    pub(crate) fn attach(&mut self, blob: Blob) {
        self.set((blob.channel, blob.id), None);
    }

    /// Records that no message names a blob, or ever will.
    pub(crate) fn release(&mut self, blob: Blob) {
        self.set((blob.channel, blob.id), Some((blob.tenant, None)));
    }

    /// Returns the next blobs to delete.
    pub(crate) fn released(&self, now: ServerTs) -> Released {
        let blobs = self.released.iter().take(BLOBS_COLLECTED_MAX).map(|key| self.blob(*key)).collect();
        Released { blobs, has_expired: self.expired(now).is_some() }
    }

    /// Forgets those of the deleted blobs that are released, and releases some that have expired.
    pub(crate) fn collected(&mut self, now: ServerTs, deleted: &[Blob]) {
        for key in deleted.iter().map(|blob| (blob.channel, blob.id)) {
            if self.released.contains(&key) {
                self.set(key, None);
            }
        }
        for _ in 0..BLOBS_COLLECTED_MAX {
            let Some(key) = self.expired(now) else { break };
            self.release(self.blob(key));
        }
    }

    fn expired(&self, now: ServerTs) -> Option<Key> {
        self.expiries.first().filter(|(expires, _)| *expires <= now).map(|(_, key)| *key)
    }

    fn blob(&self, key @ (channel, id): Key) -> Blob {
        Blob { tenant: self.rows[&key].0, channel, id }
    }

    /// Replaces or removes a row, and keeps the indexes up to date.
    fn set(&mut self, key: Key, row: Option<Row>) {
        self.dirty.insert(key);
        self.released.remove(&key);
        if let Some((tenant, Some((user, expires)))) = self.rows.remove(&key) {
            self.expiries.remove(&(expires, key));
            let count = self.counts.remove(&(tenant, user)).expect("a pending blob is counted");
            self.counts.extend((count > 1).then_some(((tenant, user), count - 1)));
        }
        match row {
            Some((tenant, Some((user, expires)))) => {
                self.expiries.insert((expires, key));
                *self.counts.entry((tenant, user)).or_default() += 1;
            }
            Some((_, None)) => drop(self.released.insert(key)),
            None => {}
        }
        self.rows.extend(row.map(|row| (key, row)));
    }

    pub(crate) fn load(
        state: &impl StateRead,
        replica: Replica,
        shard: ShardId,
        shards: u32,
    ) -> Result<Self, Fatal> {
        let (mut blobs, begin) = (Self::default(), keys::blobs(replica, shard, shards));
        scan_all(state, &begin, |key, row| {
            blobs.set(Field::read(&mut Reader::at(key, begin.len()), "blob.key")?, Some(decode_row(row)?));
            Ok(())
        })?;
        blobs.dirty.clear();
        Ok(blobs)
    }

    /// Writes everything changed since the last batch into this one.
    pub(crate) fn cut(&mut self, replica: Replica, shard: ShardId, shards: u32, batch: &mut Batch) {
        for blob in core::mem::take(&mut self.dirty) {
            let key = keys::blob(replica, shard, shards, blob);
            match self.rows.get(&blob) {
                Some(row) => batch.put(Table::Objects, &key, |out| row.put(out)),
                None => batch.delete(Table::Objects, &key),
            }
        }
    }
}

pub(crate) fn decode_row(row: &[u8]) -> Result<Row, Corrupt> {
    let mut reader = Reader::new(row);
    let row = Field::read(&mut reader, "blob")?;
    reader.end("blob").map(|()| row)
}
