//! Schedules sends in advance (open model).

use std::time::Duration;

use throng_base::{Instant, Rng};

/// If sends are more frequent than this, the generator wakes only this often and sends everything that is due
/// together. Waking for each send would take CPU time from a target on the same machine. Latency still counts from
/// the intended send time. The delay is part of the schedule's error, which must stay below 1 ms.
const QUANTUM: Duration = Duration::from_micros(250);

/// A schedule with even or random gaps. A send that could not leave in time keeps its intended send time, so its
/// latency includes the wait (as in wrk2).
#[derive(Clone, Debug)]
pub(crate) struct Pace {
    start: Instant,
    pub(crate) per_second: f64,
    /// Time from the start to the next send, in mean gaps.
    position: f64,
    /// The position at which the schedule ends.
    end: f64,
    /// Source of random gaps. Without it, every gap is 1.
    rng: Option<Rng>,
}

impl Pace {
    /// Schedules `per_second` sends from `start` on, for `duration`, at most `most`.
    pub(crate) fn new(start: Instant, per_second: f64, duration: Duration, most: Option<u64>) -> Self {
        let fits = (per_second * duration.as_secs_f64()).round() as u64;
        Self { start, per_second, position: 0.0, end: fits.min(most.unwrap_or(u64::MAX)) as f64, rng: None }
    }

    /// Schedules a Poisson process with a mean of `per_second` sends from `start` on, for `duration`. Many independent
    /// users send like this.
    pub(crate) fn poisson(start: Instant, per_second: f64, duration: Duration, mut rng: Rng) -> Self {
        let position = exponential(&mut rng);
        let end = per_second * duration.as_secs_f64();
        Self { start, per_second, position, end, rng: Some(rng) }
    }

    /// Extends the schedule.
    pub(crate) fn extend(&mut self, duration: Duration) {
        self.end += (self.per_second * duration.as_secs_f64()).ceil();
    }

    /// Moves the remaining sends to a later time.
    pub(crate) fn delay(&mut self, time: Duration) {
        self.start += time;
    }

    /// Returns the intended time of the next send if it is due.
    pub(crate) fn take(&mut self, now: Instant) -> Option<Instant> {
        let at = self.next()?;
        if at > now {
            return None;
        }
        self.position += self.rng.as_mut().map_or(1.0, exponential);
        Some(at)
    }

    /// When the next send is due, or `None` after the last one.
    pub(crate) fn next(&self) -> Option<Instant> {
        (self.position < self.end)
            .then(|| self.start + Duration::from_secs_f64(self.position / self.per_second))
    }

    /// When to call [`Pace::take`] next, or `None` after the last send.
    pub(crate) fn wake(&self) -> Option<Instant> {
        let at = self.next()?;
        if self.per_second * QUANTUM.as_secs_f64() <= 1.0 {
            return Some(at);
        }
        let quanta = at.since(self.start).as_nanos().div_ceil(QUANTUM.as_nanos());
        Some(self.start + QUANTUM * u32::try_from(quanta).unwrap_or(u32::MAX))
    }
}

/// Draws a number from 0 up to but not including 1.
pub(crate) fn uniform(rng: &mut Rng) -> f64 {
    (rng.next_u64() >> 11) as f64 / (1u64 << 53) as f64
}

/// Draws from the exponential distribution with mean 1.
fn exponential(rng: &mut Rng) -> f64 {
    -(1.0 - uniform(rng)).ln()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sends_are_evenly_spaced_and_keep_their_schedule_when_late() {
        let mut pace = Pace::new(Instant::from_millis(100), 10.0, Duration::from_secs(1), None);
        assert_eq!(pace.take(Instant::from_millis(99)), None);
        let late: Vec<_> =
            core::iter::from_fn(|| pace.take(Instant::from_millis(5000))).map(Instant::as_millis).collect();
        assert_eq!(late, [100, 200, 300, 400, 500, 600, 700, 800, 900, 1000]);
        assert_eq!(pace.next(), None);
        pace.extend(Duration::from_millis(150));
        assert_eq!(pace.next(), Some(Instant::from_millis(1100)), "without a gap");
    }

    #[test]
    fn fast_schedules_are_polled_in_steps_and_slow_ones_at_each_send() {
        let second = Duration::from_secs(1);
        let start = Instant::from_millis(100);
        let mut fast = Pace::new(start, 20_000.0, second, None);
        assert_eq!(fast.wake(), Some(start));
        fast.take(start);
        assert_eq!((fast.next(), fast.wake()), (Some(start + QUANTUM / 5), Some(start + QUANTUM)));
        let mut slow = Pace::new(start, 200.0, second, None);
        slow.take(start);
        assert_eq!(slow.wake(), Some(start + second / 200));
    }

    #[test]
    fn a_message_limit_ends_the_schedule_early() {
        let pace = Pace::new(Instant::ZERO, 1000.0, Duration::from_secs(60), Some(3));
        assert_eq!(all(pace).len(), 3);
    }

    fn all(mut pace: Pace) -> Vec<Instant> {
        core::iter::from_fn(|| pace.take(Instant(u64::MAX))).collect()
    }

    #[test]
    fn poisson_arrivals_follow_from_the_seed_and_have_exponential_gaps() {
        let arrivals =
            |seed| all(Pace::poisson(Instant::ZERO, 1000.0, Duration::from_secs(20), Rng::new(seed)));
        let times = arrivals(1);
        assert!(times == arrivals(1) && times != arrivals(2));
        assert!((19_500..20_500).contains(&times.len()), "{}", times.len());
        assert!(times.is_sorted() && times[times.len() - 1] < Instant::from_millis(20_000));
        // A gap is longer than twice the mean with a probability of e⁻² = 0.135.
        let long = times.windows(2).filter(|pair| pair[1].since(pair[0]) > Duration::from_millis(2)).count();
        assert!((2_500..2_900).contains(&long), "{long}");
    }
}
