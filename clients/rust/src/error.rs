//! Errors of the SDK.

use core::fmt;
use std::io;

use throng_client_core::{EndpointError, Reason, RequestError};
use throng_wire::frame::{ResetChannel, ResetInbox};
use throng_wire::{Code, Epoch, Seq};

/// Why [`crate::Client::connect`] failed.
#[derive(Debug)]
pub enum ConnectError {
    /// The options contain no endpoint.
    NoEndpoint,
    /// An endpoint URL is invalid.
    Endpoint(EndpointError),
    /// The trusted certificates could not be read.
    Roots(io::Error),
    /// The operating system could not provide a socket or random bytes.
    System(io::Error),
    /// The server refused the token.
    Token(Code),
    /// No session was established in time. Contains the reason for the last failed attempt, if known.
    Failed(Option<Reason>),
}

impl fmt::Display for ConnectError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoEndpoint => f.write_str("no endpoint to connect to"),
            Self::Endpoint(error) => error.fmt(f),
            Self::Roots(error) => write!(f, "cannot read trusted certificates: {error}"),
            Self::System(error) => write!(f, "system error: {error}"),
            Self::Token(code) => write!(f, "token refused: {code}"),
            Self::Failed(Some(reason)) => write!(f, "cannot connect: {reason}"),
            Self::Failed(None) => f.write_str("cannot connect in time"),
        }
    }
}

impl core::error::Error for ConnectError {
    fn source(&self) -> Option<&(dyn core::error::Error + 'static)> {
        match self {
            Self::Roots(error) | Self::System(error) => error.source(),
            Self::NoEndpoint | Self::Endpoint(_) | Self::Token(_) | Self::Failed(_) => None,
        }
    }
}

/// Why an operation failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Error {
    /// The server refused the operation permanently. After [`Code::UNKNOWN_OUTCOME`], a send may still be in the
    /// history.
    Refused(Code),
    /// The history cannot be continued from this cursor. Start again from `floor` (contract C5).
    Reset {
        /// The current epoch.
        epoch: Epoch,
        /// The oldest event that can be fetched.
        floor: Seq,
    },
    /// No final answer arrived in time. It is safe to try again.
    Timeout,
    /// Too many requests are unanswered.
    Full,
    /// The client is closed. A send may still be in its saved outbox.
    Closed,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Refused(code) => write!(f, "refused: {code}"),
            Self::Reset { epoch, floor } => write!(f, "history starts at event {floor} in epoch {epoch}"),
            Self::Timeout => f.write_str("no answer in time"),
            Self::Full => f.write_str("too many requests are unanswered"),
            Self::Closed => f.write_str("the client is closed"),
        }
    }
}

impl core::error::Error for Error {}

impl From<RequestError> for Error {
    fn from(error: RequestError) -> Self {
        match error {
            RequestError::Refused(code) => Self::Refused(code),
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
