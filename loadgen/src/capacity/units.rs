//! Large numbers, as people write and read them.

use anyhow::Context;

/// Parses `2000`, `50k`, `2M` or `60B` (billion; `G` means the same).
pub(crate) fn count(text: &str) -> anyhow::Result<u64> {
    scaled(text, &[("", 1.0), ("k", 1e3), ("K", 1e3), ("M", 1e6), ("B", 1e9), ("G", 1e9)])
        .context("expected a positive number such as 500, 50k, 2M or 60B")
}

/// Parses `16GB` or `512MiB`.
pub(super) fn size(text: &str) -> anyhow::Result<u64> {
    let binary = |power| 1024f64.powi(power);
    let units =
        [("MB", 1e6), ("GB", 1e9), ("TB", 1e12), ("MiB", binary(2)), ("GiB", binary(3)), ("TiB", binary(4))];
    scaled(text, &units).context("expected a size such as 16GB or 512MiB")
}

/// Parses `30d` or `2y` as a number of days.
pub(super) fn days(text: &str) -> anyhow::Result<u64> {
    scaled(text, &[("d", 1.0), ("y", 365.0)]).context("expected days or years, such as 30d or 2y")
}

/// Parses `20` or `20%` as the share 0.2.
pub(super) fn percent(text: &str) -> anyhow::Result<f64> {
    let percent: Option<f64> = text.trim_end_matches('%').trim().parse().ok();
    let share = percent.filter(|percent| (0.0..=90.0).contains(percent)).map(|percent| percent / 100.0);
    share.context("expected a percentage from 0 to 90")
}

fn scaled(text: &str, units: &[(&str, f64)]) -> Option<u64> {
    let (number, unit) = text.split_at(text.find(|c: char| c.is_alphabetic()).unwrap_or(text.len()));
    let (_, factor) = units.iter().find(|(name, _)| *name == unit)?;
    let value = (number.trim().parse::<f64>().ok()? * factor).round();
    // Up to this value, every whole number is exact in an f64.
    (1.0..9e15).contains(&value).then_some(value as u64)
}

/// Formats a number with thousands separators, or with three significant digits if it is below 100.
pub(super) fn number(value: f64) -> String {
    if value.abs() < 100.0 && value.fract() != 0.0 {
        let decimals = (2.0 - value.abs().log10().floor()) as usize;
        return format!("{value:.decimals$}").trim_end_matches('0').trim_end_matches('.').to_owned();
    }
    crate::units::count(value.round() as u64)
}

/// Formats an amount with a decimal prefix, such as `4.1 kB` for the unit `B`.
pub(super) fn prefixed(value: f64, unit: &str) -> String {
    let prefixes = [(1e15, "P"), (1e12, "T"), (1e9, "G"), (1e6, "M"), (1e3, "k")];
    let (factor, prefix) = prefixes.into_iter().find(|(factor, _)| value >= *factor).unwrap_or((1.0, ""));
    format!("{} {prefix}{unit}", number(value / factor))
}

pub(super) fn bytes(value: f64) -> String {
    prefixed(value, "B")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_with_their_units() {
        assert_eq!(
            ["2M", "1.5k", "60B"].map(|text| count(text).expect(text)),
            [2_000_000, 1500, 60_000_000_000]
        );
        assert_eq!((size("1GiB").ok(), days("2y").ok()), (Some(1 << 30), Some(730)));
        assert_eq!(percent("25%").ok(), Some(0.25));
        for wrong in ["", "0", "-3", "2 apples", "NaN", "1e99", "9999999999B", "é"] {
            assert!(count(wrong).is_err(), "{wrong}");
        }
        assert!(size("16").is_err() && days("30").is_err() && percent("100").is_err());
    }

    #[test]
    fn numbers_are_written_for_reading() {
        let written = [0.0, 0.012_34, 2.5, 99.99, 100.4, 1000.0, 694_444.4, 6e10].map(number);
        assert_eq!(written, ["0", "0.0123", "2.5", "100", "100", "1,000", "694,444", "60,000,000,000"]);
        assert_eq!((bytes(4096.0), bytes(12.0)), ("4.1 kB".into(), "12 B".into()));
    }
}
