//! Requests in flight by user. Users choose their push services, and one that never answers holds a request for seconds:
//! the devices of a single user could otherwise take the places of everyone.

use std::collections::{BTreeMap, BTreeSet};

use throng_wire::ids::{DeviceId, Tenant, UserId};

use crate::limits::REQUESTS_PER_USER;

#[derive(Debug)]
struct User<T> {
    /// The device of each request.
    requests: Vec<DeviceId>,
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

    /// Counts a request. If the user has too many, keeps the delivery for [`Self::next_held`] and returns false. An app
    /// gets one request at a time, so that neither an older badge nor a removed notification arrives last.
    pub(crate) fn begin(
        &mut self,
        who: (Tenant, UserId),
        device: DeviceId,
        is_app: bool,
        delivery: T,
    ) -> bool {
        let user = self.0.entry(who).or_insert_with(|| User { requests: Vec::new(), held: BTreeSet::new() });
        if user.requests.len() >= REQUESTS_PER_USER || (is_app && user.requests.contains(&device)) {
            user.held.insert(delivery);
            return false;
        }
        user.requests.push(device);
        true
    }

    /// A request has ended. Call [`Self::next_held`] after it.
    pub(crate) fn ended(&mut self, who: (Tenant, UserId), device: DeviceId) {
        let requests = &mut self.0.get_mut(&who).expect("a user with requests is kept").requests;
        let place = requests.iter().position(|other| *other == device).expect("it has begun");
        requests.swap_remove(place);
    }

    /// Takes the next delivery that waits for a request of this user.
    pub(crate) fn next_held(&mut self, who: (Tenant, UserId)) -> Option<T> {
        let user = self.0.get_mut(&who)?;
        let next = user.held.pop_first();
        if user.requests.is_empty() && user.held.is_empty() {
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
