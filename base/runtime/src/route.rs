//! Finding the address of a node.

use std::net::SocketAddr;

use crate::address::Lookup;
use crate::{Interest, PeerAddress, Poller};

/// The possible addresses of a node, and the one to dial next.
///
/// ```text
///   hello of the node ──► announced  ┐
///   registry ───────────► registered ├─► address(), and after a failed dial the next one
///   configuration ──────► configured ┘
/// ```
///
/// None of them has to be correct, because the peer proves by certificate that it is the node. Host names in the
/// configuration are resolved again at every dial. The dial does not wait for the result but uses an address that is
/// already known.
#[derive(Debug, Default)]
pub struct Route {
    /// All configured addresses, if any of them is a host name.
    names: Vec<PeerAddress>,
    lookup: Option<Lookup>,
    announced: Option<SocketAddr>,
    registered: Option<SocketAddr>,
    configured: Vec<SocketAddr>,
    /// The address to dial, if it is still one of those above. Otherwise the first of them is used.
    chosen: Option<SocketAddr>,
}

impl Route {
    /// Creates the route to a node that may listen at any of these addresses.
    pub fn new(addresses: Vec<PeerAddress>) -> Self {
        let ip = |address: &PeerAddress| match address {
            PeerAddress::Ip(address) => Some(*address),
            PeerAddress::Name(..) => None,
        };
        let configured: Vec<SocketAddr> = addresses.iter().filter_map(ip).collect();
        let names = if configured.len() < addresses.len() { addresses } else { Vec::new() };
        Self { names, configured, ..Self::default() }
    }

    /// Returns the address to dial; `None` if none is known.
    pub fn address(&self) -> Option<SocketAddr> {
        let known = self.known();
        self.chosen.filter(|chosen| known.contains(chosen)).or(known.first().copied())
    }

    /// Moves on to the next address after a failed dial. Returns true when all addresses have been tried and the first
    /// is next.
    pub fn advance(&mut self) -> bool {
        let known = self.known();
        let at = known.iter().position(|address| Some(*address) == self.address());
        let next = at.map_or(0, |at| at + 1) % known.len().max(1);
        self.chosen = known.get(next).copied();
        next == 0
    }

    /// Returns whether [`Self::address`] comes only from the configuration, not from the node or the registry.
    pub fn is_configured_only(&self) -> bool {
        self.address().is_some_and(|address| ![self.announced, self.registered].contains(&Some(address)))
    }

    /// Starts again with the first address. This is the one from the node or the registry, if there is one.
    pub fn restart(&mut self) {
        self.chosen = None;
    }

    /// Sets the address that the node itself has announced.
    pub fn announce(&mut self, address: SocketAddr) {
        self.announced = Some(address);
        self.chosen = Some(address);
    }

    /// Sets the address from the registry. It may be older than what the node has announced.
    pub fn register(&mut self, address: SocketAddr) {
        self.registered = Some(address);
    }

    /// Starts resolving the configured host names, unless that is in progress. The poller reports `token` when
    /// [`Self::resolved`] has a result.
    pub fn resolve(&mut self, poller: &Poller, token: u64) {
        if self.names.is_empty() || self.lookup.is_some() {
            return;
        }
        let lookup = Lookup::start(self.names.clone());
        match lookup.and_then(|lookup| poller.register(&lookup, token, Interest::Read).map(|()| lookup)) {
            Ok(lookup) => self.lookup = Some(lookup),
            Err(error) => tracing::warn!(%error, "cannot resolve host names"),
        }
    }

    /// Takes the result for the configured host names, if there is one. Returns true if it contains a new address,
    /// which should be dialled next.
    pub fn resolved(&mut self, poller: &Poller) -> Option<bool> {
        let lookup = self.lookup.take_if(|lookup| lookup.answer().is_some())?;
        // The lookup thread may keep the descriptor open a little longer.
        let _ = poller.deregister(&lookup);
        Some(self.configure(lookup.answer()?.clone()))
    }

    fn configure(&mut self, found: Vec<SocketAddr>) -> bool {
        let known = self.known();
        let news = found.iter().find(|address| !known.contains(address)).copied();
        self.configured = found;
        self.chosen = news.or(self.chosen);
        news.is_some()
    }

    /// Returns each address once. A node that listens on all interfaces may not know its own address yet, so
    /// unspecified addresses are left out.
    fn known(&self) -> Vec<SocketAddr> {
        let said = self.announced.into_iter().chain(self.registered);
        let mut known = Vec::new();
        for address in said.chain(self.configured.iter().copied()) {
            if !address.ip().is_unspecified() && !known.contains(&address) {
                known.push(address);
            }
        }
        known
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn at(last: u8) -> SocketAddr {
        ([10, 0, 0, last], 4401).into()
    }

    #[test]
    fn every_known_address_gets_its_turn() {
        let mut route = Route::new(vec![at(1).into()]);
        route.register(at(2));
        route.register(SocketAddr::from(([0, 0, 0, 0], 4401)));
        assert_eq!(route.address(), Some(at(1)));
        assert!(route.advance());
        assert_eq!(route.address(), Some(at(1)), "there is no other");
        route.register(at(3));
        let turns = [(); 4].map(|()| (route.advance(), route.address()));
        assert_eq!(
            turns,
            [(true, at(3)), (false, at(1)), (true, at(3)), (false, at(1))].map(|(all, at)| (all, Some(at)))
        );
    }

    #[test]
    fn a_moved_node_is_dialled_at_its_announced_address_despite_an_old_registry() {
        let mut route = Route::new(vec![at(1).into()]);
        route.register(at(1));
        route.announce(at(2));
        assert_eq!(route.address(), Some(at(2)));
        route.register(at(1));
        assert_eq!(route.address(), Some(at(2)));
    }

    #[test]
    fn a_name_that_has_a_new_address_is_dialled_there_first() {
        let mut route = Route::new(vec![PeerAddress::Name("node".into(), 4401)]);
        assert_eq!(route.address(), None);
        route.register(at(1));
        assert!(!route.configure(vec![at(1)]));
        assert!(route.configure(vec![at(2)]), "it has moved");
        assert_eq!(route.address(), Some(at(2)));
        route.advance();
        assert_eq!(route.address(), Some(at(1)));
        assert!(!route.configure(vec![at(2)]));
        assert_eq!(route.address(), Some(at(1)), "its turn is not cut short");
    }

    #[test]
    fn a_host_name_is_resolved_while_the_loop_continues() {
        let mut poller = Poller::new().expect("epoll");
        let mut route = Route::new(vec!["localhost:4401".parse().expect("a name")]);
        let mut events = Vec::new();
        route.resolve(&poller, 7);
        poller.wait(&mut events, Some(Duration::from_secs(10))).expect("waited");
        assert_eq!(events.iter().map(|event| event.token).collect::<Vec<_>>(), [7]);
        assert_eq!(route.resolved(&poller), Some(true));
        assert!(route.address().is_some_and(|address| address.ip().is_loopback()));
    }
}
