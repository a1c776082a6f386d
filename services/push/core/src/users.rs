//! Requests in flight by user. Users choose their push services, and one that never answers holds a request for seconds:
//! the devices of a single user could otherwise take the places of everyone.

use std::collections::{BTreeMap, BTreeSet};

use throng_wire::ids::{Tenant, UserId};

use crate::limits::REQUESTS_PER_USER;

#[derive(Debug)]
struct User<T> {
    requests: usize,
    /// Deliveries that wait for the end of a request.
    held: BTreeSet<T>,
}

/// All users with requests in flight or deliveries that wait for them.
#[derive(Debug)]
pub(crate) struct Users<T>(BTreeMap<(Tenant, UserId), User<T>>);

impl<T: Ord> Users<T> {
    pub(crate) fn new() -> Self {
        Self(BTreeMap::new())
    }

    /// Counts a request. If the user has too many, keeps the delivery for [`Self::next_held`] and returns false.
    pub(crate) fn begin(&mut self, who: (Tenant, UserId), delivery: T) -> bool {
        let user = self.0.entry(who).or_insert_with(|| User { requests: 0, held: BTreeSet::new() });
        if user.requests >= REQUESTS_PER_USER {
            user.held.insert(delivery);
            return false;
        }
        user.requests += 1;
        true
    }

    /// A request has ended. Call [`Self::next_held`] after it.
    pub(crate) fn ended(&mut self, who: (Tenant, UserId)) {
        self.0.get_mut(&who).expect("a user with requests is kept").requests -= 1;
    }

    /// Takes the next delivery that waits for a request of this user.
    pub(crate) fn next_held(&mut self, who: (Tenant, UserId)) -> Option<T> {
        let user = self.0.get_mut(&who)?;
        let next = user.held.pop_first();
        if user.requests == 0 && user.held.is_empty() {
            self.0.remove(&who);
        }
        next
    }

    /// Takes a delivery from the user with the most waiting ones.
    pub(crate) fn take_held(&mut self) -> Option<T> {
        let who = *self.0.iter().max_by_key(|(_, user)| user.held.len())?.0;
        self.next_held(who)
    }

    #[cfg(test)]
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
