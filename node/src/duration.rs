//! Times with a unit, in settings and arguments.

use std::time::Duration;

const UNITS: [(&str, u64); 4] = [("d", 86_400), ("h", 3_600), ("m", 60), ("s", 1)];

/// Writes a time as the settings do, in the largest unit that divides its whole seconds.
pub(crate) fn text(time: Duration) -> String {
    let seconds = time.as_secs();
    let unit = UNITS.into_iter().find(|(_, length)| seconds > 0 && seconds.is_multiple_of(*length));
    unit.map_or("0".into(), |(unit, length)| format!("{}{unit}", seconds / length))
}

/// Parses a whole number of days, hours, minutes or seconds above 0 and returns milliseconds.
pub(crate) fn milliseconds(text: &str) -> Option<u64> {
    let (number, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    let (_, seconds) = UNITS.into_iter().find(|(name, _)| *name == unit)?;
    let number: u64 = number.parse().ok().filter(|number| *number > 0)?;
    number.checked_mul(seconds * 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ages_have_units() {
        let day = 86_400_000;
        let good = [("30d", 30 * day), ("36h", 36 * 3_600_000), ("5m", 300_000), ("2s", 2_000)];
        for (text, expected) in good {
            assert_eq!(milliseconds(text), Some(expected), "{text}");
            assert_eq!(super::text(Duration::from_millis(expected)), text);
        }
        for text in ["", "d", "0d", "30", "-1d", "1.5d", "30 d", "30\u{e4}", "99999999999999999d"] {
            assert_eq!(milliseconds(text), None, "{text}");
        }
    }
}
