//! Bounds the time that input waits before a loop reads it, by the time in which the loop was not ready to read.
//!
//! ```text
//!   polled ── turn, tick ──► asleep ── idle ──► due ── overslept ──► polled
//!          ╰──── counts ────╯       ╰─ does not ─╯  ╰──── counts ────╯
//! ```
//!
//! The kernel's receive stamps would not do: TCP reports the stamp of the newest segment of a read, so all messages that
//! have queued up in one connection would look new.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use throng_base::Instant;
use throng_wire::UserId;

use crate::limits::{
    BEHIND_TURNS_MAX, CATCH_UP_DIVISOR, CATCH_UP_MAX, CATCH_UP_SENDERS_MAX, IDLE_SLEEP_MIN, STALLS_MAX,
    WATCHFUL_FOR, WATCHFUL_SLEEP_MIN,
};

/// The state of a loop's sockets before it waits.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Reading {
    /// The last turn has left input unread.
    pub(crate) is_behind: bool,
    /// The next turn will read no session.
    pub(crate) is_paused: bool,
}

/// A long absence. Other threads of the process may have been stopped as well, so the messages that have waited for them
/// reach the loop a little later. So do those of connections that were not accepted yet.
#[derive(Debug)]
struct Stall {
    from: Instant,
    to: Instant,
    /// When each sender first got an answer to a message that was read after the stall. Its later messages are new.
    answered: BTreeMap<UserId, Instant>,
}

impl Stall {
    fn is_catching_up(&self, at: Instant) -> bool {
        let catch_up = (self.to.since(self.from) / CATCH_UP_DIVISOR).min(CATCH_UP_MAX);
        (self.to..=self.to + catch_up).contains(&at)
    }
}

#[derive(Debug)]
pub(crate) struct Absence {
    objective: Duration,
    /// No unread input has arrived before this time.
    since: Instant,
    /// When the last wait ended.
    polled: Instant,
    /// The same for the turns since the loop last read everything, oldest first.
    behind: VecDeque<Instant>,
    is_paused: bool,
    /// The beginning and the planned end of the present wait, if any input would end it.
    sleep: Option<(Instant, Instant)>,
    /// Until then, the loop expects messages.
    watchful_until: Instant,
    /// Oldest first.
    stalls: VecDeque<Stall>,
}

impl Absence {
    pub(super) fn new(now: Instant, objective: Duration) -> Self {
        Self {
            objective,
            since: now,
            polled: now,
            behind: VecDeque::new(),
            is_paused: false,
            sleep: None,
            watchful_until: Instant::ZERO,
            stalls: VecDeque::new(),
        }
    }

    /// Returns how long the loop may wait, at most `timeout`. A loop cannot tell whether it could have run while it
    /// slept. So one that expects messages wakes up once per objective, and misses no stall that makes them late.
    pub(crate) fn begin_wait(&mut self, now: Instant, timeout: Duration, reading: Reading) -> Duration {
        let is_drained = !reading.is_behind && !self.is_paused;
        if is_drained {
            self.behind.clear();
            self.since = self.polled;
        } else if !self.is_paused {
            self.behind.push_back(self.polled);
            if self.behind.len() > BEHIND_TURNS_MAX {
                self.since = self.behind.pop_front().expect("it is not empty");
            }
        }
        self.is_paused = reading.is_paused;
        let longest = self.objective.max(WATCHFUL_SLEEP_MIN);
        let timeout = if now < self.watchful_until { timeout.min(longest) } else { timeout };
        self.sleep = (is_drained && !reading.is_paused).then(|| (now, now + timeout));
        timeout
    }

    /// Notes that the wait has ended, and that a turn begins.
    pub(crate) fn end_wait(&mut self, now: Instant) {
        if let Some((began, due)) = self.sleep.take() {
            let woken = due.min(now);
            if woken.since(began) >= IDLE_SLEEP_MIN {
                self.note_stall(began); // no socket had input, but other threads may have
                self.since = woken;
            } else {
                self.since += woken.since(began);
            }
        }
        self.polled = now;
        if !self.is_paused {
            self.note_stall(now);
        }
    }

    fn note_stall(&mut self, to: Instant) {
        if to.since(self.since) < self.objective / 2 {
            return;
        }
        if self.stalls.len() == STALLS_MAX {
            self.stalls.pop_front();
        }
        self.stalls.push_back(Stall { from: self.since, to, answered: BTreeMap::new() });
    }

    /// Returns how long the input of this turn may have waited.
    pub(super) fn of_turn(&self) -> Duration {
        self.polled.since(self.since)
    }

    /// Returns how long a message that was read at `read` may have waited because of a stall. Usually that is zero.
    pub(super) fn of_message(&self, sender: UserId, read: Instant) -> Duration {
        let has_waited = |stall: &&Stall| {
            stall.is_catching_up(read) && stall.answered.get(&sender).is_none_or(|answered| read <= *answered)
        };
        self.stalls.iter().filter(has_waited).map(|stall| read.since(stall.from)).max().unwrap_or_default()
    }

    /// Notes the answer to a message that was read at `read`.
    pub(super) fn note_answer(&mut self, now: Instant, sender: UserId, read: Instant) {
        self.watchful_until = now + WATCHFUL_FOR;
        for stall in self.stalls.iter_mut().filter(|stall| read >= stall.to && stall.is_catching_up(now)) {
            if stall.answered.len() < CATCH_UP_SENDERS_MAX {
                stall.answered.entry(sender).or_insert(now);
            }
        }
    }

    /// Drops the stalls that no unanswered message can have waited for.
    pub(super) fn forget_stalls(&mut self) {
        self.stalls.retain(|stall| self.polled.since(stall.to) < WATCHFUL_FOR);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const IDLE: Reading = Reading { is_behind: false, is_paused: false };
    const BEHIND: Reading = Reading { is_behind: true, ..IDLE };
    const PAUSED: Reading = Reading { is_paused: true, ..IDLE };
    const SECOND: Duration = Duration::from_secs(1);

    fn at(ms: u64) -> Instant {
        Instant::from_millis(ms)
    }

    fn absence() -> Absence {
        Absence::new(at(0), Duration::from_millis(50))
    }

    /// Waits for up to a second from `from` on, wakes up at `to`, and returns the milliseconds that count.
    fn wait(absence: &mut Absence, from: u64, to: u64, reading: Reading) -> u128 {
        absence.begin_wait(at(from), SECOND, reading);
        absence.end_wait(at(to));
        absence.of_turn().as_millis()
    }

    #[test]
    fn a_long_turn_and_a_late_wake_up_count_but_sleep_does_not() {
        let mut absence = absence();
        assert_eq!(wait(&mut absence, 0, 900, IDLE), 0);
        assert_eq!(wait(&mut absence, 920, 920, IDLE), 20, "input was waiting after the turn");
        assert_eq!(wait(&mut absence, 940, 945, IDLE), 0, "none was");
        assert_eq!(wait(&mut absence, 950, 4_950, IDLE), 3_000);
    }

    #[test]
    fn only_a_loop_that_expects_messages_limits_its_sleep() {
        let mut absence = absence();
        assert_eq!(absence.begin_wait(at(0), SECOND, IDLE), SECOND);
        absence.note_answer(at(0), UserId::NIL, at(0));
        assert_eq!(wait(&mut absence, 0, 400, IDLE), 350);
        assert_eq!(absence.begin_wait(at(0) + WATCHFUL_FOR, SECOND, IDLE), SECOND);
    }

    #[test]
    fn input_that_is_left_unread_keeps_waiting() {
        let mut absence = absence();
        assert_eq!(wait(&mut absence, 0, 100, IDLE), 0);
        (101..600).for_each(|ms| _ = wait(&mut absence, ms, ms + 1, PAUSED));
        assert_eq!(wait(&mut absence, 600, 600, IDLE), 500);
        assert_eq!(wait(&mut absence, 601, 601, BEHIND), 501);
        (602..2_000).for_each(|ms| _ = wait(&mut absence, ms, ms, BEHIND));
        assert_eq!(absence.of_turn().as_millis(), BEHIND_TURNS_MAX as u128 + 1, "every socket gets its turn");
    }

    #[test]
    fn messages_that_arrive_just_after_a_stall_have_waited_unless_their_sender_was_answered() {
        let [alice, bob] = ["alice", "bob"].map(|name| UserId::of("throng", name));
        let mut absence = absence();
        wait(&mut absence, 0, 4_000, IDLE);
        absence.note_answer(at(4_001), bob, at(0));
        absence.note_answer(at(4_010), alice, at(4_002));
        let waited = |sender, ms| absence.of_message(sender, at(ms)).as_millis();
        assert_eq!([waited(alice, 4_002), waited(alice, 4_020)], [3_002, 0]);
        assert_eq!([waited(bob, 0), waited(bob, 4_020), waited(bob, 4_400)], [0, 3_020, 0]);
    }
}
