//! Measures how long messages spend in the router loop. It reads the clock only in turns that apply messages: once, and
//! once more for each batch with their answers.

use std::collections::VecDeque;
use std::time::Duration;

use throng_base::Instant;
use throng_router_core::SendTimes;
use throng_runtime::Clock;
use throng_runtime::latency::{Latencies, Recorder, Stage, ThreadKind};
use throng_wire::Timing;
use throng_wire::link::{ToGateway, ToRouter};

pub(crate) struct Meter {
    clock: Clock,
    recorder: Recorder,
    /// Messages applied in this turn.
    applied: u64,
    /// The latest turn that applied messages.
    turn: Applied,
}

/// How long a turn took to apply its messages, and when that ended.
#[derive(Clone, Copy, Debug)]
struct Applied {
    took: Duration,
    at: Instant,
}

/// One entry for each [`Timing`] that is queued for a gateway, in the same order. A timing may wait for many turns if
/// the gateway has no room.
#[derive(Debug, Default)]
pub(crate) struct Unsent {
    /// The turn of each timing, and its number of messages.
    earlier: VecDeque<Option<(Applied, u64)>>,
    /// The numbers of messages in the timings of this turn.
    new: Vec<Option<u64>>,
}

impl Unsent {
    /// Notes a timing that another loop has completed and counted.
    pub(crate) fn add_relayed(&mut self) {
        self.new.push(None);
    }
}

/// A batch that is about to be passed to a gateway: its number of timings, and the time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HandOver {
    timings: usize,
    at: Instant,
}

impl Meter {
    pub(crate) fn new(clock: Clock, latencies: &Latencies) -> Self {
        let turn = Applied { took: Duration::ZERO, at: Instant::ZERO };
        Self { clock, recorder: latencies.recorder(ThreadKind::Router), applied: 0, turn }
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

    /// Notes messages that were applied in this turn. Returns what to queue for their gateway before their answers.
    pub(crate) fn applied(&mut self, times: &SendTimes, unsent: &mut Unsent) -> Option<Timing> {
        if !self.recorder.is_on() {
            return None;
        }
        self.recorder.record(Stage::Propose, times.propose, times.sends);
        self.recorder.record(Stage::LocalSync, times.local_sync, times.sends);
        self.recorder.record(Stage::Quorum, times.quorum, times.sends);
        self.applied += times.sends;
        unsent.new.push(Some(times.sends));
        let [propose, local_sync, quorum] =
            [times.propose, times.local_sync, times.quorum].map(Timing::micros);
        Some(Timing { sends: times.sends as u32, propose, local_sync, quorum, apply: 0, fan_out: 0 })
    }

    /// Notes that all effects of the turn that began at `began` are known.
    pub(crate) fn drained(&mut self, began: Instant) {
        if self.applied > 0 {
            let at = self.clock.now();
            self.turn = Applied { took: at.since(began), at };
            self.recorder.record(Stage::Apply, self.turn.took, std::mem::take(&mut self.applied));
        }
    }

    /// Completes the timings in the next batch for a gateway. If it accepts the batch, call [`Meter::handed_over`].
    pub(crate) fn complete(&self, batch: &mut [ToGateway], unsent: &mut Unsent) -> Option<HandOver> {
        unsent.earlier.extend(unsent.new.drain(..).map(|sends| Some((self.turn, sends?))));
        unsent.earlier.front()?;
        let mut hand_over = HandOver { timings: 0, at: self.clock.now() };
        let timings = batch.iter_mut().filter_map(|message| match message {
            ToGateway::Timing(timing) => Some(timing),
            _ => None,
        });
        for (timing, own) in timings.zip(&unsent.earlier) {
            if let Some((turn, _)) = own {
                timing.apply = Timing::micros(turn.took);
                timing.fan_out = Timing::micros(hand_over.at.since(turn.at));
            }
            hand_over.timings += 1;
        }
        Some(hand_over)
    }

    /// Notes that a gateway or its link has accepted a batch.
    pub(crate) fn handed_over(&mut self, hand_over: HandOver, unsent: &mut Unsent) {
        for (turn, sends) in unsent.earlier.drain(..hand_over.timings).flatten() {
            self.recorder.record(Stage::FanOut, hand_over.at.since(turn.at), sends);
        }
    }

    /// Ends a turn.
    pub(crate) fn end_turn(&mut self, began: Instant) {
        self.recorder.publish(began);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_timing_that_waits_for_room_keeps_its_turn_and_is_counted_once() {
        let clock = Clock::new();
        let latencies = Latencies::default();
        let mut unsent = Unsent::default();
        let mut meter = Meter::new(clock, &latencies);
        let zero = Duration::ZERO;
        let mut batch = Vec::new();
        for began in [Instant::ZERO, clock.now()] {
            let times = SendTimes { sends: 3, propose: zero, local_sync: zero, quorum: zero };
            batch.extend(meter.applied(&times, &mut unsent).map(ToGateway::Timing));
            meter.drained(began);
            meter.complete(&mut batch, &mut unsent); // the gateway has no room
        }
        let hand_over = meter.complete(&mut batch, &mut unsent).expect("there are timings");
        meter.handed_over(hand_over, &mut unsent);
        let [ToGateway::Timing(first), ToGateway::Timing(second)] = batch[..] else { panic!("{batch:?}") };
        assert!(first.apply >= 1_000_000, "the clock starts at one second: {first:?}");
        assert!(first.fan_out >= second.fan_out, "{first:?} {second:?}");
        drop(meter);
        let mut totals = std::collections::BTreeMap::new();
        latencies.add_to(&mut totals);
        assert_eq!(totals[&(Stage::FanOut, ThreadKind::Router)].len(), 6);
    }
}
