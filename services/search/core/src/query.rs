//! The query language.

use throng_wire::limits::QUERY_BYTES_MAX;

use crate::limits::{PREFIX_BYTES_MIN, QUERY_WORDS_MAX};
use crate::words::Words;

/// The keyboards of phones replace straight quotes.
const QUOTES: [char; 4] = ['"', '“', '”', '„'];

/// A parsed query. The values of operators are as they were typed; of a repeated operator, the last one counts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Query {
    /// A message must have all of them. There is at least one.
    pub phrases: Vec<Phrase>,
    pub from: Option<String>,
    /// The value of `in:`.
    pub chat: Option<String>,
    pub before: Option<String>,
    pub after: Option<String>,
    pub has_file: bool,
}

/// Words that follow one another: a text in quotes, or one without spaces.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// At least one.
    pub words: Vec<String>,
    /// Whether it also matches words that begin with it. Only a single word does: the completions of a longer phrase would
    /// need a limit, and reaching that limit would reveal the words of other people.
    pub is_prefix: bool,
}

/// Why a query is refused. The texts are for the person who typed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum QueryError {
    #[error("A query has at most {QUERY_BYTES_MAX} bytes and {QUERY_WORDS_MAX} words.")]
    TooLong,
    #[error("Add a word to search for.")]
    NoWords,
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
                "before" => query.before = value,
                "after" => query.after = value,
                "has" if value.as_ref().is_none_or(|it| it == "file") => query.has_file = value.is_some(),
                "has" => return Err(QueryError::UnknownProperty),
                _ => query.phrases.extend(Phrase::of(item)),
            }
        }
        query.phrases.iter_mut().rev().skip(1).for_each(|phrase| phrase.is_prefix = false);
        match query.phrases.iter().map(|phrase| phrase.words.len()).sum() {
            0 => Err(QueryError::NoWords),
            1..=QUERY_WORDS_MAX => Ok(query),
            _ => Err(QueryError::TooLong),
        }
    }
}

impl Phrase {
    fn of(text: &str) -> Option<Self> {
        let split = Words::of(text);
        let words: Vec<_> = split.iter().map(|word| word.text.to_owned()).collect();
        let is_prefix = words.last()?.len() >= PREFIX_BYTES_MIN && words.len() == 1 && split.is_open();
        Some(Self { words, is_prefix })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operators_are_not_words() {
        let query = Query::parse("From:ann lunch in:“Chess club” has:file after: \"to:bob\"").expect("valid");
        assert_eq!((query.from.as_deref(), query.chat.as_deref()), (Some("ann"), Some("Chess club")));
        assert_eq!((query.after, query.has_file, query.phrases.len()), (None, true, 2));
    }

    #[test]
    fn a_query_needs_a_word_and_has_a_limit() {
        for (text, error) in [
            ("from:ann has:file \"\" *", QueryError::NoWords),
            ("x has:wings", QueryError::UnknownProperty),
            (&"a ".repeat(QUERY_WORDS_MAX + 1), QueryError::TooLong),
            (&"a".repeat(QUERY_BYTES_MAX + 1), QueryError::TooLong),
        ] {
            assert_eq!(Query::parse(text), Err(error), "{text}");
        }
    }
}
