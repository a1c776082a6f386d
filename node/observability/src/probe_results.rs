//! The results of the probes that this node sends.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};
use throng_wire::NodeId;
use throng_wire::discovery::Probed;

/// The time that a summary covers. It holds about 50 probes of each node.
const WINDOW: Duration = Duration::from_secs(60);

/// Late probes that are older than this belong to an incident that is over.
const PRESENT: Duration = Duration::from_secs(30);

/// Probes fail if this many in a row were lost. A restart costs fewer.
const LOST_MIN: u32 = 3;

/// Labels of the outcomes, in the order of [`Record::totals`].
const OUTCOMES: [&str; 3] = ["in_time", "late", "lost"];

/// The last minute of the probes of one node.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Summary {
    /// Probes that were sent over an established session.
    pub(crate) sent: u64,
    /// Those of them that missed the objective.
    pub(crate) late: u64,
    pub(crate) longest_ms: f64,
    /// Whether one was late in the last 30 seconds.
    pub(crate) is_present: bool,
    /// Why the newest probes were lost, if several were.
    pub(crate) failure: Option<String>,
}

/// The results for all probed nodes.
#[derive(Debug)]
pub struct Probes {
    objective: Duration,
    by_node: Mutex<BTreeMap<u64, Record>>,
}

#[derive(Debug, Default)]
struct Record {
    /// When each probe of the window ended, and how long it took.
    recent: VecDeque<(Instant, Duration)>,
    /// The number of probes in a row that were lost, and the last reason.
    lost: (u32, String),
    totals: [u64; OUTCOMES.len()],
}

impl Probes {
    /// Probes that take longer than `objective` are late.
    pub fn new(objective: Duration) -> Self {
        Self { objective, by_node: Mutex::default() }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<u64, Record>> {
        self.by_node.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records a probe. `took` is `None` if there was no session to send it. `failure` is why it was lost.
    pub(crate) fn add(&self, node: u64, took: Option<Duration>, failure: Option<String>) {
        let mut by_node = self.lock();
        let record = by_node.entry(node).or_default();
        record.recent.retain(|(at, _)| at.elapsed() < WINDOW);
        record.recent.extend(took.map(|took| (Instant::now(), took)));
        record.totals[if failure.is_some() { 2 } else { usize::from(took > Some(self.objective)) }] += 1;
        record.lost = failure.map(|why| (record.lost.0.saturating_add(1), why)).unwrap_or_default();
    }

    /// Drops the results for a node that is no longer probed.
    pub(crate) fn forget(&self, node: u64) {
        self.lock().remove(&node);
    }

    pub(crate) fn summaries(&self) -> BTreeMap<u64, Summary> {
        let summary = |record: &Record| {
            let recent = record.recent.iter().filter(|(at, _)| at.elapsed() < WINDOW);
            let late = recent.clone().filter(|(_, took)| *took > self.objective);
            Summary {
                sent: recent.clone().count() as u64,
                late: late.clone().count() as u64,
                longest_ms: recent.map(|(_, took)| took.as_secs_f64() * 1e3).fold(0.0, f64::max),
                is_present: late.clone().any(|(at, _)| at.elapsed() < PRESENT),
                failure: (record.lost.0 >= LOST_MIN).then(|| record.lost.1.clone()),
            }
        };
        self.lock().iter().map(|(node, record)| (*node, summary(record))).collect()
    }

    /// Returns whether the probes of each node fail.
    pub fn findings(&self) -> BTreeMap<NodeId, Probed> {
        let finding =
            |record: &Record| if record.lost.0 >= LOST_MIN { Probed::Lost } else { Probed::Answered };
        self.lock().iter().map(|(node, record)| (NodeId(*node), finding(record))).collect()
    }

    /// Returns the number of probes since the start, by node and outcome.
    pub(crate) fn totals(&self) -> Vec<(u64, &'static str, u64)> {
        let rows = |(&node, record): (&u64, &Record)| {
            OUTCOMES.into_iter().zip(record.totals).map(move |(outcome, count)| (node, outcome, count))
        };
        self.lock().iter().flat_map(rows).collect()
    }
}
