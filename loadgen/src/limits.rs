//! Limits of the generator, and how they are derived.

use std::ops::RangeInclusive;
use std::time::Duration;

/// Number of sessions per source address on loopback. There are 28,232 local ports, but with a new address every
/// 1,000 sockets, the kernel's port search keeps up 70,000 connects per second instead of 2,000.
pub(crate) const SESSIONS_PER_SOURCE: usize = 1000;

/// Number of sessions that may be connecting at the same time: 8,000 per second at 60 ms each. If the server takes
/// longer, the ramp waits for it. With a million established sessions, new ones must not delay the heartbeats.
pub(crate) const CONNECTING_MAX: usize = 512;

/// Number of QUIC sessions that may be connecting however near the server is. They keep it busy, and delay a heartbeat by about
/// 10 ms, which is less than the time after which QUIC repeats it.
pub(crate) const QUIC_CONNECTING_MIN: usize = 32;

/// The first QUIC sessions connect one at a time, to measure the distance: this many, for at most this long.
pub(crate) const QUIC_ALONE_SESSIONS: usize = 8;
pub(crate) const QUIC_ALONE_MAX: Duration = Duration::from_secs(1);

/// Number of HTTP calls in flight to one gateway: the PINGs of 10,000 sessions in more than 3 s. With fewer, PINGs
/// would wait here while a gateway is busy, and it would seem dead. The generator also keeps at most this many idle connections.
pub(crate) const CALLS_MAX: usize = 4096;

/// Pause of a call that would exceed that limit.
pub(crate) const CALL_PAUSE: Duration = Duration::from_millis(50);

/// Number of requests to discovery in flight, each on its own connection: 2,000 per second at 8 ms each. A node accepts 32
/// from one address.
pub(crate) const DISCOVERIES_MAX: usize = 16;

/// Number of these requests that may wait: all sessions of a lost gateway, at 400 bytes each. A session whose request finds
/// no place goes on without an answer.
pub(crate) const DISCOVERIES_WAITING_MAX: usize = 65_536;

/// A request to discovery is not sent after it has waited this long. With 5 s for its answer, the session has half of its
/// 30 s left to connect.
pub(crate) const DISCOVERY_AGE_MAX: Duration = Duration::from_secs(10);

/// Number of gateways in the list of a session: all that discovery names.
pub(crate) const SESSION_GATEWAYS_MAX: usize = 4;

/// A session that knows other gateways tries the next one if its connection is not accepted within this time. TCP and QUIC have
/// repeated their first packet by then. The SDKs begin a second attempt much sooner, and keep the first.
pub(crate) const ACCEPT_TIMEOUT: Duration = Duration::from_secs(2);

/// Number of different endpoints in all lists. Their numbers have 16 bits.
pub(crate) const GATEWAYS_MAX: usize = 65_535;

/// Number of QUIC sessions per second that announce their new port. Each costs the server about 60 µs and two
/// full-size packets in each direction. All at once would overflow the buffers of the two sockets, whatever the
/// server does.
pub(crate) const MOVES_PER_SECOND: f64 = 5_000.0;

/// File descriptors in addition to those of the sessions: standard streams, epoll, eventfds, tokio, report files.
pub(crate) const DESCRIPTORS_SPARE: u64 = 64;

/// Number of TLS session tickets kept per server. With a short certificate chain, a ticket takes about 1 KB, so this
/// is 100 MB. Without a ticket, a client does a full handshake.
pub(crate) const TICKETS_MAX: usize = 100_000;

/// Number of reasons for lost connections that a report lists. A server chooses a part of their text.
pub(crate) const LOSS_REASONS_MAX: usize = 16;

/// Size of the read buffer that all sessions share.
pub(crate) const READ_BYTES: usize = 64 * 1024;

/// Number of due session timers to handle per turn. Each heartbeat causes an event, so a turn must read more than it sends.
/// Otherwise, a generator that is short of CPU time leaves the answers unread, until the kernel has no memory for more.
pub(crate) const TIMERS_PER_TURN: usize = throng_runtime::limits::EVENTS_MAX / 2;

/// Time per turn for sessions that start to connect. Starting a TLS handshake takes 100 µs or more, and replies from
/// servers must not wait for it. Without this limit, none of 100,000 reconnecting clients got a session for 30 s.
pub(crate) const CONNECTING_SLICE: Duration = Duration::from_millis(20);

/// How long the timers of sessions wait at most while the UDP socket has unread packets. Heartbeats have 5 s to spare.
pub(crate) const CATCH_UP_MAX: Duration = Duration::from_secs(2);

/// Number of sends per turn. The rest of a burst follows after the sockets were handled.
pub(crate) const SENDS_PER_TURN: usize = 512;

/// Number of sends that may wait because an outbox is full. Beyond this, the schedule stops, because the load is too
/// high.
pub(crate) const BACKLOG_MAX: usize = 1_000_000;

/// Number of channels whose history is read at the same time at the end of a run.
pub(crate) const VERIFIES_MAX: usize = 64;

/// Number of a lane's acknowledged sends that may still be repeated. This is half of what the channel remembers
/// (contract C3), so a copy never gets UNKNOWN_OUTCOME, even if eight newer sends overtake it.
pub(crate) const REMEMBERED: usize = 8;

/// Number of requests in flight while channels are created and joined: eight times what a single session may have
/// open.
pub(crate) const SET_UP_MAX: usize = 512;

/// Number of users that `fill` connects at a time, and the messages that each has in flight. A gateway accepts 64 open
/// requests per session (SPEC W-LIM-3). Together, these are 6,144 messages: full batches for 64 shards.
pub(crate) const FILL_SESSIONS_MAX: usize = 128;
pub(crate) const FILL_SENDS_MAX: usize = 48;

/// Rates of a schedule, per second. The upper end is 14 times the mean of 60 billion messages a day, and far more than
/// one generator can send.
pub(crate) const RATES: RangeInclusive<f64> = 0.001..=10_000_000.0;

/// Messages and reads per second of one session. A gateway accepts 64 open requests per session (SPEC W-LIM-3), so this
/// rate already needs every answer within 6.4 ms.
pub(crate) const SESSION_RATE_MAX: f64 = 10_000.0;

/// Number of channels of a session in a profile: the subscriptions that every gateway accepts (SPEC W-LIM-3).
pub(crate) const SESSION_CHANNELS_MAX: usize = 1024;

/// Number of members of a group in a profile: the limit of a node with default settings.
pub(crate) const GROUP_SIZE_MAX: usize = 10_000;

/// Number of memberships in a profile, over all sessions. Each takes about 700 bytes, so this is 14 GB.
pub(crate) const MEMBERSHIPS_MAX: usize = 20_000_000;

/// Number of deliveries in one run of a profile. The checks keep 8 bytes for each, so this is 8 GB.
pub(crate) const DELIVERIES_MAX: f64 = 1e9;

/// Weights of transports: percentages fit, and the sessions' turns repeat after a few hundred at most.
pub(crate) const TRANSPORT_WEIGHTS: RangeInclusive<u16> = 1..=100;

/// Number of stages of the rate in a profile: one for each hour of a day, and some spikes. Each has 800 KB of histograms.
pub(crate) const RATE_STAGES_MAX: usize = 32;

/// Number of devices that leave or return per turn. A TLS handshake starts in 100 µs, and sends must not wait long.
pub(crate) const CHURN_PER_TURN: usize = 32;

/// Size of a profile's file. The built-in ones have 2 KB.
pub(crate) const PROFILE_BYTES_MAX: u64 = 64 * 1024;

/// Size of the file with the messages of a fill. It is held in memory twice.
pub(crate) const FILL_TEXT_BYTES_MAX: u64 = 1 << 30;

/// How long requests wait on average while a search saturates the cluster. Batches are full by then, and no client repeats a
/// request yet.
pub(crate) const SATURATED_LATENCY: Duration = Duration::from_millis(500);

/// Number of requests that may be unanswered then, however slow the cluster is.
pub(crate) const WINDOW_MIN: f64 = 256.0;

/// Requests that `run push` has in flight.
pub(crate) const PUSH_CONNECTIONS: usize = 32;

/// Nodes, shards, replicas and cores in a capacity claim.
pub(crate) const CLUSTER_COUNTS: RangeInclusive<u64> = 1..=1_000_000;

/// Each cost in a capacity claim. The largest is the size of a node's state, in bytes.
pub(crate) const COSTS: RangeInclusive<f64> = 0.0..=1e15;

/// A claim is unfit to plan with if it saturated the cluster for less than this many seconds: it may have seen no merge.
pub(crate) const FIT_SATURATION_S_MIN: f64 = 60.0;

/// The same for each trial at a fixed rate. A shorter one may miss the flushes, and with them the high percentiles.
pub(crate) const FIT_TRIAL_S_MIN: f64 = 10.0;

/// Numbers of sessions or users on the command line. Their sums and products then fit into 64 bits.
pub(crate) const COUNTS: RangeInclusive<usize> = 1..=1_000_000_000;

/// Least memory that the generator takes for a session or a channel, and for a session over QUIC.
pub(crate) const SESSION_BYTES_MIN: u64 = 500;
pub(crate) const QUIC_SESSION_BYTES_MIN: u64 = 4_000;

/// Number of copies of a message with `--dup`. All of them are queued at once.
pub(crate) const COPIES_MAX: u32 = 1000;

/// Longest time of a part of a run: ten years. The clock counts nanoseconds in 64 bits, which last for 584.
pub(crate) const TIME_MAX: Duration = Duration::from_secs(10 * 365 * 24 * 3600);

/// From so many QUIC sessions on, the generator uses huge pages. They take 40 MB more, and a heartbeat about 8 % less CPU time.
pub(crate) const QUIC_HUGE_PAGES_FROM: usize = 100_000;
