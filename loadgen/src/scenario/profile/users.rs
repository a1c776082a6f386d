//! Passes the events of all sessions to the part of the run that they belong to.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::ClientEvent;
use throng_wire::frame::{Answer, Channel};

use super::chats::Chats;
use super::devices::Devices;
use super::hints::Hints;
use super::kind::Kind;
use super::reads::Reads;
use super::set_up::SetUp;
use super::throttle::Throttle;
use crate::fleet::SessionNo;
use crate::latency::Latency;
use crate::profile::Workload;
use crate::scenario::driver::{Driver, Task};
use crate::scenario::sender::{Model, Sender};

/// Longest wait in the parts of a run that have no schedule.
pub(super) const STEP: Duration = Duration::from_millis(2);

/// Interval at which all channels are checked for missing deliveries while draining.
const CHECK_EVERY: Duration = Duration::from_millis(50);

/// If no delivery arrives for this long, the missing ones count as lost instead of late. A client repeats an unanswered
/// request after 10 s.
const STALLED_AFTER: Duration = Duration::from_secs(15);

/// The current part of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Connect,
    SetUp,
    /// Random schedules last `until` their planned end. Others end with their last send.
    Send {
        until: Option<Instant>,
    },
    Drain,
}

/// The simulated users.
pub(super) struct Users<'a> {
    kind: &'static Kind,
    /// The profile whose values must be within the gateways' limits.
    pub(super) workload: Option<&'a Workload>,
    pub(super) state: State,
    pub(super) chats: Chats,
    pub(super) sender: Sender,
    pub(super) reads: Option<Reads>,
    pub(super) hints: Option<Hints>,
    pub(super) devices: Option<Devices>,
    pub(super) throttle: Option<Throttle>,
    /// The fewest requests per second that a gateway allows a session.
    pub(super) allowed: f64,
    set_up: SetUp,
    /// Why the sending cannot start.
    pub(super) failed: Option<String>,
    elapsed: Duration,
    last_delivery: Instant,
    next_check: Instant,
}

impl<'a> Users<'a> {
    pub(super) fn new(
        kind: &'static Kind,
        workload: Option<&'a Workload>,
        chats: Chats,
        sender: Sender,
    ) -> Self {
        Self {
            kind,
            workload,
            state: State::Connect,
            set_up: SetUp::new(kind.audit, &chats),
            chats,
            sender,
            reads: None,
            hints: None,
            devices: None,
            throttle: None,
            allowed: f64::MAX,
            failed: None,
            elapsed: Duration::ZERO,
            last_delivery: Instant::ZERO,
            next_check: Instant::ZERO,
        }
    }

    /// Ends the schedules and begins to drain.
    pub(super) fn stop_sending(&mut self) {
        self.sender.model = Model::Off;
        self.state = State::Drain;
        if let Some(reads) = &mut self.reads {
            reads.pace = None;
        }
        if let Some(hints) = &mut self.hints {
            hints.pace = None;
        }
        if let Some(devices) = &mut self.devices {
            devices.end();
        }
    }

    /// Lets the throttle delay the schedules, and the renewals follow the rate that is left.
    fn hold_back(&mut self, driver: &Driver, now: Instant) {
        let unanswered = self.sender.unanswered() + self.unanswered_reads();
        let (Some(throttle), Model::Open(sends)) = (&mut self.throttle, &mut self.sender.model) else {
            return;
        };
        let pause = throttle.pause(now, unanswered);
        let rate = sends.per_second * throttle.share();
        // At first, the rate is that at which the window fills.
        if let Some(gap_s) = self.workload.and_then(|it| it.renewal_gap_s(rate))
            && now >= self.sender.measure_from
        {
            driver.identities.set_renewal_gap(gap_s);
        }
        let reads = self.reads.as_mut().and_then(|reads| reads.pace.as_mut());
        let hints = self.hints.as_mut().and_then(|hints| hints.pace.as_mut());
        [Some(sends), reads, hints].into_iter().flatten().for_each(|pace| pace.delay(pause));
    }

    /// Describes what has not arrived yet.
    pub(super) fn missing(&self) -> String {
        let deliveries: u64 = self.chats.missing(&self.sender.lanes).sum();
        let acks = self.sender.unanswered();
        let pages = self.unanswered_reads();
        let text = format!("{acks} acks, {deliveries} deliveries and {pages} pages were missing");
        match self.absent() {
            0 => text,
            absent => format!("{text}, and {absent} devices had not returned"),
        }
    }

    fn absent(&self) -> usize {
        self.devices.as_ref().map_or(0, Devices::absent)
    }

    /// Whether the server has answered everything and has stopped delivering. Overload does not explain that.
    pub(super) fn has_stalled(&self, driver: &Driver) -> bool {
        let is_silent = driver.fleet.now().since(self.last_delivery) >= STALLED_AFTER;
        is_silent && self.is_answered() && driver.fleet.open() == driver.fleet.len()
    }

    fn unanswered_reads(&self) -> usize {
        self.reads.as_ref().map_or(0, Reads::unanswered)
    }

    fn is_answered(&self) -> bool {
        self.unanswered_reads() == 0 && self.sender.is_quiet()
    }

    fn fail(&mut self, why: String) {
        self.failed.get_or_insert(why);
    }

    /// Handles an event of a member.
    fn member_event(&mut self, driver: &mut Driver, member: usize, event: &ClientEvent) {
        if let Some(hints) = &mut self.hints {
            hints.member_event(driver, &self.chats, member, event);
        }
        let is_new = self.state == State::SetUp && !self.chats.layout.has_past;
        match event {
            ClientEvent::Delivered { event, .. } => {
                let now = driver.fleet.now();
                self.last_delivery = now;
                let session = self.chats.layout.sessions[member];
                if let Some(stamp) = self.chats.deliver(&mut self.sender, member, event)
                    && !self.devices.as_mut().is_some_and(|all| all.catches_up(now, session, stamp.intended))
                {
                    self.chats.measure(&mut self.sender, now, session, stamp);
                }
            }
            ClientEvent::Answered { result: Ok(Answer::Channel(Channel { head, .. })), .. } => {
                self.set_up.joined(&mut self.chats, member, *head);
            }
            ClientEvent::Subscribed { messages: 1.., .. } if is_new => {
                let run = driver.identities.run_id();
                self.fail(format!("run id {run:?} was used before on this cluster; choose another --run-id"));
            }
            ClientEvent::Subscribed { head, .. } => self.set_up.subscribed(&mut self.chats, member, *head),
            ClientEvent::SubscriptionEnded { code, .. } if self.state == State::SetUp => {
                self.fail(format!("cannot subscribe to a channel: {code}"));
            }
            ClientEvent::SubscriptionEnded { .. } | ClientEvent::Reset { .. } => {
                self.sender.checks.resets += 1
            }
            _ => self.sender.answered(driver, member, event),
        }
    }
}

impl Task for Users<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        if let Some(hints) = &mut self.hints {
            hints.count(&event);
        }
        if let Some(member) = self.chats.member_of(session, &event) {
            return self.member_event(driver, member, &event);
        }
        match event {
            ClientEvent::Connected(terms) if self.state == State::Connect => {
                self.allowed = self.allowed.min(terms.rate_max.map_or(f64::MAX, f64::from));
                if let Some(Err(why)) = self.workload.map(|workload| workload.check_limits(&terms)) {
                    self.fail(format!("{why:#}"));
                }
            }
            ClientEvent::Connected(_) => {
                if let Some(devices) = &mut self.devices {
                    devices.connected(&self.chats, driver.fleet.now(), session);
                }
            }
            ClientEvent::Answered { result: Err(error), .. } if self.state == State::SetUp => {
                self.fail(format!("{}: {error}", self.kind.cannot_create));
            }
            ClientEvent::Answered { request, result } => {
                if let Some(reads) = &mut self.reads {
                    reads.answer(
                        &mut self.sender,
                        &self.chats,
                        driver.fleet.now(),
                        (session, request),
                        result,
                    );
                }
            }
            _ => {}
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        self.elapsed = driver.elapsed();
        let latest = match self.state {
            State::Connect => return None,
            State::SetUp => {
                self.set_up.due(driver, &self.chats, &self.sender.lanes);
                return Some(now + STEP);
            }
            State::Send { until } if until.is_none_or(|until| now < until) => until,
            State::Send { .. } | State::Drain => Some(now + STEP),
        };
        self.hold_back(driver, now);
        let send = self.sender.due(driver, now);
        let read =
            self.reads.as_mut().and_then(|reads| reads.due(driver, &self.chats, &self.sender.lanes, now));
        let hint = self.hints.as_mut().and_then(|hints| hints.due(driver, &self.sender.lanes, now));
        let change = self.devices.as_mut().and_then(|devices| {
            devices.due(&mut driver.fleet, &self.chats, &self.sender, self.reads.as_ref())
        });
        if self.throttle.is_some() {
            return Some(now + STEP); // a schedule that stands still is always about to be due
        }
        [send, read, hint, change, latest].into_iter().flatten().min()
    }

    fn is_over(&mut self, driver: &Driver, now: Instant) -> bool {
        match self.state {
            State::Connect => false,
            State::SetUp => self.set_up.ready == self.sender.lanes.len() || self.failed.is_some(),
            State::Send { until } => {
                let is_spent = self.sender.is_spent() && self.reads.as_ref().is_none_or(Reads::is_spent);
                ((is_spent || self.throttle.is_some()) && until.is_none_or(|until| now >= until))
                    || driver.fleet.is_finishing()
            }
            State::Drain if !self.kind.audit.has_subscribers() => self.is_answered(),
            State::Drain if now < self.next_check => false,
            State::Drain => {
                self.next_check = now + CHECK_EVERY;
                self.absent() == 0
                    && self.is_answered()
                    && self.chats.missing(&self.sender.lanes).all(|missing| missing == 0)
            }
        }
    }

    fn line(&mut self) -> String {
        let has_subscribers = self.kind.audit.has_subscribers();
        if let State::Connect | State::SetUp = self.state {
            let what = if has_subscribers { "subscribed" } else { "making channels:" };
            return format!("{what} {}/{}", self.set_up.ready, self.sender.lanes.len());
        }
        let mut line = self.sender.line(self.elapsed);
        if has_subscribers {
            line += &format!("  delivered {} {}", self.chats.delivered, self.chats.latency.interval_line());
        }
        if let Some(reads) = &mut self.reads {
            line += &format!("  read {} {}", reads.answered, reads.latency.interval_line());
        }
        if let Some(hints) = self.hints.as_ref().map(Hints::line).filter(|hints| !hints.is_empty()) {
            line += &format!("  with {hints}");
        }
        if let Some(devices) = &self.devices {
            line += &devices.line();
        }
        line
    }

    fn take_interval(&mut self, take: &mut dyn FnMut(&'static str, &mut Latency)) {
        take("ack", &mut self.sender.ack);
        if self.kind.audit.has_subscribers() {
            take("deliver", &mut self.chats.latency);
        }
        if let Some(reads) = &mut self.reads {
            take("read", &mut reads.latency);
        }
    }
}
