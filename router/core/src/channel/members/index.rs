//! Sorted lists of a channel's members, one empty row for each entry. They follow from the members' records.

use std::collections::{BTreeMap, BTreeSet};

use throng_storage_core::state::Table;
use throng_wire::event::Restriction;
use throng_wire::frame::Role;
use throng_wire::ids::{ChannelId, MemberNo, UserId};

use super::{Disk, MemberRecord, UNWRITTEN};
use crate::codec::{Corrupt, Reader};
use crate::fatal::Fatal;
use crate::limits::MEMBER_BLOCK;
use crate::state::batch::Batch;
use crate::state::keys::{Key, PREFIX_LEN, Replica, tag};

/// Present members.
pub(super) const PRESENT: u8 = 0;
/// Members who have accepted, grouped by the slot of their inbox.
pub(super) const ACCEPTED: u8 = 1;
/// Members who may become owner, grouped by their claim, the best first.
pub(super) const HEIRS: u8 = 2;
/// Members whose ids may be made up, grouped by who added them, ordered by when. Invited ones come last.
pub(super) const UNPROVEN: u8 = 3;
/// Present members who cannot read the oldest events, ordered by their floor.
pub(super) const FLOORS: u8 = 4;
/// Former members, grouped by block of numbers, ordered by their LEFT event.
pub(super) const FORMER: u8 = 5;
/// Banned users, grouped by block of numbers, ordered by the end of the ban.
pub(super) const BANNED: u8 = 6;
/// The records that matter for the sanctions of a person, grouped by person, ordered by [`relevance`].
const PERSONS: u8 = 7;

/// Orders the records of a person, so that made-up ids cannot push a real one out of a limited scan: the owner, the programs that
/// are present, and then those whose sanction or last post is the latest. Other records are left out.
fn relevance(record: &MemberRecord) -> Option<u32> {
    let latest_ms = match record.user.is_program() {
        false if record.is_proven() => return Some(0),
        true if record.is_present() => return Some(1),
        false => record.silent_until().0,
        true if record.is_proven() => record.restriction.until().max(record.posted).0.max(1), // it may have invited others
        true => 0,
    };
    (latest_ms > 0).then(|| u64::from(u32::MAX - 1).saturating_sub(latest_ms / 60_000).max(2) as u32)
}

/// Rows read at least, so that a run of removed entries takes few reads.
const SCAN_ROWS_MIN: usize = 16;

/// A place in a list. Entries sort like their keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Entry {
    list: u8,
    group: u32,
    order: u64,
    pub(super) member: MemberNo,
}

impl Entry {
    /// The place before all members with this group and order.
    pub(super) fn at(list: u8, group: u32, order: u64) -> Self {
        Self { list, group, order, member: MemberNo(0) }
    }

    /// The place before the records of a user's person that have this relevance.
    pub(super) fn of_person(user: UserId, relevance: u32) -> Self {
        let person = u64::from_be_bytes(user.person().0);
        Self::at(PERSONS, (person >> 32) as u32, person << 32 | u64::from(relevance))
    }

    pub(super) fn end_of(list: u8) -> Self {
        Self::at(list + 1, 0, 0)
    }

    /// The place behind a member with this group and order.
    pub(super) fn after(self, member: MemberNo) -> Self {
        Self { member: MemberNo(member.0.saturating_add(1)), ..self }
    }

    /// The entry of a member in each list.
    pub(super) fn all_of(record: &MemberRecord) -> [Option<Self>; 8] {
        let &MemberRecord { number: member, user, role, added, floor, .. } = record;
        let entry = |list, group, order| Self { list, group, order, member };
        let is_present = record.is_present();
        let block = member.0 / MEMBER_BLOCK;
        let has_accepted = is_present && !record.is_invited();
        let below = [Role::Owner, Role::Admin].into_iter().filter(|higher| role < *higher).count() as u32;
        let claim = 2 * below + u32::from(!record.has_sent());
        let is_unproven = record.is_invited() || (is_present && !record.has_sent() && !added.is_accepted);
        let added_at = if record.is_invited() { u64::MAX } else { added.at.0 };
        let is_banned = matches!(record.restriction, Restriction::Banned(_));
        [
            is_present.then(|| entry(PRESENT, 0, 0)),
            has_accepted.then(|| entry(ACCEPTED, user.slot().0.into(), 0)),
            (has_accepted && role > Role::Reader).then(|| entry(HEIRS, claim, 0)),
            (is_unproven && added.by != member).then(|| entry(UNPROVEN, added.by.0, added_at)),
            (is_present && floor.0 > 0).then(|| entry(FLOORS, 0, floor.0)),
            record.left.map(|left| entry(FORMER, block, left.seq.0)),
            is_banned.then(|| entry(BANNED, block, record.restriction.until().0)),
            relevance(record).map(|relevance| Self { member, ..Self::of_person(user, relevance) }),
        ]
    }

    fn key(&self, replica: Replica, channel: &ChannelId) -> Key {
        let list = Key::of_channel(replica, channel, tag::MEMBER_LIST).with(&[self.list]);
        list.with(&self.group.to_be_bytes())
            .with(&self.order.to_be_bytes())
            .with(&self.member.0.to_be_bytes())
    }

    fn from_key(key: &[u8]) -> Result<Self, Corrupt> {
        const WHAT: &str = "member list.key";
        let mut reader = Reader::new(key);
        reader.take(PREFIX_LEN + 1, WHAT)?;
        let list = reader.u8(WHAT)?;
        let group = reader.u32(WHAT)?;
        let order = reader.u64(WHAT)?;
        Ok(Self { list, group, order, member: MemberNo(reader.u32(WHAT)?) })
    }
}

/// The changes of the lists that may not be flushed yet: whether each entry exists, and its batch.
#[derive(Clone, Debug, Default)]
pub(super) struct Index(BTreeMap<Entry, (bool, u64)>);

impl Index {
    /// Moves a member from the entries of one record to those of another.
    pub(super) fn replace(&mut self, before: Option<&MemberRecord>, after: &MemberRecord) {
        let before = before.map(Entry::all_of).unwrap_or_default();
        for (old, new) in before.into_iter().zip(Entry::all_of(after)).filter(|(old, new)| old != new) {
            self.0.extend(old.map(|entry| (entry, (false, UNWRITTEN))));
            self.0.extend(new.map(|entry| (entry, (true, UNWRITTEN))));
        }
    }

    /// The first `limit` entries of `from..to`. The result does not depend on what is flushed.
    pub(super) fn scan(
        &self,
        (state, replica): Disk<'_>,
        channel: &ChannelId,
        (mut from, to): (Entry, Entry),
        limit: usize,
    ) -> Result<Vec<Entry>, Fatal> {
        let mut found = Vec::new();
        while from < to && found.len() < limit {
            let wanted = limit - found.len();
            let low = from.key(replica, channel);
            let high = to.key(replica, channel);
            let asked = wanted.max(SCAN_ROWS_MIN);
            let rows = state.scan(Table::Objects, &low, &high, asked)?;
            let stored = rows.iter().map(|(key, _)| Entry::from_key(key)).collect::<Result<Vec<_>, _>>()?;
            let end = stored.get(asked - 1).map_or(to, |last| last.after(last.member));
            let mut page: BTreeSet<_> =
                stored.into_iter().filter(|entry| !self.0.contains_key(entry)).collect();
            let added = self.0.range(from..end).filter(|(_, (exists, _))| *exists);
            page.extend(added.map(|(entry, _)| *entry).take(wanted));
            found.extend(page.into_iter().take(wanted));
            from = end;
        }
        Ok(found)
    }

    /// Adds the new changes to batch `number`, and forgets those of batches up to `flushed`.
    pub(super) fn cut(
        &mut self,
        (number, flushed): (u64, u64),
        (replica, channel): (Replica, &ChannelId),
        batch: &mut Batch,
    ) {
        self.0.retain(|entry, (exists, written)| {
            if *written == UNWRITTEN {
                *written = number;
                match exists {
                    true => batch.put(Table::Objects, &entry.key(replica, channel), |_| {}),
                    false => batch.delete(Table::Objects, &entry.key(replica, channel)),
                }
            }
            *written > flushed
        });
    }

    /// Approximate memory used by the changes.
    pub(super) fn bytes(&self) -> usize {
        self.0.len() * 64
    }
}
