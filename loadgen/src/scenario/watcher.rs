//! One more user who watches some of the others during a storm, to see whether they seem to leave.

use std::collections::BTreeMap;
use std::time::Duration;

use throng_base::Instant;
use throng_client_core::ClientEvent;
use throng_wire::UserId;
use throng_wire::frame::{Answer, Op, Open, PresenceStatus};

use super::driver::Driver;
use crate::fleet::SessionNo;

/// The watch list is sent again after this time, until everyone on it is online: a direct channel counts only once it is
/// in the inbox.
const AGAIN: Duration = Duration::from_secs(1);

/// Time without news after which earlier changes count as reported.
const QUIET: Duration = Duration::from_secs(3);

pub(super) struct Watcher {
    session: SessionNo,
    users: Vec<UserId>,
    /// Number of direct channels that were requested, and that exist.
    asked: usize,
    opened: usize,
    /// The last reported status of each user.
    seen: BTreeMap<UserId, PresenceStatus>,
    watch_at: Instant,
    last_news: Instant,
    /// Number of times a user who was online was reported to be in another state, or the reverse.
    pub(super) changes: u64,
}

impl Watcher {
    /// Connects the session of a user who will watch the first `count` users.
    pub(super) fn new(driver: &mut Driver, count: usize) -> Self {
        let number = driver.fleet.len();
        let users = (0..count.min(number)).map(|user| driver.identities.user(user)).collect();
        let login = driver.identities.login(number, number);
        let session = driver.fleet.add(login);
        let now = driver.fleet.now();
        let seen = BTreeMap::new();
        Self { session, users, asked: 0, opened: 0, seen, watch_at: now, last_news: now, changes: 0 }
    }

    /// Handles an event. Returns false if it belongs to another session.
    pub(super) fn event(&mut self, now: Instant, session: SessionNo, event: &ClientEvent) -> bool {
        if session != self.session {
            return false;
        }
        match event {
            ClientEvent::Answered { result: Ok(Answer::Channel(_)), .. } => self.opened += 1,
            ClientEvent::Presence(user) => {
                let before = self.seen.insert(user.user, user.status);
                if before != Some(user.status) {
                    self.last_news = now;
                    self.changes += u64::from(before.is_some());
                }
            }
            _ => {}
        }
        true
    }

    /// Opens channels and watches their users, until all of them are online.
    pub(super) fn due(&mut self, driver: &mut Driver, now: Instant) {
        if self.asked < self.users.len() {
            let peer = self.users[self.asked];
            let is_asked = driver.fleet.act(self.session, |client, now| {
                client.request(now, Op::Open(Open { peer, is_encrypted: false })).is_ok()
            });
            self.asked += usize::from(is_asked);
        } else if self.opened == self.users.len() && !self.sees_all() && now >= self.watch_at {
            self.watch_at = now + AGAIN;
            let users = self.users.clone();
            // The command line limits the number to that of a watch list.
            let _ = driver.fleet.act(self.session, |client, now| client.watch(now, users));
        }
    }

    fn sees_all(&self) -> bool {
        let online = self.seen.values().filter(|status| **status == PresenceStatus::Online);
        online.count() == self.users.len()
    }

    /// Whether everyone has been online for a while, and nothing changes any more.
    pub(super) fn is_settled(&self, now: Instant) -> bool {
        self.sees_all() && now >= self.last_news + QUIET
    }
}
