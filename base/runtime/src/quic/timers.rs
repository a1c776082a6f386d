//! Timers of connections.
//!
//! A busy connection moves its deadline by milliseconds with every packet, while an idle one waits for minutes. There
//! are therefore two wheels. Near deadlines fire to the millisecond. Far deadlines get a reminder with a resolution of
//! a second, which fires early and sets the timer again. An idle connection has one entry, in the far wheel, and costs
//! nothing until that fires.

use std::time::Duration;

use throng_base::{Instant, TimerWheel};

const NEAR_TICK: Duration = Duration::from_millis(1);
/// With 256 buckets of one second, two minutes of idle time fit into one rotation of the wheel.
const FAR_TICK: Duration = Duration::from_secs(1);

/// Deadlines later than this are far.
const FAR: Duration = Duration::from_secs(5);
/// How much earlier than the deadline a reminder is set. It may fire two ticks late, and the remaining time must be
/// near.
const REMIND_EARLIER: Duration = Duration::from_secs(3);

const NEVER: Instant = Instant(u64::MAX);

/// The earliest entries of a connection in each wheel. Entries are never removed; a stale one costs only a check.
#[derive(Clone, Copy, Debug)]
pub(super) struct Alarm {
    near: Instant,
    far: Instant,
}

impl Alarm {
    pub(super) const NONE: Self = Self { near: NEVER, far: NEVER };
}

pub(super) struct Timers {
    near: TimerWheel<u32>,
    far: TimerWheel<u32>,
}

impl Timers {
    pub(super) fn new(now: Instant) -> Self {
        Self { near: TimerWheel::new(NEAR_TICK, now), far: TimerWheel::new(FAR_TICK, now) }
    }

    /// Ensures that `index` fires at its deadline or earlier.
    pub(super) fn set(&mut self, now: Instant, index: u32, alarm: &mut Alarm, deadline: Instant) {
        let (wheel, earliest, at) = if deadline.since(now) < FAR {
            (&mut self.near, &mut alarm.near, deadline)
        } else {
            let reminder = Instant(deadline.0 - REMIND_EARLIER.as_nanos() as u64);
            (&mut self.far, &mut alarm.far, reminder)
        };
        if at < *earliest {
            *earliest = at;
            wheel.insert(at, index);
        }
    }

    /// Moves the connections that are due to `due`. After [`Timers::fired`], each needs its next deadline set.
    pub(super) fn expire(&mut self, now: Instant, due: &mut Vec<u32>) {
        self.near.expire(now, due);
        self.far.expire(now, due);
    }

    /// Clears the entries that have fired.
    pub(super) fn fired(now: Instant, alarm: &mut Alarm) {
        for earliest in [&mut alarm.near, &mut alarm.far] {
            if *earliest <= now {
                *earliest = NEVER;
            }
        }
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        [self.near.poll_timeout(), self.far.poll_timeout()].into_iter().flatten().min()
    }

    #[cfg(test)]
    pub(super) fn has_near(&self) -> bool {
        !self.near.is_empty()
    }

    #[cfg(test)]
    fn len(&self) -> usize {
        self.near.len() + self.far.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Simulates a connection with a little activity every 25 s and an idle timeout of 120 s.
    #[test]
    fn an_idle_connection_has_one_entry_and_never_misses_its_deadline() {
        let ms = Instant::from_millis;
        let mut timers = Timers::new(Instant::ZERO);
        let mut alarm = Alarm::NONE;
        let mut due = vec![];
        let mut deadline = ms(120_000);
        let mut looks = 0;
        timers.set(Instant::ZERO, 7, &mut alarm, deadline);
        for now in 1..=600_000 {
            match now {
                ..450_000 if now % 25_000 == 0 => deadline = ms(now + 30),
                ..450_000 if now % 25_000 == 10 => deadline = ms(now + 120_000),
                _ => {}
            }
            timers.expire(ms(now), &mut due);
            for _ in due.drain(..) {
                looks += 1;
                Timers::fired(ms(now), &mut alarm);
                if deadline <= ms(now) {
                    deadline = ms(now + 120_000);
                }
            }
            assert!(deadline + NEAR_TICK * 2 >= ms(now), "missed at {now}");
            timers.set(ms(now), 7, &mut alarm, deadline);
            assert!(timers.len() <= 2, "{} entries at {now}", timers.len());
        }
        assert!(looks < 50, "{looks} looks in ten minutes");
    }
}
