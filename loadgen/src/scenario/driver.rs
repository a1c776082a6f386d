//! State that all scenarios share: the fleet, the run's clock, progress output, and the loop that drives each part.

use std::time::Duration;

use hdrhistogram::Histogram;
use throng_base::Instant;
use throng_client_core::{ClientEvent, Config, Reason};
use throng_runtime::errln;

use super::bounds;
use super::cli::Common;
use super::observer::Observer;
use super::reach::Reach;
use crate::check::Pushes;
use crate::exit::{Exit, Failure};
use crate::fleet::{Fleet, SessionNo};
use crate::identity::Identities;
use crate::latency::Latency;
use crate::limits::{
    CALLS_MAX, DESCRIPTORS_SPARE, QUIC_ALONE_MAX, QUIC_ALONE_SESSIONS, QUIC_CONNECTING_MIN,
    QUIC_HUGE_PAGES_FROM, QUIC_SESSION_BYTES_MIN, SESSION_BYTES_MIN, SET_UP_MAX,
};
use crate::live::Progress;
use crate::options::Credentials;
use crate::procfs;
use crate::profile::Workload;
use crate::report::{Connections, Generator, Report};

/// If no session has been connected for this long, the target is lost.
const LOST_AFTER: Duration = Duration::from_secs(30);

/// Time limit for connecting all sessions, unless `--connect-timeout` is given.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(60);

/// A part of a run.
pub(super) trait Task {
    /// Handles an event of a session.
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent);

    /// Does everything that is due. Returns when to call this again at the latest, or `None` for after the next
    /// event.
    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant>;

    /// Whether this part is complete.
    fn is_over(&mut self, driver: &Driver, now: Instant) -> bool;

    /// The middle of a progress line.
    fn line(&mut self) -> String;

    /// Passes the latencies since the last call to the interval log.
    fn take_interval(&mut self, _take: &mut dyn FnMut(&'static str, &mut Latency)) {}
}

/// How a part ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Over,
    TimeUp,
    Interrupted,
    TargetLost,
    /// The generator's loop failed. The driver adds the reason to the report.
    Failed,
}

impl End {
    /// Adds an unsuccessful end to the report. Returns false if the run must stop.
    pub(super) fn note(self, report: &mut Report, part: &str) -> bool {
        match self {
            Self::Over => return true,
            Self::TimeUp => report.outcome(Exit::Objective, format!("{part}: not finished in time")),
            Self::Interrupted => report.outcome(Exit::Interrupted, format!("{part}: interrupted")),
            Self::Failed => report.outcome(Exit::Preflight, format!("{part}: the generator failed")),
            Self::TargetLost => {
                report.outcome(Exit::TargetLost, format!("{part}: no session for {LOST_AFTER:?}"))
            }
        }
        self == Self::TimeUp
    }
}

/// Runs the tasks of a scenario one after the other, and holds what they share.
pub(super) struct Driver {
    pub(super) fleet: Fleet,
    pub(super) identities: Identities,
    pub(super) observer: Observer,
    /// How late the generator was with its sends.
    lag: Histogram<u64>,
    /// The generator is saturated if the p99 of `lag` is above this.
    lag_max: Duration,
    /// Intended times of the sends that wait to be written to their sockets in this turn.
    departing: Vec<Instant>,
    /// The generator's memory before the scenario allocates anything. Sessions reuse what the scenario has freed, so a
    /// later baseline would hide a part of their memory.
    memory_before: Option<u64>,
    /// The generator's memory per session, once all sessions are connected.
    bytes_per_session: Option<f64>,
    connections: Connections,
    pushes: Pushes,
    started: Instant,
    /// CPU time of this thread in seconds, at the start of the run or of its present trial.
    cpu_before: (Instant, f64),
    ramp: u32,
    connecting_max: usize,
    /// Number of requests of a set-up that may be in flight. Over QUIC, it follows from the distance like that of handshakes.
    pub(super) set_up_max: usize,
    connect_timeout: Option<Duration>,
    next_progress: Instant,
    last_interval: Duration,
    last_open: Instant,
    targets: Vec<String>,
    unused_targets: Vec<String>,
    /// The first failure after the measurements began.
    failure: Option<Failure>,
}

impl Driver {
    /// Checks the requirements and creates an empty fleet.
    pub(super) fn new(common: &Common, sessions: usize, config: Config) -> Result<Self, Failure> {
        Self::for_profile(common, sessions, config, None)
    }

    /// Like [`Driver::new`], with the users and tokens that a profile asks for.
    pub(super) fn for_profile(
        common: &Common,
        sessions: usize,
        config: Config,
        workload: Option<&Workload>,
    ) -> Result<Self, Failure> {
        let Common { route, credentials: Credentials { key, from, .. }, .. } = common;
        let allowed = throng_runtime::raise_nofile_limit();
        let mut route = route.clone();
        if let Some(workload) = workload.filter(|_| route.transport.is_empty()) {
            route.transport = workload.profile.transport_option();
        }
        let mut identities = Identities::new(&route, key, common.run_id.clone())?;
        if let Some(gap_s) = workload
            .and_then(|workload| workload.renewal_gap_s(workload.rate))
            .filter(|_| route.token_ttl.is_none())
        {
            identities.renew_every(gap_s);
        }
        if let Some(Workload { profile, .. }) = workload
            && let Some(past) = &profile.past
        {
            identities.live_in(&past.name, past.users, sessions, profile.stride());
        }
        let roots = common.credentials.roots();
        let mut fleet = Fleet::new(config, &roots).map_err(Failure::preflight)?;
        fleet.first_source = *from;
        fleet.sessions_before = common.credentials.sessions_before as usize;
        fleet.is_busy_polling = common.busy_poll;
        fleet.waiting = identities.over_http.1;
        fleet.poll_interval = common.poll_interval;
        fleet.has_past = workload.is_some_and(|workload| workload.profile.past.is_some());
        fleet.tokens = Some(identities.tokens());
        if let Some(discover) = identities.discover.clone() {
            fleet.discover(discover, &roots).map_err(Failure::preflight)?;
        }
        let has_calls = identities.transports().contains(&identities.over_http.0);
        let calls = if has_calls { sessions.min(CALLS_MAX) } else { 0 };
        let needed = (sessions + calls) as u64 + DESCRIPTORS_SPARE;
        let is_quic = identities.is_all_quic();
        // QUIC sessions share one socket.
        if !is_quic && fleet.capacity() < needed {
            return Err(Failure::preflight(format!(
                "{sessions} sessions need {needed} sockets, but {allowed} file descriptors (ulimit -n) allow only {}",
                fleet.capacity()
            )));
        }
        bounds::fit(sessions, "sessions", if is_quic { QUIC_SESSION_BYTES_MIN } else { SESSION_BYTES_MIN })?;
        if is_quic && sessions >= QUIC_HUGE_PAGES_FROM {
            let _ = rustix::thread::disable_transparent_huge_pages(false);
        }
        let observer = Observer::new(common, &fleet)?;
        let now = observer.started;
        Ok(Self {
            fleet,
            lag_max: route.lag_max,
            identities,
            observer,
            lag: Histogram::new_with_max(3_600_000_000_000, 3).expect("the bounds are constants that fit"),
            departing: Vec::new(),
            memory_before: procfs::own_anonymous(),
            bytes_per_session: None,
            connections: Connections::default(),
            pushes: Pushes::default(),
            started: now,
            cpu_before: (now, procfs::thread_cpu_seconds()),
            ramp: route.ramp.max(1),
            connecting_max: common.credentials.connecting_max,
            set_up_max: SET_UP_MAX,
            connect_timeout: route.connect_timeout,
            next_progress: now + Duration::from_secs(1),
            last_interval: Duration::ZERO,
            last_open: now,
            targets: route.targets,
            unused_targets: Vec::new(),
            failure: None,
        })
    }

    /// Connects `sessions` sessions at the ramp's pace. `transport` selects the transport of each user.
    pub(super) fn connect(
        &mut self,
        sessions: usize,
        transport: fn(SessionNo) -> usize,
        task: &mut dyn Task,
    ) -> Result<End, Failure> {
        let start = self.fleet.now();
        self.fleet.reserve(sessions);
        let reach = vec![Reach::new(self.connect_timeout.is_some()); self.identities.transports().len()];
        let timeout = self.connect_timeout.unwrap_or(CONNECT_TIMEOUT);
        let mut ramp = Ramp {
            task,
            sessions,
            start,
            transport,
            reach,
            connected_at: start,
            fastest: None,
            last_reason: None,
            is_refused: false,
        };
        let end = self.drive(&mut ramp, timeout)?;
        if let Some((transport, problem)) = ramp.problem(self.fleet.now()).filter(|_| end == End::Over) {
            let open = self.fleet.open();
            let target = self.identities.targets(transport);
            return Err(Failure::preflight(format!(
                "{open} of {sessions} sessions connected: {target} {problem}"
            )));
        }
        self.set_up_max = ramp.queued_max(self).min(SET_UP_MAX);
        let last_reason = ramp.last_reason;
        let is_refused = ramp.is_refused;
        self.connections.connect_s = self.fleet.now().since(start).as_secs_f64();
        if is_refused || end == End::TimeUp || (end == End::TargetLost && self.connections.established == 0) {
            let why = last_reason.map(|reason| format!("; last: {reason}")).unwrap_or_default();
            return Err(Failure::preflight(format!(
                "{} of {sessions} sessions connected within {timeout:?}{why}",
                self.fleet.open()
            )));
        }
        let grown =
            procfs::own_anonymous().zip(self.memory_before).map(|(now, before)| now.saturating_sub(before));
        self.bytes_per_session = grown.map(|bytes| bytes as f64 / self.fleet.len().max(1) as f64);
        if let Some(reason) = last_reason {
            errln!("throng-loadgen: {} attempts to connect failed (last: {reason})", self.connections.lost);
        }
        if end == End::Over {
            self.unused_targets = self.fleet.unused(&self.identities.named);
            for sentence in &self.unused_targets {
                errln!("throng-loadgen: {sentence}");
            }
        }
        Ok(end)
    }

    /// Returns a failure during the set-up. A later one goes into the report, which keeps the measurements.
    pub(super) fn keep(&mut self, result: Result<(), Failure>) -> Result<(), Failure> {
        if self.observer.has_begun() {
            self.failure = self.failure.take().or(result.err());
            return Ok(());
        }
        result
    }

    /// Whether [`Driver::keep`] has kept a failure.
    pub(super) fn has_failed(&self) -> bool {
        self.failure.is_some()
    }

    /// Runs one part until it is complete.
    pub(super) fn drive(&mut self, task: &mut dyn Task, limit: Duration) -> Result<End, Failure> {
        let end = self.turn_until_over(task, limit);
        self.take_interval(task);
        self.observer.live.clear();
        end.or_else(|failure| self.keep(Err(failure)).map(|()| End::Failed))
    }

    fn turn_until_over(&mut self, task: &mut dyn Task, limit: Duration) -> Result<End, Failure> {
        let end = self.fleet.now() + limit;
        self.last_open = self.fleet.now();
        loop {
            let now = self.fleet.now();
            let wake = [task.due(self, now), self.observer.due(&mut self.fleet, now)];
            while let Some((session, event)) = self.fleet.next_event() {
                self.count(&event);
                self.observer.event(&self.fleet, session, &event);
                task.event(self, session, event);
            }
            self.write_departing()?;
            self.progress(task, now);
            if task.is_over(self, now) {
                return Ok(End::Over);
            }
            if self.fleet.is_interrupted() {
                return Ok(End::Interrupted);
            }
            if self.is_target_lost(now) {
                return Ok(End::TargetLost);
            }
            if now >= end {
                return Ok(End::TimeUp);
            }
            let wake = wake.into_iter().flatten().fold(end, Instant::min);
            self.fleet.turn(Some(wake)).map_err(|error| Failure::preflight(format!("epoll: {error}")))?;
        }
    }

    /// Notes that a send of the schedule was passed to its client.
    pub(super) fn departs(&mut self, intended: Instant) {
        self.departing.push(intended);
    }

    /// Writes the sends of this turn, and records how late they are when the last write has returned. This includes
    /// everything that delays a send in the generator: timers, batching, other work and the system calls.
    fn write_departing(&mut self) -> Result<(), Failure> {
        if self.departing.is_empty() {
            return Ok(());
        }
        self.fleet.write_out().map_err(|error| Failure::preflight(format!("epoll: {error}")))?;
        let now = self.fleet.now();
        for intended in self.departing.drain(..) {
            self.lag.saturating_record(now.since(intended).as_nanos() as u64);
        }
        Ok(())
    }

    fn count(&mut self, event: &ClientEvent) {
        match event {
            ClientEvent::Connected(session) => {
                self.connections.established += 1;
                let is_quick = session.server.ends_with(throng_runtime::build::QUICK_SUFFIX);
                self.connections.to_quick_builds += u64::from(is_quick);
            }
            ClientEvent::Irregular { irregularity, .. } => self.pushes.count(*irregularity),
            ClientEvent::Disconnected { reason: Reason::Paused, .. } => {}
            ClientEvent::Disconnected { reason, .. } | ClientEvent::Closed { reason } => {
                self.connections.add_lost(reason.to_string(), 1);
            }
            ClientEvent::TokenRefused { code, .. } => {
                self.connections.add_lost(format!("token refused: {code}"), 1)
            }
            _ => {}
        }
    }

    /// Number of connections lost so far.
    pub(super) fn lost(&self) -> u64 {
        self.connections.lost
    }

    fn is_target_lost(&mut self, now: Instant) -> bool {
        if self.fleet.open() > 0 || self.fleet.len() == 0 {
            self.last_open = now;
        }
        now.since(self.last_open) > LOST_AFTER
    }

    /// Time since the start of the run.
    pub(super) fn elapsed(&self) -> Duration {
        self.fleet.now().since(self.started)
    }

    fn progress(&mut self, task: &mut dyn Task, now: Instant) {
        if now < self.next_progress {
            return;
        }
        self.next_progress = now + Duration::from_secs(1);
        let part = self.observer.part(&self.fleet, now);
        let detail = task.line();
        self.take_interval(task);
        self.observer.live.show(&Progress {
            elapsed: now.since(self.started),
            part,
            sessions: (self.fleet.open(), self.fleet.len()),
            lag: &self.lag,
            timeline: &self.observer.timeline,
            detail: &detail,
        });
    }

    /// Passes the latencies since the last call to the interval log and the timeline.
    pub(super) fn take_interval(&mut self, task: &mut dyn Task) {
        let from = self.last_interval;
        let to = self.elapsed();
        task.take_interval(&mut |kind, latency| self.observer.interval(kind, latency, from, to));
        self.last_interval = to;
    }

    /// Forgets what must not count against the next trial.
    pub(super) fn begin_trial(&mut self) {
        self.lag.reset();
        self.connections.lost = 0;
        self.connections.lost_by_reason.clear();
        self.cpu_before = (self.fleet.now(), procfs::thread_cpu_seconds());
    }

    /// Adds the state of the sessions and of the generator to the report.
    pub(super) fn describe(&mut self, report: &mut Report) {
        let (since, cpu_s) = self.cpu_before;
        report.elapsed_s = self.elapsed().as_secs_f64();
        report.sessions = self.fleet.len();
        report.targets = self.targets.clone();
        report.unused_targets.clone_from(&self.unused_targets);
        report.transports = self.identities.transports();
        report.connections = self.connections.clone();
        report.discovery = self.fleet.placed();
        report.pushes = self.pushes;
        let p99 = self.lag.value_at_quantile(0.99) as f64 / 1e6;
        let max = self.lag.max() as f64 / 1e6;
        report.generator = Generator {
            lag_p99_ms: p99,
            lag_max_ms: max,
            cpu: (procfs::thread_cpu_seconds() - cpu_s)
                / self.fleet.now().since(since).as_secs_f64().max(0.001),
            saturated: p99 > self.lag_max.as_secs_f64() * 1e3,
            bytes_per_session: self.bytes_per_session,
        };
        report.note(self.failure.take().map_or(Ok(()), Err));
    }

    /// Closes all sessions and completes the report.
    pub(super) fn fill(&mut self, report: &mut Report) {
        self.describe(report);
        self.observer.fill(&self.fleet, report);
        self.fleet.close();
        if self.fleet.is_interrupted() && report.exit() != Exit::Interrupted {
            report.outcome(Exit::Interrupted, "interrupted");
        }
    }
}

/// Adds sessions at an even pace and passes all events on to the scenario.
struct Ramp<'a> {
    task: &'a mut dyn Task,
    sessions: usize,
    start: Instant,
    transport: fn(SessionNo) -> usize,
    /// One entry for each transport.
    reach: Vec<Reach>,
    /// When the latest of the first sessions was established, and the shortest time that one of them took.
    connected_at: Instant,
    fastest: Option<Duration>,
    last_reason: Option<String>,
    /// Whether a session was permanently refused.
    is_refused: bool,
}

impl Ramp<'_> {
    fn reach(&mut self, session: SessionNo) -> &mut Reach {
        let transport = (self.transport)(session) % self.reach.len();
        &mut self.reach[transport]
    }

    /// How many sessions may be connecting.
    fn window(&self, driver: &Driver, now: Instant) -> usize {
        let is_measuring = driver.fleet.open() < QUIC_ALONE_SESSIONS && now < self.start + QUIC_ALONE_MAX;
        if is_measuring && driver.identities.is_all_quic() {
            return 1;
        }
        self.queued_max(driver).min(driver.connecting_max)
    }

    /// Over QUIC, handshakes and requests queue in one socket with the heartbeats, and both sides repeat what is late. So there
    /// are only as many as the ramp needs at this distance.
    fn queued_max(&self, driver: &Driver) -> usize {
        let took = self.fastest.filter(|_| driver.identities.is_all_quic());
        took.map_or(usize::MAX, |took| {
            ((took.as_secs_f64() * f64::from(driver.ramp)) as usize).max(QUIC_CONNECTING_MIN)
        })
    }

    /// A transport whose targets cannot be used, and the reason.
    fn problem(&self, now: Instant) -> Option<(usize, String)> {
        self.reach.iter().enumerate().find_map(|(transport, reach)| Some((transport, reach.problem(now)?)))
    }
}

impl Task for Ramp<'_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        self.reach(session).event(driver.fleet.now(), &event);
        match &event {
            ClientEvent::Connected(_) if driver.fleet.len() <= QUIC_ALONE_SESSIONS => {
                let now = driver.fleet.now();
                let took = now.since(std::mem::replace(&mut self.connected_at, now));
                self.fastest = Some(self.fastest.map_or(took, |fastest| fastest.min(took)));
            }
            ClientEvent::Disconnected { reason, .. } => self.last_reason = Some(reason.to_string()),
            ClientEvent::TokenRefused { code, .. } => {
                self.last_reason = Some(format!("token refused: {code}"));
                self.is_refused = true;
            }
            ClientEvent::Closed { reason } => {
                self.last_reason = Some(reason.to_string());
                self.is_refused = true;
            }
            _ => {}
        }
        self.task.event(driver, session, event);
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        let due = (now.since(self.start).as_secs_f64() * f64::from(driver.ramp)) as usize + 1;
        // Too many connects at once would fill the listener's queue, so there are at most 64 per turn.
        let connecting = driver.fleet.len() - driver.fleet.open();
        let room = self.window(driver, now).saturating_sub(connecting).min(64);
        for user in driver.fleet.len()..due.min(self.sessions).min(driver.fleet.len() + room) {
            let login = driver.identities.login(user, (self.transport)(user));
            self.reach(user).attempt(now);
            let number = driver.fleet.add(login);
            assert_eq!(number, user, "sessions are numbered like users");
        }
        let more = driver.fleet.len() < self.sessions;
        more.then(|| {
            now + Duration::from_secs_f64(1.0 / f64::from(driver.ramp)).max(Duration::from_millis(1))
        })
    }

    fn is_over(&mut self, driver: &Driver, now: Instant) -> bool {
        self.is_refused
            || self.problem(now).is_some()
            || (driver.fleet.len() == self.sessions && driver.fleet.open() == self.sessions)
    }

    fn line(&mut self) -> String {
        match &self.last_reason {
            Some(reason) => format!("connecting (last error: {reason})"),
            None => "connecting".into(),
        }
    }
}
