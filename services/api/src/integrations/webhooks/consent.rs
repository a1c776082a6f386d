//! A receiver agrees to a webhook by returning a challenge, as in Slack's Events API. Otherwise, anyone with a bot could direct the
//! server's traffic at a third party.

use std::io;

use serde_json::json;
use throng_database::Outgoing;
use throng_outbound::Endpoint;
use throng_wire::Code;
use tokio::time::timeout;

use super::delivery::{endpoint, sign};
use crate::app::App;
use crate::app::counters::WebhookEvent;
use crate::limits::DELIVERY_TIME_MAX;
use crate::problem::Problem;
use crate::random::random_hex;

/// Asks the receiver, unless the operator has listed its URL or the owner already has a working webhook with it.
pub(super) async fn obtain(app: &App, hook: &Outgoing) -> Result<(), Problem> {
    let existing = app.store().await?.outgoing_of(hook.owner, app.host.epoch()).await?;
    if app.integrations.is_listed(&hook.url) || existing.iter().any(|it| it.url == hook.url && !it.is_stopped)
    {
        return Ok(());
    }
    let challenge = random_hex::<16>()?;
    let asking = async { ask(endpoint(app, &hook.url, &hook.headers)?, &hook.secret, &challenge).await };
    timeout(DELIVERY_TIME_MAX, asking).await.unwrap_or_else(|late| Err(late.into())).map_err(|error| {
        app.counters.count_webhook(WebhookEvent::Refused, Some(hook.owner), "its receiver has not agreed");
        let sentence = format!(
            "The receiver has not agreed ({error}). It must answer a request of the type url_verification with the \
             challenge as its whole body."
        );
        Problem::new(Code::LIMIT, sentence)
    })
}

async fn ask(mut endpoint: Endpoint, secret: &str, challenge: &str) -> io::Result<()> {
    let body = json!({"type": "url_verification", "challenge": challenge}).to_string();
    sign(&mut endpoint, secret, "", &body)?;
    match endpoint.post(body.into()).await? {
        (status, answer) if status.is_success() && answer.trim_ascii() == challenge.as_bytes() => Ok(()),
        (status, _) if status.is_success() => Err(io::Error::other("its answer has another body")),
        (status, _) => Err(io::Error::other(format!("it answered {status}"))),
    }
}

#[cfg(test)]
mod tests {
    use axum::Router;
    use axum::http::{HeaderMap, StatusCode};
    use axum::routing::post;
    use serde_json::Value;

    use super::*;

    #[tokio::test]
    async fn neither_a_success_nor_an_echo_is_consent() {
        let agree = async |axum::Json(body): axum::Json<Value>| {
            format!("{}\n", body["challenge"].as_str().expect("a text"))
        };
        let routes = Router::new()
            .route("/agrees", post(agree))
            .route("/accepts", post(async || StatusCode::OK))
            .route("/echoes", post(async |body: String| body))
            .route("/fails", post(async || (StatusCode::BAD_REQUEST, "1234")));
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let address = listener.local_addr().expect("bound");
        tokio::spawn(axum::serve(listener, routes).into_future());
        for path in ["agrees", "accepts", "echoes", "fails"] {
            let mut headers = HeaderMap::new();
            headers.insert("content-type", "application/json".try_into().expect("plain"));
            let endpoint = Endpoint::new(&format!("http://{address}/{path}"), headers).expect("a URL");
            let secret = format!("whsec_{}", "A".repeat(32));
            let answer =
                timeout(throng_rig::wait::PATIENCE, ask(endpoint, &secret, "1234")).await.expect("in time");
            assert_eq!(answer.is_ok(), path == "agrees", "{path}");
        }
    }
}
