//! The UDP socket of an endpoint. It handles many datagrams per call if the kernel supports that (GRO, GSO, recvmmsg).

use std::io::{self, IoSliceMut};
use std::net::{IpAddr, SocketAddr, UdpSocket};

use bytes::BytesMut;
use quinn_proto::{EcnCodepoint, Transmit};
use quinn_udp::{RecvMeta, UdpSockRef, UdpSocketState};

use crate::limits::{QUIC_RECEIVE_BUFFERS, QUIC_SEGMENTS_MAX, QUIC_SOCKET_BYTES};

/// Longest UDP payload, and so the longest that GRO coalesces, in bytes.
const DATAGRAM_BYTES_MAX: usize = 64 * 1024;

/// A received datagram.
pub(super) struct Datagram {
    pub(super) from: SocketAddr,
    /// The local address that it was sent to.
    pub(super) to: Option<IpAddr>,
    pub(super) ecn: Option<EcnCodepoint>,
    pub(super) bytes: BytesMut,
}

impl Datagram {
    /// Whether it begins with an Initial packet: a long header of type 0 (RFC 9000 §17.2.2).
    pub(super) fn is_initial(&self) -> bool {
        self.bytes.first().is_some_and(|first| first & 0b1011_0000 == 0b1000_0000)
    }
}

/// The result of sending a datagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sent {
    /// The kernel accepted it, or it failed and counts as lost.
    Gone,
    /// The socket's buffer is full.
    Blocked,
}

pub(super) struct Socket {
    pub(super) udp: UdpSocket,
    state: UdpSocketState,
    /// Buffer for all datagrams of a call.
    buffer: Box<[u8]>,
}

impl Socket {
    /// Prepares the socket for QUIC.
    pub(super) fn new(udp: UdpSocket) -> io::Result<Self> {
        // All connections share the socket's buffers. The kernel caps the size at its own limit.
        let _ = rustix::net::sockopt::set_socket_recv_buffer_size(&udp, QUIC_SOCKET_BYTES);
        let _ = rustix::net::sockopt::set_socket_send_buffer_size(&udp, QUIC_SOCKET_BYTES);
        let state = UdpSocketState::new(UdpSockRef::from(&udp))?;
        Ok(Self { udp, state, buffer: vec![0; DATAGRAM_BYTES_MAX * QUIC_RECEIVE_BUFFERS].into() })
    }

    /// Limits what waits to be received. The kernel keeps what it has, and drops what arrives while that is more.
    pub(super) fn limit_received(&self, bytes: usize) {
        let _ = rustix::net::sockopt::set_socket_recv_buffer_size(&self.udp, bytes);
    }

    /// Returns whether datagrams may be fragmented on the way.
    pub(super) fn may_fragment(&self) -> bool {
        self.state.may_fragment()
    }

    /// Returns how many datagrams one [`Socket::send`] may contain.
    pub(super) fn segments_max(&self) -> usize {
        self.state.max_gso_segments().min(QUIC_SEGMENTS_MAX)
    }

    /// Appends the datagrams received by one call; returns `false` if that has emptied the socket.
    pub(super) fn receive(&mut self, datagrams: &mut Vec<Datagram>) -> io::Result<bool> {
        let mut about = [RecvMeta::default(); QUIC_RECEIVE_BUFFERS];
        let mut chunks = self.buffer.as_chunks_mut::<DATAGRAM_BYTES_MAX>().0.iter_mut();
        let mut slices: [_; QUIC_RECEIVE_BUFFERS] =
            std::array::from_fn(|_| IoSliceMut::new(chunks.next().expect("the buffer has room for each")));
        let count = match self.state.recv(UdpSockRef::from(&self.udp), &mut slices, &mut about) {
            Ok(count) => count,
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => return Ok(false),
            // An ICMP error for a datagram that was sent. Ignore it, because anyone can forge one.
            Err(error) if is_about_a_peer(&error) => return Ok(true),
            Err(error) => return Err(error),
        };
        for (about, slice) in about.iter().zip(&slices).take(count) {
            let mut bytes = BytesMut::from(&slice[..about.len]);
            while !bytes.is_empty() {
                datagrams.push(Datagram {
                    from: about.addr,
                    to: about.dst_ip,
                    ecn: about.ecn.and_then(|ecn| EcnCodepoint::from_bits(ecn as u8)),
                    bytes: bytes.split_to(about.stride.clamp(1, bytes.len())),
                });
            }
        }
        Ok(count == QUIC_RECEIVE_BUFFERS)
    }

    /// Sends a datagram, or several of equal size to one peer.
    pub(super) fn send(&self, transmit: &Transmit, bytes: &[u8]) -> Sent {
        let transmit = quinn_udp::Transmit {
            destination: transmit.destination,
            ecn: transmit.ecn.and_then(|ecn| quinn_udp::EcnCodepoint::from_bits(ecn as u8)),
            contents: &bytes[..transmit.size],
            segment_size: transmit.segment_size,
            src_ip: transmit.src_ip,
        };
        match self.state.send(UdpSockRef::from(&self.udp), &transmit) {
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => Sent::Blocked,
            Ok(()) | Err(_) => Sent::Gone,
        }
    }
}

fn is_about_a_peer(error: &io::Error) -> bool {
    use io::ErrorKind::{ConnectionRefused, ConnectionReset, HostUnreachable, NetworkUnreachable};
    matches!(error.kind(), ConnectionReset | ConnectionRefused | HostUnreachable | NetworkUnreachable)
}
