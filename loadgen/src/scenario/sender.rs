//! Sends messages: lanes, schedule, copies, acks and their latency.

use std::collections::VecDeque;
use std::time::Duration;

use bytes::Bytes;
use throng_base::{Instant, Rng};
use throng_client_core::ClientEvent;
use throng_wire::{ChannelId, ClientMsgId, Code, Seq};

use super::cli::Load;
use super::driver::Driver;
use crate::acks::Acks;
use crate::check::Checks;
use crate::exit::Failure;
use crate::fleet::SessionNo;
use crate::lane::{Copies, Lane, Remind, Stamp};
use crate::latency::Latency;
use crate::limits::{BACKLOG_MAX, SENDS_PER_TURN};
use crate::pace::Pace;
use crate::profile::Mix;
use crate::report::{Pair, Phase};
use crate::rows::{Measure, Rows};

/// Copies without an answer for this long are sent again, because their connection may have failed.
const REMIND_AFTER: Duration = Duration::from_millis(1500);

/// When sends are due.
pub(super) enum Model {
    /// No sends.
    Off,
    /// A fixed schedule.
    Open(Pace),
    /// A fixed number in flight per lane, until an instant or a number of sends is reached.
    Closed { window: usize, until: Instant, left: u64 },
}

/// All lanes of a run, and their measurements.
pub(super) struct Sender {
    pub(super) lanes: Vec<Lane>,
    pub(super) model: Model,
    pub(super) checks: Checks,
    pub(super) ack: Latency,
    pub(super) rows: Rows,
    /// Chooses lane and size of each send of an open model. Without it, the lanes take turns and all sizes are equal.
    pub(super) mix: Option<Mix>,
    /// Due sends that did not fit into an outbox: lane, size and intended send time.
    backlog: VecDeque<(usize, usize, Instant)>,
    /// Lanes by the slot of their channel. Used if an open model spreads its sends evenly over slots instead of
    /// lanes.
    by_slot: Vec<(u16, usize)>,
    /// Number of sends that an open model has started.
    turn: usize,
    body: usize,
    /// Minimum and maximum number of times to send each message.
    dup: (u32, u32),
    /// When to check the answers to the copies of a send.
    reminders: VecDeque<(Instant, usize, ClientMsgId)>,
    acks: Option<Acks>,
    rng: Rng,
    /// Sends that are due before this instant are not measured.
    pub(super) measure_from: Instant,
    pub(super) measure_until: Instant,
    /// Whether the latencies of the phase are final.
    is_closed: bool,
    /// Whether a phase has begun that the driver's observer does not know yet.
    is_new_phase: bool,
    sent: u64,
    acked: u64,
    /// The numbers of sent, acknowledged and refused messages when the phase began.
    before: (u64, u64, u64),
    measured_acks: u64,
    last_line: (Duration, u64),
    /// Lanes with room in a closed model.
    idle: Vec<usize>,
    pub(super) refused: u64,
    pub(super) last_refusal: Option<Code>,
}

impl Sender {
    /// # Errors
    /// [`Failure`] if the file for acks cannot be opened.
    pub(super) fn new(load: &Load, seed: u64, now: Instant) -> Result<Self, Failure> {
        let acks = load.acks.as_ref().map(|path| Acks::open(path, now)).transpose()?;
        Ok(Self {
            lanes: Vec::new(),
            model: Model::Off,
            checks: Checks::default(),
            ack: Latency::new(),
            rows: Rows::default(),
            mix: None,
            backlog: VecDeque::new(),
            by_slot: Vec::new(),
            turn: 0,
            body: load.body,
            dup: (load.dup_min.max(1), load.dup.max(load.dup_min).max(1)),
            reminders: VecDeque::new(),
            acks,
            rng: Rng::new(seed),
            measure_from: Instant::ZERO,
            measure_until: Instant::ZERO,
            is_closed: false,
            is_new_phase: false,
            sent: 0,
            acked: 0,
            before: (0, 0, 0),
            measured_acks: 0,
            last_line: (Duration::ZERO, 0),
            idle: Vec::new(),
            refused: 0,
            last_refusal: None,
        })
    }

    /// Starts a phase with empty histograms.
    pub(super) fn begin(&mut self, now: Instant, load: &Load, model: Model) {
        self.ack = Latency::new();
        self.rows.reset();
        self.measured_acks = 0;
        self.before = (self.sent, self.acked, self.refused);
        let warmup = load.warmup.min(load.duration / 2);
        self.measure_from = now + warmup;
        self.measure_until = now + load.duration;
        self.is_closed = false;
        self.is_new_phase = true;
        self.idle = match model {
            Model::Closed { .. } => (0..self.lanes.len()).collect(),
            Model::Open(_) | Model::Off => Vec::new(),
        };
        if self.acks.is_some() {
            // The file of acks shows when each shard accepts writes again, so every shard must get sends at a steady
            // pace.
            let slots = self.lanes.iter().map(|lane| lane.channel.slot().0);
            self.by_slot = slots.zip(0..).collect();
            self.by_slot.sort_unstable();
        }
        self.model = model;
    }

    /// Ends a phase. If it ends early, the rate is based on the elapsed time.
    pub(super) fn end(&mut self, now: Instant) {
        self.measure_until = self.measure_until.min(now);
    }

    /// Records how long the unanswered sends have waited, as a lower bound of their latency. Later answers are not
    /// measured. The driver must take another interval after this.
    pub(super) fn close(&mut self, now: Instant) {
        let backlog =
            self.backlog.iter().map(|(lane, _, intended)| (self.lanes[*lane].session, (*intended, None)));
        let waiting = self.lanes.iter().flat_map(|lane| lane.waiting().map(move |send| (lane.session, send)));
        for (session, (intended, sent)) in waiting.chain(backlog) {
            if self.measures(intended) {
                self.ack.record(now.since(intended), now.since(sent.unwrap_or(now)));
                self.rows.record(Measure::Ack, session, intended, now);
            }
        }
        self.is_closed = true;
    }

    /// Whether to record the latency of something that was due at `intended`.
    pub(super) fn measures(&self, intended: Instant) -> bool {
        !self.is_closed && intended >= self.measure_from
    }

    /// Sends everything that is due. Returns when to call this again.
    pub(super) fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        if core::mem::take(&mut self.is_new_phase) {
            driver.observer.begin(self.measure_from, Some(self.measure_until));
        }
        self.retry_backlog(driver, now);
        self.remind(driver, now);
        if let Some(acks) = &mut self.acks {
            acks.flush();
        }
        match &mut self.model {
            Model::Off => {
                driver.observer.end();
                None
            }
            Model::Open(_) => self.due_open(driver, now),
            Model::Closed { .. } => self.due_closed(driver, now),
        }
    }

    /// Sends unanswered copies again.
    fn remind(&mut self, driver: &mut Driver, now: Instant) {
        while let Some(&(_, lane, id)) = self.reminders.front().filter(|(at, ..)| *at <= now) {
            self.reminders.pop_front();
            match self.lanes[lane].remind(id) {
                Remind::Settled => {}
                Remind::GiveUp(copies) => self.checks.copies_given_up += u64::from(copies),
                Remind::Again(body, copies) => {
                    let session = self.lanes[lane].session;
                    let channel = self.lanes[lane].channel;
                    for _ in 0..copies {
                        repeat(driver, session, channel, id, &body);
                    }
                    self.reminders.push_back((now + REMIND_AFTER, lane, id));
                }
            }
        }
    }

    fn due_open(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        for _ in 0..SENDS_PER_TURN {
            let Model::Open(pace) = &mut self.model else { return None };
            if self.backlog.len() >= BACKLOG_MAX {
                return Some(now + Duration::from_millis(10));
            }
            let Some(intended) = pace.take(now) else { return pace.wake() };
            driver.departs(intended);
            let (lane, size) = match (&mut self.mix, self.by_slot.as_slice()) {
                (Some(mix), _) => (mix.sender(), mix.size()),
                (None, []) => (self.turn % self.lanes.len(), self.body),
                (None, by_slot) => (spread(by_slot, self.turn), self.body),
            };
            self.turn += 1;
            if !self.send(driver, lane, size, now, intended) {
                self.backlog.push_back((lane, size, intended));
            }
        }
        Some(now)
    }

    fn due_closed(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        let Model::Closed { window, until, mut left } = self.model else { return None };
        for _ in 0..SENDS_PER_TURN {
            if now >= until || left == 0 {
                self.model = Model::Off;
                return None;
            }
            let Some(&lane) = self.idle.last() else { break };
            let is_full = self.lanes[lane].unanswered() >= window;
            if is_full || !self.send(driver, lane, self.body, now, now) {
                self.idle.pop();
            } else {
                left -= 1;
            }
        }
        self.model = Model::Closed { window, until, left };
        Some(if self.idle.is_empty() { until } else { now })
    }

    fn retry_backlog(&mut self, driver: &mut Driver, now: Instant) {
        for _ in 0..self.backlog.len().min(SENDS_PER_TURN) {
            let Some((lane, size, intended)) = self.backlog.pop_front() else { return };
            if !self.send(driver, lane, size, now, intended) {
                self.backlog.push_front((lane, size, intended));
                return;
            }
        }
    }

    /// Sends one message. Returns false if the outbox is full.
    fn send(
        &mut self,
        driver: &mut Driver,
        lane: usize,
        size: usize,
        now: Instant,
        intended: Instant,
    ) -> bool {
        let to = &mut self.lanes[lane];
        let stamp = Stamp { lane: lane as u32, counter: to.handed, intended, handed: now };
        let words = self.mix.as_ref().and_then(|mix| mix.words.as_deref());
        let body = words.map_or_else(|| stamp.encode(size), |words| stamp.encode_text(size, words));
        let session = to.session;
        let channel = to.channel;
        let published = driver.fleet.act(session, |client, now| client.publish(now, channel, body.clone()));
        let Ok(id) = published else { return false };
        self.sent += 1;
        // Some copies follow the first transmission immediately, others only after its ack.
        let (least, most) = self.dup;
        let all = least - 1 + self.rng.below(u64::from(most - least) + 1) as u32;
        let copies = Copies { all, later: self.rng.below(u64::from(all) + 1) as u32 };
        for _ in copies.later..copies.all {
            repeat(driver, session, channel, id, &body);
        }
        self.checks.copies += u64::from(all);
        self.lanes[lane].sent(now, id, intended, body, copies);
        true
    }

    /// Whether nothing is due and nothing is unanswered.
    pub(super) fn is_quiet(&self) -> bool {
        matches!(self.model, Model::Off)
            && self.backlog.is_empty()
            && self.reminders.is_empty()
            && self.lanes.iter().all(Lane::is_quiet)
    }

    /// Whether due sends wait for room in an outbox.
    pub(super) fn has_backlog(&self) -> bool {
        !self.backlog.is_empty()
    }

    /// Number of due sends without an answer.
    pub(super) fn unanswered(&self) -> usize {
        self.backlog.len() + self.sent.saturating_sub(self.acked + self.refused) as usize
    }

    /// Whether all sends of the phase have been passed to the clients.
    pub(super) fn is_spent(&self) -> bool {
        self.backlog.is_empty()
            && match &self.model {
                Model::Off => true,
                Model::Open(pace) => pace.next().is_none(),
                Model::Closed { .. } => false,
            }
    }

    /// Handles the answer to a send. `lane` is the lane of its session and channel.
    pub(super) fn answered(&mut self, driver: &mut Driver, lane: usize, event: &ClientEvent) {
        let now = driver.fleet.now();
        match *event {
            ClientEvent::Acked { client_msg_id, seq, .. } => {
                self.acked(driver, lane, now, client_msg_id, seq)
            }
            ClientEvent::RepeatAcked { client_msg_id, seq, .. } => {
                let agrees = self.lanes[lane].copy_answered(client_msg_id, seq);
                self.checks.copies_answered += 1;
                self.checks.ack_mismatches += u64::from(agrees != Some(true));
            }
            ClientEvent::SendFailed { client_msg_id, code, .. } => {
                self.lanes[lane].refused(now, client_msg_id);
                self.refused += 1;
                self.last_refusal = Some(code);
                self.checks.lost_track += u64::from(matches!(code, Code::UNKNOWN_OUTCOME | Code::CONFLICT));
                self.idle_again(lane);
            }
            _ => {}
        }
    }

    fn acked(&mut self, driver: &mut Driver, lane: usize, now: Instant, id: ClientMsgId, seq: Seq) {
        let Some(acked) = self.lanes[lane].acked(now, id, seq) else {
            self.checks.ack_mismatches += 1; // an ack for a message that was never sent
            return;
        };
        self.acked += 1;
        // Throughput counts acks that arrive in the measured time. Latency counts sends that were due in it.
        self.measured_acks += u64::from(now >= self.measure_from && now < self.measure_until);
        self.rows.acked(now);
        let session = self.lanes[lane].session;
        if self.measures(acked.intended) {
            self.ack.record(now.since(acked.intended), now.since(acked.sent));
            self.rows.record(Measure::Ack, session, acked.intended, now);
        }
        let channel = self.lanes[lane].channel;
        if let Some(acks) = &mut self.acks {
            acks.record(&channel, acked.intended, now);
        }
        for _ in 0..acked.later {
            repeat(driver, session, channel, id, &acked.body);
        }
        if self.lanes[lane].owed() > 0 {
            self.reminders.push_back((now + REMIND_AFTER, lane, id));
        }
        self.idle_again(lane);
    }

    fn idle_again(&mut self, lane: usize) {
        if let Model::Closed { .. } = self.model
            && self.idle.last() != Some(&lane)
        {
            self.idle.push(lane);
        }
    }

    /// Summary of the phase for the report. A closed model has no `target`.
    pub(super) fn phase(&self, name: &'static str, target: Option<f64>) -> Phase {
        let measured_s = self.measure_until.since(self.measure_from).as_secs_f64();
        let (sent, acked, refused) = self.before;
        Phase {
            name,
            model: if target.is_some() { "open" } else { "closed" },
            target_per_s: target,
            measured_s,
            sent: self.sent - sent,
            acked: self.acked - acked,
            refused: self.refused - refused,
            acked_per_s: self.measured_acks as f64 / measured_s.max(0.001),
            ack: Pair::of(&self.ack),
            deliver: None,
            read: None,
            delivered: 0,
            reads: 0,
            read_events: 0,
        }
    }

    /// Progress, such as `sent 1000 acked 990 (495/s) ack p50 0.8 ms p99 2.0 ms`.
    pub(super) fn line(&mut self, elapsed: Duration) -> String {
        let (since, before) = core::mem::replace(&mut self.last_line, (elapsed, self.acked));
        let rate = (self.acked - before) as f64 / elapsed.saturating_sub(since).as_secs_f64().max(0.001);
        let mut line = format!(
            "sent {}  acked {} ({rate:.0}/s)  ack {}",
            self.sent,
            self.acked,
            self.ack.interval_line()
        );
        if !self.backlog.is_empty() {
            line += &format!("  waiting {}", self.backlog.len());
        }
        if let Some(code) = self.last_refusal {
            line += &format!("  refused {} ({code})", self.refused);
        }
        line
    }
}

/// Chooses the lane of a send so that every range of slots is used evenly. It moves through the slots in steps of the
/// golden section and takes the next channel there, using its lanes in turn. With a simple rotation over all lanes, a
/// shard with few channels would wait long: the last of 64 shards came up after five times the mean.
fn spread(by_slot: &[(u16, usize)], turn: usize) -> usize {
    let target = (turn as u16).wrapping_mul(40_503);
    let first = by_slot.partition_point(|(slot, _)| *slot < target) % by_slot.len();
    let slot = by_slot[first].0;
    let same = by_slot[first..].iter().take_while(|(other, _)| *other == slot).count();
    by_slot[first + (turn / 7) % same].1
}

fn repeat(driver: &mut Driver, session: SessionNo, channel: ChannelId, id: ClientMsgId, body: &[u8]) {
    let body = Bytes::copy_from_slice(body);
    driver.fleet.act(session, |client, now| client.repeat(now, channel, id, body));
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[test]
    fn every_range_of_slots_is_used_evenly() {
        // Two lanes for each of 1,000 channels with random slots.
        let mut rng = Rng::new(5);
        let slots: Vec<u16> = (0..1000).map(|_| rng.below(1 << 16) as u16).collect();
        let mut by_slot: Vec<_> = (0..2000).map(|lane| (slots[lane / 2], lane)).collect();
        by_slot.sort_unstable();
        let mut seen = [0usize; 64];
        let mut used = vec![0u32; 2000];
        let mut longest = 0;
        for turn in 0..20_000 {
            let lane = spread(&by_slot, turn);
            used[lane] += 1;
            let shard = usize::from(slots[lane / 2]) / 1024;
            longest = longest.max(turn - seen[shard]);
            seen[shard] = turn;
        }
        assert!(longest < 3 * 64, "a shard waits for {longest} sends");
        assert!(used.iter().filter(|count| **count > 0).count() > 1500, "both lanes of most channels");
    }

    #[derive(Parser)]
    struct Words {
        #[command(flatten)]
        load: Load,
    }

    fn sender(now: Instant) -> Sender {
        let Words { load } = Words::parse_from(["messenger"]);
        let mut sender = Sender::new(&load, 1, now).expect("no file is written");
        sender.begin(now, &load, Model::Off);
        sender
    }

    #[test]
    fn the_rate_of_an_interrupted_phase_refers_to_the_elapsed_time() {
        // The plan is 20 s, of which the first two are not measured.
        let mut sender = sender(Instant::ZERO);
        sender.measured_acks = 300;
        sender.end(Instant::from_millis(5_000));
        let phase = sender.phase("max", None);
        assert_eq!((phase.measured_s, phase.acked_per_s), (3.0, 100.0));
    }

    #[test]
    fn a_phase_that_is_interrupted_before_it_is_measured_has_no_rate() {
        let mut sender = sender(Instant::ZERO);
        sender.end(Instant::from_millis(1_000));
        let phase = sender.phase("max", None);
        assert_eq!((phase.measured_s, phase.acked_per_s), (0.0, 0.0));
    }

    #[test]
    fn unanswered_sends_count_with_the_time_that_they_have_waited() {
        let mut sender = sender(Instant::ZERO);
        let at = Instant::from_millis;
        let mut lane = Lane::new(0, ChannelId::NIL);
        for (id, due) in [(1, at(1_000)), (2, at(3_000))] {
            lane.sent(due, ClientMsgId(id), due, Bytes::new(), Copies::default());
        }
        sender.lanes.push(lane);
        sender.backlog.push_back((0, 0, at(4_000)));
        sender.close(at(10_000));
        let ack = sender.ack.corrected();
        assert_eq!((ack.count, (ack.max_ms / 1000.0).round()), (2, 7.0), "without the warm-up");
        assert!(!sender.measures(at(3_000)), "a late ack must not count again");
    }

    #[test]
    fn one_lane_is_enough() {
        assert!((0..100).all(|turn| spread(&[(9, 0)], turn) == 0));
    }
}
