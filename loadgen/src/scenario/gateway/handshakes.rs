//! `handshakes`: measures how long normal clients take to connect while thousands of others never finish their
//! handshake.

use std::net::SocketAddr;
use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Config};

use super::slowloris::Slowloris;
use crate::exit::{Exit, Failure};
use crate::figures::{Figures, Handshakes as Measured};
use crate::fleet::SessionNo;
use crate::identity;
use crate::latency::Latency;
use crate::pace::Pace;
use crate::print::{out, outln};
use crate::report::Report;
use crate::scenario::cli::HandshakesArgs;
use crate::scenario::driver::{Driver, End, Task};
use crate::scenario::trigger::Trigger;

/// How long to wait for the last normal session after it was due.
const PATIENCE: Duration = Duration::from_secs(30);

/// Time for the slow connections to open before their effect is measured.
const GATHER: Duration = Duration::from_secs(20);

struct Handshakes {
    pace: Option<Pace>,
    /// Intended connect time of each session, or `None` once it is established.
    due: Vec<Option<Instant>>,
    waiting: usize,
    connect: Latency,
    slow: Option<Slowloris>,
    wanted: usize,
}

pub(super) fn run(args: &HandshakesArgs) -> Result<Exit, Failure> {
    let honest = (args.rate * args.duration.as_secs_f64() * 2.0).ceil() as usize;
    let mut driver =
        Driver::new(&args.common, honest + args.slow, Config { inbox: false, ..Config::default() })?;
    let mut report = Report::new("handshakes", driver.identities.run_id());
    let target = driver.identities.login(0, 0).endpoints[0].clone();
    let target = identity::resolve(&target).map_err(Failure::preflight)?;
    let mut run = Handshakes {
        pace: None,
        due: Vec::new(),
        waiting: 0,
        connect: Latency::new(),
        slow: None,
        wanted: 0,
    };
    driver.observer.begin(driver.fleet.now(), None);
    let result = measure(&mut run, &mut driver, args, target, &mut report);
    driver.keep(result)?;
    crate::scenario::conclude(driver, report, &args.common)
}

fn measure(
    run: &mut Handshakes,
    driver: &mut Driver,
    args: &HandshakesArgs,
    target: SocketAddr,
    report: &mut Report,
) -> Result<(), Failure> {
    if run.phase(driver, args, report, "without slow connections")? {
        out!("{}", run.connect.table("connect time of normal clients, without slow connections"));
        let before = run.connect.corrected();
        let slow = Slowloris::start(target, args.slow).map_err(Failure::preflight)?;
        (run.slow, run.wanted) = (Some(slow), args.slow);
        let helper = args.trigger.as_deref().map(Trigger::start).transpose()?;
        let gather = if helper.is_some() { args.gather } else { GATHER };
        if driver.drive(run, gather)? == End::TimeUp && args.slow > 0 {
            outln!("the server keeps only {} slow connections open", run.standing());
        }
        run.wanted = 0;
        run.phase(driver, args, report, "with slow connections")?;
        out!("{}", run.connect.table("connect time of normal clients, with slow connections"));
        drop(helper);
        let during = run.connect.corrected();
        let standing = run.standing();
        let begun = run.slow.as_ref().map_or(0, Slowloris::begun);
        let replaced = begun.saturating_sub(args.slow);
        outln!("{standing} slow connections are open at the end, {replaced} were replaced");
        if let Some(slow) = run.slow.take() {
            slow.stop().map_err(|error| Failure::preflight(format!("slow connections: {error}")))?;
        }
        let p99_ratio = during.p99_ms / before.p99_ms;
        report.figures =
            Some(Figures::Handshakes(Measured { slow: args.slow, replaced, before, during, p99_ratio }));
    }
    Ok(())
}

impl Handshakes {
    /// Connects normal sessions for a while, and waits until the last one is established.
    fn phase(
        &mut self,
        driver: &mut Driver,
        args: &HandshakesArgs,
        report: &mut Report,
        name: &str,
    ) -> Result<bool, Failure> {
        self.connect = Latency::new();
        self.pace = Some(Pace::new(driver.fleet.now(), args.rate, args.duration, None));
        let continues = driver.drive(self, args.duration + PATIENCE)?.note(report, name);
        let now = driver.fleet.now();
        for due in self.due.iter_mut().filter_map(Option::take) {
            self.connect.record(now.since(due), now.since(due)); // a lower bound
        }
        driver.take_interval(self);
        self.waiting = 0;
        self.pace = None;
        Ok(continues)
    }

    fn standing(&self) -> usize {
        self.slow.as_ref().map_or(0, Slowloris::open)
    }
}

impl Task for Handshakes {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        if let ClientEvent::Connected(_) = event
            && let Some(due) = self.due[session].take()
        {
            let took = driver.fleet.now().since(due);
            self.connect.record(took, took);
            self.waiting -= 1;
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        while let Some(due) = self.pace.as_mut().and_then(|pace| pace.take(now)) {
            driver.departs(due);
            let login = driver.identities.login(driver.fleet.len(), 0);
            driver.fleet.add(login);
            self.due.push(Some(due));
            self.waiting += 1;
        }
        self.pace.as_ref().and_then(Pace::next)
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        let has_gathered = self.wanted > 0 && self.standing() == self.wanted;
        let has_connected = self.waiting == 0 && self.pace.as_ref().is_some_and(|pace| pace.next().is_none());
        has_gathered || has_connected
    }

    fn line(&mut self) -> String {
        format!("connecting {}  {} slow", self.connect.interval_line(), self.standing())
    }

    fn take_interval(&mut self, take: &mut dyn FnMut(&'static str, &mut Latency)) {
        take("connect", &mut self.connect);
    }
}
