//! The content of a notification: the place of a new message, never its text.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::digest::{SHA256, digest};
use serde_json::{Value, json};
use throng_wire::push::PushKey;

use crate::sender::Request;

/// The payload. It includes the user, because one device may have several accounts.
pub fn payload(request: &Request) -> Value {
    let Request { key, seq, .. } = request;
    let mut payload = json!({"user": key.user.to_string(), "channel": key.channel.to_string(), "seq": seq.0});
    if request.subscription.is_app() {
        payload["type"] = if request.is_removal { "removal" } else { "notification" }.into();
        payload["badge"] = request.badge.into();
    }
    payload
}

/// The topic of a notification (RFC 8030 §5.4): a push service that has not delivered one yet replaces it with the next
/// one of the same topic. It is a hash with the subscription's secret, so the push service learns nothing about
/// channels.
pub fn topic(key: &PushKey, auth: &[u8; 16]) -> String {
    let hash = digest(&SHA256, &[&auth[..], &key.user.0, &key.channel.0].concat());
    URL_SAFE_NO_PAD.encode(&hash.as_ref()[..24]) // 32 characters, the maximum
}
