//! The key epoch of an encrypted channel (SPEC §22): one commit ends it, and only its messages are accepted.

use bytes::Bytes;
use throng_base::planted::{Bug, is_planted};
use throng_wire::code::Code;
use throng_wire::event::EventKind;
use throng_wire::frame::{Commit, KeyHolder};
use throng_wire::ids::{MemberNo, ServerTs, UserId};
use throng_wire::limits::ENCRYPTED_MEMBERS_MAX;
use throng_wire::{mls, varint};

use super::{Channel, Disk};
use crate::codec::Reader;
use crate::entry::{Field, Publish, layouts};
use crate::fatal::Fatal;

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
}

layouts! {
    KeyEpoch { number, oldest, changes, changed, arriving }
}

impl KeyEpoch {
    pub(crate) fn is_stale(&self) -> bool {
        !self.changed.is_empty()
    }

    pub(super) fn bytes(&self) -> usize {
        size_of::<Self>() + self.changed.capacity() * size_of::<(MemberNo, u64)>()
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
    pub(super) fn check_key_epoch(&self, publish: &Publish) -> Result<(), Code> {
        match self.keys.as_ref().zip(mls::key_epoch_of(&self.id, &publish.body)) {
            Some((keys, named)) if keys.is_stale() || named != keys.number => Err(Code::STALE_KEYS),
            _ => Ok(()),
        }
    }

    /// Takes a piece of a commit (SPEC W-KEY-5, W-KEY-7). Every member may commit, since readers need keys too.
    pub(crate) fn commit(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        (user, commit): (&UserId, &Commit),
    ) -> Result<Result<Piece, Code>, Fatal> {
        let Some(member) = self.members.find_present(disk, user)? else { return Ok(Err(Code::NOT_FOUND)) };
        if self.is_blocked(user) {
            return Ok(Err(Code::FORBIDDEN));
        }
        let Some(keys) = &mut self.keys else { return Ok(Err(Code::UNSUPPORTED)) };
        let is_second = is_planted(Bug::TwoCommitsInOneEpoch) && commit.key_epoch + 1 == keys.number;
        if (commit.key_epoch != keys.number && !is_second) || commit.changes > keys.changes {
            return Ok(Err(Code::STALE_KEYS));
        }
        let (id, stored) = keys.arriving;
        let replaced = match id == commit.summary.id {
            true if commit.piece < stored => return Ok(Ok(Piece::Repeated)),
            true if commit.piece == stored => 0,
            false if commit.piece == 0 => stored,
            _ => return Ok(Err(Code::STALE_KEYS)),
        };
        let is_last = commit.piece + 1 == commit.summary.pieces;
        keys.arriving = if is_last { (0, 0) } else { (commit.summary.id, commit.piece + 1) };
        if is_last {
            keys.number = commit.key_epoch + 1;
            keys.changed.retain(|(_, change)| *change > commit.changes);
            let mut body = Vec::new();
            varint::encode(keys.number, &mut body);
            self.append_own(ts, EventKind::COMMIT, member.number, body.into());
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
