//! Fan-out in waves: a burst of messages, and the next one when every subscriber has received it. This way, all
//! servers get the same load, and none benefits from letting deliveries pile up and merging them.

use std::time::Duration;

use throng_base::Instant;

use crate::exit::Failure;
use crate::figures::Fanout;
use crate::lane::Stamp;
use crate::latency::Latency;
use crate::print::outln;
use crate::procfs;
use crate::scenario::cli::WavesArgs;

/// How often to check that the server processes still exist. Without them, the rest of the run is useless.
const CHECK_EVERY: Duration = Duration::from_secs(1);

/// Start or end of the measured time. Both are between two waves, when nothing is in flight.
struct Mark {
    at: Instant,
    cpu_s: Vec<f64>,
    delivered: u64,
}

pub(super) struct Waves {
    args: WavesArgs,
    /// Number of missing deliveries in the current wave.
    missing: u64,
    delivered: u64,
    measure_from: Instant,
    measure_until: Instant,
    next_check: Instant,
    begun: Option<Mark>,
    ended: Option<Mark>,
    pub(super) deliver: Latency,
}

impl Waves {
    pub(super) fn new(args: &WavesArgs, now: Instant) -> Self {
        Self {
            args: args.clone(),
            missing: 0,
            delivered: 0,
            measure_from: now + args.warmup,
            measure_until: now + args.warmup + args.duration,
            next_check: now + CHECK_EVERY,
            begun: None,
            ended: None,
            deliver: Latency::new(),
        }
    }

    /// Number of messages to publish now: a burst if the last wave is complete, otherwise 0.
    ///
    /// # Errors
    /// Returns an error if a server process has ended.
    pub(super) fn due(&mut self, now: Instant) -> Result<usize, Failure> {
        if !self.is_delivered() || self.is_over() {
            return Ok(0);
        }
        if now >= self.next_check {
            self.mark(now)?;
            self.next_check = now + CHECK_EVERY;
        }
        if self.begun.is_none() && now >= self.measure_from {
            self.begun = Some(self.mark(now)?);
        }
        if now >= self.measure_until {
            self.ended = Some(self.mark(now)?);
            return Ok(0);
        }
        self.missing = (self.args.burst * self.args.subscribers) as u64;
        Ok(self.args.burst)
    }

    /// Records that a subscriber received a message.
    pub(super) fn delivered(&mut self, now: Instant, stamp: &Stamp) {
        self.missing = self.missing.saturating_sub(1);
        self.delivered += 1;
        if self.begun.is_some() {
            self.deliver.record(now.since(stamp.intended), now.since(stamp.handed));
        }
    }

    /// Whether every subscriber has received the current wave.
    pub(super) fn is_delivered(&self) -> bool {
        self.missing == 0
    }

    /// Whether the measured time is over.
    pub(super) fn is_over(&self) -> bool {
        self.ended.is_some()
    }

    pub(super) fn line(&self) -> String {
        format!("{} deliveries  {}", self.delivered, self.deliver.interval_line())
    }

    /// The measurements, or `None` if the run ended early.
    pub(super) fn figures(&self) -> Option<Fanout> {
        let begun = self.begun.as_ref()?;
        let ended = self.ended.as_ref()?;
        let deliveries = ended.delivered - begun.delivered;
        let measured_s = ended.at.since(begun.at).as_secs_f64().max(0.001);
        let cpu_s: Vec<f64> =
            ended.cpu_s.iter().zip(&begun.cpu_s).map(|(after, before)| after - before).collect();
        let all_cpu_s: f64 = cpu_s.iter().sum();
        Some(Fanout {
            subscribers: self.args.subscribers,
            burst: self.args.burst,
            measured_s,
            deliveries,
            deliveries_per_s: deliveries as f64 / measured_s,
            cpu_s,
            deliveries_per_cpu_s: (all_cpu_s > 0.0).then(|| deliveries as f64 / all_cpu_s),
            deliver: self.deliver.corrected(),
        })
    }

    fn mark(&self, at: Instant) -> Result<Mark, Failure> {
        let cpu_s = procfs::server_cpu_seconds(&self.args.server_pid)?;
        Ok(Mark { at, cpu_s, delivered: self.delivered })
    }
}

impl Fanout {
    /// Prints a summary.
    pub(super) fn print(&self) {
        outln!(
            "fan-out to {} in bursts of {}: {:.0} deliveries per second, p50 {:.2} ms, p99 {:.2} ms",
            self.subscribers,
            self.burst,
            self.deliveries_per_s,
            self.deliver.p50_ms,
            self.deliver.p99_ms
        );
        if let Some(per_cpu_s) = self.deliveries_per_cpu_s {
            outln!("{per_cpu_s:.0} deliveries per CPU second of the server ({:.2?} s)", self.cpu_s);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wave_waits_for_the_last_subscriber_and_time_is_measured_between_waves() {
        let args = WavesArgs {
            subscribers: 3,
            burst: 2,
            body: 128,
            warmup: Duration::from_millis(10),
            duration: Duration::from_millis(100),
            server_pid: Vec::new(),
        };
        let mut waves = Waves::new(&args, Instant::ZERO);
        let stamp = Stamp { lane: 0, counter: 0, intended: Instant::ZERO, handed: Instant::ZERO };
        let mut wave = |at_ms: u64| {
            let now = Instant::from_millis(at_ms);
            let due = waves.due(now).expect("no process is watched");
            for _ in 0..due * 3 {
                assert!(!matches!(waves.due(now), Ok(1..)), "a delivery is missing");
                waves.delivered(now, &stamp);
            }
            due
        };
        assert_eq!([0, 20, 50, 115, 116].map(&mut wave), [2, 2, 2, 0, 0]);
        let figures = waves.figures().expect("it is over");
        assert_eq!((figures.deliveries, figures.deliver.count), (12, 12), "without the warm-up");
        assert!((figures.measured_s - 0.095).abs() < 1e-9);
    }
}
