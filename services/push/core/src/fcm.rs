//! Requests to Firebase Cloud Messaging (HTTP v1), and the meaning of its answers.

use core::time::Duration;

use serde_json::{Value, json};

use crate::limits::TIME_TO_LIVE;
use crate::payload::payload;
use crate::sender::{Outcome, Request};

/// Google asks for this pause if a quota is used up and the answer names no time.
const QUOTA_PAUSE: Duration = Duration::from_secs(60);

/// Returns the body: a data message, from which the app makes its notification. It has no collapse key, because FCM keeps
/// only four for a device and would lose the notifications of further channels.
pub fn message(request: &Request) -> Value {
    let mut data = payload(request);
    for number in ["seq", "badge"] {
        data[number] = data[number].to_string().into(); // FCM accepts only strings
    }
    // Android lowers the priority of an app whose urgent messages show nothing.
    let priority = if request.is_removal { "normal" } else { "high" };
    let android = json!({"priority": priority, "ttl": format!("{}s", TIME_TO_LIVE.as_secs())});
    json!({"message": {"token": request.subscription.address(), "data": data, "android": android}})
}

/// Interprets an answer with its `Retry-After`. Also returns Google's reason. Only the details can end a subscription: 404 is
/// also the answer to a wrong project, and 400 to a wrong payload.
pub fn judge(status: u16, body: &Value, wish: Option<Duration>) -> (Outcome, &str) {
    let details = || items(&body["error"]["details"]);
    let code = details().find_map(|detail| detail["errorCode"].as_str());
    let reason = code.or(body["error"]["status"].as_str()).unwrap_or_default();
    let mut violations = details().flat_map(|detail| items(&detail["fieldViolations"]));
    let is_bad_token = violations.any(|violation| violation["field"] == "message.token");
    let outcome = match (status, reason) {
        (200, _) => Outcome::Accepted,
        (_, "UNREGISTERED") => Outcome::Gone,
        (400, _) if is_bad_token => Outcome::Gone,
        (400, _) | (_, "SENDER_ID_MISMATCH" | "THIRD_PARTY_AUTH_ERROR") => Outcome::Refused,
        (429, _) => Outcome::Failed(wish.or(Some(QUOTA_PAUSE))),
        _ => Outcome::Failed(wish),
    };
    (outcome, reason)
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}
