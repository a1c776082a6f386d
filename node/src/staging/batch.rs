//! A batch of changes between `throng restore` and a node.
//!
//! ```text
//!   change   kind: u8, table: u8, two fields of (length: u32, bytes); big-endian
//! ```

use anyhow::{Context, Result, bail, ensure};
use bytes::{Buf, BufMut, Bytes};
use throng_storage_core::state::{Change, TABLES, Table, WriteBatch};

const PUT: u8 = 0;
const DELETE: u8 = 1;
const DELETE_RANGE: u8 = 2;

pub(crate) fn encode(batch: &WriteBatch) -> Vec<u8> {
    let mut out = Vec::new();
    for change in batch {
        let (kind, table, fields): (_, _, [&[u8]; 2]) = match change {
            Change::Put(table, key, value) => (PUT, table, [key, value]),
            Change::Delete(table, key) => (DELETE, table, [key, &[]]),
            Change::DeleteRange(table, from, to) => (DELETE_RANGE, table, [from, to]),
        };
        out.put_slice(&[kind, *table as u8]);
        for field in fields {
            out.put_u32(field.len() as u32);
            out.put_slice(field);
        }
    }
    out
}

pub(crate) fn decode(mut bytes: Bytes) -> Result<WriteBatch> {
    let mut batch = Vec::new();
    while let Ok(kind) = bytes.try_get_u8() {
        let table = table(bytes.try_get_u8()?)?;
        let key = field(&mut bytes)?;
        let second = field(&mut bytes)?;
        batch.push(match kind {
            PUT => Change::Put(table, key, second),
            DELETE => Change::Delete(table, key),
            DELETE_RANGE => Change::DeleteRange(table, key, second),
            _ => bail!("a batch has an unknown change"),
        });
    }
    Ok(batch)
}

pub(super) fn table(number: u8) -> Result<Table> {
    TABLES.get(usize::from(number)).copied().context("there is no such table")
}

fn field(bytes: &mut Bytes) -> Result<Bytes> {
    let length = bytes.try_get_u32()? as usize;
    ensure!(length <= bytes.len(), "a batch is truncated");
    Ok(bytes.split_to(length))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_round_trip_and_truncated_ones_are_refused() {
        for change in [
            Change::Put(Table::Meta, "key".into(), "value".into()),
            Change::Delete(Table::Objects, "key".into()),
            Change::DeleteRange(Table::Events, "from".into(), "to".into()),
        ] {
            let batch = vec![change];
            let bytes = Bytes::from(encode(&batch));
            assert_eq!(decode(bytes.clone()).expect("complete"), batch);
            assert!((1..bytes.len()).all(|length| decode(bytes.slice(..length)).is_err()));
        }
    }
}
