//! The times of the week at which a user wants notifications.

use super::layout::simple;
use crate::error::DecodeError;
use crate::ids::ServerTs;

const DAY: i64 = 24 * 60;

/// No time zone is further from UTC than 18 hours.
const OFFSET_MAX: i16 = 18 * 60;

/// The same hours on some days of the week. The default is all the time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WorkingHours {
    /// Bit 0 is Monday. 0 if there is no restriction.
    days: u8,
    from: u16,
    until: u16,
    offset: i16,
}

impl WorkingHours {
    /// Bit 0 of `days` is Monday, and bit 6 Sunday. The times are minutes after midnight in a time zone that is `offset` minutes
    /// ahead of UTC. Unless `until` is after `from`, the hours end on the next day.
    ///
    /// Returns `None` if there is no day, or a value is out of its range.
    pub fn new(days: u8, from: u16, until: u16, offset: i16) -> Option<Self> {
        let is_valid = (1..0x80).contains(&days)
            && i64::from(from.max(until)) < DAY
            && (-OFFSET_MAX..=OFFSET_MAX).contains(&offset);
        is_valid.then_some(Self { days, from, until, offset })
    }

    /// Whether a time is within the hours.
    pub fn contains(self, time: ServerTs) -> bool {
        let since_start = (time.0 / 60_000) as i64 + i64::from(self.offset) - i64::from(self.from);
        let length = (i64::from(self.until) - i64::from(self.from) - 1).rem_euclid(DAY) + 1;
        let day = (since_start.div_euclid(DAY) + 3).rem_euclid(7); // 1970 began on a Thursday
        self.days == 0 || (self.days >> day & 1 == 1 && since_start.rem_euclid(DAY) < length)
    }

    /// The hours as one number, which is 0 for the default.
    pub fn number(self) -> u64 {
        u64::from(self.days)
            | u64::from(self.from) << 8
            | u64::from(self.until) << 24
            | u64::from(self.offset as u16) << 40
    }

    /// The inverse of [`Self::number`].
    pub fn from_number(number: u64) -> Option<Self> {
        let hours =
            Self::new(number as u8, (number >> 8) as u16, (number >> 24) as u16, (number >> 40) as i16);
        Some(hours.unwrap_or_default()).filter(|hours| hours.number() == number)
    }
}

simple! {
    WorkingHours: 1, |hours, out| out.varint(hours.number()),
        |fields| WorkingHours::from_number(fields.varint()?).ok_or(DecodeError::BadValue("hours"));
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Monday, 4 January 2027, at midnight in UTC.
    const MONDAY_MS: u64 = 1_799_020_800_000;

    fn within(hours: WorkingHours, day: u64, hour: u64, minute: u64) -> bool {
        hours.contains(ServerTs(MONDAY_MS + ((day * 24 + hour) * 60 + minute) * 60_000))
    }

    #[test]
    fn hours_begin_and_end_to_the_minute_in_their_time_zone() {
        let berlin = WorkingHours::new(0x1f, 9 * 60, 17 * 60, 60).expect("valid");
        let times = [(0, 7, 59), (0, 8, 0), (4, 15, 59), (4, 16, 0), (5, 12, 0), (6, 12, 0), (7, 12, 0)];
        assert_eq!(
            times.map(|(d, h, m)| within(berlin, d, h, m)),
            [false, true, true, false, false, false, true]
        );
        assert!(within(WorkingHours::default(), 6, 3, 0));
    }

    #[test]
    fn a_night_belongs_to_the_day_on_which_it_begins() {
        let sunday_night = WorkingHours::new(0x40, 22 * 60, 6 * 60, -300).expect("valid");
        let times = [(6, 8, 0), (7, 2, 59), (7, 3, 0), (7, 10, 59), (7, 11, 0)];
        assert_eq!(times.map(|(d, h, m)| within(sunday_night, d, h, m)), [false, false, true, true, false]);
        let all_monday = WorkingHours::new(1, 0, 0, 0).expect("valid");
        assert!(within(all_monday, 0, 23, 59) && !within(all_monday, 1, 0, 0));
        assert_eq!(WorkingHours::from_number(sunday_night.number()), Some(sunday_night));
        assert_eq!([0x80, 1 << 8, 1 | 1440 << 8, 1 | 1 << 56].map(WorkingHours::from_number), [None; 4]);
    }
}
