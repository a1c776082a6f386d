//! Checks the system clock every second, and stores the trusted time for the next start (decision 0118).

use std::io;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use throng_base::{CLOCK_TOLERANCE_MS, ClockDoubt, ClockReading, TrustedClock};
use throng_observability::status::cluster_view;
use throng_router::RouterHandle;
use throng_runtime::{unix_millis, wall_clock};

use super::join::is_alone;
use crate::error::Failure;
use crate::settings::config::Config;
use crate::stored_clock::Stored;

const CHECK_EVERY: Duration = Duration::from_secs(1);

/// After a boot with a clock that is behind, the time can go back by this much.
const STORE_EVERY: Duration = Duration::from_secs(60);

/// After a confirmation, the other nodes get this long to be confirmed too.
const CONFIRMING_MAX: Duration = Duration::from_secs(10);

/// The clock of this process.
pub(crate) struct ClockWatch {
    clock: Mutex<TrustedClock>,
    /// The data directory, if the process has the storage role. It is locked while the file is written.
    dir: Option<Mutex<PathBuf>>,
    /// The number of nodes that the settings name or imply.
    nodes: usize,
    confirmed_at: Mutex<Option<Instant>>,
}

impl ClockWatch {
    /// Sets the time of this process. It changes no file.
    pub(crate) fn load(config: &Config) -> Arc<Self> {
        let now = wall_clock::read();
        let dir = config.router.then(|| config.data_dir.clone());
        let clock = dir.as_deref().and_then(Stored::read).map_or(TrustedClock::new(now), |it| it.resume(now));
        wall_clock::set_witnessed(is_alone(config));
        wall_clock::follow(&clock);
        Arc::new(Self {
            clock: Mutex::new(clock),
            dir: dir.map(Mutex::new),
            nodes: config
                .peers
                .len()
                .max(config.join.len())
                .max(1 + usize::from(config.router && !is_alone(config))),
            confirmed_at: Mutex::new(None),
        })
    }

    /// Starts the checks. Call it once the data directory is locked.
    pub(crate) fn start(self: Arc<Self>, router: Option<RouterHandle>) -> Result<(), Failure> {
        self.store_or_warn();
        let thread =
            std::thread::Builder::new().name("clock".into()).spawn(move || self.run(router.as_ref()));
        thread.map(drop).map_err(|error| Failure::runtime("cannot start the thread for the clock", error))
    }

    /// Trusts the system clock from now on.
    pub(crate) fn confirm(&self) -> io::Result<()> {
        *self.confirmed_at.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
        self.change(|clock, now| *clock = TrustedClock::new(now));
        self.store()
    }

    /// Returns why the system clock is not trusted, for the operator.
    pub(crate) fn doubt(&self) -> Option<String> {
        let finding = match self.lock().doubt(wall_clock::read())? {
            ClockDoubt::Differs(ms) => {
                let side = if ms > 0 { "ahead of" } else { "behind" };
                format!(
                    "the system clock is {} {side} the time from which the node continues",
                    span(ms.abs())
                )
            }
            ClockDoubt::Downtime(ms) => {
                format!(
                    "the system clock says that the node was off for {}, which retention does not count",
                    span(ms)
                )
            }
        };
        Some(format!("{finding}; correct the clock, or run `throng confirm-clock` if it is right"))
    }

    fn run(&self, router: Option<&RouterHandle>) {
        let mut stored = Instant::now();
        let mut was_in_doubt = false;
        loop {
            self.change(TrustedClock::handle_reading);
            self.compare(router);
            let doubt = self.doubt();
            let has_changed = doubt.is_some() != was_in_doubt;
            was_in_doubt = doubt.is_some();
            match doubt {
                Some(doubt) if has_changed => tracing::error!("{doubt}"),
                None if has_changed => tracing::info!("the system clock is trusted again"),
                _ => {}
            }
            if has_changed || stored.elapsed() >= STORE_EVERY {
                self.store_or_warn();
                stored = Instant::now();
            }
            std::thread::sleep(CHECK_EVERY);
        }
    }

    /// Takes the time of a majority of the nodes.
    fn compare(&self, router: Option<&RouterHandle>) {
        let now = wall_clock::read();
        let clock = *self.lock();
        let own_ms = now.trusted_ms(clock.booted_ms);
        let agrees = |ms: i64| (ms - own_ms).abs() <= CLOCK_TOLERANCE_MS;
        let witnesses = wall_clock::take_witnesses(now);
        if router.is_none() && !witnesses.is_empty() {
            wall_clock::set_witnessed(witnesses.iter().any(|it| it.is_confirmed && agrees(it.unix_ms)));
        }
        let mut times: Vec<_> = witnesses.iter().map(|it| it.unix_ms).collect();
        let is_certain = clock.downtime_ms == 0 && !clock.is_lower_bound;
        if wall_clock::is_witnessed() && times.iter().all(|ms| is_certain && agrees(*ms)) {
            return;
        }
        // A separate gateway has no vote.
        times.extend((router.is_some() && !clock.is_lower_bound).then_some(own_ms));
        let members =
            router.and_then(cluster_view).map(|it| it.nodes.iter().filter(|it| it.state != "gone").count());
        let nodes = members.filter(|count| *count > 0).unwrap_or(self.nodes).max(times.len());
        if router.is_some() && times.iter().filter(|ms| agrees(**ms)).count() > nodes / 2 {
            wall_clock::set_witnessed(true);
        }
        if witnesses.is_empty() {
            return; // a node cannot confirm its own downtime
        }
        let confirmed_at = self.confirmed_at.lock().unwrap_or_else(PoisonError::into_inner);
        if confirmed_at.is_none_or(|at| at.elapsed() > CONFIRMING_MAX) {
            self.change(|clock, _| clock.handle_witnesses(now, &times, nodes / 2 + 1));
        }
    }

    fn change(&self, change: impl FnOnce(&mut TrustedClock, ClockReading)) {
        let mut clock = self.lock();
        change(&mut clock, wall_clock::read());
        wall_clock::follow(&clock);
    }

    fn store_or_warn(&self) {
        if let Err(error) = self.store() {
            tracing::warn!(%error, "cannot store the time in the data directory");
        }
    }

    fn store(&self) -> io::Result<()> {
        let Some(dir) = &self.dir else { return Ok(()) };
        let dir = dir.lock().unwrap_or_else(PoisonError::into_inner);
        let clock = *self.lock();
        Stored::new(clock, unix_millis().saturating_sub(clock.unconfirmed_ms() as u64)).write(&dir)
    }

    fn lock(&self) -> MutexGuard<'_, TrustedClock> {
        self.clock.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn span(ms: i64) -> String {
    match ms as f64 / 3_600_000.0 {
        hours @ ..1.5 => format!("{:.0} minutes", hours * 60.0),
        hours @ ..48.0 => format!("{hours:.0} hours"),
        hours => format!("{:.0} days", hours / 24.0),
    }
}
