//! `[budgets]`: what each person may store and create.

use std::time::Duration;

use serde::Deserialize;
use throng_base::Rate;
use throng_router_core::Budgets;

use crate::error::Failure;

const DAY: Duration = Duration::from_secs(86_400);

/// The section as written.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct BudgetsSection {
    stored_mb: Option<Budget>,
    new_chats: Option<Budget>,
    added_people: Option<Budget>,
    uploaded_mb: Option<Budget>,
    signals: Option<Budget>,
    new_calls: Option<Budget>,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Budget {
    at_once: u32,
    per_day: u32,
}

impl BudgetsSection {
    /// Adds the defaults if people are limited.
    ///
    /// # Errors
    /// [`Failure::Config`] for a number out of its range.
    pub(crate) fn resolve(&self, has_defaults: bool) -> Result<Budgets, Failure> {
        let rate = |name: &str, given: Option<Budget>, unit: u32, (at_once, per_day)| {
            let default = has_defaults.then_some(Budget { at_once, per_day });
            given.or(default).map(|budget| budget.rate(name, unit)).transpose()
        };
        Ok(Budgets {
            stored_bytes: rate("stored_mb", self.stored_mb, 1_000_000, (8, 100))?,
            new_chats: rate("new_chats", self.new_chats, 1, (100, 500))?,
            added_people: rate("added_people", self.added_people, 1, (1_000, 2_000))?,
            uploaded_kb: rate("uploaded_mb", self.uploaded_mb, 1_000, (1_000, 1_000))?,
            signals: rate("signals", self.signals, 1, (1_000, 1_000_000))?,
            new_calls: rate("new_calls", self.new_calls, 1, (20, 1_000))?,
        })
    }
}

impl Budget {
    /// Returns the rate of a budget that is written in multiples of `unit`.
    fn rate(self, name: &str, unit: u32) -> Result<Rate, Failure> {
        let burst = self.at_once.checked_mul(unit).filter(|burst| *burst > 0);
        match (burst, DAY.checked_div(self.per_day)) {
            (Some(burst), Some(every)) => Ok(Rate { every: every / unit, burst }),
            _ => Err(Failure::Config(format!(
                "budgets.{name} needs at_once from 1 to {}, and per_day of at least 1",
                u32::MAX / unit
            ))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_given_budget_applies_with_and_without_the_defaults() {
        let resolve = |text: &str, has_defaults| {
            toml::from_str::<BudgetsSection>(text)
                .expect("a section")
                .resolve(has_defaults)
                .map_err(|e| e.to_string())
        };
        assert_eq!(resolve("", false), Ok(Budgets::default()));
        let bytes = resolve("", true).expect("valid").stored_bytes.expect("limited");
        assert_eq!((bytes.burst, bytes.every * 100_000_000), (8_000_000, DAY));
        let chats = resolve("new_chats = { at_once = 2, per_day = 24 }", false).expect("valid").new_chats;
        assert_eq!(chats, Some(Rate { every: DAY / 24, burst: 2 }));
        for wrong in ["at_once = 0, per_day = 1", "at_once = 1, per_day = 0", "at_once = 5000, per_day = 1"] {
            let refusal = resolve(&format!("stored_mb = {{ {wrong} }}"), false).expect_err(wrong);
            assert!(refusal.contains("budgets.stored_mb needs at_once from 1 to 4294"), "{refusal}");
        }
    }
}
