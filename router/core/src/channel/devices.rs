//! Dedup records of a channel's devices, loaded when a device first sends.

use std::collections::BTreeMap;

use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ChannelId, DeviceId, MemberNo, Seq};

use super::dedup::Record;
use crate::codec::Corrupt;
use crate::fatal::Fatal;
use crate::limits::MEMBERS_CACHED;
use crate::state::keys::{self, Replica};

/// A device of a member. Clients draw device ids at random, so an id is unique only together with its member.
pub(crate) type DeviceKey = (MemberNo, DeviceId);

/// Number of rows read per scan.
const SCAN_ROWS: usize = 256;

/// The dedup records that are in memory.
#[derive(Clone, Debug, Default)]
pub(crate) struct Devices {
    /// Boxed, because a node of the map has room for eleven.
    records: BTreeMap<DeviceKey, Box<Slot>>,
    /// Whether the state store may hold rows of this channel. False from CREATE until records leave the memory.
    pub(crate) may_rest: bool,
    /// Records changed since the last flush batch was cut. Some may have been evicted and created again in the
    /// meantime.
    dirty: Vec<DeviceKey>,
    /// Records evicted since the last flush batch was cut, whose rows must be removed.
    evicted: Vec<DeviceKey>,
}

#[derive(Clone, Debug, Default)]
struct Slot {
    record: Record,
    is_dirty: bool,
    /// The batch that wrote the record last.
    batch: u64,
}

/// The result of evicting some of a member's records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Left {
    pub(crate) devices: u16,
    /// Evicted records were last used at or before this event. It identifies rows that are not removed yet.
    pub(crate) evicted: Seq,
}

impl Devices {
    /// Returns a device's record, from memory or from its row. `None` if the device never sent here, or if its record
    /// was evicted (last used at or before `evicted`).
    pub(crate) fn load(
        &mut self,
        state: &impl StateRead,
        replica: Replica,
        channel: &ChannelId,
        key: DeviceKey,
        evicted: Seq,
    ) -> Result<Option<&Record>, Fatal> {
        if self.may_rest && !self.records.contains_key(&key) {
            let row = state.get(Table::Objects, &keys::device(replica, channel, key.0, key.1))?;
            let record = row.map(|row| decode(&row)).transpose()?;
            if let Some(record) = record.filter(|record| record.used > evicted) {
                self.add(key, record);
            }
        }
        Ok(self.records.get(&key).map(|slot| &slot.record))
    }

    /// Adds a record for a device that has none. It is written once it changes.
    pub(crate) fn add(&mut self, key: DeviceKey, record: Record) {
        self.records.insert(key, Box::new(Slot { record, is_dirty: false, batch: 0 }));
    }

    /// Returns a device's record, which must be in memory, and marks it as changed.
    pub(crate) fn change(&mut self, key: DeviceKey) -> &mut Record {
        let slot = self.records.get_mut(&key).expect("records are loaded or added first");
        if !slot.is_dirty {
            slot.is_dirty = true;
            self.dirty.push(key);
        }
        &mut slot.record
    }

    /// Whether a record is in memory.
    pub(crate) fn has(&self, key: DeviceKey) -> bool {
        self.records.contains_key(&key)
    }

    /// Whether a record changed since the last flush batch was cut.
    pub(crate) fn is_changed(&self) -> bool {
        !self.dirty.is_empty() || !self.evicted.is_empty()
    }

    /// Evicts the least recently used records of a member and keeps about `keep`: records last used at the same event
    /// are evicted together. The result depends only on the log entries, not on which records are in memory.
    pub(crate) fn evict(
        &mut self,
        state: &impl StateRead,
        replica: Replica,
        channel: &ChannelId,
        number: MemberNo,
        before: Seq,
        keep: u16,
    ) -> Result<Left, Fatal> {
        let mut all = self.in_memory(number);
        if self.may_rest {
            self.add_resting(state, replica, channel, number, before, &mut all)?;
        }
        all.sort_unstable();
        let excess = all.len().saturating_sub(usize::from(keep));
        let evicted = excess.checked_sub(1).map_or(before, |last| all[last].0);
        let staying = all.partition_point(|&(used, _)| used <= evicted);
        for &(_, device) in &all[..staying] {
            self.records.remove(&(number, device));
            self.evicted.push((number, device));
        }
        let devices = u16::try_from(all.len() - staying).expect("a member has few devices");
        Ok(Left { devices, evicted })
    }

    /// When each device of a member was last used, for records in memory.
    fn in_memory(&self, number: MemberNo) -> Vec<(Seq, DeviceId)> {
        let of_member = (number, DeviceId(0))..=(number, DeviceId(u64::MAX));
        self.records.range(of_member).map(|(&(_, device), slot)| (slot.record.used, device)).collect()
    }

    /// Adds devices whose record exists only as a row.
    fn add_resting(
        &self,
        state: &impl StateRead,
        replica: Replica,
        channel: &ChannelId,
        number: MemberNo,
        evicted: Seq,
        all: &mut Vec<(Seq, DeviceId)>,
    ) -> Result<(), Fatal> {
        let begin = keys::devices(replica, channel, number);
        let mut from = begin.to_vec();
        let end = begin.range_end();
        loop {
            let rows = state.scan(Table::Objects, &from, &end, SCAN_ROWS)?;
            for (key, row) in &rows {
                let device = keys::device_of(key).ok_or(Fatal::CorruptRow("device.key"))?;
                let used = decode(row)?.used;
                if used > evicted && !self.has((number, device)) {
                    all.push((used, device));
                }
            }
            let Some((last, _)) = rows.last().filter(|_| rows.len() == SCAN_ROWS) else { return Ok(()) };
            from = [last, &[0][..]].concat(); // the least key above this one
        }
    }

    /// Passes every evicted or changed record to `write`, with its new row if it has one, and marks all as unchanged.
    /// They are in batch `number`. If there are too many records, those of batches up to `flushed` leave the memory.
    pub(crate) fn cut(
        &mut self,
        (number, flushed): (u64, u64),
        mut write: impl FnMut(DeviceKey, Option<&Record>),
    ) {
        for key in core::mem::take(&mut self.evicted) {
            write(key, None);
        }
        for key in core::mem::take(&mut self.dirty) {
            if let Some(slot) = self.records.get_mut(&key)
                && core::mem::take(&mut slot.is_dirty)
            {
                slot.batch = number;
                write(key, Some(&slot.record));
            }
        }
        if self.records.len() > MEMBERS_CACHED {
            self.records.retain(|_, slot| slot.batch > flushed);
            self.may_rest = true;
        }
    }

    /// Approximate memory used by the records.
    pub(crate) fn bytes(&self) -> usize {
        self.records.len() * Record::BYTES
    }
}

fn decode(row: &[u8]) -> Result<Record, Fatal> {
    Record::decode(row).map_err(|Corrupt(field)| Fatal::CorruptRow(field))
}
