//! Points in time that applications give, which are often in the wrong unit.

use crate::ids::ServerTs;
use crate::limits::{NEVER_MS, TIME_MS_MAX, TIME_MS_MIN};

/// A time that is obviously not in Unix milliseconds. Its request is refused with LIMIT.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{name}` is {value}, which looks like {unit}. Give a time in Unix milliseconds.")]
pub struct WrongTime<'a> {
    name: &'a str,
    value: u64,
    unit: &'static str,
}

impl ServerTs {
    /// Checks a time that an application has given in the field `name` (SPEC W-JSON-9). 0 means none, and times from
    /// [`ServerTs::MAX`] on mean never.
    ///
    /// # Errors
    /// [`WrongTime`] if it is in January 1970 or so, as seconds and durations are, or if it can only be in a finer unit.
    pub fn checked(name: &str, unix_ms: u64) -> Result<Self, WrongTime<'_>> {
        let unit = match unix_ms {
            1..TIME_MS_MIN => "seconds, or a duration",
            TIME_MS_MAX.. if unix_ms != NEVER_MS => "microseconds or nanoseconds",
            _ => return Ok(Self(unix_ms).min(Self::MAX)),
        };
        Err(WrongTime { name, value: unix_ms, unit })
    }
}
