//! The memory of responses that wait for their clients to read them.

use std::collections::{BTreeSet, HashMap};
use std::net::IpAddr;

/// The connections whose sockets are full, by their ids in the pool.
#[derive(Default)]
pub(crate) struct ResponseBuffers {
    /// Invariant: the sum of the bytes of all connections.
    bytes: usize,
    /// The site and the bytes of each connection.
    connections: HashMap<u64, (IpAddr, usize)>,
    /// The bytes and the connections of each site that has any.
    sites: HashMap<IpAddr, (usize, BTreeSet<u64>)>,
    /// The bytes of each site, and its oldest connection.
    victims: BTreeSet<(usize, u64)>,
}

impl ResponseBuffers {
    /// Records how many bytes wait on a connection.
    pub(crate) fn set(&mut self, id: u64, site: IpAddr, bytes: usize) {
        self.remove(id);
        if bytes > 0 {
            self.connections.insert(id, (site, bytes));
            self.change_site(site, |sum, ids| (*sum, _) = (*sum + bytes, ids.insert(id)));
            self.bytes += bytes;
        }
    }

    pub(crate) fn remove(&mut self, id: u64) {
        if let Some((site, bytes)) = self.connections.remove(&id) {
            self.change_site(site, |sum, ids| (*sum, _) = (*sum - bytes, ids.remove(&id)));
            self.bytes -= bytes;
        }
    }

    /// If more than `bytes_max` wait, returns the oldest connection of the site with the most bytes.
    pub(crate) fn victim(&self, bytes_max: usize) -> Option<u64> {
        self.victims.last().filter(|_| self.bytes > bytes_max).map(|&(_, id)| id)
    }

    fn change_site(&mut self, site: IpAddr, change: impl FnOnce(&mut usize, &mut BTreeSet<u64>)) {
        let (mut sum, mut ids) = self.sites.remove(&site).unwrap_or_default();
        if let Some(&oldest) = ids.first() {
            self.victims.remove(&(sum, oldest));
        }
        change(&mut sum, &mut ids);
        if let Some(&oldest) = ids.first() {
            self.victims.insert((sum, oldest));
            self.sites.insert(site, (sum, ids));
        }
    }
}
