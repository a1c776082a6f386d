//! Schedules sends in advance (open model).

use std::time::Duration;

use throng_base::{Instant, Rng};

/// If sends are more frequent than this, the generator wakes only this often and sends everything that is due
/// together. Waking for each send would take CPU time from a target on the same machine. Latency still counts from
/// the intended send time. The delay is part of the schedule's error, which must stay below 1 ms.
const QUANTUM: Duration = Duration::from_micros(250);

/// A period in which the rate changes evenly between two multiples of a schedule's rate. Both are above 0.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Slope {
    pub(crate) seconds: f64,
    pub(crate) from: f64,
    pub(crate) to: f64,
}

impl Slope {
    /// The mean multiple over these periods, or 1 if they are empty.
    pub(crate) fn mean(slopes: &[Self]) -> f64 {
        let seconds: f64 = slopes.iter().map(|slope| slope.seconds).sum();
        if seconds > 0.0 { slopes.iter().map(Self::area).sum::<f64>() / seconds } else { 1.0 }
    }

    /// The time in which a constant rate has as many sends.
    fn area(&self) -> f64 {
        self.seconds * f64::midpoint(self.from, self.to)
    }

    /// The time in which these periods have as many sends as a constant rate has in `area` seconds.
    fn time_for(slopes: &[Self], mut area: f64) -> f64 {
        let mut start = 0.0;
        for slope in slopes {
            if area < slope.area() {
                // The square of the multiple grows evenly with the area.
                let square = slope.from.powi(2) + 2.0 * area * (slope.to - slope.from) / slope.seconds;
                return start + area / f64::midpoint(slope.from, square.max(0.0).sqrt());
            }
            area -= slope.area();
            start += slope.seconds;
        }
        start + area
    }
}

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
    /// The course of the rate. Without any, it is constant.
    slopes: Vec<Slope>,
}

impl Pace {
    /// Schedules `per_second` sends from `start` on, for `duration`, at most `most`.
    pub(crate) fn new(start: Instant, per_second: f64, duration: Duration, most: Option<u64>) -> Self {
        let fits = (per_second * duration.as_secs_f64()).round() as u64;
        let end = fits.min(most.unwrap_or(u64::MAX)) as f64;
        Self { start, per_second, position: 0.0, end, rng: None, slopes: Vec::new() }
    }

    /// Schedules a Poisson process with a mean of `per_second` sends from `start` on, for `duration`. Many independent
    /// users send like this.
    pub(crate) fn poisson(start: Instant, per_second: f64, duration: Duration, mut rng: Rng) -> Self {
        let position = exponential(&mut rng);
        let end = per_second * duration.as_secs_f64();
        Self { start, per_second, position, end, rng: Some(rng), slopes: Vec::new() }
    }

    /// Lets the rate follow periods that together last as long as the schedule.
    pub(crate) fn along(self, slopes: &[Slope]) -> Self {
        Self { end: self.end * Slope::mean(slopes), slopes: slopes.to_vec(), ..self }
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
        let seconds = || Slope::time_for(&self.slopes, self.position / self.per_second);
        (self.position < self.end).then(|| self.start + Duration::from_secs_f64(seconds()))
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
pub(crate) fn exponential(rng: &mut Rng) -> f64 {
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

    #[test]
    fn sends_follow_a_ramp_and_a_spike() {
        let slopes = [(0.0, 1.0, 1.0), (2.0, 1.0, 3.0), (1.0, 10.0, 10.0), (2.0, 3.0, 1.0)];
        let slopes = slopes.map(|(seconds, from, to)| Slope { seconds, from, to });
        let mut sends = [0_u32; 5];
        for at in all(Pace::new(Instant::ZERO, 100.0, Duration::from_secs(5), None).along(&slopes)) {
            sends[at.as_millis() as usize / 1000] += 1;
        }
        let expected = [150, 250, 1000, 250, 150];
        assert!(sends.iter().zip(expected).all(|(seen, count)| seen.abs_diff(count) <= 1), "{sends:?}");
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
