//! Several loops on one port. Each has its own socket, and connection ids route packets to the right one.
//!
//! ```text
//!                            ┌► socket 0 ─► loop 0
//!   packet ─► id[0] mod 3 ───┼► socket 1 ─► loop 1       short header: the id begins at byte 1 (RFC 9000 §17.3)
//!             in the kernel  └► socket 2 ─► loop 2       long header:  at byte 6              (RFC 9000 §17.2)
//! ```
//!
//! By default the kernel selects a socket by the client's address, so a client whose address changes would reach a loop
//! that does not know its connection. The first packet carries a random id chosen by the client, which spreads new
//! connections evenly.

use std::io;
use std::net::{SocketAddr, UdpSocket};
use std::os::fd::AsFd;

use libc::sock_filter;
use quinn_proto::{ConnectionId, ConnectionIdGenerator, InvalidCid, RandomConnectionIdGenerator};
use rustix::net::{AddressFamily, SocketFlags, SocketType, ipproto, socket_with, sockopt};

use crate::limits::QUIC_LOOPS_MAX;
use crate::option::{self, IntOption};

/// Length of our connection ids, in bytes. quinn-proto's default ids have eight bytes too, but only 2²⁴ different
/// values. An id sent in a Retry is not compared with those in use, so it would soon match another connection, which
/// would then get the client's packets.
const ID_BYTES: usize = 8;

/// The position of a socket among those that share its port.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Place {
    index: u16,
    /// Number of sockets, from 1 to [`QUIC_LOOPS_MAX`].
    count: u16,
}

impl Place {
    /// The place of a socket that does not share its port.
    pub(super) const ALONE: Self = Self { index: 0, count: 1 };
}

/// A bound socket for one loop.
#[derive(Debug)]
pub struct QuicSocket {
    pub(super) udp: UdpSocket,
    pub(super) place: Place,
}

impl From<UdpSocket> for QuicSocket {
    /// Wraps a socket that does not share its port.
    fn from(udp: UdpSocket) -> Self {
        Self { udp, place: Place::ALONE }
    }
}

impl QuicSocket {
    /// Binds one socket per loop to the same port. They work only while all of them are open.
    ///
    /// # Errors
    /// The address is in use, `count` is 0 or above [`QUIC_LOOPS_MAX`], or the kernel cannot select a socket by
    /// connection id (that needs Linux 4.5). In that case only one loop is possible.
    pub fn group(address: SocketAddr, count: usize) -> io::Result<Vec<Self>> {
        let alone = UdpSocket::bind(address)?;
        if count == 1 {
            return Ok(vec![alone.into()]);
        }
        let too_many = || io::Error::new(io::ErrorKind::InvalidInput, "too many QUIC loops, or none");
        let count = u16::try_from(count).ok().filter(|count| (1..=QUIC_LOOPS_MAX).contains(count));
        let count = count.ok_or_else(too_many)?;
        // The first bind only checked that the port is free. With `SO_REUSEPORT`, we would otherwise share it with
        // another process without noticing.
        let address = alone.local_addr()?;
        drop(alone);
        let sockets = (0..count)
            .map(|index| Ok(Self { udp: share(address)?, place: Place { index, count } }))
            .collect::<io::Result<Vec<_>>>()?;
        option::choose_by(sockets[0].udp.as_fd(), &mut choice(count))?;
        Ok(sockets)
    }

    /// Returns the address that the socket is bound to.
    ///
    /// # Errors
    /// The socket is broken.
    pub fn local_addr(&self) -> io::Result<SocketAddr> {
        self.udp.local_addr()
    }

    /// Disables coalescing of datagrams, because a coalesced packet goes to a single socket whatever ids it contains.
    pub(super) fn keep_datagrams_apart(udp: &UdpSocket, place: Place) {
        if place != Place::ALONE {
            let _ = option::set_int(udp.as_fd(), IntOption::JoinDatagrams, 0); // fails only if the kernel never coalesces
        }
    }
}

fn share(address: SocketAddr) -> io::Result<UdpSocket> {
    let family = if address.is_ipv4() { AddressFamily::INET } else { AddressFamily::INET6 };
    let socket = socket_with(family, SocketType::DGRAM, SocketFlags::CLOEXEC, Some(ipproto::UDP))?;
    sockopt::set_socket_reuseport(&socket, true)?;
    rustix::net::bind(&socket, &address)?;
    Ok(socket.into())
}

/// Returns the program that the kernel runs for each datagram. If a datagram is too short, the result is 0.
fn choice(count: u16) -> [sock_filter; 7] {
    const IS_LONG: u32 = 0x80;
    let load_byte = libc::BPF_LD | libc::BPF_B | libc::BPF_ABS;
    let op = |code: u32, jt, jf, k| sock_filter { code: code as u16, jt, jf, k };
    [
        op(load_byte, 0, 0, 0),
        op(libc::BPF_JMP | libc::BPF_JSET | libc::BPF_K, 2, 0, IS_LONG),
        op(load_byte, 0, 0, 1),
        op(libc::BPF_JMP | libc::BPF_JA, 0, 0, 1),
        op(load_byte, 0, 0, 6),
        op(libc::BPF_ALU | libc::BPF_MOD | libc::BPF_K, 0, 0, count.into()),
        op(libc::BPF_RET | libc::BPF_A, 0, 0, 0),
    ]
}

/// Generates connection ids for a place: their first byte modulo the number of sockets is its index. The rest is
/// random, and without that number an id reveals nothing.
pub(super) struct Ids {
    place: Place,
    random: RandomConnectionIdGenerator,
}

impl Ids {
    pub(super) fn new(place: Place) -> Self {
        Self { place, random: RandomConnectionIdGenerator::new(ID_BYTES) }
    }
}

impl ConnectionIdGenerator for Ids {
    fn generate_cid(&mut self) -> ConnectionId {
        let Place { index, count } = self.place;
        let mut id = self.random.generate_cid();
        let drawn = u16::from(id[0]);
        let first = drawn - drawn % count + index;
        id[0] = if first < 256 { first } else { first - count } as u8;
        id
    }

    fn validate(&self, id: &ConnectionId) -> Result<(), InvalidCid> {
        let Place { index, count } = self.place;
        if u16::from(id[0]) % count == index { Ok(()) } else { Err(InvalidCid) }
    }

    fn cid_len(&self) -> usize {
        ID_BYTES
    }

    fn cid_lifetime(&self) -> Option<std::time::Duration> {
        None
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;
    use std::time::Duration;

    use super::*;

    /// If the ids had only 2²⁴ values, about 75 of 50,000 would be duplicates.
    #[test]
    fn connection_ids_do_not_repeat() {
        let mut ids = Ids::new(Place { index: 1, count: 2 });
        let drawn: HashSet<_> = (0..50_000).map(|_| ids.generate_cid()).collect();
        assert_eq!(drawn.len(), 50_000);
    }

    #[test]
    fn packets_reach_the_socket_that_created_their_connection_id() {
        let client = UdpSocket::bind("127.0.0.1:0").expect("bound");
        for count in [2, 3, 7, 256] {
            let sockets =
                QuicSocket::group("127.0.0.1:0".parse().expect("an address"), count).expect("bound");
            let address = sockets[0].udp.local_addr().expect("bound");
            for socket in sockets.iter().step_by(count / 2) {
                socket.udp.set_read_timeout(Some(Duration::from_secs(10))).expect("set");
                for _ in 0..100 {
                    let id = Ids::new(socket.place).generate_cid();
                    for header in [&[0x40][..], &[0xe0, 0, 0, 0, 1, 8]] {
                        let packet = [header, &id[..], &[7; 20]].concat();
                        client.send_to(&packet, address).expect("sent");
                        let mut received = [0; 64];
                        let len = socket.udp.recv(&mut received).expect("it arrives here");
                        assert_eq!(received[..len], packet);
                    }
                }
            }
        }
    }

    #[test]
    fn a_port_in_use_is_not_shared() {
        let theirs = UdpSocket::bind("127.0.0.1:0").expect("bound");
        let address = theirs.local_addr().expect("bound");
        assert!([1, 2].into_iter().all(|count| QuicSocket::group(address, count).is_err()));
        assert!(QuicSocket::group("127.0.0.1:0".parse().expect("an address"), 257).is_err());
    }

    /// Compares letting the kernel select the socket with passing datagrams between loops.
    #[test]
    #[ignore = "a measurement: cargo test --release -p throng-runtime --lib -- --ignored --nocapture group"]
    fn measured() {
        const DATAGRAMS: u32 = 200_000;
        let client = UdpSocket::bind("127.0.0.1:0").expect("bound");
        let mut received = [0; 64];
        let mut travel = |socket: &QuicSocket, then: &mut dyn FnMut(&[u8])| {
            let address = socket.local_addr().expect("bound");
            let packet = [&[0x40][..], &Ids::new(socket.place).generate_cid()[..], &[7; 40]].concat();
            let start = std::time::Instant::now();
            for _ in 0..DATAGRAMS {
                client.send_to(&packet, address).expect("sent");
                let len = socket.udp.recv(&mut received).expect("received");
                then(&received[..len]);
            }
            start.elapsed() / DATAGRAMS
        };
        let group = |count| {
            QuicSocket::group("127.0.0.1:0".parse().expect("an address"), count)
                .expect("bound")
                .swap_remove(0)
        };
        let (sender, receiver) = std::sync::mpsc::sync_channel::<Box<[u8]>>(1024);
        let waker = crate::Waker::new().expect("an eventfd");
        let mut poller = crate::Poller::new().expect("epoll");
        poller.register(&waker, 0, crate::Interest::Read).expect("registered");
        let theirs = waker.clone();
        let other = std::thread::spawn(move || {
            let mut events = vec![];
            let mut count = 0;
            while count < DATAGRAMS {
                poller.wait(&mut events, Some(Duration::from_millis(100))).expect("waited");
                theirs.reset();
                count += receiver.try_iter().count() as u32;
            }
        });
        let sockets = QuicSocket::group("127.0.0.1:0".parse().expect("an address"), 2).expect("bound");
        for _ in 0..2 {
            println!(
                "alone {:?}, chosen {:?}",
                travel(&group(1), &mut |_| ()),
                travel(&sockets[0], &mut |_| ())
            );
        }
        let handed = travel(&group(1), &mut |datagram| {
            sender.send(datagram.into()).expect("it is read");
            waker.wake();
        });
        println!("handed over {handed:?}");
        other.join().expect("it ends");
    }
}
