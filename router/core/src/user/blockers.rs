//! The users who have blocked a user, who therefore may not watch them.

use bytes::BufMut;
use throng_wire::ids::UserId;
use throng_wire::limits::BLOCKERS_MAX;

use super::User;
use crate::codec::{Corrupt, Reader, put_var};

/// The users who have blocked one user. Most users have none, and then there is no row.
#[derive(Clone, Debug, Default)]
pub(crate) struct Blockers {
    /// The newest last. Invariant: at most [`BLOCKERS_MAX`], each once.
    users: Vec<UserId>,
    /// Whether a blocker who can be watched did not fit. The user may then watch no one.
    has_overflowed: bool,
    /// Whether they changed since the last flush batch was cut.
    pub(super) is_dirty: bool,
}

impl User {
    /// Adds or removes a blocker. A full list forgets the oldest one with whom the user has no chat. It keeps the others,
    /// since the user could have them replaced by blocks from own accounts.
    pub(crate) fn set_blocker(&mut self, blocker: UserId, is_listed: bool) {
        let mut users = core::mem::take(&mut self.blockers.users);
        users.retain(|other| *other != blocker);
        users.extend(is_listed.then_some(blocker));
        if users.len() > BLOCKERS_MAX {
            let stranger = users.iter().position(|other| !self.has_chat_with(*other));
            self.blockers.has_overflowed |= stranger.is_none();
            users.remove(stranger.unwrap_or(0));
        }
        self.blockers.users = users;
        self.blockers.is_dirty = true;
    }
}

impl Blockers {
    /// Whether the user may not watch another one.
    pub(crate) fn hides(&self, other: &UserId) -> bool {
        self.has_overflowed || self.users.contains(other)
    }

    pub(super) fn has_row(&self) -> bool {
        self.has_overflowed || !self.users.is_empty()
    }

    pub(crate) fn all(&self) -> &[UserId] {
        &self.users
    }

    /// Size of the list, in memory and in its row.
    pub(crate) fn bytes(&self) -> usize {
        self.users.len() * UserId::LEN
    }

    pub(super) fn encode(&self, out: &mut impl BufMut) {
        put_var(out, self.users.len() as u64);
        self.users.iter().for_each(|user| out.put_slice(&user.0));
        out.put_u8(self.has_overflowed.into());
    }

    pub(super) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(row);
        let count = reader.count(UserId::LEN, "blockers.count")?;
        if count > BLOCKERS_MAX {
            return Err(Corrupt("blockers.count"));
        }
        let users =
            (0..count).map(|_| reader.array("blockers.user").map(UserId)).collect::<Result<_, _>>()?;
        let has_overflowed = reader.bool("blockers.overflowed")?;
        reader.end("blockers")?;
        Ok(Self { users, has_overflowed, is_dirty: false })
    }
}
