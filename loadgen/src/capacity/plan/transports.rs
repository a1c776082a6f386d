//! The cost of a session over each transport. A search has too few sessions to measure it, and often only one transport.

use std::collections::BTreeMap;

use super::work::Work;
use crate::capacity::claim::Record;
use crate::capacity::knee::Limit;

/// The costs in a gateway with 20,000 sessions. `./x bench gateway --only transports` measures them.
const WS: SessionCosts = SessionCosts { heartbeat_us: 10.9, connect_us: 81.0, bytes: 4_444.0 };
const WSS: SessionCosts = SessionCosts { heartbeat_us: 12.7, connect_us: 190.0, bytes: 4_609.0 };
const QUIC: SessionCosts = SessionCosts { heartbeat_us: 29.0, connect_us: 277.0, bytes: 7_811.0 };

/// The CPU time of a connect in the routers, and the processor, from the same run.
pub(super) const ROUTER_CONNECT_US: f64 = 20.0;
const PROCESSOR: &str = "AMD EPYC";

/// That processor's CPU time for a message at saturation, divided by [`Work::cpu`]: for the loads `direct` and `cold` of
/// `./x bench chat`, whose users are new or have a past.
const TIME_PER_WORK: f64 = 0.58;
const TIME_PER_WORK_WITH_PAST: f64 = 1.35;

/// A claim that seems further from that processor than this differs in something else, such as its disks.
const SLOWNESS_MIN: f64 = 0.5;
const SLOWNESS_MAX: f64 = 3.0;

/// Transports by name, with shares that add up to 1.
pub(super) type Shares = BTreeMap<String, f64>;

/// The costs of one session in its gateway.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct SessionCosts {
    pub(super) heartbeat_us: f64,
    pub(super) connect_us: f64,
    /// Includes the kernel's share.
    pub(super) bytes: f64,
}

impl SessionCosts {
    /// The means of a mix. A transport that was not measured or not named counts as `wss`.
    pub(super) fn of(shares: &Shares) -> Self {
        if shares.is_empty() {
            return WSS;
        }
        let mean = |of: fn(Self) -> f64| -> f64 {
            shares.iter().map(|(name, share)| share * of(Self::measured(name).unwrap_or(WSS))).sum()
        };
        Self {
            heartbeat_us: mean(|it| it.heartbeat_us),
            connect_us: mean(|it| it.connect_us),
            bytes: mean(|it| it.bytes),
        }
    }

    pub(super) fn measured(transport: &str) -> Option<Self> {
        match transport {
            "ws" => Some(WS),
            "wss" => Some(WSS),
            "quic" => Some(QUIC),
            _ => None,
        }
    }
}

/// How many times as long the processor of a claim takes as that of the table, judged by the CPU time of a message. Below
/// saturation, that time depends more on the size of batches than on the processor.
pub(super) fn slowness(record: &Record, message_seconds: f64) -> f64 {
    if record.machine.cpu == PROCESSOR || record.sustained.limit != Limit::Cluster {
        return 1.0;
    }
    let time_per_work = if record.profile.past.is_some() { TIME_PER_WORK_WITH_PAST } else { TIME_PER_WORK };
    let expected_us = Work::of(&record.profile).cpu() * time_per_work;
    (message_seconds * 1e6 / expected_us).clamp(SLOWNESS_MIN, SLOWNESS_MAX)
}
