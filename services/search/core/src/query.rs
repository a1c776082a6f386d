//! The query language.

use core::ops::Range;

use throng_wire::ServerTs;
use throng_wire::limits::QUERY_BYTES_MAX;

use crate::limits::{PREFIX_BYTES_MIN, QUERY_WORDS_MAX};
use crate::words::Words;

/// The keyboards of phones replace straight quotes.
const QUOTES: [char; 4] = ['"', '“', '”', '„'];

/// A parsed query. Names are as they were typed; of a repeated operator, the last one counts. The default matches every message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Query {
    /// A message must have all of them. If there is none, the operators alone select messages.
    pub phrases: Vec<Phrase>,
    pub from: Option<String>,
    /// The value of `in:`.
    pub chat: Option<String>,
    /// The days of `before:` and `after:`, counted from 1970-01-01.
    before: Option<i64>,
    after: Option<i64>,
    pub has_file: bool,
    /// The time zone of those days, in minutes east of UTC. It is not a part of the text.
    pub utc_offset: i16,
}

/// Words that follow one another: a text in quotes, or one without spaces.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// At least one.
    pub words: Vec<String>,
    /// Whether its last word also matches the words that begin with it.
    pub is_prefix: bool,
}

/// Why a query is refused. The texts are for the person who typed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum QueryError {
    #[error("A query has at most {QUERY_BYTES_MAX} bytes and {QUERY_WORDS_MAX} words.")]
    TooLong,
    #[error("Add a word or a filter to search for.")]
    Empty,
    #[error("Write dates like 2026-01-31.")]
    Date,
    #[error("After has: only file is allowed.")]
    UnknownProperty,
}

impl Query {
    /// Parses a query. An open quote and an operator without a value are accepted, because someone may still be typing.
    ///
    /// # Errors
    /// [`QueryError`].
    pub fn parse(text: &str) -> Result<Self, QueryError> {
        if text.len() > QUERY_BYTES_MAX {
            return Err(QueryError::TooLong);
        }
        let mut query = Self::default();
        let mut is_quoted = false;
        let ends_item = |letter: char| {
            is_quoted ^= QUOTES.contains(&letter);
            letter.is_whitespace() && !is_quoted
        };
        for item in text.split(ends_item) {
            let (name, value) = item.split_once(':').unwrap_or_default();
            let value = Some(value.trim_matches(QUOTES).to_owned()).filter(|value| !value.is_empty());
            match name.to_ascii_lowercase().as_str() {
                "from" => query.from = value,
                "in" => query.chat = value,
                "before" => {
                    query.before = value.map(|date| day_of(&date).ok_or(QueryError::Date)).transpose()?
                }
                "after" => {
                    query.after = value.map(|date| day_of(&date).ok_or(QueryError::Date)).transpose()?
                }
                "has" if value.as_ref().is_none_or(|it| it == "file") => query.has_file = value.is_some(),
                "has" => return Err(QueryError::UnknownProperty),
                _ => query.phrases.extend(Phrase::of(item)),
            }
        }
        query.phrases.iter_mut().rev().skip(1).for_each(|phrase| phrase.is_prefix = false);
        match query.phrases.iter().map(|phrase| phrase.words.len()).sum() {
            _ if query == Self::default() => Err(QueryError::Empty),
            0..=QUERY_WORDS_MAX => Ok(query),
            _ => Err(QueryError::TooLong),
        }
    }

    /// The times that `after:` and `before:` allow. Neither includes the day that it names.
    pub fn times(&self) -> Range<ServerTs> {
        let midnight = |day: i64| {
            let seconds = day * 86_400 - i64::from(self.utc_offset) * 60;
            ServerTs(u64::try_from(seconds).unwrap_or(0) * 1_000)
        };
        self.after.map_or(ServerTs(0), |day| midnight(day + 1))..self.before.map_or(ServerTs::MAX, midnight)
    }
}

/// Returns the days from 1970-01-01 to a date such as `2026-01-31`. Month and day may have one digit.
fn day_of(date: &str) -> Option<i64> {
    let number = |text: &str, digits: Range<usize>| {
        let is_number = digits.contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
        text.parse::<i64>().ok().filter(|_| is_number)
    };
    let (year, rest) = date.split_once('-')?;
    let (month, day) = rest.split_once('-')?;
    let [year, month, day] = [number(year, 4..5)?, number(month, 1..3)?, number(day, 1..3)?];
    // Years begin in March here, so that the leap day is their last.
    let first_of = |month: i64| {
        let year = year + (month - 3).div_euclid(12);
        let leap_days = year.div_euclid(4) - year.div_euclid(100) + year.div_euclid(400);
        365 * year + leap_days + (153 * (month - 3).rem_euclid(12) + 2) / 5 - 719_468
    };
    let exists = (1..=12).contains(&month) && (1..=first_of(month + 1) - first_of(month)).contains(&day);
    exists.then(|| first_of(month) + day - 1)
}

impl Phrase {
    fn of(text: &str) -> Option<Self> {
        let split = Words::of(text);
        let words: Vec<_> = split.iter().map(|word| word.text.to_owned()).collect();
        let is_prefix = split.is_open() && words.iter().map(String::len).sum::<usize>() >= PREFIX_BYTES_MIN;
        (!words.is_empty()).then_some(Self { words, is_prefix })
    }
}
