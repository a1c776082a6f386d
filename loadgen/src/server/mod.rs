//! The server's view of a run (`--ops`): the status of each node, and the stages of a message.

mod probe;
mod stages;
mod watch;

use serde::Serialize;
use serde_json::Value;

pub(crate) use probe::Probe;
pub(crate) use stages::{Breakdown, Row};
pub(crate) use watch::{Moment, Watch};

/// The field `server` of the report.
#[derive(Debug, Serialize)]
pub(crate) struct Server {
    pub(crate) nodes: Vec<Node>,
    #[serde(flatten)]
    pub(crate) breakdown: Breakdown,
}

/// The status pages of one node. A page is missing if the node did not answer, or if the run ended before that moment.
#[derive(Debug, Default, Serialize)]
pub(crate) struct Node {
    pub(crate) address: String,
    /// Before the first connect.
    pub(crate) empty: Option<Value>,
    /// When sending started.
    pub(crate) before: Option<Value>,
    /// When sending ended.
    pub(crate) after: Option<Value>,
    /// Why a page or the node's histograms are missing.
    pub(crate) error: Option<String>,
}

/// Memory of a node's sessions when sending ended.
pub(crate) struct SessionCost {
    pub(crate) sessions: u64,
    /// Bytes per session by component, as counted by the node.
    pub(crate) parts: Vec<(String, u64)>,
    /// Growth of the resident memory since before the first connect, per additional session.
    pub(crate) resident_growth: Option<u64>,
}

impl Node {
    /// Returns `None` if the node had no sessions, or did not answer.
    pub(crate) fn session_cost(&self) -> Option<SessionCost> {
        let after = self.after.as_ref()?;
        let sessions = after["gateway_sessions"].as_u64().filter(|sessions| *sessions > 0)?;
        let parts = after["connection_bytes"].as_object()?.iter();
        let parts =
            parts.filter_map(|(name, bytes)| Some((name.clone(), bytes.as_u64()? / sessions))).collect();
        let growth =
            |field: &str| Some(after[field].as_u64()?.saturating_sub(self.empty.as_ref()?[field].as_u64()?));
        let resident = growth("resident_bytes").zip(growth("gateway_sessions"));
        Some(SessionCost {
            sessions,
            parts,
            resident_growth: resident.and_then(|(bytes, added)| bytes.checked_div(added)),
        })
    }
}

impl SessionCost {
    /// The sum of all parts.
    pub(crate) fn bytes(&self) -> u64 {
        self.parts.iter().fold(0, |sum, (_, bytes)| sum.saturating_add(*bytes))
    }
}
