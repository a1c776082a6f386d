//! Finding the address of a node.

use std::net::SocketAddr;

use throng_base::Instant;

use crate::address::Lookup;
use crate::limits::SEEDS_PAUSE;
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
    /// When to dial the configured addresses again, if they may belong to other nodes.
    seeds_due: Option<Instant>,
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

    /// Creates the route to a node from the registry. It may have moved to one of the `seeds`, which are dialled only once
    /// in [`SEEDS_PAUSE`].
    pub fn with_seeds(seeds: Vec<PeerAddress>) -> Self {
        Self { seeds_due: Some(Instant::ZERO), ..Self::new(seeds) }
    }

    /// Returns the address to dial; `None` if none is known.
    pub(crate) fn address(&self) -> Option<SocketAddr> {
        let known = self.known();
        self.chosen.filter(|chosen| known.contains(chosen)).or(known.first().copied())
    }

    /// Moves on to the next address after a failed dial. Returns true when all addresses have been tried and the first
    /// is next.
    pub(crate) fn advance(&mut self, now: Instant) -> bool {
        let known = self.known();
        let at = known.iter().position(|address| Some(*address) == self.address());
        let next = at.map_or(0, |at| at + 1) % known.len().max(1);
        self.chosen = known.get(next).copied();
        let is_seed = ![self.announced, self.registered].contains(&self.chosen);
        match &mut self.seeds_due {
            Some(due) if next == 0 => *due = now + SEEDS_PAUSE,
            Some(due) if is_seed && now < *due => self.chosen = None,
            _ => {}
        }
        next == 0
    }

    /// Sets the address that the node itself has announced.
    pub(crate) fn announce(&mut self, address: SocketAddr) {
        self.announced = Some(address);
        self.chosen = Some(address);
    }

    /// Sets the address from the registry. It may be older than what the node has announced.
    pub(crate) fn register(&mut self, address: SocketAddr) {
        self.registered = Some(address);
    }

    /// Starts resolving the configured host names, unless that is in progress. The poller reports `token` when
    /// [`Self::resolved`] has a result.
    pub(crate) fn resolve(&mut self, poller: &Poller, token: u64) {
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
    pub(crate) fn resolved(&mut self, poller: &Poller) -> Option<bool> {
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
        assert!(route.advance(Instant::ZERO));
        assert_eq!(route.address(), Some(at(1)), "there is no other");
        route.register(at(3));
        let turns = [(); 4].map(|()| (route.advance(Instant::ZERO), route.address()));
        assert_eq!(
            turns,
            [(true, at(3)), (false, at(1)), (true, at(3)), (false, at(1))].map(|(all, at)| (all, Some(at)))
        );
    }

    #[test]
    fn addresses_that_other_nodes_may_have_are_dialled_once_in_a_while() {
        let start = Instant::ZERO;
        let mut route = Route::with_seeds(vec![at(1).into(), at(2).into()]);
        route.register(at(3));
        let mut dial = |now| {
            let address = route.address().expect("known");
            route.advance(now);
            address
        };
        let round = [at(3), at(1), at(2)];
        assert_eq!([(); 3].map(|()| dial(start)), round, "it may have moved");
        assert_eq!([(); 9].map(|()| dial(start + SEEDS_PAUSE / 2)), [at(3); 9]);
        assert_eq!([(); 3].map(|()| dial(start + SEEDS_PAUSE)), round);
        assert_eq!([(); 9].map(|()| dial(start + SEEDS_PAUSE)), [at(3); 9]);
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
        route.advance(Instant::ZERO);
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
