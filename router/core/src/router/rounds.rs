//! Lets a busy loop propose all requests of a tick together, and write all its entries with one sync
//! ([decision 0104](../../../../docs/decisions/0104-a-message-waits-once.md)).

use core::time::Duration;

use throng_base::{Instant, Tick};
use throng_storage_core::state::StateRead;
use throng_wire::ids::{NodeId, UserId};
use throng_wire::link::GatewayId;

use super::Router;
use crate::limits::{COMMITS_HELD_TICKS, GATHERS_PER_TICK, ROUND_REQUESTS_MAX, UNHURRIED_WAIT};

/// Waits until each source that took part lately has made its contribution to a tick. Each source is one bit.
#[derive(Debug, Default)]
struct Gathering {
    /// Set by the first contribution.
    until: Option<Instant>,
    arrived: u64,
    /// The sources of the last two gatherings. With only one, a gathering that was cut short would split all later ones.
    expected: [u64; 2],
}

impl Gathering {
    fn add(&mut self, until: Instant, source: u64) {
        self.until.get_or_insert(until);
        self.arrived |= 1 << (source % 64);
    }

    fn waits_until(&self, now: Instant) -> Option<Instant> {
        let missing = (self.expected[0] | self.expected[1]) & !self.arrived;
        self.until.filter(|until| *until > now && missing != 0)
    }

    fn end(&mut self) {
        if self.until.take().is_some() {
            self.expected = [self.expected[1], core::mem::take(&mut self.arrived)];
        }
    }
}

#[derive(Debug, Default)]
pub(super) struct Rounds {
    /// It follows the same rule as that of the gateways, whose requests it counts.
    tick: Tick,
    /// The gateways whose requests have arrived since the last round, and the number of those requests.
    gateways: Gathering,
    requests: usize,
    /// The leaders whose entries wait for the next group commit. This node may be one of them.
    leaders: Gathering,
    /// When the last round began. All that is proposed in that turn belongs to it.
    proposed_at: Instant,
}

impl<S: StateRead> Router<S> {
    /// Ends a turn of the driver, which began at this time.
    pub fn end_turn(&mut self, began: Instant) {
        self.rounds.tick.end_turn(began);
    }
}

impl Rounds {
    pub(super) fn new(tick: Tick) -> Self {
        Self { tick, ..Self::default() }
    }

    /// Counts a request that needs an entry or a read index.
    pub(super) fn handle_request(&mut self, now: Instant, gateway: GatewayId, user: UserId) {
        self.tick.handle_input(user.slot().0.into());
        self.gateways.add(now + self.gather(), gateway.0);
        self.requests += 1;
    }

    /// Records that a leader's round has arrived.
    pub(super) fn handle_entries(&mut self, now: Instant, leader: NodeId) {
        self.leaders.add(now + self.gather(), leader.0);
    }

    /// How far apart the contributions to one tick may be.
    fn gather(&self) -> Duration {
        self.tick.period() / GATHERS_PER_TICK
    }

    /// How long an update of inboxes may wait, so that it shares the next round.
    pub(super) fn wait_for_round(&self) -> Duration {
        self.tick.period() + self.gather()
    }

    /// Whether several users have made requests lately.
    pub(super) fn is_shared(&self) -> bool {
        self.tick.is_shared()
    }

    /// How long a read mark or a tick of inboxes may wait for another entry. In a quiet loop, none would come.
    pub(super) fn unhurried_wait(&self) -> Option<Duration> {
        self.is_shared().then_some(UNHURRIED_WAIT)
    }

    /// Records that the requests have had their chance, and whether anything was proposed.
    pub(super) fn handle_round(&mut self, now: Instant, has_proposed: bool) {
        self.gateways.end();
        self.requests = 0;
        if has_proposed {
            self.proposed_at = now;
        }
    }

    /// Until when proposals wait for the requests of other gateways.
    pub(super) fn gathers_until(&self, now: Instant) -> Option<Instant> {
        self.gateways.waits_until(now).filter(|_| self.requests < ROUND_REQUESTS_MAX)
    }

    /// Until when the group commit waits for the entries of other leaders.
    pub(super) fn holds_writes_until(&self, now: Instant) -> Option<Instant> {
        self.leaders.waits_until(now)
    }

    /// Whether the group commit waits. If not, later entries belong to the next one.
    pub(super) fn poll_holds_writes(&mut self, now: Instant) -> bool {
        let holds = self.holds_writes_until(now).is_some();
        if !holds {
            self.leaders.end();
        }
        holds
    }

    /// Until when the announcements of commits wait for the packets of the next round.
    pub(super) fn holds_commits_until(&self, now: Instant) -> Option<Instant> {
        let until = self.proposed_at + COMMITS_HELD_TICKS * self.tick.period();
        (until > now).then_some(until)
    }

    pub(super) fn holds_commits(&self, now: Instant) -> bool {
        self.proposed_at != now && self.holds_commits_until(now).is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Instant = Instant(200_000_000);

    /// Returns a loop that has had so many requests in 100 ms, from three gateways.
    fn after(requests: u8) -> Rounds {
        let mut rounds = Rounds::new(Tick::new(Duration::from_millis(4), 1));
        let began = Instant::from_millis(100);
        (0..requests).for_each(|n| rounds.handle_request(began, GatewayId((n % 3).into()), UserId([n; 16])));
        rounds.tick.end_turn(began);
        rounds.handle_round(began, true);
        rounds
    }

    fn waits_after(rounds: &mut Rounds, gateway: u64) -> bool {
        rounds.handle_request(NOW, GatewayId(gateway), UserId::NIL);
        rounds.gathers_until(NOW).is_some()
    }

    #[test]
    fn a_busy_loop_waits_for_all_its_gateways_and_a_quiet_one_for_none() {
        let mut busy = after(200);
        assert_eq!([0, 0, 2, 1].map(|gateway| waits_after(&mut busy, gateway)), [true, true, true, false]);
        assert!(!waits_after(&mut after(40), 0));
    }

    #[test]
    fn the_wait_ends_after_a_millisecond_or_with_a_full_round() {
        let mut rounds = after(200);
        waits_after(&mut rounds, 0);
        let until = NOW + Duration::from_millis(1);
        assert_eq!([NOW, until].map(|now| rounds.gathers_until(now)), [Some(until), None]);
        assert_eq!((2..).find(|_| !waits_after(&mut rounds, 0)), Some(ROUND_REQUESTS_MAX));
    }

    #[test]
    fn a_gateway_is_expected_until_it_has_missed_two_rounds() {
        let mut rounds = after(200);
        let waits = [(); 3].map(|()| {
            let waits = waits_after(&mut rounds, 0);
            rounds.handle_round(NOW, true);
            waits
        });
        assert_eq!(waits, [true, true, false]);
    }

    #[test]
    fn a_busy_loop_writes_the_entries_of_all_leaders_together() {
        let holds = |requests| {
            let mut rounds = after(requests);
            [1, 2, 3].into_iter().for_each(|leader| rounds.handle_entries(NOW, NodeId(leader)));
            assert!(!rounds.poll_holds_writes(NOW));
            [3, 1, 2].map(|leader| {
                rounds.handle_entries(NOW, NodeId(leader));
                rounds.poll_holds_writes(NOW)
            })
        };
        assert_eq!([200, 40].map(holds), [[true, true, false], [false; 3]]);
    }

    #[test]
    fn only_a_busy_loop_lets_commits_wait_for_its_next_round() {
        let holds =
            |requests| [100, 101, 107, 108].map(|ms| after(requests).holds_commits(Instant::from_millis(ms)));
        assert_eq!([200, 40].map(holds), [[false, true, true, false], [false; 4]]);
    }
}
