//! Carries out one request and interprets the answer.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Instant;

use bytes::Bytes;
use http_body_util::{BodyExt, Collected, Full, Limited};
use hyper::body::Incoming;
use hyper::http::response::Parts;
use hyper::{Request, Response, StatusCode};
use rustls::ClientConfig;
use throng_outbound::connection::{Idle, Target, Unreachable, connect};
use throng_push_core::Outcome;
use throng_wire::push::PushSubscription;
use tokio::time::timeout;

use crate::answer::{ANSWER_BYTES_MAX, LastLogged, REQUEST_TIME_MAX, retry_after};
use crate::apps::AppClient;
use crate::options::Options;
use crate::request::build;

/// What all requests share.
#[derive(Debug)]
pub(crate) struct Client {
    pub(crate) options: Options,
    pub(crate) tls: Arc<ClientConfig>,
    pub(crate) apps: HashMap<String, AppClient>,
    /// When a failure was last logged: of push services, and of the webhook, which users must not be able to hide.
    pub(crate) logged: [LastLogged; 2],
}

impl Client {
    /// Names the connections that a notification may use: those to the same origin. The webhook has its own, because it
    /// may be on a private network, to which subscriptions of users must not lead.
    pub(crate) fn pool_of(&self, notification: &throng_push_core::Request) -> String {
        match &notification.subscription {
            PushSubscription::Webhook { .. } => "webhook".into(),
            PushSubscription::App { .. } => String::new(),
            PushSubscription::Web { endpoint, .. } => Target::new(endpoint, self.options.allow_private)
                .map_or(String::new(), |target| target.origin()),
        }
    }

    /// Sends a notification, over `idle` if possible. Returns the connection if it can be used again.
    pub(crate) async fn send(
        &self,
        notification: &throng_push_core::Request,
        idle: Option<Idle>,
    ) -> (Outcome, Option<Idle>) {
        if let PushSubscription::App { app, .. } = &notification.subscription
            && let Some(app) = self.apps.get(app)
        {
            return (app.send(notification).await, None);
        }
        let is_webhook = matches!(notification.subscription, PushSubscription::Webhook { .. });
        let (target, request) = match build(&self.options, notification) {
            Ok(built) => built,
            Err(reason) => return (self.outcome_of(reason, "", is_webhook), None),
        };
        let exchange = timeout(REQUEST_TIME_MAX, self.exchange(&target, request, idle, is_webhook)).await;
        let ended =
            exchange.unwrap_or_else(|_| Err(Unreachable::Failed(std::io::ErrorKind::TimedOut.into())));
        ended.unwrap_or_else(|reason| (self.outcome_of(reason, &target.origin(), is_webhook), None))
    }

    async fn exchange(
        &self,
        target: &Target,
        request: Request<Full<Bytes>>,
        idle: Option<Idle>,
        is_webhook: bool,
    ) -> Result<(Outcome, Option<Idle>), Unreachable> {
        let allow_private = self.options.allow_private || is_webhook;
        let failed = |error: hyper::Error| Unreachable::Failed(std::io::Error::other(error));
        let (mut requests, response) = match idle {
            Some(Idle { mut requests, .. }) => match requests.try_send_request(request).await {
                Ok(response) => (requests, response),
                // The host closed the connection before it got the request.
                Err(mut error) => match error.take_message() {
                    Some(request) => {
                        let mut requests = connect(target, &self.tls, allow_private).await?;
                        let response = requests.send_request(request).await.map_err(failed)?;
                        (requests, response)
                    }
                    None => return Err(failed(error.into_error())),
                },
            },
            None => {
                let mut requests = connect(target, &self.tls, allow_private).await?;
                let response = requests.send_request(request).await.map_err(failed)?;
                (requests, response)
            }
        };
        let outcome = judge(&response, is_webhook);
        let (head, body) = response.into_parts();
        let body = Limited::new(body, ANSWER_BYTES_MAX).collect().await.ok().map(Collected::to_bytes);
        if !matches!(outcome, Outcome::Accepted | Outcome::Gone) {
            let reason = explain(&head, body.as_deref().unwrap_or_default(), is_webhook);
            self.log(&target.origin(), is_webhook, head.status.as_str(), &reason);
        }
        let is_open = body.is_some() && requests.ready().await.is_ok();
        Ok((outcome, is_open.then(|| Idle { requests, since: Instant::now() })))
    }

    fn outcome_of(&self, reason: Unreachable, to: &str, is_webhook: bool) -> Outcome {
        let (outcome, reason) = match reason {
            Unreachable::Forbidden(reason) => (Outcome::Refused, reason.to_owned()),
            Unreachable::Failed(error) => (Outcome::Failed(None), error.to_string()),
        };
        self.log(to, is_webhook, "unreachable", &reason);
        outcome
    }

    fn log(&self, to: &str, is_webhook: bool, kind: &str, reason: &str) {
        if self.logged[usize::from(is_webhook)].is_due(&format!("{to} {kind}")) {
            let receiver = if is_webhook { "the webhook" } else { "a push service" };
            tracing::warn!(to, reason, "cannot send a push notification to {receiver}");
        }
    }
}

/// Describes a refusal in the words of the push service. Microsoft's puts them in a header field.
fn explain(head: &Parts, body: &[u8], is_webhook: bool) -> String {
    let words = head.headers.get("x-wns-error-description").map_or(body, |field| field.as_bytes());
    let words = String::from_utf8_lossy(words).replace(char::is_control, " ");
    let hint = match head.status.as_u16() {
        401 if is_webhook => "; check push.webhook_secret",
        _ if is_webhook => "",
        _ if words.contains("BadJwtToken") => "; check push.contact and the clock of this machine",
        status if matches!(status, 401 | 403) || words.contains("VapidPkHashMismatch") => {
            "; do all nodes have the same keys/push.pk8?"
        }
        _ => "",
    };
    let answer = format!("{} {:.300}", head.status, words.trim());
    format!("it answered {}{hint}", answer.trim_end())
}

/// Interprets an answer (RFC 8030 §5, §7.3). Redirects are not followed: they could lead anywhere.
fn judge(response: &Response<Incoming>, is_webhook: bool) -> Outcome {
    let status = response.status();
    match status {
        _ if status.is_success() => Outcome::Accepted,
        // A proxy may answer this while the webhook behind it restarts. That must not end all subscriptions.
        StatusCode::NOT_FOUND if is_webhook => Outcome::Failed(retry_after(response)),
        StatusCode::NOT_FOUND | StatusCode::GONE => Outcome::Gone,
        // 406 is how the service of Microsoft Edge asks a server to send less.
        StatusCode::TOO_MANY_REQUESTS | StatusCode::REQUEST_TIMEOUT | StatusCode::NOT_ACCEPTABLE => {
            Outcome::Failed(retry_after(response))
        }
        _ if status.is_server_error() => Outcome::Failed(retry_after(response)),
        _ => Outcome::Refused,
    }
}
