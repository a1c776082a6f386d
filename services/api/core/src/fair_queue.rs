//! A bounded queue for expensive work that strangers can ask for.
//!
//! Each request adds to the *load* of its client's address and site, and each failure adds more. The request with the
//! lowest load is served first, and a full queue evicts the one with the highest. The site decides before the address,
//! because an attacker may have a new address for every request.
//!
//! Among equal loads, a short queue serves the oldest request first and a long one the newest (adaptive LIFO, from Ben
//! Maurer, "Fail at Scale", 2015). The first requests of many sites all look honest, and would delay every later one.

use core::net::IpAddr;
use std::collections::BTreeMap;

use throng_base::{Instant, network_of, site_of};

use crate::limits::{LOAD_HALF_LIFE, LOADS_KEPT, SHORT_QUEUE_MAX};

/// The load of a request, which is forgotten after three half-lives, and the further load if it fails.
const REQUEST_LOAD: u32 = 4;
const FAILURE_LOAD: u32 = 16;

/// Addresses that share a load.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Source {
    Site(IpAddr),
    Address(IpAddr),
}

impl Source {
    fn of(client: IpAddr) -> [Self; 2] {
        [Self::Site(site_of(client)), Self::Address(network_of(client))]
    }
}

/// Waiting requests, and the recent load of their sources.
#[derive(Debug)]
pub struct FairQueue<T> {
    capacity: usize,
    /// Oldest first. The server's own requests have no sources.
    waiting: Vec<(Option<[Source; 2]>, T)>,
    loads: Loads,
}

impl<T> FairQueue<T> {
    /// Creates a queue for at most `capacity` requests.
    pub fn new(capacity: usize) -> Self {
        Self { capacity, waiting: Vec::new(), loads: Loads::default() }
    }

    /// Adds a request of a client, or one of the server itself, which goes first. If the queue is full, returns the one
    /// that would be served last, which may be the new one.
    pub fn push(&mut self, now: Instant, client: Option<IpAddr>, request: T) -> Option<T> {
        if let Some(client) = client {
            // Otherwise, a new flood would go first until it had sent as much as a steady client has in minutes.
            let [site, _] = Source::of(client);
            let waiting =
                self.waiting.iter().filter(|(from, _)| from.is_some_and(|from| from[0] == site)).count();
            self.loads.add(now, client, REQUEST_LOAD * (1 + waiting as u32));
        }
        self.waiting.push((client.map(Source::of), request));
        if self.waiting.len() <= self.capacity {
            return None;
        }
        let last = (0..self.waiting.len()).max_by_key(|&index| self.rank(index))?;
        Some(self.waiting.remove(last).1)
    }

    /// Takes the request to serve next.
    pub fn pop(&mut self) -> Option<T> {
        let first = (0..self.waiting.len()).min_by_key(|&index| self.rank(index))?;
        Some(self.waiting.remove(first).1)
    }

    /// Removes the requests that are not wanted any more.
    pub fn retain(&mut self, mut is_wanted: impl FnMut(&T) -> bool) {
        self.waiting.retain(|(_, request)| is_wanted(request));
    }

    /// Records that a request of this client has failed. That also moves back its requests that already wait.
    pub fn note_failure(&mut self, now: Instant, client: IpAddr) {
        self.loads.add(now, client, FAILURE_LOAD);
    }

    fn rank(&self, index: usize) -> (u64, usize) {
        let Some(sources) = &self.waiting[index].0 else { return (0, index) };
        let is_short = self.waiting.len() <= SHORT_QUEUE_MAX;
        (self.loads.of(sources).saturating_add(1), if is_short { index } else { usize::MAX - index })
    }
}

#[derive(Debug, Default)]
struct Loads {
    loads: BTreeMap<Source, u32>,
    halve_at: Instant,
}

impl Loads {
    /// Returns a number that orders by the load of the site, and then by that of the address.
    fn of(&self, [site, address]: &[Source; 2]) -> u64 {
        let load = |source| self.loads.get(source).map_or(0, |load| u64::from(*load));
        load(site) << 32 | load(address)
    }

    fn add(&mut self, now: Instant, client: IpAddr, load: u32) {
        while self.halve_at <= now && !self.loads.is_empty() {
            self.halve();
            self.halve_at += LOAD_HALF_LIFE;
        }
        if self.loads.is_empty() {
            self.halve_at = now + LOAD_HALF_LIFE;
        }
        // A flood of addresses shortens the memory. The load of their site is the last to be forgotten.
        while self.loads.len() + 2 > LOADS_KEPT {
            self.halve();
        }
        for source in Source::of(client) {
            let total = self.loads.entry(source).or_insert(0);
            *total = total.saturating_add(load);
        }
    }

    fn halve(&mut self) {
        self.loads.retain(|_, load| {
            *load /= 2;
            *load > 0
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Instant = Instant::ZERO;

    fn client(site: u16, address: u16) -> Option<IpAddr> {
        Some(IpAddr::from([0x2001, 0xdb8, site, address, 0, 0, 0, 1]))
    }

    fn drain<T>(queue: &mut FairQueue<T>) -> Vec<T> {
        core::iter::from_fn(|| queue.pop()).collect()
    }

    #[test]
    fn a_site_with_a_new_address_for_every_request_neither_delays_nor_evicts_others() {
        let mut queue = FairQueue::new(3);
        assert_eq!(queue.push(NOW, client(1, 0), "early"), None);
        for address in 0..40_000 {
            assert_ne!(queue.push(NOW, client(2, address), "flood"), Some("early"));
            assert!(queue.loads.loads.len() <= LOADS_KEPT);
        }
        assert_eq!(queue.push(NOW, client(3, 0), "late"), Some("flood"));
        assert_eq!(queue.push(NOW, None, "own"), Some("flood"));
        assert_eq!(drain(&mut queue), ["own", "early", "late"]);
    }

    #[test]
    fn a_new_flood_does_not_overtake_a_steady_client() {
        let mut queue = FairQueue::new(256);
        for _ in 0..1_000 {
            queue.push(NOW, client(1, 0), "earlier");
            queue.pop();
        }
        for _ in 0..64 {
            queue.push(NOW, client(2, 0), "flood");
        }
        queue.push(NOW, client(1, 0), "steady");
        assert_eq!(queue.pop(), Some("steady"));
    }

    #[test]
    fn a_burst_from_many_sites_does_not_delay_a_later_request() {
        let mut queue = FairQueue::new(256);
        for site in 0..256 {
            queue.push(NOW, client(site, 0), "burst");
        }
        assert_eq!(queue.push(NOW, client(256, 0), "later"), Some("burst"));
        assert_eq!(queue.pop(), Some("later"));
    }

    #[test]
    fn an_address_that_has_failed_waits_behind_others_until_that_is_forgotten() {
        let mut queue = FairQueue::new(8);
        queue.note_failure(NOW, client(1, 1).expect("an address"));
        let mut order = |now| {
            queue.push(now, client(1, 1), "failed");
            queue.push(now, client(1, 2), "neighbour");
            queue.push(now, client(2, 1), "other");
            queue.push(now, client(2, 1), "other");
            drain(&mut queue)
        };
        assert_eq!(order(NOW), ["other", "other", "neighbour", "failed"]);
        assert_eq!(order(NOW + 10 * LOAD_HALF_LIFE), ["failed", "neighbour", "other", "other"]);
    }
}
