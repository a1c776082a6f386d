//! Chooses the rate of each trial of a search. This is a pure state machine: it starts no process and reads no clock.
//!
//! ```text
//!   bracket ─────────────► confirm ──────────────► check ──────► done
//!   double or halve,       `repeat` trials in      one trial at
//!   then bisect            a row at the knee       knee − margin
//!                             ▲    │ a failure        │ a failure
//!                             └────┴── one step down ─┘
//! ```

use serde::{Deserialize, Serialize};

/// The lowest rate that is tried, in messages per second.
const RATE_MIN: u64 = 1;

/// The result of one trial.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum TrialResult {
    /// The cluster carried the rate and met all objectives.
    Met,
    /// The generator kept to its schedule, and the cluster missed the rate or an objective.
    Missed,
    /// The generator was saturated, so the trial says nothing about the cluster.
    Void,
}

/// What prevented a higher rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Limit {
    Cluster,
    Generator,
    /// The option `--max-rate`.
    MaxRate,
    /// A gateway's limit for a session, or a limit of one run. The next higher rate could not be tried.
    Refused,
}

/// Why a trial runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Purpose {
    Sustain,
    Bracket,
    Bisect,
    Confirm,
    Claim,
}

/// What to do next. Rates are in messages per second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    Try {
        rate: u64,
        purpose: Purpose,
    },
    Found {
        knee: u64,
        claim: u64,
        limit: Limit,
    },
    /// Even the lowest rate failed.
    Nothing {
        limit: Limit,
    },
}

/// Parameters of a search.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rules {
    pub(super) start: u64,
    pub(super) max: u64,
    /// Bisection ends when the rates that passed and failed differ by this share. It is also the size of a step down.
    pub(super) precision: f64,
    /// Number of trials in a row that must pass at the knee, after the one that found it.
    pub(super) repeat: u32,
    /// The claim is lower than the knee by this share.
    pub(super) margin: f64,
}

/// The state of a search.
#[derive(Debug)]
pub(super) struct Knee {
    rules: Rules,
    /// The candidate for the knee.
    good: Option<u64>,
    /// The lowest rate that failed, and why.
    bad: Option<(u64, Limit)>,
    /// Number of repetitions that passed at `good`.
    confirmed: u32,
    /// Whether the last trial has failed and is being repeated.
    is_retrying: bool,
    step: Step,
}

impl Knee {
    pub(super) fn new(rules: Rules) -> Self {
        let step = Step::Try { rate: rules.start.min(rules.max).max(RATE_MIN), purpose: Purpose::Bracket };
        Self { rules, good: None, bad: None, confirmed: 0, is_retrying: false, step }
    }

    pub(super) fn step(&self) -> Step {
        self.step
    }

    /// Takes the result of the trial that [`Knee::step`] asked for. One that fails is repeated once, so that a single
    /// disturbance does not decide the search.
    pub(super) fn record(&mut self, verdict: TrialResult) {
        let Step::Try { rate, purpose } = self.step else { return };
        self.is_retrying = verdict != TrialResult::Met && !self.is_retrying;
        self.step = match verdict {
            _ if self.is_retrying => self.step,
            TrialResult::Void => self.after_failure(rate, purpose, Limit::Generator),
            TrialResult::Missed => self.after_failure(rate, purpose, Limit::Cluster),
            TrialResult::Met => self.after_success(rate, purpose),
        };
    }

    fn after_success(&mut self, rate: u64, purpose: Purpose) -> Step {
        match purpose {
            Purpose::Sustain | Purpose::Bracket | Purpose::Bisect => {
                self.good = Some(rate);
                self.narrow(rate)
            }
            Purpose::Confirm => {
                self.confirmed += 1;
                self.confirm(rate)
            }
            Purpose::Claim => Step::Found {
                knee: self.good.unwrap_or(rate),
                claim: rate,
                limit: self.bad.map_or(Limit::MaxRate, |(_, limit)| limit),
            },
        }
    }

    fn after_failure(&mut self, rate: u64, purpose: Purpose, limit: Limit) -> Step {
        self.bad = Some((rate, limit));
        if rate <= RATE_MIN {
            return Step::Nothing { limit };
        }
        match (purpose, self.good) {
            (Purpose::Sustain | Purpose::Bracket | Purpose::Bisect, Some(good)) => self.narrow(good),
            (Purpose::Sustain | Purpose::Bracket | Purpose::Bisect, None) => {
                Step::Try { rate: rate / 2, purpose }
            }
            (Purpose::Confirm | Purpose::Claim, _) => {
                let lower = less(rate, self.rules.precision).min(rate - 1);
                self.good = Some(lower);
                self.confirmed = 0;
                self.confirm(lower)
            }
        }
    }

    /// Tries a rate above `good`, unless the knee is known precisely enough.
    fn narrow(&self, good: u64) -> Step {
        match self.bad {
            None if good < self.rules.max => {
                Step::Try { rate: good.saturating_mul(2).min(self.rules.max), purpose: Purpose::Bracket }
            }
            Some((bad, _)) if bad - good > 1 && less(bad, self.rules.precision) > good => {
                Step::Try { rate: good.midpoint(bad), purpose: Purpose::Bisect }
            }
            _ => self.confirm(good),
        }
    }

    fn confirm(&self, knee: u64) -> Step {
        if self.confirmed < self.rules.repeat {
            Step::Try { rate: knee, purpose: Purpose::Confirm }
        } else {
            Step::Try { rate: less(knee, self.rules.margin), purpose: Purpose::Claim }
        }
    }
}

fn less(rate: u64, share: f64) -> u64 {
    ((rate as f64 * (1.0 - share)).round() as u64).max(RATE_MIN)
}

#[cfg(test)]
mod tests {
    use super::*;

    const RULES: Rules = Rules { start: 1000, max: 1_000_000, precision: 0.1, repeat: 3, margin: 0.2 };

    /// Runs a search against a model of a cluster. Returns the rates that were tried, and the end.
    fn search(rules: Rules, mut cluster: impl FnMut(u64, Purpose) -> TrialResult) -> (Vec<u64>, Step) {
        let mut knee = Knee::new(rules);
        let mut rates = Vec::new();
        while let Step::Try { rate, purpose } = knee.step() {
            assert!(rates.len() < 1000, "the search does not end");
            rates.push(rate);
            knee.record(cluster(rate, purpose));
        }
        (rates, knee.step())
    }

    fn up_to(capacity: u64, beyond: TrialResult) -> impl FnMut(u64, Purpose) -> TrialResult {
        move |rate, _| if rate <= capacity { TrialResult::Met } else { beyond }
    }

    #[test]
    fn a_search_doubles_bisects_repeats_and_checks_its_claim() {
        let (rates, end) = search(RULES, up_to(5200, TrialResult::Missed));
        assert_eq!(
            rates,
            [1000, 2000, 4000, 8000, 8000, 6000, 6000, 5000, 5500, 5500, 5000, 5000, 5000, 4000]
        );
        assert_eq!(end, Step::Found { knee: 5000, claim: 4000, limit: Limit::Cluster });
    }

    #[test]
    fn every_capacity_is_found_within_the_precision() {
        for capacity in (1..300).chain((300..900_000).step_by(997)) {
            let (rates, end) = search(RULES, up_to(capacity, TrialResult::Missed));
            let Step::Found { knee, .. } = end else { panic!("{capacity}: {end:?}") };
            assert!(knee <= capacity && knee >= capacity * 89 / 100, "{capacity}: {knee}");
            assert!(rates.len() <= 30, "{capacity}: {rates:?}");
        }
    }

    #[test]
    fn a_failed_repetition_lowers_the_knee_and_restarts_the_count() {
        let mut confirms = 0;
        let (rates, end) = search(RULES, |rate, purpose| {
            confirms += u32::from(purpose == Purpose::Confirm);
            if rate > 5200 || (3..=4).contains(&confirms) { TrialResult::Missed } else { TrialResult::Met }
        });
        assert_eq!(rates[10..], [5000, 5000, 5000, 5000, 4500, 4500, 4500, 3600]);
        assert_eq!(end, Step::Found { knee: 4500, claim: 3600, limit: Limit::Cluster });
    }

    #[test]
    fn a_rate_that_failed_is_never_claimed() {
        let (_, end) = search(RULES, |rate, purpose| match (rate, purpose) {
            (5201.., _) | (4000, Purpose::Claim) => TrialResult::Missed,
            _ => TrialResult::Met,
        });
        assert_eq!(end, Step::Found { knee: 3600, claim: 2880, limit: Limit::Cluster });
    }

    #[test]
    fn a_single_failure_is_repeated_and_changes_nothing() {
        let mut cluster = up_to(5200, TrialResult::Missed);
        let mut trials = 0;
        let (rates, end) = search(RULES, |rate, purpose| {
            trials += 1;
            match trials % 4 {
                1 => TrialResult::Void,
                3 => TrialResult::Missed,
                _ => cluster(rate, purpose),
            }
        });
        assert_eq!(rates[..4], [1000, 1000, 2000, 2000]);
        assert_eq!(end, Step::Found { knee: 5000, claim: 4000, limit: Limit::Cluster });
    }

    #[test]
    fn the_result_names_the_limit() {
        let (_, end) = search(RULES, up_to(5200, TrialResult::Void));
        assert_eq!(end, Step::Found { knee: 5000, claim: 4000, limit: Limit::Generator });
        let (_, end) = search(Rules { max: 3000, ..RULES }, up_to(5200, TrialResult::Missed));
        assert_eq!(end, Step::Found { knee: 3000, claim: 2400, limit: Limit::MaxRate });
        assert_eq!(search(RULES, up_to(0, TrialResult::Missed)).1, Step::Nothing { limit: Limit::Cluster });
    }
}
