//! The row that says how far a copy of a shard has applied its log.

use core::ops::Range;

use bytes::{BufMut, Bytes};
use throng_storage_core::entry::Conf;
use throng_storage_core::state::{Change, StateRead, Table};
use throng_wire::ids::ShardId;

use super::keys::{self, Replica};
use crate::codec::{Corrupt, Reader, put_var};
use crate::entry;
use crate::fatal::{Fatal, check_version};
use crate::layout::Layout;

/// First byte of a shard's row.
const ROW_VERSION: u8 = 2;

/// The newest entry that a shard has applied; 0 of term 0 before the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Applied {
    pub index: u64,
    pub term: u64,
}

/// The row that describes one copy of a shard. The default is that of a copy without rows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AppliedRow {
    /// Index of the newest applied entry; 0 before the first.
    pub index: u64,
    /// Term of that entry.
    pub term: u64,
    /// The newest machine version that any entry in the copy needed; 0 before the first. A program that supports this
    /// version can read every row of the copy.
    pub version: u8,
    /// The group's membership after that entry; `None` if it has not changed since the cluster was formatted.
    pub conf: Option<Conf>,
    /// The shards of its Raft group; empty if that is still the founding group.
    pub group: Range<u32>,
    /// The entries that have split its group, oldest first. Each has at least halved it, so there are at most 16.
    pub splits: Vec<Applied>,
}

impl AppliedRow {
    /// The newest entry applied to the copy.
    pub fn applied(&self) -> Applied {
        Applied { index: self.index, term: self.term }
    }

    /// The shards of the group that carries `shard`, whose row this is.
    pub(crate) fn shards(&self, shard: ShardId, shards: u32) -> Range<u32> {
        if self.group.is_empty() { Layout::founding(shards).group_of(shard) } else { self.group.clone() }
    }

    pub(crate) fn encode(&self, out: &mut impl BufMut) {
        out.put_u8(ROW_VERSION);
        out.put_u8(self.version);
        put_var(out, self.index);
        put_var(out, self.term);
        out.put_u32(self.group.start);
        out.put_u32(self.group.end);
        put_var(out, self.splits.len() as u64);
        self.splits.iter().flat_map(|at| [at.index, at.term]).for_each(|number| put_var(out, number));
        out.put_u8(u8::from(self.conf.is_some()));
        if let Some(conf) = &self.conf {
            let mut bytes = Vec::with_capacity(conf.encoded_len());
            conf.encode(&mut bytes);
            out.put_slice(&bytes);
        }
    }

    /// Like [`AppliedRow::decode`], but tells a row of a newer program from a damaged one.
    pub(crate) fn read(row: &[u8]) -> Result<Self, Fatal> {
        if let [ROW_VERSION, version, ..] = row {
            check_version(*version, entry::VERSION)?;
        }
        Ok(Self::decode(row)?)
    }

    /// Reads a row.
    pub(crate) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(row);
        if reader.u8("shard.version")? != ROW_VERSION {
            return Err(Corrupt("shard.version"));
        }
        let version = reader.u8("shard.machine")?;
        if version > entry::VERSION {
            return Err(Corrupt("shard.machine"));
        }
        let index = reader.var("shard.index")?;
        let term = reader.var("shard.term")?;
        let group = reader.u32("shard.group")?..reader.u32("shard.group")?;
        let splits = (0..reader.count(2, "shard.splits")?)
            .map(|_| Ok(Applied { index: reader.var("shard.splits")?, term: reader.var("shard.splits")? }))
            .collect::<Result<_, Corrupt>>()?;
        let has_conf = reader.u8("shard.conf")?;
        let mut rest = &row[reader.position()..];
        let conf = match has_conf {
            0 => None,
            1 => Some(Conf::decode(&mut rest).map_err(|_| Corrupt("shard.conf"))?),
            _ => return Err(Corrupt("shard.conf")),
        };
        if rest.is_empty() {
            Ok(Self { index, term, version, conf, group, splits })
        } else {
            Err(Corrupt("shard"))
        }
    }
}

/// Reads the flushed position of the copy `replica` of `shard`. The log is replayed from there, and a driver passes it
/// to the store at start.
///
/// # Errors
/// [`Fatal`] if the row cannot be read.
pub fn applied(state: &impl StateRead, shard: ShardId, replica: u32) -> Result<AppliedRow, Fatal> {
    let row: Option<Bytes> = state.get(Table::Meta, &keys::shard_meta(shard, Replica(replica)))?;
    Ok(row.map(|row| AppliedRow::read(&row)).transpose()?.unwrap_or_default())
}

/// The change that writes a copy's row, for creating a store from a backup.
pub fn applied_row(shard: ShardId, replica: u32, row: &AppliedRow) -> Change {
    let mut value = Vec::new();
    row.encode(&mut value);
    let key = keys::shard_meta(shard, Replica(replica));
    Change::Put(Table::Meta, Bytes::copy_from_slice(&key), value.into())
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;
    use throng_storage_core::state::{MemState, StateWrite};

    use super::*;

    fn conf() -> impl Strategy<Value = Conf> {
        let peers = || vec(1..u64::MAX, 1..6);
        (peers(), vec(1..u64::MAX, 0..3)).prop_map(|(voters, outgoing)| {
            let mut conf = Conf { voters, voters_outgoing: outgoing, ..Conf::default() };
            conf.sort();
            conf
        })
    }

    proptest! {
        #[test]
        fn rows_round_trip_and_truncated_ones_are_refused(
            index: u64, term: u64, version in 0..=entry::VERSION, conf in prop::option::of(conf()),
        ) {
            let row = AppliedRow { index, term, version, conf, group: 4..8, splits: vec![Applied { index, term }] };
            let mut bytes = Vec::new();
            row.encode(&mut bytes);
            for len in 0..bytes.len() {
                prop_assert!(AppliedRow::decode(&bytes[..len]).is_err());
            }
            prop_assert_eq!(AppliedRow::decode(&bytes), Ok(row));
        }

        #[test]
        fn any_bytes_are_a_row_or_an_error(mut bytes in vec(any::<u8>(), 0..80), version: bool) {
            if version && bytes.len() > 1 {
                (bytes[0], bytes[1]) = (ROW_VERSION, entry::VERSION);
            }
            let _ = AppliedRow::decode(&bytes);
        }
    }

    #[test]
    fn a_copy_that_needs_a_newer_program_is_refused() {
        let mut state = MemState::default();
        let version = entry::VERSION + 1;
        let row = AppliedRow { version, ..AppliedRow::default() };
        let mut bytes = Vec::new();
        row.encode(&mut bytes);
        assert_eq!(AppliedRow::decode(&bytes), Err(Corrupt("shard.machine")));
        state.write(&vec![applied_row(ShardId(1), 4, &row)]).expect("memory takes every batch");
        let refused = applied(&state, ShardId(1), 4).expect_err("a newer version");
        assert!(refused.to_string().contains("install the newer program"), "{refused}");
    }
}
