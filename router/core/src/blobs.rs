//! The blobs of a shard that wait for their message (decision 0090), and how much each person stores.
//!
//! ```text
//!   AddBlob ─► pending ─ send ─► in a message, without a row ─ deletion, retention ─► released ─ Collected ─► gone
//!                 └──────────────────── ReleaseBlob, or a day passes ───────────────────┘
//! ```
//!
//! Apply never reads the row of a released blob, so those are only on disk, where the collector finds them by the feed.

use std::collections::{BTreeMap, BTreeSet};

use throng_storage_core::state::{StateRead, Table};
use throng_wire::cause::Cause;
use throng_wire::frame::Blob;
use throng_wire::ids::{BlobId, ChannelId, PersonId, ServerTs, Tenant, UserId};

use crate::codec::{Corrupt, Reader};
use crate::entry::Field;
use crate::fatal::Fatal;
use crate::feed::Source;
use crate::limits::{BLOB_PENDING_MS, BLOBS_PENDING_PER_USER, BLOBS_PER_SHARD};
use crate::state::batch::Batch;
use crate::state::keys::{Key, tag};
use crate::state::scan_all;

type Name = (ChannelId, BlobId);

/// The uploader, and the time at which the blob expires.
type Pending = (Tenant, UserId, ServerTs);

/// The pending blobs of one shard. All of them are in memory.
#[derive(Debug)]
pub(crate) struct Blobs {
    source: Source,
    pending: BTreeMap<Name, Pending>,
    /// The same by their expiry, and their number for each person who has any.
    expiries: BTreeSet<(ServerTs, Name)>,
    counts: BTreeMap<(Tenant, PersonId), usize>,
    /// Stored kilobytes that are not flushed yet, with the number of their batch. [`UserId::SERVICE`] stands for the tenant.
    usage: BTreeMap<(Tenant, PersonId), (u64, u64)>,
}

impl Blobs {
    pub(crate) fn empty(source: Source) -> Self {
        let (pending, expiries, counts, usage) = Default::default();
        Self { source, pending, expiries, counts, usage }
    }

    pub(crate) fn load(state: &impl StateRead, source: Source) -> Result<Self, Fatal> {
        let mut blobs = Self::empty(source);
        let begin = source.key(tag::BLOB);
        scan_all(state, &begin, |key, row| {
            blobs.insert(
                Field::read(&mut Reader::at(key, begin.len()), "blob.key")?,
                Field::from_row(row, "blob")?,
            );
            Ok(())
        })?;
        Ok(blobs)
    }

    /// Makes a new blob pending for a user.
    pub(crate) fn add(
        &mut self,
        now: ServerTs,
        blob: Blob,
        user: UserId,
        batch: &mut Batch,
    ) -> Result<(), Cause> {
        if self.pending.contains_key(&(blob.channel, blob.id)) {
            return Err(Cause::UploadTaken);
        }
        let reserved = if user.is_program() { BLOBS_PENDING_PER_USER / 4 } else { 0 };
        if self
            .counts
            .get(&(blob.tenant, user.person()))
            .is_some_and(|count| count + reserved >= BLOBS_PENDING_PER_USER)
        {
            return Err(Cause::UnsentFiles);
        }
        if self.pending.len() >= BLOBS_PER_SHARD {
            return Err(Cause::Busy);
        }
        let row = (blob.tenant, user, ServerTs(now.0 + BLOB_PENDING_MS));
        self.insert((blob.channel, blob.id), row);
        batch.put(Table::Objects, &self.key(blob), |out| row.put(out));
        Ok(())
    }

    fn insert(&mut self, name: Name, row @ (tenant, user, expires): Pending) {
        self.pending.insert(name, row);
        self.expiries.insert((expires, name));
        *self.counts.entry((tenant, user.person())).or_default() += 1;
    }

    pub(crate) fn is_pending(&self, blob: Blob, user: UserId) -> bool {
        self.pending.get(&(blob.channel, blob.id)).is_some_and(|row| (row.0, row.1) == (blob.tenant, user))
    }

    /// Removes a pending blob, which is then either named or released.
    pub(crate) fn take(&mut self, blob: Blob, batch: &mut Batch) {
        let name = (blob.channel, blob.id);
        let (tenant, user, expires) = self.pending.remove(&name).expect("the caller has checked it");
        self.expiries.remove(&(expires, name));
        let count = self.counts.remove(&(tenant, user.person())).expect("a pending blob is counted");
        self.counts.extend((count > 1).then_some(((tenant, user.person()), count - 1)));
        batch.delete(Table::Objects, &self.key(blob));
    }

    /// The oldest pending blob and its uploader, if it has expired.
    pub(crate) fn expired(&self, now: ServerTs) -> Option<(Blob, UserId)> {
        let &(_, name @ (channel, id)) = self.expiries.first().filter(|(expires, _)| *expires <= now)?;
        let (tenant, user, _) = self.pending[&name];
        Some((Blob { tenant, channel, id }, user))
    }

    /// The kilobytes that a person, or with [`UserId::SERVICE`] a tenant, stores in the shard.
    pub(crate) fn used(&self, state: &impl StateRead, who: (Tenant, PersonId)) -> Result<u64, Fatal> {
        if let Some((kilobytes, _)) = self.usage.get(&who) {
            return Ok(*kilobytes);
        }
        let row = state.get(Table::Objects, &self.usage_key(who))?;
        Ok(row.map(|row| u64::from_row(&row, "usage")).transpose()?.unwrap_or(0))
    }

    /// Adds to what a person or a tenant stores. `number` is that of the batch.
    pub(crate) fn count(
        &mut self,
        state: &impl StateRead,
        who: (Tenant, PersonId),
        kilobytes: i64,
        (number, batch): (u64, &mut Batch),
    ) -> Result<(), Fatal> {
        let used = self.used(state, who)?.saturating_add_signed(kilobytes);
        self.usage.insert(who, (used, number));
        match used {
            0 => batch.delete(Table::Objects, &self.usage_key(who)),
            _ => batch.put(Table::Objects, &self.usage_key(who), |out| used.put(out)),
        }
        Ok(())
    }

    /// Drops from memory what the batches up to this one have.
    pub(crate) fn forget_flushed(&mut self, flushed: u64) {
        self.usage.retain(|_, (_, number)| *number > flushed);
    }

    fn key(&self, blob: Blob) -> Key {
        self.source.key(tag::BLOB).with(&blob.channel.0).with(&blob.id.0)
    }

    fn usage_key(&self, (tenant, person): (Tenant, PersonId)) -> Key {
        self.source.key(tag::USAGE).with(&tenant.0.to_be_bytes()).with(&person.0)
    }
}

/// Checks that the row of a pending or released blob parses, or that of a user's usage.
pub(crate) fn check_row(tag: u8, row: &[u8]) -> Result<(), Corrupt> {
    match tag {
        tag::BLOB => Pending::from_row(row, "blob").map(drop),
        tag::RELEASED => Tenant::from_row(row, "released").map(drop),
        _ => u64::from_row(row, "usage").map(drop),
    }
}
