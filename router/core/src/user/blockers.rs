//! The users who have blocked a user, who therefore may not watch them.

use bytes::BufMut;
use throng_wire::ids::UserId;
use throng_wire::limits::BLOCKERS_MAX;

use crate::codec::{Corrupt, Reader, put_var};

/// The users who have blocked one user. Most users have none, and then there is no row.
#[derive(Clone, Debug, Default)]
pub(crate) struct Blockers {
    /// The newest last. Invariant: at most [`BLOCKERS_MAX`], each once.
    users: Vec<UserId>,
    /// Whether they changed since the last flush batch was cut.
    pub(super) is_dirty: bool,
}

impl Blockers {
    /// Adds or removes a user. If there are too many, the oldest is forgotten.
    pub(crate) fn set(&mut self, blocker: UserId, is_listed: bool) {
        self.users.retain(|other| *other != blocker);
        self.users.extend(is_listed.then_some(blocker));
        if self.users.len() > BLOCKERS_MAX {
            self.users.remove(0);
        }
        self.is_dirty = true;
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
    }

    pub(super) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(row);
        let count = reader.count(UserId::LEN, "blockers.count")?;
        if count > BLOCKERS_MAX {
            return Err(Corrupt("blockers.count"));
        }
        let users =
            (0..count).map(|_| reader.array("blockers.user").map(UserId)).collect::<Result<_, _>>()?;
        reader.end("blockers")?;
        Ok(Self { users, is_dirty: false })
    }
}
