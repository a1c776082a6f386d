//! Present and former members of a channel, read one at a time or in pages
//! ([decision 0059](../../../../../docs/decisions/0059-large-channels-are-followed.md)).
//!
//! ```text
//!   head row     counts: ever, present, invited, owners, programs, present by shard
//!   member row   by number: the record              ┐ not in direct channels,
//!   number row   by user: the number                │ which have their two records
//!   list rows    by list, group, order and number   ┘ in the head row
//! ```
//!
//! Every read falls back to the state store, and changes stay in memory until they are flushed. So no result depends on
//! what is cached.

mod index;
mod lists;
mod record;

use core::cell::RefCell;
use std::collections::BTreeMap;

use bytes::BufMut;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::frame::{ChannelClass, Role};
use throng_wire::ids::{ChannelId, MemberNo, Seq, ShardId, UserId};
use throng_wire::limits::PROGRAMS_PER_PERSON_MAX;

pub(crate) use index::Entry;
pub(crate) use record::{Added, Left, MemberRecord};

use crate::codec::{Corrupt, Reader, put_var};
use crate::entry::{Field, HISTORY_VERSION};
use crate::fatal::Fatal;
use crate::hash::{self, Keyed};
use crate::limits::{INBOX_FANOUT_MEMBERS_MAX, MEMBERS_CACHED, MEMBERS_EVER_MAX, PERSON_IDS_SEARCHED_MAX};
use crate::state::batch::Batch;
use crate::state::keys::{self, Replica};
use crate::state::read_all;
use index::Index;

/// The state store, and the copy in it that has the channel.
pub(crate) type Disk<'a> = (&'a dyn StateRead, Replica);

/// The batch of a change that is in none yet.
const UNWRITTEN: u64 = u64::MAX;

#[derive(Clone, Debug)]
pub(crate) struct Members {
    channel: ChannelId,
    /// Whether there are rows of members, numbers and lists. If not, all records are in memory.
    is_indexed: bool,
    shards: u32,
    /// Numbers `1..=ever` have a record.
    ever: u32,
    present: u32,
    /// Present members who are invited.
    invited: u32,
    /// Present members who are owners.
    owners: u32,
    /// Present and former members who are bots or incoming webhooks.
    programs: u32,
    /// Invariant: no record has a higher floor. It is 0 in channels that never hid their history.
    highest_floor: Seq,
    /// Shards of the present members, with the number of members in each. Invariant: sorted by shard.
    dests: Vec<(ShardId, u32)>,
    /// Members whose records changed since the last batch was cut.
    dirty: Vec<MemberNo>,
    /// The value of `ever` at that time.
    written: u32,
    index: Index,
    cache: RefCell<Cache>,
}

/// The records that were needed, and all that are not flushed.
#[derive(Clone, Debug)]
struct Cache {
    /// Each with the batch that wrote it last.
    records: hash::Table<MemberNo, (MemberRecord, u64)>,
    /// The numbers of these records, if the channel is indexed.
    numbers: hash::Table<UserId, MemberNo>,
    /// All present members by number, once they were needed. Invariant: at most [`INBOX_FANOUT_MEMBERS_MAX`].
    roster: Option<Vec<(MemberNo, UserId)>>,
    /// A batch that is flushed.
    flushed: u64,
    /// The number of records at which the flushed ones are dropped.
    limit: usize,
}

impl Cache {
    fn insert(&mut self, record: MemberRecord, batch: u64, is_indexed: bool) {
        if self.records.len() >= self.limit {
            let Self { records, numbers, flushed, .. } = self;
            records.retain(|_, (_, batch)| batch > flushed);
            numbers.retain(|_, number| records.contains_key(number));
            self.limit = records.len() + MEMBERS_CACHED;
            records.shrink_to(self.limit);
            numbers.shrink_to(self.limit);
        }
        if self.records.insert(record.number, (record, batch)).is_none() && is_indexed {
            self.numbers.insert(record.user, record.number);
        }
    }
}

impl Members {
    pub(crate) fn new(channel: ChannelId, class: ChannelClass, keyed: Keyed, shards: u32) -> Self {
        let records = hash::Table::with_hasher(keyed);
        let numbers = hash::Table::with_hasher(keyed);
        Self {
            channel,
            is_indexed: class != ChannelClass::Direct,
            shards,
            ever: 0,
            present: 0,
            invited: 0,
            owners: 0,
            programs: 0,
            highest_floor: Seq(0),
            dests: Vec::new(),
            dirty: Vec::new(),
            written: 0,
            index: Index::default(),
            cache: RefCell::new(Cache { records, numbers, roster: None, flushed: 0, limit: MEMBERS_CACHED }),
        }
    }

    /// Number of present and former members.
    pub(crate) fn ever(&self) -> usize {
        self.ever as usize
    }

    /// Number of present members.
    pub(crate) fn present(&self) -> usize {
        self.present as usize
    }

    /// Number of present members who are not invited. Only they count towards limits of size.
    pub(crate) fn accepted(&self) -> usize {
        (self.present - self.invited) as usize
    }

    /// Number of present members who are owners.
    pub(crate) fn owners(&self) -> usize {
        self.owners as usize
    }

    /// The shards of the present members.
    pub(crate) fn dests(&self) -> impl Iterator<Item = ShardId> + '_ {
        self.dests.iter().map(|&(shard, _)| shard)
    }

    /// The shard of a user's inbox.
    pub(crate) fn dest_of(&self, user: &UserId) -> ShardId {
        ShardId::of_user(user, self.shards)
    }

    /// The record of a present or former member.
    pub(crate) fn find(&self, disk: Disk<'_>, user: &UserId) -> Result<Option<MemberRecord>, Fatal> {
        let number = if self.is_indexed {
            let cached = self.cache.borrow().numbers.get(user).copied();
            let stored = || -> Result<_, Fatal> {
                let row = disk.0.get(Table::Objects, &keys::member_number(disk.1, &self.channel, user))?;
                Ok(row.map(|row| decode_number(&row)).transpose()?)
            };
            if cached.is_some() { cached } else { stored()? }
        } else {
            // No one leaves a direct channel.
            self.with_roster(disk, |all| all.iter().find(|(_, other)| other == user).map(|it| it.0))?
        };
        number.map(|number| self.given(disk, number)).transpose()
    }

    /// The other records of the person behind a user, the most relevant first. A channel without programs reads nothing for people.
    pub(crate) fn of_same_person(&self, disk: Disk<'_>, user: &UserId) -> Result<Vec<MemberRecord>, Fatal> {
        if !self.is_indexed || (self.programs == 0 && !user.is_program()) {
            return Ok(Vec::new());
        }
        let range = (Entry::of_person(*user, 0), Entry::of_person(*user, u32::MAX));
        let entries = self.index.scan(disk, &self.channel, range, 2 * PROGRAMS_PER_PERSON_MAX)?;
        let mut records = self.all_given(disk, &Vec::from_iter(entries.iter().map(|entry| entry.member)))?;
        records.retain(|record| record.user != *user);
        Ok(records)
    }

    /// The present members who may be the owner of a program, and have shown no sign of life. No list has them, so this
    /// searches the first ids of the person.
    pub(crate) fn silent_owners(
        &self,
        disk: Disk<'_>,
        program: &UserId,
        version: u8,
    ) -> Result<Vec<MemberRecord>, Fatal> {
        let found_max = 2 * PROGRAMS_PER_PERSON_MAX;
        let limit = if version >= HISTORY_VERSION { PERSON_IDS_SEARCHED_MAX } else { found_max };
        let (first, last) = program.person().ids();
        let [low, high] = [first, last].map(|id| keys::member_number(disk.1, &self.channel, &id));
        let rows = disk.0.scan(Table::Objects, &low, &high, limit)?;
        let stored = rows.iter().map(|(_, row)| decode_number(row)).collect::<Result<Vec<_>, _>>()?;
        let mut numbers =
            BTreeMap::from_iter(self.all_given(disk, &stored)?.iter().map(|it| (it.user, it.number)));
        // The cache has all that are not flushed, so the first ones of both are the same on every replica.
        numbers.extend(self.cache.borrow().numbers.iter().filter(|(id, _)| (first..last).contains(id)));
        let mut records = self.all_given(disk, &Vec::from_iter(numbers.into_values().take(limit)))?;
        records.retain(|it| it.is_present() && !it.user.is_program() && !it.is_proven());
        records.truncate(found_max);
        Ok(records)
    }

    /// The record of a user who is a member.
    pub(crate) fn find_present(&self, disk: Disk<'_>, user: &UserId) -> Result<Option<MemberRecord>, Fatal> {
        Ok(self.find(disk, user)?.filter(MemberRecord::is_present))
    }

    /// The record of a member number, if the channel assigned it.
    pub(crate) fn record(&self, disk: Disk<'_>, number: MemberNo) -> Result<Option<MemberRecord>, Fatal> {
        (1..=self.ever).contains(&number.0).then(|| self.given(disk, number)).transpose()
    }

    /// The user who has a number, if that is a present member.
    pub(crate) fn present_user(&self, disk: Disk<'_>, number: MemberNo) -> Result<Option<UserId>, Fatal> {
        Ok(self.record(disk, number)?.filter(MemberRecord::is_present).map(|record| record.user))
    }

    /// The record of a member number that this channel assigned.
    pub(crate) fn given(&self, disk: Disk<'_>, number: MemberNo) -> Result<MemberRecord, Fatal> {
        self.read(disk, number, 1)
    }

    /// The records of numbers that this channel assigned. Consecutive ones are read together.
    pub(crate) fn all_given(&self, disk: Disk<'_>, numbers: &[MemberNo]) -> Result<Vec<MemberRecord>, Fatal> {
        let mut records = Vec::with_capacity(numbers.len());
        let runs = numbers.chunk_by(|one, next| one.0 + 1 == next.0);
        read_all(runs.flat_map(|run| run.chunks(INBOX_FANOUT_MEMBERS_MAX)).map(|run| {
            for (at, number) in run.iter().enumerate() {
                records.push(self.read(disk, *number, run.len() - at)?);
            }
            Ok(())
        }))?;
        Ok(records)
    }

    /// Returns a record. If it is not in memory, `count` records from there on are read.
    fn read(
        &self,
        (state, replica): Disk<'_>,
        number: MemberNo,
        count: usize,
    ) -> Result<MemberRecord, Fatal> {
        let mut cache = self.cache.borrow_mut();
        if let Some((record, _)) = cache.records.get(&number) {
            return Ok(*record);
        }
        let key = |number| keys::member(replica, &self.channel, MemberNo(number));
        let mut rows = match count {
            // A scan opens an iterator on every level, which costs more than two look-ups.
            1 | 2 => Vec::from_iter(state.get(Table::Objects, &key(number.0))?),
            _ => {
                let rows =
                    state.scan(Table::Objects, &key(number.0), &key(number.0 + count as u32), count)?;
                rows.into_iter().map(|(_, row)| row).collect()
            }
        };
        let first = (!rows.is_empty()).then(|| MemberRecord::decode(&rows.remove(0))).transpose()?;
        let first =
            first.filter(|first| first.number == number).ok_or(Fatal::CorruptRow("member: missing"))?;
        // A record in memory may be newer than its row.
        let mut others = rows.iter().map(|row| MemberRecord::decode(row)).collect::<Result<Vec<_>, _>>()?;
        others.retain(|record| !cache.records.contains_key(&record.number));
        others.into_iter().chain([first]).for_each(|record| cache.insert(record, 0, self.is_indexed));
        Ok(first)
    }

    /// The number that the next new user gets.
    pub(crate) fn next_number(&self) -> MemberNo {
        MemberNo(self.ever + 1)
    }

    /// Adds the record of a new user, which has the next number.
    pub(crate) fn add(&mut self, disk: Disk<'_>, record: MemberRecord) -> Result<(), Fatal> {
        assert_eq!(record.number, self.next_number(), "numbers have no gaps");
        if self.ever == 0 {
            self.cache.get_mut().roster = Some(Vec::new()); // a new channel need not read its lists
        }
        self.ever += 1;
        self.programs += u32::from(record.user.is_program());
        self.replace(disk, None, record)
    }

    /// Changes the record of a present or former member.
    pub(crate) fn change(
        &mut self,
        disk: Disk<'_>,
        number: MemberNo,
        change: impl FnOnce(&mut MemberRecord),
    ) -> Result<(), Fatal> {
        let before = self.given(disk, number)?;
        let mut after = before;
        change(&mut after);
        self.replace(disk, Some(&before), after)
    }

    /// Stores a record, and updates all that follows from it.
    fn replace(
        &mut self,
        disk: Disk<'_>,
        before: Option<&MemberRecord>,
        after: MemberRecord,
    ) -> Result<(), Fatal> {
        let recount = |count: &mut u32, counts: fn(&MemberRecord) -> bool| {
            *count = *count + u32::from(counts(&after)) - u32::from(before.is_some_and(counts));
        };
        recount(&mut self.present, MemberRecord::is_present);
        recount(&mut self.invited, MemberRecord::is_invited);
        recount(&mut self.owners, |record| record.is_present() && record.role == Role::Owner);
        self.highest_floor = self.highest_floor.max(after.floor);
        if before.is_some_and(MemberRecord::is_present) != after.is_present() {
            self.come_or_go(&after);
        }
        self.store(after);
        if !self.is_indexed {
            return Ok(());
        }
        self.index.replace(before, &after);
        let old = before.and_then(MemberRecord::charge);
        let new = after.charge();
        for (charge, sign) in [(old, -1), (new, 1)].into_iter().filter(|_| old != new) {
            let Some((by, is_invited, is_silent)) = charge else { continue };
            let mut adder = self.given(disk, by)?;
            adder.invitees = adder.invitees.saturating_add_signed(sign * i32::from(is_invited));
            adder.silent_guests = adder.silent_guests.saturating_add_signed(sign * i32::from(is_silent));
            self.store(adder);
        }
        Ok(())
    }

    fn store(&mut self, record: MemberRecord) {
        let cache = self.cache.get_mut();
        if cache.records.get(&record.number).is_none_or(|(_, batch)| *batch != UNWRITTEN) {
            self.dirty.push(record.number);
        }
        cache.insert(record, UNWRITTEN, self.is_indexed);
    }

    /// Updates the shards and the roster for a member who has joined or left.
    fn come_or_go(&mut self, record: &MemberRecord) {
        let shard = self.dest_of(&record.user);
        match (self.dests.binary_search_by_key(&shard, |&(shard, _)| shard), record.is_present()) {
            (Ok(at), true) => self.dests[at].1 += 1,
            (Err(at), true) => self.dests.insert(at, (shard, 1)),
            (Ok(at), false) if self.dests[at].1 > 1 => self.dests[at].1 -= 1,
            (Ok(at), false) => _ = self.dests.remove(at),
            (Err(_), false) => unreachable!("members were counted"),
        }
        let roster = &mut self.cache.get_mut().roster;
        roster.take_if(|_| self.present as usize > INBOX_FANOUT_MEMBERS_MAX);
        if let Some(roster) = roster {
            match roster.binary_search_by_key(&record.number, |&(number, _)| number) {
                Ok(at) => _ = roster.remove(at),
                Err(at) => roster.insert(at, (record.number, record.user)),
            }
        }
    }

    /// Whether a record changed since the last batch was cut.
    pub(crate) fn is_changed(&self) -> bool {
        !self.dirty.is_empty()
    }

    /// Adds all rows that changed to batch `number`. All batches up to `flushed` are flushed.
    pub(crate) fn cut(&mut self, (number, flushed): (u64, u64), replica: Replica, batch: &mut Batch) {
        let cache = self.cache.get_mut();
        let id = &self.channel;
        cache.flushed = flushed;
        for member in core::mem::take(&mut self.dirty) {
            let (record, written) = cache.records.get_mut(&member).expect("changed records stay in memory");
            *written = number;
            if !self.is_indexed {
                continue;
            }
            batch.put(Table::Objects, &keys::member(replica, id, member), |out| record.encode(out));
            if member.0 > self.written {
                let key = keys::member_number(replica, id, &record.user);
                batch.put(Table::Objects, &key, |out| out.put_u32(member.0));
            }
        }
        self.written = self.ever;
        self.index.cut((number, flushed), (replica, id), batch);
    }

    /// Appends the members' part of the channel's head row.
    pub(crate) fn encode_head(&self, out: &mut impl BufMut) {
        [self.ever, self.invited, self.owners, self.programs]
            .into_iter()
            .for_each(|count| put_var(out, count.into()));
        put_var(out, self.highest_floor.0);
        put_var(out, self.dests.len() as u64);
        for &(shard, count) in &self.dests {
            put_var(out, shard.0.into());
            put_var(out, count.into());
        }
        if !self.is_indexed {
            let records = &self.cache.borrow().records;
            (1..=self.ever).for_each(|number| records[&MemberNo(number)].0.encode(out));
        }
    }

    pub(crate) fn decode_head(&mut self, reader: &mut Reader<'_>) -> Result<(), Corrupt> {
        const WHAT: &str = "channel.members";
        (self.ever, self.invited, self.owners) =
            (read_count(reader)?, read_count(reader)?, read_count(reader)?);
        self.programs = read_count(reader)?;
        (self.written, self.highest_floor) = (self.ever, Seq::read(reader, WHAT)?);
        for _ in 0..reader.count(2, WHAT)? {
            let shard = ShardId(read_count(reader)?);
            let count = read_count(reader)?;
            self.present = self.present.saturating_add(count);
            self.dests.push((shard, count));
        }
        for number in (1..=self.ever).take_while(|_| !self.is_indexed) {
            let record = MemberRecord::read(reader)?;
            if record.number.0 != number || number > 2 {
                return Err(Corrupt(WHAT));
            }
            self.cache.get_mut().insert(record, 0, false);
        }
        let is_sorted = self.dests.is_sorted_by(|one, next| one.0 < next.0);
        let is_possible = self.present <= self.ever && self.invited.max(self.owners) <= self.present;
        if is_sorted && is_possible { Ok(()) } else { Err(Corrupt(WHAT)) }
    }

    /// Approximate memory used by the members.
    pub(crate) fn bytes(&self) -> usize {
        let Cache { records, numbers, roster, .. } = &*self.cache.borrow();
        let users = numbers.capacity() + roster.as_ref().map_or(0, Vec::capacity);
        let lists = self.index.bytes() + self.dests.capacity() * 8;
        records.capacity() * (size_of::<MemberRecord>() + 16) + users * 24 + lists
    }
}

/// Reads a number of members, or the number of one.
fn read_count(reader: &mut Reader<'_>) -> Result<u32, Corrupt> {
    let count = reader.var("member count")?;
    if count <= MEMBERS_EVER_MAX as u64 { Ok(count as u32) } else { Err(Corrupt("member count")) }
}

/// Reads the row with the number of a user.
pub(super) fn decode_number(row: &[u8]) -> Result<MemberNo, Corrupt> {
    let mut reader = Reader::new(row);
    let number = reader.u32("member number")?;
    reader.end("member number")?;
    Ok(MemberNo(number))
}
