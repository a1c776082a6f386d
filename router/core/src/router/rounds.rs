//! Lets a busy loop propose in rounds ([decision 0104](../../../../docs/decisions/0104-busy-loops-propose-in-rounds.md)).

use core::time::Duration;

use throng_base::Instant;
use throng_wire::ids::UserId;

use crate::limits::ROUND_REQUESTS_MAX;

/// The requests that have arrived since the last round.
#[derive(Debug, Default)]
struct Waiting {
    count: usize,
    first_user: Option<UserId>,
    has_other_users: bool,
}

#[derive(Debug, Default)]
pub(super) struct Rounds {
    delay: Duration,
    /// When the last round with several users began. All that is proposed in that turn belongs to it.
    shared_at: Option<Instant>,
    waiting: Waiting,
}

impl Rounds {
    pub(super) fn new(delay: Duration) -> Self {
        Self { delay, ..Self::default() }
    }

    /// Counts a request that needs an entry or a read index.
    pub(super) fn handle_request(&mut self, user: UserId) {
        self.waiting.count += 1;
        self.waiting.has_other_users |= *self.waiting.first_user.get_or_insert(user) != user;
    }

    /// Records that something was proposed.
    pub(super) fn handle_proposed(&mut self, now: Instant) {
        if core::mem::take(&mut self.waiting).has_other_users {
            self.shared_at = Some(now);
        }
    }

    /// When the next round may begin, if that is after `now`.
    pub(super) fn next_round(&self, now: Instant) -> Option<Instant> {
        Some(self.shared_at? + self.delay)
            .filter(|next| *next > now && self.waiting.count < ROUND_REQUESTS_MAX)
    }

    /// Whether proposals have to wait for the next round.
    pub(super) fn holds(&self, now: Instant) -> bool {
        self.shared_at != Some(now) && self.next_round(now).is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// After a round at 10 ms with the requests of these users.
    fn after_round(users: &[u8]) -> Rounds {
        let mut rounds = Rounds::new(Duration::from_millis(5));
        users.iter().for_each(|user| rounds.handle_request(UserId([*user; 16])));
        rounds.handle_proposed(Instant::from_millis(10));
        rounds
    }

    #[test]
    fn only_a_round_of_several_users_delays_the_next_one() {
        let holds = |users| [10, 11, 14, 15].map(|ms| after_round(users).holds(Instant::from_millis(ms)));
        assert_eq!(holds(&[1, 1, 1]), [false; 4]);
        assert_eq!(holds(&[1, 2, 1]), [false, true, true, false]);
    }

    #[test]
    fn a_full_round_does_not_wait() {
        let mut rounds = after_round(&[1, 2]);
        (0..ROUND_REQUESTS_MAX).for_each(|_| rounds.handle_request(UserId::NIL));
        assert!(!rounds.holds(Instant::from_millis(11)));
    }
}
