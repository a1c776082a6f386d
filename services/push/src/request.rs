//! Builds requests: encrypted for a browser, or signed for the webhook.

use std::io;

use bytes::Bytes;
use http_body_util::Full;
use hyper::Request;
use hyper::header::{AUTHORIZATION, CONTENT_ENCODING, CONTENT_TYPE};
use throng_outbound::connection::{Target, Unreachable, post};
use throng_push_core::limits::TIME_TO_LIVE;
use throng_push_core::{payload, topic, webhook};
use throng_runtime::unix_millis;
use throng_wire::push::PushSubscription;

use crate::keys::seal;
use crate::options::Options;

/// Returns the target of a notification and the request to send there.
pub(crate) fn build(
    options: &Options,
    notification: &throng_push_core::Request,
) -> Result<(Target, Request<Full<Bytes>>), Unreachable> {
    let throng_push_core::Request { key, seq, device, subscription, .. } = notification;
    let now_s = unix_millis() / 1_000;
    match subscription {
        PushSubscription::Web { endpoint, p256dh, auth, .. } => {
            let target = Target::new(endpoint, options.allow_private)?;
            let body =
                seal(p256dh, auth, payload(notification).to_string().as_bytes()).map_err(
                    |error| match error.kind() {
                        io::ErrorKind::InvalidData => {
                            Unreachable::Forbidden("the key of the subscription is not valid")
                        }
                        _ => Unreachable::Failed(error),
                    },
                )?;
            let authorization = options.identity.authorization(&target.origin(), now_s);
            // A sleeping phone gets only urgent messages at once (RFC 8030 §5.3).
            let urgency = if notification.is_removal { "normal" } else { "high" };
            let request = post(&target)
                .header(CONTENT_TYPE, "application/octet-stream")
                .header(CONTENT_ENCODING, "aes128gcm")
                .header("ttl", TIME_TO_LIVE.as_secs())
                .header("urgency", urgency)
                .header("topic", topic(key, auth))
                .header(AUTHORIZATION, authorization.map_err(Unreachable::Failed)?);
            finish(target, request, body)
        }
        PushSubscription::App { .. } => Err(Unreachable::Forbidden(
            "the app of a device is in neither push.apns nor push.fcm of this node",
        )),
        PushSubscription::Webhook { token } => {
            let none = Unreachable::Forbidden("push.webhook is not configured");
            let to = options.webhook.as_ref().ok_or(none)?;
            let target = Target::new(&to.url, true)?;
            let signed = webhook::sign(&to.secret, key, *seq, *device, token, now_s);
            let request = post(&target)
                .header(CONTENT_TYPE, "application/json")
                .header("webhook-id", signed.id)
                .header("webhook-timestamp", signed.timestamp)
                .header("webhook-signature", signed.signature);
            finish(target, request, signed.body.into_bytes())
        }
    }
}

fn finish(
    target: Target,
    request: hyper::http::request::Builder,
    body: Vec<u8>,
) -> Result<(Target, Request<Full<Bytes>>), Unreachable> {
    match request.body(Full::new(body.into())) {
        Ok(request) => Ok((target, request)),
        Err(_) => Err(Unreachable::Forbidden("the endpoint is not a valid URL")),
    }
}
