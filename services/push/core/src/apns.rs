//! Requests to the Apple Push Notification service, and the meaning of its answers.

use core::time::Duration;

use serde_json::{Value, json};

use crate::limits::{APNS_PAUSE, TIME_TO_LIVE};
use crate::payload::payload;
use crate::sender::{Outcome, Request};

/// Whether a text can be a device token. It becomes a part of the path.
pub fn is_token(token: &str) -> bool {
    (2..=400).contains(&token.len()) && token.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Returns the header fields and the body. `text` is shown unless an extension of the app replaces it.
pub fn message(
    request: &Request,
    bundle_id: &str,
    text: &str,
    now_s: u64,
) -> (Vec<(&'static str, String)>, Value) {
    let mut body = payload(request);
    let Request { key, badge, is_removal, .. } = request;
    // APNs stores one message of an app for a phone that is offline. With 0, a removal cannot displace an alert there.
    let expiration_s = if *is_removal { 0 } else { now_s + TIME_TO_LIVE.as_secs() };
    let mut fields = vec![
        ("apns-topic", bundle_id.to_owned()),
        ("apns-push-type", "alert".to_owned()), // the type `background` may not have a badge
        ("apns-priority", if *is_removal { "5" } else { "10" }.to_owned()),
        ("apns-expiration", expiration_s.to_string()),
    ];
    body["aps"] = if *is_removal {
        json!({"badge": badge, "content-available": 1})
    } else {
        fields.push(("apns-collapse-id", format!("{}{}", key.user, key.channel))); // 64 bytes, the maximum
        let thread = key.channel.to_string();
        json!({"alert": text, "badge": badge, "sound": "default", "thread-id": thread, "mutable-content": 1})
    };
    (fields, body)
}

/// Interprets an answer with its `Retry-After`, and also returns Apple's reason. `is_proven`: APNs has accepted a request with
/// the same settings.
pub fn judge(status: u16, body: &Value, wish: Option<Duration>, is_proven: bool) -> (Outcome, &str) {
    let reason = body["reason"].as_str().unwrap_or_default();
    let long_pause = APNS_PAUSE.max(wish.unwrap_or_default());
    let outcome = match (status, reason) {
        (200, _) => Outcome::Accepted,
        (410, "Unregistered" | "ExpiredToken") => Outcome::Gone,
        // A wrong `sandbox` or `bundle_id` causes these for every device, which must not end all subscriptions.
        (400, "BadDeviceToken" | "DeviceTokenNotForTopic") if is_proven => Outcome::Gone,
        (400, "BadDeviceToken" | "DeviceTokenNotForTopic") | (403, "Forbidden") | (413, _) => {
            Outcome::Refused
        }
        (429, _) | (_, "IdleTimeout" | "ExpiredProviderToken") => Outcome::Failed(wish),
        (500.., _) => Outcome::Deferred(long_pause),
        // The operator must correct a setting. The restart sends the notification again.
        _ => Outcome::Failed(Some(long_pause)),
    };
    (outcome, reason)
}
