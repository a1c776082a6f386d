//! Axes of charts, with round numbers as ticks.

use crate::units::count;

/// Maps values to the range from 0 to 1.
pub(super) struct Axis {
    low: f64,
    high: f64,
    is_logarithmic: bool,
    pub(super) ticks: Vec<(f64, String)>,
}

impl Axis {
    /// A linear axis from `low` to `high`, with ticks at whole numbers.
    pub(super) fn linear(low: f64, high: f64, unit: &str) -> Self {
        let high = high.max(low + 1.0);
        let least = ((high - low) / 6.0).max(1.0);
        let magnitude = 10f64.powf(least.log10().floor());
        let step =
            [1.0, 2.0, 5.0].into_iter().find(|step| step * magnitude >= least).unwrap_or(10.0) * magnitude;
        let ticks = ((low / step).ceil() as u64..=(high / step) as u64).map(|number| number as f64 * step);
        let ticks = ticks.map(|tick| (tick, format!("{}{unit}", count(tick as u64)))).collect();
        Self { low, high, is_logarithmic: false, ticks }
    }

    /// A logarithmic axis of milliseconds whose decades cover all values.
    pub(super) fn latency(values: impl Iterator<Item = f64>) -> Self {
        let exponents = values.map(|ms| ms.clamp(1e-3, 1e7).log10());
        let (low, high) = exponents.fold((7.0f64, -3.0f64), |(low, high), at| (low.min(at), high.max(at)));
        let low = low.floor() as i32;
        let high = (high.ceil() as i32).max(low + 1);
        let tick = |exponent: i32| match 10f64.powi(exponent) {
            ms if exponent >= 3 => (ms, format!("{} s", count(ms as u64 / 1000))),
            ms => (ms, format!("{ms:.*} ms", exponent.min(0).unsigned_abs() as usize)),
        };
        Self {
            low: low.into(),
            high: high.into(),
            is_logarithmic: true,
            ticks: (low..=high).map(tick).collect(),
        }
    }

    /// An axis of percentiles, measured in nines: 1 is p90, 2 is p99.
    pub(super) fn nines(high: f64) -> Self {
        let names = ["p90", "p99", "p99.9", "p99.99", "p99.999"]
            .into_iter()
            .zip(1..)
            .map(|(name, at)| (f64::from(at), name));
        let ticks = [(2f64.log10(), "p50")].into_iter().chain(names).filter(|(at, _)| *at <= high);
        Self {
            low: 0.0,
            high,
            is_logarithmic: false,
            ticks: ticks.map(|(at, name)| (at, name.into())).collect(),
        }
    }

    pub(super) fn place(&self, value: f64) -> f64 {
        let value = if self.is_logarithmic { value.log10() } else { value };
        ((value - self.low) / (self.high - self.low)).clamp(0.0, 1.0)
    }
}
