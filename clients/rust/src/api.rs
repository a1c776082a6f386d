//! Requests to the HTTP API for which the SDK has no method.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
pub use hyper::Method;
use serde_json::Value;
use throng_wire::Code;
use throng_wire::code::CODES;

use crate::error::ConnectError;
use crate::limits::{API_BYTES_MAX, API_TIME_MAX};
use crate::options::ClientOptions;
use crate::route::Http;
use crate::transport::Dialer;

/// Makes one request at a time, and keeps the connection between them.
pub struct Api {
    http: Http,
    token: String,
}

/// Why a request failed.
#[derive(Debug, thiserror::Error)]
pub enum ApiError {
    /// After status 401, set a new token.
    #[error("refused with status {status}: {detail}")]
    Refused { status: u16, code: Option<Code>, detail: String, retry_after: Option<Duration> },
    /// The path is malformed, the server cannot be reached, or its answer is late or malformed.
    #[error(transparent)]
    Network(#[from] io::Error),
}

impl Api {
    /// Takes the token, the trusted certificates and the first endpoint that is not QUIC from the options.
    ///
    /// # Errors
    /// [`ConnectError::NoEndpoint`] if there are only `quic` URLs, [`ConnectError::Endpoint`] or [`ConnectError::Roots`].
    pub fn new(options: &ClientOptions) -> Result<Self, ConnectError> {
        let base = Arc::new(options.http_base()?);
        let dialer = Dialer::new(&options.roots).map_err(ConnectError::Roots)?;
        Ok(Self { http: Http::new(dialer, base), token: options.token.clone() })
    }

    /// Sets the token for the next requests.
    pub fn set_token(&mut self, token: impl Into<String>) {
        self.token = token.into();
    }

    /// Returns the JSON at a path such as `/v1/me`.
    ///
    /// # Errors
    /// [`ApiError`].
    pub async fn get(&mut self, path: &str) -> Result<Value, ApiError> {
        self.ask(Method::GET, path, None).await
    }

    /// Sends JSON to a path, and returns the answer: `null` if it is empty. The request may arrive twice.
    ///
    /// # Errors
    /// [`ApiError`].
    pub async fn post(&mut self, path: &str, body: &Value) -> Result<Value, ApiError> {
        self.ask(Method::POST, path, Some(body)).await
    }

    /// Like [`Api::post`], with the method PUT.
    ///
    /// # Errors
    /// [`ApiError`].
    pub async fn put(&mut self, path: &str, body: &Value) -> Result<Value, ApiError> {
        self.ask(Method::PUT, path, Some(body)).await
    }

    /// Deletes what is at a path. The request may arrive twice.
    ///
    /// # Errors
    /// [`ApiError`].
    pub async fn delete(&mut self, path: &str) -> Result<Value, ApiError> {
        self.ask(Method::DELETE, path, None).await
    }

    /// Like [`Api::post`], with any method.
    ///
    /// # Errors
    /// [`ApiError`].
    pub async fn ask(&mut self, method: Method, path: &str, body: Option<&Value>) -> Result<Value, ApiError> {
        if !path.starts_with('/') {
            let text = format!("{path:?} is not a path; give one such as /v1/me");
            return Err(io::Error::new(io::ErrorKind::InvalidInput, text).into());
        }
        let body = body.map(|body| ("application/json", Bytes::from(body.to_string())));
        let asked = self.http.ask_with(method, path, self.token.as_bytes(), body, API_BYTES_MAX);
        let response = tokio::time::timeout(API_TIME_MAX, asked).await.map_err(io::Error::from)??;
        let body = match response.status {
            202 | 204 if response.body.is_empty() => Ok(Value::Null),
            _ => serde_json::from_slice(&response.body),
        };
        if !(200..300).contains(&response.status) {
            let problem = body.unwrap_or_default();
            return Err(ApiError::Refused {
                status: response.status,
                code: code_of(&problem),
                detail: problem["detail"].as_str().unwrap_or_default().to_owned(),
                retry_after: response.retry_after,
            });
        }
        Ok(body.map_err(io::Error::from)?)
    }
}

/// The code of a refusal. Those of proxies have none.
pub(crate) fn code_of(problem: &Value) -> Option<Code> {
    CODES.iter().find(|info| problem["code"] == info.label).map(|info| info.code)
}
