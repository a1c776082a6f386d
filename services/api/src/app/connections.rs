//! The open connections, and the requests in progress on them.
//!
//! A full pool never refuses a connection. It evicts one of the site that has the most: the one that has been idle
//! longest or, if none is idle, the one with the oldest request. Waiting polls go last. A connection counts for the client
//! of its latest request, so the clients behind a proxy are treated like all others.
//!
//! Responses that clients do not read have a separate limit, above which the site with the most bytes loses a connection.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};
use std::net::IpAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use throng_base::{network_of, site_of};
use tokio::sync::oneshot;

use crate::app::counters::Counters;
use crate::app::response_buffers::ResponseBuffers;
use crate::limits::{REQUESTS_PER_CLIENT, unread_bytes_max};

/// All connections.
pub(crate) struct ConnectionPool {
    capacity: usize,
    counters: Arc<Counters>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    entries: HashMap<u64, Entry>,
    /// The connections of each site that has any.
    sites: HashMap<IpAddr, BTreeSet<Rank>>,
    /// The number of connections of each site, and its first one. A flood evicts one for every arrival, so finding it
    /// must not take a scan.
    victims: BTreeSet<(Reverse<usize>, Rank)>,
    /// Requests in progress, for each address that has any.
    requests: HashMap<IpAddr, usize>,
    unread: ResponseBuffers,
    /// Counts arrivals, requests and responses. It gives entries their ids and their order.
    ticks: u64,
}

struct Entry {
    site: IpAddr,
    rank: Rank,
    /// Dropping it ends the connection.
    keep_open: oneshot::Sender<()>,
}

/// The order in which the connections of a site are evicted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    activity: Activity,
    /// The tick of the latest change.
    since: u64,
    id: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Activity {
    Idle,
    Busy,
    /// A poll or a stream of a user whose login is checked.
    Waiting,
}

/// A connection's slot in the pool, which is free again when dropped.
pub(crate) struct Slot {
    pool: Arc<ConnectionPool>,
    id: u64,
    /// Whether its request counts towards [`REQUESTS_PER_CLIENT`]. A connection has one request at a time.
    is_counted: AtomicBool,
    is_waiting: AtomicBool,
    has_waited: AtomicBool,
}

/// A request in progress. Its connection is idle again when this is dropped.
pub(crate) struct InProgress<'a> {
    slot: &'a Slot,
    client: IpAddr,
}

impl ConnectionPool {
    pub(crate) fn new(capacity: usize, counters: Arc<Counters>) -> Arc<Self> {
        Arc::new(Self { capacity, counters, state: Mutex::default() })
    }

    /// Adds a connection whose first request has arrived. The receiver completes if the connection is evicted.
    pub(crate) fn admit(self: &Arc<Self>, peer: IpAddr) -> (Slot, oneshot::Receiver<()>) {
        let mut state = self.lock();
        if state.entries.len() >= self.capacity
            && let Some(&(_, victim)) = state.victims.first()
        {
            self.evict(&mut state, victim.id, "too many connections");
        }
        let id = state.tick();
        let (keep_open, evicted) = oneshot::channel();
        let rank = Rank { activity: Activity::Busy, since: id, id };
        state.insert(Entry { site: site_of(peer), rank, keep_open });
        self.counters.set_connections(state.entries.len());
        (
            Slot {
                pool: Arc::clone(self),
                id,
                is_counted: false.into(),
                is_waiting: false.into(),
                has_waited: false.into(),
            },
            evicted,
        )
    }

    fn evict(&self, state: &mut State, id: u64, reason: &str) {
        state.unread.remove(id);
        if let Some(evicted) = state.remove(id) {
            self.counters.count_eviction(evicted.site, reason);
        }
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

    fn insert(&mut self, entry: Entry) {
        self.change_site(entry.site, |ranks| ranks.insert(entry.rank));
        self.entries.insert(entry.rank.id, entry);
    }

    fn remove(&mut self, id: u64) -> Option<Entry> {
        let entry = self.entries.remove(&id)?;
        self.change_site(entry.site, |ranks| ranks.remove(&entry.rank));
        Some(entry)
    }

    fn update(&mut self, id: u64, client: IpAddr, activity: Activity) {
        let Some(Entry { keep_open, .. }) = self.remove(id) else { return }; // it was evicted
        let rank = Rank { activity, since: self.tick(), id };
        self.insert(Entry { site: site_of(client), rank, keep_open });
    }

    /// Adds or removes a connection of a site, and keeps `victims` up to date.
    fn change_site(&mut self, site: IpAddr, change: impl FnOnce(&mut BTreeSet<Rank>) -> bool) {
        let victim = |ranks: &BTreeSet<Rank>| Some((Reverse(ranks.len()), *ranks.first()?));
        let mut ranks = self.sites.remove(&site).unwrap_or_default();
        if let Some(old) = victim(&ranks) {
            self.victims.remove(&old);
        }
        assert!(change(&mut ranks), "every entry is listed once under its site");
        if let Some(new) = victim(&ranks) {
            self.victims.insert(new);
            self.sites.insert(site, ranks);
        }
    }
}

impl Slot {
    /// Records the start of a request. Returns `None` if its client has too many in progress.
    pub(crate) fn begin_request(&self, client: IpAddr) -> Option<InProgress<'_>> {
        let mut state = self.pool.lock();
        let requests = state.requests.entry(network_of(client)).or_default();
        let is_admitted = *requests < REQUESTS_PER_CLIENT;
        *requests += usize::from(is_admitted);
        self.is_counted.store(is_admitted, Ordering::Relaxed);
        state.update(self.id, client, if is_admitted { Activity::Busy } else { Activity::Idle });
        is_admitted.then(|| InProgress { slot: self, client })
    }

    /// Records that the request has become a waiting poll, which has other limits. A stream outlasts its [`InProgress`].
    pub(crate) fn begin_wait(&self, client: IpAddr) {
        self.is_waiting.store(true, Ordering::Relaxed);
        self.has_waited.store(true, Ordering::Relaxed);
        self.release(client);
    }

    /// Records the end of that poll, if there is one.
    pub(crate) fn end_wait(&self, client: IpAddr) {
        if self.is_waiting.swap(false, Ordering::Relaxed) {
            self.release(client);
        }
    }

    /// Returns whether a poll has waited since the last call.
    pub(crate) fn take_has_waited(&self) -> bool {
        self.has_waited.swap(false, Ordering::Relaxed)
    }

    pub(crate) fn is_waiting(&self) -> bool {
        self.is_waiting.load(Ordering::Relaxed)
    }

    /// Records how many bytes of responses wait for the client to read. That may evict connections, including this one.
    pub(crate) fn set_unread(&self, bytes: usize) {
        let mut state = self.pool.lock();
        let Some(&Entry { site, .. }) = state.entries.get(&self.id) else { return }; // it was evicted
        state.unread.set(self.id, site, bytes);
        while let Some(victim) = state.unread.victim(unread_bytes_max(self.pool.capacity)) {
            self.pool.evict(&mut state, victim, "too many unread responses");
        }
    }

    /// Stops counting the request for its client.
    fn release(&self, client: IpAddr) {
        let mut state = self.pool.lock();
        let address = network_of(client);
        if self.is_counted.swap(false, Ordering::Relaxed) {
            match state.requests.get_mut(&address) {
                Some(requests @ 2..) => *requests -= 1,
                _ => drop(state.requests.remove(&address)),
            }
        }
        state.update(self.id, client, if self.is_waiting() { Activity::Waiting } else { Activity::Idle });
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut state = self.pool.lock();
        state.remove(self.id);
        state.unread.remove(self.id);
        self.pool.counters.set_connections(state.entries.len());
    }
}

impl Drop for InProgress<'_> {
    fn drop(&mut self) {
        self.slot.release(self.client);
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
        let pool = ConnectionPool::new(5, Arc::default());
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
        assert!(state.sites.is_empty() && state.victims.is_empty() && state.requests.is_empty());
    }

    #[test]
    fn a_waiting_poll_is_evicted_last_even_after_its_head_was_sent() {
        let pool = ConnectionPool::new(2, Arc::default());
        let [(stream, mut stream_evicted), (_busy, mut busy_evicted)] =
            [1, 2].map(|n| pool.admit(client(1, n)));
        let request = stream.begin_request(client(1, 1));
        stream.begin_wait(client(1, 1));
        assert!(pool.lock().requests.is_empty());
        drop(request);
        let _newcomer = pool.admit(client(2, 1));
        assert_eq!(stream_evicted.try_recv(), Err(TryRecvError::Empty));
        assert_eq!(busy_evicted.try_recv(), Err(TryRecvError::Closed));
    }

    #[test]
    fn a_client_has_a_limited_number_of_requests_in_progress() {
        let pool = ConnectionPool::new(100, Arc::default());
        let slots: Vec<_> = (0..100).map(|_| pool.admit(client(1, 1)).0).collect();
        let requests: Vec<_> = slots.iter().map_while(|slot| slot.begin_request(client(1, 1))).collect();
        assert_eq!(requests.len(), REQUESTS_PER_CLIENT);
        assert!(slots[99].begin_request(client(1, 2)).is_some());
    }
}
