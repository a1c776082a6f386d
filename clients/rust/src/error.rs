//! Errors of the SDK.

use std::io;

use throng_client_core::{EndpointError, Reason, RequestError};
use throng_wire::frame::{ResetChannel, ResetInbox};
use throng_wire::limits::WATCHED_USERS_MAX;
use throng_wire::{Cause, Code, Epoch, Seq};

use crate::store::StoreError;

/// Why [`crate::Client::connect`] failed.
#[derive(Debug, thiserror::Error)]
pub enum ConnectError {
    /// The options contain no endpoint.
    #[error("no endpoint to connect to; give the server's URL, such as https://chat.example.com")]
    NoEndpoint,
    /// An endpoint URL is invalid.
    #[error(transparent)]
    Endpoint(EndpointError),
    /// The trusted certificates could not be read.
    #[error("cannot read trusted certificates: {0}")]
    Roots(io::Error),
    /// The operating system could not provide a socket or random bytes.
    #[error("system error: {0}")]
    System(io::Error),
    /// The store cannot be read, or another client uses it.
    #[error(transparent)]
    Store(StoreError),
    /// The server refused the token. The text says what was wrong, and what to change.
    #[error("token refused: {0}: {1}")]
    Token(Code, String),
    /// No session was established in time. Contains the reason for the last failed attempt, if known.
    #[error("cannot connect{}; check the URL, and that the server runs", .0.as_ref().map_or(" in time".into(), |reason| format!(": {reason}")))]
    Failed(Option<Reason>),
}

impl ConnectError {
    /// Polls report no detail, so the error has a general one then.
    pub(crate) fn token(code: Code, detail: &str) -> Self {
        let general = "The server does not accept the token. Check its issuer, key and expiry.";
        Self::Token(code, if detail.is_empty() { general } else { detail }.into())
    }
}

/// Why an operation failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The server refused the operation permanently. The text says what was wrong, and what to change; its wording may
    /// change. After [`Code::UNKNOWN_OUTCOME`], a send may still be in the history.
    #[error("refused: {0}: {1}")]
    Refused(Code, String),
    /// The history cannot be continued from this cursor. Start again from `floor` (contract C5).
    #[error("history starts at event {floor} in epoch {epoch}; start again from there")]
    Reset {
        /// The current epoch.
        epoch: Epoch,
        /// The oldest event that can be fetched.
        floor: Seq,
    },
    /// No final answer arrived in time. It is safe to try again.
    #[error("no answer in time")]
    Timeout,
    /// Too many requests are unanswered.
    #[error("too many requests are unanswered; wait for their answers first")]
    Full,
    /// A write to the store has failed, so the send was not accepted. The client accepts no further sends.
    #[error("cannot write to the store")]
    Store,
    /// The client is closed. A send may still be in its saved outbox.
    #[error("the client is closed; connect a new one")]
    Closed,
}

impl Error {
    /// The server has answered another request than the one that was made.
    pub(crate) fn wrong_answer() -> Self {
        Self::Refused(
            Code::PROTOCOL,
            "The server's answer does not fit the request. Tell its operator.".into(),
        )
    }

    pub(crate) fn too_many_watched() -> Self {
        let detail =
            format!("A client watches at most {WATCHED_USERS_MAX} users. Name only those on screen.");
        Self::Refused(Code::LIMIT, detail)
    }
}

impl From<Cause> for Error {
    fn from(cause: Cause) -> Self {
        Self::Refused(cause.code(), cause.sentence().into())
    }
}

impl From<RequestError> for Error {
    fn from(error: RequestError) -> Self {
        match error {
            RequestError::Refused(code, detail) => Self::Refused(code, detail),
            RequestError::Timeout => Self::Timeout,
            RequestError::Closed => Self::Closed,
        }
    }
}

impl From<ResetChannel> for Error {
    fn from(ResetChannel { epoch, floor, .. }: ResetChannel) -> Self {
        Self::Reset { epoch, floor }
    }
}

impl From<ResetInbox> for Error {
    fn from(ResetInbox { epoch, .. }: ResetInbox) -> Self {
        Self::Reset { epoch, floor: Seq(0) }
    }
}
