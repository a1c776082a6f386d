//! Errors as `application/problem+json` (RFC 9457), with the codes and rules of the wire protocol.

use std::time::Duration;

use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::Serialize;
use throng_api_core::Invalid;
use throng_database::Error as DatabaseError;
use throng_wire::code::ClientRule;
use throng_wire::{Cause, Code};
use utoipa::ToSchema;

use crate::limits::DETAIL_BYTES_MAX;

/// An error. Programs should follow `rule`, which is also correct for codes that they do not know.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub(crate) struct Problem {
    /// The status in words.
    #[schema(example = "Too Many Requests")]
    title: &'static str,
    /// The HTTP status.
    #[schema(example = 429)]
    status: u16,
    /// Label of the code, as in the table of the wire protocol (SPEC §14). Logins have two more.
    #[schema(example = "rate_limited")]
    code: &'static str,
    /// What to do.
    #[schema(example = "retry")]
    rule: &'static str,
    /// A sentence for people that explains the error and its remedy.
    detail: String,
    /// Wait this long before a retry, milliseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    retry_after_ms: Option<u64>,
    /// With `rate_limited`: the setting whose limit was reached, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "allowances.writes")]
    limit: Option<&'static str>,
    #[serde(skip)]
    is_turned_off: bool,
}

/// Marks a response whose status looks like a failure, but follows from the settings.
#[derive(Clone, Copy)]
pub(crate) struct TurnedOff;

impl Problem {
    /// Creates a problem with the status and the rule of the code.
    pub(crate) fn new(code: Code, detail: impl Into<String>) -> Self {
        let status = match code {
            // 501 would blame the server, but the request asks for what a channel or a setting does not allow.
            Code::UNSUPPORTED => 422,
            _ => code.info().map_or(500, |info| info.http),
        };
        let mut detail = detail.into();
        if detail.len() > DETAIL_BYTES_MAX {
            let ends = [DETAIL_BYTES_MAX / 2, detail.len() - DETAIL_BYTES_MAX / 2]
                .map(|at| detail.floor_char_boundary(at));
            detail.replace_range(ends[0]..ends[1], "…");
        }
        let problem = Self {
            title: "",
            status,
            code: code.label(),
            rule: code.rule().as_str(),
            detail,
            retry_after_ms: None,
            limit: None,
            is_turned_off: false,
        };
        problem.with_status(StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR))
    }

    /// Whether the problem has this code.
    pub(crate) fn is(&self, code: Code) -> bool {
        self.code == code.label()
    }

    /// Returns the sentence for people.
    pub(crate) fn into_detail(self) -> String {
        self.detail
    }

    /// Replaces the status where HTTP has a more specific one.
    pub(crate) fn with_status(self, status: StatusCode) -> Self {
        let title = status.canonical_reason().unwrap_or("Error");
        Self { status: status.as_u16(), title, ..self }
    }

    pub(crate) fn with_retry_after(self, wait: Duration) -> Self {
        Self { retry_after_ms: Some(wait.as_nanos().div_ceil(1_000_000) as u64), ..self }
    }

    /// Returns whether repeating the request cannot succeed, and the request has changed nothing that may still follow.
    pub(crate) fn is_final(&self) -> bool {
        self.rule == ClientRule::GiveUp.as_str()
    }

    /// The answer to a client that has made too many attempts of some kind.
    pub(crate) fn too_often(attempts: &str, wait: Duration) -> Self {
        let sentence = format!("Too many {attempts}. Try again in {} s.", wait.as_secs_f64().ceil());
        Self::new(Code::RATE_LIMITED, sentence).with_retry_after(wait)
    }

    /// The answer to a client that has reached the limit of a setting.
    pub(crate) fn over(limit: &'static str, wait: Duration) -> Self {
        Self { limit: Some(limit), ..Self::too_often(&format!("requests for the limit {limit}"), wait) }
    }

    pub(crate) fn not_a_cursor(code: Code) -> Self {
        Self::new(code, "The cursor is not the `next` of a page.")
    }

    pub(crate) fn name_is_taken() -> Self {
        Self::new(Code::CONFLICT, "This name is taken. Choose another one.")
    }

    /// The answer to a failed login. It is the same whether or not the account exists.
    pub(crate) fn wrong_login() -> Self {
        Self::new(Code::FORBIDDEN, "The name or the password is wrong. Check both.")
            .with_status(StatusCode::UNAUTHORIZED)
    }

    /// The answer to a login whose password is right, but which needs a second factor.
    pub(crate) fn needs_factor(code: &'static str, detail: &str) -> Self {
        Self { code, detail: detail.to_owned(), ..Self::wrong_login() }
    }

    /// Reports an internal error without details, which are logged.
    pub(crate) fn internal(error: &dyn std::fmt::Display) -> Self {
        tracing::error!(%error, "HTTP service: a request failed");
        Self::new(Code::INTERNAL, "The server met an internal error.")
    }

    /// A feature that this process does not have. The operations page does not count it as a failure.
    pub(crate) fn turned_off(detail: &str) -> Self {
        Self { is_turned_off: true, ..Self::new(Code::UNAVAILABLE, detail) }
    }
}

impl From<Cause> for Problem {
    fn from(cause: Cause) -> Self {
        Self::new(cause.code(), cause.sentence())
    }
}

impl From<Invalid> for Problem {
    fn from(invalid: Invalid) -> Self {
        Self::new(Code::LIMIT, invalid.to_string())
    }
}

impl From<DatabaseError> for Problem {
    fn from(error: DatabaseError) -> Self {
        match error {
            // A database error is a full disk, a locked file or a server that is shutting down. The pool has logged it.
            DatabaseError::PoolTimedOut
            | DatabaseError::PoolClosed
            | DatabaseError::WorkerCrashed
            | DatabaseError::Database(_)
            | DatabaseError::Io(_)
            | DatabaseError::Tls(_) => {
                Self::new(Code::UNAVAILABLE, "The database of accounts is not available.")
                    .with_retry_after(Duration::from_secs(1))
            }
            error => Self::internal(&error),
        }
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let status = StatusCode::from_u16(self.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let body = serde_json::to_vec(&self).expect("plain fields always serialize");
        let mut response = (status, body).into_response();
        if self.is_turned_off {
            response.extensions_mut().insert(TurnedOff);
        }
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        if status == StatusCode::UNAUTHORIZED {
            // RFC 9110 §15.5.2 requires it.
            headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        if let Some(wait_ms) = self.retry_after_ms {
            headers.insert(header::RETRY_AFTER, HeaderValue::from(wait_ms.div_ceil(1_000)));
        }
        response
    }
}
