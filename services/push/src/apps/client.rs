//! The HTTP/2 connection of an app to its provider.

use std::sync::Arc;
use std::time::Duration;
use std::{fmt, io};

use bytes::Bytes;
use http_body_util::{BodyExt, Full, Limited};
use hyper::client::conn::http2;
use hyper::{Request, Response};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use rustls::ClientConfig;
use serde_json::Value;
use throng_outbound::connection::{Target, dial};
use throng_push_core::Outcome;
use tokio::time::timeout;

use super::app::App;
use super::shared::Shared;
use crate::answer::{ANSWER_BYTES_MAX, LastLogged, REQUEST_TIME_MAX};

/// While requests wait, a connection gets a PING after this much silence, and is closed after as much again.
const SILENCE_MAX: Duration = Duration::from_secs(5);

const STICKY_REASONS: [&str; 2] = ["TooManyProviderTokenUpdates", "ExpiredProviderToken"];

/// Age from which a connection that refuses requests is replaced. Apple blocks servers that connect again and again.
const CONNECTION_AGE_MIN: Duration = Duration::from_secs(5);

type Requests = http2::SendRequest<Full<Bytes>>;

pub(crate) struct AppClient {
    app: Arc<App>,
    tls: Arc<ClientConfig>,
    connection: Shared<Requests>,
    /// Of failures, and of refusals. Any user can cause refusals, which must not hide failures.
    logged: [LastLogged; 2],
}

impl AppClient {
    pub(crate) fn new(app: &Arc<App>, tls: &ClientConfig) -> Self {
        let mut tls = tls.clone();
        tls.alpn_protocols = vec![b"h2".to_vec()];
        Self {
            app: Arc::clone(app),
            tls: Arc::new(tls),
            connection: Shared::new(),
            logged: Default::default(),
        }
    }

    pub(crate) async fn send(&self, notification: &throng_push_core::Request) -> Outcome {
        let ended = self.attempt(notification).await;
        let (outcome, reason) =
            ended.unwrap_or_else(|error| (self.app.unanswered(), Some(error.to_string())));
        let is_refusal = matches!(outcome, Outcome::Refused | Outcome::Gone);
        if let Some(reason) = reason.filter(|reason| self.logged[usize::from(is_refusal)].is_due(reason)) {
            let to = self.app.origin();
            let name = &self.app.name;
            tracing::warn!(to, reason, "cannot send a push notification to the app {name}");
        }
        outcome
    }

    async fn attempt(
        &self,
        notification: &throng_push_core::Request,
    ) -> io::Result<(Outcome, Option<String>)> {
        let connection = self.connection.get(|requests| !requests.is_closed(), self.connect()).await?;
        let token = self.app.token().await?;
        let Some(request) = self.app.request(notification, &token) else {
            return Ok((Outcome::Refused, Some("the device token does not fit this provider".into())));
        };
        match timeout(REQUEST_TIME_MAX, exchange(Requests::clone(&connection), request)).await {
            Ok(answer) => {
                let answer = answer?;
                // APNs can keep giving these answers on a connection, whatever the token is.
                if STICKY_REASONS.iter().any(|reason| answer.body()["reason"] == *reason) {
                    self.connection.discard(&connection, CONNECTION_AGE_MIN).await;
                }
                Ok(self.app.judge(&answer, &token).await)
            }
            Err(late) => {
                self.connection.discard(&connection, Duration::ZERO).await; // it may answer nothing but PINGs
                Err(late.into())
            }
        }
    }

    async fn connect(&self) -> io::Result<Requests> {
        let stream = dial(&Target::new(self.app.origin(), false)?, &self.tls, true).await?;
        let mut http = http2::Builder::new(TokioExecutor::new());
        http.timer(TokioTimer::new()).keep_alive_interval(SILENCE_MAX).keep_alive_timeout(SILENCE_MAX);
        http.initial_max_send_streams(1); // APNs allows no more until it has seen a valid token
        let (requests, connection) = http.handshake(TokioIo::new(stream)).await.map_err(io::Error::other)?;
        tokio::spawn(connection); // requests report its error
        Ok(requests)
    }
}

impl fmt::Debug for AppClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.app.fmt(f)
    }
}

async fn exchange(mut requests: Requests, request: Request<Full<Bytes>>) -> io::Result<Response<Value>> {
    let (head, body) = requests.send_request(request).await.map_err(with_cause)?.into_parts();
    let body = Limited::new(body, ANSWER_BYTES_MAX).collect().await.map_err(io::Error::other)?;
    Ok(Response::from_parts(head, serde_json::from_slice(&body.to_bytes()).unwrap_or_default()))
}

/// hyper's own text is only "http2 error".
fn with_cause(error: hyper::Error) -> io::Error {
    io::Error::other(std::error::Error::source(&error).unwrap_or(&error).to_string())
}
