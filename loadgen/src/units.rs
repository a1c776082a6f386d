//! Formats numbers for people.

/// Formats milliseconds with about three significant digits, such as `0.042 ms`, `2.31 ms` or `1,200 ms`.
pub(crate) fn millis(ms: f64) -> String {
    match ms {
        ..1.0 => format!("{ms:.3} ms"),
        ..10.0 => format!("{ms:.2} ms"),
        ..100.0 => format!("{ms:.1} ms"),
        _ => format!("{} ms", count(ms.round() as u64)),
    }
}

/// Formats a number with thousands separators.
pub(crate) fn count(number: u64) -> String {
    match number {
        ..1000 => number.to_string(),
        _ => format!("{},{:03}", count(number / 1000), number % 1000),
    }
}

/// Formats a share, where 1 is 100 %.
pub(crate) fn percent(share: f64) -> String {
    format!("{:.1} %", share * 100.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_numbers_have_separators_and_small_ones_decimals() {
        assert_eq!([0, 999, 1_000, 12_003_040].map(count), ["0", "999", "1,000", "12,003,040"]);
        assert_eq!(
            [0.0421, 2.314, 45.67, 1200.4].map(millis),
            ["0.042 ms", "2.31 ms", "45.7 ms", "1,200 ms"]
        );
    }
}
