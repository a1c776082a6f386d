//! Admission control: limits on the connect rate and on unauthenticated sessions, in total and per address.
//!
//! Under a flood, the newest connection replaces the oldest unauthenticated session. An honest client sends its token
//! within a round trip or two; a half-open connection never does.

use std::collections::BTreeMap;
use std::net::IpAddr;

use throng_base::{Key, network_of, site_of};

use crate::buckets::{Bucket, SharedBuckets};
use crate::limits::{GREETING_MIN, SHARED_BUCKETS};
use crate::stamp::Stamp;
use crate::{Denial, Rate};

/// All unauthenticated sessions.
#[derive(Debug, Default)]
pub(crate) struct Admission {
    /// Sequence number of the latest arrival.
    arrivals: u64,
    by_arrival: BTreeMap<u64, (Key, Stamp)>,
    by_session: BTreeMap<u32, Stranger>,
    count_by_address: BTreeMap<IpAddr, u32>,
}

/// An unauthenticated session. The record is dropped once the token is verified, so idle sessions do not pay for it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stranger {
    arrival: u64,
    /// The client's address, or the proxy's until the proxy has named the client.
    peer: IpAddr,
    /// Whether the session counts towards the limit of its address.
    is_counted: bool,
    /// Whether the session came through a trusted proxy.
    pub(crate) is_proxied: bool,
    /// Whether a PROXY header that names the client is still to come.
    pub(crate) is_to_announce: bool,
}

impl Admission {
    pub(crate) fn len(&self) -> usize {
        self.by_session.len()
    }

    /// Returns whether this address may open another session.
    pub(crate) fn has_room_for(&self, peer: IpAddr, max: u32) -> bool {
        self.count_by_address.get(&network_of(peer)).copied().unwrap_or(0) < max
    }

    /// Returns the oldest session, to be evicted, if there are already `max`.
    pub(crate) fn oldest_above(&self, max: u32) -> Option<Key> {
        let is_full = self.by_arrival.len() >= max as usize;
        self.by_arrival.values().next().filter(|_| is_full).map(|(session, _)| *session)
    }

    /// Returns the oldest session if it has had enough time to authenticate and may be evicted.
    pub(crate) fn oldest_overdue(&self, now: Stamp) -> Option<Key> {
        let (session, since) = self.by_arrival.values().next()?;
        (since.after(GREETING_MIN) < now).then_some(*session)
    }

    /// Restarts the clock of a session that had to wait for its handshake; it now counts as the newest.
    pub(crate) fn begin_anew(&mut self, now: Stamp, session: Key) {
        if let Some(stranger) = self.by_session.get_mut(&session.index) {
            self.by_arrival.remove(&stranger.arrival);
            self.arrivals += 1;
            stranger.arrival = self.arrivals;
            self.by_arrival.insert(self.arrivals, (session, now));
        }
    }

    pub(crate) fn stranger(&self, session: u32) -> Option<&Stranger> {
        self.by_session.get(&session)
    }

    /// Returns the address of an unauthenticated session.
    pub(crate) fn peer(&self, session: u32) -> Option<IpAddr> {
        self.stranger(session).map(|stranger| stranger.peer)
    }

    /// Returns the proxy's address while the client behind it is still unknown.
    pub(crate) fn unnamed(&self, session: u32) -> Option<IpAddr> {
        self.stranger(session).filter(|stranger| !stranger.is_counted).map(|stranger| stranger.peer)
    }

    /// Adds a client that connected directly.
    pub(crate) fn enter(&mut self, now: Stamp, session: Key, peer: IpAddr) {
        self.insert(now, session, peer, false, false);
        self.count(session.index);
    }

    /// Adds a connection from a proxy that has yet to name its client.
    pub(crate) fn enter_proxied(&mut self, now: Stamp, session: Key, proxy: IpAddr, is_to_announce: bool) {
        self.insert(now, session, proxy, true, is_to_announce);
    }

    fn insert(&mut self, now: Stamp, session: Key, peer: IpAddr, is_proxied: bool, is_to_announce: bool) {
        self.arrivals += 1;
        let arrival = self.arrivals;
        self.by_arrival.insert(arrival, (session, now));
        let stranger = Stranger { arrival, peer, is_counted: false, is_proxied, is_to_announce };
        let before = self.by_session.insert(session.index, stranger);
        assert!(before.is_none(), "a session enters once");
    }

    /// Takes the client's address from the PROXY header. Without one, the balancer itself is the client.
    pub(crate) fn announce(&mut self, session: u32, client: Option<IpAddr>) {
        if let Some(stranger) = self.by_session.get_mut(&session) {
            stranger.is_to_announce = false;
            stranger.peer = client.unwrap_or(stranger.peer);
        }
    }

    /// Sets the address of the client behind a proxy.
    pub(crate) fn name(&mut self, session: u32, client: IpAddr) {
        if let Some(stranger) = self.by_session.get_mut(&session) {
            assert!(!stranger.is_counted, "a session has one address");
            stranger.peer = client;
        }
    }

    /// Counts the session towards the limit of its address.
    pub(crate) fn count(&mut self, session: u32) {
        if let Some(stranger) = self.by_session.get_mut(&session) {
            assert!(!core::mem::replace(&mut stranger.is_counted, true), "a session counts once");
            *self.count_by_address.entry(network_of(stranger.peer)).or_insert(0) += 1;
        }
    }

    /// Removes a session that authenticated or ended. Calling it again has no effect.
    pub(crate) fn leave(&mut self, session: u32) {
        let Some(stranger) = self.by_session.remove(&session) else { return };
        self.by_arrival.remove(&stranger.arrival);
        if !stranger.is_counted {
            return;
        }
        let peer = network_of(stranger.peer);
        let count = self.count_by_address.get_mut(&peer).expect("counted when it entered");
        *count -= 1;
        if *count == 0 {
            self.count_by_address.remove(&peer);
        }
    }
}

/// Limits how often clients may connect, in total, per address and per site.
#[derive(Debug)]
pub(crate) struct ConnectRates {
    all: Option<(Rate, Bucket)>,
    by_address: Option<SharedBuckets>,
    /// A site may use half of the total rate, so that one attacker with many addresses leaves the rest to others.
    by_site: Option<SharedBuckets>,
}

impl ConnectRates {
    pub(crate) fn new(seed: u64, all: Option<Rate>, by_address: Option<Rate>, now: Stamp) -> Self {
        let by_site = all.zip(by_address).map(|(all, address)| Rate {
            per_second: address.per_second.max(all.per_second / 2),
            burst: address.burst.max(all.burst / 2),
        });
        Self {
            by_site: by_site.map(|rate| SharedBuckets::new(seed, rate, SHARED_BUCKETS, now)),
            all: all.map(|rate| (rate, Bucket::full(rate, now))),
            by_address: by_address.map(|rate| SharedBuckets::new(seed, rate, SHARED_BUCKETS, now)),
        }
    }

    /// Counts one connect and returns an error if the rate is exceeded. A connect refused for its address does not use
    /// up the total rate.
    pub(crate) fn admit(&mut self, now: Stamp, peer: IpAddr) -> Result<(), Denial> {
        if self.by_address.as_mut().is_some_and(|buckets| !buckets.take(now, network_of(peer))) {
            return Err(Denial::AddressRate);
        }
        if self.by_site.as_mut().is_some_and(|buckets| !buckets.take(now, site_of(peer))) {
            return Err(Denial::AddressRate);
        }
        let fits = self.all.as_mut().is_none_or(|(rate, bucket)| bucket.take(now, *rate));
        if fits { Ok(()) } else { Err(Denial::ConnectRate) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn peer(text: &str) -> IpAddr {
        text.parse().expect("an address")
    }

    fn key(index: u32) -> Key {
        Key { index, generation: 0 }
    }

    #[test]
    fn counts_by_address_and_by_ipv6_network() {
        let mut admission = Admission::default();
        admission.enter(Stamp(0), key(1), peer("2001:db8::1"));
        assert!(!admission.has_room_for(peer("2001:db8::2"), 1));
        assert!(admission.has_room_for(peer("2001:db8:0:1::2"), 1));
        admission.enter(Stamp(0), key(2), peer("::ffff:127.0.0.1"));
        assert!(!admission.has_room_for(peer("127.0.0.1"), 1));
        assert_eq!((admission.oldest_above(2), admission.oldest_above(3)), (Some(key(1)), None));
        admission.leave(1);
        admission.leave(1);
        assert_eq!(admission.oldest_above(1), Some(key(2)));
        admission.leave(2);
        assert!(admission.has_room_for(peer("127.0.0.1"), 1));
        assert!(admission.count_by_address.is_empty() && admission.by_arrival.is_empty());
    }

    #[test]
    fn an_address_that_connects_too_often_is_refused_and_others_are_not() {
        let rate = Rate { per_second: 10, burst: 20 };
        let mut rates = ConnectRates::new(1, None, Some(rate), Stamp(0));
        let admitted = |rates: &mut ConnectRates, now, name| {
            (0..100).filter(|_| rates.admit(Stamp(now), peer(name)).is_ok()).count()
        };
        assert_eq!(admitted(&mut rates, 0, "192.0.2.1"), 20);
        assert_eq!(admitted(&mut rates, 10, "192.0.2.1"), 10, "a second later");
        let honest =
            (0..200).filter(|n| rates.admit(Stamp(10), peer(&format!("198.51.100.{n}"))).is_ok()).count();
        assert_eq!(honest, 200);
    }

    #[test]
    fn the_addresses_of_one_site_leave_half_of_the_total_rate_to_others() {
        let all = Rate { per_second: 100, burst: 100 };
        let by_address = Rate { per_second: 1, burst: 10 };
        let mut rates = ConnectRates::new(1, Some(all), Some(by_address), Stamp(0));
        let mut admitted = |site: &str| {
            (0..500).filter(|n| rates.admit(Stamp(0), peer(&format!("{site}:{n:x}::1"))).is_ok()).count()
        };
        assert_eq!([admitted("2001:db8:1"), admitted("2001:db8:2")], [50, 50]);
    }

    #[test]
    fn the_total_rate_is_limited() {
        let rate = Rate { per_second: 50, burst: 50 };
        let mut rates = ConnectRates::new(1, Some(rate), None, Stamp(0));
        let second = |rates: &mut ConnectRates, from: u32| {
            let connects = (0..10_000u32).map(|n| (Stamp(from + n / 1_000), n));
            connects
                .filter(|(now, n)| rates.admit(*now, peer(&format!("10.0.{}.1", n % 250))).is_ok())
                .count()
        };
        assert_eq!(second(&mut rates, 0), 50 + 45);
        assert_eq!(second(&mut rates, 10), 50);
    }
}
