//! `POST /drain`: the request and the answer.

use serde::{Deserialize, Serialize};

/// The request. Where a field is null or empty, the node uses its own setting.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct DrainOrder {
    /// Maximum number of sessions to move per second, across all gateway loops.
    pub per_second: Option<u32>,
    /// How long each client has to disconnect before the node closes its session, in milliseconds.
    pub after_ms: Option<u64>,
    /// Gateways to send the clients to.
    pub endpoints: Vec<String>,
    /// Whether the drain continues after a restart, until it is undone.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_lasting: bool,
}

/// The answer.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct DrainBegun {
    /// Number of sessions to move.
    pub sessions: u64,
    /// When the drain should be complete, in milliseconds from now.
    pub within_ms: u64,
}
