//! Divides the corrected latency of a phase by transport, and by stage of the rate.

use std::fmt::Write;
use std::ops::Range;
use std::time::Duration;

use hdrhistogram::Histogram;
use serde::Serialize;
use throng_base::Instant;

use crate::fleet::SessionNo;
use crate::latency::{Summary, empty_histogram, summary};
use crate::units::{count, millis};

#[derive(Clone, Copy)]
pub(crate) enum Measure {
    Ack,
    Deliver,
    Read,
}

/// One histogram for each [`Measure`].
struct Histograms([Histogram<u64>; 3]);

impl Histograms {
    fn new() -> Self {
        Self(core::array::from_fn(|_| empty_histogram()))
    }

    fn latencies(&self) -> Latencies {
        let [ack, deliver, read] = self.0.each_ref().map(|one| (!one.is_empty()).then(|| summary(one)));
        Latencies { ack, deliver, read }
    }
}

struct Transport {
    name: &'static str,
    sessions: u64,
    histograms: Histograms,
}

struct Stage {
    name: String,
    time: Range<Instant>,
    target_per_s: f64,
    /// Number of acks that arrived in it.
    acked: u64,
    histograms: Histograms,
}

/// The measurements of the present phase.
#[derive(Default)]
pub(crate) struct Rows {
    transports: Vec<Transport>,
    /// The index in `transports` of each session.
    of_session: Vec<u8>,
    stages: Vec<Stage>,
}

impl Rows {
    /// `turn` selects among `turns` for a session, modulo their number.
    pub(crate) fn new(turns: &[&'static str], sessions: usize, turn: fn(SessionNo) -> usize) -> Self {
        let mut transports: Vec<Transport> = Vec::new();
        let mut indexes = Vec::new();
        for &name in turns {
            let known = transports.iter().position(|transport| transport.name == name);
            indexes.push(known.unwrap_or(transports.len()) as u8);
            if known.is_none() {
                transports.push(Transport { name, sessions: 0, histograms: Histograms::new() });
            }
        }
        let of_session = Vec::from_iter((0..sessions).map(|session| indexes[turn(session) % turns.len()]));
        for index in &of_session {
            transports[usize::from(*index)].sessions += 1;
        }
        Self { transports, of_session, stages: Vec::new() }
    }

    /// Starts a phase.
    pub(crate) fn reset(&mut self) {
        self.stages.clear();
        for transport in &mut self.transports {
            transport.histograms = Histograms::new();
        }
    }

    /// Adds a stage that follows the others. `target_per_s` is its mean rate.
    pub(crate) fn add_stage(&mut self, name: &str, time: Range<Instant>, target_per_s: f64) {
        let name = name.to_owned();
        self.stages.push(Stage { name, time, target_per_s, acked: 0, histograms: Histograms::new() });
    }

    /// Records the latency that a session has seen, in the stage in which the send or read was due.
    pub(crate) fn record(&mut self, measure: Measure, session: SessionNo, intended: Instant, now: Instant) {
        let nanos = now.since(intended).as_nanos() as u64;
        if let Some(index) = self.of_session.get(session) {
            self.transports[usize::from(*index)].histograms.0[measure as usize].saturating_record(nanos);
        }
        // Rounding may put the last send a moment after the end of the last stage.
        if let Some(stage) = self.stages.iter_mut().rfind(|stage| stage.time.start <= intended) {
            stage.histograms.0[measure as usize].saturating_record(nanos);
        }
    }

    /// Counts an ack that arrives now.
    pub(crate) fn acked(&mut self, now: Instant) {
        if let Some(stage) = self.stages.iter_mut().find(|stage| stage.time.contains(&now)) {
            stage.acked += 1;
        }
    }

    pub(crate) fn by_transport(&self, phase: &'static str) -> Vec<TransportRow> {
        let row = |transport: &Transport| TransportRow {
            phase,
            transport: transport.name,
            sessions: transport.sessions,
            latencies: transport.histograms.latencies(),
        };
        self.transports.iter().map(row).collect()
    }

    /// The sending has ended at `stopped`.
    pub(crate) fn by_stage(&self, stopped: Instant) -> Vec<StageRow> {
        let row = |stage: &Stage| {
            let measured: Duration = stage.time.end.min(stopped).since(stage.time.start);
            StageRow {
                name: stage.name.clone(),
                measured_s: measured.as_secs_f64(),
                target_per_s: stage.target_per_s,
                acked_per_s: (!measured.is_zero()).then(|| stage.acked as f64 / measured.as_secs_f64()),
                latencies: stage.histograms.latencies(),
            }
        };
        self.stages.iter().map(row).collect()
    }
}

/// Corrected latency. Each is `None` if nothing was measured.
#[derive(Debug, Serialize)]
struct Latencies {
    ack: Option<Summary>,
    deliver: Option<Summary>,
    read: Option<Summary>,
}

impl Latencies {
    const TITLES: [&str; 6] = ["ack p50", "ack p99", "deliver p50", "deliver p99", "read p50", "read p99"];

    fn cells(&self) -> impl Iterator<Item = String> {
        [&self.ack, &self.deliver, &self.read].into_iter().flat_map(|latency| match latency {
            Some(latency) => [latency.p50_ms, latency.p99_ms].map(millis),
            None => ["-"; 2].map(String::from),
        })
    }
}

/// The latencies of one transport in a phase. A delivery counts for the transport of its receiver.
#[derive(Debug, Serialize)]
pub(crate) struct TransportRow {
    pub(crate) phase: &'static str,
    transport: &'static str,
    sessions: u64,
    #[serde(flatten)]
    latencies: Latencies,
}

/// The results of one stage of the rate.
#[derive(Debug, Serialize)]
pub(crate) struct StageRow {
    name: String,
    measured_s: f64,
    /// The mean over the whole stage.
    target_per_s: f64,
    /// `None` if the run ended before this stage.
    acked_per_s: Option<f64>,
    #[serde(flatten)]
    latencies: Latencies,
}

/// Rows as text cells, for the terminal and for HTML. The first cell names its row.
pub(crate) struct Table {
    pub(crate) titles: Vec<&'static str>,
    pub(crate) rows: Vec<Vec<String>>,
}

impl Table {
    /// Returns `None` if there is nothing to compare.
    pub(crate) fn of_transports(rows: &[TransportRow], phase: &str) -> Option<Self> {
        let cells = |row: &TransportRow| -> Vec<String> {
            [row.transport.to_owned(), count(row.sessions)].into_iter().chain(row.latencies.cells()).collect()
        };
        let rows = Vec::from_iter(rows.iter().filter(|row| row.phase == phase).map(cells));
        (rows.len() > 1).then(|| Self::new(&["transport", "sessions"], rows))
    }

    /// Returns `None` without stages.
    pub(crate) fn of_stages(rows: &[StageRow]) -> Option<Self> {
        let cells = |row: &StageRow| -> Vec<String> {
            let acked = row.acked_per_s.map_or_else(|| "-".into(), |rate| format!("{rate:.1}"));
            let first = [
                row.name.clone(),
                format!("{:.1}", row.measured_s),
                format!("{:.1}", row.target_per_s),
                acked,
            ];
            first.into_iter().chain(row.latencies.cells()).collect()
        };
        let titles = ["stage", "seconds", "target/s", "acked/s"];
        (!rows.is_empty()).then(|| Self::new(&titles, rows.iter().map(cells).collect()))
    }

    fn new(first_titles: &[&'static str], rows: Vec<Vec<String>>) -> Self {
        Self { titles: first_titles.iter().copied().chain(Latencies::TITLES).collect(), rows }
    }

    pub(crate) fn text(&self) -> String {
        let titles = Vec::from_iter(self.titles.iter().copied().map(String::from));
        let mut text = String::new();
        for cells in core::iter::once(&titles).chain(&self.rows) {
            let _ = write!(text, "{:<12}", cells[0]);
            for cell in &cells[1..] {
                let _ = write!(text, " {cell:>11}");
            }
            text.push('\n');
        }
        text
    }
}
