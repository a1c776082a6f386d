//! Passes the events of all sessions to the part of the run that they belong to.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{Answer, ClientEvent};
use throng_wire::ChannelId;

use super::chats::Chats;
use super::reads::Reads;
use super::set_up::SetUp;
use crate::fleet::SessionNo;
use crate::latency::Latency;
use crate::profile::Workload;
use crate::scenario::sender::Sender;
use crate::scenario::stage::{Act, Stage};

/// Longest wait in the parts of a run that have no schedule.
pub(super) const STEP: Duration = Duration::from_millis(2);

/// Interval at which all channels are checked for missing deliveries while draining.
const CHECK_EVERY: Duration = Duration::from_millis(50);

/// If no delivery arrives for this long, the missing ones count as lost instead of late. A client repeats an unanswered
/// request after 10 s.
const STALLED_AFTER: Duration = Duration::from_secs(15);

/// The current part of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Connect,
    SetUp,
    Send { until: Instant },
    Drain,
}

/// The simulated users.
pub(super) struct Users<'a> {
    pub(super) workload: &'a Workload,
    pub(super) part: Part,
    pub(super) chats: Chats,
    pub(super) sender: Sender,
    pub(super) reads: Reads,
    set_up: SetUp,
    /// Why the sending cannot start.
    pub(super) failed: Option<String>,
    elapsed: Duration,
    last_delivery: Instant,
    next_check: Instant,
}

impl<'a> Users<'a> {
    pub(super) fn new(workload: &'a Workload, chats: Chats, sender: Sender, reads: Reads) -> Self {
        Self {
            workload,
            part: Part::Connect,
            set_up: SetUp::new(&chats),
            chats,
            sender,
            reads,
            failed: None,
            elapsed: Duration::ZERO,
            last_delivery: Instant::ZERO,
            next_check: Instant::ZERO,
        }
    }

    /// Describes what has not arrived yet.
    pub(super) fn missing(&self) -> String {
        let deliveries: u64 = self.chats.missing(&self.sender.lanes).sum();
        let (acks, pages) = (self.sender.unanswered(), self.reads.unanswered());
        format!("{acks} acks, {deliveries} deliveries and {pages} pages were missing")
    }

    /// Whether the server has answered everything and has stopped delivering. Overload does not explain that.
    pub(super) fn has_stalled(&self, stage: &Stage) -> bool {
        let is_silent = stage.fleet.now().since(self.last_delivery) >= STALLED_AFTER;
        is_silent && self.is_answered() && stage.fleet.open() == stage.fleet.len()
    }

    fn is_answered(&self) -> bool {
        self.reads.unanswered() == 0 && self.sender.is_quiet()
    }

    fn fail(&mut self, why: String) {
        self.failed.get_or_insert(why);
    }

    /// Handles an event of a member.
    fn member_event(&mut self, stage: &mut Stage, member: usize, event: &ClientEvent) {
        match event {
            ClientEvent::Delivered { event, .. } => {
                self.last_delivery = stage.fleet.now();
                self.chats.deliver(&mut self.sender, self.last_delivery, member, event);
            }
            ClientEvent::Answered { .. } => self.set_up.joined(member, self.chats.members_with(member)),
            ClientEvent::Subscribed { messages: 1.., .. } if self.part == Part::SetUp => {
                let run = stage.identities.run_id();
                self.fail(format!("run id {run:?} was used before on this cluster; choose another --run-id"));
            }
            ClientEvent::Subscribed { head, .. } => self.set_up.subscribed(&mut self.chats, member, *head),
            ClientEvent::SubscriptionEnded { code, .. } if self.part == Part::SetUp => {
                self.fail(format!("cannot subscribe to a channel: {code}"));
            }
            ClientEvent::SubscriptionEnded { .. } | ClientEvent::Reset { .. } => {
                self.sender.checks.resets += 1
            }
            _ => self.sender.answered(stage, member, event),
        }
    }
}

/// The channel of an event that concerns one member.
fn channel_of(event: &ClientEvent) -> Option<ChannelId> {
    match *event {
        ClientEvent::Delivered { channel, .. }
        | ClientEvent::Acked { channel, .. }
        | ClientEvent::RepeatAcked { channel, .. }
        | ClientEvent::SendFailed { channel, .. }
        | ClientEvent::Subscribed { channel, .. }
        | ClientEvent::SubscriptionEnded { channel, .. }
        | ClientEvent::Reset { channel, .. }
        | ClientEvent::Answered { result: Ok(Answer::Channel { channel, .. }), .. } => Some(channel),
        _ => None,
    }
}

impl Act for Users<'_> {
    fn event(&mut self, stage: &mut Stage, session: SessionNo, event: ClientEvent) {
        if let Some(member) = channel_of(&event).and_then(|channel| self.chats.member(session, channel)) {
            return self.member_event(stage, member, &event);
        }
        match event {
            ClientEvent::Connected(terms) if self.part == Part::Connect => {
                if let Err(why) = self.workload.check_limits(&terms) {
                    self.fail(format!("{why:#}"));
                }
            }
            ClientEvent::Answered { result: Err(error), .. } if self.part == Part::SetUp => {
                self.fail(format!("cannot create or join a channel: {error}"));
            }
            ClientEvent::Answered { request, result } => {
                self.reads.answer(
                    &mut self.sender,
                    &self.chats,
                    stage.fleet.now(),
                    (session, request),
                    result,
                );
            }
            _ => {}
        }
    }

    fn due(&mut self, stage: &mut Stage, now: Instant) -> Option<Instant> {
        self.elapsed = stage.elapsed();
        let latest = match self.part {
            Part::Connect => return None,
            Part::SetUp => {
                self.set_up.due(stage, &self.chats, &self.sender.lanes);
                return Some(now + STEP);
            }
            Part::Send { until } if now < until => until,
            Part::Send { .. } | Part::Drain => now + STEP,
        };
        let send = self.sender.due(stage, now);
        let read = self.reads.due(stage, &self.chats, &self.sender.lanes, now);
        [send, read, Some(latest)].into_iter().flatten().min()
    }

    fn is_over(&mut self, stage: &Stage, now: Instant) -> bool {
        match self.part {
            Part::Connect => false,
            Part::SetUp => self.set_up.subscribed == self.sender.lanes.len() || self.failed.is_some(),
            Part::Send { until } => {
                stage.fleet.is_finishing()
                    || (now >= until && self.sender.is_spent() && self.reads.is_spent())
            }
            Part::Drain if now < self.next_check => false,
            Part::Drain => {
                self.next_check = now + CHECK_EVERY;
                self.is_answered() && self.chats.missing(&self.sender.lanes).all(|missing| missing == 0)
            }
        }
    }

    fn line(&mut self) -> String {
        if let Part::Connect | Part::SetUp = self.part {
            return format!("subscribed {}/{}", self.set_up.subscribed, self.sender.lanes.len());
        }
        format!(
            "{}  delivered {} {}  read {} {}",
            self.sender.line(self.elapsed),
            self.chats.delivered,
            self.chats.latency.interval_line(),
            self.reads.answered,
            self.reads.latency.interval_line()
        )
    }

    fn take_interval(&mut self, take: &mut dyn FnMut(&'static str, &mut Latency)) {
        take("ack", &mut self.sender.ack);
        take("deliver", &mut self.chats.latency);
        take("read", &mut self.reads.latency);
    }
}
