//! Loads the parts of an inbox that a command or a read needs.

use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ChannelId, UserSeq};
use throng_wire::limits::{BLOCKERS_MAX, CHAT_REQUESTS_MAX};
use throng_wire::peer::{Admission, InboxRow, Shared};

use super::User;
use crate::codec::Corrupt;
use crate::fatal::Fatal;
use crate::limits::INBOX_ROWS_MAX;
use crate::state::keys::{self, Replica};
use crate::state::scan_all;

/// The part of an inbox that a caller needs, next to its head.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Need<'a> {
    /// The row of a channel, with its threads.
    Row(ChannelId),
    /// All that this update may read.
    Update(&'a InboxRow, &'a Shared),
    /// The rows that have moved after a position.
    After(UserSeq),
    /// The rows of large channels.
    Large,
    /// The rows of open requests.
    Requests,
    Threads,
    /// All that a new blocker may read.
    Blocker,
    All,
}

impl User {
    /// Loads what is not in memory yet. Returns the number of rows that it has read.
    pub(crate) fn load_part(
        &mut self,
        disk: (&impl StateRead, Replica),
        need: Need<'_>,
    ) -> Result<usize, Fatal> {
        match need {
            Need::Row(channel) => self.load_row(disk, channel),
            Need::Update(row, shared) => self.load_for_update(disk, row, shared),
            // An attempt may have ended between the last row and its threads.
            Need::After(_) if self.rows.is_whole() => self.load_part(disk, Need::Threads),
            Need::After(position) if self.rows.knows_after(position) => Ok(0),
            Need::Large => self.load_rows(disk, self.rows.index.large.iter().copied().collect()),
            Need::Requests => self.load_rows(disk, self.rows.index.requests.iter().copied().collect()),
            Need::Threads => self.threads.load(disk.0, || keys::threads(disk.1, self.tenant, &self.id)),
            Need::Blocker if self.blockers.all().len() < BLOCKERS_MAX => Ok(0),
            Need::After(_) | Need::Blocker | Need::All => self.load_all(disk),
        }
    }

    fn load_for_update(
        &mut self,
        disk: (&impl StateRead, Replica),
        moved: &InboxRow,
        shared: &Shared,
    ) -> Result<usize, Fatal> {
        let mut read = self.load_row(disk, moved.channel)?;
        let row = self.rows.get(&moved.channel).map(|row| (row.added_by, row.state.is_chat()));
        if row.is_none() && self.rows.len() >= INBOX_ROWS_MAX {
            return Ok(read + self.load_all(disk)?);
        }
        if !shared.replies.is_empty() {
            read += self.load_part(disk, Need::Threads)?;
        }
        let may_be_request = moved.joined.is_some() || !row.is_some_and(|(_, is_chat)| is_chat);
        if may_be_request && self.rows.index.requests.len() >= CHAT_REQUESTS_MAX {
            read += self.load_part(disk, Need::Requests)?;
        }
        if let Some(joined) = moved.joined.filter(|joined| joined.admission == Admission::Invited) {
            for adder in row.map(|(added_by, _)| added_by).into_iter().chain([joined.by]) {
                read += self.load_rows(disk, ChannelId::of_pair(self.tenant, self.id, adder).into())?;
            }
        }
        Ok(read)
    }

    fn load_rows(
        &mut self,
        disk: (&impl StateRead, Replica),
        channels: Vec<ChannelId>,
    ) -> Result<usize, Fatal> {
        channels.into_iter().map(|channel| self.load_row(disk, channel)).sum()
    }

    fn load_row(
        &mut self,
        disk @ (state, replica): (&impl StateRead, Replica),
        channel: ChannelId,
    ) -> Result<usize, Fatal> {
        let is_missing = !self.rows.is_whole() && !self.rows.is_loaded(&channel);
        if is_missing {
            match state.get(Table::Objects, &keys::inbox_row(replica, self.tenant, &self.id, &channel))? {
                Some(row) => self.rows.load(channel, &row)?,
                None => self.rows.note_absent(channel),
            }
        }
        // An earlier attempt may have ended between the row and its threads.
        let has_threads = self.rows.get(&channel).is_some_and(|row| row.has_threads);
        Ok(usize::from(is_missing) + if has_threads { self.load_part(disk, Need::Threads)? } else { 0 })
    }

    fn load_all(&mut self, disk @ (state, replica): (&impl StateRead, Replica)) -> Result<usize, Fatal> {
        let mut read = self.load_part(disk, Need::Threads)?;
        if !self.rows.is_whole() {
            let begin = keys::inbox(replica, self.tenant, &self.id);
            scan_all(state, &begin, |key, row| {
                read += 1;
                self.rows
                    .load(ChannelId(key[begin.len()..].try_into().map_err(|_| Corrupt("inbox.key"))?), row)
            })?;
        }
        if self.rows.is_whole() { Ok(read) } else { Err(Fatal::CorruptRow("inbox: too few rows")) }
    }
}
