//! An entry of a Raft group: a part for each of its shards that has commands, or a split.
//!
//! ```text
//!   version: u8 │ 0: u16 │ (shard: u16 │ length: u32 │ part) …
//!   version: u8 │ width of the new groups: u16
//! ```

use bytes::{BufMut, Bytes};
use throng_wire::ids::ShardId;

use super::{EntryError, FIRST_VERSION, VERSION};
use crate::codec::Reader;

/// Bytes before each part.
pub(crate) const PART_HEADER_LEN: usize = 2 + 4;

/// The content of an entry.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Content<Part> {
    Parts(Vec<(ShardId, Part)>),
    Split { width: u32 },
}

/// Joins parts that [`super::EntryBuilder`] has sealed. The entry has the newest of their versions.
pub(crate) fn write_parts<'a>(parts: impl Iterator<Item = (ShardId, &'a Bytes)> + Clone) -> Bytes {
    let mut out =
        Vec::with_capacity(3 + parts.clone().map(|(_, part)| PART_HEADER_LEN + part.len()).sum::<usize>());
    out.put_slice(&[FIRST_VERSION, 0, 0]);
    for (shard, part) in parts {
        out[0] = out[0].max(part[0]);
        out.put_u16(shard.0 as u16);
        out.put_u32(part.len() as u32);
        out.put_slice(part);
    }
    out.into()
}

pub(crate) fn write_split(width: u32) -> Bytes {
    [&[FIRST_VERSION][..], &(width as u16).to_be_bytes()].concat().into()
}

/// Reads an entry, and each of its parts with `decode`. Raft's own entries are empty.
pub(crate) fn read_content<Part, E: From<EntryError>>(
    payload: &Bytes,
    decode: impl Fn(&Bytes) -> Result<Part, E>,
) -> Result<Content<Part>, E> {
    match payload[..] {
        [version, ..] if !(FIRST_VERSION..=VERSION).contains(&version) => {
            Err(EntryError::Version(version).into())
        }
        [] | [_, 0, 0, ..] => {
            let mut reader = Reader::new(payload.get(3..).unwrap_or_default());
            let mut parts = Vec::new();
            while reader.left() > 0 {
                let (shard, part) = read_part(&mut reader)?;
                parts.push((shard, decode(&payload.slice_ref(part))?));
            }
            Ok(Content::Parts(parts))
        }
        [_, high, low] if u16::from_be_bytes([high, low]).is_power_of_two() => {
            Ok(Content::Split { width: u16::from_be_bytes([high, low]).into() })
        }
        _ => Err(EntryError::Corrupt("width").into()),
    }
}

fn read_part<'a>(reader: &mut Reader<'a>) -> Result<(ShardId, &'a [u8]), EntryError> {
    let shard = reader.u16("part.shard")?;
    let len = reader.u32("part.length")?;
    Ok((ShardId(shard.into()), reader.take(len as usize, "part")?))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(payload: &[u8]) -> Result<Content<Bytes>, EntryError> {
        read_content(&Bytes::copy_from_slice(payload), |part| Ok(part.clone()))
    }

    #[test]
    fn entries_have_these_bytes() {
        let parts = vec![(ShardId(258), Bytes::from_static(&[1, 9])), (ShardId(3), Bytes::from_static(&[2]))];
        let entry = write_parts(parts.iter().map(|(shard, part)| (*shard, part)));
        assert_eq!(entry[..], [2, 0, 0, 1, 2, 0, 0, 0, 2, 1, 9, 0, 3, 0, 0, 0, 1, 2]);
        assert_eq!(read(&entry), Ok(Content::Parts(parts)));
        assert!((12..entry.len()).all(|len| read(&entry[..len]).is_err()));
        assert_eq!(write_split(256)[..], [1, 1, 0]);
        assert_eq!(read(&[1, 1, 0]), Ok(Content::Split { width: 256 }));
        assert_eq!(read(&[1, 0, 3]), Err(EntryError::Corrupt("width")));
        assert_eq!(read(&[VERSION + 1]), Err(EntryError::Version(VERSION + 1)));
    }
}
