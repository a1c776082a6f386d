//! Limits of the history and of the requests behind the operations page.
//!
//! **Memory.** The history has 864 slots. A slot takes 0.5 kB plus 8 bytes for each bucket in use: about 4 kB on a busy
//! node, and 17 kB if all 162 buckets of all 13 quantities were in use. Samples take 2 MB at most. So an idle node
//! keeps less than 1 MB after a day, a busy one about 6 MB, and none more than 18 MB. A node whose page is used also
//! keeps the last report of every node, and its last answer for each range.

use std::time::Duration;

pub(super) const MINUTE_MS: u64 = 60_000;
pub(super) const HOUR_MS: u64 = 60 * MINUTE_MS;
pub(super) const DAY_MS: u64 = 24 * HOUR_MS;

/// The ranges of time that can be requested, minutes.
pub(super) const RANGES: [u64; 5] = [5, 15, 60, 360, 1_440];

/// The time that the headline and the figures are about.
pub(super) const RECENT_MS: u64 = 5 * MINUTE_MS;

/// The time that counts as the present: for the use of processors, and to tell whether an incident is over.
pub(super) const PRESENT_MS: u64 = 30_000;

/// How often the rules of the headline are applied for the records of incidents, and for `throng_cluster_degraded`.
pub(super) const JUDGE_EVERY: Duration = Duration::from_secs(15);

/// A node that has started copies the incidents of the others after this time, in which it learns their addresses.
pub(super) const FIRST_COPY_AFTER: Duration = Duration::from_secs(2);

/// Incidents that a node keeps. One takes about 500 bytes, so all take 1 MB.
pub(super) const INCIDENTS_MAX: usize = 2_000;

/// Incidents that an overview contains even if they are older than its range.
pub(super) const INCIDENTS_SHOWN: usize = 100;

/// An incident that lasted until less than this time ago may go on: the figures of a node take that long to arrive.
pub(super) const ONGOING_MS: u64 = 5_000;

/// Minimum time between two writes of the file of incidents.
pub(super) const SAVE_INCIDENTS_EVERY: Duration = Duration::from_secs(5);

/// How often a node notes on disk that it runs. An outage is recorded from the last such note.
pub(super) const ALIVE_EVERY: Duration = Duration::from_secs(1);

/// Size of each of the two files with a node's figures. A busy node adds about 3 kB a second, so they cover at least 20
/// minutes. An idle one adds nothing.
pub(super) const JOURNAL_FILE_BYTES: u64 = 4 << 20;

/// Entries that may wait for the disk: about a minute of them, or 1 MB at most.
pub(super) const JOURNAL_QUEUE_MAX: usize = 64;

/// The period of the error budget.
pub(super) const BUDGET_MS: u64 = 30 * DAY_MS;

/// Used share of a disk above which there is an alert, and no room.
pub(super) const DISK_MAX: f64 = 0.8;

/// A gateway reports a leader that it cannot reach after this time. A dead leader is replaced sooner.
pub(super) const UNREACHED_MS: u64 = 5_000;

/// The finest resolution: one column of the shortest range.
pub(super) const BEAT_MS: u64 = 2_500;

/// Width and number of the slots at each resolution. The last one covers 25 hours, to include the same hour yesterday.
pub(super) const TIERS: [(u64, u64); 4] = [(BEAT_MS, 121), (7_500, 121), (30_000, 121), (180_000, 501)];

/// Samples that a node keeps. They cover an hour, or at least 27 minutes if messages are late all the time.
pub(super) const SAMPLES_MAX: usize = 20_000;

/// Late samples that are kept of one second, and reported of one column. More are merged.
pub(super) const LATE_SAMPLES_MAX: usize = 8;

/// The same limit for samples that were in time.
pub(super) const TIMELY_SAMPLES_MAX: usize = 4;

/// Length of the list of slowest clients.
pub(super) const CLIENTS_MAX: usize = 10;

/// Users with late messages that a node counts in 30 seconds.
pub(super) const LATE_USERS_MAX: usize = 1_000;

/// Closed sessions that are kept for each code.
pub(super) const CLOSED_PER_CODE_MAX: usize = 8;

/// Changes of leader that a node keeps.
pub(super) const LOST_LEADS_MAX: usize = 32;

/// Time limit for the report of another node.
pub(super) const ASK_TIMEOUT: Duration = Duration::from_secs(1);

/// Maximum size of a report. The fullest history takes 2.5 MB, and each replica 100 bytes.
pub(super) const REPORT_BYTES_MAX: u64 = 12 << 20;

/// How long an answer is reused. It bounds the work that any number of open pages can cause.
pub(super) const REUSE_FOR: Duration = Duration::from_millis(500);
