//! The key epoch of an encrypted channel (SPEC §22): one commit ends it, and only its messages are accepted.

use bytes::Bytes;
use throng_base::planted::{Bug, is_planted};
use throng_wire::cause::Cause;
use throng_wire::event::EventKind;
use throng_wire::frame::{Commit, KeyHolder};
use throng_wire::ids::{MemberNo, ServerTs, UserId};
use throng_wire::limits::ENCRYPTED_MEMBERS_MAX;
use throng_wire::{mls, varint};

use super::{Channel, Disk};
use crate::codec::Reader;
use crate::entry::{Field, Publish, layouts};
use crate::fatal::Fatal;
use crate::limits::{COMMIT_EVERY_MS, KEY_WRITES_LEAD_MS, RELAY_EVERY_MS};
use crate::outcome::Outcome;

/// Stands for all who have left.
const FORMER: MemberNo = MemberNo(0);

/// The further fields in the head row of an encrypted channel.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyEpoch {
    /// The number of commits so far.
    pub(crate) number: u64,
    /// The key epoch that the oldest stored commit ends.
    pub(crate) oldest: u64,
    /// The number of changes of members and devices so far.
    pub(crate) changes: u64,
    /// Whose changes no commit has covered, each with the number of the last one. Invariant: present members or
    /// [`FORMER`], each once.
    changed: Vec<(MemberNo, u64)>,
    /// The id of the commit that is arriving, and how many of its pieces are stored.
    arriving: (u64, u32),
    commits: Pace,
    relays: Pace,
}

/// The recent writers, each with the time until which its writes have used up its rate. At most [`ENCRYPTED_MEMBERS_MAX`].
#[derive(Clone, Debug, Default)]
struct Pace {
    writers: Vec<(UserId, ServerTs)>,
}

layouts! {
    KeyEpoch { number, oldest, changes, changed, arriving, commits, relays }
    Pace { writers }
}

impl Pace {
    /// Counts a write, or returns its refusal (SPEC W-KEY-16).
    fn admit(&mut self, user: &UserId, ts: ServerTs, every_ms: u64) -> Result<(), Outcome> {
        let (writer, _) = user.person().ids();
        let used = self.writers.iter().find(|(other, _)| *other == writer);
        let lead = used.map_or(0, |(_, until)| until.0.saturating_sub(ts.0));
        // A lead of twice the limit is left over from a clock that was ahead.
        let lead = every_ms + if lead > 2 * KEY_WRITES_LEAD_MS { 0 } else { lead };
        if lead > KEY_WRITES_LEAD_MS {
            return Err(Outcome::TooSoon { wait_ms: (lead - KEY_WRITES_LEAD_MS) as u32 });
        }
        self.writers.retain(|(other, until)| *other != writer && *until > ts);
        self.writers.drain(..self.writers.len().saturating_sub(ENCRYPTED_MEMBERS_MAX - 1));
        self.writers.push((writer, ServerTs(ts.0 + lead)));
        Ok(())
    }
}

impl KeyEpoch {
    pub(crate) fn is_stale(&self) -> bool {
        !self.changed.is_empty()
    }

    pub(super) fn bytes(&self) -> usize {
        let writers = self.commits.writers.capacity() + self.relays.writers.capacity();
        size_of::<Self>()
            + self.changed.capacity() * size_of::<(MemberNo, u64)>()
            + writers * size_of::<(UserId, ServerTs)>()
    }
}

/// What becomes of a piece of a commit that was not refused.
pub(crate) enum Piece {
    /// It was stored before.
    Repeated,
    /// It is to be stored in place of so many pieces of another commit, beginning with its own number.
    New { replaced: u32, is_last: bool },
}

impl Channel {
    /// Refuses messages until a commit has covered this change of a member's devices or presence.
    pub(super) fn require_commit(&mut self, member: MemberNo, has_left: bool) {
        let Some(keys) = &mut self.keys else { return };
        let noted = if has_left { FORMER } else { member };
        keys.changes += 1;
        keys.changed.retain(|(other, _)| ![member, noted].contains(other));
        keys.changed.push((noted, keys.changes));
    }

    /// Notes that a user has enrolled or lost a device.
    pub(crate) fn change_devices(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        user: &UserId,
    ) -> Result<(), Fatal> {
        let member = self.members.find_present(disk, user)?.filter(|_| self.keys.is_some());
        let Some(member) = member else { return Ok(()) };
        self.require_commit(member.number, false);
        // The event would show that an invited user is online, or move the chat of someone who has blocked the user.
        if !member.is_invited() && !self.has_block() {
            self.append_own(ts, EventKind::DEVICES, member.number, Bytes::new());
        }
        Ok(())
    }

    /// Checks that a send is encrypted for the members and devices of this moment (SPEC W-KEY-4).
    pub(super) fn check_key_epoch(&self, publish: &Publish) -> Result<(), Cause> {
        match self.keys.as_ref().zip(mls::key_epoch_of(&self.id, &publish.body)) {
            Some((keys, named)) if keys.is_stale() || named != keys.number => Err(Cause::StaleKeys),
            _ => Ok(()),
        }
    }

    /// Checks that a user may commit and relay. Every member may, since readers need keys too.
    fn key_writer(
        &mut self,
        disk: Disk<'_>,
        user: &UserId,
    ) -> Result<Result<(MemberNo, &mut KeyEpoch), Cause>, Fatal> {
        let Some(member) = self.members.find_present(disk, user)? else { return Ok(Err(Cause::NotMember)) };
        if self.is_blocked(user) {
            return Ok(Err(Cause::Blocked));
        }
        Ok(self.keys.as_deref_mut().map(|keys| (member.number, keys)).ok_or(Cause::NotEncrypted))
    }

    /// Applies RELAY (SPEC W-KEY-17).
    pub(crate) fn relay(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        user: &UserId,
        data: Bytes,
    ) -> Result<Outcome, Fatal> {
        let (member, keys) = match self.key_writer(disk, user)? {
            Ok(found) => found,
            Err(cause) => return Ok(Outcome::Refused(cause)),
        };
        if let Err(refusal) = keys.relays.admit(user, ts, RELAY_EVERY_MS) {
            return Ok(refusal);
        }
        self.append_own(ts, EventKind::RELAY, member, data);
        Ok(Outcome::Stored)
    }

    /// Takes a piece of a commit (SPEC W-KEY-5, W-KEY-7).
    pub(crate) fn commit(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        (user, commit): (&UserId, &Commit),
    ) -> Result<Result<Piece, Outcome>, Fatal> {
        let (member, keys) = match self.key_writer(disk, user)? {
            Ok(found) => found,
            Err(cause) => return Ok(Err(Outcome::Refused(cause))),
        };
        let is_second = is_planted(Bug::TwoCommitsInOneEpoch) && commit.key_epoch + 1 == keys.number;
        if (commit.key_epoch != keys.number && !is_second) || commit.changes > keys.changes {
            return Ok(Err(Outcome::Refused(Cause::StaleKeys)));
        }
        let (id, stored) = keys.arriving;
        let replaced = match id == commit.summary.id {
            true if commit.piece < stored => return Ok(Ok(Piece::Repeated)),
            true if commit.piece == stored => 0,
            false if commit.piece == 0 => stored,
            _ => return Ok(Err(Outcome::Refused(Cause::StaleKeys))),
        };
        // The first piece counts, because it can discard the incomplete commit of another member.
        if commit.piece == 0
            && let Err(refusal) = keys.commits.admit(user, ts, COMMIT_EVERY_MS)
        {
            return Ok(Err(refusal));
        }
        let is_last = commit.piece + 1 == commit.summary.pieces;
        keys.arriving = if is_last { (0, 0) } else { (commit.summary.id, commit.piece + 1) };
        if is_last {
            keys.number = commit.key_epoch + 1;
            keys.changed.retain(|(_, change)| *change > commit.changes);
            let mut body = Vec::new();
            varint::encode(keys.number, &mut body);
            self.append_own(ts, EventKind::COMMIT, member, body.into());
        }
        Ok(Ok(Piece::New { replaced, is_last }))
    }

    /// The present members.
    pub(crate) fn key_holders(&self, disk: Disk<'_>, keys: &KeyEpoch) -> Result<Vec<KeyHolder>, Fatal> {
        let numbers = self.members.present_after(disk, MemberNo(0), ENCRYPTED_MEMBERS_MAX)?;
        let has_changed = |number| keys.changed.iter().any(|(member, _)| *member == number);
        let members = self.members.all_given(disk, &numbers)?;
        Ok(members
            .iter()
            .map(|it| KeyHolder { user: it.user, has_changed: has_changed(it.number) })
            .collect())
    }
}
