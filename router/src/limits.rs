//! Limits of the router loop, with their arithmetic.

use core::time::Duration;

use throng_runtime::{DialLimits, LinkLimits, Redial};
use throng_wire::limits::PEER_FRAME_MAX;

/// Inputs waiting for the loop. A gateway's batch is one input. At 64 requests per batch this is half a million
/// requests, far more than the machine accepts.
pub const INPUTS_MAX: usize = 8 * 1024;

/// Further inputs that only the threads of the storage can add. They work for all loops, so they must not wait for a slow
/// one. A loop awaits a report for each of its loads, and a few dozen others.
pub const REPORTS_MAX: usize = throng_router_core::limits::LOADS_MAX + 256;

/// Inputs handled in one turn before outputs are drained: enough to fill an entry, but few enough (about a millisecond)
/// not to delay heartbeats.
pub const INPUTS_PER_TURN: usize = 512;

/// Messages for another loop that wait because its queue of [`INPUTS_MAX`] turns is full. Above it, what nodes send to
/// that loop is dropped and a gateway that sends to it is disconnected, as when a link is full.
pub const SIBLING_RELAYED_MAX: usize = 64 * 1024;

/// Messages for another loop that wait. A loop that is this far behind its own siblings has ended, and the node stops.
pub const SIBLING_MESSAGES_MAX: usize = 4 * SIBLING_RELAYED_MAX;

/// Messages queued for one gateway. Above it, typing and presence are dropped.
pub const GATEWAY_HINTS_MAX: usize = 8 * 1024;

/// Messages queued for one gateway. Above it, deliveries are replaced by LAGGED.
pub const GATEWAY_DELIVERIES_MAX: usize = 64 * 1024;

/// Messages queued for one gateway. Above it, the gateway is disconnected: replies and removals are never dropped, so a
/// gateway that has accepted none for this long must register everything again. Deliveries, replies and their
/// timings take at most 64 Ki each.
pub const GATEWAY_MESSAGES_MAX: usize = 256 * 1024;

/// A link gets the list of gateways at most this often. Gateways ask twice a second.
pub const LIST_EVERY_MIN: Duration = Duration::from_millis(250);

/// Messages in one batch to a gateway.
pub const GATEWAY_BATCH_MAX: usize = 1024;

/// Bytes queued on one link. Above it, Raft messages are dropped (Raft sends them again) and a gateway is disconnected.
pub const LINK_BYTES_MAX: usize = 64 * 1024 * 1024;

/// Limits of one peer link. The largest frames are batches of Raft messages or of messages for a gateway (1 MiB).
pub const LINK_LIMITS: LinkLimits = LinkLimits { frame_max: PEER_FRAME_MAX, outgoing_max: LINK_BYTES_MAX };

/// Connections to the peer port in one loop, including both nodes and gateways.
pub const INBOUND_MAX: u32 = 4096;

/// Connections that have not identified themselves. When a cluster restarts, its nodes and gateway loops connect at
/// once: a few hundred at most. A connection that is dropped is dialled again within a second.
pub const UNIDENTIFIED_MAX: usize = 256;

/// A peer that is refused again for the same reason within this time is counted, but not logged.
pub const REFUSAL_LOG_EVERY: Duration = Duration::from_secs(10);

/// Different refusals logged within [`REFUSAL_LOG_EVERY`]; further ones are only counted. A reason takes a few hundred
/// bytes at most, so remembering them takes less than 64 KiB.
pub const REFUSALS_LOGGED_MAX: usize = 64;

/// Time for a new connection to identify itself.
pub const HELLO_TIMEOUT: Duration = Duration::from_secs(5);

/// How long after its founding a cluster yields to an older one with the same id. Later it is taken for a fresh start
/// that the operator wanted, which a forgotten node must not end.
pub(crate) const FOUNDING_REVOCABLE: Duration = Duration::from_secs(3600);

/// Limits of a link that this node dials.
pub const DIAL_LIMITS: DialLimits = DialLimits {
    link: LINK_LIMITS,
    // In a network that loses packets, a new attempt is faster than TCP's second and third (after 1 and 3 s).
    hello_timeout: Duration::from_secs(1),
    // Each ping costs one small frame in each direction. The answer takes about one turn of each loop, a few
    // milliseconds under load. Answers to heartbeats replace pings, so this is longer than their interval of 40 ms.
    ping_every: Duration::from_millis(50),
    silent_after: LINK_SILENCE,
    silence_max: Duration::from_secs(1),
    backoff_max: Duration::from_millis(500),
    redial: Redial::Eager,
};

/// After this long without an answer, messages from a node are ignored. It may not receive ours, or its answers do not
/// arrive, and a leader that receives nothing must not keep other nodes from electing a new one. This is six pings, and
/// shorter than the shortest election time-out.
pub const LINK_SILENCE: Duration = Duration::from_millis(300);

/// An accepted connection on which nothing arrives for this long is closed: nodes and gateways send several pings a
/// second.
pub const INBOUND_SILENCE_MAX: Duration = Duration::from_secs(3);

/// If a turn begins this much later than planned, or takes this long, the loop itself was paused, and the time does not
/// count as silence of its peers.
pub const PAUSE_MIN: Duration = Duration::from_millis(20);

/// A loop logs its long pauses at most this often.
pub const PAUSE_LOG_EVERY: Duration = Duration::from_secs(10);

/// A loop logs the replicas that have not counted for this long, and the snapshots that failed meanwhile. Without a fault, a
/// suspect is cleared within a second.
pub const STALL_LOG_EVERY: Duration = Duration::from_secs(10);

/// If a disk stays late for this long after the limit of the Raft groups (2 s), the process ends.
pub const STALL_MAX: Duration = Duration::from_secs(10);

/// Pending requests of operators of each kind.
pub const ASKS_MAX: usize = 64;

/// How long a loop that ends waits for the failed thread to report its reason.
pub const CAUSE_WAIT: Duration = Duration::from_millis(100);

/// Delay before a batch is offered again to a gateway whose queue was full.
pub const RETRY_FULL: Duration = Duration::from_millis(1);

const _: () =
    assert!(GATEWAY_HINTS_MAX < GATEWAY_DELIVERIES_MAX && GATEWAY_DELIVERIES_MAX < GATEWAY_MESSAGES_MAX);
const _: () = assert!(DIAL_LIMITS.ping_every.as_millis() * 4 <= LINK_SILENCE.as_millis());
const _: () = assert!(LINK_SILENCE.as_millis() * 2 <= DIAL_LIMITS.silence_max.as_millis());
