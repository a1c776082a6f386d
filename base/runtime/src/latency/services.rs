//! Histograms of what users wait for apart from messages. The whole process shares them, because the requests run on many
//! threads. Recording takes a lock, which is short next to any of these requests.

use std::collections::{BTreeMap, VecDeque};
use std::sync::atomic::Ordering;
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use hdrhistogram::Histogram;

use super::{Latencies, MAX, Stage, ThreadKind, empty};

/// The quantities, each with the time within which a request should end.
pub const OBJECTIVES: [(Stage, Duration); 6] = [
    (Stage::Http, Duration::from_secs(1)),
    (Stage::Login, Duration::from_secs(3)),
    (Stage::Search, Duration::from_secs(2)),
    (Stage::Sql, Duration::from_millis(250)),
    (Stage::ObjectStore, Duration::from_millis(400)),
    (Stage::Push, Duration::from_secs(3)),
];

/// Routes with a histogram, which take up to 8 MiB. The service has about half as many.
const ROUTES_MAX: usize = 256;

/// The health of a quantity is judged by the requests of the last periods of this length.
const PERIOD: Duration = Duration::from_secs(10);
const PERIODS: u32 = 4;

/// Fewer late or failed requests prove nothing, however few requests there are.
const BAD_MIN: u64 = 5;

/// A route is down after this many failures without a success, if they took longer than any election.
const STREAK_MIN: u64 = 3;
const STREAK_TIME_MIN: Duration = Duration::from_secs(20);

/// How long after its last failure a route counts as down, and how long that failure counts towards later ones.
const STREAK_SHOWN: Duration = Duration::from_secs(120);
const STREAK_KEPT: Duration = Duration::from_secs(3_600);

static STREAKS: Mutex<Streaks> = Mutex::new(Streaks(BTreeMap::new()));
static LATENCIES: LazyLock<Latencies> = LazyLock::new(Latencies::default);
static ROUTES: Mutex<BTreeMap<String, Histogram<u64>>> = Mutex::new(BTreeMap::new());
static RECENT: Mutex<BTreeMap<Stage, Recent>> = Mutex::new(BTreeMap::new());

/// Numbers of requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outcomes {
    pub all: u64,
    /// Those that have succeeded, but missed the objective.
    pub late: u64,
    pub failed: u64,
}

/// The periods with their beginnings, the oldest first.
#[derive(Default)]
struct Recent(VecDeque<(Instant, Outcomes)>);

impl Recent {
    fn at(&mut self, now: Instant) -> &mut Outcomes {
        if self.0.back().is_none_or(|(began, _)| now >= *began + PERIOD) {
            self.0.retain(|(began, _)| now < *began + PERIOD * PERIODS);
            self.0.push_back((now, Outcomes::default()));
        }
        &mut self.0.back_mut().expect("a period has begun").1
    }

    fn trouble(&self, now: Instant) -> Option<Outcomes> {
        let mut sum = Outcomes::default();
        for (_, period) in self.0.iter().filter(|(began, _)| now < *began + PERIOD * PERIODS) {
            sum.all += period.all;
            sum.late += period.late;
            sum.failed += period.failed;
        }
        (sum.late + sum.failed >= BAD_MIN.max(sum.all.div_ceil(2))).then_some(sum)
    }
}

/// The routes whose last request has failed.
struct Streaks(BTreeMap<String, Streak>);

struct Streak {
    failures: u64,
    first: Instant,
    last: Instant,
}

impl Streaks {
    fn fail(&mut self, route: &str, now: Instant) {
        self.0.retain(|_, streak| now < streak.last + STREAK_KEPT);
        let (failures, first) =
            self.0.remove(route).map_or((0, now), |streak| (streak.failures, streak.first));
        if self.0.len() < ROUTES_MAX {
            self.0.insert(route.to_owned(), Streak { failures: failures + 1, first, last: now });
        }
    }

    fn down(&self, now: Instant) -> Option<(String, u64)> {
        let is_down = |&Streak { failures, first, last }: &Streak| {
            failures >= STREAK_MIN && last >= first + STREAK_TIME_MIN && now < last + STREAK_SHOWN
        };
        self.0
            .iter()
            .find(|(_, streak)| is_down(streak))
            .map(|(route, streak)| (route.clone(), streak.failures))
    }
}

/// Returns the totals of the process.
pub fn latencies() -> &'static Latencies {
    &LATENCIES
}

/// Returns the objective of a quantity, if it is one of [`OBJECTIVES`].
pub fn objective(stage: Stage) -> Option<Duration> {
    OBJECTIVES.iter().find(|(other, _)| *other == stage).map(|(_, objective)| *objective)
}

/// Records a request that has just ended. `has_failed` is for faults of the server or of what it depends on.
pub fn record(stage: Stage, began: Instant, has_failed: bool) {
    let now = Instant::now();
    let took = now - began;
    if !LATENCIES.is_off.load(Ordering::Relaxed) {
        add(lock(&LATENCIES.totals).entry((stage, ThreadKind::Service)).or_insert_with(empty), took);
    }
    let mut recent = lock(&RECENT);
    let period = recent.entry(stage).or_default().at(now);
    period.all += 1;
    period.failed += u64::from(has_failed);
    period.late += u64::from(!has_failed && objective(stage).is_some_and(|objective| took > objective));
}

/// Like [`record`], for [`Stage::Http`]. The route must be one of a fixed set, and not a path from a client.
pub fn record_route(route: String, began: Instant, has_failed: bool) {
    record(Stage::Http, began, has_failed);
    let mut routes = lock(&ROUTES);
    if !LATENCIES.is_off.load(Ordering::Relaxed) && (routes.len() < ROUTES_MAX || routes.contains_key(&route))
    {
        add(routes.entry(route).or_insert_with(empty), began.elapsed());
    }
}

/// Notes how a request has ended, even if its time is not recorded.
pub fn note_outcome(route: &str, has_failed: bool) {
    if has_failed {
        lock(&STREAKS).fail(route, Instant::now());
    } else {
        lock(&STREAKS).0.remove(route);
    }
}

/// Returns a route that fails every time, with the number of failures. Among all requests, they may be few.
pub fn failing_route() -> Option<(String, u64)> {
    lock(&STREAKS).down(Instant::now())
}

/// Returns the histogram of each route that was used.
pub fn routes() -> BTreeMap<String, Histogram<u64>> {
    lock(&ROUTES).clone()
}

/// Returns the requests of the last 30 to 40 seconds, if at least half of them were late or have failed.
pub fn trouble(stage: Stage) -> Option<Outcomes> {
    lock(&RECENT).get(&stage)?.trouble(Instant::now())
}

fn add(histogram: &mut Histogram<u64>, took: Duration) {
    histogram.saturating_record(took.min(MAX).as_nanos() as u64);
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_route_is_down_after_three_failures_over_twenty_seconds() {
        let start = Instant::now();
        let is_down = |failures: &[u64], now| {
            let mut streaks = Streaks(BTreeMap::new());
            failures.iter().for_each(|at| streaks.fail("POST /v1/login", start + Duration::from_secs(*at)));
            streaks.down(start + Duration::from_secs(now)).is_some()
        };
        assert!(is_down(&[0, 1, 20], 139) && !is_down(&[0, 1, 20], 140));
        assert!(!is_down(&[0, 20], 20) && !is_down(&[0, 1, 2, 19], 19));
        assert!(is_down(&[0, 1, 3_600], 3_600) && !is_down(&[0, 1, 3_601], 3_601));
    }

    #[test]
    fn trouble_needs_five_bad_requests_and_half_of_all_and_then_passes() {
        let start = Instant::now();
        let after = |seconds| start + Duration::from_secs(seconds);
        let mut recent = Recent::default();
        *recent.at(start) = Outcomes { all: 4, late: 4, failed: 0 };
        assert_eq!(recent.trouble(start), None);
        *recent.at(after(10)) = Outcomes { all: 6, late: 0, failed: 1 };
        assert_eq!(recent.trouble(after(39)), Some(Outcomes { all: 10, late: 4, failed: 1 }));
        assert_eq!(recent.trouble(after(40)), None);
        recent.at(after(20)).all += 1;
        assert_eq!(recent.trouble(after(20)), None);
        (30..1_000).for_each(|seconds| recent.at(after(seconds)).all += 1);
        assert_eq!(recent.0.len(), 4);
    }
}
