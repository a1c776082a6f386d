//! The course of a run in which members write to their channels: `profile`, `messenger` and `publish`.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::Config;

use super::chats::Chats;
use super::devices::Devices;
use super::histories::Histories;
use super::kind::{Audit, Kind};
use super::users::{State, Users};
use crate::exit::{Exit, Failure};
use crate::lane::BODY_MIN;
use crate::pace::Pace;
use crate::print::{out, outln};
use crate::profile::{Layout, Workload};
use crate::report::{Absences, Pair, Phase, Report};
use crate::rows::{Rows, Table};
use crate::scenario::cli::{Common, Load};
use crate::scenario::driver::{Driver, End};
use crate::scenario::room_scenario::SET_UP;
use crate::scenario::sender::{Model, Sender};

/// Time limit for reading all histories at the end.
const VERIFY: Duration = Duration::from_secs(600);

/// Additional time for the set-up of each member, and for reading its history. Heartbeats may take most of the CPU time.
const TIME_PER_MEMBER: Duration = Duration::from_millis(4);

/// Requests do not expire before the run ends, so that a slow read counts with its whole latency.
const REQUEST_DEADLINE: Duration = Duration::from_secs(24 * 3600);

/// A run. Methods that return a `bool` say whether it continues.
pub(crate) struct Run<'a> {
    kind: &'static Kind,
    common: &'a Common,
    load: &'a Load,
    sessions: usize,
    pub(super) driver: Driver,
    pub(super) users: Users<'a>,
    pub(crate) report: Report,
}

impl<'a> Run<'a> {
    /// `layout` is only called if this machine can hold the sessions.
    pub(crate) fn new(
        kind: &'static Kind,
        common: &'a Common,
        load: &'a Load,
        sessions: usize,
        workload: Option<&'a Workload>,
        layout: impl FnOnce() -> Layout,
    ) -> Result<Self, Failure> {
        let inbox = kind.audit.has_subscribers();
        let config = Config { inbox, request_deadline: REQUEST_DEADLINE, ..Config::default() };
        let driver = Driver::for_profile(common, sessions, config, workload)?;
        let mut sender = Sender::new(load, throng_runtime::unix_millis(), driver.fleet.now())?;
        sender.rows = Rows::new(&driver.identities.transports(), sessions, kind.transport);
        let chats = Chats::new(&driver.identities, layout(), sessions, &mut sender.lanes);
        let mut report = Report::new(kind.name, driver.identities.run_id());
        report.channels = chats.layout.channels.len();
        report.body_bytes = load.body.max(BODY_MIN);
        Ok(Self {
            kind,
            common,
            load,
            sessions,
            driver,
            users: Users::new(kind, workload, chats, sender),
            report,
        })
    }

    /// Connects the sessions, creates the channels and subscribes their members.
    pub(crate) fn set_up(&mut self) -> Result<bool, Failure> {
        let Self { kind, driver, users, report, .. } = self;
        if !driver.connect(self.sessions, kind.transport, users)?.note(report, "connecting") {
            return Ok(false);
        }
        users.state = State::SetUp;
        let limit = SET_UP + TIME_PER_MEMBER.mul_f64(users.sender.lanes.len() as f64);
        let end = if users.failed.is_none() { driver.drive(users, limit)? } else { End::Over };
        if let Some(why) = users.failed.take() {
            return Err(Failure::preflight(why));
        }
        Ok(end.note(report, kind.setting_up) && end == End::Over)
    }

    /// Lets the devices come and go during the next phase, if the profile asks for that.
    pub(super) fn start_churn(&mut self) {
        if let Some(devices) = &mut self.users.devices {
            devices.begin(self.driver.fleet.now());
        }
    }

    /// Runs a phase in which `rate` messages per second are sent at even gaps.
    pub(crate) fn send_at(&mut self, name: &'static str, rate: f64) -> Result<bool, Failure> {
        let Load { duration, messages, .. } = *self.load;
        let planned = messages.map_or(duration, |n| duration.min(Duration::from_secs_f64(n as f64 / rate)));
        self.send(name, Some(rate), planned, |now| Model::Open(Pace::new(now, rate, duration, messages)))
    }

    /// Runs a phase in which each member keeps `window` messages in flight.
    pub(crate) fn saturate(&mut self, window: usize) -> Result<bool, Failure> {
        let Load { duration, messages, .. } = *self.load;
        let left = messages.unwrap_or(u64::MAX);
        self.send("max", None, duration, |now| Model::Closed { window, until: now + duration, left })
    }

    /// The run continues even if answers are still missing after `--drain`, and [`Run::verify`] counts them as violations.
    fn send(
        &mut self,
        name: &'static str,
        rate: Option<f64>,
        planned: Duration,
        model: impl FnOnce(Instant) -> Model,
    ) -> Result<bool, Failure> {
        let Self { kind, load, driver, users, report, .. } = self;
        // Schedule and measurement begin at the same instant. Otherwise, the first send would count as warm-up.
        let now = driver.fleet.now();
        users.sender.begin(now, &Load { duration: planned, ..load.clone() }, model(now));
        users.state = State::Send { until: None };
        let mut continues = driver.drive(users, load.duration + load.drain)?.note(report, "sending");
        users.stop_sending();
        if continues {
            continues = driver.drive(users, load.drain)?.note(report, kind.draining);
        }
        users.sender.end(driver.fleet.now());
        self.close_phase(name, rate);
        self.print_phase();
        Ok(continues)
    }

    /// Prints the results of the last phase.
    pub(super) fn print_phase(&self) {
        if let Some(phase) = self.report.phases.last() {
            print_phase(self.kind.audit, phase, &self.users);
            let Report { by_transport, by_stage, churn, .. } = &self.report;
            for table in
                [Table::of_transports(by_transport, phase.name), Table::of_stages(by_stage)].iter().flatten()
            {
                out!("{}", table.text());
            }
            for line in churn.iter().flat_map(Absences::lines) {
                outln!("{line}");
            }
        }
    }

    /// Adds the results of a phase to the report. `rate` is `None` in a closed model.
    pub(super) fn close_phase(&mut self, name: &'static str, rate: Option<f64>) {
        let Self { kind, load, driver, users, report, .. } = self;
        if let Some(reads) = &mut users.reads {
            reads.close(&mut users.sender, driver.fleet.now());
        }
        users.sender.close(driver.fleet.now());
        driver.take_interval(users);
        let Users { sender, chats, reads, devices, .. } = &*users;
        report.by_transport.extend(sender.rows.by_transport(name));
        report.by_stage = sender.rows.by_stage(sender.measure_until);
        report.churn = devices.as_ref().map(Devices::absences);
        let mut phase = sender.phase(name, rate);
        if kind.audit.has_subscribers() {
            phase.deliver = Some(Pair::of(&chats.latency));
            phase.delivered = chats.delivered;
        }
        if let Some(reads) = reads {
            let has_reads = users.workload.is_some_and(|workload| workload.read_rate() > 0.0);
            phase.read = has_reads.then(|| Pair::of(&reads.latency));
            (phase.reads, phase.read_events) = (reads.answered, reads.events);
        }
        let p99_ms = phase.ack.corrected.p99_ms;
        if rate.is_some() && load.max_p99_ms.is_some_and(|most| p99_ms > most) {
            report.outcome(Exit::Objective, format!("ack p99 {p99_ms:.1} ms"));
        }
        if load.max_p99_ms.is_some() && phase.ack.corrected.count == 0 {
            report.outcome(Exit::Objective, "ack p99 was not measured");
        }
        if let Some(code) = sender.last_refusal.filter(|_| kind.forbids_refusals) {
            report.outcome(Exit::Objective, format!("{} sends refused (last: {code})", phase.refused));
        }
        if let Some((failed, error)) =
            reads.as_ref().and_then(|reads| Some((reads.failed, reads.last_error.as_ref()?)))
        {
            report.outcome(Exit::Objective, format!("{failed} reads failed (last: {error})"));
        }
        report.phases.push(phase);
    }

    /// Compares what the cluster has stored with the acks and the deliveries.
    pub(crate) fn verify(&mut self) -> Result<(), Failure> {
        let Users { chats, sender, .. } = &mut self.users;
        let unanswered: u64 = sender.lanes.iter().map(|lane| lane.unanswered() as u64 + lane.owed()).sum();
        sender.checks.unanswered += unanswered;
        let limit = VERIFY + TIME_PER_MEMBER.mul_f64(sender.lanes.len() as f64);
        let mut histories = Histories::new(self.kind.audit, chats, sender);
        if self.driver.drive(&mut histories, limit)?.note(&mut self.report, self.kind.verifying) {
            let unverified = histories.unverified();
            sender.checks.history_errors += unverified as u64;
        }
        Ok(())
    }

    /// Prints the checks and the outcome, and writes the files.
    pub(crate) fn conclude(mut self) -> Result<Exit, Failure> {
        let Sender { checks, refused, last_refusal, .. } = &self.users.sender;
        if let Some(code) = last_refusal.filter(|_| !self.kind.forbids_refusals) {
            outln!("refused sends: {refused} (last: {code})");
        }
        outln!("checks: {}", checks.line());
        if checks.copies > 0 {
            outln!(
                "  {} copies requested, {} answers to copies, {} answers waived",
                checks.copies,
                checks.copies_answered,
                checks.copies_given_up
            );
        }
        self.report.checks = Some(checks.clone());
        crate::scenario::conclude(self.driver, self.report, self.common)
    }
}

fn print_phase(audit: Audit, phase: &Phase, users: &Users<'_>) {
    let Phase { name, model, sent, acked, acked_per_s, delivered, reads, read_events, .. } = phase;
    let counts = format!("{sent} sent, {acked} acked ({acked_per_s:.0} per second), {delivered} delivered");
    let acks = users.sender.ack.table("ack latency");
    let deliveries = &users.chats.latency;
    match audit {
        Audit::Heads => out!("{name} ({model}): {acked_per_s:.0} committed messages per second\n{acks}"),
        Audit::EveryMember => {
            out!("{counts}\n{acks}{}", deliveries.table("delivery latency, to the other end"))
        }
        Audit::FirstMember => {
            outln!("{counts}, {reads} pages read with {read_events} events");
            out!("{acks}{}", deliveries.table("delivery latency, to the other members"));
        }
    }
    if let Some(reads) = users.reads.as_ref().filter(|_| phase.read.is_some()) {
        out!("{}", reads.latency.table("read latency"));
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser;
    use throng_client_core::ClientEvent;
    use throng_wire::{MemberNo, Seq};

    use super::*;
    use crate::scenario::cli::MessengerArgs;
    use crate::scenario::driver::Task;

    /// Ed25519 in PKCS#8 (RFC 8410 §10.3, the example without attributes).
    const KEY: &str = "-----BEGIN PRIVATE KEY-----\n\
        MC4CAQAwBQYDK2VwBCIEINTuctv5E1hK1bbY8fdp+K06/nwoy/HU++CXqI9EdVhC\n\
        -----END PRIVATE KEY-----\n";

    #[derive(Parser)]
    struct Words {
        #[command(flatten)]
        args: MessengerArgs,
    }

    /// Subscribes the first member to a direct chat with this many messages. Returns why the run cannot continue.
    fn subscribed_with(messages: u64) -> Option<String> {
        let key = tempfile::NamedTempFile::new().expect("a file");
        std::fs::write(&key, KEY).expect("written");
        let path = key.path().to_str().expect("text");
        let words = ["messenger", "--target", "ws://127.0.0.1:1", "--key", path, "--run-id", "monday"];
        let Words { args } = Words::parse_from(words);
        let run = Run::new(&Kind::MESSENGER, &args.common, &args.load, 2, None, || Layout::pairs(1));
        let Run { mut driver, mut users, .. } = run.expect("a fleet");
        let channel = users.sender.lanes[0].channel;
        let head = Seq(2 + messages);
        users.state = State::SetUp;
        users.event(&mut driver, 0, ClientEvent::Subscribed { channel, head, messages, member: MemberNo(2) });
        users.failed
    }

    #[test]
    fn a_run_id_that_was_used_before_is_refused_with_its_name() {
        let failed = subscribed_with(150).expect("the channel has history");
        assert!(failed.contains("\"monday\" was used before"), "{failed}");
        assert_eq!(subscribed_with(0), None, "two members have joined, nothing else happened");
    }
}
