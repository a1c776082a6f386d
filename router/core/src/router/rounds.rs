//! Lets a busy loop propose in rounds ([decision 0104](../../../../docs/decisions/0104-busy-loops-propose-in-rounds.md)).

use core::time::Duration;

use throng_base::{Beat, Instant};
use throng_storage_core::state::StateRead;
use throng_wire::ids::UserId;
use throng_wire::link::{GatewayId, ToRouter};

use super::Router;
use crate::limits::{ROUND_REQUESTS_MAX, UNHURRIED_WAIT};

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
    /// An entry needs four turns: its proposal, the append, the sync and the quorum. So a round lasts four beats.
    beat: Beat,
    /// When the last round with several users began. All that is proposed in that turn belongs to it.
    shared_at: Option<Instant>,
    waiting: Waiting,
    /// How long the driver has deferred the request that is being handled.
    deferred: Duration,
}

impl<S: StateRead> Router<S> {
    /// When the next round begins, and how many more sends would only wait for it. A driver may defer these until its next turn,
    /// which [`Router::poll_timeout`] asks for in time.
    pub fn next_round(&self) -> Option<(Instant, usize)> {
        Some((self.rounds.next_round(self.now)?, self.rounds.room()))
    }

    /// Counts a turn of the driver. Returns the time until which it should sleep, unless it has left inputs in its queue.
    pub fn end_turn(&mut self, began: Instant, now: Instant) -> Option<Instant> {
        self.rounds.beat.end_turn(began, now)
    }

    /// Like [`Router::handle_gateway`]. The time for which a send was `deferred` counts as its wait for the proposal.
    pub fn handle_deferred(
        &mut self,
        now: Instant,
        deferred: Duration,
        gateway: GatewayId,
        message: ToRouter,
    ) {
        self.rounds.deferred = deferred;
        self.handle_gateway(now, gateway, message);
        self.rounds.deferred = Duration::ZERO;
    }
}

impl Rounds {
    pub(super) fn new(delay: Duration) -> Self {
        Self { delay, beat: Beat::new(delay / 2), ..Self::default() }
    }

    /// Counts a request that needs an entry or a read index.
    pub(super) fn handle_request(&mut self, user: UserId) {
        self.beat.handle_request(user.slot().0);
        self.waiting.count += 1;
        self.waiting.has_other_users |= *self.waiting.first_user.get_or_insert(user) != user;
    }

    /// Since when the request that is being handled has waited for its round.
    pub(super) fn arrival(&self, now: Instant) -> Instant {
        Instant(now.0.saturating_sub(self.deferred.as_nanos() as u64))
    }

    /// Whether several users have made requests lately.
    pub(super) fn is_shared(&self) -> bool {
        self.beat.is_shared()
    }

    /// How long a read mark or a tick may wait for another entry. In a quiet loop, none would come.
    pub(super) fn unhurried_wait(&self) -> Option<Duration> {
        self.beat.is_shared().then_some(UNHURRIED_WAIT)
    }

    /// Records that something was proposed.
    pub(super) fn handle_proposed(&mut self, now: Instant) {
        if core::mem::take(&mut self.waiting).has_other_users || self.beat.is_on() {
            self.shared_at = Some(now);
        }
    }

    /// When the next round may begin, if that is after `now`. It is rounded down to a multiple of the delay, so that loops with
    /// aligned clocks share their syncs.
    pub(super) fn next_round(&self, now: Instant) -> Option<Instant> {
        let delay = if self.beat.is_on() { 2 * self.delay } else { self.delay };
        let latest = (self.shared_at? + delay).0;
        Some(Instant(latest - latest.checked_rem(delay.as_nanos() as u64)?))
            .filter(|next| *next > now && self.waiting.count < ROUND_REQUESTS_MAX)
    }

    /// How many more requests would wait for the next round.
    fn room(&self) -> usize {
        ROUND_REQUESTS_MAX.saturating_sub(self.waiting.count + 1)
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
    fn loops_that_began_at_different_times_have_their_next_round_together() {
        let now = Instant::from_millis(13);
        let early = after_round(&[1, 2]);
        let late = Rounds { shared_at: Some(now), ..after_round(&[1, 2]) };
        assert_eq!([early, late].map(|rounds| rounds.next_round(now)), [Some(Instant::from_millis(15)); 2]);
    }

    #[test]
    fn a_full_round_does_not_wait() {
        let mut rounds = after_round(&[1, 2]);
        assert_eq!(rounds.room(), ROUND_REQUESTS_MAX - 1);
        (0..rounds.room()).for_each(|_| rounds.handle_request(UserId::NIL));
        assert!(rounds.holds(Instant::from_millis(11)));
        rounds.handle_request(UserId::NIL);
        assert!(!rounds.holds(Instant::from_millis(11)));
    }
}
