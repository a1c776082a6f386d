//! Limits of the runtime and how they were derived.

use core::time::Duration;

use throng_base::Instant;

/// Backlog requested for a listener. The kernel caps it at `net.core.somaxconn`, 4096 by default. With tokio's backlog
/// of 1024, a burst of 9,000 connects hung for more than 10 s.
pub const LISTEN_BACKLOG: i32 = 4096;

/// Longest host name, in bytes (RFC 1035 §2.3.4, without the length bytes of the wire format).
pub const HOST_NAME_MAX: usize = 253;

/// Maximum number of addresses tried for one host name. The name of a node has one or two (IPv4, IPv6), that of a whole
/// cluster has more.
pub const NAME_ADDRESSES_MAX: usize = 16;

/// Events fetched by one [`crate::Poller::wait`]. 1024 × 12 bytes = 12 KiB; more would only delay the timers.
pub const EVENTS_MAX: usize = 1024;

/// Requests queued for a ring before they are submitted to the kernel, 64 bytes each.
pub const RING_SUBMISSIONS: u32 = 256;

/// Maximum number of rings in a loop. 1,024 × 20,000 slots (a common hard limit on open files) are 20 million sessions.
pub const RINGS_MAX: usize = 1024;

/// Maximum number of writes in a batch: as many as fit into a ring's submission queue.
pub const BATCH_WRITES_MAX: usize = RING_SUBMISSIONS as usize;

/// Maximum size of all writes in a batch, in bytes: 1 KiB each on average. Longer writes are submitted separately.
pub const BATCH_BYTES: usize = 256 * 1024;

/// Maximum number of reads in a batch: as many as the events that a loop handles before it writes.
pub const AHEAD_READS_MAX: usize = 64;

/// Size of each read in a batch, in bytes. A socket with more data is read again when its event is handled.
pub const AHEAD_BYTES: usize = 4096;

/// Maximum number of slices in one `writev`. The kernel's limit is 1024 (`UIO_MAXIOV`).
pub const WRITE_SLICES_MAX: usize = 64;

/// Limit on unsent data that the kernel accepts for a socket, in bytes (`TCP_NOTSENT_LOWAT`). Data should queue in our
/// own bounded outbox, where it can be dropped and counted: 1M sockets with a kernel queue of 4 KiB each take 4 GiB.
pub const NOTSENT_LOWAT_BYTES: i32 = 16 * 1024;

/// Age of unacknowledged data at which a TCP connection is closed (`TCP_USER_TIMEOUT`). Otherwise a peer that vanished
/// would hold its slot for the kernel's 15 minutes.
pub const USER_TIMEOUT_MS: u32 = 30_000;

/// First pause before a node is dialled again. It doubles after each failure.
pub const DIAL_BACKOFF_MIN: Duration = Duration::from_millis(50);

/// Pause before dialling a node again after a refusal that an operator has to fix.
pub const DIAL_REFUSED_PAUSE: Duration = Duration::from_secs(5);

/// Pause between two rounds of dialling the addresses that other nodes may use too. Each dial costs both sides a TLS
/// handshake. It only helps to find a node that has moved and cannot dial us either.
pub const SEEDS_PAUSE: Duration = Duration::from_secs(5);

/// Maximum number of bytes that one [`crate::FrameLink::read`] takes from its socket.
pub const LINK_READ_BYTES: usize = 64 * 1024;

/// Plaintext that a link encrypts at a time, in bytes: sixteen records of 16 KiB. It bounds the ciphertext that can be
/// waiting for the socket.
pub const LINK_SEAL_BYTES: usize = 256 * 1024;

/// Maximum size of an incomplete record or handshake message, in bytes. rustls refuses handshake messages above 64 KiB;
/// this leaves room for one more record (16 KiB + 256 + 5).
pub const TLS_TAIL_BYTES_MAX: usize = 82 * 1024;

/// Maximum number of bytes that a client may send before its handshake is done. It sends no certificate, and a hello
/// with post-quantum key shares and a ticket has 2 KiB. A client that sends more is trying to use up our memory.
pub const TLS_CLIENT_HANDSHAKE_BYTES_MAX: usize = 8 * 1024;

/// Memory that rustls uses for a handshake in progress, in bytes, in addition to queued output. The total is 2.2 KB,
/// measured by `cost_of_an_idle_session`.
pub const TLS_HANDSHAKE_BYTES: usize = 1_400;

/// Maximum number of records encrypted with one key. AES-GCM allows 2^24.5 full records (RFC 8446 §5.5). A key update
/// takes only a few hundred nanoseconds every 2^23 records, so one limit well below that serves all ciphers.
pub const TLS_RECORDS_PER_KEY: u64 = 1 << 23;

/// Maximum number of consecutive records without data (empty ones, key updates, tickets). Each costs us as much as a
/// record with data. rustls and BoringSSL have the same limit.
pub const TLS_FRUITLESS_MAX: u8 = 32;

/// Longest handshake message accepted after the handshake, in bytes. The longest are a server's tickets: a few KiB if
/// they contain a chain of client certificates.
pub const TLS_AFTER_HANDSHAKE_BYTES_MAX: usize = 16 * 1024;

/// Buffers of an idle link above this size are freed.
pub const LINK_KEEP_BYTES: usize = 256 * 1024;

/// Silence after which QUIC drops a connection without notifying the peer. The heartbeats of the layer above set the
/// effective limit.
pub const QUIC_IDLE: Duration = Duration::from_secs(120);

/// The delay of ACKs that a peer must allow before it repeats a packet (RFC 9000 §18.2). All connections queue in one socket. With
/// QUIC's default of 25 ms, a short pause triples the packets of nearby peers, and the queue never drains. TCP allows as much.
pub const QUIC_ACK_DELAY_MAX_MS: u32 = 200;

/// QUIC flow-control windows of streams and connections in both directions, in bytes. They limit what a peer can make
/// us buffer; nothing is allocated in advance.
pub const QUIC_WINDOW_BYTES: u32 = 64 * 1024;

/// Limit on out-of-order handshake data per QUIC connection, in bytes.
pub const QUIC_CRYPTO_BUFFER_BYTES: usize = 16 * 1024;

/// Maximum number of loops that share a QUIC port. The first byte of a connection id selects the loop.
pub const QUIC_LOOPS_MAX: u16 = 256;

/// Memory used by an idle QUIC connection on a server, including its share of the endpoint's maps, in bytes. Measured
/// by the allocator in `tests/quic_heap.rs`.
pub const QUIC_CONNECTION_BYTES: usize = 7_208;

/// How long a connection that has ended without a stream is kept, to repeat its close if the client has lost it.
pub const QUIC_FAILED_KEPT: Duration = Duration::from_secs(1);

/// Memory that an idle connection with WebTransport uses in addition, in bytes: an estimate for five more streams.
pub const WEB_CONNECTION_BYTES: usize = 2 * 1024;

/// Longest datagram that a client may send, with its bookkeeping, in bytes. Those of Chromium have up to 1,211.
pub const WEB_DATAGRAM_BYTES: usize = 2 * 1024;

/// Datagrams taken from one packet; the rest is dropped. A client sends one for each chat in which its user types.
pub const WEB_DATAGRAMS_PER_PACKET: usize = 4;

/// Limit on a connection's unsent datagrams, in bytes: seven of the largest, or a hundred about typing.
pub const WEB_UNSENT_DATAGRAM_BYTES: usize = 8 * 1024;

/// How long a connection stays after the end or the refusal of its WebTransport session, so that a lost packet with the
/// reason can be sent again, and a browser has time to pass it to its page.
pub const WEB_LINGER: Duration = Duration::from_secs(2);

/// Maximum number of connections of a socket that begin to stay in that time, 14 KB each. Others get the reason once.
pub const WEB_LEAVING_MAX: usize = 1024;

/// Maximum number of QUIC connections whose first packet has been read but not handled. In practice there is only one
/// at a time.
pub const QUIC_INCOMING_MAX: usize = 16;

/// Limit on further packets of such a connection, in bytes.
pub const QUIC_INCOMING_BYTES: u64 = 16 * 1024;

/// Buffer size requested for a UDP socket in each direction, in bytes. The kernel caps it at `net.core.rmem_max`.
pub const QUIC_SOCKET_BYTES: usize = 4 * 1024 * 1024;

/// UDP messages received by one call. Each has up to 64 KiB if the kernel has coalesced datagrams, which makes 1 MiB,
/// shared by all connections of a socket.
pub const QUIC_RECEIVE_BUFFERS: usize = 16;

/// Maximum number of such calls per turn: enough for the ACKs of all that a turn sends.
pub const QUIC_RECEIVES_PER_TURN: usize = QUIC_FLUSHES_PER_TURN / QUIC_RECEIVE_BUFFERS;

/// Maximum number of connections whose timers run per turn.
pub const QUIC_TIMERS_PER_TURN: usize = QUIC_FLUSHES_PER_TURN / 2;

/// The same while datagrams are unread. Most timers would then repeat a packet whose ACK is among those, or was dropped.
pub const QUIC_TIMERS_WHILE_BEHIND: usize = 4;

/// A server whose socket has not been empty for this long is overloaded. Clients will soon repeat what waits there.
pub const QUIC_BACKLOG_MAX: Duration = Duration::from_millis(QUIC_ACK_DELAY_MAX_MS as u64 * 3 / 4);

/// Its receive buffer then holds as many heartbeats as it has read in that time, at this many bytes each. The kernel doubles them.
pub const QUIC_HEARTBEAT_SOCKET_BYTES: usize = 384;

/// The least size of that buffer, in bytes.
pub const QUIC_SOCKET_BYTES_MIN: usize = 256 * 1024;

/// Maximum number of datagrams that a connection sends in one call. With [`QUIC_TRANSMITS_PER_TURN`] calls, it sends up
/// to 64 KiB before other connections get their turn.
pub const QUIC_SEGMENTS_MAX: usize = 10;
/// Maximum number of such calls for a connection per turn.
pub const QUIC_TRANSMITS_PER_TURN: usize = 5;

/// Maximum number of connections that send per turn. At about 8 µs each they take 2 ms, in which the socket's buffer
/// does not overflow.
pub const QUIC_FLUSHES_PER_TURN: usize = 256;

/// Longest wait of a poller without a timeout, in milliseconds. It limits the delay caused by a lost wake-up to one
/// second.
pub const WAIT_MAX_MS: u64 = 1_000;

/// Returns the time from `now` until `deadline`, at most [`WAIT_MAX_MS`].
pub fn wait_until(deadline: Option<Instant>, now: Instant) -> Duration {
    let longest = Duration::from_millis(WAIT_MAX_MS);
    deadline.map_or(longest, |deadline| deadline.since(now).min(longest))
}

/// Hops of followed messages that wait for their reader, 100 kB. It takes them once a second.
pub const HOPS_MAX: usize = 1024;

/// Largest file of settings, keys or certificates, 4 MiB. A bundle of all public authorities takes 250 kB.
pub const TEXT_FILE_BYTES_MAX: u64 = 4 << 20;
