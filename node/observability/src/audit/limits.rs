//! Limits of the audit log. Its files take at most 2 × 4 × 8 MiB + 2 × 1 MiB = 66 MiB.

use std::time::Duration;

/// Size at which `audit.log` and `audit-service.log` are rotated: about 20,000 requests.
pub(super) const ACTIONS_BYTES_MAX: u64 = 8 << 20;

/// Number of rotated copies of each.
pub(super) const ACTIONS_COPIES: u32 = 3;

/// Size at which `audit-refused.log` is rotated: about 6,000 requests.
pub(super) const REFUSALS_BYTES_MAX: u64 = 1 << 20;

/// Number of rotated copies of `audit-refused.log`.
pub(super) const REFUSALS_COPIES: u32 = 1;

/// Refused requests that get a line within [`QUOTA_PERIOD`]. Further ones are only counted.
pub(super) const QUOTA: u32 = 60;

/// Time after which the quota for refused requests is renewed.
pub(super) const QUOTA_PERIOD: Duration = Duration::from_secs(60);

/// Lines that wait for the disk. Further ones go to the ordinary log.
pub(super) const QUEUE_MAX: usize = 4_096;

/// How long an action waits for its line. An operator must be able to drain a node whose disk hangs.
pub(super) const WRITE_WAIT: Duration = Duration::from_secs(1);

/// How long the process waits for its last line before it exits.
pub(super) const EXIT_WAIT: Duration = Duration::from_secs(5);

/// Longest body of a request, the same as axum's limit.
pub(super) const BODY_MAX: usize = 2 << 20;

/// Bytes of the parameters, and of the answer, that a line contains.
pub(super) const TEXT_MAX: usize = 4_096;

/// Bytes of the method and the path that a line contains. This is too short for an operator token.
pub(super) const ACTION_MAX: usize = 30;

/// The same for the requests of services, whose paths have two ids.
pub(super) const SERVICE_ACTION_MAX: usize = 200;
