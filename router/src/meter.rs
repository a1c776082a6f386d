//! Measures how long messages spend in the router loop. It reads the clock only in turns that apply messages: once, and
//! once more for each batch with their answers.

use std::time::Duration;

use throng_base::Instant;
use throng_router_core::SendTimes;
use throng_runtime::Clock;
use throng_runtime::latency::{Latencies, Part, Recorder, Stage};
use throng_wire::Timing;
use throng_wire::link::{ToGateway, ToRouter};

pub(crate) struct Meter {
    clock: Clock,
    recorder: Recorder,
    /// Messages applied in this turn.
    applied: u64,
    /// How long the latest turn with messages took to apply them, and when that ended.
    apply: (Duration, Instant),
}

impl Meter {
    pub(crate) fn new(clock: Clock, latencies: &Latencies) -> Self {
        let recorder = latencies.recorder(Part::Router);
        Self { clock, recorder, applied: 0, apply: (Duration::ZERO, Instant::ZERO) }
    }

    /// Notes a timer that was due at `due` and is handled now.
    pub(crate) fn timer(&mut self, now: Instant, due: Instant) {
        self.recorder.record(Stage::LoopDelay, now.since(due), 1);
    }

    /// Notes messages that a gateway loop of this process passed on at `handed`.
    pub(crate) fn note_messages(&mut self, now: Instant, handed: std::time::Instant, messages: &[ToRouter]) {
        if self.recorder.is_on() {
            let sends = messages.iter().filter(|message| message.is_send()).count() as u64;
            self.recorder.record(Stage::RouterQueue, now.since(self.clock.from_std(handed)), sends);
        }
    }

    /// Notes messages that were applied in this turn. Returns what to send to their gateway before their answers.
    pub(crate) fn applied(&mut self, times: &SendTimes) -> Option<Timing> {
        if !self.recorder.is_on() {
            return None;
        }
        self.recorder.record(Stage::Propose, times.propose, times.sends);
        self.recorder.record(Stage::LocalSync, times.local_sync, times.sends);
        self.recorder.record(Stage::Quorum, times.quorum, times.sends);
        self.applied += times.sends;
        let [propose, local_sync, quorum] =
            [times.propose, times.local_sync, times.quorum].map(Timing::micros);
        Some(Timing { sends: times.sends as u32, propose, local_sync, quorum, apply: 0, fan_out: NOT_YET })
    }

    /// Notes that all effects of the turn that began at `began` are known.
    pub(crate) fn drained(&mut self, began: Instant) {
        if self.applied > 0 {
            let now = self.clock.now();
            self.apply = (now.since(began), now);
            self.recorder.record(Stage::Apply, self.apply.0, std::mem::take(&mut self.applied));
        }
    }

    /// Completes the timings in a batch that is about to be passed to a gateway or its link.
    pub(crate) fn hand_over(&mut self, batch: &mut [ToGateway]) {
        if !self.recorder.is_on() {
            return;
        }
        let ((apply, applied_at), mut fan_out, mut sends) = (self.apply, None, 0);
        for message in batch {
            if let ToGateway::Timing(timing @ Timing { fan_out: NOT_YET, .. }) = message {
                let fan_out = *fan_out.get_or_insert_with(|| self.clock.now().since(applied_at));
                (timing.apply, timing.fan_out) = (Timing::micros(apply), Timing::micros(fan_out));
                sends += u64::from(timing.sends);
            }
        }
        self.recorder.record(Stage::FanOut, fan_out.unwrap_or_default(), sends);
    }

    /// Ends a turn.
    pub(crate) fn end_turn(&mut self, began: Instant) {
        self.recorder.publish(began);
    }
}

/// Marks a timing that is not complete. A batch that a gateway had no room for passes [`Meter::hand_over`] again.
const NOT_YET: u32 = u32::MAX;
