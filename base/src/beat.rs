//! Lets a busy loop sleep between its turns ([decision 0104](../../docs/decisions/0104-busy-loops-propose-in-rounds.md)).

use core::time::Duration;

use crate::Instant;

/// The time over which users and work are counted.
const WINDOW: Duration = Duration::from_millis(100);

/// A sleeping loop misses its timers, so a period must stay shorter than a tick of Raft.
const PERIOD_MAX: Duration = Duration::from_millis(10);

/// The beat begins if a window has set this many of 64 bits, which takes about 30 users, and ends below the second number. A few
/// clients that wait for their answers would only become slower.
const USER_BITS: [u32; 2] = [24, 16];

/// With this many users in a window, the next request is probably less than a window away.
const SHARED_USERS: u32 = 3;

/// The beat also needs this percentage of the time to be spent in turns, including their waits for a core. The beat itself lowers that.
const BUSY_PERCENT: [u32; 2] = [20, 5];

/// Decides when a loop turns only at multiples of a period, instead of waking for each input.
#[derive(Debug, Default)]
pub struct Beat {
    period: Duration,
    is_on: bool,
    is_shared: bool,
    /// The beginning of the window, one bit for each of its users, and the time in its turns.
    since: Instant,
    users: u64,
    busy: Duration,
}

impl Beat {
    /// With a period of zero, the loop never sleeps. One above 10 ms is shortened to that.
    pub fn new(period: Duration) -> Self {
        Self { period: period.min(PERIOD_MAX), ..Self::default() }
    }

    /// Whether the loop keeps the beat at present.
    pub fn is_on(&self) -> bool {
        self.is_on
    }

    /// Whether several users have made requests lately.
    pub fn is_shared(&self) -> bool {
        self.is_shared
    }

    /// Counts a request, by a hash of its user.
    pub fn handle_request(&mut self, user: u16) {
        self.users |= 1 << (user % 64);
    }

    /// Counts a turn. Returns the time until which the loop should sleep, whatever arrives.
    pub fn end_turn(&mut self, began: Instant, now: Instant) -> Option<Instant> {
        self.busy += now.since(began);
        let elapsed = now.since(self.since);
        if elapsed >= WINDOW {
            let state = usize::from(self.is_on);
            let is_on = self.users.count_ones() >= USER_BITS[state]
                && self.busy * 100 >= elapsed * BUSY_PERCENT[state];
            let is_shared = self.users.count_ones() >= SHARED_USERS;
            *self = Self { is_on, is_shared, since: now, ..Self::new(self.period) };
        }
        // A long turn has paid for its wake-up, and the loop may have no time to spare.
        let period = self.period.as_nanos() as u64;
        (self.is_on && now.since(began) < self.period / 2).then(|| Instant(now.0.next_multiple_of(period)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Runs a turn of `micros` in each millisecond of a second, and returns when the last one's sleep ends.
    fn run(beat: &mut Beat, second: u64, users: u64, micros: u64) -> Option<u64> {
        let turn = |_, ms: u64| {
            let began = Instant::from_millis(ms);
            beat.handle_request((ms % users) as u16);
            beat.end_turn(began, began + Duration::from_micros(micros))
        };
        (1_000 * second..1_000 * second + 997).fold(None, turn).map(Instant::as_millis)
    }

    #[test]
    fn only_a_loop_that_is_busy_with_many_users_sleeps() {
        let mut beat = Beat::new(Duration::from_millis(5));
        assert_eq!(run(&mut beat, 0, 10, 900), None);
        assert_eq!(run(&mut beat, 1, 50, 100), None);
        assert_eq!(run(&mut beat, 2, 50, 300), Some(3_000));
        assert_eq!(run(&mut beat, 3, 50, 100), Some(4_000), "its own saving does not end the beat");
        assert_eq!(run(&mut beat, 4, 50, 10), None);
    }

    #[test]
    fn no_sleep_is_longer_than_ten_milliseconds() {
        assert_eq!(run(&mut Beat::new(Duration::from_millis(127)), 0, 50, 600), Some(1_000));
    }

    #[test]
    fn no_sleep_follows_a_long_turn() {
        assert_eq!(run(&mut Beat::new(Duration::from_millis(1)), 0, 50, 600), None);
        assert_eq!(run(&mut Beat::new(Duration::ZERO), 0, 50, 600), None);
    }
}
