//! The changes of a shard's rows since the previous backup, as steps that turn the old snapshot into the new one.
//!
//! ```text
//!   step   kind: u8, number: u64, big-endian
//!   KEEP   take so many old rows        SKIP   leave out so many
//!   ROW    a new row of this table; its key and its value follow, each after its length as u32
//!   END    a chunk ends                 LAST   the last chunk ends; the number is the digest
//! ```
//!
//! The result has the chunks and the digest that the node has sent, so it is checked like a full backup. Both directions keep
//! only one row in memory.

use std::io::{BufReader, BufWriter, Read, Write};

use anyhow::{Result, bail, ensure};
use bytes::Bytes;
use throng_storage_core::state::Table;
use throng_wire::limits::PEER_FRAME_MAX;
use throng_wire::peer::SnapshotRow;

const KEEP: u8 = 1;
const SKIP: u8 = 2;
const ROW: u8 = 3;
const END: u8 = 4;
const LAST: u8 = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Item {
    Row(SnapshotRow),
    /// The end of a chunk. The last one has the digest.
    End(Option<u64>),
}

/// Each call returns the next item of a snapshot.
pub(super) type Snapshot<'a> = Box<dyn FnMut() -> Result<Item> + 'a>;

/// Writes the steps from `old` to `new`.
pub(super) fn write(mut old: Snapshot<'_>, mut new: Snapshot<'_>, out: impl Write) -> Result<()> {
    let mut steps = Steps { out: BufWriter::new(out), run: None };
    let mut next = next_row(&mut old)?;
    loop {
        match new()? {
            Item::Row(row) => {
                while next.as_ref().is_some_and(|next| *next != row && position(next) <= position(&row)) {
                    steps.count(SKIP)?;
                    next = next_row(&mut old)?;
                }
                if next.as_ref() == Some(&row) {
                    steps.count(KEEP)?;
                    next = next_row(&mut old)?;
                } else {
                    steps.row(&row)?;
                }
            }
            Item::End(None) => steps.step(END, 0)?,
            Item::End(Some(digest)) => {
                steps.step(LAST, digest)?;
                return Ok(steps.out.flush()?);
            }
        }
    }
}

/// Returns the snapshot that the steps make of `old`.
pub(super) fn apply<'a>(mut old: Snapshot<'a>, steps: impl Read + 'a) -> Snapshot<'a> {
    let mut steps = BufReader::new(steps);
    let mut kept = 0;
    let mut take =
        move || next_row(&mut old)?.ok_or_else(|| anyhow::anyhow!("it does not fit the backup before it"));
    Box::new(move || {
        while kept == 0 {
            let [kind] = array(&mut steps)?;
            let number = u64::from_be_bytes(array(&mut steps)?);
            match kind {
                KEEP => kept = number,
                SKIP => (0..number).try_for_each(|_| take().map(drop))?,
                ROW => {
                    let key = bytes(&mut steps)?;
                    let value = bytes(&mut steps)?;
                    return Ok(Item::Row(SnapshotRow { table: number.try_into()?, key, value }));
                }
                END | LAST => return Ok(Item::End((kind == LAST).then_some(number))),
                _ => bail!("it contains unexpected data"),
            }
        }
        kept -= 1;
        take().map(Item::Row)
    })
}

struct Steps<W: Write> {
    out: BufWriter<W>,
    /// A step that keeps or skips rows, and may still grow.
    run: Option<(u8, u64)>,
}

impl<W: Write> Steps<W> {
    fn count(&mut self, kind: u8) -> Result<()> {
        if let Some((other, number)) = self.run.take_if(|(other, _)| *other != kind) {
            self.step(other, number)?;
        }
        self.run.get_or_insert((kind, 0)).1 += 1;
        Ok(())
    }

    fn step(&mut self, kind: u8, number: u64) -> Result<()> {
        for (kind, number) in self.run.take().into_iter().chain([(kind, number)]) {
            self.out.write_all(&[kind])?;
            self.out.write_all(&number.to_be_bytes())?;
        }
        Ok(())
    }

    fn row(&mut self, row: &SnapshotRow) -> Result<()> {
        self.step(ROW, row.table.into())?;
        for bytes in [&row.key, &row.value] {
            self.out.write_all(&(bytes.len() as u32).to_be_bytes())?;
            self.out.write_all(bytes)?;
        }
        Ok(())
    }
}

fn next_row(snapshot: &mut Snapshot<'_>) -> Result<Option<SnapshotRow>> {
    loop {
        match snapshot()? {
            Item::Row(row) => return Ok(Some(row)),
            Item::End(Some(_)) => return Ok(None),
            Item::End(None) => {}
        }
    }
}

/// A snapshot has its objects, then its events, then the shard's own row.
fn position(row: &SnapshotRow) -> (bool, bool, &Bytes) {
    (row.table == Table::Meta as u8, row.table == Table::Events as u8, &row.key)
}

fn array<const N: usize>(steps: &mut impl Read) -> Result<[u8; N]> {
    let mut array = [0; N];
    steps.read_exact(&mut array)?;
    Ok(array)
}

fn bytes(steps: &mut impl Read) -> Result<Bytes> {
    let length = u32::from_be_bytes(array(steps)?) as usize;
    ensure!(length <= PEER_FRAME_MAX, "a row is too long");
    let mut bytes = vec![0; length];
    steps.read_exact(&mut bytes)?;
    Ok(bytes.into())
}

#[cfg(test)]
mod tests {
    use anyhow::Context;
    use throng_base::Rng;

    use super::*;

    fn random(rng: &mut Rng) -> Vec<Item> {
        let mut items = Vec::new();
        for table in [Table::Objects, Table::Events, Table::Meta] {
            for key in 0..rng.below(8) as u8 {
                let key = vec![key].into();
                let value = vec![0; rng.below(2) as usize].into();
                let row = Item::Row(SnapshotRow { table: table as u8, key, value });
                items.push(if rng.below(4) == 0 { Item::End(None) } else { row });
            }
        }
        items.push(Item::End(Some(rng.below(1_000))));
        items
    }

    fn snapshot(items: &[Item]) -> Snapshot<'_> {
        let mut items = items.iter().cloned();
        Box::new(move || items.next().context("it has ended"))
    }

    #[test]
    fn the_steps_lead_to_the_new_snapshot_and_truncated_ones_fail() {
        let mut rng = Rng::new(1);
        for _ in 0..1_000 {
            let (old, new, mut steps) = (random(&mut rng), random(&mut rng), Vec::new());
            write(snapshot(&old), snapshot(&new), &mut steps).expect("in memory");
            let applied = |steps: &[u8]| {
                let mut next = apply(snapshot(&old), steps);
                new.iter().map(|_| next().ok()).collect::<Option<Vec<_>>>()
            };
            assert_eq!(applied(&steps).as_ref(), Some(&new));
            assert_eq!(applied(&steps[..rng.below(steps.len() as u64) as usize]), None);
        }
    }
}
