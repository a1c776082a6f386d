//! Steady traffic in rooms, for two scenarios: `transports` compares what a delivery costs over each transport, and
//! `failover` measures how long sessions take to recover from a fault.

use std::collections::HashMap;
use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config};
use throng_wire::Seq;

use super::cli::{Common, FailoverArgs, RoomsArgs, TransportsArgs};
use super::driver::{Driver, Task};
use super::room_scenario::{self, RoomScenario};
use super::rooms::{Plan, Rooms};
use super::traffic::Traffic;
use super::trigger::Trigger;
use crate::exit::{Exit, Failure};
use crate::figures::{Cost, Failover, Figures, Transports};
use crate::fleet::SessionNo;
use crate::latency::Latency;
use crate::print::outln;
use crate::report::Report;
use crate::{identity, output, procfs};

/// Length of the traffic before the cost of a transport is measured.
const WARM_UP: Duration = Duration::from_secs(2);

/// Time limit for all sessions to get every event after the last message.
const CATCH_UP: Duration = Duration::from_secs(60);

/// The transports to compare unless `--transport` names others.
const ALL: [&str; 5] = ["poll", "long-poll", "sse", "ws", "quic"];

#[derive(Clone, Copy)]
enum Kind<'a> {
    Transports(&'a TransportsArgs),
    Failover(&'a FailoverArgs),
}

/// The way of a session back from a fault.
#[derive(Clone, Copy, PartialEq)]
enum Recovery {
    Up,
    Away,
    /// It has subscribed again, and lacks events up to this head.
    Behind(Seq),
}

struct Steady<'a> {
    kind: Kind<'a>,
    load: &'a RoomsArgs,
    rooms: Rooms,
    /// `None` at the end, when the run waits until all sessions are up to date.
    traffic: Option<Traffic>,
    /// The start of the measurement, which is also the time of the fault.
    since: Option<Instant>,
    delivered: u64,
    deliver: Latency,
    cost: Option<Cost>,
    trigger: Option<Trigger>,
    /// Whether to drop all connections when the trigger has ended.
    cuts: bool,
    sessions: Vec<Recovery>,
    noticed: Latency,
    resumed: Latency,
    /// When each lost session was given up.
    noticed_at: HashMap<SessionNo, Instant>,
    resent: Latency,
}

pub(super) fn failover(args: &FailoverArgs) -> Result<Exit, Failure> {
    Steady::new(Kind::Failover(args), &args.rooms).run("failover", &args.common)
}

pub(super) fn transports(args: &TransportsArgs) -> Result<Exit, Failure> {
    let Common { route, json, hlog: None, hgrm: None, html: None, run_id, .. } = &args.common else {
        return Err(Failure::usage("`transports` only writes --json"));
    };
    output::check(&[("--json", json)])?;
    let mut report = Report::new("transports", &run_id.clone().unwrap_or_else(identity::new_run_id));
    if route.transport.iter().any(|name| name.contains('=')) {
        return Err(Failure::usage(
            "`transports` gives all sessions one transport at a time, so it takes no weights",
        ));
    }
    let names =
        if route.transport.is_empty() { ALL.map(String::from).into() } else { route.transport.clone() };
    let mut costs = Vec::new();
    for name in names {
        outln!("{name}:");
        let mut common =
            Common { json: None, run_id: Some(format!("{}-{name}", report.run_id)), ..args.common.clone() };
        common.route.transport = vec![name.clone()];
        let mut steady = Steady::new(Kind::Transports(args), &args.rooms);
        match steady.run("transports", &common) {
            Ok(Exit::Passed) => {}
            Ok(exit) => report.outcome(exit, format!("{name}: {}", exit.as_str())),
            Err(failure) if failure.exit == Exit::Usage => return Err(failure),
            Err(failure) => report.outcome(failure.exit, format!("{name}: {}", failure.text)),
        }
        let plan = steady.rooms.plan();
        report.sessions = plan.sessions();
        report.channels = plan.rooms;
        costs.extend(steady.cost.map(|cost| Cost { checks: steady.rooms.checks, ..cost }));
        if report.exit() == Exit::Interrupted {
            break;
        }
    }
    report.targets = route.targets.clone();
    report.body_bytes = args.rooms.body.max(crate::lane::BODY_MIN);
    report.transports = costs.iter().map(|cost| cost.transport).collect();
    report.elapsed_s = throng_runtime::unix_millis().saturating_sub(report.started_unix_ms) as f64 / 1e3;
    print_table(&costs);
    report.figures = Some(Figures::Transports(Transports { costs }));
    super::conclude_comparison(report, json)
}

fn print_table(costs: &[Cost]) {
    outln!("\nper delivered message:");
    outln!("transport   delivered  server CPU µs  wire bytes  socket bytes    p50 ms    p99 ms  violations");
    for Cost { transport, delivered, cpu_us, wire_bytes, socket_bytes, deliver, checks, .. } in costs {
        let [cpu, wire] =
            [cpu_us, wire_bytes].map(|value| value.map_or("-".into(), |value| format!("{value:.0}")));
        let p50 = deliver.p50_ms;
        let p99 = deliver.p99_ms;
        let violations = checks.violations();
        outln!(
            "{transport:<10} {delivered:>10} {cpu:>14} {wire:>11} {socket_bytes:>13.0} {p50:>9.1} {p99:>9.1} {violations:>11}"
        );
    }
}

impl<'a> Steady<'a> {
    fn new(kind: Kind<'a>, load: &'a RoomsArgs) -> Self {
        let plan = Plan::of(load.sessions, load.room);
        Self {
            kind,
            load,
            rooms: Rooms::new(plan),
            traffic: None,
            since: None,
            delivered: 0,
            deliver: Latency::new(),
            cost: None,
            trigger: None,
            cuts: false,
            sessions: vec![Recovery::Up; plan.sessions()],
            noticed: Latency::new(),
            resumed: Latency::new(),
            noticed_at: HashMap::new(),
            resent: Latency::new(),
        }
    }

    fn run(&mut self, name: &'static str, common: &Common) -> Result<Exit, Failure> {
        let config = Config { overlap: matches!(self.kind, Kind::Failover(_)), ..Config::default() };
        let mut driver = Driver::new(common, self.sessions.len(), config)?;
        // Signing a token again would add the generator's time to that of the recovery.
        if common.route.token_ttl.is_none() {
            driver.fleet.tokens = None;
        }
        room_scenario::run(name, driver, common, self)
    }

    /// Sends for a time, or without one, waits until all sessions are up to date. Returns false if the run must stop.
    fn send(
        &mut self,
        driver: &mut Driver,
        report: &mut Report,
        time: Option<Duration>,
    ) -> Result<bool, Failure> {
        self.traffic = time.map(|time| Traffic::new(self.load, report, driver.fleet.now(), time));
        let end = driver.drive(self, time.unwrap_or_default() + CATCH_UP)?;
        Ok(end.note(report, if time.is_some() { "sending" } else { "catching up" }))
    }

    fn measure_cost(
        &mut self,
        driver: &mut Driver,
        report: &mut Report,
        args: &TransportsArgs,
    ) -> Result<(), Failure> {
        let totals = |driver: &Driver| -> Result<[f64; 3], Failure> {
            let cpu_s: f64 = procfs::server_cpu_seconds(&args.server_pid)?.iter().sum();
            let wire = args.interface.as_deref().map_or(Ok(0), procfs::interface_bytes)?;
            let traffic = driver.fleet.traffic;
            Ok([cpu_s * 1e6, wire as f64, (traffic.sent_bytes + traffic.received_bytes) as f64])
        };
        let before = totals(driver)?;
        let delivered = self.delivered;
        let lost = driver.lost();
        if !self.send(driver, report, Some(args.duration))? {
            return Ok(());
        }
        let after = totals(driver)?;
        let delivered = self.delivered - delivered;
        if delivered == 0 {
            report.outcome(Exit::Objective, "no message was delivered in the measured time");
            return Ok(());
        }
        let [cpu_us, wire_bytes, socket_bytes] =
            [0, 1, 2].map(|at| (after[at] - before[at]) / delivered as f64);
        self.send(driver, report, None)?;
        self.cost = Some(Cost {
            transport: driver.identities.transports()[0],
            delivered,
            cpu_us: (!args.server_pid.is_empty()).then_some(cpu_us),
            wire_bytes: args.interface.is_some().then_some(wire_bytes),
            socket_bytes,
            disconnects: driver.lost() - lost,
            deliver: self.deliver.corrected(),
            checks: self.rooms.checks.clone(),
        });
        Ok(())
    }

    fn measure_failover(
        &mut self,
        driver: &mut Driver,
        report: &mut Report,
        args: &FailoverArgs,
    ) -> Result<(), Failure> {
        self.trigger = Some(Trigger::start(&args.trigger)?);
        self.cuts = args.cut;
        if self.send(driver, report, Some(args.duration))? {
            self.send(driver, report, None)?;
        }
        if let Some(trigger) = self.trigger.take() {
            trigger.wait(driver);
        }
        let noticed = self.noticed.corrected();
        let resumed = self.resumed.corrected();
        let resent = self.resent.corrected();
        for (what, times, start) in [
            ("sessions noticed the loss", &noticed, "fault"),
            ("sessions resumed and caught up", &resumed, "fault"),
            ("sends to a lost gateway were delivered", &resent, "send"),
        ] {
            let [p50, p99, max] = [times.p50_ms, times.p99_ms, times.max_ms].map(|ms| ms / 1e3);
            outln!(
                "{} {what}: p50 {p50:.2} s, p99 {p99:.2} s, max {max:.2} s after the {start}",
                times.count
            );
        }
        if noticed.count == 0 {
            report.outcome(Exit::Objective, "the trigger has ended no session");
        }
        report.figures =
            Some(Figures::Failover(Failover { noticed, resumed, resent, deliver: self.deliver.corrected() }));
        Ok(())
    }
}

impl RoomScenario for Steady<'_> {
    fn rooms(&mut self) -> &mut Rooms {
        &mut self.rooms
    }

    fn measure(&mut self, driver: &mut Driver, report: &mut Report) -> Result<(), Failure> {
        let warmup = match self.kind {
            Kind::Transports(_) => WARM_UP,
            Kind::Failover(args) => args.warmup,
        };
        if !self.send(driver, report, Some(warmup))? {
            return Ok(());
        }
        self.since = Some(driver.fleet.now());
        match self.kind {
            Kind::Transports(args) => self.measure_cost(driver, report, args),
            Kind::Failover(args) => self.measure_failover(driver, report, args),
        }
    }
}

impl Task for Steady<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        let stamp = self.rooms.event(session, &event);
        self.delivered += u64::from(stamp.is_some());
        let (now, Some(since)) = (driver.fleet.now(), self.since) else { return };
        if let Some(stamp) = stamp.filter(|stamp| stamp.intended >= since) {
            self.deliver.record(now.since(stamp.intended), now.since(stamp.handed));
            let is_own = session == stamp.lane as usize * self.rooms.plan().size;
            if is_own && self.noticed_at.get(&session).is_some_and(|at| stamp.handed < *at) {
                self.resent.record(now.since(stamp.intended), now.since(stamp.handed));
            }
        }
        let state = &mut self.sessions[session];
        let took = now.since(since);
        match event {
            // A client that suspects its gateway connects before it leaves.
            ClientEvent::Disconnected { .. } | ClientEvent::Connected(_) if *state == Recovery::Up => {
                *state = Recovery::Away;
                self.noticed.record(took, took);
                self.noticed_at.insert(session, now);
            }
            ClientEvent::Subscribed { head, .. } if *state != Recovery::Up => *state = Recovery::Behind(head),
            _ => {}
        }
        if matches!(*state, Recovery::Behind(head) if self.rooms.position(session) >= head) {
            *state = Recovery::Up;
            self.resumed.record(took, took);
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        if self.cuts && self.trigger.as_mut().is_some_and(Trigger::has_ended) {
            self.cuts = false;
            self.since = Some(now);
            (0..self.sessions.len()).for_each(|session| driver.fleet.cut(session));
        }
        self.traffic.as_mut()?.due(driver, &mut self.rooms, now)
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        self.traffic.as_ref().map_or_else(|| !self.cuts && self.rooms.are_in_sync(), Traffic::is_spent)
    }

    fn line(&mut self) -> String {
        format!("{} delivered  {}", self.delivered, self.deliver.interval_line())
    }

    fn take_interval(&mut self, take: &mut dyn FnMut(&'static str, &mut Latency)) {
        take("deliver", &mut self.deliver);
    }
}
