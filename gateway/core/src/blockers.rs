//! For each user with a session on this loop: the people who have blocked that user (SPEC W-BLK-4).

use std::collections::BTreeMap;

use throng_base::Key;
use throng_wire::UserId;

use crate::limits::BLOCKERS_PER_LOOP;

/// The lists of all sessions. Most sessions have none, and take no space.
#[derive(Debug, Default)]
pub(crate) struct Blockers {
    /// Sorted. An empty list stands for one that did not fit, and hides everyone.
    lists: BTreeMap<Key, Box<[UserId]>>,
    /// Sum of their lengths.
    users: usize,
}

impl Blockers {
    /// Replaces a session's list.
    pub(crate) fn set(&mut self, session: Key, mut users: Vec<UserId>) {
        self.users -= self.lists.remove(&session).map_or(0, |list| list.len());
        if users.is_empty() {
            return;
        }
        if self.users + users.len() > BLOCKERS_PER_LOOP {
            users.clear();
        }
        users.sort_unstable();
        self.users += users.len();
        self.lists.insert(session, users.into());
    }

    /// Whether a session must not see what a user does.
    pub(crate) fn hides(&self, session: Key, user: &UserId) -> bool {
        self.lists.get(&session).is_some_and(|list| list.is_empty() || list.binary_search(user).is_ok())
    }

    /// Whether anyone has blocked a session's user.
    pub(crate) fn has_any(&self, session: Key) -> bool {
        self.lists.contains_key(&session)
    }

    /// Memory used, in bytes.
    pub(crate) fn allocated_bytes(&self) -> usize {
        self.lists.len() * size_of::<(Key, Box<[UserId]>)>() + self.users * UserId::LEN
    }
}
