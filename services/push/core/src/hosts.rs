//! Deliveries that are ready, by host. Hosts take turns, and each has a limited number of requests in flight.

use core::ops::Bound::{Excluded, Unbounded};
use std::collections::{BTreeMap, VecDeque};

use throng_wire::push::PushSubscription;

use crate::limits::REQUESTS_PER_HOST;

/// Deliveries and requests of one host. Invariant: it has at least one of them.
#[derive(Debug)]
struct Host<T> {
    ready: VecDeque<T>,
    requests: usize,
}

/// All hosts with deliveries or requests.
#[derive(Debug)]
pub(crate) struct Hosts<T> {
    by_name: BTreeMap<String, Host<T>>,
    /// The host that had the last turn. The next one follows it, so that no host waits forever.
    last: String,
}

impl<T> Hosts<T> {
    pub(crate) fn new() -> Self {
        Self { by_name: BTreeMap::new(), last: String::new() }
    }

    /// Adds a delivery that is ready.
    pub(crate) fn add(&mut self, name: &str, delivery: T) {
        let new = || Host { ready: VecDeque::new(), requests: 0 };
        self.by_name.entry(name.to_owned()).or_insert_with(new).ready.push_back(delivery);
    }

    /// Takes the next delivery whose host has room for another request, and counts that request. Every call needs one
    /// of [`Self::ended`].
    pub(crate) fn take(&mut self) -> Option<(String, T)> {
        let has_turn = |host: &Host<T>| !host.ready.is_empty() && host.requests < REQUESTS_PER_HOST;
        let after = self.by_name.range::<str, _>((Excluded(&*self.last), Unbounded));
        let name = after.chain(&self.by_name).find(|(_, host)| has_turn(host))?.0.clone();
        let host = self.by_name.get_mut(&name).expect("just found");
        host.requests += 1;
        self.last.clone_from(&name);
        host.ready.pop_front().map(|delivery| (name, delivery))
    }

    /// A request to this host has ended.
    pub(crate) fn ended(&mut self, name: &str) {
        let host = self.by_name.get_mut(name).expect("a host with requests is kept");
        host.requests -= 1;
        if host.requests == 0 && host.ready.is_empty() {
            self.by_name.remove(name);
        }
    }

    #[cfg(test)]
    pub(crate) fn is_empty(&self) -> bool {
        self.by_name.is_empty()
    }
}

/// Scheme and host of a subscription. All addresses behind the webhook have the same, and each app counts as a host.
pub(crate) fn host_of(subscription: &PushSubscription) -> &str {
    match subscription {
        PushSubscription::Webhook { .. } => "the webhook",
        PushSubscription::App { app, .. } => app,
        PushSubscription::Web { endpoint, .. } => {
            let host = endpoint.find("://").map_or(0, |at| at + 3);
            endpoint[host..].find(['/', '?', '#']).map_or(endpoint, |end| &endpoint[..host + end])
        }
    }
}
