//! `GET /overview?minutes=N`: everything that the operations page and `throng top` show.
//!
//! `N` is 5, 15, 60, 360 or 1440. Fields that end in `unix_ms` are Unix time in milliseconds, other times are
//! durations. "Recent" means the last 5 minutes. A figure that is not known is `null`. Users appear as the last eight
//! digits of their id. All texts are plain text.

pub mod incidents;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use self::incidents::Incident;
pub use crate::buckets::Buckets;

/// Number of columns into which every range of time is divided.
pub const COLUMNS: u64 = 120;

/// Histograms over time: `[[column, [[bucket, count], ...]], ...]`, ascending, without empty columns and buckets.
///
/// There are 162 buckets. Bucket `b` starts at `0.01 ms × 2^(b/8)`; the first and the last are open-ended.
pub type Series = Vec<(u64, Buckets)>;

/// The answer.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Overview {
    /// Id of the cluster, hexadecimal.
    pub cluster: String,
    /// The node that has put this answer together.
    pub served_by: u64,
    /// When it did so.
    pub unix_ms: u64,
    /// The time axis of all series.
    pub axis: Axis,
    /// The latency objective of the serving node.
    pub objective: Objective,
    /// Is it bad, at which stage, on which node? Independent of the range.
    pub diagnosis: Diagnosis,
    /// Recent figures of the whole cluster.
    pub figures: Figures,
    /// All known nodes, by ascending id.
    pub nodes: Vec<Node>,
    /// All shards, by ascending id. Empty if no router has ever answered.
    pub shards: Vec<Shard>,
    /// Messages of the range, at most of the last hour, oldest first.
    pub samples: Vec<Sample>,
    /// The same for probes that missed the objective. They count in no figure about messages.
    #[serde(default)]
    pub probes: Vec<Sample>,
    /// The incidents of the range and the newest 100, the one that began last first.
    #[serde(default)]
    pub incidents: Vec<Incident>,
    /// The ten clients that waited longest recently, slowest first.
    pub clients: Vec<Client>,
    /// Sessions that have ended in the last hour, most frequent code first.
    pub closes: Vec<Closes>,
    /// The last few sessions that have ended with each code, newest first.
    pub closed: Vec<Closed>,
    /// What changed in the range, newest first.
    pub events: Vec<Event>,
    /// Bytes per session by component, over the nodes that answer. Empty without sessions.
    pub bytes: BTreeMap<String, u64>,
    /// Is there room if a zone fails?
    pub room: Room,
}

/// Column `c` starts at `start_unix_ms + c × column_ms`. The last of the [`COLUMNS`] contains the present.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Axis {
    pub minutes: u64,
    /// A multiple of `column_ms`.
    pub start_unix_ms: u64,
    pub column_ms: u64,
}

/// `share` of all messages should be acknowledged within `ms`.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Objective {
    pub ms: f64,
    pub share: f64,
}

/// The first word of the headline, from the best to the worst.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Level {
    #[default]
    Ok,
    Unknown,
    Slow,
    Degraded,
    Down,
}

impl Level {
    /// Returns the word as it is shown.
    pub fn word(self) -> &'static str {
        match self {
            Self::Ok => "OK",
            Self::Unknown => "Unknown",
            Self::Slow => "Slow",
            Self::Degraded => "Degraded",
            Self::Down => "Down",
        }
    }
}

/// The verdict. `docs/operate/monitoring.md` has the rules.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Diagnosis {
    pub level: Level,
    /// Follows the level's word: `Local sync on node 2`, `Messages arrive in time`.
    pub headline: String,
    /// A few sentences of evidence. They include the cause.
    pub reason: String,
    /// The stages to highlight, such as `local_sync`, worst first.
    pub stages: Vec<String>,
    /// The node to highlight.
    pub node: Option<u64>,
    /// Why that node is slow, if that is known.
    pub cause: Option<Cause>,
    /// The rules of `deploy/alerts.yml` whose condition holds.
    pub alerts: Vec<Alert>,
}

/// Why a node is slow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// Syncs of its log take long, or its disk is full or was lost.
    Disk,
    /// Its threads wait for a processor, or use all that they have.
    Cpu,
    /// Its process did not run for a while, although it did not wait for a processor.
    Paused,
    /// It does not answer.
    Silent,
}

impl Cause {
    /// Returns its name in JSON.
    pub fn label(self) -> &'static str {
        match self {
            Self::Disk => "disk",
            Self::Cpu => "cpu",
            Self::Paused => "paused",
            Self::Silent => "silent",
        }
    }
}

/// A condition that needs attention.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Alert {
    /// The name of the rule and of its heading in `/runbook`: `ThrongLogSyncSlow`.
    pub name: String,
    /// `Log sync slow`.
    pub title: String,
    /// `node 2`, `3 of 64`.
    pub place: String,
    pub since_unix_ms: Option<u64>,
}

/// Recent figures of the cluster.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Figures {
    /// The time that they cover: 300, or less in a younger cluster.
    pub seconds: f64,
    /// Messages that were acknowledged.
    pub messages: u64,
    /// Those of them that took longer than the objective.
    pub late: u64,
    /// Messages that were refused through the server's fault, such as unavailable or busy, and not stored by a retry.
    pub refused: u64,
    /// How many times too fast late and refused messages use the error budget.
    pub burn: f64,
    /// Share of the error budget that is left, from 0 to 1.
    pub budget_left: f64,
    /// Start of the budget's period: 30 days ago, or the start of the oldest history if that is later.
    pub budget_since_unix_ms: u64,
    /// Open sessions on the nodes that answer.
    pub sessions: u64,
    /// Users who waited longer than the objective. A lower bound, because it counts samples.
    pub waited: u64,
    /// Histograms by stage and for `message`.
    pub latencies: BTreeMap<String, Buckets>,
}

/// A node. If it is silent, all figures are those of its last answer, or empty.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Node {
    pub id: u64,
    /// Empty if unknown.
    pub zone: String,
    /// `null` if it has just answered.
    pub silent: Option<Silence>,
    /// `null` if it has never answered.
    pub started_unix_ms: Option<u64>,
    /// The start of its figures, which may be that of an earlier process.
    pub history_since_unix_ms: Option<u64>,
    pub drain: Option<Drain>,
    pub sessions: u64,
    /// Recent p99 of the time that a message spends on this node, from samples.
    pub own_ms: Option<f64>,
    /// Recent p99 of `log_sync`.
    pub sync_ms: Option<f64>,
    /// Recent p99 of `loop_delay`.
    pub loop_ms: Option<f64>,
    /// Busy share of the machine's processors in the last 30 seconds.
    pub cpu: f64,
    /// The part of `cpu` that other processes used.
    pub cpu_others: f64,
    /// Seconds per second in which its threads waited for a processor, in the last 30 seconds. May exceed 1.
    pub cpu_wait: f64,
    pub memory_bytes: u64,
    /// Its limit, or else the memory of its machine.
    pub memory_limit_bytes: u64,
    /// `null` without the storage role.
    pub disk: Option<Disk>,
    /// By name: the ten stages, `message`, `log_sync`, `loop_delay`, and `node`, which is the time that messages spent
    /// on this node. `node` comes from samples, so it covers at most an hour. Empty series are absent.
    pub series: BTreeMap<String, Series>,
    /// The hour that ended 24 hours ago, with the same names but `node`. Empty if the node is younger.
    pub yesterday: BTreeMap<String, Buckets>,
}

/// A node does not answer.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Silence {
    /// Its last answer, or else the first attempt.
    pub since_unix_ms: u64,
    /// `10.0.0.2:4402 does not answer within 1 s`.
    pub why: String,
}

/// A running drain.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Drain {
    pub since_unix_ms: u64,
    /// Sessions that have left.
    pub moved: u64,
    /// Sessions at the start.
    pub of: u64,
    /// Sessions that have left per second.
    pub rate: f64,
}

/// The file system of a data directory.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Disk {
    pub free_bytes: u64,
    pub size_bytes: u64,
    /// Loss of free space per day, over up to a day. `null` in the first hour.
    pub bytes_per_day: Option<u64>,
}

/// A shard. All shards of a node share its log, so the sync time of a shard is `sync_ms` of its leader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shard {
    pub id: u64,
    /// 0 = none.
    pub leader: u64,
    /// Entries that its slowest replica has not confirmed.
    pub lag: u64,
}

/// One message.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Sample {
    /// When its answer was written.
    pub unix_ms: u64,
    /// Id of the sender's node.
    pub gateway: u64,
    /// Id of the node that answered, or should have.
    pub leader: u64,
    /// Number of messages that it represents.
    pub weight: f32,
    /// Milliseconds in the ten stages, in their order.
    pub ms: [f32; 10],
    /// The label of the error code, if the message was refused. Absent otherwise.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refusal: Option<String>,
}

impl Sample {
    /// Returns the sum of all stages.
    pub fn total_ms(&self) -> f64 {
        self.ms.iter().sum::<f32>().into()
    }
}

/// A client that has waited.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Client {
    pub user: String,
    pub node: u64,
    /// The greater of the next two.
    pub slowest_ms: f64,
    /// Its longest wait for an ACK, which Throng caused. 0 if none was sampled.
    pub ours_ms: f64,
    /// The longest time for which it did not read what was queued: its network or device.
    pub unread_ms: f64,
    /// The most that was queued for it then.
    pub queued_bytes: u64,
}

/// Sessions that have ended with one code.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Closes {
    /// As in metrics: `slow_consumer`, `normal`, `connection_lost`.
    pub code: String,
    /// The code's number in the protocol. `null` for `connection_lost`.
    pub number: Option<u64>,
    /// In the last hour.
    pub count: u64,
    /// In the same hour yesterday. `null` if all nodes are younger.
    pub yesterday: Option<u64>,
}

/// A session that has ended.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Closed {
    pub unix_ms: u64,
    pub code: String,
    /// Empty if it had not authenticated.
    pub user: String,
    pub node: u64,
    /// The explanation that the client got. May be empty.
    pub detail: String,
}

/// A change: `node 2 started`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    pub unix_ms: u64,
    pub text: String,
}

/// Headroom.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Room {
    /// `Yes, also if a zone fails`.
    pub answer: String,
    /// Whether to highlight the answer.
    pub is_short: bool,
    /// Empty unless two zones answer. A node without a zone counts as a separate zone.
    pub zones: Vec<ZoneLoss>,
}

/// What happens if a zone fails.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ZoneLoss {
    /// `zone a`, or `node 2` for a node without a zone.
    pub name: String,
    /// Used share of the memory of the fullest node that is left, after it has taken its part of the sessions.
    pub full: f64,
    /// Whether every shard keeps a majority.
    pub keeps_majority: bool,
}
