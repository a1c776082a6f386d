//! Measurements other than ack latency, for the `figures` field of the report (see docs/operate/load-reports.md).

use serde::Serialize;

use crate::check::Checks;
use crate::latency::Summary;

/// One variant for each scenario with such measurements.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub(crate) enum Figures {
    Idle(Idle),
    Fanout(Fanout),
    Storm(Storm),
    Slow(Slow),
    Handshakes(Handshakes),
    Crowd(Crowd),
    Drain(Drain),
    Rebind(Rebind),
    Transports(Transports),
    Failover(Failover),
    /// CPU time of each server of `nats` while the generator sent, in seconds.
    #[cfg(feature = "nats")]
    Nats {
        cpu_s: Vec<f64>,
    },
}

/// Figures of `idle`.
#[derive(Debug, Serialize)]
pub(crate) struct Idle {
    /// CPU time of the gateway per session and second while all sessions are held, in microseconds.
    pub(crate) cpu_us_per_session_s: Option<f64>,
    /// Growth of the kernel's objects per session. If the generator runs on the same machine, half of this is its
    /// own.
    pub(crate) kernel_bytes_per_session: Option<f64>,
}

/// Figures of `fanout` and `plain`.
#[derive(Debug, Serialize)]
pub(crate) struct Fanout {
    pub(crate) subscribers: usize,
    /// Number of messages published at once. The next burst follows when every subscriber has received them.
    pub(crate) burst: usize,
    /// Length of the measured time, without warm-up.
    pub(crate) measured_s: f64,
    pub(crate) deliveries: u64,
    pub(crate) deliveries_per_s: f64,
    /// CPU time of each process during the measured time, in the order of the arguments.
    pub(crate) cpu_s: Vec<f64>,
    /// Deliveries divided by the CPU time of all processes.
    pub(crate) deliveries_per_cpu_s: Option<f64>,
    /// Latency from the intended send time.
    pub(crate) deliver: Summary,
}

/// Figures of `storm`.
#[derive(Debug, Serialize)]
pub(crate) struct Storm {
    /// Time from the cut until every session was connected and had all events.
    pub(crate) in_sync_s: f64,
    /// Time from the cut until every session was connected.
    pub(crate) back_s: f64,
    /// Failed attempts, and sessions that ended again.
    pub(crate) failed_attempts: u64,
    /// Events that were published while the sessions were disconnected.
    pub(crate) missed_events: u64,
    /// How often a watched user seemed to come or go, from the cut until 20 s later; null if none was watched.
    pub(crate) presence_changes: Option<u64>,
    /// CPU time of the given processes in that time; null if there were none.
    pub(crate) cpu_s: Option<f64>,
    /// Resident memory of the gateway with all sessions idle before the cut, and its peak until all were up to date.
    pub(crate) memory_before_bytes: Option<u64>,
    pub(crate) memory_peak_bytes: Option<u64>,
}

/// Figures of `slow`.
#[derive(Debug, Serialize)]
pub(crate) struct Slow {
    /// Number of sessions that stopped reading.
    pub(crate) slow: usize,
    /// Delivery latency for the other sessions: while all were reading, and while the slow ones were not.
    pub(crate) before: Summary,
    pub(crate) during: Summary,
    /// The p99 of `during` divided by that of `before`.
    pub(crate) p99_ratio: f64,
    /// Resident memory of the gateway before, and its peak while the slow sessions did not read.
    pub(crate) memory_before_bytes: Option<u64>,
    pub(crate) memory_peak_bytes: Option<u64>,
    /// Peak number of bytes queued per slow session, according to the gateway.
    pub(crate) bytes_per_slow: Option<f64>,
    /// Time from when the slow sessions resumed reading until they had all events.
    pub(crate) caught_up_s: f64,
}

/// Figures of `handshakes`.
#[derive(Debug, Serialize)]
pub(crate) struct Handshakes {
    /// Number of slow connections kept open.
    pub(crate) slow: usize,
    /// Number of slow connections that the server closed and that were replaced.
    pub(crate) replaced: usize,
    /// Time from when a normal session was due until its WELCOME: without and with the slow connections.
    pub(crate) before: Summary,
    pub(crate) during: Summary,
    /// The p99 of `during` divided by that of `before`.
    pub(crate) p99_ratio: f64,
}

/// Figures of `crowd`.
#[derive(Debug, Serialize)]
pub(crate) struct Crowd {
    /// Number of additional clients outside the rooms.
    pub(crate) crowd: usize,
    /// How many of them had a session at the end.
    pub(crate) admitted: usize,
    /// Connections in rooms that ended after the crowd started to arrive.
    pub(crate) disturbed: u64,
    /// Delivery latency in the rooms, without and with the crowd.
    pub(crate) before: Summary,
    pub(crate) during: Summary,
}

/// Figures of `drain`.
#[derive(Debug, Serialize)]
pub(crate) struct Drain {
    /// Number of sessions that were established again after the drain began.
    pub(crate) moved: u64,
    /// Largest number of them within one second.
    pub(crate) moved_per_s_max: u64,
    /// Number of them in each second since the drain began.
    pub(crate) moved_by_s: Vec<u64>,
    /// Time from the first to the last one, in seconds.
    pub(crate) took_s: f64,
    /// Sessions that had no connection for a while, because the old one ended before the new one was established.
    pub(crate) interrupted: u64,
    /// How long they had no connection, and the delivery latency during the drain.
    pub(crate) away: Summary,
    pub(crate) deliver: Summary,
}

/// Figures of `rebind`.
#[derive(Debug, Serialize)]
pub(crate) struct Rebind {
    /// Number of times that all sessions changed their port.
    pub(crate) moves: u32,
    /// Connections that ended after the first change.
    pub(crate) lost: u64,
    pub(crate) deliver: Summary,
}

/// Figures of `transports`.
#[derive(Debug, Serialize)]
pub(crate) struct Transports {
    pub(crate) costs: Vec<Cost>,
}

/// What one transport costs. CPU time and bytes are per delivered message, and bytes include both directions.
#[derive(Debug, Serialize)]
pub(crate) struct Cost {
    pub(crate) transport: &'static str,
    /// Messages that sessions received in the measured time.
    pub(crate) delivered: u64,
    /// CPU time of the given processes; null if there were none.
    pub(crate) cpu_us: Option<f64>,
    /// Whole packets on the given interface; null if there was none.
    pub(crate) wire_bytes: Option<f64>,
    /// Bytes of the TCP connections or QUIC streams.
    pub(crate) socket_bytes: f64,
    pub(crate) disconnects: u64,
    pub(crate) deliver: Summary,
    pub(crate) checks: Checks,
}

/// Figures of `failover`.
#[derive(Debug, Serialize)]
pub(crate) struct Failover {
    /// Time from the fault until a client noticed that its session was lost.
    pub(crate) noticed: Summary,
    /// Time from the fault until it had subscribed again, and had every event up to the head at that moment.
    pub(crate) resumed: Summary,
    /// Time from a send to a lost gateway until its sender had resumed, and received the message itself.
    pub(crate) resent: Summary,
    pub(crate) deliver: Summary,
}
