//! `[log]`: the log on standard error.

use serde::Deserialize;
use tracing_subscriber::EnvFilter;
use tracing_subscriber::filter::LevelFilter;

use crate::cli::LogFormat;
use crate::error::Failure;

pub(crate) const LEVEL_DEFAULT: &str = "info,quinn=warn,rustls=warn";

/// The section as written.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct LogSection {
    pub(crate) format: Option<LogFormat>,
    level: Option<String>,
}

impl LogSection {
    /// Returns the filter for the log.
    ///
    /// # Errors
    /// [`Failure::Config`] if it is malformed.
    pub(crate) fn level(&self) -> Result<String, Failure> {
        let level = self.level.as_deref().unwrap_or(LEVEL_DEFAULT);
        // The filter would take a mistyped level for a module, and log nothing else.
        let has_level =
            |part: &str| part.contains('=') || (!part.is_empty() && part.parse::<LevelFilter>().is_ok());
        match level.split(',').all(has_level) && EnvFilter::try_new(level).is_ok() {
            true => Ok(level.to_owned()),
            false => Err(Failure::Config(format!(
                "log.level is {level:?}; expected off, error, warn, info, debug or trace, or a list such as \"info,throng_router=debug\""
            ))),
        }
    }
}
