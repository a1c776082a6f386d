//! `[allowances]`: how fast each person may read, write and signal.

use serde::Deserialize;
use throng_base::Rate;
use throng_wire::allowance::Allowances;

use crate::error::Failure;

/// The largest rate and the largest burst.
const UNITS_MAX: u32 = 1_000_000;

/// The section as written, or with its defaults. `None` then means unlimited.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct AllowancesSection {
    reads: Option<Allowance>,
    writes: Option<Allowance>,
    signals: Option<Allowance>,
    pub(super) frames: Option<Allowance>,
    pub(super) polls: Option<Allowance>,
    pub(super) account: Option<Allowance>,
    pub(super) webhook_kb: Option<Allowance>,
    pub(super) download_mb: Option<Allowance>,
    pub(super) photo_ms: Option<Allowance>,
    pub(super) backends: Option<Allowance>,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Allowance {
    pub(super) at_once: u32,
    pub(super) per_second: u32,
}

impl Allowance {
    pub(super) fn rate(self) -> Rate {
        Rate::per_second(self.per_second, self.at_once)
    }

    pub(super) fn rate_of_thousandths(self) -> Rate {
        Rate::per_second(self.per_second * 1_000, self.at_once * 1_000)
    }
}

impl AllowancesSection {
    /// Adds the defaults if people are limited.
    ///
    /// # Errors
    /// [`Failure::Config`] for a number out of its range.
    pub(super) fn resolve(self, has_defaults: bool) -> Result<Self, Failure> {
        let resolve = |name, given: Option<Allowance>, at_once, per_second| match given {
            Some(it)
                if !(4..=UNITS_MAX).contains(&it.at_once) || !(1..=UNITS_MAX).contains(&it.per_second) =>
            {
                Err(Failure::Config(format!(
                    "allowances.{name} needs at_once from 4 and per_second from 1, both up to {UNITS_MAX}"
                )))
            }
            _ => Ok(given.or(has_defaults.then_some(Allowance { at_once, per_second }))),
        };
        Ok(Self {
            reads: resolve("reads", self.reads, 8_000, 200)?,
            writes: resolve("writes", self.writes, 1_000, 10)?,
            signals: resolve("signals", self.signals, 2_000, 50)?,
            frames: resolve("frames", self.frames, 2_000, 100)?,
            polls: resolve("polls", self.polls, 300, 10)?,
            account: resolve("account", self.account, 100, 10)?,
            webhook_kb: resolve("webhook_kb", self.webhook_kb, 8_000, 10)?,
            download_mb: resolve("download_mb", self.download_mb, 4_000, 10)?,
            photo_ms: resolve("photo_ms", self.photo_ms, 240_000, 100)?,
            backends: resolve("backends", self.backends, 20_000, 10_000)?,
        })
    }

    pub(super) fn of_person(&self) -> Allowances {
        let [reads, writes, signals] =
            [self.reads, self.writes, self.signals].map(|it| it.map(Allowance::rate));
        Allowances { reads, writes, signals }
    }
}
