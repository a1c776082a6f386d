//! A user's rows.

use bytes::BufMut;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::frame::WorkingHours;
use throng_wire::ids::{BlobId, ServerTs, Tenant, UserId, UserSeq};

use super::User;
use super::blockers::Blockers;
use super::entry::Entry;
use super::logouts::Logouts;
use super::people::People;
use super::push_devices::PushDevices;
use super::rows::{Index, Rows};
use super::threads::{self, Threads};
use crate::codec::{Corrupt, Reader, put_var};
use crate::fatal::Fatal;
use crate::limits::INBOX_ROWS_MAX;
use crate::state::batch::Batch;
use crate::state::keys::{self, Replica};

const ROW_VERSION: u8 = 1;

/// Flag of the head row: the user has push subscriptions.
const HAS_PUSH: u64 = 1;

/// Flag of the head row: other members do not see what the user reads.
const HIDES_READS: u64 = 2;

/// Flag of the head row: others have blocked the user.
const HAS_BLOCKERS: u64 = 4;

/// Flag of the head row: it has the end of the user's quiet time.
const QUIET: u64 = 8;

/// Flag of the head row: the user follows threads.
const HAS_THREADS: u64 = 0x10;

/// Flag of the head row: it ends with the id of the user's photo.
const HAS_PHOTO: u64 = 0x20;

/// Flag of the head row: the user has large channels or open requests.
const HAS_INDEX: u64 = 0x40;

/// Flag of the head row: the user has contacts, or has blocked someone.
const HAS_PEOPLE: u64 = 0x80;

/// Flag of the head row: the person was erased.
const ERASED: u64 = 0x100;

/// Flag of the head row: it has the user's working hours.
const HOURS: u64 = 0x200;

/// The content of the head row.
struct Head {
    user_seq: UserSeq,
    rows: usize,
    logouts: Logouts,
    flags: u64,
    mentions: u64,
    quiet_until: ServerTs,
    hours: WorkingHours,
    photo: Option<BlobId>,
}

impl User {
    /// Reads a user without the rows of channels and threads. A user without rows is empty.
    pub(crate) fn load(
        state: &impl StateRead,
        replica: Replica,
        tenant: Tenant,
        id: UserId,
    ) -> Result<Self, Fatal> {
        let mut user = Self::empty(tenant, id);
        let head = state.get(Table::Objects, &keys::user(replica, tenant, &id))?;
        let Some(head) = head else { return Ok(user) };
        let Head { user_seq, rows, logouts, flags, mentions, quiet_until, hours, photo } =
            decode_head(&head)?;
        user = Self { user_seq, logouts, mentions, quiet_until, hours, photo, ..user };
        user.hides_reads = flags & HIDES_READS != 0;
        user.is_erased = flags & ERASED != 0;
        if flags & HAS_PUSH != 0 {
            let row = state.get(Table::Objects, &keys::push_devices(replica, tenant, &id))?;
            user.push = PushDevices::decode(&row.ok_or(Corrupt("push"))?)?;
        }
        if flags & HAS_BLOCKERS != 0 {
            let row = state.get(Table::Objects, &keys::blockers(replica, tenant, &id))?;
            user.blockers = Blockers::decode(&row.ok_or(Corrupt("blockers"))?)?;
        }
        if flags & HAS_PEOPLE != 0 {
            let row = state.get(Table::Objects, &keys::people(replica, tenant, &id))?;
            user.people = People::decode(&row.ok_or(Corrupt("people"))?)?;
        }
        let mut index = Index::default();
        if flags & HAS_INDEX != 0 {
            let row = state.get(Table::Objects, &keys::inbox_index(replica, tenant, &id))?;
            index = Index::decode(&row.ok_or(Corrupt("index"))?)?;
        }
        user.rows = Rows::stored(rows, user_seq, index);
        user.threads = Threads::stored(flags & HAS_THREADS != 0);
        Ok(user)
    }

    fn encode_head(&self, out: &mut impl BufMut) {
        out.put_u8(ROW_VERSION);
        put_var(out, self.user_seq.0);
        put_var(out, self.rows.len() as u64);
        self.logouts.encode(out);
        let push = if self.push.is_empty() { 0 } else { HAS_PUSH };
        let blockers = if self.blockers.has_row() { HAS_BLOCKERS } else { 0 };
        let quiet = if self.quiet_until == ServerTs(0) { 0 } else { QUIET };
        let people = if self.people.is_empty() { 0 } else { HAS_PEOPLE };
        let threads = if self.threads.is_empty() { 0 } else { HAS_THREADS };
        let photo = if self.photo.is_some() { HAS_PHOTO } else { 0 };
        let index = if self.rows.index.is_empty() { 0 } else { HAS_INDEX };
        let hides = if self.hides_reads { HIDES_READS } else { 0 };
        let erased = if self.is_erased { ERASED } else { 0 };
        let hours = if self.hours == WorkingHours::default() { 0 } else { HOURS };
        put_var(out, hours | threads | index | photo | push | people | blockers | quiet | hides | erased);
        put_var(out, self.mentions);
        if quiet != 0 {
            put_var(out, self.quiet_until.0);
        }
        if hours != 0 {
            put_var(out, self.hours.number());
        }
        self.photo.iter().for_each(|photo| out.put_slice(&photo.0));
    }

    /// Adds everything that changed since the last batch to this batch.
    pub(crate) fn cut(&mut self, replica: Replica, batch: &mut Batch) {
        let tenant = self.tenant;
        let id = self.id;
        batch.put(Table::Objects, &keys::user(replica, tenant, &id), |out| self.encode_head(out));
        if core::mem::take(&mut self.push.is_dirty) {
            let key = keys::push_devices(replica, tenant, &id);
            match self.push.is_empty() {
                true => batch.delete(Table::Objects, &key),
                false => batch.put(Table::Objects, &key, |out| self.push.encode(out)),
            }
        }
        if core::mem::take(&mut self.blockers.is_dirty) {
            let key = keys::blockers(replica, tenant, &id);
            match self.blockers.has_row() {
                true => batch.put(Table::Objects, &key, |out| self.blockers.encode(out)),
                false => batch.delete(Table::Objects, &key),
            }
        }
        if core::mem::take(&mut self.people.is_dirty) {
            let key = keys::people(replica, tenant, &id);
            match self.people.is_empty() {
                true => batch.delete(Table::Objects, &key),
                false => batch.put(Table::Objects, &key, |out| self.people.encode(out)),
            }
        }
        self.threads.cut(|| keys::threads(replica, tenant, &id), batch);
        if core::mem::take(&mut self.rows.index.is_dirty) {
            let key = keys::inbox_index(replica, tenant, &id);
            match self.rows.index.is_empty() {
                true => batch.delete(Table::Objects, &key),
                false => batch.put(Table::Objects, &key, |out| self.rows.index.encode(out)),
            }
        }
        self.rows.cut(|channel, row| {
            let key = keys::inbox_row(replica, tenant, &id, channel);
            match row {
                Some(row) => batch.put(Table::Objects, &key, |out| row.encode(out)),
                None => batch.delete(Table::Objects, &key),
            }
        });
    }
}

pub(crate) fn photo_in_head_row(row: &[u8]) -> Result<Option<BlobId>, Corrupt> {
    decode_head(row).map(|head| head.photo)
}

/// Whether a row of a user parses.
pub(crate) fn check_row(tag: u8, row: &[u8]) -> Result<(), Corrupt> {
    match tag {
        keys::tag::USER => decode_head(row).map(drop),
        keys::tag::PUSH_DEVICES => PushDevices::decode(row).map(drop),
        keys::tag::BLOCKERS => Blockers::decode(row).map(drop),
        keys::tag::PEOPLE => People::decode(row).map(drop),
        keys::tag::INBOX_INDEX => Index::decode(row).map(drop),
        keys::tag::THREAD => threads::check_row(row),
        _ => Entry::decode(row).map(drop),
    }
}

fn decode_head(row: &[u8]) -> Result<Head, Corrupt> {
    let mut reader = Reader::new(row);
    if reader.u8("user.version")? != ROW_VERSION {
        return Err(Corrupt("user.version"));
    }
    let user_seq = UserSeq(reader.var("user.seq")?);
    let rows = usize::try_from(reader.var("user.rows")?).ok().filter(|rows| *rows <= INBOX_ROWS_MAX);
    let rows = rows.ok_or(Corrupt("user.rows"))?;
    let logouts = Logouts::decode(&mut reader)?;
    let flags = reader.var("user.flags")?;
    let mentions = reader.var("user.mentions")?;
    let quiet_until = ServerTs(if flags & QUIET == 0 { 0 } else { reader.var("user.quiet")? });
    let hours = if flags & HOURS == 0 { 0 } else { reader.var("user.hours")? };
    let hours = WorkingHours::from_number(hours).ok_or(Corrupt("user.hours"))?;
    let photo = (flags & HAS_PHOTO != 0).then(|| reader.array("user.photo").map(BlobId)).transpose()?;
    reader.end("user")?;
    Ok(Head { user_seq, rows, logouts, flags, mentions, quiet_until, hours, photo })
}
