//! The times at which a busy gateway loop reads its clients ([decision 0104](../../docs/decisions/0104-a-message-waits-once.md)).

use core::time::Duration;

use crate::Instant;

/// The time over which inputs and their senders are counted.
const WINDOW: Duration = Duration::from_millis(100);

/// The period is a millisecond for this many inputs a second in all loops of a kind. A tick of 2 ms then finds one of
/// them, and three nodes share its round. A shorter one would save nothing.
const INPUTS_PER_MS: u128 = 250;
const PERIOD_MIN_MS: u128 = 2;

/// A loop begins to tick if a window has set this many of 64 bits, which takes about 30 senders, and ends below the second number.
/// A few clients that wait for their answers would only become slower.
const SENDER_BITS_MIN: [u32; 2] = [24, 16];

/// Loops share those senders, but each needs at least a third of them.
const SENDER_SHARES_MAX: usize = 3;

/// With this many senders in a window, the next input is probably less than a window away.
const SHARED_SENDERS: u32 = 3;

/// Chooses a period by the rate of a loop's inputs. Periods are powers of two, so loops with aligned clocks share their ticks.
#[derive(Clone, Debug, Default)]
pub struct Tick {
    period_max: Duration,
    loops: usize,
    period: Duration,
    is_shared: bool,
    /// The beginning of the window, one bit for each of its senders, and the number of its inputs.
    since: Instant,
    senders: u64,
    inputs: u64,
    has_input: bool,
}

impl Tick {
    /// For one of `loops` that share a process's inputs. With a `period_max` of zero, it never ticks.
    pub fn new(period_max: Duration, loops: usize) -> Self {
        Self { period_max, loops, ..Self::default() }
    }

    /// Zero while the loop is not busy.
    pub fn period(&self) -> Duration {
        self.period
    }

    /// Whether several senders were active lately.
    pub fn is_shared(&self) -> bool {
        self.is_shared
    }

    /// Counts an input, by a hash of its sender.
    pub fn handle_input(&mut self, sender: u32) {
        self.senders |= 1 << (sender % 64);
        self.inputs += 1;
        self.has_input = true;
    }

    /// Ends a turn that began at this time. If it had inputs, returns the tick until which further ones should wait.
    pub fn end_turn(&mut self, began: Instant) -> Option<Instant> {
        let has_input = core::mem::take(&mut self.has_input);
        let elapsed = began.since(self.since);
        if elapsed >= WINDOW {
            let senders = self.senders.count_ones();
            let ms =
                u128::from(self.inputs) * self.loops as u128 * 1_000 / elapsed.as_millis() / INPUTS_PER_MS;
            let shares = self.loops.clamp(1, SENDER_SHARES_MAX) as u32;
            let senders_min = SENDER_BITS_MIN[usize::from(!self.period.is_zero())] / shares;
            let is_busy = senders >= senders_min && ms >= PERIOD_MIN_MS;
            let period =
                Duration::from_millis(if is_busy { 1 << ms.ilog2() } else { 0 }).min(self.period_max);
            *self = Self {
                period,
                is_shared: senders >= SHARED_SENDERS,
                since: began,
                ..Self::new(self.period_max, self.loops)
            };
        }
        let next = (began.0 + 1).checked_next_multiple_of(self.period.as_nanos() as u64);
        next.filter(|_| has_input).map(Instant)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Runs a second in which senders take turns, and returns the period in milliseconds.
    fn period_ms((period_max_ms, loops): (u64, usize), senders: u64, per_second: u64) -> u128 {
        let mut tick = Tick::new(Duration::from_millis(period_max_ms), loops);
        for input in 0..per_second {
            tick.handle_input((input % senders) as u32);
            tick.end_turn(Instant(input * 1_000_000_000 / per_second));
        }
        tick.period().as_millis()
    }

    #[test]
    fn the_period_grows_with_the_inputs_of_many_senders() {
        assert_eq!([450, 550, 950, 1_050, 50_000].map(|rate| period_ms((4, 1), 50, rate)), [0, 2, 2, 4, 4]);
        assert_eq!([0, 1, 10].map(|most| period_ms((most, 1), 50, 2_500)), [0, 1, 8]);
        assert_eq!([1, 2, 4].map(|loops| period_ms((4, loops), 50, 300)), [0, 2, 4]);
        assert_eq!([1, 4].map(|loops| period_ms((4, loops), 10, 50_000)), [0, 4]);
        assert_eq!(period_ms((4, 16), 7, 50_000), 0);
    }

    #[test]
    fn a_tick_continues_with_fewer_senders_than_it_needs_to_begin() {
        let mut tick = Tick::new(Duration::from_millis(4), 1);
        let periods = [(0, 20), (1, 30), (2, 20), (3, 10)].map(|(window, senders)| {
            (0..200).for_each(|input| tick.handle_input(input % senders));
            tick.end_turn(Instant::from_millis(100 * (window + 1)));
            tick.period().as_millis()
        });
        assert_eq!(periods, [0, 4, 4, 0]);
    }

    #[test]
    fn only_a_turn_with_input_is_followed_by_a_wait() {
        let mut tick = Tick { period: Duration::from_millis(4), ..Tick::default() };
        for (began, next) in [(4, 8), (11, 12)] {
            tick.handle_input(1);
            assert_eq!(tick.end_turn(Instant::from_millis(began)), Some(Instant::from_millis(next)));
        }
        assert_eq!(tick.end_turn(Instant::from_millis(12)), None);
    }
}
