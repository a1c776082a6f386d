//! `GET /overview/node?minutes=N`: what one node knows about itself. Nodes of different versions exchange it, so a field
//! that version 0.1 lacks is optional or has a default.

use std::collections::BTreeMap;
use std::ops::{AddAssign, RangeInclusive};

use serde::{Deserialize, Serialize};
use throng_ops::backup::BackupsView;
use throng_ops::health::Health;
use throng_ops::overview::{Buckets, Client, Closed, Drain, Event, Sample, Series};
use throng_ops::status::Resources;

use crate::probe_results::Summary;

/// The history and the state of one node.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Report {
    pub(super) cluster: String,
    pub(super) node: u64,
    pub(super) zone: String,
    pub(super) started_unix_ms: Option<u64>,
    /// The time of its oldest figures, if they are from an earlier process.
    pub(super) restored_unix_ms: Option<u64>,
    /// `None` if no earlier process has left a note in the data directory.
    pub(super) last_run: Option<LastRun>,
    /// When it started with an empty disk, if it had been a member before.
    pub(super) emptied_unix_ms: Option<u64>,
    /// Whether the node has the gateway role and records latencies. Only such nodes see whole messages.
    pub(super) measures_messages: bool,
    pub(super) sessions: u64,
    pub(super) connection_bytes: BTreeMap<String, u64>,
    /// Memory that counts against the limit, including that of sockets.
    pub(super) memory_bytes: u64,
    pub(super) resources: Resources,
    pub(super) disk_bytes_per_day: Option<u64>,
    /// Whether it refuses writes for lack of space.
    #[serde(default)]
    pub(super) is_disk_full: bool,
    /// Seconds until the peer certificate expires, if there is one.
    pub(super) certificate_seconds: Option<u64>,
    /// A name for which clients get no valid certificate.
    pub(super) uncertified: Option<String>,
    pub(super) drain: Option<Drain>,
    /// Whether the node has the setting for a database of accounts.
    pub(super) has_database: bool,
    /// Why the node cannot use the database of accounts; `None` if it can, or has none.
    pub(super) database_outage: Option<String>,
    /// The id of its store of files.
    pub(super) store: Option<String>,
    /// See `Program::push_key`.
    pub(super) push_key: Option<String>,
    /// Its trusted time when it made the report.
    pub(super) unix_ms: Option<u64>,
    pub(super) health: Health,
    pub(super) backups: Option<BackupsView>,
    /// Whether the node reaches no other, and therefore moves its clients.
    pub(super) is_cut_off: bool,
    /// A node that leads a shard, but that the gateway of this one has not reached for some seconds.
    pub(super) unreached_leader: Option<u64>,
    /// Whether it is a separate gateway that reaches the leader of no shard, although it has had time to connect.
    #[serde(default)]
    pub(super) reaches_no_leader: bool,
    /// What its probes have seen, by the id of the probed node.
    pub(super) probes: BTreeMap<u64, Summary>,
    /// `None` without the router role, and until the router loop has been asked.
    pub(super) router: Option<RouterReport>,
    /// Column `c` of the series starts at Unix time `c × column_ms`.
    pub(super) column_ms: u64,
    pub(super) series: BTreeMap<String, Series>,
    /// Histograms of the last 5 minutes.
    pub(super) recent: BTreeMap<String, Buckets>,
    pub(super) yesterday: BTreeMap<String, Buckets>,
    /// The last 5 minutes, oldest first.
    pub(super) beats: Vec<Beat>,
    /// Messages in the period of the error budget.
    pub(super) budget: Counts,
    /// Sessions that have ended in the last hour, by code.
    pub(super) closes: BTreeMap<String, u64>,
    pub(super) closes_yesterday: Option<BTreeMap<String, u64>>,
    pub(super) samples: Vec<Sample>,
    /// Probes of other nodes that missed the objective here.
    #[serde(default)]
    pub(super) slow_probes: Vec<Sample>,
    pub(super) clients: Vec<Client>,
    /// Users with a late sample in the last 5 minutes.
    pub(super) waited: u64,
    pub(super) closed: Vec<Closed>,
    pub(super) events: Vec<Event>,
}

/// How the previous process of a node ended.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct LastRun {
    /// The last time at which it is known to have run.
    pub(super) until_unix_ms: u64,
    /// Whether it was asked to stop.
    pub(super) was_stopped: bool,
}

/// The latest status of the router loop.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct RouterReport {
    /// Whether the loop has failed to answer since then.
    pub(super) is_hanging: bool,
    /// Whether the node refuses writes because its disk is full or too slow.
    pub(super) is_busy: bool,
    /// One for each shard of the cluster.
    pub(super) shards: Vec<ShardReport>,
    /// The last times at which other nodes have lost shards, newest first.
    pub(super) lost_leads: Vec<LostLead>,
}

/// A node has stopped leading at least one shard.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct LostLead {
    pub(super) node: u64,
    /// When this was noticed, which is up to a beat later.
    pub(super) unix_ms: u64,
}

/// A shard as one node sees it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct ShardReport {
    /// 0 = unknown.
    pub(super) leader: u64,
    pub(super) term: u64,
    pub(super) lag: u64,
    /// Whether it has a leader, or is just changing it.
    pub(super) is_available: bool,
    /// Empty if this node has no replica.
    pub(super) voters: Vec<u64>,
}

/// A few seconds of a node, for the diagnosis.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(super) struct Beat {
    pub(super) unix_ms: u64,
    pub(super) counts: Counts,
    pub(super) logins: Logins,
    pub(super) usage: Usage,
    /// Syncs of the log.
    pub(super) syncs: Delays,
    /// Timers of the loops.
    pub(super) timers: Delays,
    #[serde(default)]
    pub(super) is_disk_full: bool,
}

/// Outcomes of messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Counts {
    /// Acknowledged messages, including the late ones.
    pub(super) messages: u64,
    pub(super) late: u64,
    /// Messages refused through the server's fault, each counted at its first attempt.
    pub(super) refused: u64,
    /// Later attempts that were refused too.
    #[serde(default)]
    pub(super) refused_again: u64,
    /// Acknowledged messages that were refused before.
    #[serde(default)]
    pub(super) retried: u64,
}

impl Counts {
    /// Returns the number of messages that were refused, and that no retry has stored.
    pub(super) fn unstored(self) -> u64 {
        self.refused.saturating_sub(self.retried)
    }

    /// Returns the number of attempts that were refused.
    pub(super) fn attempts(self) -> u64 {
        self.refused.saturating_add(self.refused_again)
    }

    /// Returns the number of messages that missed the objective.
    pub(super) fn bad(self) -> u64 {
        self.late.saturating_add(self.unstored())
    }

    /// Returns the number of all messages.
    pub(super) fn all(self) -> u64 {
        self.messages.saturating_add(self.unstored())
    }

    /// Returns how many times too fast these messages use the error budget, if `share` of them should be in time.
    pub(super) fn burn(self, share: f64) -> f64 {
        self.bad() as f64 / self.all().max(1) as f64 / (1.0 - share)
    }
}

impl AddAssign for Counts {
    fn add_assign(&mut self, other: Self) {
        self.messages = self.messages.saturating_add(other.messages);
        self.late = self.late.saturating_add(other.late);
        self.refused = self.refused.saturating_add(other.refused);
        self.refused_again = self.refused_again.saturating_add(other.refused_again);
        self.retried = self.retried.saturating_add(other.retried);
    }
}

/// Attempts to log in or to confirm a password.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(super) struct Logins {
    pub(super) accepted: u64,
    pub(super) failed: u64,
}

impl AddAssign for Logins {
    fn add_assign(&mut self, other: Self) {
        self.accepted = self.accepted.saturating_add(other.accepted);
        self.failed = self.failed.saturating_add(other.failed);
    }
}

/// The use of processors in an interval. All fields are seconds.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(super) struct Usage {
    /// Length of the interval.
    pub(super) seconds: f32,
    pub(super) cpu: f32,
    pub(super) machine_cpu: f32,
    pub(super) cpu_wait: f32,
}

impl Usage {
    /// Divides by the length of the interval.
    pub(super) fn per_second(self, seconds: f32) -> f64 {
        if self.seconds > 0.0 { f64::from(seconds / self.seconds) } else { 0.0 }
    }
}

impl AddAssign for Usage {
    fn add_assign(&mut self, other: Self) {
        self.seconds += other.seconds;
        self.cpu += other.cpu;
        self.machine_cpu += other.machine_cpu;
        self.cpu_wait += other.cpu_wait;
    }
}

/// The long durations of a histogram.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(super) struct Delays {
    /// Sum of those over [`Self::LONG_MS`].
    pub(super) seconds: f32,
    pub(super) longest_ms: f32,
}

impl Delays {
    /// A healthy disk syncs faster than this, and a healthy loop is less late.
    const LONG_MS: f64 = 20.0;

    pub(super) fn of(buckets: &Buckets) -> Self {
        let longest_ms = buckets.longest().unwrap_or(0.0) as f32;
        Self { seconds: buckets.seconds_above(Self::LONG_MS) as f32, longest_ms }
    }
}

impl AddAssign for Delays {
    fn add_assign(&mut self, other: Self) {
        self.seconds += other.seconds;
        self.longest_ms = self.longest_ms.max(other.longest_ms);
    }
}

impl Report {
    /// Adds up the beats that start in a range of time.
    pub(super) fn during(&self, range: &RangeInclusive<u64>) -> Beat {
        let mut sum = Beat { unix_ms: *range.start(), ..Beat::default() };
        for beat in self.beats.iter().filter(|beat| range.contains(&beat.unix_ms)) {
            sum.counts += beat.counts;
            sum.logins += beat.logins;
            sum.usage += beat.usage;
            sum.syncs += beat.syncs;
            sum.timers += beat.timers;
            sum.is_disk_full |= beat.is_disk_full;
        }
        sum
    }

    /// Adds up the beats of the `ms` before `now`.
    pub(super) fn last(&self, ms: u64, now: u64) -> Beat {
        self.during(&(now.saturating_sub(ms)..=u64::MAX))
    }

    /// Returns the start of its figures.
    pub(super) fn history_since(&self) -> Option<u64> {
        self.restored_unix_ms.or(self.started_unix_ms)
    }

    /// Returns the recent p99 of a quantity, milliseconds.
    pub(super) fn tail(&self, quantity: &str) -> Option<f64> {
        self.recent.get(quantity)?.tail()
    }

    /// Returns the used share of the disk, or 0 without one.
    pub(super) fn disk_used(&self) -> f64 {
        let disk = self.resources.disk_free_bytes.zip(self.resources.disk_size_bytes);
        disk.map_or(0.0, |(free, size)| size.saturating_sub(free) as f64 / size.max(1) as f64)
    }

    /// Returns the memory limit of the node, or else the memory of its machine.
    pub(super) fn memory_limit(&self) -> u64 {
        self.resources.memory_limit_bytes.unwrap_or(self.resources.machine_memory_bytes)
    }
}
