//! The limits of queries and snippets.

/// A word ends in the index with the letter that reaches this length. A SHA-256 hash in hexadecimal digits just fits.
pub const WORD_BYTES_MAX: usize = 64;

/// Words of a query. Each is one list to read in each segment, and a Chinese character counts as one.
pub const QUERY_WORDS_MAX: usize = 64;

/// A shorter phrase is not taken as a beginning, because it would stand for several percent of the dictionary.
pub const PREFIX_BYTES_MIN: usize = 3;

/// The length of a snippet, and of its part before the first match.
pub const SNIPPET_BYTES_MAX: usize = 240;
pub(crate) const SNIPPET_LEAD_BYTES: usize = 24;
