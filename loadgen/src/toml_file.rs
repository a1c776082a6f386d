//! Parses profiles and claims, with errors that name the line and the key.

use std::fmt::{self, Display};

use anyhow::anyhow;
use serde::de::DeserializeOwned;
use throng_runtime::text::{hint_at_lookalike, line_at};
use toml::de::DeTable;

/// The contents of a file.
pub(crate) trait Contents: DeserializeOwned {
    /// Checks what the types do not express.
    fn check_values(&self) -> Result<(), Invalid>;
}

/// A value that a file must not have.
#[derive(Debug)]
pub(crate) struct Invalid {
    /// With dots between the tables.
    pub(crate) key: String,
    /// The entry of the array that the key leads through. Without it, the array as a whole is meant.
    pub(crate) row: Option<usize>,
    pub(crate) why: anyhow::Error,
}

impl Display for Invalid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Display::fmt(&self.why, f)
    }
}

impl Invalid {
    pub(crate) fn new(key: &str, why: anyhow::Error) -> Self {
        Self { key: key.to_owned(), row: None, why }
    }

    /// Returns the error with the line of the key, or of the nearest table above it that the file has.
    fn locate(&self, source: &str, text: &str) -> anyhow::Error {
        match self.offset_in(text) {
            Some(at) => error_at(source, text, at, &self.why),
            None => anyhow!("{source}: {}", self.why),
        }
    }

    fn offset_in(&self, text: &str) -> Option<usize> {
        let document = DeTable::parse(text).ok()?;
        let mut names = self.key.split('.');
        let mut value = document.get_ref().get(names.next()?)?;
        for name in names {
            value = self.row.and_then(|row| value.get_ref().get(row)).unwrap_or(value);
            let Some(inner) = value.get_ref().get(name) else { break };
            value = inner;
        }
        Some(value.span().start)
    }
}

/// The error is one line that begins with `source`.
pub(crate) fn parse<T: Contents>(source: &str, text: &str) -> anyhow::Result<T> {
    let contents: T = toml::from_str(text).map_err(|error| {
        let message = error.message().trim().replace('\n', ", ").replace(" field `", " key `");
        // A key that is missing at the top level has no line.
        let at =
            error.span().map(|span| span.start).filter(|at| *at > 0 || !message.starts_with("missing key"));
        at.map_or_else(|| anyhow!("{source}: {message}"), |at| error_at(source, text, at, &message))
    })?;
    contents.check_values().map_err(|invalid| invalid.locate(source, text))?;
    Ok(contents)
}

/// Quotes the line of the file, because a parser's message about a value lacks the key.
fn error_at(source: &str, text: &str, at: usize, message: &dyn Display) -> anyhow::Error {
    let (number, line) = line_at(text, at);
    let line = line.split('#').next().unwrap_or_default();
    let quoted = if line.trim().is_empty() { String::new() } else { format!(" ({})", line.trim()) };
    anyhow!("{source}, line {number}{quoted}: {message}{}", hint_at_lookalike(line))
}
