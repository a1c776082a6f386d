//! Records a run for its report: intervals of latency, the live view, and the server's side.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::ClientEvent;

use super::cli::Common;
use crate::exit::Failure;
use crate::fleet::{Fleet, SessionNo};
use crate::hlog::{Interval, Stream};
use crate::latency::Latency;
use crate::live::Live;
use crate::output;
use crate::report::Report;
use crate::server::{Breakdown, Moment, Probe, Server, Watch};
use crate::timeline::Timeline;

/// The parts of a run that differ in what is measured.
#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    SetUp,
    WarmUp,
    Measuring,
    Finishing,
}

pub(super) struct Observer {
    pub(super) live: Live,
    pub(super) timeline: Timeline,
    pub(super) hlog: Option<Stream>,
    watch: Option<Watch>,
    probe: Option<Probe>,
    state: State,
    pub(super) started: Instant,
    /// Start of the measured part, and its planned end.
    from: Instant,
    until: Option<Instant>,
}

impl Observer {
    /// Checks the output files and the operations ports.
    pub(super) fn new(common: &Common, fleet: &Fleet) -> Result<Self, Failure> {
        let Common { json, hlog, hgrm, html, .. } = common;
        output::check(&[("--json", json), ("--hlog", hlog), ("--hgrm", hgrm), ("--html", html)])?;
        let watch = (!common.ops.is_empty()).then(|| Watch::start(&common.ops, &|| fleet.is_interrupted()));
        let watch = watch.transpose()?;
        let hlog = hlog.clone().map(Stream::start).transpose();
        Ok(Self {
            live: Live::new(common.quiet),
            timeline: Timeline::default(),
            hlog: hlog
                .map_err(|error| Failure::preflight(format!("cannot start a thread for --hlog: {error}")))?,
            watch,
            probe: None,
            state: State::SetUp,
            started: fleet.now(),
            from: Instant::ZERO,
            until: None,
        })
    }

    /// Notes that sending starts now. The warm-up ends at `from`.
    pub(super) fn begin(&mut self, from: Instant, until: Option<Instant>) {
        self.state = State::WarmUp;
        self.from = from;
        self.until = until;
        self.probe = self.watch.is_some().then(|| Probe::new(from));
        self.request(Moment::Before);
    }

    /// Notes that sending has ended. Further calls have no effect.
    pub(super) fn end(&mut self) {
        if matches!(self.state, State::WarmUp | State::Measuring) {
            self.state = State::Finishing;
            self.request(Moment::After);
        }
    }

    /// Whether the run has got past its set-up.
    pub(super) fn has_begun(&self) -> bool {
        self.state != State::SetUp
    }

    fn request(&mut self, moment: Moment) {
        if let Some(watch) = &mut self.watch {
            watch.request(moment);
        }
    }

    /// Does everything that is due. Returns when to call this again.
    pub(super) fn due(&mut self, fleet: &mut Fleet, now: Instant) -> Option<Instant> {
        if self.state == State::WarmUp && now >= self.from {
            self.state = State::Measuring;
            self.request(Moment::Measuring);
        }
        if self.until.is_some_and(|until| now >= until) {
            self.end();
        }
        match self.state {
            State::WarmUp | State::Measuring => self.probe.as_mut().map(|probe| probe.due(fleet, now)),
            State::SetUp | State::Finishing => None,
        }
    }

    pub(super) fn event(&mut self, fleet: &Fleet, session: SessionNo, event: &ClientEvent) {
        match (&mut self.probe, event) {
            (Some(probe), ClientEvent::Pong { nonce }) => probe.answered(session, *nonce, fleet.now()),
            (Some(probe), ClientEvent::Connected(_)) => probe.reconnected(session),
            _ => {}
        }
    }

    /// Takes the values that were recorded between two times since the start of the run.
    pub(super) fn interval(
        &mut self,
        kind: &'static str,
        latency: &mut Latency,
        from: Duration,
        to: Duration,
    ) {
        // Nothing is recorded during the warm-up.
        let from = from.max(self.from.since(self.started)).min(to);
        latency.take_interval(|histogram| {
            self.timeline.add(kind, from, to, histogram);
            if let Some(hlog) = self.hlog.as_mut().filter(|_| !histogram.is_empty()) {
                hlog.add(Interval {
                    tag: kind.into(),
                    from,
                    length: to - from,
                    histogram: histogram.clone(),
                });
            }
        });
    }

    /// Describes the current part for the live view.
    pub(super) fn part(&self, fleet: &Fleet, now: Instant) -> String {
        match (self.state, self.until) {
            (State::SetUp, _) if fleet.open() < fleet.len() => "connecting".into(),
            (State::SetUp, _) => "setting up".into(),
            (State::WarmUp, _) => "warming up".into(),
            (State::Measuring, None) => "measuring".into(),
            (State::Measuring, Some(until)) => {
                format!("measuring, {:.0} s left", until.since(now).as_secs_f64())
            }
            (State::Finishing, _) => "waiting for answers and checking".into(),
        }
    }

    /// Takes the status pages of the last phase, without stages.
    pub(super) fn take_pages(&mut self, fleet: &Fleet) -> Option<Server> {
        self.end();
        let nodes = self.watch.as_mut()?.take_pages(&|| fleet.is_interrupted());
        Some(Server { nodes, breakdown: Breakdown::new(&[], None, None) })
    }

    /// Adds the recordings to the report. The sessions must still be open, because the nodes count them.
    pub(super) fn fill(&mut self, fleet: &Fleet, report: &mut Report) {
        self.end();
        self.timeline.finish();
        report.latency = core::mem::take(&mut self.timeline);
        let Some(watch) = self.watch.take() else { return };
        let has_acks = report.phases.last().is_some_and(|phase| phase.acked > 0);
        let (nodes, histograms) = watch.finish(has_acks, &|| fleet.is_interrupted());
        let client = report.phases.last().map(|phase| phase.ack.uncorrected.clone());
        let round_trip = self.probe.as_ref().and_then(Probe::round_trip);
        report.server = Some(Server { nodes, breakdown: Breakdown::new(&histograms, round_trip, client) });
    }
}
