//! Limits of the gateway drivers and how they were derived.

use core::time::Duration;

use throng_runtime::{DialLimits, LinkLimits, Redial};
use throng_wire::limits::PEER_FRAME_MAX;

/// Size of the read buffer shared by all sessions of a loop, in bytes. A turn reads at most this much from a session,
/// so a busy session cannot hold up the others.
pub const READ_BUFFER_BYTES: usize = 64 * 1024;

/// Connections accepted per turn, so that a flood of connects does not hold up existing sessions.
pub const ACCEPTS_PER_TURN: usize = 64;

/// Delay before retrying to open the listener after a cancelled drain.
pub const REOPEN_PAUSE: Duration = Duration::from_secs(1);

/// Pause of the listener after a failed accept (no descriptors left). Without it, the listener would be reported as
/// readable in every turn.
pub const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// The last descriptors of a process are kept from clients, so that files, links and the operations port go on working.
pub const DESCRIPTORS_SPARED: u64 = 128;

/// How long a connection stays half-open after our last byte, so that the peer can read the close frame. Closing a
/// socket with unread input would reset it, and the peer would lose what it has not read yet.
pub const LINGER: Duration = Duration::from_secs(2);

/// Maximum number of connections to the echo listener. It is for conformance suites and buffers complete messages.
pub const ECHO_CONNECTIONS_MAX: usize = 64;

/// Longest message that the echo listener accepts, in bytes (the largest in Autobahn's cases).
pub const ECHO_MESSAGE_MAX: u32 = 16 * 1024 * 1024;

/// Bytes queued for a connection above which the echo listener stops reading from it. 64 connections hold at most 64 ×
/// (16 MiB message + 16 MiB + 16 MiB queue) = 3 GiB, which is acceptable for tests.
pub const ECHO_QUEUE_MAX: usize = 16 * 1024 * 1024;

/// Session events handled before their effects are carried out. Requests to the same router then share a message, and
/// no session waits for the frames of more than 64 others.
pub const EVENTS_PER_SETTLE: usize = 64;

/// Inputs handled per turn. Each may be a batch from a router.
pub const INPUTS_PER_TURN: usize = 256;

/// Messages in a turn's inputs above which no further input is handled. At about 1 µs each (more with fan-out), this is
/// a few milliseconds in which no session is read.
pub const INPUT_MESSAGES_PER_TURN: usize = 4096;

/// Maximum number of inputs queued for a loop. Above it, routers get [`throng_base::Full`] and drop deliveries
/// (contract C4) or hold answers back.
pub const INPUTS_MAX: usize = 4096;

/// Signatures of tokens checked per turn. An Ed25519 check takes about 60 µs, so 32 of them delay other sessions by
/// 2 ms.
pub const VERIFICATIONS_PER_TURN: usize = 32;

/// Maximum number of TLS handshakes in progress in a loop. They take 5 KB each, 2.5 MB in total.
pub const HANDSHAKES_AT_ONCE: usize = 512;

/// How long a handshake may hold its slot. Clients on slow networks answer within this time. It guarantees at least 512
/// new handshakes per second, even if every slot is taken by a client that never finishes.
pub const HANDSHAKE_TURN: Duration = Duration::from_secs(1);

/// Handshakes started per turn, as many as events are handled together. At about 150 µs each they delay other sessions
/// by 10 ms.
pub const HANDSHAKES_PER_TURN: usize = EVENTS_PER_SETTLE;

/// Number of tokens waiting for verification above which a TCP loop stops accepting connections: 70 ms of signature
/// checks. Further connects wait in the listener's queue, where they cost nothing.
pub const TOKENS_WAITING_MAX: usize = 1024;

/// Number of messages waiting for routers above which a loop stops reading from its sessions. The total is bounded,
/// because the state machine answers BUSY above its limit on unanswered requests.
pub const CONGESTED_MESSAGES: usize = 1024;

/// Delay before a loop tries again to send messages that a router did not accept.
pub const CONGESTED_RETRY: Duration = Duration::from_millis(1);

/// Interval at which the state machine gets the wall clock time.
pub const WALL_CLOCK_EVERY: Duration = Duration::from_secs(1);

/// Plaintext encrypted at a time: one TLS record (RFC 8446 §5.1). While its socket is full, a session holds at most one
/// record of ciphertext and its queue.
pub const TLS_RECORD_BYTES: usize = 16 * 1024;

/// Limits of the link to one router node.
pub const LINK_LIMITS: DialLimits = DialLimits {
    link: LinkLimits { frame_max: PEER_FRAME_MAX, outgoing_max: 8 * 1024 * 1024 },
    // On a network that loses packets, a new attempt is faster than TCP's later retransmissions (after 1 and 3 s).
    hello_timeout: Duration::from_secs(2),
    ping_every: Duration::from_millis(200),
    silent_after: LINK_SILENCE_MAX,
    silence_max: LINK_SILENCE_MAX,
    backoff_max: Duration::from_secs(1),
    redial: Redial::Patient,
};

/// Silence after which a link counts as broken. Its requests are retried elsewhere, so this is about the length of an
/// election. With a shorter limit, a busy router would lose its registrations.
pub const LINK_SILENCE_MAX: Duration = Duration::from_secs(1);

/// Rounds of reading from links per turn. Each round reads every ready link once.
pub const LINK_ROUNDS_PER_TURN: usize = 8;

/// Maximum number of QUIC clients that are still in their handshake or have not opened a stream. Above it, the oldest
/// is evicted or the new client is refused.
pub const QUIC_HANDSHAKES_MAX: usize = 512;

/// The same limit while memory is short and a new client has to replace another. At about 12 KB each, they take 200 KB.
pub const QUIC_HANDSHAKES_SHORT: usize = 16;

/// Number of QUIC handshakes in progress above which a client must prove its address with a Retry (RFC 9000 §8.1.2).
pub const QUIC_RETRY_ABOVE: usize = 64;

/// How long a QUIC client is safe from eviction before it opens its stream. This is twice as long as a loop needs for
/// all other handshakes at 500 per second, so that under a flood of connects handshakes still complete.
pub const QUIC_HANDSHAKE_MIN: Duration = Duration::from_secs(2);

/// Reads from one QUIC session per turn, before other sessions get theirs.
pub const QUIC_READS_PER_TURN: usize = 4;

/// Bytes of an queue combined into one write to a QUIC stream. Small frames then share a buffer until they are
/// acknowledged.
pub const QUIC_WRITE_BYTES: usize = 16 * 1024;

/// How long a stopped QUIC loop waits for clients to acknowledge the close.
pub const QUIC_STOP_LINGER: Duration = Duration::from_millis(200);

const _: () = assert!(EVENTS_PER_SETTLE <= throng_runtime::limits::EVENTS_MAX);
const _: () = assert!(LINK_LIMITS.ping_every.as_millis() * 2 < LINK_SILENCE_MAX.as_millis());
const _: () = assert!(QUIC_RETRY_ABOVE < QUIC_HANDSHAKES_MAX);

/// Samples that a loop keeps per second, of slow messages and of the others.
pub const SAMPLES_MAX: usize = 64;

/// A loop with little traffic samples about this many messages per second that are not slow.
pub const SAMPLES_WANTED: u64 = 4;

/// A loop with much traffic samples one in this many, as long as that is within [`SAMPLES_MAX`].
pub const SAMPLE_EVERY_MAX: u64 = 1_000;

/// Turns whose decode time a loop remembers (40 bytes each). For an older message, decoding counts towards the next
/// stage.
pub const DECODES_KEPT: usize = 256;

/// A wait of this length shows that no socket had input when it began. The system call itself takes less.
pub const IDLE_SLEEP_MIN: Duration = Duration::from_millis(1);

/// For this time after a message, a loop sleeps no longer than the latency objective: 20 wake-ups a second by default,
/// and none in a busy or an idle loop.
pub const WATCHFUL_FOR: Duration = Duration::from_secs(60);

/// A shorter objective causes no more wake-ups than this one.
pub const WATCHFUL_SLEEP_MIN: Duration = Duration::from_millis(20);

/// A loop that cannot read everything in one turn has read each socket after this many: 65,536 sockets, or several times
/// the datagrams that fit into a socket's buffer.
pub const BEHIND_TURNS_MAX: usize = 64;

/// Stalls that a loop remembers.
pub const STALLS_MAX: usize = 8;

/// The messages that have waited for a stall arrive within its length divided by this. At a steady rate, at most a tenth
/// too many are therefore counted.
pub const CATCH_UP_DIVISOR: u32 = 10;

/// They also arrive within this time.
pub const CATCH_UP_MAX: Duration = Duration::from_secs(1);

/// Senders whose first answer after a stall is remembered: 40 kB. All messages of further senders count as waiting.
pub const CATCH_UP_SENDERS_MAX: usize = 1_024;

/// Notes of each kind that wait for the reader of a loop's journal: eight seconds of samples, at most 250 kB.
pub const JOURNAL_MAX: usize = 1_024;
