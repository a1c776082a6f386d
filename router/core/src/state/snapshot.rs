//! Snapshots: all rows of a shard's copy, read in chunks from a fixed view (decision 0017).
//!
//! ```text
//!   view ─ next_chunk(cursor) ─► rows in key order, keys without the replica number ─► Import ─► batch under a new one
//!              ▲                                                                        │
//!              └── cursor: where the chunk ended, digest so far      the shard's own row in Meta comes last
//! ```
//!
//! The snapshot of a Raft group is that of each of its shards in turn, with one digest.
//!
//! A chunk depends only on the view, the cursor and the size, so a sender that keeps the cursor can produce the same
//! chunk again. The digest covers all rows and is compared at the end. It uses SHA-256 because, like the channels'
//! chains, it decides whether two copies are equal, and hashing costs less than reading the rows.

use bytes::Bytes;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::{Change, StateRead, Table, WriteBatch};
use throng_wire::ids::{ShardId, Slot};
use throng_wire::peer::SnapshotRow;

use super::applied::AppliedRow;
use super::keys::{self, PREFIX_LEN, Replica};
use crate::fatal::Fatal;
use crate::layout::Layout;
use crate::sha256::Sha256;

/// Bytes of the replica number, which is removed from the keys in a snapshot.
const REPLICA_LEN: usize = 4;

/// Shortest key without the replica number: slot and id.
const SUFFIX_MIN: usize = PREFIX_LEN - REPLICA_LEN;

/// Rows read at a time. The number is small because a row can be as large as a body.
const SCAN_ROWS: usize = 64;

/// The position from which a snapshot continues.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cursor {
    /// The number of shards that are complete; `None` if only one shard is read.
    done: Option<u32>,
    part: Section,
    /// The lowest key that is not sent yet, without the replica number.
    from: Vec<u8>,
    /// Digest of all rows sent so far.
    digest: u64,
}

/// The parts of a snapshot, in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Section {
    Objects,
    Events,
    Meta,
}

impl Cursor {
    /// The start of the snapshot of one shard.
    pub fn start() -> Self {
        Self { done: None, part: Section::Objects, from: Vec::new(), digest: 0 }
    }

    /// The start of a snapshot that goes on to the end of the shard's group.
    pub fn start_of_group() -> Self {
        Self { done: Some(0), ..Self::start() }
    }
}

/// One chunk of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chunk {
    /// Rows ordered by table and key; keys have no replica number. The shard's own row comes last in a snapshot and has
    /// an empty key.
    pub rows: Vec<SnapshotRow>,
    /// The digest of all rows; only in the last chunk.
    pub digest: Option<u64>,
    /// The start of the next chunk; `None` after the last.
    pub next: Option<Cursor>,
}

/// Reads the next chunk of the copy `replica` of `shard`: at least one row, and further rows until they take
/// `max_bytes`. `view` must not change between the chunks of a snapshot.
///
/// # Errors
/// [`Fatal`] if the view cannot be read or does not contain the copy.
pub fn next_chunk(
    view: &impl StateRead,
    shard: ShardId,
    replica: u32,
    cursor: &Cursor,
    max_bytes: usize,
) -> Result<Chunk, Fatal> {
    let mut chunk = Filling { rows: Vec::new(), bytes: 0, max_bytes };
    let Cursor { done, mut part, mut from, digest } = cursor.clone();
    let shard = ShardId(shard.0 + done.unwrap_or(0));
    let replica = replica + done.unwrap_or(0);
    while part != Section::Meta {
        match chunk.fill(view, part, replica, &from)? {
            Some(next) => {
                let digest = fold(digest, &chunk.rows);
                let next = Some(Cursor { done, part, from: next, digest });
                return Ok(Chunk { rows: chunk.rows, digest: None, next });
            }
            None => {
                (part, from) =
                    (if part == Section::Objects { Section::Events } else { Section::Meta }, Vec::new())
            }
        }
    }
    let row = view.get(Table::Meta, &keys::shard_meta(shard, Replica(replica)))?;
    let value = row.ok_or(Fatal::CorruptRow("snapshot: no such copy"))?;
    let has_more = AppliedRow::decode(&value)?.group.contains(&(shard.0 + 1));
    chunk.rows.push(SnapshotRow { table: Table::Meta as u8, key: Bytes::new(), value });
    let digest = fold(digest, &chunk.rows);
    let next =
        done.filter(|_| has_more).map(|done| Cursor { done: Some(done + 1), digest, ..Cursor::start() });
    Ok(Chunk { rows: chunk.rows, digest: next.is_none().then_some(digest), next })
}

struct Filling {
    rows: Vec<SnapshotRow>,
    bytes: usize,
    max_bytes: usize,
}

impl Filling {
    /// Adds rows of one table, starting at `from`. Returns where it stopped; `None` if the table has no more rows.
    fn fill(
        &mut self,
        view: &impl StateRead,
        part: Section,
        replica: u32,
        from: &[u8],
    ) -> Result<Option<Vec<u8>>, Fatal> {
        let table = if part == Section::Objects { Table::Objects } else { Table::Events };
        let (begin, end) = keys::copy_range(Replica(replica));
        let mut from = [&begin[..], from].concat();
        loop {
            let rows = view.scan(table, &from, &end, SCAN_ROWS)?;
            let count = rows.len();
            for (key, value) in rows {
                if is_planted(Bug::DedupNotInSnapshot)
                    && part == Section::Objects
                    && key[PREFIX_LEN..].first() == Some(&keys::tag::DEVICE)
                {
                    from = [&key[..], &[0][..]].concat();
                    continue;
                }
                let bytes = key.len() + value.len();
                if self.bytes + bytes > self.max_bytes && !self.rows.is_empty() {
                    return Ok(Some(key[REPLICA_LEN..].to_vec()));
                }
                self.bytes += bytes;
                from.clear();
                from.extend_from_slice(&key);
                from.push(0); // the least key above this one
                self.rows.push(SnapshotRow { table: table as u8, key: key.slice(REPLICA_LEN..), value });
            }
            if count < SCAN_ROWS {
                return Ok(None);
            }
        }
    }
}

/// Extends a digest by the rows of a chunk.
fn fold(before: u64, rows: &[SnapshotRow]) -> u64 {
    let mut sha = Sha256::new();
    sha.update(&before.to_be_bytes());
    for row in rows {
        let mut head = [row.table; 9];
        head[1..5].copy_from_slice(&(row.key.len() as u32).to_be_bytes());
        head[5..].copy_from_slice(&(row.value.len() as u32).to_be_bytes());
        sha.update(&head);
        sha.update(&row.key);
        sha.update(&row.value);
    }
    u64::from_be_bytes(sha.finish())
}

/// Why a snapshot is rejected. The transfer is abandoned and its rows are dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadSnapshot(pub &'static str);

impl core::fmt::Display for BadSnapshot {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "bad snapshot: {}", self.0)
    }
}

impl std::error::Error for BadSnapshot {}

/// A snapshot that is being received.
#[derive(Clone, Debug)]
pub struct Import {
    /// The shard whose rows are arriving, and the number of its copy.
    shard: ShardId,
    replica: u32,
    shards: u32,
    /// The first shard, if this is the snapshot of a group.
    group: Option<ShardId>,
    /// The own row of the previous shard.
    previous: Option<AppliedRow>,
    /// Number of the next expected chunk.
    next: u64,
    digest: u64,
    /// The position of the newest row. Rows arrive in order, each once.
    last: Option<(Section, Bytes)>,
    meta: Option<AppliedRow>,
}

/// What to do with a chunk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Imported {
    /// Ignore it: it is not the next expected chunk.
    Skipped,
    /// Write these rows and acknowledge the chunk; more chunks follow.
    Rows(WriteBatch),
    /// Write these rows and flush. The copy is then complete, and this is its own row.
    Complete(WriteBatch, AppliedRow),
}

impl Import {
    /// Starts to receive a snapshot of `shard` as the copy `replica`, a number that was never used.
    pub fn new(shard: ShardId, shards: u32, replica: u32) -> Self {
        Self {
            shard,
            replica,
            shards,
            group: None,
            previous: None,
            next: 0,
            digest: 0,
            last: None,
            meta: None,
        }
    }

    /// Starts to receive all shards of a group, as copies with consecutive numbers. There are at most as many as its
    /// founding group had.
    pub fn of_group(group: ShardId, shards: u32, replica: u32) -> Self {
        Self { group: Some(group), ..Self::new(group, shards, replica) }
    }

    /// The number of the first copy.
    pub fn replica(&self) -> u32 {
        self.replica - (self.shard.0 - self.group.unwrap_or(self.shard).0)
    }

    /// The shards that may have rows so far, with the numbers of their copies.
    pub(crate) fn copies(&self) -> impl Iterator<Item = (ShardId, u32)> + use<> {
        (self.group.unwrap_or(self.shard).0..=self.shard.0).map(ShardId).zip(self.replica()..)
    }

    /// Number of the next expected chunk.
    pub fn next(&self) -> u64 {
        self.next
    }

    /// Handles chunk `number`. Repeated and early chunks are skipped.
    ///
    /// # Errors
    /// [`BadSnapshot`]: drop the copy, and write nothing from this chunk.
    pub fn take(
        &mut self,
        number: u64,
        rows: Vec<SnapshotRow>,
        digest: Option<u64>,
    ) -> Result<Imported, BadSnapshot> {
        if number != self.next || self.meta.is_some() {
            return Ok(Imported::Skipped);
        }
        self.digest = fold(self.digest, &rows);
        self.next += 1;
        let mut batch = WriteBatch::with_capacity(rows.len());
        for row in rows {
            batch.push(self.row(row)?);
        }
        match (digest, &self.meta) {
            (None, None) => Ok(Imported::Rows(batch)),
            (Some(digest), Some(meta)) if digest == self.digest => {
                Ok(Imported::Complete(batch, meta.clone()))
            }
            (Some(_), Some(_)) => Err(BadSnapshot("rows differ from what was sent")),
            _ => Err(BadSnapshot("it does not end with the shard's row")),
        }
    }

    fn row(&mut self, row: SnapshotRow) -> Result<Change, BadSnapshot> {
        let SnapshotRow { table, key, value } = row;
        let part = match table {
            table if table == Table::Objects as u8 => Section::Objects,
            table if table == Table::Events as u8 => Section::Events,
            table if table == Table::Meta as u8 => Section::Meta,
            _ => return Err(BadSnapshot("unknown table")),
        };
        let in_order = self.last.as_ref().is_none_or(|(last, before)| (*last, before) < (part, &key));
        if !in_order {
            return Err(BadSnapshot("rows out of order"));
        }
        self.last = Some((part, key.clone()));
        if part == Section::Meta {
            let key = keys::shard_meta(self.shard, Replica(self.replica));
            self.end_shard(AppliedRow::decode(&value).map_err(|corrupt| BadSnapshot(corrupt.0))?)?;
            return Ok(Change::Put(Table::Meta, Bytes::copy_from_slice(&key), value));
        }
        self.check_key(&key)?;
        let table = if part == Section::Objects { Table::Objects } else { Table::Events };
        let key = [&self.replica.to_be_bytes()[..], &key].concat();
        Ok(Change::Put(table, key.into(), value))
    }

    /// Takes the last row of a shard, and goes on to the next shard of the group if there is one.
    fn end_shard(&mut self, row: AppliedRow) -> Result<(), BadSnapshot> {
        if let Some(group) = self.group {
            let is_possible = row.group.start == group.0
                && (self.shard.0 + 1..=Layout::founding(self.shards).group_of(group).end)
                    .contains(&row.group.end);
            let agrees = |previous: AppliedRow| AppliedRow { version: row.version, ..previous } == row;
            if !is_possible || !self.previous.replace(row.clone()).is_none_or(agrees) {
                return Err(BadSnapshot("its shards are not those of one group"));
            }
            if self.shard.0 + 1 < row.group.end {
                self.shard = ShardId(self.shard.0 + 1);
                self.replica += 1;
                self.last = None;
                return Ok(());
            }
        }
        self.meta = Some(row);
        Ok(())
    }

    fn check_key(&self, key: &[u8]) -> Result<(), BadSnapshot> {
        // The number of the metadata group follows those of all shards; its rows use the first slot.
        let is_metadata = self.shard.0 == self.shards;
        let slot = key.first_chunk().map(|slot| Slot(u16::from_be_bytes(*slot)));
        let fits = key.len() > SUFFIX_MIN && key.len() <= keys::KEY_LEN_MAX - REPLICA_LEN;
        match slot {
            Some(slot) if fits && is_metadata && slot == Slot(0) => Ok(()),
            Some(slot) if fits && ShardId::of_slot(slot, self.shards) == self.shard => Ok(()),
            _ => Err(BadSnapshot("a key that is not the shard's")),
        }
    }
}
