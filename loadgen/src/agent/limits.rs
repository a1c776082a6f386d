//! Limits of agents and their coordinator.

use std::time::Duration;

/// Minimum length of the shared secret. An eavesdropper can test guesses offline, so it must not be a password.
pub(super) const SECRET_BYTES_MIN: usize = 32;

/// Each side sends a frame at least this often during a run.
pub(super) const HEARTBEAT: Duration = Duration::from_secs(1);

/// The other side is considered dead if a frame takes longer than this.
pub(super) const SILENCE_MAX: Duration = Duration::from_secs(15);

/// Time from accepting a connection until it must have proved the secret. That takes one round trip.
pub(super) const PROOF_MAX: Duration = Duration::from_secs(5);

/// Size of a frame from the coordinator. The largest is a job: a profile of about 2 KB, and the targets.
pub(super) const ORDER_BYTES_MAX: usize = 64 * 1024;

/// Size of a frame from an agent. The largest are the report and a batch of intervals, with a few kilobytes each.
pub(super) const UPDATE_BYTES_MAX: usize = 1024 * 1024;

/// Bytes of the interval log that are read for one frame. An interval takes up to about 20 KB.
pub(super) const INTERVALS_BYTES_MAX: u64 = 256 * 1024;

/// Number of connections that an agent handles at once, each on a thread. Only one of them can run a job. A further
/// connection replaces the oldest one that has not proved the secret.
pub(super) const CONNECTIONS_MAX: usize = 16;

/// Number of agents of a coordinator, which has a thread for each.
pub(super) const AGENTS_MAX: usize = 256;
