//! The watch lists of this loop's sessions, and what is known about the watched users.

use core::ops::Bound::{Excluded, Unbounded};
use std::collections::{BTreeMap, BTreeSet};

use throng_base::{Instant, Key};
use throng_wire::frame::UserPresence;
use throng_wire::{Tenant, UserId};

use crate::limits::{WATCH_ASKS_MAX, WATCH_REFRESH_TICKS, WATCH_TICK, WATCHES_MAX};

/// A user in a tenant.
pub(crate) type TenantUser = (Tenant, UserId);

/// A user whom at least one session watches.
#[derive(Debug)]
pub(crate) struct Watched {
    /// The last report of the user's shard. Its status is `Unknown` until there was one.
    pub(crate) presence: UserPresence,
    pub(crate) watchers: BTreeSet<Key>,
    /// Generation of the shard in which it was last asked; see [`crate::routes::Routes`].
    pub(crate) generation: u32,
    /// Whether a shared change has arrived since the last question. It may have come through another loop, and overtaken an
    /// older answer.
    pub(crate) is_answer_outdated: bool,
}

/// All watch lists. Sessions without one take no space.
#[derive(Debug, Default)]
pub(crate) struct WatchLists {
    /// Invariant: `lists` and `users` contain the same pairs of sessions and users.
    lists: BTreeMap<Key, Vec<TenantUser>>,
    pub(crate) users: BTreeMap<TenantUser, Watched>,
    /// Number of these pairs.
    pairs: usize,
    /// Users whose shards have to be asked, or have not answered yet. Invariant: a part of `users`.
    pub(crate) open: BTreeSet<TenantUser>,
    /// Sessions that missed a change because they read too slowly. Invariant: each has a list.
    pub(crate) behind: BTreeSet<Key>,
    /// When open questions are repeated.
    tick_at: Instant,
    /// The last user who was refreshed.
    refreshed: TenantUser,
    /// The last user who was asked for.
    asked: TenantUser,
}

impl WatchLists {
    /// Replaces a session's list by distinct users. If the loop has too many, the list is empty and the result false.
    pub(crate) fn set(&mut self, now: Instant, session: Key, users: &[TenantUser]) -> bool {
        self.clear(session);
        if users.is_empty() || self.pairs + users.len() > WATCHES_MAX {
            return users.is_empty();
        }
        if self.users.is_empty() {
            self.tick_at = now + WATCH_TICK;
        }
        for who in users {
            let watched = self.users.entry(*who).or_insert_with(|| {
                self.open.insert(*who);
                Watched {
                    presence: unknown(who.1),
                    watchers: BTreeSet::new(),
                    generation: 0,
                    is_answer_outdated: false,
                }
            });
            watched.watchers.insert(session);
        }
        self.pairs += users.len();
        self.lists.insert(session, users.to_vec());
        true
    }

    /// Removes a session's list.
    pub(crate) fn clear(&mut self, session: Key) {
        self.remove(session, |_| true);
    }

    /// Removes some users from a session's list.
    pub(crate) fn remove(&mut self, session: Key, is_removed: impl Fn(&UserId) -> bool) {
        let Some(list) = self.lists.get_mut(&session) else { return };
        for who in list.extract_if(.., |who| is_removed(&who.1)) {
            self.pairs -= 1;
            let watched = self.users.get_mut(&who).expect("both maps contain the same pairs");
            watched.watchers.remove(&session);
            if watched.watchers.is_empty() {
                self.users.remove(&who);
                self.open.remove(&who);
            }
        }
        if list.is_empty() {
            self.lists.remove(&session);
            self.behind.remove(&session);
        }
    }

    /// The presence of the users on a session's list.
    pub(crate) fn presences(&self, session: Key) -> impl Iterator<Item = UserPresence> {
        self.lists.get(&session).into_iter().flatten().map(|who| self.users[who].presence)
    }

    /// When to call [`Self::tick`].
    pub(crate) fn due(&self) -> Option<Instant> {
        (!self.users.is_empty()).then_some(self.tick_at)
    }

    /// Returns the users whose shards have to be asked now. A few others are among them each time, which repairs
    /// changes that were lost on the way.
    pub(crate) fn tick(&mut self, now: Instant) -> Vec<TenantUser> {
        self.tick_at = now + WATCH_TICK;
        let count = self.users.len() / WATCH_REFRESH_TICKS + 1;
        let after = self.users.range((Excluded(self.refreshed), Unbounded));
        let refreshed: Vec<TenantUser> = after.take(count).map(|(who, _)| *who).collect();
        self.refreshed = next_start(&refreshed, count);
        self.open.extend(refreshed);
        let after = self.open.range((Excluded(self.asked), Unbounded));
        let asked: Vec<TenantUser> = after.take(WATCH_ASKS_MAX).copied().collect();
        self.asked = next_start(&asked, WATCH_ASKS_MAX);
        asked
    }

    /// Memory used, in bytes.
    pub(crate) fn allocated_bytes(&self) -> usize {
        self.users.len() * size_of::<(TenantUser, Watched)>() + self.pairs * size_of::<(TenantUser, Key)>()
    }
}

/// Where the next part of an ordered set begins: after this part, or at the start if this was the last one.
fn next_start(part: &[TenantUser], count: usize) -> TenantUser {
    part.get(count - 1).copied().unwrap_or_default()
}

/// The presence of a user about whom nothing is known.
pub(crate) fn unknown(user: UserId) -> UserPresence {
    UserPresence { user, status: Default::default(), last_active_at: Default::default() }
}
