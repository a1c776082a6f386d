//! Errors of commands: a one-line message and an exit code.

use std::fmt;

use throng_runtime::text::without_passwords;

/// Why a command failed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Failure {
    /// A setting or argument is wrong (exit 2).
    #[error("configuration: {}", without_passwords(.0))]
    Config(String),
    /// Something the command needs is unavailable or unsuitable, such as a port in use, the data directory of another
    /// cluster or a server that does not answer (exit 1).
    #[error("{}", without_passwords(.0))]
    Runtime(String),
    /// The node answers but is not ready for clients, or the cluster has not settled (exit 3).
    #[error("{0}")]
    NotReady(String),
    /// The node has to start again, and does so by itself (exit 1 if it cannot).
    #[error("{0}")]
    Restart(String),
}

impl Failure {
    /// Creates a runtime failure from a description and its cause.
    pub(crate) fn runtime(what: impl fmt::Display, error: impl fmt::Display) -> Self {
        Self::Runtime(format!("{what}: {error}"))
    }

    /// Returns the exit code of the process.
    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            Self::Config(_) => 2,
            Self::Runtime(_) | Self::Restart(_) => 1,
            Self::NotReady(_) => 3,
        }
    }
}

impl From<throng_ops::Error> for Failure {
    fn from(error: throng_ops::Error) -> Self {
        match error {
            throng_ops::Error::Unauthorized(_) | throng_ops::Error::NoCredentials(..) => {
                Self::Config(error.to_string())
            }
            _ => Self::Runtime(error.to_string()),
        }
    }
}

impl From<throng_tokens::Error> for Failure {
    fn from(error: throng_tokens::Error) -> Self {
        use throng_tokens::Error::{IssuerKeys, NoClusterKey};
        match error {
            NoClusterKey(_) | IssuerKeys { .. } => Self::Config(error.to_string()),
            _ => Self::Runtime(error.to_string()),
        }
    }
}
