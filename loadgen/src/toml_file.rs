//! Parses profiles and claims, with errors that name the line and the key.

use anyhow::anyhow;
use serde::de::DeserializeOwned;
use throng_runtime::text::{hint_at_lookalike, line_at};

/// The error is one line that begins with `source`. It quotes the line of the file, because a message about a value lacks
/// the key.
pub(crate) fn parse<T: DeserializeOwned>(source: &str, text: &str) -> anyhow::Result<T> {
    toml::from_str(text).map_err(|error| {
        let message = error.message().trim().replace('\n', ", ").replace(" field `", " key `");
        // A key that is missing at the top level has no line.
        let at =
            error.span().map(|span| span.start).filter(|at| *at > 0 || !message.starts_with("missing key"));
        let Some(at) = at else { return anyhow!("{source}: {message}") };
        let (number, line) = line_at(text, at);
        let line = line.split('#').next().unwrap_or_default();
        anyhow!("{source}, line {number} ({}): {message}{}", line.trim(), hint_at_lookalike(line))
    })
}
