//! Unix times as UTC dates.

use time::OffsetDateTime;

/// Returns a time in the format of RFC 3339, such as `2026-03-01T09:05:07.042Z`.
pub fn timestamp(unix_ms: u64) -> String {
    let at =
        OffsetDateTime::from_unix_timestamp((unix_ms / 1_000) as i64).unwrap_or(OffsetDateTime::UNIX_EPOCH);
    let (year, month, day) = at.to_calendar_date();
    let (hour, minute, second) = at.to_hms();
    let month = u8::from(month);
    let ms = unix_ms % 1_000;
    format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{ms:03}Z")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_parts_have_a_fixed_width() {
        assert_eq!(timestamp(1_709_197_507_042), "2024-02-29T09:05:07.042Z");
    }
}
