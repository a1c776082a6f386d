//! The failures that the service produces on purpose.

use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};

/// A way to fail. They take turns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// 503 without a time to wait.
    Unavailable,
    /// 429 that asks to wait for a second.
    TooMany,
    /// The message is accepted, but the answer says that it failed. The sender repeats it, which makes a duplicate.
    AnswerLost,
}

impl Failure {
    /// How the request with this number fails, if one in `every` does.
    pub(crate) fn of(request: u64, every: u64) -> Option<Self> {
        let turn = request.checked_div(every).filter(|_| request.is_multiple_of(every))?;
        Some(match turn % 3 {
            0 => Self::AnswerLost,
            1 => Self::Unavailable,
            _ => Self::TooMany,
        })
    }

    /// The answer, if the request fails before the message is accepted.
    pub(crate) fn before(self) -> Option<Response> {
        match self {
            Self::Unavailable => Some(StatusCode::SERVICE_UNAVAILABLE.into_response()),
            Self::TooMany => {
                Some((StatusCode::TOO_MANY_REQUESTS, [(header::RETRY_AFTER, "1")]).into_response())
            }
            Self::AnswerLost => None,
        }
    }

    /// The answer, if the request fails after the message is accepted.
    pub(crate) fn after(self) -> Option<Response> {
        (self == Self::AnswerLost).then(|| StatusCode::INTERNAL_SERVER_ERROR.into_response())
    }
}
