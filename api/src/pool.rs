//! The open connections, and the requests in progress on them.
//!
//! A full pool never refuses a connection. It evicts one of the site that has the most: the one that has been idle
//! longest or, if none is idle, the one with the oldest request. A connection counts for the client of its latest
//! request, so the clients behind a proxy are treated like all others.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use throng_base::{network_of, site_of};
use tokio::sync::oneshot;

use crate::counters::Counters;
use crate::limits::REQUESTS_PER_CLIENT;

/// All connections.
pub(crate) struct Pool {
    capacity: usize,
    counters: Arc<Counters>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    entries: HashMap<u64, Entry>,
    connections_by_site: Tally,
    requests_by_address: Tally,
    /// Counts arrivals, requests and responses. It gives entries their ids and their order.
    ticks: u64,
}

struct Entry {
    site: IpAddr,
    is_idle: bool,
    /// The tick of the latest change.
    since: u64,
    /// Dropping it ends the connection.
    _keep_open: oneshot::Sender<()>,
}

/// A connection's slot in the pool, which is free again when dropped.
pub(crate) struct Slot {
    pool: Arc<Pool>,
    id: u64,
}

/// A request in progress. Its connection is idle again when this is dropped.
pub(crate) struct InProgress<'a> {
    slot: &'a Slot,
    client: IpAddr,
}

impl Pool {
    pub(crate) fn new(capacity: usize, counters: Arc<Counters>) -> Arc<Self> {
        Arc::new(Self { capacity, counters, state: Mutex::default() })
    }

    /// Adds a connection whose first request has arrived. The receiver completes if the connection is evicted.
    pub(crate) fn admit(self: &Arc<Self>, peer: IpAddr) -> (Slot, oneshot::Receiver<()>) {
        let mut state = self.lock();
        if state.entries.len() >= self.capacity
            && let Some(evicted) = state.victim().and_then(|id| state.remove(id))
        {
            self.counters.count_eviction(evicted.site);
        }
        let (id, site, (_keep_open, evicted)) = (state.tick(), site_of(peer), oneshot::channel());
        state.entries.insert(id, Entry { site, is_idle: false, since: id, _keep_open });
        state.connections_by_site.add(site);
        self.counters.set_connections(state.entries.len());
        (Slot { pool: Arc::clone(self), id }, evicted)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    fn tick(&mut self) -> u64 {
        self.ticks += 1;
        self.ticks
    }

    fn victim(&self) -> Option<u64> {
        let rank =
            |entry: &Entry| (self.connections_by_site.get(entry.site), entry.is_idle, Reverse(entry.since));
        self.entries.iter().max_by_key(|(_, entry)| rank(entry)).map(|(id, _)| *id)
    }

    fn remove(&mut self, id: u64) -> Option<Entry> {
        self.entries.remove(&id).inspect(|entry| self.connections_by_site.remove(entry.site))
    }

    fn update(&mut self, id: u64, client: IpAddr, is_idle: bool) {
        let (since, site) = (self.tick(), site_of(client));
        let Some(entry) = self.entries.get_mut(&id) else { return }; // it was evicted
        self.connections_by_site.remove(entry.site);
        self.connections_by_site.add(site);
        (entry.site, entry.is_idle, entry.since) = (site, is_idle, since);
    }
}

impl Slot {
    /// Records the start of a request. Returns `None` if its client has too many in progress.
    pub(crate) fn begin_request(&self, client: IpAddr) -> Option<InProgress<'_>> {
        let mut state = self.pool.lock();
        let is_refused = state.requests_by_address.get(network_of(client)) >= REQUESTS_PER_CLIENT;
        state.update(self.id, client, is_refused);
        (!is_refused).then(|| {
            state.requests_by_address.add(network_of(client));
            InProgress { slot: self, client }
        })
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut state = self.pool.lock();
        state.remove(self.id);
        self.pool.counters.set_connections(state.entries.len());
    }
}

impl Drop for InProgress<'_> {
    fn drop(&mut self) {
        let mut state = self.slot.pool.lock();
        state.requests_by_address.remove(network_of(self.client));
        state.update(self.slot.id, self.client, true);
    }
}

/// A count for each address. It has no entries for 0, so it is no larger than the pool.
#[derive(Default)]
struct Tally(HashMap<IpAddr, usize>);

impl Tally {
    fn get(&self, address: IpAddr) -> usize {
        self.0.get(&address).copied().unwrap_or(0)
    }

    fn add(&mut self, address: IpAddr) {
        *self.0.entry(address).or_default() += 1;
    }

    fn remove(&mut self, address: IpAddr) {
        match self.0.get_mut(&address) {
            Some(count @ 2..) => *count -= 1,
            _ => drop(self.0.remove(&address)),
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::oneshot::error::TryRecvError;

    use super::*;

    fn client(site: u8, address: u8) -> IpAddr {
        IpAddr::from([10, 0, site, address])
    }

    #[test]
    fn the_greediest_site_loses_its_idle_connections_and_then_its_oldest_requests() {
        let pool = Pool::new(5, Arc::default());
        let clients = [client(1, 1), client(2, 1), client(2, 2), client(2, 3), client(2, 4)];
        let (slots, mut evicted): (Vec<_>, Vec<_>) = clients.iter().map(|_| pool.admit(client(9, 9))).unzip();
        let mut requests: Vec<_> =
            slots.iter().zip(clients).map(|(slot, it)| slot.begin_request(it)).collect();
        for idle in [0, 4, 3] {
            requests[idle] = None;
        }
        let mut newcomers = Vec::new();
        for (site, expected) in [(3, vec![4]), (4, vec![3, 4]), (5, vec![1, 3, 4]), (6, vec![0, 1, 3, 4])] {
            newcomers.push(pool.admit(client(site, 1)));
            let closed = (0..5).filter(|index| evicted[*index].try_recv() == Err(TryRecvError::Closed));
            assert_eq!(closed.collect::<Vec<_>>(), expected);
        }
        drop(requests);
        drop((slots, newcomers));
        let state = pool.lock();
        assert!(state.connections_by_site.0.is_empty() && state.requests_by_address.0.is_empty());
    }

    #[test]
    fn a_client_has_a_limited_number_of_requests_in_progress() {
        let pool = Pool::new(100, Arc::default());
        let slots: Vec<_> = (0..100).map(|_| pool.admit(client(1, 1)).0).collect();
        let requests: Vec<_> = slots.iter().map_while(|slot| slot.begin_request(client(1, 1))).collect();
        assert_eq!(requests.len(), REQUESTS_PER_CLIENT);
        assert!(slots[99].begin_request(client(1, 2)).is_some());
    }
}
