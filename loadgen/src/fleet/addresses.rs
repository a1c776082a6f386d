//! Spreads the sessions over the addresses of a name, and finds the targets that have no session.

use std::collections::HashMap;
use std::io;
use std::net::{SocketAddr, ToSocketAddrs};
use std::ops::Range;

use throng_base::Rng;
use throng_client_core::Endpoint;

use super::slot::Slot;
use super::{Fleet, SessionNo};

struct Address {
    socket: SocketAddr,
    is_tried: bool,
    has_had_session: bool,
}

/// Each name is resolved once. A generator with 10,000 sessions should not stress the resolver.
#[derive(Default)]
pub(super) struct Addresses {
    /// The indexes in `all`, by host and port. No range is empty.
    names: HashMap<String, Range<usize>>,
    all: Vec<Address>,
}

impl Addresses {
    /// Keeps the addresses of the resolver's preferred family. The others usually lead to the same machines, and all QUIC
    /// sessions share one socket.
    fn insert(&mut self, name: &str, mut found: Vec<SocketAddr>) -> io::Result<Range<usize>> {
        let first = found.first().ok_or_else(|| io::Error::other("the host has no address"))?;
        let is_ipv6 = first.is_ipv6();
        found.retain(|socket| socket.is_ipv6() == is_ipv6);
        found.sort_unstable();
        found.dedup();
        let indexes = self.all.len()..self.all.len() + found.len();
        self.all.extend(found.into_iter().map(|socket| Address {
            socket,
            is_tried: false,
            has_had_session: false,
        }));
        self.names.insert(name.to_owned(), indexes.clone());
        Ok(indexes)
    }

    /// A session begins at a random address, and each of its connections takes the next one.
    fn choose(&mut self, name: &str, number: SessionNo, generation: u32) -> io::Result<usize> {
        let indexes = match self.names.get(name) {
            Some(indexes) => indexes.clone(),
            None => self.insert(name, name.to_socket_addrs()?.collect())?,
        };
        let first = Rng::new(number as u64).below(indexes.len() as u64) as usize;
        let index = indexes.start + (first + generation as usize) % indexes.len();
        self.all[index].is_tried = true;
        Ok(index)
    }

    pub(super) fn established(&mut self, index: u32) {
        self.all[index as usize].has_had_session = true;
    }

    /// Returns a sentence for each address of a target that has had no session.
    pub(super) fn unused(&self, target: &Endpoint) -> Vec<String> {
        let Some(indexes) = self.names.get(&target.authority()) else {
            let why = "the transports leave it out, its name has no address, or there are too few sessions";
            return vec![format!("{target} has no session: {why}")];
        };
        let unused = self.all[indexes.clone()].iter().filter(|address| !address.has_had_session);
        let sentence = |address: &Address| {
            let why = if address.is_tried { "all attempts failed" } else { "there are too few sessions" };
            format!("{target} has no session at {}: {why}", address.socket)
        };
        unused.map(sentence).collect()
    }
}

impl Fleet {
    /// The address of an endpoint for the transport with this token. It is the same for all requests of that transport.
    pub(super) fn address(&mut self, endpoint: &Endpoint, token: u64) -> io::Result<SocketAddr> {
        let (Slot { number, .. }, generation) = Slot::of_token(token);
        let index = self.addresses.choose(&endpoint.authority(), number, generation)?;
        self.sessions[number].address = index as u32;
        Ok(self.addresses.all[index].socket)
    }

    /// Explains which of the targets have had no session. Discovery has its own figures.
    pub(crate) fn unused(&self, targets: &[Endpoint]) -> Vec<String> {
        if self.placement.is_some() {
            return Vec::new();
        }
        targets.iter().flat_map(|target| self.addresses.unused(target)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sessions_spread_over_the_addresses_of_a_name_and_one_that_fails_is_named() {
        let target: Endpoint = "ws://chat.test:1".parse().expect("a URL");
        let found = ["127.0.0.1:1", "[::1]:1", "127.0.0.2:1", "127.0.0.3:1"];
        let mut addresses = Addresses::default();
        let found = found.map(|text| text.parse::<SocketAddr>().expect("an address"));
        addresses.insert("chat.test:1", found.into()).expect("not empty");
        let mut sessions = [0; 3];
        for number in 0..900 {
            let [first, second] =
                [1, 2].map(|turn| addresses.choose("chat.test:1", number, turn).expect("known"));
            assert_ne!(first, second);
            sessions[first] += 1;
        }
        assert!(sessions.iter().all(|count| (240..360).contains(count)), "{sessions:?}");
        addresses.established(0);
        addresses.established(2);
        assert_eq!(
            addresses.unused(&target),
            [format!("{target} has no session at 127.0.0.2:1: all attempts failed")]
        );
    }
}
