//! Measures how long messages spend in a gateway loop. It reads the clock only in turns that pass on messages, and never
//! for a single message.
//!
//! ```text
//!   arrived ─ decode ─► handed over ─ link or queues, and the leader's stages ─► answered ─ socket write ─► written
//! ```

mod absence;
mod sampler;

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use throng_base::Instant;
use throng_gateway_core::SendReport;
use throng_runtime::Clock;
use throng_runtime::follow::{Followed, Hop};
use throng_runtime::latency::{Recorder, Stage, ThreadKind};
use throng_wire::link::{Answer, Reply, ToGateway, ToRouter};
use throng_wire::{ChannelId, NodeId, Seq};

use crate::handle::LoopStats;
use crate::journal::Sample;
use crate::limits::{DECODES_KEPT, SAMPLE_EVERY_MAX, SAMPLES_MAX, SAMPLES_WANTED};
use absence::Absence;
pub(crate) use absence::Reading;
use sampler::Sampler;

/// A turn that has passed on messages.
#[derive(Clone, Copy, Debug, Default)]
struct Turn {
    began: Instant,
    /// How long its messages may have waited before that.
    unread: Duration,
    decode: Duration,
}

pub(crate) struct Meter {
    clock: Clock,
    recorder: Recorder,
    /// Messages that take longer than this are slow.
    objective: Duration,
    /// The node whose router is in this process.
    home: Option<NodeId>,
    pub(crate) absence: Absence,
    /// Messages for routers since the last hand-over.
    sends: u64,
    /// Those of them that have waited for a stall, and for how long.
    stalled: (u64, Duration),
    /// The latest turns that passed on messages, oldest first.
    decodes: VecDeque<Turn>,
    /// Messages that were answered in this turn. The limit on requests in flight bounds their number.
    answered: Vec<SendReport>,
    /// When this turn took its first messages from a router. It reads from clients before that.
    taken: Option<Instant>,
    /// The longest time that answers of the local router have waited for this turn.
    queued: Duration,
    /// Copies of events that the machine had queued for sessions at the last measurement.
    deliveries: u64,
    in_time: Sampler,
    slow: Sampler,
    /// Slow probes are sampled separately, so that they represent no messages.
    slow_probes: Sampler,
    followed: Option<Arc<Followed>>,
    /// Followed messages that were answered in this second, at most [`SAMPLES_MAX`].
    followed_sends: Vec<Sample>,
    /// Followed messages that have arrived for subscribers in this turn, at most [`SAMPLES_MAX`].
    followed_events: Vec<(ChannelId, Seq)>,
}

impl Meter {
    pub(crate) fn new(
        clock: Clock,
        stats: &LoopStats,
        thread_kind: ThreadKind,
        objective: Duration,
        home: Option<NodeId>,
        followed: Option<Arc<Followed>>,
    ) -> Self {
        Self {
            clock,
            recorder: stats.latencies.recorder(thread_kind),
            objective,
            home,
            absence: Absence::new(clock.now(), objective),
            sends: 0,
            stalled: (0, Duration::ZERO),
            decodes: VecDeque::new(),
            answered: Vec::new(),
            taken: None,
            queued: Duration::ZERO,
            deliveries: 0,
            in_time: Sampler::new(),
            slow: Sampler::new(),
            slow_probes: Sampler::new(),
            followed,
            followed_sends: Vec::new(),
            followed_events: Vec::new(),
        }
    }

    /// Notes a timer that was due at `due` and is handled now.
    pub(crate) fn timer(&mut self, now: Instant, due: Instant) {
        self.recorder.record(Stage::LoopDelay, now.since(due), 1);
    }

    /// Notes a message for a router, in the turn that began at `began`.
    pub(crate) fn note_request(&mut self, began: Instant, message: &ToRouter) {
        if let ToRouter::Request(request) = message
            && message.is_send()
        {
            self.sends += 1;
            let waited = self.absence.of_message(request.user, began);
            if waited > self.absence.of_turn() {
                self.stalled = (self.stalled.0 + 1, waited);
            }
        }
    }

    /// Notes that the messages of the turn that began at `began` are about to be passed to the routers.
    pub(crate) fn hand_over(&mut self, began: Instant) {
        if self.sends == 0 {
            return;
        }
        let decode = self.clock.now().since(began);
        let unread = self.absence.of_turn();
        let (stalled, stall) = std::mem::take(&mut self.stalled);
        self.recorder.record(Stage::Decode, unread + decode, std::mem::take(&mut self.sends) - stalled);
        self.recorder.record(Stage::Decode, stall + decode, stalled);
        if self.decodes.len() == DECODES_KEPT {
            self.decodes.pop_front();
        }
        self.decodes.push_back(Turn { began, unread, decode });
    }

    /// Notes messages from a router. `handed` is when a router of this process passed them on.
    pub(crate) fn note_arrival(&mut self, handed: Option<std::time::Instant>, messages: &[ToGateway]) {
        let taken = *self.taken.get_or_insert_with(|| self.clock.now());
        if let Some(followed) = &self.followed {
            let events = messages.iter().filter_map(|message| match message {
                ToGateway::Deliver { channel, event, .. } => event.origin.map(|_| (*channel, event.seq)),
                _ => None,
            });
            let room = SAMPLES_MAX - self.followed_events.len();
            self.followed_events.extend(events.filter(|event| followed.contains(*event)).take(room));
        }
        let Some(handed) = handed else { return };
        let is_ack = |message: &&ToGateway| {
            matches!(message, ToGateway::Reply(Reply { result: Ok(Answer::Published(_)), .. }))
        };
        let acks = messages.iter().filter(is_ack).count() as u64;
        if acks > 0 {
            let queued = taken.since(self.clock.from_std(handed));
            self.recorder.record(Stage::GatewayQueue, queued, acks);
            self.queued = self.queued.max(queued);
        }
    }

    /// Notes a message that was answered in this turn.
    pub(crate) fn answered(&mut self, report: SendReport) {
        self.answered.push(report);
    }

    /// Ends a turn: everything queued in it was offered to the sockets. `deliveries` counts the copies of events that
    /// were queued since the start of the loop.
    pub(crate) fn end_turn(&mut self, began: Instant, deliveries: u64) {
        let new = deliveries - std::mem::replace(&mut self.deliveries, deliveries);
        let taken = self.taken.take().unwrap_or(began);
        if new > 0 || !self.answered.is_empty() {
            let write = self.clock.now().since(taken);
            self.recorder.record(Stage::Delivery, write, new);
            self.record_answered(taken, write);
            if let Some(followed) = &self.followed {
                for &message in &self.followed_events {
                    let ended = SystemTime::now();
                    followed.note(Hop { name: "deliver", message, ended, took: write, error: None });
                }
            }
        }
        self.followed_events.clear();
        self.recorder.publish(began);
    }

    /// Records the messages whose answers were taken at `taken` and written within `write`.
    fn record_answered(&mut self, taken: Instant, write: Duration) {
        let queued = std::mem::take(&mut self.queued);
        let mut acks = 0;
        for report in self.answered.drain(..) {
            let turn = turn_at(&self.decodes, report.since);
            let unread = turn.unread.max(self.absence.of_message(report.user, report.since));
            let waited = unread + taken.since(report.since);
            let is_local = self.home == Some(report.node);
            let stages = || {
                let decode = (unread + turn.decode).min(waited);
                split(&report, (decode, waited, write), is_local.then_some(queued))
            };
            let sample = || sample(&report, unread, stages(), self.clock);
            let is_slow = waited + write > self.objective;
            if report.is_probe {
                if is_slow {
                    self.slow_probes.offer(sample);
                }
                continue;
            }
            self.absence.note_answer(taken, report.user, report.since);
            if report.refusal.is_none() {
                acks += 1;
                self.recorder.record(Stage::Message, waited + write, 1);
                if !is_local {
                    self.recorder.record(Stage::Link, stages()[Stage::Link as usize], 1);
                }
            }
            if let (Some(followed), Some(seq)) = (&self.followed, report.seq)
                && followed.contains((report.channel, seq))
                && self.followed_sends.len() < SAMPLES_MAX
            {
                self.followed_sends.push(Sample { weight: 0.0, ..sample() });
            }
            match (is_slow, report.refusal) {
                (true, _) => self.slow.offer(sample),
                (false, None) => self.in_time.offer(sample),
                (false, Some(_)) => {} // a quick refusal says nothing about latency
            }
        }
        self.recorder.record(Stage::SocketWrite, write, acks);
    }

    /// Returns the followed messages that were answered since the last call.
    pub(crate) fn take_followed(&mut self) -> Vec<Sample> {
        std::mem::take(&mut self.followed_sends)
    }

    /// Returns the samples since the last call.
    pub(crate) fn take_samples(&mut self) -> Vec<Sample> {
        self.answered.shrink_to(DECODES_KEPT);
        self.absence.forget_stalls();
        let mut samples = self.in_time.take(|seen| (seen / SAMPLES_WANTED).clamp(1, SAMPLE_EVERY_MAX));
        samples.extend(self.slow.take(|_| 1));
        samples.extend(self.slow_probes.take(|_| 1));
        samples
    }
}

/// Returns the turn that began at `began`. Its times are zero if that was too long ago.
fn turn_at(decodes: &VecDeque<Turn>, began: Instant) -> Turn {
    // Most answers are for one of the last few turns.
    let found = decodes.iter().rev().find(|turn| turn.began <= began);
    found.filter(|turn| turn.began == began).copied().unwrap_or_default()
}

/// Splits the time of a message into its stages. `waited` is the time from its arrival until that of its answer, and
/// `queued` the wait in the gateway's queue if the answer came from the local router.
fn split(
    report: &SendReport,
    (decode, waited, write): (Duration, Duration, Duration),
    queued: Option<Duration>,
) -> [Duration; 10] {
    let at_leader = report.timing.unwrap_or_default().stages();
    let between = waited.saturating_sub(decode + at_leader.iter().sum::<Duration>());
    let (link, router_queue, gateway_queue) = match queued.map(|queued| queued.min(between)) {
        Some(queued) => (Duration::ZERO, between - queued, queued),
        None => (between, Duration::ZERO, Duration::ZERO),
    };
    let [propose, local_sync, quorum, apply, fan_out] = at_leader;
    [decode, link, router_queue, propose, local_sync, quorum, apply, fan_out, gateway_queue, write]
}

/// `unread` is the time that the message waited before it was read.
fn sample(report: &SendReport, unread: Duration, stages: [Duration; 10], clock: Clock) -> Sample {
    let arrived = SystemTime::now() - clock.now().since(report.since) - unread;
    let unix_us = arrived.duration_since(SystemTime::UNIX_EPOCH).map_or(0, |since| since.as_micros() as u64);
    let SendReport { user, channel, seq, node, refusal, is_probe, .. } = *report;
    Sample { unix_us, user, channel, seq, leader: node, stages, refusal, is_probe, weight: 1.0 }
}
