//! A user's contacts, and the people whom the user has blocked.

use bytes::BufMut;
use throng_wire::ids::UserId;
use throng_wire::limits::PEOPLE_LIST_MAX;
use throng_wire::link::PeopleList;

use crate::codec::{Corrupt, Reader, put_var};

/// Both lists. If they are empty, there is no row.
#[derive(Clone, Debug, Default)]
pub(crate) struct People {
    /// By [`PeopleList`]. Invariant: each is sorted, and has at most [`PEOPLE_LIST_MAX`] distinct users.
    lists: [Vec<UserId>; 2],
    /// Whether they changed since the last flush batch was cut.
    pub(super) is_dirty: bool,
}

impl People {
    pub(crate) fn all(&self, list: PeopleList) -> &[UserId] {
        &self.lists[list as usize]
    }

    pub(crate) fn has(&self, list: PeopleList, user: &UserId) -> bool {
        self.all(list).binary_search(user).is_ok()
    }

    /// Whether a user is blocked, or the owner of a bot (SPEC W-BLK-2).
    pub(crate) fn blocks(&self, user: &UserId) -> bool {
        match user.is_program() {
            true => self.all(PeopleList::Blocked).iter().any(|blocked| user.belongs_to(*blocked)),
            false => self.has(PeopleList::Blocked, user),
        }
    }

    /// Removes a user who is on a list, and adds one who is not. Returns false if the list has no room.
    pub(crate) fn toggle(&mut self, list: PeopleList, user: UserId) -> bool {
        let users = &mut self.lists[list as usize];
        match users.binary_search(&user) {
            Ok(place) => drop(users.remove(place)),
            Err(_) if users.len() >= PEOPLE_LIST_MAX => return false,
            Err(place) => users.insert(place, user),
        }
        self.is_dirty = true;
        true
    }

    pub(super) fn is_empty(&self) -> bool {
        self.lists.iter().all(Vec::is_empty)
    }

    /// Size of the lists, in memory and in their row.
    pub(crate) fn bytes(&self) -> usize {
        self.lists.iter().map(|users| users.len() * UserId::LEN).sum()
    }

    pub(super) fn encode(&self, out: &mut impl BufMut) {
        for users in &self.lists {
            put_var(out, users.len() as u64);
            users.iter().for_each(|user| out.put_slice(&user.0));
        }
    }

    pub(crate) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(row);
        let mut people = Self::default();
        for users in &mut people.lists {
            let count = reader.count(UserId::LEN, "people.count")?;
            *users = (0..count).map(|_| reader.array("people.user").map(UserId)).collect::<Result<_, _>>()?;
            if count > PEOPLE_LIST_MAX || !users.is_sorted_by(|one, next| one < next) {
                return Err(Corrupt("people"));
            }
        }
        reader.end("people")?;
        Ok(people)
    }
}
