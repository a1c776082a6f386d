//! Requests to Firebase Cloud Messaging (HTTP v1), and the meaning of its answers.

use core::time::Duration;

use serde_json::{Value, json};

use crate::limits::{FCM_PAUSE, FCM_QUOTA_PAUSE, TIME_TO_LIVE};
use crate::payload::payload;
use crate::sender::{Outcome, Request};

/// Returns the body: a data message, from which the app makes its notification.
///
/// For a phone that is offline, FCM stores 100 messages without a collapse key, and discards them all at the next one. It
/// stores only four with a key, and delays them after a burst of 20. So the first notifications of a channel have no key,
/// and those that follow replace each other.
pub fn message(request: &Request) -> Value {
    let mut data = payload(request);
    for number in ["seq", "badge"] {
        data[number] = data[number].to_string().into(); // FCM accepts only strings
    }
    // Android lowers the priority of an app whose urgent messages show nothing.
    let priority = if request.is_removal { "normal" } else { "high" };
    let mut android = json!({"priority": priority, "ttl": format!("{}s", TIME_TO_LIVE.as_secs())});
    if request.is_follow_up {
        android["collapse_key"] = format!("{}{}", request.key.user, request.key.channel).into();
    }
    json!({"message": {"token": request.subscription.address(), "data": data, "android": android}})
}

/// Interprets an answer with its `Retry-After`. Also returns Google's reason. Only the details can end a subscription: 404 is
/// also the answer to a wrong project, and 400 to a wrong payload. `is_proven`: FCM has accepted a request with the same settings.
pub fn judge(status: u16, body: &Value, wish: Option<Duration>, is_proven: bool) -> (Outcome, &str) {
    let details = || items(&body["error"]["details"]);
    let code = details().find_map(|detail| detail["errorCode"].as_str());
    let reason = code.or(body["error"]["status"].as_str()).unwrap_or_default();
    let mut violations = details().flat_map(|detail| items(&detail["fieldViolations"]));
    let is_bad_token = violations.any(|violation| violation["field"] == "message.token");
    let outcome = match (status, reason) {
        (200, _) => Outcome::Accepted,
        (_, "UNREGISTERED") => Outcome::Gone,
        (400, _) if is_bad_token => Outcome::Gone,
        // The account of another project causes this for every device, which must not end all subscriptions.
        (_, "SENDER_ID_MISMATCH") if is_proven => Outcome::Gone,
        (400 | 403 | 404, _) | (_, "THIRD_PARTY_AUTH_ERROR") => Outcome::Refused,
        (429, _) => Outcome::Failed(Some(wish.unwrap_or(FCM_QUOTA_PAUSE).max(FCM_PAUSE))),
        // After 401, the next attempt has a new access token.
        _ => Outcome::Failed(wish.max(Some(FCM_PAUSE))),
    };
    (outcome, reason)
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}
