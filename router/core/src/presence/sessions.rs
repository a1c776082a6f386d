//! The sessions of each user: soft state of the leader of the user's shard. They determine who gets hints, and who is
//! online.

use core::cmp::Reverse;
use std::collections::BTreeMap;

use throng_base::Instant;
use throng_wire::ids::{DeviceId, UserId};
use throng_wire::link::{GatewayId, SessionRef};

use crate::few::Few;
use crate::hash::{Keyed, Table};
use crate::limits::SESSIONS_PER_USER_MAX;

/// A session and the gateway that holds it.
pub(crate) type Session = (GatewayId, SessionRef);

/// The sessions of one user with their devices, oldest first.
type Sessions = Few<(Session, DeviceId)>;

/// Sessions of one shard's users in one tenant. An entry takes 16 bytes for the user and 32 for the session, and a
/// table is at least 7/16 full when it has just grown, so a session costs about 56 to 112 bytes (measured by a test).
#[derive(Debug)]
pub(super) struct Registry {
    sessions: Table<UserId, Sessions>,
    /// Users who lost a session, with the end of their grace period. Until then they stay as they were.
    away: Table<UserId, Instant>,
    /// Users who appear offline: those with invisible sessions, or who lost one and are in their grace period.
    invisible: BTreeMap<UserId, Vec<Session>>,
    /// Sessions that have no effect on presence. Invariant: a part of `sessions`, without empty lists.
    passive: BTreeMap<UserId, Vec<Session>>,
}

/// How a session ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// The user ended it, or presence is switched off.
    Final,
    /// The connection was lost. The user is likely to return before this time.
    Lost(Instant),
}

impl End {
    /// The end of the grace period, if there is one.
    pub(super) fn grace(self) -> Option<Instant> {
        match self {
            Self::Final => None,
            Self::Lost(until) => Some(until),
        }
    }
}

/// The result of registering a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Added {
    /// The user has one more session.
    New,
    /// The session was registered already.
    Renewed,
    /// The user had no room, and this session of another device has lost its place.
    Replaces(Session),
    /// The user has no room, and the device has its share.
    Refused,
}

const _: () = assert!(size_of::<(UserId, Sessions)>() <= 48, "a session's entry");

impl Registry {
    pub(super) fn new(keyed: Keyed) -> Self {
        Self {
            sessions: Table::with_hasher(keyed),
            away: Table::with_hasher(keyed),
            invisible: BTreeMap::new(),
            passive: BTreeMap::new(),
        }
    }

    /// Registers a session of a device.
    pub(super) fn add(
        &mut self,
        user: UserId,
        (session, device): (Session, DeviceId),
        is_invisible: bool,
    ) -> Added {
        let added = self.add_session(user, session, device);
        match added {
            Added::Refused => return added,
            Added::Replaces(evicted) => {
                self.show(&user, evicted);
                self.take_passive(&user, evicted);
            }
            Added::New | Added::Renewed => {}
        }
        self.take_passive(&user, session);
        if is_invisible {
            let sessions = self.invisible.entry(user).or_default();
            sessions.retain(|other| *other != session);
            sessions.push(session);
        } else {
            self.show(&user, session);
        }
        added
    }

    /// Registers a session that gets hints and logouts, but makes its user neither online nor invisible.
    pub(super) fn add_passive(&mut self, user: UserId, (session, device): (Session, DeviceId)) -> Added {
        let added = self.add(user, (session, device), false);
        if added != Added::Refused {
            self.passive.entry(user).or_default().push(session);
        }
        added
    }

    /// Removes a session from the passive ones; returns whether it was among them.
    fn take_passive(&mut self, user: &UserId, session: Session) -> bool {
        let Some(sessions) = self.passive.get_mut(user) else { return false };
        let was_passive = sessions.extract_if(.., |other| *other == session).count() > 0;
        if sessions.is_empty() {
            self.passive.remove(user);
        }
        was_passive
    }

    /// Whether the user has a session that is not passive.
    fn is_active(&self, user: &UserId) -> bool {
        self.of(user).len() > self.passive.get(user).map_or(0, Vec::len)
    }

    /// A stolen token of one device must not lock out the other devices (SPEC W-AUTH-6).
    fn add_session(&mut self, user: UserId, session: Session, device: DeviceId) -> Added {
        let Some(known) = self.sessions.get_mut(&user) else {
            self.sessions.insert(user, Few::One((session, device)));
            return Added::New;
        };
        let all = known.as_slice();
        if all.iter().any(|(other, _)| *other == session) {
            return Added::Renewed;
        }
        let mut added = Added::New;
        if all.len() >= SESSIONS_PER_USER_MAX {
            let count = |device| all.iter().filter(|(_, other)| *other == device).count();
            let &(oldest, greediest) =
                all.iter().min_by_key(|(_, device)| Reverse(count(*device))).expect("the list is full");
            // Devices with equal shares would evict each other in turn.
            if count(greediest) <= count(device) + 1 {
                return Added::Refused;
            }
            known.retain(|(other, _)| *other != oldest);
            added = Added::Replaces(oldest);
        }
        known.add((session, device));
        added
    }

    /// Removes a session; returns true if it was registered.
    pub(super) fn remove(&mut self, user: &UserId, session: Session, end: End) -> bool {
        let Some(known) = self.sessions.get_mut(user) else { return false };
        if known.retain(|(other, _)| *other != session) == 0 {
            return false;
        }
        if known.is_empty() {
            self.sessions.remove(user);
        }
        if self.take_passive(user, session) {
            return true;
        }
        let was_last = !self.is_active(user);
        match end {
            End::Lost(until) => {
                self.away.insert(*user, until);
            }
            End::Final if was_last => {
                // The user has left, whatever happened to other sessions before.
                self.away.remove(user);
                self.invisible.remove(user);
            }
            End::Final => self.show(user, session),
        }
        true
    }

    /// Makes a session visible again.
    fn show(&mut self, user: &UserId, session: Session) {
        if let Some(sessions) = self.invisible.get_mut(user) {
            sessions.retain(|other| *other != session);
            if sessions.is_empty() {
                self.invisible.remove(user);
            }
        }
    }

    /// Whether others see the user online.
    pub(super) fn is_online(&self, user: &UserId) -> bool {
        let is_there = self.is_active(user) || self.away.contains_key(user);
        is_there && !self.invisible.contains_key(user)
    }

    /// All users with sessions who are seen online, in a fixed order.
    pub(super) fn online(&self) -> Vec<UserId> {
        let visible = self.sessions.keys().filter(|user| self.is_online(user));
        let mut users: Vec<UserId> = visible.copied().collect();
        users.sort_unstable(); // the order of a hash table must have no effect
        users
    }

    /// Ends a user's grace period, unless a later one has begun.
    pub(super) fn end_grace(&mut self, user: &UserId, now: Instant) {
        if self.away.get(user).is_none_or(|until| *until > now) {
            return;
        }
        self.away.remove(user);
        let known = self.sessions.get(user).map_or(&[][..], Few::as_slice);
        if let Some(sessions) = self.invisible.get_mut(user) {
            sessions.retain(|session| known.iter().any(|(other, _)| other == session));
            if sessions.is_empty() {
                self.invisible.remove(user);
            }
        }
    }

    /// The sessions of a user.
    pub(super) fn of(&self, user: &UserId) -> impl ExactSizeIterator<Item = Session> {
        self.with_devices(user).iter().map(|(session, _)| *session)
    }

    pub(super) fn with_devices(&self, user: &UserId) -> &[(Session, DeviceId)] {
        self.sessions.get(user).map_or(&[][..], Few::as_slice)
    }

    /// Removes all sessions of a gateway. Returns how many there were, and their users in a fixed order.
    pub(super) fn drop_gateway(&mut self, gateway: GatewayId, end: End) -> (usize, Vec<UserId>) {
        let mut gone = 0;
        let mut users = Vec::new();
        self.sessions.retain(|user, sessions| {
            let lost = sessions.retain(|((other, _), _)| *other != gateway);
            gone += lost;
            let passive = self.passive.get_mut(user);
            if lost > passive.map_or(0, |list| list.extract_if(.., |(other, _)| *other == gateway).count()) {
                users.push(*user);
            }
            !sessions.is_empty()
        });
        self.passive.retain(|_, sessions| !sessions.is_empty());
        users.sort_unstable(); // the order of a hash table must have no effect
        if let End::Lost(until) = end {
            self.away.extend(users.iter().map(|user| (*user, until)));
        }
        (gone, users)
    }

    /// Whether nothing is known about any user.
    pub(super) fn is_empty(&self) -> bool {
        self.sessions.is_empty() && self.away.is_empty()
    }

    /// Number of sessions.
    pub(super) fn len(&self) -> usize {
        self.sessions.values().map(Few::len).sum()
    }

    /// Bytes used by the table, without the lists of users with several sessions.
    pub(super) fn table_bytes(&self) -> usize {
        // hashbrown: the number of buckets is a power of two, 7/8 of them can be used, and each has one control byte.
        let buckets = (self.sessions.capacity() * 8 / 7).next_power_of_two();
        buckets * (size_of::<(UserId, Sessions)>() + 1)
    }
}

#[cfg(test)]
mod tests {
    use throng_base::Rng;

    use super::*;

    const DEVICE: DeviceId = DeviceId(1);

    fn user(n: u64) -> UserId {
        let mut rng = Rng::new(n);
        let mut id = [0u8; 16];
        id[..8].copy_from_slice(&rng.next_u64().to_le_bytes());
        id[8..].copy_from_slice(&rng.next_u64().to_le_bytes());
        UserId(id)
    }

    #[test]
    fn a_session_costs_less_than_300_bytes_at_any_size() {
        let mut registry = Registry::new(Keyed::new(1));
        let mut worst = 0;
        for n in 0..200_000u64 {
            assert_eq!(registry.add(user(n), ((GatewayId(n % 7), SessionRef(n)), DEVICE), false), Added::New);
            if n >= 1_000 {
                worst = worst.max(registry.table_bytes() as u64 / (n + 1));
            }
        }
        assert!(worst <= 112, "{worst} bytes per session");
    }

    #[test]
    fn a_passive_session_has_no_effect_on_presence_until_it_registers_again() {
        // SPEC W-POLL-8.
        let mut registry = Registry::new(Keyed::new(1));
        let session = |n| (GatewayId(n), SessionRef(n));
        let lost = End::Lost(Instant::from_millis(15));
        (1..=3).for_each(|n| assert_eq!(registry.add_passive(user(1), (session(n), DEVICE)), Added::New));
        assert!(registry.remove(&user(1), session(1), lost));
        assert_eq!(registry.drop_gateway(GatewayId(2), lost), (1, vec![]));
        assert!(!registry.is_online(&user(1)) && registry.online().is_empty());
        registry.add(user(1), (session(4), DEVICE), false);
        assert!(registry.is_online(&user(1)));
        registry.remove(&user(1), session(4), End::Final);
        assert!(!registry.is_online(&user(1)));
        assert_eq!(registry.add(user(1), (session(3), DEVICE), false), Added::Renewed);
        assert!(registry.is_online(&user(1)) && registry.passive.is_empty());
    }

    #[test]
    fn sessions_come_and_go() {
        let mut registry = Registry::new(Keyed::new(1));
        let session = |gateway, session| (GatewayId(gateway), SessionRef(session));
        assert_eq!(registry.add(user(1), (session(1, 1), DEVICE), false), Added::New);
        assert_eq!(registry.add(user(1), (session(1, 1), DEVICE), false), Added::Renewed, "renewed");
        assert_eq!(registry.add(user(1), (session(2, 1), DEVICE), false), Added::New);
        assert!(registry.of(&user(1)).eq([session(1, 1), session(2, 1)]));
        assert!(!registry.remove(&user(1), session(3, 1), End::Final));
        assert_eq!(registry.drop_gateway(GatewayId(1), End::Final), (1, vec![user(1)]));
        assert!(registry.of(&user(1)).eq([session(2, 1)]));
        assert!(registry.remove(&user(1), session(2, 1), End::Final));
        assert_eq!(registry.of(&user(1)).len(), 0);
        assert!(registry.is_empty());
    }

    #[test]
    fn a_user_stays_online_or_invisible_for_the_grace_period() {
        // SPEC W-PRES-3, W-PRES-4.
        let mut registry = Registry::new(Keyed::new(1));
        let session = |n| (GatewayId(1), SessionRef(n));
        let at = Instant::from_millis;
        registry.add(user(1), (session(1), DEVICE), false);
        registry.remove(&user(1), session(1), End::Lost(at(15)));
        registry.end_grace(&user(1), at(14));
        assert!(registry.is_online(&user(1)));
        registry.end_grace(&user(1), at(15));
        assert!(!registry.is_online(&user(1)) && registry.is_empty());

        registry.add(user(1), (session(2), DEVICE), false);
        registry.add(user(1), (session(3), DEVICE), true);
        assert!(!registry.is_online(&user(1)), "one invisible session hides all");
        registry.remove(&user(1), session(3), End::Lost(at(30)));
        assert!(!registry.is_online(&user(1)), "the session may return");
        registry.end_grace(&user(1), at(30));
        assert!(registry.is_online(&user(1)));
        registry.add(user(1), (session(2), DEVICE), true);
        assert!(!registry.is_online(&user(1)));
        registry.remove(&user(1), session(2), End::Final);
        assert!(registry.is_empty() && registry.invisible.is_empty());
    }
}
