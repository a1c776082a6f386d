//! The choice of gateways for one client.

use throng_base::{Instant, Rng};
use throng_wire::UserId;
use throng_wire::discovery::GatewayReport;
use throng_wire::link::GatewayId;

use super::{Reach, Registry};
use crate::limits::{GATEWAYS_LISTED, PROMISES_MAX, WEIGHT_OVER_MEDIAN_MAX};

/// The circumstances of one client.
#[derive(Clone, Copy, Debug)]
pub struct Wish<'a> {
    /// The nearest regions, in order. All others count as equally far.
    pub regions: &'a [&'a str],
    pub reach: Reach,
    /// Whether the client has to leave the gateway of this process.
    pub is_leaving: bool,
}

struct Candidate<'a> {
    report: &'a GatewayReport,
    /// Lower is better: whether it fails its probes, whether it may be gone, whether its room is promised to others, and
    /// the place of its region.
    rank: (bool, bool, bool, usize),
    /// At least 1.
    weight: u64,
}

impl Registry {
    /// Returns up to [`GATEWAYS_LISTED`] gateways, best first. The first is from the nearest region with room, at random
    /// and weighted by free capacity. If there is another zone or another region, the list includes it.
    pub fn choose(&self, now: Instant, wish: Wish<'_>, rng: &mut Rng) -> Vec<&GatewayReport> {
        let mut left = self.candidates(now, wish);
        let mut chosen: Vec<Candidate<'_>> = Vec::new();
        for turn in 1..=GATEWAYS_LISTED {
            let first = chosen.first().map(|first| first.report);
            let adds_variety = |other: &GatewayReport| match (turn, first) {
                (2, Some(first)) => {
                    other.zone.is_empty() || (&other.region, &other.zone) != (&first.region, &first.zone)
                }
                (GATEWAYS_LISTED, Some(first)) => {
                    other.region != first.region
                        || chosen.iter().any(|taken| taken.report.region != first.region)
                }
                _ => true,
            };
            let Some(place) = draw(&left, adds_variety, rng).or_else(|| draw(&left, |_| true, rng)) else {
                break;
            };
            let taken = left.swap_remove(place);
            // Gateways behind one load balancer are one address for a client.
            left.retain(|other| other.report.url.is_empty() || other.report.url != taken.report.url);
            chosen.push(taken);
        }
        chosen.sort_by_key(|taken| taken.rank);
        chosen.into_iter().map(|taken| taken.report).collect()
    }

    /// Notes that a user was sent to a gateway, so that a crowd between two lists spills over to the next region. Each user
    /// counts once, so that no one can make a region look full.
    pub fn promise(&mut self, gateway: GatewayId, user: UserId) {
        if self.counted.len() < PROMISES_MAX
            && self.counted.insert(user)
            && let Some(known) = self.known.get_mut(&gateway)
        {
            known.promised += 1;
        }
    }

    fn candidates(&self, now: Instant, wish: Wish<'_>) -> Vec<Candidate<'_>> {
        let own = self.own();
        let is_left = |report: &GatewayReport| {
            let is_own =
                |own: &GatewayReport| own.id == report.id || (!own.url.is_empty() && own.url == report.url);
            wish.is_leaving && own.is_some_and(is_own)
        };
        let usable = self.all().filter(|known| {
            known.is_candidate(now) && wish.reach.includes(own, &known.report) && !is_left(&known.report)
        });
        let usable: Vec<_> = usable.collect();
        // A gateway that reports a huge mark must not attract all clients.
        let mut marks: Vec<u64> = usable.iter().map(|known| known.report.mark).collect();
        let Some(middle) = marks.len().checked_sub(1).map(|last| last / 2) else { return Vec::new() };
        let mark_max = marks.select_nth_unstable(middle).1.saturating_mul(WEIGHT_OVER_MEDIAN_MAX);
        let candidates = usable.into_iter().map(|known| {
            let report = &known.report;
            let taken = report.sessions.saturating_add(known.promised);
            let region = wish.regions.iter().position(|region| *region == report.region);
            let rank = (
                known.fails_probes(),
                self.is_in_doubt(now, known),
                taken >= report.mark,
                region.unwrap_or(usize::MAX),
            );
            let weight = report.mark.min(mark_max).saturating_sub(taken).clamp(1, u32::MAX.into());
            Candidate { report, rank, weight }
        });
        candidates.collect()
    }
}

/// Draws among the candidates that fit and have the best rank, by weight. Returns the place of the winner.
fn draw(candidates: &[Candidate<'_>], fits: impl Fn(&GatewayReport) -> bool, rng: &mut Rng) -> Option<usize> {
    let fitting = || candidates.iter().enumerate().filter(|(_, candidate)| fits(candidate.report));
    let best = fitting().map(|(_, candidate)| candidate.rank).min()?;
    let equals = || fitting().filter(|(_, candidate)| candidate.rank == best);
    let mut lot = rng.below(equals().map(|(_, candidate)| candidate.weight).sum());
    for (place, candidate) in equals() {
        if lot < candidate.weight {
            return Some(place);
        }
        lot -= candidate.weight;
    }
    None
}
